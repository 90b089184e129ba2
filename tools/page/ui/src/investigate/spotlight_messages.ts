// Finds the faults that acted on a message, and the messages whose absence a server has felt.
import type { Fault } from '../engine/faults.js';
import { isServer, nameOf } from '../engine/names.js';
import { countUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import { messageText } from '../engine/words.js';
import { faultBehind, type Influence, lastCrashOf, leadingTo } from './spotlight_influence.js';

const faultsByLoss: Record<string, string[]> = { cut: ['cut', 'partition'], rule: ['drop'] };
const silencing = ['cut', 'partition', 'drop', 'hold'];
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
    return (certain.length > 0 ? certain : faults).filter(({ isTrick }) => !isTrick)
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
  // A message in flight counts once it is overdue, if it does arrive late or never.
  const isOverdue = fate === 'in flight' && run.messages.isOverdue(time[end] - time[send]);
  const transitTime = time[isOverdue ? run.messages.end[send] || run.last : end] - time[send];
  if (!run.messages.isLate(transitTime)) return duplicates;
  // A stream retransmits what a cut link loses, so there a cut delays messages, too.
  const delays = blame('delays', send, ['hold', 'delay', 'slow', 'cut', 'partition'])
    .filter(({ fault: { by } }) => by === 0 || 4 * by > transitTime);
  const pauses = run.pausesOf(peer[send]).filter(({ from, to }) => from < end && to > send)
    .flatMap(({ from }) => faultBehind(run, from, 'pauses'));
  return [...duplicates, ...delays, ...pauses];
}

// Returns the faults that have lost a message, or still delay it at `seq`.
export function keptAway(run: Run, send: Seq, seq: Seq): Influence[] {
  const end = Math.min(run.messages.end[send] || seq, seq);
  const hasArrived = end === run.messages.end[send] && !run.messages.isLost(send);
  return send === 0 || hasArrived ? [] : onMessage(run, send, end);
}

// Returns the faults behind the last message that would have told a server something that it
// doesn't know at the event `seq`. Say n1 sends n2 a snapshot up to entry 5, which a fault holds.
// Then n2 fails on a heartbeat with commit index 5. That is on time, but the fault matters.
export function withheldFrom(run: Run, server: number, seq: Seq): Influence[] {
  const { node, peer } = run.trace.events;
  const sends = run.kinds.of('send');
  const count = countUpTo(sends, seq);
  for (let i = count - 1; i >= Math.max(0, count - mostSendsSearched); --i) {
    const send = sends[i];
    if (peer[send] !== server || !isServer(node[send])) continue;
    const end = run.messages.end[send];
    const hasArrived = end > 0 && end <= seq && !run.messages.isLost(send);
    const news = hasArrived ? '' : newsIn(run, send, seq - 1);
    const found = news ? keptAway(run, send, seq) : [];
    if (found.length > 0) return leadingTo(found, `; ${nameOf(server)} lacks ${news}`);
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

// Returns the faults that let no message of `sender` reach `receiver` after `seq`.
export function silencers(run: Run, sender: number, receiver: number, seq: Seq): Fault[] {
  return run.links.faultsOn(sender, receiver, seq).filter(isCertain).filter(
    ({ isTrick, kind, messages }) => !isTrick && silencing.includes(kind) && messages === 'any');
}

// Returns true if the fault acts on every message of its kind on its links.
function isCertain({ answer, nth, share }: Fault): boolean {
  return answer === '' && nth === 0 && share === 100;
}
