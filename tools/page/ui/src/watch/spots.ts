// Buttons over the servers and links on the canvas, so that keyboards and screen readers reach
// them.
import { h } from '../drawing/dom.js';
import { nameOf } from '../engine/names.js';
import { reachOf } from '../stage/layout.js';
import type { Moment } from '../stage/moment.js';
import { middleOfLink } from '../stage/paths.js';
import type { StageLayout } from '../stage/types.js';

export interface SpotActions {
  chooseServer(node: number): void;
  chooseLink(link: [number, number]): void;
}

export class Spots {
  readonly element =
    h('div', { class: 'w-spots', role: 'group', 'aria-label': 'Servers and links' });
  private servers = new Map<number, HTMLButtonElement>();
  private described = -1; // the event that the labels describe

  constructor(private readonly actions: SpotActions) {}

  place(layout: StageLayout): void {
    const size = Math.min(layout.pitch, Math.max(44, 2.2 * reachOf(layout.radius)));
    this.servers = new Map([...layout.servers].map(([node, { x, y }]) => {
      const button = h('button', {
        class: 'w-spot', 'aria-haspopup': 'menu', 'data-node': node,
        click: () => this.actions.chooseServer(node),
      });
      position(button, x, y, size);
      return [node, button];
    }));
    const nodes = [...layout.servers.keys()];
    const links = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b): [number, number] => [a, b]));
    const linkButtons = links.map(([a, b]) => {
      const { x, y } = middleOfLink(layout, [a, b]);
      const button = h('button', {
        class: 'w-spot w-link-spot', 'aria-haspopup': 'menu',
        'aria-label': `Link between ${nameOf(a)} and ${nameOf(b)}`,
        click: () => this.actions.chooseLink([a, b]),
      });
      position(button, x, y, 28);
      return button;
    });
    const buttons = [...this.servers.values(), ...linkButtons];
    const focused = [...this.element.children].indexOf(document.activeElement!);
    this.element.replaceChildren(...buttons);
    buttons[focused]?.focus({ preventScroll: true });
    this.described = -1;
  }

  // Updates the names of the servers' buttons.
  describe({ run, seq }: Moment): void {
    if (seq === this.described) return;
    this.described = seq;
    for (const [node, button] of this.servers) {
      const words = describeServer(run, node, seq);
      if (button.getAttribute('aria-label') !== words) button.setAttribute('aria-label', words);
    }
  }

  focus(node: number): void {
    this.servers.get(node)?.focus({ preventScroll: true });
  }
}

// The page's policy forbids style attributes, but not the properties of an element's style.
function position({ style }: HTMLElement, x: number, y: number, size: number): void {
  style.left = `${x - size / 2}px`;
  style.top = `${y - size / 2}px`;
  style.width = style.height = `${size}px`;
}

// Returns "n2, follows n1, term 1, 5 entries, all on disk".
export function describeServer(run: Moment['run'], node: number, seq: number): string {
  const s = run.server(node, seq);
  const parts = [nameOf(node), roleWords(run, node, seq), `term ${s.term}`];
  if (!run.hidesLog) parts.push(s.last === 1 ? '1 entry' : `${s.last} entries`);
  if (s.last > 0)
    parts.push(s.durable >= s.last ? 'all on disk' : `${s.last - s.durable} not yet on disk`);
  parts.push(run.version(node, seq), run.configurations.membership(node, seq));
  if (run.leadership.lease(node, seq)) parts.push('has a lease');
  return parts.filter(Boolean).join(', ');
}

// Returns "leader", "follows n1", "asks for votes", or "crashed".
export function roleWords(run: Moment['run'], node: number, seq: number): string {
  const s = run.server(node, seq);
  if (!s.isUp) return 'crashed';
  if (s.isPaused) return 'paused';
  if (s.role === 'leader') return 'leader';
  if (s.role.endsWith('candidate')) return 'asks for votes';
  return s.leader === 0 ? 'follows nobody' : `follows ${nameOf(s.leader)}`;
}
