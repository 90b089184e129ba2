// The inspector: its tabs and the panel of the selected tab.
import { byId, h } from '../drawing/dom.js';
import { eventPanel } from './event_panel.js';
import type { Model, Tab } from './model.js';
import { nodePanel } from './node_panel.js';
import { notesPanel } from './notes_panel.js';
import { revealInspector } from './reveal.js';
import { TimelinePanel } from './timeline_panel.js';
import { TourPanel } from './tour_panel.js';
import { WhyPanel } from './why_panel.js';

const titles: Record<Tab, string> = {
  timeline: 'Timeline', explain: 'Explain', event: 'Event', why: 'Why', node: 'Node',
  notes: 'Notes',
};

export class Inspector {
  readonly timeline: TimelinePanel;
  readonly tour: TourPanel;
  private readonly why: WhyPanel;
  private readonly body = byId('inspector-body');
  private readonly tabs = byId('tabs');
  private readonly panels: Record<Tab, () => Node[]>;
  private readonly resizes = new ResizeObserver(() =>
    requestAnimationFrame(() => this.keepInSight()));
  private here: HTMLElement | undefined; // the timeline item to keep visible
  private shownTab: Tab | undefined;
  private shown = ''; // identifies the content shown now

  constructor(private readonly model: Model) {
    this.timeline = new TimelinePanel(model);
    this.tour = new TourPanel(model);
    this.why = new WhyPanel(model, () => this.rerender());
    this.panels = {
      timeline: () => this.timeline.render(),
      explain: () => this.tour.render((i) => this.goToStep(i)),
      event: () => eventPanel(model), why: () => this.why.render(), node: () => nodePanel(model),
      notes: () => notesPanel(model),
    };
    for (const kind of ['wheel', 'pointerdown', 'keydown'])
      this.body.addEventListener(kind, () => this.follow(undefined), { passive: true });
    for (const tab of Object.keys(titles) as Tab[]) {
      if (tab === 'explain' && this.tour.steps.length === 0) continue;
      this.tabs.append(h('button', {
        role: 'tab', id: `tab-${tab}`, 'data-tab': tab, 'aria-controls': 'inspector-body',
        click: () => model.set({ tab }), keydown: (event) => this.arrow(event as KeyboardEvent),
      }, titles[tab]));
    }
  }

  private arrow(event: KeyboardEvent): void {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    event.stopPropagation();
    const all = [...this.tabs.querySelectorAll('button')];
    const at = all.indexOf(event.target as HTMLButtonElement);
    const next = all[(at + step + all.length) % all.length];
    next.focus();
    next.click();
  }

  goToStep(index: number): void {
    this.tour.goTo(index);
    this.render();
  }

  render(): void {
    const { tab, seq, node, notes } = this.model.view;
    const key = [tab, seq, node, this.tour.step, JSON.stringify(notes)].join();
    if (key === this.shown) return;
    const wasAt = tab === this.shownTab ? this.timeline.current : NaN;
    if (tab !== this.shownTab) {
      if (this.shownTab !== undefined) revealInspector();
      this.choose(tab);
    }
    this.shown = key;
    this.show(this.panels[tab]());
    // Finding an element's position causes a layout, so skip it if the timeline didn't move.
    if (tab !== 'timeline' || this.timeline.current !== wasAt) this.scroll(tab);
  }

  private scroll(tab: Tab): void {
    const here = tab === 'timeline' || tab === 'explain'
      ? this.body.querySelector<HTMLElement>('.here') : null;
    if (here) this.center(here);
    else this.body.scrollTop = 0;
    this.follow(here && tab === 'timeline' ? here : undefined);
  }

  // Items outside the visible area have estimated heights, so the list shifts when they are laid
  // out. Keeps the current item visible until the user scrolls.
  private follow(here: HTMLElement | undefined): void {
    this.resizes.disconnect();
    this.here = here;
    if (here) this.resizes.observe(here.closest('ol')!);
  }
  private keepInSight(): void {
    if (!this.here) return;
    const [box, body] = [this.here, this.body].map((part) => part.getBoundingClientRect());
    if (box.top < body.top || box.bottom > body.bottom) this.center(this.here);
  }
  private center(here: HTMLElement): void {
    const away = here.getBoundingClientRect().top - this.body.getBoundingClientRect().top;
    // A step of the tour can be high, and its end should be visible, too.
    const above = Math.min(this.body.clientHeight / 2,
      Math.max(60, this.body.clientHeight - here.offsetHeight));
    this.body.scrollTop += away - above;
  }

  private choose(tab: Tab): void {
    this.shownTab = tab;
    for (const button of this.tabs.querySelectorAll('button')) {
      const isChosen = button.dataset.tab === tab;
      button.setAttribute('aria-selected', String(isChosen));
      button.tabIndex = isChosen ? 0 : -1;
    }
    this.body.setAttribute('aria-labelledby', `tab-${tab}`);
  }

  // Renders the same panel again at the same scroll position, because it has more content.
  private rerender(): void {
    const { scrollTop } = this.body;
    this.shown = '';
    this.render();
    this.body.scrollTop = scrollTop;
  }

  private show(made: Node[]): void {
    const shown = this.body.childNodes;
    if (shown.length === made.length && made.every((part, i) => part === shown[i])) return;
    const { activeElement } = document;
    const hadFocus = activeElement !== this.body && this.body.contains(activeElement);
    this.body.replaceChildren(...made);
    if (hadFocus) this.body.focus();
  }
}
