// Leads the reader through one lesson in Watch: plays to each note, waits, and sets the task.
import { byId } from '../drawing/dom.js';
import { Script } from '../live/script.js';
import type { Session } from '../live/session.js';
import type { Player } from '../live/session_run.js';
import type { PageState } from '../page/address.js';
import type { StepRow } from '../stage/facts.js';
import type { Guide, Watch } from '../watch/watch.js';
import { Card, type CardState, pointAt } from './card.js';
import { fieldOf, textOf, wordsOf } from './lesson.js';
import { lessons } from './lessons.js';
import { type Exercise, type Rehearsed, timeOfGoal } from './rehearsal.js';

// One of a lesson's runs. If it has been shown before, its session continues, with its Undo.
export interface LessonRun {
  text: string;
  end?: number; // only if the student has added steps: the last moment that was shown (µs)
  session?: Session;
}

export interface TourHost {
  readonly id?: string; // the lesson's ID, if it belongs to the built-in tour
  readonly watch: Watch;
  readonly player: Player;
  // Shows another run. Returns undefined if the reader has gone elsewhere meanwhile.
  load(run: LessonRun, time: number): Promise<Session | undefined>;
  moved(): void; // another note is shown
}

const longestScene = 5000; // in ms; playback speeds up to reach the next note in this time
const leap = 500_000; // µs that “Skip ahead” skips

export class Tour implements Guide {
  private index = 0; // of the note that is shown, or that the run is playing to
  private mode: 'story' | 'unsolved' | 'solved' = 'story'; // which of the lesson's runs is shown
  private session: Session | undefined; // undefined while another run is loading
  private attempt: LessonRun | undefined; // the student's run, also while another one is shown
  private listed: { all: StepRow[]; added: StepRow[] } | undefined;
  private help: '' | 'hint' | 'solution' = '';
  private judging = Promise.resolve();
  private readonly place: number;
  private readonly card: Card;
  private readonly box = byId('watch');

  constructor(readonly lesson: Rehearsed, private readonly host: TourHost) {
    this.place = lessons.findIndex(({ id }) => id === host.id);
    this.card = new Card(lesson, this.place, {
      back: () => this.back(),
      next: () => this.next(),
      play: () => host.watch.toggle(),
      skip: () => void this.skip(),
      help: () => void this.offerHelp(),
      reset: () => void this.reset(),
    }, (index) => void this.goTo(index));
  }

  // Opens the note, the task, or the solution that a link names, and restores the student's steps.
  async begin({ attempt, end, isSolution, part = 0, time }: PageState): Promise<void> {
    this.host.watch.guide = this;
    const { exercise, hidden, notes, offers } = this.lesson;
    this.box.dataset.lesson =
      [...hidden.map((part) => `no-${part}`), offers ? 'few-offers' : ''].join(' ');
    this.box.querySelector('.w-side')?.append(this.card.element);
    this.index = Math.min(part, notes.length - 1);
    this.attempt = exercise && (attempt ? { text: attempt, end } : { text: exercise.unsolved });
    if (!exercise || this.index < notes.length - 1) await this.goTo(this.index);
    else if (isSolution) await this.loadSolution(exercise, time ?? exercise.solvedAt);
    else await this.loadAttempt(exercise, attempt ? time : undefined);
    this.card.focus();
  }

  // Describes what begin() needs to continue from here.
  get state(): PageState {
    const { end, session, text } = this.attempt ?? {};
    const hasSteps = session ? session.isEdited : end !== undefined;
    return {
      part: this.index, isSolution: this.mode === 'solved',
      ...hasSteps && { attempt: session?.text ?? text, end: session?.end ?? end },
    };
  }

  close(): void {
    this.session = this.host.watch.guide = undefined;
    delete this.box.dataset.lesson;
    this.card.element.remove();
    pointAt(this.box, []);
  }

  get isAtTask(): boolean {
    return this.mode !== 'story';
  }
  get refusal(): string | undefined {
    if (this.mode === 'solved') return 'This is the solution. Go back to the task to try your own.';
    return this.mode === 'story' ? 'You can change the run in a lesson’s task.' : undefined;
  }

