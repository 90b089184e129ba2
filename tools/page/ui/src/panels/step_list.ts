// Shows a list of steps that follows the playback: a scenario's steps, a timeline, or a failure's
// explanation.
import { h } from '../drawing/dom.js';
import type { StepRow } from '../stage/facts.js';
import { stepItem, type Tool } from './step_item.js';

// The rows of a list. A timeline has tens of thousands, so the list asks only for those it shows.
export interface Steps {
  row(index: number): StepRow;
  go(index: number): void;
  tools?(row: StepRow): Tool[];
  isNumbered?: boolean;
}

export class StepList {
  readonly element = h('ol', { class: 'w-list' });
  // Stands after the current row, and is visible if the owner of the list puts something into it.
  readonly marker = h('li');
  private readonly earlier = this.moreButton(() => this.shown.first - 1);
  private readonly later = this.moreButton(() => this.shown.first + this.items.length);
  private items: HTMLElement[] = [];
  private byContent = new Map<string, HTMLElement>();
  private steps: Steps | undefined;
  private shown = { first: 0, count: 0, current: -1 };
  private reachable = 0; // the index of the only item that the Tab key can focus
  private isFollowing = true; // false after the user has scrolled away

  // Creates a list that has elements only for the `most` rows around the current one. REQUIRES: 3
  // divides `most`.
  constructor(private readonly most: number, private readonly when: (time: number) => string) {
    const { element } = this;
    element.append(this.earlier, this.later);
    element.addEventListener('keydown', (event) => this.key(event));
    // A click leaves the focus where it is, so the arrow keys keep their meaning in the view.
    element.addEventListener('mousedown', (event) => {
      if ((event.target as Element).closest('button')) event.preventDefault();
    });
    element.addEventListener('focusin', ({ target }) => {
      const index = this.items.findIndex((item) => item.contains(target as Node));
      if (index >= 0) this.reach(index);
    });
    let isByUser = false;
    for (const type of ['wheel', 'touchmove', 'pointerdown', 'keydown'])
      element.addEventListener(type, () => (isByUser = true), { passive: true });
    element.addEventListener('scroll', () => {
      if (isByUser) this.isFollowing = Math.abs(this.distance()) < 1;
    });
    element.addEventListener('scrollend', () => (isByUser = false));
    new ResizeObserver(() => this.reveal()).observe(element);
  }

  // Shows a list of `count` rows, of which at most `most` around `current` get elements. `current`
  // is -1 before the first row. Returns false at once if nothing has changed.
  show(steps: Steps, count: number, current: number): boolean {
    const { most, shown } = this;
    const stride = most / 3; // small moves don't change which rows exist
    const first = stride * Math.max(0,
      Math.min(Math.ceil((count - most) / stride), Math.floor(current / stride) - 1));
    const isSame = steps === this.steps && first === shown.first && count === shown.count;
    if (isSame && current === shown.current) return false;
    this.steps = steps;
    this.shown = { first, count, current };
    if (!isSame) this.showItems(steps);
    this.mark(current - first);
    if (this.isFollowing) this.reveal();
    return true;
  }

  // Moves the keyboard's focus to a row. By default, it is the current one, or the one that had it.
  focus(index = this.reachable): void {
    const nearest = Math.max(0, Math.min(this.items.length - 1, index));
    this.items[nearest]?.querySelector('button')?.focus();
  }

  // Scrolls to the current row, even if the user has scrolled away.
  reveal(): void {
    this.isFollowing = true;
    this.element.scrollTop += this.distance();
  }

  // Keeps the elements of unchanged rows, so that the focus and a click in progress survive.
  private showItems(steps: Steps): void {
    const { first, count } = this.shown;
    const end = Math.min(count, first + this.most);
    const hadFocus = this.element.contains(document.activeElement);
    const old = this.byContent;
    this.byContent = new Map();
    for (let index = first; index < end; ++index) {
      const row = steps.row(index);
      const number = steps.isNumbered ? index + 1 : 0;
      const look = { when: this.when(row.time), number, tools: steps.tools?.(row) ?? [] };
      const key = JSON.stringify([index, row, look]);
      this.byContent.set(key, old.get(key) ?? stepItem(row, look, () => this.steps!.go(index)));
    }
    for (const [key, item] of old) if (!this.byContent.has(key)) item.remove();
    this.items = [...this.byContent.values()];
    this.items.forEach((item, i) => {
      if (!item.parentNode) (this.items[i - 1] ?? this.earlier).after(item);
    });
    this.element.classList.toggle('w-numbered', steps.isNumbered === true);
    showMore(this.earlier, first, 'earlier');
    showMore(this.later, count - end, 'later');
    if (hadFocus && !this.element.contains(document.activeElement)) this.focus();
  }

  private moreButton(index: () => number): HTMLElement {
    return h('li', { class: 'w-more' }, h('button', { click: () => this.steps!.go(index()) }));
  }

  private mark(current: number): void {
    this.items.forEach((item, i) => {
      item.classList.toggle('w-later', i > current);
      item.ariaCurrent = i === current ? 'step' : null;
    });
    (this.items[current] ?? this.earlier).after(this.marker);
    if (!this.element.contains(document.activeElement)) this.reach(Math.max(0, current));
  }

  private reach(index: number): void {
    this.reachable = index;
    for (const button of this.element.querySelectorAll<HTMLElement>('[tabindex="0"]'))
      button.tabIndex = -1;
    for (const button of this.items[index]?.querySelectorAll('button') ?? []) button.tabIndex = 0;
  }

  private key(event: KeyboardEvent): void {
    const from = this.reachable;
    const to = { ArrowUp: from - 1, ArrowDown: from + 1, Home: 0, End: Infinity }[event.key];
    if (to === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    this.focus(to);
  }

  // Returns how far to scroll until the current row is visible, with a little of what follows. Of a
  // row that is higher than the list, the start is visible.
  private distance(): number {
    const { clientHeight, scrollHeight, scrollTop } = this.element;
    const item = this.items[this.shown.current - this.shown.first];
    if (!item) return -scrollTop;
    const bottom = Math.min(scrollHeight, item.offsetTop + item.offsetHeight + 96);
    return Math.min(item.offsetTop, Math.max(scrollTop, bottom - clientHeight)) - scrollTop;
  }
}

function showMore(item: HTMLElement, count: number, where: string): void {
  item.hidden = count === 0;
  item.firstElementChild!.textContent = `${count} ${where} steps`;
}
