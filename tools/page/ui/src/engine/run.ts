// Answers every question about a run. The answers depend only on the trace and an event.
import { Causes } from './causes.js';
import { Clusters } from './clusters.js';
import { Configurations } from './configurations.js';
import { CrashedLogs, type Remains } from './crashed_logs.js';
import { Details } from './details.js';
import { Disks } from './disks.js';
import { Faults } from './faults.js';
import { Fields, type History } from './fields.js';
import { Kinds } from './kinds.js';
import { Leadership } from './leadership.js';
import { Links } from './links.js';
import { type Entry, Logs } from './logs.js';
import { Messages } from './messages.js';
import { isClient, isServer, Names } from './names.js';
import { Operations } from './operations.js';
import { countUpTo, lastUpTo, Rows } from './rows.js';
import { Snapshots } from './snapshots.js';
import { Stores } from './stores.js';
import { bytesToText, printable } from './text.js';
import type { Seq, Trace } from './trace.js';

// The state of a server after some event. The log of a stopped server is the one on its disk.
export interface ServerState {
  node: number;
  isUp: boolean;
  isPaused: boolean;
  role: string;
  term: number;
  vote: number;
  leader: number;
  last: number;
  durable: number;
  committed: number;
  applied: number;
  snapshot: number; // the last index that its snapshot covers
}

export class Run {
  readonly last: Seq = this.trace.events.count;
  readonly names = new Names(this.trace.header);
  private readonly field = new Map(this.names.fields.map((name, number) => [name, number]));
  private readonly byNode = Rows.byColumn(this.trace.events.node, 256, 1);
  readonly servers = this.addresses(isServer);
  readonly clients = this.addresses(isClient);
  readonly kinds = new Kinds(this.trace.events, this.names);
  readonly details = new Details(this.trace, this.names);
  // We can't see into such a state machine. A hidden log also hides votes and kinds of messages.
  readonly hasOwnState = this.hasTrait('own_state');
  readonly hidesLog = this.hasTrait('hidden_log');
  readonly fields = new Fields(this.trace.facts);
  readonly clusters = new Clusters(this.trace.events, this.kinds);
  readonly logs = new Logs(this.trace.events, this.names, this.kinds, this.clusters);
  readonly snapshots = new Snapshots(this.trace.events, this.kinds, this.logs, this.clusters);
  private readonly crashedLogs = new CrashedLogs(this.trace.events, this.names, this.kinds);
  private readonly pauses = this.kinds.byNode('pause', 'resume', 'crash', 'boot');
  private readonly boots = this.kinds.byNode('boot');
  readonly operations = new Operations(this.trace, this.names, this.kinds);
  readonly messages =
    new Messages(this.trace.events, this.names, this.kinds, this.details, this.hidesLog);
  readonly faults: Faults = new Faults(this);
  readonly links = new Links(this.faults);
  readonly causes = new Causes(this.trace.events);
  readonly configurations: Configurations = new Configurations(this);
  readonly leadership: Leadership = new Leadership(this);
  private cachedStores: Stores | undefined;
  private cachedDisks: Disks | undefined;

  constructor(readonly trace: Trace) {}

  private hasTrait(name: string): boolean {
    return this.kinds.of('members').some((seq) => this.details.flag(seq, name));
  }

  private addresses(isWanted: (address: number) => boolean): number[] {
    return [...Array(128).keys()].filter((at) => isWanted(at) && this.eventsAt(at).length > 0);
  }

  // These are built on first use, because the first view doesn't need them.
  get stores(): Stores {
    const { trace, kinds, names, logs, operations } = this;
    return (this.cachedStores ??=
      new Stores(trace.events, kinds, names, logs, operations, this.snapshots, this.clusters));
  }
  get disks(): Disks {
    return (this.cachedDisks ??= new Disks(this.trace.events, this.names, this.kinds));
  }

  // Returns the events at one address in order. Address 0 has those that belong to no node.
  eventsAt(address: number): Uint32Array {
    return this.byNode.row(address);
  }

  text(seq: Seq): string {
    return bytesToText(this.trace.texts.get(seq));
  }

  printableText(seq: Seq): string {
    return printable(this.text(seq));
  }

  // Returns the word for an event's label, or "other" if the trace has none.
  label(seq: Seq): string {
    const { kind, label } = this.trace.events;
    return this.names.word(this.names.kinds[kind[seq]]?.label, label[seq]) ?? 'other';
  }

  // Returns true for a step of this kind, such as "chaos".
  isStep(seq: Seq, kind: string): boolean {
    return this.kindName(seq) === 'step' && this.label(seq) === kind;
  }

  // Returns the event's term, or 0. A client's message has its operation's ID in that column.
  termOf(seq: Seq): number {
    const { msg, op, term } = this.trace.events;
    return msg[seq] !== 0 && op[seq] !== 0 ? 0 : term[seq];
  }

