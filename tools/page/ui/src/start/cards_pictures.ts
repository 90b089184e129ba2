// Draws small pictures of runs. The simulator runs them one after another while the page is idle.
import { h, Surface } from '../drawing/dom.js';
import { CanvasPen } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import { readTrace } from '../engine/read.js';
import { parseReport } from '../engine/report.js';
import { Run } from '../engine/run.js';
import type { Simulates } from '../live/session_run.js';
import type { Conflict } from '../stage/facts.js';
import { type Moment, momentAt } from '../stage/moment.js';
import { drawThumbnail } from '../stage/thumbnail.js';
import { conflictOf } from '../watch/words/conflict.js';
import type { StartRun } from './runs.js';

export interface PictureHost {
  readonly theme: Theme;
  readonly simulator: Simulates;
}

// Messages in flight need their arrival to be placed, so the run goes on a bit after the picture.
const margin = 100_000; // µs

// Runs a scenario up to a moment. Throws if the simulator can't run it.
export async function runUpTo(
  simulator: Simulates, { scenario, file, seed }: StartRun, time: number,
): Promise<{ run: Run; conflict: Conflict | undefined }> {
  const answer = await simulator.run({ scenario, file, seed, until: Math.ceil(time) + margin });
  if (answer.problems.length > 0) throw new Error(answer.problems[0].message);
  const run = new Run(await readTrace(answer.trace));
  return { run, conflict: conflictOf(run, parseReport(answer.report, run)) };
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
  state: 'new' | 'waiting' | 'ready' | 'failed';
  moment?: Moment;
  conflict?: Conflict;
}

export class Pictures {
  private readonly all = new Map<Element, Picture>();
  private readonly waiting: Picture[] = [];
  private isBusy = false;
  // A picture is drawn shortly before it becomes visible.
  private readonly visible = new IntersectionObserver((entries) => {
    for (const { isIntersecting, target } of entries) if (isIntersecting) this.want(target);
  }, { rootMargin: '300px' });

  // Calls `failed` for the first run that can't be drawn.
  constructor(
    private readonly host: PictureHost, private readonly failed: (reason: string) => void) {
    new MutationObserver(() => this.all.forEach((picture) => this.draw(picture)))
      .observe(document.documentElement, { attributeFilter: ['data-theme'] });
  }

  // Returns a canvas that will show the run. The text beside it must say the same. Calls `made`
  // with what the picture shows.
  add(run: StartRun, made: Picture['made'] = () => {}): HTMLCanvasElement {
    const canvas = h('canvas', { class: 's-picture', 'aria-hidden': 'true' });
    const surface = new Surface(canvas, () => this.draw(this.all.get(canvas)!));
    this.all.set(canvas, { run, surface, made, state: 'new' });
    this.visible.observe(canvas);
    return canvas;
  }

  private want(canvas: Element): void {
    const picture = this.all.get(canvas)!;
    if (picture.state !== 'new') return;
    picture.state = 'waiting';
    this.waiting.push(picture);
    this.next();
  }

  private next(): void {
    if (this.isBusy || this.waiting.length === 0) return;
    this.isBusy = true;
    whenIdle(() => void this.make(this.waiting.shift()!).finally(() => {
      this.isBusy = false;
      this.next();
    }));
  }

  private async make(picture: Picture): Promise<void> {
    const { time } = picture.run.picture;
    try {
      const { run, conflict } = await runUpTo(this.host.simulator, picture.run, time);
      picture.moment = momentAt(run, time);
      if (conflict && conflict.time <= time) picture.conflict = conflict;
      picture.state = 'ready';
      picture.made(picture.conflict);
      this.draw(picture);
    } catch (problem) {
      picture.state = 'failed';
      this.failed(problem instanceof Error ? problem.message : String(problem));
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
