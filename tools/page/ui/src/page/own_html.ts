// Writes this page again as a file that opens with another run.
import { h } from '../drawing/dom.js';

// Elements that hold data. They are the last ones of the page.
const dataElements = ['module', 'story', 'trace'];

let shell = ''; // the page without its data

// Call it before the page changes its elements.
export function rememberPage(): void {
  const copy = document.documentElement.cloneNode(true) as HTMLElement;
  for (const id of dataElements) copy.querySelector(`#${id}`)?.remove();
  copy.querySelector('meta[name=start]')?.remove();
  shell = copy.outerHTML.replace(/<\/body>\s*<\/html>\s*$/, '');
}

// Returns the page with `hash` in place of a recorded run. It ignores the hash of its own URL.
export function pageWith(hash: string): string {
  const meta = h('meta', { name: 'start', content: hash });
  const held = (id: string) => document.getElementById(id)?.textContent ?? '';
  const data = (id: string, text: string) =>
    `<script type="text/plain" id="${id}">${text}</script>\n`;
  const page = shell.replace('<meta name="viewport"', (next) => `${meta.outerHTML}\n${next}`);
  return `<!doctype html>\n${page}${data('module', held('module'))}${data('story', '{}')}` +
    `${data('trace', '')}</body></html>\n`;
}

// Returns the hash that a page made by pageWith() opens with, or ''.
export function builtInHash(): string {
  return document.querySelector<HTMLMetaElement>('meta[name=start]')?.content ?? '';
}
