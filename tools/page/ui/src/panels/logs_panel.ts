// The logs of all servers as a table, aligned by index: keys and values, terms, what is safe, and
// where the logs differ.
import { h, setClasses, setText } from '../drawing/dom.js';
import { dark, light, termColor } from '../drawing/theme.js';
import type { Entry } from '../engine/logs.js';
import { nameOf } from '../engine/names.js';
import { progressOf } from '../engine/progress.js';
import type { EntryName } from '../engine/report.js';
import type { ServerState } from '../engine/run.js';
import { entryText, safetyOf } from '../stage/entry_text.js';
import { firstShown } from '../stage/layout.js';
import type { Moment } from '../stage/moment.js';

export interface LogsOptions {
  columns: number; // the number of entries shown per server
  first?: number; // the first index shown; by default, the table ends with the longest log
  servers?: number[]; // from top to bottom; by default, in the order of their numbers
  outlined?: EntryName[];
  isRoomy?: boolean; // true if an entry's box is wide enough to name a configuration's members
}

// The contents of one entry's box in the table.
interface Look {
  classes: (string | false | undefined)[];
  key?: string;
  value: string;
  words: string; // for the tooltip and for screen readers
  term?: number;
}

const legend = {
  memory: 'in memory only', disk: 'on disk', committed: 'committed', applied: 'applied',
  differs: 'differs', outlined: 'explained',
};

export class LogsPanel {
  first = 1; // the index of the first column
  readonly body = h('tbody');
  private readonly head = h('tr');
  private readonly marks = h('p', { class: 'w-marks', 'aria-hidden': 'true' });
  // The legend for the marks in the table. The panel's owner puts it on the page.
  readonly key = h('div', { class: 'w-log-key' },
    h('ul', { class: 'w-legend', 'aria-hidden': 'true' }, ...Object.entries(legend).map(
      ([look, words]) => h('li', {}, h('span', { class: `w-box w-${look}` }), words))),
    this.marks);
  private readonly table =
    h('table', {}, h('caption', {}, 'Log'), h('thead', {}, this.head), this.body);
  readonly element = h('section', { class: 'w-logs', 'aria-label': 'Logs' }, this.table);
  private readonly note = h('p', { class: 'quiet' }, 'The logs are hidden.');
  private shown: (Moment & { options: LogsOptions }) | undefined;

  show(moment: Moment, options: LogsOptions): void {
    const { run, seq } = moment;
    this.key.hidden = run.hidesLog;
    if (run.hidesLog) {
      this.element.replaceChildren(this.note);
      return;
    }
    if (this.note.parentNode) this.element.replaceChildren(this.table);
    const { columns, servers = run.servers } = options;
    const { shown } = this;
    if (shown?.run === run && shown.seq === seq && shown.options === options) return;
    this.shown = { ...moment, options };
    if (this.body.rows.length !== servers.length || shown?.options.columns !== columns)
      this.build(servers.length, columns);

    const states = servers.map((node) => run.server(node, seq));
    this.first = Math.max(1, Math.min(options.first ?? Infinity, firstShown(moment, columns)));
    states.forEach(({ isUp, node, role }, i) => {
      const row = this.body.rows[i];
      const status = !isUp ? 'down' : role === 'leader' && role;
      setClasses(row, [status && `w-${status}`]);
      setText(row.cells[0], nameOf(node));
      row.cells[0].ariaLabel = nameOf(node) + (status ? `, ${status}` : '');
    });
    for (let column = 1; column <= columns; ++column) this.showColumn(column, states);
    this.showProgress(moment, servers, columns);
  }

  private build(servers: number, columns: number): void {
    const times = (length: number, make: () => Node) => Array.from({ length }, make);
    const cell = () => h('td', {},
      h('div', { role: 'img' }, h('span', { class: 'w-key' }), h('span', { class: 'w-value' })));
    this.head.replaceChildren(h('td'), ...times(columns, () => h('th', { scope: 'col' })));
    this.body.replaceChildren(...times(servers, () =>
      h('tr', {}, h('th', { scope: 'row' }), ...times(columns, cell))));
  }

