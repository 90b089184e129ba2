// Checks the log indices in a trace, because a loop up to a forged one would block the page.
import { Damage } from './damage.js';
import { Names } from './names.js';
import type { Trace } from './trace.js';

const indexFields = ['last', 'durable', 'committed', 'applied'];

// Throws Damage if an index exceeds the number of events. Each entry is appended by an event of its
// own, so that is impossible. kv/cluster/observers/offline.cpp checks the same.
export function checkIndices({ events, facts, header }: Trace): void {
  const names = new Names(header);
  const [first, end] = [names.kind('recovered'), names.kind('invoke')]; // what servers report
  const most = events.count;
  for (let seq = 1; seq <= most; ++seq)
    if (events.a[seq] > most && events.kind[seq] >= first && events.kind[seq] < end)
      reject(seq, events.a[seq], most);
  const isIndex = names.fields.map((name) => indexFields.includes(name));
  for (let i = 0; i < facts.count; ++i)
    if (facts.after[i] > most && isIndex[facts.slot[i] & 255])
      reject(facts.seq[i], facts.after[i], most);
}

function reject(seq: number, index: number, events: number): never {
  throw new Damage(
    `the trace contradicts itself: event ${seq} is about entry ${index}, among ${events} events`);
}
