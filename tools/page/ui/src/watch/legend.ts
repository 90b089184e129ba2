// Explains the symbols: the common ones beside each view, and all of them in the help.
import { h } from '../drawing/dom.js';
import { CanvasPen } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import type { Run } from '../engine/run.js';
import { diagramSymbols, type Drawing, type Sample, sampleSize, symbols } from './symbols.js';

const item = (symbol: string, name = symbol) =>
  h('li', {}, h('span', { class: `w-symbol ${symbol}`, 'aria-hidden': 'true' }), name);
const items = (...symbols: string[]) => symbols.map((symbol) => item(symbol));

function messageItems({ hidesLog }: Run): HTMLElement[] {
  return hidesLog ? [item('heartbeat', 'segment'), ...items('client', 'reply', 'refusal')]
    : items('entry', 'heartbeat', 'vote', 'client', 'reply', 'refusal');
}

export function legendItems(run: Run): HTMLElement[] {
  return [...messageItems(run), ...run.hidesLog ? [] : items('timeout')];
}

export function diagramLegend(run: Run, spotlight: { isEmpty: boolean }): HTMLElement[] {
  return [
    ...spotlight.isEmpty ? [] : items('decisive', 'explanation'),
    item('fault'), item('compressed', 'time compressed'), ...items('stretched', 'leader'),
    ...messageItems(run), ...items('lost', 'commit'), item('disk', 'sync'), item('truncation'),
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
