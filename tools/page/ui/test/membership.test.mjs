// Tests of what the page says about configurations, transfers, leases, overload, sessions, and
// hidden logs.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { browser, open, out, pageAround, root, whitewater } from './support.mjs';

const { readTrace, Run, Configuration, captionsOf, centerAt, describeServer, electionsOf } =
  await engine(['engine/configurations', 'watch/spots', 'watch/words/captions',
    'watch/words/center', 'watch/words/cluster']);

// Runs a scenario of the library. `said` has one line for each caption.
async function play(name) {
  const trace = join(out, `membership.${basename(name)}.trace`);
  const scenario = join(root, 'scenarios/library', `${name}.scenario`);
  execFileSync(whitewater, ['run', scenario, '--trace', trace], { stdio: 'pipe' });
  const bytes = new Uint8Array(readFileSync(trace));
  const run = new Run(await readTrace(bytes));
  const said = captionsOf(run).map(({ text, detail }) => `${text} ${detail}`).join('\n');
  return { bytes, run, said };
}

// Returns the center when the first write has reached all running servers.
function centerOfWrite(run) {
  const time = run.trace.events.time[run.kinds.of('proposed')[0]] + 40_000;
  return centerAt({ run, time, seq: run.seqAt(time) });
}

const joint = await play('membership/a_joint_change_needs_the_new_majority');

test('a joint configuration needs both majorities', () => {
  const configuration = new Configuration({ oldVoters: [1, 2, 3], voters: [1, 4, 5], learners: [6] }, 0, []);
  assert.ok(configuration.isQuorum([1, 2, 4]));
  assert.ok(!configuration.isQuorum([1, 2, 3, 6, 7]));
  assert.ok(!configuration.isQuorum([1, 4, 5, 6, 7]));
  assert.equal(centerOfWrite(joint.run).note, 'on 3 of 3 old and 1 of 3 new voters');
  assert.match(joint.said, /One of three new voters isn’t a majority, so it can’t safely commit x = 1/);
});

test('the phases of a change have captions and labels', () => {
  const { run, said } = joint;
  assert.match(said, /starts to change.*joint configuration is.*ends the joint.*voters are n4/s);
  const labels = [...run.kinds.of('members')].map((seq) =>
    [1, 4].map((node) => run.configurations.membership(node, seq)));
  assert.deepEqual(labels, [['', 'learner'], ['leaving', 'joining'], ['not a member', '']]);
});

test('learners don’t count', async () => {
  const { run, said } = await play('membership/learners_do_not_count');
  assert.equal(centerOfWrite(run).note, 'on 1 of 3 voters’ disks, 2 needed');
  assert.match(said, /Only one of three voters still runs, which is too few to commit safely/);
  assert.doesNotMatch(said, /of (5|five)/);
});

test('a leader that retires hasn’t lost its majority', async () => {
  const { said } = await play('membership/a_leader_removes_itself');
  assert.match(said, /n1 removes itself.*no longer a voter.*n1 told it to take over/s);
  assert.doesNotMatch(said.split('removes itself')[1], /no longer reaches|heard from a leader/);
});

test('a transfer lasts until the leader steps down or gives up', async () => {
  for (const [name, to, end] of [['a_transfer_needs_no_timeout', 2, /n1 steps down for n2/],
    ['a_failed_transfer_ends_in_time', 3, /n1 gives up the transfer/]]) {
    const { run, said } = await play(`transfer/${name}`);
    assert.equal(run.leadership.transfer(1, run.kinds.of('transferring')[0]).to, to);
    assert.equal(run.leadership.transfer(1, run.last), undefined);
    assert.match(said, end);
  }
});

test('a lease ends by itself', async () => {
  const { run, said } = await play('reads/a_lease_read_needs_no_message');
  assert.match(said, /n1 answers a read without asking the others/);
  assert.match(describeServer(run, 1, run.kinds.of('read_served')[0]), /has a lease/);
  assert.doesNotMatch(describeServer(run, 1, electionsOf(run)[1]), /lease/);
});

test('an overloaded leader says why it refuses', async () => {
  assert.match((await play('replication/an_overloaded_leader_says_so')).said, /n1 is overloaded/);
});

