// Finds the faults that acted on the messages and servers of a short explanation.
import type { Fault } from '../engine/faults.js';
import { isServer, nameOf } from '../engine/names.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import { messageText } from '../engine/words.js';

export interface Influence {
  fault: Fault;
  seq: Seq; // when it acted on a message or server; 0: unknown
  node: number; // that server, or the message's sender
  effect: string; // "delays n2’s vote reply"; '' if unknown
}

interface Evidence {
  events: Seq[];
  decisive: Seq;
  arrivals: Seq[];
}

const mostFaults = 3; // unless the explanation itself lists more
const faultsByLoss: Record<string, string[]> = { cut: ['cut', 'partition'], rule: ['drop'] };
const silencing = ['cut', 'partition', 'drop', 'hold'];
const afterCrash = ['crash', 'boot', 'recovered', 'disk_lost', 'file_lost'];

// Returns the faults that the explanation lists, and then the others with the closest link to it.
export function influencesOn(run: Run, evidence: Evidence): Influence[] {
  const found = [
    ...evidence.arrivals.flatMap((end) => onMessage(run, end)),
    ...crashes(run, evidence), ...cutsOff(run, evidence),
  ].filter(({ fault }) => !fault.isTrick);
  const listed = evidence.events.flatMap((seq) => run.faults.at(seq) ?? []);
  const faults = new Set([...listed, ...found.map(({ fault }) => fault)]);
  return [...faults].slice(0, Math.max(mostFaults, listed.length)).map((fault) =>
    found.find((one) => one.fault === fault) ?? { fault, seq: 0, node: 0, effect: '' });
}

// Returns the faults that lost, duplicated, or delayed a message. The trace doesn't say which
// messages `hold any 5%` picks, so such a fault counts only if no other explains the effect.
function onMessage(run: Run, end: Seq): Influence[] {
  const { b, msg, node, peer } = run.trace.events;
  const send = msg[end];
  const blame = (verb: string, seq: Seq, kinds: string[]) => {
    const faults = run.links.faultsOn(node[send], peer[send], seq).filter(({ kind, messages }) =>
      kinds.includes(kind) && ['any', run.label(send)].includes(messages));
    const certain = faults.filter(isCertain);
    const effect = `${verb} ${messageText(run, send)}`;
    return (certain.length > 0 ? certain : faults)
      .map((fault) => ({ fault, seq: send, node: node[send], effect }));
  };
  if (run.kindName(end) === 'drop')
    return blame('drops', end, faultsByLoss[run.names.word('drop', b[end]) ?? ''] ?? []);
  const duplicates = b[end] > 0 ? blame('duplicates', send, ['duplicate']) : [];
  if (!run.messages.isLate(end)) return duplicates;
  // A stream retransmits what a cut link loses, so there a cut delays messages, too.
  const delays = blame('delays', send, ['hold', 'delay', 'slow', 'cut', 'partition'])
    .filter(({ fault: { by } }) => by === 0 || 4 * by > run.messages.transitTime(end));
  const pauses = run.pausesOf(peer[send]).filter(({ from, to }) => from < end && to > send)
    .flatMap(({ from }) => faultBehind(run, from, 'pauses'));
  return [...duplicates, ...delays, ...pauses];
}

// Returns the crashes from which the explanation's servers recover, and the first crash of the
// deciding server between its decision and the harm, at which it may forget a promise.
function crashes(run: Run, { events, decisive }: Evidence): Influence[] {
  const { node } = run.trace.events;
  const crashesOf = run.kinds.byNode('crash');
  const before = events.filter((seq) => afterCrash.includes(run.kindName(seq)))
    .flatMap((seq) => crashesOf(node[seq]).filter((crash) => crash <= seq).slice(-1));
  const after = crashesOf(node[decisive]).filter((seq) => seq > decisive && seq < events.at(-1)!);
  return [...before, ...after.slice(0, 1)].flatMap((seq) => faultBehind(run, seq, 'brings down'));
}

// Returns the fault that caused a crash or a pause, if any.
function faultBehind(run: Run, seq: Seq, verb: string): Influence[] {
  const { cause, node } = run.trace.events;
  const fault = run.faults.at(cause[seq]);
  return fault ? [{ fault, seq, node: node[seq], effect: `${verb} ${nameOf(node[seq])}` }] : [];
}

// Returns the faults that cut the deciding server off from another server of the explanation when
// that one acted.
function cutsOff(run: Run, { events, decisive }: Evidence): Influence[] {
  const { node, peer } = run.trace.events;
  const server = [node[decisive], peer[decisive]].find(isServer) ?? 0;
  return events.flatMap((seq) => {
    const other = [node[seq], peer[seq]].find(isServer) ?? server;
    if (other === server) return [];
    const effect = `keeps ${nameOf(server)} from hearing ${nameOf(other)}`;
    return run.links.faultsOn(other, server, seq)
      .filter(({ kind, messages }) => silencing.includes(kind) && messages === 'any')
      .filter(isCertain).map((fault) => ({ fault, seq, node: server, effect }));
  });
}

// Returns true if the fault acts on every message of its kind on its links.
function isCertain({ answer, nth, share }: Fault): boolean {
  return answer === '' && nth === 0 && share === 100;
}
