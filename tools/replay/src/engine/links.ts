// Finds the state of each link after any event, and the fault that causes it.
import { addressesIn, type Fault, type Faults, groupsOf } from './faults.js';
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
    const rules = this.faults.activeAt(seq).flatMap((fault) =>
      ruleOf(fault, this.faults.healedNodes(fault, seq)) ?? []);
    rules.sort((a, b) => severity.indexOf(a.state) - severity.indexOf(b.state));
    this.known = { seq, rules };
    return rules;
  }
}

// Returns what a fault does to links, or undefined if it is about something else. Follows
// sim/network/faults.cpp.
function ruleOf(fault: Fault, healed: number[]): Rule | undefined {
  const isHealed = (from: number, to: number) => healed.includes(from) || healed.includes(to);
  if (fault.verb === 'partition') {
    const groups = groupsOf(fault);
    const isIn = (node: number) => groups.some((group) => group.includes(node));
    const areTogether = (from: number, to: number) =>
      groups.some((group) => group.includes(from) && group.includes(to));
    return {
      state: 'cut', fault, covers: (from, to) =>
        isIn(from) && isIn(to) && !areTogether(from, to) && !isHealed(from, to),
    };
  }
  const found = linksIn(fault.text);
  if (!found) return undefined;
  const { isBothWays, state } = found;
  let { from: left, to: right } = found;
  // An isolated node is at both ends: "cut n1 <-> n1 n2 n3". Only its own heal reconnects it.
  const isInside = (inner: number[], outer: number[]) =>
    fault.verb === 'cut' && isBothWays && inner.every((node) => outer.includes(node));
  if (!isInside(left, right) && isInside(right, left)) [left, right] = [right, left];
  const isIsolation = isInside(left, right);
  if (isIsolation) left = left.filter((node) => !healed.includes(node));
  return {
    state, fault, covers: (from, to) => (isIsolation || !isHealed(from, to)) &&
      ((left.includes(from) && right.includes(to)) ||
        (isBothWays && left.includes(to) && right.includes(from))),
  };
}

interface Found {
  state: LinkState;
  from: number[];
  to: number[];
  isBothWays: boolean;
}

// Parses "cut n1 <-> n2 n3", "slow n1 -> n2 by 50ms", and "drop any from n1 to n2 20%".
function linksIn(text: string): Found | undefined {
  const between = /^(cut|slow) (.*?) (<?->) (.*?)(?: by .*)?$/.exec(text);
  if (between) {
    const [, verb, from, arrow, to] = between;
    return {
      state: verb === 'cut' ? 'cut' : 'slow', isBothWays: arrow === '<->',
      from: addressesIn(from), to: addressesIn(to),
    };
  }
  const rule =
    /^(drop|damage|delay|hold) (\S+)( #\d+)? from (.*?) to ((?:[nc]\d+ ?)+)(.*)$/.exec(text);
  if (!rule) return undefined;
  const [, verb, kind, nth, from, to, share] = rule;
  const losesAll = kind === 'any' && !nth && !share;
  const loss = losesAll ? 'cut' : 'lossy';
  return {
    state: verb === 'drop' || verb === 'damage' ? loss : 'slow', isBothWays: false,
    from: addressesIn(from), to: addressesIn(to),
  };
}
