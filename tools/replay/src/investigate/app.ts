// Connects the views, the playback controls, the keyboard, and the URL.
import { byId, h } from '../drawing/dom.js';
import { dark, light, type Theme } from '../drawing/theme.js';
import type { Landmark } from '../engine/landmarks.js';
import { nameOf } from '../engine/names.js';
import { beside } from '../engine/rows.js';
import { escapeUnsafeLines, shortened } from '../engine/text.js';
import { formatTime } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { eventText } from '../engine/words.js';
import { actions } from './actions.js';
import { modes, modeNames } from './axis.js';
import { Inspector } from './inspector.js';
import { LogsView } from './logs_view.js';
import { type Layer, layers, type Model } from './model.js';
import { OverviewView } from './overview.js';
import type { Page } from './page.js';
import { helpTable, Palette } from './palette.js';
import { Player, speeds } from './player.js';
import { RingView } from './ring.js';
import { SpaceTimeView } from './spacetime_view.js';
import { TableView } from './table.js';
import { fromHash, toHash } from './url.js';
import { showVerdict } from './verdict_bar.js';

export class App implements Page {
  readonly player: Player;
  readonly palette: Palette;
  theme: Theme = light;
  private readonly ring = new RingView(this.model);
  private readonly spacetime = new SpaceTimeView(this.model);
  private readonly logs = new LogsView(this.model, () => this.inspector.tour.entries());
  private readonly overview = new OverviewView(this.model);
  private readonly inspector = new Inspector(this.model);
  private readonly table = new TableView(this.model);
  private readonly systemTheme = matchMedia('(prefers-color-scheme: dark)');
  private readonly range = byId('range') as HTMLInputElement;
  private readonly searchBox = byId('search') as HTMLInputElement;
  private addressTimer = 0;
  private isWriting = '';

  // `signal` ends the life of this view: it no longer listens to the keyboard, URL, and system.
  // `place` returns the part of the URL that names the run.
  constructor(
    readonly model: Model, private readonly signal: AbortSignal,
    private readonly place = () => '') {
    this.player = new Player(model, () => this.drawMoving());
    this.palette = new Palette(this);
    showVerdict(model);
    this.buildTransport();
    this.listen();
    this.begin();
    // A hidden view has no size. It is drawn when it gets one.
    model.onChange((changed) => this.isHidden || this.render(changed));
    signal.addEventListener('abort', () => this.player.stop());
    this.renderAll();
  }

  // Shows what the URL asks for, or else the most useful event of the run.
  private begin(): void {
    const { model } = this;
    const view = fromHash(location.hash);
    if (view.seq === undefined) {
      const isGood = model.report.exit === 0;
      view.seq = model.openingEvent || model.run.last;
      view.tab ??= isGood || this.inspector.tour.steps.length === 0 ? 'timeline' : 'explain';
    }
    if (view.from === undefined && view.axis === undefined)
      Object.assign(view, this.windowAround(Math.min(view.seq, model.run.last)));
    model.set(view);
    model.flush();
  }

  // Returns a window in which single events can be told apart. For a short run, that is all of it.
  private windowAround(seq: Seq): { from: number; to: number } {
    const { axis, openingEvent, run, verdictEvent } = this.model;
    const isFailure = verdictEvent !== 0 && (seq === verdictEvent || seq === openingEvent);
    const end = isFailure ? axis.position(Math.max(seq, verdictEvent)) * 1.2 : axis.total;
    if (run.last <= 900) return { from: 0, to: Math.min(axis.total, end) };
    const first = axis.position(Math.max(0, seq - 450));
    const last = axis.position(Math.min(run.last, seq + 150));
    return { from: first, to: Math.max(last, first + 1) };
  }

  private render(changed: Set<string>): void {
    const isMoment = [...changed].every((key) => ['seq', 'hovered', 'found', 'step'].includes(key));
    if (changed.has('theme')) this.applyTheme();
    if (!isMoment) this.spacetime.drawStill(this.theme);
    if (changed.has('panel')) this.showPanel();
    if (['seq', 'step', 'panel', 'query', 'found', 'theme'].some((key) => changed.has(key)))
      this.renderMoment();
    if (!isMoment) this.renderControls();
    this.inspector.render();
    this.drawMoving();
    this.scheduleAddress();
  }

