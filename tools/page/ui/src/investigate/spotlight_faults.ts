// Finds and ranks the faults and steps that acted on the messages and servers of an explanation.
import { without } from '../engine/configurations.js';
import { isServer, nameOf } from '../engine/names.js';
import { countUpTo, lastUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import { electionBehind, failedTransfer, staleEntryCauses } from './spotlight_elections.js';
import {
  faultBehind, type Influence, lastCrashOf, lastEvent, leadingTo,
} from './spotlight_influence.js';
import { changeBehindSnapshot, changesBehind } from './spotlight_membership.js';
import { keptAway, onMessage, silencers, withheldFrom } from './spotlight_messages.js';

interface Evidence {
  events: Seq[];
  decisive: Seq;
  staleRead: Seq;
  end: Seq;
  arrivals: Seq[];
}

const mostFaults = 3; // unless the explanation itself lists more
const aboutVotes = ['vote', 'vote_sent', 'persisting'];
const afterCrash = ['crash', 'boot', 'recovered', 'disk_lost', 'file_lost'];
// For each fault that slows a server, the kind of event whose sequel has to wait, and what that is.
const slowed: Record<string, [string, string]> = {
  apply_slow: ['commit', 'state machine'], disk_slow: ['sync_begun', 'write'],
};

// Returns the faults and steps with the closest links to the explanation, the closest first, and
// all faults that it lists.
export function influencesOn(run: Run, evidence: Evidence): Influence[] {
  const { msg, node, peer } = run.trace.events;
  const { events } = evidence;
  const decisive = evidence.staleRead || evidence.decisive;
  const arrivals = evidence.arrivals.filter((end) => end <= evidence.end);
  const actions = [...new Set([decisive, ...events, ...arrivals, requestBehind(run, decisive)])]
    .filter((seq) => isServer(node[seq]));
  const onArrival = (end: Seq) => onMessage(run, msg[end], end);
  // The rules about a server's own situation don't apply to a client or a step.
  const atServer = (rule: (run: Run, seq: Seq) => Influence[]) =>
    (isServer(node[decisive]) ? rule(run, decisive) : []);
  const isAboutFollower = isServer(peer[decisive]) &&
    run.role(node[decisive], decisive) === 'leader' &&
    ['send', 'deliver', 'match'].includes(run.kindName(decisive));
  const restart = recentCrash(run, decisive);
  const found = [
    // The last message before the decision has the closest link.
    ...arrivals.filter((end) => end <= decisive && !isAwaitedSnapshot(run, end))
      .reverse().flatMap(onArrival),
    ...atServer(staleEntryCauses), ...atServer(snapshotCauses),
    ...crashes(run, evidence), ...cutsOff(run, evidence), ...recentPause(run, decisive),
    ...actions.flatMap((seq) => slowing(run, seq, decisive)),
    ...atServer(() => changesBehind(run, events, decisive)), ...atServer(unheardVoters),
    ...restart.isClose ? restart.links : [], ...atServer(electionBehind),
    ...actions.flatMap((seq) => withheldFrom(run, node[seq], seq)),
    ...isAboutFollower ? withheldFrom(run, peer[decisive], decisive) : [],
    ...arrivals.flatMap(onArrival),
  ];
  if (found.length === 0) found.push(...atServer(failedTransfer), ...restart.links);
  const listed = events.flatMap((seq) => run.faults.at(seq) ?? []);
  const unlinked = listed.map((fault) => ({ fault, seq: 0, node: 0, effect: '' }));
  let room = mostFaults - listed.length;
  return [...found, ...unlinked]
    .filter(({ fault }, i, all) => all.findIndex((one) => one.fault.on === fault.on) === i)
    .filter(({ fault }) => events.includes(fault.on) || room-- > 0);
}

// Returns true if a snapshot finds its receiver as it was when the snapshot left. Then the receiver
// would have done the same without a delay.
function isAwaitedSnapshot(run: Run, end: Seq): boolean {
  const { msg, node } = run.trace.events;
  return run.kindName(end) === 'deliver' && run.label(end) === 'install_snapshot' &&
    ['term', 'last', 'committed'].every((field) =>
      run.value(node[end], field, end - 1) === run.value(node[end], field, msg[end]));
}

// Returns why the deciding server, or the follower that it writes to, needs a snapshot that is
// under way, and the request behind the members in it. Those matter if they are joint, or if no
// fault has made the follower lag.
function snapshotCauses(run: Run, seq: Seq): Influence[] {
  const { a: index, msg, node, peer } = run.trace.events;
  const isLeader = run.role(node[seq], seq) === 'leader';
  const follower = isLeader ? peer[seq] : node[seq];
  const leader = isLeader ? node[seq] : run.value(follower, 'leader', seq) || peer[seq];
  const isNeeded = (event: Seq) => run.label(event) === 'install_snapshot' &&
    index[event] > run.value(follower, 'committed', seq - 1);
  const send = msg[lastEvent(run, [follower, seq], 'deliver', isNeeded)] ||
    lastEvent(run, [leader, seq], 'send', (event) => peer[event] === follower && isNeeded(event));
  if (send === 0) return [];
  const { links, isJoint } = changeBehindSnapshot(run, send, seq);
  const lag = withheldFrom(run, follower, send - 1);
  return [...keptAway(run, send, seq), ...isJoint || lag.length === 0 ? links : [], ...lag];
}

// Returns the faults that keep a leader from hearing a quorum between getting and serving a read.
function unheardVoters(run: Run, seq: Seq): Influence[] {
  const { node, peer } = run.trace.events;
  const server = node[seq];
  if (run.kindName(seq) !== 'read_served' || run.role(server, seq) !== 'leader') return [];
  const start = requestBehind(run, seq);
  const last = (actor: number, kind: string, other: number) =>
    lastEvent(run, [actor, seq, start], kind, (event) => peer[event] === other);
  const configuration = run.configurations.of(server, seq);
  const heard =
    configuration.voters.filter((voter) => voter === server || last(server, 'deliver', voter) > 0);
  if (configuration.isQuorum(heard)) return [];
  return without(configuration.voters, heard).flatMap((voter) => leadingTo(
    keptAway(run, last(voter, 'send', server) || last(server, 'send', voter), seq),
    `; ${nameOf(server)} hears no quorum`));
}

// Returns the crashes from which the explanation's servers recover, and the first crash of the
// deciding server between its decision and the harm, at which it may forget a promise.
function crashes(run: Run, { events, decisive }: Evidence): Influence[] {
  const { node } = run.trace.events;
  const before = events.filter((seq) => afterCrash.includes(run.kindName(seq)))
    .flatMap((seq) => lastCrashOf(run, node[seq], seq));
  const after = run.kinds.byNode('crash')(node[decisive])
    .find((seq) => seq > decisive && seq < events.at(-1)!);
  return after ? [...before, ...faultBehind(run, after, 'brings down')] : before;
}

// Returns the first arrival of the request that a server answers at `seq`, or 0. A leader may take
// a read while it is cut off, and serve it long after the network has healed.
function requestBehind(run: Run, seq: Seq): Seq {
  const { node, op } = run.trace.events;
  if (op[seq] === 0) return 0;
  const events = run.eventsAt(node[seq]);
  return events.subarray(countUpTo(events, run.operations.of(op[seq])?.invoke ?? 0))
    .find((event) => op[event] === op[seq] && run.kindName(event) === 'deliver') ?? 0;
}

// Returns the pause from which the server has just woken up, with all its inputs at once.
function recentPause(run: Run, seq: Seq): Influence[] {
  const { node, time } = run.trace.events;
  return run.pausesOf(node[seq])
    .filter(({ to }) => to <= seq && !run.messages.isLate(time[seq] - time[to]))
    .flatMap(({ from }) => faultBehind(run, from, 'pauses'));
}

// Returns the server's last crash, if its term or its commit index hasn't risen since then. The
// link is close if neither has, or if the server decides about a vote in the term of its crash.
function recentCrash(run: Run, seq: Seq): { links: Influence[]; isClose: boolean } {
  const server = run.trace.events.node[seq];
  const crash = lastCrashOf(run, server, seq);
  const [isSameTerm, isSameCommit] = ['term', 'committed'].map((field) => crash.some((one) =>
    run.value(server, field, seq - 1) <= run.value(server, field, one.seq - 1)));
  const state = isSameTerm ? 'is still in the same term' : 'has committed nothing new';
  return {
    links: isSameTerm || isSameCommit ? leadingTo(crash, `, which ${state} after its restart`) : [],
    isClose: isSameTerm && (isSameCommit || aboutVotes.includes(run.kindName(seq))),
  };
}

// Returns the faults that keep a write or a committed entry of the server waiting at `seq`, the
// slowest first.
function slowing(run: Run, seq: Seq, decisive: Seq): Influence[] {
  const { node, time } = run.trace.events;
  const server = node[seq];
  const faults = run.faults.activeAt(seq)
    .filter(({ kind, nodes }) => slowed[kind] && nodes.includes(server))
    .filter(({ kind }) => kind !== 'apply_slow' || needsStateMachine(run, seq, decisive));
  return faults.sort((one, other) => other.by - one.by).flatMap((fault) => {
    const [kind, part] = slowed[fault.kind];
    const start = lastUpTo(run.kinds.byNode(kind)(server), seq - 1);
    const waited = time[seq] - time[start];
    const isWaiting = start > fault.on && waited > 0 && waited <= fault.by;
    const effect = `holds up ${nameOf(server)}’s ${part}`;
    return isWaiting ? [{ fault, seq: start, node: server, effect }] : [];
  });
}

// Returns false for a vote or a heartbeat. A panic may come with the timer at which the server gets
// to apply an entry, or with the acknowledgment that commits one.
function needsStateMachine(run: Run, seq: Seq, decisive: Seq): boolean {
  const { a: index, msg, node } = run.trace.events;
  const kind = run.kindName(seq);
  if (kind !== 'deliver')
    return ['read_served', 'apply', 'configured', 'timer_fired'].includes(kind);
  return seq === decisive && run.messages.outcome(msg[seq]) === 'accepted' &&
    index[seq] > run.value(node[seq], 'committed', seq - 1);
}

// Returns the faults that cut the deciding server off from another server of the explanation when
// that one acted.
function cutsOff(run: Run, { events, decisive }: Evidence): Influence[] {
  const { node, peer } = run.trace.events;
  const server = [node[decisive], peer[decisive]].find(isServer) ?? 0;
  return events.flatMap((seq) => {
    const other = [node[seq], peer[seq]].find(isServer) ?? server;
    if (other === server) return [];
    const effect = `keeps ${nameOf(server)} from hearing ${nameOf(other)}`;
    return silencers(run, other, server, seq)
      .map((fault) => ({ fault, seq, node: server, effect }));
  });
}
