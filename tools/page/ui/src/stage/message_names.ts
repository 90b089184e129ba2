// Writes the names of messages beside them, large enough for a projector.
import type { Pen, TextStyle } from '../drawing/pen.js';
import type { Theme } from '../drawing/theme.js';
import type { Run } from '../engine/run.js';
import { isMoving, type Motion, shareOf } from './draw_flights.js';
import type { Flight } from './flights.js';
import { placeOn } from './paths.js';
import type { Place, StageLayout } from './types.js';

// The box around a name. Its place is its center.
interface Tag extends Place {
  width: number;
  height: number;
}

const padding = 4; // px around a name

// Names each message for which there is room. The first message of each name comes first, so that
// four heartbeats don't crowd out one vote. Further entries get no name, which would hide the logs.
export function drawMessageNames(
  pen: Pen, theme: Theme, { run, flights }: { run: Run; flights: Flight[] }, motion: Motion): void {
  const size = motion.layout.style === 'wide' ? 20 : 12;
  const messages = flights.filter((flight) => isMoving(flight, motion))
    .map((flight) => ({ flight, name: nameOfMessage(run, flight) }));
  const firsts = messages.filter((message) =>
    message === messages.find(({ name }) => name === message.name));
  const onLinks = messages.filter(({ flight }) => flight.copies.length === 0);
  const tags: Tag[] = [];
  for (const { flight, name } of new Set([...firsts, ...onLinks])) {
    const color = theme.message[flight.sort];
    const style: TextStyle = { color, size, weight: 700, align: 'center' };
    const place = placeOn(flight.path, shareOf(flight, motion.time, motion.isStill));
    const width = pen.measure(name, style) + 2 * padding;
    const height = size + padding;
    const tag = tagsBeside({ ...place, width, height }, flight, motion.layout)
      .find((candidate) => !tags.some((other) => overlaps(candidate, other)));
    if (!tag) continue;
    tags.push(tag);
    pen.rect(tag.x - width / 2, tag.y - height / 2, width, height,
      { fill: theme.panel, stroke: theme.line, radius: 5 });
    pen.text(tag.x, tag.y, name, style);
  }
}

// Spells a request as the paper does, such as "RequestVote". A server's reply is named by what it
// says, such as "granted".
function nameOfMessage(run: Run, { isReply, send, sort }: Flight): string {
  const label = run.label(send);
  if (label === 'request' || label === 'reply') return label;
  if (isReply) return run.messages.outcome(send)?.replaceAll('_', ' ') ?? 'reply';
  if (label === 'append_entries' && sort === 'heartbeat') return 'heartbeat';
  return label.replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());
}

// Returns a tag that is centered on its message, moved above it and below it. On a link, the tag
// stays to the left of the servers if it fits there.
function tagsBeside(tag: Tag, { copies }: Flight, { box, links, width }: StageLayout): Tag[] {
  const endOfLinks = links.left + links.width;
  const right = tag.x <= endOfLinks + 1 ? endOfLinks : width;
  const x = Math.max(tag.width / 2, Math.min(tag.x, right - tag.width / 2));
  const distance = copies.length > 0 ? 0.35 * box + tag.height / 2 : 1.2 * tag.height;
  return [tag.y - distance, tag.y + distance].map((y) => ({ ...tag, x, y }));
}

function overlaps(first: Tag, second: Tag): boolean {
  return 2 * Math.abs(first.x - second.x) < first.width + second.width &&
    2 * Math.abs(first.y - second.y) < first.height + second.height;
}
