// Lets the module read a binary trace, and copies its columns. See tools/page/engine/reader.cpp.
import { Damage } from './damage.js';
import { checkIndices } from './indices.js';
import { type Instance, instanceOf } from './instance.js';
import { Events, Facts, type Header, type Seq, type Trace } from './trace.js';

const utf8 = new TextDecoder();

// An instance can describe the events of one trace at a time. Short traces share an instance, and
// are read again if another one has taken their place. A long trace has an instance of its own.
const longFile = 1 << 20; // bytes
let shared: { instance: Instance; file?: Uint8Array } | undefined;
let compiled: Promise<WebAssembly.Module>;

// Call it once, before readTrace().
export function readTracesWith(module: Promise<WebAssembly.Module>): void {
  compiled = module;
}

// Returns the trace in `file` in today's format, or throws Damage.
export async function readTrace(file: Uint8Array): Promise<Trace> {
  const module = await compiled;
  if (!shared?.instance.isReusable()) shared = { instance: instanceOf(module) };
  const reader = shared;
  if (file.length > longFile) shared = undefined;
  const read = () => {
    reader.file = file;
    return contentsOf(reader.instance, file);
  };
  const ask: Instance['ask'] = (...call) => {
    if (reader.file !== file) read();
    return reader.instance.ask(...call);
  };
  try {
    const contents = read();
    const columns = columnsOf(contents.events);
    const row = new Float64Array(columns.length);
    const trace: Trace = {
      ...contents,
      file,
      module,
      words(seq) {
        for (let i = 0; i < row.length; ++i) row[i] = columns[i][seq];
        return ask('describe', new Uint8Array(row.buffer), seq).map((line) => utf8.decode(line));
      },
      exported: (format) => new Blob(ask('export', format) as BlobPart[]),
    };
    checkIndices(trace);
    return trace;
  } catch (problem) {
    throw new Damage((problem as Error).message);
  }
}

// A text that isn't UTF-8, such as a file's name, is {"hex":"fffe"} in the header.
function withTexts(_: string, value: { hex?: string }): unknown {
  const pairs = value.hex?.match(/../g);
  return pairs ? utf8.decode(Uint8Array.from(pairs, (pair) => Number.parseInt(pair, 16))) : value;
}

function columnsOf(table: Events | Facts): Float64Array[] {
  return Object.values(table).filter((member) => ArrayBuffer.isView(member)) as Float64Array[];
}

type Contents = Omit<Trace, 'file' | 'module' | 'words' | 'exported'>;

function contentsOf(instance: Instance, file: Uint8Array): Contents {
  const header: Header = JSON.parse(utf8.decode(instance.ask('read', file)[0]), withTexts);
  const events = new Events(header.events);
  const facts = new Facts(header.facts);
  // The bytes of each column that aren't filled yet. There is no event 0.
  let unfilled = [...columnsOf(events).map((column) => column.subarray(1)), ...columnsOf(facts)]
    .map(({ buffer, byteOffset }) => new Uint8Array(buffer, byteOffset));
  for (let part = 0; unfilled.length > 0; ++part) {
    unfilled = instance.ask('part', '', part).map((bytes, i) => {
      unfilled[i].set(bytes);
      return unfilled[i].subarray(bytes.length);
    });
  }
  const [seq, key, value, ...rest] = instance.ask('rest', '').map((bytes) => bytes.slice().buffer);
  const details =
    { seq: new Uint32Array(seq), key: new Uint8Array(key), value: new Float64Array(value) };
  const texts = textsOf(instance, rest.slice(0, 3).map((buffer) => new Uint32Array(buffer)));
  return { header, events, facts, details, texts, wide: new BigUint64Array(rest[3]) };
}

// A value that grows by appends is read many times, and all these texts begin at one address. They
// share one copy here, too, or a small trace could need gigabytes.
function textsOf(instance: Instance, columns: Uint32Array[]): Map<Seq, Uint8Array> {
  const [seqs, addresses, sizes] = columns;
  const longest = new Map<number, number>();
  addresses.forEach((at, i) => longest.set(at, Math.max(sizes[i], longest.get(at) ?? 0)));
  const all = new Uint8Array([...longest.values()].reduce((sum, size) => sum + size, 0));
  const starts = new Map<number, number>();
  let end = 0;
  for (const [at, size] of longest) {
    all.set(instance.bytesAt(at, size), end);
    starts.set(at, end);
    end += size;
  }
  return new Map(Array.from(seqs, (seq, i) =>
    [seq, new Uint8Array(all.buffer, starts.get(addresses[i]), sizes[i])]));
}
