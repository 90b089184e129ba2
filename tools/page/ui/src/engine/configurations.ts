// Finds the configuration that a server uses after any event, and counts majorities in it.
import type { ByNode } from './kinds.js';
import { nameOf } from './names.js';
import { lastUpTo } from './rows.js';
import type { Source } from './source.js';
import type { Seq } from './trace.js';

export const majorityOf = (voters: number[]) => Math.floor(voters.length / 2) + 1;

export const among = (nodes: number[], others: number[]) =>
  nodes.filter((node) => others.includes(node));

export const without = (nodes: number[], others: number[]) =>
  nodes.filter((node) => !others.includes(node));

interface Members {
  voters: number[];
  oldVoters: number[]; // only during a joint change
  learners: number[];
}

export class Configuration {
  readonly sets: number[][]; // the voters; if it is joint, the old ones and then the new ones
  readonly voters: number[];
  readonly newVoters: number[];
  readonly learners: number[];
  readonly members: number[];
  readonly isJoint: boolean;
  readonly isPlain: boolean; // any majority of all servers decides
  readonly noun: string; // what sentences call the voters

  // `seq` is the event that names these members, or 0.
  constructor({ learners, oldVoters, voters }: Members, readonly seq: Seq, servers: number[]) {
    this.sets = oldVoters.length > 0 ? [oldVoters, voters] : [voters];
    this.voters = [...new Set(this.sets.flat())];
    this.newVoters = this.sets.at(-1)!;
    this.learners = without(learners, this.voters);
    this.members = [...this.voters, ...this.learners];
    this.isJoint = this.sets.length > 1;
    this.isPlain = !this.isJoint && without(servers, this.voters).length === 0;
    this.noun = this.isPlain ? 'servers' : 'voters';
  }

  // Returns "n1 n2 n3 -> n1 n4 n5, learners n6".
  get text(): string {
    const names = (nodes: number[]) => nodes.map(nameOf).join(' ');
    const learners = this.learners.length > 0 ? `, learners ${names(this.learners)}` : '';
    return this.sets.map(names).join(' -> ') + learners;
  }

  equals(other: Configuration): boolean {
    return [...this.sets, this.learners].join('|') === [...other.sets, other.learners].join('|');
  }

  // Returns the position of the first set in which `nodes` are no majority, or -1.
  shortSet(nodes: number[]): number {
    return this.sets.findIndex((set) => among(set, nodes).length < majorityOf(set));
  }

  isQuorum(nodes: number[]): boolean {
    return this.shortSet(nodes) < 0;
  }

  // Returns "2 of 5", or "2 of 3 old and 1 of 3 new". `word` formats the numbers.
  share(nodes: number[], word: (count: number) => string = String): string {
    return this.perSet((set) => `${word(among(set, nodes).length)} of ${word(set.length)}`);
  }

  // Returns "3", or "2 old and 2 new".
  get majority(): string {
    return this.perSet(majorityOf);
  }

  // Returns "3 of 5", or "2 of 3 old and 2 of 3 new".
  get neededShare(): string {
    return this.perSet((set) => `${majorityOf(set)} of ${set.length}`);
  }

  private perSet(words: (set: number[]) => string | number): string {
    const [first, second] = this.sets.map(words);
    return this.isJoint ? `${first} old and ${second} new` : `${first}`;
  }
}

export class Configurations {
  readonly first: Configuration;
  readonly isFixed: boolean; // all servers vote throughout the run
  private readonly parsed = new Map<Seq, Configuration>();
  private readonly byEntry = new Map<string, Configuration>();
  private readonly changes: ByNode; // by server; 0: of the committed configuration

  constructor(private readonly run: Source) {
    this.changes = run.kinds.byNode('configured', 'members', 'recovered');
    for (const seq of run.kinds.of('configured', 'members')) {
      const [voters, oldVoters, learners] =
        ['voters', 'old_voters', 'learners'].map((name) => run.details.nodes(seq, name));
      const configuration = new Configuration({ voters, oldVoters, learners }, seq, run.servers);
      const entry = this.entryKey(seq);
      this.parsed.set(seq, configuration);
      if (!this.byEntry.has(entry)) this.byEntry.set(entry, configuration);
    }
    this.isFixed = this.parsed.size === 0;
    this.first = this.firstOf(0) ??
      new Configuration({ voters: run.servers, oldVoters: [], learners: [] }, 0, run.servers);
  }

  // The first members of a cluster stand at index 0.
  private entryKey(mention: Seq): string {
    const { clusters, trace: { events: { a, term } } } = this.run;
    const isFirst = a[mention] === 0;
    const cluster = isFirst ? clusters.at(mention) : clusters.ofTerm(term[mention], mention);
    return `${cluster} ${a[mention]} ${term[mention]}`;
  }

  private firstOf(cluster: number): Configuration | undefined {
    return this.byEntry.get(`${cluster} 0 0`);
  }

  // Returns the configuration that a server uses after `seq`.
  of(node: number, seq: Seq): Configuration {
    const change = lastUpTo(this.changes(node), seq);
    return this.parsed.get(change) ?? this.firstOf(this.run.clusters.at(change)) ?? this.first;
  }

  committed(seq: Seq): Configuration {
    return this.of(0, seq);
  }

  // Returns the contents of the entry that an event names. Their `seq` is the first such event.
  inEntry(mention: Seq): Configuration | undefined {
    return this.byEntry.get(this.entryKey(mention));
  }

  // Returns the configuration of the latest leader or, without a leader, the latest one that a
  // server uses. It is never older than the committed one.
  current(seq: Seq): Configuration {
    if (this.isFixed) return this.first;
    const { run } = this;
    const { a, term } = run.trace.events;
    const up = run.servers.filter((node) => run.isUp(node, seq))
      .sort((x, y) => run.value(y, 'term', seq) - run.value(x, 'term', seq));
    const leader = up.find((node) => run.role(node, seq) === 'leader');
    return [0, ...leader ? [leader] : up].map((node) => this.of(node, seq))
      .sort((x, y) => term[y.seq] - term[x.seq] || a[y.seq] - a[x.seq])[0];
  }

  // Returns true if the server's election timeout matters.
  mayStand(node: number, seq: Seq): boolean {
    return this.of(node, seq).voters.includes(node) || this.membership(node, seq) === 'leaving';
  }

  // Returns a server's part in the cluster, which it may not know yet, or '' for a usual voter.
  membership(node: number, seq: Seq): string {
    const { learners, newVoters } = this.current(seq);
    const didVote = this.committed(seq).sets[0].includes(node);
    if (newVoters.includes(node)) return didVote ? '' : 'joining';
    return didVote ? 'leaving' : learners.includes(node) ? 'learner' : 'not a member';
  }
}
