// Holds the canvas for the picture of the cluster, with its layout for the size of the window.
import { h, Surface } from '../drawing/dom.js';
import { CanvasPen } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import type { Moment } from './moment.js';
import { drawStage } from './draw.js';
import { layOutStage } from './layout.js';
import type { Place, StageLayout, StageOptions, StageSize } from './types.js';

export class StageView {
  layout!: StageLayout;
  private readonly surface = new Surface(this.canvas);

  constructor(readonly canvas = h('canvas', { class: 'w-canvas', 'aria-hidden': 'true' })) {}

  layOut(
    moment: Moment, size: Omit<StageSize, 'width' | 'height'>, clients?: Map<number, Place>): void {
    this.surface.fit();
    const { width, height } = this.surface;
    this.layout = layOutStage(moment.run, { ...size, width, height }, clients);
  }

  // Draws the cluster, and returns the pen, so that the caller can draw on top of it.
  draw(theme: Theme, moment: Moment, options: StageOptions): CanvasPen {
    this.surface.fit();
    const pen = new CanvasPen(this.surface.begin());
    drawStage(pen, theme, moment, this.layout, options);
    return pen;
  }
}
