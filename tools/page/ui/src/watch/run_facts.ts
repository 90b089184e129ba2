// Everything that Watch derives once from each run: its sentences, its steps, and what went wrong.
import type { Report } from '../engine/report.js';
import { countUpTo, lastUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import type { Bar, Mark } from '../panels/time_bar.js';
import type { Caption, Conflict, StepRow } from '../stage/facts.js';
import { captionsOf } from './words/captions.js';
import { conflictOf, howItHappened, violationCaptions } from './words/conflict.js';
import { endOfSteps, stepsOf } from './words/steps.js';

// The kinds of events after which the picture differs.
const visible = [
  'send', 'deliver', 'drop', 'boot', 'crash', 'pause', 'resume', 'fault_on', 'fault_off', 'role',
  'append', 'truncate', 'commit', 'persisted', 'invoke', 'result', 'clock_changed', 'violation',
  'snapshot_taken', 'snapshot_loaded',
];

export class RunFacts {
  readonly captions: Caption[];
  readonly rows: StepRow[];
  readonly conflict: Conflict | undefined;
  readonly causes: StepRow[];
  readonly bar: Bar;
  readonly lastOfSteps = endOfSteps(this.run) - 1; // the last event before the liveness phase
  private cachedTimes: Float64Array | undefined;

  constructor(readonly run: Run, readonly report: Report) {
    this.rows = stepsOf(run, report);
    this.conflict = conflictOf(run, report);
    this.causes = this.conflict ? howItHappened(run, report, this.conflict) : [];
    this.captions = captionsOf(run, violationCaptions(run, report));
    const marks: Mark[] = [...this.rows];
    if (this.conflict) marks.push({ ...this.conflict, icon: 'violation', words: 'violation' });
    this.bar = { run, marks, position: (seq) => run.trace.events.time[seq] };
  }

  // Returns the times at which the picture changes, in order.
  private get times(): Float64Array {
    const { time } = this.run.trace.events;
    return (this.cachedTimes ??= Float64Array.from(
      this.run.kinds.of(...visible), (seq) => time[seq],
    ).filter((at, i, all) => i === 0 || at !== all[i - 1]));
  }

  // Returns the time of the next or previous change of the picture.
  timeBeside(time: number, direction: 1 | -1): number | undefined {
    const { times } = this;
    return direction > 0 ? times[countUpTo(times, time)] : lastUpTo(times, Math.ceil(time) - 1);
  }
}