  private showColumn(column: number, states: ServerState[]): void {
    const { run, seq } = this.shown!;
    const index = this.first + column - 1;
    setText(this.head.cells[column], String(index));
    const entries = states.map(({ node }) => run.entry(node, index, seq));
    const versions = new Set(entries.flatMap((entry) => entry?.hash ?? [])).size;
    states.forEach((state, i) => {
      const entry = entries[i];
      let look: Look;
      if (index <= state.snapshot) look = snapshotLook(state, index);
      else if (entry) look = this.entryLook(state, entry, versions);
      else look = gapLook(state, index, this.first);
      showBox(this.body.rows[i].cells[column].firstChild as HTMLElement, look);
    });
  }

  // `versions` is the number of different entries that the servers have at this index.
  private entryLook(state: ServerState, entry: Entry, versions: number): Look {
    const { run, seq, options } = this.shown!;
    const { index, term } = entry;
    const { key, value, roomy, hasNoEffect, words } = entryText(run, state.node, entry, seq);
    const isOutlined = options.outlined?.some((one) => one.index === index && one.term === term);
    return {
      key, term, value, ...options.isRoomy ? roomy : {},
      words: `entry ${index} (term ${term}): ${words}; ${safetyOf(state, index)}` +
        (versions > 1 ? '; the logs differ here' : ''),
      classes: [
        'w-entry', index > state.durable && 'w-memory', index <= state.committed && 'w-committed',
        index <= state.applied && 'w-applied', versions > 1 && 'w-differs',
        isOutlined && 'w-outlined', hasNoEffect && 'w-void', entry.kind === 'noop' && 'w-noop',
      ],
    };
  }

  // Marks the leader's match index and next index for each follower. The next index can be one
  // after the last column.
  private showProgress({ run, seq }: Moment, servers: number[], columns: number): void {
    const [leader = 0] = run.leaders(seq);
    const followers = progressOf(run, leader, seq);
    setText(this.marks, followers.length > 0 ? `${nameOf(leader)}’s ┛ match and ↑ next index` : '');
    servers.forEach((server, i) => {
      const { match, next } = followers.find(({ node }) => node === server) ?? {};
      for (let column = 1, index = this.first; column <= columns; ++column, ++index)
        setClasses(this.body.rows[i].cells[column], [
          match === index && 'w-match', next === index && 'w-next',
          column === columns && next === index + 1 && 'w-next w-beyond',
        ]);
    });
  }
}

function snapshotLook({ durable, snapshot }: ServerState, index: number): Look {
  return {
    classes: ['w-snapshot w-committed', index > durable && 'w-memory'], value: 'snapshot',
    words: `in the snapshot up to entry ${snapshot}${index > durable ? ', not on disk' : ''}`,
  };
}

// Returns the box for an index at which a server has no entry. If its whole log lies left of the
// columns shown, the first box says where the log ends.
function gapLook({ last }: ServerState, index: number, first: number): Look {
  const ending = last === 0 ? 'empty' : `ends at ${last}`;
  const value = index > first || first === 1 ? '' : ending;
  return { classes: ['w-gap'], value, words: value || 'no entry' };
}

function showBox(box: HTMLElement, { classes, key = '', value, words, term }: Look): void {
  setClasses(box, ['w-box', ...classes]);
  setText(box.children[0], key);
  if (box.children[1].textContent !== value) box.style.setProperty('--letters', `${value.length}`);
  setText(box.children[1], value);
  if (box.title !== words) box.title = words;
  const label = term === undefined ? '' : `t${term}`;
  if (box.dataset.term === label) return;
  box.dataset.term = label;
  const colors = [light, dark].map((theme) => termColor(theme, term ?? 0));
  box.style.backgroundColor = label && `light-dark(${colors})`;
}
