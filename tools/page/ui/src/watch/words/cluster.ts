// Answers questions about the cluster at one event: who leads, who reaches whom, and who could
// commit.
import { among } from '../../engine/configurations.js';
import { countUpTo } from '../../engine/rows.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';

// Returns true if a running server has a majority of running voters in its own configuration.
export function hasRunningMajority(run: Run, seq: Seq): boolean {
  const running = run.servers.filter((node) => isRunning(run, node, seq));
  return running.some((node) => run.configurations.of(node, seq).isQuorum(running));
}

// Returns the other running members of the server's configuration.
export function peersOf(run: Run, node: number, seq: Seq): number[] {
  return among(run.servers, run.configurations.of(node, seq).members)
    .filter((other) => other !== node && isRunning(run, other, seq));
}

export function isRunning(run: Run, node: number, seq: Seq): boolean {
  return run.isUp(node, seq) && !run.isPaused(node, seq);
}

// Returns true if the server asks for votes, or whether it would get them.
export function isAsking(run: Run, node: number, seq: Seq): boolean {
  return isRunning(run, node, seq) && run.role(node, seq).endsWith('candidate');
}

// Returns the other running members that `node` can talk with: messages pass in both directions.
export function reachableFrom(run: Run, node: number, seq: Seq): number[] {
  return peersOf(run, node, seq).filter((other) =>
    passes(run, node, other, seq) && passes(run, other, node, seq));
}

export function passes(run: Run, from: number, to: number, seq: Seq): boolean {
  return run.links.at(from, to, seq).state !== 'cut';
}

// Returns true if the server and those that it can talk with are a majority.
export function reachesMajority(run: Run, node: number, seq: Seq): boolean {
  return run.configurations.of(node, seq).isQuorum([node, ...reachableFrom(run, node, seq)]);
}

// Returns true if nothing keeps a leader from working with all that it reaches. A link that isn't
// cut may still lose each entry, and a server in a later term refuses them.
export function isUnhindered(run: Run, leader: number, seq: Seq): boolean {
  const isOpen = (from: number, to: number) => run.links.at(from, to, seq).state === 'open';
  return reachableFrom(run, leader, seq).every((node) => isOpen(leader, node) &&
    isOpen(node, leader) && run.value(node, 'term', seq) <= run.value(leader, 'term', seq));
}

// Returns the servers whose disks have this entry after `seq`. A crashed server's disk counts,
// unless it has been wiped since.
export function holdersOf(run: Run, index: number, term: number, seq: Seq): number[] {
  const isWiped = (node: number) => run.faults.between(run.writer(node, 'durable', seq), seq)
    .some(({ kind, nodes }) => kind === 'wipe' && nodes.includes(node));
  return run.servers.filter((node) => run.value(node, 'durable', seq) >= index &&
    run.entry(node, index, seq)?.term === term && (run.isUp(node, seq) || !isWiped(node)));
}

// Returns true if a server has committed this entry by `seq`. A server forgets its commit index in
// a crash, but the entry stays committed.
export function isCommitted(run: Run, index: number, term: number, seq: Seq): boolean {
  return run.servers.some((node) => {
    const { seqs, values } = run.history(node, 'committed');
    let i = countUpTo(seqs, seq) - 1;
    while (i >= 0 && values[i] < index) --i;
    return i >= 0 && run.entry(node, index, seqs[i])?.term === term;
  });
}

// Returns the events at which a server became leader.
export function electionsOf(run: Run): Seq[] {
  return [...run.kinds.of('role')].filter((seq) => run.label(seq) === 'leader');
}

// Returns what an event led to at the same instant, without an index of all effects.
export function effectsAtOnce(run: Run, seq: Seq): Seq[] {
  const { cause, count, time } = run.trace.events;
  const found: Seq[] = [];
  for (let at = seq + 1; at <= count && time[at] === time[seq]; ++at)
    if (cause[at] === seq) found.push(at);
  return found;
}
