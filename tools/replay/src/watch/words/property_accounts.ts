// Says in plain words how a promise of Raft was broken, and who contradicts whom.
import { votesFor } from '../../engine/evidence.js';
import { nameOf } from '../../engine/names.js';
import { lastUpTo } from '../../engine/rows.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import { electionsOf, hasLabel } from './cluster.js';
import { effectOf, nodeList, shown } from './phrases.js';
import { type Account, culpritOf, entryOf, type Violation } from './violation.js';

const properties: Record<string, (v: Violation) => Account> = {
  election_safety: rivals,
  leader_append_only: (v) => about(v, `${culpritOf(v)} removes its own entries as leader.`,
    'A leader may only append to its log.'),
  log_matching: differentLogs,
  leader_completeness: (v) => ({
    ...about(v, `${leaderOf(v)} leads without ${entryOf(v)}.`,
      'That entry was committed, so every later leader must have it.', 'lacks a committed entry'),
    causes: historyOf(v.run, operationIn(v), v.seq),
  }),
  state_machine_safety: differentStates,
  durability: lostWrite,
  exactly_once: appliedTwice,
};

// Returns undefined if the violation isn't about a property that is checked while the run goes on.
export function propertyAccount(violation: Violation): Account | undefined {
  const { check } = violation;
  return Object.hasOwn(properties, check) ? properties[check](violation) : undefined;
}

// Returns the operation in the first entry that the violation is about, or 0.
function operationIn({ entries: [entry], run }: Violation): number {
  return entry ? run.logs.operationIn(entry.index, entry.term) : 0;
}

// Returns when leaders appended the operation, and the elections after that until `end`.
function historyOf(run: Run, op: number, end: Seq): Seq[] {
  const proposals = run.logs.proposalsOf(op);
  const [first = end] = proposals;
  return [...proposals, ...electionsOf(run).filter((at) => at > first && at < end)];
}

function about(v: Violation, title: string, detail: string, words = ''): Account {
  return { title, detail, parties: v.nodes.slice(0, 1).map((address) => ({ address, words })) };
}

// The server that became leader is named last if another one committed the entry too late.
function leaderOf({ nodes, sentence }: Violation): string {
  const [, name] = /(n\d+) (?:had already )?bec[ao]me leader/.exec(sentence) ?? [];
  return name ?? (nodes.length > 0 ? nameOf(nodes[0]) : 'A server');
}

function rivals(v: Violation): Account {
  const { run, seq, nodes: [newer, older] } = v;
  const term = newer === undefined ? 0 : run.value(newer, 'term', seq);
  if (older === undefined)
    return about(v, `${culpritOf(v)} is elected twice in term ${term}.`,
      'It may now send different entries under the same number.');
  const words = `leader of term ${term}`;
  const parties = [{ address: older, words }, { address: newer, words }];
  const causes = run.kinds.of('role').filter((at) => at < seq && isElection(run, at, older, term));
  const common = {
    title: `Two leaders in term ${term}.`, parties, causes: [...causes],
    last: `${nameOf(newer)} becomes leader of term ${term}, too`,
  };
  const rule = 'Raft allows one leader per term.';
  const [before, now] = [older, newer].map((node) => votersOf(run, node, term, seq));
  const [both] = before.filter((voter) => now.includes(voter));
  if (both !== undefined) {
    const old = oldVote(run, both, [older, newer], { seq, term });
    const story = old || doubleVote(run, both, [older, newer], seq);
    if (both !== older && both !== newer && !old)
      parties.push({ address: both, words: 'voted twice' });
    return { ...common, detail: `${story} ${rule}` };
  }
  const short = shortWords(run, newer, term, seq) || shortWords(run, older, term, seq);
  return { ...common, detail: short + rule };
}

// Says that a leader had too few votes in the configuration of its election, or returns ''.
function shortWords(run: Run, leader: number, term: number, seq: Seq): string {
  const configuration = run.configurations.of(leader, electedAt(run, leader, term, seq) ?? seq);
  const voters = votersOf(run, leader, term, seq);
  return configuration.isQuorum(voters) ? '' : `${nameOf(leader)} took over with ` +
    `${configuration.share(voters)} votes, which isn’t a majority. `;
}

function electedAt(run: Run, leader: number, term: number, seq: Seq): Seq | undefined {
  return run.kinds.of('role').filter((at) => at <= seq && isElection(run, at, leader, term)).at(-1);
}

function isElection(run: Run, seq: Seq, leader: number, term: number): boolean {
  const { node, term: terms } = run.trace.events;
  return node[seq] === leader && terms[seq] === term && hasLabel(run, seq, 'leader');
}

function votersOf(run: Run, leader: number, term: number, seq: Seq): number[] {
  const elected = electedAt(run, leader, term, seq);
  return elected === undefined ? []
    : votesFor(run, leader, term, elected).map(({ voter }) => voter);
}

// Returns "n5 counted n1’s vote of term 1." if a leader won with a vote of an earlier term, or "".
function oldVote(
  run: Run, voter: number, leaders: number[], { seq, term }: { seq: Seq; term: number }): string {
  const { node, peer, term: terms } = run.trace.events;
  for (const leader of leaders) {
    const last = run.kinds.of('vote')
      .filter((at) => at <= seq && node[at] === voter && peer[at] === leader).at(-1);
    if (last !== undefined && terms[last] < term)
      return `${nameOf(leader)} counted ${nameOf(voter)}’s vote of term ${terms[last]}.`;
  }
  return '';
}

