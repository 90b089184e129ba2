// The part of a Run that its lookup tables read. They can't import Run, because it imports them.
import type { Clusters } from './clusters.js';
import type { Details } from './details.js';
import type { Kinds } from './kinds.js';
import type { Seq, Trace } from './trace.js';

export interface Source {
  trace: Trace;
  kinds: Kinds;
  clusters: Clusters;
  details: Details;
  servers: number[];
  kindName(seq: Seq): string;
  label(seq: Seq): string;
  isStep(seq: Seq, kind: string): boolean;
  printableText(seq: Seq): string;
  isUp(node: number, seq: Seq): boolean;
  role(node: number, seq: Seq): string;
  value(node: number, field: string, seq: Seq): number;
}
