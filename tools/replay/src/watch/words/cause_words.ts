// Says in a few words what an event contributed to a violation.
import { nameOf } from '../../engine/names.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import type { StepRow } from '../facts.js';
import { configuredWords } from './change_captions.js';
import { isRunning, leadersAt, passes } from './cluster.js';
import { entryWords } from './entry_words.js';
import { lostWords } from './fault_captions.js';
import { effectOf, shown } from './phrases.js';
import { ruleAccount } from './rule_accounts.js';
import { violationAt } from './violation.js';

export type Cause = Pick<StepRow, 'icon' | 'words'>;

const causes: Record<string, (run: Run, seq: Seq) => Cause | undefined> = {
  violation: brokenRule,
  crash: (run, seq) => ({ icon: 'fault', words: crashWords(run, seq) }),
  boot: (run, seq) => ({ icon: 'heal', words: `${whoAt(run, seq)} restarts` }),
  pause: (run, seq) => ({ icon: 'fault', words: `${whoAt(run, seq)} pauses` }),
  resume: (run, seq) => ({ icon: 'heal', words: `${whoAt(run, seq)} resumes` }),
  role: newLeader,
  result: answer,
  configured: (run, seq) => {
    const words = configuredWords(run, seq, whoAt(run, seq));
    return words && { icon: 'event', words: words[0].slice(0, -1) };
  },
  truncate: (run, seq) => {
    const { a, node } = run.trace.events;
    const removed = entryWords(run, run.entry(node[seq], a[seq], seq - 1));
    return { icon: 'event', words: `${whoAt(run, seq)} removes ${removed || `entry ${a[seq]}`}` };
  },
  // What always happens to a request isn't worth a line, but a second time is.
  proposed: (run, seq) => {
    const { op } = run.trace.events;
    const operation = run.operations.of(op[seq]);
    if (!operation || run.logs.proposalsOf(op[seq]).indexOf(seq) < 1) return undefined;
    const words = `${whoAt(run, seq)} appends ${effectOf(operation)} to its log again`;
    return { icon: 'event', words };
  },
  apply: (run, seq) => {
    const { a, node } = run.trace.events;
    const entry = run.entry(node[seq], a[seq], seq);
    const isRetried = run.logs.proposalsOf(entry?.op ?? 0).length > 1;
    const what = isRetried && entryWords(run, entry);
    return what ? { icon: 'event', words: `${whoAt(run, seq)} applies ${what}` } : undefined;
  },
  vote_sent: (run, seq) => ({
    icon: 'event', words: `${whoAt(run, seq)} votes for ${nameOf(run.trace.events.peer[seq])} in ` +
      `term ${run.trace.events.term[seq]}`,
  }),
};

// Returns undefined if the event isn't worth a line.
export function causeAt(run: Run, seq: Seq): Cause | undefined {
  const kind = run.kindName(seq);
  return Object.hasOwn(causes, kind) ? causes[kind](run, seq) : undefined;
}

function whoAt(run: Run, seq: Seq): string {
  return nameOf(run.trace.events.node[seq]);
}

function brokenRule(run: Run, seq: Seq): Cause | undefined {
  const account = ruleAccount(violationAt(run, seq));
  return account && { icon: 'violation', words: account.title.replace(/\.$/, '') };
}

// Returns "n1 crashes and loses its vote for n2".
function crashWords(run: Run, seq: Seq): string {
  const [, lost] =
    /^It (loses .*?)(, which wasn’t| that weren’t|\.)/.exec(lostWords(run, seq)) ?? [];
  return `${whoAt(run, seq)} crashes${lost ? ` and ${lost}` : ''}`;
}

function newLeader(run: Run, seq: Seq): Cause | undefined {
  const { kind, label, node, term } = run.trace.events;
  if (run.names.labelWord(kind[seq], label[seq]) !== 'leader') return undefined;
  const own = node[seq];
  const others = leadersAt(run, seq).filter((other) => other !== own);
  const isSecond = others.some((other) => run.value(other, 'term', seq) === term[seq]);
  const stale = others.find((other) => isRunning(run, other, seq) && !passes(run, own, other, seq));
  const also = isSecond ? ', too' : stale === undefined ? ''
    : `, but ${nameOf(stale)} doesn’t know`;
  return {
    icon: isSecond ? 'violation' : 'leader',
    words: `${nameOf(own)} becomes leader of term ${term[seq]}${also}`,
  };
}

function answer(run: Run, seq: Seq): Cause | undefined {
  const operation = run.operations.of(run.trace.events.op[seq]);
  if (!operation) return undefined;
  const client = whoAt(run, seq);
  if (operation.verb === 'get') {
    const value = operation.outcome === 'none' ? 'no value' : shown(operation.value);
    return { icon: 'client', words: `${client} reads ${shown(operation.key)} and gets ${value}` };
  }
  if (operation.outcome !== 'ok') return undefined;
  return { icon: 'client', words: `${client}’s write of ${effectOf(operation)} is acknowledged` };
}
