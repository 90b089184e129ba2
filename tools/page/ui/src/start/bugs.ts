// The planted bugs, each with a run that fails.
import { planted, type PlantedBug } from 'scenario-library';
import { aboutOf } from '../engine/scenario.js';
import { runOf, runs, type StartRun } from './runs.js';

export interface Bug extends PlantedBug {
  run: StartRun;
  watchFor: string; // what happens in that run
}

export const bugs: Bug[] = planted.map((bug) => {
  const { name, text, time, title } = bug;
  const run = runs.find((one) => one.bug === name) ??
    runOf(`bug_demos/${name}`, { title, text, time, bug: name });
  return { ...bug, run, watchFor: aboutOf(run) };
});

// The bugs of the menu “Add a bug”.
export const listed = bugs.filter(({ menu }) => menu > 0).sort((a, b) => a.menu - b.menu);

export const museumWords = `We planted ${bugs.length} bugs in Whitewater’s own Raft, so that you ` +
  `can watch each one fail. For ${bugs.filter(({ relation }) => relation === 'seen in').length} ` +
  'of them, a link shows the same mistake in another Raft.';

export function bugNamed(name: string): Bug | undefined {
  return bugs.find((bug) => bug.name === name);
}
