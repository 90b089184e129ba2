// The form in which a user writes a client's next command.
import { h } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import { operationStep } from '../live/gesture.js';

type Verb = 'put' | 'get' | 'cas' | 'delete';

export const verbs: { verb: Verb; name: string; fields: [keyof Values, string][] }[] = [
  { verb: 'put', name: 'Put', fields: [['key', 'key'], ['value', 'value']] },
  { verb: 'get', name: 'Get', fields: [['key', 'key']] },
  { verb: 'cas', name: 'Cas',
    fields: [['key', 'key'], ['expected', 'expected'], ['value', 'new value']] },
  { verb: 'delete', name: 'Delete', fields: [['key', 'key']] },
];

interface Values {
  key: string;
  value: string;
  expected: string;
}

interface FormActions {
  offers(verb: string): boolean; // true for at least one
  send(step: string): void;
  close(): void;
}

export class ClientForm {
  readonly element: HTMLFormElement;
  // The next form starts with the last command.
  private static verb: Verb = 'put';
  private static readonly values: Values = { key: 'city', value: 'Mumbai', expected: '' };
  private readonly preview = h('code');
  private readonly fields = h('div', { class: 'w-fields' });
  private readonly via: HTMLSelectElement;

  constructor(
    private readonly client: number, servers: number[], { close, offers, send }: FormActions) {
    const offered = verbs.filter(({ verb }) => offers(verb));
    this.via = h('select', { 'aria-label': 'Server' }, h('option', { value: '0' }, 'to the leader'),
      ...servers.map((node) => h('option', { value: node }, `to ${nameOf(node)}`)));
    this.element = h('form', {
      class: 'w-client-form', 'aria-label': `What should ${nameOf(client)} send?`,
      input: () => this.update(),
      submit: (event) => {
        event.preventDefault();
        const step = this.step();
        close();
        send(step);
      },
      keydown: (event) => {
        if ((event as KeyboardEvent).key === 'Escape') close();
        event.stopPropagation();
      },
    },
    h('p', { class: 'w-client-name' }, h('b', {}, nameOf(client)), h('i', {}, 'client')),
    h('div', { class: 'switch', role: 'group', 'aria-label': 'Command' }, ...offered.map(
      ({ verb, name }) => h('button', {
        type: 'button', 'data-verb': verb, click: () => this.choose(verb),
      }, name))),
    this.fields, h('div', { class: 'w-send' }, this.via, h('button', { class: 'strong' }, 'Send')),
    h('p', { class: 'w-menu-step' }, 'Adds this step', this.preview));
    this.choose(offers(ClientForm.verb) ? ClientForm.verb : offered[0].verb);
  }

  focus(): void {
    [...this.fields.querySelectorAll('input')].at(-1)?.select();
  }

  private choose(wanted: Verb): void {
    ClientForm.verb = wanted;
    const { fields } = verbs.find(({ verb }) => verb === wanted)!;
    this.fields.replaceChildren(...fields.map(([name, label]) => h('label', {},
      h('span', {}, label),
      h('input', {
        name, value: ClientForm.values[name], autocomplete: 'off', spellcheck: 'false',
      }))));
    for (const button of this.element.querySelectorAll<HTMLElement>('[data-verb]'))
      button.setAttribute('aria-pressed', String(button.dataset.verb === wanted));
    this.update();
  }

  private update(): void {
    for (const { name, value } of this.fields.querySelectorAll('input'))
      ClientForm.values[name as keyof Values] = value;
    this.preview.textContent = this.step();
  }

  private step(): string {
    const via = Number(this.via.value);
    return operationStep(this.client, { verb: ClientForm.verb, ...ClientForm.values, via });
  }
}
