// All commands of Investigate. The keys, the buttons, the command palette, and the help use them.
import { byId } from '../drawing/dom.js';
import type { Landmark } from '../engine/landmarks.js';
import { nameOf } from '../engine/names.js';
import { beside } from '../engine/rows.js';
import type { Seq } from '../engine/trace.js';
import { modeNames } from './axis.js';
import { copyLink, exports } from './exports.js';
import { layers, type Model } from './model.js';
import type { Page } from './page.js';
import type { Player } from './player.js';
import type { TourPanel } from './tour_panel.js';

// A command may return a message for the user.
type Outcome = string | void;

export interface Action {
  name: string;
  key?: string; // KeyboardEvent.key; an uppercase letter means with Shift
  run(): Outcome;
}

const jumps: [string, Landmark, string][] = [
  ['e', 'election', 'election'], ['c', 'commit', 'commit'], ['v', 'violation', 'violation'],
  ['f', 'fault', 'fault'], ['l', 'truncation', 'log truncation'], ['d', 'loss', 'disk data loss'],
  ['o', 'operation', 'client operation'], ['s', 'step', 'scenario step'],
];

export function actionsOf(page: Page, player: Player, tour: TourPanel): Action[] {
  const { host, model } = page;
  return [
    { name: 'Play or pause', key: ' ', run: () => player.toggle(1) },
    { name: 'Play backwards', key: 'r', run: () => player.toggle(-1) },
    { name: 'Faster', key: '>', run: () => player.changeSpeed(1) },
    { name: 'Slower', key: '<', run: () => player.changeSpeed(-1) },
    { name: 'Explain what went wrong', key: 'y', run: () => tour.advance() },
    ...moves(model),
    ...views(model),
    { name: 'Switch between light and dark', run: () => host.toggleTheme() },
    { name: 'Help', key: '?', run: () => host.help() },
    { name: 'Copy a link to what you see', run: () => void copyLink(page) },
    ...exports.map(({ name, run }) => ({ name: `Export: ${name}`, run: () => void run(page) })),
  ];
}

function moves(model: Model): Action[] {
  const { landmarks: { lists }, run } = model;
  const { cause, node } = run.trace.events;
  const pair = (what: string, keys: string[], move: (direction: 1 | -1) => Outcome) => [
    { name: `Next ${what}`, key: keys[0], run: () => move(1) },
    { name: `Previous ${what}`, key: keys[1], run: () => move(-1) },
  ];
  const go = (seq: Seq | undefined, otherwise: string) => (seq ? model.goTo(seq) : otherwise);
  const among = (what: string, keys: string[], seqs: () => ArrayLike<Seq>) =>
    pair(what, keys, (direction) => go(beside(seqs(), model.view.seq, direction),
      `There is no ${direction > 0 ? 'later' : 'earlier'} ${what}.`));
  return [
    ...pair('event', ['ArrowRight', 'ArrowLeft'], (by) => model.goTo(model.view.seq + by)),
    { name: 'First event', key: 'Home', run: () => model.goTo(0) },
    { name: 'Last event', key: 'End', run: () => model.goTo(run.last) },
    { name: 'Go to the cause', key: 'ArrowUp',
      run: () => go(cause[model.view.seq], 'This event has no recorded cause.') },
    { name: 'Go to the effect', key: 'ArrowDown', run: () => goToEffect(model) },
    ...among('event at this node', [']', '['], () =>
      run.eventsAt(model.view.node || node[model.view.seq] || (run.servers[0] ?? 0))),
    ...pair('search result', ['n', 'N'], (direction) => goToMatch(model, direction)),
    ...among('important event', ['j', 'k'], () => lists.important),
    ...jumps.flatMap(([key, to, what]) => among(what, [key, key.toUpperCase()], () => lists[to])),
  ];
}

function views(model: Model): Action[] {
  const { modes } = model;
  return [
    { name: 'Show everything, or focus on the explanation', key: 'a', run: () => refocus(model) },
    { name: 'Why did this happen?', key: 'w', run: () => model.inspect({ tab: 'why' }) },
    { name: 'Timeline', key: 't', run: () => model.inspect({ tab: 'timeline' }) },
    { name: 'Event details', key: 'i', run: () => model.inspect({ tab: 'event' }) },
    { name: 'Write a note', key: 'm', run: () => writeNote(model) },
    { name: 'Zoom in', key: '+', run: () => model.zoom(0.5) },
    { name: 'Zoom out', key: '-', run: () => model.zoom(2) },
    { name: 'Show the whole run', key: '0', run: () => model.zoom(Infinity) },
    ...model.run.servers.map((node) => ({
      name: `Server ${nameOf(node)}`, key: node <= 9 ? String(node) : undefined,
      run: () => model.inspect({ node, tab: 'node' }),
    })),
    { name: 'Show or hide the cluster', key: 'u',
      run: () => model.set({ showsCluster: !model.view.showsCluster }) },
    { name: 'Switch between logs and events', key: 'g',
      run: () => model.set({ panel: model.view.panel === 'logs' ? 'table' : 'logs' }) },
    { name: 'Next time axis', key: 'x',
      run: () => model.set({ axis: modes[(modes.indexOf(model.view.axis) + 1) % modes.length] }) },
    ...modes.map((axis) =>
      ({ name: `Time axis: ${modeNames[axis]}`, run: () => model.set({ axis }) })),
    ...layers.map((layer) => ({ name: `Show or hide ${layer}`, run: () => model.toggle(layer) })),
    { name: 'Search', key: '/', run: () => startSearch(model) },
  ];
}

function refocus(model: Model): Outcome {
  if (model.spotlight.isEmpty) return 'This run has no explanation to focus on.';
  model.set({ isFocused: !model.view.isFocused });
}

function goToEffect(model: Model): Outcome {
  const { run, seq } = model.moment;
  const next = run.causes.next(seq);
  if (next === undefined) return 'This event has no recorded effects.';
  model.goTo(next);
  if (run.trace.events.cause[next] !== seq) return 'Next event in the same step';
}

// Wraps around at the ends of the run.
function goToMatch(model: Model, direction: 1 | -1): Outcome {
  const { search, view: { seq } } = model;
  search.advance(Infinity);
  const next = beside(search.found, seq, direction);
  const to = next ?? search.found.at(direction > 0 ? 0 : -1);
  if (to === undefined) return search.query.problem || 'No matches.';
  if (to === seq) return 'No other matches.';
  model.goTo(to);
  if (next === undefined) return `Continued from the ${direction > 0 ? 'first' : 'last'} match.`;
}

function startSearch(model: Model): void {
  if (model.view.panel === 'none') model.set({ panel: 'table' });
  model.flush();
  (byId('search') as HTMLInputElement).select();
}

function writeNote(model: Model): void {
  model.set({ tab: 'notes' });
  model.flush();
  byId('note').focus();
}

export function keyLabel(key: string): string {
  const labels: Record<string, string> =
    { ' ': 'Space', ArrowRight: '→', ArrowLeft: '←', ArrowUp: '↑', ArrowDown: '↓' };
  return labels[key] ?? key;
}
