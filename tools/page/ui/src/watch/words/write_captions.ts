// Sentences about operations: a client asks, a leader copies the entry, a majority has it, and the
// client gets its answer.
import type { Configuration } from '../../engine/configurations.js';
import { nameOf } from '../../engine/names.js';
import type { Operation } from '../../engine/operations.js';
import { countUpTo } from '../../engine/rows.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import type { Caption } from '../../stage/facts.js';
import { messageTime } from '../../stage/pace.js';
import { effectsAtOnce, holdersOf, peersOf, reachableFrom, reachesMajority } from './cluster.js';
import { rivalWords, strandedWords } from './election_captions.js';
import { entryWords } from './entry_words.js';
import { capitalized, countWord, deedOf, disksOf, effectOf, shown } from './phrases.js';
import { caption } from './priorities.js';

export function writeCaptions(run: Run): Caption[] {
  const found: Caption[] = [];
  for (const seq of run.kinds.of('proposed')) found.push(proposalCaption(run, seq));
  for (const operation of run.operations.all)
    if (operation.result !== 0) found.push(resultCaption(run, operation));
  return [...found, ...requestCaptions(run), ...commitCaptions(run), ...lossCaptions(run)];
}

// Says whom a client asks, and why if it isn’t the first server that it asks.
function requestCaptions(run: Run): Caption[] {
  const { node: nodes, op, peer } = run.trace.events;
  const asked = new Map<number, Seq>(); // by operation: the last request
  const found: Caption[] = [];
  for (const seq of run.kinds.of('send')) {
    if (run.label(seq) !== 'request') continue;
    const operation = run.operations.of(op[seq]);
    if (!operation) continue;
    const [client, server] = [nameOf(nodes[seq]), nameOf(peer[seq])];
    const last = asked.get(op[seq]);
    asked.set(op[seq], seq);
    if (last === undefined) {
      found.push(caption(run, seq, 'replication',
        [`${client} asks ${server} to ${deedOf(operation, 'write')}.`]));
      continue;
    }
    const answer = answerBetween(run, last, seq);
    const again = peer[last] === peer[seq] ? `asks ${server} again` : `asks ${server} instead`;
    const reason = answer ? reasonIn(run, answer, seq)
      : `No answer came from ${nameOf(peer[last])}`;
    found.push(caption(run, seq, answer ? 'reply' : 'replication', [
      `${reason}, so ${client} ${again}.`,
      `It ${answer ? 'wants' : 'still wants'} to ${deedOf(operation, 'write')}.`]));
  }
  return found;
}

// Returns the answer that made a client send its request again, or 0. After a refusal, a client
// may wait a while, so the answer need not be the cause.
function answerBetween(run: Run, request: Seq, again: Seq): Seq {
  const { cause, node, op, peer } = run.trace.events;
  if (run.kindName(cause[again]) === 'deliver') return cause[again];
  const own = run.eventsAt(node[again]);
  return own.subarray(countUpTo(own, request), countUpTo(own, again)).findLast((seq) =>
    run.kindName(seq) === 'deliver' && op[seq] === op[again] && peer[seq] === peer[request]) ?? 0;
}

// Says why an answer doesn't end the operation. The server's role may have changed by `now`.
function reasonIn(run: Run, answer: Seq, now: Seq): string {
  const { msg, peer } = run.trace.events;
  if (isReplyTo(run, answer, 'opened')) return 'The session is open';
  if (isReplyTo(run, answer, 'expired')) return 'The session has expired';
  if (run.hasOwnState) // any server may answer, so its role is no reason
    return `${nameOf(peer[answer])} ` +
      (isReplyTo(run, answer, 'unknown') ? 'has no result' : 'has refused');
  const [led, leads] = [msg[answer], now].map((seq) => run.leaders(seq).includes(peer[answer]));
  return `${nameOf(peer[answer])} ` +
    (led !== leads ? 'has refused' : leads ? 'can’t answer yet' : 'doesn’t lead');
}

