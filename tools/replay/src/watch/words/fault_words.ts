// Says in plain words what a fault does. The fault is a scenario step whose nodes are known, such
// as "partition n1 n5 | n2 n3 n4".
import { addressOf, isServer } from '../../engine/names.js';
import { capitalized, countWord, listed, spaced } from './phrases.js';

// A list of nodes as it stands in the text. Selectors, such as "leader", may remain in it.
type Nodes = string[];

type Phrase = (rest: string, servers: number) => string;

const phrases: Record<string, Phrase> = {
  partition: partitionWords,
  isolate: (rest) => {
    const [who, from] = rest.split(' from ').map(nodesIn);
    return from ? `${names(who)} and ${names(from)} can’t reach each other`
      : `${names(who)} ${are(who)} isolated`;
  },
  bridge: (rest) => `Only ${names(nodesIn(rest))} still connects two halves of the network`,
  cut: cutWords,
  slow: (rest) => {
    const [links, by] = rest.split(' by ');
    return `Messages ${linkWords(links)} take ${spaced(by ?? '')} longer`;
  },
  drop: (rest) => ruleWords(rest, 'is lost', 'are lost'),
  delay: (rest) => ruleWords(rest, 'arrives % later', 'arrive % later'),
  duplicate: (rest) => ruleWords(rest, 'arrives twice', 'arrive twice'),
  damage: (rest) => ruleWords(rest, 'is damaged', 'are damaged'),
  hold: (rest) => ruleWords(rest, 'is held back', 'are held back'),
  release: () => 'The messages that were held back are delivered',
  heal: (rest) => (rest ? `The links of ${names(nodesIn(rest))} are healed`
    : 'The network is healed'),
  crash: crashWords,
  restart: (rest, servers) => verbFor(rest, ['restarts', 'restart'], servers),
  pause: (rest, servers) => verbFor(rest, ['pauses', 'pause'], servers),
  resume: (rest, servers) => verbFor(rest, ['resumes', 'resume'], servers),
  wipe: (rest, servers) => `${verbFor(rest, ['gets', 'get'], servers)} a new, empty disk`,
  clock: clockWords,
  disk: diskWords,
};

// Returns the words without a period, or '' if the text isn't a fault. `servers` is the number of
// servers in the cluster.
export function faultWords(text: string, servers: number): string {
  const [, verb, rest, lasting] = /^(\w+) ?(.*?)(?: for ([\d.]+[mu]?s))?$/s.exec(text) ?? [];
  const phrase = Object.hasOwn(phrases, verb ?? '') ? phrases[verb] : undefined;
  if (!phrase) return '';
  return capitalizedUnlessNode(phrase(rest, servers)) + (lasting ? ` for ${spaced(lasting)}` : '');
}

