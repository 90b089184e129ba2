// Describes events in one sentence each.
import { formatDuration, formatTime } from './time_format.js';
import { contentWords, replyWords } from './message_words.js';
import { nameOf } from './names.js';
import { countUpTo } from './rows.js';
import type { Run } from './run.js';
import { printable, quotedWord } from './text.js';
import type { Seq } from './trace.js';

// Returns the operation's request, such as "put x 1", or its ID if the trace lacks the request.
export function operationText(run: Run, op: number): string {
  const operation = run.operations.of(op);
  if (operation) return printable(operation.words);
  return op === 0 ? '–' : `operation ${run.trace.wide.exact(op).toString(16)}`;
}

// Formats a number of an event. Small negative numbers, stored in two's complement, get a sign.
export function numberText(run: Run, double: number): string {
  if (double >= 0) return String(double);
  const exact = run.trace.wide.exact(double);
  const signed = BigInt.asIntN(64, exact);
  return signed < 0 && signed > -(1n << 53n) ? String(signed) : `0x${exact.toString(16)}`;
}

// Returns the entry's index and term, and its operation if that is known.
export function entryText(run: Run, index: number, term: number): string {
  const op = run.logs.operationIn(index, term);
  return `entry ${index} (term ${term})${op === 0 ? '' : ` with ${operationText(run, op)}`}`;
}

type Phrase = (e: Event) => string;

// An event whose fields have names and are ready to display.
interface Event {
  run: Run;
  seq: Seq;
  node: string;
  peer: string;
  other: string; // the peer; '' if there is none or it is the node itself
  label: string;
  term: number;
  a: number;
  b: number;
  text: string;
  op: string;
}

const phrases: Record<string, Phrase> = {
  timer_fired: (e) => `${e.node}’s timer fires`,
  send: (e) => `${e.node} sends ${e.label} to ${e.peer}${aboutText(e)}`,
  deliver: (e) =>
    `${e.node} receives ${e.label} from ${e.peer}${aboutText(e)}${e.b > 0 ? ', a duplicate' : ''}`,
  drop: (e) => `${e.label} from ${e.node} to ${e.peer} is lost${aboutText(e)}: ` +
    lossText(e.run, e.seq),
  disk_write: (e) => `${e.node} writes ${e.b} bytes to its ${e.label} file without syncing yet`,
  sync_begun: (e) => `${e.node} starts to sync its ${e.label} file`,
  sync_done: (e) => `${e.node} has synced its ${e.label} file: ${e.a} more bytes are durable`,
  sync_failed: (e) => `${e.node} fails to sync its ${e.label} file`,
  disk_lost: (e) => `${e.node} ${lostText(e)} unsynced bytes of its ${e.label} file`,
  boot: (e) => `${e.node} ${e.a > 1 ? 'restarts' : 'starts'}`,
  crash: (e) => `${e.node} crashes${crashText(e.label)}`,
  pause: (e) => `${e.node} pauses`,
  resume: (e) => `${e.node} resumes`,
  fault_on: (e) => `fault begins: ${e.text}`,
  fault_off: (e) => `fault ends: ${e.text}`,
  clock_changed: (e) => `${e.node}’s clock ${clockText(e)}`,
  recovered: (e) => `${e.node} recovers in term ${e.term} with ` +
    `${e.peer === '–' ? 'no vote' : `a vote for ${e.peer}`} and ` +
    (e.a > 0 ? `a log of ${e.a} ${e.a === 1 ? 'entry' : 'entries'}` : 'an empty log'),
  role: (e) => roleText(e),
  term: (e) => `${e.node} enters term ${e.term}`,
  vote: (e) => e.peer === '–' ? `${e.node} has not voted in term ${e.term}`
    : `${e.node} votes for ${e.other || 'itself'} in term ${e.term}`,
  vote_received: (e) =>
    `${e.node} counts ${e.other ? `${e.other}’s` : 'its own'} vote in term ${e.term}`,
  append: (e) => `${e.node} appends ${entryText(e.run, e.a, e.term)}`,
  truncate: (e) => truncateText(e),
  commit: (e) => `${e.node} advances its commit index to ${e.a}`,
  apply: (e) => `${e.node} applies ${entryText(e.run, e.a, e.term)}${effectText(e.label)}`,
  snapshot_taken: (e) => `${e.node} takes a snapshot up to entry ${e.a}`,
  snapshot_loaded: (e) =>
    `${e.node} loads a snapshot up to entry ${e.a} from ${e.other || 'its disk'}`,
  restored: (e) => `${e.node} replaces its store by the snapshot up to entry ${e.a}`,
  match: (e) => `${e.node} learns that ${e.peer}’s log matches up to entry ${e.a}`,
  persisting: (e) => `${e.node} starts to persist ${writeText(e)}`,
  persisted: (e) => `${e.node} has persisted ${persistedText(e)}`,
  vote_sent: (e) => `${e.node} sends ${e.peer} its vote for term ${e.term}`,
  ack_sent: (e) => `${e.node} acknowledges entries up to ${e.a} to ${e.peer}`,
  read_confirmed: (e) => `${e.node} may serve reads at index ${e.a} in term ${e.term}`,
  ignored: (e) => `${e.node} ignores a message${e.other ? ` from ${e.other}` : ''}: ${e.label}`,
  invoke: (e) => `${e.node} calls ${e.op}${e.other && ` on ${e.other}`}`,
  result: (e) => e.label === 'timeout' ? `${e.node}’s ${e.op} times out: its outcome is unknown`
    : `${e.node} receives${e.other && ` from ${e.other}`}: ${e.op} → ${outcomeText(e)}`,
  read_served: (e) => `${e.node} serves ${e.op} from its store, which has applied entry ${e.a}`,
  step: (e) => e.label === 'closing' ? livenessPhaseText : e.text,
  converged: () => 'all running servers have the same log and state',
  violation: (e) => `violation of ${e.text}`,
  proposed: (e) => `${e.node}, as leader, appends ` +
    `${e.run.logs.opensSession(e.a, e.term) ? 'a new session' : e.op} to its log as entry ${e.a}`,
  configured: (e) => `${e.node} uses ${configurationText(e)}: ${e.text}`,
  members: (e) => `${configurationText(e)}${e.a > 0 ? ' is committed' : ''}: ${e.text}`,
  requested: (e) => `the administrator requests: ${e.text}`,
  transferring: (e) => e.other ? `${e.node} starts to transfer its leadership to ${e.other}`
    : `${e.node} gives up its leadership transfer`,
  leased: (e) => `${e.node} has ${e.b === 0 ? 'no lease anymore' : `a lease ${untilText(e.b)}`}`,
  overloaded: (e) => `${e.node} refuses a command, because too many entries are uncommitted`,
  stall: (e) => `${e.node} stalls a thread for ${e.a} µs`,
  replaced: (e) => `${e.node} returns with another disk`,
};

