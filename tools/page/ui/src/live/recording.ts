// Opens a trace file. The simulator judges it, as `whitewater view` does. If the simulator can't,
// the page still shows the events.
import { messageOf } from '../engine/damage.js';
import { readTrace } from '../engine/read.js';
import type { Report } from '../engine/report.js';
import type { Trace } from '../engine/trace.js';
import { sameNumber } from './session_recorded.js';
import type { Simulator } from './simulator.js';

export interface Recording {
  trace: Trace;
  report: string; // the verdict and the findings, as JSON
  warning?: string; // says which part of the report is missing, and why
}

// Judging needs about 250 bytes per event, beside those that the page holds.
const mostEvents = 5_000_000;

// The user waits while a failed run is repeated, and a longer one has no time for experiments.
const mostRepeatedEvents = 100_000;

export const noReport = '{}';

// Opens a trace, or throws Damage if the file is damaged. `report` is the verdict's JSON that came
// with the file, or noReport.
export async function openRecording(
  simulator: Pick<Simulator, 'judge' | 'run'>,
  { bytes, report }: { bytes: Uint8Array; report: string },
): Promise<Recording> {
  const trace = await readTrace(bytes);
  if (report !== noReport) return { trace, report };
  let lack = 'This run isn’t explained';
  try {
    if (trace.events.count > mostEvents) throw new Error('it is too large to judge in a browser');
    ({ report } = await simulator.judge(bytes));
    lack = 'This page doesn’t say which faults the failure needs';
    return { trace, report: await withTestedFaults(simulator, trace, report) };
  } catch (problem) {
    const reason = messageOf(problem);
    return { trace, report, warning: `${lack}: ${reason}. Try “whitewater view TRACE”.` };
  }
}

// Adds which faults a failure needs, if the simulator repeats its run. A trace alone can't tell.
async function withTestedFaults(
  simulator: Pick<Simulator, 'run'>, { events, header }: Trace, json: string): Promise<string> {
  const report: Report = JSON.parse(json);
  if (header.raft || report.exit === 0) return json;
  if (events.count > mostRepeatedEvents) throw new Error('it is too long to repeat in a browser');
  const answer = await simulator.run({
    scenario: header.scenario, file: header.scenario_file, seed: String(header.seed), explain: true,
  });
  const isSame = answer.problems.length === 0 && sameNumber(answer.fingerprint, header.fingerprint);
  if (!isSame) return json;
  const { faults, findings }: Report = JSON.parse(answer.report);
  if (findings[0]?.id !== report.findings[0]?.id) throw new Error('it was run with other options');
  // The header may have the scenario in its usual format, but steps have the lines of the file.
  for (const fault of faults) {
    const line = events.a[events.cause[fault.events[0]]];
    fault.sentence = fault.sentence.replace(/' \(line \d+\)/, `' (line ${line})`);
  }
  return JSON.stringify({ ...report, faults });
}
