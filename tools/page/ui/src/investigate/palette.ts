// The command palette, which finds commands by words in their names.
import { byId, h } from '../drawing/dom.js';
import { type Action, keyLabel } from './actions.js';

export class Palette {
  private readonly dialog = byId('palette') as HTMLDialogElement;
  private readonly input = byId('palette-input') as HTMLInputElement;
  private readonly list = byId('palette-list');
  private chosen = 0;
  private found: Action[] = [];

  constructor(private readonly all: Action[], private readonly run: (action: Action) => void) {
    this.input.addEventListener('input', () => this.filter());
    this.input.addEventListener('keydown', (event) => this.key(event));
  }

  open(): void {
    this.input.value = '';
    this.filter();
    this.dialog.showModal();
    this.input.focus();
  }

  private filter(): void {
    const wanted = this.input.value.toLowerCase().split(/\s+/).filter(Boolean);
    this.found = this.all.filter(({ name }) =>
      wanted.every((word) => name.toLowerCase().includes(word)));
    this.choose(0);
  }

  private choose(index: number): void {
    this.chosen = Math.max(0, Math.min(this.found.length - 1, index));
    this.list.replaceChildren(...this.found.map((action, i) => h('li', {
      role: 'option', id: `command-${i}`, 'aria-selected': String(i === this.chosen),
      click: () => this.execute(action),
    }, h('span', {}, action.name), action.key ? h('kbd', {}, keyLabel(action.key)) : null)));
    this.input.setAttribute('aria-activedescendant', `command-${this.chosen}`);
    this.list.children[this.chosen]?.scrollIntoView({ block: 'nearest' });
  }

  private key(event: KeyboardEvent): void {
    if (event.key === 'ArrowDown') this.choose(this.chosen + 1);
    else if (event.key === 'ArrowUp') this.choose(this.chosen - 1);
    else if (event.key === 'Enter' && this.found[this.chosen])
      this.execute(this.found[this.chosen]);
    else return;
    event.preventDefault();
  }

  private execute(action: Action): void {
    this.dialog.close();
    this.run(action);
  }
}
