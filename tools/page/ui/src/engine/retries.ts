// Finds out why a client sent a request again after a leader had already appended it to its log.
import { countUpTo } from './rows.js';
import type { Run } from './run.js';
import type { Seq } from './trace.js';

export interface Retry {
  first: Seq; // the client sends the request
  again: Seq; // it sends the request again
  lost: Seq; // the loss of the first server's answer; 0: that server had sent none
}

// Returns undefined if the second proposal has another reason, such as a duplicate message or a
// refusal.
export function retryBetween(run: Run, proposed: Seq, proposedAgain: Seq): Retry | undefined {
  const first = requestOf(run, proposed);
  const again = requestOf(run, proposedAgain);
  if (first === 0 || again <= first) return undefined;
  const { node, peer, op } = run.trace.events;
  const [client, server] = [node[first], peer[first]];
  const find = (kind: string, at: number, other: number) => {
    const own = run.eventsAt(at);
    return own.subarray(countUpTo(own, first), countUpTo(own, again)).find((seq) =>
      op[seq] === op[first] && peer[seq] === other && run.kindName(seq) === kind);
  };
  if (find('deliver', client, server)) return undefined;
  return { first, again, lost: find('drop', server, client) ?? 0 };
}

// Returns the event at which the client sent the request that a leader appended.
function requestOf(run: Run, proposed: Seq): Seq {
  const { cause, msg } = run.trace.events;
  return run.kindName(cause[proposed]) === 'deliver' ? msg[cause[proposed]] : 0;
}