  get stepsTitle(): string {
    return this.mode === 'solved' ? 'The solution' : 'Your steps';
  }

  // Returns the rows of the steps that the student or the solution has added to the task.
  addedSteps(all: StepRow[], scenario: string): StepRow[] {
    if (this.listed?.all === all) return this.listed.added;
    const given = Script.from(this.lesson.exercise?.unsolved ?? scenario).steps;
    const first = Script.from(scenario).steps.find(({ code }, i) => code !== given[i]?.code);
    this.listed = { all, added: all.filter(({ line = 0 }) => first && line >= first.line) };
    return this.listed.added;
  }

  replay(): void {
    this.host.watch.goTo(this.lesson.exercise?.time ?? 0);
    this.host.watch.toggle();
  }

  private get phase(): CardState['phase'] {
    const { stop, time } = this.host.watch.playback;
    const isThere = stop !== undefined && time >= stop.time;
    if (!this.session) return 'moving';
    if (this.mode === 'story') return isThere ? 'note' : 'moving';
    return isThere ? 'solved' : 'task';
  }

  key({ key, target }: KeyboardEvent): boolean {
    const isSpace = key === ' ' && !(target as HTMLElement).matches('button');
    // A remote has no Escape, so its two keys also work while a menu is open.
    if (key === 'PageDown') this.pageDown();
    else if (key === 'PageUp') this.pageUp();
    else if (this.host.watch.gestures.isOpen) return false;
    else if (key === 'Home') void this.goTo(0);
    else if (key === 'End') void this.goTo(this.lesson.notes.length - 1);
    else if (key === 'ArrowLeft') this.back();
    else if (key === 'ArrowRight' || (isSpace && this.mode === 'story')) this.next();
    else return false;
    return true;
  }

  // Unlike Next, this doesn't skip a task. It shows the hint, and then plays the solution.
  private pageDown(): void {
    const { watch } = this.host;
    const { stop } = watch.playback;
    watch.gestures.close();
    if (!this.session) return;
    if (this.phase !== 'task') this.next();
    else if (this.mode === 'solved' && stop) watch.goTo(stop.time);
    else void this.offerHelp();
  }

  // Unlike Back, this goes from the first note to the previous lesson.
  private pageUp(): void {
    const previous = lessons[this.place - 1];
    this.host.watch.gestures.close();
    if (this.index === 0 && previous) location.hash = `lesson=${previous.id}`;
    else this.back();
  }

  private back(): void {
    if (this.index > 0) void this.goTo(this.index - 1);
  }

  private next(): void {
    const following = this.place >= 0 && lessons[this.place + 1];
    if (this.phase === 'moving') void this.goTo(this.index);
    else if (this.index + 1 < this.lesson.notes.length) void this.goTo(this.index + 1, 'play');
    else location.hash = following ? `lesson=${following.id}` : 'runs';
  }

  private async goTo(index: number, how: 'jump' | 'play' = 'jump'): Promise<void> {
    const { exercise, notes, stops, story, task } = this.lesson;
    const stop = stops[index];
    this.index = index;
    this.help = '';
    this.host.moved();
    if (exercise && notes[index] === task) return this.loadAttempt(exercise);
    if (this.mode !== 'story' || !this.session)
      await this.load('story', { text: story }, stop.time);
    await this.session?.show(stop.time);
    if (!this.session || this.index !== index) return;
    this.host.watch.playback.stop = stop;
    this.approach(stop.time, how);
  }

  private approach(time: number, how: 'jump' | 'play'): void {
    const { watch } = this.host;
    const { playback } = watch;
    if (how === 'jump' || playback.isStill || time <= playback.time) watch.goTo(time);
    else playback.play(Math.max(1, (time - playback.time) / playback.clock.rate / longestScene));
    this.show();
  }