export function eventText(run: Run, seq: Seq): string {
  const kind = run.kindName(seq);
  const phrase = phrases[kind];
  return phrase ? phrase(eventOf(run, seq)) : schemaText(run, seq);
}

function eventOf(run: Run, seq: Seq): Event {
  const { events } = run.trace;
  const peer = events.peer[seq];
  const op = events.op[seq];
  const label = run.names.labelWord(events.kind[seq], events.label[seq]).replaceAll('_', ' ');
  return {
    run, seq, label,
    node: nameOf(events.node[seq]),
    peer: nameOf(peer),
    other: peer === 0 || peer === events.node[seq] ? '' : nameOf(peer),
    term: events.term[seq],
    a: events.a[seq],
    b: events.b[seq],
    text: run.printableText(seq),
    op: operationText(run, op),
  };
}

function writeText({ a, peer, term }: Event): string {
  return `term ${term}, ${peer === '–' ? 'no vote' : `its vote for ${peer}`}, and ` +
    (a > 0 ? `its log up to entry ${a}` : 'an empty log');
}

const longestWrite = 10_000; // events of a server that are searched for the start of a write

// Describes the write that has the token of this event.
function persistedText({ b: token, run, seq }: Event): string {
  const { b, node } = run.trace.events;
  const own = run.eventsAt(node[seq]);
  const end = countUpTo(own, seq);
  for (let i = end - 1; i >= Math.max(0, end - longestWrite); --i)
    if (run.kindName(own[i]) === 'persisting' && b[own[i]] <= token)
      return writeText(eventOf(run, own[i]));
  return 'its earlier writes';
}

function configurationText({ a }: Event): string {
  return a === 0 ? 'the first configuration' : `the configuration of entry ${a}`;
}

// Describes the end of a lease. WideList encodes huge times as negative numbers.
export function untilText(time: number): string {
  return time > 0 && time < Infinity ? `until ${formatTime(time)}` : 'without an end';
}

