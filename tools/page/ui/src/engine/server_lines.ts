// Finds what another Raft said in its own words: the lines of its log, and the texts of messages.
import type { Run } from './run.js';
import type { Seq } from './trace.js';

// Returns the lines that a server attached to an event.
export function serverLines({ trace }: Run, seq: Seq): string[] {
  return trace.texts.has(seq) ? trace.words(seq).slice(1) : [];
}
