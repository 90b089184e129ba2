// The live drawing at the top of the start page: a healthy cluster that moves slowly.
import { h } from '../drawing/dom.js';
import type { Run } from '../engine/run.js';
import { Clock, isIdle } from '../watch/clock.js';
import { momentAt } from '../stage/moment.js';
import { Scene } from '../panels/scene.js';
import { type PictureHost, runUpTo } from './cards_pictures.js';
import type { StartRun } from './runs.js';

const longestFrame = 100; // ms; after a pause, the drawing goes on where it stopped
const still = matchMedia('(prefers-reduced-motion: reduce)');

export class LiveDrawing {
  readonly element: HTMLElement;
  private readonly scene = new Scene();
  readonly picture = h('div', {
    class: 's-scene', role: 'img',
    'aria-label': 'Five servers and their logs. The leader sends new entries to the others.',
  }, this.scene.element);
  private readonly button = h('button', {
    class: 's-pause', hidden: true, click: () => this.toggle(),
  });
  private run: Run | undefined;
  private clock!: Clock;
  private time = 0;
  private lastFrame = 0; // ms; 0: the drawing doesn't move
  private isPaused = false;
  private isVisible = false;

  constructor(private readonly host: PictureHost, private readonly start: StartRun) {
    this.element = h('div', { class: 's-live' }, this.picture, this.button);
    new ResizeObserver(() => this.layOut()).observe(this.picture);
    new IntersectionObserver(([{ isIntersecting }]) => {
      this.isVisible = isIntersecting;
      this.move();
    }).observe(this.picture);
    still.addEventListener('change', () => this.move());
    new MutationObserver(() => this.draw())
      .observe(document.documentElement, { attributeFilter: ['data-theme'] });
  }

  // Runs the cluster and shows it. Throws if the simulator can't.
  async begin(): Promise<void> {
    const { run } = await runUpTo(this.host.simulator, this.start, this.end);
    this.run = run;
    this.clock = new Clock(run);
    this.time = this.start.picture.time;
    this.layOut();
    this.move();
    this.picture.classList.add('s-drawn');
  }

  // The drawing starts again after two seconds of simulated time, a minute for the viewer.
  private get end(): number {
    return this.start.picture.time + 2_000_000;
  }

  private toggle(): void {
    this.isPaused = !this.isPaused;
    this.move();
  }

  // Starts or stops the drawing, whichever is due.
  private move(): void {
    this.button.hidden = !this.run || still.matches;
    this.button.textContent = this.isPaused ? '▶' : '❚❚';
    const name = this.isPaused ? 'Move the drawing' : 'Pause the drawing';
    this.button.setAttribute('aria-label', name);
    if (!this.isMoving) this.lastFrame = 0;
    else if (this.lastFrame === 0)
      requestAnimationFrame((now) => this.frame((this.lastFrame = now)));
  }

  private get isMoving(): boolean {
    return this.run !== undefined && this.isVisible && !this.isPaused && !still.matches;
  }

  private frame(now: number): void {
    if (!this.isMoving || this.lastFrame === 0) return;
    const span = Math.min(longestFrame, now - this.lastFrame);
    this.lastFrame = now;
    this.time += this.clock.advance(span, isIdle(this.run!, this.time, this.clock.rate * 200));
    if (this.time >= this.end) this.time = this.start.picture.time;
    this.draw();
    requestAnimationFrame((next) => this.frame(next));
  }

  private layOut(): void {
    if (!this.run || this.picture.clientWidth === 0) return;
    this.scene.layOut(momentAt(this.run, this.time), { style: 'embed', top: 0 }, new Map());
    this.draw();
  }

  private draw(): void {
    if (!this.run || !this.scene.stage.layout) return;
    this.scene.draw(this.host.theme, momentAt(this.run, this.time), { isStill: still.matches });
  }
}
