// Sentences about logs: a follower catches up or removes entries, and copies that don't count yet.
import { nameOf } from '../../engine/names.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import type { Caption } from '../../stage/facts.js';
import { messageTime } from '../../stage/pace.js';
import { electionsOf, holdersOf, isCommitted } from './cluster.js';
import { entryWords } from './entry_words.js';
import { capitalized, countWord, disksOf } from './phrases.js';
import { caption } from './priorities.js';

export function logCaptions(run: Run): Caption[] {
  return [...removalCaptions(run), ...catchUpCaptions(run), ...snapshotCaptions(run),
    ...electionsOf(run).flatMap((election) => oldCopiesCaption(run, election) ?? [])];
}

// A follower removes entries that conflict with those of the leader.
function removalCaptions(run: Run): Caption[] {
  const { a, cause, node, peer } = run.trace.events;
  return [...run.kinds.of('truncate')].flatMap((seq) => {
    const removed: string[] = [];
    let isLoss = false;
    let hadMajority = false;
    for (let index = a[seq]; index <= run.value(node[seq], 'last', seq - 1); ++index) {
      const entry = run.entry(node[seq], index, seq - 1);
      isLoss ||= entry !== undefined && isCommitted(run, index, entry.term, seq - 1);
      hadMajority ||= entry !== undefined && run.configurations.of(node[seq], seq - 1)
        .isQuorum(holdersOf(run, index, entry.term, seq - 1));
      removed.push(entryWords(run, entry));
    }
    const effects = [...new Set(removed.filter(Boolean))];
    const leader = run.label(cause[seq]) === 'append_entries' ? peer[cause[seq]] : 0;
    const what = effects.length === 1 ? effects[0]
      : removed.length === 1 ? 'an entry' : `${countWord(removed.length)} entries`;
    const removal = `${nameOf(node[seq])} removes ${what}`;
    // This is Figure 8 of the paper.
    if (hadMajority && !isLoss && removed.length === 1) return caption(run, seq, 'trap',
      [`${removal}, although a majority had it.`, 'Only a commit makes an entry safe.']);
    return caption(run, seq, 'commit', [
      `${removal} from its log.`, leader === 0 || isLoss ? ''
        : effects.length === 1 || removed.length === 1
          ? `It was never committed, so the log of ${nameOf(leader)} replaces it.`
          : `They were never committed, so the log of ${nameOf(leader)} replaces them.`]);
  });
}

// Explains the first snapshot of the run, and each one that a follower gets from its leader.
function snapshotCaptions(run: Run): Caption[] {
  const { a, node, peer } = run.trace.events;
  const taken = [...run.kinds.of('snapshot_taken').slice(0, 1)].map((seq) =>
    caption(run, seq, 'commit', [`${nameOf(node[seq])} takes a snapshot of its data.`,
      `It can replace the log up to entry ${a[seq]}.`]));
  const loaded = [...run.kinds.of('snapshot_loaded')].filter((seq) => peer[seq] !== 0).map((seq) =>
    caption(run, seq, 'repair', [`${nameOf(node[seq])} gets a snapshot up to entry ${a[seq]}.`,
      `${nameOf(peer[seq])} sent it in place of those entries.`]));
  return [...taken, ...loaded];
}

const many = 3; // entries in one message

// Says how far a follower is after a message with many entries.
function catchUpCaptions(run: Run): Caption[] {
  const { a, cause, node, peer } = run.trace.events;
  const found: Caption[] = [];
  const appends = run.kinds.of('append');
  appends.forEach((seq, i) => {
    const isLast = cause[appends[i + 1]] !== cause[seq];
    const first = appends[i - many + 1];
    if (!isLast || cause[first] !== cause[seq] || run.kindName(cause[seq]) !== 'deliver') return;
    let count = many;
    while (cause[appends[i - count]] === cause[seq]) ++count;
    const rest = run.value(peer[cause[seq]], 'last', seq) - a[seq];
    found.push(caption(run, seq, 'commit', [
      `${nameOf(node[seq])} gets ${countWord(count)} entries that it missed.`,
      rest > 0 ? `It still lacks ${countWord(rest)}.` : 'Now it has them all.']));
  });
  return found;
}

// Copies of an entry from an earlier term don't make it safe. Returns a sentence if a new leader
// has brought such an entry to a majority of the disks, but can't commit it soon.
function oldCopiesCaption(run: Run, election: Seq): Caption | undefined {
  const { node, term, time } = run.trace.events;
  const leader = node[election];
  let index = run.value(leader, 'last', election);
  while (index > 0 && !entryWords(run, run.entry(leader, index, election))) --index;
  const entry = run.entry(leader, index, election);
  if (!entry || entry.term >= term[election]) return undefined;
  for (const seq of run.kinds.of('persisted')) {
    if (seq < election) continue;
    const later = run.seqAt(time[seq] + 4 * messageTime(run));
    if (run.value(leader, 'term', seq) !== term[election] ||
      isCommitted(run, index, entry.term, later)) return undefined;
    const disks = holdersOf(run, index, entry.term, seq);
    const configuration = run.configurations.of(leader, seq);
    if (!configuration.isQuorum(disks)) continue;
    return caption(run, seq, 'trap', [
      `${capitalized(configuration.share(disks, countWord))} ${disksOf(configuration)} have ` +
        `${entryWords(run, entry)}, but it isn’t committed.`,
      `It is from term ${entry.term}, and a leader may count only copies from its own term.`]);
  }
  return undefined;
}
