// Tests that the spotlight's labels stay legible and leave the lanes free, at any size.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { browser, drawnText, isInView, open, pageOf, pageOfText, root } from './support.mjs';

let chrome;
before(async () => (chrome = await browser()));
after(() => chrome.close());

const bug = (name) => pageOf(join(root, 'scenarios/library/bugs', `${name}.scenario`));
const staleRead = (servers, more = '') => pageOfText(`stale_read_of_${servers}`, `nodes ${servers}
clients 6
raft reads local
elect n1
c1 put x 1 -> ok
isolate n1
elect n2
c2 put x 2 via n2 -> ok
${more}c1 get x via n1 -> 2
`);
const failures = [
  staleRead(3), staleRead(7, 'c3 get y via n2 -> none\n'),
  ...['ack_from_old_term', 'missing_return_stale_term', 'count_stale_votes'].map(bug),
];
const sizes = [[1440, 900], [1280, 720], [390, 844]];

const geometryOf = (page) => page.evaluate(() => {
  const { spacetime: { callouts, layout }, model: { run, spotlight } } = window.whitewater.app;
  const hasRow = (seq) => spotlight.faults.some(({ fault }) => fault.on === seq);
  return {
    hidden: layout.hidden,
    lines: [...layout.lanes.values()].map(({ address, y }) => ({ address, y })),
    listed: spotlight.events.filter((seq) => !hasRow(seq)),
    labels: [...layout.labelRows].map(([{ seq, lines }, top]) =>
      ({ seq, lines, node: run.trace.events.node[seq], box: callouts.find(({ y }) => y === top) })),
  };
});

test('each listed event has a label with text, which lies in its own lane and covers no line', async () => {
  for (const file of failures)
    for (const [width, height] of sizes) {
      const { page, close } = await open(chrome, file, { width, height });
      const words = await drawnText(page, 'spacetime');
      const { hidden, labels, lines, listed } = await geometryOf(page);
      const place = `${file} at ${width}`;
      assert.equal(hidden, 0, place);
      assert.deepEqual(listed.filter((seq) => !labels.some((label) => label.seq === seq)), [], place);
      for (const { box, lines: [title], node } of labels) {
        const [top, bottom] = [box.y, box.y + box.height];
        assert.ok(words.some(({ text, y1, y2 }) =>
          y1 >= top && y2 <= bottom && text.startsWith(title.slice(0, 20))), `${place}: ${title}`);
        assert.ok(lines.every(({ y }) => y < top - 5 || y > bottom + 5), `${place}: ${title}`);
        const own = lines.find(({ address }) => address === node).y;
        assert.ok(!lines.some(({ y }) => (y - own) * (y - top) < 0), `${place}: ${title}`);
      }
      await close();
    }
});

test('an operation has its text at its bar, whether or not the explanation lists it', async () => {
  const { page, close } = await open(chrome, failures[1]);
  const words = await drawnText(page, 'spacetime');
  const clients = (await geometryOf(page)).lines.slice(0, 3);
  const operations = clients.map(({ y }) => words
    .filter(({ text, y1, y2 }) => y1 < y && y < y2 && text.includes('→')).map(({ text }) => text));
  assert.deepEqual(operations,
    [['put x 1 → ok', 'get x → 1'], ['put x 2 → ok'], ['get y → none']]);
  await close();
});

test('on a phone, the footer cuts through neither the tabs nor the row of panels', async () => {
  for (const file of failures.slice(0, 2)) {
    const { page, close } = await open(chrome, file, { width: 390, height: 844 });
    for (let height = 700; height < 940; height += 16) {
      await page.setViewportSize({ width: 390, height });
      const [row, footer] = await Promise.all(
        ['#lower', '#transport'].map((name) => page.locator(name).boundingBox()));
      const isAbove = row.y + row.height <= footer.y + 1;
      assert.ok(isAbove || (height < 800 && row.y >= footer.y), `${file} at ${height}`);
      assert.ok(await page.locator('#tabs').evaluate(isInView), `${file} at ${height}`);
    }
    await close();
  }
});
