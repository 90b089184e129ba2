// Says in plain words what a fault does. A fault that isn't listed here is shown by its text.
import type { Fault } from '../../engine/faults.js';
import { isServer, nameOf } from '../../engine/names.js';
import { countWord, durationWords, nodeList } from './phrases.js';

// `servers` is the number of servers in the cluster.
type Phrase = (fault: Fault, servers: number) => string;
type Phrases = [begins: Phrase, ends?: Phrase];

const restarts = verbFor('restarts', 'restart');
const resumes = verbFor('resumes', 'resume');
const killed = verbFor('is killed', 'are killed');
const crashes = verbFor('crashes', 'crash');
const gets = verbFor('gets', 'get');
const normal: Phrase = (fault) => `Messages ${linkWords(fault)} arrive normally again`;
const diskMends = disk('works again');
const applies = verbFor('applies', 'apply');
const applyMends: Phrase = (fault, servers) =>
  `${applies(fault, servers)} committed entries at once again`;
const clockMends = clock('run', () => ' at the right speed again');

const phrases = new Map<string, Phrases>(Object.entries<Phrases>({
  partition: [partitionWords, () => 'The partition ends'],
  heal: [({ nodes }) =>
    nodes.length > 0 ? `The links of ${nodeList(nodes)} are healed` : 'The network is healed'],
  cut: [cutWords, (fault, servers) => isolates(fault, servers)
    ? `${subject(fault.from)} reachable again` : `Messages ${linkWords(fault)} get through again`],
  slow: [(fault) => `Messages ${linkWords(fault)} take ${durationWords(fault.by)} longer`, normal],
  drop: [rule('be', () => 'lost'), normal],
  delay: [rule('arrive', ({ by }) => `${durationWords(by)} later`), normal],
  duplicate: [
    rule('arrive', ({ by }) => by > 0 ? `again ${durationWords(by)} later` : 'twice'), normal,
  ],
  damage: [rule('be', () => 'damaged'), normal],
  hold: [rule('be', () => 'held back'), normal],
  release: [() => 'Any messages that were held back are released'],

  crash: [crashes, restarts],
  crash_at: [(fault, servers) => `${crashes(fault, servers)} ${momentWords(fault)}`, restarts],
  kill: [killed, restarts],
  kill_at: [(fault, servers) => `${killed(fault, servers)} ${momentWords(fault)}`, restarts],
  stop: [verbFor('shuts down', 'shut down')],
  restart: [restarts],
  pause: [verbFor('pauses', 'pause'), resumes],
  resume: [resumes],
  wipe: [(fault, servers) => `${gets(fault, servers)} a new, empty disk`],
  backup: [disk('is backed up')],
  restore: [disk('is replaced by its backup')],

  disk_slow: [
    (fault, servers) => disk(`takes ${durationWords(fault.by)} longer to sync`)(fault, servers),
    diskMends,
  ],
  sync_fails: [disk('fails to sync'), diskMends],
  write_fails: [disk('fails to write'), diskMends],
  sync_fails_once: [disk('fails to sync')],
  write_fails_once: [disk('fails to write')],
  read_fails: [disk('fails to read'), diskMends],
  read_fails_once: [disk('fails to read')],
  disk_full: [disk('is full'), diskMends],
  meta_rots: [disk('has a flipped bit')],
  log_rots: [disk('has a flipped bit')],
  snapshot_rots: [disk('has a flipped bit')],
  end_lost: [disk('loses the end of a file')],
  file_missing: [disk('loses a file')],
  disk_mends: [diskMends],

  apply_slow: [
    (fault, servers) =>
      `${applies(fault, servers)} committed entries ${durationWords(fault.by)} late`,
    applyMends,
  ],
  apply_mends: [applyMends],
  snapshot_fails_once: [verbFor('will fail to take a snapshot', 'will fail to take a snapshot')],
  restore_fails_once: [verbFor('will fail to load a snapshot', 'will fail to load a snapshot')],

  clock_step: [
    clock('jump', ({ by }) => ` ${durationWords(Math.abs(by))} ${by < 0 ? 'back' : 'ahead'}`),
    clockMends,
  ],
  clock_drift: [
    clock('run', ({ rate }) => ` ${Math.abs(rate)}% too ${rate < 0 ? 'slow' : 'fast'}`),
    clockMends,
  ],
  clock_freezes: [clock('stop', () => ''), clockMends],
  clock_mends: [clockMends],
}));

// Returns the words without a period.
export function faultWords(fault: Fault, servers: number): string {
  return phrases.get(fault.kind)?.[0](fault, servers) ?? fault.text;
}

// Returns what changes when a fault ends by itself, or '' if that isn't worth a sentence.
export function faultEndWords(fault: Fault, servers: number): string {
  const known = phrases.get(fault.kind);
  return known ? (known[1]?.(fault, servers) ?? '') : `The fault ends: ${fault.text}`;
}

// Returns one fault for those of one step, which has one for each direction of a link, each kind of
// message, or each node that crashes later. REQUIRES: there is at least one.
export function mergedFault(faults: Fault[]): Fault {
  const [first] = faults;
  if (first.kind === 'slow' && faults.length > 1) return { ...first, isBothWays: true };
  return { ...first, nodes: faults.flatMap(({ nodes }) => nodes) };
}

// Returns "n1 is" or "n1 and n2 are".
function subject(nodes: number[]): string {
  return `${nodeList(nodes)} ${nodes.length === 1 ? 'is' : 'are'}`;
}

