// Finds the messages in flight at any event, and how each message ended.
import type { Details } from './details.js';
import type { Kinds } from './kinds.js';
import type { Names } from './names.js';
import type { Events, Seq } from './trace.js';

const interval = 4096; // a list of the messages in flight is stored once per this many events

const refusals = new Set(['refused', 'rejected', 'busy', 'expired']);

export class Messages {
  // By the event that sent the message: its first delivery or its loss, or 0 if neither happened.
  readonly end = new Uint32Array(this.events.count + 1);
  readonly send = this.names.kind('send');
  readonly deliver = this.names.kind('deliver');
  readonly drop = this.names.kind('drop');
  private readonly inFlightLists: Seq[][] = [[]];
  private readonly append = this.names.label('message', 'append_entries');
  private readonly emptyAppend: number;
  private usualTransitTime: number | undefined;

  constructor(
    private readonly events: Events, private readonly names: Names, private readonly kinds: Kinds,
    private readonly details: Details, private readonly hidesLog: boolean) {
    for (const kind of ['deliver', 'drop'])
      kinds.of(kind).forEach((seq) => {
        const known = this.end[events.msg[seq]];
        if (known === 0 || known > seq) this.end[events.msg[seq]] = seq;
      });
    const sends = kinds.of('send');
    this.indexInFlight(sends);
    let smallest = Infinity;
    let largest = 0;
    sends.forEach((send) => {
      if (events.label[send] !== this.append) return;
      smallest = Math.min(smallest, events.b[send]);
      largest = Math.max(largest, events.b[send]);
    });
    // Without details, only the size shows that a message has no entries.
    this.emptyAppend = smallest === largest ? -1 : smallest;
  }

  // Stores a list of the messages in flight once per interval.
  private indexInFlight(sends: Uint32Array): void {
    let open: Seq[] = [];
    let last = 0;
    sends.forEach((send) => {
      while (send > last + interval) {
        last += interval;
        open = open.filter((sent) => this.isOpen(sent, last));
        this.inFlightLists.push(open.slice());
      }
      open.push(send);
    });
  }

  private isOpen(send: Seq, seq: Seq): boolean {
    return this.end[send] === 0 || this.end[send] > seq;
  }

  // Returns the send events, in order, of all messages that were in flight after `seq`.
  inFlight(seq: Seq): Seq[] {
    const copy = Math.min(Math.floor(seq / interval), this.inFlightLists.length - 1);
    const found = this.inFlightLists[copy].filter((send) => this.isOpen(send, seq));
    for (let at = copy * interval + 1; at <= seq; ++at)
      if (this.events.kind[at] === this.send && this.isOpen(at, seq)) found.push(at);
    return found;
  }

  isLost(send: Seq): boolean {
    return this.end[send] !== 0 && this.events.kind[this.end[send]] === this.drop;
  }

  // Returns the microseconds between the sending of a message and this delivery or loss.
  transitTime(end: Seq): number {
    return this.events.time[end] - this.events.time[this.events.msg[end]];
  }

  // Returns true if this time in flight is several times as long as the median of a sample.
  isLate(transitTime: number): boolean {
    const deliveries = this.kinds.of('deliver');
    this.usualTransitTime ??= Float64Array.from({ length: 101 }, (_, i) =>
      this.transitTime(deliveries[Math.floor((i * deliveries.length) / 101)])).sort()[50];
    return transitTime / 4 > this.usualTransitTime;
  }

  // Returns what a reply says, such as "granted", or undefined if the trace doesn't know.
  outcome(send: Seq): string | undefined {
    return this.details.word(send, 'outcome');
  }

  shape(send: Seq): Shape {
    const word = this.names.labelWord(this.send, this.events.label[send]);
    const isReply = word.endsWith('reply');
    const isRefusal = isReply && refusals.has(this.outcome(send) ?? '');
    return { sort: this.sortOf(send, word), isReply, isRefusal };
  }

  private sortOf(send: Seq, word: string): Sort {
    const { a, b, cause, kind, label, msg } = this.events;
    if (word.includes('snapshot')) return 'snapshot';
    if (word === 'request' || word === 'reply') return 'client';
    if (this.hidesLog) return 'heartbeat'; // a segment gets the quietest shape
    if (word.startsWith('read_index')) return 'client'; // on a client's behalf
    if (word === 'append_entries') {
      const previous = this.details.number(send, 'prev_index');
      const isEmpty = previous === undefined ? b[send] === this.emptyAppend : previous === a[send];
      return isEmpty ? 'heartbeat' : 'entries';
    }
    if (word !== 'append_entries_reply') return 'vote';
    // A reply has the sort of its request.
    const asked = msg[cause[send]];
    const isKnown = asked !== 0 && kind[asked] === this.send && label[asked] === this.append;
    return isKnown ? this.sortOf(asked, 'append_entries') : 'entries';
  }
}

export type Sort = 'vote' | 'entries' | 'heartbeat' | 'snapshot' | 'client';

// How a message is drawn.
export interface Shape {
  sort: Sort;
  isReply?: boolean;
  isRefusal?: boolean;
}
