// Finds the step that drops one message. A fault hits a message when it is sent, so the step must
// come before that.
import { nameOf } from '../engine/names.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import { startedSteps } from './script.js';

export interface Drop {
  step: string; // the scenario's step that drops it, such as "drop any #1 from n1 to n2"
  // The position of the scenario's step before which `step` must be inserted, because that one
  // starts at the same moment and may cause the message. -1: there is none.
  before: number;
}

export function dropOf(run: Run, send: Seq): Drop {
  const { node, peer, time } = run.trace.events;
  const steps = startedSteps(run);
  const before = steps.findIndex((seq) => seq < send && time[seq] >= time[send] - 1);
  const since = steps[before] ?? run.seqAt(time[send] - 1);
  const nth = sendsLike(run, send).filter((seq) => seq > since && seq <= send).length;
  return { step: `drop any #${nth} from ${nameOf(node[send])} to ${nameOf(peer[send])}`, before };
}

// Returns true if the message `send` of `run` is dropped in `after`, a run of the edited scenario.
export function isDroppedIn(after: Run, run: Run, send: Seq): boolean {
  const same = sendsLike(after, send, run)[sendsLike(run, send).indexOf(send)];
  return after.trace.events.kind[after.messages.end[same]] === after.messages.drop;
}

// Returns the messages of `run` with the same link and moment as a message of `model`.
function sendsLike(run: Run, send: Seq, model = run): Seq[] {
  const [own, other] = [run.trace.events, model.trace.events];
  return [...run.kinds.of('send').filter((seq) => own.node[seq] === other.node[send] &&
    own.peer[seq] === other.peer[send] && Math.abs(own.time[seq] - other.time[send]) <= 1)];
}
