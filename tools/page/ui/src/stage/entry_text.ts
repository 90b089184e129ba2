// Describes log entries: briefly for a small box, and in full for tooltips and screen readers.
import type { Entry } from '../engine/logs.js';
import { nameOf } from '../engine/names.js';
import type { Operation } from '../engine/operations.js';
import type { Run, ServerState } from '../engine/run.js';
import { elided, printable, quotedWord } from '../engine/text.js';
import type { Seq } from '../engine/trace.js';

export interface EntryText {
  key: string; // the small line above; may be empty
  value: string;
  roomy?: { key: string; value: string }; // for a wide box: "n1..n3 →" and "n1 n4 n5"
  hasNoEffect: boolean; // a cas whose expected value didn't match, or an expired session
  words: string; // "river: Mula → Mutha"
}

// Returns the text of an entry in the log of `node`, as far as it is known after `seq`.
export function entryText(run: Run, node: number, entry: Entry, seq: Seq): EntryText {
  const plain = (value: string, words: string) =>
    ({ key: '', value, hasNoEffect: false, words });
  if (entry.kind === 'noop') return plain('no-op', 'new leader');
  if (entry.kind === 'session') return plain('session', 'new session');
  if (entry.kind === 'configuration')
    return { ...plain('members', 'new members'), ...configurationText(run, entry) };
  const operation = run.operations.of(entry.op);
  if (!operation) return plain('command', 'command');
  if (operation.isFinal) return plain('final', operation.words);
  const isRetry = run.logs.proposalsOf(entry.op).some((proposal) => {
    const index = run.trace.events.a[proposal];
    return index < entry.index && run.entry(node, index, seq)?.op === entry.op;
  });
  const isKnown = operation.result > 0 && operation.result <= seq;
  const hasNoEffect = (isKnown && operation.outcome.startsWith('failed')) ||
    (run.logs.isExpired(entry.index, entry.term) && entry.index <= run.value(node, 'applied', seq));
  const end = `${isRetry ? ', sent again' : ''}${hasNoEffect ? ', no effect' : ''}`;
  const key = `${short(operation.key)}${isRetry ? ' again' : ''}`;
  const { value, words } = formsOf(operation);
  return { key, value, hasNoEffect, words: `${words}${end}` };
}

// The box has room only for the number of voters. The number of learners follows a plus.
function configurationText(run: Run, entry: Entry): Partial<EntryText> {
  const configuration = run.configurations.inEntry(entry.seq);
  if (!configuration) return {};
  const { isJoint, learners, sets, text } = configuration;
  return {
    key: isJoint ? 'joint' : 'members', words: `voters ${printable(text)}`,
    roomy: {
      key: isJoint ? `${ranges(sets[0])} →` : 'members',
      value: ranges(sets.at(-1)!) + (learners.length > 0 ? ` +${ranges(learners)}` : ''),
    },
    value: sets.map((set) => set.length).join(' → ') +
      (learners.length > 0 && !isJoint ? ` + ${learners.length}` : ''),
  };
}

// Returns "n1..n3 n5", as scenarios write it.
function ranges(nodes: number[]): string {
  const isInner = (node: number) => nodes.includes(node - 1) && nodes.includes(node + 1);
  return nodes.map((node) => (isInner(node) ? '.' : nameOf(node))).join(' ')
    .replace(/( \.)+ /g, '..');
}

// Returns "in memory only" or "on disk, committed, applied".
export function safetyOf({ applied, committed, durable }: ServerState, index: number): string {
  return (index <= durable ? 'on disk' : 'in memory only') +
    (index <= committed ? ', committed' : '') + (index <= applied ? ', applied' : '');
}

const short = (text: string) => elided(quotedWord(text), 40);
const long = (text: string) => elided(quotedWord(text), 300);

function formsOf({ verb, key, args }: Operation): { value: string; words: string } {
  const [first = '', second = ''] = args;
  const name = long(key);
  if (verb === 'put') return { value: short(first), words: `${name} = ${long(first)}` };
  if (verb === 'cas')
    return { value: short(second), words: `${name}: ${long(first)} → ${long(second)}` };
  if (verb === 'append') return { value: `+${short(first)}`, words: `${name} += ${long(first)}` };
  if (verb === 'delete') return { value: 'deleted', words: `delete ${name}` };
  return { value: 'read', words: `${verb === 'get' ? 'get' : 'command on'} ${name}` };
}
