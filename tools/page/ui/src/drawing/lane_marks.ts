// The marks on a lane of Investigate's diagram. The legend draws its samples with them, too.
import type { Place } from './geometry.js';
import type { Pen } from './pen.js';
import type { Theme } from './theme.js';

// Draws a ringed dot.
export function commitMark(pen: Pen, theme: Theme, { x, y }: Place): void {
  pen.circle(x, y, 3.6, { fill: theme.paper, stroke: theme.commit, width: 1.6 });
  pen.circle(x, y, 1.5, { fill: theme.commit });
}

// Draws a cup, because a ring already means the reply to a heartbeat.
export function readMark(pen: Pen, theme: Theme, { x, y }: Place): void {
  pen.poly([x - 4, y - 4, x - 4, y + 4, x + 4, y + 4, x + 4, y - 4],
    { stroke: theme.message.client, width: 1.6 });
}

export function truncationMark(pen: Pen, theme: Theme, { x, y }: Place): void {
  pen.rect(x - 1, y - 9, 2, 18, { fill: theme.violation });
}

// Draws a bar from `startX`, where a sync of the disk began, to a tick where it ended.
export function syncMark(pen: Pen, theme: Theme, startX: number, end: Place): void {
  const length = Math.max(1.5, end.x - startX);
  pen.rect(startX, end.y, length, 2.5, { fill: theme.quiet, alpha: 0.55, radius: 1 });
  pen.rect(end.x - 1, end.y - 2.5, 2, 7, { fill: theme.quiet });
}
