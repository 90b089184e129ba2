// Tests of the stage of Watch: positions, what lies under the pointer, and what is drawn at a moment.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { test } from 'node:test';
import { engine } from './engine.mjs';
import { converted, out, overprints, whitewater } from './support.mjs';

const stage = (name) => `stage/${name}`;
const { drawStage, drawThumbnail, dark, electionTimer, flightsAt, layOutStage, light, linkAt, messageTime, middleOfLink, momentAt,
  partitionAt, partitionLines, partitionThrough, pathBetween, placeOn, readTrace, reachOf, Run, serverAt, shareAt, termColor } =
  await engine([...['draw', 'hits', 'layout', 'pace', 'partition', 'paths', 'flights', 'thumbnail'].map(stage),
    'engine/election_timer', 'stage/moment', 'drawing/theme']);

const read = async (file) => new Run(await readTrace(new Uint8Array(readFileSync(file))));
const recorded = async (name) => new Run(await readTrace(new Uint8Array(converted(name))));
const stranded = await recorded('stranded_leader');
const wide = { width: 1040, height: 772, style: 'wide' };
const sizes = [wide, { width: 1006, height: 652, style: 'wide' }, { width: 390, height: 696, style: 'phone' },
  { width: 720, height: 368, style: 'embed' }];

// Runs a scenario and returns the run. Ignores the verdict, because some faults have no effect.
let ran = 0;
function runOf(...lines) {
  const scenario = join(out, `stage${++ran}.scenario`);
  const trace = `${scenario}.trace`;
  writeFileSync(scenario, `network latency 12ms..22ms\nraft election 240ms..480ms heartbeat 80ms\n${lines.join('\n')}\n`);
  const { status, stderr } = spawnSync(whitewater, ['run', scenario, '--seed', '1', '--trace', trace, '--quiet'], { encoding: 'utf8' });
  assert.ok(status !== null && status !== 2, stderr);
  return read(trace);
}

// A pen that records what it is told to draw. Letters are half as wide as high.
class Recorder {
  marks = [];
  add(kind, mark) { this.marks.push({ kind, ...mark }); }
  rect(x, y, w, h, style) { this.add('rect', { x, y, w, h, ...style }); }
  line(x1, y1, x2, y2, style) { this.add('line', { x1, y1, x2, y2, ...style }); }
  poly(points, style) { this.add('poly', { points: [...points], ...style }); }
  circle(x, y, r, style) { this.add('circle', { x, y, r, ...style }); }
  clip(x, y, w, h, draw) { draw(); }
  measure(text, { size = 11 }) { return text.length * size * 0.55; }
  text(x, y, text, style) {
    const width = this.measure(text, style);
    const left = { left: x, center: x - width / 2, right: x - width }[style.align ?? 'left'];
    const high = (style.size ?? 11) * 0.4;
    this.add('text', { text, x1: left, x2: left + width, y1: y - high, y2: y + high, ...style });
  }
  get words() { return this.marks.filter(({ kind }) => kind === 'text'); }
  has(text) { return this.words.some((word) => word.text === text); }
}

function drawn(run, time, options = {}, size = wide) {
  const pen = new Recorder();
  const layout = layOutStage(run, size);
  drawStage(pen, light, momentAt(run, time), layout, options);
  return { pen, layout };
}

const timeOf = (run, seq) => run.trace.events.time[seq];
const firstOf = (run, kind, after = 0) => run.kinds.of(kind).find((seq) => seq > after);
const fake = (servers, clients = 2) => ({
  servers: Array.from({ length: servers }, (_, i) => i + 1), clients: Array.from({ length: clients }, (_, i) => 65 + i),
});

test('up to nine rows fit between the sentence and the clients, the first server on top', () => {
  for (const size of sizes)
    for (let count = 1; count <= 9; ++count) {
      const name = `${count} servers, ${size.style}`;
      const { servers, radius, box, links, log, columns, store } = layOutStage(fake(count), size);
      const places = [...servers.values()];
      const reach = reachOf(radius);
      const [sentence, clients] = { wide: [120, 92], phone: [84, 54], embed: [42, 0] }[size.style];
      assert.ok(radius > (size.style === 'embed' ? 10 : 13) && box >= 20 && columns >= 4, name);
      places.forEach(({ x, y }, i) => {
        assert.ok(links.left > 0 && x - reach >= links.left + links.width - 1e-6 && x + reach < log.left, name);
        assert.ok(y - 1.75 * radius > sentence && y + reach < size.height - clients, `${name}: n${i + 1} covers text`);
        assert.ok(i === 0 || y - places[i - 1].y > Math.max(reach + 1.75 * radius, box + 12), `${name}: the rows touch`);
      });
      assert.ok(log.left + log.width < store.left && store.left + store.width < size.width, name);
    }
});

