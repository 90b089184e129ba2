// The inspector: its tabs and the panel of the selected tab.
import { byId, h } from '../drawing/dom.js';
import { eventPanel } from './event_panel.js';
import { type Model, type Tab, tabs } from './model.js';
import { nodePanel } from './node_panel.js';
import { NotesPanel } from './notes_panel.js';
import { TimelinePanel } from './timeline_panel.js';
import { TourPanel } from './tour_panel.js';
import { WhyPanel } from './why_panel.js';

export class Inspector {
  readonly timeline = new TimelinePanel(this.model);
  readonly tour = new TourPanel(this.model);
  readonly why = new WhyPanel(this.model);
  private readonly notes = new NotesPanel(this.model);
  private readonly body = byId('inspector-body');
  private readonly panels: Record<Tab, (model: Model) => Node[]> = {
    timeline: () => this.timeline.nodes, explain: () => this.tour.nodes,
    event: eventPanel, why: () => this.why.nodes(), node: nodePanel, notes: () => this.notes.nodes,
  };
  private readonly buttons = tabs.filter((tab) => tab !== 'explain' || this.tour.steps.length > 0)
    .map((tab, i) => h('button', {
      role: 'tab', id: `tab-${tab}`, 'aria-controls': 'inspector-body',
      click: () => this.model.set({ tab }),
      keydown: (event) => this.arrow(event as KeyboardEvent, i),
    }, tab[0].toUpperCase() + tab.slice(1)));
  private shown = ''; // identifies the content shown now

  constructor(private readonly model: Model) {
    byId('tabs').append(...this.buttons);
  }

  private arrow(event: KeyboardEvent, from: number): void {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const next = this.buttons.at((from + step) % this.buttons.length)!;
    next.focus();
    next.click();
  }

  render(): void {
    const { tab, seq, node } = this.model.view;
    // The three lists keep their elements. The other panels are built again for each event.
    const lists: Partial<Record<Tab, { show(): void }>> =
      { timeline: this.timeline, explain: this.tour, notes: this.notes };
    const list = lists[tab];
    const key = list ? tab : JSON.stringify([tab, seq, node]);
    if (key !== this.shown) this.fill(tab);
    this.shown = key;
    list?.show();
  }

  private fill(tab: Tab): void {
    for (const button of this.buttons) {
      const isChosen = button.id === `tab-${tab}`;
      button.ariaSelected = String(isChosen);
      button.tabIndex = isChosen ? 0 : -1;
    }
    const hadFocus = this.body.contains(document.activeElement);
    this.body.setAttribute('aria-labelledby', `tab-${tab}`);
    this.body.className = tab;
    this.body.replaceChildren(...this.panels[tab](this.model));
    this.body.scrollTop = 0;
    if (hadFocus) this.body.focus();
  }
}
