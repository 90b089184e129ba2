// Tests what Investigate shows at first: the diagram and the short explanation.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import {
  allPanels, axeFindings, browser, drawnText, isInView, open, overprints, pageOfText, settled,
} from './support.mjs';

let chrome;
before(async () => (chrome = await browser()));
after(() => chrome.close());

const stale = pageOfText('stale_side', `nodes 5
raft reads local
elect n1
c1 put x 1 -> ok
partition n1 n4 | n2 n3 n5
elect n2
c1 put x 2 via n2 -> ok
c1 get x via n1 -> 2
`);
const reportIn = (page) => page.evaluate(() => window.whitewater.app.model.report);

async function visiblePanels(page) {
  await settled(page);
  return page.evaluate(() => ['cluster', 'logs', 'table-panel']
    .filter((id) => document.getElementById(id).checkVisibility()));
}

// Returns the servers' names on a canvas, from the top.
async function serverLabels(page, canvas) {
  const labels = await drawnText(page, canvas);
  return labels.filter(({ text }) => /^n\d$/.test(text)).sort((one, other) => one.y1 - other.y1);
}

async function rulerLabels(page) {
  await settled(page);
  const labels = await drawnText(page, 'spacetime');
  return labels.filter(({ text }) => /^[\d.\u202f]+s$/.test(text));
}

test('a failure opens with its short explanation, and tells the whole story on request', async () => {
  const { page, close } = await open(chrome, stale);
  const { opening, explanation } = await reportIn(page);
  assert.equal(await page.locator('.w-step:visible').count(), 0);
  assert.equal(await page.textContent('#verdict-sentence'), opening.loss);
  assert.equal(await page.textContent('.opening .lead'), opening.gist);
  assert.deepEqual(await axeFindings(page), []);
  for (const [i, seq] of opening.evidence.entries()) {
    await page.locator('.opening .event-link').nth(i).click();
    assert.equal(await page.evaluate(() => window.whitewater.app.model.view.seq), seq);
  }
  await page.getByText('The whole story').click();
  assert.equal(await page.locator('.w-step:visible').count(), explanation.length);
  await page.getByText('The short explanation').click();
  assert.ok(await page.isVisible('.opening'));
  await close();
});

test('the other panels open on request, and the address remembers them', async () => {
  const { page, close } = await open(chrome, stale);
  assert.deepEqual(await visiblePanels(page), []);
  for (const [name, wanted] of [
    ['Logs', ['logs']], ['Cluster', ['cluster', 'logs']], ['Logs', ['cluster']], ['Cluster', []],
  ]) {
    await page.getByRole('button', { name, exact: true }).click();
    assert.deepEqual(await visiblePanels(page), wanted);
  }
  await page.evaluate(() => window.whitewater.app.host.writeAddress());
  await page.reload();
  await page.waitForSelector('.opening');
  assert.deepEqual(await visiblePanels(page), []);
  await page.keyboard.type('/drop');
  assert.equal(await page.inputValue('#search'), 'drop');
  assert.deepEqual(await visiblePanels(page), ['table-panel']);
  await close();
});

test('a stored link to a step still shows that step, the cluster, and the logs', async () => {
  const plain = await open(chrome, stale);
  const { opening, explanation } = await reportIn(plain.page);
  await plain.close();
  const step = explanation.find(({ events }) => !opening.evidence.includes(events[0]));
  const { page, close } = await open(chrome, stale, { hash: `e=${step.events[0]}&tab=explain` });
  assert.deepEqual(await visiblePanels(page), ['cluster', 'logs']);
  assert.ok(await page.isVisible('.w-step[aria-current]'));
  await close();
});

// A failure opens with the stretched axis. From `instantZoom` on, one instant fills the window.
const rulers = [
  { kind: 'round', hash: 'axis=squeezed', pattern: /^0(\.\d\d?5?)?\u202fs$/, instantZoom: Infinity },
  { kind: 'stretched', hash: '', pattern: /^0(\.\d+)?\u202fs$/, instantZoom: 5 },
];
for (const { kind, hash, pattern, instantZoom } of rulers) {
  test(`the ruler has ${kind} times, which stand at their places at each zoom`, async () => {
    const { page, close } = await open(chrome, stale, { hash });
    for (const { text } of await rulerLabels(page)) assert.match(text, pattern);
    for (let zoom = 0; zoom < 10; ++zoom) {
      const labels = await rulerLabels(page);
      assert.ok(zoom >= instantZoom ? labels.length === 1 : labels.length >= 3, `zoom ${zoom}`);
      assert.deepEqual(overprints(labels), []);
      for (const { text, x1, x2 } of labels) {
        const [earliest, latest] = await page.evaluate((middle) => {
          const { model, spacetime } = window.whitewater.app;
          return [middle - 2, middle + 2].map((x) => model.axis.timeAt(spacetime.layout.position(x)));
        }, (x1 + x2) / 2);
        const time = Number.parseFloat(text) * 1e6;
        assert.ok(earliest <= time && time <= latest, `${text} stands at ${earliest}`);
      }
      await page.keyboard.press('+');
    }
    await close();
  });
}

test('the rows of the diagram, the cluster, and the logs follow the sides of a partition', async () => {
  const { page, close } = await open(chrome, stale, { hash: allPanels });
  const wanted = ['n1', 'n4', 'n2', 'n3', 'n5'];
  for (const canvas of ['spacetime', 'ring'])
    assert.deepEqual((await serverLabels(page, canvas)).map(({ text }) => text), wanted, canvas);
  assert.deepEqual(await page.locator('#logs tbody th').allTextContents(), wanted);
  assert.match(await page.textContent('#legend'), /grouped by partition/);
  await page.click('#logs tbody tr:nth-child(2) .w-entry');
  assert.equal(await page.evaluate(() => window.whitewater.app.model.view.node), 4);
  await close();
});

test('a line separates the sides of a partition until one of its neighbors is healed', async () => {
  const steps = 'partition n1 n3 | n2\nwait 100ms\nheal n3\nwait 100ms\nheal\n';
  const { page, close } = await open(chrome, pageOfText('healed_side', `nodes 3\n${steps}`));
  const ends = await page.evaluate(() => {
    const { faults, trace } = window.whitewater.app.model.run;
    const pairs = [[1, 3], [3, 2], [1, 2]];
    return pairs.map((pair) => trace.events.time[faults.endOfSeparation(faults.all[0], pair)]);
  });
  assert.deepEqual(ends, [0, 100_000, 200_000]);
  await close();
});

test('the loss, all lanes, and the cause are in view without scrolling, also on a phone', async () => {
  for (const [width, height] of [[390, 844], [360, 740], [1280, 720]]) {
    const { page, close } = await open(chrome, stale, { width, height });
    await settled(page);
    for (const part of ['#verdict h2', '#picture', '.opening .lead'])
      assert.ok(await page.locator(part).evaluate(isInView), `${width}: ${part}`);
    assert.equal((await serverLabels(page, 'spacetime')).length, 5);
    await close();
  }
});
