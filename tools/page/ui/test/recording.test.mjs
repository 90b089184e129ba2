// Traces that people open in the page: the module converts and judges them as the program does.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { withHeader } from './forgery.mjs';
import { simulator } from './simulator.mjs';
import { canonical, converted, out, root, view, whitewater } from './support.mjs';

const { Damage, Run, eventText, noReport, openRecording, readTrace } =
  await engine(['live/recording']);
const module = await simulator();
const working = { judge: async (bytes) => module.judge(bytes), run: async (request) => module.run(request) };
const missing = { judge: () => Promise.reject(new Error('no worker')) };

const stored = (name) => join(root, 'tests/stored/traces', name);
const opened = (by, bytes) => openRecording(by, { bytes: new Uint8Array(bytes), report: noReport });

test('an old trace opens as in the page that the program writes for it', async () => {
  const files = ['21b6eb4', '0d518e1'].map(stored).flatMap((folder) =>
    readdirSync(folder).filter((name) => name.endsWith('.trace')).map((name) => join(folder, name)));
  assert.ok(files.length > 20);
  for (const file of files) {
    const page = join(out, 'recording.html');
    assert.equal(view(file, page).status, 0, file);
    const part = (id) => new RegExp(`id="${id}">([^<]*)<`).exec(readFileSync(page, 'utf8'))[1];
    const { report, trace, warning } = await opened(working, readFileSync(file));
    assert.equal(warning, undefined, file);
    assert.equal(trace.header.version, 4, file);
    assert.deepEqual(JSON.parse(report), JSON.parse(part('story')), file);
    const written = await readTrace(new Uint8Array(Buffer.from(part('trace'), 'base64')));
    for (const name of ['header', 'events', 'facts', 'details', 'texts', 'wide']) {
      assert.deepEqual(trace[name], written[name], `${file}: ${name}`);
    }
  }
});

test('an old trace has its partition, and a failed one has its explanation', async () => {
  const run = new Run((await opened(working, readFileSync(canonical('stranded_leader')))).trace);
  assert.deepEqual(run.faults.groups(run.seqAt(300_000)).map(String).sort(), ['1,4,5', '2,3']);
  for (const bytes of [readFileSync(canonical('lost_write')), converted('lost_write')]) {
    assert.ok(JSON.parse((await opened(working, bytes)).report).explanation.length > 0);
  }
});

test('if it can’t be judged, a trace opens with a warning', async () => {
  const old = await opened(missing, readFileSync(stored('0d518e1/administration_1.trace')));
  assert.match(old.warning, /isn’t explained: no worker.*whitewater view/);
  const run = new Run(old.trace);
  assert.match(eventText(run, run.kinds.of('members')[0]), /n1 n2 n3, learners n4$/);
  assert.match((await opened(missing, converted('lost_write'))).warning, /isn’t explained/);
  const judged = await opened({ ...working, run: missing.judge }, converted('lost_write'));
  assert.match(judged.warning, /which faults the failure needs: no worker.*whitewater view/);
  assert.ok(JSON.parse(judged.report).explanation.length > 0);
  const bytes = new Uint8Array(converted('lost_write'));
  const whole = await openRecording(missing, { bytes, report: '{"verdict":"safety"}' });
  assert.equal(whole.warning, undefined, 'it came with its report');
});

test('a damaged trace is refused with the place of the damage', async () => {
  const bytes = readFileSync(canonical('lost_write'));
  bytes[bytes.length - 200] ^= 1;
  await assert.rejects(opened(working, bytes), (problem) =>
    problem instanceof Damage && /chunk 1 of 1 .* is corrupt: its checksum/.test(problem.message));
});

test('details that contradict the schema are refused', async () => {
  const bytes = withHeader(converted('stranded_leader'), '"groups","groups"', '"groups",  "flag"');
  await assert.rejects(readTrace(bytes), /of event \d+ is not what the schema says/);
});

test('each trace keeps its own words while others are read', async () => {
  const wordsOf = (trace) => Array.from({ length: trace.events.count }, (_, i) => trace.words(i + 1));
  const first = await readTrace(converted('lost_write'));
  const before = wordsOf(first);
  const second = await readTrace(converted('stale_read'));
  assert.notDeepEqual(wordsOf(second), before);
  assert.deepEqual(wordsOf(first), before);
  await assert.rejects(readTrace(converted('stale_read').subarray(0, 5000)), Damage);
  assert.deepEqual(wordsOf(first), before);
});

test('the exports are those of the program', async () => {
  const trace = await readTrace(readFileSync(canonical('stale_read')));
  for (const [format, ...options] of [['perfetto', '--all'], ['shiviz', '--all'], ['history']]) {
    const words = ['trace', canonical('stale_read'), '--to', format, ...options];
    assert.equal(await trace.exported(format).text(), execFileSync(whitewater, words, { encoding: 'utf8' }));
  }
});
