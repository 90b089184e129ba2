// The store of each server: the keys and values that result from the entries that it has applied.
import { h, setClasses } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import { elided, quotedWord } from '../engine/text.js';
import type { Moment } from '../stage/moment.js';

const mostNamed = 20; // the most keys that a tooltip lists

export class StoresPanel {
  readonly element = h('div', { class: 'w-stores', role: 'group', 'aria-label': 'Stores' });
  private shown: (Moment & { lines: number }) | undefined;

  // Shows the `lines` keys that were written last, in alphabetical order.
  show(moment: Moment, lines: number): void {
    const { run, seq } = moment;
    const { element, shown } = this;
    const isAlike = shown?.run === run && shown.lines === lines;
    this.shown = { ...moment, lines };
    if (element.children.length !== run.servers.length)
      element.replaceChildren(...run.servers.map(() => h('div', { role: 'img' })));
    run.servers.forEach((node, i) => {
      // A store takes up to a thousand steps to compute, and most events leave it as it is.
      const version = (event: number) =>
        run.isUp(node, event) && run.writer(node, 'applied', event);
      if (isAlike && version(seq) === version(shown.seq)) return;
      const store = run.isUp(node, seq) ? run.stores.at(node, seq) : undefined;
      showStore(element.children[i] as HTMLElement, nameOf(node), store, lines);
    });
  }
}

// A server that is down has no store, because it builds that in memory.
function showStore(
  box: HTMLElement, name: string, store: Map<string, string> | undefined, lines: number): void {
  const keys = [...store?.keys() ?? []];
  const lastPairs = (most: number) => keys.slice(-most).sort()
    .map((key) => [key, store!.get(key)!].map((text) => elided(quotedWord(text), 40)));
  const [pairs, shown] = [lastPairs(mostNamed), lastPairs(lines)];
  const nothing = store ? 'empty' : 'down';
  const words = `store of ${name}: ${pairs.map((pair) => pair.join(' = ')).join(', ') || nothing}` +
    (keys.length > mostNamed ? ', …' : '');
  const count = shown.length;
  box.dataset.more = keys.length > count ? `+${keys.length - count}` : '';
  if (box.title === words && box.textContent === (shown.flat().join('') || nothing)) return;
  box.title = words;
  setClasses(box, ['w-store', count === 0 && `w-store-${nothing}`, count === 1 && 'w-single']);
  box.replaceChildren(count === 0 ? nothing : '', ...shown.map(([key, value]) =>
    h('p', {}, h('span', {}, key), h('b', {}, value))));
}
