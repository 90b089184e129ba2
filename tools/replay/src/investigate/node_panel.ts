// The Node tab: what a server has on disk and in memory, its log, and its store.
import { h } from '../drawing/dom.js';
import { progressTable } from '../drawing/progress_table.js';
import { nameOf } from '../engine/names.js';
import { progressOf } from '../engine/progress.js';
import { elided, printable, quotedWord } from '../engine/text.js';
import { formatTime } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { untilText } from '../engine/words.js';
import { entryLabel } from './entry_label.js';
import { gaugeBox } from './gauge.js';
import type { Model } from './model.js';

const shownEntries = 40;
const shownKeys = 60;

export function nodePanel(model: Model): Node[] {
  const { run, view } = model;
  const chosen = view.node || run.servers[0];
  if (!chosen) return [h('p', { class: 'quiet' }, 'There are no servers in this run.')];
  const parts = [state, leadership, followers, configuration, disk, log, store]
    .flatMap((part) => part(model, chosen));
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
function value(model: Model, name: string, words: string, writer: Seq, mark = ''): HTMLElement[] {
  const shown = writer === 0 ? h('span', {}, words)
    : h('button', {
      class: 'value', click: () => model.goTo(writer, { tab: 'why' }),
      title: `written at ${formatTime(model.run.trace.events.time[writer])}; click to see why`,
    }, words);
  return [h('dt', {}, name), h('dd', { class: mark }, shown)];
}

function state(model: Model, node: number): Node[] {
  const { run, view } = model;
  const s = run.server(node, view.seq);
  const hard = run.disks.hard(node, view.seq);
  const wrote = (field: string) => run.writer(node, field, view.seq);
  const stored = (field: string) => run.value(node, field, view.seq);
  const onDisk = h('dl', { class: 'facts' },
    ...value(model, 'term', String(hard.term), hard.seq),
    ...value(model, 'vote', nameOf(hard.vote), hard.seq),
    ...value(model, 'log up to', String(s.durable), wrote('durable')));
  const role = s.isUp ? s.role.replace('_', '-') : 'down';
  const isVoteSafe = s.vote === hard.vote && s.term === hard.term;
  const inMemory = h('dl', { class: 'facts' },
    ...value(model, 'role', role, wrote(s.isUp ? 'role' : 'up')),
    ...value(model, 'term', String(s.term), wrote('term'), s.term === hard.term ? '' : 'ahead'),
    ...value(model, 'vote', nameOf(s.vote), wrote('vote'), isVoteSafe ? '' : 'ahead'),
    ...value(model, 'leader', nameOf(s.leader), wrote('leader')),
    ...value(model, 'log up to', String(stored('last')), wrote('last'),
      stored('last') === s.durable ? '' : 'ahead'),
    ...s.snapshot === 0 ? []
      : value(model, 'snapshot', String(s.snapshot), run.snapshotOf(node, view.seq)),
    ...value(model, 'committed', String(stored('committed')), wrote('committed')),
    ...value(model, 'applied', String(stored('applied')), wrote('applied')));
  const section = (title: string, what: string, list: Node) =>
    h('section', {}, h('h3', {}, title), h('p', { class: 'quiet' }, what), list);
  return [
    h('div', { class: 'two' }, section('On disk', 'survives a crash', onDisk),
      section('In memory', s.isUp ? 'lost in a crash' : 'as it was when it stopped', inMemory)),
    gaugeBox(s.last, s.durable),
  ];
}

function leadership(model: Model, node: number): Node[] {
  const { run, view } = model;
  const lease = run.leadership.lease(node, view.seq);
  const transfer = run.leadership.transfer(node, view.seq);
  if (!lease && !transfer) return [];
  return [h('h3', {}, 'Leadership'), h('dl', { class: 'facts' },
    ...lease ? value(model, 'lease', untilText(lease.until), lease.since) : [],
    ...transfer ? value(model, 'transfer', `to ${nameOf(transfer.to)}`, transfer.since) : [])];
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
    h('dl', { class: 'facts' },
      ...value(model, 'uses', printable(own.text), own.seq),
      ...value(model, 'majority', `${own.neededShare} voters`, 0),
      ...value(model, 'committed', printable(committed.text), committed.seq),
      ...value(model, 'status', configurations.membership(node, view.seq) || 'voter', 0))];
}

function disk(model: Model, node: number): Node[] {
  const unsynced = model.run.disks.unsynced(node, model.view.seq);
  if (unsynced.length === 0) return [];
  const list = h('ul', { class: 'holders' });
  for (const { file, bytes, since } of unsynced)
    list.append(h('li', { class: 'bad' },
      h('button', { class: 'event-link', click: () => model.goTo(since) },
        h('span', { class: 'when' }, file),
        h('span', { class: 'what' }, `${bytes} bytes not synced yet`))));
  return [h('h3', {}, 'Disk'), list];
}

function log(model: Model, node: number): Node[] {
  const { run, view } = model;
  const s = run.server(node, view.seq);
  if (s.last === 0) return [h('h3', {}, 'Log'), h('p', { class: 'quiet' }, 'empty')];
  const body = h('tbody');
  for (let index = s.last; index > Math.max(0, s.last - shownEntries); --index) {
    const entry = run.entry(node, index, view.seq);
    if (!entry) continue;
    const isDurable = index <= s.durable;
    const known = index <= s.snapshot ? 'snapshot'
      : index <= s.applied ? 'applied' : index <= s.committed ? 'committed' : '';
    const where = isDurable ? known || 'on disk' : known ? `${known}, not on disk` : 'in memory';
    body.append(h('tr', {},
      h('td', { class: 'number' }, String(index)),
      h('td', {}, h('button', {
        class: 'value', click: () => model.goTo(entry.seq, { tab: 'event' }),
      }, entryLabel(model, entry))),
      h('td', { class: isDurable ? '' : 'bad' }, where)));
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

function store(model: Model, node: number): Node[] {
  const pairs = [...model.run.stores.at(node, model.view.seq)];
  if (pairs.length === 0) return [h('h3', {}, 'Store'), h('p', { class: 'quiet' }, 'empty')];
  pairs.sort(([a], [b]) => (a < b ? -1 : 1));
  const list = h('dl', { class: 'facts store' });
  for (const [key, text] of pairs.slice(0, shownKeys))
    list.append(...[key, text].map((part, i) =>
      h(i === 0 ? 'dt' : 'dd', {}, expandable(quotedWord(part)))));
  const more = pairs.length > shownKeys ? `, ${shownKeys} of ${pairs.length} keys` : '';
  return [h('h3', {}, `Store${more}`), list];
}
