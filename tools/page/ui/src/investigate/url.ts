// Stores the view options in the URL's hash, so that a link shows what you saw.
import { type Mode, modes } from './axis.js';
import { type Layer, layers, type Model, panels, type Tab, tabs, type View } from './model.js';

export function toHash(model: Model): string {
  const { view } = model;
  const words = new URLSearchParams();
  words.set('e', String(view.seq));
  if (view.axis !== 'squeezed') words.set('axis', view.axis);
  if (view.from > 0 || view.to < model.axis.total)
    words.set('window', `${rounded(view.from)}-${rounded(view.to)}`);
  if (view.tab !== 'timeline') words.set('tab', view.tab);
  if (view.node !== 0) words.set('node', String(view.node));
  if (view.panel !== 'logs') words.set('panel', view.panel);
  if (!view.showsCluster) words.set('cluster', 'off');
  if (view.isFocused && !model.spotlight.isEmpty) words.set('focus', 'on');
  if (view.hidden.length > 0) words.set('hide', view.hidden.join('.'));
  if (view.query) words.set('q', view.query);
  if (view.theme !== 'auto') words.set('theme', view.theme);
  return [String(words), notesToHash(view.notes)].filter(Boolean).join('&');
}

export function notesToHash(notes: View['notes']): string {
  return String(new URLSearchParams(notes.map(({ seq, text }) => ['note', `${seq}:${text}`])));
}

function rounded(value: number): number {
  return Math.round(value * 1000) / 1000;
}

// Parses a hash. Ignores invalid values.
export function fromHash(hash: string): Partial<View> {
  const words = new URLSearchParams(hash.replace(/^#/, ''));
  const view: Partial<View> = {};
  const one = <T extends string>(key: string, all: readonly T[]) =>
    all.find((word) => word === words.get(key));
  const number = (text: string | null) =>
    (text !== null && /^\d+(\.\d+)?$/.test(text) ? Number(text) : undefined);
  const seq = number(words.get('e'));
  if (seq !== undefined) view.seq = Math.floor(seq);
  const axis = one<Mode>('axis', modes);
  const [from, to] = (words.get('window') ?? '').split('-').map(number);
  if (from !== undefined && to !== undefined && to > from) [view.from, view.to] = [from, to];
  if (axis || view.to) view.axis = axis ?? 'squeezed'; // a window belongs to its axis
  const tab = one<Tab>('tab', tabs);
  if (tab) view.tab = tab;
  view.node = number(words.get('node')) ?? 0;
  // A link to an event shows all panels that it doesn't close, because stored links name none.
  const hasEvent = seq !== undefined;
  view.panel = one('panel', panels) ?? (hasEvent || words.has('q') ? 'logs' : 'none');
  const cluster = one('cluster', ['on', 'off']);
  view.showsCluster = cluster ? cluster === 'on' : hasEvent;
  view.isFocused = !hasEvent || words.get('focus') === 'on';
  view.hidden = (words.get('hide') ?? '').split('.')
    .filter((word): word is Layer => layers.includes(word as Layer));
  // In a link of 0.7 or earlier, a time without a unit is in microseconds.
  view.query = (words.get('q') ?? '').replace(/(?<=(^|\s)time[<>=!]+[1-9][\d.]*)(?=\s|$)/g, 'us');
  const theme = one('theme', ['light', 'dark'] as const);
  if (theme) view.theme = theme;
  view.notes = words.getAll('note').flatMap((text) => {
    const found = /^(\d+):([\s\S]+)$/.exec(text);
    return found ? [{ seq: Number(found[1]), text: found[2] }] : [];
  });
  return view;
}
