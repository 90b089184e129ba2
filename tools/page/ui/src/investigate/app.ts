// Investigate: connects the model of a run to the panels and the commands.
import { byId, h, setText } from '../drawing/dom.js';
import type { Theme } from '../drawing/theme.js';
import { shortened } from '../engine/text.js';
import { formatTime } from '../engine/time_format.js';
import { eventText } from '../engine/words.js';
import { showToast } from '../page/toast.js';
import { type Action, actionsOf, keyLabel } from './actions.js';
import { type Mode, modeNames } from './axis.js';
import { ClusterView } from './cluster.js';
import { Inspector } from './inspector.js';
import { leastHeight } from './lanes.js';
import { LogsView } from './logs_view.js';
import { type Layer, layers, type Model, type Panel } from './model.js';
import type { Host, Page } from './page.js';
import { Palette } from './palette.js';
import { Player } from './player.js';
import { SpaceTimeView } from './spacetime_view.js';
import { eventLabels } from './spotlight_labels.js';
import { TableView } from './table.js';
import { showVerdict } from './verdict_bar.js';

const farJump = 500; // events
const longestLag = 200; // ms

export class App implements Page {
  private readonly element = byId('page');
  private readonly pristine = this.element.cloneNode(true);
  readonly player = new Player(this.model, (key) => this.press(key));
  private readonly cluster = new ClusterView(this.model);
  private readonly spacetime = new SpaceTimeView(this.model);
  private readonly inspector = new Inspector(this.model);
  private readonly logs = new LogsView(this.model, () => this.inspector.tour.entries());
  private readonly table = new TableView(this.model);
  private readonly searchBox = byId('search') as HTMLInputElement;
  private readonly axisBox = byId('axis') as HTMLSelectElement;
  private readonly actions: Action[] = [
    ...actionsOf(this, this.player, this.inspector.tour),
    { name: 'All commands', key: 'Ctrl+k', run: () => this.palette.open() },
  ];
  private readonly palette = new Palette(this.actions, (action) => this.execute(action));
  private listed = { seq: 0, at: -Infinity }; // the event that the lists show, and since when

  constructor(readonly model: Model, readonly host: Host) {
    showVerdict(model);
    this.buildControls();
    model.onChange((changed) => this.render(changed));
    this.renderAll();
    // The observer also reports the initial sizes, which are already drawn.
    let isFirst = true;
    const observer = new ResizeObserver(() => {
      if (!isFirst) this.renderAll();
      isFirst = false;
    });
    for (const id of ['cluster', 'picture', 'lower']) observer.observe(byId(id));
  }

  // Stops, and leaves fresh elements for the view of another run.
  close(): void {
    this.player.pause();
    this.inspector.why.close();
    this.element.hidden = true;
    this.element.replaceWith(this.pristine);
  }

  get theme(): Theme {
    return this.host.theme;
  }

  // Returns the keys and their effects, for the help.
  get keys(): string[][] {
    return this.actions.flatMap(({ key, name }) => (key ? [[keyLabel(key), name]] : []));
  }

  // Handles a key. Returns false if it means nothing here.
  key({ ctrlKey, key, metaKey }: KeyboardEvent): boolean {
    return this.press(ctrlKey || metaKey ? `Ctrl+${key}` : key);
  }

  // Runs the command of a key. Returns false if there is none.
  press(key: string): boolean {
    const action = this.actions.find((one) => one.key === key);
    if (action) this.execute(action);
    else if (/^\d$/.test(key)) showToast(`There is no n${key} in this run.`);
    return action !== undefined;
  }

  private execute({ key = '', run }: Action): void {
    if (![' ', 'r', '<', '>'].includes(key)) this.player.pause();
    const message = run();
    if (message) showToast(message);
  }

  renderAll(): void {
    this.render(undefined);
  }

  // Draws what depends on the changes, or everything. A hidden view has no size, so it is drawn
  // when it gets one.
  private render(changed: Set<string> | undefined): void {
    if (this.element.hidden) return;
    const has = (...keys: string[]) => !changed || keys.some((key) => changed.has(key));
    const { model, player } = this;
    if (has('theme')) this.host.chooseTheme(model.view.theme);
    if (has('axis', 'panel', 'showsCluster', 'hidden', 'query', 'isFocused')) this.renderControls();
    if (has('panel', 'showsCluster')) {
      this.cluster.stage.layOut(model.moment, { style: 'panel', servers: model.servers });
      this.logs.layOut();
    }
    if (has('axis', 'from', 'to', 'node', 'hidden', 'theme', 'isFocused'))
      this.spacetime.drawStill(this.theme);
    if (has('seq', 'panel', 'query', 'found')) this.renderMoment();
    this.spacetime.drawMoving(this.theme, player.at);
    if (model.view.showsCluster) this.cluster.draw(this.theme, player.moment);
    player.show(this.theme);
    if (has('tab', 'inspected', 'panel', 'node', 'notes')) this.renderLists();
    else if (has('seq')) this.followWithLists();
    if (changed) this.scrollToRequested(changed);
    if (changed) this.host.moved();
  }

