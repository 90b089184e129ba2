// Labels log entries in a few characters.
import type { Entry } from '../engine/logs.js';
import { printable, elided, quotedWord } from '../engine/text.js';
import type { Model } from './model.js';

// Returns a label such as "t1 · x = 1".
export function entryLabel(model: Model, entry: Entry): string {
  if (entry.kind === 'noop') return `t${entry.term} · no-op`;
  if (entry.kind === 'session') return `t${entry.term} · new session`;
  if (entry.kind === 'configuration') {
    const text = model.run.configurations.inEntry(entry.index, entry.term)?.text;
    return elided(`t${entry.term} · ${text ? `voters ${printable(text)}` : 'configuration'}`, 70);
  }
  const operation = model.run.operations.of(entry.op);
  if (!operation) return `t${entry.term} · command`;
  const [key, ...args] = [operation.key, ...operation.args].map(quotedWord);
  const forms: Record<string, string> = {
    put: `${key} = ${args[0]}`, delete: `delete ${key}`, append: `${key} += ${args[0]}`,
    cas: `${key}: ${args[0]} → ${args[1]}`, get: `get ${key}`,
  };
  return elided(
    `t${entry.term} · ${forms[operation.verb] ?? printable(operation.words)}`, 50);
}
