// The clients' operations and their outcomes, as the clients know them.
import { countUpTo } from './rows.js';
import type { Kinds } from './kinds.js';
import type { Names } from './names.js';
import { bytesToText } from './text.js';
import type { Seq, Texts, Trace } from './trace.js';

// Its text is decoded on demand, because most operations are never shown.
export class Operation {
  result: Seq = 0; // 0: none
  outcome = ''; // ok, value, none, failed, refused, timeout, ...; '' if there is no result
  isFinal = false; // the liveness phase runs it, to see whether the cluster works again
  private cachedParts: string[] | undefined;

  constructor(
    private readonly texts: Texts, readonly op: number, readonly client: number,
    readonly invoke: Seq) {}

  // Returns the request, such as "put x 1".
  get words(): string {
    if (!this.isFinal) return this.request;
    return `Whitewater's final ${this.verb === 'get' ? 'read' : 'write'}`;
  }
  private get request(): string {
    return bytesToText(this.texts.get(this.invoke));
  }
  get verb(): string {
    return this.parts[0] ?? '?';
  }
  get key(): string {
    return this.parts[1] ?? '';
  }
  get args(): string[] {
    return this.parts.slice(2);
  }
  // Returns the value that was read.
  get value(): string {
    return bytesToText(this.texts.get(this.result));
  }
  private get parts(): string[] {
    return (this.cachedParts ??= splitWords(this.request));
  }
}

export class Operations {
  readonly all: Operation[] = [];
  private readonly byName = new Map<number, Operation>();
  private readonly byClient = new Map<number, { invokes: Seq[]; list: Operation[] }>();

  constructor({ events, texts }: Trace, names: Names, kinds: Kinds) {
    const result = names.kind('result');
    for (const seq of kinds.of('invoke'))
      this.begin(new Operation(texts, events.op[seq], events.node[seq], seq));
    const closing = names.label('step', 'closing');
    const phase = kinds.of('step').find((seq) => events.label[seq] === closing) ?? Infinity;
    for (const operation of this.all)
      operation.isFinal = operation.invoke > phase && operation.key === 'closing';
    for (const seq of kinds.of('result')) {
      const operation = this.byName.get(events.op[seq]);
      if (!operation || operation.result !== 0) continue;
      operation.result = seq;
      operation.outcome = names.labelWord(result, events.label[seq]);
    }
  }

  private begin(operation: Operation): void {
    this.all.push(operation);
    this.byName.set(operation.op, operation);
    let own = this.byClient.get(operation.client);
    if (!own) this.byClient.set(operation.client, (own = { invokes: [], list: [] }));
    own.invokes.push(operation.invoke);
    own.list.push(operation);
  }

  of(op: number): Operation | undefined {
    return this.byName.get(op);
  }

  // Returns the client's operations that were running between two events. The first and last may
  // lie outside. A client runs one operation at a time, so none is missing.
  between(client: number, first: Seq, last: Seq): Operation[] {
    const own = this.byClient.get(client);
    if (!own) return [];
    const from = Math.max(0, countUpTo(own.invokes, first) - 1);
    return own.list.slice(from, countUpTo(own.invokes, last));
  }
}

// Splits at single spaces. A word in double quotes may contain anything, with \" and \\ as escapes.
export function splitWords(text: string): string[] {
  const words: string[] = [];
  for (let at = 0; at < text.length; ++at) {
    let word = '';
    const isQuoted = text[at] === '"';
    const end = isQuoted ? '"' : ' ';
    for (at += isQuoted ? 1 : 0; at < text.length && text[at] !== end; ++at) {
      if (isQuoted && text[at] === '\\' && at + 1 < text.length) ++at;
      word += text[at];
    }
    if (isQuoted) ++at;
    words.push(word);
  }
  return words;
}
