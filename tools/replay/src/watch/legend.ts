// Explains the symbols of the stage.
import { h } from '../drawing/dom.js';

const symbols = ['entry', 'heartbeat', 'vote', 'client', 'reply', 'refusal', 'timeout'];

export function legend(): HTMLElement {
  return h('ul', { class: 'w-symbols', 'aria-label': 'Symbols' }, ...symbols.map((symbol) =>
    h('li', {}, h('span', { class: `w-symbol ${symbol}`, 'aria-hidden': 'true' }), symbol)));
}
