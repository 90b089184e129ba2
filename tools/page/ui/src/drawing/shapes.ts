// Shapes that distinguish roles and messages without color.
import type { Shape } from '../engine/messages.js';
import type { Place } from './geometry.js';
import type { Pen, Style } from './pen.js';

// Draws a vote as a diamond, entries as a square, a heartbeat as a dot, a snapshot as a triangle,
// and client traffic as a chevron. Replies are hollow. A refusal is a circle with a slash.
export function messageShape(
  pen: Pen, { isRefusal, isReply, sort }: Shape, x: number, y: number, size: number, color: string,
  paper: string): void {
  const width = Math.max(1.3, size / 10);
  const style: Style = isReply ? { fill: paper, stroke: color, width } : { fill: color };
  if (isRefusal) {
    const radius = Math.max(size * 0.6, 4.5);
    const reach = radius * Math.SQRT1_2;
    pen.circle(x, y, radius, { ...style, width: 1.6 });
    pen.line(x - reach, y + reach, x + reach, y - reach, { stroke: color, width: 1.6 });
    return;
  }
  const r = size / 2;
  const d = r * 1.2;
  if (sort === 'vote') pen.poly([x, y - d, x + d, y, x, y + d, x - d, y], style);
  if (sort === 'entries') pen.rect(x - r, y - r, size, size, { ...style, radius: 1 });
  if (sort === 'heartbeat') pen.circle(x, y, r * 0.6, style);
  if (sort === 'snapshot')
    pen.poly([x, y - r * 1.1, x + r * 1.1, y + r, x - r * 1.1, y + r], style);
  if (sort === 'client')
    pen.poly([x - r, y - r, x + r, y, x - r, y + r, x - r * 0.3, y], style);
}

export function cross(pen: Pen, x: number, y: number, r: number, color: string, width = 1.6): void {
  pen.line(x - r, y - r, x + r, y + r, { stroke: color, width });
  pen.line(x - r, y + r, x + r, y - r, { stroke: color, width });
}

// Corners as x, y, x, y, … around the origin.
export const boltCorners = [0.3, -1.1, -0.7, 0.2, -0.1, 0.2, -0.3, 1.1, 0.7, -0.25, 0.1, -0.25];
const hexagonCorners = [-1, 0, -0.5, -0.87, 0.5, -0.87, 1, 0, 0.5, 0.87, -0.5, 0.87, -1, 0];

// Returns the corners of a polygon, enlarged and moved to a place.
export function placed(corners: number[], { x, y }: Place, scale: number): number[] {
  return corners.map((value, i) => scale * value + (i % 2 === 0 ? x : y));
}

// Draws the symbol of a fault.
export function bolt(pen: Pen, place: Place, radius: number, color: string): void {
  pen.poly(placed(boltCorners, place, radius), { fill: color });
}

// Draws a follower as a circle, a learner as a hexagon, a candidate as a diamond, and a leader as a
// square with a crown. A stopped server is a dashed circle with a bolt.
export function roleShape(
  pen: Pen, role: string, isUp: boolean, x: number, y: number, r: number, color: string,
  fill: string): void {
  const style: Style = { fill, stroke: color, width: 2 };
  if (!isUp) {
    pen.circle(x, y, r, { stroke: color, width: 1.6, dash: [3, 3], fill });
    bolt(pen, { x: x + r * 0.78, y: y - r * 0.78 }, r * 0.5, color);
    return;
  }
  if (role === 'leader') {
    pen.rect(x - r, y - r, 2 * r, 2 * r, { ...style, radius: r * 0.22 });
    crown(pen, x, y - r - 1, r * 0.62, color);
  } else if (role.endsWith('candidate')) {
    const d = r * 1.25;
    pen.poly([x, y - d, x + d, y, x, y + d, x - d, y, x, y - d], {
      ...style, ...(role === 'pre_candidate' ? { dash: [3, 2] } : {}),
    });
  } else if (role === 'learner') {
    pen.poly(placed(hexagonCorners, { x, y }, 1.1 * r), style);
  } else {
    pen.circle(x, y, r, style);
  }
}

export function crown(pen: Pen, x: number, bottom: number, r: number, color: string): void {
  pen.poly([
    x - r, bottom, x - r, bottom - r * 0.9, x - r * 0.45, bottom - r * 0.4, x, bottom - r * 1.15,
    x + r * 0.45, bottom - r * 0.4, x + r, bottom - r * 0.9, x + r, bottom,
  ], { fill: color });
}

// Draws a scroll bar. `room` is the visible height, and `hidden` is the rest.
export function scrollBar(
  pen: Pen, color: string, x: number, top: number, room: number, hidden: number, scrolled: number,
): void {
  const share = room / (room + hidden);
  if (hidden > 0)
    pen.rect(x - 6, top + scrolled * share, 5, room * share, { fill: color, radius: 2.5 });
}
