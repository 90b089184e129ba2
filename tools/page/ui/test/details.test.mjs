// The page takes faults, steps, members, and the content of messages from labels and details.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { simulator } from './simulator.mjs';

const page = await engine([
  'live/gesture', 'stage/servers', 'watch/words/answer', 'watch/words/captions',
  'watch/words/steps', 'investigate/exports',
]);
const { Run, eventText, parseReport, readTrace, stepsOf } = page;
const module = await simulator();

async function traceOf(scenario, until) {
  const { problems, trace } = module.run({ scenario, file: 'x.scenario', until });
  assert.deepEqual(problems, []);
  return readTrace(trace);
}

const rowsOf = (run) => stepsOf(run, parseReport('{}', run));
const stepWords = (run) => rowsOf(run).filter(({ line }) => line > 0).map(({ words }) => words);

test('every fault has plain words', async () => {
  const words = {
    'partition n1 n5 | n2 n3 n4': 'The network is partitioned',
    'partition n1 | n2 n3 n4 n5': 'n1 is cut off from the others',
    'bridge n3': 'Only n3 still connects two halves of the network',
    'isolate n2': 'n2 is isolated',
    'cut n2 <-> n3': 'The link between n2 and n3 is cut',
    'cut n1 n2 n3 n4 -> n5': 'n5 doesn’t hear the other servers anymore',
    'slow n2 <-> n3 by 50ms': 'Messages between n2 and n3 take 50\u202fms longer',
    'drop any from n2 to n3 20%': 'One message in five from n2 to n3 is lost',
    'drop any from n2 n3 to n2 n3 20%': 'One message in five between n2 and n3 is lost',
    'drop reply from n1 to c1 for 1s': 'All replies from n1 to c1 are lost for 1\u202fs',
    'delay request #2 from c1 to n1 by 1500us':
      'The second request from c1 to n1 will arrive 1.5\u202fms later',
    heal: 'The network is healed',
    'heal n2': 'The links of n2 are healed',
    'crash n1 losing after send #1': 'n1 crashes right after its next message',
    'pause n2 for 1s': 'n2 pauses for 1\u202fs',
    'clock n2 drift -5%': 'n2’s clock runs 5% too slow',
    'clock n2 -200ms': 'n2’s clock jumps 200\u202fms back',
    'disk n3 slow by 20ms': 'n3’s disk takes 20\u202fms longer to sync',
    'disk n3 mends': 'n3’s disk works again',
    'crash all tearing': 'All five servers crash',
    'restart n1': 'n1 restarts',
  };
  const trace = await traceOf(`nodes 5\nclients 1\n${Object.keys(words).join('\n')}\n`, 1000);
  assert.deepEqual(stepWords(new Run(trace)), Object.values(words));
});

const eventful = `nodes 4
clients 2
await leader within 2s
c1 put x 1 -> ok
load c1 c2 put 100% on 2 keys every 100ms for 500ms
isolate n2
clock n3 drift 5%
disk n3 full for 50ms
drop any from n1 to n4 20%
wait 100ms
heal n2
partition n1 | n2 n3 n4 for 200ms
wait 300ms
heal
release
remove n4
wait 500ms
chaos rough for 500ms
`;

// Returns what the page computes, without the texts that it only prints.
function factsOf(trace) {
  const run = new Run(trace);
  const pairs = run.servers.flatMap((from) => run.servers.map((to) => [from, to]));
  const stateAt = (seq) => ({
    links: pairs.map(([from, to]) => run.links.at(from, to, seq).state),
    gestures: pairs.map(([from, to]) => page.linkGestures(run, from, to, seq)),
    servers: page.serversAt({ run, seq }, { servers: new Set(run.servers) }),
    groups: run.faults.groups(seq),
  });
  return {
    states: [...run.kinds.of('fault_on', 'fault_off', 'members')].map(stateAt),
    rows: rowsOf(run).map(({ source, ...row }) => row),
    captions: page.captionsOf(run),
    answer: page.answerOf(run, parseReport('{}', run), run.last),
  };
}

test('nothing depends on the text of a fault, a step, a request, or a configuration', async () => {
  const trace = await traceOf(eventful, 2e6);
  const facts = factsOf(trace);
  const seen = JSON.stringify(facts);
  for (const part of ['"cut"', '"lossy"', 'clock 5% fast', 'n4 should leave', 'not a member',
    'isolated server', 'c1 and c2 send', 'c1 writes x = 1']) assert.ok(seen.includes(part), part);
  const kinds = ['fault_on', 'fault_off', 'step', 'requested', 'configured', 'members'];
  for (const seq of new Run(trace).kinds.of(...kinds)) {
    trace.texts.set(seq, new TextEncoder().encode('heal n1 closing'));
  }
  assert.deepEqual(factsOf(trace), facts);
});

test('a fault or a step that the page doesn’t know is shown by its text', async () => {
  const trace = await traceOf('nodes 3\ndisk n1 full for 50ms\nchaos rough for 1ms\n', 1e5);
  for (const list of trace.header.schema.labels) {
    list.words = list.words.map((word) => (/^(disk_full|chaos)$/.test(word) ? `new_${word}` : word));
  }
  const run = new Run(trace);
  assert.deepEqual(stepWords(run), ['disk n1 full for 50\u202fms', 'chaos rough for 1ms']);
  assert.ok(rowsOf(run).some(({ words }) => words === 'The fault ends: disk n1 full'));
});

const behind = `nodes 3
clients 1
elect n1
crash n3
c1 put x 1 -> ok
restart n3
isolate n3
elect n2
heal
c1 put y 1 -> ok
await converged within 2s
`;

test('a rejection doesn’t look like an acknowledgement', async () => {
  const run = new Run(await traceOf(behind));
  const find = (outcome) => run.kinds.of('send').find((seq) => run.messages.outcome(seq) === outcome);
  const [accepted, rejected] = ['accepted', 'rejected'].map(find);
  assert.equal(run.messages.shape(accepted).isRefusal, false);
  assert.equal(run.messages.shape(rejected).isRefusal, true);
  assert.match(eventText(run, accepted), /\(term 1: accepted up to 1\)$/);
  const arrival = run.messages.end[rejected];
  const words = /\(term \d: rejected at \d, log too short \(it ends at \d\)\)$/;
  for (const seq of [rejected, arrival]) assert.match(eventText(run, seq), words);
  const { traceEvents } = JSON.parse(await run.trace.exported('perfetto').text());
  assert.match(traceEvents.find(({ args }) => args?.event === arrival).args.words, /log too short/);
});

test('messages say what they carry', async () => {
  const run = new Run(await traceOf(behind));
  const all = [...run.kinds.of('send')].map((seq) => eventText(run, seq)).join('\n');
  assert.match(all, /request vote to n\d \(term 1, empty log\)/);
  assert.match(all, /request vote to n\d \(term 2 up to entry \d \(term 1\)\)/);
  assert.match(all, /\(term 1: granted\)/);
  assert.match(all, /\(term 1 up to entry 2 \(term 1\) after entry 1 \(term 1\), commit \d\)/);
  assert.match(all, /\(term \d after entry \d \(term \d\), commit \d\)/);
  assert.match(all, /sends reply to c1 \(put x 1 -> done\)/);
});
