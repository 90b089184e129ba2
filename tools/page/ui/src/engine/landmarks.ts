// An index of the events that the user can jump to: elections, commits, violations, faults, ...
import { oncePer } from './once.js';
import { countUpTo } from './rows.js';
import type { Run } from './run.js';
import type { Seq } from './trace.js';

export type Landmark =
  'election' | 'commit' | 'violation' | 'fault' | 'truncation' | 'loss' | 'operation' | 'crash' |
  'step' | 'important';

export class Landmarks {
  readonly lists: Record<Landmark, Seq[]> = {
    election: [], commit: [], violation: [], fault: [], truncation: [], loss: [], operation: [],
    crash: [], step: [], important: [],
  };
  // By cluster: its events in lists.commit, and the commit index that each was the first to reach.
  private readonly commits: { seqs: Seq[]; reached: number[] }[] = [];

  constructor(private readonly run: Run) {
    const { events } = run.trace;
    const kinds: Record<string, Landmark> = {
      violation: 'violation', fault_on: 'fault', fault_off: 'fault', truncate: 'truncation',
      disk_lost: 'loss', invoke: 'operation', result: 'operation', crash: 'crash', step: 'step',
      file_lost: 'loss',
    };
    const { important } = this.lists;
    for (const seq of run.kinds.of('role', ...Object.keys(kinds))) {
      const landmark = run.isElection(seq) ? 'election' : kinds[run.kindName(seq)];
      if (!landmark || (landmark === 'loss' && !hasLostData(run, seq))) continue;
      if (run.faults.tricks.has(seq)) continue;
      this.lists[landmark].push(seq);
      if (landmark !== 'step') important.push(seq);
    }
    for (const seq of run.kinds.of('commit')) this.commit(seq, events.a[seq]);
  }

  private commit(seq: Seq, index: number): void {
    const { seqs, reached } = this.commitsAround(seq);
    if (index <= (reached.at(-1) ?? 0)) return;
    this.lists.commit.push(seq);
    seqs.push(seq);
    reached.push(index);
  }

  private commitsAround(seq: Seq) {
    return (this.commits[this.run.clusters.at(seq)] ??= { seqs: [], reached: [] });
  }

  // Returns the first event at which any server knew that the entry was committed, or 0. It looks
  // only in the cluster of the event `now`.
  firstCommit(index: number, now: Seq): Seq {
    const { seqs, reached } = this.commitsAround(now);
    return seqs[countUpTo(reached, index - 1)] ?? 0;
  }
}

// Returns true if a crash lost any of the unsynced bytes that the event is about.
export function hasLostData(run: Run, seq: Seq): boolean {
  const { a, b } = run.trace.events;
  return run.kindName(seq) === 'file_lost' || b[seq] < a[seq];
}

// Returns when servers believed that they led, by the start. `to` is missing if that never ended.
export const leaderships = oncePer((run: Run) => {
  const found = run.servers.flatMap((node) => {
    const { seqs, values } = run.history(node, 'role');
    return Array.from(seqs).flatMap((from, i) => run.names.word('role', values[i]) === 'leader'
      ? [{ node, from, to: seqs[i + 1] as Seq | undefined, term: run.value(node, 'term', from) }]
      : []);
  });
  return found.sort((a, b) => a.from - b.from);
});