// Returns "n1 voted for n2, lost that vote in a crash, and voted for n4."
function doubleVote(run: Run, voter: number, leaders: number[], seq: Seq): string {
  const { node, peer } = run.trace.events;
  const own = run.kinds.of('vote').filter((at) => at <= seq && node[at] === voter);
  const [first, second] = leaders
    .map((leader) => own.filter((at) => peer[at] === leader).at(-1) ?? 0)
    .sort((a, b) => a - b);
  const crash = run.kinds.of('crash').find((at) => at > first && at < second && node[at] === voter);
  const name = nameOf(voter);
  const [one, two] = [first, second]
    .map((at) => (peer[at] === voter ? 'itself' : nameOf(peer[at])));
  if (first === 0 || second === 0) return `${name}’s vote counted for both.`;
  if (crash === undefined) return `${name} voted for ${one} and then for ${two}.`;
  const wasSafe = run.disks.hard(voter, crash - 1).vote === peer[first];
  return `${name} voted for ${one}, ${wasSafe ? 'forgot that vote in a restart'
    : 'lost that vote in a crash'}, and voted for ${two}.`;
}

function differentLogs(v: Violation): Account {
  const { entries: [entry], nodes: [first, second], run, seq } = v;
  const parties = v.nodes.slice(0, 2).map((address) => ({ address, words: 'different log' }));
  if (second === undefined)
    return { parties, title: `${culpritOf(v)}’s log contradicts itself.`, detail: '' };
  const title = `The logs of ${nodeList([first, second])} contradict each other.`;
  if (!entry) return { parties, title, detail: '' };
  const [own, other] = [first, second].map((node) => run.entry(node, entry.index - 1, seq));
  const operation = own?.op === other?.op ? undefined : run.operations.of(own?.op ?? 0);
  if (!operation)
    return { parties, title, detail: `Both have ${entryOf(v)}, but their logs differ before it.` };
  const what = effectOf(operation);
  return {
    parties, title,
    causes: historyOf(run, operation.op, seq),
    detail: `Both have ${entryOf(v)}, but only ${nameOf(first)} has ${what} before it.`,
    last: `${nameOf(first)} appends ${entryOf(v)} after ${what}, which ${nameOf(second)} ` +
      'doesn’t have',
  };
}

function differentStates(v: Violation): Account {
  const who = culpritOf(v);
  const [, index = ''] = /index (\d+)/.exec(v.sentence) ?? [];
  if (/ snapshot ends /.test(v.sentence))
    return about(v, `${who}’s snapshot names the wrong entry.`,
      'Its last entry isn’t the one that was committed at that place.', 'wrong snapshot');
  if (/ snapshot up to /.test(v.sentence))
    return about(v, `${who}’s snapshot has the wrong data.`,
      'A server that loads it will answer differently from the others.', 'wrong snapshot');
  if (/ again/.test(v.sentence))
    return about(v, `${who} applies entry ${index} twice.`, 'Its data no longer matches its log.',
      'applied it twice');
  if (/ state after /.test(v.sentence))
    return { ...about(v, 'Two servers have different data.',
      'They applied the same entries, but their stores differ.'),
    parties: v.nodes.slice(0, 2).map((address) => ({ address, words: 'different data' })) };
  const verb = / applied /.test(v.sentence) ? 'applies' : 'commits';
  if (v.entries.length > 1)
    return about(v, `${who} ${verb} ${entryOf(v)} instead of ${entryOf(v, 1)}.`,
      'The other entry had already been committed at that place, so the servers now disagree.',
      `has ${entryOf(v)}`);
  if (v.entries.length === 1)
    return about(v, `${who} ${verb} ${entryOf(v)}, which isn’t committed.`,
      'Another entry may still take its place.');
  return about(v, `${who} applies an entry out of order.`, 'Its data no longer matches its log.');
}

function lostWrite(v: Violation): Account {
  const [entry] = v.entries;
  const operation = v.run.operations.of(entry
    ? v.run.logs.operationIn(entry.index, entry.term) : 0);
  const client = operation ? nameOf(operation.client) : 'A client';
  const what = operation ? effectOf(operation) : 'An acknowledged write';
  const [, leader] = /(n\d+) (?:had already )?bec[ao]me leader/.exec(v.sentence) ?? [];
  const parties = v.nodes.slice(0, 1).map((address) => ({ address, words: 'lacks the write' }));
  if (operation) parties.push({ address: operation.client, words: 'was told that it is safe' });
  return {
    title: `${what} is lost.`, parties, causes: operation ? [operation.result] : [],
    detail: `${client} was told that its write succeeded, but ` +
      (leader ? `${leader} leads without it.` : 'the servers went on without it.'),
  };
}

function appliedTwice(v: Violation): Account {
  const { run, seq } = v;
  const { a, node, term } = run.trace.events;
  const apply = lastUpTo(run.kinds.of('apply'), seq);
  const operation = run.operations.of(run.logs.operationIn(a[apply], term[apply]));
  if (!operation) return about(v, 'A write took effect twice.', '');
  const client = nameOf(operation.client);
  return {
    title: operation.verb === 'append'
      ? `${shown(operation.args[0])} was appended to ${shown(operation.key)} twice.`
      : `${effectOf(operation)} took effect twice.`,
    causes: run.logs.proposalsOf(operation.op),
    detail: `${client} got no answer and sent it again, but the servers didn’t recognize ` +
      'the retry.',
    parties: [{ address: node[apply], words: 'applied it twice' },
      { address: operation.client, words: 'sent it twice' }],
  };
}