  renderAll(): void {
    this.applyTheme();
    this.showPanel();
    this.spacetime.drawStill(this.theme);
    this.renderMoment();
    this.renderControls();
    this.inspector.render();
    this.drawMoving();
  }

  private renderMoment(): void {
    const { view, run } = this.model;
    if (view.panel === 'logs') this.logs.draw(this.theme);
    this.table.render();
    const time = formatTime(run.trace.events.time[view.seq]);
    const words = view.seq === 0 ? 'The run has not started yet.'
      : shortened(eventText(run, view.seq));
    byId('moment').textContent = `${time} · event ${view.seq}`;
    byId('now').textContent = words;
    this.range.value = String(view.seq);
    this.range.setAttribute('aria-valuetext', `event ${view.seq}, ${time}: ${words}`);
  }

  private drawMoving(): void {
    const at = this.player.at();
    this.spacetime.drawMoving(this.theme, at);
    this.overview.draw(this.theme, at);
    const { axis, run, view } = this.model;
    const time = this.player.isPlaying ? axis.timeAt(at) : run.trace.events.time[view.seq];
    this.ring.draw(this.theme, time);
    const press = (id: string, isPressed: boolean) =>
      byId(id).setAttribute('aria-pressed', String(isPressed));
    press('play', this.player.isPlaying);
    press('reverse', this.player.isPlaying && this.player.direction < 0);
  }

  private renderControls(): void {
    const { view } = this.model;
    const press = (name: string, isPressed: (value: string) => boolean) => {
      for (const button of document.querySelectorAll<HTMLButtonElement>(`[data-${name}]`))
        button.setAttribute('aria-pressed', String(isPressed(button.dataset[name]!)));
    };
    press('layer', (layer) => !view.hidden.includes(layer as Layer));
    press('panel', (panel) => view.panel === panel);
    (byId('axis') as HTMLSelectElement).value = view.axis;
    if (document.activeElement !== this.searchBox) this.searchBox.value = view.query;
  }

  private applyTheme(): void {
    const { theme } = this.model.view;
    const isDark = theme === 'dark' || (theme === 'auto' && this.systemTheme.matches);
    this.theme = isDark ? dark : light;
    document.documentElement.dataset.theme = this.theme.name;
  }

  private showPanel(): void {
    const rows = this.model.run.servers.length;
    const isTable = this.model.view.panel === 'table';
    const height = isTable ? 320 : Math.max(150, Math.min(320, 78 + 30 * rows));
    document.documentElement.style.setProperty('--logs', `${height}px`);
    byId('logs-panel').hidden = this.model.view.panel !== 'logs';
    byId('table-panel').hidden = this.model.view.panel !== 'table';
  }

  // -- Building the controls
  // -----------------------------------------------------------------------

  private buildTransport(): void {
    const axis = byId('axis') as HTMLSelectElement;
    for (const mode of modes) axis.append(h('option', { value: mode }, modeNames[mode]));
    axis.addEventListener('change', () =>
      this.model.set({ axis: modes.find((mode) => mode === axis.value)! }));
    const speed = byId('speed') as HTMLSelectElement;
    for (const value of speeds) speed.append(h('option', { value: String(value) }, `${value}×`));
    speed.value = '1';
    speed.addEventListener('change', () => (this.player.speed = Number(speed.value)));
    for (const layer of layers)
      byId('layers').append(h('button', {
        class: 'chip', 'data-layer': layer, click: () => this.toggleLayer(layer),
      }, layer));
    this.range.max = String(this.model.run.last);
    this.range.addEventListener('input', () => {
      this.player.pause();
      this.model.goTo(Number(this.range.value));
    });
  }

