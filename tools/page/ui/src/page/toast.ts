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

// Returns a function that hides this message, but no later one.
export function showToast(words: string, action?: ToastAction): () => void {
  const toast = byId('toast');
  const text = new Text(words);
  const hide = () => void (text.isConnected && toast.classList.remove('shown'));
  toast.replaceChildren(text);
  if (action)
    toast.append(' ', h('button', {
      click: () => {
        hide();
        action.run();
      },
    }, action.name));
  toast.classList.toggle('shown', words !== '');
  clearTimeout(timer);
  timer = window.setTimeout(hide, action ? long : short);
  return hide;
}
