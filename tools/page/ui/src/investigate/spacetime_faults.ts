// Draws the rows of faults: a bar for each lasting fault and a flash for each instantaneous one.
import { LabelSpace } from '../drawing/geometry.js';
import type { Pen } from '../drawing/pen.js';
import type { Fault } from '../engine/faults.js';
import { drawIcon } from '../panels/icons.js';
import { type Picture, point, xOf } from './drawing.js';

const most = 600; // with more faults than this, they are only counted

// Draws the faults outside the spotlight, and dims those that the failure doesn't need. Returns the
// number of faults for which no row had room.
export function drawFaults(picture: Picture, dimmed: Picture): number {
  const { model: { run, spotlight }, first, last } = picture;
  const faults = run.faults.between(first, last).filter((fault) => !spotlight.has(fault));
  if (faults.length > most) return faults.length;
  const space = new LabelSpace();
  faults.sort((one, other) => Number(other.lasts) - Number(one.lasts));
  return faults.filter((fault) =>
    !drawFault(spotlight.isNeedless(fault) ? dimmed : picture, space, fault)).length;
}

// Returns the left and right end of the visible part of a fault.
export function extentOf(picture: Picture, { on, off, lasts }: Fault): [number, number] {
  const { layout, model } = picture;
  const left = Math.max(layout.left - 4, xOf(picture, on));
  const right = lasts ? Math.min(layout.width, xOf(picture, off || model.run.last)) : left;
  return [left, Math.max(left + 3, right)];
}

// Draws a fault in the first row with room for it and its text, which may be longer than its bar.
// Returns false if there is no such row.
function drawFault(picture: Picture, space: LabelSpace, fault: Fault): boolean {
  const { pen, theme, layout } = picture;
  const [left, right] = extentOf(picture, fault);
  const style = { color: theme.fault, size: 10.5, max: Math.max(200, right - left - 10) };
  const width = Math.min(style.max, pen.measure(fault.text, style));
  const start = left + 8 + width > layout.width ? left - 8 - width : left + 8;
  const from = Math.min(start, fault.lasts ? left : left - 5);
  const to = Math.max(right, start + width + 6);
  const y = layout.faultRows.find((row) => space.take(from, to, row));
  if (y === undefined) return false;
  picture.symbols.add('fault');
  point(picture, fault.on, fault.lasts ? left + 4 : left, y);
  if (fault.lasts) {
    pen.rect(left, y - 7, right - left, 14, { fill: theme.fault, alpha: 0.16, radius: 3 });
    pen.rect(xOf(picture, fault.on), y - 7, 2, 14, { fill: theme.fault });
  } else drawIcon(pen, theme, 'fault', { x: left, y });
  pen.text(start, y, fault.text, style);
  return true;
}

// Draws a dotted line between neighboring lanes for as long as a partition separates them.
export function drawPartitions(picture: Picture, dimPen: Pen): void {
  const { model, theme, layout, first, last } = picture;
  const { run, servers } = model;
  const partitions = run.faults.between(first, last).filter(({ kind }) => kind === 'partition');
  if (partitions.length > most) return;
  for (const partition of partitions)
    for (let row = 1; row < servers.length; ++row) {
      const end = run.faults.endOfSeparation(partition, servers.slice(row - 1, row + 1));
      if (end < first) continue;
      const y = layout.lanes.get(servers[row])!.top;
      const x1 = Math.max(layout.left, xOf(picture, partition.on));
      const x2 = Math.min(layout.width, xOf(picture, Math.min(end, run.last)));
      const pen = model.spotlight.isNeedless(partition) ? dimPen : picture.pen;
      pen.line(x1, y, x2, y, { stroke: theme.fault, width: 1.5, dash: [3, 4] });
    }
}
