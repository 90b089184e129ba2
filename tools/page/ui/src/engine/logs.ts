// Finds each server's log after any event, and the operation that each entry carries.
import type { Clusters } from './clusters.js';
import type { Kinds } from './kinds.js';
import type { Names } from './names.js';
import type { Events, Seq } from './trace.js';

export interface Entry {
  index: number;
  term: number;
  hash: number; // of the log up to this entry; see exact()
  kind: string; // noop, command, configuration, or session (a command that only opens one)
  op: number; // 0: unknown, or not a command
  seq: Seq; // the event that appended it
}

export class Logs {
  // By server and index: the last event that appended an entry there. `before` links each event to
  // the previous one at the same index. A server that restarts appends its whole log again.
  private readonly appended: Seq[][] = [];
  private readonly proposed: Seq[] = []; // by index: the last event that proposed an entry there
  private readonly before: Uint32Array;
  private readonly byOp = new Map<number, Seq[]>(); // by operation: the events that proposed it
  private readonly openings = new Set<string>(); // index and term of entries that open a session
  private readonly expired = new Set<string>(); // and of entries whose session has expired

  constructor(private readonly events: Events, private readonly names: Names, kinds: Kinds,
    private readonly clusters: Clusters) {
    const { node, a, label, op, term } = events;
    const [opened, expired] = ['opened', 'expired'].map((word) => names.label('effect', word));
    kinds.of('apply').forEach((seq) => {
      if (label[seq] === opened) this.openings.add(`${a[seq]} ${term[seq]}`);
      if (label[seq] === expired) this.expired.add(`${a[seq]} ${term[seq]}`);
    });
    this.before = new Uint32Array(events.count + 1);
    kinds.of('append').forEach((seq) => this.chain((this.appended[node[seq]] ??= []), a[seq], seq));
    kinds.of('proposed').forEach((seq) => {
      if (this.opensSession(a[seq], term[seq])) return;
      this.chain(this.proposed, a[seq], seq);
      const known = this.byOp.get(op[seq]);
      if (known) known.push(seq);
      else this.byOp.set(op[seq], [seq]);
    });
  }

  private chain(last: Seq[], index: number, seq: Seq): void {
    this.before[seq] = last[index] ?? 0;
    last[index] = seq;
  }

  // Returns true if the entry only opens a session. The trace tells that only if it is applied.
  opensSession(index: number, term: number): boolean {
    return this.openings.size > 0 && this.openings.has(`${index} ${term}`);
  }

  isExpired(index: number, term: number): boolean {
    return this.expired.has(`${index} ${term}`);
  }

  // Returns the operation that the entry carries after the event `now`, or 0 if it is unknown.
  operationIn(index: number, term: number, now: Seq): number {
    const { clusters, events } = this;
    const cluster = clusters.ofTerm(term, now);
    for (let seq = this.proposed[index] ?? 0; seq !== 0; seq = this.before[seq])
      if (events.term[seq] === term && clusters.at(seq) === cluster) return events.op[seq];
    return 0;
  }

  // Does that for the entry that an event names.
  operationAt(seq: Seq): number {
    return this.operationIn(this.events.a[seq], this.events.term[seq], seq);
  }

  // Returns the events at which a leader appended the operation. A retry adds another one.
  proposalsOf(op: number): Seq[] {
    return this.byOp.get(op) ?? [];
  }

  // Returns the entry at `index` of the server's log after `seq`. REQUIRES: the log is that long.
  entry(node: number, index: number, seq: Seq): Entry | undefined {
    const by = this.appendedAt(node, index, seq);
    return by === 0 ? undefined : this.entryOf(by);
  }

  // Returns the entry that a server read back from its disk at `recovery`, as it was appended
  // before `seq`. The disk may contain an older entry than the server's memory did.
  recoveredEntry(node: number, index: number, seq: Seq, recovery: Seq): Entry | undefined {
    let read = this.appendedAt(node, index, this.events.count);
    while (this.before[read] > recovery) read = this.before[read];
    if (read < recovery) return undefined;
    let by = this.appendedAt(node, index, seq);
    while (by !== 0 && this.events.b[by] !== this.events.b[read]) by = this.before[by];
    return this.entryOf(by || read);
  }

  private appendedAt(node: number, index: number, seq: Seq): Seq {
    let by = this.appended[node]?.[index] ?? 0;
    while (by > seq) by = this.before[by];
    return by;
  }

  private entryOf(by: Seq): Entry {
    const { a, term, b, kind, label } = this.events;
    const index = a[by];
    return {
      index,
      term: term[by],
      hash: b[by],
      kind: this.opensSession(index, term[by]) ? 'session'
        : this.names.labelWord(kind[by], label[by]),
      op: this.operationAt(by),
      seq: by,
    };
  }
}
