// A pen that draws everything fainter than it was told to.
import type { Pen, Style, TextStyle } from '../drawing/pen.js';

export class FadedPen implements Pen {
  constructor(
    private readonly pen: Pen, private readonly alpha: number,
    private readonly textAlpha = alpha) {}

  private faded<T extends Style | TextStyle>(style: T, alpha = this.alpha): T {
    return { ...style, alpha: (style.alpha ?? 1) * alpha };
  }
  rect(x: number, y: number, w: number, h: number, style: Style): void {
    this.pen.rect(x, y, w, h, this.faded(style));
  }
  line(x1: number, y1: number, x2: number, y2: number, style: Style): void {
    this.pen.line(x1, y1, x2, y2, this.faded(style));
  }
  poly(points: number[], style: Style): void {
    this.pen.poly(points, this.faded(style));
  }
  circle(x: number, y: number, r: number, style: Style): void {
    this.pen.circle(x, y, r, this.faded(style));
  }
  text(x: number, y: number, text: string, style: TextStyle): void {
    this.pen.text(x, y, text, this.faded(style, this.textAlpha));
  }
  clip(x: number, y: number, w: number, h: number, draw: () => void): void {
    this.pen.clip(x, y, w, h, draw);
  }
  measure(text: string, style: TextStyle): number {
    return this.pen.measure(text, style);
  }
}
