// Chooses round times, or round numbers of events, for the ruler of the space-time diagram.
import type { Axis } from './axis.js';
import type { Layout } from './lanes.js';

export interface Tick {
  x: number;
  label: string;
}

const leastGap = 80; // px between two ticks
export const pieceWidth = 18; // px

// Returns the ticks between two places, from left to right. If idle time is shortened, a busy
// second can be wider than an idle minute, so wide gaps get finer ticks of their own.
export function ticksBetween(axis: Axis, layout: Layout, left: number, right: number): Tick[] {
  if (right <= left) return [];
  const first = axis.readingAt(layout.position(left));
  const last = axis.readingAt(layout.position(right));
  // A stretched instant has no round time, but one time throughout.
  if (first === last) return [{ x: (left + right) / 2, label: labelOf(axis, first) }];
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

// Returns the pieces of the ruler in which a pixel stands for much more or much less time than in
// the median piece.
export function distortions(axis: Axis, layout: Layout): { x: number; isCompressed: boolean }[] {
  if (!axis.isTimed || axis.mode === 'real') return [];
  const timeAt = (x: number) => axis.timeAt(layout.position(x));
  const pieces: { x: number; time: number }[] = [];
  for (let x = layout.left; x + pieceWidth < layout.width - 10; x += pieceWidth)
    pieces.push({ x, time: timeAt(x + pieceWidth) - timeAt(x) });
  const times = Float64Array.from(pieces, ({ time }) => time).filter((time) => time > 0).sort();
  const usual = times[times.length >> 1];
  return pieces.filter(({ time }) => time > 3 * usual || time < usual / 3)
    .map(({ x, time }) => ({ x, isCompressed: time > usual }));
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
