// Tests that the start page, Watch, and the museum of bugs are accessible and fit their screens.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { themes } from './scale.mjs';
import { axeFindings, browser, open, settled, startPage } from './support.mjs';

let chromium;
let file;
before(async () => {
  file = startPage('places');
  chromium = await browser();
});
after(() => chromium?.close());

const screens = {
  desktop: { width: 1440, height: 900 }, laptop: { width: 1366, height: 768 },
  phone: { width: 390, height: 844, hasTouch: true }, embed: { width: 720, height: 420 },
};
const press = (...keys) => async (page) => {
  for (const key of keys) await page.keyboard.press(key);
};
// What to look at: the hash, and what to do there.
const places = {
  'the start page': ['runs'], 'the museum': ['museum'],
  'Watch': ['run=healthy&view=watch&t=1500000'],
  'the menu of a server': ['run=healthy&view=watch&t=1500000', press('2', 'Enter')],
  'the form of a client': ['run=healthy&view=watch&t=1500000', press('a')],
  'the past': ['run=healthy&view=watch&t=1500000',
    (page) => page.evaluate(() => window.whitewater.router.frame.watch.goTo(900_000))],
  'a violation': ['run=vote_before_persist&view=watch&t=0', async (page) => {
    await page.waitForFunction(() => window.whitewater.router.frame.watch.facts.conflict);
    await page.evaluate(() => {
      const { watch } = window.whitewater.router.frame;
      watch.goTo(watch.facts.conflict.time);
    });
  }],
  'the menu of bugs': ['run=healthy&view=watch&t=1500000',
    (page) => page.evaluate(() => window.whitewater.router.frame.addBug())],
  'the scenario as text': ['run=healthy&view=watch&t=1500000',
    (page) => page.evaluate(() => window.whitewater.router.frame.editAsText())],
  'the help': ['run=healthy&view=watch&t=1500000', press('?')],
};

// On the other screens, only some places have another layout.
const onlyWatch = ['Watch', 'a violation'];
const onPhones = ['the start page', 'the museum', ...onlyWatch, 'the menu of a server', 'the form of a client'];

for (const [screen, look] of Object.entries(screens))
  test(`${screen}: axe finds nothing, and nothing is cut off`, async () => {
    // The colors are the same on every screen.
    const schemes = screen === 'desktop' ? themes : ['light'];
    const names = { desktop: Object.keys(places), phone: onPhones }[screen] ?? onlyWatch;
    for (const name of names) {
      const [hash, act = () => {}] = places[name];
      const { page, close, problems } = await open(chromium, file,
        { ...look, hash: screen === 'embed' ? `${hash}&embed` : hash });
      await act(page);
      for (const colorScheme of schemes) {
        await page.emulateMedia({ colorScheme });
        await settled(page);
        assert.deepEqual(await axeFindings(page), [], `${name}, ${colorScheme}`);
      }
      const width = await page.evaluate(() => document.documentElement.scrollWidth);
      assert.ok(width <= look.width, `${name} is ${width} px wide`);
      assert.deepEqual(problems, { requests: [], errors: [] }, name);
      await close();
    }
  });
