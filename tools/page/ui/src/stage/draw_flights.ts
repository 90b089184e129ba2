// Draws messages that move with the time, each with a tail that shows its direction.
import type { Pen, Style } from '../drawing/pen.js';
import { cross, messageShape } from '../drawing/shapes.js';
import { termColor, type Theme } from '../drawing/theme.js';
import type { Flight } from './flights.js';
import { type Path, placeOn, traceOf } from './paths.js';
import type { Place, StageLayout, StageStyle } from './types.js';

interface Size {
  symbol: number;
  tail: number; // the length of the tail behind a moving message (px)
}
const sizes: Record<StageStyle, Size> = {
  wide: { symbol: 17, tail: 44 }, phone: { symbol: 10, tail: 30 }, embed: { symbol: 10, tail: 30 },
  panel: { symbol: 9, tail: 20 }, thumbnail: { symbol: 6.5, tail: 0 },
};
const namedScale = 1.4; // how much larger a symbol is while messages show their names
const replyDash = [4, 4];
const copyScale = 0.62; // the size of a traveling entry, relative to one in a log

export interface Motion {
  time: number;
  messageTime: number; // how long a lost message stays visible
  layout: StageLayout;
  isStill?: boolean;
}

// Draws the lines first, so that none crosses a symbol.
export function drawFlights(pen: Pen, theme: Theme, flights: Flight[], motion: Motion): void {
  const { isStill, layout, messageTime, time } = motion;
  const size = sizes[layout.style].symbol * (layout.hasNames ? namedScale : 1);
  const shown = flights.filter(({ ends, isLost }) => !isLost || time < ends + messageTime);
  const moving = flights.filter((flight) => isMoving(flight, motion));
  for (const flight of moving) drawTail(pen, theme, flight, motion);
  for (const flight of moving) {
    const share = shareOf(flight, time, isStill);
    const at = placeOn(flight.path, share);
    if (flight.copies.length > 0) drawCopies(pen, theme, flight, at, layout);
    else drawSymbol(pen, theme, flight, at, directionAt(flight.path, share), size);
  }
  for (const { ends, isLost, path, stop } of shown)
    if (isLost && (isStill || time >= ends)) drawLoss(pen, theme, placeOn(path, stop), size);
}

// Returns false once a lost message has no symbol anymore.
export function isMoving(
  { ends, isLost }: Flight, { isStill, messageTime, time }: Motion): boolean {
  return !isLost || time < ends + (isStill ? messageTime : 0);
}

// Returns the share of its path at which a message is drawn. Without motion, that is the middle.
// Replies are then a bit closer to the sender, so that they don't cover requests.
export function shareOf(
  { ends, isReply, sent, stop }: Flight, time: number, isStill?: boolean): number {
  if (isStill) return stop * (isReply ? 0.4 : 0.5);
  return Math.min(1, Math.max(0, (time - sent) / (ends - sent))) * stop;
}

function drawLoss(pen: Pen, theme: Theme, { x, y }: Place, size: number): void {
  cross(pen, x, y, size * 0.45, theme.violation, size > 8 ? 2.4 : 1.8);
}

// Draws the tail behind a message, which is dashed for replies. With reduced motion, the tail is
// the whole path. So it is for entries, which follow no link, except within the boxes at both ends.
function drawTail(pen: Pen, theme: Theme, flight: Flight, { isStill, layout, time }: Motion): void {
  const { copies, isReply, path, sort, stop } = flight;
  const share = shareOf(flight, time);
  const inBox = Math.min(0.45, (0.5 * layout.log.width) / layout.columns / path.length);
  const [from, to] = copies.length > 0 ? [Math.min(inBox, stop), Math.min(1 - inBox, stop)]
    : isStill ? [0, stop] : [Math.max(0, share - sizes[layout.style].tail / path.length), share];
  pen.poly(traceOf(path, from, to),
    { stroke: theme.message[sort], width: 1.4, alpha: 0.4, dash: isReply ? replyDash : undefined });
}

// Draws entries as smaller boxes, side by side as in the log.
function drawCopies(
  pen: Pen, theme: Theme, { copies }: Flight, at: Place, { box, columns, log }: StageLayout): void {
  const [width, height] = [(copyScale * log.width) / columns, copyScale * box];
  const size = Math.max(9, Math.min(height * 0.36, width * 0.2));
  for (const [i, { term, value }] of copies.entries()) {
    const x = at.x + i * width;
    const draw = (down: number, style: Style) =>
      pen.rect(x - width / 2, at.y - height / 2 + down, width, height, { radius: 5, ...style });
    draw(height / 9, { fill: '#000', alpha: 0.2 });
    draw(0, { fill: termColor(theme, term), stroke: theme.ink, width: 1.5 });
    if (height < 12) continue;
    pen.text(x, at.y, value,
      { color: theme.ink, size, weight: 600, align: 'center', max: width - 3 });
  }
}

// Draws the symbol of a message. That of a client's message points where the message moves.
function drawSymbol(
  pen: Pen, theme: Theme, flight: Flight, { x, y }: Place, ahead: Place, size: number): void {
  const { sort, isReply, isRefusal } = flight;
  const color = theme.message[sort];
  if (sort !== 'client' || isRefusal) {
    messageShape(pen, flight, x, y, size, color, theme.paper);
    return;
  }
  const r = size / 2;
  const points = [[r * 1.2, 0], [-r, r * 0.85], [-r * 0.4, 0], [-r, -r * 0.85]].flatMap(([u, v]) =>
    [x + u * ahead.x - v * ahead.y, y + u * ahead.y + v * ahead.x]);
  pen.poly(points, isReply ? { fill: theme.paper, stroke: color, width: 1.5 } : { fill: color });
}

// Returns the path's direction at a share of its length, as a vector of length 1.
function directionAt(path: Path, share: number): Place {
  const from = placeOn(path, Math.max(0, share - 0.02));
  const to = placeOn(path, Math.min(1, share + 0.02));
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length };
}
