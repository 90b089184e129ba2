// What gestures do to a scenario and its run. Returns new states, and never changes an old one.
import type { Seq } from '../engine/trace.js';
import { dropOf, isDroppedIn } from './message_drop.js';
import {
  atStep, type Cut, cutAt, release, Script, startedSteps, timeAfter,
} from './script.js';
import { failedStep, Mistakes, type Played, type Player } from './session_run.js';

// A scenario and its run, as far as the user has seen it.
export interface Shown extends Played {
  until: number; // how far the run goes (µs)
  end: number; // the last moment that has been shown (µs)
  isEdited: boolean;
}

export interface Change {
  shown: Shown;
  removed: number; // later steps that the gesture removed
  leftOut: string[]; // steps that can't run anymore
  warning?: string; // about a step that fails, after which no other one runs
}

// Returns how far to simulate if the user is at this time, so that the run rarely gets too short.
export const horizon = (time: number) => Math.ceil(time * 1.1) + 2_000_000;

// After a gesture, people wait for the picture, so the run is short and gets longer later.
const shortHorizon = 2_000_000;

// Adds a step right after the events that have happened by `time`, and removes later steps.
export async function addStep(
  player: Player, shown: Shown, step: string, time: number): Promise<Change> {
  const at = timeAfter(shown.run, time);
  const { script: rest, removed } = await cutAfter(player, shown, at);
  const script = rest.append(atStep(at), step);
  const until = at + shortHorizon;
  const own = script.steps.at(-1)!.id;
  const { leftOut, ...played } = await player.playWhatRuns(script, { until }, own);
  return { shown: { ...played, until, end: at, isEdited: true }, removed, leftOut };
}

// Adds the step that drops a message, and removes the steps after its sending. The run is shown up
// to `time`.
export async function addDrop(
  player: Player, shown: Shown, send: Seq, time: number): Promise<Change> {
  const { run } = shown;
  const { before, step } = dropOf(run, send);
  const at = timeAfter(run, run.trace.events.time[send] - (before < 0 ? 1 : 0));
  const { script: rest, removed } = await cutAfter(player, shown, at);
  const script = before < 0 ? rest.append(atStep(at), step) : rest.insert(before, step);
  const end = Math.max(at, time);
  const until = end + shortHorizon;
  const { leftOut, ...played } = await player.playWhatRuns(script, { until });
  if (!isDroppedIn(played.run, run, send)) throw new Error('No step can drop only this message.');
  return { shown: { ...played, until, end, isEdited: true }, removed, leftOut };
}

// Returns the script with only what has happened before `at`. Nothing is left that would wait.
async function cutAfter(player: Player, { script, run }: Shown, at: number): Promise<Cut> {
  const cut = cutAt(script, run, run.seqAt(at - 1));
  if (!cut.last || await isOver(player, cut.script, at)) return cut;
  return { ...cut, script: release(cut.script, cut.last) };
}

// Returns true if a step after the last one can start by this time.
async function isOver(player: Player, script: Script, at: number): Promise<boolean> {
  const trial = script.append(atStep(at));
  const { run, report } = await player.play(trial, { until: at });
  return startedSteps(run).length === trial.steps.length && !failedStep(report);
}

// Replaces the script but keeps all steps that can still run.
export async function changeScript(player: Player, shown: Shown, script: Script): Promise<Change> {
  const { until, end } = shown;
  let { leftOut, ...played } = await player.playWhatRuns(script, { until });
  if (startedSteps(played.run).length < played.script.steps.length) {
    // Some steps start later than the run goes, so run all of them to see whether they can.
    const whole = await player.playWhatRuns(played.script, {});
    if (whole.leftOut.length > 0) played = await player.play(whole.script, { until });
    leftOut = [...leftOut, ...whole.leftOut];
  }
  return { shown: { ...played, until, end, isEdited: true }, removed: 0, leftOut };
}

// Goes back to before the last step that the student has added to a task. An address has the steps,
// but not the earlier runs that Undo usually returns to.
export async function withoutLastStep(player: Player, shown: Shown, task: string): Promise<Shown> {
  const { run, script } = shown;
  const [given, rest] = [Script.from(task), script.remove(script.steps.at(-1)?.id ?? 0)];
  const isEdited = rest.steps.some(({ code }, i) => code !== given.steps[i]?.code);
  const end = Math.min(shown.end, run.trace.events.time[startedSteps(run).at(-1) ?? 0]);
  return { ...(await changeScript(player, shown, isEdited ? rest : given)).shown, end, isEdited };
}

// Replaces the whole text. Adds the seed if the text has none. Throws Mistakes.
export async function replaceText(
  player: Player, { until, end }: Shown, text: string, seed: string): Promise<Change> {
  const typed = Script.from(text);
  const script = typed.seed !== undefined ? typed : typed.set('seed', seed);
  try {
    const played = await player.play(script, { until });
    const warning = await warningOf(player, played, typed);
    return { shown: { ...played, until, end, isEdited: true }, removed: 0, leftOut: [], warning };
  } catch (error) {
    throw error instanceof Mistakes ? error.in(script, typed) : error;
  }
}

// Says which step of the text fails, if one does.
async function warningOf(
  player: Player, played: Played, typed: Script): Promise<string | undefined> {
  const { run, script } = played;
  const isWhole = startedSteps(run).length === script.steps.length;
  const { report } = isWhole ? played : await player.play(script, {}).catch(() => played);
  const failure = failedStep(report);
  if (!failure) return undefined;
  const line = typed.lineOfId(script.idOfLine(failure.line));
  return `Line ${line} fails, so no later step runs. ${failure.sentence}`;
}

// Ends the script with the last moment that has been shown, so that the liveness phase starts then.
// Removes steps that aren't over. If `later` says to keep them, the script ends with them.
export async function endScript(
  player: Player, shown: Shown, later: 'kept' | 'removed'): Promise<Script> {
  const at = timeAfter(shown.run, shown.end);
  const cut = await cutAfter(player, shown, at);
  if (later === 'kept' && cut.script !== shown.script) return shown.script;
  return cut.script.append(atStep(at));
}

// Runs the script as a file that repeats what has been shown, and then has its liveness phase.
export async function finishAsShown(player: Player, shown: Shown): Promise<Played> {
  const script = await endScript(player, shown, 'kept');
  // The added `at` is left out if it is in the past. A step of the user that fails must stay.
  const played = await player.finish(script, script !== shown.script && !failedStep(shown.report));
  if (played.report.verdict !== 'vacuous' || !shown.isEdited) return played;
  // In an experiment, a write that gets no answer is a result, and no mistake.
  const lenient = await player.finish(played.script.set('lenient', 'on'), false);
  return lenient.fingerprint === played.fingerprint ? lenient : played;
}
