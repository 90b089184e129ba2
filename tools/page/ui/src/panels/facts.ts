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
  return h('dl', { class: 'facts' }, ...facts.flatMap(([name, value]) => {
    if (value === false || value === undefined) return [];
    return [
      h('dt', {}, name.replaceAll('_', ' ')),
      h('dd', {}, value instanceof Node ? value : shortened(String(value))),
    ];
  }));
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

// Names the entries from `first` to `last`: "4 to 6", only the index of a single one, or "none".
function entryRange(first: number, last: number): string | number {
  if (last > first) return `${first} to ${last}`;
  return last === first ? last : 'none';
}

// Returns the fields of a message, and why it is lost.
export function messageFacts(run: Run, send: Seq): Fact[] {
  const { a } = run.trace.events;
  const previous = run.details.number(send, 'prev_index');
  return [
    ['term', run.termOf(send) || false],
    previous === undefined ? ['index', a[send] > 0 && a[send]]
      : ['entries', entryRange(previous + 1, a[send])],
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
