// Gestures edit a scenario: the past stays, undo restores the old run, and the saved file repeats it.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { simulator as loadSimulator } from './simulator.mjs';
import { scaled } from './scale.mjs';
import { draws, out, root, whitewater } from './support.mjs';

const live = await engine(['live/script', 'live/gesture', 'live/session', 'watch/words/answer']);
const module = await loadSimulator();
const simulator = { run: async (request) => module.run(request) };

const timings = `network    latency 12ms..22ms
raft       election 240ms..480ms heartbeat 80ms
disk       sync 4ms..12ms
`;
const idle = `clients    2\n${timings}\nwait       1s\n`;

// Scenarios with steps that gestures interrupt in different ways.
const scripts = {
  idle,
  'waits': `# Two writes and a partition.
clients    2
${timings}
await      leader as old              within 5s
c1         put city Pune              -> ok   # acknowledged
partition  old | rest                 # the old leader is alone
wait       600ms
c2         put river Mula             -> ok or timeout
heal
await      converged                  within 10s
`,
  'checks': `clients    2
${timings}
always     leaders <= 2
await      leader                     within 5s
let        first = leader
always     leaders = 1                for 200ms
c1         put x "a  b # c"
at         1.200s
crash      first
await      leader among all except first  within 5s
restart    first
c2         get x                      -> "a  b # c"
`,
  'chaos': `clients    2
${timings}
load       c1 c2 put 50% get 50% on 3 keys every 20ms..60ms for 2s
chaos      for 2s
    crash      1 nodes    every 300ms..900ms   for 100ms..300ms
    partition  minority   every 300ms..900ms   for 100ms..300ms
wait       1s
crash      n1 n2 n3 after sync #2
wait       500ms
`,
};

async function begin(scenario, seed = '1', rest = {}) {
  const session = new live.Session(
    simulator, { name: 'Test', file: 'test.scenario', scenario, seed, ...rest });
  await session.begin();
  return session;
}

// Describes each event by `time`, except the steps. Events are named by their position, because
// each new step shifts their numbers.
function past(run, time) {
  const { events, texts } = run.trace;
  const names = [0];
  const lines = [];
  const step = run.names.kind('step');
  for (let seq = 1; seq <= run.last && events.time[seq] <= time; ++seq) {
    const isStep = events.kind[seq] === step;
    names[seq] = isStep ? `step of ${events.time[seq]}` : lines.length + 1;
    if (isStep) continue;
    const numbers = ['time', 'kind', 'label', 'node', 'peer', 'term', 'a', 'b', 'op']
      .map((column) => events[column][seq]);
    const text = Buffer.from(texts.get(seq) ?? []).toString('latin1');
    lines.push([...numbers, names[events.cause[seq]], names[events.msg[seq]], text].join(' '));
  }
  return lines;
}

// Draws random numbers below `count` and random elements.
function chance(seed) {
  const numbers = draws(seed);
  const below = (count) => numbers.next().value % count;
  return { below, one: (list) => list[below(list.length)] };
}

const words = ['x', 'city', 'deep blue', '"', 'a\\b', 'tab\t', '# no comment', '->', 'Pune', 'é', ''];

// Returns a step that the page would offer at this moment.
function offered(run, time, { below, one }) {
  const seq = run.seqAt(time);
  const [node, other] = [one(run.servers), one(run.servers)];
  switch (below(4)) {
    case 0:
      return live.operationStep(65 + below(2), {
        verb: one(['put', 'get', 'cas', 'append', 'delete']), key: one(words), value: one(words),
        expected: one(words), via: below(4) === 0 ? node : undefined,
      });
    case 1: {
      const cut = 1 + below(run.servers.length - 1);
      return live.partitionStep([run.servers.slice(0, cut), run.servers.slice(cut)]);
    }
    case 2:
      if (node !== other) return one(live.linkGestures(run, node, other, seq)).step;
      return live.healGesture.step;
    default:
      return one(live.serverGestures(run, node, seq)).step;
  }
}

