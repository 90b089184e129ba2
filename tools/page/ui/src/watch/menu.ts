// The menu of a server, a link, a message, or a partition: what could happen to it, and the step
// that this adds. On small screens, it is a sheet at the bottom.
import { h } from '../drawing/dom.js';
import type { Gesture } from '../live/gesture.js';
import type { Place } from '../stage/types.js';

export interface MenuItem extends Omit<Gesture, 'id'> {
  take?(): void; // adds the step, unless it just belongs to the present moment
}

export interface MenuContent {
  name: string; // "n2"
  role: string; // "follows n1"
  facts?: Node | false; // what there is to know about it
  items: MenuItem[];
  at: Place; // what the menu belongs to, in the coordinates of its box
  keepAway: number; // the distance to it
}

export class Menu {
  private readonly element = h('div', {
    class: 'w-menu', role: 'group', tabindex: -1, hidden: true,
  });
  private readonly preview = h('code');
  private content: MenuContent | undefined;
  private buttons: HTMLButtonElement[] = [];
  private opener: Element | null = null;

  constructor(
    private readonly box: HTMLElement, private readonly choose: (step: string) => void,
    private readonly closed: () => void, private readonly consider: (step: string) => void) {
    box.append(this.element);
    this.element.addEventListener('keydown', (event) => this.key(event));
  }

  get isOpen(): boolean {
    return this.content !== undefined;
  }
  open(content: MenuContent): void {
    this.opener = document.activeElement;
    this.content = content;
    this.buttons = content.items.map((item) => this.button(item));
    const label = `${content.name}, ${content.role}`;
    this.element.setAttribute('aria-label', label);
    this.element.replaceChildren(
      h('p', { class: 'w-menu-head' }, h('strong', {}, content.name), ` ${content.role}`,
        h('button', { 'aria-label': 'Close', click: () => this.close() })),
      content.facts || '',
      ...this.buttons.length === 0 ? [] : [
        h('div', { role: 'menu', 'aria-label': label }, ...this.buttons),
        h('p', { class: 'w-menu-step' }, 'Adds this step', this.preview)]);
    this.element.hidden = false;
    this.place(content);
    (this.buttons[0] ?? this.element).focus({ preventScroll: true });
  }

  // Gives the focus back to the element that had it before.
  close(): void {
    if (!this.content) return;
    this.content = undefined;
    this.element.hidden = true;
    if (this.opener instanceof HTMLElement) this.opener.focus({ preventScroll: true });
    this.closed();
  }

  private button(item: MenuItem): HTMLButtonElement {
    const show = () => {
      this.preview.textContent = item.step;
      if (!item.take) this.consider(item.step);
    };
    return h('button', {
      role: 'menuitem', class: 'w-menu-item', focus: show,
      pointerenter: (event) => (event.target as HTMLElement).focus({ preventScroll: true }),
      click: () => this.take(item),
    }, h('span', { class: 'w-menu-title' }, item.title),
    h('span', { class: 'w-menu-why' }, item.text),
    h('kbd', { 'aria-hidden': 'true' }, item.key));
  }

  private take(item: MenuItem): void {
    this.close();
    if (item.take) item.take();
    else this.choose(item.step);
  }

  private key(event: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const item =
      this.content?.items.find(({ key }) => key.toLowerCase() === event.key.toLowerCase());
    if (event.key === 'Escape' || event.key === 'Tab') this.close();
    else if (step) {
      const at = this.buttons.indexOf(document.activeElement as HTMLButtonElement);
      this.buttons[(at + step + this.buttons.length) % this.buttons.length]?.focus();
    } else if (event.ctrlKey || event.metaKey || event.altKey || !item) return;
    else this.take(item);
    event.preventDefault();
    event.stopPropagation();
  }

  // Puts the menu beside its subject, on the side with more room, and inside the box.
  private place({ at, keepAway }: MenuContent): void {
    const { style } = this.element;
    const [width, height] = [this.element.offsetWidth, this.element.offsetHeight];
    const room = { width: this.box.clientWidth, height: this.box.clientHeight };
    const isLeft = at.x > room.width / 2;
    const left = isLeft ? at.x - keepAway - width : at.x + keepAway;
    const top = at.y - height / 2;
    style.left = `${Math.max(8, Math.min(room.width - width - 8, left))}px`;
    style.top = `${Math.max(8, Math.min(room.height - height - 8, top))}px`;
  }
}
