// Draws the space-time diagram of the current window: roles, terms, messages, and marks.
import { LabelSpace, type Place } from '../drawing/geometry.js';
import { commitMark, readMark, syncMark, truncationMark } from '../drawing/lane_marks.js';
import type { Pen } from '../drawing/pen.js';
import { bolt, cross, crown, messageShape } from '../drawing/shapes.js';
import { termColor, type Theme } from '../drawing/theme.js';
import { nameOf } from '../engine/names.js';
import { countUpTo, within } from '../engine/rows.js';
import type { Seq } from '../engine/trace.js';
import { deadlineNote } from '../engine/verdict.js';
import { drawIcon } from '../panels/icons.js';
import { FadedPen } from '../stage/faded_pen.js';
import { type Picture, point, xOf } from './drawing.js';
import { type Layout, type Lane } from './lanes.js';
import type { Layer, Model } from './model.js';
import { distortions, pieceWidth, ticksBetween } from './ruler.js';
import { drawFaults, drawPartitions } from './spacetime_faults.js';
import { drawClients, drawSteps } from './spacetime_inputs.js';
import { planSpotlight } from './spacetime_spotlight.js';

// With more events than this in the window, draw fewer messages, and then only event density.
const mostMessages = 3000;

export function drawSpaceTime(model: Model, pen: Pen, theme: Theme, layout: Layout): Picture {
  const { axis, view } = model;
  const picture: Picture = {
    model, pen, theme, layout, hits: [], callouts: [], labels: new LabelSpace(), symbols: new Set(),
    first: Math.max(1, axis.seqAt(view.from) + (view.from > 0 ? 1 : 0)),
    last: Math.min(model.run.last, axis.seqAt(view.to)),
  };
  if (axis.mode === 'depth') [picture.first, picture.last] = [1, model.run.last];
  const { left, width, top, bottom } = layout;
  // Dimming would leave nothing to look at in a window far from the explanation.
  const isDimmed = view.isFocused && model.spotlight.overlaps(picture.first, picture.last);
  const dimmed = (alpha: number): Picture =>
    (isDimmed ? { ...picture, pen: new FadedPen(pen, alpha, 0.75) } : picture);
  const [context, background] = [dimmed(0.4), dimmed(0.14)];
  if (isDimmed) background.symbols = new Set(); // these are too faint to need a legend
  const isDense = picture.last - picture.first > mostMessages * (isDimmed ? 1 : 4);
  const drawSpotlight = planSpotlight(picture);
  drawRuler(picture);
  let omittedFaults = 0;
  pen.clip(left - 6, 0, width, bottom, () => {
    drawSteps(context);
    omittedFaults = drawFaults(picture, context);
  });
  const serverLanes = model.servers.map((server) => layout.lanes.get(server)!);
  const fixed = picture.hits.length;
  pen.clip(left - 6, top, width, bottom - top, () => {
    for (const lane of serverLanes) drawLane(context, lane);
    drawPartitions(picture, context.pen);
    if (isDense) drawDensity(context);
    else drawMessages(background);
    drawClients(context);
    drawMarks(context, isDense);
    for (const lane of serverLanes) nameTerms(context, lane);
  });
  const isOut = (y: number) => y < top || y > bottom;
  picture.hits = picture.hits.filter(({ y, y2 }, i) => i < fixed || !isOut(y) || !isOut(y2));
  pen.clip(left - 6, 0, width, bottom, () => {
    drawViolations(picture, context.pen);
    drawSpotlight();
  });
  drawGutter(picture, omittedFaults);
  return picture;
}

