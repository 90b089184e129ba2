// Checks each caption of Watch against a second, simpler reading of the trace.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { falseSentences, isTrueCenter, unusedPatterns } from './caption_facts.mjs';
import { engine } from './engine.mjs';
import { PlainRun } from './plain_run.mjs';
import { simulator } from './simulator.mjs';
import { canonical, reportOf, root } from './support.mjs';

const { readTrace, Run, captionsOf, centerAt, conflictOf, parseReport, Narrator } =
  await engine(['watch/words/captions', 'watch/words/center', 'watch/words/conflict', 'watch/words/narrator']);
const module = await simulator();
const library = join(root, 'scenarios/library');
const mostEvents = 3000; // the simple reading is slow

// Returns both readings of a trace, and the captions of its first events.
async function read(bytes) {
  const trace = await readTrace(new Uint8Array(bytes));
  const run = new Run(trace);
  return { run, plain: new PlainRun(trace), captions: captionsOf(run).filter(({ seq }) => seq <= mostEvents) };
}

// Runs the first seconds of a scenario with its own seed.
async function play(file, until = 4e6) {
  const scenario = readFileSync(file, 'utf8');
  const [, seed = '1'] = /^seed +(\d+)/m.exec(scenario) ?? [];
  return read(module.run({ scenario, seed, file, until }).trace);
}

// Returns what is false in each caption, and in the center of the ring at that time.
const refuted = ({ run, plain, captions }) => captions.flatMap((caption) => {
  const { time } = caption;
  const found = falseSentences(plain, caption).map((sentence) => `“${sentence}” in “${caption.text}”`);
  const seq = run.seqAt(time);
  const center = centerAt({ run, seq, time });
  if (center && !isTrueCenter(plain.at(seq), center)) found.push(`the center “${center.title}: ${center.note}”`);
  return found.map((words) => `at ${time / 1e6} s, event ${caption.seq}: ${words}`);
});

// Runs that plant a bug are only checked if the page offers them.
for (const folder of readdirSync(library).filter((name) => !/^(bugs|bug_variants)$|\./.test(name)))
  test(`the captions of ${folder}/ are true`, async () => {
    const found = [];
    for (const name of readdirSync(join(library, folder)).filter((file) => file.endsWith('.scenario'))) {
      const run = await play(join(library, folder, name));
      assert.ok(run.captions.length > 1, name);
      found.push(...refuted(run).map((words) => `${name} ${words}`));
    }
    assert.deepEqual(found, []);
  });

const libraft = canonical('libraft_lost_read');
const hashicorp = join(root, 'tools/page/ui/hashicorp_stale_read.trace');

test('the captions of other Rafts are true', async () => {
  for (const file of [libraft, hashicorp]) assert.deepEqual(refuted(await read(readFileSync(file))), []);
});

test('what would be true of a correct Raft on a good network is refuted', async () => {
  const { plain, captions } = await read(readFileSync(libraft));
  for (const [seq, said, plausible] of [
    [1480, 'n2 leads and sends heartbeats.', 'n2 still leads, because it reaches a majority.'],
    [1607, 'n2 hears of term 3 and steps down.', 'n2 steps down. It no longer reaches a majority.'],
    [1887, 'n2 treats the read of x as committed.', 'The read of x is committed.'],
  ]) {
    assert.equal(captions.find((caption) => caption.seq === seq).text, said);
    assert.equal(falseSentences(plain, { seq, text: plausible, detail: '' }).length, 1, plausible);
  }
});

test('Figure 8 shows its lesson, although a partition begins at the same time', async () => {
  const { captions } = await play(join(library, 'demos/figure_8.scenario'));
  const shownAt = (time) => new Narrator(captions).at(time, 0, 0).detail;
  assert.match(shownAt(1_350_000), /may count only copies from its own term/);
  assert.match(shownAt(1_910_000), /Only a commit makes an entry safe/);
});

test('no write is said to be lost if nobody wrote', async () => {
  const { run } = await read(readFileSync(libraft));
  const report = parseReport(reportOf(libraft), run);
  assert.equal(conflictOf(run, report).title, 'The entry of an answered read is lost.');
  assert.deepEqual(report.explanation.filter(({ title }) => /write/.test(title)), []);
});

test('these runs have used almost every kind of sentence', () => {
  assert.ok(unusedPatterns.size <= 12, [...unusedPatterns].join('\n'));
});

test('a client that waits after a refusal has had an answer', async () => {
  for (const [file, time] of [['scenarios/library/demos/split_brain', 433_000], ['tests/tools/page/scenarios/joint_and_snapshot', 154_000]]) {
    const run = await play(join(root, `${file}.scenario`));
    assert.deepEqual(refuted(run), []);
    const retry = run.captions.filter((caption) => caption.time <= time && /, so c1 asks/.test(caption.text)).at(-1);
    assert.match(retry.text, /^n\d doesn’t lead, so/);
    const old = { ...retry, text: retry.text.replace(/^(n\d) doesn’t lead/, 'No answer came from $1') };
    assert.equal(falseSentences(run.plain, old).length, 1);
  }
});

test('a caption with another server or another number is refuted', async () => {
  const { plain, captions } = await play(join(library, 'demos/the_leader_crashes.scenario'));
  const changed = captions.filter(({ text }) => /n\d/.test(text)).map((caption) =>
    ({ ...caption, text: caption.text.replace(/n(\d)/, (_, digit) => `n${(Number(digit) % 5) + 1}`) }));
  const won = captions.find(({ detail }) => /^It won 3/.test(detail));
  changed.push({ ...won, detail: 'It won 4 of 5 votes.' }, { ...won, detail: 'It is happy.' });
  assert.ok(changed.length > 10);
  assert.deepEqual(changed.filter((caption) => falseSentences(plain, caption).length === 0), []);
});

test('no caption presents the tricks of `elect` as faults', async () => {
  const { trace } = module.run({ scenario: 'nodes 3\nelect n1\nwait 1s\n', file: 'elect.scenario' });
  const { run, captions } = await read(trace);
  const tricks = captions.filter(({ seq }) => run.faults.tricks.has(seq));
  assert.deepEqual(tricks.map(({ text }) => text), ['The scenario chooses the next leader.']);
});
