// Draws small pictures of runs. The simulator runs them one after another while the page is idle.
import { h, Surface } from '../drawing/dom.js';
import { CanvasPen } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import { messageOf } from '../engine/damage.js';
import type { Run } from '../engine/run.js';
import { Script } from '../live/script.js';
import { Player, type Simulates } from '../live/session_run.js';
import type { Conflict } from '../stage/facts.js';
import { type Moment, momentAt } from '../stage/moment.js';
import { drawThumbnail } from '../stage/thumbnail.js';
import { conflictOf } from '../watch/words/conflict.js';
import type { StartRun } from './runs.js';

export interface PictureHost {
  readonly theme: Theme;
  readonly simulator: Simulates;
  toggleTheme(): void;
}

export function themeButton(host: PictureHost): HTMLElement {
  return h('button', {
    class: 's-theme', 'aria-label': 'Light or dark', title: 'Light or dark',
    click: () => host.toggleTheme(),
  }, '◐');
}

// Messages in flight need their arrival to be placed, so the run goes on a bit after the picture.
const margin = 100_000; // µs

// Runs a scenario up to a moment. Throws if the simulator can't run it.
export async function runUpTo(
  simulator: Simulates, { scenario, file }: StartRun, time: number,
): Promise<{ run: Run; conflict: Conflict | undefined }> {
  const { run, report } = await new Player(simulator, file)
    .play(Script.from(scenario), { until: Math.ceil(time) + margin });
  return { run, conflict: conflictOf(run, report) };
}

// Calls `work` when the browser has nothing else to do.
export function whenIdle(work: () => void): void {
  if (window.requestIdleCallback) window.requestIdleCallback(work, { timeout: 1000 });
  else setTimeout(work, 50);
}

interface Picture {
  run: StartRun;
  surface: Surface;
  made(conflict: Conflict | undefined): void;
  moment?: Moment;
  conflict?: Conflict;
}

export class Pictures {
  readonly problem = h('p', { class: 's-problem', role: 'status', hidden: true });
  private readonly all = new Map<Element, Picture>();
  private readonly wanted = new Set<Picture>();
  private work = Promise.resolve(); // ends when all of these are made
  // A picture is drawn shortly before it becomes visible.
  private readonly visible = new IntersectionObserver((entries) => {
    for (const { isIntersecting, target } of entries) if (isIntersecting) this.want(target);
  }, { rootMargin: '300px' });

  // `advice` follows the reason why pictures are missing.
  constructor(private readonly host: PictureHost, private readonly advice = '') {
    new MutationObserver(() => this.all.forEach((picture) => this.draw(picture)))
      .observe(document.documentElement, { attributeFilter: ['data-theme'] });
  }

  // Returns a canvas that will show the run. The text beside it must say the same. Calls `made`
  // with what the picture shows.
  add(run: StartRun, made: Picture['made'] = () => {}): HTMLCanvasElement {
    const canvas = h('canvas', { class: 's-picture', 'aria-hidden': 'true' });
    const surface = new Surface(canvas, () => this.draw(this.all.get(canvas)!));
    this.all.set(canvas, { run, surface, made });
    this.visible.observe(canvas);
    return canvas;
  }

  // Says once why the pictures are missing.
  fail(problem: unknown): void {
    if (!this.problem.hidden) return;
    this.problem.textContent = `The pictures are missing: ${messageOf(problem)}.${this.advice}`;
    this.problem.hidden = false;
  }

  private want(canvas: Element): void {
    const picture = this.all.get(canvas)!;
    if (this.wanted.has(picture)) return;
    this.wanted.add(picture);
    this.work = this.work.then(() => this.make(picture));
  }

  private async make(picture: Picture): Promise<void> {
    await new Promise<void>(whenIdle);
    const { time } = picture.run.picture;
    try {
      const { run, conflict } = await runUpTo(this.host.simulator, picture.run, time);
      picture.moment = momentAt(run, time);
      if (conflict && conflict.time <= time) picture.conflict = conflict;
      picture.made(picture.conflict);
      this.draw(picture);
    } catch (problem) {
      this.fail(problem);
    }
  }

  private draw({ conflict, moment, surface }: Picture): void {
    if (!moment) return;
    surface.fit();
    const { canvas, height, width } = surface;
    if (width === 0) return; // its page is hidden
    drawThumbnail(new CanvasPen(surface.begin()), this.host.theme, moment,
      { width, height, conflict });
    canvas.classList.add('s-drawn');
  }
}