  private async load(mode: Tour['mode'], run: LessonRun, time: number): Promise<void> {
    this.session = undefined;
    this.mode = mode;
    this.card.element.dataset.phase = 'moving';
    const session = await this.host.load(run, time);
    if (!session) return;
    this.session = session;
    if (mode === 'story') return;
    if (!run.session)
      session.onChange(() => {
        this.judging = this.judge(session);
      });
    run.session = session;
    if (session.isEdited) await this.judge(session);
    this.show();
  }

  // Shows the student's run, by default at the last moment that they have seen.
  private loadAttempt(exercise: Exercise, time?: number): Promise<void> {
    return this.load('unsolved', this.attempt!, time ?? this.state.end ?? exercise.time);
  }

  // Returns false if the reader has gone elsewhere meanwhile.
  private async loadSolution({ solved, solvedAt }: Exercise, time: number): Promise<boolean> {
    this.help = 'solution';
    await this.load('solved', { text: solved }, time);
    const { session } = this;
    await session?.show(solvedAt);
    if (session) await this.judge(session);
    return session !== undefined && session === this.session;
  }

  // Removes the student's steps, or returns to them from the solution.
  private async reset(): Promise<void> {
    const { host: { watch }, lesson: { exercise }, session } = this;
    if (this.mode !== 'unsolved' || !exercise || !session) return this.goTo(this.index);
    this.help = '';
    if (session.isEdited) await watch.change(session.startOver(exercise.unsolved, exercise.time));
    if (session === this.session) watch.goTo(exercise.time);
  }

  // Makes the run stop where it reaches the goal. The session simulates ahead of the picture, so
  // we know that moment before the reader gets there.
  private async judge(session: Session): Promise<void> {
    const { player, watch } = this.host;
    const { known, run, text } = session;
    const goals = this.lesson.exercise?.goals ?? [];
    const time = await timeOfGoal(player, Script.from(text), goals, known);
    if (session !== this.session || run !== session.run) return;
    watch.playback.stop = time === undefined ? undefined : { time, seq: run.seqAt(time) };
    watch.draw();
  }

  private async skip(): Promise<void> {
    const { session, host: { watch } } = this;
    const from = watch.playback.time;
    await session?.show(from + leap);
    await this.judging;
    if (!session || session !== this.session) return;
    const goal = watch.playback.stop?.time ?? 0;
    watch.goTo(Math.min(from + leap, session.limit, goal > from ? goal : Infinity));
  }

  // Gives the hint first, and plays the solution after that.
  private async offerHelp(): Promise<void> {
    const { exercise } = this.lesson;
    this.help = this.help ? 'solution' : 'hint';
    if (this.help === 'hint' || !exercise) return this.show();
    if (await this.loadSolution(exercise, exercise.time)) this.approach(exercise.solvedAt, 'play');
  }

  show(): void {
    if (!this.session) return;
    const { help, index, lesson, phase } = this;
    const { isPlaying, time } = this.host.watch.playback;
    // A note is true only at its own moment, so the previous one stays until then, faded.
    const note = lesson.notes[phase === 'moving' ? Math.max(0, index - 1) : index];
    const isSolved = phase === 'solved';
    const isSolution = this.mode === 'solved';
    const praise = isSolution ? 'That is one way to do it.' : 'You did it.';
    const onward = this.place >= 0 && lessons[this.place + 1] ? 'Next lesson' : 'Finish';
    this.card.show({
      index, phase, isSolution,
      title: isSolved ? praise : note.value,
      text: isSolved ? textOf(fieldOf(note, 'done')) : note.text,
      help: isSolved && help === 'hint' ? '' : textOf(fieldOf(note, help)),
      labels: {
        back: 'Back', next: index + 1 < lesson.notes.length ? 'Next' : onward,
        play: isPlaying ? 'Pause' : 'Play', skip: 'Skip ahead',
        help: help ? 'Solution' : 'Hint', reset: isSolution ? 'Back to task' : 'Start over',
      },
    });
    const isAtNote = phase === 'note' || (phase === 'task' && time === lesson.exercise?.time);
    pointAt(this.box, isAtNote ? wordsOf(fieldOf(note, 'point')) : []);
  }
}
