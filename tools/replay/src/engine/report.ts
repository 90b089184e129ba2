// The verdict, the findings, and the explanation, which the command-line tool adds to a trace.
import type { Run } from './run.js';
import { escapeUnsafe } from './text.js';
import type { Seq } from './trace.js';

// An entry has an index and the term of the leader that created it.
export type EntryName = { index: number; term: number };

export interface Finding {
  verdict: string;
  name: string;
  id: string;
  severity: 'property' | 'rule' | ''; // '': not a violation
  title: string;
  sentence: string;
  summary: string; // the sentence without its details
  event: Seq;
  line: number;
  servers: string[];
  entries: EntryName[];
}

// One step of the explanation. The page jumps to its first event.
export interface TourStep {
  title: string; // of the check that it reports as violated, or ''
  text: string;
  events: Seq[];
  entries: EntryName[];
  remarks: { server: string; words: string }[];
  log?: string[]; // what another Raft logged at this step
}

// tools/whitewater/report/replay_report.hpp describes its JSON form.
export interface Report {
  verdict: string;
  exit: number;
  findings: Finding[];
  explanation: TourStep[];
  cause: Seq; // the first wrong decision; 0: unknown
  reproduction: string;
}

// Parses the report and drops steps that name events outside of this run.
export function parseReport(text: string, run: Run): Report {
  let raw: Partial<Report>;
  try {
    raw = JSON.parse(text, (_, value) => (typeof value === 'string' ? escapeUnsafe(value) : value));
  } catch {
    raw = {};
  }
  const isEvent = (seq: Seq) => seq >= 1 && seq <= run.last;
  const explanation = (raw.explanation ?? [])
    .filter(({ events }) => events.length > 0 && events.every(isEvent));
  // Without a cause, the first violated check is the best guess.
  const cause = [raw.cause, explanation.find(({ title }) => title)?.events[0]]
    .find((seq) => Number.isInteger(seq) && isEvent(seq!));
  return {
    verdict: raw.verdict || 'not judged',
    exit: raw.exit ?? 0,
    findings: raw.findings ?? [],
    explanation,
    cause: cause ?? 0,
    reproduction: raw.reproduction ?? '',
  };
}
