// The lines on which messages travel: arcs at the left of the servers, and from log to log.
import type { Place, StageLayout } from './types.js';

export interface Path {
  points: Place[];
  distances: number[]; // the distance along the path from its start to each point
  length: number;
}

const parts = 24; // the number of straight lines that make up a curve

// A cache of each layout's paths, because the layout stays the same from frame to frame.
const known = new WeakMap<StageLayout, Map<number, Path | undefined>>();

// Returns the path between two addresses, or undefined if one of them has no place.
export function pathBetween(layout: StageLayout, from: number, to: number): Path | undefined {
  const paths = known.get(layout) ?? new Map<number, Path | undefined>();
  known.set(layout, paths);
  const key = 128 * from + to;
  if (!paths.has(key)) paths.set(key, newPath(layout, from, to));
  return paths.get(key);
}

// A link reaches further to the left the more rows it spans, so each has its own outermost point.
// A client's message first runs below the rows, so that it crosses no log and no server.
function newPath(layout: StageLayout, a: number, b: number): Path | undefined {
  const { clients, links, pitch, radius, servers } = layout;
  const [from, to] = [a, b].map((address) => servers.get(address) ?? clients.get(address));
  if (!from || !to) return undefined;
  const x = links.left + links.width;
  const rows = Math.abs(to.y - from.y) / pitch;
  const near = Math.min(0.7 * radius, links.width / 2); // how far a link between neighbors reaches
  const share = Math.min(1, (rows - 1) / Math.max(1, servers.size - 2));
  const reach = Math.max(near + (links.width - near) * share, (links.width * rows) / servers.size);
  const [start, end] = [from, to].map((place) =>
    ({ x: Math.min(x, Math.max(place.x, x - links.width / 2)), y: place.y }));
  const middle = x - Math.min(reach, links.width);
  const arc = curve(start, end, (8 * middle - start.x - end.x) / 6);
  return pathThrough([...servers.has(a) ? [] : [from], ...arc, ...servers.has(b) ? [] : [to]]);
}

// Returns the path of an entry from one server's log to the same column of another's. It swings to
// the right, so that a copy doesn't seem to be part of a log that it only passes.
export function pathInColumn(layout: StageLayout, a: number, b: number, column: number): Path {
  const { columns, log, pitch, servers } = layout;
  const width = log.width / columns;
  const x = log.left + (column + 0.5) * width;
  const [from, to] = [a, b].map((node) => ({ x, y: servers.get(node)!.y }));
  const rows = Math.abs(to.y - from.y) / pitch;
  return pathThrough(curve(from, to, x + width * Math.min(1.5, 0.6 + 0.25 * rows)));
}

// Returns points of a cubic curve that leaves both ends horizontally, toward `x`.
function curve(from: Place, to: Place, x: number): Place[] {
  return Array.from({ length: parts + 1 }, (_, i) => {
    const [t, rest] = [i / parts, 1 - i / parts];
    return {
      x: rest ** 3 * from.x + 3 * t * rest * x + t ** 3 * to.x,
      y: from.y + (to.y - from.y) * t * t * (3 - 2 * t),
    };
  });
}

export function pathThrough(points: Place[]): Path {
  const distances = [0];
  for (const [i, { x, y }] of points.slice(1).entries())
    distances.push(distances[i] + (Math.hypot(x - points[i].x, y - points[i].y) || 1e-6));
  return { points, distances, length: distances.at(-1)! };
}

export function placeOn({ distances, length, points }: Path, share: number): Place {
  const distance = Math.min(1, share) * length;
  const i = Math.max(1, distances.findIndex((other) => other >= distance));
  const part = (distance - distances[i - 1]) / (distances[i] - distances[i - 1]);
  const [from, to] = [points[i - 1], points[i]];
  return { x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part };
}

export function middleOfLink(layout: StageLayout, [a, b]: [number, number]): Place {
  return placeOn(pathBetween(layout, a, b)!, 0.5);
}

// Returns the share of a path at which it passes a height, or undefined if it doesn't.
export function shareAt({ distances, length, points }: Path, y: number): number | undefined {
  const i = points.findIndex((point) => point.y > y !== points[0].y > y);
  if (i < 0) return undefined;
  const part = (y - points[i - 1].y) / (points[i].y - points[i - 1].y);
  return (distances[i - 1] + part * (distances[i] - distances[i - 1])) / length;
}

// Returns the coordinates of a path between two shares, for Pen.poly().
export function traceOf(path: Path, from = 0, to = 1): number[] {
  const inner = path.points.filter((_, i) =>
    path.distances[i] > from * path.length && path.distances[i] < to * path.length);
  return [placeOn(path, from), ...inner, placeOn(path, to)].flatMap(({ x, y }) => [x, y]);
}
