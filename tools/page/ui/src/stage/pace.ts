// Finds how long messages take in a run, which determines the speed at which they can be followed.
import { oncePer } from '../engine/once.js';
import type { Run } from '../engine/run.js';

export const speeds = ['slow', 'normal', 'fast'] as const;
export type Speed = (typeof speeds)[number];
export const speedFactors: Record<Speed, number> = { slow: 0.25, normal: 1, fast: 6 };

const sampled = 400; // The first messages suffice, and later steps don't change them.
const usual = 17_000; // microseconds, for a run without messages

// Returns how many simulated microseconds the median message takes.
export const messageTime = oncePer((run: Run): number => {
  const { time, msg } = run.trace.events;
  const spans = [...run.kinds.of('deliver').subarray(0, sampled)]
    .map((seq) => time[seq] - time[msg[seq]]).sort((a, b) => a - b);
  return spans[spans.length >> 1] || usual;
});
