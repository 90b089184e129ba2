// The data and functions that the parts of the space-time diagram share.
import type { Box, LabelSpace } from '../drawing/geometry.js';
import type { Pen } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import type { Seq } from '../engine/trace.js';
import type { Layout } from './lanes.js';
import type { Model } from './model.js';

// A point or line that the pointer can select.
export interface Hit {
  seq: Seq;
  x: number;
  y: number;
  x2: number;
  y2: number;
}

export interface Picture {
  model: Model;
  pen: Pen;
  theme: Theme;
  layout: Layout;
  first: Seq; // the first and last event in the window
  last: Seq;
  hits: Hit[];
  labels: LabelSpace;
  callouts: Box[]; // the labels of the spotlight, which nothing may cover
  symbols: Set<string>; // those that have been drawn, for the legend
}

export function xOf({ layout, model }: Picture, seq: Seq): number {
  return layout.x(model.axis.position(seq));
}

export function point(picture: Picture, seq: Seq, x: number, y: number): void {
  picture.hits.push({ seq, x, y, x2: x, y2: y });
}
