// Finds the contents of each server's key-value store after any event.
import { countUpTo } from './rows.js';
import type { Clusters } from './clusters.js';
import type { Logs } from './logs.js';
import type { Kinds } from './kinds.js';
import type { Names } from './names.js';
import type { Operations } from './operations.js';
import type { Snapshots } from './snapshots.js';
import type { Events, Seq } from './trace.js';

const interval = 1024; // a copy of the store is kept once per this many applied entries

// The commands that one process applied after its start, or after it loaded a snapshot.
interface Process {
  start: Seq;
  base: number; // the last index of that snapshot
  applied: Seq[]; // events
  copies: Map<string, string>[]; // copies[i] is the store after i * interval applied entries
}

export class Stores {
  private readonly processes: Process[][] = []; // by server
  private readonly references: Process[]; // by cluster: has the state of each snapshot
  private readonly apply: number;
  private readonly executed: number;

  constructor(
    private readonly events: Events, kinds: Kinds, names: Names, private readonly logs: Logs,
    private readonly operations: Operations, snapshots: Snapshots,
    private readonly clusters: Clusters) {
    this.references =
      snapshots.applied.map((applied) => ({ start: 0, base: 0, applied, copies: [new Map()] }));
    this.apply = names.kind('apply');
    const restored = names.kind('restored');
    this.executed = names.label('effect', 'executed');
    kinds.of('apply', 'recovered', 'restored').forEach((seq) => {
      const kind = events.kind[seq];
      const processes = (this.processes[events.node[seq]] ??= []);
      const applied = snapshots.applied[clusters.at(seq)];
      const base = kind === restored ? Math.min(events.a[seq], applied.length) : 0;
      if (kind !== this.apply || processes.length === 0)
        processes.push({ start: seq, base, applied: [], copies: [] });
      if (kind === this.apply) processes[processes.length - 1].applied.push(seq);
    });
  }

  // Returns keys and values, in the order of their last writes. Don't modify them. For a stopped
  // server, returns its last contents.
  at(node: number, seq: Seq): Map<string, string> {
    const process = this.processes[node]?.findLast(({ start }) => start <= seq);
    if (!process) return new Map();
    const reference = this.references[this.clusters.at(process.start)];
    process.copies[0] ??= this.after(reference, process.base);
    return this.after(process, countUpTo(process.applied, seq));
  }

  private after(process: Process, count: number): Map<string, string> {
    let copy = Math.min(Math.floor(count / interval), process.copies.length - 1);
    const store = new Map(process.copies[copy]);
    for (let i = copy * interval; i < count; ++i) {
      if (i === (copy + 1) * interval) process.copies[++copy] = new Map(store);
      if (this.tookEffect(process.applied, i)) this.execute(process.applied[i], store);
    }
    return store;
  }

  private tookEffect(entries: Seq[], position: number): boolean {
    const seq = entries[position];
    if (this.events.kind[seq] === this.apply) return this.events.label[seq] === this.executed;
    // The trace doesn't say what a forced start did with an entry. It executes all but retries.
    const op = this.logs.operationAt(seq);
    return entries.findIndex((entry) => this.logs.operationAt(entry) === op) === position;
  }

  private execute(seq: Seq, store: Map<string, string>): void {
    const operation = this.operations.of(this.logs.operationAt(seq));
    if (!operation) return;
    const { verb, key, args } = operation;
    const old = store.get(key);
    const write = (value: string) => {
      store.delete(key); // so that the key moves to the end
      store.set(key, value);
    };
    if (verb === 'put') write(args[0]);
    if (verb === 'delete') store.delete(key);
    if (verb === 'append') write((old ?? '') + args[0]);
    if (verb === 'cas' && old === args[0]) write(args[1]);
  }
}
