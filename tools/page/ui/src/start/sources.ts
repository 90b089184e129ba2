// Says where a planted bug comes from, with links.
import { h } from '../drawing/dom.js';

export const relationWords = { 'seen in': 'Seen in', similar: 'Similar to', origin: 'Origin' };

// An address, or GitHub's short name of an issue or a commit: tikv/tikv#994, willemt/raft@285fdff.
const reference = /(https:\/\/\S*[\w/]|[\w-]+\/[\w.-]+[#@][\da-f]+)/;

// Returns the parts of a text, with a link for each reference.
export function withLinks(text: string): (HTMLElement | string)[] {
  return text.split(reference).map((part, i) => {
    if (i % 2 === 0) return part;
    // GitHub forwards from /issues/ to a pull request that has this number.
    const href = part.startsWith('https:') ? part
      : `https://github.com/${part.replace('#', '/issues/').replace('@', '/commit/')}`;
    return h('a', { href, target: '_blank', rel: 'noreferrer' }, part.replace('https://', ''));
  });
}
