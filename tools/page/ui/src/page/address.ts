// The URL's hash: which run the page shows, at which moment, and in which view. The view
// Investigate adds its own options, see investigate/url.ts.
import { bytesToText, textToBytes } from '../engine/text.js';

export type ViewName = 'watch' | 'investigate';

export interface Address {
  view: ViewName | undefined;
  run: string; // the ID of a run of the start page; '' if none
  scenario: string; // the text of a shared scenario; '' if none
  seed: string;
  name: string; // of a shared scenario
  time: number | undefined; // microseconds
  isEmbedded: boolean;
  hash: string; // all of it, for the options of Investigate
}

// Returns a seed in decimal, or '' if the text is none. A trace has large seeds in hexadecimal.
function seedIn(text: string): string {
  return /^(\d{1,20}|0x[0-9a-f]{1,16})$/.test(text) ? String(BigInt(text)) : '';
}

// Parses a hash. Ignores invalid values.
export async function readAddress(hash: string): Promise<Address> {
  const words = new URLSearchParams(hash.replace(/^#/, ''));
  const view = words.get('view');
  const time = words.get('t') ?? '';
  const isOfInvestigate = ['e', 'axis', 'window', 'tab', 'node', 'panel', 'q', 'note']
    .some((key) => words.has(key));
  return {
    view: view === 'watch' || view === 'investigate' ? view
      : isOfInvestigate ? 'investigate' : undefined,
    run: words.get('run') ?? '',
    scenario: await unpacked(words.get('s') ?? ''),
    name: words.get('name') ?? '',
    seed: seedIn(words.get('seed') ?? ''),
    time: /^\d{1,15}$/.test(time) ? Number(time) : undefined,
    isEmbedded: words.has('embed'),
    hash,
  };
}

// Returns the part of a hash that contains a whole scenario.
export async function wordsOfScenario(
  { name, scenario, seed }: { name: string; scenario: string; seed: string }): Promise<string> {
  return String(new URLSearchParams({ name, s: await packed(scenario), seed }));
}

// Returns a hash that opens the run named by `place` at a moment.
export function hashAt(place: string, view: ViewName, time: number): string {
  const words = new URLSearchParams({ view, t: String(Math.floor(time)) });
  return place === '' ? `#${words}` : `#${place}&${words}`;
}

const mostText = 1 << 20; // the language's limit for a file

// Compresses text to letters that a URL may contain.
export async function packed(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  return btoa(bytesToText(bytes)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}

// Returns '' if the letters are damaged or hold too much.
export async function unpacked(letters: string): Promise<string> {
  if (letters === '') return '';
  try {
    const bytes = textToBytes(atob(letters.replace(/-/g, '+').replace(/_/g, '/')));
    const reader = new Blob([bytes]).stream()
      .pipeThrough(new DecompressionStream('deflate-raw')).getReader();
    const parts: Uint8Array[] = [];
    for (let size = 0; ;) {
      const { done, value } = await reader.read();
      if (done) break;
      size += value.length;
      if (size > mostText) return '';
      parts.push(value);
    }
    return await new Blob(parts as BlobPart[]).text();
  } catch {
    return '';
  }
}
