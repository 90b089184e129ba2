// Damaged files: the page and the command-line tool must report what is wrong.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { engine } from './engine.mjs';
import { crcOf, withHeader } from './forgery.mjs';
import { browser, draws, liveRun, open, out, pageAround, tenRuns, view, whitewater } from './support.mjs';

const { readTrace, Damage } = await engine();
const { bytes, trace: source } = liveRun(tenRuns[5]);

let chrome;
before(async () => (chrome = await browser()));
after(() => chrome.close());

async function errorFor(damaged) {
  try {
    await readTrace(damaged);
  } catch (problem) {
    assert.ok(problem instanceof Damage, problem.stack);
    return problem.message;
  }
  return '';
}

test('a trace that is cut off at any byte is rejected', async () => {
  assert.equal(await errorFor(bytes), '');
  for (let size = 0; size < bytes.length; ++size)
    assert.match(await errorFor(bytes.slice(0, size)), /cut off|empty/, `at ${size}`);
});

test('a trace with a changed byte is rejected', async () => {
  const draw = draws(3);
  for (let i = 0; i < 400; ++i) {
    const at = draw.next().value % bytes.length;
    const damaged = bytes.slice();
    damaged[at] ^= 1 << draw.next().value % 8;
    assert.notEqual(await errorFor(damaged), '', `byte ${at}`);
  }
});

// Returns a trace whose directory gives a wrong uncompressed size, larger by `more` bytes.
function withWrongSize(more) {
  const made = Buffer.from(bytes);
  const tail = made.length - 16;
  const start = tail - 56 * made.readUInt32LE(tail);
  made.writeUInt32LE(made.readUInt32LE(start + 12) + more, start + 12);
  made.writeUInt32LE(crcOf(made.subarray(start, tail)), tail + 4);
  return new Uint8Array(made);
}

test('a chunk with a wrong uncompressed size is rejected', async () => {
  assert.equal(await errorFor(withWrongSize(0)), '');
  for (const more of [-1, 1, 1000]) assert.match(await errorFor(withWrongSize(more)), /chunk 1 of \d+ .*does not inflate to \d+ bytes/, `${more}`);
});

// Returns the trace with a commit index that no log can have.
function withForgedIndex() {
  const [lines, trace] = ['forged.jsonl', 'forged.trace'].map((name) => join(out, name));
  const exported = spawnSync(whitewater, ['trace', source, '--to', 'jsonl'], { encoding: 'utf8', maxBuffer: 1e9 }).stdout;
  writeFileSync(lines, exported.replace(/("kind":"commit",.*?"index":)\d+/, '$1100000000'));
  const made = spawnSync(whitewater, ['trace', lines, '--to', 'binary', '-o', trace], { encoding: 'utf8' });
  assert.equal(made.status, 0, made.stderr);
  return new Uint8Array(readFileSync(trace));
}

const cases = [
  ['with a forged index', withForgedIndex(), /contradicts itself: event \d+ is about entry 100000000/],
  ['from a newer version', withHeader(bytes, '"version":4,', '"version":9,'), /version 9 of the format.*newer/],
  ['not a trace', new TextEncoder().encode('{"hello":"world"}'), /not a (binary )?trace/],
  ['in JSON Lines', new TextEncoder().encode('{"format":"whitewater-trace","version":1'), /JSON Lines|cut off|not a trace/],
  ['compressed', new Uint8Array([0x1f, 0x8b, 8, 0]), /unpack it first/],
  ['transferred as text', new Uint8Array([0x89, 0x57, 0x57, 0x54, 0x0a, 0x1a]), /transfer|cut off/],
  ['empty', new Uint8Array(), /empty/],
  ['with a wrong length of its header', bytes.map((byte, i) => (i === 10 ? byte ^ 1 : byte)), /header is corrupt: its length is wrong/],
  ['cut off in a chunk', bytes.slice(0, bytes.length - 700), /cut off/],
];

test('the page and the tool report what is wrong', async () => {
  for (const [name, damaged, words] of cases) {
    assert.match(await errorFor(damaged), words, name);
    const file = join(out, 'damaged.trace');
    writeFileSync(file, damaged);
    const { status, stderr } = view(file, join(out, 'damaged-tool.html'));
    assert.equal(status, 2, name);
    assert.match(stderr, /damaged\.trace.*(trace|empty)/s, name);
    if (/header/.test(name)) assert.match(stderr, words);
    if (damaged.length === 0) continue; // that page has no run, so it begins with the start page
    const { page, close, problems } = await open(chrome, pageAround(damaged, 'damaged'));
    assert.match(await page.textContent('#failure-words'), words, name);
    assert.ok(await page.isVisible('#failure') && !(await page.isVisible('#page')), name);
    assert.deepEqual(problems.errors, [], name);
    await close();
  }
});

test('the tool writes no page for a trace that is cut off', () => {
  const draw = draws(6);
  const page = join(out, 'never.html');
  const sizes = [...Array(24).keys(), ...Array.from({ length: 40 }, () => draw.next().value % bytes.length), bytes.length - 1];
  for (const size of sizes) {
    const file = join(out, 'cut.trace');
    writeFileSync(file, bytes.subarray(0, size));
    const { status, stderr } = view(file, page);
    assert.equal(status, 2, `at ${size}`);
    assert.match(stderr, /cut\.trace.*(cut off|empty|not a trace)/s, `at ${size}`);
    assert.equal(existsSync(page), false, `at ${size}`);
  }
});

test('a page that is cut off says so', async () => {
  const whole = readFileSync(pageAround(bytes, 'whole'));
  for (const lost of [20, 500, 3000]) {
    const file = join(out, 'cut.html');
    writeFileSync(file, whole.subarray(0, whole.length - lost));
    const { page, close } = await open(chrome, file);
    // A page that lacks only closing tags still works.
    if (lost > 20) assert.match(await page.textContent('#failure-words'), /cut off/, `${lost} bytes lost`);
    await close();
  }
});

test('a page that is cut off before the end of its script says so', async () => {
  const whole = readFileSync(pageAround(bytes, 'whole'), 'utf8');
  const style = whole.indexOf('<style>');
  const script = whole.indexOf('<script>');
  const page = await (await chrome.newContext()).newPage();
  for (const size of [style, style + 20, style + 9000, script - 5000, script, script + 9000]) {
    const file = join(out, 'cut.html');
    writeFileSync(file, whole.slice(0, size));
    await page.goto(`file://${file}`);
    assert.match(await page.innerText('body'), /the file is cut off. Create the page again/, `at ${size}`);
    assert.ok(await page.isVisible('#loading'), `at ${size}`);
  }
});
