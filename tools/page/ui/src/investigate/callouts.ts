// Places and draws the boxes that hold the labels of the spotlight.
import { awayFromLine, type Box, type Place } from '../drawing/geometry.js';
import type { TextStyle } from '../drawing/pen.js';
import { isClient } from '../engine/names.js';
import type { Picture } from './drawing.js';
import type { Label } from './spotlight_labels.js';

const badgeWidth = 20;
const distances = [15, 28, 44, 66, 92, 122]; // between an event and the edge of its box (px)

// The rest of the diagram has the same fonts. Each further one slows the opening of the page.
function textStyle({ layout }: Picture, line: number): TextStyle {
  const size = layout.width < 600 ? 10 : 12;
  return { color: '', size: line === 0 ? size : size - 1, weight: line === 0 ? 700 : 500 };
}

// Returns the box for a label at the origin. It is never wider than the lanes.
export function boxFor(picture: Picture, { lines, number }: Label): Box {
  const { layout, pen } = picture;
  const text =
    Math.max(2, ...lines.map((line, i) => pen.measure(line, textStyle(picture, i)) + 11));
  const width = Math.min(layout.width - layout.left, text + (number > 0 ? badgeWidth : 0));
  const height = (textStyle(picture, 0).size! + 3) * Math.max(1, lines.length) + 4;
  return { x: 0, y: 0, width, height };
}

// Moves a box near its event, where it covers none of `taken` and few `arrows`. Returns undefined
// if there is no such place.
export function placeBox(
  { layout }: Picture, box: Box, event: Place, avoided: { taken: Box[]; arrows: Place[][] },
): Box | undefined {
  const { width, height } = box;
  const lefts = [event.x + 10, event.x - width - 10, event.x - width / 2]
    .map((x) => Math.max(layout.left - 4, Math.min(x, layout.width - width - 3)));
  // Only on a client's lane, which is mostly empty, may the box stand beside its event.
  const isBeside = [...layout.lanes.values()]
    .some(({ address, y }) => y === event.y && isClient(address));
  const tops = distances.flatMap((distance) => [event.y - distance - height, event.y + distance])
    .concat(isBeside ? Math.max(layout.top, event.y - height / 2) : [])
    .filter((y) => y >= layout.top && y + height <= layout.bottom);
  const costOf = ({ x, y }: Box) => {
    const middle = { x: x + width / 2, y: y + height / 2 };
    const probes = Array.from({ length: 13 }, (_, i) => ({ ...middle, x: x + (i * width) / 12 }));
    const crossed = avoided.arrows.filter(([from, to]) =>
      probes.some((probe) => awayFromLine(probe, from, to) < height / 2 + 3));
    return awayFromLine(event, probes[0], probes[12]) + 45 * crossed.length;
  };
  return tops.flatMap((y) => lefts.map((x) => ({ x, y, width, height })))
    .filter((place) => !avoided.taken.some((other) => overlap(place, other)))
    .map((place) => ({ place, cost: costOf(place) }))
    .sort((one, other) => one.cost - other.cost)[0]?.place;
}

function overlap(one: Box, other: Box): boolean {
  return one.x < other.x + other.width + 3 && other.x < one.x + one.width + 3 &&
    one.y < other.y + other.height + 2 && other.y < one.y + one.height + 2;
}

export function drawBox(picture: Picture, label: Label, { x, y, width, height }: Box): void {
  const { pen, theme, hits } = picture;
  const { isSolid, lines, number, seq } = label;
  const color = theme[label.tone];
  const middle = y + height / 2;
  const rowY = (line: number) => y + 2 + ((height - 4) * (line + 0.5)) / (lines.length || 1);
  const indent = number > 0 ? badgeWidth : 0;
  pen.rect(x, y, width, height,
    { fill: isSolid ? color : theme.panel, stroke: color, width: 1.5, radius: 4 });
  if (number > 0) {
    pen.circle(x + 11, rowY(0), 7.5, { fill: isSolid ? theme.panel : color });
    pen.text(x + 11, rowY(0), String(number),
      { ...textStyle(picture, 0), color: isSolid ? color : theme.panel, align: 'center' });
  }
  lines.forEach((line, i) => {
    const style = { ...textStyle(picture, i), color: isSolid ? theme.panel : theme.ink };
    pen.text(x + indent + 5, rowY(i), line, { ...style, max: width - indent - 8 });
  });
  picture.callouts.push({ x, y, width, height });
  hits.push({ seq, x, y: middle, x2: x + width, y2: middle });
}
