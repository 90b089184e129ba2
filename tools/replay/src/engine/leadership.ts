// Finds a leader's lease and its leadership transfer after any event.
import type { Kinds } from './kinds.js';
import { lastUpTo } from './rows.js';
import type { Seq, Trace } from './trace.js';

// The part of a Run that this index reads.
interface Source {
  trace: Trace;
  kinds: Kinds;
  kindName(seq: Seq): string;
}

export class Leadership {
  // By server: the events that begin or end one.
  private readonly leases: Seq[][] = [];
  private readonly transfers: Seq[][] = [];

  constructor(private readonly run: Source) {
    const { node } = run.trace.events;
    for (const seq of run.kinds.of('leased', 'crash')) (this.leases[node[seq]] ??= []).push(seq);
    for (const seq of run.kinds.of('transferring', 'role', 'crash'))
      (this.transfers[node[seq]] ??= []).push(seq);
  }

  // Returns the lease that the server has after `seq`. It may end before the next event.
  lease(node: number, seq: Seq): { since: Seq; until: number } | undefined {
    const { b, time } = this.run.trace.events;
    const since = lastUpTo(this.leases[node] ?? [], seq);
    const until = b[since] < 0 ? Infinity : b[since]; // a stopped clock never ends a lease
    return this.run.kindName(since) === 'leased' && until > time[seq] ? { since, until }
      : undefined;
  }

  // Returns the transfer that the server is attempting after `seq`.
  transfer(node: number, seq: Seq): { since: Seq; to: number } | undefined {
    const since = lastUpTo(this.transfers[node] ?? [], seq);
    const to = this.run.trace.events.peer[since];
    return this.run.kindName(since) === 'transferring' && to !== 0 ? { since, to } : undefined;
  }
}
