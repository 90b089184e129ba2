// The verdict, the findings, and the explanation, which the command-line tool adds to a trace.
import { spellEntries } from './entry_names.js';
import type { Run } from './run.js';
import { escapeUnsafe } from './text.js';
import type { Seq } from './trace.js';

export interface Finding {
  verdict: string;
  name: string;
  sentence: string;
  time: number;
  event: Seq;
  line: number;
}

// One step of the guided tour. The page jumps to its first event.
export interface TourStep {
  text: string;
  events: Seq[];
}

// tools/whitewater/report/replay_page.hpp describes its JSON form.
export interface Report {
  verdict: string;
  exit: number;
  findings: Finding[];
  explanation: TourStep[];
  reproduction: string;
}

// Parses the report and drops steps that name events outside of this run. Without a report, uses
// the verdict in the trace's header.
export function parseReport(text: string, run: Run): Report {
  let raw: Partial<Report>;
  try {
    raw = JSON.parse(text) as Partial<Report>;
  } catch {
    raw = {};
  }
  if (raw.verdict === undefined) {
    const finding = findingOfHeader(run);
    raw.verdict = finding?.verdict ?? escapeUnsafe(run.trace.header.verdict);
    raw.findings ??= finding && [finding];
  }
  const isEvent = (seq: Seq) => seq >= 1 && seq <= run.last;
  return {
    verdict: raw.verdict || 'not judged',
    exit: raw.exit ?? (raw.verdict === 'passed' || raw.verdict === '' ? 0 : 1),
    findings: (raw.findings ?? []).map((finding) =>
      ({ ...finding, sentence: spellEntries(escapeUnsafe(finding.sentence)) })),
    explanation: (raw.explanation ?? [])
      .filter((step) => step.events.length > 0 && step.events.every(isEvent))
      .map(({ text: words, events }) => ({ text: spellEntries(escapeUnsafe(words)), events })),
    reproduction: escapeUnsafe(raw.reproduction ?? ''),
  };
}

// Returns the finding in the trace's header, such as "safety: durability: n3 became leader ...".
function findingOfHeader(run: Run): Finding | undefined {
  const match = /^([^:]+): ([^:]+): (.*)$/s.exec(escapeUnsafe(run.trace.header.verdict));
  if (!match) return undefined;
  const [, verdict, name, sentence] = match;
  const event = run.kinds.of('violation').find((seq) => run.text(seq).startsWith(`${name}: `)) ?? 0;
  return { verdict, name, sentence, time: run.trace.events.time[event], event, line: 0 };
}
