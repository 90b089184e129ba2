// Finds what another Raft said in its own words: the lines of its log, and the texts of messages.
import { isServer } from './names.js';
import type { Run } from './run.js';
import { printable } from './text.js';
import type { Seq } from './trace.js';

// The text of these events is Whitewater's.
const withText = /^(fault_o|configured|members|requested|step|violation)/;

// Returns the lines that a server attached to an event.
export function serverLines(run: Run, seq: Seq): string[] {
  const { events, header, texts } = run.trace;
  if (!header.raft || !texts.has(seq) || !isServer(events.node[seq])) return [];
  if (withText.test(run.kindName(seq))) return [];
  return run.text(seq).split('\n').filter(Boolean).map(printable);
}