// Returns true if `seq` delivers a reply with this outcome. If the trace is too old to say, the
// effect of the applied entry shows it.
function isReplyTo(run: Run, seq: Seq, effect: string): boolean {
  const { a, cause, msg, op, term } = run.trace.events;
  const outcome = run.messages.outcome(msg[seq]);
  if (outcome !== undefined) return outcome === effect;
  return effectsAtOnce(run, cause[msg[seq]]).some((apply) => run.label(apply) === effect &&
    run.kinds.of('proposed').some((at) =>
      op[at] === op[seq] && a[at] === a[apply] && term[at] === term[apply]));
}

// By the effect of the second entry. If the leader never applies it, there is nothing to say.
const retryWords: Record<string, string | undefined> = {
  executed: 'It doesn’t recognize the retry, so it will apply it twice.',
  duplicate: 'It recognizes the retry, so it will apply it only once.',
};

function proposalCaption(run: Run, seq: Seq): Caption {
  const { a, node, op, term } = run.trace.events;
  const leader = node[seq];
  const name = nameOf(leader);
  const operation = run.operations.of(op[seq]);
  const effect = operation ? effectOf(operation) : 'an entry';
  if (run.logs.opensSession(a[seq], term[seq]))
    return caption(run, seq, 'replication', [`${name} appends an entry that opens a session.`,
      'With a session, the servers can recognize a client’s retries.']);
  if (!reachesMajority(run, leader, seq))
    return caption(run, seq, hasCopy(run, seq) ? 'replication' : 'leader',
      rivalWords(run, seq) ?? strandedWords(run, leader, seq, effect));
  if (run.logs.isExpired(a[seq], term[seq]))
    return caption(run, seq, 'commit', [`${name} gets ${effect} from an expired session.`,
      'The servers can’t tell whether it is a retry, so they must not execute it.']);
  if (hasCopy(run, seq))
    return caption(run, seq, 'commit', [`${name} gets ${effect} again.`,
      retryWords[run.label(appliedAt(run, seq))]]);
  return caption(run, seq, 'replication', [peersOf(run, leader, seq).length === 0
    ? `${name} appends ${effect} to its log.` : `${name} sends ${effect} to its followers.`]);
}

// Returns true if the leader's log has an earlier entry with the same operation.
function hasCopy(run: Run, seq: Seq): boolean {
  const { a, node, op, term } = run.trace.events;
  return run.logs.proposalsOf(op[seq]).some((before) => before < seq &&
    run.entry(node[seq], a[before], seq)?.term === term[before]);
}

// Returns the event at which the server later applies the proposed entry, or 0.
function appliedAt(run: Run, seq: Seq): Seq {
  const { a, node, term } = run.trace.events;
  const applies = run.kinds.of('apply');
  let i = countUpTo(applies, seq);
  while (i < applies.length && (node[applies[i]] !== node[seq] || a[applies[i]] < a[seq])) ++i;
  return a[applies[i]] === a[seq] && term[applies[i]] === term[seq] ? applies[i] : 0;
}

// Says which entries a leader has committed, and how many disks have the last one.
function commitCaptions(run: Run): Caption[] {
  const { a, node } = run.trace.events;
  const found: Caption[] = [];
  let known = 0; // the highest index that has been committed
  const committed = new Set<number>(); // operations
  for (const seq of run.kinds.of('commit')) {
    if (run.role(node[seq], seq) !== 'leader' || a[seq] <= known) continue;
    const effects: string[] = [];
    for (let index = known + 1; index <= a[seq] && effects.length < 4; ++index) {
      const entry = run.entry(node[seq], index, seq);
      const effect = entryWords(run, entry);
      if (!effect || committed.has(entry!.op)) continue; // a retry changes nothing
      if (run.logs.isExpired(index, entry!.term)) continue;
      committed.add(entry!.op);
      effects.push(effect);
    }
    const first = known + 1;
    known = a[seq];
    if (effects.length === 0) continue;
    const term = run.entry(node[seq], known, seq)?.term ?? 0;
    const disks = holdersOf(run, known, term, seq);
    const what = effects.length === 1 ? effects[0] : effects.length === 2
      ? effects.join(' and ') : `${known - first + 1} entries`;
    const [is, it] = effects.length === 1 ? ['is', 'it'] : ['are', 'them'];
    const configuration = run.configurations.of(node[seq], seq);
    // libraft counts the copies of an earlier term's entry, which a later leader may still replace.
    const isSafe = configuration.isQuorum(disks) && term === run.value(node[seq], 'term', seq);
    found.push(caption(run, seq, 'commit', isSafe
      ? [`${capitalizedNoun(what)} ${is} committed.`,
        missedWords(run, seq) || diskWords(configuration, disks, it)]
      : [`${nameOf(node[seq])} treats ${what} as committed.`]));
  }
  return found;
}

