// Tests of the simulator's module: it must give the same runs as the program.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { simulator } from './simulator.mjs';

const root = new URL('../../../../', import.meta.url);
const read = (name) => readFileSync(new URL(name, root), 'utf8');
const rebuild = 'if the simulator has changed, rebuild the module with tools/page/engine/build';
const module = await simulator();
const { readTrace } = await engine();

test('the module has the golden fingerprints', () => {
  const golden = read('tests/golden.txt').trim().split('\n');
  assert.ok(golden.length > 100);
  for (const line of golden) {
    const [file, seed, fingerprint] = line.split(' ');
    const answer = module.run({ scenario: read(`scenarios/library/${file}`), file, seed });
    assert.deepEqual(answer.problems, [], file);
    assert.equal(answer.fingerprint, fingerprint, `${file} with seed ${seed}: ${rebuild}`);
  }
});

test('a mistake has its line, its column, and a hint', () => {
  const { problems, trace } = module.run({ scenario: 'nodes 3\ncrahs n1\n', file: 'x.scenario' });
  assert.equal(trace.length, 0);
  assert.equal(problems.length, 1);
  const [{ line, column, message, hint }] = problems;
  assert.deepEqual([line, column], [2, 1]);
  assert.match(message, /crahs/);
  assert.match(hint, /crahs n1\n *\^/);
});

test('a run until a time contains the events up to then', async () => {
  const scenario = 'nodes 3\nclients 1\nawait leader within 2s\nc1 put x 1\nat 9s\ncrash n1\n';
  const timesUntil = async (until) => {
    const { trace, report } = module.run({ scenario, file: 'x.scenario', until });
    assert.equal(JSON.parse(report).verdict, 'passed');
    return [...(await readTrace(trace)).events.time];
  };
  const long = await timesUntil(10_000_000);
  const short = await timesUntil(2_000_000);
  assert.ok(short.length > 100);
  assert.deepEqual(short, long.filter((time) => time <= 2_000_000));
});

test('a planted bug is found and explained', () => {
  const file = 'bugs/vote_before_persist.scenario';
  const scenario = read(`scenarios/library/${file}`);
  const { report } = module.run({ scenario, file, seed: '8', explain: true });
  const { verdict, findings, explanation } = JSON.parse(report);
  assert.equal(verdict, 'safety');
  assert.equal(findings[0].name, 'persisted_before_sent');
  assert.ok(explanation.length > 0);
});

test('the module works after a run that failed', () => {
  const request = { scenario: 'nodes 3\nawait leader within 2s\n', file: 'x.scenario' };
  const { fingerprint } = module.run(request);
  assert.throws(() => module.run({ ...request, seed: 'none' }));
  assert.equal(module.run(request).fingerprint, fingerprint);
});
