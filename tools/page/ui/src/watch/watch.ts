// Watch: shows a run as it happens, and lets people change it. Each gesture becomes a step of the
// scenario, and the run is repeated from its start.
import { formatCount, h } from '../drawing/dom.js';
import type { Theme } from '../drawing/theme.js';
import { nameOf } from '../engine/names.js';
import type { Run } from '../engine/run.js';
import { formatSeconds } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import type { Outcome, Session } from '../live/session.js';
import { showToast } from '../page/toast.js';
import { Answer } from './answer.js';
import { BugChip, bugIn } from './bug_chip.js';
import { Gestures } from './gestures.js';
import { legendItems } from './legend.js';
import { type Moment, momentAt } from '../stage/moment.js';
import { Scene } from '../panels/scene.js';
import { Transport } from '../panels/transport.js';
import { Playback } from './playback.js';
import { RunFacts } from './run_facts.js';
import { Sentence } from './sentence.js';
import { type MessageSpot, messageSpots } from '../stage/hits.js';
import type { StepRow } from '../stage/facts.js';
import type { StageStyle } from '../stage/types.js';
import { StepsPanel } from './steps_panel.js';
import { centerAt } from './words/center.js';
import { Narrator } from './words/narrator.js';

export interface WatchHost {
  readonly theme: Theme;
  readonly isEmbedded: boolean;
  readonly hasNames: boolean; // messages show their names
  explain(): void;
  help(): void;
  addBug(): void;
  moved(): void; // the picture has come to rest at another moment
  editAsText(line?: number): void;
}

// A lesson that leads through the run.
export interface Guide {
  readonly refusal: string | undefined; // why the reader can't change the run now
  // The parts of the picture that it leaves out, and the only steps that the reader can add.
  readonly lesson: { hidden: string[]; offers?: string[] };
  readonly stepsTitle: string;
  addedSteps(all: StepRow[], scenario: string): StepRow[]; // the same array for the same rows
  replay(): void; // plays those steps
  key(event: KeyboardEvent): boolean; // returns false if the key means nothing to it
  show(): void; // follows each picture
}

// These follow small_screens.css. A screen that is both gets the layout for a low one.
const isNarrow = matchMedia('(max-width: 700px), (max-width: 900px) and (min-height: 600px)');
const isLow = matchMedia('(max-height: 480px) and (min-width: 560px)');
const click = matchMedia('(pointer: coarse)').matches ? 'Tap' : 'Click';
const clickHint = `${click} a server, a link, a message, or a client to change the run. ` +
  'Drag a line between two rows to partition the network.';
const pastHint = 'If you change something here, the later steps are removed. Undo restores them.';
const conflictHint = 'The run pauses at the first violated property. Press Play to continue.';

export class Watch {
  readonly gestures: Gestures;
  readonly steps: StepsPanel;
  readonly playback = new Playback((now) => this.render(now));
  guide: Guide | undefined;
  private session!: Session;
  private facts!: RunFacts;
  private narrator!: Narrator;
  private pending = 0; // changes that draw the picture when they are done
  private readonly legend = h('ul', { class: 'w-symbols', 'aria-label': 'Symbols' });
  private isShowingSteps = false; // the steps, although the run stops at a violation
  private stopListening = () => {};
  private hideUndo = () => {}; // hides a message whose Undo would now undo another change
  private readonly scene = new Scene();
  private readonly stage = this.scene.stage;
  private readonly section = h('section', { class: 'w-stage', 'aria-label': 'Cluster' });
  private readonly sentence: Sentence;
  private readonly transport: Transport;
  private readonly answer: Answer;
  private readonly chips: BugChip[]; // on the stage, and on phones among the steps
  private hasConflict = false; // in the last picture
  private restedAt = -1; // the time of the last picture that stood still

