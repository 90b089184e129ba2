// Finds facts that only a simulator knows: which servers had an entry, and which votes were
// durable.
import type { Run } from './run.js';
import type { Landmarks } from './landmarks.js';
import { countUpTo } from './rows.js';
import type { Seq } from './trace.js';

export interface Holder {
  node: number;
  state: 'on disk' | 'in memory, not synced' | 'missing' | 'a different entry' |
    'down, on disk' | 'down, lost';
}

// Returns what each server had of the entry after `seq`.
export function holdersAt(run: Run, index: number, term: number, seq: Seq): Holder[] {
  return run.servers.map((node) => {
    const { durable, isUp } = run.server(node, seq);
    const entry = run.entry(node, index, seq);
    if (entry?.term === term) {
      if (!isUp) return { node, state: 'down, on disk' };
      return { node, state: index <= durable ? 'on disk' : 'in memory, not synced' };
    }
    // A stopped server may have had it in memory.
    const hadIt = !isUp && index <= run.value(node, 'last', seq) &&
      run.logs.entry(node, index, seq)?.term === term;
    if (hadIt) return { node, state: 'down, lost' };
    return { node, state: entry ? 'a different entry' : 'missing' };
  });
}

export interface Vote {
  voter: number;
  counted: Seq; // the event at which the candidate counted it
}

// Returns the votes that a candidate had counted when it became leader at `seq`.
export function votesFor(run: Run, node: number, term: number, seq: Seq): Vote[] {
  if (run.hidesLog) return [];
  const { events } = run.trace;
  const counted = run.names.kind('vote_received');
  const entered = run.names.kind('term'); // it counted no votes of this term before this event
  const own = run.eventsAt(node);
  const votes: Vote[] = [];
  for (let i = countUpTo(own, seq) - 1; i >= 0; --i) {
    const at = own[i];
    if (run.kindName(at) === 'boot') break; // with a bug, it may win the same term again
    if (events.kind[at] === entered && events.term[at] === term) break;
    if (events.kind[at] !== counted || events.term[at] > term) continue;
    if (events.term[at] < term) break;
    const voter = events.peer[at];
    if (!votes.some((vote) => vote.voter === voter)) votes.push({ voter, counted: at });
  }
  return votes.reverse();
}

// Returns true if the vote was on the voter's disk when the voter sent it. A candidate's own vote
// must be there when the candidate counts it.
export function isDurableVote(run: Run, { voter, counted }: Vote): boolean {
  const { cause, msg, node, term } = run.trace.events;
  const left = voter === node[counted] ? 0 : msg[cause[counted]];
  const hard = run.disks.hard(voter, left || counted);
  return hard.term === term[counted] && hard.vote === node[counted];
}

// Returns the event at which a server lost the entry that it had after `seq`: it truncated its log,
// a snapshot replaced the entry by another, or it crashed and recovered without the entry. Returns
// 0 if it kept the entry until the end.
export function goneAt(run: Run, node: number, index: number, seq: Seq): Seq {
  const { events } = run.trace;
  const list = run.kinds.of('recovered', 'truncate', 'snapshot_loaded');
  const term = run.entry(node, index, seq)?.term ?? events.term[seq];
  for (let i = countUpTo(list, seq); i < list.length; ++i) {
    const at = list[i];
    if (events.node[at] !== node) continue;
    if (run.kindName(at) === 'snapshot_loaded') {
      if (events.peer[at] !== 0 && run.entry(node, index, at)?.term !== term) return at;
      continue;
    }
    const isGone = run.kindName(at) === 'recovered' ? events.a[at] < index : events.a[at] <= index;
    if (isGone) return at;
  }
  return 0;
}

// Returns the event at which the proposed entry was first committed, or 0.
export function commitOf(run: Run, landmarks: Landmarks, proposed: Seq): Seq {
  const { a, node, term } = run.trace.events;
  const commit = landmarks.firstCommit(a[proposed], proposed);
  const entry = commit === 0 ? undefined : run.entry(node[commit], a[proposed], commit);
  return entry?.term === term[proposed] ? commit : 0;
}
