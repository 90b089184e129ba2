// Translates the numbers of a trace into names, using the schema in its header.
import type { Header, KindRow } from './trace.js';

// Addresses 1 to 63 are servers, 65 to 127 are clients, and 0 means none.
export const isServer = (address: number) => address > 0 && address < 64;
export const isClient = (address: number) => address > 64 && address < 128;

export function nameOf(address: number): string {
  if (isServer(address)) return `n${address}`;
  return isClient(address) ? `c${address - 64}` : '–';
}

// Returns the address with this name, or 0 if there is none.
export function addressOf(name: string): number {
  const found = /^([nc])(\d{1,2})$/.exec(name);
  if (!found) return 0;
  const number = Number(found[2]);
  if (number < 1 || number > 63) return 0;
  return found[1] === 'n' ? number : 64 + number;
}

export class Names {
  readonly kinds: (KindRow | undefined)[] = [];
  private readonly kindNames: string[] = [];
  private readonly numbers = new Map<string, number>();
  private readonly lists = new Map<string, string[]>();
  readonly fields: string[];

  constructor(header: Header) {
    for (const row of header.schema.kinds) {
      this.kinds[row.kind] = row;
      this.numbers.set(row.name.replaceAll(' ', '_'), row.kind);
    }
    for (const { name, words } of header.schema.labels) this.lists.set(name, words);
    this.fields = header.schema.fields;
  }

  // Returns the number of a kind, or -1 if this trace doesn't define it.
  kind(name: string): number {
    return this.numbers.get(name) ?? -1;
  }
  kindName(kind: number): string {
    const name = () => (this.kinds[kind]?.name ?? `kind ${kind}`).replaceAll(' ', '_');
    return (this.kindNames[kind] ??= name());
  }

  field(name: string): number {
    return this.fields.indexOf(name);
  }

  // Returns the position of `word` in a list, or -1 if the list doesn't contain it.
  label(list: string, word: string): number {
    return this.lists.get(list)?.indexOf(word) ?? -1;
  }
  word(list: string | undefined, value: number): string | undefined {
    return list === undefined ? undefined : this.lists.get(list)?.[value];
  }
  // Returns the name of an event's label.
  labelWord(kind: number, label: number): string {
    return this.word(this.kinds[kind]?.label, label) ?? String(label);
  }
}
