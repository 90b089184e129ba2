// Decides what the page shows: a run, the start page, or the museum of bugs. The URL's hash says
// so, and the browser's Back button works.
import { byId } from '../drawing/dom.js';
import { Script } from '../live/script.js';
import type { Simulates } from '../live/session_run.js';
import { BugMenu } from '../start/bug_menu.js';
import { bugNamed, bugs } from '../start/bugs.js';
import { Museum } from '../start/museum.js';
import { healthy, libraryRun, runs, sandbox, type StartRun } from '../start/runs.js';
import { StartPage } from '../start/start_page.js';
import { lessons } from '../tour/lessons.js';
import { type PageState, stateIn } from './address.js';
import { Appearance } from './appearance.js';
import { Frame, type Opening } from './frame.js';
import { builtInHash } from './own_html.js';
import { showProblem, showToast } from './toast.js';

export class Router {
  readonly frame: Frame;
  private readonly appearance = new Appearance(() => this.frame.draw());
  private readonly start: StartPage;
  private readonly museum: Museum;
  private readonly bugMenu: BugMenu;
  private readonly origin: string; // identifies what this file holds; '' if that is no run
  private readonly dropped = new Map<string, Opening>(); // the traces that the user has opened

  constructor(
    readonly simulator: Simulates, openFile: (file: File) => void,
    private readonly readRecording: (base64: string) => Promise<Opening>,
    private readonly recorded?: Opening) {
    const { appearance } = this;
    const header = recorded?.run?.trace.header;
    this.origin =
      digest(header ? header.scenario + header.seed + header.fingerprint : builtInHash());
    const showMuseum = () => this.go('museum');
    const openStart = () => this.go('runs');
    const open = (run: StartRun) => this.go(`run=${run.id}`);
    const common = {
      simulator, get theme() { return appearance.theme; }, openFile, open,
      toggleTheme: () => this.frame.toggleTheme(),
    };
    this.frame = new Frame({
      simulator, appearance, openStart, openBugs: (opener) => this.bugMenu.open(opener),
    });
    this.start = new StartPage(byId('start'), common);
    this.museum = new Museum(byId('museum'), common);
    this.bugMenu = new BugMenu({
      addToRun: (name) => void this.frame.addToRun(name), showRun: open, showMuseum,
    });
    addEventListener('popstate', () => this.moved());
  }

  // Goes to a place and adds it to the browser's history.
  private go(place: string): void {
    history.pushState(null, '', `#${place}`);
    this.moved();
  }

  private moved(): void {
    if (!this.frame.mayLeave()) {
      history.pushState(null, ''); // a page can't cancel the browser's Back
      return void this.frame.writeAddress();
    }
    for (const dialog of document.querySelectorAll('dialog')) dialog.close();
    showToast(''); // it is about the last place
    this.appearance.choose(this.appearance.choice);
    this.follow().catch((problem) => showProblem(problem.message));
  }

  // Shows a file of the user.
  async open(opening: Opening): Promise<void> {
    if (!this.frame.mayOpen(fileIn(opening.dropped ?? opening.file))) return;
    if (opening.dropped) this.dropped.set(opening.dropped, opening);
    await this.frame.open(opening);
  }

  // Shows what the URL names. If that can't be restored, says why, and shows the file's own run or
  // the start page instead.
  async follow(hash = location.hash.length > 1 ? location.hash : ''): Promise<void> {
    const isCurrent = this.frame.beginVisit();
    const words = new URLSearchParams((hash || builtInHash()).slice(1));
    const state = await stateIn(String(words));
    if (state && words.has('tour')) state.lesson = lessons[0].id;
    const opening = state && await this.openingOf(state);
    if (!isCurrent()) return;
    const problem = this.problemWith(state, opening);
    if (problem) {
      showProblem(problem);
      history.replaceState(history.state, '', '#');
      if (hash) return this.follow('');
    }
    const isElsewhere = ['bug', 'museum', 'runs'].some((word) => words.has(word));
    const shown = opening ?? (isElsewhere ? undefined : this.recorded);
    const isOwn = !hash || state?.origin || shown === this.recorded;
    if (shown && !problem)
      return this.frame.open({ ...shown, origin: isOwn ? this.origin : '' }, state);
    this.frame.leave();
    const bug = words.get('bug') ?? undefined;
    if (bug && !bugNamed(bug)) showProblem(`This page has no bug “${bug}”.`);
    if (words.has('bug') || words.has('museum')) this.museum.show(bug);
    else this.start.show();
  }

  // Returns why a state can't be shown, or ''.
  private problemWith(state: PageState | undefined, opening: Opening | undefined): string {
    if (!state) return 'This link is cut off or damaged, so its run can’t be opened.';
    if (state.origin && state.origin !== this.origin)
      return 'This file has been written again, so the page starts over with its new content.';
    if (opening) return '';
    if (state.dropped)
      return `The address can’t hold ${fileIn(state.dropped)}. Open that file again.`;
    if (state.lesson !== undefined) return `This page has no lesson “${state.lesson}”.`;
    return state.run === undefined ? '' : `This page has no run “${state.run}”.`;
  }

  private async openingOf(state: PageState): Promise<Opening | undefined> {
    const { dropped, name, run: id, scenario } = state;
    if (scenario) {
      const seed = state.seed || Script.from(scenario).seed || '1';
      return { name: name || 'A shared run', file: 'shared.scenario', scenario, seed };
    }
    if (dropped) return this.dropped.get(dropped);
    if (id === libraryRun.id)
      return { ...await this.readRecording(libraryRun.recording), id, name: libraryRun.name };
    const lesson = lessons.find((known) => known.id === state.lesson);
    if (lesson) return { ...lesson, name: lesson.title, file: `${lesson.id}.scenario` };
    const run = [sandbox, healthy, ...runs, ...bugs.map((bug) => bug.run)]
      .find((known) => known.id === id);
    return run && { ...run, name: run.title, moment: run.picture.time };
  }
}

const fileIn = (dropped: string) => dropped.split('/')[0];

// Returns a few letters that change with the text, or '' for no text.
function digest(text: string): string {
  let hash = 0;
  for (const letter of text) hash = Math.imul(hash ^ letter.codePointAt(0)!, 16777619);
  return text && (hash >>> 0).toString(36);
}
