// The Event tab: the event's fields, the state that it changed, and facts that only a simulator
// knows, such as which disks had an acknowledged write.
import { h } from '../drawing/dom.js';
import type { Configuration } from '../engine/configurations.js';
import { commitOf, goneAt, holdersAt, isDurableVote, votesFor } from '../engine/evidence.js';
import { nameOf } from '../engine/names.js';
import { type Retry, retryBetween } from '../engine/retries.js';
import { countUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import { serverLines } from '../engine/server_lines.js';
import { printable } from '../engine/text.js';
import { formatTime, formatDuration } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { entryText, eventText, numberText, untilText } from '../engine/words.js';
import { detailFacts, type Fact, factList, linesBox } from '../panels/facts.js';
import { chain, eventLink } from './event_link.js';
import type { Model } from './model.js';
import { readPanel } from './read_panel.js';

export function eventPanel(model: Model): Node[] {
  const { run, view } = model;
  const { seq } = view;
  if (seq === 0) return [h('p', { class: 'quiet' }, 'The run has not started yet.')];
  return [
    h('p', { class: 'lead' }, eventText(run, seq)),
    factList(fields(run, seq)),
    ...ownWords(run, seq),
    ...changes(model, seq),
    ...message(model, seq),
    ...evidence(model, seq),
    ...readPanel(model, seq),
    ...chain('Caused by', run.causes.back(seq, 1).map((cause) => eventLink(model, cause))),
  ];
}

function fields(run: Run, seq: Seq): Fact[] {
  const { events } = run.trace;
  const { a = '', b = '', label = '' } = run.names.kinds[events.kind[seq]] ?? {};
  const facts: Fact[] = [
    ['event', `${seq} of ${run.last}`],
    ['time', formatTime(events.time[seq])],
    ['kind', run.kindName(seq).replaceAll('_', ' ')],
    ['at', events.node[seq] > 0 && nameOf(events.node[seq])],
    ['peer', events.peer[seq] > 0 && nameOf(events.peer[seq])],
    [label, run.isStep(seq, 'closing') ? 'liveness phase'
      : run.names.labelWord(events.kind[seq], events.label[seq]).replaceAll('_', ' ')],
    ['term', run.termOf(seq) || false],
    [a, numberText(run, events.a[seq])],
    b === 'until' ? ['lease', events.b[seq] === 0 ? 'none' : untilText(events.b[seq])]
      : [b, run.names.word(b, events.b[seq]) ?? numberText(run, events.b[seq])],
    ...detailFacts(run, seq),
  ];
  return facts.filter(([name]) => name && name !== 'token' && name !== 'ticket');
}

// Shows what another Raft logged at this event, or how it describes the message that it sends.
function ownWords(run: Run, seq: Seq): Node[] {
  const box = linesBox(serverLines(run, seq));
  return box ? [h('h3', {}, `In ${nameOf(run.trace.events.node[seq])}’s own words`), box] : [];
}

// Lists the changes of the servers' state.
function changes(model: Model, seq: Seq): Node[] {
  const { run } = model;
  const { facts } = run.trace;
  const list = h('ul', { class: 'changes' });
  for (let i = countUpTo(facts.seq, seq - 1); i < facts.count && facts.seq[i] === seq; ++i) {
    const field = run.names.fields[facts.slot[i] & 255] ?? '?';
    const words = (value: number) => {
      if (field === 'vote' || field === 'leader') return nameOf(value);
      return run.names.word(field, value)?.replaceAll('_', ' ') ?? numberText(run, value);
    };
    list.append(h('li', {}, `${nameOf(facts.slot[i] >> 8)} ${field}: `,
      h('span', { class: 'old' }, words(facts.before[i])), ' → ',
      h('strong', {}, words(facts.after[i]))));
  }
  return list.childElementCount === 0 ? [] : [h('h3', {}, 'State changes'), list];
}

// Shows when the event's message was sent and how it ended.
function message(model: Model, seq: Seq): Node[] {
  const { run } = model;
  const send = run.trace.events.msg[seq];
  if (send === 0) return [];
  const { time } = run.trace.events;
  const end = run.messages.end[send];
  const words = end === 0 ? 'still in flight when the run ended'
    : `in flight for ${formatDuration(time[end] - time[send])}`;
  return chain(`Message, ${words}`, [eventLink(model, send), end !== 0 && eventLink(model, end)]);
}

function evidence(model: Model, seq: Seq): Node[] {
  const { run, landmarks } = model;
  const { events } = run.trace;
  const kind = run.kindName(seq);
  if (run.hidesLog) return [];
  if (run.isElection(seq)) return votes(model, seq);
  if (kind === 'result' && events.term[seq] !== 0)
    return [
      ...holders(model, seq, [events.a[seq], events.term[seq]], 'when the client got its answer'),
      ...fates(model, events.op[seq]),
    ];
  if (kind === 'result' || kind === 'invoke') return fates(model, events.op[seq]);
  if (['proposed', 'append', 'apply'].includes(kind)) return duplicates(model, seq);
  if (kind === 'commit' && landmarks.firstCommit(events.a[seq], seq) === seq) {
    const entry = run.entry(events.node[seq], events.a[seq], seq);
    if (entry) return holders(model, seq, [entry.index, entry.term], 'when it was committed');
  }
  return [];
}

// Lists the votes for a new leader, and whether each was on disk when it was sent.
function votes(model: Model, seq: Seq): Node[] {
  const { run } = model;
  const node = run.trace.events.node[seq];
  const term = run.trace.events.term[seq];
  const configuration = run.configurations.of(node, seq);
  const counted = votesFor(run, node, term, seq);
  const items = counted.map((vote) => {
    const isDurable = isDurableVote(run, vote);
    const words = `${nameOf(vote.voter)}’s vote${voterNote(configuration, vote.voter)} was ` +
      (isDurable ? 'on disk' : 'not on disk when it was sent');
    return eventLink(model, vote.counted, words, isDurable ? '' : 'bad');
  });
  const count = configuration.share(counted.map(({ voter }) => voter));
  return chain(`Votes: ${count}, a majority is ${configuration.majority}`,
    items.length > 0 ? items : [h('li', {}, 'The trace has no counted vote.')]);
}

function voterNote({ voters }: Configuration, node: number): string {
  return voters.includes(node) ? '' : ' (not a voter)';
}

// Returns the configuration in which the entry was committed, or the current one if it wasn't yet.
function decidingConfiguration({ landmarks, run }: Model, index: number, seq: Seq): Configuration {
  const commit = landmarks.firstCommit(index, seq);
  return commit === 0 || commit > seq ? run.configurations.current(seq)
    : run.configurations.of(run.trace.events.node[commit], commit);
}

// Lists which servers had the entry, [index, term], after `seq`.
function holders(
  model: Model, seq: Seq, [index, term]: [number, number], when: string): Node[] {
  const { run } = model;
  const configuration = decidingConfiguration(model, index, seq);
  const durable: number[] = [];
  const list = factList(holdersAt(run, index, term, seq).map((holder) => {
    if (holder.state === 'on disk') durable.push(holder.node);
    const note = voterNote(configuration, holder.node);
    const isHeld = /disk|memory/.test(holder.state);
    const gone = isHeld ? goneAt(run, holder.node, index, seq) : 0;
    const lost = gone !== 0 && h('button', { class: 'value', click: () => model.goTo(gone) },
      `lost at ${formatTime(run.trace.events.time[gone])}`);
    const tone = holder.state === 'on disk' || note ? '' : 'bad';
    return [nameOf(holder.node), h('span', { class: tone }, `${holder.state}${note} `, lost)];
  }));
  const verdict = `${configuration.share(durable).replace(/^0/, 'None')} ${configuration.noun} ` +
    `had it on disk. A majority is ${configuration.majority}.`;
  return [
    h('h3', {}, `Where the entry was ${when}`),
    h('p', { class: 'quiet' }, printable(entryText(run, index, term, seq))), list,
    h('p', { class: configuration.isQuorum(durable) ? 'good' : 'bad' }, verdict),
  ];
}

// If a retry put the same operation into another entry, shows what happened to both.
function duplicates(model: Model, seq: Seq): Node[] {
  const { logs } = model.run;
  const op = logs.operationAt(seq);
  return op !== 0 && logs.proposalsOf(op).length > 1 ? fates(model, op) : [];
}

// Shows what happened to a write, even if its client never heard of it.
function fates(model: Model, op: number): Node[] {
  const { run, landmarks } = model;
  const operation = run.operations.of(op);
  if (!operation || run.hasOwnState) return [];
  const found = run.logs.proposalsOf(operation.op);
  if (found.length === 0)
    return operation.verb === 'get' ? []
      : [h('h3', {}, 'Outcome'), h('p', {}, 'No leader appended it to its log.')];
  return chain('Outcome', found.flatMap((proposed, i) => {
    const index = run.trace.events.a[proposed];
    const committed = commitOf(run, landmarks, proposed);
    const removed = goneAt(run, run.trace.events.node[proposed], index, proposed);
    const retry = i > 0 && retryBetween(run, found[i - 1], proposed);
    const fate = (seq: Seq, words: string, tone: 'good' | 'bad') =>
      seq !== 0 && eventLink(model, seq, `entry ${index} is ${words}`, tone);
    return [
      retry && retry.lost !== 0 && eventLink(model, retry.lost),
      retry && eventLink(model, retry.again, retryText(run, retry)),
      eventLink(model, proposed),
      fate(committed, 'committed, so the operation took effect', 'good'),
      fate(removed, `removed from that log${committed ? '' : ' without being committed'}`, 'bad'),
      !removed && !committed && h('li', { class: 'quiet' }, 'no server knew that it was committed'),
    ];
  }));
}

function retryText({ trace: { events } }: Run, { first, again }: Retry): string {
  const [client, server, next] = [events.node[again], events.peer[first], events.peer[again]];
  const waited = formatDuration(events.time[again] - events.time[first]);
  return `${nameOf(client)} sends the request again, to ${nameOf(next)}, because ` +
    `${nameOf(server)} has not answered for ${waited}`;
}
