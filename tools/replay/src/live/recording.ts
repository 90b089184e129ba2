// Opens a trace file. The simulator converts it to today's format and judges it, as `whitewater
// view` does. If the simulator can't, the page still shows the events.
import { checkMagic, newestVersion, readHeader } from '../engine/frame.js';
import { inflatedChunks, type Progress, readTrace } from '../engine/read.js';
import type { Trace } from '../engine/trace.js';
import type { Simulator } from './simulator.js';

export interface Recording {
  trace: Trace;
  report: string; // as JSON
  warning?: string; // what is missing, and why
}

// The simulator needs about 250 bytes per event, and WebAssembly gives it 2 GB.
const mostEvents = 5_000_000;

export const noReport = '{}';

// Throws Damage if the file is damaged. `report` is the one that came with it, or noReport.
export async function openRecording(
  simulator: Pick<Simulator, 'open'>,
  { bytes, report }: { bytes: Uint8Array; report: string },
  progress?: Progress,
): Promise<Recording> {
  checkMagic(bytes);
  const { events, version } = readHeader(bytes).header;
  const isOld = version < newestVersion;
  if (!isOld && report !== noReport) return { trace: await readTrace(bytes, progress), report };
  try {
    if (events > mostEvents) throw new Error('the trace is too large to judge in a browser');
    const answer = await simulator.open({ trace: bytes, chunks: await inflatedChunks(bytes) });
    return { trace: await readTrace(answer.trace, progress), report: answer.report };
  } catch (problem) {
    const trace = await readTrace(bytes, progress); // says best what is damaged
    const missing = isOld
      ? 'This trace has an old format, so its faults and members are only listed, not drawn'
      : 'This run isn’t explained';
    const reason = problem instanceof Error ? problem.message : String(problem);
    return { trace, report, warning: `${missing}: ${reason}. Try “whitewater view TRACE”.` };
  }
}
