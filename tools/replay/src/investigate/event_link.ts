// Creates links that show an event's time and text and jump to it.
import { h } from '../drawing/dom.js';
import { serverLines } from '../engine/server_lines.js';
import { shortened } from '../engine/text.js';
import { formatTime } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { eventText } from '../engine/words.js';
import type { Model } from './model.js';

export function eventLink(
  model: Model, seq: Seq, words = eventText(model.run, seq)): HTMLElement {
  const isHere = seq === model.view.seq;
  return h('button', {
    class: isHere ? 'event-link here' : 'event-link',
    'aria-current': isHere ? 'true' : undefined,
    click: () => model.goTo(seq),
  }, h('span', { class: 'when' }, formatTime(model.run.trace.events.time[seq])),
    shortText(words, linesBox(serverLines(model.run, seq))));
}

// Shows lines in another Raft's own words. Returns false if there are none.
export function linesBox(lines: string[]): HTMLElement | false {
  return lines.length > 0 && h('samp', {}, shortened(lines.join('\n')));
}

// Shortens long values. The full text is in the tooltip.
export function shortText(words: string, more?: HTMLElement | false): HTMLElement {
  const short = shortened(words);
  return h('span', { class: 'what', title: short !== words && words }, short, more);
}
