// Lists a leader's match index and next index for each follower.
import { nameOf } from '../engine/names.js';
import type { Progress } from '../engine/progress.js';
import { h } from './dom.js';

// Returns false if there are no followers.
export function progressTable(followers: Progress[]): HTMLElement | false {
  const row = (name: string, words: (one: Progress) => number | string) => h('tr', {},
    h('th', { scope: 'row' }, name), ...followers.map((one) => h('td', {}, String(words(one)))));
  return followers.length > 0 && h('div', { class: 'progress' }, h('table', {},
    row('follower', ({ node }) => nameOf(node)),
    row('match index', ({ match }) => match), row('next index', ({ next }) => next || '?')));
}
