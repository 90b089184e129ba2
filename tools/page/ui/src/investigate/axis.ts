// Maps events to horizontal positions: by simulated time, with idle time shortened, by event order,
// or by depth in the chain of causes. A failure also has an axis that spreads out its explanation.
import { oncePer } from '../engine/once.js';
import { countUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';

export const modes = ['stretched', 'squeezed', 'real', 'order', 'depth'] as const;
export type Mode = (typeof modes)[number];

export const modeNames: Record<Mode, string> = {
  squeezed: 'idle time shortened', real: 'simulated time', order: 'event order',
  depth: 'causal depth', stretched: 'explanation stretched',
};

export class Axis {
  readonly total: number;
  private readonly at: ArrayLike<number>; // by seq; increasing, except by depth
  private readonly reached: ArrayLike<number>; // the highest position up to each event

  // The mode `stretched` moves the `anchors` apart. REQUIRES: they are sorted.
  constructor(private readonly run: Run, readonly mode: Mode, anchors: Seq[] = []) {
    const { events } = run.trace;
    const builders = {
      real: () => events.time,
      squeezed: () => squeezed(events.time),
      stretched: () => stretched(squeezed(events.time), anchors),
      order: () => Uint32Array.from({ length: events.count + 1 }, (_, seq) => seq),
      depth: () => depths(run),
    };
    this.at = builders[mode]();
    this.reached = mode === 'depth' ? runningMaximum(this.at) : this.at;
    this.total = Math.max(1, this.reached[events.count]);
  }

  position(seq: Seq): number {
    return this.at[seq];
  }

  // Returns the last event at or before a position.
  seqAt(position: number): Seq {
    return Math.max(0, countUpTo(this.reached, position) - 1);
  }

  get isTimed(): boolean {
    return this.mode !== 'order' && this.mode !== 'depth';
  }

  // Returns what the ruler reads at a position: microseconds, an event's number, or a depth.
  readingAt(position: number): number {
    return this.isTimed ? this.timeAt(position) : position;
  }

  // Returns the position at which the ruler has this reading.
  positionOfReading(reading: number): number {
    if (this.mode === 'real' || !this.isTimed) return reading;
    const { time } = this.run.trace.events;
    const before = this.run.seqAt(reading);
    const start = this.position(before);
    if (before >= this.run.last) return start;
    const share = (reading - time[before]) / (time[before + 1] - time[before]);
    return start + share * (this.position(before + 1) - start);
  }

  // Returns the time in microseconds at a position. Interpolates between events.
  timeAt(position: number): number {
    const { time } = this.run.trace.events;
    if (this.mode === 'real') return position;
    const before = this.seqAt(position);
    if (before >= this.run.last) return time[this.run.last];
    const from = this.reached[before];
    const to = this.reached[before + 1];
    const share = to > from ? (position - from) / (to - from) : 0;
    return time[before] + Math.max(0, Math.min(1, share)) * (time[before + 1] - time[before]);
  }
}

// Positions by time, but with long gaps shortened logarithmically.
const squeezed = oncePer((times: Float64Array): Float64Array => {
  const gaps: number[] = [];
  const step = Math.max(1, Math.floor(times.length / 20_000));
  for (let seq = 2; seq < times.length; seq += step) {
    const gap = times[seq] - times[seq - 1];
    if (gap > 0) gaps.push(gap);
  }
  const sorted = Float64Array.from(gaps).sort();
  const usual = 3 * (sorted[sorted.length >> 1] ?? 1);
  return positionsOf(times, new Float64Array(times.length), (gap) =>
    (gap <= usual ? gap : usual * (1 + 0.4 * Math.log2(gap / usual))));
});

// Widens each gap between two anchors by the same amount, so that a reply and the decision that it
// causes at the same instant get separate places, even if the harm follows a minute later.
function stretched(positions: Float64Array, anchors: Seq[]): Float64Array {
  const span = positions[anchors.at(-1) ?? 0] - positions[anchors[0] ?? 0];
  const extra = Math.max(span, 1000) / Math.max(1, anchors.length - 1);
  const moved = positions.slice();
  for (const [i, start] of anchors.entries()) {
    const end = anchors[i + 1] ?? moved.length;
    const slope = end < moved.length ? extra / (end - start) : 0;
    for (let seq = start; seq < end; ++seq) moved[seq] += i * extra + slope * (seq - start);
  }
  return moved;
}

function positionsOf(
  times: Float64Array, at: Float64Array, squeeze: (gap: number) => number): Float64Array {
  // Most gaps are a few microseconds long, so compute their logarithms only once.
  const short = new Float64Array(4096).map((_, gap) => squeeze(gap));
  for (let seq = 1; seq < times.length; ++seq) {
    const gap = times[seq] - times[seq - 1];
    at[seq] = at[seq - 1] + (gap < 4096 ? short[gap] : squeeze(gap));
  }
  return at;
}

// The depth is one more than that of the event's cause and of the node's previous event.
function depths(run: Run): Uint32Array {
  const { events } = run.trace;
  const at = new Uint32Array(events.count + 1);
  const own = new Uint32Array(256);
  let deepest = 0;
  for (let seq = 1; seq <= events.count; ++seq) {
    const node = events.node[seq];
    const before = node === 0 ? deepest : own[node];
    at[seq] = Math.max(before, at[events.cause[seq]]) + 1;
    own[node] = at[seq];
    deepest = Math.max(deepest, at[seq]);
  }
  return at;
}

function runningMaximum(at: ArrayLike<number>): Uint32Array {
  const reached = new Uint32Array(at.length);
  for (let seq = 1; seq < at.length; ++seq) reached[seq] = Math.max(reached[seq - 1], at[seq]);
  return reached;
}
