// Selects the events for the Timeline tab: what a reader needs to follow the run.
import { votesFor } from './evidence.js';
import { hasLostData } from './landmarks.js';
import { nameOf } from './names.js';
import type { Run } from './run.js';
import type { Seq } from './trace.js';
import { eventText } from './words.js';

export type Category =
  'step' | 'fault' | 'leader' | 'client' | 'loss' | 'violation' | 'good' | 'server';

export interface TimelineItem {
  seq: Seq;
  category: Category;
}

const categories: Record<string, Category> = {
  step: 'step', fault_on: 'fault', fault_off: 'fault', clock_changed: 'fault', crash: 'server',
  pause: 'server', resume: 'server', recovered: 'server', truncate: 'loss', disk_lost: 'loss',
  sync_failed: 'loss', invoke: 'client', result: 'client', violation: 'violation',
  converged: 'good', members: 'server', transferring: 'server', replaced: 'server',
};

export function timelineOf(run: Run): TimelineItem[] {
  const { events } = run.trace;
  const byKind = run.names.kinds.map((row) => row && categories[row.name.replaceAll(' ', '_')]);
  const role = run.names.kind('role');
  const leader = run.names.label('role', 'leader');
  const recovered = run.names.kind('recovered');
  const lost = run.names.kind('disk_lost');
  const items: TimelineItem[] = [];
  for (const seq of run.kinds.of('role', ...Object.keys(categories))) {
    const kind = events.kind[seq];
    if (kind === role && events.label[seq] === leader) items.push({ seq, category: 'leader' });
    // Leave out that every server starts when the run does.
    if (kind === recovered && events.time[seq] === 0) continue;
    const category = kind === lost && !hasLostData(run, seq) ? undefined : byKind[kind];
    if (category) items.push({ seq, category });
  }
  return items;
}

const names = new Intl.ListFormat('en');

// Returns the text of an item. For an election, adds who voted for the leader.
export function timelineText(run: Run, { seq, category }: TimelineItem): string {
  if (category !== 'leader') return eventText(run, seq);
  const { node, term } = run.trace.events;
  const voters = votesFor(run, node[seq], term[seq], seq).map(({ voter }) => nameOf(voter));
  const words = eventText(run, seq);
  return voters.length === 0 ? words : `${words}, elected by ${names.format(voters)}`;
}
