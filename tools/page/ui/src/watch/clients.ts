// The clients at the bottom of the stage: what each is waiting for, and the form to send a command.
import { h } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import type { Run } from '../engine/run.js';
import { elided, printable, quotedWord } from '../engine/text.js';
import { formatDuration } from '../engine/time_format.js';
import { ClientForm } from './client_form.js';
import type { Moment } from '../stage/moment.js';
import type { Place } from '../stage/types.js';

const mostCards = 6;

export interface ClientActions {
  send(step: string): void;
  offers(verb: string): boolean;
  opened(client: number): void; // time stops
  closed(): void;
}

export class Clients {
  readonly element = h('div', { class: 'w-clients' });
  private cards = new Map<number, HTMLButtonElement>();
  private shown = new Map<number, string>();
  private form: ClientForm | undefined;

  constructor(private readonly actions: ClientActions) {}

  get isOpen(): boolean {
    return this.form !== undefined;
  }

  // Creates a card for each client. Those that don't fit have none.
  begin({ clients }: Run): void {
    if ([...this.cards.keys()].join() === clients.slice(0, mostCards).join()) return;
    this.close();
    this.cards = new Map(clients.slice(0, mostCards).map((client) => [client, h('button', {
      class: 'w-client', click: () => this.actions.opened(client),
    })]));
    this.shown.clear();
    this.element.replaceChildren(...this.cards.values());
  }

  // Returns where the messages of each client start, in the coordinates of the stage.
  anchors(box: DOMRect): Map<number, Place> {
    return new Map([...this.cards].map(([client, card]) => {
      const own = card.getBoundingClientRect();
      return [client, { x: own.left + own.width / 2 - box.left, y: own.top - box.top - 2 }];
    }));
  }

  show(moment: Moment, conflicting: number[]): void {
    for (const [client, card] of this.cards) {
      const { request, state, isGood } = stateOf(moment, client);
      const isBad = conflicting.includes(client);
      const key = `${request}|${state}|${isBad}`;
      if (this.shown.get(client) === key) continue;
      this.shown.set(client, key);
      card.classList.toggle('bad', isBad);
      card.classList.toggle('idle', request === 'idle');
      card.replaceChildren(
        h('span', { class: 'w-client-name' }, h('b', {}, nameOf(client)), h('i', {}, 'client')),
        h('span', { class: 'w-client-request' }, request),
        h('span', { class: `w-client-state${isGood ? ' good' : ''}` }, state));
    }
  }

  // Opens the form of a client in place of its card.
  open(client: number, run: Run): void {
    this.close();
    const card = this.cards.get(client);
    if (!card) return;
    this.form = new ClientForm(client, run.servers, { ...this.actions, close: () => this.close() });
    card.hidden = true;
    card.after(this.form.element);
    this.form.focus();
  }

  close(): void {
    if (!this.form) return;
    const { element } = this.form;
    const card = element.previousElementSibling as HTMLElement;
    element.remove();
    this.form = undefined;
    card.hidden = false;
    card.focus({ preventScroll: true });
    this.actions.closed();
  }
}

interface ClientState {
  request: string;
  state: string;
  isGood: boolean;
}

// Describes the client's last operation at the moment.
function stateOf({ run, time, seq }: Moment, client: number): ClientState {
  const operation = run.operations.between(client, seq, seq).at(-1);
  if (!operation || operation.invoke > seq)
    return { request: 'idle', state: 'click to write or read', isGood: false };
  const { events } = run.trace;
  const request = elided(printable(operation.words), 40);
  const begun = events.time[operation.invoke];
  if (operation.result === 0 || operation.result > seq)
    return { request, state: `waiting, ${inWords(time - begun)}`, isGood: false };
  const taken = inWords(events.time[operation.result] - begun);
  const isLost = operation.outcome === 'timeout' || operation.outcome === 'refused';
  const answer = isLost ? operation.outcome
    : operation.outcome === 'value' ? elided(quotedWord(operation.value), 24)
      : operation.outcome === 'none' ? 'no such key' : operation.outcome.replaceAll('_', ' ');
  return { request, state: `→ ${answer} after ${taken}`, isGood: !isLost };
}

// Returns "32 ms" or "1.25 s". There is no room for more digits.
function inWords(microseconds: number): string {
  return microseconds < 1e6 ? `${Math.round(microseconds / 1000)}\u202fms`
    : formatDuration(microseconds);
}
