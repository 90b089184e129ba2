// The Node tab: what a server has on disk and in memory, its log, and its store.
import { h } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import { progressOf } from '../engine/progress.js';
import { elided, printable, quotedWord } from '../engine/text.js';
import { formatTime } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { untilText } from '../engine/words.js';
import { entryText, safetyOf } from '../stage/entry_text.js';
import { type Fact, factList, progressTable } from '../panels/facts.js';
import { chain, eventLink } from './event_link.js';
import type { Model } from './model.js';

const shownEntries = 40;
const shownKeys = 200; // at first, because each step through the run builds the list again
const shownObservations = 10;

export function nodePanel(model: Model): Node[] {
  const { run, view } = model;
  const chosen = view.node || run.servers[0];
  if (!chosen) return [h('p', { class: 'quiet' }, 'There are no servers in this run.')];
  const parts = (run.hidesLog ? [state] : [state, followers, configuration, disk, log])
    .concat(run.hasOwnState ? observations : store).flatMap((part) => part(model, chosen));
  return [chooser(model, chosen), ...parts];
}

function chooser(model: Model, chosen: number): HTMLElement {
  const row = h('div', { class: 'chips', role: 'group', 'aria-label': 'Which server' });
  for (const node of model.run.servers)
    row.append(h('button', {
      class: 'chip', 'aria-pressed': String(node === chosen), click: () => model.set({ node }),
    }, nameOf(node)));
  return row;
}

// Shows a value that links to the event that wrote it.
function value(model: Model, words: string | number, writer: Seq, mark = ''): HTMLElement {
  if (writer === 0) return h('span', { class: mark }, String(words));
  return h('button', {
    class: `value ${mark}`, click: () => model.goTo(writer, { tab: 'why' }),
    title: `written at ${formatTime(model.run.trace.events.time[writer])}; click to see why`,
  }, String(words));
}

function state(model: Model, node: number): Node[] {
  const { run, seq } = model.moment;
  const s = run.server(node, seq);
  const hard = run.disks.hard(node, seq);
  const field = (name: string, words: string | number = run.value(node, name, seq), mark = '') =>
    value(model, words, run.writer(node, name, seq), mark);
  const onDisk = factList([
    ['term', value(model, hard.term, hard.seq)],
    ['vote', value(model, nameOf(hard.vote), hard.seq)],
    ['log up to', field('durable', s.durable)],
  ]);
  const isVoteSafe = s.vote === hard.vote && s.term === hard.term;
  const last = run.value(node, 'last', seq);
  const lease = run.leadership.lease(node, seq);
  const transfer = run.leadership.transfer(node, seq);
  const role = s.isUp ? field('role', s.role.replace('_', '-')) : field('up', 'down');
  if (run.hidesLog)
    return [h('h3', {}, 'Status'), factList([['role', role],
      ...['term', 'committed', 'applied'].map((name): Fact => [name, field(name)])])];
  const inMemory = factList([
    ['role', role],
    ['term', field('term', s.term, s.term === hard.term ? '' : 'ahead')],
    ['vote', field('vote', nameOf(s.vote), isVoteSafe ? '' : 'ahead')],
    ['leader', field('leader', nameOf(s.leader))],
    ['log up to', field('last', last, last === s.durable ? '' : 'ahead')],
    ['snapshot', s.snapshot > 0 && value(model, s.snapshot, run.snapshotOf(node, seq))],
    ['committed', field('committed')],
    ['applied', field('applied')],
    ['lease', lease && value(model, untilText(lease.until), lease.since)],
    ['transfer', transfer && value(model, `to ${nameOf(transfer.to)}`, transfer.since)],
  ]);
  const section = (title: string, what: string, list: Node) =>
    h('section', {}, h('h3', {}, title), h('p', { class: 'quiet' }, what), list);
  return [
    h('div', { class: 'two' }, section('On disk', 'survives a crash', onDisk),
      section('In memory', s.isUp ? 'lost in a crash' : 'as it was when it stopped', inMemory)),
  ];
}

