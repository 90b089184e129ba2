// Shows a message at the bottom of the page for some seconds, perhaps with a button. Screen readers
// read it aloud. An empty message hides the last one.
import { byId, h } from '../drawing/dom.js';

export interface ToastAction {
  name: string;
  run(): void;
}

const short = 3500; // ms
const long = 8000; // ms, if there is a button

let timer = 0;

// Shows a message that stays until the user closes it, or until the next one.
export function showProblem(words: string, action = { name: 'Close', run: () => {} }): void {
  showToast(words, action);
  clearTimeout(timer);
}

export function showToast(words: string, action?: ToastAction): void {
  const toast = byId('toast');
  const hide = () => toast.classList.remove('shown');
  if (words === '') return hide();
  toast.replaceChildren(words);
  if (action)
    toast.append(' ', h('button', {
      click: () => {
        hide();
        action.run();
      },
    }, action.name));
  toast.classList.add('shown');
  clearTimeout(timer);
  timer = window.setTimeout(hide, action ? long : short);
}
