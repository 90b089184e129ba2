// The dialog that lists what people can do in Watch, with the pointer and with keys.
import { h } from '../drawing/dom.js';

const rows: [string, string[][]][] = [
  ['Click a server, then choose what happens to it', [['2'], ['Enter'], ['X']]],
  ['Click a link between two servers', [['2'], ['Enter'], ['3']]],
  ['Click a message to see its fields, or to drop it', [['M']]],
  ['Drag across the ring to partition the network', [['B'], ['1'], ['5'], ['Enter']]],
  ['Click the partition to heal the network', [['H']]],
  ['Click a client to write, read, or delete', [['A']]],
  ['Go to the steps, to change or remove one', [['T']]],
  ['Undo the last change', [['Ctrl', 'Z']]],
  ['Play or pause', [['Space']]],
  ['Previous or next event', [['←', '→']]],
  ['Show the same moment in Investigate', [['Z']]],
];

export class WatchHelp {
  private readonly dialog = h('dialog', { class: 'w-help', 'aria-labelledby': 'w-help-title' },
    h('h2', { id: 'w-help-title' }, 'What you can do'),
    h('table', {}, h('tbody', {}, ...rows.map(([words, keys]) => h('tr', {},
      h('td', {}, words),
      h('td', {}, ...keys.map((together) =>
        h('span', {}, ...together.map((key) => h('kbd', {}, key))))))))),
    h('p', { class: 'quiet' }, 'Each change becomes a step of the scenario, and the run is ' +
      'repeated with it. So nothing is lost, and you can always go back.'),
    h('form', { method: 'dialog' }, h('button', { class: 'plain' }, 'Close')));

  constructor() {
    document.body.append(this.dialog);
  }

  open(): void {
    this.dialog.showModal();
  }
}
