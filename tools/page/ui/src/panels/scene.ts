// Combines the picture of the cluster with each server's data. The logs and stores are text below a
// transparent canvas, so that screen readers reach them, and messages pass over them.
import { h } from '../drawing/dom.js';
import type { Theme } from '../drawing/theme.js';
import type { Moment } from '../stage/moment.js';
import { StageView } from '../stage/stage_view.js';
import type { StageOptions } from '../stage/types.js';
import { LogsPanel } from './logs_panel.js';
import { StoresPanel } from './stores_panel.js';

const storeLine = 15; // the height of a line in a server's key-value store (px)

export class Scene {
  readonly stage = new StageView();
  readonly logs = new LogsPanel();
  private readonly stores = new StoresPanel();
  readonly element =
    h('div', { class: 'w-scene' }, this.logs.element, this.stores.element, this.stage.canvas);
  private logsOptions = { columns: 0 };

  layOut(...given: Parameters<StageView['layOut']>): void {
    this.stage.layOut(...given);
    const { box, columns, log, pitch, servers, store, top } = this.stage.layout;
    const [first] = servers.values();
    const lengths = {
      top, pitch, box, head: (first?.y ?? 0) - box / 2 - top, column: log.width / (columns || 1),
      'log-left': log.left, 'log-width': log.width,
      'store-left': store.left, 'store-width': store.width,
    };
    for (const [name, length] of Object.entries(lengths))
      this.element.style.setProperty(`--${name}`, `${length}px`);
    this.logs.element.hidden = this.logs.key.hidden = columns === 0;
    this.stores.element.hidden = store.width === 0;
    this.logsOptions = { columns };
  }

  draw(theme: Theme, moment: Moment, options: StageOptions): void {
    const { box, columns, store } = this.stage.layout;
    this.stage.draw(theme, moment, options);
    if (columns > 0) this.logs.show(moment, this.logsOptions);
    if (store.width > 0) this.stores.show(moment, Math.max(1, Math.floor((box - 2) / storeLine)));
  }
}
