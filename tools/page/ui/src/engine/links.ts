// Finds the state of each link after any event, and the fault that causes it.
import { type Fault, type Faults, isolatedBy } from './faults.js';
import type { Seq } from './trace.js';

// A link has one direction. Messages on it arrive in time, never, sometimes, or late.
export type LinkState = 'open' | 'cut' | 'lossy' | 'slow';

export interface Link {
  state: LinkState;
  fault: Fault | undefined; // what causes the state; undefined: the link is open
}

interface Rule {
  state: LinkState;
  fault: Fault;
  covers: (from: number, to: number) => boolean;
}

const open: Link = { state: 'open', fault: undefined };
const severity: LinkState[] = ['cut', 'lossy', 'slow']; // the worst fault of a link counts

export class Links {
  private known = { seq: -1, rules: [] as Rule[] };

  constructor(private readonly faults: Faults) {}

  // Returns the link on which `from` sends to `to`, as it is after `seq`.
  at(from: number, to: number, seq: Seq): Link {
    return this.rulesAt(seq).find((rule) => rule.covers(from, to)) ?? open;
  }

  // Remembers the last rules, because drawing one moment asks for every link.
  private rulesAt(seq: Seq): Rule[] {
    if (this.known.seq === seq) return this.known.rules;
    const rules = this.faults.activeAt(seq).flatMap((fault) => {
      const state = stateOf(fault);
      const covers = coverageOf(fault, this.faults.healedNodes(fault, seq));
      return state ? [{ state, fault, covers }] : [];
    });
    rules.sort((a, b) => severity.indexOf(a.state) - severity.indexOf(b.state));
    this.known = { seq, rules };
    return rules;
  }
}

// Returns a test for the links that a fault acts on. Follows sim/network/faults.cpp.
function coverageOf(fault: Fault, healed: number[]): Rule['covers'] {
  const isHealed = (from: number, to: number) => healed.includes(from) || healed.includes(to);
  if (fault.kind === 'partition') {
    const { groups } = fault;
    const isIn = (node: number) => groups.some((group) => group.includes(node));
    const areTogether = (from: number, to: number) =>
      groups.some((group) => group.includes(from) && group.includes(to));
    return (from, to) => isIn(from) && isIn(to) && !areTogether(from, to) && !isHealed(from, to);
  }
  // Only its own heal reconnects an isolated node.
  const isolated = isolatedBy(fault);
  const isIsolation = isolated.length > 0;
  const left = isIsolation ? isolated.filter((node) => !healed.includes(node)) : fault.from;
  const right = isolated === fault.to ? fault.from : fault.to;
  return (from, to) => (isIsolation || !isHealed(from, to)) &&
    ((left.includes(from) && right.includes(to)) ||
      (fault.isBothWays && left.includes(to) && right.includes(from)));
}

function stateOf({ kind, messages, nth, share }: Fault): LinkState | undefined {
  if (kind === 'drop' && nth > 0) return undefined; // it loses a single message
  if (kind === 'drop' || kind === 'damage')
    return messages === 'any' && nth === 0 && share === 100 ? 'cut' : 'lossy';
  if (kind === 'slow' || kind === 'delay' || kind === 'hold') return 'slow';
  return kind === 'cut' || kind === 'partition' ? 'cut' : undefined;
}
