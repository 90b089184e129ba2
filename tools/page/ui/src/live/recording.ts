// Opens a trace file. The simulator judges it, as `whitewater view` does. If the simulator can't,
// the page still shows the events.
import { readTrace } from '../engine/read.js';
import type { Trace } from '../engine/trace.js';
import type { Simulator } from './simulator.js';

export interface Recording {
  trace: Trace;
  report: string; // the verdict and the findings, as JSON
  warning?: string; // says which part of the report is missing, and why
}

// Judging needs about 250 bytes per event, beside those that the page holds.
const mostEvents = 5_000_000;

export const noReport = '{}';

// Opens a trace, or throws Damage if the file is damaged. `report` is the verdict's JSON that came
// with the file, or noReport.
export async function openRecording(
  simulator: Pick<Simulator, 'judge'>,
  { bytes, report }: { bytes: Uint8Array; report: string },
): Promise<Recording> {
  const trace = await readTrace(bytes);
  if (report !== noReport) return { trace, report };
  try {
    if (trace.events.count > mostEvents) throw new Error('it is too large to judge in a browser');
    return { trace, report: (await simulator.judge(bytes)).report };
  } catch (problem) {
    const reason = problem instanceof Error ? problem.message : String(problem);
    const warning = `This run isn’t explained: ${reason}. Try “whitewater view TRACE”.`;
    return { trace, report, warning };
  }
}
