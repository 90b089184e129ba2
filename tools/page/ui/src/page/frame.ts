// The frame around the two views of a run: the header, what its buttons do, and the URL.
import { byId, saveFile } from '../drawing/dom.js';
import type { Theme } from '../drawing/theme.js';
import { Damage } from '../engine/damage.js';
import type { Report } from '../engine/report.js';
import { parseReport } from '../engine/report.js';
import type { Run } from '../engine/run.js';
import { App } from '../investigate/app.js';
import { Model } from '../investigate/model.js';
import { fromHash, toHash } from '../investigate/url.js';
import { Session, type Start } from '../live/session.js';
import { Mistakes, Player, type Simulates } from '../live/session_run.js';
import { isLesson } from '../tour/lesson.js';
import { rehearse } from '../tour/rehearsal.js';
import { Tour } from '../tour/tour.js';
import { Watch, type WatchHost } from '../watch/watch.js';
import { type Address, hashAt, type ViewName, wordsOfScenario } from './address.js';
import type { Appearance } from './appearance.js';
import { openHelp } from './help.js';
import { sharePage } from './share.js';
import { TextEditor } from './text_editor.js';
import { showToast, type ToastAction } from './toast.js';

// The parts of the page that the frame calls.
export interface FrameHost {
  readonly simulator: Simulates;
  readonly appearance: Appearance;
  openBugs(opener: HTMLElement): void;
  openStart(): void;
  titleOfBug(name: string): string; // a few words
}

// A run to show. `run` and `report` belong to a recorded run.
export interface Opening extends Start {
  run?: Run;
  id?: string; // of a run of the start page or a lesson of the tour, for the URL
  moment?: number; // that an embedded page shows at first (µs)
}

const mostServers = 9; // in Watch
const mostEvents = 300_000; // of a recorded run that opens in Watch

export class Frame implements WatchHost {
  view: ViewName = 'watch';
  isEmbedded = false;
  hasNames = false;
  investigate: App | undefined;
  private hash = ''; // of the link that is being opened
  private opening!: Opening;
  private session: Session | undefined;
  private tour: Tour | undefined;
  private addressTimer = 0;
  private entered: { time: number; seq: number } | undefined; // where Investigate was opened
  private visit = 0; // counts the runs and pages that people have opened
  watch: Watch | undefined;
  private readonly editor = new TextEditor({
    apply: async (work) => {
      const outcome = await this.watch!.change(work);
      if (this.whyNotWatch()) await this.refuseWatch();
      return outcome;
    },
  });

  constructor(private readonly host: FrameHost) {
    const on = (id: string, act: () => void) => byId(id).addEventListener('click', act);
    on('runs', () => host.openStart());
    on('add-bug', () => this.addBug());
    on('names', () => this.toggleNames());
    on('share', () => void this.share());
    on('save', () => void this.save());
    on('theme', () => this.toggleTheme());
    on('help', () => this.help());
    on('actions', () => byId('actions').hidePopover());
    for (const button of byId('views').querySelectorAll('button'))
      button.addEventListener('click', () => void this.show(button.dataset.view as ViewName));
    document.addEventListener('keydown', (event) => this.key(event));
    // The router ignores a link to the run that is open, but its options may be new.
    addEventListener('hashchange', ({ newURL }) => {
      if (!byId('page').hidden) this.investigate?.model.set(fromHash(new URL(newURL).hash));
    });
  }

  get theme(): Theme {
    return this.host.appearance.theme;
  }

  // Opens a run at the moment and in the view of the address, or where it makes most sense.
  async open(opening: Opening, address: Partial<Address> = {}): Promise<void> {
    const visit = ++this.visit;
    clearTimeout(this.addressTimer);
    this.opening = opening;
    this.hash = address.hash ?? '';
    this.session = undefined;
    this.view = 'watch'; // the moment of another run means nothing in this one
    this.watch?.playback.pause();
    this.isEmbedded = address.isEmbedded ?? false;
    byId('top').hidden = this.isEmbedded;
    this.tour?.close();
    this.tour = undefined;
    // The notes of a lesson are about our own Raft.
    const hasNotes = isLesson(opening.scenario) && !opening.run?.trace.header.raft;
    if (hasNotes && !this.isEmbedded && await this.openLesson()) return;
    showTitle(opening.name);
    const time = address.time ?? (this.isEmbedded ? opening.moment : undefined);
    await this.show(address.view ?? this.bestView(), time);
    if (visit !== this.visit) return;
    const isStarting = address.time === undefined && this.view === 'watch' && !this.isEmbedded;
    if (isStarting && !this.watch!.playback.isStill) this.watch!.toggle();
  }

