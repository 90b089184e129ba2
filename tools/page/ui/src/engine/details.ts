// Finds the details of an event by their names in the trace's schema.
import { type Names, nameOf } from './names.js';
import { countUpTo } from './rows.js';
import { type DetailRow, exact, type Seq, type Trace } from './trace.js';

export class Details {
  private readonly rows = new Map<string, DetailRow>();

  constructor(
    private readonly trace: Trace,
    private readonly names: Names,
  ) {
    for (const row of trace.header.schema.details ?? []) this.rows.set(row[1], row);
  }

  // Returns a detail of an event as a number or an address, or undefined if the event lacks it.
  // Reads a number of 2^63 or more as negative.
  number(seq: Seq, name: string): number | undefined {
    const [value] = this.values(seq, name);
    return value < 0 ? Number(BigInt.asIntN(64, exact(this.trace, value))) : value;
  }
  flag(seq: Seq, name: string): boolean | undefined {
    const [value] = this.values(seq, name);
    return value === undefined ? undefined : value === 1;
  }
  word(seq: Seq, name: string): string | undefined {
    const value = this.number(seq, name);
    if (value === undefined) return undefined;
    return this.names.word(this.rows.get(name)?.[3], value) ?? String(value);
  }

  // Returns the addresses in a detail of an event, or [] if the event lacks that detail.
  nodes(seq: Seq, name: string): number[] {
    return this.values(seq, name).filter((address) => address !== 0);
  }
  groups(seq: Seq, name: string): number[][] {
    const groups: number[][] = [[]];
    for (const address of this.values(seq, name)) {
      if (address === 0) groups.push([]);
      else groups[groups.length - 1].push(address);
    }
    return groups.slice(0, -1);
  }

  // Returns the name and the value of each detail of an event, for display.
  all(seq: Seq): [string, string][] {
    return [...this.rows.values()]
      .filter(([, name]) => this.values(seq, name).length > 0)
      .map((row) => [row[1], this.textOf(seq, row)]);
  }

  private textOf(seq: Seq, [, name, type]: DetailRow): string {
    const list = (nodes: number[]) => nodes.map(nameOf).join(' ');
    if (type === 'groups') return this.groups(seq, name).map(list).join(' | ');
    if (type === 'node' || type === 'nodes') return list(this.values(seq, name));
    if (type === 'flag') return this.flag(seq, name) ? 'yes' : 'no';
    return String(type === 'word' ? this.word(seq, name) : this.number(seq, name));
  }

  private values(seq: Seq, name: string): number[] {
    const { details } = this.trace;
    const key = this.rows.get(name)?.[0];
    const found: number[] = [];
    for (let i = countUpTo(details.seq, seq - 1); details.seq[i] === seq; ++i) {
      if (details.key[i] === key) found.push(details.value[i]);
    }
    return found;
  }
}
