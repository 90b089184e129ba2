// Runs a script in the simulator, and leaves out steps that can't run.
import { readTrace } from '../engine/read.js';
import { type Finding, parseReport, type Report } from '../engine/report.js';
import { Run } from '../engine/run.js';
import type { Problem, RunAnswer, RunRequest } from './module.js';
import type { Script } from './script.js';
import { withSingleSpaces } from './script_lines.js';

export interface Simulates {
  run(request: RunRequest, signal?: AbortSignal): Promise<RunAnswer>;
}

// A script with its run and the simulator's report about it.
export interface Played {
  script: Script;
  run: Run;
  report: Report;
  fingerprint: string;
}

export type PlayOptions = Pick<RunRequest, 'until' | 'explain' | 'isLesson'>;

// The simulator refused a script because of mistakes in its text.
export class Mistakes extends Error {
  constructor(readonly problems: Problem[]) {
    super(problems[0].message);
  }

  // Returns "this scenario has a mistake. x.scenario:2:1: …".
  describe(file: string): string {
    const [{ column, line, message }] = this.problems;
    return `this scenario has a mistake. ${file}:${line}:${column}: ${message}`;
  }

  // Returns the same mistakes with the lines of another script that has these lines, too.
  in(script: Script, other: Script): Mistakes {
    return new Mistakes(this.problems.map((problem) =>
      ({ ...problem, line: other.lineOfId(script.idOfLine(problem.line)) })));
  }
}

export class Player {
  constructor(private readonly simulator: Simulates, private readonly file: string) {}

  // Runs the script. Throws Mistakes if it isn't a valid scenario.
  async play(script: Script, options: PlayOptions, signal?: AbortSignal): Promise<Played> {
    const answer = await this.ask(script, options, signal);
    if (answer.problems.length > 0) throw new Mistakes(answer.problems);
    const run = new Run(await readTrace(answer.trace));
    const report = parseReport(answer.report, run);
    return { script, run, report, fingerprint: answer.fingerprint };
  }

  // Returns the report with the explanation of a failure.
  async explain({ script, run, until }: Played & { until: number }): Promise<Report> {
    const { report } = await this.ask(script, { until, explain: true });
    return parseReport(report, run);
  }

  private ask(script: Script, options: PlayOptions, signal?: AbortSignal): Promise<RunAnswer> {
    const { text: scenario } = script;
    // If the seed is no number, the simulator reports that mistake with its line.
    const seed = /^\d+$/.exec(script.seed ?? '')?.[0];
    return this.simulator.run({ scenario, seed, file: this.file, ...options }, signal);
  }

  // Runs the script without the steps that can't run, and lists these. Throws an error with the
  // reason if the step `own` is one of them.
  async playWhatRuns(
    script: Script, options: PlayOptions, own = 0): Promise<Played & { leftOut: string[] }> {
    const leftOut: string[] = [];
    for (;;) {
      const attempt = await this.attempt(script, options);
      if ('played' in attempt) return { ...attempt.played, leftOut };
      const { lines, reason } = attempt;
      const steps = script.steps.filter(({ line, end }) =>
        lines.some((wrong) => wrong >= line && wrong <= end));
      if (steps.length === 0 || steps.some(({ id }) => id === own)) throw new Error(reason);
      for (const { id, code } of steps) {
        script = script.remove(id);
        leftOut.push(withSingleSpaces(code));
      }
    }
  }

  // Runs the whole script with its liveness phase, as the command line does. Leaves out steps that
  // can't run if the script was edited.
  finish(script: Script, isEdited: boolean): Promise<Played> {
    const options = { explain: true };
    return isEdited ? this.playWhatRuns(script, options) : this.play(script, options);
  }

  // Returns the run, or the lines of the steps that couldn't run.
  private async attempt(
    script: Script, options: PlayOptions
  ): Promise<{ played: Played } | { lines: number[]; reason: string }> {
    try {
      const played = await this.play(script, options);
      const failure = failedStep(played.report);
      return failure ? { lines: [failure.line], reason: failure.sentence } : { played };
    } catch (problem) {
      if (!(problem instanceof Mistakes)) throw problem;
      return { lines: problem.problems.map(({ line }) => line), reason: problem.message };
    }
  }
}

// Returns the finding about a step that failed, which keeps all later steps from running.
export function failedStep(report: Report): Finding | undefined {
  return report.findings.find(({ line, verdict }) =>
    line > 0 && (verdict === 'expectation' || verdict === 'liveness'));
}