  // Returns false if the lesson has a mistake, and says which. It then opens as an ordinary run.
  private async openLesson(): Promise<boolean> {
    const { visit, opening: { file, id, scenario, seed } } = this;
    const player = new Player(this.host.simulator, file);
    const lesson = await rehearse(player, scenario, seed).catch((problem) => {
      const words = problem instanceof Mistakes ? problem.describe(file) : String(problem);
      this.showMessage(`The lesson can’t start: ${words}`, { name: 'Close', run: () => {} });
    });
    if (visit !== this.visit) return true;
    if (!lesson) return false;
    const load = async (text: string, time: number) => {
      const own = ++this.visit;
      this.opening = { name: lesson.title, file, id, scenario: text, seed: lesson.seed };
      this.session = undefined;
      await this.show('watch', time);
      return own === this.visit ? this.session : undefined;
    };
    this.showMessage(''); // it may name a mistake that this version of the file no longer has
    showTitle(lesson.title);
    this.watch ??= new Watch(byId('watch'), this);
    this.tour = new Tour(lesson, { id, watch: this.watch, player, load });
    await this.tour.begin();
    return true;
  }

  // Failed runs are for debugging. Watch has no room for large clusters.
  private bestView(): ViewName {
    const { run, report } = this.opening;
    if (!run) return 'watch';
    const hasFailed = parseReport(report ?? '{}', run).exit !== 0;
    return hasFailed || this.whyNotWatch() || run.last > mostEvents ? 'investigate' : 'watch';
  }

  private whyNotWatch(): string {
    const servers = (this.session?.run ?? this.opening.run)?.servers.length ?? 1;
    if (servers === 0) return 'This run has no servers to watch.';
    return servers > mostServers ? `Watch shows at most ${mostServers} servers.` : '';
  }

  // -- The two views
  // -------------------------------------------------------------------------------

  async show(view: ViewName, time = this.time): Promise<void> {
    if (view === 'watch' && this.whyNotWatch()) return this.refuseWatch();
    const { visit } = this;
    if (view === 'watch') await this.showWatch(time ?? 0);
    else await this.showInvestigate(time);
    if (visit !== this.visit) return; // the user has left meanwhile
    if (view === 'watch' && this.whyNotWatch()) return this.refuseWatch();
    this.view = view;
    this.hash = '';
    for (const button of byId('views').querySelectorAll('button'))
      button.setAttribute('aria-pressed', String(button.dataset.view === view));
    await this.writeAddress();
  }

  private async refuseWatch(): Promise<void> {
    this.showMessage(this.whyNotWatch());
    if (byId('page').hidden) await this.show('investigate', undefined);
  }

  // The moment that the user sees, in microseconds.
  private get time(): number | undefined {
    if (this.view === 'watch') return this.session && this.watch?.playback.time;
    const model = this.investigate?.model;
    if (model && model.view.seq === this.entered?.seq) return this.entered.time;
    return model?.run.trace.events.time[model.view.seq];
  }

  private async showWatch(time: number): Promise<void> {
    if (!this.session) {
      const session = new Session(this.host.simulator, this.opening);
      const { visit } = this;
      await session.begin().catch((problem) => this.refuse(problem));
      await session.show(time);
      if (visit !== this.visit) return;
      this.session = session;
      session.onChange(() => this.session === session && this.scheduleAddress());
      this.watch ??= new Watch(byId('watch'), this);
      this.reveal('watch');
      this.watch.open(session, Math.min(time, session.end));
    } else {
      // Investigate may have gone on. In an edited run, only the liveness phase follows there.
      if (!this.session.isEdited) await this.session.show(time);
      this.reveal('watch');
      // A note is true only at its own moment.
      const note = this.tour?.refusal ? this.watch!.playback.stop : undefined;
      this.watch!.goTo(note?.time ?? Math.min(time, this.session.end));
    }
  }

  // Says what is wrong with a scenario from a file or a link.
  private refuse(problem: unknown): never {
    if (!(problem instanceof Mistakes)) throw problem;
    throw new Damage(problem.describe(this.opening.file));
  }

  private async showInvestigate(time: number | undefined): Promise<void> {
    this.watch?.playback.pause();
    const { visit } = this;
    const judged = await this.judged();
    if (!judged || visit !== this.visit) return;
    const { run, report } = judged;
    this.reveal('page');
    if (this.investigate?.model.run !== run) {
      this.investigate?.close();
      const model = new Model(run, report);
      model.open({ theme: this.host.appearance.choice, ...fromHash(this.hash) });
      this.investigate = new App(model, this);
    }
    const { model } = this.investigate;
    if (time !== undefined) model.goTo(run.seqAt(time));
    this.entered = time === undefined ? undefined : { time, seq: model.view.seq };
  }

  // Returns the whole run. If the user has edited it, it ends with the last moment shown and the
  // liveness phase.
  private async judged(): Promise<{ run: Run; report: Report } | undefined> {
    const { run, report } = this.opening;
    if (run && !this.session?.isEdited) return { run, report: parseReport(report ?? '{}', run) };
    if (!this.session) await this.showWatch(0);
    return this.session?.isEdited ? this.session.judge() : this.session?.whole();
  }

  // Stops, because the page shows something else than a run.
  leave(): void {
    ++this.visit;
    clearTimeout(this.addressTimer);
    this.watch?.playback.pause();
    this.reveal('');
    byId('top').hidden = true;
  }

  private reveal(id: 'watch' | 'page' | ''): void {
    this.investigate?.player.pause();
    for (const other of ['start', 'museum', 'watch', 'page', 'loading', 'failure'])
      byId(other).hidden = other !== id;
    byId('top').hidden = this.isEmbedded;
  }

