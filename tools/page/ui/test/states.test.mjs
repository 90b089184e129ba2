// Tests of what the page knows about links, crashed servers, and log entries, without a browser.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { canonical, converted, out, whitewater } from './support.mjs';

const {
  readTrace, Run, Landmarks, eventText,
} = await engine();

const traceOf = (file) => readTrace(new Uint8Array(readFileSync(file)));
const recorded = async (name) => new Run(await readTrace(new Uint8Array(converted(name))));

// Returns the run of a scenario.
async function runOf(name, scenario) {
  const [file, trace] = ['scenario', 'trace'].map((ending) => join(out, `${name}.${ending}`));
  writeFileSync(file, scenario);
  const { status, stderr } = spawnSync(whitewater, ['run', file, '--trace', trace, '--quiet'], { encoding: 'utf8' });
  assert.notEqual(status, 2, stderr);
  return new Run(await traceOf(trace));
}

test('a stopped server has only the entries that its disk kept', async () => {
  const run = await recorded('lost_write');
  const [crash] = run.kinds.of('crash');
  const node = run.trace.events.node[crash];
  const before = run.server(node, crash - 1);
  assert.deepEqual([before.last, before.durable], [2, 1]);
  assert.equal(run.entry(node, 2, crash - 1).term, 1);
  const after = run.server(node, crash);
  assert.deepEqual([after.isUp, after.last, after.durable, after.committed], [false, 1, 1, 1]);
  assert.equal(run.entry(node, 2, crash), undefined);
  assert.equal(run.entry(node, 1, crash).term, 1);
});

test('the next loss is one that lost something', async () => {
  const run = await runOf('losses', `nodes 3
clients 1
disk sync 20ms
await leader within 5s
let victim = follower
crash victim keeping after write #1
c1 put x 1
wait 100ms
restart victim
crash victim losing after write #1
wait 1s
`);
  const { a, b } = run.trace.events;
  const all = [...run.kinds.of('disk_lost')];
  const real = all.filter((seq) => b[seq] < a[seq]);
  assert.ok(real.length > 0 && real.length < all.length, `${real.length} of ${all.length}`);
  assert.deepEqual(new Landmarks(run).lists.loss, real);
});

test('links are open, slow, lossy, or cut, and each direction has its own state', async () => {
  const run = await runOf('links', `nodes 5
await leader within 5s
slow n1 -> n2 by 50ms
slow n1 <-> n3 by 50ms
drop any from n1 to n4 20%
cut n1 -> n5
isolate n2
wait 10ms
heal
wait 10ms
`);
  const steps = [...run.kinds.of('step')];
  const links = [[1, 2], [2, 1], [1, 3], [3, 1], [1, 4], [4, 1], [1, 5], [5, 1], [4, 5]];
  const states = (seq) => Object.fromEntries(links.map(([from, to]) =>
    [`${from}${to}`, run.links.at(from, to, seq).state]));
  const healed = steps.find((seq) => run.text(seq) === 'heal');
  const during = steps.find((seq) => run.text(seq) === 'wait 10ms');
  assert.deepEqual(states(during), {
    12: 'cut', 21: 'cut', 13: 'slow', 31: 'slow', 14: 'lossy', 41: 'open', 15: 'cut', 51: 'open', 45: 'open',
  });
  const isolated = steps.find((seq) => run.text(seq) === 'isolate n2');
  assert.deepEqual([states(isolated)[12], states(isolated)[21]], ['slow', 'open'], 'before the isolation');
  assert.ok(Object.values(states(healed + 20)).every((state) => state === 'open'));
});

// A loop over all indices would never end.
test('a forged trace may name any index', { timeout: 60_000 }, async () => {
  const trace = await traceOf(canonical('stale_read'));
  const forged = 2 ** 47;
  const fields = new Run(trace).names.fields;
  const indices = ['last', 'durable', 'committed', 'applied'].map((name) => fields.indexOf(name));
  const { events, facts } = trace;
  for (let i = 0; i < facts.count; ++i)
    if (indices.includes(facts.slot[i] & 255) && facts.after[i] > 1) facts.after[i] = forged;
  const run = new Run(trace);
  for (const seq of run.kinds.of('commit', 'append', 'apply', 'truncate', 'proposed', 'result')) events.a[seq] = forged;
  const made = new Run(trace);
  const landmarks = new Landmarks(made);
  assert.deepEqual(landmarks.lists.commit, [made.kinds.of('commit')[0]]);
  assert.equal(landmarks.firstCommit(forged, 1), landmarks.lists.commit[0]);
  for (let seq = 1; seq <= made.last; seq += 7) {
    eventText(made, seq);
    for (const node of made.servers) made.entry(node, made.server(node, seq).last, seq);
  }
});

test('a snapshot brings the entries and the values that its receiver never had', async () => {
  const run = await runOf('snapshot', `nodes 3
raft snapshot-every 2 keep 0
crash n3
c1 put x 1 -> ok
c1 append x 2 -> ok
restart n3
await converged within 5s
wait 50ms
crash n3 for 10ms
wait 1s
`);
  const [received, read] = run.kinds.of('restored');
  const [loaded] = run.kinds.of('snapshot_loaded');
  assert.deepEqual([loaded - 1, loaded].map((seq) => run.server(3, seq).snapshot), [0, 2]);
  for (const seq of [received, run.kinds.of('crash')[1], read])
    assert.equal(run.operations.of(run.entry(3, 2, seq).op).verb, 'put');
  assert.deepEqual([loaded - 1, received, read, run.last].map((seq) => run.stores.at(3, seq).get('x')),
    [undefined, '1', '1', '12']);
});
