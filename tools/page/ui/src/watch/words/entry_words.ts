// Names log entries by what they do, and says which ones a server lacks.
import { nameOf } from '../../engine/names.js';
import type { Entry } from '../../engine/logs.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import { effectsAtOnce } from './cluster.js';
import { effectOf } from './phrases.js';

// Returns "city = Pune", or '' for an entry that carries no operation of a client.
export function entryWords(run: Run, entry: Entry | undefined): string {
  const operation = run.operations.of(entry?.op ?? 0);
  return operation ? effectOf(operation) : '';
}

// Returns the events at which a voter refuses a candidate, its peer, whose log is behind its own.
export function refusalsForOldLogs(run: Run): Seq[] {
  const replies = [...run.kinds.of('send')].filter((seq) =>
    run.label(seq) === 'request_vote_reply' || run.label(seq) === 'pre_vote_reply');
  if (replies.some((seq) => run.messages.outcome(seq) !== undefined))
    return replies.filter((seq) => run.details.word(seq, 'reason') === 'log_behind');
  return [...run.kinds.of('deliver')].filter((seq) =>
    (run.label(seq) === 'request_vote' || run.label(seq) === 'pre_vote') && mustRefuse(run, seq));
}

// Compares the logs, for old traces and other Rafts, whose replies have no content.
function mustRefuse(run: Run, asked: Seq): boolean {
  const { node, peer } = run.trace.events;
  const [own, other] = [node[asked], peer[asked]].map((server) => lastEntry(run, server, asked));
  const isBehind = own !== undefined && (other === undefined || other.term < own.term ||
    (other.term === own.term && other.index < own.index));
  // A broken server may vote all the same.
  return isBehind && !effectsAtOnce(run, asked).some((seq) =>
    run.kindName(seq) === 'vote' && peer[seq] === peer[asked]);
}

function lastEntry(run: Run, node: number, seq: Seq): Entry | undefined {
  return run.entry(node, run.value(node, 'last', seq), seq);
}

// Says that a voter refuses a candidate whose log is behind its own.
export function refusalWords(run: Run, seq: Seq): [string, string] {
  const { node, peer } = run.trace.events;
  const [voter, candidate] = [node[seq], peer[seq]].map(nameOf);
  const missed = entryWords(run, lastEntry(run, node[seq], seq)) || `an entry that ${voter} has`;
  return [`${voter} doesn’t vote for ${candidate}.`, `${candidate}’s log lacks ${missed}.`];
}
