// Finds the contents of each server's key-value store after any event.
import { countUpTo } from './rows.js';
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
  private readonly reference: Process; // has the state of each snapshot
  private readonly executed: number;

  constructor(
    private readonly events: Events, kinds: Kinds, names: Names, private readonly logs: Logs,
    private readonly operations: Operations, snapshots: Snapshots) {
    this.reference = { start: 0, base: 0, applied: snapshots.applied, copies: [new Map()] };
    const apply = names.kind('apply');
    const restored = names.kind('restored');
    this.executed = names.label('effect', 'executed');
    kinds.of('apply', 'recovered', 'restored').forEach((seq) => {
      const kind = events.kind[seq];
      const processes = (this.processes[events.node[seq]] ??= []);
      const base = kind === restored ? Math.min(events.a[seq], snapshots.applied.length) : 0;
      if (kind !== apply || processes.length === 0)
        processes.push({ start: seq, base, applied: [], copies: [] });
      if (kind === apply) processes[processes.length - 1].applied.push(seq);
    });
  }

  // Returns keys and values. Don't modify them. For a stopped server, returns its last contents.
  at(node: number, seq: Seq): Map<string, string> {
    const process = this.processes[node]?.filter(({ start }) => start <= seq).at(-1);
    if (!process) return new Map();
    process.copies[0] ??= this.after(this.reference, process.base);
    return this.after(process, countUpTo(process.applied, seq));
  }

  private after(process: Process, count: number): Map<string, string> {
    let copy = Math.min(Math.floor(count / interval), process.copies.length - 1);
    const store = new Map(process.copies[copy]);
    for (let i = copy * interval; i < count; ++i) {
      if (i === (copy + 1) * interval) process.copies[++copy] = new Map(store);
      this.execute(process.applied[i], store);
    }
    return store;
  }

  private execute(seq: Seq, store: Map<string, string>): void {
    const { a, label, term } = this.events;
    if (label[seq] !== this.executed) return;
    const operation = this.operations.of(this.logs.operationIn(a[seq], term[seq]));
    if (!operation) return;
    const { verb, key, args } = operation;
    if (verb === 'put') store.set(key, args[0]);
    if (verb === 'delete') store.delete(key);
    if (verb === 'append') store.set(key, (store.get(key) ?? '') + args[0]);
    if (verb === 'cas' && store.get(key) === args[0]) store.set(key, args[1]);
  }
}
