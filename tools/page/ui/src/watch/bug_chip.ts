// Names the bug that is planted in the run, and removes it.
import { h, setText } from '../drawing/dom.js';
import { bugNamed } from '../start/bugs.js';

export class BugChip {
  readonly element: HTMLElement;
  private readonly words = h('span');
  private readonly button: HTMLElement;

  constructor(remove: () => void) {
    this.button = h('button', { 'aria-label': 'Remove the bug', click: remove }, 'Remove');
    this.element = h('p', { class: 'w-chip', hidden: true }, this.words, this.button);
  }

  // `name` is that of the bug, or undefined without one.
  show(name: string | undefined, canRemove: boolean): void {
    this.element.hidden = name === undefined;
    this.button.hidden = !canRemove;
    if (name !== undefined) setText(this.words, `Bug: ${bugNamed(name)?.chip ?? name}`);
  }
}

// Returns the name of the bug that a scenario plants.
export function bugIn(scenario: string): string | undefined {
  return /^[ \t]*mutation[ \t]+(\w+)/m.exec(scenario)?.[1];
}
