// Defines the moment that the page shows: a run, a time, and the last event by then.
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';

export interface Moment {
  run: Run;
  time: number; // simulated microseconds; may lie between two events
  seq: Seq;
}

// Returns the moment at a time. All events of that instant have happened.
export function momentAt(run: Run, time: number): Moment {
  return { run, time, seq: run.seqAt(time) };
}

// Wraps `compute` in a cache, so that it runs again only for another event, run, or layout.
export function oncePerEvent<Layout extends object, Value>(
  compute: (moment: Moment, layout: Layout) => Value): typeof compute {
  const known = new WeakMap<Layout, Moment & { value: Value }>();
  return (moment, layout) => {
    let last = known.get(layout);
    if (last?.run !== moment.run || last.seq !== moment.seq)
      last = { ...moment, value: compute(moment, layout) };
    known.set(layout, last);
    return last.value;
  };
}