// Makes one random change, and checks what must hold after it. Returns the moment to show next.
async function gesture(session, time, random) {
  const { run, text, end } = session;
  const steps = live.Script.from(text).steps;
  const choice = random.below(10);
  let outcome;
  if (choice < 7) {
    const step = offered(run, time, random);
    outcome = await session.act(step, time);
    assert.equal(outcome.problem, undefined, `${step} at ${time} in\n${text}`);
    assert.equal(outcome.time, session.end);
    assert.ok(outcome.time >= time);
    const before = outcome.time - 1; // the step comes after all events that were visible
    assert.deepEqual(past(session.run, before), past(run, before), `the past of ${step} at ${time}`);
  } else {
    outcome = await session.remove(random.one(steps).line);
  }
  if (outcome.problem !== undefined || random.below(5) > 0) return outcome.time ?? time;
  await session.undo();
  assert.equal(session.run, run);
  assert.equal(session.text, text);
  assert.equal(session.end, end);
  return time;
}

// Runs a file as a user would.
function commandLine(text, name) {
  const file = join(out, `${name}.scenario`);
  writeFileSync(file, text);
  const { status, stdout, stderr } = spawnSync(
    whitewater, ['run', file, '--json'], { encoding: 'utf8' });
  assert.notEqual(status, 2, `${stderr}\n${text}`);
  return JSON.parse(stdout.split('\n')[0]);
}

test('the command line repeats what random sequences of gestures saved', async () => {
  for (let seed = 1; seed <= scaled(100); ++seed) {
    const random = chance(seed);
    const session = await begin(random.one(Object.values(scripts)), String(seed));
    let time = 0;
    for (let count = 3 + random.below(8); count > 0; --count) {
      if (random.below(4) === 0) time = random.below(Math.floor(session.end) + 1);
      else time = session.end + random.below(600_000) + random.below(2) / 2;
      await session.show(time);
      time = await gesture(session, time, random);
      await session.show(time);
    }
    const saved = await session.save();
    const result = commandLine(saved.script.text, `gestures.${seed}`);
    assert.equal(result.fingerprint, saved.fingerprint, saved.script.text);
    assert.notEqual(result.verdict, 'expectation', `${result.findings[0]?.sentence}\n${saved.script.text}`);
  }
});

