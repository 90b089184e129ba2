// The menu “Add a bug”: a few bugs, what they lead to, and the line that was wrong.
import { h } from '../drawing/dom.js';
import { type Bug, bugs, listed } from './bugs.js';
import { shortDiffOf } from './diff.js';
import type { StartRun } from './runs.js';
import { relationWords, withLinks } from './sources.js';

export interface BugMenuHost {
  addToRun(name: string): void;
  showRun(run: StartRun): void;
  showMuseum(): void;
}

const gap = 8; // px between the menu and its opener

export class BugMenu {
  private readonly line = h('code');
  private readonly items = listed.map((bug) => this.item(bug));
  private readonly dialog: HTMLDialogElement;
  private chosen = listed[0];

  constructor(private readonly host: BugMenuHost) {
    const form = h('form', {
      submit: (event) => {
        event.preventDefault();
        this.leave(() => host.showRun(this.chosen.run));
      },
    },
    h('fieldset', {}, h('legend', { class: 's-hidden' }, 'Bugs'), ...this.items),
    h('button', {
      type: 'button', class: 's-all', click: () => this.leave(() => host.showMuseum()),
    },
      `All ${bugs.length} bugs…`));
    this.dialog = h('dialog', {
      class: 's-bugs', 'aria-labelledby': 's-bugs-title',
      // The dialog fills its box, so only a click beside it hits the dialog itself.
      click: (event) => event.target === this.dialog && this.dialog.close(),
    },
    h('div', { class: 's-bugs-box' },
      h('h2', { id: 's-bugs-title' }, 'Add a bug'),
      h('p', { class: 's-quiet' }, 'Your run restarts with the bug in it.'),
      form,
      h('p', { class: 's-line' }, h('span', {}, 'Adds this line'), this.line)));
    document.body.append(this.dialog);
  }

  // Opens the menu below `opener`, which gets the focus back later. On phones, it is a sheet.
  open(opener: HTMLElement): void {
    const { bottom, right } = opener.getBoundingClientRect();
    const { style } = this.dialog;
    style.setProperty('--top', `${Math.round(bottom + gap)}px`);
    style.setProperty('--right', `${Math.round(Math.max(gap, innerWidth - right))}px`);
    this.dialog.showModal();
    this.choose(this.chosen);
    this.dialog.querySelector<HTMLElement>('input:checked')!.focus({ preventScroll: true });
  }

  private leave(act: () => void): void {
    this.dialog.close();
    act();
  }

  // A radio button, so that the arrow keys choose and Enter shows the run.
  private item(bug: Bug): HTMLElement {
    const input = h('input', {
      type: 'radio', name: 'bug', value: bug.name, class: 's-hidden',
      change: () => this.choose(bug),
    });
    return h('div', { class: 's-bug' },
      h('label', {}, input, h('span', {}, bug.title),
        h('span', { class: 's-consequence' }, bug.consequence)),
      h('div', { class: 's-bug-more', hidden: true },
        h('p', { class: 's-quiet' }, bug.text),
        shortDiffOf(bug),
        h('p', { class: 's-source' },
          `${relationWords[bug.relation]}: `, ...withLinks(bug.sources)),
        h('p', { class: 's-buttons' },
          h('button', { class: 's-button s-main' }, 'Show me how it fails'),
          h('button', {
            type: 'button', class: 's-button',
            click: () => this.leave(() => this.host.addToRun(bug.name)),
          }, 'Add to my run'))));
  }

  private choose(bug: Bug): void {
    this.chosen = bug;
    this.line.textContent = `mutation ${bug.name}`;
    this.items.forEach((item, i) => {
      const isChosen = listed[i] === bug;
      item.classList.toggle('s-chosen', isChosen);
      item.querySelector('input')!.checked = isChosen;
      item.querySelector<HTMLElement>('.s-bug-more')!.hidden = !isChosen;
    });
  }
}
