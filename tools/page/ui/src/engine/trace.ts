// A whole run in memory: events and facts in columns, and the header.
// The columns of each table have the types and the order that tools/page/engine/reader.cpp writes.

export type Seq = number;

export interface KindRow {
  kind: number;
  name: string;
  label?: string;
  a?: string;
  b?: string;
}

type DetailType = 'number' | 'flag' | 'word' | 'node' | 'nodes' | 'groups';
export type DetailRow = [key: number, name: string, type: DetailType, words?: string];

export interface Header {
  whitewater: string;
  raft?: string; // the Raft under test, if it isn't Whitewater's own
  scenario_file: string;
  seed: number | string;
  fingerprint: string;
  events: number;
  facts: number;
  scenario: string;
  schema: {
    kinds: KindRow[];
    labels: { name: string; words: string[] }[];
    fields: string[];
    details?: DetailRow[];
  };
}

// Columns are indexed by event number, which starts at 1. Slot 0 is the start of the run. `term`,
// `a`, `b`, and `op` may be negative: see exact().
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
  readonly op = new Int32Array(this.count + 1); // 0: none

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

export type ExportFormat = 'perfetto' | 'shiviz' | 'history';

export interface Trace {
  header: Header;
  events: Events;
  details: DetailList;
  facts: Facts;
  texts: Map<Seq, Uint8Array>;
  wide: BigUint64Array;
  // The binary trace and the module that has read it, so that a worker can read it, too.
  file: Uint8Array;
  module: WebAssembly.Module;
  // Returns the sentence for an event, followed by the lines that another Raft logged there.
  words(seq: Seq): string[];
  // Returns what `whitewater trace --all --to FORMAT` writes, or throws its error.
  exported(format: ExportFormat): Blob;
}

// Sorted by event, then by key.
export interface DetailList {
  seq: Uint32Array;
  key: Uint8Array;
  value: Float64Array;
}

// Returns the number that a column's value stands for. Numbers from 2^48 on, such as hashes, and
// the IDs of operations are -1 - their position in `wide`. So equal numbers have equal values.
export function exact({ wide }: Trace, value: number): bigint {
  return value >= 0 ? BigInt(value) : wide[-1 - value];
}