function drawGutter(picture: Picture, omittedFaults: number): void {
  const { pen, theme, layout, model, first, last } = picture;
  const { run, view, spotlight } = model;
  let free = -Infinity; // skip names that would overlap, if there are many lanes
  for (const lane of layout.lanes.values()) {
    const { address, y, height } = lane;
    if ((y < free && view.node !== address) || !layout.isSeen(lane)) continue;
    free = y + Math.max(9, Math.min(12, height));
    const isServer = run.servers.includes(address);
    const isChosen = view.node === address;
    if (isChosen) pen.rect(4, y - 10, 40, 20, { fill: theme.lane, radius: 5 });
    const isDeciding = address === spotlight.server;
    if (isDeciding) pen.rect(6, y - 9, 36, 18, { fill: theme.bad, radius: 5 });
    pen.text(12, y, nameOf(address), {
      color: isDeciding ? theme.paper : theme.ink,
      size: isServer ? 13 : height < 12 ? 9 : 11,
      weight: isServer ? 600 : 500,
    });
    const versions = isServer && height > 28 && run.versionsBetween(address, first, last);
    if (versions) pen.text(12, y + 15, versions, { color: theme.quiet, size: 9.5 });
  }
  const rows = [...layout.spotlightRows.values(), ...layout.faultRows];
  if (omittedFaults > 0)
    pen.text(2, rows.pop()!, `+${omittedFaults} more`, { color: theme.fault, size: 9.5 });
  if (rows.length > 0) pen.text(12, rows[0], 'faults', { color: theme.quiet, size: 10.5 });
  pen.text(12, layout.steps, 'steps', { color: theme.quiet, size: 10.5 });
}

function drawRuler({ pen, theme, layout, model, symbols }: Picture): void {
  const { left, width, bottom, ruler } = layout;
  const style = { color: theme.quiet, size: 10.5, align: 'center' as const };
  for (const { x, label } of ticksBetween(model.axis, layout, left, layout.x(model.view.to))) {
    pen.line(x, 22, x, bottom + 3, { stroke: theme.line, width: 1, alpha: 0.6 });
    if (x + pen.measure(label, style) / 2 < width) pen.text(x, ruler + 3, label, style);
  }
  for (const { x, isCompressed } of distortions(model.axis, layout)) {
    symbols.add(isCompressed ? 'compressed' : 'stretched');
    if (!isCompressed) pen.rect(x, bottom + 2, pieceWidth, 3, { fill: theme.faint });
    for (let offset = 0; isCompressed && offset < pieceWidth; offset += 3)
      pen.rect(x + offset, bottom + 1, 1, 6, { fill: theme.quiet });
  }
}

interface Extent {
  x1: number;
  x2: number;
}

interface Stretch extends Extent {
  to: Seq; // the event that ended it
  value: number;
}

// A span that ends with the last event extends to the end of the axis.
function extentOf(picture: Picture, from: Seq, to: Seq): Extent {
  const { layout, model: { axis, run } } = picture;
  return { x1: xOf(picture, from), x2: to === run.last ? layout.x(axis.total) : xOf(picture, to) };
}

// Returns the values of a field that overlap the window.
function stretches(picture: Picture, address: number, field: string): Stretch[] {
  const { run } = picture.model;
  const { seqs, values, initial } = run.history(address, field);
  const found: Stretch[] = [];
  const add = (value: number, from: Seq, to = run.last) =>
    found.push({ value, to, ...extentOf(picture, from, to) });
  const start = Math.max(0, countUpTo(seqs, picture.first) - 1);
  if (start === 0) add(initial, 0, seqs[0]);
  for (let i = start; i < seqs.length && seqs[i] <= picture.last; ++i)
    add(values[i], seqs[i], seqs[i + 1]);
  return found;
}

function drawLane(picture: Picture, lane: Lane): void {
  const { model, pen, theme, layout } = picture;
  pen.line(layout.left, lane.top, layout.width, lane.top,
    { stroke: theme.line, width: 1, alpha: 0.7 });
  for (const { value, x1, x2 } of stretches(picture, lane.address, 'term'))
    if (value !== 0)
      pen.rect(x1, lane.top + 2, Math.max(1, x2 - x1), lane.bottom - lane.top - 3,
        { fill: termColor(theme, value), alpha: 0.4 });
  for (const s of stretches(picture, lane.address, 'role')) drawRole(picture, lane, s);
  for (const { from, to } of model.run.pausesOf(lane.address))
    if (from <= picture.last && to >= picture.first)
      drawStopped(picture, lane, 'paused', extentOf(picture, from, to));
  for (const s of stretches(picture, lane.address, 'up'))
    if (s.value === 0 && s.to > 0) drawStopped(picture, lane, 'down', s);
}

