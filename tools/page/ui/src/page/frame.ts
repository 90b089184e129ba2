// The frame around the two views of a run: the header, what its buttons do, and the state from
// which the URL, Save, and Share derive.
import { byId, saveFile, showTitle } from '../drawing/dom.js';
import type { Theme } from '../drawing/theme.js';
import { Damage } from '../engine/damage.js';
import { parseReport, type Report } from '../engine/report.js';
import type { Run } from '../engine/run.js';
import { shellWord } from '../engine/text.js';
import { App } from '../investigate/app.js';
import { Model, type View } from '../investigate/model.js';
import { fromHash, notesToHash, toHash } from '../investigate/url.js';
import { Script } from '../live/script.js';
import { problemOf, type Refusal, Session, type Start, unchanged } from '../live/session.js';
import { whyDifferent } from '../live/session_recorded.js';
import { Mistakes, Player, type Simulates } from '../live/session_run.js';
import { isLesson, withoutNotes } from '../tour/lesson.js';
import { rehearse } from '../tour/rehearsal.js';
import { type LessonRun, Tour } from '../tour/tour.js';
import { Watch, type WatchHost } from '../watch/watch.js';
import { hashOf, type PageState, type ViewName } from './address.js';
import type { Appearance } from './appearance.js';
import { openHelp } from './help.js';
import { sharePage } from './share.js';
import { isShortcut } from './shortcuts.js';
import { TextEditor } from './text_editor.js';
import { showProblem, showToast } from './toast.js';

// The parts of the page that the frame calls.
export interface FrameHost {
  readonly simulator: Simulates;
  readonly appearance: Appearance;
  openBugs(opener: HTMLElement): void;
  openStart(): void;
}

// A run to show. `run` and `report` belong to a recorded run.
export interface Opening extends Start, Pick<PageState, 'dropped' | 'origin'> {
  id?: string; // of a run of the start page or a lesson of the tour, for the URL
  moment?: number; // that an embedded page shows at first (µs)
}

const addressPause = 250; // ms
const mostServers = 9; // in Watch
const mostEvents = 300_000; // of a recorded run that opens in Watch

