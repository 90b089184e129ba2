// The parts of the inspector's tabs: links that go to an event, and lists of them.
import { type Child, h } from '../drawing/dom.js';
import { serverLines } from '../engine/server_lines.js';
import { shortened } from '../engine/text.js';
import { formatSeconds, formatTime } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { eventText } from '../engine/words.js';
import { linesBox } from '../panels/facts.js';
import { badgeElement } from '../panels/step_item.js';
import type { Model } from './model.js';

// Returns an item of a list. Long values are shortened, and the tooltip has the full text.
export function eventLink(
  model: Model, seq: Seq, words = eventText(model.run, seq), tone: '' | 'good' | 'bad' = '',
): HTMLElement {
  const short = shortened(words);
  const time = model.run.trace.events.time[seq];
  return h('li', { class: tone }, h('button', {
    class: 'event-link', 'aria-current': seq === model.view.seq && 'true',
    title: short !== words && words, click: () => model.goTo(seq),
  }, h('span', { class: 'when', title: formatTime(time) }, formatSeconds(time)),
  h('span', { class: 'what' }, short, linesBox(serverLines(model.run, seq)))));
}

// Returns such an item with the number and the color that the event has in the diagram.
export function numberedLink(model: Model, seq: Seq): HTMLElement {
  const item = eventLink(model, seq);
  item.append(badgeElement(model.spotlight.badgeOf(seq)) || '');
  return item;
}

// Returns a heading and a list, or nothing if there are no items.
export function chain(title: string, items: Child[]): Node[] {
  return items.some(Boolean) ? [h('h3', {}, title), h('ol', { class: 'chain' }, ...items)] : [];
}
