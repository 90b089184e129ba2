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
  const items: TimelineItem[] = [];
  for (const seq of run.kinds.of('role', ...Object.keys(categories))) {
    const kind = run.kindName(seq);
    // Leave out that every server starts when the run does.
    if (kind === 'recovered' && run.trace.events.time[seq] === 0) continue;
    if (kind === 'disk_lost' && !hasLostData(run, seq)) continue;
    const category = run.isElection(seq) ? 'leader' : categories[kind];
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
