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
import { entryText, eventText, numberText, operationText, untilText } from '../engine/words.js';
import { eventLink, linesBox } from './event_link.js';
import type { Model } from './model.js';
import { readPanel } from './read_panel.js';

export function eventPanel(model: Model): Node[] {
  const { run, view } = model;
  const { seq } = view;
  if (seq === 0) return [h('p', { class: 'quiet' }, 'The run has not started yet.')];
  return [
    h('p', { class: 'lead' }, eventText(run, seq)),
    fields(model, seq),
    ...ownWords(run, seq),
    ...changes(model, seq),
    ...message(model, seq),
    ...evidence(model, seq),
    ...readPanel(model, seq),
    ...before(model, seq),
  ];
}

function fields(model: Model, seq: Seq): HTMLElement {
  const { run } = model;
  const { events } = run.trace;
  const row = run.names.kinds[events.kind[seq]];
  const list = h('dl', { class: 'facts' });
  const add = (name: string, value: string) => list.append(h('dt', {}, name), h('dd', {}, value));
  add('event', `${seq} of ${run.last}`);
  add('time', formatTime(events.time[seq]));
  add('kind', run.kindName(seq).replaceAll('_', ' '));
  if (events.node[seq]) add('at', nameOf(events.node[seq]));
  if (events.peer[seq]) add('peer', nameOf(events.peer[seq]));
  const label = run.names.labelWord(events.kind[seq], events.label[seq]);
  if (row?.label) add(row.label, run.isStep(seq, 'closing') ? 'liveness phase'
    : label.replaceAll('_', ' '));
  if (events.term[seq]) add('term', String(events.term[seq]));
  if (row?.a) add(row.a.replaceAll('_', ' '), numberText(run, events.a[seq]));
  const word = run.names.word(row?.b, events.b[seq]);
  if (row?.b === 'until') add('lease', events.b[seq] === 0 ? 'none' : untilText(events.b[seq]));
  else if (row?.b && row.b !== 'token' && row.b !== 'ticket')
    add(row.b.replaceAll('_', ' '), word ?? numberText(run, events.b[seq]));
  if (events.op[seq]) add('operation', operationText(run, events.op[seq]));
  for (const [name, value] of run.details.all(events.msg[seq] || seq))
    add(name.replaceAll('_', ' '), value.replaceAll('_', ' '));
  return list;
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
  const list = h('ol', { class: 'chain' });
  list.append(h('li', {}, eventLink(model, send)));
  if (end !== 0) list.append(h('li', {}, eventLink(model, end)));
  const words = end === 0 ? 'still in flight when the run ended'
    : `in flight for ${formatDuration(time[end] - time[send])}`;
  return [h('h3', {}, `Message, ${words}`), list];
}

