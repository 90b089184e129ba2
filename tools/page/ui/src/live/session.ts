// The scenario that gestures edit, and the run that the page shows for it.
import { messageOf } from '../engine/damage.js';
import { readTrace } from '../engine/read.js';
import { parseReport, type Report } from '../engine/report.js';
import { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import type { Problem } from './module.js';
import { Script } from './script.js';
import {
  addDrop, addStep, type Change, changeScript, endScript, finishAsShown, horizon, replaceText,
  type Shown, withoutLastStep,
} from './session_edits.js';
import { Queue } from './session_queue.js';
import { endOfSteps, lineInScript, whyDifferent } from './session_recorded.js';
import { failedStep, Mistakes, type Played, Player, type Simulates } from './session_run.js';

export interface Start {
  name: string;
  file: string; // "split_brain.scenario"
  scenario: string;
  seed: string;
  trace?: Uint8Array; // a recorded run; without it, the simulator runs the scenario
  run?: Run; // the same, if somebody has read it already
  report?: string; // as JSON
  isSandbox?: boolean; // its steps only keep the cluster busy, so their removal isn't reported
  end?: number; // only if the user had changed this scenario: the last moment that was shown (µs)
  task?: string; // in a lesson, the scenario without the student's steps
}

// What a gesture did.
export interface Outcome extends Omit<Change, 'shown'> {
  time?: number; // after act(): the moment to show next (µs), right after the new step
  problem?: string; // if set, nothing changed
  problems?: Problem[]; // the mistakes in a text
}

// Why nothing changed, or empty if the change was made.
export type Refusal = Pick<Outcome, 'problem' | 'problems'>;

export const unchanged: Refusal = { problem: 'The run stays as it was.' };

// A gesture that was simulated before the user decided.
interface Prepared {
  shown: Shown;
  step: string;
  time: number;
  change: Promise<Change>;
}

// The run is extended when less than this is left (µs).
const reserve = 1_000_000;

// Undo keeps as many runs as have this many events together.
const mostEvents = 3_000_000;

export class Session {
  readOnlyReason: string | undefined;
  private shown!: Shown;
  private recorded: Run | undefined;
  private readonly older: Shown[] = [];
  private readonly queue = new Queue();
  private readonly player: Player;
  private readonly listeners = new Set<() => void>();
  private extension: { ready: Promise<void>; abort: AbortController } | undefined;
  private longest = Infinity; // the simulator failed to make the run longer than this (µs)
  private complete: { script: Script; end: number; judged: Promise<Played> } | undefined;
  private newest: { asked: number; at: number } | undefined; // the times of the last act()
  private prepared: Prepared | undefined;

  // `mayChange` is asked before each change and each undo, and can refuse it.
  constructor(
    private readonly simulator: Simulates, private readonly start: Start,
    private readonly mayChange = (): boolean => true) {
    this.player = new Player(simulator, start.file);
  }

  get run(): Run {
    return this.shown.run;
  }
  get report(): Report {
    return this.shown.report;
  }
  get text(): string {
    return this.shown.script.text;
  }
  get seed(): string {
    return this.shown.script.seed ?? this.start.seed;
  }
  get end(): number {
    return this.shown.end;
  }
  // Returns until when we know what happens, even if that is nothing (µs).
  get known(): number {
    const { run, until } = this.shown;
    return Math.max(until, run.trace.events.time[run.last]);
  }
  // Returns the time at which the run must end (µs).
  get limit(): number {
    if (this.readOnlyReason !== undefined) return this.known;
    return Math.min(this.shown.script.limit, this.longest);
  }
  get isEdited(): boolean {
    return this.shown.isEdited;
  }
  get canUndo(): boolean {
    return this.older.length > 0 || (this.isEdited && this.start.task !== undefined);
  }

  // Calls the listener after each change, until the returned function is called.
  onChange(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  }

  // Makes the first run. Throws Mistakes if the scenario has some.
  async begin(): Promise<void> {
    const { scenario, seed, trace, report: json } = this.start;
    const typed = Script.from(scenario);
    const script = typed.withSeed(seed);
    const run = this.start.run ?? (trace && new Run(await readTrace(trace)));
    if (!run) {
      const end = Math.min(this.start.end ?? 0, script.limit);
      const until = horizon(end);
      const played = await this.player.play(script, { until }).catch((error) => {
        throw error instanceof Mistakes ? error.in(script, typed) : error;
      });
      return this.replace({ ...played, until, end, isEdited: this.start.end !== undefined });
    }
    const report = parseReport(json ?? '', run);
    const { fingerprint } = run.trace.header;
    this.recorded = run;
    const until = endOfSteps(run);
    this.replace({ script, run, report, fingerprint, until, end: 0, isEdited: false });
    void this.queue.next(() => this.verify());
  }

  // Checks that the simulator repeats the recorded run. Otherwise, a gesture would change its past.
  private async verify(): Promise<void> {
    const request = { scenario: this.text, seed: this.start.seed, file: this.start.file };
    this.readOnlyReason = await whyDifferent(this.simulator, this.run.trace, request)
      .catch((error) => `The simulator doesn’t work here: ${messageOf(error)}`);
    if (this.readOnlyReason !== undefined) this.notify();
  }

  // Notes that this moment is shown, and extends the run in time. Resolves when the run has it.
  async show(time: number): Promise<void> {
    const { shown } = this;
    shown.end = Math.max(shown.end, Math.min(time, this.limit));
    if (this.readOnlyReason !== undefined || shown.until >= this.limit) return;
    if (shown.end + reserve <= shown.until) return;
    if (!this.extension) {
      const abort = new AbortController();
      const ready = this.queue.later(() => this.extend(abort.signal))
        .finally(() => (this.extension = undefined));
      this.extension = { ready, abort };
    }
    if (time > shown.until) await this.extension.ready;
  }

  // A gesture aborts this, because it changes what comes next.
  private async extend(signal: AbortSignal): Promise<void> {
    const { shown } = this;
    const until = Math.min(horizon(shown.end), this.limit);
    if (signal.aborted || this.readOnlyReason !== undefined || until <= shown.until) return;
    try {
      const played = await this.player.play(shown.script, { until }, signal);
      if (signal.aborted) return;
      this.replace({ ...played, until, end: shown.end, isEdited: shown.isEdited });
    } catch {
      if (!signal.aborted) this.longest = shown.until;
    }
  }

  // Runs what act() would run, before the user decides. Then the effect appears at once.
  prepare(step: string, time: number): void {
    const { prepared, shown } = this;
    if (this.readOnlyReason !== undefined) return;
    if (prepared?.shown === shown && prepared.step === step && prepared.time === time) return;
    const change = addStep(this.player, withoutMust(shown), step, time);
    change.catch(() => {}); // act() reports it
    this.prepared = { shown, step, time, change };
  }

  // Adds a step right after the events that have happened by `time`, and removes later steps.
  act(step: string, time: number): Promise<Outcome> {
    const seen = this.newest;
    return this.perform(async (shown, before) => {
      // If the user hasn't seen the previous step's effect yet, this step still comes after it.
      const isNext = this.newest && this.newest !== seen && time >= this.newest.asked;
      const at = isNext ? Math.max(time, this.newest!.at) : time;
      const { prepared } = this;
      const isReady = prepared?.shown === before && prepared.step === step && prepared.time === at;
      const change = await (isReady ? prepared.change : addStep(this.player, shown, step, at));
      this.newest = { asked: time, at: change.shown.end };
      return { ...change, time: change.shown.end };
    });
  }

  // Drops the message that the event `send` sent, and stays at `time`.
  drop(send: Seq, time: number): Promise<Outcome> {
    return this.perform(async (shown) => {
      const change = await addDrop(this.player, shown, send, time);
      return { ...change, time: change.shown.end };
    });
  }

  // Returns where `text` has the step that the run gives this line.
  lineInText(line: number): number {
    const { run, script } = this.shown;
    return run === this.recorded ? lineInScript(run, script, line) : line;
  }

  remove(line: number): Promise<Outcome> {
    const id = this.shown.script.idOfLine(this.lineInText(line));
    return this.perform((shown) => changeScript(this.player, shown, shown.script.remove(id)));
  }

  // Plants a bug, or removes the planted one.
  setMutation(name: string | undefined): Promise<Outcome> {
    return this.perform((shown) =>
      changeScript(this.player, shown, shown.script.set('mutation', name)));
  }

  // Replaces the whole text. If it has mistakes, nothing changes.
  edit(text: string): Promise<Outcome> {
    return this.perform((shown) => replaceText(this.player, shown, text, this.seed));
  }

  // Goes back to a scenario without the user's steps, and to `end` (µs). Undo restores the steps.
  startOver(text: string, end: number): Promise<Outcome> {
    return this.perform(async (shown) => {
      const rewound = { ...shown, end, until: horizon(end) };
      const change = await replaceText(this.player, rewound, text, this.seed);
      return { ...change, shown: { ...change.shown, isEdited: false } };
    });
  }

  // Returns to the run before the last change.
  undo(): Promise<void> {
    return this.queue.next(async () => {
      if (!this.canUndo || !this.mayChange()) return;
      this.newest = undefined;
      const { older, player, shown, start } = this;
      this.replace(older.pop() ?? await withoutLastStep(player, shown, start.task!));
    });
  }

  // Runs the whole scenario with its liveness phase, as the command line does. If the user has
  // changed it, or has seen a violation after its last step, this is the run that save() writes.
  whole(): Promise<Played> {
    const shown = { ...this.shown };
    const { isEdited, report, run, script } = shown;
    const seen = report.findings.map(({ event }) => run.trace.events.time[event])
      .filter((time) => time <= shown.end);
    const end = isEdited ? shown.end : Math.max(0, ...seen);
    if (this.complete?.script !== script || this.complete.end !== end) {
      const judged = this.queue.later(async () => {
        const own = isEdited ? undefined : await this.player.finish(script, false);
        return own && end <= endOfSteps(own.run) ? own : finishAsShown(this.player, shown);
      });
      this.complete = { script, end, judged };
    }
    return this.complete.judged;
  }

  // Runs what has been shown, and then checks that the cluster recovers. Leaves out scripted steps
  // that haven't started, so that the answer doesn't give away what will happen.
  judge(): Promise<Played> {
    return this.queue.later(async () => {
      if (this.readOnlyReason !== undefined) return { ...this.shown };
      const script = await endScript(this.player, this.shown, 'removed');
      const judged = await this.player.finish(script, this.isEdited);
      // Some steps can't be cut short. If `elect n1` takes until 73 ms, the added `at 0.030s` is in
      // the past. That is no failure of the user's, so the run ends with the election instead.
      const ending = script.steps.at(-1)!;
      if (failedStep(judged.report)?.line !== ending.line) return judged;
      return this.player.finish(script.without(ending.line, ending.end), this.isEdited);
    });
  }

  // Returns the scenario for a file. `whitewater run` repeats it with this fingerprint.
  save(): Promise<Played> {
    return this.queue.next(async () => {
      if (this.readOnlyReason !== undefined) return this.shown;
      // An unchanged scenario needs no closing `at` if its own steps outlast what has been shown.
      const own = this.isEdited ? undefined : await this.player.play(this.shown.script, {});
      return own && this.end <= endOfSteps(own.run) ? own : finishAsShown(this.player, this.shown);
    });
  }

  // Makes a change after all earlier ones.
  private perform(
    make: (shown: Shown, before: Shown) => Promise<Change & Partial<Outcome>>): Promise<Outcome> {
    this.extension?.abort.abort();
    return this.queue.next(async () => {
      const refusal = { removed: 0, leftOut: [] };
      if (this.readOnlyReason !== undefined) return { ...refusal, problem: this.readOnlyReason };
      if (!this.mayChange()) return { ...refusal, ...unchanged };
      try {
        const before = this.shown;
        const { shown, ...outcome } = await make(withoutMust(before), before);
        this.older.push(before);
        while (totalEvents(this.older) > mostEvents) this.older.shift();
        this.replace(shown);
        return this.hasOnlySandboxSteps(before) ? { ...outcome, removed: 0 } : outcome;
      } catch (error) {
        return { ...refusal, ...problemOf(error) };
      }
    });
  }

  private hasOnlySandboxSteps({ script }: Shown): boolean {
    const codes = ({ steps }: Script) => steps.map(({ code }) => code).join('\n');
    return !!this.start.isSandbox && codes(script) === codes(Script.from(this.start.scenario));
  }

  private replace(shown: Shown): void {
    this.shown = shown;
    this.longest = Infinity;
    this.notify();
    const { findings, explanation } = shown.report;
    const isBroken = findings.some(({ verdict }) => /^(safety|not linear|liveness)/.test(verdict));
    if (isBroken && explanation.length === 0) void this.queue.later(() => this.explain(shown));
  }

  // Adds the explanation of a failure to the report. It takes longer than the run.
  private async explain(shown: Shown): Promise<void> {
    if (this.shown !== shown || this.readOnlyReason !== undefined) return;
    shown.report = await this.player.explain(shown).catch(() => shown.report);
    this.notify();
  }

  private notify(): void {
    for (const listener of this.listeners) listener();
  }
}

// `must` was about the original scenario.
function withoutMust(shown: Shown): Shown {
  return { ...shown, script: shown.script.set('must', undefined) };
}

function totalEvents(list: Shown[]): number {
  return list.reduce((sum, { run }) => sum + run.last, 0);
}

export function problemOf(error: unknown): Refusal {
  const problems = error instanceof Mistakes ? error.problems : undefined;
  return { problem: messageOf(error), problems };
}