function followers({ run, view }: Model, leader: number): Node[] {
  const table = progressTable(progressOf(run, leader, view.seq));
  return table ? [h('h3', {}, 'What it knows about its followers'), table] : [];
}

function configuration(model: Model, node: number): Node[] {
  const { run: { configurations }, view } = model;
  if (configurations.isFixed) return [];
  const own = configurations.of(node, view.seq);
  const committed = configurations.committed(view.seq);
  return [h('h3', {}, own.isJoint ? 'Configuration, joint' : 'Configuration'),
    factList([
      ['uses', value(model, printable(own.text), own.seq)],
      ['majority', `${own.neededShare} voters`],
      ['committed', value(model, printable(committed.text), committed.seq)],
      ['status', configurations.membership(node, view.seq) || 'voter'],
    ])];
}

function disk(model: Model, node: number): Node[] {
  const unsynced = model.run.disks.unsynced(node, model.view.seq);
  return chain('Disk', unsynced.map(({ file, bytes, since }) =>
    eventLink(model, since, `${bytes} bytes of ${file} are not synced yet`, 'bad')));
}

function log(model: Model, node: number): Node[] {
  const { run, view } = model;
  const s = run.server(node, view.seq);
  if (s.last === 0) return [h('h3', {}, 'Log'), h('p', { class: 'quiet' }, 'empty')];
  const body = h('tbody');
  for (let index = s.last; index > Math.max(0, s.last - shownEntries); --index) {
    const entry = run.entry(node, index, view.seq);
    if (!entry) continue;
    const { words } = entryText(run, node, entry, view.seq);
    const where = (index <= s.snapshot ? 'snapshot, ' : '') +
      safetyOf(s, index).replace('on disk, committed, ', ''); // that is the usual case
    body.append(h('tr', {},
      h('td', { class: 'number' }, String(index)),
      h('td', {}, h('button', {
        class: 'value', click: () => model.goTo(entry.seq, { tab: 'event' }),
      }, `t${entry.term} · ${entry.op ? elided(words, 50) : words}`)),
      h('td', { class: index <= s.durable ? '' : 'bad' }, where)));
  }
  const more = s.last > shownEntries ? `, the last ${shownEntries} of ${s.last} entries` : '';
  const heads = ['#', 'term · entry', 'state'].map((words) => h('th', { scope: 'col' }, words));
  const table = h('table', { class: 'small' }, h('thead', {}, h('tr', {}, ...heads)), body);
  return [h('h3', {}, `Log${more}`), table];
}

// Makes long text expandable.
function expandable(text: string): Node | string {
  const short = elided(text, 99);
  return short === text ? text : h('details', {}, h('summary', {}, short), text);
}

function observations(model: Model, node: number): Node[] {
  const seen = model.run.kinds.byNode('observed')(node).filter((seq) => seq <= model.view.seq);
  return chain('Last observations',
    seen.slice(-shownObservations).map((seq) => eventLink(model, seq)));
}

function store(model: Model, node: number): Node[] {
  const pairs = [...model.run.stores.at(node, model.view.seq)];
  if (pairs.length === 0) return [h('h3', {}, 'Store'), h('p', { class: 'quiet' }, 'empty')];
  pairs.sort(([a], [b]) => (a < b ? -1 : 1));
  const list = h('dl', { class: 'facts store' });
  const addKeys = (from: number, to?: number) => {
    for (const [key, text] of pairs.slice(from, to))
      list.append(...[key, text].map((part, i) =>
        h(i === 0 ? 'dt' : 'dd', {}, expandable(quotedWord(part)))));
    more.hidden = list.childElementCount === 2 * pairs.length;
  };
  const more = h('button', { class: 'plain', click: () => addKeys(shownKeys) },
    `Show all ${pairs.length} keys`);
  addKeys(0, shownKeys);
  return [h('h3', {}, 'Store'), list, more];
}
