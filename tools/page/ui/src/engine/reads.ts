// Finds what a server answered to a read, and what that server did not know.
import type { Landmarks } from './landmarks.js';
import { isServer } from './names.js';
import { lastUpTo } from './rows.js';
import type { Fault } from './faults.js';
import type { Run } from './run.js';
import type { Seq } from './trace.js';

// A write to the key that the server's store lacked, and the event at which it was first known to
// be committed.
export interface MissedWrite {
  index: number;
  op: number;
  commit: Seq;
}

export interface Read {
  seq: Seq; // the event at which the server answered
  node: number;
  key: string;
  value: string | undefined; // undefined: no such key
  isLeader: boolean; // the server believed that it was the leader
  term: number;
  newerLeader: Seq; // the event at which another server had become leader of a later term; 0: none
  isolating: Fault[]; // the faults that hid the newerLeader leader from this one
  missed: MissedWrite[];
  latestValue: string | undefined; // the key's value after all of these writes
}

// Returns the read that an event served or returned, or undefined if it did neither.
export function readAt(run: Run, landmarks: Landmarks, at: Seq): Read | undefined {
  const seq = servedEvent(run, at);
  const { node: nodes, op } = run.trace.events;
  const operation = run.operations.of(op[seq]);
  if (seq === 0 || operation === undefined) return undefined;
  const { key } = operation;
  const node = nodes[seq];
  const ahead = mostAhead(run, seq);
  const missed = missedWrites(run, landmarks, { ahead, key, seq });
  const newerLeader = findNewerLeader(run, node, seq);
  const blocking = run.faults.activeAt(seq)
    .filter(({ kind }) => kind === 'partition' || kind === 'cut');
  const isReachable = newerLeader === 0 ||
    run.links.at(nodes[newerLeader], node, seq).state !== 'cut';
  return {
    seq, node, key,
    value: run.stores.at(node, seq).get(key),
    isLeader: run.role(node, seq) === 'leader',
    term: run.value(node, 'term', seq),
    newerLeader,
    isolating: isReachable ? [] : blocking,
    missed,
    latestValue: run.stores.at(ahead, seq).get(key),
  };
}

// Returns the writes to `key` that the server `ahead` had applied, but not the one that answered at
// `seq`. Looks at the entries that leaders appended, because a damaged trace can name any index.
function missedWrites(
  run: Run, landmarks: Landmarks, { ahead, key, seq }: { ahead: number; key: string; seq: Seq },
): MissedWrite[] {
  const { a, op } = run.trace.events;
  const applied = run.value(ahead, 'applied', seq);
  const missed = new Map<number, MissedWrite>(); // by operation: a retry changes nothing
  for (const proposed of run.kinds.of('proposed')) {
    if (proposed > seq) break;
    const index = a[proposed];
    if (index <= a[seq] || index > applied) continue;
    const write = run.operations.of(op[proposed]);
    if (write?.key !== key || write.verb === 'get' || missed.has(write.op)) continue;
    const commit = landmarks.firstCommit(index, seq);
    const isApplied = run.logs.entry(ahead, index, seq)?.op === write.op;
    if (isApplied && commit < seq) missed.set(write.op, { index, op: write.op, commit });
  }
  return [...missed.values()].sort((left, right) => left.index - right.index);
}

// Returns the last event, up to `at`, at which a server answered the operation from its store.
function servedEvent(run: Run, at: Seq): Seq {
  const kind = run.kindName(at);
  if (kind === 'read_served') return at;
  const { op } = run.trace.events;
  const own = run.kinds.of('read_served').filter((seq) => op[seq] === op[at]);
  return kind === 'result' ? lastUpTo(own, at) : 0;
}

// Returns the server that has applied the most entries.
function mostAhead(run: Run, seq: Seq): number {
  const applied = (node: number) => run.value(node, 'applied', seq);
  return run.servers.reduce((best, node) => (applied(node) > applied(best) ? node : best));
}

function findNewerLeader(run: Run, node: number, seq: Seq): Seq {
  const { events } = run.trace;
  let term = run.value(node, 'term', seq);
  let found: Seq = 0;
  for (const at of run.kinds.of('role')) {
    if (at > seq) break;
    if (!isServer(events.node[at]) || events.term[at] <= term || !run.isElection(at)) continue;
    term = events.term[at];
    found = at;
  }
  return found;
}
