// Finds each server's snapshot after any event, and the entries that it stands for.
import type { Clusters } from './clusters.js';
import type { ByNode, Kinds } from './kinds.js';
import type { Logs } from './logs.js';
import { beside, countUpTo, lastUpTo } from './rows.js';
import type { Events, Seq } from './trace.js';

export class Snapshots {
  // For each cluster, and each index from 1 on: the first event at which any server applied it.
  // For an entry that only a forced start has applied, it is the event that appended it.
  readonly applied: Seq[][] = [[]];
  private readonly changes: ByNode; // by server: it restarted, or took or loaded a snapshot
  private readonly restarts: Set<Seq>;

  constructor(private readonly events: Events, kinds: Kinds, logs: Logs, clusters: Clusters) {
    this.restarts = new Set(kinds.of('recovered'));
    this.changes = kinds.byNode('recovered', 'snapshot_taken', 'snapshot_loaded');
    kinds.of('apply', 'forced').forEach((seq) => {
      const applied = this.applied[clusters.at(seq)];
      if (!applied) this.applied.push(this.inherited(seq, logs));
      else if (events.a[seq] === applied.length + 1) applied.push(seq);
    });
  }

  // Returns the entries in the snapshot with which a forced cluster starts. They are those of its
  // survivor, even where the lost servers had applied others.
  private inherited(forced: Seq, logs: Logs): Seq[] {
    const { a, node, term } = this.events;
    const survivor = node[forced];
    const recovery = beside(this.changes(survivor), forced, 1) ?? 0;
    const last = a[this.readAt(recovery)];
    const entries = this.applied.at(-1)!.slice(0, last);
    for (let index = a[this.at(survivor, forced)] + 1; index <= last; ++index) {
      const entry = logs.entry(survivor, index, forced);
      if (entry && entry.term !== term[entries[index - 1]]) entries[index - 1] = entry.seq;
    }
    return entries;
  }

  // Returns the event at which the server got the snapshot that it has after `seq`; 0: it has none.
  at(node: number, seq: Seq): Seq {
    const change = lastUpTo(this.changes(node), seq);
    return this.restarts.has(change) ? 0 : change;
  }

  // Returns the event at which the server read a snapshot from its disk during this recovery, or 0.
  readAt(recovery: Seq): Seq {
    const { cause, node } = this.events;
    const own = this.changes(node[recovery]);
    const next = own[countUpTo(own, recovery)] ?? 0;
    return cause[next] === cause[recovery] ? next : 0;
  }
}
