// Lists what the user can do to a server, a link, or a client, with the step that it adds.
import { electionTimer, longestTimeout } from '../engine/election_timer.js';
import { isolatedBy } from '../engine/faults.js';
import { nameOf } from '../engine/names.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';

export interface Gesture {
  id: string; // "crash"
  title: string; // "Crash"
  text: string; // one sentence that says what happens
  key: string; // on the keyboard
  step: string; // the line that it adds to the scenario: "crash n2"
}

function gesture(id: string, key: string, texts: { title: string; text: string; step: string }) {
  return { id, key, ...texts };
}

// Returns what can happen to a server in its state after `seq`.
export function serverGestures(run: Run, node: number, seq: Seq): Gesture[] {
  const { isUp, isPaused } = run.server(node, seq);
  const name = nameOf(node);
  const list = [
    isUp ? gesture('crash', 'X', {
      title: 'Crash', text: 'It can lose what isn’t on disk yet.', step: `crash ${name}`,
    }) : gesture('restart', 'X', {
      title: 'Restart', text: 'It starts with what is on its disk.', step: `restart ${name}`,
    }),
  ];
  if (isPaused) list.push(gesture('resume', 'P', {
    title: 'Resume', text: 'It continues where it stopped.', step: `resume ${name}`,
  }));
  else if (isUp) list.push(gesture('pause', 'P', {
    title: 'Pause', text: 'It stops, but keeps its memory.', step: `pause ${name}`,
  }));
  if (isAlone(run, node, seq)) list.push(gesture('heal', 'I', {
    title: 'Heal', text: 'Its messages get through again.', step: `heal ${name}`,
  }));
  else if (isUp && run.servers.length > 1) list.push(gesture('isolate', 'I', {
    title: 'Isolate', text: 'Only clients can still reach it.', step: `isolate ${name}`,
  }));
  if (hasWrongClock(run, node, seq)) list.push(gesture('mend', 'T', {
    title: 'Fix clock', text: 'Its clock runs at the right speed again.',
    step: `clock ${name} mends`,
  }));
  else if (isUp) list.push(gesture('drift', 'T', {
    title: 'Clock drift', text: 'Its clock runs 5% fast.', step: `clock ${name} drift 5%`,
  }));
  return [...list, ...timeoutGestures(run, node, seq), ...requestGestures(run, node, seq)];
}

// Returns “Time out now” if the server's election timer is running. The clock jumps by a whole
// timeout, so that the step still works after an edit has moved the deadline. The step `elect`
// wouldn't do, because it also makes the server win.
function timeoutGestures(run: Run, node: number, seq: Seq): Gesture[] {
  const { isUp, isPaused } = run.server(node, seq);
  const timer = electionTimer(run, node, seq);
  if (!timer || !isUp || isPaused) return [];
  const milliseconds = Math.ceil(Math.max(longestTimeout(run), timer.until - timer.since) / 1000);
  return [gesture('timeout', 'E', {
    title: 'Time out now', text: 'Its clock jumps past its timeout.',
    step: `clock ${nameOf(node)} +${milliseconds}ms`,
  })];
}

// Returns what an administrator can ask for.
function requestGestures(run: Run, node: number, seq: Seq): Gesture[] {
  const { isUp, isPaused, applied, snapshot } = run.server(node, seq);
  const { newVoters, members } = run.configurations.current(seq);
  const name = nameOf(node);
  const [leader = 0] = run.leaders(seq);
  const isVoter = newVoters.includes(node);
  const list: Gesture[] = [];
  if (isUp && !isPaused && applied > snapshot) list.push(gesture('snapshot', 'S', {
    title: 'Take a snapshot', text: 'It replaces the applied entries.', step: `snapshot ${name}`,
  }));
  if (isUp && isVoter && leader !== 0 && leader !== node) list.push(gesture('transfer', 'L', {
    title: 'Make it the leader', text: `${nameOf(leader)} transfers its leadership.`,
    step: `transfer leadership to ${name}`,
  }));
  if (!members.includes(node)) list.push(gesture('add', 'A', {
    title: 'Add', text: 'It catches up, and then votes.', step: `add ${name}`,
  }));
  else if (newVoters.length > 1 || !isVoter) list.push(gesture('remove', 'R', {
    title: 'Remove', text: 'It leaves the cluster.', step: `remove ${name}`,
  }));
  return list;
}

