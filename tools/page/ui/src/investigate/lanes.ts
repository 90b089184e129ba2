// Computes the layout of the space-time diagram: the rows of steps and faults, and a lane per node.
import { maxConcurrent } from '../engine/faults.js';
import type { Model } from './model.js';

export interface Lane {
  address: number;
  y: number; // its center
  height: number;
}

export interface Layout {
  width: number;
  height: number;
  left: number; // where the lanes start
  steps: number; // the center of the row of scenario steps
  faultRows: number[]; // their centers
  lanes: Map<number, Lane>; // by address
  top: number; // the lanes are visible from here
  bottom: number; // to here
  hidden: number; // the height of the lanes that doesn't fit
  ruler: number; // the center of the row of times
  x(position: number): number;
  position(x: number): number;
  isSeen(lane: Lane): boolean;
}

export const rulerHeight = 22;
const left = 58;
const faultHeight = 17;
const stepsBottom = 24; // where the row of scenario steps ends
const gap = 6; // between clients and servers
const comfortable = 48; // clients get only their minimum until servers have this height
const least = { server: 22, client: 10 };

// Returns the number of rows for visible faults: one for each that is active at the same time, up
// to two for instantaneous ones, and at most five.
function rowsOf({ run, view, axis }: Model): number {
  const shown = run.faults.between(axis.seqAt(view.from), axis.seqAt(view.to));
  const lasting = shown.filter((fault) => fault.lasts);
  return Math.min(5, maxConcurrent(lasting) + Math.min(2, shown.length - lasting.length));
}

// Shrinks clients and faults before the servers' lanes become unreadable. If the lanes still don't
// fit, they scroll, and `scrolled` is the offset.
export function layOut(model: Model, width: number, height: number, scrolled = 0): Layout {
  const { run, servers, view } = model;
  const { clients } = run;
  const bottom = height - rulerHeight;
  const [manyClients, manyServers] = [clients.length || 1, servers.length || 1];
  let rows = rowsOf(model);
  const topOf = () => stepsBottom + (rows > 0 ? rows * faultHeight + 4 : 0);
  const share = (own: number) =>
    (bottom - topOf() - gap - manyServers * own) / manyClients;
  while (rows > 1 && share(least.server) < least.client) --rows;
  const top = topOf();
  // With very many clients, shrink their lanes to lines to leave room for servers.
  const low = Math.max(3, Math.min(least.client, (bottom - top) / 3 / manyClients));
  const ofClient = Math.max(low, Math.min(clients.length > 6 ? 16 : 26, share(comfortable)));
  const ofServer = Math.max(least.server, Math.min(320,
    (bottom - top - gap - clients.length * ofClient) / manyServers));
  const total = clients.length * ofClient + gap + servers.length * ofServer;
  const hidden = Math.max(0, Math.ceil(total - (bottom - top)));
  const lanes = new Map<number, Lane>();
  let y = top - Math.max(0, Math.min(hidden, scrolled));
  const add = (addresses: number[], own: number) => {
    for (const address of addresses) {
      lanes.set(address, { address, y: y + own / 2, height: own });
      y += own;
    }
  };
  add(clients, ofClient);
  y += gap;
  add(servers, ofServer);
  const span = Math.max(Number.EPSILON, view.to - view.from);
  const scale = (width - left - 10) / span;
  const end = Math.min(y, bottom);
  return {
    width, height, left, steps: 13, lanes, top, bottom: end, hidden, ruler: end + rulerHeight / 2,
    faultRows: Array.from({ length: rows }, (_, row) => stepsBottom + 8 + faultHeight * row),
    x: (position) => left + (position - view.from) * scale,
    position: (x) => view.from + (x - left) / scale,
    isSeen: (lane) => lane.y > top - 2 && lane.y < end + 2,
  };
}
