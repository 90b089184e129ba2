// Plans what is counted above the rows over a whole run, so that it doesn't change with every
// event: an election, an entry, or neither.
import { countUpTo } from '../../engine/rows.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import { messageTime } from '../../stage/pace.js';
import { isAsking, isRunning, reachesMajority } from './cluster.js';

// An election or an entry that is shown from one time to another.
export interface Stretch {
  from: number;
  to: number;
  node: number; // the candidate, or the leader that sends the entry
  term: number;
  index: number; // of the entry; 0: an election
  op: number; // what the entry carries
}

// In units of the time that a message takes.
const hold = 0.9; // how long a result stays visible
const shortest = 1.5; // an entry that would be shown for less time is left out

// Returns the stretches in order. They don't overlap.
export function planCenter(run: Run): Stretch[] {
  const unit = messageTime(run);
  const elections = electionStretches(run, hold * unit);
  const found: Stretch[] = [];
  let next = 0;
  let free = 0; // nothing is shown from here on
  for (const entry of entryStretches(run, hold * unit)) {
    while (next < elections.length && elections[next].from <= Math.max(entry.from, free)) {
      free = Math.max(free, elections[next].to);
      found.push(elections[next++]);
    }
    const from = Math.max(entry.from, free);
    const to = Math.min(entry.to, elections[next]?.from ?? Infinity);
    if (to - from < shortest * unit) continue;
    found.push({ ...entry, from, to });
    free = to;
  }
  return withoutGaps([...found, ...elections.slice(next)], hold * unit);
}

// Prolongs each stretch that is followed by the next one after less than `gap`.
function withoutGaps(stretches: Stretch[], gap: number): Stretch[] {
  return stretches.map((stretch, i) => {
    const next = stretches[i + 1]?.from ?? Infinity;
    return next - stretch.to < gap ? { ...stretch, to: next } : stretch;
  });
}

// `held` is the time in µs for which the result stays.
function electionStretches(run: Run, held: number): Stretch[] {
  const { node, term, time } = run.trace.events;
  const found: Stretch[] = [];
  let open: Stretch | undefined;
  const close = (at: number) => {
    if (open && at > open.from) found.push({ ...open, to: at });
    open = undefined;
  };
  for (const seq of run.kinds.of('role', 'crash')) {
    const hasWon = run.isElection(seq);
    const shown = hasWon ? node[seq] : candidateAt(run, seq, open?.node ?? 0);
    if (open && open.node !== shown) close(time[seq]);
    if (shown === 0) continue;
    open ??= { from: time[seq], to: 0, node: shown, term: 0, index: 0, op: 0 };
    if (!hasWon) continue;
    open.term = term[seq];
    close(time[seq] + held);
  }
  close(Infinity);
  return found.map((stretch, i) =>
    ({ ...stretch, to: Math.min(stretch.to, found[i + 1]?.from ?? Infinity) }));
}

// Returns the server whose votes matter now, or 0 if a leader works or nobody asks for votes.
// Prefers the one that is shown already.
function candidateAt(run: Run, seq: Seq, shown: number): number {
  if (run.leaders(seq).some((node) => isRunning(run, node, seq) &&
    reachesMajority(run, node, seq))) return 0;
  const asking = run.servers.filter((node) => isAsking(run, node, seq));
  const latest = Math.max(...asking.map((node) => run.value(node, 'term', seq)));
  const first = asking.filter((node) => run.value(node, 'term', seq) === latest);
  return first.includes(shown) ? shown : first[0] ?? 0;
}

// Returns one stretch for each entry with an operation: from its proposal until it is committed or
// its leader stops leading.
function entryStretches(run: Run, held: number): Stretch[] {
  const { a, node, op, term, time } = run.trace.events;
  const commits = run.kinds.of('commit').filter((seq) => run.role(node[seq], seq) === 'leader');
  const ends = run.kinds.of('role', 'crash');
  const ownEnds = new Map(run.servers.map((server) =>
    [server, ends.filter((seq) => node[seq] === server)]));
  const found: Stretch[] = [];
  let next = 0; // the first commit that may be about the entry
  for (const seq of run.kinds.of('proposed')) {
    while (next < commits.length && commits[next] < seq) ++next;
    let commit = next;
    while (commit < commits.length &&
      (node[commits[commit]] !== node[seq] || a[commits[commit]] < a[seq])) ++commit;
    const own = ownEnds.get(node[seq]) ?? ends;
    const end = own[countUpTo(own, seq)];
    const isCommitted = commit < commits.length && (end === undefined || commits[commit] < end);
    const to = isCommitted ? time[commits[commit]] + held
      : end === undefined ? Infinity : time[end];
    found.push({
      from: time[seq], to, node: node[seq], term: term[seq], index: a[seq], op: op[seq],
    });
  }
  return found;
}
