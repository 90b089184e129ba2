// Measures and draws the boxes that hold the labels of the spotlight.
import type { Box } from '../drawing/geometry.js';
import type { TextStyle } from '../drawing/pen.js';
import type { Picture } from './drawing.js';
import { fontSize, labelHeight } from './lanes.js';
import type { Label } from './spotlight_labels.js';

const badgeWidth = 20;

// The rest of the diagram has the same fonts. Each further one slows the opening of the page.
function textStyle(diagramWidth: number, line: number): TextStyle {
  const size = fontSize(diagramWidth);
  return { color: '', size: line === 0 ? size : size - 1, weight: line === 0 ? 700 : 500 };
}

// Returns the box for a label at the origin. It is never wider than the lanes.
export function boxFor({ layout, pen }: Picture, label: Label): Box {
  const text = Math.max(...label.lines.map((line, i) =>
    pen.measure(line, textStyle(layout.width, i)) + 11));
  const width = Math.min(layout.width - layout.left, text + (label.number > 0 ? badgeWidth : 0));
  return { x: 0, y: 0, width, height: labelHeight(label, layout.width) };
}

export function drawBox(picture: Picture, label: Label, { x, y, width, height }: Box): void {
  const { pen, theme, hits, layout } = picture;
  const { isSolid, lines, number, seq } = label;
  const color = theme[label.tone];
  const middle = y + height / 2;
  const rowY = (line: number) => y + 2 + ((height - 4) * (line + 0.5)) / lines.length;
  const indent = number > 0 ? badgeWidth : 0;
  pen.rect(x, y, width, height,
    { fill: isSolid ? color : theme.panel, stroke: color, width: 1.5, radius: 4 });
  if (number > 0) {
    pen.circle(x + 11, rowY(0), 7.5, { fill: isSolid ? theme.panel : color });
    pen.text(x + 11, rowY(0), String(number),
      { ...textStyle(layout.width, 0), color: isSolid ? color : theme.panel, align: 'center' });
  }
  lines.forEach((line, i) => {
    const style = { ...textStyle(layout.width, i), color: isSolid ? theme.panel : theme.ink };
    pen.text(x + indent + 5, rowY(i), line, { ...style, max: width - indent - 8 });
  });
  picture.symbols.add({ bad: 'decisive', accent: 'explanation', fault: 'fault' }[label.tone]);
  picture.callouts.push({ x, y, width, height });
  hits.push({ seq, x, y: middle, x2: x + width, y2: middle });
}
