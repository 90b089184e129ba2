// A whole run in memory: events and facts in columns, and the header.
import type { WideList } from './numbers.js';

export type Seq = number;

export interface KindRow {
  kind: number;
  name: string;
  label?: string;
  a?: string;
  b?: string;
}

export const detailTypes = ['number', 'flag', 'word', 'node', 'nodes', 'groups'] as const;
export type DetailType = (typeof detailTypes)[number];
export type DetailRow = [key: number, name: string, type: DetailType, words?: string];

export interface Header {
  version: number;
  whitewater: string;
  raft?: string; // the Raft under test, if it isn't Whitewater's own
  scenario_file: string;
  seed: number | string;
  fingerprint: string;
  verdict: string;
  events: number;
  facts: number;
  texts: number;
  scenario: string;
  schema: {
    kinds: KindRow[];
    labels: { name: string; words: string[] }[];
    fields: string[];
    details?: DetailRow[]; // since version 4
  };
}

// Columns are indexed by event number, which starts at 1. Slot 0 is the start of the run. `term`,
// `a`, `b`, and `op` contain doubles that WideList encodes.
export class Events {
  readonly time: Float64Array;
  readonly kind: Uint8Array;
  readonly label: Uint8Array;
  readonly node: Uint8Array;
  readonly peer: Uint8Array;
  readonly cause: Uint32Array;
  readonly msg: Uint32Array;
  readonly term: Float64Array;
  readonly a: Float64Array;
  readonly b: Float64Array;
  readonly op: Int32Array; // 0: none; otherwise encoded by WideList

  constructor(readonly count: number) {
    this.time = new Float64Array(count + 1);
    this.kind = new Uint8Array(count + 1);
    this.label = new Uint8Array(count + 1);
    this.node = new Uint8Array(count + 1);
    this.peer = new Uint8Array(count + 1);
    this.cause = new Uint32Array(count + 1);
    this.msg = new Uint32Array(count + 1);
    this.term = new Float64Array(count + 1);
    this.a = new Float64Array(count + 1);
    this.b = new Float64Array(count + 1);
    this.op = new Int32Array(count + 1);
  }
}

// Changes of the servers' state, by increasing seq.
export class Facts {
  readonly seq: Uint32Array;
  readonly slot: Uint16Array; // 256 * entity + field
  readonly before: Float64Array;
  readonly after: Float64Array;

  constructor(readonly count: number) {
    this.seq = new Uint32Array(count);
    this.slot = new Uint16Array(count);
    this.before = new Float64Array(count);
    this.after = new Float64Array(count);
  }
}

export type Texts = ReadonlyMap<Seq, Uint8Array>;

export interface Trace {
  header: Header;
  events: Events;
  details: DetailList;
  facts: Facts;
  texts: Map<Seq, Uint8Array>;
  wide: WideList;
}

// Sorted by event, then by key. A value is a double that WideList encodes.
export class DetailList {
  seq = new Uint32Array(0);
  key = new Uint8Array(0);
  value = new Float64Array(0);
  count = 0;

  // Makes room for `more` details. The directory doesn't say how many a chunk has.
  reserve(more: number): void {
    if (this.count + more > this.seq.length) this.resize(2 * this.count + more);
  }

  // Frees the room that is left.
  seal(): void {
    this.resize(this.count);
  }

  private resize(size: number): void {
    const { count, key, seq, value } = this;
    this.seq = new Uint32Array(size);
    this.key = new Uint8Array(size);
    this.value = new Float64Array(size);
    this.seq.set(seq.subarray(0, count));
    this.key.set(key.subarray(0, count));
    this.value.set(value.subarray(0, count));
  }
}
