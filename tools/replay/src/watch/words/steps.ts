// Lists what the user caused and what followed from it, in plain words.
import { nameOf } from '../../engine/names.js';
import { splitWords } from '../../engine/operations.js';
import type { Report } from '../../engine/report.js';
import type { Run } from '../../engine/run.js';
import { printable } from '../../engine/text.js';
import type { Seq } from '../../engine/trace.js';
import type { StepRow } from '../facts.js';
import { effectsAtOnce, electionsOf } from './cluster.js';
import { faultEndWords, faultWords, mergedFault } from './fault_words.js';
import { deedOf, listed, spaced } from './phrases.js';

// These only wait or check, so a viewer needn't see them.
const noise = new Set(['at', 'wait', 'await', 'expect', 'let', 'always', 'never']);

const repairs = new Set(['heal', 'restart', 'resume', 'release']);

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
  return run.kinds.of('step').find((seq) => run.text(seq) === 'closing') ?? run.last + 1;
}

function eventRow(run: Run, seq: Seq, icon: StepRow['icon'], words: string): StepRow {
  const time = run.trace.events.time[seq];
  return { time, seq, line: 0, icon, words, source: '', hasNoEffect: false };
}

// Returns undefined for a step that only waits or checks.
function stepRow(run: Run, seq: Seq): StepRow | undefined {
  const text = run.text(seq);
  const [verb, ...rest] = splitWords(text);
  if (noise.has(verb)) return undefined;
  const source = printable(text);
  const row = (icon: StepRow['icon'], words: string) =>
    ({ ...eventRow(run, seq, icon, words), source });
  if (/^c\d+$/.test(verb)) {
    const [deed, key = '', ...args] = rest;
    return row('client', `${verb} ${deedOf({ verb: deed, key, args }, 'writes')}`);
  }
  const servers = run.servers.length;
  const caused = /^(chaos|elect)$/.test(verb) ? [] : faultsOf(run, seq);
  const words = faultWords(withLasting(mergedFault(caused) || source, source), servers);
  if (words) return row(repairs.has(verb) || / mends$/.test(source) ? 'heal' : 'fault', words);
  return row(verb === 'chaos' ? 'fault' : verb === 'load' ? 'client' : 'event',
    otherWords(verb, source));
}

// Returns the faults that a step caused. Their text names the nodes that its selectors matched.
function faultsOf(run: Run, step: Seq): string[] {
  return effectsAtOnce(run, step).filter((seq) => run.kindName(seq) === 'fault_on')
    .map((seq) => printable(run.text(seq)));
}

function withLasting(fault: string, source: string): string {
  const [lasting = ''] = / for [\d.]+[mu]?s$/.exec(source) ?? [];
  return fault.endsWith(lasting) ? fault : fault + lasting;
}

function otherWords(verb: string, source: string): string {
  const [lasting = ''] = / for [\d.]+[mu]?s$/.exec(source) ?? [];
  const rest = source.slice(verb.length + 1, source.length - lasting.length);
  const span = lasting && ` for ${spaced(lasting.replace(/^ ?for /, ''))}`;
  const clients = rest.match(/^(c\d+ )+/)?.[0].trim().split(' ') ?? [];
  const words: Record<string, string> = {
    load: `${listed(clients)} ${clients.length === 1 ? 'sends' : 'send'} random requests${span}`,
    stop: 'The random requests stop',
    chaos: `Random faults happen${span}`,
    elect: `${rest.replace(/ within .*/, '')} should win the next election`,
    transfer: `${rest.replace('leadership to ', '')} should take over as leader`,
    add: rest.replace(/( as learner)?$/, ' should join the cluster$1'),
    promote: `${rest} should get a vote`,
    remove: `${rest} should leave the cluster`,
    members: `The voters should change to ${listed(rest.split(' '))}`,
    snapshot: `${rest} takes a snapshot`,
  };
  return Object.hasOwn(words, verb) ? words[verb] : source;
}

// Returns the requests of the administrator that have no step of their own.
function chaosRequests(run: Run): StepRow[] {
  const { cause } = run.trace.events;
  return [...run.kinds.of('requested')].filter((seq) => run.text(cause[seq]).startsWith('chaos'))
    .map((seq) => {
      const text = printable(run.text(seq));
      return eventRow(run, seq, 'event', otherWords(text.split(' ')[0], text));
    });
}

// Returns true for a `heal` or `release` while there was nothing to end.
function endsNothing(run: Run, step: Seq): boolean {
  if (!/^(heal|release)\b/.test(run.text(step))) return false;
  const faults = effectsAtOnce(run, step).filter((seq) => run.kindName(seq) === 'fault_on');
  return faults.length > 0 && faults.every((seq) => effectsAtOnce(run, seq).length === 0);
}

// Returns the faults that a step caused later: those of chaos, crashes that waited for their
// moment, and the ends of faults that last for a while. Those that help a node to win an election
// are part of the step `elect`.
function indirectFaults(run: Run): StepRow[] {
  const { cause, node } = run.trace.events;
  const rows: StepRow[] = [];
  const servers = run.servers.length;
  for (const fault of run.faults.all) {
    if (run.text(cause[fault.on]).startsWith('elect ')) continue;
    const isChaos = run.text(cause[fault.on]).startsWith('chaos');
    if (isChaos) rows.push(eventRow(run, fault.on, 'fault', faultWords(fault.text, servers)));
    if (fault.off !== 0 && cause[fault.off] === fault.on)
      rows.push(eventRow(run, fault.off, 'heal', faultEndWords(fault.text, servers)));
    if (!isChaos && fault.verb === 'crash' && / (before|after) /.test(fault.text))
      for (const seq of run.kinds.of('crash'))
        if (cause[seq] === fault.on)
          rows.push(eventRow(run, seq, 'fault', `${nameOf(node[seq])} crashes`));
  }
  return rows.filter(({ words }) => words !== '');
}
