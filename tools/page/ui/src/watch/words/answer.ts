// Answers the question whether the user made the servers disagree.
import { isolatedBy } from '../../engine/faults.js';
import type { Report } from '../../engine/report.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import { conflictOf } from './conflict.js';
import { capitalized, counted } from './phrases.js';
import { endOfSteps } from './steps.js';

// Returns one or two sentences about what happened up to `upTo`. Only a run that was judged, which
// means that all faults were healed and the servers converged, can say that every write survived.
export function answerOf(run: Run, report: Report, upTo: Seq): string {
  const faults = faultCounts(run, upTo);
  const conflict = conflictOf(run, report);
  const start = faults.length === 0 ? 'Nothing was broken' : faults.join(', ');
  if (conflict && conflict.seq <= upTo)
    return `${start}. ${conflict.title}`;
  // People haven't seen this violation yet, so the answer doesn't give it away. A mere rule
  // may have been broken already.
  if (conflict) return `${start}. No harm is done so far.`;
  const failed = report.findings.find(({ verdict }) => verdict === 'expectation');
  if (failed && failed.event <= upTo) return `A step failed: ${failed.sentence}`;
  if (report.verdict === 'liveness' && endOfSteps(run) <= run.last)
    return `${start}: the servers didn’t recover after everything was healed.`;
  const writes = acknowledgedWrites(run, upTo);
  if (writes === 0)
    return faults.length === 0
      ? 'Write a value. Then crash a server, and see if the value survives.'
      : `${start}, but no write was acknowledged yet.`;
  const all = writes === 1 ? 'the acknowledged write'
    : writes === 2 ? 'both acknowledged writes' : `all ${writes} acknowledged writes`;
  if (!wasJudged(run, report))
    return `${start}. ${counted(writes, 'acknowledged write', 'acknowledged writes')} so far.`;
  return faults.length === 0
    ? `${capitalized(all)} survived, but nothing was broken. Crash a server.`
    : `${start}: ${all} survived.`;
}

// A step without effect doesn't make the other checks less true.
function wasJudged(run: Run, report: Report): boolean {
  const end = endOfSteps(run);
  return (report.verdict === 'passed' || report.verdict === 'vacuous') &&
    run.kinds.of('converged').some((seq) => seq > end);
}

function acknowledgedWrites(run: Run, upTo: Seq): number {
  const end = Math.min(upTo, endOfSteps(run));
  return run.operations.all.filter(({ outcome, result, verb }) =>
    outcome === 'ok' && verb !== 'get' && result <= end).length;
}

const kinds: [string, string, string][] = [
  ['partition', 'partition', 'partitions'], ['pause', 'pause', 'pauses'],
  ['isolate', 'isolated server', 'isolated servers'], ['cut', 'cut link', 'cut links'],
  ['slow', 'slow link', 'slow links'], ['drop', 'lossy link', 'lossy links'],
  ['clock', 'wrong clock', 'wrong clocks'], ['disk', 'disk fault', 'disk faults'],
  ['duplicate', 'link that duplicates', 'links that duplicate'],
];
const families = Object.entries({
  clock: /^clock_(?!mends)/, disk: /^(disk_(?!mends)|end_|file_)|_fails|_rots/, slow: /delay|hold/,
  drop: /damage/,
});

// Returns "3 crashes" and the like, for the faults that the user caused.
function faultCounts(run: Run, upTo: Seq): string[] {
  const { node } = run.trace.events;
  const end = Math.min(upTo, endOfSteps(run) - 1);
  const crashes = run.kinds.of('crash')
    .filter((seq) => seq <= end && run.servers.includes(node[seq]));
  const counts = new Map<string, number>();
  const steps = new Set<Seq>(); // a step may cause one fault for each direction
  for (const fault of run.faults.all) {
    const step = run.trace.events.cause[fault.on];
    if (fault.isTrick) continue;
    if (fault.on > end || (steps.has(step) && run.isStep(step, 'fault'))) continue;
    steps.add(step);
    const kind = isolatedBy(fault).length > 0 ? 'isolate'
      : families.find(([, members]) => members.test(fault.kind))?.[0] ?? fault.kind;
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  const found = kinds.filter(([verb]) => counts.has(verb))
    .map(([verb, one, many]) => counted(counts.get(verb)!, one, many));
  return crashes.length === 0 ? found : [counted(crashes.length, 'crash', 'crashes'), ...found];
}
