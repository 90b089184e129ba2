// The colors of the canvases; style.css repeats them. Each has one meaning: green is safe, red is
// harm, brown is a fault, plum is a vote, and blue is what the reader chooses or should look at.
// Pale fills are terms. Roles and the other messages differ by their shapes.
import type { Sort } from '../engine/messages.js';

export interface Theme {
  name: 'light' | 'dark';
  paper: string;
  panel: string;
  lane: string;
  line: string;
  ink: string;
  quiet: string;
  faint: string;
  violation: string;
  fault: string;
  bad: string; // text about a violation
  message: Record<Sort, string>;
  commit: string;
  accent: string;
  shade: string; // lies over later events; it is light, because a failure comes after its cause
  terms: string[]; // used in rotation, from term 1 on
}

export const light: Theme = {
  name: 'light', paper: '#f8f5ee', panel: '#fffefb', lane: '#efebe1', line: '#ddd7c9',
  ink: '#17202e', quiet: '#454d5a', faint: '#bdb8ab',
  violation: '#b3141f', bad: '#a3101a', fault: '#94490a', commit: '#0c8a43', accent: '#1d46c8',
  shade: '#00000010',
  message: {
    vote: '#8c1f82', entries: '#17202e', heartbeat: '#454d5a', snapshot: '#17202e',
    client: '#17202e',
  },
  terms: ['#b1e0f5', '#ffdf78', '#d6c6ff', '#ffc6dc', '#dccfb6'],
};

export const dark: Theme = {
  name: 'dark', paper: '#10151d', panel: '#171d27', lane: '#202834', line: '#303a48',
  ink: '#f1eee6', quiet: '#c2c7cf', faint: '#525d6c',
  violation: '#ff5566', bad: '#ff8791', fault: '#f5a25a', commit: '#45e08a', accent: '#8fb0ff',
  shade: '#00000018',
  message: {
    vote: '#f08fe4', entries: '#f1eee6', heartbeat: '#c2c7cf', snapshot: '#f1eee6',
    client: '#f1eee6',
  },
  terms: ['#114e6e', '#5e4b00', '#4d3a96', '#7a2a52', '#4d4942'],
};

// Term 0 has no color, because it has no leader and no entries.
export function termColor({ panel, terms }: Theme, term: number): string {
  return terms[(term - 1) % terms.length] ?? panel;
}
