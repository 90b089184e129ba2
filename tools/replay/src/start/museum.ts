// The museum of bugs: the wrong line of each, what correct code does, and a run that fails.
import { type Room, rooms } from 'scenario-library';
import { h } from '../drawing/dom.js';
import { type Bug, bugNamed, bugs } from './bugs.js';
import { linkTo } from './cards.js';
import { type PictureHost, Pictures } from './cards_pictures.js';
import { diffOf } from './diff.js';
import type { StartRun } from './runs.js';

export interface MuseumHost extends PictureHost {
  open(run: StartRun): void;
  showMuseum(name: string): void; // calls show() after changing the URL
  toggleTheme(): void;
}

export class Museum {
  private readonly pictures: Pictures;
  private readonly problem = h('p', { class: 's-problem', role: 'status', hidden: true });
  private page: HTMLElement | undefined;

  constructor(private readonly box: HTMLElement, private readonly host: MuseumHost) {
    this.pictures = new Pictures(host, (reason) => {
      if (this.problem.hidden) this.problem.textContent = `The pictures are missing: ${reason}.`;
      this.problem.hidden = false;
    });
  }

  // Shows the museum in its box, at the bug with this name if there is one.
  show(name?: string): void {
    this.page ??= this.build();
    if (this.page.parentElement !== this.box) this.box.replaceChildren(this.page);
    this.box.hidden = false;
    document.title = 'Museum of Raft bugs · Whitewater';
    if (name !== undefined && bugNamed(name)) goTo(name);
    else scrollTo(0, 0);
  }

  private build(): HTMLElement {
    return h('div', { class: 's-page s-museum' },
      h('header', { class: 's-top' },
        h('a', { class: 's-home', href: '#runs' }, '← Whitewater'),
        h('button', {
          class: 's-theme', 'aria-label': 'Light or dark', title: 'Light or dark',
          click: () => this.host.toggleTheme(),
        }, '◐')),
      h('div', { class: 's-museum-intro' },
        h('h1', {}, 'Museum of Raft bugs'),
        h('p', {}, `Real implementations of Raft had these ${bugs.length} bugs. Most were a ` +
          'single wrong line. Each is planted in the Raft of this page, so that you can watch it ' +
          'fail.')),
      this.problem,
      h('div', { class: 's-rooms' },
        this.contents(),
        h('div', {}, ...rooms.map((room) => this.room(room)))));
  }

  private contents(): HTMLElement {
    const isWide = matchMedia('(min-width: 701px)').matches;
    return h('nav', { class: 's-contents', 'aria-label': 'Bugs' },
      h('details', { open: isWide },
        h('summary', {}, `All ${bugs.length} bugs`),
        h('div', {}, ...rooms.map((room) => h('div', {},
          h('p', {}, room.title),
          h('ul', {}, ...bugsOf(room).map((bug) =>
            h('li', {}, this.linkToBug(bug, bug.title)))))))));
  }

  private linkToBug({ name }: Bug, text: string, label?: string): HTMLElement {
    const link = linkTo(`#bug=${name}`, () => this.host.showMuseum(name),
      label === undefined ? {} : { 'aria-label': label, title: label, class: 's-anchor' });
    link.append(text);
    return link;
  }

  private room(room: Room): HTMLElement {
    const id = `s-room-${room.id}`;
    return h('section', { 'aria-labelledby': id, class: 's-room' },
      h('h2', { id }, room.title),
      h('p', { class: 's-principle' }, room.text),
      ...bugsOf(room).map((bug) => this.exhibit(bug)));
  }

  private exhibit(bug: Bug): HTMLElement {
    return h('article', { class: 's-exhibit', id: `bug=${bug.name}`, tabindex: -1 },
      h('div', { class: 's-exhibit-words' },
        h('h3', {}, bug.title, ' ', this.linkToBug(bug, '#', `Link to “${bug.title}”`)),
        h('dl', {},
          h('dt', {}, 'Correct'), h('dd', {}, bug.rule),
          h('dt', {}, 'The bug'), h('dd', {}, bug.text),
          h('dt', {}, 'It leads to'), h('dd', { class: 's-consequence' }, bug.consequence),
          h('dt', {}, 'It was in'), h('dd', {}, bug.sources))),
      this.failure(bug),
      diffOf(bug));
  }

  // Returns a link to the run that fails, with a picture of that moment.
  private failure({ run, title }: Bug): HTMLElement {
    const caption = h('span', { class: 's-caption' });
    const link = linkTo(`#run=${run.id}`, () => this.host.open(run), { class: 's-failure' });
    link.append(
      this.pictures.add(run, (conflict) => (caption.textContent = conflict?.title ?? '')), caption,
      h('strong', {}, 'Show me how it fails', h('span', { class: 's-hidden' }, `: ${title}`)));
    return link;
  }
}

function goTo(name: string): void {
  const exhibit = document.getElementById(`bug=${name}`)!;
  exhibit.scrollIntoView({ block: 'start' });
  exhibit.focus({ preventScroll: true });
}

function bugsOf({ id }: Room): Bug[] {
  return bugs.filter(({ room }) => room === id);
}
