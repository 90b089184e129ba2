// Chooses the sentence to show, so that each can be read and the important ones come on time.
import { countUpTo } from '../../engine/rows.js';
import type { Caption } from '../../stage/facts.js';
import { priorities } from './priorities.js';

// Wall time in milliseconds.
const shortest = 1200; // how long each sentence stays
const longest = 2600; // how long one stays at most if others wait that aren't important
const patience = 400; // how late an important sentence may come because of the one before it
const stale = 1000; // a sentence that waited this long isn't shown anymore ...
const staleIfImportant = 2600; // ... unless it is at least as important as a commit

const usualSpeed = 1000 / 30; // simulated µs per ms, until the first call tells another

export class Narrator {
  private times: number[] = [];
  private place = -1; // of the current sentence in `captions`
  private current: Caption | undefined;
  private since = 0;
  private last = { time: NaN, now: 0 };
  private speed = usualSpeed; // the last one at which the time moved
  private readonly path: { time: number; now: number }[] = []; // the moments just before

  constructor(private captions: Caption[]) {
    this.replace(captions);
  }

  // Takes the sentences of a run that goes on differently or further. The current one stays.
  // REQUIRES: `captions` is not empty and in order of time.
  replace(captions: Caption[]): void {
    this.captions = captions;
    this.times = captions.map((caption) => caption.time);
    const { current } = this;
    if (!current) return;
    const same = captions.findIndex((c) => c.time === current.time && c.text === current.text);
    this.place = same >= 0 ? same : countUpTo(this.times, current.time) - 1;
  }

  // Returns the sentence to show at a simulated time. `now` is the wall time in ms, and `speed` the
  // simulated µs per ms, or 0 if the time stands still.
  at(time: number, now: number, speed: number): Caption {
    const isJump = this.isJump(time, now, speed);
    this.last = { time, now };
    if (speed > 0) this.speed = speed;
    if (isJump) this.path.length = 0;
    this.path.push({ time, now });
    while (this.path.length > 1 && this.path[1].now < now - staleIfImportant) this.path.shift();
    if (!this.current || isJump) return this.show(this.placeAt(time), now);
    const violation = this.newViolation(time);
    if (violation >= 0) return this.show(violation, now);
    const span = now - this.since;
    if (span < shortest) return this.current;
    const next = speed > 0 ? this.next(time, speed, span) : this.placeAt(time);
    return next < 0 ? this.current : this.show(next, now);
  }

  // Returns true while an important sentence needs time or waits for its turn.
  get isReading(): boolean {
    const { captions, current, last, place } = this;
    const isImportant = (one?: Caption) => one !== undefined && one.priority >= priorities.repair;
    if (isImportant(current) && last.now - this.since < readingTime(current!)) return true;
    return isImportant(captions[place + 1]) && captions[place + 1].time <= last.time;
  }

  private isJump(time: number, now: number, speed: number): boolean {
    const passed = time - this.last.time;
    return passed < 0 || passed > 5 * speed * Math.max(now - this.last.now, 20);
  }

  private show(place: number, now: number): Caption {
    const next = this.captions[place];
    const { current } = this;
    this.place = place;
    if (current && current.text === next.text && current.detail === next.detail) return current;
    this.since = now;
    return (this.current = next);
  }

  // Returns what is true at a time: the most important recent sentence, or else the last one.
  private placeAt(time: number): number {
    const end = Math.max(countUpTo(this.times, time), 1);
    const start = countUpTo(this.times, time - shortest * this.speed);
    return start < end ? this.best(start, end) : end - 1;
  }

  // Returns the most important sentence of a range. If several are, the last of them.
  private best(start: number, end: number): number {
    let best = start;
    for (let i = start + 1; i < end; ++i) {
      const [{ priority }, { priority: most }] = [this.captions[i], this.captions[best]];
      // A fault that has been repaired is no longer true.
      const isRepaired = most === priorities.fault && priority === priorities.repair;
      if (priority >= most || isRepaired) best = i;
    }
    return best;
  }

  // Returns the first violation after the current sentence, or -1.
  private newViolation(time: number): number {
    if (this.current!.priority >= priorities.violation) return -1;
    const end = countUpTo(this.times, time);
    for (let i = this.place + 1; i < end; ++i)
      if (this.captions[i].priority >= priorities.violation) return i;
    return -1;
  }

  // Returns the sentence that comes next, or -1 if the current one should stay, which has been
  // visible for `span` ms. Important sentences come in their order, and others make room.
  private next(time: number, speed: number, span: number): number {
    const end = countUpTo(this.times, time);
    const isRead = span >= readingTime(this.current!);
    let found = -1;
    for (let i = this.place + 1; i < end; ++i) {
      const { priority } = this.captions[i];
      const limit = priority >= priorities.commit ? staleIfImportant
        : priority > priorities.heartbeat ? stale : Infinity; // how things are
      if (this.waitOf(i) > limit) continue;
      if (priority >= priorities.repair)
        return this.wouldDelay(priorities.violation - 1, time, speed) ? -1 : i;
      if (!isRead && priority <= this.current!.priority) continue;
      if (found < 0 || priority >= this.captions[found].priority) found = i;
    }
    return found >= 0 && this.wouldDelay(this.captions[found].priority, time, speed) ? -1 : found;
  }

  // Returns for how many ms a sentence has been true. Time doesn't always run at the same speed.
  private waitOf(place: number): number {
    const since = this.path.find(({ time }) => time >= this.times[place]);
    return since ? this.last.now - since.now : 0;
  }

  // Returns true if a sentence of this priority, shown at `time`, would make a more important one
  // come too late.
  private wouldDelay(priority: number, time: number, speed: number): boolean {
    const soon = time + (shortest - patience) * speed;
    for (let i = countUpTo(this.times, time); i < this.times.length && this.times[i] < soon; ++i) {
      const next = this.captions[i];
      if (next.priority <= priority) continue;
      if (!this.wouldDelay(next.priority, next.time, speed)) return true;
    }
    return false;
  }
}

// Returns how many ms it takes to read a sentence without haste.
function readingTime({ detail, text }: Caption): number {
  return Math.max(shortest, Math.min(longest, 600 + 35 * text.length + 18 * detail.length));
}
