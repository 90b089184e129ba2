// Creates elements. Inserts text only as text, because keys and values are untrusted.

export type Child = Node | string | null | undefined | false;
type Attributes = Record<string, string | number | boolean | EventListener | undefined>;

export function h<K extends keyof HTMLElementTagNameMap>(
  tag: K, attributes: Attributes = {}, ...children: Child[]): HTMLElementTagNameMap[K] {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name, value);
    else if (value === true) element.setAttribute(name, '');
    else if (value !== undefined && value !== false) element.setAttribute(name, String(value));
  }
  for (const child of children) if (child || child === '') element.append(child);
  return element;
}

// The next two leave an element alone if it is up to date, because a change causes a layout.
// REQUIRES: the element contains only text.
export function setText(element: Element, text: string): void {
  if (element.textContent === text) return;
  // Changing a text node is cheaper than replacing it.
  ((text && element.firstChild) || element).textContent = text;
}

export function setClasses(element: Element, names: (string | false | undefined)[]): void {
  const all = names.filter(Boolean).join(' ');
  if (element.className !== all) element.className = all;
}

// Returns "1 event" or "2 events".
export function formatCount(number: number, what: string): string {
  return `${number} ${what}${number === 1 ? '' : 's'}`;
}

export function byId(id: string): HTMLElement {
  const found = document.getElementById(id);
  if (!found) throw new Error(`the page has no element “${id}”`);
  return found;
}

export function saveFile(name: string, contents: string | Blob, type = 'text/plain'): void {
  const url = URL.createObjectURL(new Blob([contents], { type }));
  h('a', { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

// A canvas at the screen's resolution. Drawing uses CSS pixels.
export class Surface {
  width = 0;
  height = 0;
  private fitted = 0; // the pixel ratio that it was fitted to; 0: its size may have changed since
  private readonly ratio = () => window.devicePixelRatio || 1;

  // Calls `resized` when fit() can see the new size. An observer of the caller might run too early.
  constructor(readonly canvas: HTMLCanvasElement, resized = (): void => {}) {
    new ResizeObserver(([{ contentRect: { width, height } }]) => {
      if (Math.round(width) !== this.width || Math.round(height) !== this.height) this.fitted = 0;
      resized();
    }).observe(canvas);
  }

  // Fits the canvas to its element, if necessary. Reading the element's size causes a layout.
  fit(): void {
    if (this.fitted === this.ratio()) return;
    this.fitted = this.ratio();
    const box = this.canvas.getBoundingClientRect();
    this.width = Math.round(box.width);
    this.height = Math.round(box.height);
    const [width, height] = [this.width, this.height].map((side) => Math.round(side * this.fitted));
    if (this.canvas.width !== width) this.canvas.width = width;
    if (this.canvas.height !== height) this.canvas.height = height;
  }

  begin(): CanvasRenderingContext2D {
    const context = this.canvas.getContext('2d')!;
    context.setTransform(this.ratio(), 0, 0, this.ratio(), 0, 0);
    context.clearRect(0, 0, this.width, this.height);
    return context;
  }
}

export function showTitle(name: string): void {
  byId('title').textContent = name;
  document.title = `${name} · Whitewater`;
}
