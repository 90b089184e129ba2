// Says what a message contains. Old traces and other Rafts have only its term and an index.
import { nameOf } from './names.js';
import type { Run } from './run.js';
import type { Seq } from './trace.js';

const reasons = new Map([
  ['stale_term', 'the request is from an earlier term'],
  ['already_voted', 'it has voted for another server'],
  ['log_behind', 'the candidate’s log is behind'],
  ['before_joining', 'the candidate’s log ends before the voter joined'],
]);

// Returns "term 2, rejected at entry 5: its log ends at entry 3". `seq` is any event of a message
// between servers.
export function contentWords(run: Run, seq: Seq): string {
  const { a, msg, term } = run.trace.events;
  const parts = run.messages.outcome(msg[seq]) === undefined
    ? [...entryWords(run, msg[seq], a[seq]), ...chunkWords(run, msg[seq])]
    : [answerWords(run, msg[seq], a[seq])];
  return [`term ${term[seq]}`, ...parts].join(', ');
}

// Returns ": refused, try n2" for the reply to a client, or '' if the outcome is unknown.
export function replyWords(run: Run, seq: Seq): string {
  const send = run.trace.events.msg[seq];
  const outcome = run.messages.outcome(send);
  const leader = run.details.number(send, 'leader');
  if (outcome === undefined) return '';
  const session = outcome === 'opened' || outcome === 'expired' ? 'session ' : '';
  return `: ${session}${outcome}${leader ? `, try ${nameOf(leader)}` : ''}`;
}

function entryWords({ details }: Run, send: Seq, last: number): string[] {
  const [lastTerm, previous, previousTerm, commit] =
    ['last_term', 'prev_index', 'prev_term', 'commit'].map((name) => details.number(send, name));
  if (lastTerm === undefined) return last > 0 ? [`up to entry ${last}`] : [];
  const end = `entry ${last} (term ${lastTerm})`;
  if (previous === undefined) return [last > 0 ? `up to ${end}` : 'empty log'];
  const entries = last <= previous ? 'no entries' : last === previous + 1 ? end : `up to ${end}`;
  const after = previous > 0 ? ` after entry ${previous} (term ${previousTerm})` : '';
  return [entries + after, `commit index ${commit}`];
}

function chunkWords({ details }: Run, send: Seq): string[] {
  const [offset, end, size] = ['offset', 'end', 'size'].map((name) => details.number(send, name));
  if (offset === undefined) return [];
  return [size === undefined
    ? `has ${end} bytes after the chunk at ${offset}` : `bytes ${offset} to ${end} of ${size}`];
}

function answerWords({ details, messages }: Run, send: Seq, index: number): string {
  const outcome = messages.outcome(send);
  const reason = details.word(send, 'reason');
  if (reason === undefined) return `${outcome}${index > 0 ? ` up to entry ${index}` : ''}`;
  const next = details.number(send, 'next_index');
  const conflict = details.number(send, 'conflict_term');
  let why = reasons.get(reason) ?? reason.replaceAll('_', ' ');
  if (conflict !== undefined) why = `it has term ${conflict} from entry ${next} on`;
  else if (next === 1) why = 'its log is empty';
  else if (next !== undefined) why = `its log ends at entry ${next - 1}`;
  return `${outcome}${index > 0 ? ` at entry ${index}` : ''}: ${why}`;
}
