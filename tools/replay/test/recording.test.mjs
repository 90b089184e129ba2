// Traces that people open in the page: the module converts and judges them as the program does.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { simulator } from './simulator.mjs';
import { canonical, converted, out, root, view } from './support.mjs';

const { Damage, Run, checkDetails, eventText, noReport, openRecording, readTrace } =
  await engine(['live/recording', 'engine/detail_list']);
const module = await simulator();
const working = { open: async (request) => module.open(request) };
const missing = { open: () => Promise.reject(new Error('no WebAssembly')) };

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
    assert.deepEqual(trace, await readTrace(new Uint8Array(Buffer.from(part('trace'), 'base64'))));
  }
});

test('an old trace has its partition, and a failed one has its explanation', async () => {
  const run = new Run((await opened(working, readFileSync(canonical('stranded_leader')))).trace);
  assert.deepEqual(run.faults.groups(run.seqAt(300_000)).map(String).sort(), ['1,4,5', '2,3']);
  for (const bytes of [readFileSync(canonical('lost_write')), converted('lost_write')]) {
    assert.ok(JSON.parse((await opened(working, bytes)).report).explanation.length > 0);
  }
});

test('without the module, a trace opens with a warning', async () => {
  const old = await opened(missing, readFileSync(stored('0d518e1/administration_1.trace')));
  assert.match(old.warning, /old format.*no WebAssembly.*whitewater view/);
  const run = new Run(old.trace);
  assert.match(eventText(run, run.kinds.of('members')[0]), /n1 n2 n3, learners n4$/);
  assert.match((await opened(missing, converted('lost_write'))).warning, /isn’t explained/);
  const bytes = new Uint8Array(converted('lost_write'));
  const whole = await openRecording(missing, { bytes, report: '{"verdict":"safety"}' });
  assert.equal(whole.warning, undefined, 'it came with its report');
});

test('a damaged trace is refused with the place of the damage', async () => {
  const bytes = readFileSync(canonical('lost_write'));
  bytes[bytes.length - 200] ^= 1;
  await assert.rejects(opened(working, bytes), (problem) =>
    problem instanceof Damage && /chunk 1 of 1 is damaged: its checksum/.test(problem.message));
});

test('details that contradict the schema are refused', async () => {
  const { details, header } = await readTrace(new Uint8Array(converted('stranded_leader')));
  checkDetails(details, header);
  const unlisted = { schema: { details: [] } };
  assert.throws(() => checkDetails(details, unlisted), /of event \d+ is not what the schema says/);
  const [key] = header.schema.details.find(([, name]) => name === 'groups');
  details.value[details.key.indexOf(key)] = 200;
  assert.throws(() => checkDetails(details, header), Damage);
});
