// Tests of the start page's contents: what the texts about runs and bugs say must happen.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { bugFrom } from '../library.mjs';
import { engine } from './engine.mjs';
import { out, reportOf, root, whitewater } from './support.mjs';

const {
  bugs, bugNamed, listed, healthy, sandbox, busy, runs, readTrace, Run, parseReport, conflictOf,
} = await engine(['start/bugs', 'start/runs', 'watch/words/conflict']);

const folder = join(out, 'content');
mkdirSync(folder, { recursive: true });

// Runs a scenario with a run's seed. Returns its report as JSON and, if wanted, its trace.
function simulate({ file, seed }, scenario, trace) {
  const path = join(folder, file);
  writeFileSync(path, scenario);
  const words = ['run', path, '--json', '--seed', seed, ...(trace ? ['--trace', trace] : [])];
  const { stderr, stdout } = spawnSync(whitewater, words, { encoding: 'utf8' });
  assert.match(stdout, /^\{/, `${file}: ${stderr}`);
  return JSON.parse(stdout);
}

const without = (scenario, ...settings) =>
  scenario.split('\n').filter((line) => !settings.includes(line.split(/\s/, 1)[0])).join('\n');

const isViolation = ({ verdict }, scenario) => /^must +violate +liveness/m.test(scenario)
  ? verdict === 'liveness' : verdict === 'safety' || verdict === 'not linearizable';

test('there are twelve runs, and each has its own address', () => {
  assert.equal(runs.length, 12);
  const all = new Set([healthy, sandbox, busy, ...runs, ...bugs.map(({ run }) => run)]);
  assert.equal(new Set([...all].map(({ id }) => id)).size, all.size);
});

test('runs without a bug pass', () => {
  for (const run of [healthy, sandbox, busy, ...runs].filter(({ bug }) => bug === undefined)) {
    const { findings, verdict } = simulate(run, run.scenario);
    assert.equal(verdict, 'passed', `${run.id}: ${findings[0]?.sentence}`);
  }
});

// What the text of each run says must be true when its picture is taken.
const claims = {
  first_election: (servers) => leadersIn(servers) === 0 && candidatesIn(servers) === 1,
  the_leader_crashes: (servers) => candidatesIn(servers) === 1 && !servers[0].isUp,
  split_brain: (servers) => leadersIn(servers) === 2,
  figure_8: (servers, run, seq) => {
    const holders = servers.filter(({ node }) => run.entry(node, 2, seq)?.term === 1);
    return holders.length === 3 && servers.every(({ committed }) => committed < 2);
  },
  power_failure: (servers) => servers.every(({ isUp }) => !isUp),
  lost_reply: (servers, run, seq) => run.kinds.of('drop').some((drop) =>
    drop <= seq && run.operations.of(run.trace.events.op[drop])?.verb === 'append'),
  catching_up: (servers) => servers[0].last - servers.at(-1).last === 20,
  new_members: (_, run, seq) => run.configurations.current(seq).isJoint,
  snapshot: (_, run, seq) => run.messages.inFlight(seq).some((send) => run.label(send) === 'install_snapshot'),
  one_way_link: (servers) => leadersIn(servers) === 1 && candidatesIn(servers) === 1,
};
const leadersIn = (servers) => servers.filter(({ role }) => role === 'leader').length;
const candidatesIn = (servers) =>
  servers.filter(({ isUp, role }) => isUp && role.endsWith('candidate')).length;

test('the pictures show what the texts say', async () => {
  for (const start of runs.filter(({ bug }) => bug === undefined)) {
    const path = join(folder, `${start.id}.trace`);
    simulate(start, start.scenario, path);
    const run = new Run(await readTrace(new Uint8Array(readFileSync(path))));
    const seq = run.seqAt(start.picture.time);
    const servers = run.servers.map((node) => run.server(node, seq));
    assert.ok(claims[start.id](servers, run, seq), start.id);
  }
});

// The finding that shows each harm. The run of any other harm has a step that fails because of it.
const harms = {
  'lost write': /^durability/, 'lost entry': /^leader_completeness/, 'stale read': /^linearizability/,
  'two leaders': /two_leaders/, 'two votes in one term': /two_votes/, 'forgotten vote': /vote.erased/,
  'leader without a majority': /recount.votes/, 'commit without a majority': /recount.ack/,
  'two majorities': /disjoint/, 'overlapping changes': /^one_change/, 'lost member': /^members_as/,
  'wrong members': /^latest_configuration|^snapshot_members/, 'logs differ': /^log_matching/,
  'servers disagree': /different_states/, 'different data': /applied_other_entry/,
  'wrong snapshot': /safety.snapshot/, 'uncommitted data': /applied_uncommitted/,
  'executed twice': /^exactly_once/, 'applied twice': /^exactly_once/,
  'removed entries': /^removes_only|removed_own/, 'lost entries': /^removes_only|recovered.entries/,
  'miscounted copies': /^match_is/, 'forgotten copies': /^monotonic_match/,
  'forgotten commits': /^monotonic_commit/, 'term goes back': /^monotonic_term/,
  'wrong acknowledgement': /sent.other_entries/, 'false promise': /sent.acknowledgement/,
  'outdated read index': /stale_index/, 'lease of a replaced leader': /^exclusive_lease/,
  'raised term': /^pre_vote_first/,
};

test('each bug fails as the museum says, and the same run passes without it', () => {
  for (const { consequence, name, run } of bugs) {
    const { findings } = simulate(run, run.scenario);
    const harm = harms[consequence] ?? /^(await|outcome)\.step/;
    assert.ok(findings.some(({ id }) => harm.test(id)), `${name} shows no ${consequence}`);
    assert.ok(isViolation(findings[0] ?? {}, run.scenario),
      `${name}: ${findings[0]?.sentence ?? 'passed'}`);
    const fixed = simulate(run, without(run.scenario, 'mutation', 'must'));
    assert.equal(fixed.verdict, 'passed', `${name}: ${fixed.findings[0]?.sentence}`);
  }
});

test('the picture of a bug shows the moment at which it fails', async () => {
  for (const { name, run } of bugs) {
    const path = join(folder, `${name}.trace`);
    simulate(run, run.scenario, path);
    const trace = new Run(await readTrace(new Uint8Array(readFileSync(path))));
    const conflict = conflictOf(trace, parseReport(reportOf(path), trace));
    assert.ok(conflict, name);
    const late = run.picture.time - conflict.time;
    assert.ok(late >= 0 && late <= 1_000, `${name}: fails at ${conflict.time} µs`);
  }
});

test('each planted bug is described once', () => {
  const planted = readdirSync(join(root, 'scenarios/library/bugs'))
    .filter((file) => file.endsWith('.bug') && file !== 'guards.bug')
    .map((file) => file.slice(0, -4));
  assert.deepEqual(bugs.map(({ name }) => name).sort(), planted.sort());
  for (const { changes, name, run, ...words } of bugs) {
    for (const part of ['title', 'rule', 'consequence', 'text', 'chip', 'sources'])
      assert.match(words[part], /\S/, `${name}: ${part}`);
    assert.match(run.scenario, new RegExp(`^mutation +${name}$`, 'm'));
    const kinds = changes.flatMap(({ lines }) => lines.map(({ kind }) => kind));
    assert.ok(kinds.includes('correct') || kinds.includes('broken'), name);
  }
  assert.deepEqual(listed.map(({ menu }) => menu), [1, 2, 3, 4, 5, 6, 7]);
  assert.equal(bugNamed('no_such_bug'), undefined);
});

const bugFile = `# title:    Count wrong
# rule:     A majority is
#           more than half.
# bug:      Half counts: <b>.
# leads to: two leaders
# seen in:  a test
# label:    half counts
# room:     elections 3
# fails at: 12ms
# A remark.

raft/a.cpp
- a
+ b
`;

test('a .bug file gives the page all that it says about the bug', () => {
  assert.deepEqual(bugFrom('half', bugFile), {
    name: 'half', title: 'Count wrong', rule: 'A majority is more than half.',
    text: 'Half counts: <b>.', consequence: 'two leaders', sources: 'a test', chip: 'half counts',
    relation: 'seen in', room: 'elections', place: 3, menu: 0, time: 12_000,
    changes: [{
      file: 'raft/a.cpp', lines: [{ kind: 'correct', text: 'a' }, { kind: 'broken', text: 'b' }],
    }],
  });
});

test('the page leaves out a .bug file without a title', () => {
  assert.equal(bugFrom('old', '# A bug.\n# etcd #1\n\nraft/a.cpp\n- a\n+ b\n'), undefined);
});

test('a missing or wrong field of a .bug file is an error that names both', () => {
  const changed = (from, to) => () => bugFrom('half', bugFile.replace(from, to));
  assert.throws(changed('# label', '# lable'), /bugs\/half\.bug: expected "# label: TEXT"/);
  assert.throws(changed('elections', 'votes'), /half\.bug: expected "# room: elections\|disks/);
  assert.throws(changed('12ms', 'soon'), /half\.bug: expected "# fails at: 423ms"/);
  assert.throws(changed('# A remark.', '# menu: yes'), /half\.bug: expected "# menu: 8"/);
});
