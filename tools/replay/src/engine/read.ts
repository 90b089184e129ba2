// Reads a binary trace, however damaged: its chunks and their checksums.
import { crc32 } from './crc32.js';
import { type Range, decodeChunk } from './chunk.js';
import { Damage } from './damage.js';
import { checkDetails } from './detail_list.js';
import { checkMagic, type Entry, readDirectory, readHeader } from './frame.js';
import { checkIndices } from './indices.js';
import { WideList } from './numbers.js';
import { DetailList, Events, Facts, type Trace } from './trace.js';

export type Progress = (share: number) => Promise<void> | void;

// Returns the trace in `bytes`, or throws Damage. Calls `progress` with the share read so far and
// waits for it, so that the page can stay responsive.
export async function readTrace(bytes: Uint8Array, progress: Progress = () => {}): Promise<Trace> {
  checkMagic(bytes);
  const { header, end } = readHeader(bytes);
  const directory = readDirectory(bytes, end);
  const trace: Trace = {
    header,
    events: new Events(sum(directory, 'events')),
    details: new DetailList(),
    facts: new Facts(sum(directory, 'facts')),
    texts: new Map(),
    wide: new WideList(),
  };
  await readChunks(bytes, end, directory, trace, progress);
  checkCounts(trace);
  checkIndices(trace);
  checkDetails(trace.details, header);
  trace.details.seal();
  trace.wide.seal();
  return trace;
}

async function readChunks(
  bytes: Uint8Array, headerEnd: number, directory: Entry[], trace: Trace,
  progress: Progress): Promise<void> {
  const state = new Float64Array(256 * 256);
  let offset = headerEnd;
  let firstFact = 0;
  let next = 1;
  // Decompress the next chunk on another thread while this one is decoded.
  let inflating = directory.length > 0 ? inflated(bytes, directory[0]) : undefined;
  for (let i = 0; i < directory.length; ++i) {
    const entry = directory[i];
    try {
      if (entry.offset !== offset || entry.first !== next)
        throw new Damage('it does not continue the previous chunk');
      const columns = await inflating!;
      inflating = i + 1 < directory.length ? inflated(bytes, directory[i + 1]) : undefined;
      inflating?.catch(() => {}); // reported when that chunk's turn comes
      const range: Range = { ...entry, firstFact };
      decodeChunk(columns, range, state, trace);
    } catch (problem) {
      throw new Damage(`chunk ${i + 1} of ${directory.length} is damaged: ${messageOf(problem)}`);
    }
    offset += entry.size;
    next += entry.events;
    firstFact += entry.facts;
    await progress((i + 1) / directory.length);
  }
}

// Returns the columns of each chunk, for a reader that can't inflate.
export async function inflatedChunks(bytes: Uint8Array): Promise<Uint8Array[]> {
  const chunks: Uint8Array[] = [];
  let offset = readHeader(bytes).end;
  for (const entry of readDirectory(bytes, offset)) {
    if (entry.offset !== offset) throw new Damage('a chunk does not continue the previous one');
    chunks.push(await inflated(bytes, entry));
    offset += entry.size;
  }
  return chunks;
}

async function inflated(bytes: Uint8Array, entry: Entry): Promise<Uint8Array> {
  const packed = bytes.subarray(entry.offset, entry.offset + entry.size);
  if (packed.length !== entry.size) throw new Damage('it is larger than the file');
  if (crc32(packed) !== entry.checksum) throw new Damage('its checksum is wrong');
  const { readable, writable } = new DecompressionStream('deflate');
  const writer = writable.getWriter();
  // The reader reports errors in the data, so ignore them here.
  for (const done of [writer.write(packed as BufferSource), writer.close()]) done.catch(() => {});
  return readAll(readable.getReader(), entry.inflated);
}

async function readAll(
  reader: ReadableStreamDefaultReader<Uint8Array>, size: number): Promise<Uint8Array> {
  const out = new Uint8Array(size);
  let at = 0;
  for (;;) {
    const { done, value } = await reader.read();
    const next = at + (value?.length ?? 0);
    if (next > size || (done && at < size))
      throw new Damage(`it does not inflate to ${size} bytes`);
    if (done) return out;
    out.set(value, at);
    at = next;
  }
}

// Checks the totals in the header. Decoding has already checked that causes precede their effects
// and that time never goes back.
function checkCounts(trace: Trace): void {
  const { header, events, facts, texts } = trace;
  if (events.count !== header.events || facts.count !== header.facts || texts.size !== header.texts)
    throw new Damage('the trace’s header has wrong numbers of events, facts, or texts');
}

function messageOf(problem: unknown): string {
  return problem instanceof Damage ? problem.message : 'it is not valid zlib data';
}

function sum(entries: Entry[], key: 'events' | 'facts'): number {
  return entries.reduce((total, entry) => total + entry[key], 0);
}
