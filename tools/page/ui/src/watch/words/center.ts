// Finds what is counted above the rows: the votes of an election, or the copies of an entry. If
// there are none, it says who leads.
import type { Configuration } from '../../engine/configurations.js';
import { votesFor } from '../../engine/evidence.js';
import { nameOf } from '../../engine/names.js';
import { oncePer } from '../../engine/once.js';
import type { Run } from '../../engine/run.js';
import { countUpTo } from '../../engine/rows.js';
import type { Center } from '../../stage/facts.js';
import type { Moment } from '../../stage/moment.js';
import { planCenter, type Stretch } from './center_plan.js';
import { holdersOf, isRunning } from './cluster.js';
import { disksOf, effectOf } from './phrases.js';

interface Plan {
  stretches: Stretch[];
  starts: number[];
  last?: { seq: number; stretch: Stretch | undefined; center: Center | undefined };
}

const planOf = oncePer((run: Run): Plan => {
  const stretches = planCenter(run);
  return { stretches, starts: stretches.map(({ from }) => from) };
});

// Returns undefined during a partition, because each side has its own count. Returns the same
// object until something changes, so it may be called for each frame.
export function centerAt({ run, seq, time }: Moment): Center | undefined {
  const plan = planOf(run);
  const latest = plan.stretches[countUpTo(plan.starts, time) - 1];
  const stretch = latest && time < latest.to ? latest : undefined;
  if (plan.last?.seq !== seq || plan.last.stretch !== stretch)
    plan.last = { seq, stretch, center: centerOf(run, seq, stretch) };
  return plan.last.center;
}

function centerOf(run: Run, seq: number, stretch: Stretch | undefined): Center | undefined {
  if (run.faults.groups(seq).length > 0) return undefined;
  if (!stretch || run.hidesLog) return idleCenter(run, seq);
  return stretch.index === 0 ? voteCenter(run, seq, stretch) : entryCenter(run, seq, stretch);
}

function idleCenter(run: Run, seq: number): Center {
  const [leader] = run.leaders(seq).filter((node) => isRunning(run, node, seq));
  const term = Math.max(0, ...run.servers.map((node) => run.value(node, 'term', seq)));
  const title = leader !== undefined
    ? `Term ${run.value(leader, 'term', seq)}, ${nameOf(leader)} leads`
    : term === 0 ? 'No leader yet' : `Term ${term}, no leader`;
  return { kind: 'idle', title, boxes: [], note: '' };
}

function voteCenter(run: Run, seq: number, { node, term }: Stretch): Center {
  // A candidate that ties in term 2 and wins term 3 has one stretch, which names only term 3.
  const own = Math.min(term || Infinity, run.value(node, 'term', seq));
  const isAsking = run.role(node, seq) === 'candidate' || run.role(node, seq) === 'leader';
  const voters = isAsking ? votesFor(run, node, own, seq).map(({ voter }) => voter) : [];
  const configuration = run.configurations.of(node, seq);
  return {
    kind: 'vote', title: `votes for ${nameOf(node)}`, ...boxesFor(configuration, voters),
    note: noteFor(configuration, `${configuration.share(voters)} votes`, voters),
  };
}

function entryCenter(run: Run, seq: number, { index, node, op, term }: Stretch): Center {
  const operation = run.logs.opensSession(index, term) ? undefined : run.operations.of(op);
  const holders = holdersOf(run, index, term, seq);
  const isCommitted = run.value(node, 'committed', seq) >= index;
  const configuration = run.configurations.of(node, seq);
  const disks = `on ${configuration.share(holders)} ${disksOf(configuration)}`;
  return {
    kind: 'entry', title: operation ? effectOf(operation) : `entry ${index}`,
    ...boxesFor(configuration, holders),
    note: isCommitted ? `${disks}, committed` : noteFor(configuration, disks, holders),
  };
}

function boxesFor(
  { isJoint, sets }: Configuration, filled: number[]): Pick<Center, 'boxes' | 'split'> {
  const boxes = sets.flat().map((node) => ({ node, isFilled: filled.includes(node) }));
  return isJoint ? { boxes, split: sets[0].length } : { boxes };
}

// The two shares of a joint configuration leave no room for its majorities.
function noteFor(configuration: Configuration, share: string, nodes: number[]): string {
  return configuration.isJoint || configuration.isQuorum(nodes) ? share
    : `${share}, ${configuration.majority} needed`;
}
