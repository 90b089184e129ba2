// Sentences about elections: who asks for votes, who refuses, who wins, and who steps down.
import { votesFor } from '../../engine/evidence.js';
import { nameOf } from '../../engine/names.js';
import { countUpTo } from '../../engine/rows.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import type { Caption } from '../../stage/facts.js';
import { messageTime } from '../../stage/pace.js';
import {
  effectsAtOnce, isAsking as isAskingNow, isRunning, isUnhindered, passes, peersOf,
  reachableFrom, reachesMajority,
} from './cluster.js';
import { refusalsForOldLogs, refusalWords } from './entry_words.js';
import { capitalized, durationWords, nodeList, noMajorityWords } from './phrases.js';
import { caption } from './priorities.js';

export function electionCaptions(run: Run): Caption[] {
  const found: Caption[] = [];
  for (const seq of run.kinds.of('role')) {
    if (run.label(seq) === 'leader') found.push(...leaderCaptions(run, seq));
    else if (run.label(seq) === 'candidate') found.push(candidateCaption(run, seq));
    else if (run.label(seq) !== 'pre_candidate') found.push(...deposedCaptions(run, seq));
  }
  return [...found, ...preVoteCaptions(run), ...refusalCaptions(run)];
}

function leaderCaptions(run: Run, seq: Seq): Caption[] {
  const { node: nodes, term: terms } = run.trace.events;
  const [node, term] = [nodes[seq], terms[seq]];
  const voters = votesFor(run, node, term, seq).map(({ voter }) => voter);
  const won = voters.length === 0 ? ''
    : `It won ${run.configurations.of(node, seq).share(voters)} votes.`;
  const found = [caption(run, seq, 'leader', [`${nameOf(node)} is leader of term ${term}.`, won])];
  const both = rivalWords(run, seq);
  if (both) found.push(caption(run, seq, 'vote', both));
  return found;
}

// Returns what to say while two servers believe that they lead, or undefined if at most one does,
// or if the older one will hear of the newer one at once.
export function rivalWords(run: Run, seq: Seq): [string, string] | undefined {
  const [newest, ...older] = run.leaders(seq).filter((node) => isRunning(run, node, seq));
  const stale = older.filter((node) => !passes(run, newest, node, seq) &&
    run.value(node, 'term', seq) < run.value(newest, 'term', seq));
  if (stale.length === 0) return undefined;
  const all = nodeList([...stale, newest].sort((a, b) => a - b));
  const able = [newest, ...stale].filter((node) => reachesMajority(run, node, seq));
  if (able.length === 0) return [`${all} believe they lead, but none reaches a majority.`, ''];
  if (able.length > 1 || !isUnhindered(run, able[0], seq)) return [`${all} believe they lead.`, ''];
  const [reach, share] = minorityWords(run, stale[0], seq);
  return [`${all} believe they lead, but only ${nameOf(able[0])} reaches a majority.`,
    able[0] === newest ? `${nameOf(stale[0])} ${reach}, and ${share}.` : ''];
}

// Returns "reaches only n2" and "two of five servers aren’t a majority".
function minorityWords(run: Run, node: number, seq: Seq): [string, string] {
  const near = reachableFrom(run, node, seq);
  return [`reaches ${near.length === 0 ? 'nobody' : `only ${nodeList(near)}`}`,
    noMajorityWords(run.configurations.of(node, seq), [node, ...near])];
}

// Says that a leader reaches too few servers to commit `what`.
export function strandedWords(run: Run, leader: number, seq: Seq, what: string): [string, string] {
  const [reach, share] = minorityWords(run, leader, seq);
  return [`${nameOf(leader)} still leads, but ${reach}.`,
    `${capitalized(share)}, so it can’t safely commit ${what}.`];
}

// Says for how long, because a fast clock or a bug starts an election right after a heartbeat.
function silenceWords(run: Run, node: number, seq: Seq): string {
  const { time } = run.trace.events;
  const own = run.eventsAt(node);
  const isOfLeader = (at: Seq) => run.kindName(at) === 'deliver' &&
    ['append_entries', 'install_snapshot', 'timeout_now'].includes(run.label(at));
  const heard = own.subarray(0, countUpTo(own, seq)).findLast(isOfLeader);
  if (!heard) return `${nameOf(node)} hasn’t heard from a leader`;
  const silence = time[seq] - time[heard];
  const when = silence < 1000 ? 'just now' : `${durationWords(silence - silence % 1000)} ago`;
  return `${nameOf(node)} last heard from a leader ${when}`;
}

function neededWords(run: Run, node: number, seq: Seq): string {
  const { neededShare, voters } = run.configurations.of(node, seq);
  return `It needs ${neededShare} votes, ` +
    (voters.includes(node) ? 'including its own.' : 'and its own doesn’t count.');
}

function candidateCaption(run: Run, seq: Seq): Caption {
  const { cause, node: nodes, peer, term: terms } = run.trace.events;
  const [node, term] = [nodes[seq], terms[seq]];
  const name = nameOf(node);
  if (run.hidesLog) return caption(run, seq, 'vote', [`${name} asks for votes in term ${term}.`]);
  if (run.label(cause[seq]) === 'timeout_now')
    return caption(run, seq, 'leader', [`${name} asks for votes in term ${term}.`,
      `${nameOf(peer[cause[seq]])} told it to take over, so it doesn’t wait for a timeout.`]);
  const rivals = run.servers.filter((other) => other !== node && isRunning(run, other, seq) &&
    run.role(other, seq) === 'candidate' && run.value(other, 'term', seq) === term);
  if (rivals.length > 0)
    return caption(run, seq, 'vote', [
      `${nodeList([...rivals, node].sort((a, b) => a - b))} ask for votes in term ${term}.`,
      'Each server may vote only once per term, so that at most one of them wins.']);
  const isAlone = run.configurations.of(node, seq).isQuorum([node]);
  if (isAlone || run.role(node, seq - 1) !== 'pre_candidate') return attemptCaption(run, seq);
  const needed = neededWords(run, node, seq);
  return caption(run, seq, 'vote', [`${name} asks for votes in term ${term}.`, needed]);
}

