// Places the servers in rows, so that their logs are aligned by index, and the clients below them.
import type { Run } from '../engine/run.js';
import type { Moment } from './moment.js';
import type { Place, StageLayout, StageSize, StageStyle } from './types.js';

// The room at the edges, and the limits of a row (px).
interface Frame {
  top: number; // the room above the rows, for the caption
  bottom: number; // the room below the rows, for the clients
  side: number;
  head: number; // the height of the line with the indices of the entries
  pitch: number; // the largest distance between two rows
  radius: number; // the largest radius of a server
  column: number; // the smallest width of an entry's column
}
const frames: Record<StageStyle, Frame> = {
  wide: { top: 122, bottom: 100, side: 32, head: 20, pitch: 176, radius: 46, column: 72 },
  phone: { top: 112, bottom: 62, side: 6, head: 16, pitch: 110, radius: 21, column: 52 },
  embed: { top: 42, bottom: 6, side: 14, head: 16, pitch: 110, radius: 27, column: 62 },
  panel: { top: 52, bottom: 56, side: 10, head: 0, pitch: 100, radius: 21, column: 0 },
  thumbnail: { top: 5, bottom: 5, side: 14, head: 0, pitch: 34, radius: 8, column: 30 },
};

const above = 0.58; // the share of a row above its server's center, where a crown needs room
const widestColumn = 132;
const widestStore = 400;
const namedLinks = 0.24; // the share of a row for the links while messages show their names

// Returns how far a server reaches from its center, including its election timeout.
export function reachOf(radius: number): number {
  return radius * 1.28;
}

// Returns the positions for a run. `clients` has the points where the clients' messages start.
// Without it, the clients are spread along the bottom.
export function layOutStage(
  run: Run, size: StageSize, clients?: Map<number, Place>): StageLayout {
  const { width, height, style, servers = run.servers, hasNames = false } = size;
  const frame = frames[style];
  const count = Math.max(1, run.servers.length);
  const start = size.top ?? frame.top;
  const room = Math.max(count, height - start - frame.head - frame.bottom);
  const pitch = Math.min(frame.pitch, room / count);
  const top = start + (room - count * pitch) / 2;
  const radius = Math.min(frame.radius, 0.31 * pitch);
  const { links, log, store } = spansOf(run, size, radius);
  const column = Math.max(frame.column, Math.min(widestColumn, pitch, log.width / 4));
  const x = links.left + links.width + reachOf(radius);
  return {
    style, width, height, top, pitch, radius, links, log, store, hasNames,
    box: Math.min(0.62 * pitch, 2.2 * radius + 8),
    columns: log.width > 0 ? Math.max(1, Math.round(log.width / column)) : 0,
    servers: new Map(servers.map((node, i) =>
      [node, { x, y: top + frame.head + (i + above) * pitch }])),
    clients: clients ?? new Map(run.clients.map((client, i) => [client, {
      x: 8 + ((width - 16) * (i + 0.5)) / run.clients.length, y: height - frame.bottom / 2,
    }])),
  };
}

// Divides a row's width among the links, the log, and the store. If the log is hidden, the other
// two get its room.
function spansOf(
  { hasOwnState, hidesLog }: Run, { hasNames, hidden = [], style, width }: StageSize,
  radius: number,
): Pick<StageLayout, 'links' | 'log' | 'store'> {
  const { side } = frames[style];
  const hasLog = style !== 'panel' && !hidesLog && !hidden.includes('logs');
  const hasStore = style !== 'panel' && style !== 'thumbnail' && !hidesLog && !hasOwnState &&
    !hidden.includes('stores');
  const inner = width - 2 * side;
  let share = style === 'panel' ? 0.34 : 0.48;
  if (hasLog) share = hasNames ? namedLinks : 0.14;
  else if (hasStore) share = 0.3;
  const links = inner * share;
  const left = side + links + 2 * reachOf(radius) + 0.34 * radius;
  const rest = width - side - left;
  const store = !hasStore ? 0 : Math.min(widestStore, hasLog ? 0.23 * rest : rest);
  const log = hasLog ? rest - 1.08 * store : 0;
  return {
    links: { left: side, width: links }, log: { left, width: log },
    store: { left: hasLog ? width - side - store : left, width: store },
  };
}

// Returns the height of the line between a row and the one above it.
export function edgeAbove({ pitch }: StageLayout, { y }: Place): number {
  return y - above * pitch;
}

// Returns the index of the first entry that is shown. The columns end with the longest log.
export function firstShown({ run, seq }: Moment, columns: number): number {
  return Math.max(1, ...run.servers.map((node) => run.server(node, seq).last - columns + 1));
}
