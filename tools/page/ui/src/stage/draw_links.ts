// Draws the links between servers, so that slow, lossy, and one-way links differ by their lines.
import type { LinkState } from '../engine/links.js';
import type { Pen, Style } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import type { Moment } from './moment.js';
import { type Path, pathBetween, placeOn, traceOf } from './paths.js';
import type { StageLayout } from './types.js';

const mostServers = 12; // more servers have too many links to tell apart

// Draws one arc per pair of servers. If the link differs by direction, draws one arrow for each
// direction that works.
export function drawLinks(pen: Pen, theme: Theme, { run, seq }: Moment, layout: StageLayout): void {
  if (run.servers.length > mostServers) return;
  for (const a of run.servers)
    for (const b of run.servers) {
      const there = run.links.at(a, b, seq).state;
      const isAlike = there === run.links.at(b, a, seq).state;
      if (a === b || there === 'cut' || (isAlike && b < a)) continue;
      const path = pathBetween(layout, a, b)!;
      const style = linkStyle(theme, there);
      pen.poly(traceOf(path), isAlike ? style : { ...style, stroke: theme.fault });
      if (!isAlike) drawArrowhead(pen, theme, path);
    }
}

export function linkStyle(theme: Theme, state: LinkState): Style {
  if (state === 'slow') return { stroke: theme.fault, width: 1.6, dash: [8, 4] };
  if (state === 'lossy') return { stroke: theme.fault, width: 2, dash: [2, 4] };
  return { stroke: theme.faint, width: 1 };
}

// Draws the arrowhead of a one-way link. It lies well before the end of the path, because all links
// of a server meet there.
export function drawArrowhead(pen: Pen, theme: Theme, path: Path): void {
  const [tip, { x, y }] = [placeOn(path, 0.65), placeOn(path, 0.65 - 9 / path.length)];
  const [dx, dy] = [(tip.x - x) / 2, (tip.y - y) / 2];
  pen.poly([tip.x, tip.y, x - dy, y + dx, x + dy, y - dx], { fill: theme.fault });
}
