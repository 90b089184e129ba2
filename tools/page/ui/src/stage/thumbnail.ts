// Draws the picture on a run's card: its servers and their logs, without text.
import type { Pen } from '../drawing/pen.js';
import { termColor, type Theme } from '../drawing/theme.js';
import { drawStage } from './draw.js';
import type { Conflict } from './facts.js';
import type { Moment } from './moment.js';
import { firstShown, layOutStage } from './layout.js';

export interface ThumbnailOptions {
  width: number;
  height: number;
  conflict?: Conflict; // a violation, whose first two nodes are drawn red and connected
}

export function drawThumbnail(
  pen: Pen, theme: Theme, moment: Moment, { conflict, ...size }: ThumbnailOptions): void {
  const { run, seq } = moment;
  const layout = layOutStage(run, { ...size, style: 'thumbnail' });
  const { box, columns, log } = layout;
  const first = firstShown(moment, columns);
  const across = log.width / columns;
  for (const [node, { y }] of layout.servers) {
    const { committed, last } = run.server(node, seq);
    for (let index = first; index <= last; ++index) {
      const x = log.left + (index - first) * across;
      const fill = termColor(theme, run.entry(node, index, seq)?.term ?? 0);
      pen.rect(x, y - box / 2, across - 3, box, { fill, stroke: theme.quiet, radius: 2.5 });
      if (index <= committed) pen.rect(x, y + box / 2 - 2, across - 3, 3, { fill: theme.commit });
    }
  }
  drawStage(pen, theme, moment, layout, { conflict });
}
