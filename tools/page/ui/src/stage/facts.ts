// The facts about a moment that the stage and the panels show.
import type { Seq } from '../engine/trace.js';

// The count above the rows: how far an election or an entry is from a majority.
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
  title: string; // "Two leaders in one term."
  detail: string; // one to three sentences that say what happened
  parties: number[]; // servers and clients; the first two are connected by a line
  remarks: Map<number, string>; // words beside servers, such as "voted twice"
}

// One sentence that says who does what right now.
export interface Caption {
  time: number; // when it becomes true
  seq: Seq;
  priority: number; // a higher one may replace a lower one early
  text: string;
  detail: string; // a second, smaller sentence; usually empty
}

// How an event of a failure's explanation is marked.
export interface Badge {
  number: number; // in the short explanation; 0: it isn't listed there
  tone: 'bad' | 'accent' | 'fault';
}

// One row of the steps: what the user caused, and what followed from it.
export interface StepRow {
  time: number;
  seq: Seq;
  line?: number; // of the scenario; none or 0: not caused directly, such as an election
  icon: 'leader' | 'client' | 'fault' | 'heal' | 'wait' | 'violation' | 'event' | 'note';
  words: string; // "c1 writes city = Pune"
  detail?: string; // more about it, in smaller letters
  source?: string; // "c1 put city Pune"; empty if `line` is 0
  hasNoEffect?: boolean;
  badge?: Badge; // replaces the row's own number
  log?: string[]; // what another Raft logged at this step
}
