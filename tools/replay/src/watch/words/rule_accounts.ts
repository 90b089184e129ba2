// Says in plain words how each rule of Raft was broken. The rules are those of
// raft/safety/names.hpp.
import { isDurableVote, votesFor } from '../../engine/evidence.js';
import { nameOf } from '../../engine/names.js';
import { holdersOf } from './cluster.js';
import { countWord, nodeList, shareWords } from './phrases.js';
import { type Account, culpritOf, entryOf, type Violation } from './violation.js';

type Words = (v: Violation, who: string) => [string, string];

const rules: Record<string, Words> = {
  persisted_before_sent: promiseWords,
  quorum_recount: (v, who) => (/ committed /.test(v.sentence)
    ? [`${who} commits ${entryOf(v)} without a majority.`, copiesWords(v)]
    : [`${who} becomes leader without a majority.`, voteCountWords(v)]),
  counts_votes_sent: (v, who) => [`${who} counts a vote that it didn’t get.`,
    v.nodes.length > 1 ? `${nameOf(v.nodes[1])} didn’t vote for it in this term.` : ''],
  match_is_acknowledged: (v, who) => [
    `${who} believes that ${other(v)} has more entries than it confirmed.`,
    'It may count copies that don’t exist.'],
  commits_own_term_only: (v, who) => [`${who} commits ${entryOf(v)} from an older term too early.`,
    'Counting copies isn’t enough: a later leader can still overwrite it.'],
  leader_commits_first: (v, who) => [`${who} commits ${entryOf(v)} before any leader does.`,
    'Only a leader knows whether a majority has an entry.'],
  commit_within_log: (_, who) => [`${who} commits an entry that it doesn’t have.`, ''],
  apply_within_commit: (_, who) => [`${who} applies an entry before it is committed.`,
    'The entry may still disappear from the log.'],
  acknowledged_before_durable: (v) => [
    `A client is told that ${entryOf(v)} is safe, but it isn’t.`,
    `${copiesWords(v)} A crash can lose it.`.trim()],
  contiguous_log: (_, who) => [`${who}’s log has a hole.`,
    'Each entry must follow the one before.'],
  removes_only_conflicts: (v, who) => [`${who} removes entries that it should keep.`,
    `The leader${v.nodes.length > 1 ? `, ${other(v)},` : ''} has the same ones and may count ` +
      'on them.'],
  keeps_committed: (_, who) => [`${who} removes entries that are committed.`,
    'A committed entry must stay forever.'],
  durable_state_recovered: (v, who) => (/ vote/.test(v.sentence)
    ? [`${who} restarts and forgets its vote.`,
      'The vote was on its disk, so it may now vote twice.']
    : [`${who} restarts and forgets ${entryOf(v)}.`, 'The entry was on its disk.']),
  monotonic_term: (_, who) => [`${who} goes back to an earlier term.`,
    'It may vote again in a term in which it has already voted.'],
  monotonic_commit: (_, who) => [`${who} forgets that entries are committed.`, ''],
  monotonic_match: (v, who) => [`${who} forgets how much of the log ${other(v)} has.`, ''],
  vote_once_per_term: (v, who) => voteWords(v, who),
  overlapping_quorums: (_, who) => [`${who} changes too many voters in one step.`,
    'A majority of the old voters and one of the new voters can decide without each other.'],
  one_change_at_a_time: (_, who) => [`${who} changes the members again too early.`,
    'The last change isn’t committed yet, so two majorities may have no server in common.'],
  latest_configuration: (_, who) => [`${who} uses the wrong configuration.`,
    'It isn’t the latest one in its log, so it may count the wrong servers.'],
  exclusive_lease: (v, who) => [`${who} acts as leader while ${other(v)} has a lease.`,
    `The holder answers reads without asking anybody, so it can miss the writes of ${who}.`],
};

// Returns undefined if this rule is unknown.
export function ruleAccount(violation: Violation): Account | undefined {
  const { check, nodes } = violation;
  const words = Object.hasOwn(rules, check) ? rules[check] : undefined;
  if (!words) return undefined;
  const [title, detail] = words(violation, culpritOf(violation));
  return { title, detail, parties: nodes.slice(0, 1).map((address) => ({ address, words: '' })) };
}

function promiseWords(v: Violation, who: string): [string, string] {
  if (/ asked n\d+ for its vote /.test(v.sentence))
    return [`${who} asks for votes before its term is on disk.`,
      'After a crash, it may ask again in the same term.'];
  if (/ as leader of term /.test(v.sentence))
    return [`${who} leads before its term is on disk.`,
      'After a crash, it may lead the same term again.'];
  if (/^n\d+ sent /.test(v.sentence))
    return [`${who} sends its vote${toWords(v)} before the vote is on disk.`,
      'After a crash, it may vote again in the same term.'];
  return [`${who} confirms entries before they are on its disk.`,
    'The leader counts a copy that a crash can lose.'];
}

// Votes that are only in memory don't count.
function voteCountWords({ nodes: [leader], run, seq }: Violation): string {
  const configuration = run.configurations.of(leader, seq);
  const { majority, neededShare } = configuration;
  const votes = votesFor(run, leader, run.value(leader, 'term', seq), seq);
  const voters = votes.map(({ voter }) => voter);
  if (!configuration.isQuorum(voters))
    return `It won ${configuration.share(voters)} votes, but needs ${majority}.`;
  // If all votes were safe, it used the wrong configuration.
  if (!run.configurations.isFixed && votes.every((vote) => isDurableVote(run, vote))) return '';
  return `It needs ${neededShare} votes, and fewer are safe on disk.`;
}

function other({ nodes }: Violation): string {
  return nodes.length > 1 ? nameOf(nodes[1]) : 'another server';
}

function toWords({ nodes }: Violation): string {
  return nodes.length > 1 ? ` for ${nameOf(nodes[1])}` : '';
}

function voteWords({ run, seq, nodes, sentence }: Violation, who: string): [string, string] {
  const term = nodes.length > 0 ? run.value(nodes[0], 'term', seq) : 0;
  const [now, before] = [...sentence.matchAll(/voted for (n\d+)/g)].map(([, name]) => name);
  return [`${who} votes twice in term ${term}.`, before
    ? `It had voted for ${nameIn(before, who)} and now votes for ${nameIn(now, who)}.` : ''];
}

function nameIn(name: string, who: string): string {
  return name === who ? 'itself' : name;
}

// Returns "Only n1’s disk has it." for the entry of a violation.
function copiesWords({ run, seq, check, entries, nodes }: Violation): string {
  const [entry] = entries;
  if (!entry) return '';
  const holders = holdersOf(run, entry.index, entry.term, seq);
  const configuration = check === 'quorum_recount' ? run.configurations.of(nodes[0], seq)
    : run.configurations.current(seq);
  if (configuration.isQuorum(holders)) return '';
  if (holders.length === 0) return 'It isn’t on any disk yet.';
  if (!configuration.isPlain) return `It is on disk at ${shareWords(configuration, holders)}.`;
  return holders.length === 1 ? `It is only on the disk of ${nameOf(holders[0])}.`
    : `It is only on ${countWord(holders.length)} disks: those of ${nodeList(holders)}.`;
}
