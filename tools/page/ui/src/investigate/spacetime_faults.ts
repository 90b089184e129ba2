// Draws the rows of faults: a bar for each lasting fault and a flash for each instantaneous one.
import { LabelSpace } from '../drawing/geometry.js';
import type { Fault } from '../engine/faults.js';
import { drawIcon } from '../panels/icons.js';
import { type Picture, point } from './drawing.js';

interface Bar {
  fault: Fault;
  x1: number;
  x2: number;
  y: number;
}

const size = 10.5; // of the text
const most = 600; // with more faults than this, nothing is drawn

export function drawFaults(picture: Picture): void {
  const { model, layout, first, last } = picture;
  const shown = model.run.faults.between(first, last);
  if (shown.length > most) return;
  const bars = barsOf(picture, shown.filter((fault) => fault.lasts));
  for (const { x1, y } of bars) picture.labels.reserve(x1 - 1, x1 + 4, y);
  for (const bar of bars) drawBar(picture, bar);
  const flashes = shown.filter((fault) => !fault.lasts);
  // If flashes are too dense, leave out their text.
  const isCrowded = flashes.length * 70 > layout.faultRows.length * layout.width;
  // Draw all symbols before any text, so that no text covers a symbol.
  const plan = new LabelSpace(); // the places that the text would take
  const names = flashes.map((fault) =>
    drawFlash(picture, plan, fault, isCrowded ? '' : fault.text));
  for (const bar of bars) nameBar(picture, bar);
  for (const name of names) name();
}

// Draws a dotted line between neighboring lanes for as long as a partition separates them.
export function drawPartitions({ model, pen, theme, layout, first, last }: Picture): void {
  const { axis, run, servers } = model;
  const partitions = run.faults.between(first, last).filter(({ kind }) => kind === 'partition');
  if (partitions.length > most) return;
  for (const partition of partitions)
    for (let row = 1; row < servers.length; ++row) {
      const end = run.faults.endOfSeparation(partition, servers.slice(row - 1, row + 1));
      if (end < first) continue;
      const lane = layout.lanes.get(servers[row])!;
      const y = lane.y - lane.height / 2;
      const x1 = Math.max(layout.left, layout.x(axis.position(partition.on)));
      const x2 = Math.min(layout.width, layout.x(axis.position(Math.min(end, run.last))));
      pen.line(x1, y, x2, y, { stroke: theme.fault, width: 1.5, dash: [3, 4] });
    }
}

// Assigns each bar to the first free row, or else to the row that is free next.
function barsOf({ model, layout }: Picture, faults: Fault[]): Bar[] {
  const { run, axis } = model;
  const ends = layout.faultRows.map(() => -Infinity);
  return faults.map((fault) => {
    const x1 = layout.x(axis.position(fault.on));
    const x2 = Math.max(x1 + 3, layout.x(axis.position(fault.off === 0 ? run.last : fault.off)));
    const free = ends.findIndex((end) => end <= x1 + 1);
    const row = free >= 0 ? free : ends.indexOf(Math.min(...ends));
    ends[row] = Math.max(ends[row], x2);
    return { fault, x1, x2, y: layout.faultRows[row] };
  });
}

function drawBar(picture: Picture, { fault, x1, x2, y }: Bar): void {
  const { pen, theme, layout } = picture;
  const start = Math.max(x1, layout.left - 4);
  point(picture, fault.on, start + 4, y);
  pen.rect(x1, y - 7, x2 - x1, 14, { fill: theme.fault, alpha: 0.16, radius: 3 });
  pen.rect(x1, y - 7, 2, 14, { fill: theme.fault });
}

function nameBar({ pen, theme, layout, labels }: Picture, { fault, x1, x2, y }: Bar): void {
  const start = Math.max(x1, layout.left - 4);
  const room = Math.min(x2, layout.width) - start;
  const style = { color: theme.fault, size, max: room - 10 };
  const width = Math.min(style.max, pen.measure(fault.text, style));
  if (room > 30 && labels.take(start + 5, start + width + 9, y))
    pen.text(start + 6, y, fault.text, style);
}

// Draws a flash in the first row with room for it and its text, or at least for the flash. Returns
// a function that draws the text if there is still room.
function drawFlash(picture: Picture, plan: LabelSpace, fault: Fault, name: string): () => void {
  const { model, pen, theme, layout, labels } = picture;
  const x = layout.x(model.axis.position(fault.on));
  const style = { color: theme.fault, size, max: 150 };
  const width = Math.min(style.max, pen.measure(name, style));
  const start = x + 8 + width > layout.width ? x - 8 - width : x + 8;
  const from = Math.min(start, x - 5);
  const { faultRows: rows } = layout;
  const end = from + width + 17;
  const y = rows.find((row) => labels.isFree(from, end, row) && plan.take(from, end, row)) ??
    rows.find((row) => labels.isFree(x - 6, x + 8, row)) ?? rows.at(-1)!;
  labels.reserve(x - 6, x + 8, y);
  point(picture, fault.on, x, y);
  drawIcon(pen, theme, 'fault', { x, y });
  return () => {
    if (labels.take(start, start + width + 2, y)) pen.text(start, y, name, style);
  };
}
