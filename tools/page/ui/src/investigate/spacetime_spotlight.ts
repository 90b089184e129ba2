// Draws the spotlight over the diagram: arrows for its messages, and its operations, faults, and
// events with their labels.
import type { Box, Place } from '../drawing/geometry.js';
import { bolt, cross } from '../drawing/shapes.js';
import type { Seq } from '../engine/trace.js';
import { boxFor, drawBox } from './callouts.js';
import { type Picture, point, xOf } from './drawing.js';
import { extentOf } from './spacetime_faults.js';
import { barOf } from './spacetime_inputs.js';
import type { FeaturedFault } from './spotlight.js';
import { faultLabel, type Label } from './spotlight_labels.js';

// Reserves room for the labels, so that other text avoids them. Returns a function that draws.
export function planSpotlight(picture: Picture): () => void {
  const { model, pen, theme, layout } = picture;
  const { arrivals, operations } = model.spotlight;
  const bars = operations.map((operation) => barOf(picture, operation));
  const callouts = [...layout.labelRows].map(([label, y]) => {
    const box = boxFor(picture, label);
    // A box ends at its event, so the lines to the boxes of later events pass on its right.
    const right = Math.min(xOf(picture, label.seq) + 12, layout.width - 3);
    return { label, box: { ...box, x: Math.max(layout.left - 4, right - box.width), y } };
  }).filter(({ box }) => box.y >= layout.top && box.y + box.height <= layout.bottom);
  for (const { box: { x, y, width, height } } of callouts)
    for (let row = y + height - 8; row > y + 3; row -= 3) picture.labels.reserve(x, x + width, row);
  return () => {
    for (const [featured, y] of layout.spotlightRows) drawFeatured(picture, featured, y);
    pen.clip(0, layout.top, layout.width, layout.bottom, () => {
      for (const { x, y, width, height } of bars)
        pen.rect(x, y, width, height, { stroke: theme.accent, width: 2, radius: 4 });
      for (const end of arrivals) drawArrow(picture, end);
    });
    for (const { label, box } of callouts) drawEvent(picture, label, box);
    for (const { label, box } of callouts) drawBox(picture, label, box);
  };
}

// Returns the place of an event on its lane, or at the edge if that lane is scrolled out of view.
function placeOf(
  picture: Picture, seq: Seq, node = picture.model.run.trace.events.node[seq]): Place {
  const { lanes, top, bottom } = picture.layout;
  return { x: xOf(picture, seq), y: Math.max(top, Math.min(bottom, lanes.get(node)?.y ?? top)) };
}

function drawArrow(picture: Picture, end: Seq): void {
  const { model, pen, theme } = picture;
  const { msg, peer } = model.run.trace.events;
  const [from, to] = [placeOf(picture, msg[end]), placeOf(picture, end, peer[msg[end]])];
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const behind = (length: number, turn = 0): [number, number] =>
    [to.x - length * Math.cos(angle + turn), to.y - length * Math.sin(angle + turn)];
  const color = end === model.spotlight.input ? theme.bad : theme.accent;
  pen.circle(from.x, from.y, 3.5, { fill: color });
  pen.line(from.x, from.y, ...behind(12), { stroke: color, width: 2.5 });
  if (model.run.kindName(end) === 'drop') cross(pen, ...behind(12), 6, theme.violation, 2.5);
  else pen.poly([...behind(4), ...behind(18, 0.33), ...behind(18, -0.33)], { fill: color });
  // A stretched axis separates the arrival from the reaction, although they are simultaneous.
  const reaction = model.spotlight.events.find((seq) => model.run.trace.events.cause[seq] === end);
  if (reaction) pen.line(to.x, to.y, xOf(picture, reaction), to.y, { stroke: color, width: 2.5 });
  if (model.run.kindName(end) === 'drop') picture.symbols.add('lost');
  picture.hits.push({ seq: end, ...from, x2: to.x, y2: to.y });
}

// Draws the dot of an event, and a line to its box.
function drawEvent(picture: Picture, { seq, tone, isSolid }: Label, box: Box): void {
  const { pen, theme } = picture;
  const { x, y } = placeOf(picture, seq);
  const nearestX = Math.max(box.x + 6, Math.min(x, box.x + box.width - 6));
  const nearestY = Math.max(box.y, Math.min(y, box.y + box.height));
  pen.line(x, y, nearestX, nearestY, { stroke: theme[tone] });
  if (isSolid) pen.circle(x, y, 11, { fill: theme.paper, stroke: theme[tone], width: 3 });
  pen.circle(x, y, isSolid ? 6.5 : 5, { fill: theme[tone], stroke: theme.paper });
  point(picture, seq, x, y);
}

// Draws a fault in its own row, and a dotted line to the event that it acted on.
function drawFeatured(picture: Picture, featured: FeaturedFault, y: number): void {
  const { model, pen, theme, layout } = picture;
  const [left, right] = extentOf(picture, featured.fault);
  pen.rect(left, y + 11, right - left, 4, { fill: theme.fault });
  if (featured.seq > 0) {
    const target = placeOf(picture, featured.seq, featured.node);
    pen.line(Math.max(left, Math.min(target.x, right)), y + 13, target.x, target.y,
      { stroke: theme.fault, width: 2, dash: [2, 3] });
    if (model.run.kindName(featured.seq) === 'crash') bolt(pen, target, 11, theme.fault);
    else pen.circle(target.x, target.y, 5, { fill: theme.fault });
  }
  const label = faultLabel(model, featured);
  const box = boxFor(picture, label);
  const x = Math.min(left, layout.width - box.width - 3);
  drawBox(picture, label, { ...box, x, y: y - box.height / 2 });
}
