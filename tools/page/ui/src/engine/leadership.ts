// Finds a leader's election, its lease, and its leadership transfer after any event.
import type { ByNode } from './kinds.js';
import { lastUpTo } from './rows.js';
import type { Source } from './source.js';
import type { Seq } from './trace.js';

export class Leadership {
  // By server: the events that begin or end one.
  private readonly roles: ByNode;
  private readonly leases: ByNode;
  private readonly transfers: ByNode;

  constructor(private readonly run: Source) {
    this.roles = run.kinds.byNode('role');
    this.leases = run.kinds.byNode('leased', 'crash');
    this.transfers = run.kinds.byNode('transferring', 'role', 'crash');
  }

  // Returns the last event up to `seq` at which the server became leader, or 0.
  election(node: number, seq: Seq): Seq {
    let at = lastUpTo(this.roles(node), seq);
    while (at > 0 && this.run.label(at) !== 'leader') at = lastUpTo(this.roles(node), at - 1);
    return at;
  }

  // Returns the lease that the server has after `seq`. It may end before the next event.
  lease(node: number, seq: Seq): { since: Seq; until: number } | undefined {
    const { b, time } = this.run.trace.events;
    const since = lastUpTo(this.leases(node), seq);
    const until = b[since] < 0 ? Infinity : b[since]; // a stopped clock never ends a lease
    return this.run.kindName(since) === 'leased' && until > time[seq] ? { since, until }
      : undefined;
  }

  // Returns the transfer that the server is attempting after `seq`.
  transfer(node: number, seq: Seq): { since: Seq; to: number } | undefined {
    const since = lastUpTo(this.transfers(node), seq);
    const to = this.run.trace.events.peer[since];
    return this.run.kindName(since) === 'transferring' && to !== 0 ? { since, to } : undefined;
  }
}
