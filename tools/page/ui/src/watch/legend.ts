// Explains the symbols: the common ones beside each view, and all of them in the help.
import { h } from '../drawing/dom.js';
import { CanvasPen } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import type { Run } from '../engine/run.js';
import { diagramSymbols, type Drawing, type Sample, sampleSize, symbols } from './symbols.js';

const names: Record<string, string> = {
  entries: 'entry', heartbeats: 'heartbeat', votes: 'vote', clients: 'client', disk: 'sync',
  compressed: 'time compressed',
};

function item({ hidesLog }: Run, symbol: string): HTMLElement {
  const name = hidesLog && symbol === 'heartbeats' ? 'segment' : names[symbol] ?? symbol;
  return h('li', {}, h('span', { class: `w-symbol ${symbol}`, 'aria-hidden': 'true' }), name);
}

const messageSymbols = ['entries', 'heartbeats', 'votes', 'clients', 'reply', 'refusal'];

export function legendItems(run: Run): HTMLElement[] {
  const absent = run.hidesLog ? ['entries', 'votes', 'timeout'] : [];
  return [...messageSymbols, 'timeout'].filter((symbol) => !absent.includes(symbol))
    .map((symbol) => item(run, symbol));
}

// Explains the symbols that the diagram has drawn, and the order of its rows if that needs it.
export function diagramLegend(run: Run, drawn: Set<string>, rows: number[]): HTMLElement[] {
  const all = ['decisive', 'explanation', 'fault', 'compressed', 'stretched', 'leader',
    ...messageSymbols, 'lost', 'commit', 'disk', 'truncation'];
  const isByNumber = rows.join() === run.servers.join();
  return [
    ...isByNumber ? [] : [h('li', {}, h('b', {}, 'Servers are grouped by partition.'))],
    ...all.filter((symbol) => drawn.has(symbol)).map((symbol) => item(run, symbol)),
  ];
}

// Returns a heading and a list for each group of symbols that a view has.
export function fullLegend(view: 'watch' | 'investigate', theme: Theme): HTMLElement[] {
  const groups = view === 'watch' ? symbols : { 'The diagram': diagramSymbols, ...symbols };
  return Object.entries(groups).map(([title, samples]) => {
    const rows = Object.entries(samples).map(([meaning, sample]) =>
      h('li', {}, sampleElement(sample, theme), meaning));
    return h('div', {}, h('h3', {}, title), h('ul', {}, ...rows));
  });
}

function sampleElement(sample: Sample, theme: Theme): HTMLElement {
  const picture = typeof sample === 'function' ? canvasWith(sample, theme)
    : h('span', { class: sample.classes }, sample.text);
  return h('span', { class: 'w-sample', 'aria-hidden': 'true' }, picture);
}

function canvasWith(drawing: Drawing, theme: Theme): HTMLCanvasElement {
  const scale = Math.ceil(devicePixelRatio);
  const canvas = h('canvas', { width: scale * sampleSize, height: scale * sampleSize });
  const context = canvas.getContext('2d')!;
  context.scale(scale, scale);
  drawing(new CanvasPen(context), theme);
  return canvas;
}
