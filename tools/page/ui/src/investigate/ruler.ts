// Chooses round times, or round numbers of events, for the ruler of the space-time diagram.
import type { Axis } from './axis.js';
import type { Layout } from './lanes.js';

export interface Tick {
  x: number;
  label: string;
}

const leastGap = 80; // px between two ticks

// Returns the ticks between two places, from left to right. If idle time is shortened, a busy
// second can be wider than an idle minute, so wide gaps get finer ticks of their own.
export function ticksBetween(axis: Axis, layout: Layout, left: number, right: number): Tick[] {
  if (right <= left) return [];
  const first = axis.readingAt(layout.position(left));
  const last = axis.readingAt(layout.position(right));
  const count = Math.max(2.5, (right - left) / leastGap);
  const step = roundStep((last - first) / count);
  const ticks: Tick[] = [];
  let free = left; // where there is room for the next tick
  const fillUpTo = (end: number) => {
    if (end - free > leastGap) ticks.push(...ticksBetween(axis, layout, free, end));
  };
  for (let reading = Math.ceil(first / step) * step; reading <= last; reading += step) {
    const x = layout.x(axis.positionOfReading(reading));
    if (x < free - 0.5 || x > right + 0.5) continue;
    fillUpTo(x - leastGap);
    ticks.push({ x, label: labelOf(axis, reading) });
    free = x + leastGap;
  }
  if (ticks.length > 0) fillUpTo(right);
  return ticks;
}

// Returns the first of 1, 2, 5, 10, 20, and so on that is at least `least`.
function roundStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, least)));
  const factor = [1, 2, 5].find((digit) => digit * power >= least) ?? 10;
  return factor * power;
}

function labelOf({ isTimed, mode }: Axis, reading: number): string {
  if (isTimed) return `${reading / 1e6}\u202fs`;
  return mode === 'order' ? `#${reading}` : String(reading);
}
