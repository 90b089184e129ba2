// Finds the causes and effects of events.
import { Rows } from './rows.js';
import type { Events, Seq } from './trace.js';

export class Causes {
  private effects: Rows | undefined;

  constructor(private readonly events: Events) {}

  // Returns the chain of causes, nearest first, with at most `limit` events.
  back(seq: Seq, limit = Infinity): Seq[] {
    const found: Seq[] = [];
    const { cause } = this.events;
    for (let at = cause[seq]; at !== 0 && found.length < limit; at = cause[at]) found.push(at);
    return found;
  }

  // Returns the direct effects in order.
  effectsOf(seq: Seq): Uint32Array {
    const { cause, count } = this.events;
    this.effects ??= Rows.byColumn(cause, count + 1, 1);
    return seq === 0 ? new Uint32Array(0) : this.effects.row(seq);
  }

  // Returns the later events of the same step: those with the same cause, time, and node. A
  // checker's finding about the step belongs to no node, but counts too.
  sameStep(seq: Seq): Seq[] {
    const { cause, count, node, time } = this.events;
    const found: Seq[] = [];
    for (let at = seq + 1; node[seq] !== 0 && at <= count && time[at] === time[seq]; ++at) {
      const isOwn = node[at] === node[seq] || (node[at] === 0 && cause[at] !== 0);
      if (isOwn && cause[at] === cause[seq]) found.push(at);
    }
    return found;
  }

  // Returns where to go from here: to a direct effect, or else to the next event of the same step.
  // A checker's finding comes last, because it has no effects.
  next(seq: Seq): Seq | undefined {
    const step = this.sameStep(seq);
    return this.effectsOf(seq)[0] ?? step.find((at) => this.events.node[at] !== 0) ?? step[0];
  }

  // Returns the event and everything that follows from it, in order, with at most `limit` events.
  cone(seq: Seq, limit: number): Seq[] {
    const found = [seq, ...this.sameStep(seq).slice(0, limit - 1)];
    for (let i = 0; i < found.length && found.length < limit; ++i)
      for (const effect of this.effectsOf(found[i])) {
        if (found.length >= limit) break;
        found.push(effect);
      }
    return found.sort((a, b) => a - b);
  }
}
