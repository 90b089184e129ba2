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
  readonly time = new Float64Array(this.count + 1);
  readonly kind = new Uint8Array(this.count + 1);
  readonly label = new Uint8Array(this.count + 1);
  readonly node = new Uint8Array(this.count + 1);
  readonly peer = new Uint8Array(this.count + 1);
  readonly cause = new Uint32Array(this.count + 1);
  readonly msg = new Uint32Array(this.count + 1);
  readonly term = new Float64Array(this.count + 1);
  readonly a = new Float64Array(this.count + 1);
  readonly b = new Float64Array(this.count + 1);
  readonly op = new Int32Array(this.count + 1); // 0: none; otherwise encoded by WideList

  constructor(readonly count: number) {}
}

// Changes of the servers' state, by increasing seq.
export class Facts {
  readonly seq = new Uint32Array(this.count);
  readonly slot = new Uint16Array(this.count); // 256 * entity + field
  readonly before = new Float64Array(this.count);
  readonly after = new Float64Array(this.count);

  constructor(readonly count: number) {}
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
