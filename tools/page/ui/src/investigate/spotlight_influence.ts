// A link from a fault or a step of the scenario to the explanation, and the parts that make one.
import type { Fault } from '../engine/faults.js';
import { nameOf } from '../engine/names.js';
import { countUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import { eventText } from '../engine/words.js';

// A fault, an `elect` step, or a request of the administrator.
export type Disturbance = Pick<Fault, 'on' | 'off' | 'lasts' | 'text'>;

export interface Influence {
  fault: Disturbance;
  seq: Seq; // when it acted on a message or server; 0: unknown
  node: number; // that server, or the message's sender
  effect: string; // "delays n2’s vote reply"; '' if unknown
}

const mostEventsSearched = 5000;

// Returns the server's last event after `start` and up to `seq` that has this kind and passes the
// test. Returns 0 if none of its recent events does.
export function lastEvent(
  run: Run, [server, seq, start = 0]: number[], kind: string, test = (_: Seq) => true): Seq {
  const events = run.eventsAt(server);
  const count = countUpTo(events, seq);
  const first = Math.max(countUpTo(events, start), count - mostEventsSearched);
  const [kinds, wanted] = [run.trace.events.kind, run.names.kind(kind)];
  for (let i = count - 1; i >= first; --i)
    if (kinds[events[i]] === wanted && test(events[i])) return events[i];
  return 0;
}

// Returns the fault behind the server's last crash up to `seq`, if any.
export function lastCrashOf(run: Run, server: number, seq: Seq): Influence[] {
  const crash = run.kinds.byNode('crash')(server).findLast((event) => event <= seq);
  return faultBehind(run, crash ?? 0, 'brings down');
}

// Returns the fault that caused a crash or a pause, if any.
export function faultBehind(run: Run, seq: Seq, verb: string): Influence[] {
  const { cause, node } = run.trace.events;
  const fault = run.faults.at(cause[seq]);
  return fault ? [{ fault, seq, node: node[seq], effect: `${verb} ${nameOf(node[seq])}` }] : [];
}

// Links `step` to a server's event `seq`, if it is an `elect` step or a request.
export function linkStep(run: Run, step: Seq, seq: Seq, effect: string): Influence[] {
  const { a: line, cause, node } = run.trace.events;
  const isElect = run.isStep(step, 'elect');
  if (!isElect && run.kindName(step) !== 'requested') return [];
  const source = isElect ? step : cause[step];
  const place = isElect || run.isStep(source, 'request') ? ` (line ${line[source]})` : '';
  const fault = { on: step, off: 0, lasts: false, text: eventText(run, step) + place };
  return [{ fault, seq, node: node[seq], effect }];
}

// Returns the same links with a consequence added to each effect.
export function leadingTo(influences: Influence[], consequence: string): Influence[] {
  return influences.map((one) => ({ ...one, effect: one.effect + consequence }));
}
