// The logs in Investigate: as many entries as fit, and controls that move through long logs.
import { byId } from '../drawing/dom.js';
import type { EntryName } from '../engine/report.js';
import { LogsPanel } from '../panels/logs_panel.js';
import type { Model } from './model.js';

const narrowest = 64; // px of a column
const roomy = 100;

export class LogsView {
  private readonly panel = new LogsPanel();
  private readonly box = byId('logs');
  private readonly indexBox = byId('log-index') as HTMLInputElement;
  private chosen: number | undefined; // the first index, if the user has chosen one
  private columns = 0;
  private width = 0;

  // `explained` returns the entries that the explanation speaks of.
  constructor(private readonly model: Model, private readonly explained: () => EntryName[]) {
    const { indexBox, panel } = this;
    this.box.append(panel.element, panel.key);
    byId('earlier').addEventListener('click', () => this.turnTo(panel.first - this.columns));
    byId('later').addEventListener('click', () => this.turnTo(panel.first + this.columns));
    byId('log-follow').addEventListener('click', () => this.turnTo(undefined));
    indexBox.addEventListener('input', () =>
      this.choose(indexBox.value && indexBox.validity.valid ? indexBox.valueAsNumber : undefined));
    panel.body.addEventListener('click', ({ target }) => {
      const cell = (target as Element).closest('td');
      if (!cell) return;
      const node = model.servers[cell.closest('tr')!.sectionRowIndex];
      const entry = model.run.entry(node, panel.first + cell.cellIndex - 1, model.view.seq);
      if (entry) model.inspect({ seq: entry.seq, tab: 'event', node });
    });
  }

  layOut(): void {
    this.width = this.box.clientWidth - 60;
  }

  private turnTo(first: number | undefined): void {
    this.choose(first);
    this.indexBox.value = first === undefined ? '' : String(this.panel.first);
  }

  private choose(first: number | undefined): void {
    this.chosen = first;
    byId('log-follow').hidden = first === undefined;
    this.show();
  }

  // Shows the entries from the chosen index on. By default, they are the last ones, or those around
  // the entry that the event or the explanation is about.
  show(): void {
    let first = this.chosen;
    const { moment, run, servers, view } = this.model;
    const outlined = this.explained();
    const longest = run.hidesLog ? 0
      : Math.max(4, ...servers.map((node) => run.server(node, view.seq).last));
    const columns = Math.max(1, Math.min(longest, Math.floor(this.width / narrowest)));
    this.columns = columns;
    if (['append', 'apply', 'truncate'].includes(run.kindName(view.seq)))
      first ??= run.trace.events.a[view.seq] - Math.min(2, columns - 1);
    if (view.tab === 'explain') first ??= Math.min(...outlined.map(({ index }) => index - 2));
    const isRoomy = this.width / columns >= roomy;
    this.panel.show(moment, { columns, first, servers, outlined, isRoomy });
    byId('earlier').toggleAttribute('disabled', this.panel.first === 1);
    byId('later').toggleAttribute('disabled', this.panel.first + columns > longest);
    // Five rows usually fit. With more, scroll to the server at which the event happened.
    const row = this.panel.body.rows[servers.indexOf(run.trace.events.node[view.seq])];
    if (!row || servers.length <= 5) return;
    const { clientHeight, scrollTop } = this.box;
    this.box.scrollTop =
      Math.min(row.offsetTop - 20, Math.max(scrollTop, row.offsetTop + 60 - clientHeight));
  }
}
