// The Explain tab: the short explanation, and on request a guided tour through all its steps.
import { byId, formatCount, h } from '../drawing/dom.js';
import { openingOf, type EntryName, type TourStep } from '../engine/report.js';
import { formatSeconds } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { explanationRow } from '../panels/explanation.js';
import { StepList, type Steps } from '../panels/step_list.js';
import type { StepRow } from '../stage/facts.js';
import { numberedLink } from './event_link.js';
import type { Model } from './model.js';
import { OpeningPanel } from './opening_panel.js';

type Form = 'short' | 'steps';

export class TourPanel implements Steps {
  readonly steps = this.model.report.explanation;
  readonly isNumbered = true;
  private step = -1; // the last step that the user went to
  private readonly list = new StepList(300, formatSeconds);
  private readonly where = h('span', { class: 'quiet' });
  private readonly short = this.model.report.opening?.gist || !this.model.spotlight.isEmpty
    ? new OpeningPanel(this.model, this.model.report.opening!, () => this.switchTo('steps'))
    : undefined;
  private readonly story = h('div', { class: 'story' },
    h('div', { class: 'row tour-head' },
      h('button', { class: 'plain', click: () => this.go(this.current() - 1) }, '← Back'),
      this.where,
      h('button', { class: 'plain', click: () => this.go(this.current() + 1) }, 'Next →')),
    this.list.element,
    this.short && h('button', { class: 'plain', click: () => this.switchTo('short') },
      'The short explanation'));
  readonly nodes = this.short ? [this.short.element, this.story] : [this.story];
  private form: Form = this.short && !this.isLinkToStep() ? 'short' : 'steps';
  private shown = '';

  constructor(private readonly model: Model) {}

  // Returns true if the page has opened at a step that the short explanation leaves out.
  private isLinkToStep(): boolean {
    const { report, view } = this.model;
    const isInShort = this.isWaiting || report.opening?.evidence.includes(view.seq);
    return view.tab === 'explain' && !isInShort && this.current() >= 0;
  }

  private switchTo(form: Form): void {
    this.form = form;
    this.show();
    byId('inspector-body').focus(); // the button that had the focus is hidden now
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
    return run.causes.sameStep(seq).findLast((at) => run.kindName(at) === 'append') ?? seq;
  }

  row(index: number): StepRow {
    const { report, run, spotlight } = this.model;
    const row = explanationRow(run, report, this.steps[index]);
    return spotlight.isEmpty ? row : { ...row, badge: spotlight.badgeOf(row.seq) };
  }

  go(index: number): void {
    this.form = 'steps';
    this.step = Math.max(0, Math.min(this.steps.length - 1, index));
    const step = this.steps[this.step];
    if (step) this.model.inspect({ seq: this.stopOf(step), tab: 'explain' });
  }

  // Starts the tour, or goes to its next step. May return a message for the user.
  advance(): string | void {
    const { report, view } = this.model;
    if (this.steps.length === 0)
      return report.exit ? 'This failure has no explanation.' : 'Nothing went wrong in this run.';
    const hasStarted = view.tab === 'explain' && this.form === 'steps' && !this.isWaiting;
    const next = hasStarted ? this.current() + 1 : 0;
    this.go(next % this.steps.length);
    if (next === this.steps.length) return 'Back to the first step.';
  }

  show(): void {
    const isShort = this.form === 'short';
    this.story.hidden = isShort;
    this.short?.element.toggleAttribute('hidden', !isShort);
    if (isShort) this.short?.show();
    else this.showSteps();
  }

  private showSteps(): void {
    const { list, model, steps } = this;
    const key = `${model.view.seq} ${this.step}`;
    if (key === this.shown) return;
    this.shown = key;
    const current = this.current();
    // The position is a bar, because a number would compete with those of the diagram.
    const title = `step ${current + 1} of ${steps.length}${this.isWaiting ? ', the cause' : ''}`;
    this.where.replaceChildren(current < 0
      ? `${formatCount(steps.length, 'step')}, press Y to start`
      : h('progress', { value: current + 1, max: steps.length, title }, title));
    const step: TourStep | undefined = steps[current];
    const opening = step && openingOf(model.report, step);
    const events = opening?.evidence ?? step?.events.slice(1) ?? [];
    const links = events.map((seq) => numberedLink(model, seq));
    list.marker.replaceChildren(h('ol', { class: 'chain' }, ...links));
    if (opening) {
      list.marker.append(
        h('details', { class: 'in-detail' }, h('summary', {}, 'In detail'), step.text));
    }
    if (list.show(this, steps.length, current)) list.reveal();
  }
}
