// Tests of “Time out now” in a server's menu.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { simulator } from './simulator.mjs';
import { out, whitewater } from './support.mjs';

const { Run, Session, readTrace, serverGestures } = await engine(['live/session', 'live/gesture']);
const module = await simulator();
const now = 4_000_000;
const paper = 'raft pre-vote off check-quorum off';

// Returns a session in which n1 was elected before `step`.
async function sessionWith({ setup = paper, step = '' }) {
  const scenario = `nodes 3\n${setup}\nelect n1\nawait converged within 2s\n${step}\n`;
  const session = new Session({ run: async (request) => module.run(request) },
    { name: 'timeout', file: 'timeout.scenario', scenario, seed: '1' });
  await session.begin();
  await session.show(now);
  return session;
}

const timeoutOf = ({ run }, node) =>
  serverGestures(run, node, run.seqAt(now)).find(({ id }) => id === 'timeout');
const rolesAroundStep = (run) => [now - 1, now + 1].map((time) => run.role(2, run.seqAt(time)));

const cases = {
  'the paper’s Raft': {},
  'pre-votes': { setup: '', role: 'pre_candidate' },
  'a fast clock': { step: 'clock n2 drift 50%' },
  'its own long timeout': { setup: `${paper} election 150ms..300ms own-election n2 2s..3s` },
};

for (const [name, { role = 'candidate', ...lines }] of Object.entries(cases))
  test(`with ${name}, a follower times out at once, also in the saved scenario`, async () => {
    const session = await sessionWith(lines);
    await session.act(timeoutOf(session, 2).step, now);
    assert.deepEqual(rolesAroundStep(session.run), ['follower', role]);

    await session.show(now + 500_000);
    const scenario = join(out, 'timeout.scenario');
    const trace = join(out, 'timeout.trace');
    writeFileSync(scenario, (await session.save()).script.text);
    execFileSync(whitewater, ['run', scenario, '--fail-idle', '--trace', trace]);
    const repeated = new Run(await readTrace(new Uint8Array(readFileSync(trace))));
    assert.deepEqual(rolesAroundStep(repeated), ['follower', role]);
  });

test('only a server whose election timer runs can time out', async () => {
  for (const step of ['crash n2', 'pause n2', 'clock n2 freezes', 'add n2 as learner']) {
    const session = await sessionWith({ step });
    assert.deepEqual([1, 2, 3].filter((node) => timeoutOf(session, node)), [3], step);
  }
});
