// Shows a bug as a diff: − before the correct lines, + before the broken ones.
import type { BugLine } from 'scenario-library';
import { h } from '../drawing/dom.js';
import type { Bug } from './bugs.js';

const signs = { correct: '−', broken: '+', context: ' ', comment: ' ' };
const names: Record<string, string> = { correct: 'correct', broken: 'bug' };

// Returns only the first wrong place, without the lines around it.
export function shortDiffOf(bug: Bug): HTMLElement {
  const { file, lines } = bug.changes[0];
  const isChanged = ({ kind }: BugLine) => kind === 'correct' || kind === 'broken';
  const first = lines.findIndex(isChanged);
  const rest = lines.slice(first);
  const end = rest.findIndex((line, i) =>
    !isChanged(line) || (line.kind === 'correct' && rest[i - 1]?.kind === 'broken'));
  return diffOf({ changes: [{ file, lines: end < 0 ? rest : rest.slice(0, end) }] });
}

export function diffOf({ changes }: Pick<Bug, 'changes'>): HTMLElement {
  return h('div', { class: 's-diff' }, ...changes.flatMap(({ file, lines }) => [
    h('p', { class: 's-file' }, file),
    h('ol', {}, ...lines.map(({ kind, text }, i) => {
      // Only the first line of a block has its name.
      const name = lines[i - 1]?.kind === kind ? undefined : names[kind];
      return h('li', { class: `s-${kind}` },
        h('span', { class: 's-sign', 'aria-hidden': 'true' }, signs[kind]),
        h('code', {}, text),
        name !== undefined && h('span', { class: 's-kind' }, name));
    })),
  ]));
}
