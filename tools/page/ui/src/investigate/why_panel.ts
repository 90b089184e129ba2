// The Why tab: the current event, its chain of causes, and its effects.
import { h } from '../drawing/dom.js';
import { formatTime } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { eventText } from '../engine/words.js';
import { chain, eventLink } from './event_link.js';
import type { Model } from './model.js';
import { readPanel } from './read_panel.js';

const shownAtFirst = 8;
const shownPerClick = 50;

export function whyPanel(model: Model): Node[] {
  const { run, seq, time } = model.moment;
  if (seq === 0) return [h('p', { class: 'quiet' }, 'Select an event to see its causes.')];
  const back = run.causes.back(seq);
  const causes = chain(back.length === 1 ? 'Cause' : `${back.length} causes, nearest first`,
    links(model, back, 'earlier causes'));
  // Many events have no direct effects. What follows in the same step has the same cause instead.
  const effects = [
    ...chain('Effects', links(model, [...run.causes.effectsOf(seq)], 'more')),
    ...chain('Next in the same step', links(model, run.causes.sameStep(seq), 'more')),
  ];
  return [
    h('div', { class: 'why-event' },
      h('p', { class: 'quiet' }, `${formatTime(time)} · event ${seq}`),
      h('p', { class: 'lead' }, eventText(run, seq))),
    ...readPanel(model, seq),
    ...causes.length > 0 ? causes : [h('h3', {}, 'No recorded cause')],
    ...effects.length > 0 ? effects : [h('h3', {}, 'No recorded effects')],
  ];
}

// Lists the first events and the last one. Those between them appear on demand.
function links(model: Model, seqs: Seq[], what: string, shown = shownAtFirst): HTMLElement[] {
  const link = (seq: Seq) => eventLink(model, seq);
  // Don't hide a single event, because the button would take as much room.
  if (seqs.length <= shown + 2) return seqs.map(link);
  const click = () => {
    const more = links(model, seqs.slice(shown), what, shownPerClick).slice(0, -1);
    gap.replaceWith(...more);
    more[0].querySelector('button')!.focus();
  };
  const gap = h('li', { class: 'gap' },
    h('button', { class: 'event-link quiet', click }, `… ${seqs.length - shown - 1} ${what}`));
  return [...seqs.slice(0, shown).map(link), gap, link(seqs.at(-1)!)];
}
