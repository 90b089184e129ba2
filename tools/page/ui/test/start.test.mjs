// Tests of the start page, its recording of a real library, and the museum, in a browser.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { browser, open, out, root, settled, startPage } from './support.mjs';

const chromium = await browser();
after(() => chromium.close());
const file = startPage('start');

const shownRun = (page) => page.evaluate(() => {
  const { report, run } = window.whitewater.app.model;
  return {
    title: document.getElementById('title').textContent, raft: run.trace.header.raft,
    id: report.findings[0].id, story: report.explanation.map(({ text }) => text).join(' '),
  };
});

test('the library’s bug opens with its explanation, and stays a run of that library', async () => {
  const { page, problems, close } = await open(chromium, file, { hash: 'runs' });
  await page.getByRole('link', { name: 'See how it happens' }).click();
  await page.waitForSelector('#page');
  const shown = await shownRun(page);
  assert.equal(shown.title, `A stale read in ${shown.raft.split(',')[0]}`);
  assert.equal(shown.id, 'linearizability.no_order');
  assert.match(shown.story, /\bn4\b/);

  const [download] = await Promise.all([page.waitForEvent('download'), page.click('#share')]);
  const shared = join(out, download.suggestedFilename());
  await download.saveAs(shared);
  await page.evaluate(() => window.whitewater.router.frame.addToRun('no_dedup'));
  assert.match(await page.textContent('#toast'), /another Raft \(hashicorp/);
  assert.deepEqual(problems, { requests: [], errors: [] });
  await close();

  const again = await open(chromium, shared, { hash: null });
  assert.deepEqual(await shownRun(again.page), shown);
  await again.close();
});

test('Share makes no link that would repeat a user’s run with our Raft', async () => {
  const { page, close } = await open(chromium, file, { hash: 'runs' });
  await page.setInputFiles('#start input', join(root, 'tools/page/ui/hashicorp_stale_read.trace'));
  await page.click('#share');
  assert.match(await page.textContent('#toast'), /A link can’t repeat this run/);
  await close();
});

test('on a phone, the museum opens one bug at a time, and links each source', async () => {
  const { page, close } = await open(chromium, file, { hash: 'bug=count_stale_votes', width: 390, height: 844 });
  const sources = () => page.$$eval('#museum [open] a[target]', (links) => links.map(({ href }) => href));
  assert.deepEqual(await sources(), [
    'https://github.com/andreev-io/little-raft/issues/44', 'https://github.com/willemt/raft/commit/b754309']);
  await page.getByRole('heading', { name: 'Go on after a failed sync' }).click();
  assert.equal((await sources())[2], 'https://wiki.postgresql.org/wiki/Fsync_Errors');

  const claims = await page.$$eval('#museum dt', (terms) => terms.map((term) =>
    ({ words: term.textContent, hasLink: term.nextSibling.querySelector('a') !== null })));
  assert.deepEqual(claims.filter(({ words, hasLink }) => /^(Seen|Similar)/.test(words) && !hasLink), []);
  const seen = claims.filter(({ words }) => words === 'Seen in').length;
  assert.match(await page.textContent('.s-museum-intro'), new RegExp(`For ${seen} of them`));
  await page.$$eval('#museum details', (all) => {
    for (const one of all) one.open = true;
  });
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  await close();
});

test('the museum can be filtered, and a link still reaches a bug that was left out', async () => {
  const { page, close } = await open(chromium, file, { hash: 'museum' });
  const shown = (selector) => page.locator(`${selector}:visible`).allTextContents();
  const titles = await shown('.s-exhibit h3');
  await page.getByLabel('Filter the bugs').fill(' FSYNC_errors  failed ');
  assert.deepEqual(await shown('.s-room :is(h2, h3)'), ['Persistence', 'Go on after a failed sync']);
  assert.deepEqual(await shown('.s-contents :is(p, a)'), ['Persistence', 'Go on after a failed sync']);
  assert.deepEqual(await shown('.s-filter p'), [`1 of ${titles.length} bugs`]);
  await page.getByLabel('Seen in another Raft').check();
  assert.deepEqual(await shown('.s-filter p'), ['No bug matches. Try fewer words.']);
  await page.evaluate(() => location.assign('#bug=no_dedup'));
  await page.waitForSelector('[id="bug=no_dedup"]');
  assert.deepEqual(await shown('.s-exhibit h3'), titles);
  await close();
});

test('each exhibit says what to watch for', async () => {
  const { page, close } = await open(chromium, file, { hash: 'museum' });
  const texts = await page.locator('dt:text-is("Watch for") + dd').allTextContents();
  assert.equal(texts.length, await page.locator('.s-exhibit').count());
  for (const text of texts) assert.match(text, /^\w[^#\n]{20,}\.$/);
  await close();
});

for (const [width, height] of [[1280, 720], [768, 1024], [360, 640]])
  test(`at ${width} × ${height}, a cluster runs on the first screen`, async () => {
    const { page, close } = await open(chromium, file, { hash: 'runs', width, height });
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const canvas = await page.waitForSelector('.s-scene.s-drawn canvas');
    const box = await canvas.boundingBox();
    assert.ok(box.width > 300 && box.y + box.height <= height, JSON.stringify(box));
    const picture = await canvas.evaluate((element) => element.toDataURL());
    await page.waitForFunction(([element, old]) => element.toDataURL() !== old, [canvas, picture]);
    await close();
  });

test('the pictures of the start page and the museum are still there after Back', async () => {
  for (const hash of ['runs', 'museum']) {
    const { page, close } = await open(chromium, file, { hash });
    const picture = page.locator('.s-picture').first();
    const pixels = () => picture.evaluate((canvas) => canvas.toDataURL());
    await picture.scrollIntoViewIfNeeded();
    await picture.and(page.locator('.s-drawn')).waitFor();
    const before = await pixels();
    await picture.click();
    await page.waitForSelector('#watch .w-spot');
    await settled(page);
    await page.goBack();
    await picture.waitFor();
    await settled(page);
    assert.ok(await pixels() === before, hash);
    await close();
  }
});
