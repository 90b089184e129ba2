// Tests of the page's engine, without a browser.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { canonical, draws, liveRun, out, tenRuns, whitewater } from './support.mjs';

const {
  readTrace, Run, stateHash, stateText, eventText, parseQuery, parseReport, Landmarks,
  formatTime, formatDuration, verdictText, votesFor,
  aboutOf, mutationOf, LabelSpace,
} = await engine();
const runs = tenRuns.map(liveRun);

for (const { name, bytes, states } of runs) {
  test(`${name}: the state matches that of the live servers`, async () => {
    const run = new Run(await readTrace(bytes));
    assert.ok(states.length > 50);
    for (const { seq, hash } of states)
      assert.equal(stateHash(run, seq), hash, `event ${seq}:\n${stateText(run, seq)}`);
    assert.ok(new Set(states.map(({ hash }) => hash)).size > 3, 'the states change');
  });
}

test('the state at an event does not depend on the previous event shown', async () => {
  const { bytes } = runs[6];
  const trace = await readTrace(bytes);
  const fresh = (seq) => stateHash(new Run(trace), seq);
  const used = new Run(trace);
  const draw = draws(1);
  for (let i = 0; i < 40; ++i) {
    const seq = draw.next().value % (used.last + 1);
    const forward = stateHash(used, seq);
    stateHash(used, Math.min(used.last, seq + 1));
    assert.equal(stateHash(used, seq), forward);
    assert.equal(fresh(seq), forward);
  }
});

