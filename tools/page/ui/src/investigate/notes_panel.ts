// The Notes tab. Each letter is kept as it is typed, in the URL, so a shared link includes it.
import { h } from '../drawing/dom.js';
import type { Seq } from '../engine/trace.js';
import { chain, eventLink } from './event_link.js';
import type { Model } from './model.js';

export class NotesPanel {
  private readonly label = h('label', { for: 'note' });
  private readonly box = h('textarea',
    { id: 'note', rows: 3, placeholder: 'What did you find?', input: () => this.keep() });
  private readonly list = h('div');
  readonly nodes = [this.label, this.box,
    h('p', { class: 'quiet' }, 'Notes are saved in the URL as you type.'),
    this.list];
  private seq: Seq = 0; // the event whose note is in the box

  constructor(private readonly model: Model) {}

  show(): void {
    const { box, model } = this;
    const { notes } = model.view;
    // While the user types, the box stays with its event, even if the run plays on.
    if (document.activeElement !== box) {
      this.seq = model.view.seq;
      box.value = notes.find(({ seq }) => seq === this.seq)?.text ?? '';
    }
    this.label.textContent = `Note on event ${this.seq}`;
    const hadFocus = this.list.contains(document.activeElement);
    this.list.replaceChildren(
      ...chain('Notes', notes.map(({ seq, text }) => eventLink(model, seq, text))));
    if (hadFocus) this.list.querySelector<HTMLElement>('[aria-current]')?.focus();
  }

  private keep(): void {
    const { model, seq } = this;
    const others = model.view.notes.filter((note) => note.seq !== seq);
    const text = this.box.value.trim();
    const notes = text ? [...others, { seq, text }] : others;
    model.set({ notes: notes.sort((a, b) => a.seq - b.seq) });
  }
}
