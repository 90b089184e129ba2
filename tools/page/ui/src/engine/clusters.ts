// Tells the clusters of a run apart. The first has the number 0, and each `force cluster` begins
// another, which may use the indexes and terms of lost entries again.
import type { Kinds } from './kinds.js';
import { beside, countUpTo } from './rows.js';
import type { Events, Seq } from './trace.js';

export class Clusters {
  readonly beginnings: Seq[]; // of the forced clusters
  private readonly inheritedTerms: number[]; // the term with which each survivor started

  constructor(events: Events, kinds: Kinds) {
    const recoveries = kinds.byNode('recovered');
    this.beginnings = [...kinds.of('forced')];
    this.inheritedTerms = this.beginnings.map((seq) =>
      events.term[beside(recoveries(events.node[seq]), seq, 1) ?? 0]);
  }

  // Returns the number of the cluster that runs after `seq`.
  at(seq: Seq): number {
    return countUpTo(this.beginnings, seq);
  }

  // Returns the number of the cluster that began the term which the event `seq` speaks of.
  ofTerm(term: number, seq: Seq): number {
    return Math.min(this.at(seq), countUpTo(this.inheritedTerms, term - 1));
  }
}
