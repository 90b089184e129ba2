// Compares the page with the pictures that are checked in: those of nine recorded runs, and the
// manual's screenshots. Tolerates small differences between versions of Chromium.
//
// environment: WHITEWATER_REWRITE=1 rewrites the pictures
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { after, before, test } from 'node:test';
import { browser, open, out, pageOfRun, pageOfText, root, settled } from './support.mjs';

const folder = join(root, 'tests/tools/page/pictures');

const pictures = [
  ['healthy_election', {}], ['stranded_leader', { hash: 'e=350&tab=timeline' }], ['two_leaders', {}],
  ['lost_write', { scheme: 'dark' }], ['stale_read', {}], ['crashed_leader', { scheme: 'dark', hash: 'e=200&tab=node&node=2&panel=table' }],
  ['power_cut', { hash: 'e=6000&tab=why' }], ['weather', { width: 1100, height: 760, scheme: 'dark' }],
  ['double_vote', { hash: 'view=watch&t=422591' }],
];

let chrome;
let comparer; // a page that compares pictures
before(async () => {
  chrome = await browser();
  comparer = await (await chrome.newContext()).newPage();
});
after(() => chrome.close());

// Returns the picture as WebP, at half its size unless `scale` says otherwise.
const asWebp = (png, scale = 0.5) => comparer.evaluate(async ([text, factor]) => {
  const image = await createImageBitmap(await (await fetch(text)).blob());
  const canvas = new OffscreenCanvas(image.width * factor, image.height * factor);
  const context = canvas.getContext('2d');
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  const bytes = new Uint8Array(await (await canvas.convertToBlob({ type: 'image/webp', quality: 0.82 })).arrayBuffer());
  return btoa(String.fromCharCode(...bytes));
}, [`data:image/png;base64,${png.toString('base64')}`, scale]).then((text) => Buffer.from(text, 'base64'));

// Returns the share of blocks of 12 by 12 pixels whose mean color differs visibly.
const difference = (first, second) => comparer.evaluate(async ([a, b]) => {
  const blocks = async (text) => {
    const image = await createImageBitmap(await (await fetch(`data:image/webp;base64,${text}`)).blob());
    const canvas = new OffscreenCanvas(Math.round(image.width / 12), Math.round(image.height / 12));
    const context = canvas.getContext('2d');
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return { data: context.getImageData(0, 0, canvas.width, canvas.height).data, size: `${image.width}×${image.height}` };
  };
  const [one, two] = [await blocks(a), await blocks(b)];
  if (one.size !== two.size) return 1;
  let differ = 0;
  for (let i = 0; i < one.data.length; i += 4)
    if ([0, 1, 2].some((c) => Math.abs(one.data[i + c] - two.data[i + c]) > 14)) ++differ;
  return differ / (one.data.length / 4);
}, [first.toString('base64'), second.toString('base64')]);

const most = 0.02;
const taken = new Map();

async function expectPicture(file, seen) {
  if (process.env.WHITEWATER_REWRITE) writeFileSync(file, seen);
  assert.ok(existsSync(file), `${file} is missing: WHITEWATER_REWRITE=1 writes it`);
  const share = await difference(readFileSync(file), seen);
  const copy = join(out, basename(file));
  if (share > most) writeFileSync(copy, seen);
  assert.ok(share <= most, `${(100 * share).toFixed(1)} % differ: compare ${file} with ${copy}; ` +
    'if the new one is right, WHITEWATER_REWRITE=1');
}

for (const [name, options] of pictures)
  test(`${name} looks like its picture`, async () => {
    const { page, close, problems } = await open(chrome, pageOfRun(name), options);
    // Watch hides some buttons once it has found that today's simulator can't repeat this old run.
    if (options.hash?.includes('view=watch'))
      await page.waitForFunction(() => window.whitewater.router.frame.session.readOnlyReason);
    await page.waitForSelector('.reasons[aria-busy]', { state: 'detached' });
    await settled(page);
    const seen = await asWebp(await page.screenshot());
    await close();
    assert.deepEqual(problems.errors, []);
    taken.set(name, seen);
    await expectPicture(join(folder, `${name}.webp`), seen);
  });

const guide = readFileSync(join(root, 'tools/docs/replay-page.md'), 'utf8');
for (const view of ['investigate', 'watch'])
  test(`the manual's screenshot of ${view} is current`, async () => {
    const html = pageOfText('stale', /```scenario\n(.*?)```/s.exec(guide)[1]);
    const { page, close } = await open(chrome, html, { width: 1280, height: 760 });
    if (view === 'watch') {
      await page.keyboard.press('z');
      await page.waitForSelector('#watch');
    }
    await page.waitForSelector('.reasons[aria-busy]', { state: 'detached' });
    await settled(page);
    const seen = await asWebp(await page.screenshot({ animations: 'disabled' }), 1);
    await close();
    await expectPicture(join(root, 'tools/docs', `${view}.webp`), seen);
  });

test('the comparison detects visible differences', async () => {
  assert.ok((await difference(taken.get('two_leaders'), taken.get('stale_read'))) > 2 * most);
  assert.ok((await difference(taken.get('lost_write'), taken.get('crashed_leader'))) > 2 * most);
  const { page, close } = await open(chrome, pageOfRun('two_leaders'));
  await page.keyboard.press('Home');
  await settled(page);
  assert.ok((await difference(taken.get('two_leaders'), await asWebp(await page.screenshot()))) > 2 * most, 'another event');
  await close();
});