  // Small screens stack the panels, so the one that the user has asked for may be out of sight.
  private scrollToRequested(changed: Set<string>): void {
    const sections = { panel: 'lower', showsCluster: 'cluster', inspected: 'detail' };
    for (const [change, id] of Object.entries(sections))
      if (changed.has(change)) byId(id).scrollIntoView({ block: 'nearest' });
  }

  private renderMoment(): void {
    const { run, seq, time } = this.model.moment;
    setText(byId('moment'), `${formatTime(time)} · event ${seq}`);
    const words = seq > 0 ? shortened(eventText(run, seq)) : 'The run has not started yet.';
    setText(byId('now'), words);
    setText(byId('now-in-bar'), words);
    this.table.render();
  }

  // A drag across a long run replaces all text of the logs and the inspector in each frame. That
  // costs more than all canvases together, and nobody can read it. So after a far jump, they wait
  // for a frame without another one, but not for long.
  private followWithLists(): void {
    const { seq } = this.model.view;
    const isDue = performance.now() > this.listed.at + longestLag;
    if (isDue || Math.abs(seq - this.listed.seq) < farJump) return this.renderLists();
    requestAnimationFrame(() => {
      if (this.model.view.seq === seq && !this.element.hidden) this.renderLists();
    });
  }

  private renderLists(): void {
    if (this.model.view.panel === 'logs') this.logs.show();
    this.inspector.render();
    this.listed = { seq: this.model.view.seq, at: performance.now() };
  }

  private renderControls(): void {
    const { run, view } = this.model;
    for (const button of this.buttons('layer')) {
      const layer = button.dataset.layer as Layer;
      button.ariaPressed = String(!view.hidden.includes(layer));
      button.hidden = run.hidesLog && (layer === 'votes' || layer === 'entries');
      button.lastChild!.nodeValue = run.hidesLog && layer === 'heartbeats' ? 'segments' : layer;
    }
    for (const button of this.buttons('panel'))
      button.ariaPressed = String(view.panel === button.dataset.panel);
    byId('show-all').ariaPressed = String(!view.isFocused);
    this.axisBox.value = view.axis;
    if (document.activeElement !== this.searchBox) this.searchBox.value = view.query;
    this.renderPanels();
  }

  private renderPanels(): void {
    const { run, view } = this.model;
    const isTable = view.panel === 'table';
    const height = isTable ? 320 : Math.min(320, 88 + 32 * run.servers.length);
    this.element.style.setProperty('--logs', `${height}px`);
    this.element.classList.toggle('without-cluster', !view.showsCluster);
    this.element.classList.toggle('without-panel', view.panel === 'none');
    byId('show-cluster').ariaPressed = String(view.showsCluster);
    byId('logs-panel').hidden = view.panel !== 'logs';
    byId('table-panel').hidden = !isTable;
  }

  private buttons(data: string): NodeListOf<HTMLElement> {
    return this.element.querySelectorAll(`[data-${data}]`);
  }

  private buildControls(): void {
    const { axisBox, model, searchBox } = this;
    axisBox.append(...model.modes.map((mode) => h('option', { value: mode }, modeNames[mode])));
    axisBox.addEventListener('change', () => model.set({ axis: axisBox.value as Mode }));
    this.element.style.setProperty('--diagram',
      `${leastHeight(model, eventLabels(model, 'brief'), 0)}px`);
    byId('show-all').hidden = model.spotlight.isEmpty;
    byId('layers').append(...layers.map((layer) =>
      h('button', { class: 'chip', 'data-layer': layer, click: () => model.toggle(layer) },
        h('span', { class: `w-symbol ${layer}` }), layer)));
    for (const button of this.buttons('key'))
      button.addEventListener('click', () => this.press(button.dataset.key!));
    for (const button of this.buttons('panel'))
      button.addEventListener('click', () => {
        const panel = button.dataset.panel as Panel;
        model.set({ panel: panel === model.view.panel ? 'none' : panel });
      });
    searchBox.addEventListener('input', () => {
      const query = searchBox.value;
      model.set(query ? { query, panel: 'table' } : { query });
    });
    searchBox.addEventListener('keydown', (event) => {
      if (event.key === 'Enter') this.press(event.shiftKey ? 'N' : 'n');
      if (event.key !== 'Escape') return;
      model.set({ query: '' });
      searchBox.blur();
    });
  }
}
