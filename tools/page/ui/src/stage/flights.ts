// Finds the messages to draw: those in flight, and those that were just lost.
import type { Shape } from '../engine/messages.js';
import { countUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import { entryText } from './entry_text.js';
import { oncePerEvent } from './moment.js';
import { firstShown } from './layout.js';
import { messageTime } from './pace.js';
import { partitionLines } from './partition.js';
import { type Path, pathBetween, pathInColumn, shareAt } from './paths.js';
import type { StageLayout } from './types.js';

// A copy of an entry that travels from log to log.
export interface Copy {
  column: number;
  term: number;
  value: string;
}

export interface Flight extends Shape {
  send: Seq;
  copies: Copy[]; // the entries that it carries, as far as their columns are shown
  path: Path;
  isLost: boolean;
  sent: number; // when it is sent, in simulated microseconds
  ends: number; // when it arrives, or is lost
  stop: number; // the share of the path that it travels
}

const most = 160;

// Returns the messages to draw until the next event.
export const flightsAt = oncePerEvent((moment, layout: StageLayout): Flight[] => {
  const { run, seq } = moment;
  const first = firstShown(moment, layout.columns);
  const sends = [...lostBefore(run, seq), ...run.messages.inFlight(seq)];
  return sends.slice(-most).flatMap((send) => flightOf(run, send, layout, first) ?? []);
});

// Returns the send events of messages whose loss is still visible.
function lostBefore(run: Run, seq: Seq): Seq[] {
  const { time, msg } = run.trace.events;
  const drops = run.kinds.of('drop');
  const since = time[seq] - 2 * messageTime(run);
  const found: Seq[] = [];
  for (let i = countUpTo(drops, seq) - 1; i >= 0 && time[drops[i]] >= since; --i)
    if (run.messages.end[msg[drops[i]]] === drops[i]) found.push(msg[drops[i]]);
  return found.reverse();
}

// Returns the entries of a message whose indices are among the `columns` from `first` on.
function copiesIn(run: Run, send: Seq, first: number, columns: number): Copy[] {
  const { a: last, node } = run.trace.events;
  const previous = run.details.number(send, 'prev_index') ?? Infinity;
  return Array.from({ length: columns }, (_, column) => column).flatMap((column) => {
    const index = first + column;
    const isSent = index > previous && index <= last[send];
    const entry = isSent && run.logs.entry(node[send], index, send);
    if (!entry) return [];
    return { column, term: entry.term, value: entryText(run, node[send], entry, send).value };
  });
}

function flightOf(run: Run, send: Seq, layout: StageLayout, first: number): Flight | undefined {
  const { events } = run.trace;
  const [from, to] = [events.node[send], events.peer[send]];
  const shape = run.messages.shape(send);
  const hasEntries = shape.sort === 'entries' && !shape.isReply && layout.servers.has(to);
  const copies = hasEntries ? copiesIn(run, send, first, layout.columns) : [];
  const path = copies.length > 0 ? pathInColumn(layout, from, to, copies[0].column)
    : pathBetween(layout, from, to);
  if (!path) return undefined;
  const end = run.messages.end[send];
  const isLost = run.messages.isLost(send);
  const stop = isLost ? lossAt(run, send, layout, path) : 1;
  const sent = events.time[send];
  // A message that is lost when it is sent still travels to the place of its loss.
  const isKnown = end !== 0 && events.time[end] > sent;
  const ends = isKnown ? events.time[end] : sent + stop * messageTime(run);
  return { send, copies, path, ...shape, isLost, sent, ends, stop };
}

// Returns the share of the path at which a message is lost: at its receiver if that is down, at the
// line of a partition, close to an isolated server, or in the middle.
function lossAt(run: Run, send: Seq, layout: StageLayout, path: Path): number {
  const { node, peer, b } = run.trace.events;
  const drop = run.messages.end[send];
  const reason = run.names.word('drop', b[drop]);
  if (reason === 'down') return 1;
  const fault = reason === 'cut' ? run.links.at(node[send], peer[send], drop).fault : undefined;
  if (fault?.kind === 'partition') {
    const shares = partitionLines(layout, fault.groups).flatMap((y) => shareAt(path, y) ?? []);
    if (shares.length > 0) return Math.min(...shares);
  } else if (fault) {
    const near = Math.min(0.4, layout.radius / path.length);
    if (isIsolated(run, node[send], drop)) return near;
    if (isIsolated(run, peer[send], drop)) return 1 - near;
  }
  return 0.5;
}

// Returns true if cuts separate a server from all others.
export function isIsolated(run: Run, node: number, seq: Seq): boolean {
  const others = run.servers.filter((other) => other !== node);
  const isCut = (from: number, to: number) => {
    const { state, fault } = run.links.at(from, to, seq);
    return state === 'cut' && fault!.kind === 'cut';
  };
  return run.servers.includes(node) && others.length > 0 &&
    others.every((other) => isCut(node, other) && isCut(other, node));
}
