// Words the labels of the spotlight. They are short, because the Explain tab has the sentences.
import { nameOf } from '../engine/names.js';
import type { Run } from '../engine/run.js';
import { formatDuration } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { failureTitle } from '../engine/verdict.js';
import { eventText, messageText, operationText, outcomeText } from '../engine/words.js';
import { headingOf } from '../panels/explanation.js';
import type { Model } from './model.js';
import type { Influence } from './spotlight_messages.js';

export interface Label {
  seq: Seq;
  number: number; // in the short explanation; 0: it isn't listed there
  lines: string[];
  tone: 'bad' | 'accent' | 'fault';
  isSolid: boolean;
}

// Returns the labels of the events on the lanes, the decisive one first.
export function eventLabels({ run, report, spotlight, verdictEvent }: Model): Label[] {
  const { arrivals, decisive, events, operations, server } = spotlight;
  const { op, time } = run.trace.events;
  // A violation is never listed itself, but the event that it follows is.
  const harm = run.kindName(verdictEvent) === 'result' ? verdictEvent
    : events.filter((seq) => seq <= verdictEvent && time[seq] === time[verdictEvent]).at(-1);
  const unlisted = [
    ...operations.map(({ invoke, result }) => (events.includes(invoke) ? 0 : result || invoke)),
    ...arrivals.filter((end) => end <= spotlight.end && remarksOn(run, end).length > 0),
    // A client's request already has the label of its operation.
    op[spotlight.input] === 0 ? spotlight.input : 0,
  ];
  const lacksFault = spotlight.faults.length === 0 && run.faults.between(1, decisive).length > 0;
  const seqs = [...new Set([decisive, ...events, ...unlisted])];
  return seqs.filter((seq) => seq > 0 && !run.faults.at(seq)).map((seq) => ({
    seq, number: events.indexOf(seq) + 1, isSolid: seq === decisive,
    tone: seq === decisive || seq === harm ? 'bad' : 'accent',
    lines: [
      shortText(run, seq), contentsOf(run, seq), remarksOn(run, seq).join(', '),
      seq === decisive && server !== 0 ? headingOf(report.opening!) : '',
      seq === harm ? failureTitle(report) : '',
      seq === decisive && lacksFault ? 'No fault is linked to these events' : '',
    ].filter(Boolean),
  }));
}

// Quotes the scenario's line if the fault has one to itself, unlike the faults of `chaos`.
export function faultLabel({ run, spotlight }: Model, { fault, effect }: Influence): Label {
  const { a: line, cause } = run.trace.events;
  const step = cause[fault.on];
  const words =
    run.isStep(step, 'fault') ? `${eventText(run, step)} (line ${line[step]})` : fault.text;
  const number = spotlight.events.indexOf(fault.on) + 1;
  return {
    seq: fault.on, number, tone: 'fault',
    isSolid: number > 0 || fault === spotlight.faults[0].fault,
    lines: [effect ? `${words}: ${effect}` : words],
  };
}

function shortText(run: Run, seq: Seq): string {
  const { msg, node, op, peer } = run.trace.events;
  const operation = run.operations.of(op[seq]);
  const [actor, kind] = [nameOf(node[seq]), run.kindName(seq)];
  if (kind === 'deliver') return `${actor} gets ${messageText(run, msg[seq])}`;
  if (kind === 'send') return `${messageText(run, seq)} leaves for ${nameOf(peer[seq])}`;
  if (kind === 'read_served') return `${actor} serves ${operationText(run, op[seq])}`;
  if (operation?.client === node[seq]) return outcomeText(operation);
  return eventText(run, seq);
}

// Returns what a message between servers says, such as "term 2, accepted, entry 5".
function contentsOf(run: Run, seq: Seq): string {
  const { a: index, msg, op, term } = run.trace.events;
  const send = run.kindName(seq) === 'send' ? seq : msg[seq];
  if (send === 0 || op[send] !== 0 || term[send] === 0) return '';
  const commit = run.details.number(send, 'commit');
  return [
    `term ${term[send]}`, run.messages.outcome(send), index[send] > 0 && `entry ${index[send]}`,
    commit && `commit index ${commit}`,
  ].filter(Boolean).join(', ');
}

// Returns what is unusual about a delivery, or the entry that an acknowledged write became.
function remarksOn(run: Run, seq: Seq): string[] {
  const { a: index, b: copy, node, op, term } = run.trace.events;
  const kind = run.kindName(seq);
  if (kind === 'result' && run.label(seq) === 'ok' && index[seq] > 0)
    return [`entry ${index[seq]}`];
  if (kind !== 'deliver') return [];
  // Messages about an operation use `term` for something else.
  const isOld = op[seq] === 0 && term[seq] > 0 && term[seq] < run.value(node[seq], 'term', seq - 1);
  const transitTime = run.messages.transitTime(seq);
  return [
    run.messages.isLate(transitTime) && `late: it took ${formatDuration(transitTime)}`,
    copy[seq] > 0 && 'a duplicate',
    isOld && `from the earlier term ${term[seq]}`,
  ].filter((remark) => remark !== false);
}
