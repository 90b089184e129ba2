// Labels log entries in a few characters.
import { nameOf } from '../engine/names.js';
import type { Entry } from '../engine/logs.js';
import { printable, elided, quotedWord } from '../engine/text.js';
import type { Model } from './model.js';

// Returns ways to write a configuration, the longest first. None of them leaves out a member.
export function configurationLabels(model: Model, { index, term }: Entry): string[][] {
  const configuration = model.run.configurations.inEntry(index, term);
  if (!configuration) return [];
  const { learners, sets, text } = configuration;
  const voters = sets.map(ranges);
  const others = learners.length > 0 ? [`learners ${ranges(learners)}`] : [];
  const short = [voters.join(' → '), ...others];
  const lines = [[`voters ${text}`], [short.join(', ')], short,
    [voters[0], [...voters.slice(1).map((set) => `→ ${set}`), ...others].join(', ')]];
  return [...lines, ['members']].map(([first, ...rest]) => [`t${term} · ${first}`, ...rest]);
}

// Returns "n1..n3 n5", as scenarios write it.
function ranges(nodes: number[]): string {
  const isInner = (node: number) => nodes.includes(node - 1) && nodes.includes(node + 1);
  return nodes.map((node) => (isInner(node) ? '.' : nameOf(node))).join(' ')
    .replace(/( \.)+ /g, '..');
}

// Returns a label such as "t1 · x = 1".
export function entryLabel(model: Model, entry: Entry): string {
  if (entry.kind === 'noop') return `t${entry.term} · no-op`;
  if (entry.kind === 'session') return `t${entry.term} · new session`;
  if (entry.kind === 'configuration') {
    const text = model.run.configurations.inEntry(entry.index, entry.term)?.text;
    return `t${entry.term} · ${text ? `voters ${text}` : 'configuration'}`;
  }
  const operation = model.run.operations.of(entry.op);
  if (!operation) return `t${entry.term} · command`;
  if (operation.isFinal) return `t${entry.term} · ${operation.words}`;
  const [key, ...args] = [operation.key, ...operation.args].map(quotedWord);
  const forms: Record<string, string> = {
    put: `${key} = ${args[0]}`, delete: `delete ${key}`, append: `${key} += ${args[0]}`,
    cas: `${key}: ${args[0]} → ${args[1]}`, get: `get ${key}`,
  };
  return elided(
    `t${entry.term} · ${forms[operation.verb] ?? printable(operation.words)}`, 50);
}