test('every event of every run has a description', async () => {
  for (const { bytes } of runs) {
    const run = new Run(await readTrace(bytes));
    for (let seq = 1; seq <= run.last; seq += 1 + Math.floor(run.last / 5000)) {
      const words = eventText(run, seq);
      assert.ok(words.length > 3 && !/undefined|NaN|\[object/.test(words), `event ${seq}: ${words}`);
    }
  }
});

test('causes come before their effects', async () => {
  const run = new Run(await readTrace(runs[2].bytes));
  for (let seq = 1; seq <= run.last; ++seq) {
    const chain = [seq, ...run.causes.back(seq)].reverse();
    assert.ok(chain.length > 0 && chain.at(-1) === seq);
    assert.ok(chain.every((at, i) => i === 0 || at > chain[i - 1]));
    for (const effect of run.causes.effectsOf(seq)) assert.equal(run.trace.events.cause[effect], seq);
  }
});

test('a server starts an election at its deadline, and a leader has none', async () => {
  for (const { bytes } of [runs[1], runs[3]]) {
    const run = new Run(await readTrace(bytes));
    let elections = 0;
    const { node, time } = run.trace.events;
    for (const seq of run.kinds.of('timer_fired')) {
      if (!run.servers.includes(node[seq])) continue; // a client
      const role = run.role(node[seq], seq - 1);
      const deadline = run.value(node[seq], 'deadline', seq - 1);
      assert.equal(deadline, role === 'leader' ? 0 : time[seq], `event ${seq}`);
      elections += role === 'leader' ? 0 : 1;
    }
    assert.ok(elections > 1);
  }
});

test('messages in flight were sent, but neither delivered nor lost', async () => {
  const run = new Run(await readTrace(runs[4].bytes));
  const { events } = run.trace;
  const draw = draws(2);
  for (let i = 0; i < 20; ++i) {
    const seq = draw.next().value % Math.min(run.last, 60_000);
    const slow = new Set();
    for (let at = 1; at <= seq; ++at) {
      if (events.kind[at] === run.messages.send) slow.add(at);
      if (events.kind[at] === run.messages.deliver || events.kind[at] === run.messages.drop) slow.delete(events.msg[at]);
    }
    assert.deepEqual(run.messages.inFlight(seq), [...slow]);
  }
});

test('long texts are the same as in JSON Lines, and versions of a value share their memory', async () => {
  const [scenario, source] = ['appends.scenario', 'appends.trace'].map((name) => join(out, name));
  writeFileSync(scenario, 'load c1 append 50% get 50% on 1 key every 5ms..20ms for 4s\nawait load done within 9s\n');
  assert.equal(spawnSync(whitewater, ['run', scenario, '--trace', source]).status, 0);
  const { texts } = await readTrace(new Uint8Array(readFileSync(source)));
  const exported = spawnSync(whitewater, ['trace', source, '--to', 'jsonl'], { encoding: 'utf8', maxBuffer: 1e9 }).stdout;
  const expected = exported.trim().split('\n').slice(1).map((line) => JSON.parse(line)).filter(({ text }) => text);
  for (const { seq, text } of expected) assert.equal(Buffer.from(texts.get(seq)).toString(), text, `event ${seq}`);
  const values = expected.filter(({ kind, text }) => kind === 'result' && text.length >= 64);
  assert.ok(values.length > 50);
  assert.equal(new Set(values.map(({ seq }) => texts.get(seq).buffer)).size, 1);
});

test('a query finds the matching events, or says what is wrong with it', async () => {
  const run = new Run(await readTrace(runs[2].bytes));
  const found = (text) => {
    const query = parseQuery(run, text);
    assert.equal(query.problem, '', text);
    return Array.from({ length: run.last }, (_, i) => i + 1).filter(query.test);
  };
  const { events } = run.trace;
  const drops = found('kind=drop node=2 term>=1');
  assert.ok(drops.length > 0);
  assert.ok(drops.every((seq) => run.kindName(seq) === 'drop' && events.node[seq] === 2 && events.term[seq] >= 1));
  assert.ok(found('stranded').length >= 3);
  assert.deepEqual(found('time<0.200\u202f000\u202fs'), found('time<0.2s'), 'a time copied from the page');
  assert.ok(found('time<0.2s').every((seq) => events.time[seq] < 200_000));
  assert.match(parseQuery(run, 'color=red').problem, /unknown key “color”/);
  assert.match(parseQuery(run, 'node=zz').problem, /no node zz/);
  assert.match(parseQuery(run, 'kind=foo').problem, /no kind “foo”/);
  assert.match(parseQuery(run, 'node=9').problem, /no node 9/);
});

test('searches describe an event only once, and only if it meets their comparisons', async () => {
  const run = new Run(await readTrace(runs[2].bytes));
  const all = Array.from({ length: run.last }, (_, i) => i + 1);
  const { words, events } = run.trace;
  const described = [];
  run.trace.words = (seq) => described.push(seq) && words(seq);
  const found = (text) => all.filter(parseQuery(run, text).test);

  found('leader node=2');
  assert.deepEqual(described, all.filter((seq) => events.node[seq] === 2));
  for (const word of ['le', 'LEADER', 'entries'])
    assert.deepEqual(found(word), all.filter((seq) => new RegExp(word, 'i').test(words(seq))));
  assert.equal(described.length, run.last);
});

test('landmarks have the right kinds of events', async () => {
  const run = new Run(await readTrace(runs[2].bytes));
  const { lists } = new Landmarks(run);
  assert.equal(lists.election.length, 2);
  assert.ok(lists.truncation.every((seq) => run.kindName(seq) === 'truncate'));
  assert.equal(lists.truncation.length, 2);
  const { commit, step, important, ...others } = lists;
  assert.deepEqual(important, Object.values(others).flat().sort((a, b) => a - b));
  assert.ok(commit.length > 3 && step.length > 3);
});

test('events of several kinds are in order', async () => {
  const run = new Run(await readTrace(runs[4].bytes));
  const kinds = [['fault_on', 'crash'], ['send', 'deliver', 'step'], ['no_such_kind'], ['no_such_kind', 'send', 'drop', 'send']];
  for (const wanted of kinds) {
    const slow = [];
    for (let seq = 1; seq <= run.last; ++seq) if (wanted.includes(run.kindName(seq))) slow.push(seq);
    assert.deepEqual([...run.kinds.of(...new Set(wanted))], slow, wanted.join());
  }
  assert.ok(run.kinds.of('fault_on', 'crash').length > 0);
});

test('events describe the lost data and the removed entries', async () => {
  const words = async (name, kind) => {
    const run = new Run(await readTrace(new Uint8Array(readFileSync(canonical(name)))));
    return [...run.kinds.of(kind)].map((seq) => eventText(run, seq));
  };
  assert.deepEqual(await words('stranded_leader', 'truncate'),
    ['n2', 'n3'].map((node) => `${node} removes entry 3 (term 1) with put x stranded and any later entries`));
  const lost = await words('lost_write', 'disk_lost');
  assert.ok(lost.length >= 3 && lost.every((text) => /^n\d loses all 120 unsynced bytes of its log file$/.test(text)), lost.join('; '));
});

test('the scenario text gives the description and the planted bug', async () => {
  const { trace: { header } } = new Run(await readTrace(new Uint8Array(readFileSync(canonical('two_leaders')))));
  assert.match(aboutOf(header), /^A voter answers before its vote is on disk, .* two leaders in one term\.$/);
  assert.equal(mutationOf(header), 'vote before persist');
  const plain = { scenario: 'nodes 3\n\nc1 put "mutation x" y -> ok\n' };
  assert.deepEqual([aboutOf(plain), mutationOf(plain)], ['', '']);
  assert.equal(aboutOf({ scenario: '# one\u202e\n#  two\n\n# three\nnodes 3' }), 'one\\xe2\\x80\\xae two');
});

test('steps about events outside of the run are left out', async () => {
  const run = new Run(await readTrace(runs[9].bytes));
  const step = (events) => ({ text: 'a step', events });
  const report = parseReport(JSON.stringify({ verdict: 'safety', exit: 1, explanation: [step([1, run.last]), step([]), step([0]), step([run.last + 1])] }), run);
  assert.deepEqual(report.explanation, [step([1, run.last])]);
  const alone = parseReport('not JSON', run);
  assert.deepEqual(alone.explanation, []);
  assert.deepEqual([alone.verdict, alone.findings], ['not judged', []]);
});

test('the history equals that of the command-line tool and gets the same verdict as the run', async () => {
  const scenario = join(out, 'any_bytes.scenario');
  writeFileSync(scenario, 'nodes 3\nclients 1\n\nawait leader within 5s\nc1 put plain plain -> ok\n' +
    'c1 put "\uFEFFk" "\u20AC \\"q\\" \\\\ \\x01\\x08\\x0c\\x7f\\n" -> ok\nc1 get plain -> plain\nc1 get nothing -> none\n' +
    'c1 cas plain no yes -> failed\nc1 append plain s -> ok\nc1 delete plain -> ok\n');
  // Scenarios are always UTF-8, but other traces may contain any bytes.
  const anyBytes = join(out, 'any_bytes.jsonl');
  const jsonl = spawnSync(whitewater, ['trace', liveRun([scenario, 1]).trace, '--to', 'jsonl'], { encoding: 'utf8' });
  const hex = (bytes) => `{"hex":"${Buffer.from(bytes, 'latin1').toString('hex')}"}`;
  writeFileSync(anyBytes, jsonl.stdout.replaceAll('"put plain plain"', hex('put plain \xff\xfe')).replaceAll('"plain"', hex('\xff\xfe')));
  const binary = join(out, 'any_bytes.trace');
  assert.equal(spawnSync(whitewater, ['trace', anyBytes, '--to', 'binary', '-o', binary]).status, 0);
  const traces = [...runs.map(({ trace }) => trace), liveRun([scenario, 1]).trace, binary,
    ...['lost_write', 'stale_read', 'stranded_leader', 'two_leaders', 'weather'].map(canonical)];
  const codes = new Set();
  for (const trace of traces) {
    const expectedHistory = spawnSync(whitewater, ['trace', trace, '--to', 'history'], { encoding: 'utf8' });
    const { exported } = await readTrace(new Uint8Array(readFileSync(trace)));
    if (expectedHistory.stdout === '') {
      assert.throws(() => exported('history'), /there is no history/);
      continue;
    }
    const lines = await exported('history').text();
    // On its standard output, the program also escapes the characters that control a terminal.
    const rowsOf = (text) => text.trim().split('\n').map((line) => JSON.parse(line));
    assert.deepEqual(rowsOf(lines), rowsOf(expectedHistory.stdout), trace);
    if (trace === binary) assert.match(lines, /"v":\{"hex":"fffe"\}.*"v":\{"hex":"fffe"\}/s);
    const file = join(out, 'engine.history.jsonl');
    writeFileSync(file, lines);
    const check = (name) => spawnSync(whitewater, ['check', name], { encoding: 'utf8' });
    const ofRun = check(trace);
    const expected = /not linearizable/.test(ofRun.stdout) ? 3 : 0;
    assert.equal(check(file).status, expected, `${trace}: ${ofRun.stdout}`);
    codes.add(expected);
  }
  assert.deepEqual([...codes].sort(), [0, 3]);
});

test('times show all digits, and durations are rounded', () => {
  const flat = (words) => words.replaceAll('\u202f', ' ');
  assert.deepEqual([0, 7, 999_999, 1e6, 12_345_678, 100_000_001].map(formatTime).map(flat),
    ['0.000 000 s', '0.000 007 s', '0.999 999 s', '1.000 000 s', '12.345 678 s', '100.000 001 s']);
  assert.deepEqual([0, 345, 14_240, 140_000, 1_234_567].map(formatDuration).map(flat),
    ['0 µs', '345 µs', '14.2 ms', '140 ms', '1.23 s']);
});

test('a long verdict is cut between words, and the details list all of it', () => {
  const finding = (name, sentence, summary = sentence) => ({ name, sentence, summary });
  const verdictOf = (...words) => verdictText({ findings: [finding('linearizability', ...words)] });
  assert.deepEqual(verdictOf('short [more]', 'short'), { summary: 'short', details: ['short [more]'] });
  assert.deepEqual(verdictOf('short'), { summary: 'short', details: [] });
  const long = Array.from({ length: 40 }, (_, i) => `phrase number ${i}`).join(', ');
  const { summary, details } = verdictOf(long);
  assert.match(summary, /^phrase number 0, .* (phrase|number|\d+,) …$/);
  assert.ok(summary.length > 200 && summary.length < 270);
  assert.deepEqual(details, [long]);
  const two = verdictText({ findings: [finding('durability', 'a'), finding('unobserved_violation', 'b')] });
  assert.deepEqual(two, { summary: 'a', details: ['also unobserved violation: b'] });
});

test('the votes for a leader are the ones that it had counted', async () => {
  for (const { bytes } of runs) {
    const run = new Run(await readTrace(bytes));
    const { events } = run.trace;
    for (const seq of new Landmarks(run).lists.election) {
      const slow = new Set();
      for (let at = 1; at <= seq; ++at)
        if (run.kindName(at) === 'vote_received' && events.node[at] === events.node[seq] && events.term[at] === events.term[seq])
          slow.add(events.peer[at]);
      const found = votesFor(run, events.node[seq], events.term[seq], seq).map(({ voter }) => voter);
      assert.deepEqual(new Set(found), slow, `event ${seq}`);
      assert.ok(found.length > 0);
    }
  }
});

test('text does not overlap other text or symbols', () => {
  const labels = new LabelSpace();
  labels.reserve(100, 105, 30);
  assert.deepEqual([[0, 50, 30], [40, 60, 30], [50, 100, 30], [90, 120, 30], [90, 120, 47], [104, 130, 41], [105, 130, 30]].map((place) => labels.take(...place)),
    [true, false, true, false, true, false, true]);
});

test('the page and the command-line tool show keys and values in the same way', async () => {
  const scenario = join(out, 'words.scenario');
  writeFileSync(scenario, 'nodes 3\nclients 1\n\nawait leader within 5s\nc1 put "" "" -> ok\nc1 get "" -> ""\n' +
    'c1 put x "a b\\n\\t\\r\\"c\\" \\\\ \\x01\\x7f \u00e9\u202e" -> ok\nc1 get x\nc1 get none -> none\nc1 cas x "" 1 -> failed\n');
  const { trace } = liveRun([scenario, 1]);
  const shown = spawnSync(whitewater, ['show', trace], { encoding: 'utf8' }).stdout.split('\n');
  const run = new Run(await readTrace(new Uint8Array(readFileSync(trace))));
  const values = [];
  for (const seq of run.kinds.of('invoke', 'result')) {
    if (run.operations.of(run.trace.events.op[seq]).isFinal) continue; // the page gives it a name
    const line = shown.find((words) => words.slice(13, 19).trim() === String(seq));
    const words = eventText(run, seq);
    const of = (text, pattern) => pattern.exec(text)[1];
    if (run.kindName(seq) === 'invoke') {
      assert.equal(of(words, /calls (.*)$/), of(line, /asks: (.*)$/));
      continue;
    }
    const value = / -> value (.*) at entry \d+$/.exec(line);
    if (value) values.push(of(words, /ends with: value (.*), from n\d$/));
    if (value) assert.equal(values.at(-1), value[1], line);
  }
  assert.deepEqual(values, ['""', String.raw`"a b\n\t\r\"c\" \\ \x01\x7f \u00e9\xe2\x80\xae"`.replace('\\u00e9', '\u00e9')]);
});
