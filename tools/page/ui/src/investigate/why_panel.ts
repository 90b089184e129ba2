// The Why tab: the current event, a few reasons for it, and its causes and effects on request.
import { formatCount, h } from '../drawing/dom.js';
import { ReasonFinder, type Reasons } from '../engine/reasons.js';
import { formatTime } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { eventText } from '../engine/words.js';
import { chain, eventLink } from './event_link.js';
import type { Model } from './model.js';
import { readPanel } from './read_panel.js';

const shownAtFirst = 8;
const shownPerClick = 50;

export class WhyPanel {
  private readonly finder = new ReasonFinder(this.model.run.trace);
  private showsChain = false; // stays as it is when the user goes to another event

  constructor(private readonly model: Model) {}

  nodes(): Node[] {
    const { run, seq, time } = this.model.moment;
    if (seq === 0) return [h('p', { class: 'quiet' }, 'Select an event to see its causes.')];
    return [
      h('div', { class: 'why-event' },
        h('p', { class: 'quiet' }, `${formatTime(time)} · event ${seq}`),
        h('p', { class: 'lead' }, eventText(run, seq))),
      this.shortAnswer(seq),
      ...readPanel(this.model, seq),
      this.foldedChain(seq),
    ];
  }

  close(): void {
    this.finder.close();
  }

  private shortAnswer(seq: Seq): HTMLElement {
    const box = h('div', { class: 'reasons', 'aria-busy': 'true' },
      h('p', { class: 'quiet' }, 'Looking for the reasons…'));
    const onAnswer = (answer: Reasons | Error) => {
      box.replaceChildren(...reasonList(this.model, answer));
      box.ariaBusy = null;
    };
    this.finder.ask({ seq, onAnswer });
    return box;
  }

  private foldedChain(seq: Seq): HTMLElement {
    const contents = h('div');
    const fill = () =>
      contents.replaceChildren(...this.showsChain ? causesAndEffects(this.model, seq) : []);
    const click = () => {
      this.showsChain = !this.showsChain;
      fill();
    };
    fill();
    return h('details', { class: 'whole-chain', open: this.showsChain },
      h('summary', { click }, 'All causes and effects'), contents);
  }
}

function reasonList(model: Model, answer: Reasons | Error): Node[] {
  if (answer instanceof Error)
    return [h('p', { class: 'bad' }, `The search for reasons failed: ${answer.message}`)];
  const { lines, omittedFaults } = answer;
  const items = lines.map(({ seq, sentence }) => eventLink(model, seq, sentence));
  const list = chain('What led to it', items);
  if (omittedFaults === 0) return list;
  const faults = formatCount(omittedFaults, 'more fault');
  return [...list, h('p', { class: 'quiet' }, `${faults} also stood in the way.`)];
}

function causesAndEffects(model: Model, seq: Seq): Node[] {
  const { run } = model;
  const back = run.causes.back(seq);
  const causes = chain(back.length === 1 ? 'Cause' : `${back.length} causes, nearest first`,
    links(model, back, 'earlier causes'));
  // Many events have no direct effects. What follows in the same step has the same cause instead.
  const effects = [
    ...chain('Effects', links(model, [...run.causes.effectsOf(seq)], 'more')),
    ...chain('Next in the same step', links(model, run.causes.sameStep(seq), 'more')),
  ];
  return [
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