  // Returns true if a server becomes leader.
  isElection(seq: Seq): boolean {
    return this.kindName(seq) === 'role' && this.label(seq) === 'leader';
  }

  kindName(seq: Seq): string {
    return this.names.kindName(this.trace.events.kind[seq]);
  }

  value(node: number, field: string, seq: Seq): number {
    const number = this.field.get(field);
    return number === undefined ? 0 : this.fields.at(node, number, seq);
  }

  // Returns the event that wrote the value that the field has after `seq`.
  writer(node: number, field: string, seq: Seq): Seq {
    return this.fields.writer(node, this.field.get(field) ?? -1, seq);
  }

  history(node: number, field: string): History {
    return this.fields.history(node, this.field.get(field) ?? -1);
  }

  // Returns each pause, up to the event that ended it or the end of the run.
  pausesOf(node: number): { from: Seq; to: Seq }[] {
    const seqs = this.pauses(node);
    return seqs.map((from, i) => ({ from, to: seqs[i + 1] ?? this.last }))
      .filter(({ from }) => this.kindName(from) === 'pause');
  }

  isPaused(node: number, seq: Seq): boolean {
    return isServer(node) && this.kindName(lastUpTo(this.pauses(node), seq)) === 'pause';
  }

  // Returns "old version" or "new version", as of the server's last start. Returns "" in a run with
  // only one version.
  version(node: number, seq: Seq): string {
    const boot = lastUpTo(this.boots(node), seq);
    if (this.details.flag(boot, 'old_version')) return 'old version';
    return this.details.flag(boot, 'new_version') ? 'new version' : '';
  }

  // Returns the versions that the server runs between two events, such as "old" or "old, new".
  versionsBetween(node: number, first: Seq, last: Seq): string {
    const boots = this.boots(node);
    const starts = boots.slice(countUpTo(boots, first), countUpTo(boots, last));
    const words = [first, ...starts].map((seq) => this.version(node, seq).split(' ')[0]);
    return [...new Set(words)].filter(Boolean).join(', ');
  }

  role(node: number, seq: Seq): string {
    return this.names.word('role', this.value(node, 'role', seq)) ?? 'follower';
  }

  // The trace records new values only after the last event of a step. A crash counts at once.
  isUp(node: number, seq: Seq): boolean {
    return this.value(node, 'up', seq) !== 0 &&
      this.crashedLogs.lastCrash(node, seq) <= this.writer(node, 'up', seq);
  }

  // Returns the servers that are up and believe that they lead, the latest term first.
  leaders(seq: Seq): number[] {
    return this.servers.filter((node) => this.isUp(node, seq) && this.role(node, seq) === 'leader')
      .sort((x, y) => this.value(y, 'term', seq) - this.value(x, 'term', seq));
  }

  server(node: number, seq: Seq): ServerState {
    const isUp = this.isUp(node, seq);
    const last = this.remains(node, seq)?.last ?? this.value(node, 'last', seq);
    return {
      node, isUp, last,
      isPaused: this.isPaused(node, seq),
      role: this.role(node, seq),
      term: this.value(node, 'term', seq),
      vote: this.value(node, 'vote', seq),
      leader: this.value(node, 'leader', seq),
      durable: isUp ? this.value(node, 'durable', seq) : last,
      committed: Math.min(last, this.value(node, 'committed', seq)),
      applied: Math.min(last, this.value(node, 'applied', seq)),
      snapshot: Math.min(last, this.trace.events.a[this.snapshotOf(node, seq)]),
    };
  }

  // Returns the event at which the server got the snapshot that it has after `seq`, or 0.
  snapshotOf(node: number, seq: Seq): Seq {
    const recovery = this.remains(node, seq)?.recovery;
    return recovery ? this.snapshots.readAt(recovery) : this.snapshots.at(node, seq);
  }

  // Returns the entry at `index` of a server's log after `seq`, or undefined if the log is shorter.
  // For an index in its snapshot, returns the entry that was applied there.
  entry(node: number, index: number, seq: Seq): Entry | undefined {
    const remains = this.remains(node, seq);
    if (index < 1 || index > (remains?.last ?? this.value(node, 'last', seq))) return undefined;
    const { events } = this.trace;
    const snapshot = this.snapshotOf(node, seq);
    const applied = this.snapshots.applied[this.clusters.at(snapshot)][index - 1];
    if (applied && index <= events.a[snapshot])
      return this.logs.entry(events.node[applied], index, applied);
    return remains?.recovery ? this.logs.recoveredEntry(node, index, seq, remains.recovery)
      : this.logs.entry(node, index, seq);
  }

  // Returns what a stopped server has on its disk, or undefined if it is running.
  private remains(node: number, seq: Seq): Remains | undefined {
    return this.isUp(node, seq) ? undefined : this.crashedLogs.at(node, seq);
  }

  // Returns the last event at or before a time in microseconds.
  seqAt(time: number): Seq {
    return countUpTo(this.trace.events.time.subarray(1), time);
  }
}
