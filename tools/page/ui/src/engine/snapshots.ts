// Finds each server's snapshot after any event, and the entries that it stands for.
import type { ByNode, Kinds } from './kinds.js';
import { countUpTo, lastUpTo } from './rows.js';
import type { Events, Seq } from './trace.js';

export class Snapshots {
  // For each index from 1 on: the first event at which any server applied it.
  readonly applied: Seq[] = [];
  private readonly changes: ByNode; // by server: it restarted, or took or loaded a snapshot
  private readonly restarts: Set<Seq>;

  constructor(private readonly events: Events, kinds: Kinds) {
    this.restarts = new Set(kinds.of('recovered'));
    this.changes = kinds.byNode('recovered', 'snapshot_taken', 'snapshot_loaded');
    kinds.of('apply').forEach((seq) => {
      if (events.a[seq] === this.applied.length + 1) this.applied.push(seq);
    });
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