test('the logs and stores of five servers fill more than a quarter of the stage', () => {
  const { box, log, store, width, height } = layOutStage(fake(5), wide);
  assert.ok(5 * box * (log.width + store.width) > 0.25 * width * height);
});

test('the pointer finds servers first, then the nearest link', () => {
  const layout = layOutStage(fake(5), wide);
  const [n1, n2] = [1, 2].map((node) => layout.servers.get(node));
  assert.equal(serverAt(layout, n2.x + 30, n2.y), 2);
  assert.equal(serverAt(layout, n2.x + 90, n2.y), undefined);
  const between = middleOfLink(layout, [2, 3]);
  assert.deepEqual(linkAt(layout, between.x + 8, between.y), [2, 3]);
  assert.equal(linkAt(layout, between.x + 40, between.y), undefined);
  assert.equal(linkAt(layout, n1.x, n1.y), undefined, 'a server covers its links');
  const small = layOutStage(fake(9), sizes[2]);
  const { x, y } = small.servers.get(4);
  assert.equal(serverAt(small, x + 21, y), 4, 'a finger needs 44 px');
});

test('each link has a place of its own, where the pointer finds it', () => {
  for (const size of sizes) for (let count = 2; count <= 9; ++count) {
    const layout = layOutStage(fake(count), size);
    for (let a = 1; a < count; ++a) for (let b = a + 1; b <= count; ++b) {
      const { x, y } = middleOfLink(layout, [a, b]);
      assert.deepEqual(linkAt(layout, x, y), [a, b], `${size.style}, ${count} servers`);
    }
  }
});

test('a drag separates the rows above it from those below, or the rows that it spans from the rest', () => {
  const layout = layOutStage(fake(5), wide);
  const at = (x, row) => ({ x, y: layout.servers.get(1).y + (row - 1) * layout.pitch });
  const cut = (x1, row1, x2, row2) => partitionThrough(layout, at(x1, row1), at(x2, row2));
  assert.deepEqual(cut(100, 2.5, 600, 2.5), [[1, 2], [3, 4, 5]]);
  assert.deepEqual(cut(300, 2.1, 900, 2.8), [[1, 2], [3, 4, 5]], 'another line through the same gap');
  assert.deepEqual(cut(600, 2.5, 100, 2.5), [[1, 2], [3, 4, 5]], 'the other direction');
  assert.deepEqual(cut(100, 4.5, 600, 4.5), [[5], [1, 2, 3, 4]]);
  assert.deepEqual(cut(400, 1.6, 420, 3.4), [[2, 3], [1, 4, 5]], 'downward');
  assert.equal(cut(100, 2.5, 120, 2.5), undefined, 'too short');
  assert.equal(cut(100, 5.4, 600, 5.4), undefined, 'below all rows');
});

test('lines separate all groups, and stay away from servers and their data', () => {
  for (let count = 2; count <= 9; ++count)
    for (const size of sizes) {
      const layout = layOutStage(fake(count), size);
      const nodes = [...layout.servers.keys()];
      for (let bits = 1; bits < 2 ** (count - 1); ++bits) {
        const groups = [1, 0].map((side) => nodes.filter((_, i) => ((bits >> i) & 1) === side));
        const lines = partitionLines(layout, groups);
        const name = `${size.style}: ${groups.map((group) => group.join(' ')).join(' | ')}`;
        for (const { y } of layout.servers.values())
          for (const line of lines) assert.ok(Math.abs(line - y) > Math.max(reachOf(layout.radius), layout.box / 2), name);
        for (const a of groups[0]) for (const b of groups[1])
          assert.ok(lines.some((line) => shareAt(pathBetween(layout, a, b), line) > 0), name);
      }
    }
});