  // -- What the buttons do
  // -------------------------------------------------------------------------

  async explain(): Promise<void> {
    if (this.isEmbedded) return void open(location.href.replace(/[#&]embed(=[^&]*)?/, ''));
    await this.show('investigate');
    this.investigate!.press('y');
  }

  addBug(): void {
    this.watch?.playback.pause();
    this.watch?.gestures.close();
    this.host.openBugs(byId('add-bug'));
  }
  // Plants a bug in the run that is shown. The run is repeated from its start.
  async addToRun(name: string): Promise<void> {
    if (!this.session || this.view !== 'watch') await this.show('watch');
    await this.watch!.change(this.session!.setMutation(name));
    this.watch!.showConflict();
  }

  titleOfBug(name: string): string {
    return this.host.titleOfBug(name);
  }

  editAsText(line?: number): void {
    this.watch?.playback.pause();
    if (this.session) this.editor.open(this.session, line);
  }

  help(): void {
    const keys = this.view === 'watch' ? undefined : this.investigate?.keys;
    openHelp(this.view, this.session?.text ?? this.opening.scenario, this.theme, keys);
  }

  draw(): void {
    this.watch?.draw();
    this.investigate?.renderAll();
  }

  chooseTheme(choice: Appearance['choice']): void {
    this.host.appearance.choose(choice);
  }

  toggleTheme(): void {
    const theme = this.host.appearance.toggle();
    this.investigate?.model.set({ theme });
    this.watch?.draw();
  }

  private toggleNames(): void {
    this.hasNames = !this.hasNames;
    byId('names').ariaPressed = String(this.hasNames);
    this.watch?.layOut();
  }

  private async saved(): Promise<{ name: string; text: string }> {
    if (this.session && !this.tour) return this.session.save();
    const text = this.tour?.lesson.story ?? this.opening.scenario;
    return { name: this.opening.file.split('/').pop()!, text };
  }

  private async save(): Promise<void> {
    const { name, text } = await this.saved();
    saveFile(name, text);
    const option = this.opening.run?.trace.header.raft ? ', and name its Raft with --raft' : '';
    this.showMessage(`Saved. Repeat it with: whitewater run ${name}${option}`);
  }

  private async share(): Promise<void> {
    const { id, name, run, seed } = this.opening;
    // A link with the scenario would run it with our Raft, and so show another run.
    const isForeign = Boolean(run?.trace.header.raft);
    if (isForeign && !id)
      return this.showMessage('A link can’t repeat this run. Send the file that you opened.');
    const time = this.time ?? 0;
    const place = isForeign ? `run=${id}`
      : await wordsOfScenario({ name, seed, scenario: (await this.saved()).text });
    await sharePage(hashAt(place, this.view, time), name, (words) => this.showMessage(words));
  }

  moved(): void {
    this.scheduleAddress();
  }

  showMessage(words: string, action?: ToastAction): void {
    showToast(words, action);
  }

  private key(event: KeyboardEvent): void {
    const target = event.target as HTMLElement;
    const isCommand = event.ctrlKey || event.metaKey;
    const isTyping = target.matches('input:not([type=range]), textarea, select') &&
      !(isCommand && event.key === 'k');
    const hasRun = !byId('watch').hidden || !byId('page').hidden;
    if (isTyping || !hasRun || document.querySelector('dialog[open]')) return;
    if (event.altKey || event.defaultPrevented) return;
    if (event.key === ' ' && target.matches('button, summary')) return;
    if (event.key === 'z' && !isCommand)
      void this.show(this.view === 'watch' ? 'investigate' : 'watch');
    else if (event.key === '?') this.help();
    else if (event.key === 'n' && !isCommand && this.view === 'watch') this.toggleNames();
    else if (!this[this.view]?.key(event)) return;
    event.preventDefault();
  }

  // -- The URL
  // -------------------------------------------------------------------------------------

  // Keeps the run in the URL, so that reloading the page loses nothing.
  async writeAddress(): Promise<void> {
    const { opening, session, tour, visit } = this;
    const { id, name, seed } = opening;
    const isRecorded = opening.run !== undefined;
    const scenario = session?.isEdited && !tour ? session.text
      : id || isRecorded ? undefined : tour?.lesson.story ?? opening.scenario;
    const place = scenario !== undefined ? await wordsOfScenario({ name, seed, scenario })
      : id ? `${tour ? 'lesson' : 'run'}=${id}` : '';
    if (visit !== this.visit || this.isEmbedded) return;
    const hash = this.view === 'investigate'
      ? `#${place}${place && '&'}${toHash(this.investigate!.model)}`
      : tour ? `#${place}` : hashAt(place, 'watch', this.time ?? 0);
    history.replaceState(null, '', hash);
  }

  // Browsers limit how often the URL may change.
  private scheduleAddress(): void {
    clearTimeout(this.addressTimer);
    this.addressTimer = window.setTimeout(() => void this.writeAddress(), 500);
  }
}

function showTitle(name: string): void {
  byId('title').textContent = name;
  document.title = `${name} · Whitewater`;
}
