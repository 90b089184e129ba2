// Decides what the page shows: a run, the start page, or the museum of bugs. The URL's hash says
// so, and the browser's Back button works.
import { byId } from '../drawing/dom.js';
import type { Simulates } from '../live/session_run.js';
import { BugMenu } from '../start/bug_menu.js';
import { bugNamed, bugs } from '../start/bugs.js';
import { Museum } from '../start/museum.js';
import { healthy, libraryRun, runs, sandbox, type StartRun } from '../start/runs.js';
import { StartPage } from '../start/start_page.js';
import { lessons } from '../tour/lessons.js';
import { type Address, readAddress } from './address.js';
import { Appearance } from './appearance.js';
import { Frame, type Opening } from './frame.js';
import { builtInHash } from './own_html.js';

export class Router {
  readonly frame: Frame;
  private readonly appearance = new Appearance(() => this.frame.draw());
  private readonly start: StartPage;
  private readonly museum: Museum;
  private readonly bugMenu: BugMenu;
  private place = ''; // what is shown, as part of the hash

  constructor(
    readonly simulator: Simulates, openFile: (file: File) => void,
    private readonly readRecording: (base64: string) => Promise<Opening>,
    private readonly recorded?: Opening) {
    const { appearance } = this;
    const showMuseum = () => this.go('museum');
    const openStart = () => this.go('runs');
    const open = (run: StartRun) => this.go(`run=${run.id}`);
    const common = {
      simulator, get theme() { return appearance.theme; }, openFile, open,
      toggleTheme: () => this.frame.toggleTheme(),
    };
    this.frame = new Frame({
      simulator, appearance, openStart, openBugs: (opener) => this.bugMenu.open(opener),
      titleOfBug: (name) => bugNamed(name)?.chip ?? name,
    });
    this.start = new StartPage(byId('start'), common);
    this.museum = new Museum(byId('museum'), common);
    this.bugMenu = new BugMenu({
      addToRun: (name) => void this.frame.addToRun(name), showRun: open, showMuseum,
    });
    addEventListener('popstate', () => void this.follow());
  }

  // Goes to a place and adds it to the browser's history.
  private go(place: string): void {
    history.pushState(null, '', `#${place}`);
    void this.follow();
  }

  // Shows what the URL names, unless it is already shown.
  async follow(): Promise<void> {
    const hash = location.hash.length > 1 ? location.hash : builtInHash();
    const address = await readAddress(hash);
    const words = new URLSearchParams(hash.replace(/^#/, ''));
    const lesson = lessons.find(({ id }) => words.has('tour') || id === words.get('lesson'));
    const place = address.scenario || (address.run ? `run=${address.run}` : '') ||
      (lesson ? `lesson=${lesson.id}` : '') ||
      (words.has('bug') ? `bug=${words.get('bug')}` : '') ||
      (['museum', 'runs'].find((word) => words.has(word)) ?? '');
    // A file that the user has opened covers the start page without changing `this.place`.
    if (place !== '' && place !== 'runs' && place === this.place) return;
    this.place = place;
    if (place === `run=${libraryRun.id}`) return this.openLibraryRun(address);
    const opening = this.openingOf(address) ??
      (lesson && { ...lesson, name: lesson.title, file: `${lesson.id}.scenario` });
    if (opening) return this.frame.open(opening, address);
    if (place === '' && this.recorded) return this.frame.open(this.recorded, address);
    this.frame.leave();
    if (words.has('bug') || words.has('museum')) this.museum.show(words.get('bug') ?? undefined);
    else this.start.show();
  }

  private async openLibraryRun(address: Address): Promise<void> {
    const { id, name, recording } = libraryRun;
    const opening = await this.readRecording(recording);
    if (this.place === `run=${id}`) await this.frame.open({ ...opening, id, name }, address);
  }

  private openingOf({ run: id, name, scenario, seed }: Address): Opening | undefined {
    if (scenario)
      return { name: name || 'A shared run', file: 'shared.scenario', scenario, seed: seed || '1' };
    const knownRuns = [sandbox, healthy, ...runs, ...bugs.map((bug) => bug.run)];
    const run = knownRuns.find((known) => known.id === id);
    return run && {
      name: run.title, id, file: run.file, scenario: run.scenario, seed: run.seed,
      moment: run.picture.time,
    };
  }
}