test('three groups need two lines, and groups whose rows aren’t neighbors get names', () => {
  const layout = layOutStage(fake(5), wide);
  assert.equal(partitionLines(layout, [[1], [2, 3], [4, 5]]).length, 2);
  assert.deepEqual(partitionLines(layout, [[1, 2, 3, 4, 5]]), []);
  const sides = (groups) => drawn(stranded, 0, { groups }).pen.words.flatMap(({ text }) => /^side (.)/.exec(text)?.[1] ?? []);
  assert.deepEqual(sides([[1, 3], [2, 4, 5]]), ['A', 'B', 'A', 'B', 'B']);
  assert.deepEqual(sides([[1], [2, 3], [4, 5]]), []);
});

test('messages move from edge to edge, and those of clients cross no server and no log', () => {
  const layout = layOutStage(stranded, wide);
  const path = pathBetween(layout, 2, 3);
  for (const [end, server] of [[placeOn(path, 0), layout.servers.get(2)], [placeOn(path, 1), layout.servers.get(3)]])
    assert.ok(Math.abs(Math.hypot(end.x - server.x, end.y - server.y) - reachOf(layout.radius)) < 1e-6);
  for (const size of sizes) for (let count = 3; count <= 9; ++count) {
    // On a tablet, the first card lies far to the left of the servers.
    const around = layOutStage(fake(count), size, new Map([[65, { x: 20, y: size.height - 4 }], [66, { x: size.width - 40, y: size.height - 4 }]]));
    for (const client of [65, 66]) for (const node of around.servers.keys()) {
      const way = pathBetween(around, client, node);
      for (let share = 0; share < 1; share += 0.02)
        for (const [other, { x, y }] of around.servers) {
          const point = placeOn(way, share);
          assert.ok(point.x > 0 && (point.x < x - around.radius || Math.abs(point.y - y) > around.box / 2),
            `${size.style}, ${count} servers: from c${client - 64} to n${node} through the row of n${other}`);
        }
    }
  }
});

test('an entry travels from its box in the leader’s log to the same column of a follower’s', async () => {
  const run = await runOf('await converged within 5s', 'c1 put x before -> ok');
  const { a, node, peer } = run.trace.events;
  const send = run.kinds.of('send').find((seq) => run.label(seq) === 'append_entries' && a[seq] === 2);
  const { pen, layout } = drawn(run, timeOf(run, send));
  const flightIn = (where) => flightsAt(momentAt(run, timeOf(run, send)), where).find((one) => one.send === send);
  const { copies, path } = flightIn(layout);
  assert.deepEqual(copies, [{ column: 1, term: 1, value: 'before' }]);
  for (const [share, server] of [[0, node[send]], [1, peer[send]]]) {
    const { x, y } = placeOn(path, share);
    assert.ok(Math.hypot(x - layout.log.left - (1.5 * layout.log.width) / layout.columns, y - layout.servers.get(server).y) < 1);
  }
  assert.ok(pen.has('before'));
  assert.deepEqual(flightIn(layOutStage(run, { ...wide, hidden: ['logs'] })).copies, [], 'without logs, it takes the link');
});