  private listen(): void {
    const on = (id: string, act: () => void) => byId(id).addEventListener('click', act);
    on('play', () => this.player.toggle(1));
    on('reverse', () => this.player.toggle(-1));
    on('first', () => this.model.goTo(0));
    on('last', () => this.model.goTo(this.model.run.last));
    on('back', () => this.jump('important', -1));
    on('forward', () => this.jump('important', 1));
    on('explain', () => this.explain());
    on('why', () => this.model.set({ tab: 'why' }));
    on('more', () => this.palette.open());
    on('help', () => this.help());
    for (const button of document.querySelectorAll<HTMLButtonElement>('[data-panel]'))
      button.addEventListener('click', () =>
        this.model.set({ panel: button.dataset.panel as 'logs' | 'table' }));
    this.searchBox.addEventListener('input', () => {
      const query = this.searchBox.value;
      this.model.set(query ? { query, panel: 'table' } : { query });
    });
    this.searchBox.addEventListener('keydown', (event) => {
      if (event.key === 'Enter') this.match(event.shiftKey ? -1 : 1);
      if (event.key === 'Escape') this.searchBox.blur();
    });
    const { signal } = this;
    document.addEventListener('keydown', (event) => this.key(event), { signal });
    this.watchSizes();
    this.systemTheme.addEventListener('change', () => this.renderAll(), { signal });
    addEventListener('hashchange', () => {
      if (!this.isHidden && location.hash.slice(1) !== this.isWriting)
        this.model.set(fromHash(location.hash));
    }, { signal });
  }

  // Draws again when a panel changes its size. Switching between Logs and Events does that, too.
  private watchSizes(): void {
    // The observer also reports the initial sizes, which are already drawn.
    let isFirst = true;
    const observer = new ResizeObserver(() => {
      if (!isFirst && !this.isHidden) this.renderAll();
      isFirst = false;
    });
    for (const id of ['cluster', 'picture', 'lower', 'overview']) observer.observe(byId(id));
    this.signal.addEventListener('abort', () => observer.disconnect());
  }

  // The view Watch is shown instead.
  private get isHidden(): boolean {
    return this.signal.aborted || byId('page').hidden !== false;
  }

  private key(event: KeyboardEvent): void {
    if (this.isHidden) return;
    const target = event.target as HTMLElement;
    const isTyping = target.matches('input:not([type=range]), textarea, select');
    const name = (event.ctrlKey || event.metaKey ? 'Ctrl+' : '') + event.key;
    if (name !== 'Ctrl+k' && (isTyping || event.altKey || event.ctrlKey || event.metaKey)) return;
    if (document.querySelector('dialog[open]')) return;
    // Let focused controls handle their own keys.
    if (event.key === ' ' && target.matches('button')) return;
    if (event.key.startsWith('Arrow') && target.matches('[role=tab]')) return;
    const action = actions.find((candidate) => candidate.key === name);
    if (!action) return;
    event.preventDefault();
    if (![' ', 'r', '<', '>'].includes(event.key)) this.player.pause();
    action.run(this);
  }

  // -- Commands
  // ------------------------------------------------------------------------------------

  jump(to: Landmark, direction: 1 | -1): void {
    const { landmarks, view } = this.model;
    const seq = beside(landmarks.lists[to], view.seq, direction);
    const what = to === 'important' ? 'important event' : to;
    if (seq !== undefined) this.model.goTo(seq);
    else this.showMessage(`There is no ${direction > 0 ? 'later' : 'earlier'} ${what}.`);
  }

  goToCause(): void {
    const cause = this.model.run.trace.events.cause[this.model.view.seq];
    if (cause !== 0) this.model.goTo(cause);
    else this.showMessage('This event has no recorded cause.');
  }

  goToEffect(): void {
    const { run, view } = this.model;
    const next = run.causes.next(view.seq);
    if (next === undefined)
      return this.showMessage('This event has no recorded effects.');
    if (run.trace.events.cause[next] !== view.seq)
      this.showMessage('Next event in the same step');
    this.model.goTo(next);
  }

  stepAtNode(direction: 1 | -1): void {
    const { run, view } = this.model;
    const node = view.node || run.trace.events.node[view.seq] || run.servers[0];
    const isLater = direction > 0;
    const seq = beside(run.eventsAt(node ?? 0), view.seq, direction);
    if (seq !== undefined) this.model.goTo(seq);
    else this.showMessage(`${nameOf(node ?? 0)} has no ${isLater ? 'later' : 'earlier'} event.`);
  }

