// Says whether the user has made the servers disagree. For this, the run is judged as if it ended
// now: all faults are healed, and the cluster must recover with every acknowledged write.
import { h, setText } from '../drawing/dom.js';
import type { Run } from '../engine/run.js';
import type { Session } from '../live/session.js';
import { failedStep } from '../live/session_run.js';
import { answerOf } from './words/answer.js';

const pause = 2000; // ms between two judgements while the run plays

export class Answer {
  readonly element: HTMLElement;
  private readonly words = h('p', { 'aria-live': 'polite' }, 'Try to make the servers disagree.');
  private isBusy = false;
  private judged: { run: Run; end: number; at: number } | undefined;

  constructor(addBug: () => void) {
    this.element = h('div', { class: 'w-answer' }, this.words,
      h('button', { class: 'plain', click: addBug }, 'Add a bug'));
  }

  // Judges the run again if it has changed. Cheap enough for every frame.
  judge(session: Session, isPlaying: boolean): void {
    this.element.hidden = session.readOnlyReason !== undefined;
    const { judged } = this;
    const { end, run } = session;
    const isOld = !judged || judged.run !== run || judged.end !== end;
    if (!isOld || this.isBusy || this.element.hidden) return;
    const now = performance.now();
    if (isPlaying && judged && now < judged.at + pause) return;
    this.isBusy = true;
    this.judged = { run, end, at: now };
    void this.update(session).finally(() => (this.isBusy = false));
  }

  private async update(session: Session): Promise<void> {
    const { end } = session;
    const failure = failedStep(session.report);
    if (failure && session.run.trace.events.time[failure.event] <= end)
      return setText(this.words, `Line ${failure.line} failed: ${failure.sentence}`);
    const { report, run } = await session.judge();
    setText(this.words, answerOf(run, report, run.seqAt(end)));
  }
}