// Returns "3 of 5 disks have it, which is a majority."
function diskWords(configuration: Configuration, disks: number[], it: string): string {
  const { isJoint, majority, neededShare, voters } = configuration;
  if (voters.length === 1) return '';
  const share = configuration.share(disks);
  return `${share} ${disksOf(configuration)} have ${it}, ` + (isJoint ? 'a majority of each.'
    : share === neededShare ? 'which is a majority.' : `and ${majority} are enough.`);
}

// Says how far a server is behind that faults separate from the leader of this commit.
function missedWords(run: Run, seq: Seq): string {
  const { a, node } = run.trace.events;
  const near = reachableFrom(run, node[seq], seq);
  const far = peersOf(run, node[seq], seq).filter((other) => !near.includes(other));
  const missed = a[seq] - run.value(far[0] ?? node[seq], 'last', seq);
  return far.length === 1 && missed > 2
    ? `${nameOf(far[0])} has missed ${countWord(missed)} entries so far.` : '';
}

// Keys keep their case, but "the removal of city" starts a sentence.
function capitalizedNoun(text: string): string {
  return /^the (removal of|read of|final) /.test(text) ? capitalized(text) : text;
}

function resultCaption(run: Run, operation: Operation): Caption {
  const client = nameOf(operation.client);
  const key = shown(operation.key);
  const [first, second] = operation.args.map(shown);
  const { outcome, result, verb } = operation;
  if (operation.isFinal && ['ok', 'value', 'none'].includes(outcome))
    return caption(run, result, 'reply', [`${client} gets the answer to ${operation.words}.`]);
  const done: Record<string, string> = {
    put: `${client} learns that ${key} has been set to ${first}.`,
    cas: `${client} learns that ${key} has changed from ${first} to ${second}.`,
    append: `${client} learns that ${first} has been appended to ${key}.`,
    delete: `${client} learns that ${key} has been deleted.`,
  };
  const words: Record<string, [string, string?]> = {
    ok: [done[verb] ?? `${client} gets its answer.`],
    value: [`${client} reads ${key} and gets ${shown(operation.value)}.`],
    none: [`${client} reads ${key} and gets no value.`],
    refused: [`No server accepts ${client}’s request.`],
    timeout: [isReplyTo(run, run.trace.events.cause[result], 'expired')
      ? `${client}’s session has expired.` : `${client} gives up waiting for an answer.`,
      `It can’t know whether its request to ${deedOf(operation, 'write')} took effect.`],
  };
  const failed: [string, string?] =
    [`${client} learns that ${key} isn’t ${first}.`, 'So nothing has changed.'];
  return caption(run, result, 'reply',
    words[outcome] ?? (outcome.startsWith('failed') ? failed : [`${client} gets its answer.`]));
}

// A client whose answer is lost can’t know that its request succeeded.
function lossCaptions(run: Run): Caption[] {
  const { a, msg, op, peer, time } = run.trace.events;
  return [...run.kinds.of('drop')].flatMap((seq) => {
    const operation = run.operations.of(op[seq]);
    const isDone = a[seq] !== 0 && (run.messages.outcome(msg[seq]) ?? 'done') === 'done';
    if (run.label(seq) !== 'reply' || !operation || !isDone) return [];
    if (operation.result !== 0 && operation.result < seq) return []; // it has had another copy
    const client = nameOf(peer[seq]);
    const words: [string, string] = [`The reply to ${client} is lost.`, operation.verb === 'get'
      ? '' : `So ${client} doesn’t know that its write succeeded.`];
    // The picture shows the loss when the message is halfway.
    return { ...caption(run, seq, 'repair', words), time: time[seq] + messageTime(run) / 2 };
  });
}
