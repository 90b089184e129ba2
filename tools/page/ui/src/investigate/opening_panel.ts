// The short explanation of a failure: one sentence about the cause, and the events that show it.
// The verdict above it says what was lost.
import { formatCount, h } from '../drawing/dom.js';
import type { Opening } from '../engine/report.js';
import { shortened } from '../engine/text.js';
import { headingOf } from '../panels/explanation.js';
import { eventLink } from './event_link.js';
import type { Model } from './model.js';

export class OpeningPanel {
  private readonly links = this.opening.evidence.map((seq) => eventLink(this.model, seq));
  readonly element: HTMLElement;

  constructor(
    private readonly model: Model, private readonly opening: Opening, showSteps: () => void) {
    this.links[opening.evidence.indexOf(model.spotlight.decisive)]?.classList.add('decisive');
    const steps = formatCount(model.report.explanation.length, 'step');
    this.element = h('div', { class: 'opening' },
      h('h3', { class: 'bad' }, headingOf(opening)),
      opening.gist !== '' && h('p', { class: 'lead' }, shortened(opening.gist)),
      h('ol', { class: 'chain' }, ...this.links),
      h('button', { class: 'plain', click: showSteps }, `The whole story (${steps})`));
  }

  // Marks the current event.
  show(): void {
    this.opening.evidence.forEach((seq, i) => {
      this.links[i].firstElementChild!.ariaCurrent = seq === this.model.view.seq ? 'true' : null;
    });
  }
}
