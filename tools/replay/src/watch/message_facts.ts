// Lists the fields of a message, and says what becomes of it.
import { h } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import type { Run } from '../engine/run.js';
import { serverLines } from '../engine/server_lines.js';
import { shortened } from '../engine/text.js';
import type { Seq } from '../engine/trace.js';
import { lossText, operationText } from '../engine/words.js';

// Returns "append entries" and "n1 to n2".
export function messageTitle(run: Run, send: Seq): { name: string; role: string } {
  const { node, peer } = run.trace.events;
  return {
    name: run.label(send).replaceAll('_', ' '),
    role: `${nameOf(node[send])} to ${nameOf(peer[send])}`,
  };
}

export function isLost({ messages, trace }: Run, send: Seq): boolean {
  return trace.events.kind[messages.end[send]] === messages.drop;
}

export function messageFacts(run: Run, send: Seq): HTMLElement {
  const { a, op, term } = run.trace.events;
  const previous = run.details.number(send, 'prev_index');
  const count = a[send] - (previous ?? 0);
  const rows: [string, string | number | false][] = [
    ['term', term[send] > 0 && term[send]],
    ['operation', op[send] !== 0 && operationText(run, op[send])],
    previous === undefined ? ['index', a[send] > 0 && a[send]]
      : ['entries', count > 1 ? `${previous + 1} to ${a[send]}` : count > 0 ? a[send] : 'none'],
    ...run.details.all(send)
      .map((row) => row.map((words) => words.replaceAll('_', ' ')) as [string, string]),
    ['lost', isLost(run, send) && lossText(run, run.messages.end[send])],
  ];
  const lines = serverLines(run, send).join('\n');
  return h('div', {},
    h('dl', { class: 'facts' }, ...rows.flatMap(([name, value]) =>
      (value === false ? [] : [h('dt', {}, name), h('dd', {}, shortened(String(value)))]))),
    lines !== '' && h('samp', {}, shortened(lines)));
}
