// The planted bugs, each with a run that fails.
import { planted, type PlantedBug } from 'scenario-library';
import { runOf, runs, type StartRun } from './runs.js';

export interface Bug extends PlantedBug {
  run: StartRun;
  watchFor: string; // what happens in that run
}

// Returns the comment at the top of a scenario as one line.
function openingComment(scenario: string): string {
  const comment = /^(#.*\n)+/.exec(scenario)?.[0] ?? '';
  return comment.replace(/^#|\n/gm, '').trim();
}

export const bugs: Bug[] = planted.map((bug) => {
  const { name, text, time, title } = bug;
  const run = runs.find((one) => one.bug === name) ??
    runOf(`bug_demos/${name}`, { title, text, time, bug: name });
  return { ...bug, run, watchFor: openingComment(run.scenario) };
});

// The bugs of the menu “Add a bug”.
export const listed = bugs.filter(({ menu }) => menu > 0).sort((a, b) => a.menu - b.menu);

export const museumWords = `We planted ${bugs.length} bugs in Whitewater’s own Raft, so that you ` +
  `can watch each one fail. For ${bugs.filter(({ relation }) => relation === 'seen in').length} ` +
  'of them, a link shows the same mistake in another Raft.';

export function bugNamed(name: string): Bug | undefined {
  return bugs.find((bug) => bug.name === name);
}
