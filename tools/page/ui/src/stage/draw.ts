// Draws the stage, which is the picture of the cluster: servers, links, messages, and faults. The
// logs and stores lie below it.
import { drawLinks } from './draw_links.js';
import type { Pen } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import { nameOf } from '../engine/names.js';
import type { Moment } from './moment.js';
import { drawCenter } from './draw_center.js';
import { drawFlights, shareOf } from './draw_flights.js';
import { drawCut, drawPartition } from './draw_partition.js';
import { drawServer } from './draw_servers.js';
import { FadedPen } from './faded_pen.js';
import { flightsAt } from './flights.js';
import { drawLabels, type Label, smallestNamed } from './labels.js';
import { drawLinkWords } from './link_words.js';
import { drawMessageNames } from './message_names.js';
import { messageTime } from './pace.js';
import { sideOf } from './partition.js';
import { pathBetween, placeOn, traceOf } from './paths.js';
import { type ServerFacts, serversAt } from './servers.js';
import type { StageLayout, StageOptions } from './types.js';

const faded = 0.35;

// Draws one frame. The canvas must be clear. Its background may have any color near the theme's.
export function drawStage(
  pen: Pen, theme: Theme, moment: Moment, layout: StageLayout, options: StageOptions): void {
  const { conflict, focus, hidden = [] } = options;
  const isFocused = focus !== undefined && focus.client === undefined;
  const rest = isFocused ? new FadedPen(pen, faded) : pen;
  const groups = options.groups ?? moment.run.faults.groups(moment.seq);
  drawLinks(rest, theme, moment, layout);
  drawPartition(rest, theme, layout, groups, options.groups !== undefined);
  drawLink(pen, layout, conflict?.parties, theme.violation);
  drawLink(pen, layout, focus?.link ?? options.hovered, theme.accent);
  if (layout.style !== 'thumbnail' && layout.style !== 'panel')
    drawLinkWords(rest, theme, moment, layout);
  const isBusy = isFocused || conflict || options.cut || options.groups;
  if (options.center && !isBusy) drawCenter(pen, theme, options.center, layout);
  for (const [row, server] of serversAt(moment, layout).entries()) {
    const isSelected = focus?.servers.includes(server.node) ?? false;
    const own = isSelected ? pen : rest;
    drawServer(own, theme, server, {
      layout, time: moment.time, hasTimer: !hidden.includes('timeouts'),
      isConflicting: conflict?.parties.slice(0, 2).includes(server.node) ?? false,
      isActing: server.node === options.acting,
      isSelected: server.node === options.selected ||
        (isSelected && !focus?.link && focus?.servers.length === 1),
    });
    if (layout.style === 'thumbnail') continue;
    const labels = [
      ...labelsOf(theme, server, options),
      { text: sideOf(layout, groups, server.node), color: theme.fault },
      ...statusOf(theme, server, moment.time),
      ...hidden.includes('counts') ? [] : notesOf(theme, server, layout),
    ].filter(({ text }) => text !== '');
    // Tiny servers get only their names, and only as many as have room.
    const name = { text: nameOf(server.node), color: theme.ink };
    const names = row % Math.ceil(11 / layout.pitch) === 0 ? [name] : [];
    drawLabels(own, layout.radius < smallestNamed ? names : labels,
      layout.servers.get(server.node)!, layout);
  }
  drawMessages(pen, theme, moment, layout, options);
  if (options.cut) drawCut(pen, theme, options.cut);
}

function drawMessages(
  pen: Pen, theme: Theme, moment: Moment, layout: StageLayout, options: StageOptions): void {
  const { conflict, focus } = options;
  const isFocused = focus !== undefined && focus.client === undefined;
  const messages = conflict || isFocused ? new FadedPen(pen, conflict ? 0.25 : faded) : pen;
  const flights = flightsAt(moment, layout);
  const motion = {
    time: moment.time, messageTime: messageTime(moment.run), layout, isStill: options.isStill,
  };
  if (layout.hasNames) drawMessageNames(messages, theme, { run: moment.run, flights }, motion);
  drawFlights(messages, theme, flights, motion);
  for (const flight of flights.filter(({ send }) => send === focus?.message)) {
    const { x, y } = placeOn(flight.path, shareOf(flight, moment.time, options.isStill));
    pen.circle(x, y, 14, { stroke: theme.accent, width: 2.5 });
    drawFlights(pen, theme, [flight], motion);
  }
}

// Returns the labels for a server: its part in a violation, or else its role, and its faults.
function labelsOf(theme: Theme, server: ServerFacts, { conflict }: StageOptions): Label[] {
  const remark = conflict?.remarks.get(server.node);
  const stop = !server.isUp ? 'crashed' : server.isPaused ? 'paused' : '';
  const faults = [stop, ...server.faults].map((text) => ({ text, color: theme.fault }));
  if (remark) return [{ text: remark, color: theme.bad }, ...faults];
  if (!server.isUp || !/leader|candidate/.test(server.role)) return faults;
  const color = conflict?.parties.slice(0, 2).includes(server.node) ? theme.bad : theme.ink;
  return [{ text: server.role.replace('_', '-'), color }, ...faults];
}

// Returns the words for a server's version, membership, lease, and leadership transfer.
function statusOf(theme: Theme, server: ServerFacts, time: number): Label[] {
  const { leaseEnd, membership, successor } = server;
  return [
    server.version, membership, leaseEnd > time ? 'has a lease' : '',
    successor ? `transfers to ${nameOf(successor)}` : '',
  ].map((text) => ({ text, color: theme.quiet }));
}

// Returns a label with a follower's vote while it knows no leader. The style 'panel' is for
// debugging, so there the labels also tell whom a server follows, and how many entries a crash
// would lose.
function notesOf(theme: Theme, server: ServerFacts, { style }: StageLayout): Label[] {
  const { durable, isUp, last, leader, role, vote } = server;
  const isFollower = isUp && role === 'follower';
  const voted = isFollower && vote && !leader ? `voted ${nameOf(vote)}` : '';
  const details = style !== 'panel' ? [] : [
    { text: last > durable ? `${last - durable} unsynced` : '', color: theme.ink },
    { text: isFollower && leader ? `follows ${nameOf(leader)}` : '', color: theme.quiet },
  ];
  return [{ text: voted, color: theme.message.vote }, ...details];
}

// Highlights the path between the first two of `ends`.
function drawLink(pen: Pen, layout: StageLayout, ends: number[] | undefined, stroke: string): void {
  const path = ends && ends.length > 1 && pathBetween(layout, ends[0], ends[1]);
  if (path) pen.poly(traceOf(path), { stroke, width: 3 });
}