export class Frame implements WatchHost {
  view: ViewName = 'watch';
  isEmbedded = false;
  hasNames = false;
  investigate: App | undefined;
  private options = ''; // of the link that is being opened
  private opening!: Opening;
  private start!: Start; // the same, or in a lesson the one of its runs that is shown
  private notes: View['notes'] = [];
  // Work that isn't shown, and that a reload would lose: notes by the text of a lesson's run or by
  // a dropped trace, and the student's steps by the text of their lesson.
  private readonly otherNotes = new Map<string | undefined, View['notes']>();
  private readonly attempts = new Map<string, PageState>();
  private session: Session | undefined;
  private tour: Tour | undefined;
  private isShown = false; // false while a run opens, and on other pages
  private addressTimer = 0;
  private writes = 0; // of the URL
  private entered: { time: number; seq: number } | undefined; // where Investigate was opened
  private visit = 0; // counts the runs and pages that people have opened
  watch: Watch | undefined;
  private readonly editor = new TextEditor((text) => this.runText(text));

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
    addEventListener('beforeunload', (event) => {
      const hasOtherWork = this.otherNotes.size + this.attempts.size > 0;
      if (this.editor.hasChanges || this.hasNotesOnDropped || hasOtherWork) event.preventDefault();
    });
  }

  get theme(): Theme {
    return this.host.appearance.theme;
  }

  // Abandons what is being opened. Returns a test for whether the user is still on this visit.
  beginVisit(): () => boolean {
    const visit = ++this.visit;
    this.isShown = false;
    return () => visit === this.visit;
  }

  // Opens a run as the state says, or else at the moment and in the view that make most sense.
  async open(opening: Opening, state: PageState = {}): Promise<void> {
    const isCurrent = this.beginVisit();
    this.opening = opening;
    this.start = { ...opening, end: state.scenario ? state.end : undefined };
    this.options = state.options ?? '';
    this.notes = this.otherNotes.get(opening.dropped) ?? fromHash(this.options).notes!;
    this.otherNotes.delete(opening.dropped);
    this.session = undefined;
    this.view = 'watch'; // the moment of another run means nothing in this one
    this.watch?.playback.pause();
    this.isEmbedded = state.isEmbedded ?? false;
    byId('top').hidden = this.isEmbedded;
    this.tour?.close();
    this.tour = undefined;
    // The notes of a lesson are about our own Raft, and about the steps as they were written.
    const hasNotes = isLesson(opening.scenario) && !opening.run?.trace.header.raft &&
      (state.end === undefined || state.attempt);
    if (hasNotes && !this.isEmbedded && await this.openLesson(state)) return;
    showTitle(opening.name);
    const time = state.time ?? (this.isEmbedded ? opening.moment : undefined);
    await this.show(state.view ?? this.bestView(), time);
    if (!isCurrent()) return;
    const isStarting = state.time === undefined && this.view === 'watch' && !this.isEmbedded;
    if (isStarting && !this.watch!.playback.isStill) this.watch!.toggle();
  }

  // Returns false if the lesson has a mistake, and says which. It then opens as an ordinary run.
  private async openLesson(state: PageState): Promise<boolean> {
    const { notes, otherNotes, visit, opening: { file, id, scenario, seed } } = this;
    const player = new Player(this.host.simulator, file);
    const lesson = await rehearse(player, scenario, seed).catch((problem) => {
      const words = problem instanceof Mistakes ? problem.describe(file) : String(problem);
      showProblem(`The lesson can’t start: ${words}`);
    });
    if (visit !== this.visit) return true;
    if (!lesson) return false;
    this.notes = []; // the link's notes belong to the run at which the lesson begins
    const load = async ({ end, session, text }: LessonRun, time: number) => {
      const isCurrent = this.beginVisit();
      if (this.notes.length > 0) otherNotes.set(this.shownText, this.notes);
      const task = lesson.exercise?.unsolved;
      this.start = { name: lesson.title, file, scenario: text, seed: lesson.seed, end, task };
      this.session = session;
      this.notes = otherNotes.get(this.shownText) ?? [];
      otherNotes.delete(this.shownText);
      if (session) this.watch!.open(session, time);
      await this.show('watch', time);
      return isCurrent() ? this.session : undefined;
    };
    showTitle(lesson.title);
    this.watch ??= new Watch(byId('watch'), this);
    const moved = () => this.moved();
    const tour = new Tour(lesson, { id, watch: this.watch, player, load, moved });
    this.tour = tour;
    const earlier = state.attempt ? {} : this.attempts.get(scenario);
    this.attempts.delete(scenario);
    await tour.begin({ ...state, ...earlier });
    if (this.tour !== tour || !this.isShown) return true;
    const kept = this.notes.filter(({ text }) => notes.every((note) => note.text !== text));
    [this.notes, this.options] = [[...notes, ...kept], state.options ?? ''];
    if (state.view === 'investigate') await this.show('investigate', state.time);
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
    const servers = (this.session?.run ?? this.start.run)?.servers.length ?? 1;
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
    this.options = '';
    this.isShown = true;
    for (const button of byId('views').querySelectorAll('button'))
      button.setAttribute('aria-pressed', String(button.dataset.view === view));
    await this.writeAddress();
  }

  private async refuseWatch(): Promise<void> {
    showToast(this.whyNotWatch());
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
      const session = new Session(this.host.simulator, this.start, () => this.mayChange());
      const { visit } = this;
      await session.begin().catch((problem) => this.refuse(problem));
      await session.show(time);
      if (visit !== this.visit) return;
      this.session = session;
      let { text } = session;
      session.onChange(() => {
        if (this.session !== session || session.text === text) return;
        text = session.text;
        this.notes = [];
        this.moved();
      });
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

  private get shownText(): string {
    return this.session?.text ?? this.start.scenario;
  }

  // Notes name events by their numbers, which mean something else in another run.
  private mayChange(): boolean {
    return this.notes.length === 0 || confirm('Change the run, and lose your notes on it?');
  }

  // The address has such notes, but can't restore the trace that they are about.
  private get hasNotesOnDropped(): boolean {
    return this.notes.length > 0 && Boolean(this.opening.dropped) && !this.session?.isEdited;
  }

  // Keeps notes and steps for the user's return, and asks before typed text is lost.
  mayLeave(): boolean {
    if (!this.editor.mayClose()) return false;
    const { attempt, end } = this.tour?.state ?? {};
    if (attempt) this.attempts.set(this.opening.scenario, { attempt, end });
    if (this.hasNotesOnDropped) this.otherNotes.set(this.opening.dropped, this.notes);
    return true;
  }

  // Asks the user before a file takes the place of notes, steps, or typed text.
  mayOpen(file: string): boolean {
    const hasWork = this.editor.hasChanges ||
      (this.isShown && (this.notes.length > 0 || this.state.end !== undefined));
    if (hasWork && !confirm(`Open ${file}, and lose your notes and changes?`)) return false;
    this.editor.close();
    return true;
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
    const options = { theme: this.host.appearance.choice, ...fromHash(this.options) };
    if (this.investigate?.model.run !== run) {
      this.investigate?.close();
      const model = new Model(run, report);
      model.open({ ...options, notes: this.notes });
      this.investigate = new App(model, this);
      model.onChange((changed) => changed.has('notes') && (this.notes = model.view.notes));
    } else {
      this.investigate.model.set({ ...this.options ? options : {}, notes: this.notes });
    }
    const { model } = this.investigate;
    if (time !== undefined) model.goTo(run.seqAt(time));
    this.entered = time === undefined ? undefined : { time, seq: model.view.seq };
  }

  // Returns the whole run. If the user has edited it, that is the run of the file that Save writes.
  private async judged(): Promise<{ run: Run; report: Report } | undefined> {
    const { run, report } = this.start;
    if (run && !this.session?.isEdited) return { run, report: parseReport(report ?? '{}', run) };
    if (!this.session) await this.showWatch(0);
    return this.session?.whole();
  }

  // Stops, because the page shows something else than a run.
  leave(): void {
    this.beginVisit();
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

  editAsText(line?: number): void {
    this.watch?.playback.pause();
    if (this.session) this.editor.open(this.session, line && this.session.lineInText(line));
  }

  // Runs the text of the editor. A lesson starts from its beginning, unless it is already running.
  private async runText(text: string): Promise<Refusal> {
    const session = this.session!;
    if (this.tour || !isLesson(text)) {
      const outcome = await this.watch!.change(session.edit(text));
      if (this.whyNotWatch()) await this.refuseWatch();
      return outcome;
    }
    const { file, name, origin } = this.opening;
    const seed = Script.from(text).seed ?? session.seed;
    try {
      await rehearse(new Player(this.host.simulator, file), text, seed);
    } catch (error) {
      return problemOf(error);
    }
    if (!this.mayChange()) return unchanged;
    showToast(''); // it may name the mistake that is now corrected
    await this.open({ name, file, origin, scenario: text, seed });
    return {};
  }

  help(): void {
    const keys = this.view === 'watch' ? undefined : this.investigate?.keys;
    openHelp(this.view, this.shownText, this.theme, keys);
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

  private key(event: KeyboardEvent): void {
    if (!isShortcut(event)) return;
    const isCommand = event.ctrlKey || event.metaKey;
    if (event.key === 'z' && !isCommand)
      void this.show(this.view === 'watch' ? 'investigate' : 'watch');
    else if (event.key === '?') this.help();
    else if (event.key === 'n' && !isCommand && this.view === 'watch') this.toggleNames();
    else if (!this[this.view]?.key(event)) return;
    event.preventDefault();
  }

  // -- The state, and what derives from it --------------------------------------------------------

  // Describes what the screen shows. open() shows it again.
  private get state(): PageState {
    const { opening, session, tour, view } = this;
    const { dropped, id, name, origin, run, scenario, seed } = opening;
    const edited = session?.isEdited ? session : undefined;
    const place: PageState = id ? { [tour ? 'lesson' : 'run']: id } : { dropped };
    return {
      name, seed, origin, view, end: edited?.end,
      ...edited && !tour ? { scenario: edited.text, seed: edited.seed }
        : { ...place, scenario: id || run ? undefined : scenario },
      ...tour?.state,
      ...view === 'watch' ? { time: this.time ?? 0, options: notesToHash(this.notes) }
        : { options: toHash(this.investigate!.model) },
    };
  }

  // Returns the scenario as it was opened, with the seed of its run.
  private get original(): string {
    return Script.from(this.opening.scenario).withSeed(this.opening.seed).text;
  }

  async save(): Promise<void> {
    const { opening, session, state } = this;
    let text = this.original;
    // A lesson is saved as a lesson, and a recorded run as it was, unless another run is shown.
    const isOther = session?.isEdited || this.tour?.isAtTask;
    if (session && (isOther || (!this.tour && !opening.run)))
      text = (await (state.view === 'watch' ? session.save() : session.whole())).script.text;
    const name = opening.file.split('/').pop() || 'run.scenario';
    // With `must`, the command would try a range of seeds, and call the violation a success.
    text = Script.from(text).commentOut('must').text;
    saveFile(name, this.tour && isOther ? withoutNotes(text) : text);
    const option = opening.run?.trace.header.raft ? ', and name its Raft with --raft' : '';
    showToast(`Saved. Repeat it with: whitewater run ${shellWord(name)}${option}`);
  }

  // Shares the state with its scenario, because the receiver has neither this file nor its version.
  private async share(): Promise<void> {
    const { opening: { file, id, name, run, seed }, original, state } = this;
    const problem = !state.scenario && run && await whyDifferent(
      this.host.simulator, run.trace, { file, scenario: original, seed });
    if (problem && !id)
      return void showToast('A link can’t repeat this run. Send the file that you opened.');
    const place = problem ? {} : { scenario: state.scenario ?? original, run: '', lesson: '' };
    const shared = { ...state, ...place, dropped: '', origin: '' };
    await sharePage(await hashOf(shared), name);
  }

  // Keeps the state in the URL, so that reloading the page loses nothing.
  async writeAddress(): Promise<void> {
    if (!this.isShown || this.isEmbedded) return;
    const write = ++this.writes;
    const hash = await hashOf(this.state);
    if (write === this.writes && this.isShown && hash !== location.hash)
      history.replaceState(history.state, '', hash);
  }

  // Browsers limit how often the URL may change, so a series of moves writes it only at both ends.
  moved(): void {
    if (this.addressTimer === 0) void this.writeAddress();
    clearTimeout(this.addressTimer);
    this.addressTimer = window.setTimeout(() => {
      this.addressTimer = 0;
      void this.writeAddress();
    }, addressPause);
  }
}
