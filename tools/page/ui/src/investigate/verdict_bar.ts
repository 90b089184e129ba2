// The bar at the top of the page: the verdict, the findings, and the name of the run.
import { byId, formatCount, h } from '../drawing/dom.js';
import { mutationOf } from '../engine/scenario.js';
import { escapeUnsafe } from '../engine/text.js';
import { failureTitle, verdictText } from '../engine/verdict.js';
import type { Model } from './model.js';

export function showVerdict(model: Model): void {
  const { run, report } = model;
  const { header } = run.trace;
  const isEmpty = run.last === 0;
  const isGood = report.exit === 0 && !isEmpty;
  const finding = report.findings[0];
  byId('verdict').className = isGood ? 'good' : 'bad';
  byId('verdict-mark').textContent = isGood ? '✓' : isEmpty ? '–' : '✗';
  const isNamed = finding && !isGood && finding.name !== 'linearizability';
  byId('verdict-word').textContent = isEmpty ? 'empty'
    : isNamed ? `${report.verdict}: ${finding.name.replaceAll('_', ' ')}` : report.verdict;
  const { summary, details } = verdictText(report);
  byId('verdict-sentence').textContent = isEmpty
    ? 'The trace has no events, so nothing was checked.'
    : summary || (isGood ? totals(model) : '');
  byId('verdict-more').hidden = details.length === 0;
  byId('verdict-list').replaceChildren(...details.map((text) => h('li', {}, text)));
  const file = escapeUnsafe(header.scenario_file).split('/').pop()!;
  const name = file.replace(/\.scenario$/, '').replaceAll('_', ' ');
  const mutation = mutationOf(header);
  byId('run-name').textContent = [name, ...(mutation ? [`planted bug: ${mutation}`] : []),
    ...(header.raft ? [escapeUnsafe(header.raft)] : []),
    `seed ${header.seed}`, `Whitewater ${escapeUnsafe(header.whitewater)}`].join(' · ');
  document.title = `${isGood ? '✓' : '✗'} ${failureTitle(report) || name}, seed ${header.seed}`;
  byId('help-reproduce').textContent = report.reproduction;
  byId('explain').hidden = report.explanation.length === 0;
}

// Returns "3 servers, 2 operations, 1 election: every property held."
function totals({ run, report, landmarks }: Model): string {
  const text = [
    formatCount(run.servers.length, 'server'),
    formatCount(run.operations.all.length, 'operation'),
    formatCount(landmarks.lists.election.length, 'election'),
  ].join(', ');
  return report.verdict === 'passed' ? `${text}: every property held.` : `${text}.`;
}
