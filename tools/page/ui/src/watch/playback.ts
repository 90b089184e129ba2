// Moves the time of Watch forward while it plays.
import type { Session } from '../live/session.js';
import { Clock, isIdle } from './clock.js';
import type { RunFacts } from './run_facts.js';

const longestFrame = 100; // ms; after a longer break, time doesn't jump
const stillPause = 1000; // ms between two changes of the picture with reduced motion
const easingMargin = 60; // ms before a message starts, time slows down again

// A moment at which a lesson waits. Later events of the same instant aren't shown yet.
export interface Stop {
  time: number;
  seq: number;
}

export class Playback {
  time = 0; // simulated microseconds
  isPlaying = false;
  isHeld = false; // a menu is open, so time stands still
  clock!: Clock;
  facts!: RunFacts; // of the session's current run
  isReading = false; // a sentence needs time, so time doesn't run faster
  stop: Stop | undefined;
  private haste = 1; // how many times faster than usual it plays
  private session!: Session;
  private last = 0; // wall time of the last frame
  private lastStep = 0; // the same, of the last change with reduced motion
  private readonly still = matchMedia('(prefers-reduced-motion: reduce)');

  constructor(private readonly draw: (now: number) => void) {}

  begin(session: Session, time: number): void {
    const speed = this.clock?.speed ?? 'normal';
    this.session = session;
    this.clock = new Clock(session.run);
    this.clock.speed = speed;
    this.time = time;
    this.stop = undefined;
    this.isPlaying = false;
  }

  get isStill(): boolean {
    return this.still.matches;
  }

  // Returns true if the picture stops at the violation.
  get isAtConflict(): boolean {
    const { conflict } = this.facts;
    return conflict !== undefined && !this.isPlaying && Math.abs(this.time - conflict.time) < 1;
  }

  play(haste = 1): void {
    this.haste = haste;
    if (this.isPlaying) return;
    if (this.time >= this.session.limit) this.time = 0;
    this.isPlaying = true;
    this.last = this.lastStep = performance.now();
    requestAnimationFrame((now) => this.frame(now));
  }

  pause(): void {
    this.isPlaying = false;
  }

  private frame(now: number): void {
    if (!this.isPlaying) return;
    // The first frame may have started before play() was called.
    const span = Math.max(0, Math.min(longestFrame, now - this.last));
    this.last = Math.max(this.last, now);
    if (!this.isHeld) this.moveTo(this.isStill ? this.stepped(now) : this.advanced(span));
    this.draw(now);
    requestAnimationFrame((next) => this.frame(next));
  }

  private advanced(span: number): number {
    const mayHurry = !this.isReading &&
      isIdle(this.session.run, this.time, easingMargin * this.clock.rate);
    return this.time + this.haste * this.clock.advance(span, mayHurry);
  }

  private stepped(now: number): number {
    if (now < this.lastStep + stillPause) return this.time;
    this.lastStep = now;
    return this.facts.timeBeside(this.time, 1) ?? this.time;
  }

  // Stops where a lesson waits or else at the violation, at the end of what can be simulated, and
  // where the run isn't ready yet.
  private moveTo(time: number): void {
    const stop = this.stop ?? this.facts.conflict;
    const { session } = this;
    if (stop && this.time < stop.time && time >= stop.time) {
      time = stop.time;
      this.isPlaying = false;
    }
    if (time >= session.limit) {
      time = session.limit;
      this.isPlaying = false;
    }
    void session.show(time);
    this.time = Math.min(time, Math.max(this.time, session.known));
  }
}
