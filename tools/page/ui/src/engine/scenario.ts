// Reads the scenario text in a trace's header.
import { escapeUnsafe } from './text.js';
import type { Header } from './trace.js';

// Returns the opening comment, which says what the run is about, or '' if there is none.
export function aboutOf({ scenario }: Pick<Header, 'scenario'>): string {
  const lines = scenario.split('\n');
  const end = lines.findIndex((line) => !line.startsWith('#'));
  const comment = lines.slice(0, end < 0 ? lines.length : end).map((line) => line.slice(1).trim());
  return escapeUnsafe(comment.join(' ').trim());
}

// Returns the name of the planted bug, such as "vote before persist", or '' if there is none.
export function mutationOf(header: Header): string {
  const found = /^[ \t]*mutation\s+"?(\w+)/m.exec(header.scenario);
  return found ? found[1].replaceAll('_', ' ') : '';
}
