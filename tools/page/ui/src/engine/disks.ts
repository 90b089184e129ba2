// Finds what each server's disk contained after any event: its term, vote, and unsynced writes.
import { countUpTo } from './rows.js';
import type { ByNode, Kinds } from './kinds.js';
import type { Names } from './names.js';
import type { Events, Seq } from './trace.js';

export interface HardState {
  term: number;
  vote: number;
  seq: Seq; // the event that reported it as durable; 0: nothing is durable yet
}

export interface Pending {
  file: string;
  bytes: number;
  since: Seq; // the first write that no completed sync covers
}

export class Disks {
  private readonly hardStates: HardState[][] = []; // by server, by increasing seq
  private readonly files: ByNode; // the events that concern a server's files

  constructor(private readonly events: Events, private readonly names: Names, kinds: Kinds) {
    const { b, node: nodes, peer, term } = events;
    this.files = kinds.byNode('disk_write', 'sync_done', 'crash');
    const begun: Seq[][] = []; // by server: the writes that are not durable yet
    const crashes: Seq[] = []; // by server: the last one
    for (const seq of kinds.of('persisting', 'persisted', 'recovered', 'crash')) {
      const kind = names.kindName(events.kind[seq]);
      const node = nodes[seq];
      const writes = (begun[node] ??= []);
      if (kind === 'persisting') {
        writes.push(seq);
      } else if (kind === 'persisted') {
        let last: Seq | undefined;
        while (writes.length > 0 && b[writes[0]] <= b[seq]) last = writes.shift();
        if (last) this.note(node, { term: term[last], vote: peer[last], seq });
      } else if (kind === 'crash') {
        begun[node] = [];
        crashes[node] = seq;
      } else {
        // The crash decided what the server reads back now.
        this.note(node, { term: term[seq], vote: peer[seq], seq: crashes[node] ?? seq });
      }
    }
  }

  private note(node: number, hard: HardState): void {
    const states = (this.hardStates[node] ??= []);
    const last = states.at(-1);
    if (last?.term !== hard.term || last.vote !== hard.vote) states.push(hard);
  }

  // Returns the term and vote that would survive a crash after `seq`.
  hard(node: number, seq: Seq): HardState {
    const known = this.hardStates[node]?.filter((state) => state.seq <= seq);
    return known?.at(-1) ?? { term: 0, vote: 0, seq: 0 };
  }

  // Returns the bytes per file that a crash may lose: those written after the last completed sync
  // had started. Searches the server's disk events backwards, only as far as needed.
  unsynced(node: number, seq: Seq): Pending[] {
    const disk = this.files(node);
    const { events, names } = this;
    const safe = new Map<number, Seq>(); // by file: writes before this event are durable
    const pending = new Map<number, Pending>();
    let covered = 0;
    for (let i = countUpTo(disk, seq) - 1; i >= 0; --i) {
      const at = disk[i];
      const file = events.label[at];
      const kind = names.kindName(events.kind[at]);
      if (kind === 'crash') break;
      if (kind === 'sync_done' && !safe.has(file)) safe.set(file, events.cause[at]);
      if (kind !== 'disk_write') continue;
      if (at < (safe.get(file) ?? 0)) {
        if (++covered > 64 && safe.size > 1) break;
        continue;
      }
      const word = names.word('file', file) ?? String(file);
      const known = pending.get(file);
      pending.set(file, { file: word, bytes: (known?.bytes ?? 0) + events.b[at], since: at });
    }
    return [...pending.values()];
  }
}
