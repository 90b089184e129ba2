// The museum of bugs: the wrong line of each, what correct code does, and a run that fails.
import { type Room, rooms } from 'scenario-library';
import { h } from '../drawing/dom.js';
import { type Bug, bugNamed, bugs, museumWords } from './bugs.js';
import { type PictureHost, Pictures, themeButton } from './cards_pictures.js';
import { diffOf } from './diff.js';
import { MuseumFilter } from './museum_filter.js';
import { relationWords, withLinks } from './sources.js';

export class Museum {
  private readonly pictures = new Pictures(this.host);
  private readonly filter = new MuseumFilter((matches) => this.showOnly(matches));
  private readonly subjects = new Map<HTMLElement, Bug[]>(); // the bugs that each part is about
  private page: HTMLElement | undefined;

  constructor(private readonly box: HTMLElement, private readonly host: PictureHost) {}

  // Shows the museum in its box, at the bug with this name if there is one.
  show(name?: string): void {
    this.page ??= this.build();
    if (this.page.parentElement !== this.box) this.box.replaceChildren(this.page);
    this.box.hidden = false;
    document.title = 'Museum of Raft bugs · Whitewater';
    const bug = bugNamed(name ?? '');
    if (bug && !this.filter.accepts(bug)) this.filter.clear();
    if (bug) goTo(bug.name);
    else scrollTo(0, 0);
  }

  private showOnly(matches: Bug[]): void {
    for (const [part, subjects] of this.subjects)
      part.hidden = !subjects.some((bug) => matches.includes(bug));
  }

  // Returns `part`, which the filter will hide unless one of these bugs matches.
  private filtered(subjects: Bug[], part: HTMLElement): HTMLElement {
    this.subjects.set(part, subjects);
    return part;
  }

  private build(): HTMLElement {
    return h('div', { class: 's-page s-museum' },
      h('header', { class: 's-top' },
        h('a', { class: 's-home', href: '#runs' }, '← Whitewater'),
        themeButton(this.host)),
      h('div', { class: 's-museum-intro' },
        h('h1', {}, 'Museum of Raft bugs'),
        h('p', {}, `${museumWords} That Raft may have fixed it since. The ` +
          'other bugs only resemble a real one, come from a paper or our own tests, or are made ' +
          'up. Each says which.')),
      this.filter.element,
      this.pictures.problem,
      h('div', { class: 's-rooms' },
        this.contents(),
        h('div', {}, ...rooms.map((room) => this.filtered(bugsOf(room), this.room(room))))));
  }

  private contents(): HTMLElement {
    return h('nav', { class: 's-contents', 'aria-label': 'Bugs' }, ...rooms.flatMap((room) => [
      this.filtered(bugsOf(room), h('p', {}, room.title)),
      h('ul', {}, ...bugsOf(room).map((bug) =>
        this.filtered([bug], h('li', {}, h('a', { href: `#bug=${bug.name}` }, bug.title))))),
    ]));
  }

  private room(room: Room): HTMLElement {
    const id = `s-room-${room.id}`;
    return h('section', { 'aria-labelledby': id, class: 's-room' },
      h('h2', { id }, room.title),
      h('p', { class: 's-principle' }, room.text),
      ...bugsOf(room).map((bug) => this.filtered([bug], this.exhibit(bug))));
  }

  // A small screen has no room for the table of contents. The closed exhibits take its place.
  private exhibit(bug: Bug): HTMLElement {
    return h('article', { class: 's-exhibit', id: `bug=${bug.name}`, tabindex: -1 },
      h('details', { open: matchMedia('(min-width: 1181px)').matches },
        h('summary', {}, h('h3', {}, bug.title)),
        h('div', { class: 's-exhibit-body' },
          h('dl', {},
            h('dt', {}, 'Correct behavior'), h('dd', {}, bug.rule),
            h('dt', {}, 'The problem'), h('dd', {}, bug.text),
            h('dt', {}, 'Watch for'), h('dd', {}, bug.watchFor),
            h('dt', {}, 'In our run'), h('dd', { class: 's-consequence' }, bug.consequence),
            h('dt', {}, relationWords[bug.relation]), h('dd', {}, ...withLinks(bug.sources)),
            h('dt', {}, 'Its name'), h('dd', {}, h('a', { href: `#bug=${bug.name}` }, bug.name))),
          this.failure(bug),
          diffOf(bug))));
  }

  // Returns a link to the run that fails, with a picture of that moment.
  private failure({ name, run, title }: Bug): HTMLElement {
    const caption = h('span', { class: 's-caption' });
    // Back then returns to this bug.
    const click = () => history.replaceState(history.state, '', `#bug=${name}`);
    return h('a', { href: `#run=${run.id}`, class: 's-failure', click },
      this.pictures.add(run, (conflict) => (caption.textContent = conflict?.title ?? '')), caption,
      h('strong', {}, 'Show me how it fails', h('span', { class: 's-hidden' }, `: ${title}`)));
  }
}

function goTo(name: string): void {
  const exhibit = document.getElementById(`bug=${name}`)!;
  exhibit.querySelector('details')!.open = true;
  exhibit.scrollIntoView({ block: 'start' });
  exhibit.focus({ preventScroll: true });
}

function bugsOf({ id }: Room): Bug[] {
  return bugs.filter(({ room }) => room === id);
}
