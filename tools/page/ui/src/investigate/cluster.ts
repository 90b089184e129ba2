// Shows the picture of the cluster, with the active faults above it and the clients below it.
import { byId } from '../drawing/dom.js';
import type { Theme } from '../drawing/theme.js';
import { nameOf } from '../engine/names.js';
import { nearest, messageSpots, serverAt } from '../stage/hits.js';
import type { Moment } from '../stage/moment.js';
import { StageView } from '../stage/stage_view.js';
import type { Model } from './model.js';

const faultLines = 4;
const lineHeight = 13;

export class ClusterView {
  readonly stage = new StageView(byId('ring') as HTMLCanvasElement);
  private moment = this.model.moment;

  constructor(private readonly model: Model) {
    this.stage.canvas.addEventListener('click', ({ offsetX: x, offsetY: y }) => {
      const { layout } = this.stage;
      const node = serverAt(layout, x, y);
      const message = nearest(messageSpots(this.moment, layout, { isStill: false }), { x, y });
      if (node !== undefined) model.inspect({ node, tab: 'node' });
      else if (message) model.inspect({ seq: message.send, tab: 'event' });
    });
  }

  draw(theme: Theme, moment: Moment): void {
    this.moment = moment;
    const { run, seq } = moment;
    const pen = this.stage.draw(theme, moment,
      { selected: this.model.view.node, acting: run.trace.events.node[seq] });
    const { clients, width } = this.stage.layout;

    const faults = run.faults.activeAt(seq).filter(({ isTrick }) => !isTrick)
      .map(({ text }) => text).reverse(); // newest first
    if (faults.length > faultLines)
      faults.splice(faultLines - 1, Infinity, `and ${faults.length - faultLines + 1} more faults`);
    for (const [i, text] of faults.entries())
      pen.text(12, 8 + i * lineHeight, text, { color: theme.fault, size: 10.5, max: width - 24 });

    const room = width / clients.size;
    const style = { color: theme.message.client, size: 10.5, align: 'center' as const };
    [...clients].forEach(([client, { x, y }], i) => {
      if (i % Math.ceil(28 / room) === 0) pen.text(x, y + 9, nameOf(client), style);
      const operation = run.operations.between(client, seq, seq).at(-1);
      if (operation && operation.invoke <= seq && (operation.result || Infinity) > seq && room > 50)
        pen.text(x, y + 9 + lineHeight, operation.words, { ...style, max: room - 8 });
    });
  }
}