test('a server has the color and the number of its term, and only “committed” is green', () => {
  const { pen, layout } = drawn(stranded, 400_000);
  const terms = stranded.servers.map((node) => stranded.server(node, stranded.seqAt(400_000)).term);
  assert.ok(new Set(terms).size > 1);
  assert.deepEqual(pen.words.flatMap(({ text }) => /^term (\d)/.exec(text)?.[1] ?? []).map(Number), terms);
  const shapes = pen.marks.filter(({ r, w }) => r === layout.radius || w === 2 * layout.radius);
  assert.deepEqual(shapes.map(({ fill }) => fill), terms.map((term) => termColor(light, term)));
  const isGreen = (color) => {
    const [r, g, b] = color.match(/\w\w/g).map((part) => parseInt(part, 16));
    return g > r + 4 && g > b + 4;
  };
  for (const theme of [light, dark]) {
    const colors = JSON.stringify(theme).match(/#\w{6}\b/g);
    assert.deepEqual(colors.filter(isGreen), [theme.commit]);
    for (const term of theme.terms) assert.equal(colors.filter((color) => color === term).length, 1);
  }
});

test('a message moves with the time between two events', () => {
  const layout = layOutStage(stranded, wide);
  const { time, node, peer } = stranded.trace.events;
  const send = stranded.kinds.of('send').find((seq) => {
    const end = stranded.messages.end[seq];
    return end && stranded.trace.events.kind[end] === stranded.messages.deliver && time[end] > time[seq];
  });
  const end = time[stranded.messages.end[send]];
  const path = pathBetween(layout, node[send], peer[send]);
  const seen = [0.2, 0.5, 0.8].map((share) => {
    const { pen } = drawn(stranded, time[send] + share * (end - time[send]));
    const at = placeOn(path, share);
    return pen.marks.some(({ kind, points }) => kind === 'poly' && points.length === 8 &&
      Math.hypot((points[0] + points[4]) / 2 - at.x, (points[1] + points[5]) / 2 - at.y) < 1);
  });
  assert.deepEqual(seen, [true, true, true]);
});

test('a lost message ends at the partition and leaves a cross for half a second of the viewer', () => {
  const { time, msg } = stranded.trace.events;
  const layout = layOutStage(stranded, wide);
  const drop = firstOf(stranded, 'drop');
  const flightAt = (at) => flightsAt(momentAt(stranded, at), layout).find(({ isLost, sent }) => isLost && sent === time[msg[drop]]);
  const flight = flightAt(time[drop]);
  assert.ok(flight.stop > 0.05 && flight.stop < 0.95);
  const { x, y } = placeOn(flight.path, flight.stop);
  assert.ok(partitionAt(momentAt(stranded, time[drop]), layout, y));
  assert.ok(partitionLines(layout, stranded.faults.groups(drop)).some((line) => Math.abs(line - y) < 1));
  const isMarked = (at) => drawn(stranded, at).pen.marks.some(({ kind, stroke, x1, x2, y1, y2 }) => kind === 'line' &&
    stroke === light.violation && Math.hypot((x1 + x2) / 2 - x, (y1 + y2) / 2 - y) < 1);
  const pace = messageTime(stranded);
  assert.deepEqual([0.9, 1.1].map((share) => isMarked(flight.sent + share * (flight.ends - flight.sent))), [false, true]);
  assert.deepEqual([flight.ends + 0.9 * pace, flight.ends + 3 * pace].map(isMarked), [true, false]);
});

test('roles, terms, and partitions are drawn as they are at the moment', () => {
  const on = firstOf(stranded, 'fault_on');
  const before = drawn(stranded, timeOf(stranded, on) - 1).pen;
  const after = drawn(stranded, timeOf(stranded, on)).pen;
  assert.ok(before.has('leader') && before.has('term 1') && !before.has('partition') && after.has('partition'));
  const links = ({ marks }) => marks.filter(({ kind, stroke, width }) => kind === 'poly' && stroke === light.faint && width === 1).length;
  assert.deepEqual([links(before), links(after)], [10, 4]);
  const start = drawn(stranded, 0).pen;
  assert.ok(!start.has('leader') && start.has('term 0'));
});

test('the election timeout runs empty and takes the color of votes before an election', async () => {
  const run = await runOf('wait 1s');
  const { node } = run.trace.events;
  const first = run.kinds.of('timer_fired').find((seq) => run.role(node[seq], seq) !== 'follower' || run.role(node[seq], seq + 1) !== 'follower');
  const { since, until } = electionTimer(run, node[first], first - 1);
  assert.equal(until, timeOf(run, first));
  const rings = [0.1, 0.5, 0.8].map((share) => {
    const { pen, layout } = drawn(run, since + share * (until - since));
    const { x, y } = layout.servers.get(node[first]);
    return pen.marks.find(({ kind, fill, points }) => kind === 'poly' && !fill && points[0] === x && Math.abs(points[1] - y + 1.225 * layout.radius) < 1);
  });
  assert.deepEqual(rings.map(({ points }) => points.length / 2 - 1), [44, 24, 10]);
  assert.deepEqual(rings.map(({ stroke }) => stroke), [light.quiet, light.quiet, light.message.vote]);
});

test('faults of servers and links are visible without color', async () => {
  const run = await runOf('await leader within 5s', 'crash n1', 'pause n2', 'isolate n3', 'clock n4 drift 5%',
    'slow n4 <-> n5 by 50ms', 'drop any from n5 to n1 20%', 'wait 400ms');
  const { pen } = drawn(run, timeOf(run, run.faults.all.find(({ kind }) => kind === 'drop').on));
  for (const words of ['crashed', 'paused', 'isolated', 'clock 5% fast', '+50\u202fms', '20% lost'])
    assert.ok(pen.has(words), `${words}: ${pen.words.map(({ text }) => text)}`);
});

const center = { kind: 'entry', title: 'city = Nashik', note: 'on 1 of 5 disks, 3 needed',
  boxes: [1, 2, 3, 4, 5].map((node) => ({ node, isFilled: node === 1 })) };

test('the center shows the majority unless something else has the attention', () => {
  const time = timeOf(stranded, 100);
  const filled = ({ marks }) => marks.filter(({ kind, fill }) => kind === 'rect' && fill === light.message.entries).length;
  const { pen } = drawn(stranded, time, { center });
  assert.ok(pen.has(center.title) && pen.has(center.note) && filled(pen) >= 1);
  for (const options of [{ focus: { servers: [2] } }, { cut: [{ x: 0, y: 0 }, { x: 90, y: 90 }] }, { groups: [[1], [2]] }])
    assert.ok(!drawn(stranded, time, { center, ...options }).pen.has(center.title));
});

test('a conflict connects its parties in red, and says what each did', () => {
  const conflict = { parties: [2, 4], remarks: new Map([[1, 'voted twice'], [2, 'outdated leader']]) };
  const { pen, layout } = drawn(stranded, timeOf(stranded, 300), { conflict });
  const { points } = pen.marks.find(({ kind, stroke, width }) => kind === 'poly' && stroke === light.violation && width === 3);
  assert.deepEqual([points[1], points.at(-1)].map(Math.round), [2, 4].map((node) => Math.round(layout.servers.get(node).y)));
  for (const words of conflict.remarks.values()) assert.ok(pen.has(words) && !pen.has('leader'));
});

test('an open menu fades everything but its server', () => {
  const { pen } = drawn(stranded, timeOf(stranded, 300), { focus: { servers: [2] } });
  const shown = pen.words.filter(({ text }) => /^n\d$/.test(text)).map(({ text, alpha }) => [text, alpha ?? 1]);
  assert.deepEqual(shown, [['n1', 0.35], ['n2', 1], ['n3', 0.35], ['n4', 0.35], ['n5', 0.35]]);
});

test('no text overlaps other text or leaves the stage', async () => {
  const runs = [stranded, ...await Promise.all(['weather', 'power_cut', 'two_leaders'].map(recorded))];
  for (const run of runs) for (const size of sizes) for (let i = 0; i <= 20; ++i) {
    const time = (timeOf(run, run.last) * i) / 20;
    const { words } = drawn(run, time, run.faults.groups(run.seqAt(time)).length ? {} : { center }, size).pen;
    assert.deepEqual(overprints(words, 0), [], `${size.style} at ${time}`);
    for (const { text, x1, x2, y1, y2 } of words)
      assert.ok(x1 >= 0 && x2 <= size.width && y1 >= 0 && y2 <= size.height, `${text} at ${time}, ${size.style}`);
  }
});

test('thumbnails have no text, and show the servers and the ends of their logs', async () => {
  const run = await recorded('power_cut');
  const pen = new Recorder();
  const size = { width: 258, height: 120 };
  drawThumbnail(pen, dark, momentAt(run, timeOf(run, run.last)), size);
  assert.deepEqual(pen.words, []);
  for (const { x, y } of pen.marks) if (x !== undefined) assert.ok(x > 0 && x < 258 && y > 0 && y < 120);
  const { box, columns, radius } = layOutStage(run, { ...size, style: 'thumbnail' });
  assert.equal(pen.marks.filter(({ kind, r }) => kind === 'circle' && r === radius).length, 2, 'two followers');
  const lengths = run.servers.map((node) => run.server(node, run.last).last);
  assert.equal(pen.marks.filter(({ kind, h }) => kind === 'rect' && h === box).length,
    lengths.reduce((sum, length) => sum + columns - (Math.max(...lengths) - length), 0));
});
