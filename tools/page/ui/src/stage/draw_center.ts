// Writes above the rows how far an entry or an election is from a majority.
import type { Pen, TextStyle } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import type { Center } from './facts.js';
import type { StageLayout } from './types.js';

// Draws the count toward a majority. The style 'wide' gets two lines at the right. The other styles
// get one line, without `center.note`.
export function drawCenter(pen: Pen, theme: Theme, center: Center, layout: StageLayout): void {
  const { boxes, kind, note, split = Infinity, title } = center;
  const isWide = layout.style === 'wide';
  const [box, size, y] = isWide ? [14, 16, 80] : [10, 12, layout.top - 9];
  const right = layout.width - Math.max(14, layout.links.left);
  const offset = (i: number) => (i + (i >= split ? 0.7 : 0)) * (box + 4);
  const left = right - offset(boxes.length) + (boxes.length > 0 ? 4 : 8);
  const style: TextStyle = { color: theme.quiet, size, align: 'right', max: isWide ? 190 : 170 };
  pen.text(left - 8, y, title,
    kind === 'idle' ? style : { ...style, color: theme.ink, weight: 600 });
  const color = kind === 'vote' ? theme.message.vote : theme.message.entries;
  boxes.forEach(({ isFilled }, i) => {
    const [fill, stroke] = isFilled ? [color, color] : [theme.paper, theme.quiet];
    pen.rect(left + offset(i), y - box / 2, box, box, { fill, stroke, width: 1.2, radius: 3 });
  });
  if (isWide && note) pen.text(right, y + 22, note, { ...style, size: 13, max: 300 });
}