// Drawn after the messages, whose lines would cross the text.
function nameTerms(picture: Picture, lane: Lane): void {
  const { pen, theme, layout, labels } = picture;
  const top = Math.max(lane.top, lane.y - Math.max(lane.height / 2, 26)) + 2;
  const style = { color: theme.quiet, size: 9.5 };
  for (const { value, x1, x2 } of stretches(picture, lane.address, 'term')) {
    const at = Math.max(x1, layout.left) + 4;
    const room = Math.min(x2, layout.width) - at - 2;
    if (value === 0 || room < 24 || lane.y - lane.top <= 14) continue;
    const name = `term ${value}`;
    const width = pen.measure(name, style);
    if (width > room || !labels.take(at, at + width, top + 7)) continue;
    pen.rect(at - 2, top + 1, width + 4, 12, { fill: theme.paper, alpha: 0.8, radius: 3 });
    pen.text(at, top + 7, name, style);
  }
}

const bandOf: Record<string, number> = {
  leader: 9, candidate: 6, pre_candidate: 4, follower: 2, learner: 2,
};

function drawRole(picture: Picture, lane: Lane, { value, x1, x2 }: Stretch): void {
  const { model, pen, theme, layout } = picture;
  const role = model.run.names.word('role', value) ?? 'follower';
  const height = Math.min(bandOf[role] ?? 2, lane.height * (role === 'leader' ? 0.8 : 0.35));
  const color = role === 'leader' ? theme.ink
    : role.endsWith('candidate') ? theme.message.vote : theme.quiet;
  const width = Math.max(1.5, x2 - x1);
  pen.rect(x1, lane.y - height / 2, width, height, { fill: color, radius: height > 4 ? 2 : 0 });
  if (role !== 'leader' || x2 - x1 <= 10) return;
  crown(pen, Math.max(x1, layout.left) + 7, lane.y - height / 2 - 1, 5, color);
  picture.symbols.add('leader');
}

function drawStopped(
  { pen, theme, labels, layout }: Picture, lane: Lane, what: string, { x1, x2 }: Extent): void {
  pen.rect(x1, lane.top + 2, Math.max(2, x2 - x1), lane.bottom - lane.top - 3,
    { fill: theme.paper, alpha: 0.85 });
  pen.line(x1, lane.y, x2, lane.y, { stroke: theme.quiet, width: 1.5, dash: [3, 4] });
  // Center the text in the visible part.
  const middle = (Math.max(x1, layout.left) + Math.min(x2, layout.width)) / 2;
  const y = lane.y + Math.min(10, lane.height / 2 - 6);
  if (x2 - x1 > 44 && labels.take(middle - 19, middle + 19, y))
    pen.text(middle, y, what, { color: theme.quiet, size: 10, align: 'center' });
}

function drawMessages(picture: Picture): void {
  const { model, first, last } = picture;
  const { messages, trace } = model.run;
  const { kind } = trace.events;
  const isCrowded = last - first > mostMessages;
  const sends = messages.inFlight(first - 1);
  for (let seq = first; seq <= last; ++seq) {
    if (kind[seq] === messages.send) sends.push(seq);
    // Each further copy of a message gets its own line.
    if (kind[seq] === messages.deliver && messages.end[trace.events.msg[seq]] !== seq)
      drawMessage(picture, trace.events.msg[seq], seq, isCrowded);
  }
  for (const send of sends) drawMessage(picture, send, messages.end[send], isCrowded);
}

const layerOf: Record<string, Layer> = {
  vote: 'votes', entries: 'entries', snapshot: 'entries', heartbeat: 'heartbeats',
  client: 'clients',
};

