// Sentences about membership changes, leadership transfers, leases, and overload.
import { type Configuration, without } from '../../engine/configurations.js';
import { nameOf } from '../../engine/names.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import type { Caption } from '../../stage/facts.js';
import { nodeList } from './phrases.js';
import { caption, type Priority } from './priorities.js';

type Words = [string, string];
type Phrase = (run: Run, seq: Seq, who: string) => Words | undefined;

const quotedRequests = ['operation', 'upgrade', 'downgrade', 'restart', 'force_cluster'];

const phrases: [kind: string, Priority, Phrase][] = [
  ['configured', 'leader', configuredWords],
  ['members', 'leader', committedWords],
  ['transferring', 'leader', transferWords],
  ['requested', 'leader', (run, seq) => (quotedRequests.includes(run.label(seq))
    ? [`The administrator asks for “${run.printableText(seq)}”.`, ''] : undefined)],
  ['read_confirmed', 'commit', leaseWords],
  ['overloaded', 'commit', (_run, _seq, who) => [`${who} is overloaded and refuses a request.`,
    'Too many of its entries aren’t committed yet.']],
];

export function changeCaptions(run: Run): Caption[] {
  return phrases.flatMap(([kind, priority, phrase]) => [...run.kinds.of(kind)].flatMap((seq) => {
    const words = phrase(run, seq, nameOf(run.trace.events.node[seq]));
    return words ? caption(run, seq, priority, words) : [];
  }));
}

// Says that a leader begins a phase of a change, or that a server undoes one.
export function configuredWords(run: Run, seq: Seq, who: string): Words | undefined {
  if (run.hidesLog) return undefined; // its leader reports a change only afterwards
  const { a, node } = run.trace.events;
  const [before, now] = [seq - 1, seq].map((at) => run.configurations.of(node[seq], at));
  if (a[seq] < a[before.seq] && !now.equals(before))
    return [`${who} goes back to an earlier configuration.`, 'It no longer has the later one.'];
  if (a[seq] === 0 || run.configurations.inEntry(seq) !== now) return undefined;
  if (now.isJoint)
    return [`${who} starts to change the voters to ${nodeList(now.newVoters)}.`,
      'In this joint phase, decisions need a majority of the old voters and of the new ones.'];
  const needed = `It now needs ${now.neededShare} voters to commit.`;
  if (before.isJoint) return [`${who} ends the joint phase.`, needed];
  const hasNewLearners = without(now.learners, before.members).length > 0;
  return [`${who} ${differenceWords(before, now, node[seq])}.`,
    hasNewLearners ? 'A learner gets the log, but must not count for a majority.' : needed];
}

// Returns "lets n4 vote and removes n2".
function differenceWords(before: Configuration, now: Configuration, leader: number): string {
  const learners = without(now.learners, before.learners);
  const parts: [number[], string][] = [
    [without(now.voters, before.voters), 'lets % vote'],
    [learners, learners.length > 1 ? 'makes % learners' : 'makes % a learner'],
    [without(before.members, now.members), 'removes %'],
  ];
  const names = (nodes: number[]) =>
    (nodes.every((node) => node === leader) ? 'itself' : nodeList(nodes));
  return parts.filter(([nodes]) => nodes.length > 0)
    .map(([nodes, words]) => words.replace('%', names(nodes))).join(' and ') || 'keeps the members';
}

// Leaves out changes that only concern learners.
function committedWords(run: Run, seq: Seq): Words | undefined {
  const [before, now] = [seq - 1, seq].map((at) => run.configurations.committed(at));
  if (run.kindName(seq - 1) === 'forced')
    return [`A new cluster begins with the disk of ${nodeList(now.voters)}.`,
      'What only the other servers had is lost.'];
  if (now.sets.join('|') === before.sets.join('|')) return undefined;
  if (now.isJoint)
    return ['The joint configuration is committed.', 'The old voters may no longer decide alone.'];
  return ['The new configuration is committed.',
    `The ${now.voters.length > 1 ? 'voters are' : 'only voter is'} ${nodeList(now.voters)}.`];
}

function transferWords(run: Run, seq: Seq, who: string): Words {
  const to = run.trace.events.peer[seq];
  return to === 0 ? [`${who} gives up the transfer.`, 'It accepts writes again.']
    : [`${who} starts to transfer its leadership to ${nameOf(to)}.`,
      `It refuses writes, so that ${nameOf(to)} can get its whole log.`];
}

// A read that had to wait for the others is confirmed by their answer, not by the request.
function leaseWords(run: Run, seq: Seq, who: string): Words | undefined {
  const { cause, node } = run.trace.events;
  if (!run.leadership.lease(node[seq], seq) || run.label(cause[seq]) !== 'request')
    return undefined;
  return [`${who} answers a read without asking the others.`,
    'It has a lease, so it assumes that no other server can lead yet.'];
}
