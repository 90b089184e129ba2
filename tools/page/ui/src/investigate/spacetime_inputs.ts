// Draws what acts on the cluster from outside: the scenario's steps and the clients.
import type { Box } from '../drawing/geometry.js';
import { commitMark } from '../drawing/lane_marks.js';
import { commitOf } from '../engine/evidence.js';
import type { Operation } from '../engine/operations.js';
import { countUpTo } from '../engine/rows.js';
import { eventText, outcomeText } from '../engine/words.js';
import { type Picture, point, xOf } from './drawing.js';

const narrowest = 3; // the least width of an operation's bar (px)

// Draws the steps, with their text where there is room.
export function drawSteps(picture: Picture): void {
  const { model, pen, theme, layout, first, last } = picture;
  const steps = model.landmarks.lists.step;
  // Include the step that was running when the window starts.
  const begin = Math.max(0, countUpTo(steps, first - 1) - 1);
  const end = countUpTo(steps, last);
  if (end - begin > 400) return;
  let free = layout.left - 4;
  for (let i = begin; i < end; ++i) {
    const x = Math.max(layout.left - 4, layout.x(model.axis.position(steps[i])));
    pen.rect(x - 0.5, layout.steps - 7, 1.5, 14, { fill: theme.faint });
    point(picture, steps[i], x, layout.steps);
    // If several steps start at the same time, show the text of the last one.
    const next = i + 1 < end ? layout.x(model.axis.position(steps[i + 1])) : layout.width;
    const room = next - x - 8;
    if (x < free || room < 36) continue;
    pen.text(x + 5, layout.steps, eventText(model.run, steps[i]), {
      color: theme.quiet, size: 10.5, mono: true, max: room,
    });
    free = x + 24;
  }
}

export function drawClients(picture: Picture): void {
  const { model, first, last } = picture;
  if (model.view.hidden.includes('clients')) return;
  for (const client of model.run.clients) {
    const operations = model.run.operations.between(client, first, last)
      .filter(({ result }) => result === 0 || result >= first);
    let free = picture.layout.left - 4; // where the previous bar or its label ends
    let drawn = -Infinity; // where the previous bar begins
    for (const [i, operation] of operations.entries()) {
      const bar = barOf(picture, operation);
      if (bar.width <= narrowest && bar.x < drawn + narrowest + 1) continue;
      drawn = bar.x;
      drawOperation(picture, operation, bar);
      const next = operations[i + 1] ? xOf(picture, operations[i + 1].invoke) : Infinity;
      free = nameOperation(picture, operation, free, next);
    }
  }
}

// Returns the box from the call to the return.
export function barOf(picture: Picture, { client, invoke, result }: Operation): Box {
  const lane = picture.layout.lanes.get(client)!;
  const height = Math.max(Math.min(lane.height * 0.9, 13), lane.height - 7);
  const x = xOf(picture, invoke);
  const width = Math.max(narrowest, xOf(picture, result || picture.model.run.last) - x);
  return { x, y: lane.y - height / 2, width, height };
}

// Writes an operation in its bar, or else beside it, between `free` and `next`. Only if all that
// is too narrow, the text is cut. Returns where the bar or the text ends.
function nameOperation(picture: Picture, operation: Operation, free: number, next: number): number {
  const { pen, theme, layout, labels } = picture;
  const bar = barOf(picture, operation);
  const left = Math.max(bar.x, layout.left - 4);
  const right = Math.min(bar.x + bar.width, layout.width);
  const end = Math.min(next, layout.width);
  if (bar.height < 9 || end - free < 30) return right;
  const words = outcomeText(operation);
  const style = { color: theme.message.client, size: bar.height < 13 ? 9 : 11, weight: 500 };
  const width = pen.measure(words, style) + 10;
  const y = bar.y + bar.height / 2;
  const places = [[left, right], [right, end], [Math.max(free, left - width), left], [left, end]]
    .map(([from, to]) => [from, Math.min(to, from + width)])
    .filter(([from, to]) => to - from > 30 && labels.isFree(from, to, y));
  const place = places.find(([from, to]) => to - from > width - 1) ?? places.at(-1);
  if (!place) return right;
  pen.text(place[0] + 5, y, words, { ...style, max: place[1] - place[0] - 9 });
  return Math.max(right, place[1]);
}

// Draws the bar of an operation. It is dashed if the outcome is unknown.
function drawOperation(picture: Picture, operation: Operation, { x, y, width, height }: Box): void {
  const { model, pen, theme } = picture;
  const isKnown = operation.outcome !== '' && operation.outcome !== 'timeout';
  const color = theme.message.client;
  point(picture, operation.invoke, x, y + height / 2);
  if (operation.result !== 0) point(picture, operation.result, x + width, y + height / 2);
  if (width <= narrowest) return pen.rect(x, y, width, height, { fill: color, alpha: 0.5 });
  pen.rect(x, y, width, height, { fill: theme.panel, radius: 4 });
  pen.rect(x, y, width, height, {
    fill: color, alpha: operation.outcome === 'refused' ? 0.06 : 0.14, radius: 4,
  });
  pen.rect(x, y, width, height, {
    stroke: color, width: 1.1, radius: 4, alpha: 0.8, ...(isKnown ? {} : { dash: [4, 3] }),
  });
  if (width <= 14) return;
  const took = model.run.logs.proposalsOf(operation.op)
    .map((proposed) => commitOf(model.run, model.landmarks, proposed)).find(Boolean);
  if (!took || took < operation.invoke) return;
  commitMark(pen, theme, { x: xOf(picture, took), y: y + height });
  point(picture, took, xOf(picture, took), y + height);
}