// Returns a sentence about a server whose election timeout has expired.
function attemptCaption(run: Run, seq: Seq): Caption {
  const node = run.trace.events.node[seq];
  const isAsking = run.label(seq) === 'candidate';
  const configuration = run.configurations.of(node, seq);
  const isEnough = (peers: number[]) => configuration.isQuorum([node, ...peers]);
  const others = peersOf(run, node, seq);
  const hears = others.filter((other) => passes(run, other, node, seq));
  const reaches = others.filter((other) => passes(run, node, other, seq));
  const name = nameOf(node);
  const { a, time } = run.trace.events;
  const isFirst = !others.some((other) => isAskingNow(run, other, seq) &&
    time[seq] - time[run.writer(other, 'role', seq)] < 3 * messageTime(run));
  let words: [string, string];
  if (run.configurations.membership(node, seq) === 'not a member')
    words = [`${name} asks for votes, but is no longer a member.`,
      run.value(node, 'committed', seq) >= a[run.configurations.committed(seq).seq] ? ''
        : 'It doesn’t know that its removal is committed.'];
  else if (isEnough([]))
    words = [`${name} is the only voter.`, 'So its own vote is enough.'];
  else if (reaches.length === 0)
    words = [`${name} ${hears.length === 0 ? 'hears nobody and' : 'asks for votes, but'} ` +
      'reaches nobody.', 'Its own vote isn’t enough.'];
  else if (!isEnough(reaches) || !isEnough(hears))
    words = hears.length === 0
      ? [`${name} hears nobody, so it asks for votes.`, 'No answer can reach it.']
      : isEnough(reaches) ? [
        `${name} asks for votes, but hears only ${nodeList(hears)}.`,
        `${capitalized(noMajorityWords(configuration, [node, ...hears]))}.`]
      : [`${name} asks for votes, but reaches only ${nodeList(reaches)}.`,
        `${capitalized(noMajorityWords(configuration, [node, ...reaches]))}.`];
  else if (!isFirst)
    return caption(run, seq, 'replication', [`${silenceWords(run, node, seq)}.`]);
  else if (isAsking)
    words = [`${silenceWords(run, node, seq)} and asks for votes.`, neededWords(run, node, seq)];
  else
    words = [`${silenceWords(run, node, seq)}.`, 'It asks whether the others would vote for it.'];
  return caption(run, seq, 'vote', words);
}

// Only its messages show that a server asks for pre-votes. Its role stays the same if it asks
// again, and hashicorp/raft also has that role while it saves the term of a real election.
function preVoteCaptions(run: Run): Caption[] {
  const { cause, node } = run.trace.events;
  return [...run.kinds.of('send').filter((seq) => run.label(seq) === 'pre_vote')]
    .filter((seq, i, all) => cause[seq] !== cause[all[i - 1]] && isAskingNow(run, node[seq], seq))
    .map((seq) => attemptCaption(run, seq));
}

// A server refuses its vote to a candidate whose log is behind its own.
function refusalCaptions(run: Run): Caption[] {
  const { peer, term } = run.trace.events;
  const found: Caption[] = [];
  const known = new Set<string>();
  for (const seq of refusalsForOldLogs(run)) {
    const key = `${peer[seq]} ${term[seq]}`;
    if (!known.has(key)) found.push(caption(run, seq, 'vote', refusalWords(run, seq)));
    known.add(key);
  }
  return found;
}

function deposedCaptions(run: Run, seq: Seq): Caption[] {
  const node = run.trace.events.node[seq];
  if (run.role(node, seq - 1) !== 'leader' || run.value(node, 'up', seq - 1) === 0) return [];
  return [caption(run, seq, 'leader', deposedWords(run, node, seq))];
}

// Says why a leader becomes a follower, if the trace shows it. A later term is taken from the
// message, because libraft steps down first and enters that term afterwards.
function deposedWords(run: Run, node: number, seq: Seq): [string, string] {
  const { cause, peer, term } = run.trace.events;
  const input = cause[seq];
  const [name, sender] = [node, peer[input]].map(nameOf);
  if (run.kindName(input) === 'deliver' && term[input] > run.value(node, 'term', input)) {
    if (peer[seq] === peer[input])
      return [`${name} hears from ${sender} and follows it.`,
        `${sender} leads a later term, so ${name} steps down.`];
    return run.leadership.transfer(node, seq - 1)?.to === peer[input]
      ? [`${name} steps down for ${sender}.`, `Its successor is in term ${term[input]}.`]
      : [`${name} hears of term ${term[input]} and steps down.`, 'A later term always wins.'];
  }
  const handover = effectsAtOnce(run, input).find((at) => run.label(at) === 'timeout_now');
  if (handover && !run.configurations.of(node, seq).voters.includes(node))
    return [`${name} steps down, because it is no longer a voter.`,
      `It tells ${nameOf(peer[handover])} to take over.`];
  return [`${name} steps down.`,
    reachesMajority(run, node, seq) ? '' : 'It no longer reaches a majority.'];
}
