// Draws servers: role, name, term, and election timeout. A server has the color of its term.
import type { Pen, TextStyle } from '../drawing/pen.js';
import { roleShape } from '../drawing/shapes.js';
import { termColor, type Theme } from '../drawing/theme.js';
import type { ElectionTimer } from '../engine/election_timer.js';
import { nameOf } from '../engine/names.js';
import { smallestNamed } from './labels.js';
import { reachOf } from './layout.js';
import type { ServerFacts } from './servers.js';
import type { Place, StageLayout } from './types.js';

const urgent = 0.3; // below this share of the timeout, its ring has the color of votes
const isolationReach = 1.2; // of the circle around an isolated server, compared with its own reach
const isolationDash = [3, 5];

interface Circle extends Place {
  radius: number;
}

export interface ServerLook {
  layout: StageLayout;
  time: number;
  isConflicting: boolean;
  isSelected: boolean;
  isActing: boolean;
  hasTimer: boolean;
}

export function drawServer(pen: Pen, theme: Theme, server: ServerFacts, look: ServerLook): void {
  const { layout: { radius, servers }, isConflicting } = look;
  const place = servers.get(server.node)!;
  const { x, y } = place;
  const reach = reachOf(radius);
  if (look.isSelected) pen.circle(x, y, reach + 7, { fill: theme.accent, alpha: 0.16 });
  if (look.isActing) pen.circle(x, y, reach + 4, { stroke: theme.ink, dash: [2, 3] });
  const isDetailed = look.layout.style !== 'thumbnail' && radius >= smallestNamed;
  if (server.timer && isDetailed && look.hasTimer)
    drawTimer(pen, theme, { x, y, radius }, shareLeft(server.timer, look.time));
  if (server.isIsolated) drawIsolation(pen, theme, { x, y, radius });
  const usual = server.isUp ? theme.ink : theme.quiet;
  roleShape(pen, server.role, server.isUp, x, y, radius, isConflicting ? theme.violation : usual,
    server.isUp ? termColor(theme, server.term) : theme.paper);
  if (isDetailed) drawName(pen, theme, server, place, radius);
}

export function drawIsolation(pen: Pen, theme: Theme, { x, y, radius }: Circle): void {
  pen.circle(x, y, reachOf(radius) * isolationReach,
    { stroke: theme.fault, width: 2.4, dash: isolationDash });
}

function shareLeft({ since, until }: ElectionTimer, time: number): number {
  return Math.max(0, Math.min(1, (until - time) / (until - since)));
}

// Draws the rest of the election timeout as a ring that runs empty.
export function drawTimer(pen: Pen, theme: Theme, { x, y, radius }: Circle, share: number): void {
  const r = radius * 1.225;
  const width = Math.max(2.2, radius * 0.1);
  pen.circle(x, y, r, { stroke: theme.line, width });
  const points: number[] = [];
  const count = Math.ceil(48 * share);
  for (let i = 0; i <= count; ++i) {
    const angle = (2 * Math.PI * share * i) / Math.max(1, count);
    points.push(x + r * Math.sin(angle), y - r * Math.cos(angle));
  }
  pen.poly(points, { stroke: share < urgent ? theme.message.vote : theme.quiet, width });
}

// Writes the name and, below it, the term of a running server.
function drawName(
  pen: Pen, theme: Theme, server: ServerFacts, { x, y }: Place, radius: number): void {
  const color = server.isUp ? theme.ink : theme.quiet;
  const name: TextStyle = { color, size: 5.5 + 0.36 * radius, weight: 700, align: 'center' };
  if (server.isPaused && server.isUp) drawPauseMark(pen, theme, { x, y, radius });
  if (!server.isUp) return pen.text(x, y, nameOf(server.node), name);
  pen.text(x, y - Math.max(4, 0.2 * radius), nameOf(server.node), name);
  pen.text(x, y + Math.max(5, 0.38 * radius), `${radius < 21 ? 't' : 'term '}${server.term}`,
    { color, size: Math.max(8, 4.5 + 0.23 * radius), align: 'center' });
}

export function drawPauseMark(pen: Pen, theme: Theme, { x, y, radius }: Circle): void {
  const [at, height] = [radius * 0.85, radius * 0.4];
  pen.circle(x + at, y - at, height, { fill: theme.panel, stroke: theme.fault, width: 1.6 });
  for (const side of [-1, 1])
    pen.rect(x + at + side * height * 0.32 - 1.2, y - at - height * 0.45, 2.4, height * 0.9,
      { fill: theme.fault });
}
