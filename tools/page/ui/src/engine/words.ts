// Words for the parts of events. The module makes the sentence for a whole event.
import { nameOf } from './names.js';
import type { Operation } from './operations.js';
import type { Run } from './run.js';
import { printable, quotedWord } from './text.js';
import { formatTime } from './time_format.js';
import { exact, type Seq } from './trace.js';

// Returns the operation's request, such as "put x 1", or its ID if the trace lacks the request.
export function operationText(run: Run, op: number): string {
  const operation = run.operations.of(op);
  if (operation) return printable(operation.words);
  return op === 0 ? '–' : `operation ${exact(run.trace, op).toString(16)}`;
}

// Returns an operation with its outcome, such as "put x 1 → ok".
export function outcomeText({ outcome, value, words }: Operation): string {
  const known = outcome === 'value' ? quotedWord(value) : outcome.replaceAll('_', ' ');
  return `${printable(words)} → ${outcome === '' || outcome === 'timeout' ? '?' : known}`;
}

// Returns a message with its sender, such as "n2’s append entries reply".
export function messageText(run: Run, send: Seq): string {
  const kind = run.label(send).replace('other', 'message').replaceAll('_', ' ');
  return `${nameOf(run.trace.events.node[send])}’s ${kind}`;
}

// Formats a number of an event. Small negative numbers, stored in two's complement, get a sign.
export function numberText(run: Run, double: number): string {
  if (double >= 0) return String(double);
  const whole = exact(run.trace, double);
  const signed = BigInt.asIntN(64, whole);
  return signed < 0 && signed > -(1n << 53n) ? String(signed) : `0x${whole.toString(16)}`;
}

// Returns the entry's index and term, and its operation if that is known.
export function entryText(run: Run, index: number, term: number, seq: Seq): string {
  const op = run.logs.operationIn(index, term, seq);
  return `entry ${index} (term ${term})${op === 0 ? '' : ` with ${operationText(run, op)}`}`;
}

export function eventText(run: Run, seq: Seq): string {
  return seq === 0 ? '' : run.trace.words(seq)[0];
}

// Describes the end of a lease. A huge time is a negative number: see exact().
export function untilText(time: number): string {
  return time > 0 && time < Infinity ? `until ${formatTime(time)}` : 'without an end';
}

const lossWords: Record<string, string> = {
  loss: 'random loss', cut: 'the link is cut', down: 'the receiver is down',
  rule: 'a fault dropped it',
};

// Says why a message is lost.
export function lossText({ names, trace: { events } }: Run, drop: Seq): string {
  const causes = names.kinds[events.kind[drop]]?.b;
  const cause = names.word(causes, events.b[drop]) ?? 'unknown';
  return lossWords[cause] ?? cause;
}
