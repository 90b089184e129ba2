// Finds the faults that acted on the messages and servers of a short explanation.
import { isServer, nameOf } from '../engine/names.js';
import { lastUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import {
  faultBehind, type Influence, isCertain, lastCrashOf, onMessage, withheldFrom,
} from './spotlight_messages.js';

interface Evidence {
  events: Seq[];
  decisive: Seq;
  end: Seq;
  arrivals: Seq[];
}

const mostFaults = 3; // unless the explanation itself lists more
const silencing = ['cut', 'partition', 'drop', 'hold'];
const afterCrash = ['crash', 'boot', 'recovered', 'disk_lost', 'file_lost'];
// For each fault that slows a server, the kind of event whose sequel has to wait, and what that is.
const slowed: Record<string, [string, string]> = {
  apply_slow: ['commit', 'state machine'], disk_slow: ['sync_begun', 'write'],
};
// A vote or a reply doesn't depend on the state machine. A panic may come with the timer at which
// the server gets to apply an entry.
const needingStateMachine = ['read_served', 'apply', 'configured', 'timer_fired'];

// Returns the faults that the explanation lists, and then the others with the closest link to it.
export function influencesOn(run: Run, evidence: Evidence): Influence[] {
  const { msg, node } = run.trace.events;
  const { decisive, events } = evidence;
  const arrivals = evidence.arrivals.filter((end) => end <= evidence.end);
  const actions = [...new Set([decisive, ...events, ...arrivals, requestBehind(run, decisive)])]
    .filter((seq) => isServer(node[seq]));
  const found = [
    ...arrivals.flatMap((end) => onMessage(run, msg[end], end)),
    ...crashes(run, evidence), ...cutsOff(run, evidence), ...recentPause(run, decisive),
    ...actions.flatMap((seq) => [...slowing(run, seq), ...withheldFrom(run, seq)]),
    ...recentCrash(run, decisive),
  ].filter(({ fault }) => !fault.isTrick);
  const listed = events.flatMap((seq) => run.faults.at(seq) ?? []);
  const faults = new Set([...listed, ...found.map(({ fault }) => fault)]);
  return [...faults].slice(0, Math.max(mostFaults, listed.length)).map((fault) =>
    found.find((one) => one.fault === fault) ?? { fault, seq: 0, node: 0, effect: '' });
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
  return run.eventsAt(node[seq])
    .find((event) => op[event] === op[seq] && run.kindName(event) === 'deliver') ?? 0;
}

// Returns the pause from which the server has just woken up, with all its inputs at once.
function recentPause(run: Run, seq: Seq): Influence[] {
  const { node, time } = run.trace.events;
  return run.pausesOf(node[seq])
    .filter(({ to }) => to <= seq && !run.messages.isLate(time[seq] - time[to]))
    .flatMap(({ from }) => faultBehind(run, from, 'pauses'));
}

// Returns the server's last crash, if its term or its commit index hasn't risen since then.
function recentCrash(run: Run, seq: Seq): Influence[] {
  const server = run.trace.events.node[seq];
  return lastCrashOf(run, server, seq).filter(({ seq: crash }) => ['term', 'committed']
    .some((field) => run.value(server, field, seq - 1) <= run.value(server, field, crash - 1)));
}

// Returns the faults that keep a write or a committed entry of the server waiting at `seq`, the
// slowest first.
function slowing(run: Run, seq: Seq): Influence[] {
  const { node, time } = run.trace.events;
  const server = node[seq];
  const faults = run.faults.activeAt(seq)
    .filter(({ kind, nodes }) => slowed[kind] && nodes.includes(server))
    .filter(({ kind }) => kind !== 'apply_slow' || needingStateMachine.includes(run.kindName(seq)));
  return faults.sort((one, other) => other.by - one.by).flatMap((fault) => {
    const [kind, part] = slowed[fault.kind];
    const start = lastUpTo(run.kinds.byNode(kind)(server), seq - 1);
    const waited = time[seq] - time[start];
    const isWaiting = start > fault.on && waited > 0 && waited <= fault.by;
    const effect = `holds up ${nameOf(server)}’s ${part}`;
    return isWaiting ? [{ fault, seq: start, node: server, effect }] : [];
  });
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
    return run.links.faultsOn(other, server, seq)
      .filter(({ kind, messages }) => silencing.includes(kind) && messages === 'any')
      .filter(isCertain).map((fault) => ({ fault, seq, node: server, effect }));
  });
}