  constructor(private readonly box: HTMLElement, private readonly host: WatchHost) {
    const { playback } = this;
    const removeBug = () => void this.change(this.session.setMutation(undefined));
    this.chips = [1, 2].map(() => new BugChip(removeBug));
    this.sentence = new Sentence({
      backToEnd: () => this.goTo(this.session.end),
      explain: () => host.explain(), withoutBug: removeBug,
    }, host.isEmbedded ? 1 : 2);
    this.gestures = new Gestures(this.scene.element, this);
    const goTo = (seq: Seq) => this.goTo(this.session.run.trace.events.time[seq]);
    this.steps = new StepsPanel({
      goTo,
      change: (row) => host.editAsText(row.line),
      remove: (row) => void this.change(this.session.remove(row.line!)),
      undo: () => void this.undo(),
      replay: () => this.guide?.replay(),
      editAsText: () => host.editAsText(),
      showList: (which) => {
        this.isShowingSteps = which === 'steps';
        this.draw();
      },
    });
    this.transport = new Transport({
      play: () => this.toggle(),
      goTo,
      step: (direction) => this.step(direction),
      scrub: (time) => this.goTo(time),
      speed: (speed) => {
        playback.clock.speed = speed;
        this.draw();
      },
      ...(host.isEmbedded ? { open: () => host.explain() } : {}),
    });
    this.answer = new Answer(() => host.addBug());
    this.section.append(this.scene.element, this.sentence.element, this.gestures.element,
      this.chips[0].element);
    box.append(this.section,
      h('aside', { class: 'w-side' },
        h('div', { class: 'w-story', id: 'story', popover: 'auto' },
          this.steps.element, this.chips[1].element, this.answer.element,
          h('div', { class: 'w-keys' }, this.legend, this.scene.logs.key))),
      h('footer', { class: 'w-footer' }, this.transport.element));
    new ResizeObserver(() => this.layOut()).observe(this.section);
  }

  // -- The session
  // ---------------------------------------------------------------------------------

  // Shows a session whose first run exists.
  open(session: Session, time: number): void {
    this.stopListening();
    this.hideUndo();
    this.gestures.close();
    this.session = session;
    this.playback.begin(session, time);
    this.useRun();
    this.narrator = new Narrator(this.facts.captions); // forgets the last run's sentence
    this.stopListening = session.onChange(() => this.changed());
    this.layOut();
  }

  private useRun(): void {
    const before = this.facts?.run;
    const { report, run } = this.session;
    this.facts = new RunFacts(run, report);
    this.playback.facts = this.facts;
    this.narrator?.replace(this.facts.captions);
    this.gestures.clients.begin(run);
    this.legend.replaceChildren(...legendItems(run),
      h('li', {}, h('button', { click: () => this.host.help() }, 'All symbols')));
    if (before && !hasSameNodes(before, run)) this.layOut();
  }

  private changed(): void {
    const { report, run } = this.session;
    if (this.facts.run !== run || this.facts.report !== report) this.useRun();
    if (this.pending === 0) this.draw();
  }

  // Waits for a change of the scenario, shows its effect, and goes on playing.
  async change(work: Promise<Outcome>): Promise<Outcome> {
    const { playback } = this;
    ++this.pending;
    const outcome = await work.finally(() => --this.pending);
    if (outcome.problem) {
      showToast(outcome.problem);
      return outcome;
    }
    this.hideUndo();
    this.isShowingSteps = false;
    playback.time = outcome.time ?? playback.time;
    const left = outcome.leftOut.map((step) => `“${step}” can’t run anymore, so it was left out.`);
    const removed = outcome.removed > 0 && `${formatCount(outcome.removed, 'later step')} removed.`;
    const words = [removed, ...left, outcome.warning].filter(Boolean).join(' ');
    if (words) this.hideUndo = showToast(words, { name: 'Undo', run: () => void this.undo() });
    if (!playback.isStill) playback.play();
    this.draw();
    return outcome;
  }

  async undo(): Promise<void> {
    if (!this.session.canUndo) return;
    await this.session.undo();
    this.hideUndo();
    this.narrator = new Narrator(this.facts.captions);
    this.goTo(Math.min(this.playback.time, this.session.end));
  }

