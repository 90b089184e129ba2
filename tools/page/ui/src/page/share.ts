// Shares a run: as a link if the page is on a web server, and else as one file.
import { saveFile } from '../drawing/dom.js';
import { pageWith } from './own_html.js';

export async function sharePage(
  hash: string, name: string, say: (words: string) => void): Promise<void> {
  if (location.protocol === 'file:') {
    saveFile(`${name.toLowerCase().replace(/\W+/g, '_')}.html`, pageWith(hash), 'text/html');
    say('Saved one HTML file that opens with this run. Send it to anyone.');
    return;
  }
  const link = location.href.replace(/#.*$/, '') + hash;
  try {
    await navigator.clipboard.writeText(link);
    say('Link copied. It opens this run as you see it.');
  } catch {
    history.replaceState(history.state, '', hash);
    say('The address bar now has the link to share.');
  }
}
