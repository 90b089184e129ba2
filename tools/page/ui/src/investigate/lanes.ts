// Computes the layout of the space-time diagram: the rows of steps and faults, and a lane per node.
import { isBetween, maxConcurrent } from '../engine/faults.js';
import type { Model } from './model.js';
import type { FeaturedFault } from './spotlight.js';
import { type EventLabel, eventLabels, type Label } from './spotlight_labels.js';

export interface Lane {
  address: number;
  y: number; // its line
  height: number; // without its labels
  top: number; // with its labels
  bottom: number;
}

export interface Layout {
  width: number;
  height: number;
  left: number; // where the lanes start
  steps: number; // the center of the row of scenario steps
  spotlightRows: Map<FeaturedFault, number>; // the center of each such fault's row
  faultRows: number[]; // the centers of the rows for other faults
  lanes: Map<number, Lane>; // by address
  labelRows: Map<Label, number>; // the top of each label of an event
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
const flagHeight = 12; // below the last lane, for the name of the violation
const labelGap = 3;
const comfortable = 32; // clients get only their minimum until servers have this height
const least = { server: 22, client: 12 };

// Returns the visible faults of the spotlight, and the number of rows for the others: one for each
// that is active at the same time, up to two for instantaneous ones, and about five in all.
function rowsOf(
  { run, view, axis, spotlight }: Model): { featured: FeaturedFault[]; rows: number } {
  const [first, last] = [axis.seqAt(view.from), axis.seqAt(view.to)];
  const featured = spotlight.faults.filter(({ fault }) => isBetween(fault, first, last));
  const shown = run.faults.between(first, last).filter((fault) => !spotlight.has(fault));
  const lasting = shown.filter((fault) => fault.lasts);
  const wanted = maxConcurrent(lasting) + Math.min(2, shown.length - lasting.length);
  return { featured, rows: Math.min(Math.max(2, 5 - featured.length), wanted) };
}

// Returns the size of the first line of a label, in a diagram of this width.
export function fontSize(width: number): number {
  return width < 600 ? 10 : 12;
}

export function labelHeight({ lines }: Label, width: number): number {
  return (fontSize(width) + 3) * lines.length + 4;
}

function roomFor(labels: Label[], width: number): number {
  return labels.reduce((sum, label) => sum + labelHeight(label, width) + labelGap, 0);
}

// Returns the least height of the diagram at which the lanes have these labels and don't scroll.
export function leastHeight({ run, spotlight }: Model, labels: Label[], width: number): number {
  const faults = spotlight.faults.length * spotlightHeight || faultHeight + 4;
  return stepsBottom + faults + gap + flagHeight + rulerHeight +
    run.clients.length * least.client + run.servers.length * least.server + roomFor(labels, width);
}

// Returns the labels in the window. If room is short, the least important lose their details.
function labelsOf(model: Model, width: number, height: number): EventLabel[] {
  const { axis, view } = model;
  const labels = eventLabels(model, width < 600 ? 'brief' : 'full')
    .filter(({ seq }) => axis.position(seq) >= view.from && axis.position(seq) <= view.to);
  for (const label of [...labels].reverse())
    if (leastHeight(model, labels, width) > height) label.lines.length = 1;
  return labels.sort((one, other) => one.seq - other.seq);
}

// Each label gets a row of its own in the lane of its event, so it covers nothing on any lane's
// line. Clients and faults shrink before the servers' lanes become unreadable. If the lanes still
// don't fit, they scroll, and `scrolled` is the offset.
export function layOut(model: Model, width: number, height: number, scrolled = 0): Layout {
  const { run, servers, view } = model;
  const { clients } = run;
  const bottom = height - rulerHeight;
  const [manyClients, manyServers] = [clients.length || 1, servers.length || 1];
  const labels = labelsOf(model, width, height);
  const { featured, rows: wantedRows } = rowsOf(model);
  let rows = wantedRows;
  const faultsTop = stepsBottom + featured.length * spotlightHeight;
  const topOf = () => faultsTop + (rows > 0 ? rows * faultHeight + 4 : 0);
  const reserved = gap + flagHeight + roomFor(labels, width);
  const share = (own: number) => (bottom - topOf() - reserved - manyServers * own) / manyClients;
  while (rows > (featured.length > 0 ? 0 : 1) && share(least.server) < least.client) --rows;
  const top = topOf();
  // With very many clients, shrink their lanes to lines to leave room for servers.
  const low = Math.max(3, Math.min(least.client, (bottom - top) / 3 / manyClients));
  const ofClient = Math.max(low, Math.min(clients.length > 6 ? 16 : 26, share(comfortable)));
  const ofServer = Math.max(least.server, Math.min(320,
    (bottom - top - reserved - clients.length * ofClient) / manyServers));
  const total = clients.length * ofClient + reserved + servers.length * ofServer;
  const hidden = Math.max(0, Math.round(total - (bottom - top)));
  const lanes = new Map<number, Lane>();
  const labelRows = new Map<Label, number>();
  let y = top - Math.max(0, Math.min(hidden, scrolled));
  const add = (address: number, own: number) => {
    const [above, below] = [true, false].map((isAbove) =>
      labels.filter((label) => label.node === address && label.isAbove === isAbove));
    const line = y + roomFor(above, width) + own / 2;
    const lane = { address, y: line, height: own, top: y, bottom: 0 };
    // Earlier events have their labels closer to the line.
    const clearance = Math.min(own / 2, 14);
    for (const [i, label] of above.entries())
      labelRows.set(label, line - clearance - roomFor(above.slice(0, i + 1), width) + 1);
    for (const [i, label] of below.entries())
      labelRows.set(label, line + clearance + roomFor(below.slice(0, i), width) + labelGap - 1);
    y = lane.bottom = line + own / 2 + roomFor(below, width);
    lanes.set(address, lane);
  };
  for (const client of clients) add(client, ofClient);
  y += gap;
  for (const server of servers) add(server, ofServer);
  const span = Math.max(Number.EPSILON, view.to - view.from);
  const scale = (width - left - 10) / span;
  const end = Math.min(y + flagHeight, bottom);
  return {
    width, height, left, steps: 13, lanes, labelRows, top, bottom: end, hidden,
    ruler: end + rulerHeight / 2,
    faultRows: Array.from({ length: rows }, (_, row) => faultsTop + 8 + faultHeight * row),
    spotlightRows:
      new Map(featured.map((one, row) => [one, stepsBottom + 10 + spotlightHeight * row])),
    x: (position) => left + (position - view.from) * scale,
    position: (x) => view.from + (x - left) / scale,
    isSeen: (lane) => lane.y > top - 2 && lane.y < end + 2,
  };
}