  // -- What gestures need
  // ----------------------------------------------------------------------------

  get moment(): Moment {
    const { stop, time } = this.playback;
    const { run } = this.session;
    if (stop?.time === time) return { run, ...stop };
    const moment = momentAt(run, time);
    // A stale read may be the last step. The liveness phase then heals the partition and starts the
    // final write in the same microsecond, which would hide why the read was stale.
    const { conflict, lastOfSteps } = this.facts;
    const isAtEnd = conflict?.time === time && conflict.seq <= lastOfSteps;
    return isAtEnd ? { ...moment, seq: Math.min(moment.seq, lastOfSteps) } : moment;
  }
  get layout() {
    return this.stage.layout;
  }
  get canAct(): boolean {
    return !this.host.isEmbedded && this.refusal === undefined;
  }
  offers(step: string): boolean {
    return this.guide?.lesson.offers?.includes(step.split(' ')[0]) ?? true;
  }
  private get refusal(): string | undefined {
    return this.guide?.refusal ?? this.session.readOnlyReason;
  }
  get messages(): MessageSpot[] {
    return this.host.isEmbedded ? [] : messageSpots(this.moment, this.layout, this.playback);
  }
  drop(send: Seq): void {
    void this.change(this.session.drop(send, this.playback.time));
  }
  prepare(step: string): void {
    this.session.prepare(step, this.playback.time);
  }
  act(step: string): void {
    void this.change(this.session.act(step, this.playback.time));
  }
  refuse(): void {
    if (this.refusal) showToast(this.refusal);
  }
  hold(isHeld: boolean): void {
    this.playback.isHeld = isHeld;
  }

  // -- Time
  // ----------------------------------------------------------------------------------------

  toggle(): void {
    this.gestures.close();
    if (this.playback.isPlaying) this.playback.pause();
    else this.playback.play();
    this.draw();
  }

  goTo(time: number): void {
    this.gestures.close();
    this.playback.pause();
    this.playback.time = Math.max(0, time);
    this.draw();
  }

  // Goes back to the violation if it has already happened.
  showConflict(): void {
    const { conflict } = this.facts;
    if (conflict && conflict.time <= this.playback.time) this.goTo(conflict.time);
  }

  step(direction: 1 | -1): void {
    const time = this.facts.timeBeside(this.playback.time, direction);
    if (time === undefined) return;
    void this.session.show(time);
    this.goTo(time);
  }

  // Handles a key. Returns false if it means nothing here.
  key(event: KeyboardEvent): boolean {
    const isCommand = event.ctrlKey || event.metaKey;
    if (isCommand && event.key === 'z') void this.undo();
    else if (isCommand) return false;
    else if (this.guide?.key(event)) return true;
    else if (event.key === ' ') this.toggle();
    else if (event.key === 'ArrowRight') this.step(1);
    else if (event.key === 'ArrowLeft') this.step(-1);
    else if (event.key === 't') this.steps.list.focus();
    else return this.gestures.key(event.key);
    return true;
  }

  // -- Drawing
  // -------------------------------------------------------------------------------------

  layOut(): void {
    if (!this.session || this.section.clientWidth === 0) return;
    const isSmall = this.host.isEmbedded || (isLow.matches && !this.guide);
    this.box.classList.toggle('embed', this.host.isEmbedded);
    this.box.classList.toggle('low', isSmall && !this.host.isEmbedded);
    const style = isSmall ? 'embed' : isNarrow.matches || isLow.matches ? 'phone' : 'wide';
    const clients = isSmall ? undefined // no cards lie on the stage
      : this.gestures.clients.anchors(this.section.getBoundingClientRect());
    const hidden = this.guide?.lesson.hidden;
    const { hasNames } = this.host;
    const top = this.roomAbove(style);
    this.scene.layOut(this.moment, { style, top, hidden, hasNames }, clients);
    this.gestures.spots.place(this.stage.layout);
    this.draw();
  }

