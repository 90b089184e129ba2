// Fills the help dialog of either view: how to read the view, its keys, and the scenario.
import { byId, h } from '../drawing/dom.js';
import type { Theme } from '../drawing/theme.js';
import { escapeUnsafeLines } from '../engine/text.js';
import { fullLegend } from '../watch/legend.js';
import type { ViewName } from './address.js';

const watchKeys = [
  ['2 Enter X', 'Click a server, then choose what happens to it'],
  ['2 Enter 3', 'Click a link between two servers'],
  ['M', 'Click a message to see its fields, or to drop it'],
  ['B 1 5 Enter', 'Drag a line between two rows to partition the network'],
  ['H', 'Click the partition to heal the network'],
  ['A', 'Click a client to write, read, or delete'],
  ['T', 'Go to the steps, to change or remove one'],
  ['Ctrl+Z', 'Undo the last change'],
  ['N', 'Show or hide the names of messages'],
  ['Space', 'Play or pause'],
  ['← →', 'Previous or next event, or note of a lesson'],
  ['PgUp PgDn', 'Present a lesson, with its hint and solution'],
  ['Home End', 'First or last note of a lesson'],
  ['Z', 'Show the same moment in Investigate'],
];

// Each of `keys` has the keys to press, separated by spaces, and their effect.
export function openHelp(view: ViewName, scenario: string, theme: Theme, keys = watchKeys): void {
  const dialog = byId('help-dialog') as HTMLDialogElement;
  for (const part of dialog.querySelectorAll<HTMLElement>('[data-only]'))
    part.hidden = part.dataset.only !== view;
  byId('help-legend').replaceChildren(...fullLegend(view, theme));
  byId('help-keys').replaceChildren(...keys.map(([pressed, effect]) => h('div', {},
    h('dt', {}, ...pressed.split(' ').map((key) => h('kbd', {}, key))), h('dd', {}, effect))));
  byId('help-scenario').textContent = escapeUnsafeLines(scenario);
  dialog.showModal();
}
