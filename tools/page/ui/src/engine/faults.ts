// Finds the faults that were active at any event.
import type { Source } from './source.js';
import type { Seq } from './trace.js';

// kv/store/trace_schema.cpp says which kinds have which details.
export interface Fault {
  on: Seq;
  off: Seq; // 0: active until the end of the run, or instantaneous
  kind: string; // "partition"
  text: string; // only for display: "partition n1 n2 | n3 n4 n5"
  lasts: boolean;
  // `elect n1` drops the other servers' requests for votes, and changes clocks, until n1 has won.
  // Such tricks affect the links like any fault. But they only set the scene, so no list has them.
  isTrick: boolean;
  nodes: number[];
  groups: number[][];
  from: number[];
  to: number[];
  isBothWays: boolean;
  messages: string; // their kind, or "any"
  nth: number; // 0: each
  answer: string; // of the replies: 'accepted', 'rejected', or '' for any
  share: number; // percent
  rate: number; // percent
  by: number; // µs
  before: string | undefined; // the I/O action at which it happens, as is the next
  after: string | undefined;
}

// Faults that happen at one instant, so nothing ends them.
const instantaneous = new Set(['heal', 'release', 'crash', 'crash_at', 'restart', 'resume', 'wipe',
  'backup', 'restore', 'kill', 'kill_at', 'stop', 'end_lost', 'file_missing',
  'meta_rots', 'log_rots', 'snapshot_rots', 'disk_mends', 'clock_mends', 'apply_mends', 'other']);

function faultAt(run: Source, on: Seq): Fault {
  const { details } = run;
  const kind = run.label(on);
  return {
    on, off: 0, kind, text: run.printableText(on), lasts: !instantaneous.has(kind),
    isTrick: run.isStep(run.trace.events.cause[on], 'elect'),
    nodes: details.nodes(on, 'nodes'), groups: details.groups(on, 'groups'),
    from: details.nodes(on, 'from'), to: details.nodes(on, 'to'),
    isBothWays: details.flag(on, 'both_ways') ?? false,
    messages: details.word(on, 'messages') ?? 'any', nth: details.number(on, 'nth') ?? 0,
    answer: ['rejected', 'accepted'][details.number(on, 'accepted') ?? -1] ?? '',
    share: (details.number(on, 'share_ppm') ?? 1e6) / 1e4,
    rate: (details.number(on, 'rate_ppm') ?? 0) / 1e4, by: details.number(on, 'by_us') ?? 0,
    before: details.word(on, 'before'), after: details.word(on, 'after'),
  };
}

export class Faults {
  readonly all: Fault[] = [];
  readonly tricks = new Set<Seq>(); // the events at which one begins, ends, or changes a clock
  private readonly heals: Fault[] = []; // one without nodes ends the faults instead
  private readonly byEvent = new Map<Seq, Fault>();
  private known = { seq: -1, active: [] as Fault[], groups: [] as number[][] };

  constructor(run: Source) {
    const { a, cause } = run.trace.events;
    const byOrdinal = new Map<number, Fault>();
    for (const seq of run.kinds.of('fault_on')) {
      const fault = faultAt(run, seq);
      this.all.push(fault);
      this.byEvent.set(seq, fault);
      if (fault.kind === 'heal') this.heals.push(fault);
      byOrdinal.set(a[seq], fault);
    }
    for (const seq of run.kinds.of('fault_off')) {
      const fault = byOrdinal.get(a[seq]);
      if (!fault || fault.off !== 0) continue;
      fault.off = seq;
      fault.lasts ||= fault.kind === 'other';
    }
    for (const { isTrick, off, on } of this.all) if (isTrick) this.tricks.add(on).add(off || on);
    for (const seq of run.kinds.of('clock_changed'))
      if (this.tricks.has(cause[seq])) this.tricks.add(seq);
  }

  // Returns the fault that begins with this event, if any.
  at(on: Seq): Fault | undefined {
    return this.byEvent.get(on);
  }

  // Returns the faults that are active after `seq`, oldest first.
  activeAt(seq: Seq): Fault[] {
    return this.stateAt(seq).active;
  }

  // Returns the faults that were active or happened between two events, without the tricks.
  between(first: Seq, last: Seq): Fault[] {
    return this.all.filter((fault) => !fault.isTrick && isBetween(fault, first, last));
  }

  // Returns the nodes whose links were healed between the start of a fault and `seq`. The fault
  // stays active for the other links.
  healedNodes(fault: Fault, seq: Seq): number[] {
    return this.heals.filter(({ on }) => on > fault.on && on <= seq).flatMap(({ nodes }) => nodes);
  }

  // Returns the event up to which a partition separates two nodes: 0 if it never does, and Infinity
  // if nothing ends that.
  endOfSeparation({ groups, on, off }: Fault, pair: number[]): Seq {
    const isTogether = groups.some((group) => pair.every((node) => group.includes(node)));
    const areNamed = pair.every((node) => groups.flat().includes(node));
    if (isTogether || !areNamed) return 0;
    const firstHeal = this.heals.find((heal) =>
      heal.on > on && pair.some((node) => heal.nodes.includes(node)));
    return Math.min(off || Infinity, firstHeal?.on ?? Infinity);
  }

  // Returns the groups of the partition that is active after `seq`, or [] if there is none. A
  // healed node is in no group.
  groups(seq: Seq): number[][] {
    return this.stateAt(seq).groups;
  }

  // Remembers the last result, because drawing one moment asks for it many times.
  private stateAt(seq: Seq): { seq: Seq; active: Fault[]; groups: number[][] } {
    if (this.known.seq === seq) return this.known;
    const active = this.all.filter((f) => f.lasts && f.on <= seq && (f.off === 0 || f.off > seq));
    const partition = active.findLast((fault) => fault.kind === 'partition');
    const healed = partition ? this.healedNodes(partition, seq) : [];
    const groups = (partition?.groups ?? [])
      .map((group) => group.filter((node) => !healed.includes(node)))
      .filter((group) => group.length > 0);
    return (this.known = { seq, active, groups });
  }
}

// Returns true if the fault was active or happened between two events.
export function isBetween(
  { on, off, lasts }: Pick<Fault, 'on' | 'off' | 'lasts'>, first: Seq, last: Seq): boolean {
  return on <= last && (off === 0 ? lasts || on >= first : off >= first);
}

// Returns the nodes that a cut isolates. They are at both of its ends: "cut n1 <-> n1 n2 n3".
export function isolatedBy({ from, isBothWays, kind, to }: Fault): number[] {
  if (kind !== 'cut' || !isBothWays) return [];
  if (from.every((node) => to.includes(node))) return from;
  return to.every((node) => from.includes(node)) ? to : [];
}

// Returns the highest number of faults that were active at the same time.
export function maxConcurrent(faults: Fault[]): number {
  const changes = faults.flatMap(({ on, off }) => (off === 0 ? [[on, 1]] : [[on, 1], [off, -1]]));
  let active = 0;
  let most = 0;
  for (const [, change] of changes.sort(([a, x], [b, y]) => a - b || x - y))
    most = Math.max(most, (active += change));
  return most;
}
