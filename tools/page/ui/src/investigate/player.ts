// Plays the run forwards or backwards at a steady speed along the axis, and shows the transport.
import { byId } from '../drawing/dom.js';
import type { Theme } from '../drawing/theme.js';
import { formatTime } from '../engine/time_format.js';
import type { Bar, Mark } from '../panels/time_bar.js';
import { Transport } from '../panels/transport.js';
import type { Moment } from '../stage/moment.js';
import { type Speed, speedFactors, speeds } from '../stage/pace.js';
import type { Model } from './model.js';

const windowTime = 14_000; // ms to play one window at normal speed
const reduced = matchMedia('(prefers-reduced-motion: reduce)');

export class Player {
  direction: 1 | 0 | -1 = 0; // 0: paused
  private speed: Speed = 'normal';
  private progress = 0; // the position on the axis, which may lie between two events
  private request = 0; // of the next frame
  private bar = barOf(this.model);
  private readonly transport: Transport;

  // `press` runs the command of a key.
  constructor(private readonly model: Model, press: (key: string) => void) {
    const goTo = (seq: number) => {
      this.pause();
      model.goTo(seq);
    };
    this.transport = new Transport({
      goTo,
      play: () => this.toggle(1),
      step: (direction) => press(direction > 0 ? 'j' : 'k'),
      scrub: (position) => goTo(model.axis.seqAt(position)),
      speed: (speed) => this.changeSpeed(speeds.indexOf(speed) - speeds.indexOf(this.speed)),
    }, 'important event');
    byId('transport').append(this.transport.element);
    model.onChange((changed) => {
      if (changed.has('axis') || changed.has('notes') || changed.has('found'))
        this.bar = barOf(model);
    });
  }

  get isPlaying(): boolean {
    return this.direction !== 0;
  }

  // Returns the position to draw: the playback position, or that of the current event.
  get at(): number {
    return this.isPlaying ? this.progress : this.model.axis.position(this.model.view.seq);
  }

  get moment(): Moment {
    const { axis, moment } = this.model;
    return this.isPlaying ? { ...moment, time: axis.timeAt(this.progress) } : moment;
  }

  // Pauses if the run is playing, but “backwards” reverses a run that plays forwards.
  toggle(direction: 1 | -1): void {
    const isPausing = this.isPlaying && direction >= this.direction;
    this.pause();
    if (isPausing) return;
    if (direction > 0 && this.model.view.seq >= this.model.run.last) this.model.goTo(0);
    this.progress = this.at;
    this.direction = direction;
    this.advance(0);
  }

  pause(): void {
    cancelAnimationFrame(this.request);
    this.direction = 0;
    this.model.note('played');
  }

  changeSpeed(by: number): void {
    this.speed = speeds[speeds.indexOf(this.speed) + by] ?? this.speed;
    this.model.note('played');
  }

  show(theme: Theme): void {
    const { at, bar, isPlaying, speed, model: { axis, moment, view } } = this;
    this.transport.show({
      position: at, bar, isPlaying, speed, theme, end: axis.total, window: [view.from, view.to],
      words: `event ${moment.seq}, ${formatTime(moment.time)}: ${byId('now').textContent}`,
    });
  }

  // Plays for `span` ms, and asks for the next frame.
  private advance(span: number): void {
    const { direction, model } = this;
    const { axis, view } = model;
    const width = view.to - view.from;
    this.progress += (direction * speedFactors[this.speed] * span * width) / windowTime;
    // The window moves along smoothly. With reduced motion, goTo() turns it like a page.
    const from = this.progress - width * (0.5 + 0.22 * direction);
    if (reduced.matches) model.goTo(axis.seqAt(this.progress));
    else if ((from - view.from) * direction > 0) model.set({ from, to: from + width });
    model.set({ seq: axis.seqAt(this.progress) });
    if (this.progress < 0 || this.progress > axis.total) return this.pause();
    const start = performance.now();
    this.request = requestAnimationFrame(() =>
      this.advance(Math.min(100, performance.now() - start)));
    model.note('played');
    model.flush();
  }
}

function barOf({ axis, landmarks: { lists }, run, search, verdictEvent, view }: Model): Bar {
  const violations = [verdictEvent, ...lists.violation].filter((seq) => seq > 0);
  return {
    run,
    position: (seq) => axis.position(seq),
    ticks: search.query.isEmpty ? lists.commit : search.isOver ? search.found : [],
    marks: [
      ...violations.map((seq): Mark => ({ seq, icon: 'violation', words: 'violation' })),
      ...view.notes.map(({ seq, text }): Mark => ({ seq, icon: 'note', words: text })),
      ...run.faults.between(1, run.last)
        .map(({ on, text }): Mark => ({ seq: on, icon: 'fault', words: text })),
      ...lists.crash.map((seq): Mark => ({ seq, icon: 'fault', words: 'crash' })),
    ],
  };
}
