// Computes the layout of the space-time diagram: the rows of steps and faults, and a lane per node.
import { isBetween, maxConcurrent } from '../engine/faults.js';
import type { Model } from './model.js';
import type { Influence } from './spotlight_influence.js';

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
  spotlightRows: Map<Influence, number>; // the center of each row that has one fault to itself
  faultRows: number[]; // the centers of the rows for other faults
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
const spotlightHeight = 28;
const stepsBottom = 24; // where the row of scenario steps ends
const gap = 6; // between clients and servers
const comfortable = 48; // clients get only their minimum until servers have this height
const least = { server: 22, client: 10 };

// Returns the visible faults of the spotlight, and the number of rows for the others: one for each
// that is active at the same time, up to two for instantaneous ones, and about five in all.
function rowsOf({ run, view, axis, spotlight }: Model): { featured: Influence[]; rows: number } {
  const [first, last] = [axis.seqAt(view.from), axis.seqAt(view.to)];
  const featured = spotlight.faults.filter(({ fault }) => isBetween(fault, first, last));
  const shown = run.faults.between(first, last).filter((fault) => !spotlight.has(fault));
  const lasting = shown.filter((fault) => fault.lasts);
  const wanted = maxConcurrent(lasting) + Math.min(2, shown.length - lasting.length);
  return { featured, rows: Math.min(Math.max(2, 5 - featured.length), wanted) };
}

// Shrinks clients and faults before the servers' lanes become unreadable. If the lanes still don't
// fit, they scroll, and `scrolled` is the offset.
export function layOut(model: Model, width: number, height: number, scrolled = 0): Layout {
  const { run, servers, view } = model;
  const { clients } = run;
  const bottom = height - rulerHeight;
  const [manyClients, manyServers] = [clients.length || 1, servers.length || 1];
  const { featured, rows: wantedRows } = rowsOf(model);
  let rows = wantedRows;
  const faultsTop = stepsBottom + featured.length * spotlightHeight;
  const topOf = () => faultsTop + (rows > 0 ? rows * faultHeight + 4 : 0);
  const share = (own: number) =>
    (bottom - topOf() - gap - manyServers * own) / manyClients;
  while (rows > (featured.length > 0 ? 0 : 1) && share(least.server) < least.client) --rows;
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
    faultRows: Array.from({ length: rows }, (_, row) => faultsTop + 8 + faultHeight * row),
    spotlightRows:
      new Map(featured.map((one, row) => [one, stepsBottom + 10 + spotlightHeight * row])),
    x: (position) => left + (position - view.from) * scale,
    position: (x) => view.from + (x - left) / scale,
    isSeen: (lane) => lane.y > top - 2 && lane.y < end + 2,
  };
}
