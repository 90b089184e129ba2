// Sentences about faults: what breaks, what is lost, and what still works.
import { among, without } from '../../engine/configurations.js';
import type { Fault } from '../../engine/faults.js';
import { nameOf } from '../../engine/names.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import type { Caption } from '../../stage/facts.js';
import {
  effectsAtOnce, hasRunningMajority, isRunning, isUnhindered, passes, peersOf,
  reachableFrom, reachesMajority,
} from './cluster.js';
import { rivalWords, strandedWords } from './election_captions.js';
import { entryWords } from './entry_words.js';
import { faultWords } from './fault_words.js';
import { capitalized, countWord, nodeList, shareWords } from './phrases.js';
import { caption } from './priorities.js';

export function faultCaptions(run: Run): Caption[] {
  return [
    ...groupsOf(run, 'crash').map((group) => crashCaption(run, group)),
    ...groupsOf(run, 'boot').map((group) => restartCaption(run, group)),
    ...groupsOf(run, 'pause').map((group) => caption(run, group[0], 'fault', [
      `${subject(run, group)} ${group.length > 1 ? 'pause' : 'pauses'}.`,
      'Messages wait until it resumes, and its memory stays as it is.'])),
    ...groupsOf(run, 'resume').map((group) => caption(run, group[0], 'repair', [
      `${subject(run, group)} ${group.length > 1 ? 'resume' : 'resumes'}.`,
      group.length > 1 ? '' : rivalOf(run, group[0])])),
    ...networkCaptions(run),
  ];
}

// Returns the events of a kind at servers after the start of the run. Those that one fault caused
// at one instant are in one group.
function groupsOf(run: Run, kind: string): Seq[][] {
  const { cause, node, time } = run.trace.events;
  const groups: Seq[][] = [];
  for (const seq of run.kinds.of(kind)) {
    if (!run.servers.includes(node[seq]) || cause[seq] === 0) continue;
    const last = groups.at(-1)?.[0] ?? 0;
    if (last !== 0 && cause[last] === cause[seq] && time[last] === time[seq])
      groups.at(-1)!.push(seq);
    else groups.push([seq]);
  }
  return groups;
}

// Returns "n1", "n1 and n2", or "All five servers".
function subject(run: Run, group: Seq[]): string {
  const all = run.servers.length;
  if (group.length === all && all > 1) return `All ${countWord(all)} servers`;
  return nodeList(group.map((seq) => run.trace.events.node[seq]));
}

function crashCaption(run: Run, group: Seq[]): Caption {
  const first = group[0];
  const last = group[group.length - 1];
  const { node } = run.trace.events;
  const configuration = run.configurations.current(last);
  const running = run.servers.filter((server) => isRunning(run, server, last));
  const share = `${shareWords(configuration, running)} still ` +
    (among(running, configuration.voters).length === 1 ? 'runs' : 'run');
  const outlook = hasRunningMajority(run, last) ? '' : ', which is too few to commit safely';
  const isLeader = group.length === 1 && run.leaders(first - 1)[0] === node[first];
  const who = isLeader ? `${nameOf(node[first])}, the leader,` : subject(run, group);
  const lost = group.length === 1 ? lostWords(run, first) : '';
  const style = run.label(first);
  const survives = style === 'killed' || style === 'stopped'
    ? '' : ' Only what is on their disks survives.';
  const detail = running.length === 0 ? `No server runs anymore.${survives}`
    : !configuration.isQuorum(running) ? `Only ${share}${outlook}.`.replace('Only none', 'None')
    : lost || (isLeader ? 'Its heartbeats stop, which is how the others can notice.'
      : `${capitalized(share)}, which is enough.`);
  const verbs = style === 'stopped' ? ['shuts down', 'shut down'] : ['crashes', 'crash'];
  return caption(run, first, 'fault', [`${who} ${verbs[group.length > 1 ? 1 : 0]}.`, detail]);
}

// Returns what a crash lost: entries or a vote that were not on disk yet.
export function lostWords(run: Run, crash: Seq): string {
  if (run.kindName(crash + 1) === 'file_lost') return 'It loses unsynced changes of its files.';
  const { a, b, node, peer, term } = run.trace.events;
  const losesLog = effectsAtOnce(run, crash).some((seq) =>
    run.kindName(seq) === 'disk_lost' && run.label(seq) === 'log' && b[seq] < a[seq]);
  const before = run.server(node[crash], crash - 1);
  // Unsynced writes may survive. Only the restart shows that for certain.
  const recovery = run.kinds.of('recovered').find((at) => at > crash && node[at] === node[crash]);
  const count = before.last - (recovery ? a[recovery] : before.durable);
  if (losesLog && before.last > before.durable && count > 0) {
    const effect = entryWords(run, run.entry(node[crash], before.last, crash - 1));
    if (count > 1) return `It loses ${countWord(count)} entries that weren’t on its disk yet.`;
    if (effect) return `It loses ${effect}, which wasn’t on its disk yet.`;
  }
  const hard = recovery ? { term: term[recovery], vote: peer[recovery] }
    : run.disks.hard(node[crash], crash - 1);
  if (before.vote !== 0 && (hard.term !== before.term || hard.vote !== before.vote))
    return `It loses its vote for ${before.vote === node[crash] ? 'itself' : nameOf(before.vote)}` +
      ', which wasn’t on its disk yet.';
  return '';
}

