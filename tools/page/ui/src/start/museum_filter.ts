// The fields that narrow the museum down to some of its bugs.
import { h } from '../drawing/dom.js';
import { type Bug, bugs } from './bugs.js';

export class MuseumFilter {
  private readonly search = h('input', {
    type: 'search', 'aria-label': 'Filter the bugs',
    placeholder: 'Filter: vote, stale read, etcd …',
  });
  private readonly onlySeen = h('input', { type: 'checkbox' });
  private readonly count = h('p', { class: 's-quiet', role: 'status' }, countWords(bugs.length));
  readonly element = h('div', { class: 's-filter', role: 'search', input: () => this.apply() },
    this.search, h('label', {}, this.onlySeen, 'Seen in another Raft'), this.count);

  constructor(private readonly showOnly: (matches: Bug[]) => void) {}

  clear(): void {
    this.search.value = '';
    this.onlySeen.checked = false;
    this.apply();
  }

  // Returns true if the bug has each word of the search, and the wanted origin.
  accepts(bug: Bug): boolean {
    if (this.onlySeen.checked && bug.relation !== 'seen in') return false;
    const { consequence, name, room, rule, sources, text, title, watchFor } = bug;
    const fields = [consequence, name, room, rule, sources, text, title, watchFor];
    const exhibit = plain(fields.join(' '));
    return plain(this.search.value).split(/\s+/).every((word) => exhibit.includes(word));
  }

  private apply(): void {
    const matches = bugs.filter((bug) => this.accepts(bug));
    this.count.textContent = countWords(matches.length);
    this.showOnly(matches);
  }
}

// Returns a text as people type it.
function plain(text: string): string {
  return text.toLowerCase().replaceAll('’', "'");
}

function countWords(count: number): string {
  return count === 0 ? 'No bug matches. Try fewer words.' : `${count} of ${bugs.length} bugs`;
}
