// Reads the parts of a binary trace around its chunks: the magic bytes, the header, and the
// directory.
import { crc32 } from './crc32.js';
import { Damage } from './damage.js';
import { detailTypes, type Header } from './trace.js';

const oldestVersion = 2;
export const newestVersion = 4;

const magic = [0x89, 0x57, 0x57, 0x54, 0x0d, 0x0a, 0x1a, 0x0a];
const endMark = 'WWT end\n';
const entrySize = 56;
const tailSize = 16;
const largestChunk = 65536; // events
const largestRatio = 100; // of uncompressed to compressed size; protects against zip bombs

// What the directory says about a chunk.
export interface Entry {
  offset: number;
  size: number;
  inflated: number;
  checksum: number;
  events: number;
  first: number;
  facts: number;
  texts: number;
}

// Throws Damage if the file is not a binary trace.
export function checkMagic(bytes: Uint8Array): void {
  const mismatch = magic.findIndex((byte, i) => bytes[i] !== byte);
  if (mismatch === -1) return;
  if (bytes.length === 0) throw new Damage('the file is empty');
  if (mismatch === bytes.length) throw new Damage('the trace is cut off in its first bytes');
  if (mismatch >= 4) throw new Damage('this trace was damaged because it was transferred as text');
  throw new Damage(`this is not a binary trace${formatHint(bytes)}`);
}

function formatHint(bytes: Uint8Array): string {
  const packed = (by: string) => `; it is compressed with ${by}, so decompress it first`;
  if (bytes[0] === 0x1f && bytes[1] === 0x8b) return packed('gzip');
  if (bytes[0] === 0x28 && bytes[1] === 0xb5) return packed('zstd');
  const start = String.fromCharCode(...bytes.subarray(0, 64));
  if (start.startsWith('{"format":"whitewater-trace"'))
    return ', but one in JSON Lines; create its page with “whitewater view TRACE”';
  return '';
}

function cutOff(bytes: Uint8Array, where: string): Damage {
  return new Damage(`the trace is cut off: it ends at byte ${bytes.length}, ${where}`);
}

function hasEnd(bytes: Uint8Array): boolean {
  return String.fromCharCode(...bytes.subarray(bytes.length - 8)) === endMark;
}

export function readHeader(bytes: Uint8Array): { header: Header; end: number } {
  const middle = () => cutOff(bytes, 'in the middle of its header');
  if (bytes.length < 16) throw middle();
  const view = viewOf(bytes);
  const end = 16 + view.getUint32(8, true);
  if (end > bytes.length) throw hasEnd(bytes) ? damaged('its length is wrong') : middle();
  const text = bytes.subarray(16, end);
  if (crc32(text) !== view.getUint32(12, true)) throw damaged('its checksum is wrong');
  const header = parsed(text);
  const version = header?.version ?? newestVersion;
  if (version < oldestVersion || version > newestVersion)
    throw new Damage(
      `this trace uses version ${version} of the format (Whitewater ${header?.whitewater}), but ` +
      `this page reads versions ${oldestVersion} to ${newestVersion}; create the page with ` +
      `${version > newestVersion ? 'a newer' : 'the matching'} Whitewater`);
  if (!isHeader(header)) throw damaged('a part is missing or has the wrong type');
  return { header, end };
}

function damaged(what: string): Damage {
  return new Damage(`the trace’s header is damaged: ${what}`);
}

function parsed(text: Uint8Array): Partial<Header> | undefined {
  try {
    return JSON.parse(new TextDecoder().decode(text)) as Partial<Header>;
  } catch {
    throw damaged('it is not valid JSON');
  }
}

const isText = (value: unknown) => typeof value === 'string';
const isOptionalText = (value: unknown) => value === undefined || isText(value);

// Checks the parts that the page relies on. Its tables have a row per kind and field, so their
// numbers must fit into a byte.
function isHeader(header: Partial<Header> | undefined): header is Header {
  if (typeof header !== 'object' || header === null) return false;
  const { kinds, labels, fields, details = [] } = header.schema ?? {};
  return [header.scenario, header.scenario_file, header.verdict].every(isText) &&
    Array.isArray(kinds) && kinds.every((row) =>
      Number.isInteger(row?.kind) && row.kind >= 0 && row.kind < 256 && isText(row.name) &&
      [row.label, row.a, row.b].every(isOptionalText)) &&
    Array.isArray(labels) && labels.every((list) =>
      isText(list?.name) && Array.isArray(list.words) && list.words.every(isText)) &&
    Array.isArray(details) && details.every((row) =>
      Array.isArray(row) && Number.isInteger(row[0]) && row[0] >= 0 && row[0] < 256 &&
      isText(row[1]) && detailTypes.includes(row[2]) && isOptionalText(row[3])) &&
    Array.isArray(fields) && fields.length <= 256 && fields.every(isText);
}

// Returns one entry per chunk.
export function readDirectory(bytes: Uint8Array, headerEnd: number): Entry[] {
  const left = bytes.length - headerEnd;
  if (left < tailSize || !hasEnd(bytes))
    throw cutOff(bytes, 'and its end mark is missing');
  const view = viewOf(bytes);
  const tail = bytes.length - tailSize;
  const count = view.getUint32(tail, true);
  const start = tail - count * entrySize;
  if (start < headerEnd)
    throw new Damage('the trace’s directory is damaged: it is larger than the file');
  if (crc32(bytes.subarray(start, tail)) !== view.getUint32(tail + 4, true))
    throw new Damage('the trace’s directory is damaged: its checksum is wrong');
  return Array.from({ length: count }, (_, i) => {
    const entry = readEntry(view, start + i * entrySize);
    if (isPossible(entry)) return entry;
    throw new Damage(`chunk ${i + 1} of ${count} is damaged: it cannot contain what it should`);
  });
}

// Returns false if the chunk is too small for its contents. The page reserves memory for all
// chunks before it reads the first one.
function isPossible({ events, facts, inflated, size, texts }: Entry): boolean {
  return events <= largestChunk && inflated <= largestRatio * size &&
    3 * (events + facts) + 2 * texts <= inflated;
}

function readEntry(view: DataView, at: number): Entry {
  return {
    offset: Number(view.getBigUint64(at, true)),
    size: view.getUint32(at + 8, true),
    inflated: view.getUint32(at + 12, true),
    checksum: view.getUint32(at + 16, true),
    events: view.getUint32(at + 20, true),
    first: Number(view.getBigUint64(at + 24, true)),
    facts: view.getUint32(at + 48, true),
    texts: view.getUint32(at + 52, true),
  };
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
