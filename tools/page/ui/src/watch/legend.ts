// Explains the symbols of the stage.
import { h } from '../drawing/dom.js';
import type { Run } from '../engine/run.js';

const item = (symbol: string, name = symbol) =>
  h('li', {}, h('span', { class: `w-symbol ${symbol}`, 'aria-hidden': 'true' }), name);
const items = (...symbols: string[]) => symbols.map((symbol) => item(symbol));

export function legendItems({ hidesLog }: Run): HTMLElement[] {
  return hidesLog ? [item('heartbeat', 'segment'), ...items('client', 'reply', 'refusal')]
    : items('entry', 'heartbeat', 'vote', 'client', 'reply', 'refusal', 'timeout');
}
