// The Explain tab: a guided tour through the steps of the explanation.
import { h } from '../drawing/dom.js';
import type { EntryName, TourStep } from '../engine/report.js';
import { formatTime } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { eventLink, linesBox, shortText } from './event_link.js';
import type { Model } from './model.js';

export class TourPanel {
  readonly steps: TourStep[];
  step = -1; // the last step that the user went to

  constructor(private readonly model: Model) {
    this.steps = model.report.explanation;
  }

  // Returns the entries that the current step is about, or else those of the main finding.
  entries(): EntryName[] {
    const own = this.steps[this.current()]?.entries ?? [];
    return own.length > 0 ? own : this.model.report.findings[0]?.entries ?? [];
  }

  // True while the page is where it opened. That alone doesn't start the tour.
  get isWaiting(): boolean {
    return this.step < 0 && this.model.view.seq === this.model.openingEvent;
  }

  // Returns the index of the current step, or -1. If several steps are about the current event, it
  // is the one that the user went to.
  current(): number {
    const { seq } = this.model.view;
    const isAt = (step?: TourStep) => step !== undefined && this.stopOf(step) === seq;
    if (isAt(this.steps[this.step])) return this.step;
    if (this.isWaiting && seq !== this.model.report.cause) return -1;
    const first = this.steps.findIndex(isAt);
    return first >= 0 ? first : this.steps.findIndex((step) => step.events.includes(seq));
  }

  // Returns the event to go to for a step. For a recovery, that is the last entry that the server
  // read back, so that its log is complete.
  private stopOf({ events: [seq] }: TourStep): Seq {
    const { run } = this.model;
    if (run.kindName(seq) !== 'recovered') return seq;
    return run.causes.sameStep(seq).filter((at) => run.kindName(at) === 'append').at(-1) ?? seq;
  }

  goTo(index: number): void {
    this.step = Math.max(0, Math.min(this.steps.length - 1, index));
    const step = this.steps[this.step];
    if (step) this.model.goTo(this.stopOf(step), { tab: 'explain' });
    this.model.note('step'); // several steps may be about one event
  }

  render(go: (index: number) => void): Node[] {
    const current = this.current();
    const list = h('ol', { class: 'tour' });
    this.steps.forEach((step, i) => list.append(this.item(step, i === current, () => go(i))));
    const count = this.steps.length;
    const where = current < 0 ? `${count} step${count > 1 ? 's' : ''}, press Y to start`
      : `step ${current + 1} of ${count}${this.isWaiting ? ', the cause' : ''}`;
    const button = (words: string, index: number) =>
      h('button', { class: 'plain', click: () => go(index) }, words);
    return [
      h('div', { class: 'row tour-head' }, button('← Back', Math.max(0, current - 1)),
        h('span', { class: 'quiet' }, where), button('Next →', current + 1)),
      list,
    ];
  }

  private item(step: TourStep, isHere: boolean, go: () => void): HTMLElement {
    const time = this.model.run.trace.events.time[step.events[0]];
    const further = isHere ? step.events.slice(1) : [];
    return h('li', { class: isHere ? 'here' : '' },
      h('button', {
        class: isHere ? 'event-link here' : 'event-link',
        'aria-current': isHere ? 'step' : undefined, click: go,
      }, h('span', { class: 'when' }, formatTime(time)),
        shortText(step.text)),
      linesBox(step.log ?? []),
      ...further.map((seq) => h('div', { class: 'further' }, eventLink(this.model, seq))));
  }
}