function restartCaption(run: Run, group: Seq[]): Caption {
  const [first] = group;
  const { a, node } = run.trace.events;
  const who = subject(run, group);
  if (run.kindName(first - 1) === 'replaced' && node[first - 1] === node[first])
    return caption(run, first, 'repair',
      [`${who} ${group.length > 1 ? 'are' : 'is'} replaced.`, 'The new disk is empty or older.']);
  if (group.length > 1)
    return caption(run, first, 'repair', [`${who} restart.`, 'They read their logs from disk.']);
  const recovered = effectsAtOnce(run, first).find((seq) => run.kindName(seq) === 'recovered');
  if (recovered === undefined || run.hidesLog)
    return effectsAtOnce(run, first).some((seq) => run.kindName(seq) === 'crash')
      ? caption(run, first, 'fault', [`${who} can’t restart.`, 'It stops again at once.'])
      : caption(run, first, 'repair', [`${who} restarts.`]);
  const [entries, snapshot] = [a[recovered], a[run.snapshots.readAt(recovered)]];
  const log = entries === 0 ? 'Its disk has no entries.'
    : snapshot > 0 ? `It starts from its snapshot up to entry ${snapshot}.`
    : `Its disk still has ${entries === 1 ? 'one entry' : `${entries} entries`}.`;
  return caption(run, first, 'repair', [`${who} restarts.`, log]);
}

// Says that a server that just resumed missed the election of another leader.
function rivalOf(run: Run, seq: Seq): string {
  const node = run.trace.events.node[seq];
  const [newest] = run.leaders(seq);
  return run.role(node, seq) === 'leader' && newest !== node
    ? `It doesn’t know yet that ${nameOf(newest)} leads now.` : '';
}

const machineFaults = new Set(['crash', 'crash_at', 'restart', 'pause', 'resume',
  'kill', 'kill_at', 'stop']);

// Faults of links, clocks, and disks. A step may cause several, such as one for each direction.
function networkCaptions(run: Run): Caption[] {
  const { cause } = run.trace.events;
  const found: Caption[] = [];
  let last = 0;
  for (const fault of run.faults.all) {
    if (machineFaults.has(fault.kind) || (last !== 0 && cause[last] === cause[fault.on])) continue;
    last = fault.on;
    if (fault.isTrick) {
      found.push(caption(run, fault.on, 'fault', ['The scenario chooses the next leader.', '']));
      continue;
    }
    const words = faultWords(fault, run.servers.length);
    // The fault may end another one that it replaces.
    const after = effectsAtOnce(run, fault.on).at(-1) ?? fault.on;
    const isRepair = fault.kind === 'heal' || fault.kind === 'release';
    // That no event follows proves nothing: "heal n1" takes n1 out of a partition that goes on.
    if (isRepair && after === fault.on && run.faults.activeAt(fault.on).length === 0) {
      found.push(caption(run, fault.on, 'repair', ['There was nothing to heal.', '']));
      continue;
    }
    found.push(caption(run, fault.on, isRepair ? 'repair' : 'fault',
      [`${words}.`, groupWords(run, fault, after)]));
    const now = situation(run, after);
    const isAboutLinks = ['partition', 'cut', 'heal'].includes(fault.kind);
    if (now && isAboutLinks) found.push(caption(run, fault.on, 'vote', now));
  }
  for (const { kind, off, on } of run.faults.all)
    if (off !== 0 && cause[off] === on && kind === 'partition')
      found.push(caption(run, off, 'fault', ['The partition ends.', reunionWords(run, off)]));
  return found;
}

// Returns '' if other faults still cut a link.
function reunionWords(run: Run, seq: Seq): string {
  return run.servers.every((a) => run.servers.every((b) => a === b || passes(run, a, b, seq)))
    ? 'All servers can reach each other again.' : '';
}

// Returns "n1 and n5 can’t reach n2, n3, and n4." for a new partition.
function groupWords(run: Run, { kind, nodes }: Fault, after: Seq): string {
  if (kind === 'heal' && nodes.length === 0) return reunionWords(run, after);
  if (kind !== 'partition') return '';
  const groups = run.faults.groups(after).map((group) =>
    group.filter((node) => run.servers.includes(node)));
  const large = groups.filter((group) => group.length > 1);
  if (groups.length > 2 && large.length === 1)
    return `Only ${nodeList(large[0])} are still in one part.`;
  if (groups.length !== 2 || groups.some((group) => group.length === 0)) return '';
  if (groups[0].length === 1 || groups[1].length === 1) return ''; // the first sentence says it
  const [few, many] = groups.sort((a, b) => a.length - b.length);
  return `${nodeList(without(few, many))} can’t reach ${nodeList(without(many, few))}.`;
}

// Says what the cluster can still do while faults cut links: who leads, and who can commit. Returns
// undefined if nothing is special.
export function situation(run: Run, seq: Seq): [string, string] | undefined {
  const both = rivalWords(run, seq);
  if (both) return both;
  const [leader] = run.leaders(seq).filter((node) => isRunning(run, node, seq));
  if (leader === undefined) return undefined;
  const near = reachableFrom(run, leader, seq);
  if (!reachesMajority(run, leader, seq)) return strandedWords(run, leader, seq, 'new entries');
  const far = peersOf(run, leader, seq).filter((node) => !near.includes(node));
  if (far.length === 0 || !isUnhindered(run, leader, seq)) return undefined;
  return [`${nameOf(leader)} still leads, because it reaches a majority.`,
    `It doesn’t need ${nodeList(far)} for that.`];
}
