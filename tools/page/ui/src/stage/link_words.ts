// Writes on slow and lossy links what is wrong with them.
import { LabelSpace } from '../drawing/geometry.js';
import type { Pen, TextStyle } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import type { Fault } from '../engine/faults.js';
import { durationWords } from '../engine/time_format.js';
import type { Moment } from './moment.js';
import { type Path, pathBetween, placeOn } from './paths.js';
import type { StageLayout } from './types.js';

// Writes each fault once, in the middle of its longest link.
export function drawLinkWords(
  pen: Pen, theme: Theme, { run, seq }: Moment, layout: StageLayout): void {
  const { links } = layout;
  const found = new Map<Fault, Path>();
  for (const a of run.servers)
    for (const b of run.servers) {
      if (a === b) continue;
      const { state, fault } = run.links.at(a, b, seq);
      if (!fault || fault.isTrick || (state !== 'slow' && state !== 'lossy')) continue;
      const path = pathBetween(layout, a, b)!;
      if (path.length > (found.get(fault)?.length ?? 0)) found.set(fault, path);
    }
  const space = new LabelSpace();
  for (const [fault, path] of found) {
    const style: TextStyle = { color: theme.fault, size: 12, weight: 600, align: 'center' };
    const words = linkWords(fault);
    const width = pen.measure(words, style) + 10;
    const { x: middle, y } = placeOn(path, 0.5);
    const x = Math.max(width / 2, Math.min(middle, links.left + links.width - width / 2));
    if (!space.take(x - width / 2, x + width / 2, y)) continue;
    pen.rect(x - width / 2, y - 9, width, 18, { fill: theme.paper, radius: 5 });
    pen.text(x, y, words, style);
  }
}

// Returns "+50 ms", "20% lost", "some lost", or "held".
function linkWords({ by, kind, share }: Fault): string {
  if (kind === 'slow' || kind === 'delay') return `+${durationWords(by)}`;
  if (kind === 'hold') return 'held';
  return share < 100 ? `${share}% lost` : 'some lost';
}
