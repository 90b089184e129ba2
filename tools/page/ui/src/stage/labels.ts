// Writes words in a server's row: above its data or, if it shows none, beside the server.
import type { Pen, TextStyle } from '../drawing/pen.js';
import type { Place, StageLayout } from './types.js';

export interface Label {
  text: string;
  color: string;
}

export const smallestNamed = 8; // the radius of the smallest server with room for its name
const gap = 10; // px between two labels in a line

// Draws a server's labels, each on its own line if there are enough lines. Otherwise, they share
// one, which may be cut.
export function drawLabels(pen: Pen, labels: Label[], place: Place, layout: StageLayout): void {
  const { box, log, pitch, store, style, width } = layout;
  const hasData = log.width + store.width > 0;
  const largest = style !== 'wide' ? 11.5 : hasData ? 15 : 19;
  const size = Math.max(9, Math.min(largest, pitch * (hasData ? 0.2 : 0.3)));
  const height = size * 1.3;
  const isStacked = !hasData && labels.length * height <= pitch;
  let x = log.left + (hasData ? 1 : 0.3 * size);
  let y = place.y - (hasData ? box + height : isStacked ? (labels.length - 1) * height : 0) / 2;
  for (const { text, color } of labels) {
    const look: TextStyle = { color, size, weight: 600, max: width - 4 - x };
    if (x > width - 30) return;
    pen.text(x, y, text, look);
    if (isStacked) y += height;
    else x += pen.measure(text, look) + gap;
  }
}
