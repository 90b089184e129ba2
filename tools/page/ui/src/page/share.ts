// Shares a run: as a link if the page is on a web server, and else as one file.
import { saveFile } from '../drawing/dom.js';
import { pageWith } from './own_html.js';
import { showToast } from './toast.js';

export async function sharePage(hash: string, name: string): Promise<void> {
  if (location.protocol === 'file:') {
    saveFile(`${name.toLowerCase().replace(/\W+/g, '_')}.html`, pageWith(hash), 'text/html');
    showToast('Saved one HTML file that opens with this run. Send it to anyone.');
    return;
  }
  const link = location.href.replace(/#.*$/, '') + hash;
  try {
    await navigator.clipboard.writeText(link);
    showToast('Link copied. It opens this run as you see it.');
  } catch {
    history.replaceState(history.state, '', hash);
    showToast('The address bar now has the link to share.');
  }
}
