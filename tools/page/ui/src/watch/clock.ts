// Turns the time of the viewer into simulated time: slowly enough to follow each message.
import { countUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import { messageTime, type Speed, speedFactors } from '../stage/pace.js';

const shownTime = 500; // ms that the median message takes on the screen at normal speed
const idleFactor = 4; // time runs faster while no message is in flight
const easing = 200; // ms to change between the two

export class Clock {
  speed: Speed = 'normal';
  private pace = 1; // moves between 1 and idleFactor
  private readonly latency: number;

  constructor(run: Run) {
    this.latency = Math.max(50, messageTime(run));
  }

  // Returns how many times slower than real time the picture moves.
  get slowdown(): number {
    return (shownTime * 1000) / this.latency / speedFactors[this.speed] / this.pace;
  }
  // Returns the simulated microseconds per millisecond of the viewer, without the faster idle
  // times.
  get rate(): number {
    return (this.latency / shownTime) * speedFactors[this.speed];
  }

  // Returns the simulated time that passes in `span` ms.
  advance(span: number, isIdle: boolean): number {
    const wanted = isIdle ? idleFactor : 1;
    const step = (span / easing) * (idleFactor - 1);
    this.pace += Math.max(-step, Math.min(step, wanted - this.pace));
    return span * this.rate * this.pace;
  }
}

// Returns true if no message is in flight at the time, nor will be `margin` microseconds later.
// Starting to slow down before the next message is sent keeps its start visible.
export function isIdle(run: Run, time: number, margin: number): boolean {
  const seq = run.seqAt(time);
  if (run.messages.inFlight(seq).length > 0) return false;
  const sends = run.kinds.of('send');
  const next = sends[countUpTo(sends, seq)];
  return next === undefined || run.trace.events.time[next] > time + margin;
}
