// Finds the request behind the configuration that a decision is about.
import { among, type Configuration } from '../engine/configurations.js';
import { nameOf } from '../engine/names.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import { type Influence, lastEvent, leadingTo, linkStep } from './spotlight_influence.js';

// Returns the requests behind the configurations that the explanation lists, and behind that of the
// deciding server if it is no voter but acts as one, or if it counts a quorum during a change.
export function changesBehind(run: Run, events: Seq[], decisive: Seq): Influence[] {
  const server = run.trace.events.node[decisive];
  const listed = events.filter((seq) => run.kindName(seq) === 'configured' ||
    (run.kindName(seq) === 'append' && run.label(seq) === 'configuration'));
  const own = run.configurations.of(server, decisive);
  const isChanging = own.isJoint || !own.equals(run.configurations.committed(decisive));
  const isActive = ['leader', 'candidate'].includes(run.role(server, decisive));
  const matters = (isActive && !own.voters.includes(server)) ||
    (isChanging && needsQuorum(run, decisive));
  return [...listed, ...matters ? [own.seq] : []].flatMap((seq) => requestFor(run, seq));
}

// Returns true if a server may only do this with the consent of a quorum.
function needsQuorum(run: Run, seq: Seq): boolean {
  const isLeader = run.role(run.trace.events.node[seq], seq) === 'leader';
  return run.isElection(seq) || (isLeader && ['commit', 'read_served'].includes(run.kindName(seq)));
}

// Returns the request behind the members in a snapshot if they are new to its receiver at `seq`, or
// else the one that added the receiver, if it has only ever got snapshots.
export function changeBehindSnapshot(
  run: Run, send: Seq, seq: Seq): { links: Influence[]; isJoint: boolean } {
  const { a: index, peer, term } = run.trace.events;
  const { configurations } = run;
  const receiver = peer[send];
  const latest = run.kinds.of('members')
    .findLast((event) => event < seq && index[event] <= index[send]) ?? 0;
  if (index[latest] > 0 && run.entry(receiver, index[latest], seq - 1)?.term !== term[latest] &&
    index[latest] > run.value(receiver, 'committed', seq - 1)) {
    const links = leadingTo(requestFor(run, latest), `, which ${nameOf(receiver)} has missed`);
    return { links, isJoint: configurations.inEntry(latest)!.isJoint };
  }
  const joining = run.kinds.of('configured')
    .find((event) => event < seq && configurations.inEntry(event)!.members.includes(receiver));
  const isNew = joining && !configurations.first.members.includes(receiver) &&
    lastEvent(run, [receiver, seq], 'append') === 0;
  const links = isNew ? requestFor(run, joining) : [];
  return { links: leadingTo(links, `, so ${nameOf(receiver)} needs a snapshot`), isJoint: false };
}

// Returns the request that produced the configuration entry that an event names.
function requestFor(run: Run, mention: Seq): Influence[] {
  const { a: index, cause, node, term } = run.trace.events;
  const created = run.logs.creationOf(index[mention], term[mention]);
  if (created === 0) return [];
  const [before, after] =
    [run.configurations.of(node[created], created - 1), run.configurations.inEntry(mention)];
  // A leader leaves a joint configuration by itself, so both entries have the same request.
  if (before.isJoint && after?.isJoint === false && index[before.seq] < index[mention])
    return requestFor(run, before.seq);
  // A busy leader queues a request, and then the trace doesn't give it as the cause.
  const request = run.kindName(cause[created]) === 'requested' ? cause[created]
    : run.kinds.of('requested').findLast((seq) => seq < created && after !== undefined &&
      isFulfilled(run, seq, after) && !isFulfilled(run, seq, before));
  const contents = after?.isJoint ? 'a joint configuration' : 'a configuration';
  return linkStep(run, request ?? 0, created,
    `${nameOf(node[created])} appends ${contents} as entry ${index[created]}`);
}

function isFulfilled(run: Run, request: Seq, { members, newVoters }: Configuration): boolean {
  const nodes = run.details.nodes(request, 'nodes');
  const voting = among(nodes, newVoters).length;
  const byLabel: Record<string, boolean> = {
    add: voting > 0, promote: voting > 0, remove: voting === 0,
    add_learner: voting === 0 && among(nodes, members).length > 0,
    members: voting === nodes.length && voting === newVoters.length,
  };
  return byLabel[run.label(request)] ?? false;
}
