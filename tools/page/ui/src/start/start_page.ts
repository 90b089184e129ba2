// The start page: what Whitewater is for, a real library's bug, the tour, and runs to play with.
import { h } from '../drawing/dom.js';
import { lessons } from '../tour/lessons.js';
import { museumWords } from './bugs.js';
import { type PictureHost, Pictures, themeButton, whenIdle } from './cards_pictures.js';
import { busy, libraryRun, runs, sandbox, type StartRun } from './runs.js';
import { LiveDrawing } from './start_page_drawing.js';

export interface StartHost extends PictureHost {
  open(run: StartRun): void;
  openFile(file: File): void;
}

const tagline = 'Deterministic simulation testing for Raft';
const commands = [
  ['In your Raft’s repository:', 'whitewater init\nwhitewater test'],
  ['Or fuzz a library with a bundled adapter:', 'whitewater explore --swarm --raft @etcd'],
];

export class StartPage {
  private readonly drawing = new LiveDrawing(this.host, busy);
  private readonly pictures = new Pictures(this.host, ' You can still open a trace file.');
  private page: HTMLElement | undefined;

  constructor(private readonly box: HTMLElement, private readonly host: StartHost) {
    // The button “Open the sandbox” does the same for the keyboard.
    this.drawing.picture.addEventListener('click', () => host.open(sandbox));
  }

  // Shows the page in its box, in place of what was there.
  show(): void {
    this.page ??= this.build();
    this.box.replaceChildren(this.page);
    this.box.hidden = false;
    document.title = `Whitewater · ${tagline}`;
  }

  private build(): HTMLElement {
    const page = h('div', { class: 's-page s-start' },
      this.header(), this.introduction(), h('div', { class: 's-pair' }, libraryBug(), tour()),
      this.runs(), museum());
    markWhileDragging(page);
    // The text is there first. Only the pictures need the simulator.
    whenIdle(() => void this.drawing.begin().catch((problem) => this.pictures.fail(problem)));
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
    return h('header', { class: 's-top' },
      h('strong', {}, 'Whitewater'),
      h('a', { href: '#museum', class: 's-quiet-link s-wide' }, 'Museum of bugs'), input,
      h('button', {
        class: 's-button', title: 'Open a trace or a scenario file', click: () => input.click(),
      }, 'Open a file'),
      themeButton(host));
  }

  private introduction(): HTMLElement {
    return h('div', { class: 's-intro' },
      h('div', { class: 's-words' },
        h('h1', {}, tagline),
        h('p', {}, 'Whitewater fuzzes your Raft on a simulated network, disks, and clocks. It ' +
          'injects faults, and checks safety, linearizability, and liveness. Failures are shrunk ' +
          'and reproduce from a seed. New to Raft? ', h('a', { href: '#tour' }, 'Take the tour'),
        ', or ', h('a', { href: `#run=${sandbox.id}` }, 'break a cluster yourself'), '.'),
        h('pre', {}, ...commands.flatMap(([comment, lines]) =>
          [h('span', { class: 's-quiet' }, `# ${comment}\n`), `${lines}\n`]))),
      this.drawing.element);
  }

  private runs(): HTMLElement {
    return h('div', {},
      band('Five servers replicate one log. Try to make them disagree.',
        [`#run=${sandbox.id}`, 'Open the sandbox'],
        h('p', {}, 'Whitewater’s own Raft runs in your browser. Crash servers, partition the ' +
          'network, or add a bug, and save the result as a scenario. Or start from a run below.')),
      this.pictures.problem,
      h('ul', { class: 's-cards' }, ...runs.map((run) => h('li', {}, this.card(run)))));
  }

  private card(run: StartRun): HTMLElement {
    return h('a', { href: `#run=${run.id}`, class: 's-card' },
      this.pictures.add(run),
      h('div', { class: 's-card-text' },
        h('h3', {}, run.title),
        h('p', {}, run.text),
        run.bug !== undefined && h('p', { class: 's-with-bug' }, 'with a planted bug')));
  }
}

// Marks the page while a file is dragged over it. main.ts opens the files that are dropped.
function markWhileDragging(page: HTMLElement): void {
  const mark = (isOver: boolean) => page.classList.toggle('s-dropping', isOver);
  page.addEventListener('dragover', (event) =>
    mark(event.dataTransfer?.types.includes('Files') ?? false));
  page.addEventListener('dragleave', (event) => {
    if (!page.contains(event.relatedTarget as Node | null)) mark(false);
  });
  page.addEventListener('drop', () => mark(false));
}

// Returns a box with a heading, some text, and one link that looks like a button.
function band(title: string, [href, action]: string[], ...text: HTMLElement[]): HTMLElement {
  return h('section', { class: 's-band', 'aria-label': title },
    h('div', {}, h('h2', {}, title), ...text), h('a', { href, class: 's-button' }, action));
}

function libraryBug(): HTMLElement {
  return band(libraryRun.name, [`#run=${libraryRun.id}`, 'See how it happens'],
    h('p', {}, 'VerifyLeader counts a non-voter’s reply toward its quorum. If a partition leaves ' +
      'a deposed leader connected to that non-voter, it serves a stale read.'),
    h('p', {}, 'This is a recording of the real library. We found the bug by reading its ' +
      'source, and haven’t reported it.'));
}

function tour(): HTMLElement {
  return band(`Learn Raft in ${lessons.length} lessons`, ['#tour', 'Start the first lesson'],
    h('ol', {}, ...lessons.map(({ id, title }) =>
      h('li', {}, h('a', { href: `#lesson=${id}` }, title)))));
}

function museum(): HTMLElement {
  return band('One wrong line can be enough', ['#museum', 'Visit the museum of bugs'],
    h('p', {}, museumWords));
}