test('an entry that opens a session is neither a write nor a retry', async () => {
  const { run, said } = await play('clients/an_expired_session_executes_nothing');
  assert.equal(run.entry(1, 2, run.last).kind, 'session');
  assert.match(said, /session is open.* = a is committed.*c1’s session has expired/s);
  assert.doesNotMatch(said, /gets .* again/);
});

test('Investigate counts in the configuration of the server', async (t) => {
  const chromium = await browser();
  t.after(() => chromium.close());
  const file = pageAround(joint.bytes, 'membership');
  const election = electionsOf(joint.run)[1];
  const lastWrite = [...joint.run.kinds.of('result')].filter((seq) => joint.run.label(seq) !== 'refused').at(-2);
  for (const [hash, words] of [
    [`e=${election}&tab=event`, /Votes: . of 3 old and . of 3 new, a majority is 2 old and 2 new/],
    [`e=${election}&tab=node`, /Configuration, joint.*n1 n2 n3 -> n4 n5 n6/],
    [`e=${lastWrite}&tab=event`, /not a voter.* of 3 voters had it/],
  ]) {
    const { page, problems, close } = await open(chromium, file, { hash });
    assert.match((await page.locator('[role=tabpanel]').allTextContents()).join(), words);
    assert.deepEqual(problems.errors, []);
    await close();
  }
});

// Runs a scenario with the adapter in a file of C. `wordsFor` gives further options for that adapter.
async function runWithAdapter(source, text, wordsFor = () => []) {
  const [adapter, scenario, trace] = ['so', 'scenario', 'trace'].map((end) => join(out, `${basename(source)}.${end}`));
  execFileSync('cc', ['-shared', '-fPIC', '-Iraft/guest', '-o', adapter, source], { cwd: root });
  writeFileSync(scenario, text);
  execFileSync(whitewater, ['run', scenario, '--raft', adapter, ...wordsFor(adapter), '--trace', trace], { stdio: 'pipe' });
  return new Run(await readTrace(new Uint8Array(readFileSync(trace))));
}

test('the page claims nothing about a hidden log', async () => {
  const run = await runWithAdapter('tests/tools/whitewater/failure/hidden.c',
    'nodes 2\nliveness off\nc1 put x a via n1 -> ok\ndo tidy on n1\ncrash n2\nrestart n2\nwait 1s\n');
  const said = captionsOf(run).map(({ text, detail }) => `${text} ${detail}`).join('\n');
  assert.match(said, /asks for “do tidy on n1.*n2 restarts\./s);
  assert.doesNotMatch(said, /disk has|keeps the members|It won/);
  const segment = run.kinds.of('send').find((seq) => run.label(seq) === 'other');
  assert.equal(run.messages.shape(segment).sort, 'heartbeat');
});

// n1 never committed y, and the lost servers used its index and n1's next term for z.
test('a forced cluster has its own entries, state, and members', async () => {
  const run = await runWithAdapter('tests/raft/guest/forced/raft.c', [
    'nodes 3', 'clients 2', 'requires nothing', 'option keeps snapshot', 'elect n1',
    'c1 put x 1 -> ok', 'wait 100ms', 'isolate n1', 'c2 put y kept via n1', 'elect n2',
    ...Array(3).fill('c1 append z a via n2 -> ok'), 'force cluster from n1', 'c1 put w new -> ok'].join('\n'));
  const values = (node) => [...'wxyz'].map((key) => run.stores.at(node, run.last).get(key));
  assert.deepEqual(values(1), ['new', '1', 'kept', undefined]);
  assert.deepEqual(values(2), [undefined, '1', undefined, 'aaa']);
  assert.deepEqual([1, run.last].map((seq) => run.configurations.of(1, seq).voters), [[1, 2, 3], [1]]);
});

test('each server has the version of its last start', async () => {
  const run = await runWithAdapter('tests/raft/guest/forced/raft.c',
    'nodes 3\nelect n1\nupgrade n2\nc1 put x 1 -> ok\n', (adapter) => ['--upgrade-from', adapter]);
  const upgrade = run.kinds.of('boot').at(-1);
  assert.deepEqual([upgrade - 1, upgrade].map((seq) => run.version(2, seq)), ['old version', 'new version']);
  assert.deepEqual([1, 2].map((node) => run.versionsBetween(node, 1, run.last)), ['old', 'old, new']);
  assert.equal(run.versionsBetween(2, upgrade, run.last), 'new');
});
