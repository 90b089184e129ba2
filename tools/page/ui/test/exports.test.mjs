// Tests of the files that the page saves.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { browser, open, out, pageOfRun, settled, whitewater } from './support.mjs';

let chrome;
before(async () => (chrome = await browser()));
after(() => chrome.close());

test('every export has the right format', async () => {
  const { page, close } = await open(chrome, pageOfRun('stale_read'));
  const taken = async (name) => {
    await page.keyboard.press('Control+k');
    await page.fill('#palette-input', name);
    const [download] = await Promise.all([page.waitForEvent('download'), page.keyboard.press('Enter')]);
    return readFileSync(await download.path());
  };
  const svg = (await taken('Save the picture as SVG')).toString();
  assert.match(svg, /^<svg .*<\/svg>$/s);
  assert.equal(await page.evaluate((text) => new DOMParser().parseFromString(text, 'image/svg+xml').querySelector('parsererror') === null, svg), true);
  await page.evaluate(() => window.whitewater.app.model.set({ theme: 'dark' }));
  await settled(page);
  const png = await taken('Save the picture as PNG');
  assert.equal(png.subarray(1, 4).toString(), 'PNG');
  const corner = await page.evaluate(async (text) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(text), (c) => c.charCodeAt(0))]));
    const pen = new OffscreenCanvas(1, 1).getContext('2d');
    pen.drawImage(image, 0, 0);
    return [...pen.getImageData(0, 0, 1, 1).data];
  }, png.toString('base64'));
  assert.deepEqual(corner, [0x10, 0x15, 0x1d, 255], 'the picture has a background');
  assert.match((await taken('Save a report')).toString(), /^# not linearizable.*\| n1 \|/s);
  assert.match((await taken('Save the scenario')).toString(), /mutation +read_local_leader/);
  const perfetto = JSON.parse((await taken('Perfetto')).toString());
  assert.ok(perfetto.traceEvents.length > 600);
  const [expression, ...lines] = (await taken('ShiViz')).toString().split('\n').filter(Boolean);
  const shiviz = lines.map((line) => new RegExp(expression).exec(line).groups);
  assert.ok(shiviz.length > 100);
  assert.equal(JSON.parse(shiviz[0].clock)[shiviz[0].host], 1);
  const history = join(out, 'taken.history.jsonl');
  writeFileSync(history, await taken('Save the history'));
  const checked = spawnSync(whitewater, ['check', history], { encoding: 'utf8' });
  assert.equal(checked.status, 3, checked.stderr);
  assert.match(checked.stdout, /^NOT LINEARIZABLE/);
  await close();
});