  match(direction: 1 | -1): void {
    const { seq } = this.model.view;
    const to = this.table.step(direction);
    if (to < 1 || to > this.model.run.last) return this.showMessage('No matches.');
    if (to === seq) this.showMessage('No other matches.');
    else if (to > seq !== direction > 0)
      this.showMessage(`Continued from the ${direction > 0 ? 'first' : 'last'} match.`);
    this.model.goTo(to);
  }

  node(node: number): void {
    if (this.model.run.servers.includes(node)) this.model.set({ node, tab: 'node' });
    else this.showMessage(`There is no ${nameOf(node)} in this run.`);
  }

  explain(): void {
    if (this.inspector.tour.steps.length === 0)
      return this.showMessage(this.model.report.exit === 0
        ? 'Nothing went wrong in this run.'
        : 'This failure has no explanation.');
    const { tour } = this.inspector;
    const isThere = this.model.view.tab === 'explain' && !tour.isWaiting;
    const isOver = isThere && tour.current() === tour.steps.length - 1;
    if (isOver) this.showMessage('Back to the first step.');
    this.inspector.goToStep(isThere && !isOver ? tour.current() + 1 : 0);
    byId('detail').scrollIntoView({ block: 'nearest' }); // needed in small windows, which scroll
  }

  note(): void {
    this.model.set({ tab: 'notes' });
    this.model.flush();
    document.getElementById('note')?.focus();
  }

  changeSpeed(direction: 1 | -1): void {
    const at = speeds.indexOf(this.player.speed) + direction;
    this.player.speed = speeds[Math.max(0, Math.min(speeds.length - 1, at))];
    (byId('speed') as HTMLSelectElement).value = String(this.player.speed);
    this.showMessage(`Speed ${this.player.speed}×`);
  }

  togglePanel(): void {
    this.model.set({ panel: this.model.view.panel === 'logs' ? 'table' : 'logs' });
  }
  nextAxis(): void {
    const next = modes[(modes.indexOf(this.model.view.axis) + 1) % modes.length];
    this.model.set({ axis: next });
    this.showMessage(`Time axis: ${modeNames[next]}`);
  }
  toggleTheme(): void {
    this.model.set({ theme: this.theme.name === 'dark' ? 'light' : 'dark' });
  }
  toggleLayer(layer: Layer): void {
    const { hidden } = this.model.view;
    const isHidden = hidden.includes(layer);
    this.model.set({ hidden: isHidden ? hidden.filter((l) => l !== layer) : [...hidden, layer] });
  }
  search(): void {
    this.searchBox.focus();
    this.searchBox.select();
  }

  help(): void {
    const dialog = byId('help-dialog') as HTMLDialogElement;
    byId('help-keys').replaceChildren(helpTable(this.palette.all));
    byId('help-scenario').textContent = escapeUnsafeLines(this.model.run.trace.header.scenario);
    byId('help-reproduce').textContent = this.model.report.reproduction;
    dialog.showModal();
  }

  // Shows a message for a few seconds. Screen readers read it aloud.
  showMessage(words: string): void {
    const toast = byId('toast');
    toast.textContent = words;
    toast.classList.add('shown');
    setTimeout(() => toast.textContent === words && toast.classList.remove('shown'), 3500);
  }

  // -- The URL
  // -------------------------------------------------------------------------------------

  private scheduleAddress(): void {
    clearTimeout(this.addressTimer);
    this.addressTimer = window.setTimeout(() => this.writeAddress(), 250);
  }
  writeAddress(): void {
    if (this.isHidden) return;
    this.isWriting = [this.place(), toHash(this.model)].filter((words) => words !== '').join('&');
    history.replaceState(null, '', `#${this.isWriting}`);
  }
  // Another run replaces this one, so the URL must no longer name a moment of this one.
  forgetAddress(): void {
    if (location.hash.slice(1) === this.isWriting) history.replaceState(null, '', '#');
  }
}
