// Finds the faults that acted on a message, and the messages whose absence a server has felt.
import type { Fault } from '../engine/faults.js';
import { isServer, nameOf } from '../engine/names.js';
import { countUpTo, lastUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import { messageText } from '../engine/words.js';

export interface Influence {
  fault: Fault;
  seq: Seq; // when it acted on a message or server; 0: unknown
  node: number; // that server, or the message's sender
  effect: string; // "delays n2’s vote reply"; '' if unknown
}

const faultsByLoss: Record<string, string[]> = { cut: ['cut', 'partition'], rule: ['drop'] };
const mostSendsSearched = 20_000;

// Returns the faults that lost, duplicated, or delayed a message up to `end`, which is its
// delivery, its loss, or an event at which it is still in flight. The trace doesn't say which
// messages `hold any 5%` picks, so such a fault counts only if no other explains the effect.
export function onMessage(run: Run, send: Seq, end: Seq): Influence[] {
  const { b, msg, node, peer, time } = run.trace.events;
  const blame = (verb: string, seq: Seq, kinds: string[]) => {
    const faults = run.links.faultsOn(node[send], peer[send], seq).filter(({ kind, messages }) =>
      kinds.includes(kind) && ['any', run.label(send)].includes(messages));
    const certain = faults.filter(isCertain);
    const effect = `${verb} ${messageText(run, send)}`;
    return (certain.length > 0 ? certain : faults)
      .map((fault) => ({ fault, seq: send, node: node[send], effect }));
  };
  const fate = msg[end] === send ? run.kindName(end) : 'in flight';
  if (fate === 'drop') {
    const reason = run.names.word('drop', b[end]) ?? '';
    return reason === 'down' ? lastCrashOf(run, peer[send], end)
      : blame('drops', end, faultsByLoss[reason] ?? []);
  }
  const isCopy = fate === 'deliver' && b[end] > 0;
  const duplicates = isCopy ? blame('duplicates', send, ['duplicate']) : [];
  const transitTime = time[end] - time[send];
  if (!run.messages.isLate(transitTime)) return duplicates;
  // A stream retransmits what a cut link loses, so there a cut delays messages, too.
  const delays = blame('delays', send, ['hold', 'delay', 'slow', 'cut', 'partition'])
    .filter(({ fault: { by } }) => by === 0 || 4 * by > transitTime);
  const pauses = run.pausesOf(peer[send]).filter(({ from, to }) => from < end && to > send)
    .flatMap(({ from }) => faultBehind(run, from, 'pauses'));
  return [...duplicates, ...delays, ...pauses];
}

// Returns the faults behind the last message that would have told a server something that it
// doesn't know at its event `seq`. Say n1 sends n2 a snapshot up to entry 5, which a fault holds.
// Then n2 fails on a heartbeat with commit index 5. That is on time, but the fault matters.
export function withheldFrom(run: Run, seq: Seq): Influence[] {
  const { node, peer } = run.trace.events;
  const sends = run.kinds.of('send');
  const count = countUpTo(sends, seq);
  for (const send of sends.slice(Math.max(0, count - mostSendsSearched), count).reverse()) {
    if (peer[send] !== node[seq] || !isServer(node[send])) continue;
    const end = Math.min(run.messages.end[send] || seq, seq);
    const hasArrived = end === run.messages.end[send] && !run.messages.isLost(send);
    const news = hasArrived ? '' : newsIn(run, send, seq - 1);
    const found = news ? onMessage(run, send, end) : [];
    if (found.length === 0) continue;
    const lack = `; ${nameOf(node[seq])} lacks ${news}`;
    return found.map((one) => ({ ...one, effect: one.effect + lack }));
  }
  return [];
}

// Returns what a message would tell its receiver after `seq`, such as "entry 5", or ''.
function newsIn(run: Run, send: Seq, seq: Seq): string {
  const { a, node, peer, term } = run.trace.events;
  const [sender, receiver] = [run.server(node[send], send), run.server(peer[send], seq)];
  if (sender.role === 'leader' && !run.messages.shape(send).isReply) {
    // A heartbeat may name no entry, but it would have started the receiver's catching up.
    const index = a[send] || sender.committed;
    const termOf = (server: number, moment: Seq) => run.entry(server, index, moment)?.term ?? 0;
    const isNeeded = sender.term >= receiver.term || index <= sender.committed;
    if (isNeeded && termOf(sender.node, send) > termOf(receiver.node, seq)) return `entry ${index}`;
    return sender.term > receiver.term ? `term ${sender.term}` : '';
  }
  if (term[send] !== receiver.term || receiver.role === 'follower') return '';
  const outcome = run.messages.outcome(send);
  if (outcome === 'granted' && receiver.role === 'candidate') return 'that vote';
  return outcome === 'accepted' && a[send] > receiver.committed ? 'that acknowledgment' : '';
}

// Returns the fault behind the server's last crash up to `seq`, if any.
export function lastCrashOf(run: Run, server: number, seq: Seq): Influence[] {
  return faultBehind(run, lastUpTo(run.kinds.byNode('crash')(server), seq), 'brings down');
}

// Returns the fault that caused a crash or a pause, if any.
export function faultBehind(run: Run, seq: Seq, verb: string): Influence[] {
  const { cause, node } = run.trace.events;
  const fault = run.faults.at(cause[seq]);
  return fault ? [{ fault, seq, node: node[seq], effect: `${verb} ${nameOf(node[seq])}` }] : [];
}

// Returns true if the fault acts on every message of its kind on its links.
export function isCertain({ answer, nth, share }: Fault): boolean {
  return answer === '' && nth === 0 && share === 100;
}
