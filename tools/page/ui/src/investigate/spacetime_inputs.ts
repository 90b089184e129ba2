// Draws what acts on the cluster from outside: the scenario's steps and the clients.
import { commitMark } from '../drawing/lane_marks.js';
import { commitOf } from '../engine/evidence.js';
import type { Operation } from '../engine/operations.js';
import { countUpTo } from '../engine/rows.js';
import { printable, quotedWord } from '../engine/text.js';
import { eventText } from '../engine/words.js';
import type { Lane } from './lanes.js';
import { type Picture, point } from './drawing.js';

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

function barHeight({ height }: Lane): number {
  return Math.max(height * 0.6, height - 7);
}

export function drawClients(picture: Picture): void {
  const { model, first, last } = picture;
  if (model.view.hidden.includes('clients')) return;
  for (const client of model.run.clients) {
    const operations = model.run.operations.between(client, first, last);
    const step = Math.max(1, Math.ceil(operations.length / 700));
    const wrong = operations.find(({ result }) => result !== 0 && result === model.verdictEvent);
    const highlight = wrong && planWrongAnswer(picture, wrong);
    for (let i = 0; i < operations.length; i += step) drawOperation(picture, operations[i]);
    highlight?.();
  }
}

// Reserves room for the wrong answer, and returns a function that draws it. Its text may cover
// later operations rather than earlier ones, because those show why it is wrong.
function planWrongAnswer(picture: Picture, operation: Operation): () => void {
  const { model, pen, theme, layout, labels } = picture;
  const lane = layout.lanes.get(operation.client)!;
  const [x1, x2] = [operation.invoke, operation.result]
    .map((seq) => layout.x(model.axis.position(seq)));
  const height = barHeight(lane);
  const words = `! ${printable(operation.words)}${outcomeMark(operation)}`;
  const style = { color: theme.violation, size: 11.5, weight: 700, max: layout.width / 2 };
  const length = Math.min(style.max, pen.measure(words, style)) + 10;
  const x = Math.min(x2 - x1 > length ? Math.max(x1, layout.left) : x2, layout.width - length);
  labels.reserve(x, x + length, lane.y);
  return () => {
    pen.rect(x, lane.y - height / 2, length, height, { fill: theme.panel, radius: 4 });
    pen.rect(x1, lane.y - height / 2, Math.max(3, x2 - x1), height,
      { stroke: theme.violation, width: 2, radius: 4 });
    pen.text(x + 5, lane.y, words, style);
  };
}

// Draws a bar from the call to the return. It is dashed if the outcome is unknown.
function drawOperation(picture: Picture, operation: Operation): void {
  const { model, pen, theme, layout, first } = picture;
  const { axis } = model;
  const lane = layout.lanes.get(operation.client);
  if (!lane || (operation.result !== 0 && operation.result < first)) return;
  const x1 = layout.x(axis.position(operation.invoke));
  const x2 = layout.x(operation.result === 0 ? axis.total : axis.position(operation.result));
  const height = barHeight(lane);
  const top = lane.y - height / 2;
  const isKnown = operation.outcome !== '' && operation.outcome !== 'timeout';
  const color = theme.message.client;
  pen.rect(x1, top, Math.max(3, x2 - x1), height, { fill: theme.panel, radius: 4 });
  pen.rect(x1, top, Math.max(3, x2 - x1), height, {
    fill: color, alpha: operation.outcome === 'refused' ? 0.06 : 0.14, radius: 4,
  });
  pen.rect(x1, top, Math.max(3, x2 - x1), height, {
    stroke: color, width: 1.1, radius: 4, alpha: 0.8, ...(isKnown ? {} : { dash: [4, 3] }),
  });
  const start = Math.max(x1, layout.left - 4) + 6;
  const words = printable(operation.words) + outcomeMark(operation);
  const room = Math.min(x2, layout.width - 4) - start;
  const size = height < 9 ? 9 : 11;
  if (room > 24 && height > 6 && picture.labels.isFree(start, start + room - 6, lane.y))
    pen.text(start, lane.y, words, { color, size, weight: 500, max: room - 6 });
  point(picture, operation.invoke, x1, lane.y);
  if (operation.result !== 0) point(picture, operation.result, x2, lane.y);
  const took = model.run.logs.proposalsOf(operation.op)
    .map((proposed) => commitOf(model.run, model.landmarks, proposed)).find(Boolean);
  if (took && took >= operation.invoke && x2 - x1 > 14) {
    const x = layout.x(axis.position(took));
    const y = top + height;
    commitMark(pen, theme, { x, y });
    point(picture, took, x, y);
  }
}

function outcomeMark(operation: Operation): string {
  if (operation.outcome === 'value') return ` → ${quotedWord(operation.value)}`;
  if (operation.outcome === '' || operation.outcome === 'timeout') return ' → ?';
  return ` → ${operation.outcome.replaceAll('_', ' ')}`;
}
