// Bundles the parts of the page that need no browser, so that tests can call them in Node.
import { build } from 'esbuild';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gunzipSync } from 'node:zlib';
import { scenarioLibrary } from '../library.mjs';

const source = (name) => fileURLToPath(new URL(`../src/${name}.ts`, import.meta.url));

export const packedModule = readFileSync(new URL('../../engine/whitewater.wasm.gz', import.meta.url));
export const compiled = await WebAssembly.compile(gunzipSync(packedModule));

// `more` names further files, without their extension.
export async function engine(more = []) {
  const modules = ['read', 'run', 'state_hash', 'words', 'query', 'landmarks', 'damage', 'report',
    'time_format', 'verdict', 'evidence', 'scenario'].map((name) => `engine/${name}`);
  modules.push('drawing/geometry', ...more);
  const entry = modules.map((name) => `export * from ${JSON.stringify(source(name))};`).join('\n');
  const { outputFiles } = await build({
    stdin: { contents: entry, resolveDir: '.' }, bundle: true, format: 'esm', write: false,
    platform: 'node', logLevel: 'error', plugins: [scenarioLibrary],
  });
  const parts = await import(`data:text/javascript;base64,${Buffer.from(outputFiles[0].contents).toString('base64')}`);
  parts.readTracesWith(compiled);
  return parts;
}
