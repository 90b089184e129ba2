// The table of events: the text alternative to the diagrams. Creates only the visible rows.
import { byId, formatCount, h } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import { countUpTo } from '../engine/rows.js';
import { serverLines } from '../engine/server_lines.js';
import { formatTime } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { eventText } from '../engine/words.js';
import type { Model } from './model.js';
import type { Search } from './search.js';

const rowHeight = 24;
// Browsers limit the height of an element to some ten million pixels. A longer table has the height
// of this many rows, and skips the others evenly while it scrolls.
const mostRows = 600_000;

export class TableView {
  private readonly box = byId('table-scroll');
  private readonly body = byId('table-rows');
  private readonly count = byId('match-count');
  private queried: unknown;
  private followed = -1;

  constructor(private readonly model: Model) {
    this.box.addEventListener('scroll', () => this.draw());
  }

  private get matches(): Seq[] | undefined {
    const { query, found } = this.model.search;
    return query.isEmpty ? undefined : found;
  }
  private get length(): number {
    return this.matches ? this.matches.length : this.model.run.last;
  }
  private seqOf(row: number): Seq {
    return this.matches ? this.matches[row] : row + 1;
  }
  private rowOf(seq: Seq): number {
    return this.matches ? Math.max(0, countUpTo(this.matches, seq) - 1) : seq - 1;
  }

  private showCount({ query, isOver }: Search): void {
    const events = this.matches ? formatCount(this.matches.length, 'event') : '';
    this.count.textContent = query.problem || (isOver ? events : `${events} so far …`);
    this.count.classList.toggle('bad', query.problem !== '');
  }

  // Scrolls to the current event if it changed, then draws the visible rows.
  render(): void {
    const { search, view } = this.model;
    if (this.queried !== search.query) this.followed = -1;
    this.queried = search.query;
    this.showCount(search);
    if (view.panel !== 'table') return;
    const isDue = this.followed !== view.seq && search.reached >= view.seq;
    if (isDue && this.box.clientHeight > 0) {
      this.followed = view.seq;
      this.draw(); // creates the content to scroll
      const top = this.rowOf(view.seq) * rowHeight;
      const { scrollTop, scrollHeight, clientHeight } = this.box;
      if (this.length > mostRows)
        this.box.scrollTop = (scrollHeight - clientHeight) * top / ((this.length - 1) * rowHeight);
      else if (top < scrollTop || top > scrollTop + clientHeight - 2 * rowHeight)
        this.box.scrollTop = top - clientHeight / 2;
    }
    this.draw();
  }

  private draw(): void {
    if (this.model.view.panel !== 'table') return;
    const { scrollTop, scrollHeight, clientHeight } = this.box;
    const rows = Math.min(mostRows, this.length);
    const scrolled = Math.min(1, scrollTop / Math.max(1, scrollHeight - clientHeight));
    const skipped = Math.round((this.length - rows) * scrolled);
    const first = Math.max(0, Math.floor(scrollTop / rowHeight) - 4);
    const last = Math.min(rows, first + Math.ceil(clientHeight / rowHeight) + 8);
    const space = (count: number) => {
      const cell = h('td', { colspan: 5 });
      cell.style.height = `${count * rowHeight}px`;
      cell.style.padding = '0';
      return h('tr', { 'aria-hidden': 'true' }, cell);
    };
    const shown: Node[] = first > 0 ? [space(first)] : [];
    for (let row = first; row < last; ++row) shown.push(this.row(this.seqOf(row + skipped)));
    if (last < rows) shown.push(space(rows - last));
    this.body.replaceChildren(...shown);
  }

  private row(seq: Seq): HTMLElement {
    const { run, view } = this.model;
    const { events } = run.trace;
    const isHere = seq === view.seq;
    const lines = serverLines(run, seq).join(' · ');
    return h('tr', {
      class: isHere ? 'here' : '', 'aria-current': isHere ? 'true' : undefined,
      click: () => this.model.goTo(seq, { tab: 'event' }),
    },
      h('td', { class: 'number' }, String(seq)),
      h('td', { class: 'number' }, formatTime(events.time[seq])),
      h('td', {}, events.node[seq] === 0 ? '' : nameOf(events.node[seq])),
      h('td', {}, run.kindName(seq).replaceAll('_', ' ')),
      h('td', {}, h('button', { class: 'value', tabindex: -1 }, eventText(run, seq),
        lines !== '' && h('samp', {}, lines))));
  }
}
