// Lists facts about an event, a message, or a leader's followers.
import { type Child, h } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import type { Progress } from '../engine/progress.js';
import type { Run } from '../engine/run.js';
import { shortened } from '../engine/text.js';
import type { Seq } from '../engine/trace.js';
import { lossText, operationText } from '../engine/words.js';

// A name and its value. A fact whose value is false or undefined is left out.
export type Fact = [string, Child | number];

export function factList(facts: Fact[]): HTMLElement {
  return h('dl', { class: 'facts' }, ...facts.flatMap(([name, value]) =>
    (value === false || value === undefined ? [] : [
      h('dt', {}, name.replaceAll('_', ' ')),
      h('dd', {}, value instanceof Node ? value : shortened(String(value))),
    ])));
}

// Returns the operation and the details of an event, or of the message that the event is about.
export function detailFacts(run: Run, seq: Seq): Fact[] {
  const { msg, op } = run.trace.events;
  return [
    ['operation', op[seq] !== 0 && operationText(run, op[seq])],
    ...run.details.all(msg[seq] || seq)
      .map(([name, value]): Fact => [name, value.replaceAll('_', ' ')]),
  ];
}

// Returns the fields of a message, and why it is lost.
export function messageFacts(run: Run, send: Seq): Fact[] {
  const { a, term } = run.trace.events;
  const previous = run.details.number(send, 'prev_index');
  const count = a[send] - (previous ?? 0);
  return [
    ['term', term[send] > 0 && term[send]],
    previous === undefined ? ['index', a[send] > 0 && a[send]]
      : ['entries', count > 1 ? `${previous + 1} to ${a[send]}` : count > 0 ? a[send] : 'none'],
    ...detailFacts(run, send),
    ['lost', run.messages.isLost(send) && lossText(run, run.messages.end[send])],
  ];
}

// Shows lines in another Raft's own words. Returns false if there are none.
export function linesBox(lines: string[]): HTMLElement | false {
  return lines.length > 0 && h('samp', {}, shortened(lines.join('\n')));
}

// Shows the match index and the next index of each follower. Returns false if there is none.
export function progressTable(followers: Progress[]): HTMLElement | false {
  const row = (name: string, words: (one: Progress) => number | string) => h('tr', {},
    h('th', { scope: 'row' }, name), ...followers.map((one) => h('td', {}, String(words(one)))));
  return followers.length > 0 && h('div', { class: 'progress' }, h('table', {},
    row('follower', ({ node }) => nameOf(node)),
    row('match index', ({ match }) => match), row('next index', ({ next }) => next || '?')));
}
