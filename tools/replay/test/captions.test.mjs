// Checks each caption of Watch against a second, simpler reading of the trace.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { falseSentences, unusedPatterns } from './caption_facts.mjs';
import { engine } from './engine.mjs';
import { PlainRun } from './plain_run.mjs';
import { simulator } from './simulator.mjs';
import { root } from './support.mjs';

const { readTrace, Run, captionsOf } = await engine(['watch/words/captions']);
const module = await simulator();
const library = join(root, 'scenarios/library');
const mostEvents = 3000; // the simple reading is slow

// Runs the first seconds of a scenario with its own seed. Returns the captions of its first events.
async function play(file, until = 4e6) {
  const scenario = readFileSync(file, 'utf8');
  const [, seed = '1'] = /^seed +(\d+)/m.exec(scenario) ?? [];
  const trace = await readTrace(module.run({ scenario, seed, file, until }).trace);
  return { plain: new PlainRun(trace), captions: captionsOf(new Run(trace)).filter(({ seq }) => seq <= mostEvents) };
}

const refuted = ({ plain, captions }) => captions.flatMap((caption) => falseSentences(plain, caption)
  .map((sentence) => `at ${caption.time / 1e6} s, event ${caption.seq}: “${sentence}” in “${caption.text}”`));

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

test('these runs have used almost every kind of sentence', () => {
  assert.ok(unusedPatterns.size <= 12, [...unusedPatterns].join('\n'));
});

test('a client that waits after a refusal has had an answer', async () => {
  for (const [file, time] of [['scenarios/library/demos/split_brain', 433_000], ['tests/tools/replay/scenarios/joint_and_snapshot', 154_000]]) {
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
