// Lists the symbols of both views with their meanings. The views' own functions draw the samples.
import { commitMark, readMark, syncMark, truncationMark } from '../drawing/lane_marks.js';
import type { Pen } from '../drawing/pen.js';
import { cross, messageShape, roleShape } from '../drawing/shapes.js';
import { termColor, type Theme } from '../drawing/theme.js';
import type { LinkState } from '../engine/links.js';
import type { Shape } from '../engine/messages.js';
import { drawIcon, type Icon } from '../panels/icons.js';
import { drawArrowhead, linkStyle } from '../stage/draw_links.js';
import { partitionDash } from '../stage/draw_partition.js';
import { drawIsolation, drawPauseMark, drawTimer } from '../stage/draw_servers.js';
import { pathThrough, traceOf } from '../stage/paths.js';

export type Drawing = (pen: Pen, theme: Theme) => void;
export type Sample = Drawing | { classes?: string; text?: string }; // logs and stores are HTML

export const sampleSize = 36; // the width and height of a drawing (px)
const middle = sampleSize / 2;
const circle = { x: middle, y: middle, radius: 10 };
const path = pathThrough([{ x: 0, y: middle }, { x: sampleSize, y: middle }]);

const server = (role: string): Drawing => (pen, theme) =>
  roleShape(pen, role, true, middle, middle, circle.radius, theme.ink, termColor(theme, 1));
const message = (shape: Shape): Drawing => (pen, theme) =>
  messageShape(pen, shape, middle, middle, 15, theme.message[shape.sort], theme.paper);
const link = (state: LinkState): Drawing => (pen, theme) =>
  pen.poly(traceOf(path), linkStyle(theme, state));
const icon = (name: Icon): Drawing => (pen, theme) => drawIcon(pen, theme, name, circle);
const followerWith = (mark: Drawing): Drawing => (pen, theme) => {
  server('follower')(pen, theme);
  mark(pen, theme);
};

// The samples by their group, and then by their meaning.
export const symbols: Record<string, Record<string, Sample>> = {
  Servers: {
    leader: server('leader'),
    follower: server('follower'),
    candidate: server('candidate'),
    'pre-candidate': server('pre_candidate'),
    learner: server('learner'),
    'election timeout': followerWith((pen, theme) => drawTimer(pen, theme, circle, 0.7)),
    paused: followerWith((pen, theme) => drawPauseMark(pen, theme, circle)),
    crashed: (pen, theme) =>
      roleShape(pen, 'follower', false, middle, middle, circle.radius, theme.quiet, theme.paper),
  },
  Messages: {
    'about an election': message({ sort: 'vote' }),
    entries: message({ sort: 'entries' }),
    heartbeat: message({ sort: 'heartbeat' }),
    snapshot: message({ sort: 'snapshot' }),
    'client’s request': message({ sort: 'client' }),
    'reply, if hollow': message({ sort: 'entries', isReply: true }),
    refusal: message({ sort: 'entries', isReply: true, isRefusal: true }),
    lost: (pen, theme) => cross(pen, middle, middle, 7, theme.violation, 2.4),
  },
  Network: {
    link: link('open'),
    'slow link': link('slow'),
    'lossy link': link('lossy'),
    'one-way link': (pen, theme) => {
      pen.poly(traceOf(path), { stroke: theme.fault });
      drawArrowhead(pen, theme, path);
    },
    partition: (pen, theme) =>
      pen.poly(traceOf(path), { stroke: theme.fault, width: 3, dash: partitionDash }),
    'isolated server': followerWith((pen, theme) => drawIsolation(pen, theme, circle)),
  },
  'Logs and stores': {
    'in memory only': { classes: 'w-box w-memory' },
    'on disk': { classes: 'w-box' },
    committed: { classes: 'w-box w-committed' },
    'term 2': { text: 't2' },
    'had no effect': { classes: 'w-struck', text: 'abc' },
    'match index': { text: '┛' },
    'next index': { text: '↑' },
    'two more keys': { text: '+2' },
  },
  Steps: {
    fault: icon('fault'),
    repair: icon('heal'),
    violation: icon('violation'),
    'wait or check': icon('wait'),
    'other event': icon('event'),
  },
};

// The further symbols that only Investigate has.
export const diagramSymbols: Record<string, Sample> = {
  commit: (pen, theme) => commitMark(pen, theme, circle),
  'served read': (pen, theme) => readMark(pen, theme, circle),
  'truncated log': (pen, theme) => truncationMark(pen, theme, circle),
  'disk sync': (pen, theme) => syncMark(pen, theme, 8, { x: 28, y: middle }),
  'your note': icon('note'),
};
