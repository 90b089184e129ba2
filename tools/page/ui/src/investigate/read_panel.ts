// Shows what a server answered to a read, what it believed, and what it did not know.
import { h } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import { readAt } from '../engine/reads.js';
import { quotedWord } from '../engine/text.js';
import type { Seq } from '../engine/trace.js';
import { operationText } from '../engine/words.js';
import { chain, eventLink } from './event_link.js';
import type { Model } from './model.js';
import { electionText } from './timeline_panel.js';

export function readPanel(model: Model, seq: Seq): Node[] {
  const { run, landmarks } = model;
  const read = readAt(run, landmarks, seq);
  if (!read) return [];
  const { key, isolating, missed, newerLeader, term } = read;
  const name = nameOf(read.node);
  const pair = (value: string | undefined) =>
    (value === undefined ? `no ${quotedWord(key)}` : `${quotedWord(key)} = ${quotedWord(value)}`);
  const belief = read.isLeader ? `believes it is the leader of term ${term} and ` : '';
  const answer = `${name} ${belief}answers: ${pair(read.value)}`;
  const items = [
    ...isolating.map(({ on, text }) => eventLink(model, on, `${text}, which cuts off ${name}`)),
    newerLeader !== 0 && eventLink(model, newerLeader, electionText(run, newerLeader), 'bad'),
    ...missed.slice(-3).map(({ commit, index, op }) =>
      eventLink(model, commit, `${operationText(run, op)} is committed as entry ${index}`, 'bad')),
    eventLink(model, read.seq, answer, missed.length > 0 ? 'bad' : ''),
  ];
  return [...chain('What the server knew', items),
    h('p', { class: missed.length > 0 ? 'bad' : 'good' }, missed.length > 0
      ? `By then, ${pair(read.latestValue)} had been committed`
      : 'No later write to this key had been committed')];
}
