// Lists what the user caused and what followed from it, in plain words.
import type { Fault } from '../../engine/faults.js';
import { nameOf } from '../../engine/names.js';
import type { Report } from '../../engine/report.js';
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import type { StepRow } from '../../stage/facts.js';
import { effectsAtOnce, electionsOf } from './cluster.js';
import { faultEndWords, faultWords, mergedFault } from './fault_words.js';
import { deedOf, durationWords, nodeList } from './phrases.js';

// These only wait or check, so a viewer needn't see them.
const noise = new Set(['at', 'wait', 'await', 'expect', 'let', 'watch']);

const repairs = new Set(['heal', 'restart', 'resume', 'release', 'disk_mends', 'clock_mends',
  'apply_mends']);

// Returns the rows in order. Leaves out the liveness phase, which Watch doesn't show.
export function stepsOf(run: Run, report: Report): StepRow[] {
  const end = endOfSteps(run);
  const idle = new Set(report.findings
    .filter(({ verdict, line }) => verdict === 'vacuous' && line > 0).map(({ line }) => line));
  const rows: StepRow[] = [];
  for (const seq of run.kinds.of('step')) {
    const line = run.trace.events.a[seq];
    const row = seq < end && stepRow(run, seq);
    if (row) rows.push({ ...row, line, hasNoEffect: idle.has(line) || endsNothing(run, seq) });
  }
  for (const seq of electionsOf(run)) {
    const { node, term } = run.trace.events;
    rows.push(eventRow(run, seq, 'leader',
      `${nameOf(node[seq])} becomes leader of term ${term[seq]}`));
  }
  rows.push(...indirectFaults(run), ...chaosRequests(run));
  return rows.filter(({ seq }) => seq < end).sort((x, y) => x.seq - y.seq);
}

// Returns the event at which the liveness phase starts, or one after the last if there is none.
export function endOfSteps(run: Run): Seq {
  return run.kinds.of('step').find((seq) => run.label(seq) === 'closing') ?? run.last + 1;
}

function eventRow(run: Run, seq: Seq, icon: StepRow['icon'], words: string): StepRow {
  const time = run.trace.events.time[seq];
  return { time, seq, line: 0, icon, words, source: '', hasNoEffect: false };
}

// Returns undefined for a step that only waits or checks. A step that the page doesn't know, or
// that failed, is shown by its text.
function stepRow(run: Run, seq: Seq): StepRow | undefined {
  if (noise.has(run.label(seq))) return undefined;
  const source = run.printableText(seq);
  const [icon, words] = stepWords(run, seq) ?? ['event', source];
  return { ...eventRow(run, seq, icon, words), source };
}

// Takes the nodes from the step's effects, because the step itself may have selectors.
function stepWords(run: Run, seq: Seq): [StepRow['icon'], string] | undefined {
  const lasting = run.details.number(seq, 'lasting_us');
  const span = lasting === undefined ? '' : ` for ${durationWords(lasting)}`;
  const effects = (kind: string) =>
    effectsAtOnce(run, seq).filter((effect) => run.kindName(effect) === kind);
  switch (run.label(seq)) {
    case 'fault': {
      const faults = faultsOf(run, seq);
      if (faults.length === 0) return ['fault', run.printableText(seq)];
      const fault = mergedFault(faults);
      const icon = repairs.has(fault.kind) ? 'heal' : 'fault';
      return [icon, faultWords(fault, run.servers.length) + span];
    }
    case 'operation': {
      const operation = run.operations.of(run.trace.events.op[effects('invoke')[0] ?? 0]);
      return ['client', operation ? `${nameOf(operation.client)} ${deedOf(operation, 'writes')}`
        : run.printableText(seq)];
    }
    case 'load': {
      const clients = run.details.nodes(seq, 'nodes');
      const verb = clients.length === 1 ? 'sends' : 'send';
      return ['client', `${nodeList(clients)} ${verb} random requests${span}`];
    }
    case 'request': {
      const requests = effects('requested');
      return requests.length > 0 ? ['event', requestWords(run, requests)] : undefined;
    }
    case 'stop_load': return ['event', 'The random requests stop'];
    case 'chaos': return ['fault', `Random faults happen${span}`];
    case 'elect': {
      const who = run.printableText(seq).replace(/^elect | within .*/g, '');
      return ['event', `${who} should win the next election`];
    }
    default: return undefined;
  }
}

function faultsOf(run: Run, step: Seq): Fault[] {
  return effectsAtOnce(run, step).flatMap((seq) => run.faults.at(seq) ?? []);
}

const requestPhrases = new Map([
  ['transfer', '% should take over as leader'], ['add', '% should join the cluster'],
  ['add_learner', '% should join the cluster as learner'], ['promote', '% should get a vote'],
  ['remove', '% should leave the cluster'], ['members', 'The voters should change to %'],
  ['snapshot', '% should take a snapshot'], ['force_cluster', '% should begin a new cluster'],
  ['upgrade', '% is upgraded'], ['downgrade', '% is downgraded'],
]);

// Describes requests of one kind.
function requestWords(run: Run, requests: Seq[]): string {
  const who = nodeList(requests.flatMap((seq) => run.details.nodes(seq, 'nodes')));
  return requestPhrases.get(run.label(requests[0]))?.replace('%', who) ??
    run.printableText(requests[0]);
}

// Returns the requests of the administrator that have no step of their own.
function chaosRequests(run: Run): StepRow[] {
  const { cause } = run.trace.events;
  return [...run.kinds.of('requested')].filter((seq) => run.isStep(cause[seq], 'chaos'))
    .map((seq) => eventRow(run, seq, 'event', requestWords(run, [seq])));
}

// Returns true for a `heal` or `release` while there was nothing to end.
function endsNothing(run: Run, step: Seq): boolean {
  const faults = run.isStep(step, 'fault') ? faultsOf(run, step) : [];
  return faults.length > 0 && faults.every(({ kind, on }) =>
    (kind === 'heal' || kind === 'release') && effectsAtOnce(run, on).length === 0);
}

// Returns the faults that a step caused later: those of chaos, crashes that waited for their
// moment, and the ends of faults that last for a while. Those that help a node to win an election
// are part of the step `elect`.
function indirectFaults(run: Run): StepRow[] {
  const { cause, node } = run.trace.events;
  const rows: StepRow[] = [];
  const servers = run.servers.length;
  for (const fault of run.faults.all) {
    if (fault.isTrick) continue;
    const isChaos = run.isStep(cause[fault.on], 'chaos');
    if (isChaos) rows.push(eventRow(run, fault.on, 'fault', faultWords(fault, servers)));
    const waitsForMoment = fault.kind.endsWith('_at');
    const crashes = waitsForMoment
      ? [...run.kinds.of('crash')].filter((seq) => cause[seq] === fault.on) : [];
    // A server whose moment never came has not crashed, so it doesn't restart.
    const isSpared = waitsForMoment && crashes.length === 0;
    if (fault.off !== 0 && cause[fault.off] === fault.on && !isSpared)
      rows.push(eventRow(run, fault.off, 'heal', faultEndWords(fault, servers)));
    if (!isChaos)
      for (const seq of crashes)
        rows.push(eventRow(run, seq, 'fault', `${nameOf(node[seq])} crashes`));
  }
  return rows.filter(({ words }) => words !== '');
}
