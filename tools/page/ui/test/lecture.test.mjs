// Tests of the page in a lecture: on a projector, and with only a keyboard or a remote.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { browser, open, overprints, startPage } from './support.mjs';
import { heading, reach } from './tour_reader.mjs';

const chromium = await browser();
after(() => chromium.close());
const file = startPage('lecture');

async function project(context, hash) {
  const { page, problems, close } =
    await open(chromium, file, { hash, isExact: true, width: 1280, height: 720 });
  context.after(async () => {
    await close();
    assert.deepEqual(problems, { requests: [], errors: [] });
  });
  return page;
}

const reachNote = (page, number) => page.waitForSelector(
  `.t-card:not([data-phase=moving]) .t-dots :nth-child(${number})[aria-current]`);

test('a remote shows each note, the hint, the solution, and the next lesson', async (context) => {
  const page = await project(context, 'lesson=elections');
  const notes = await page.locator('.t-dots button').count();
  for (let number = 2; number <= notes; ++number) {
    await page.keyboard.press('PageDown');
    await reachNote(page, number);
  }
  await page.keyboard.press('PageDown');
  assert.notEqual(await page.textContent('.t-words .t-help'), '');
  await page.keyboard.press('PageDown');
  await reach(page, 'solved');
  assert.equal(await heading(page), 'That is one way to do it.');
  await page.keyboard.press('PageDown');
  await page.waitForSelector('[data-phase=note] :text("Lesson 3 of")');
  await page.keyboard.press('PageUp');
  await page.waitForSelector('[data-phase=note] :text("Lesson 2 of")');
});

test('no screen of the tour needs scrolling, which a remote can’t do', async (context) => {
  const page = await project(context, 'tour');
  const cutTexts = [];
  while (await page.isHidden('#start')) {
    const { text, isCut } = await page.$eval('.t-words', (words) =>
      ({ text: words.textContent, isCut: words.scrollHeight > words.clientHeight }));
    if (isCut) cutTexts.push(text);
    await page.keyboard.press('PageDown');
    await page.waitForFunction((old) => {
      const words = document.querySelector('.t-card:not([data-phase=moving]) .t-words');
      return !document.getElementById('start').hidden || (words && words.textContent !== old);
    }, text);
  }
  assert.deepEqual(cutTexts, []);
});

test('End goes to the task, Page Up leaves its menu, and Home starts again', async (context) => {
  const page = await project(context, 'lesson=elections');
  await page.keyboard.press('End');
  await reach(page, 'task');
  for (const key of ['2', 'Enter']) await page.keyboard.press(key);
  await page.waitForSelector('.w-menu');
  await page.keyboard.press('PageUp');
  await reach(page, 'note');
  assert.ok(await page.isHidden('.w-menu'));
  await page.keyboard.press('Home');
  await reachNote(page, 1);
});

const hasPreVotes = (page) => page.evaluate(() => {
  const { run } = window.whitewater.router.frame.session;
  return run.kinds.of('send').some((send) => run.label(send) === 'pre_vote');
});

test('the sandbox has the paper’s Raft, and an old link keeps its pre-votes', async (context) => {
  const page = await project(context, 'runs');
  await page.getByRole('link', { name: 'Open the sandbox' }).press('Enter');
  await page.waitForSelector('#watch');
  assert.equal(await hasPreVotes(page), false);
  assert.equal(await hasPreVotes(await project(context, 'run=healthy')), true);
});

// Draws the stage at a time, and returns the boxes of the texts that are 20 pixels high.
const largeTexts = (page, time) => page.evaluate((moment) => {
  const canvas = document.querySelector('#watch .w-canvas').getContext('2d');
  const texts = [];
  canvas.fillText = (text, x, y) => {
    const reach = canvas.measureText(text).width / 2;
    if (canvas.font.includes(' 20px'))
      texts.push({ text, x1: x - reach, x2: x + reach, y1: y - 10, y2: y + 10 });
  };
  window.whitewater.router.frame.watch.goTo(moment);
  delete canvas.fillText;
  return texts;
}, time);

test('N names the messages in large type, and no name covers another', async (context) => {
  const page = await project(context, 'run=healthy&view=watch&t=1085000');
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  assert.deepEqual(await largeTexts(page, 1_085_000), []);
  await page.keyboard.press('n');
  const names = new Set();
  for (let time = 200_000; time < 700_000; time += 7000) {
    const texts = await largeTexts(page, time);
    assert.deepEqual(overprints(texts), []);
    assert.deepEqual(texts.filter(({ x1 }) => x1 < 0), []);
    for (const { text } of texts) names.add(text);
  }
  assert.deepEqual([...names].sort(), [
    'AppendEntries', 'PreVote', 'RequestVote', 'accepted', 'granted', 'heartbeat', 'refused',
    'reply', 'request',
  ]);
  await page.getByRole('button', { name: 'Names', pressed: true }).click();
  assert.deepEqual(await largeTexts(page, 1_085_000), []);
});

test('the logs borrow no symbol from leaders, heartbeats, or snapshots', async (context) => {
  const page = await project(context, 'run=healthy&view=watch&t=1085000');
  assert.equal(await page.textContent('#watch .w-noop'), 'no-op');
  assert.equal(await page.textContent('#watch .w-marks'), 'n1’s ┛ match and ↑ next index');
});

async function expectLegend(page, meanings) {
  await page.keyboard.press('?');
  const rows = await page.locator('#help-legend li:visible').evaluateAll((items) =>
    items.map((item) => ({
      meaning: item.lastChild.textContent,
      look: item.querySelector('canvas')?.toDataURL() ?? item.firstChild.innerHTML,
    })));
  for (const wanted of meanings)
    assert.ok(rows.some(({ meaning }) => meaning === wanted), wanted);
  assert.equal(new Set(rows.map(({ look }) => look)).size, rows.length);
}

test('a lesson has the legend, in which no two meanings look the same', async (context) => {
  await expectLegend(await project(context, 'lesson=snapshots'),
    ['candidate', 'learner', 'snapshot', 'lost', 'match index', 'violation']);
});

test('Investigate adds the marks of its diagram to the legend', async (context) => {
  await expectLegend(await project(context, 'run=healthy&view=investigate'),
    ['snapshot', 'repair', 'commit', 'served read', 'truncated log', 'disk sync']);
});
