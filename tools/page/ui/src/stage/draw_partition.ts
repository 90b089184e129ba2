// Draws what separates the groups of a partition, or would separate them.
import type { Pen } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import { partitionLines } from './partition.js';
import type { Place, StageLayout } from './types.js';

export const partitionDash = [4, 5];

export function drawPartition(
  pen: Pen, theme: Theme, layout: StageLayout, groups: number[][], isPlanned: boolean): void {
  const { links: { left }, style, width } = layout;
  const words = { color: theme.fault, size: 12, weight: 600 };
  const isNamed = style === 'wide' && !isPlanned;
  for (const [i, y] of partitionLines(layout, groups).entries()) {
    pen.line(left, y, width - left, y, {
      stroke: theme.fault, width: style === 'wide' ? 3 : 2,
      dash: isPlanned ? undefined : partitionDash,
    });
    if (!isNamed || i > 0) continue;
    const length = pen.measure('partition', words);
    pen.rect(width - left - length - 8, y - 9, length + 16, 18,
      { fill: theme.panel, stroke: theme.fault, radius: 9 });
    pen.text(width - left - length, y, 'partition', words);
  }
}

// Draws the line that the user is dragging, with a mark at the pointer.
export function drawCut(pen: Pen, theme: Theme, [from, to]: [Place, Place]): void {
  pen.line(from.x, from.y, to.x, to.y, { stroke: theme.fault, width: 3 });
  pen.circle(from.x, from.y, 6, { fill: theme.fault });
  pen.circle(to.x, to.y, 14, { fill: theme.fault, alpha: 0.22 });
}
