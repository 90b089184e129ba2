// Finds what lies under the pointer in the picture of the cluster.
import { awayFromRun } from '../drawing/geometry.js';
import type { Seq } from '../engine/trace.js';
import type { Moment } from './moment.js';
import { shareOf } from './draw_flights.js';
import { flightsAt } from './flights.js';
import { reachOf } from './layout.js';
import { messageTime } from './pace.js';
import { partitionLines } from './partition.js';
import { pathBetween, placeOn } from './paths.js';
import type { Place, StageLayout } from './types.js';

const touchTarget = 22; // px from the center of a server, so that a finger can hit it

export function serverAt(layout: StageLayout, x: number, y: number): number | undefined {
  const reach = Math.max(touchTarget, reachOf(layout.radius));
  const spots = [...layout.servers].map(([node, place]) => ({ node, ...place }));
  return nearest(spots, { x, y }, reach)?.node;
}

export interface MessageSpot extends Place {
  send: Seq;
}

// Returns the visible messages with their places, in the order in which they were sent.
export function messageSpots(
  moment: Moment, layout: StageLayout, { isStill }: { isStill: boolean }): MessageSpot[] {
  return flightsAt(moment, layout)
    .filter(({ ends, isLost }) => !isLost || moment.time < ends + messageTime(moment.run))
    .map((flight) =>
      ({ send: flight.send, ...placeOn(flight.path, shareOf(flight, moment.time, isStill)) }))
    .sort((a, b) => a.send - b.send);
}

// Returns the nearest spot within `reach` pixels.
export function nearest<Spot extends Place>(
  spots: Spot[], { x, y }: Place, reach = 14): Spot | undefined {
  const away = (spot: Place) => Math.hypot(spot.x - x, spot.y - y);
  return spots.filter((spot) => away(spot) <= reach).sort((a, b) => away(a) - away(b))[0];
}

// Returns the servers at both ends of the nearest link within `reach` pixels.
export function linkAt(
  layout: StageLayout, x: number, y: number, reach = 12): [number, number] | undefined {
  if (serverAt(layout, x, y) !== undefined) return undefined;
  let found: [number, number] | undefined;
  let least = reach;
  for (const a of layout.servers.keys())
    for (const b of layout.servers.keys()) {
      if (b <= a) continue;
      const away = awayFromRun({ x, y }, pathBetween(layout, a, b)!.points);
      if (away > least) continue;
      least = away;
      found = [a, b];
    }
  return found;
}

// Returns true if a line of the partition is at this height.
export function partitionAt({ run, seq }: Moment, layout: StageLayout, y: number): boolean {
  return partitionLines(layout, run.faults.groups(seq)).some((line) => Math.abs(line - y) <= 12);
}
