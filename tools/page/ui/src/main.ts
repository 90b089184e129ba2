// Entry point: reads the trace in the page, or a file that the user opens, and shows it. A page
// without a trace begins with the start page.
import { byId } from './drawing/dom.js';
import { Damage, messageOf } from './engine/damage.js';
import { compile } from './engine/instance.js';
import { readTracesWith } from './engine/read.js';
import { parseReport } from './engine/report.js';
import { Run } from './engine/run.js';
import { stateHash } from './engine/state_hash.js';
import { escapeUnsafe, textToBytes } from './engine/text.js';
import { failureTitle } from './engine/verdict.js';
import type { App } from './investigate/app.js';
import { noReport, openRecording } from './live/recording.js';
import { Script } from './live/script.js';
import { Mistakes } from './live/session_run.js';
import { Simulator } from './live/simulator.js';
import { seedIn } from './page/address.js';
import type { Opening } from './page/frame.js';
import { rememberPage } from './page/own_html.js';
import { Router } from './page/router.js';
import { showProblem, showToast } from './page/toast.js';

declare global {
  interface Window {
    // For tests and for use in the browser's console.
    whitewater?: {
      router: Router; app: App | undefined; stateHash: (seq: number) => string; ready: number;
    };
  }
}

let router: Router | undefined;

function bytesOf(base64: string): Uint8Array {
  const native = (Uint8Array as { fromBase64?: (text: string) => Uint8Array }).fromBase64;
  return native ? native.call(Uint8Array, base64) : textToBytes(atob(base64));
}

function fail(problem: unknown): void {
  const message = messageOf(problem);
  const words = problem instanceof Damage ? message
    : `the trace is damaged, or this page has a bug: ${message}`;
  byId('failure-words').textContent = words;
  for (const id of ['loading', 'page', 'watch', 'start', 'museum', 'top']) byId(id).hidden = true;
  byId('failure').hidden = false;
  byId('failure-runs').hidden = router === undefined;
  if (!(problem instanceof Damage)) throw problem;
}

// Returns the recorded run in `bytes`.
async function openingOf(simulator: Simulator, bytes: Uint8Array, given: string): Promise<Opening> {
  const { report, trace, warning } = await openRecording(simulator, { bytes, report: given });
  if (warning) showProblem(escapeUnsafe(warning));
  const { header } = trace;
  const file = escapeUnsafe(header.scenario_file).split('/').pop()!;
  const name = file.replace(/\.scenario$/, '').replaceAll('_', ' ');
  const run = new Run(trace);
  return {
    name: failureTitle(parseReport(report, run)) || name.charAt(0).toUpperCase() + name.slice(1),
    file, scenario: header.scenario, seed: seedIn(String(header.seed)), run, report,
  };
}

// Shows the page. Without a recorded run, the URL or the user chooses what to see.
async function show(simulator: Simulator, recorded?: Opening): Promise<void> {
  const openFile = (file: File) => void open(simulator, file);
  const read = (base64: string) => openingOf(simulator, bytesOf(base64), noReport);
  const own = (router = new Router(simulator, openFile, read, recorded));
  await own.follow();
  byId('loading').hidden = true;
  window.whitewater = {
    router: own, ready: performance.now(),
    get app() { return own.frame.investigate; },
    stateHash: (seq) => stateHash(own.frame.investigate!.model.run, seq),
  };
  if (recorded?.run) prepare(recorded.run);
}

// Builds the indexes for later while the user looks at the first view.
function prepare(run: Run): void {
  const parts = [() => run.disks, () => run.stores, () => run.causes.effectsOf(1)];
  for (const part of parts) (window.requestIdleCallback ?? setTimeout)(() => void part());
}

// Returns the run in a trace or in a scenario.
async function openingOfFile(simulator: Simulator, file: File): Promise<Opening> {
  const bytes = new Uint8Array(await file.arrayBuffer().catch(() => {
    throw new Damage(`${file.name} can’t be read. If it is a folder, open a trace in it.`);
  }));
  if (!/\.(scenario|txt)$/.test(file.name)) {
    const opening = await openingOf(simulator, bytes, noReport);
    return { ...opening, dropped: `${file.name}/${opening.run!.trace.header.fingerprint}` };
  }
  const scenario = new TextDecoder().decode(bytes);
  const { problems } = await simulator.run({ scenario, file: file.name, until: 0 });
  if (problems.length > 0) throw new Damage(new Mistakes(problems).describe(file.name));
  return { name: file.name, file: file.name, scenario, seed: Script.from(scenario).seed ?? '1' };
}

// Opens a file of the user. If that fails, the run that is shown stays.
async function open(simulator: Simulator, file: File): Promise<void> {
  showToast(''); // it may be about an earlier file
  try {
    const opening = await openingOfFile(simulator, file);
    byId('failure').hidden = true;
    if (!router) await show(simulator);
    await router!.open(opening);
  } catch (problem) {
    if (!router || !byId('failure').hidden || !(problem instanceof Damage)) return fail(problem);
    showProblem(problem.message);
  }
}

function listen(simulator: Simulator): void {
  const input = byId('file') as HTMLInputElement;
  input.addEventListener('change', () => {
    if (input.files?.[0]) void open(simulator, input.files[0]);
    input.value = ''; // so that the same file can be opened again
  });
  document.addEventListener('dragover', (event) => event.preventDefault());
  document.addEventListener('drop', (event) => {
    event.preventDefault();
    const file = event.dataTransfer?.files[0];
    if (file) void open(simulator, file);
  });
}

async function compiledModule(): Promise<WebAssembly.Module> {
  try {
    return await compile(bytesOf(byId('module').textContent!.trim()));
  } catch (problem) {
    throw new Damage(`this page is cut off, or the browser can’t run WebAssembly (${problem})`);
  }
}

async function begin(): Promise<void> {
  rememberPage();
  const compiled = compiledModule();
  compiled.catch(() => {}); // whoever needs the module reports that it is missing
  readTracesWith(compiled);
  const simulator = new Simulator(compiled);
  listen(simulator);
  const element = document.getElementById('trace');
  if (!element) throw new Damage('this page is cut off: its trace is missing');
  const held = element.textContent!.trim();
  element.textContent = ''; // frees its memory, which is a third larger than the trace
  if (held === '' || held.startsWith('{{')) return show(simulator);
  let bytes: Uint8Array;
  try {
    bytes = bytesOf(held);
  } catch {
    throw new Damage('this page is cut off or damaged: its trace is not valid base64');
  }
  await show(simulator, await openingOf(simulator, bytes, byId('story').textContent!));
}

// The trace comes after this script, so the script can report that the page is cut off.
addEventListener('DOMContentLoaded', () => void begin().catch(fail));
