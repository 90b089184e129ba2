// The text in the corner of the stage: the time, one sentence, and what to do about a violation.
import { h, setText } from '../drawing/dom.js';
import { formatSeconds } from '../engine/time_format.js';
import type { Conflict } from '../stage/facts.js';

export interface SentenceActions {
  backToEnd(): void;
  explain(): void;
  withoutBug(): void;
}

export interface SentenceState {
  time: number;
  end: number;
  isPast: boolean;
  slowdown: number; // how many times slower than real time
  title: string;
  detail: string;
  conflict: Conflict | undefined;
  canRemoveBug: boolean;
}

const spokenEvery = 2000; // ms between two updates for screen readers

export class Sentence {
  readonly element = h('div', { class: 'w-say' });
  private readonly clock = h('span');
  private readonly title: HTMLElement;
  private readonly detail = h('p', { class: 'w-detail' });
  private readonly back: HTMLElement;
  private readonly actions: HTMLElement;
  private readonly withoutBug: HTMLElement;
  private readonly spoken = h('p', { class: 'w-spoken', 'aria-live': 'polite' });
  private spokenAt = -Infinity;

  // `level` is that of the heading.
  constructor(actions: SentenceActions, level: 1 | 2) {
    this.title = h('h2', { 'aria-level': level });
    const back = () => actions.backToEnd();
    this.back = h('button', { class: 'plain', click: back }, 'Back to the end');
    this.withoutBug = h('button', { class: 'plain', click: () => actions.withoutBug() },
      'Run it without the bug');
    this.actions = h('div', { class: 'w-actions' },
      h('button', { class: 'strong', click: () => actions.explain() }, 'Explain'), this.withoutBug);
    const clock = h('p', { class: 'w-clock' }, this.clock, this.back);
    this.element.append(clock, this.title, this.detail, this.actions, this.spoken);
  }

  show(state: SentenceState): void {
    const { conflict } = state;
    setText(this.clock, clockText(state));
    setText(this.title, state.title);
    setText(this.detail, state.detail);
    this.back.hidden = !state.isPast;
    this.actions.hidden = conflict === undefined;
    this.withoutBug.hidden = !state.canRemoveBug;
    this.element.classList.toggle('bad', conflict !== undefined);
    this.speak(`${state.title} ${state.detail}`);
  }

  private speak(words: string): void {
    const now = performance.now();
    if (now < this.spokenAt + spokenEvery || this.spoken.textContent === words) return;
    this.spokenAt = now;
    this.spoken.textContent = words;
  }
}

function clockText({ time, end, isPast, slowdown, conflict }: SentenceState): string {
  if (conflict) return `× ${formatSeconds(conflict.time)} · ${conflict.property}`;
  if (isPast) return `${formatSeconds(time)} of ${formatSeconds(end)}`;
  return `${formatSeconds(time)} · ${roughly(slowdown)}× slower than real time`;
}

// Rounds to 5 below 100, to 10 above, and to whole numbers below 10.
function roughly(factor: number): number {
  const unit = factor < 10 ? 1 : factor < 100 ? 5 : 10;
  return Math.max(1, Math.round(factor / unit) * unit);
}