function verbFor(one: string, many: string): Phrase {
  return ({ nodes }, servers) => servers > 1 && areAll(nodes, [], servers)
    ? `All ${countWord(servers)} servers ${many}`
    : `${nodeList(nodes)} ${nodes.length === 1 ? one : many}`;
}

// Returns true if `nodes` are all servers but those in `except`.
function areAll(nodes: number[], except: number[], servers: number): boolean {
  const others = nodes.filter((node) => isServer(node) && !except.includes(node));
  return others.length === servers - except.length;
}

function partitionWords({ groups }: Fault, servers: number): string {
  const [first = [], ...others] = groups;
  const shared = first.filter((node) => others.some((group) => group.includes(node)));
  if (shared.length > 0) return `Only ${nodeList(shared)} still connects two halves of the network`;
  const alone = groups.find((group) => group.length === 1);
  if (groups.length === 2 && alone && servers > 2) {
    return `${nodeList(alone)} is cut off from the others`;
  }
  const parts = groups.length > 2 ? ` into ${countWord(groups.length)} parts` : '';
  return `The network is partitioned${parts}`;
}

function isolates({ from, isBothWays, to }: Fault, servers: number): boolean {
  return isBothWays && areAll(to, from, servers);
}

function cutWords(fault: Fault, servers: number): string {
  const { from, isBothWays, to } = fault;
  const [senders, receivers] = [nodeList(from), nodeList(to)];
  if (isolates(fault, servers)) return `${subject(from)} isolated`;
  if (isBothWays) {
    return from.length === 1 && to.length === 1
      ? `The link between ${senders} and ${receivers} is cut`
      : `${senders} can’t reach ${receivers} anymore`;
  }
  if (to.length === 1 && areAll(from, to, servers)) {
    return `${receivers} doesn’t hear the other servers anymore`;
  }
  if (from.length === 1 && areAll(to, from, servers)) {
    return `The other servers don’t hear ${senders} anymore`;
  }
  return `Messages from ${senders} to ${receivers} don’t arrive anymore`;
}

// Returns "from n1 to n2" or "between n1 and n2".
function linkWords({ from, isBothWays, to }: Fault): string {
  const [senders, receivers] = [nodeList(from), nodeList(to)];
  if (from.length > 1 && senders === receivers) return `between ${senders}`;
  return isBothWays ? `between ${senders} and ${receivers}` : `from ${senders} to ${receivers}`;
}

const messageNouns = new Map([
  ['any', ['message', 'messages']],
  ['request', ['request', 'requests']],
  ['reply', ['reply', 'replies']],
  ['request_vote', ['request for a vote', 'requests for votes']],
  ['pre_vote', ['request for a pre-vote', 'requests for pre-votes']],
  ['request_vote_reply', ['vote', 'votes']],
  ['pre_vote_reply', ['pre-vote', 'pre-votes']],
  ['append_entries', ['entry or heartbeat', 'entries and heartbeats']],
  ['append_entries_reply', ['acknowledgement', 'acknowledgements']],
]);

// Writes about a rule for messages: "One message in five from n1 to n2 arrives 30 ms later".
function rule(verb: 'be' | 'arrive', how: (fault: Fault) => string): Phrase {
  const [singular, plural] = verb === 'be' ? ['is', 'are'] : ['arrives', 'arrive'];
  return (fault) => {
    const { answer, messages, nth, share } = fault;
    const nouns = messageNouns.get(messages) ?? [`${messages} message`, `${messages} messages`];
    const sign = answer === 'accepted' ? 'positive' : 'negative';
    const [one, many] = nouns.map((noun) => answer ? `${sign} ${noun}` : noun);
    const rest = (form: string) => `${linkWords(fault)} ${form} ${how(fault)}`;
    const part = 100 / share;
    if (nth > 0) return `The ${ordinal(nth)} ${one} ${rest(`will ${verb}`)}`;
    if (part === 1) return `All ${many} ${rest(plural)}`;
    if (part === 2) return `Half of the ${many} ${rest(plural)}`;
    return Number.isInteger(part) && part <= 10
      ? `One ${one} in ${countWord(part)} ${rest(singular)}`
      : `${share}% of the ${many} ${rest(plural)}`;
  };
}

function momentWords({ after, before, nth }: Fault): string {
  const which = ordinal(nth);
  const action = before ?? after;
  const deed = action === 'send' ? `its ${which} message`
    : action !== 'write' && action !== 'sync' ? `its ${which} ${action}`
    : `the ${which} ${action} ${action === 'sync' ? 'of' : 'to'} its disk`;
  return action === 'stall' ? `during ${deed}` : `right ${before ? 'before' : 'after'} ${deed}`;
}

// Counted from now, so the first is the next.
function ordinal(nth: number): string {
  return ['', 'next', 'second', 'third', 'fourth', 'fifth', 'sixth'][nth] ?? `${nth}th`;
}

function clock(verb: string, how: (fault: Fault) => string): Phrase {
  return (fault) => fault.nodes.length === 1
    ? `${nameOf(fault.nodes[0])}’s clock ${verb}s${how(fault)}`
    : `The clocks of ${nodeList(fault.nodes)} ${verb}${how(fault)}`;
}

function disk(words: string): Phrase {
  return ({ nodes }) => `${nodeList(nodes)}’s disk ${words}`;
}
