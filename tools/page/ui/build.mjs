// Builds page.html, the template that `whitewater view` fills in. It is one ASCII file that makes no
// network requests.
//
// usage: node build.mjs          writes page.html
//        node build.mjs --check  fails if page.html is out of date
import { build } from 'esbuild';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { minify } from 'terser';
import { scenarioLibrary } from './library.mjs';

const here = (name) => new URL(name, import.meta.url);
const read = (name) => readFileSync(here(name), 'utf8');

async function bundle(entry) {
  const { outputFiles } = await build({
    entryPoints: [new URL(entry, import.meta.url).pathname],
    bundle: true, minify: true, write: false, format: 'iife', target: 'es2022', charset: 'ascii',
    legalComments: 'none', logLevel: 'warning', plugins: [scenarioLibrary],
  });
  return outputFiles[0].text.trim();
}

// Minifies further than esbuild does. Getters in our sources have no side effects.
async function minified(script) {
  const { code } = await minify(script, {
    ecma: 2020, compress: { passes: 3, sequences: false, pure_getters: true }, format: { ascii_only: true },
  });
  return code.trim();
}

const hash = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;

// Replaces other characters by references, so that the template survives any encoding.
const toAscii = (text) => text.replace(/[^\0-\x7f]/gu, (c) => `&#${c.codePointAt(0)};`);

export async function template() {
  const script = await minified(await bundle('src/main.ts'));
  const style = await bundle('src/style.css');
  if (/<\/(script|style)/i.test(script + style)) throw new Error('the bundle contains </script> or </style>');
  const policy = [
    "default-src 'none'", `script-src ${hash(script)} 'wasm-unsafe-eval'`,
    'worker-src blob:', `style-src ${hash(style)}`,
    'img-src data: blob:', "base-uri 'none'", "form-action 'none'",
  ].join('; ');
  const parts = { '{{policy}}': policy, '{{style}}': style, '{{script}}': script };
  const page = toAscii(read('shell.html')).replace(/\{\{(policy|style|script)\}\}/g, (mark) => parts[mark]);
  if (/[^\0-\x7f]/.test(page)) throw new Error('the page is not ASCII');
  return { page, script };
}

if (process.argv[1] === here('build.mjs').pathname) {
  const { page, script } = await template();
  const size = `script ${(gzipSync(script, { level: 9 }).length / 1024).toFixed(1)} KB gzipped, page ${(page.length / 1024).toFixed(1)} KB`;
  if (process.argv.includes('--check')) {
    if (read('page.html') !== page) {
      console.error('tools/page/ui/page.html is out of date; run “npm run build” in tools/page/ui');
      process.exit(1);
    }
    console.log(`page.html is up to date: ${size}`);
  } else {
    writeFileSync(here('page.html'), page);
    console.log(`wrote page.html: ${size}`);
  }
}