// Returns the contents of a message, in parentheses.
function aboutText({ op, run, seq }: Event): string {
  const isOfClient = run.trace.events.op[seq] !== 0;
  return ` (${isOfClient ? op + replyWords(run, seq) : contentWords(run, seq)})`;
}

// Says why a message is lost.
export function lossText(run: Run, drop: Seq): string {
  const reason = run.trace.events.b[drop];
  const word = run.names.word('drop', reason);
  const known: Record<string, string> = {
    loss: 'random loss', cut: 'the link is cut',
    down: 'the receiver is down', rule: 'a fault dropped it',
  };
  return known[word ?? ''] ?? word ?? String(reason);
}

function crashText(style: string): string {
  const known: Record<string, string> = {
    losing: ' and loses all unsynced writes', keeping: ', but its disk keeps all unsynced writes',
    prefix: ', and its disk keeps only the first unsynced writes',
    any: ', and its disk keeps any part of its unsynced writes',
    tearing: ', and a write may be torn',
    garbling: ', and a sector may hold garbage',
  };
  return known[style] ?? '';
}

// The scenario's own steps are followed by this one in every run.
const livenessPhaseText = 'liveness phase: all faults end, each client writes and reads, ' +
  'and the servers must converge';

function lostText({ a: unsynced, b: survived }: Event): string {
  if (survived === unsynced) return `keeps all ${unsynced}`;
  return `loses ${survived === 0 ? 'all' : `${unsynced - survived} of`} ${unsynced}`;
}

function truncateText(e: Event): string {
  const node = e.run.trace.events.node[e.seq];
  const before = e.seq - 1;
  const first = e.run.entry(node, e.a, before);
  if (!first) return `${e.node} truncates its log from entry ${e.a} on`;
  const others = e.run.value(node, 'last', before) > e.a ? ', and all later entries' : '';
  return `${e.node} removes ${entryText(e.run, e.a, first.term)}${others}`;
}

function clockText(e: Event): string {
  const [offset, drift] = [e.a, e.b].map((double) => Number(numberText(e.run, double)));
  const off = offset === 0 ? 'is right'
    : `is ${formatDuration(Math.abs(offset))} ${offset > 0 ? 'ahead' : 'behind'}`;
  if (drift === 0) return `${off} and runs at the right speed`;
  const rate = Math.abs(drift);
  const words = rate < 1000 ? `${rate} ppm` : `${rate / 1e4}%`;
  return `${off} and runs ${words} too ${drift > 0 ? 'fast' : 'slow'}`;
}

function roleText(e: Event): string {
  if (e.label === 'leader') return `${e.node} becomes leader of term ${e.term}`;
  if (e.label === 'candidate') return `${e.node} starts an election in term ${e.term}`;
  if (e.label === 'pre candidate') return `${e.node} starts a pre-vote in term ${e.term}`;
  return `${e.node} becomes a ${e.label}${e.other && ` of ${e.other}`} in term ${e.term}`;
}

function effectText(effect: string): string {
  if (effect === 'duplicate') return ', a retry that was already executed';
  if (effect === 'opened') return ', which only opens a session';
  if (effect === 'expired') return ', which is not executed, because its session has expired';
  return effect === 'outdated' ? ', an old retry that is not executed' : '';
}

function outcomeText(e: Event): string {
  if (e.label === 'none') return 'no such key';
  if (!e.label.endsWith('value')) return e.label;
  const value = quotedWord(e.run.text(e.seq));
  return e.label === 'value' ? value : `failed, the value is ${value}`;
}

// Describes an event of an unknown kind with the names in the trace's schema.
function schemaText(run: Run, seq: Seq): string {
  const e = eventOf(run, seq);
  const row = run.names.kinds[run.trace.events.kind[seq]];
  const parts = [e.node === '–' ? '' : e.node, run.kindName(seq).replaceAll('_', ' ')];
  if (e.peer !== '–') parts.push(`peer ${e.peer}`);
  if (row?.label) parts.push(`${row.label} ${e.label}`);
  if (e.term > 0) parts.push(`term ${e.term}`);
  if (row?.a) parts.push(`${row.a} ${numberText(run, e.a)}`);
  if (row?.b) parts.push(`${row.b} ${numberText(run, e.b)}`);
  if (e.text) parts.push(`: ${e.text}`);
  return parts.filter(Boolean).join(' ');
}
