// Turns the steps of a failure's explanation into rows of a list.
import { type Opening, openingOf, type Report, type TourStep } from '../engine/report.js';
import type { Run } from '../engine/run.js';
import type { StepRow } from '../stage/facts.js';

export function explanationRow(run: Run, report: Report, step: TourStep): StepRow {
  const { events: [seq], log, text, title } = step;
  const opening = openingOf(report, step);
  const eventIcon = run.isElection(seq) ? 'leader' : 'event';
  const row: StepRow = {
    seq,
    time: run.trace.events.time[seq],
    icon: title ? 'violation' : eventIcon,
    words: title || text,
    detail: title ? text : '',
    log,
  };
  if (!opening) return row;
  return { ...row, icon: 'violation', words: headingOf(opening), detail: opening.gist };
}

export function headingOf({ heading }: Opening): string {
  return heading.charAt(0).toUpperCase() + heading.slice(1);
}