function drawMessage(picture: Picture, send: Seq, end: Seq, isCrowded: boolean): void {
  const { model, pen, theme, layout, hits } = picture;
  const { run, axis, view } = model;
  const { events } = run.trace;
  const shape = run.messages.shape(send);
  const { sort, isReply, isRefusal } = shape;
  if (view.hidden.includes(layerOf[sort]) || (isReply && view.hidden.includes('replies'))) return;
  const isQuiet = sort === 'heartbeat' || (isReply && sort !== 'client');
  if (isCrowded && isQuiet && !isRefusal) return;
  const from = layout.lanes.get(events.node[send]);
  const to = layout.lanes.get(events.peer[send]);
  if (!from || !to) return;
  const isLost = end !== 0 && events.kind[end] === run.messages.drop;
  const x1 = layout.x(axis.position(send));
  const x2 = end === 0 ? layout.x(axis.total) : layout.x(axis.position(end));
  const share = isLost ? (x2 - x1 < 4 ? 0.3 : 0.55) : 1;
  const hx = isLost && x2 - x1 < 4 ? x1 + 8 : x1 + (x2 - x1) * share;
  const hy = from.y + (to.y - from.y) * share;
  // A partition loses hundreds of heartbeats, some of which repeat entries. Only those that the
  // explanation names matter.
  const isRepeated = sort === 'entries' && run.kindName(events.cause[send]) === 'timer_fired';
  const isRoutine = isLost && (sort === 'heartbeat' || isRepeated) && !isRefusal &&
    !model.report.explanation.some(({ events: named }) => named.includes(end));
  const color = isRoutine ? theme.faint : isLost ? theme.violation : theme.message[sort];
  const alpha = isRefusal ? 0.8 : sort === 'heartbeat' ? 0.3 : isReply ? 0.45 : 0.8;
  pen.line(x1, from.y, hx, hy, {
    stroke: color, width: sort === 'heartbeat' ? 0.8 : 1.15, alpha: isLost ? 0.55 : alpha,
    ...(isReply ? { dash: [4, 3] } : {}),
  });
  if (isRoutine) cross(pen, hx, hy, 2, color, 1);
  else if (isLost) {
    cross(pen, hx, hy, 3.5, color);
    picture.labels.reserve(hx - 4, hx + 4, hy);
  } else if (end !== 0)
    messageShape(pen, shape, hx, hy, sort === 'heartbeat' ? 5 : 6.5, color, theme.paper);
  picture.symbols.add(isLost ? 'lost' : layerOf[sort]);
  if (isReply) picture.symbols.add('reply');
  if (isRefusal && !isLost) picture.symbols.add('refusal');
  hits.push({ seq: isLost ? end : send, x: x1, y: from.y, x2: hx, y2: hy });
  if (end !== 0) hits.push({ seq: end, x: hx, y: hy, x2: hx, y2: hy });
}

// Draws the number of events over time, for windows in which single events can't be told apart.
function drawDensity({ model, pen, theme, layout, first, last }: Picture): void {
  const bins = Math.max(1, Math.floor((layout.width - layout.left) / 3));
  const step = Math.max(1, Math.floor((last - first) / 15_000));
  for (const lane of layout.lanes.values()) {
    const own = model.run.eventsAt(lane.address);
    const counts = new Uint32Array(bins);
    let most = 1;
    const end = countUpTo(own, last);
    for (let i = countUpTo(own, first - 1); i < end; i += step) {
      const x = layout.x(model.axis.position(own[i]));
      const bin = Math.floor((x - layout.left) / 3);
      if (bin >= 0 && bin < bins) most = Math.max(most, ++counts[bin]);
    }
    const height = lane.height * 0.36;
    for (let bin = 0; bin < bins; ++bin) {
      if (counts[bin] === 0) continue;
      const h = Math.max(1, (height * counts[bin]) / most);
      pen.rect(layout.left + bin * 3, lane.y + lane.height / 2 - 2 - h, 2.4, h,
        { fill: theme.faint, alpha: 0.8 });
    }
  }
}

const symbolOf: Record<string, string> = {
  vote: 'votes', commit: 'commit', truncate: 'truncation', sync_done: 'disk', file_synced: 'disk',
};

type Marker = (place: Place, lane: Lane, seq: Seq) => void;

// Draws the marks on the servers' lanes. A dense window gets only the rare ones.
function drawMarks(picture: Picture, isDense: boolean): void {
  const { model: { landmarks, run }, layout, first, last } = picture;
  const { node, peer } = run.trace.events;
  const markers = markersOf(picture);
  const draw = (seq: Seq) => {
    const kind = run.kindName(seq);
    const lane = markers.has(kind) && layout.lanes.get(node[seq]);
    if (!lane || (kind === 'vote' && peer[seq] === 0)) return;
    const x = xOf(picture, seq);
    markers.get(kind)!({ x, y: lane.y }, lane, seq);
    if (symbolOf[kind]) picture.symbols.add(symbolOf[kind]);
    point(picture, seq, x, lane.y);
  };
  const { crash, truncation, loss } = landmarks.lists;
  const rare = [crash, truncation, loss];
  if (isDense) for (const list of rare) within(list, first, last).forEach(draw);
  else for (let seq = first; seq <= last; ++seq) draw(seq);
}

