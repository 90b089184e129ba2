// An index of the events by kind, so that finding a few doesn't require a scan of all.
import type { Names } from './names.js';
import { Rows } from './rows.js';
import type { Events, Seq } from './trace.js';

// Returns some of a node's events in order.
export type ByNode = (node: number) => Seq[];

export class Kinds {
  private readonly rows: Rows;

  constructor(private readonly events: Events, private readonly names: Names) {
    this.rows = Rows.byColumn(events.kind, 256, 1);
  }

  // Returns the events of these kinds in order. A kind that the trace doesn't define has none.
  of(...names: string[]): Uint32Array {
    const kinds = names.map((name) => this.names.kind(name)).filter((kind) => kind >= 0);
    const lists = kinds.map((kind) => this.rows.row(kind)).filter((list) => list.length > 0);
    if (lists.length <= 1) return lists[0] ?? new Uint32Array(0);
    const count = lists.reduce((sum, list) => sum + list.length, 0);
    return 16 * count < this.events.count ? merge(lists, count) : this.scan(kinds, count);
  }

  byNode(...names: string[]): ByNode {
    const lists: Seq[][] = [];
    for (const seq of this.of(...names)) (lists[this.events.node[seq]] ??= []).push(seq);
    return (node) => lists[node] ?? [];
  }

  // For many events, one scan of the trace is faster than sorting.
  private scan(kinds: number[], count: number): Uint32Array {
    const { kind } = this.events;
    const isWanted = new Uint8Array(256);
    for (const wanted of kinds) isWanted[wanted] = 1;
    const found = new Uint32Array(count);
    let at = 0;
    for (let seq = 1; seq < kind.length; ++seq) if (isWanted[kind[seq]] === 1) found[at++] = seq;
    return found;
  }
}

function merge(lists: Uint32Array[], count: number): Uint32Array {
  const merged = new Uint32Array(count);
  let at = 0;
  for (const list of lists) {
    merged.set(list, at);
    at += list.length;
  }
  return merged.sort();
}
