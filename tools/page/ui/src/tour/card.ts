// Shows a lesson in Watch: a card with the note and its buttons, and marks in the picture.
import { h, setText } from '../drawing/dom.js';
import type { Lesson } from './lesson.js';
import { lessons } from './lessons.js';

export type Action = 'play' | 'skip' | 'help' | 'reset' | 'back' | 'next';

export interface CardState {
  index: number; // the position of the current note in the lesson
  phase: 'moving' | 'note' | 'task' | 'solved';
  isSolution: boolean;
  title: string;
  text: string;
  help: string;
  labels: Record<Action, string>;
}

export class Card {
  readonly element: HTMLElement;
  private readonly words = { title: h('h2'), text: h('p'), help: h('p', { class: 't-help' }) };
  private readonly buttons = new Map<Action, HTMLElement>();
  private readonly dots: HTMLElement[];

  // `place` is the lesson's position in the built-in tour, or -1 for a lesson that a user wrote.
  constructor(
    lesson: Lesson, place: number, actions: Record<Action, () => void>,
    goTo: (index: number) => void) {
    const button = (name: Action) => {
      const element = h('button', { class: `t-${name}`, click: actions[name] });
      this.buttons.set(name, element);
      return element;
    };
    this.dots = lesson.notes.map((note, i) => h('button', {
      'aria-label': `${i + 1} of ${lesson.notes.length}: ${note.value}`, click: () => goTo(i),
    }));
    const links = lessons.map(({ id, title }, i) => h('a',
      { href: `#lesson=${id}`, 'aria-current': i === place && 'page' }, `${i + 1}. ${title}`));
    const menu = h('nav', { id: 'lessons', popover: 'auto', 'aria-label': 'Lessons' }, ...links);
    menu.addEventListener('click', () => menu.hidePopover());
    this.element = h('section', { class: 't-card', 'aria-label': 'Lesson' },
      h('div', { class: 't-words', 'aria-live': 'polite', tabindex: 0 },
        ...Object.values(this.words)),
      h('div', { class: 't-tools' }, ...(['play', 'skip', 'help', 'reset'] as const).map(button)),
      h('nav', { class: 't-dots', 'aria-label': 'Notes' }, ...this.dots),
      h('div', { class: 't-turn' }, button('back'), place >= 0 &&
        h('button', { popovertarget: 'lessons' }, `Lesson ${place + 1} of ${lessons.length}`),
      button('next')),
      menu);
  }

  focus(): void {
    this.buttons.get('next')?.focus({ preventScroll: true });
  }

  show(state: CardState): void {
    const isNewHelp = state.help !== '' && state.help !== this.words.help.textContent;
    this.element.dataset.phase = state.phase;
    this.element.classList.toggle('t-solution', state.isSolution);
    for (const part of ['title', 'text', 'help'] as const) setText(this.words[part], state[part]);
    if (isNewHelp) this.words.help.scrollIntoView({ block: 'nearest' });
    for (const [i, dot] of this.dots.entries()) dot.ariaCurrent = i === state.index ? 'step' : null;
    for (const [name, button] of this.buttons) {
      setText(button, state.labels[name]);
      // The attribute `disabled` would take the keyboard's focus away from the button.
      button.ariaDisabled = String(name === 'back' && state.index === 0);
    }
  }
}

// Marks servers, clients, and entries. With `n1 2`, entry 2 is marked only in the log of n1.
export function pointAt(watch: HTMLElement, targets: string[]): void {
  const all = (selector: string) => [...watch.querySelectorAll<HTMLElement>(selector)];
  const isNamed = (label?: Element | null) => targets.includes(label?.textContent ?? '');
  for (const spot of all('.w-spot'))
    spot.classList.toggle('t-pointed', targets.includes(`n${spot.dataset.node}`));
  for (const client of all('.w-client'))
    client.classList.toggle('t-pointed', isNamed(client.querySelector('b')));
  const indices = all('.w-logs thead th');
  const hasServers = targets.some((target) => target.startsWith('n'));
  for (const row of all('.w-logs tbody tr')) {
    const isMeant = !hasServers || isNamed(row.querySelector('th'));
    for (const [i, box] of row.querySelectorAll('.w-box').entries())
      box.classList.toggle('t-pointed', isMeant && isNamed(indices[i]));
  }
}
