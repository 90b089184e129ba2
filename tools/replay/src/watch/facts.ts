// The facts that Watch shows about a moment. words/ finds them, and stage/ and panels/ show them.
import type { Seq } from '../engine/trace.js';

// The center of the ring: how far an election or an entry is from a majority.
export interface Center {
  kind: 'entry' | 'vote' | 'idle';
  title: string; // "city = Nashik", "votes for n2", or "Term 1, n1 leads"
  boxes: { node: number; isFilled: boolean }[]; // one per voter; none when idle
  split?: number; // in a joint configuration, the number of old voters; the new ones follow
  note: string; // "on 1 of 5 disks, 3 needed"; may be empty
}

// A violated property, and the parties whose beliefs or answers contradict each other.
export interface Conflict {
  seq: Seq; // the event that violated the property
  time: number;
  property: string; // "election safety"
  title: string; // "Two leaders in term 1."
  detail: string; // one or two sentences that say how it happened
  // Servers and clients. The first two are connected by a line.
  parties: { address: number; words: string }[]; // words beside the party, such as "voted twice"
}

// One sentence that says who does what right now.
export interface Caption {
  time: number; // when it becomes true
  seq: Seq;
  priority: number; // a higher one may replace a lower one early
  text: string;
  detail: string; // a second, smaller sentence; usually empty
}

// One row of the steps: what the user caused, and what followed from it.
export interface StepRow {
  time: number;
  seq: Seq;
  line: number; // of the scenario; 0: not caused directly, such as an election
  icon: 'leader' | 'client' | 'fault' | 'heal' | 'wait' | 'violation' | 'event';
  words: string; // "c1 writes city = Pune"
  source: string; // "c1 put city Pune"; empty if `line` is 0
  hasNoEffect: boolean;
}