// Returns true if no message between this server and any other gets through.
function isAlone(run: Run, node: number, seq: Seq): boolean {
  const others = run.servers.filter((other) => other !== node);
  return others.length > 0 && others.every((other) => isCut(run, node, other, seq));
}

function isCut(run: Run, a: number, b: number, seq: Seq): boolean {
  return run.links.at(a, b, seq).state === 'cut' && run.links.at(b, a, seq).state === 'cut';
}

function hasWrongClock(run: Run, node: number, seq: Seq): boolean {
  return run.faults.activeAt(seq).some(({ kind, nodes }) =>
    (kind === 'clock_drift' || kind === 'clock_freezes') && nodes.includes(node));
}

// Returns what can happen to the messages between two servers.
export function linkGestures(run: Run, a: number, b: number, seq: Seq): Gesture[] {
  const states = [run.links.at(a, b, seq).state, run.links.at(b, a, seq).state];
  const [one, other] = [nameOf(a), nameOf(b)];
  const list: Gesture[] = [];
  if (!isCut(run, a, b, seq)) {
    list.push(gesture('cut', 'C', {
      title: 'Cut', text: 'No message gets through.', step: `cut ${one} <-> ${other}`,
    }));
    if (!states.includes('slow')) list.push(gesture('slow', 'S', {
      title: 'Slow', text: 'Every message takes 50 ms longer.',
      step: `slow ${one} <-> ${other} by 50ms`,
    }));
    if (!states.includes('lossy')) list.push(gesture('drop', 'D', {
      title: 'Drop', text: 'One message in five is lost.',
      step: `drop any from ${one} ${other} to ${one} ${other} 20%`,
    }));
  }
  if (states.some((state) => state !== 'open')) list.push(linkHeal(run, a, b, seq));
  return list;
}

// The language can't heal a single link. Returns the step that heals it and little else.
function linkHeal(run: Run, a: number, b: number, seq: Seq): Gesture {
  const faults = [run.links.at(a, b, seq).fault, run.links.at(b, a, seq).fault];
  if (faults.some((fault) => fault?.kind === 'partition')) return healGesture;
  const isIsolated = (node: number) =>
    faults.some((fault) => fault && isolatedBy(fault).includes(node));
  const faultyLinks = (node: number) => run.servers.filter((other) => other !== node &&
    [run.links.at(node, other, seq), run.links.at(other, node, seq)]
      .some(({ state }) => state !== 'open')).length;
  const isolated = [a, b].filter(isIsolated).map(nameOf).join(' ');
  const name = isolated || nameOf(faultyLinks(a) <= faultyLinks(b) ? a : b);
  return gesture('heal', 'H', {
    title: 'Heal', text: `Ends all faults on the links of ${name.replace(' ', ' and ')}.`,
    step: `heal ${name}`,
  });
}

// Ends all faults of the network.
export const healGesture: Gesture = {
  id: 'heal', key: 'H', title: 'Heal', text: 'All messages get through again.', step: 'heal',
};

// Returns the step that separates groups of servers: "partition n5 n1 | n2 n3 n4".
export function partitionStep(groups: number[][]): string {
  return `partition ${groups.map((group) => group.map(nameOf).join(' ')).join(' | ')}`;
}

export interface Operation {
  verb: 'put' | 'get' | 'cas' | 'append' | 'delete';
  key: string;
  value?: string;
  expected?: string; // of a cas
  via?: number; // the only server that the client may ask
}

// Returns the step that sends an operation: "c2 put city Mumbai".
export function operationStep(client: number, operation: Operation): string {
  const { verb, key, value = '', expected = '', via } = operation;
  const values =
    { put: [value], append: [value], cas: [expected, value], get: [], delete: [] }[verb];
  const words = [nameOf(client), verb, ...[key, ...values].map(quoted)];
  return [...words, ...(via ? ['via', nameOf(via)] : [])].join(' ');
}

const escapes: Record<string, string> = {
  '"': '\\"', '\\': '\\\\', '\n': '\\n', '\t': '\\t', '\r': '\\r',
};

// Returns a key or a value as scenarios write it. Follows print_text() in scenarios/language.
function quoted(text: string): string {
  if (/^[\w\-.:/+@%*,;()[\]{}&$^~]+$/.test(text)) return text;
  return `"${text.replace(/["\\\x00-\x1f\x7f]/g, (character) => escapes[character] ??
    `\\x${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`)}"`;
}
