// How important the sentences are. A more important one may cut a less important one short.
import type { Run } from '../../engine/run.js';
import type { Seq } from '../../engine/trace.js';
import type { Caption } from '../../stage/facts.js';

export const priorities = {
  violation: 80, trap: 75, fault: 70, leader: 60, repair: 55, vote: 50, commit: 40, reply: 30,
  replication: 20, heartbeat: 10,
};

export type Priority = keyof typeof priorities;

// Makes a sentence about the event `seq`.
export function caption(
  run: Run, seq: Seq, priority: Priority, [text, detail = '']: [string, string?]): Caption {
  return { time: run.trace.events.time[seq], seq, priority: priorities[priority], text, detail };
}