// Returns what changes when a fault ends by itself, or '' if that isn't worth a sentence.
export function faultEndWords(text: string, servers: number): string {
  const [, verb, rest] = /^(\w+) ?(.*?)(?: for [\d.]+[mu]?s)?$/s.exec(text) ?? [];
  if (verb === 'crash') 
    return verbFor(rest.replace(/(?<=n\d+) [a-mo-z].*/, ''), ['restarts', 'restart'], servers);
  if (verb === 'pause') return verbFor(rest, ['resumes', 'resume'], servers);
  if (verb === 'partition') return 'The partition ends';
  if (verb === 'clock')
    return clockWords(`${rest.replace(/ (drift|freezes|mends|[+-]).*/, '')} mends`);
  if (verb === 'disk' && !rest.endsWith(' once'))
    return diskWords(rest.replace(/ (fails|full|slow).*/, ' mends'));
  if (verb === 'cut') {
    const words = / isolated$/.exec(cutWords(rest, servers));
    return words ? `${words.input.slice(0, words.index)} reachable again`
      : `Messages ${linkWords(rest)} get through again`;
  }
  const [, links] = /^(?:\S+ (?:#\d+ )?(?=from))?(.*?)(?: by .*| [\d.]+%.*)?$/.exec(rest) ?? [];
  return /^(slow|drop|delay|duplicate|damage|hold)$/.test(verb ?? '')
    ? `Messages ${linkWords(links ?? '')} arrive normally again` : '';
}

// Returns one text for the faults of one step, which has one fault for each direction of a link,
// each kind of message, or each node that crashes later. Returns '' if there is none.
export function mergedFault(faults: string[]): string {
  const [first = '', ...others] = faults;
  if (others.length === 0) return first;
  const slow = /^slow (.*) -> (.*) by (.*)$/.exec(first);
  if (slow) return `slow ${slow[1]} <-> ${slow[2]} by ${slow[3]}`;
  const crash = /^crash n\d+(.*)$/.exec(first);
  if (!crash) return first;
  return `crash ${faults.map((fault) => fault.split(' ')[1]).join(' ')}${crash[1]}`;
}

// Node names stay in lower case.
function capitalizedUnlessNode(text: string): string {
  return /^[nc]\d/.test(text) ? text : capitalized(text);
}

function nodesIn(text: string): Nodes {
  return text.trim().split(' ').filter(Boolean);
}

// Returns "n1, n2, and n3". A selector that is left, such as "leader", gets an article.
function names(nodes: Nodes): string {
  const roles = /^(leader|follower|followers|majority|minority|voters|learners|spares)$/;
  if (nodes.every((node) => addressOf(node) !== 0)) return listed(nodes);
  return nodes.join(' ').replace(/\S+/, (first) => (roles.test(first) ? `the ${first}` : first));
}

function are(nodes: Nodes): string {
  return nodes.length === 1 ? 'is' : 'are';
}

function verbFor(rest: string, [one, many]: [string, string], servers: number): string {
  const nodes = nodesIn(rest);
  const isAll = nodes[0] === 'all' || (nodes.length === servers && servers > 1);
  if (isAll) return `All ${countWord(servers)} servers ${many}`;
  const isOne = nodes.length === 1 && !/^(followers|voters|learners|spares)$/.test(nodes[0]);
  return `${names(nodes)} ${isOne ? one : many}`;
}

function partitionWords(rest: string, servers: number): string {
  const groups = rest.split('|').map(nodesIn);
  const shared = groups[0].filter((node) => groups.slice(1).some((group) => group.includes(node)));
  if (shared.length > 0) return `Only ${names(shared)} still connects two halves of the network`;
  const alone = groups.find((group) => group.length === 1 && addressOf(group[0]) !== 0);
  if (groups.length === 2 && alone && servers > 2) return `${alone[0]} is cut off from the others`;
  return groups.length > 2 ? `The network is partitioned into ${countWord(groups.length)} parts`
    : 'The network is partitioned';
}

function cutWords(rest: string, servers: number): string {
  const isBoth = rest.includes('<->');
  const [from, to] = rest.split(isBoth ? '<->' : '->').map(nodesIn);
  if (!to) return 'A link is cut';
  const isAll = (nodes: Nodes, except: Nodes) =>
    nodes.filter((node) => isServer(addressOf(node)) && !except.includes(node)).length ===
      servers - except.length;
  if (isBoth) {
    if (isAll(to, from)) return `${names(from)} ${are(from)} isolated`;
    const isOne = from.length === 1 && to.length === 1;
    return isOne ? `The link between ${from[0]} and ${to[0]} is cut`
      : `${names(from)} can’t reach ${names(to)} anymore`;
  }
  if (to.length === 1 && isAll(from, to)) return `${to[0]} doesn’t hear the other servers anymore`;
  if (from.length === 1 && isAll(to, from))
    return `The other servers don’t hear ${from[0]} anymore`;
  return `Messages from ${names(from)} to ${names(to)} don’t arrive anymore`;
}

// Returns "from n1 to n2" or "between n1 and n2".
function linkWords(links: string): string {
  const isBoth = links.includes('<->');
  const ends = links.replace(/^from /, '').split(isBoth ? '<->' : / to |->/).map(nodesIn);
  const [from, to] = ends;
  if (!to) return 'in the network';
  const isSame = from.length > 1 && from.join(' ') === to.join(' ');
  if (isSame) return `between ${names(from)}`;
  return isBoth ? `between ${names(from)} and ${names(to)}` : `from ${names(from)} to ${names(to)}`;
}

const kindWords: Record<string, [string, string]> = {
  any: ['message', 'messages'],
  request: ['request', 'requests'],
  reply: ['reply', 'replies'],
  request_vote: ['request for a vote', 'requests for votes'],
  pre_vote: ['request for a vote', 'requests for votes'],
  request_vote_reply: ['vote', 'votes'],
  pre_vote_reply: ['vote', 'votes'],
  append_entries: ['entry or heartbeat', 'entries and heartbeats'],
  append_entries_reply: ['acknowledgement', 'acknowledgements'],
};

// Writes about rules for messages, such as "append_entries #2 from n1 to n2 20% by 30ms".
function ruleWords(rest: string, is: string, are: string): string {
  const [, kind, nth, links, share, by] =
    /^(\S+)(?: #(\d+))? ?(.*?)(?: ([\d.]+)%(?:\.\.[\d.]+%)?)?(?: by (\S+))?$/.exec(rest) ?? [];
  const [one, many] = (Object.hasOwn(kindWords, kind ?? '') ? kindWords[kind] : undefined) ??
    [`${kind} message`, `${kind} messages`];
  const where = linkWords(links ?? '');
  const [does, lots] = [is, are].map((verb) => verb.replace('%', spaced(by ?? '')));
  if (nth) {
    const will = does.replace(/^is /, 'will be ').replace(/^arrives/, 'will arrive');
    return `The ${ordinal(Number(nth))} ${one} ${where} ${will}`;
  }
  if (share === undefined) return `All ${many} ${where} ${lots}`;
  const part = 100 / Number(share);
  if (part === 2) return `Half of the ${many} ${where} ${lots}`;
  if (Number.isInteger(part) && part <= 10)
    return `One ${one} in ${countWord(part)} ${where} ${does}`;
  return `${share}% of the ${many} ${where} ${lots}`;
}

function crashWords(rest: string, servers: number): string {
  const [, who, moment, deed, nth] =
    /^(.*?)(?: (?:losing|keeping|prefix|any|tearing|keeps-\w+))?(?: (before|after) (\w+) #(\d+))?$/
      .exec(rest) ?? [];
  const crashes = verbFor(who ?? '', ['crashes', 'crash'], servers);
  if (!moment) return crashes;
  const which = ordinal(Number(nth));
  const deeds: Record<string, string> = {
    send: `its ${which} message`, sync: `the ${which} sync of its disk`,
    write: `the ${which} write to its disk`,
  };
  return `${crashes} right ${moment} ${deeds[deed] ?? `its ${which} ${deed}`}`;
}

// Counted from now, so the first is the next.
function ordinal(nth: number): string {
  return ['', 'next', 'second', 'third', 'fourth', 'fifth', 'sixth'][nth] ?? `${nth}th`;
}

function clockWords(rest: string): string {
  const [, who, change] = /^(.*?) ((?:[+-]|drift|freezes|mends).*)$/.exec(rest) ?? [];
  if (!change) return 'A clock changes';
  const nodes = nodesIn(who);
  const isOne = nodes.length === 1 && nodes[0] !== 'all';
  const clock = isOne ? `${names(nodes)}’s clock` : `The clocks of ${names(nodes)}`;
  const s = isOne ? 's' : '';
  if (change === 'freezes') return `${clock} stop${s}`;
  if (change === 'mends') return `${clock} run${s} at the right speed again`;
  const [, drift] = /^drift (\S+)/.exec(change) ?? [];
  if (drift?.startsWith('-')) return `${clock} run${s} ${drift.slice(1)} too slow`;
  if (drift) return `${clock} run${s} ${drift} too fast`;
  return `${clock} jump${s} ${spaced(change.slice(1))} ${change[0] === '-' ? 'back' : 'ahead'}`;
}

function diskWords(rest: string): string {
  const [, who, change, by] =
    /^(.*?) ?(fails sync|fails write|full|slow|rots|mends)(?: by (\S+))?/.exec(rest) ?? [];
  const disk = `${names(nodesIn(who ?? ''))}’s disk`;
  const words: Record<string, string> = {
    'fails sync': 'fails to sync', 'fails write': 'fails to write', full: 'is full',
    slow: `takes ${spaced(by ?? '')} longer to sync`, rots: 'has a flipped bit',
    mends: 'works again',
  };
  return `${disk} ${words[change ?? ''] ?? 'has a fault'}`;
}
