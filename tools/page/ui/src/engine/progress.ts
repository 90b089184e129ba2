// Finds a leader's match index and next index for each follower. The trace has the match index.
// The next index follows from the messages that the leader sends, as in raft/core/progress.cpp.
import { oncePer } from './once.js';
import { countUpTo } from './rows.js';
import type { Run } from './run.js';
import type { Seq } from './trace.js';

export interface Progress {
  node: number; // the follower's address
  match: number;
  next: number; // the next index; 0: unknown, or the follower gets a snapshot
}

// The progress of a follower, as its leader knows it from the event `seq` on.
interface Change extends Progress {
  seq: Seq;
  isProbing: boolean; // the leader looks for the entry up to which the logs match
}

// The changes of progress in one term, by follower.
type Histories = Map<number, { seqs: Seq[]; changes: Change[] }>;

// A cache for each run, by the event of the leader's election.
const cacheOf = oncePer((_: Run) => new Map<Seq, Histories>());

// Returns each follower's match index and next index after `seq`. Returns [] if the server doesn't
// lead then, or if its Raft doesn't report match indexes.
export function progressOf(run: Run, leader: number, seq: Seq): Progress[] {
  if (!run.isUp(leader, seq) || run.role(leader, seq) !== 'leader') return [];
  if (run.trace.header.raft && run.kinds.of('match').length === 0) return [];
  const election = run.leadership.election(leader, seq);
  if (election === 0) return [];
  const histories = cacheOf(run).get(election) ?? historiesOf(run, leader, election);
  cacheOf(run).set(election, histories);
  const { members } = run.configurations.of(leader, seq);
  return [...histories].filter(([node]) => node !== leader && members.includes(node))
    .flatMap(([, { changes, seqs }]) => changes[countUpTo(seqs, seq) - 1] ?? []);
}

// Returns how each follower's progress changed in the term that begins with `election`. Computing
// all terms at once would delay the opening of a long trace.
function historiesOf(run: Run, leader: number, election: Seq): Histories {
  const { a, peer } = run.trace.events;
  const histories: Histories =
    new Map(run.servers.map((node) => [node, { seqs: [], changes: [] }]));
  const last = (node: number) => histories.get(node)?.changes.at(-1);
  const add = (change: Change) => {
    const old = last(change.node);
    if (old?.match === change.match && old.next === change.next &&
      old.isProbing === change.isProbing) return;
    histories.get(change.node)!.seqs.push(change.seq);
    histories.get(change.node)!.changes.push(change);
  };
  const begin = (node: number, seq: Seq) => add({ node, seq, match: 0, next: 0, isProbing: true });
  for (const node of run.servers) begin(node, election);
  const seqs = run.eventsAt(leader);
  for (const seq of seqs.subarray(countUpTo(seqs, election))) {
    const kind = run.kindName(seq);
    const old = last(peer[seq]);
    if (kind === 'role') break;
    if (kind === 'configured') {
      const { members } = run.configurations.of(leader, seq);
      for (const node of run.servers) if (!members.includes(node)) begin(node, seq);
    } else if (old && kind === 'match') {
      const next = Math.max(a[seq] + 1, old.isProbing ? 0 : old.next);
      add({ ...old, seq, match: a[seq], next, isProbing: false });
    } else if (old && kind === 'send') add(afterSending(run, old, seq));
  }
  return histories;
}

function afterSending(run: Run, old: Change, seq: Seq): Change {
  if (run.label(seq) === 'install_snapshot') return { ...old, seq, next: 0, isProbing: true };
  const previous = run.details.number(seq, 'prev_index');
  if (previous === undefined) return old;
  // Only a rejection makes a leader go back.
  const isProbing = old.isProbing || previous + 1 < old.next;
  return { ...old, seq, isProbing, next: (isProbing ? previous : run.trace.events.a[seq]) + 1 };
}