function evidence(model: Model, seq: Seq): Node[] {
  const { run, landmarks } = model;
  const { events } = run.trace;
  const kind = run.kindName(seq);
  if (run.isElection(seq)) return votes(model, seq);
  if (kind === 'result' && events.term[seq] !== 0)
    return [
      ...holders(model, seq, [events.a[seq], events.term[seq]], 'when the client got its answer'),
      ...fates(model, events.op[seq]),
    ];
  if (kind === 'result' || kind === 'invoke') return fates(model, events.op[seq]);
  if (['proposed', 'append', 'apply'].includes(kind)) return duplicates(model, seq);
  if (kind === 'commit' && landmarks.firstCommit(events.a[seq]) === seq) {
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
  const list = h('ul', { class: 'holders' });
  const configuration = run.configurations.of(node, seq);
  const counted = votesFor(run, node, term, seq);
  for (const vote of counted) {
    const isDurable = isDurableVote(run, vote);
    const words = isDurable ? 'vote was on disk' : 'vote was not on disk when it was sent';
    list.append(h('li', { class: isDurable ? '' : 'bad' },
      h('button', { class: 'event-link', click: () => model.goTo(vote.counted) },
        h('span', { class: 'when' }, nameOf(vote.voter)),
        h('span', { class: 'what' }, words + voterNote(configuration, vote.voter)))));
  }
  const count = configuration.share(counted.map(({ voter }) => voter));
  return [h('h3', {}, `Votes: ${count}, a majority is ${configuration.majority}`), list];
}

function voterNote({ voters }: Configuration, node: number): string {
  return voters.includes(node) ? '' : ' (not a voter)';
}

// Returns the configuration in which the entry was committed, or the current one if it wasn't yet.
function decidingConfiguration({ landmarks, run }: Model, index: number, seq: Seq): Configuration {
  const commit = landmarks.firstCommit(index);
  return commit === 0 || commit > seq ? run.configurations.current(seq)
    : run.configurations.of(run.trace.events.node[commit], commit);
}

// Lists which servers had the entry, [index, term], after `seq`.
function holders(
  model: Model, seq: Seq, [index, term]: [number, number], when: string): Node[] {
  const { run } = model;
  const list = h('ul', { class: 'holders' });
  const configuration = decidingConfiguration(model, index, seq);
  const durable: number[] = [];
  for (const holder of holdersAt(run, index, term, seq)) {
    if (holder.state === 'on disk') durable.push(holder.node);
    const note = voterNote(configuration, holder.node);
    const isHeld = /disk|memory/.test(holder.state);
    const gone = isHeld ? goneAt(run, holder.node, index, seq) : 0;
    const lost = gone !== 0 && h('button', { class: 'value', click: () => model.goTo(gone) },
      `lost at ${formatTime(run.trace.events.time[gone])}`);
    list.append(h('li', { class: holder.state === 'on disk' || note ? '' : 'bad' },
      h('span', { class: 'when' }, nameOf(holder.node)),
      h('span', { class: 'what' }, holder.state + note, lost)));
  }
  const verdict = `${configuration.share(durable).replace(/^0/, 'None')} ${configuration.noun} ` +
    `had it on disk. A majority is ${configuration.majority}.`;
  return [
    h('h3', {}, `Where the entry was ${when}`),
    h('p', { class: 'quiet' }, printable(entryText(run, index, term))), list,
    h('p', { class: configuration.isQuorum(durable) ? 'good' : 'bad' }, verdict),
  ];
}

// If a retry put the same operation into another entry, shows what happened to both.
function duplicates(model: Model, seq: Seq): Node[] {
  const { logs, trace: { events } } = model.run;
  const op = logs.operationIn(events.a[seq], events.term[seq]);
  return op !== 0 && logs.proposalsOf(op).length > 1 ? fates(model, op) : [];
}

// Shows what happened to a write, even if its client never heard of it.
function fates(model: Model, op: number): Node[] {
  const { run, landmarks } = model;
  const operation = run.operations.of(op);
  if (!operation) return [];
  const found = run.logs.proposalsOf(operation.op);
  if (found.length === 0)
    return operation.verb === 'get' ? []
      : [h('h3', {}, 'Outcome'), h('p', {}, 'No leader appended it to its log.')];
  const list = h('ol', { class: 'chain' });
  found.forEach((proposed, i) => {
    const index = run.trace.events.a[proposed];
    const committed = commitOf(run, landmarks, proposed);
    const removed = goneAt(run, run.trace.events.node[proposed], index, proposed);
    const add = (className: string, what: Node) => list.append(h('li', { class: className }, what));
    const link = (seq: Seq, words?: string) => eventLink(model, seq, words);
    const retry = i > 0 && retryBetween(run, found[i - 1], proposed);
    if (retry && retry.lost) add('', link(retry.lost));
    if (retry) add('', link(retry.again, retryText(run, retry)));
    add('', link(proposed));
    const entry = `entry ${index} is`;
    if (committed)
      add('good', link(committed, `${entry} committed, so the operation took effect`));
    const never = committed ? '' : ' without being committed';
    if (removed) add('bad', link(removed, `${entry} removed from that log${never}`));
    else if (!committed)
      add('bad', h('span', { class: 'quiet' }, 'no server knew that it was committed'));
  });
  return [h('h3', {}, 'Outcome'), list];
}

function retryText({ trace: { events } }: Run, { first, again }: Retry): string {
  const [client, server, next] = [events.node[again], events.peer[first], events.peer[again]];
  const waited = formatDuration(events.time[again] - events.time[first]);
  return `${nameOf(client)} sends the request again, to ${nameOf(next)}, because ` +
    `${nameOf(server)} has not answered for ${waited}`;
}

function before(model: Model, seq: Seq): Node[] {
  const cause = model.run.trace.events.cause[seq];
  if (cause === 0) return [];
  return [h('h3', {}, 'Caused by'), eventLink(model, cause)];
}
