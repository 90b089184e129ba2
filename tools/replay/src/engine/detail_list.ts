// Stores the details of all events, and decodes those of a chunk. See sim/details.hpp.
import type { Column } from './column.js';
import { Damage } from './damage.js';
import { isClient, isServer } from './names.js';
import type { Numbers } from './numbers.js';
import type { DetailList, DetailType, Header, Seq } from './trace.js';

type Columns = Record<'detail_seq' | 'detail_key' | 'detail_value', Column>;

export class DetailReader {
  seq: Seq; // the event of the next detail; Infinity after the last detail
  private readonly likely = new Float64Array(256); // the last value of each key

  // `first` is the chunk's first event.
  constructor(
    private readonly columns: Columns,
    private readonly numbers: Numbers,
    private readonly list: DetailList,
    first: Seq,
  ) {
    list.reserve(columns.detail_key.bytes.length);
    this.seq = first - 1;
    this.next();
    if (this.seq < first) columns.detail_seq.reject();
  }

  // Reads the details of event `seq`.
  readOf(seq: Seq): void {
    const { columns, likely, list } = this;
    for (; this.seq === seq; this.next()) {
      const key = columns.detail_key.byte();
      likely[key] = this.numbers.number(columns.detail_value, likely[key]);
      list.seq[list.count] = seq;
      list.key[list.count] = key;
      list.value[list.count++] = likely[key];
    }
  }

  private next(): void {
    const { detail_key: keys, detail_seq: steps } = this.columns;
    this.seq = keys.at < keys.bytes.length ? this.seq + steps.varint() : Infinity;
  }
}

// Throws Damage if a detail isn't what the schema says. Follows sim/trace/invariants.cpp.
export function checkDetails({ count, key, seq, value }: DetailList, header: Header): void {
  const types: DetailType[] = [];
  for (const [number, , type] of header.schema.details ?? []) types[number] = type;
  for (let i = 0; i < count; ++i) {
    const nextKey = i + 1 < count && seq[i + 1] === seq[i] ? key[i + 1] : 256;
    const place = nextKey === key[i] ? 'inner' : 'last';
    if (nextKey < key[i] || !isValid(value[i], types[key[i]], place)) {
      throw new Damage(`detail ${key[i]} of event ${seq[i]} is not what the schema says`);
    }
  }
}

// `place` says whether the event has more values with the same key.
function isValid(value: number, type: DetailType | undefined, place: 'inner' | 'last'): boolean {
  const isNode = isServer(value) || isClient(value);
  if (type === 'nodes') return isNode;
  if (type === 'groups') return value === 0 || (isNode && place === 'inner');
  if (type === undefined || place === 'inner') return false;
  if (type === 'node') return isNode || value === 0;
  return type !== 'flag' || value === 0 || value === 1;
}
