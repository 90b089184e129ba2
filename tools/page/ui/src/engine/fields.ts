// Finds the value of each state field of each server after any event, with a binary search.
import { beside, countUpTo, Rows } from './rows.js';
import type { Facts, Seq } from './trace.js';

// The changes of one field of one entity.
export interface History {
  seqs: ArrayLike<Seq>;
  values: ArrayLike<number>;
  initial: number;
}

export class Fields {
  private readonly rows: Rows;
  private readonly histories = new Map<number, History>(); // the ones used so far

  constructor(private readonly facts: Facts) {
    this.rows = Rows.byColumn(facts.slot, 65536, 0);
  }

  history(entity: number, field: number): History {
    const slot = 256 * entity + field;
    let known = this.histories.get(slot);
    if (!known) this.histories.set(slot, (known = this.historyOf(this.rows.row(slot))));
    return known;
  }

  private historyOf(row: Uint32Array): History {
    const { seq, before, after } = this.facts;
    const seqs = new Uint32Array(row.length);
    const values = new Float64Array(row.length);
    row.forEach((fact, i) => {
      seqs[i] = seq[fact];
      values[i] = after[fact];
    });
    return { seqs, values, initial: row.length === 0 ? 0 : before[row[0]] };
  }

  at(entity: number, field: number, seq: Seq): number {
    const row = this.rows.row(256 * entity + field);
    const fact = this.lastFact(row, seq);
    if (fact !== undefined) return this.facts.after[fact];
    return row.length === 0 ? 0 : this.facts.before[row[0]];
  }

  // Returns the event that wrote the value that the field has after `seq`, or 0 if none did.
  writer(entity: number, field: number, seq: Seq): Seq {
    const fact = this.lastFact(this.rows.row(256 * entity + field), seq);
    return fact === undefined ? 0 : this.facts.seq[fact];
  }

  // This needs no history, which would take long to build for the first view of a long trace.
  private lastFact(row: Uint32Array, seq: Seq): number | undefined {
    return beside(row, countUpTo(this.facts.seq, seq), -1);
  }
}
