// Finds which entries of a stopped server's log are on its disk.
import type { ByNode, Kinds } from './kinds.js';
import type { Names } from './names.js';
import { countUpTo, lastUpTo } from './rows.js';
import type { Events, Seq } from './trace.js';

export interface Remains {
  last: number; // the index of the last entry on disk
  recovery: Seq; // the later event at which the server read the log back; 0: none
}

export class CrashedLogs {
  private readonly crashes: ByNode;
  private readonly recoveries: ByNode;
  private readonly persists: ByNode;
  private readonly lasts = new Map<Seq, number>(); // by crash

  constructor(
    private readonly events: Events, private readonly names: Names, private readonly kinds: Kinds) {
    [this.crashes, this.recoveries, this.persists] =
      ['crash', 'recovered', 'persisting'].map((kind) => kinds.byNode(kind));
  }

  // Returns the server's last crash up to `seq`, or 0.
  lastCrash(node: number, seq: Seq): Seq {
    return lastUpTo(this.crashes(node), seq);
  }

  // Returns what is left of the log, or undefined if the trace has no facts about the disk, because
  // it is that of another Raft. REQUIRES: the server is down after `seq`.
  at(node: number, seq: Seq): Remains | undefined {
    const recoveries = this.recoveries(node);
    if (this.persists(node).length + recoveries.length === 0) return undefined;
    const recovery = recoveries[countUpTo(recoveries, seq)] ?? 0;
    if (recovery !== 0) return { last: this.events.a[recovery], recovery };
    const crash = this.lastCrash(node, seq);
    let last = this.lasts.get(crash);
    if (last === undefined) this.lasts.set(crash, (last = this.lastAfter(crash, node)));
    return { last, recovery: 0 };
  }

  // Without a recovery, counts the unsynced writes that fit into the bytes that survived.
  private lastAfter(crash: Seq, node: number): number {
    const { a, b, cause, label, node: nodes } = this.events;
    const log = this.names.label('file', 'log');
    const [writes, losses] = ['disk_write', 'disk_lost'].map((kind) =>
      this.kinds.of(kind).filter((seq) => nodes[seq] === node && label[seq] === log));
    const loss = losses.find((seq) => cause[seq] === crash);
    let lost = loss === undefined ? 0 : a[loss] - b[loss];
    let end = crash;
    for (let i = countUpTo(writes, crash) - 1; i >= 0 && lost > 0; --i) {
      lost -= b[writes[i]];
      end = lastUpTo(this.persists(node), writes[i]) - 1; // before this write
    }
    // Each write, and the recovery before them, names the last entry that it covers.
    return a[Math.max(lastUpTo(this.persists(node), end), lastUpTo(this.recoveries(node), end), 0)];
  }
}
