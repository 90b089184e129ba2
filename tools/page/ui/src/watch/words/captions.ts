// Plans the sentences of a whole run.
//
// The Raft may be anybody's, and it may have a bug. So a sentence gives a reason only if the trace
// shows it, and states a rule of Raft as a rule ("may vote only once"), never as a prediction.
import { countUpTo } from '../../engine/rows.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import { nameOf } from '../../engine/names.js';
import type { Caption } from '../../stage/facts.js';
import { messageTime } from '../../stage/pace.js';
import { changeCaptions } from './change_captions.js';
import { hasRunningMajority, isAsking, isRunning } from './cluster.js';
import { electionCaptions } from './election_captions.js';
import { faultCaptions, situation } from './fault_captions.js';
import { logCaptions } from './log_captions.js';
import { capitalized, countWord, nodeList, noMajorityWords, shareWords } from './phrases.js';
import { caption } from './priorities.js';
import { writeCaptions } from './write_captions.js';

const most = 20; // heartbeats to look at until there is something to say
const quiet = 2.6; // after so many message times without a sentence, say how things are

const inOrder = (x: Caption, y: Caption) =>
  x.time - y.time || x.seq - y.seq || y.priority - x.priority;

// Returns the sentences in order of time. The first one is at time 0.
export function captionsOf(run: Run, violations: Caption[] = []): Caption[] {
  const events = [
    startCaption(run), ...faultCaptions(run), ...electionCaptions(run), ...writeCaptions(run),
    ...logCaptions(run), ...changeCaptions(run), ...violations,
  ];
  return [...events.sort(inOrder), ...quietCaptions(run, events)].sort(inOrder);
}

function startCaption(run: Run): Caption {
  const count = run.servers.length;
  const [leader] = run.leaders(1);
  const text = leader !== undefined ? `${nameOf(leader)} leads.`
    : count === 1 ? 'One server starts.'
    : `${capitalized(countWord(count))} servers start, and none of them leads.`;
  const { isPlain, voters } = run.configurations.first;
  const detail = !isPlain ? `Only ${nodeList(voters)} can vote.`
    : leader === undefined && count > 1
      ? 'The first one whose election timeout expires asks for votes.' : '';
  return { ...caption(run, 0, 'replication', [text, detail]), time: 0 };
}

// Says how things are at the first heartbeat after a while without other sentences.
function quietCaptions(run: Run, events: Caption[]): Caption[] {
  const { time } = run.trace.events;
  const beats = run.kinds.of('send').filter((seq) => run.label(seq) === 'append_entries');
  const beatTimes = beats.map((seq) => time[seq]);
  const found: Caption[] = [];
  const pause = quiet * messageTime(run);
  events.forEach((event, i) => {
    const until = events[i + 1]?.time ?? Infinity;
    const from = event.time + pause;
    if (from >= until || time[run.last] < from) return;
    const next = countUpTo(beatTimes, from);
    const later = beats.slice(next, next + most).filter((beat) => time[beat] < until);
    const places = later.length > 0 ? [...later] : [run.seqAt(from)];
    const seq = places.find((place) => stateWords(run, place)) ?? places[0];
    const words = stateWords(run, seq);
    const isKnown = words?.[0] === event.text || (words?.[1] !== '' && words?.[1] === event.detail);
    if (words && !isKnown)
      found.push({ ...caption(run, seq, 'heartbeat', words), time: Math.max(from, time[seq]) });
  });
  return found;
}

// Returns how things are after `seq`, when nothing special happens.
function stateWords(run: Run, seq: Seq): [string, string] | undefined {
  const special = situation(run, seq);
  if (special) return special;
  if (run.servers.some((node) => isAsking(run, node, seq))) return undefined;
  const [leader] = run.leaders(seq).filter((node) => isRunning(run, node, seq));
  const configuration =
    leader ? run.configurations.of(leader, seq) : run.configurations.current(seq);
  const { isJoint, members } = configuration;
  const running = members.filter((node) => isRunning(run, node, seq));
  if (leader !== undefined && members.every((node) => node === leader))
    return [`${nameOf(leader)} leads alone.`, 'If it crashes, nobody can take over.'];
  if (leader !== undefined && isJoint)
    return [`${nameOf(leader)} leads in the joint phase.`,
      `It needs ${configuration.neededShare} voters to commit.`];
  if (leader !== undefined)
    return [`${nameOf(leader)} leads and sends heartbeats.`, running.length === members.length
      ? 'They tell the others that no election is needed.'
      : !configuration.isQuorum(running) ? ''
      : `${capitalized(shareWords(configuration, running))} are running, which is enough.`];
  if (!run.servers.some((node) => isRunning(run, node, seq))) return ['No server is running.', ''];
  if (!configuration.isQuorum(running) && !hasRunningMajority(run, seq))
    return ['No server can win a majority.',
      `${capitalized(noMajorityWords(configuration, running))}.`];
  return ['No server leads.', 'The first one whose election timeout expires asks for votes.'];
}
