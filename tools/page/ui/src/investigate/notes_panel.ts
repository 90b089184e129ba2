// The Notes tab. Notes are stored in the URL, so a shared link includes them.
import { h } from '../drawing/dom.js';
import { chain, eventLink } from './event_link.js';
import type { Model } from './model.js';

export function notesPanel(model: Model): Node[] {
  const { view } = model;
  const box = h('textarea', { id: 'note', rows: 3, placeholder: 'What did you find?' });
  box.value = view.notes.find((note) => note.seq === view.seq)?.text ?? '';
  const save = () => {
    const others = view.notes.filter((note) => note.seq !== view.seq);
    const text = box.value.trim();
    const notes = text ? [...others, { seq: view.seq, text }] : others;
    model.set({ notes: notes.sort((a, b) => a.seq - b.seq) });
  };
  return [
    h('label', { for: 'note' }, `Note on event ${view.seq}`), box,
    h('div', { class: 'row' }, h('button', { class: 'plain', click: save }, 'Save'),
      h('span', { class: 'quiet' },
        'Notes are stored in the page’s URL, so a shared link includes them.')),
    ...chain('Notes', view.notes.map((note) => eventLink(model, note.seq, note.text))),
  ];
}