  // Returns the room above the rows, if it isn't the usual one. A lesson shows less there, and on a
  // phone no sentence at all. The words and buttons at a violation need more.
  private roomAbove(style: StageStyle): number | undefined {
    const { offsetHeight, offsetTop } = this.sentence.element;
    if (!this.guide) return this.hasConflict ? offsetTop + offsetHeight + 8 : undefined;
    const hasCounts = !this.guide.lesson.hidden.includes('counts');
    if (style === 'phone') return hasCounts ? 22 : 4;
    return hasCounts ? undefined : 76;
  }

  draw(): void {
    if (!this.playback.isPlaying || this.playback.isHeld) this.render(performance.now());
  }

  private render(now: number): void {
    const { facts, gestures, playback, session } = this;
    if (this.box.hidden || !this.stage.layout) return;
    const { moment } = this;
    if (!playback.isPlaying && playback.time !== this.restedAt) {
      this.restedAt = playback.time;
      this.host.moved();
    }
    const conflict = playback.isAtConflict ? facts.conflict : undefined;
    const isPast = playback.time < session.end - 1;
    const hidden = this.guide?.lesson.hidden;
    const center = hidden?.includes('counts') ? undefined : centerAt(moment);
    this.scene.draw(this.host.theme, moment,
      { ...gestures.options, center, conflict, hidden, isStill: playback.isStill });
    const speed = playback.isPlaying ? playback.clock.rate : 0;
    const bug = bugIn(session.text);
    const caption = this.narrator.at(playback.time, now, speed);
    playback.isReading = this.narrator.isReading;
    this.sentence.show({
      time: playback.time, end: session.end, isPast, slowdown: playback.clock.slowdown,
      title: gestures.question || (conflict ?? { title: caption.text }).title,
      detail: gestures.question ? '' : (conflict ?? caption).detail,
      conflict: gestures.question ? undefined : conflict,
      canRemoveBug: bug !== undefined && this.canAct,
    });
    for (const chip of this.chips) chip.show(bug, this.canAct);
    if (!this.host.isEmbedded && !this.guide) this.answer.judge(session, playback.isPlaying);
    this.box.classList.toggle('past', isPast && !conflict);
    this.box.classList.toggle('conflict', conflict !== undefined);
    if (this.hasConflict !== (conflict !== undefined)) {
      this.hasConflict = !this.hasConflict;
      return this.layOut();
    }
    gestures.clients.show(moment, conflict?.parties ?? []);
    gestures.spots.describe(moment);
    this.guide?.show();
    this.showSteps(moment, isPast, conflict !== undefined);
    const [leader] = moment.run.leaders(moment.seq);
    this.transport.show({
      bar: facts.bar, theme: this.host.theme, position: playback.time, end: session.end,
      isPlaying: playback.isPlaying, speed: playback.clock.speed,
      words: `${formatSeconds(playback.time)} of ${formatSeconds(session.end)}` +
        (leader ? `, ${nameOf(leader)} leads` : ''),
    });
  }

  private showSteps(moment: Moment, isPast: boolean, isAtConflict: boolean): void {
    const { facts, guide, session } = this;
    const rows = guide?.addedSteps(facts.rows, session.text) ?? facts.rows;
    const hasCause = !guide && isAtConflict && facts.causes.length > 0;
    const isCause = hasCause && !this.isShowingSteps;
    const hint = isAtConflict ? conflictHint
      : session.readOnlyReason ?? (isPast ? pastHint : clickHint);
    this.steps.show({
      rows: isCause ? facts.causes : rows, moment, end: session.end, task: guide?.stepsTitle,
      canUndo: session.canUndo, isReadOnly: !this.canAct, cause: facts.report.cause,
      mode: isCause ? 'violation' : isPast ? 'past' : 'now', hint, hasCause,
    });
  }
}

function hasSameNodes(a: Run, b: Run): boolean {
  return a.servers.join() === b.servers.join() && a.clients.join() === b.clients.join();
}