// Returns a function per kind of event that draws its mark.
function markersOf(picture: Picture): Map<string, Marker> {
  const { model: { run, view }, pen, theme, layout } = picture;
  const { events } = run.trace;
  // Writes text above or below the lane's line, wherever the lane has room.
  const label = (x: number, { y, top, bottom }: Lane, words: string) => {
    const style = { color: theme.violation, size: 10 };
    const width = pen.measure(words, style);
    // The text must be to the right of its symbol. On the left, it would seem to be earlier.
    if (x + width > layout.width) return;
    const row = [y - 10, y + 13, y - 23, y + 25].find((one) =>
      one > top && one < bottom && picture.labels.take(x, x + width + 6, one));
    if (row !== undefined) pen.text(x, row, words, style);
  };
  const by: Record<string, Marker> = {
    vote: ({ x, y }) =>
      messageShape(pen, { sort: 'vote' }, x, y, 8, theme.message.vote, theme.paper),
    commit: (place) => commitMark(pen, theme, place),
    crash: (place) => bolt(pen, place, 9, theme.fault),
    recovered: (place) => drawIcon(pen, theme, 'heal', place),
    truncate: (place, lane, seq) => {
      truncationMark(pen, theme, place);
      label(place.x + 4, lane, `✂ from ${events.a[seq]}`);
    },
    disk_lost: ({ x }, lane, seq) => {
      const lost = events.a[seq] - events.b[seq];
      const file = run.names.labelWord(events.kind[seq], events.label[seq]);
      if (lost > 0) label(x + 8, lane, `lost ${lost} B of ${file}`);
    },
    pause: ({ x, y }) => {
      pen.rect(x - 3, y - 6, 2, 12, { fill: theme.ink });
      pen.rect(x + 1, y - 6, 2, 12, { fill: theme.ink });
    },
    read_served: (place) => readMark(pen, theme, place),
  };
  if (!view.hidden.includes('disk'))
    by.sync_done = by.file_synced = ({ x, y }, { height }, seq) => syncMark(
      pen, theme, xOf(picture, events.cause[seq]), { x, y: y + Math.min(height / 2 - 5, 16) });
  return new Map(Object.entries(by));
}

// Only the finding that determines the verdict is never dimmed.
function drawViolations(picture: Picture, dimPen: Pen): void {
  const { model, theme, layout, first, last } = picture;
  const inSight = within(model.landmarks.lists.violation, first, last);
  const { kind, label } = model.run.trace.events;
  const nameAt = (seq: Seq) => model.run.names.labelWord(kind[seq], label[seq]);
  const flags = inSight.map((seq) =>
    ({ seq, name: nameAt(seq), isMain: seq === model.verdictEvent }));
  const main = model.verdictEvent;
  if (main >= first && main <= last && !flags.some((flag) => flag.isMain))
    flags.push({ seq: main, name: model.report.findings[0]?.name ?? '', isMain: true });
  // The finding that determines the verdict gets its text first.
  flags.sort((a, b) => Number(b.isMain) - Number(a.isMain));
  const named = new Map<string, number>(); // where each name was written last
  for (const { seq, name, isMain } of flags) {
    const pen = isMain ? picture.pen : dimPen;
    const x = xOf(picture, seq);
    pen.line(x, 22, x, layout.bottom, {
      stroke: theme.violation, width: isMain ? 2 : 1, dash: isMain ? [6, 3] : [2, 4],
      alpha: isMain ? 1 : 0.6,
    });
    point(picture, seq, x, layout.bottom - 8);
    const style = { color: theme.violation, size: isMain ? 12 : 10, weight: isMain ? 700 : 400 };
    // A check's name says what should hold, so "! persisted before sent" would read as praise.
    const [finding] = model.report.findings;
    const words = !isMain || finding?.severity ? `! violates ${name.replaceAll('_', ' ')}`
      : `! ${name.replaceAll('_', ' ')}${deadlineNote(model.run, finding)}`;
    const width = pen.measure(words, style);
    // The main text is to the left of its line, because later events are grayed out.
    const isBefore = isMain ? x - width - 12 > layout.left : x + 6 + width > layout.width - 4;
    const from = isBefore ? x - 6 - width : x + 6;
    if (Math.abs(from - (named.get(name) ?? Infinity)) < 3 * width) continue;
    if (!isMain && Math.abs(x - xOf(picture, model.verdictEvent)) < 12) continue;
    if (!picture.labels.take(from - 4, from + width + 4, layout.bottom - 8)) continue;
    named.set(name, from);
    pen.text(from, layout.bottom - 8, words, style);
  }
}
