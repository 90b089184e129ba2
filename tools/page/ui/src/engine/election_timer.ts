// Finds when a server starts an election if it hears nothing.
import { oncePer } from './once.js';
import { countUpTo } from './rows.js';
import type { Run } from './run.js';
import type { Seq } from './trace.js';

export interface ElectionTimer {
  since: number; // simulated microseconds
  until: number;
}

// Returns the election timer of a server after `seq`, or undefined if none is running. Old traces
// don't contain it. For these, it is the longest timeout since the server last heard of a leader.
export function electionTimer(run: Run, node: number, seq: Seq): ElectionTimer | undefined {
  const { events } = run.trace;
  if (run.names.field('deadline') >= 0) {
    const until = run.value(node, 'deadline', seq);
    return until > 0 ? { since: events.time[run.writer(node, 'deadline', seq)], until } : undefined;
  }
  const role = run.role(node, seq);
  if (role === 'leader' || role === 'learner' || run.value(node, 'up', seq) === 0) return undefined;
  const since = events.time[lastReset(run, node, seq)];
  return { since, until: since + longestTimeout(run) };
}

const searched = 400; // events before `seq`
const resets = ['boot', 'timer_fired', 'vote_sent'];

// Returns the last event that started the server's election timeout, or 0.
function lastReset(run: Run, node: number, seq: Seq): Seq {
  const own = run.eventsAt(node);
  const append = run.names.label('message', 'append_entries');
  const count = countUpTo(own, seq);
  return own.subarray(Math.max(0, count - searched), count).findLast((event) => {
    const kind = run.kindName(event);
    return kind === 'deliver' ? run.trace.events.label[event] === append : resets.includes(kind);
  }) ?? 0;
}

// Returns the scenario's longest election timeout in microseconds.
export const longestTimeout = oncePer((run: Run): number => {
  const { scenario } = run.trace.header;
  const match = /^[^#\n]*election\s+\S+?\s*\.\.\s*([\d.]+)(us|ms|s)\b/m.exec(scenario);
  return match ? Number(match[1]) * { us: 1, ms: 1e3, s: 1e6 }[match[2] as 'us']! : 300_000;
});