test('a gesture removes what waits and what comes later, and keeps comments', async () => {
  const session = await begin(scripts.waits);
  const { run } = session;
  const waiting = live.startedSteps(run)[3]; // wait 600ms
  const time = run.trace.events.time[waiting] + 100_000.5;
  await session.show(time);
  const { removed, leftOut } = await session.act('crash n2', time);
  assert.equal(removed, 2, 'a write and a heal');
  assert.deepEqual(leftOut, []);
  const [head, steps] = session.text.split('\n\n');
  assert.match(head, /^# Two writes and a partition.\nclients {4}2\n/);
  assert.match(steps, new RegExp([
    '^await      leader as old              within 5s',
    'c1         put city Pune              -> ok   # acknowledged',
    'partition  old \\| rest                 # the old leader is alone',
    'at         \\d\\.\\d+s',
    'crash      n2\n$'].join('\n')));
});

test('an operation in flight keeps running, but nothing waits for it', async () => {
  const session = await begin(scripts.waits);
  const { run } = session;
  const time = run.trace.events.time[live.startedSteps(run)[1]];
  await session.act('pause n1', time);
  assert.match(session.text, /^c1 {9}put city Pune +# acknowledged$/m);
  assert.deepEqual(past(session.run, time), past(run, time));
});

test('gestures that follow each other at once all count, in their order', async () => {
  const session = await begin(idle);
  await session.show(900_000);
  const steps = ['crash n2', 'crash n3', 'restart n2', 'c1 put x 1', 'restart n3'];
  const outcomes = await Promise.all(steps.map((step) => session.act(step, 900_000)));
  assert.deepEqual(outcomes.map(({ problem }) => problem), steps.map(() => undefined));
  assert.deepEqual(live.Script.from(session.text).steps.map(({ code }) => code.replace(/ +/g, ' '))
    .filter((code) => !code.startsWith('at ')), steps);
  await Promise.all(steps.map(() => session.undo()));
  assert.equal(session.canUndo, false);
});

test('a step that cannot run is refused or left out', async () => {
  const session = await begin(idle);
  await session.show(500_000);
  const refused = await session.act('restart n1', 500_000);
  assert.match(refused.problem, /n1 is not down/);
  assert.equal(session.canUndo, false);
  const { time } = await session.act('crash n1', 500_000);
  await session.show(time + 300_000);
  await session.act('restart n1', time + 300_000);
  const crash = live.Script.from(session.text).steps.find(({ code }) => /^crash/.test(code));
  const { leftOut } = await session.remove(crash.line);
  assert.deepEqual(leftOut, ['restart n1']);
  assert.doesNotMatch(session.text, /crash|restart/);
});

test('a text with mistakes changes nothing', async () => {
  const session = await begin(idle);
  const { run } = session;
  const { problem, problems } = await session.edit('clients 2\n\nwait 1s\ncrsh n2\n');
  assert.match(problem, /crsh/);
  assert.deepEqual(problems.map(({ line, column }) => [line, column]), [[4, 1]]);
  assert.equal(session.run, run);
  await session.edit('nodes 3\n\nwait 1s\ncrash n2\n');
  assert.deepEqual(session.run.servers, [1, 2, 3]);
  assert.match(session.text, /^seed 1$/m);
});

test('a recorded run can be edited if the simulator repeats it', async () => {
  const file = join(root, 'scenarios/library/election/a_crashed_leader_is_replaced.scenario');
  const recorded = join(out, 'session.trace');
  spawnSync(whitewater, ['run', file, '--trace', recorded, '--quiet']);
  const trace = new Uint8Array(readFileSync(recorded));
  const { header } = await live.readTrace(trace);
  const start = { trace, file: 'recorded.scenario' };
  const session = await begin(header.scenario, String(header.seed), start);
  const { run } = session;
  const lines = session.text.replace(/^ideally +/gm, '').split('\n');
  for (const seq of live.startedSteps(run))
    assert.equal(lines[session.lineInText(run.trace.events.a[seq]) - 1].replace(/ +/g, ' '), run.text(seq));
  const { problem } = await session.act('crash n1', 100_000);
  assert.equal(problem, undefined);
  assert.deepEqual(past(session.run, 99_999), past(run, 99_999));

  const other = await begin(header.scenario.replace('nodes      3', 'nodes      4'), '1', start);
  const refusal = await other.act('crash n1', 100_000);
  assert.match(refusal.problem, /^Another version/);
  assert.equal(other.readOnlyReason, refusal.problem);
});

test('a recorded run can be edited if only its fingerprint differs', async () => {
  const { trace } = await simulator.run({ scenario: idle, file: 'x.scenario' });
  const run = new live.Run(await live.readTrace(trace));
  run.trace.header.fingerprint = '0x1234';
  const { problem } = await (await begin(idle, '1', { run })).act('crash n1', 100_000);
  assert.equal(problem, undefined);
  const refusal = await (await begin(idle, '2', { run })).act('crash n1', 100_000);
  assert.match(refusal.problem, /doesn’t repeat it/);
});

test('a prepared gesture has the same effect, and an outdated preparation has none', async () => {
  const [plain, prepared] = [await begin(idle), await begin(idle)];
  for (const session of [plain, prepared]) await session.show(900_000);
  prepared.prepare('crash n1', 900_000);
  for (const session of [plain, prepared]) assert.equal((await session.act('crash n1', 900_000)).problem, undefined);
  assert.equal(prepared.text, plain.text);
  assert.deepEqual(past(prepared.run, 2_000_000), past(plain.run, 2_000_000));
  prepared.prepare('restart n1', 950_000);
  await prepared.undo();
  assert.match((await prepared.act('restart n1', 950_000)).problem, /not down/);
  assert.doesNotMatch(prepared.text, /restart/);
});

// Returns what Watch says about the run at this time.
async function answerAt(session, time) {
  await session.show(time);
  const { run, report } = await session.judge();
  return { words: live.answerOf(run, report, run.seqAt(time)), verdict: report.verdict };
}

test('a run that is judged in the middle of a step has no failed step', async () => {
  for (const steps of [
    'elect n1\nwait 1s', 'elect n1', 'repeat 2 times\n  elect n1\n  elect n2',
    'repeat 3 times\n  wait 100ms\nwait 1s',
  ]) {
    const session = await begin(`nodes 3\nnetwork latency 16ms..20ms\n${steps}\n`);
    for (const time of [0, 30_000, 200_000, 500_000]) {
      const { words, verdict } = await answerAt(session, time);
      assert.doesNotMatch(words, /failed/, `${steps}, at ${time}`);
      assert.equal(verdict, 'passed');
    }
  }
});

test('Watch says that a step has failed only once it has', async () => {
  const session = await begin('nodes 3\nnever leaders = 1\nelect n1\nwait 1s\n');
  assert.doesNotMatch((await answerAt(session, 0)).words, /failed/);
  assert.match((await answerAt(session, 500_000)).words, /^A step failed/);
});
