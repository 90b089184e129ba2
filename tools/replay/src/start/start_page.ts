// The start page: what Whitewater is, a cluster to begin with, and twelve runs.
import { h } from '../drawing/dom.js';
import { bugs } from './bugs.js';
import { cardOf, linkTo } from './cards.js';
import { type PictureHost, Pictures, whenIdle } from './cards_pictures.js';
import { busy, healthy, runs, type StartRun } from './runs.js';
import { LiveDrawing } from './start_page_drawing.js';

export interface StartHost extends PictureHost {
  open(run: StartRun): void;
  openFile(file: File): void;
  toggleTheme(): void;
  showMuseum(): void;
}

export class StartPage {
  private readonly drawing: LiveDrawing;
  private readonly pictures: Pictures;
  private readonly problem = h('p', { class: 's-problem', role: 'status', hidden: true });
  private page: HTMLElement | undefined;

  constructor(private readonly box: HTMLElement, private readonly host: StartHost) {
    this.drawing = new LiveDrawing(host, busy);
    // The button “Start with a healthy cluster” does the same for the keyboard.
    this.drawing.canvas.addEventListener('click', () => host.open(healthy));
    this.pictures = new Pictures(host, (reason) => this.say(reason));
  }

  // Shows the page in its box, in place of what was there.
  show(): void {
    this.page ??= this.build();
    this.box.replaceChildren(this.page);
    this.box.hidden = false;
    document.title = 'Whitewater';
  }

  private build(): HTMLElement {
    const page = h('div', { class: 's-page s-start' },
      this.header(), this.introduction(), this.runs(), this.museum());
    this.listenForFiles(page);
    // The text is there first. Only the pictures need the simulator.
    whenIdle(() => void this.drawing.begin().catch((problem: Error) => this.say(problem.message)));
    return page;
  }

  private header(): HTMLElement {
    const { host } = this;
    const input = h('input', {
      type: 'file', hidden: true, 'aria-label': 'A trace or a scenario',
      change: () => {
        if (input.files?.[0]) host.openFile(input.files[0]);
        input.value = ''; // so that the same file can be opened again
      },
    });
    const bugLink = linkTo('#museum', () => host.showMuseum(), { class: 's-quiet-link s-wide' });
    bugLink.append('Museum of bugs');
    return h('header', { class: 's-top' },
      h('strong', {}, 'Whitewater'),
      bugLink, input,
      h('button', {
        class: 's-button', title: 'Open a trace or a scenario file', click: () => input.click(),
      }, 'Open a file'),
      h('button', {
        class: 's-theme', 'aria-label': 'Light or dark', title: 'Light or dark',
        click: () => host.toggleTheme(),
      }, '◐'));
  }

  private introduction(): HTMLElement {
    return h('div', { class: 's-intro' },
      h('div', { class: 's-words' },
        h('h1', {}, 'Five servers keep one log. ', h('span', {}, 'Try to make them disagree.')),
        h('p', {}, 'A real Raft cluster, simulated in your browser. Crash servers, partition the ' +
          'network, or add a bug. Every click becomes a line of a scenario file that you can ' +
          'save, share, and run again.'),
        h('button', { class: 's-button s-main s-big', click: () => this.host.open(healthy) },
          'Start with a healthy cluster')),
      this.drawing.element);
  }

  private runs(): HTMLElement {
    return h('section', { 'aria-labelledby': 's-runs' },
      h('h2', { id: 's-runs' }, 'Or start with one of these runs'),
      this.problem,
      h('ul', { class: 's-cards' },
        ...runs.map((run) => cardOf(run, this.pictures, (chosen) => this.host.open(chosen)))));
  }

  private museum(): HTMLElement {
    const link = linkTo('#museum', () => this.host.showMuseum(), { class: 's-button' });
    link.append('Visit the museum of bugs');
    return h('section', { class: 's-band', 'aria-labelledby': 's-band' },
      h('div', {},
        h('h2', { id: 's-band' }, 'One wrong line is enough'),
        h('p', {}, `Real Raft implementations had these ${bugs.length} bugs. See the line that ` +
          'was wrong, and watch it fail.')),
      link);
  }

  // Says once why the pictures are missing.
  private say(reason: string): void {
    if (!this.problem.hidden) return;
    this.problem.textContent =
      `The pictures are missing: ${reason}. You can still open a trace file.`;
    this.problem.hidden = false;
  }

  private listenForFiles(page: HTMLElement): void {
    const mark = (isOver: boolean) => page.classList.toggle('s-dropping', isOver);
    page.addEventListener('dragover', (event) => {
      event.preventDefault();
      mark(event.dataTransfer?.types.includes('Files') ?? false);
    });
    page.addEventListener('dragleave', (event) => {
      if (!page.contains(event.relatedTarget as Node | null)) mark(false);
    });
    page.addEventListener('drop', (event) => {
      event.preventDefault();
      event.stopPropagation();
      mark(false);
      const file = event.dataTransfer?.files[0];
      if (file) this.host.openFile(file);
    });
  }
}
