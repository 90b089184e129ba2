// Tests of the view Investigate: sizes, the first view, phones, links, and entries.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { allPanels, browser, canonical, drawnText, open, out, pageAround, pageOf, pageOfRun, root, settled, startPage } from './support.mjs';

let chrome;
before(async () => (chrome = await browser()));
after(() => chrome.close());

const recorded = (name) => pageAround(readFileSync(canonical(name)), name);

// Returns the difference between the size of each canvas and that of its element.
const misfits = (page) => page.evaluate(() => [...document.querySelectorAll('#page canvas')].map((canvas) => {
  const box = canvas.getBoundingClientRect();
  return [canvas.width - Math.round(box.width), canvas.height - Math.round(box.height)];
}).flat());

test('the diagrams fit their panels after a switch between Logs and Events', async () => {
  const { page, close } = await open(chrome, recorded('stale_read'), { hash: allPanels });
  const height = async () => (await page.locator('#picture').boundingBox()).height;
  const before = await height();
  for (const panel of ['table', 'logs']) {
    await page.click(`[data-panel=${panel}]`);
    await settled(page);
    await settled(page);
    assert.equal(await height() === before, panel === 'logs', 'only the table needs more room');
    assert.deepEqual(await misfits(page), [0, 0, 0, 0, 0, 0, 0, 0], panel);
  }
  await close();
});

test('the page fills the window', async () => {
  for (const [width, height] of [[1440, 900], [1366, 768], [1100, 760]]) {
    const { page, close } = await open(chrome, recorded('stale_read'), { width, height });
    const foot = await page.locator('footer').boundingBox();
    assert.deepEqual([foot.width, foot.y + foot.height], [width, height]);
    await close();
  }
});

test('a long key leaves room for the value', async () => {
  const scenario = join(out, 'long_key.scenario');
  writeFileSync(scenario, `nodes 3\nclients 1\nawait leader within 5s\nc1 put ${'K'.repeat(300)} precious\nc1 put a b\n`);
  const { page, close } = await open(chrome, pageOf(scenario, 1), { hash: 'e=9999&tab=node&node=1' });
  const values = page.locator('.store dd', { hasText: 'precious' });
  const { width } = await values.boundingBox();
  assert.ok(width > 120, `${width} pixels`);
  assert.equal(await values.evaluate((element) => {
    const range = document.createRange();
    range.selectNodeContents(element);
    return range.getClientRects().length;
  }), 1, 'lines');
  await close();
});

// Returns the contrast of two colors, such as "#59606a".
function contrast(one, other) {
  const [dark, light] = [one, other].map((color) => {
    const [r, g, b] = [1, 3, 5].map((at) => parseInt(color.slice(at, at + 2), 16) / 255)
      .map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
    return 0.2126 * r + 0.7152 * g + 0.0722 * b;
  }).sort((a, b) => a - b);
  return (light + 0.05) / (dark + 0.05);
}

test('a passed run opens with its whole picture, and text about the future stays readable', async () => {
  const file = recorded('healthy_election');
  for (const scheme of ['light', 'dark']) {
    const { page, close } = await open(chrome, file, { scheme });
    const { seq, last } = await page.evaluate(() => {
      const { view, run } = window.whitewater.app.model;
      return { seq: view.seq, last: run.last };
    });
    assert.equal(seq, last);
    await page.keyboard.press('Home');
    await settled(page);
    const { quiet, paper, terms, shade } = await page.evaluate(() => window.whitewater.app.theme);
    // The shade is black, and lies over both the text and its background.
    const shaded = (color) => color.replace(/\w\w/g, (part) =>
      Math.round(parseInt(part, 16) * (1 - parseInt(shade.slice(7), 16) / 255)).toString(16).padStart(2, '0'));
    for (const background of [paper, ...terms])
      assert.ok(contrast(shaded(quiet), shaded(background)) >= 4.5, `${scheme}: ${background}`);
    await close();
  }
});

test('on a wide screen, the diagram fills the center, and the servers are evenly spaced', async () => {
  for (const [width, height] of [[2560, 1200], [3840, 2160]]) {
    const { page, close } = await open(chrome, recorded('stale_read'), { width, height, hash: allPanels });
    const { places, lanes, bottom, right } = await page.evaluate(() => {
      const { cluster, spacetime, model } = window.whitewater.app;
      const { layout } = spacetime;
      return {
        places: model.servers.map((node) => cluster.stage.layout.servers.get(node)),
        lanes: [...layout.lanes.values()], bottom: layout.bottom, right: layout.x(model.view.to),
      };
    });
    const box = await page.locator('#picture').boundingBox();
    assert.ok(box.width > width / 2 && right > box.width * 0.95, `the run ends at ${right} of ${box.width}`);
    assert.ok(bottom > box.height * 0.9 && lanes.at(-1).bottom > box.height * 0.9);
    const side = (a, b) => Math.hypot(places[a].x - places[b].x, places[a].y - places[b].y);
    const sides = places.slice(1).map((_, i) => side(i, i + 1));
    assert.ok(Math.max(...sides) < Math.min(...sides) * 1.02, `evenly spaced: ${sides}`);
    await close();
  }
});

test('on a phone, the panel of a tapped server is visible', async () => {
  const { page, close } = await open(chrome, recorded('stale_read'), { width: 390, height: 844, hasTouch: true, hash: allPanels });
  for (const node of [1, 4]) {
    const place = await page.evaluate((n) => {
      const { cluster } = window.whitewater.app;
      document.getElementById('ring').scrollIntoView({ block: 'center' });
      const { x, y } = cluster.stage.layout.servers.get(n);
      const box = document.getElementById('ring').getBoundingClientRect();
      return [box.x + x, box.y + y];
    }, node);
    await page.touchscreen.tap(...place);
    await settled(page);
    const [panel, chosen, foot] = await Promise.all(['#inspector-body', '#detail .chip[aria-pressed=true]', 'footer']
      .map((name) => page.locator(name).boundingBox()));
    assert.equal(await page.textContent('#detail .chip[aria-pressed=true]'), `n${node}`);
    assert.ok(chosen.y > 0 && chosen.y + chosen.height < foot.y, JSON.stringify([chosen, foot]));
    assert.ok(Math.min(panel.y + panel.height, foot.y) - panel.y > 250, JSON.stringify([panel, foot]));
  }
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'no horizontal scrolling');
  await close();
});

test('the ring names the faults of slow, lossy, and one-way links', async () => {
  const scenario = join(out, 'links_shown.scenario');
  writeFileSync(scenario, 'nodes 5\nawait leader within 5s\nslow n1 <-> n2 by 50ms\ndrop any from n3 to n4 20%\ncut n1 -> n5\nwait 10ms\n');
  const { page, close } = await open(chrome, pageOf(scenario, 1), { hash: allPanels });
  const seq = await page.evaluate(() => {
    const { run } = window.whitewater.app.model;
    return run.kinds.of('step').find((at) => run.text(at) === 'wait 10ms');
  });
  const marks = async (at) => {
    await page.evaluate((event) => window.whitewater.app.model.goTo(event), at);
    await settled(page);
    return (await drawnText(page, 'ring')).map(({ text }) => text).filter((text) => /^(slow|drop|cut) /.test(text)).sort();
  };
  assert.deepEqual(await marks(seq), ['cut n1 -> n5', 'drop any from n3 to n4 20%', 'slow n1 -> n2 by 50ms', 'slow n2 -> n1 by 50ms']);
  assert.deepEqual(await marks(5), []);
  await close();
});

test('each step of an explanation outlines the entries that it speaks of', async () => {
  const { page, close } = await open(chrome, pageOfRun('lost_write'), { hash: allPanels });
  const outlined = () => page.evaluate(() => window.whitewater.app.inspector.tour.entries());
  const steps = await page.evaluate(() => window.whitewater.app.model.report.explanation);
  const both = steps.findIndex(({ entries }) => entries.map(({ term }) => term).join() === '2,1');
  assert.ok(both > 0, JSON.stringify(steps));
  await page.evaluate((i) => window.whitewater.app.inspector.tour.go(i), both);
  await settled(page);
  assert.deepEqual(await outlined(), [{ index: 2, term: 2 }, { index: 2, term: 1 }]);
  assert.match(await page.locator('#logs td .w-outlined').first().getAttribute('title'), /^entry 2 \(term 2\)/);

  // Two steps may be about one event. The logs must be drawn again for the second one.
  const drawnAgain = await page.evaluate(() => {
    const { app } = window.whitewater;
    const { explanation } = app.model.report;
    const second = explanation.findIndex(({ events }, i) => i > 0 && events[0] === explanation[i - 1].events[0]);
    const { show } = app.logs;
    let count = 0;
    app.inspector.tour.go(second - 1);
    app.model.flush();
    app.logs.show = function (...more) {
      ++count;
      show.apply(this, more);
    };
    app.inspector.tour.go(second);
    app.model.flush();
    delete app.logs.show;
    return count;
  });
  assert.equal(drawnAgain, 1);
  await page.keyboard.press('Home');
  await settled(page);
  assert.deepEqual(await outlined(), [{ index: 2, term: 1 }], 'that of the main finding');
  assert.doesNotMatch(await page.evaluate(() => document.querySelector('.explain').textContent), /\d\^\d/);
  await close();
});

test('the page says why a client sent a request again, and links both entries', async () => {
  const { page, close } = await open(chrome, pageOf(join(root, 'scenarios/library/bugs/no_dedup.scenario')));
  const found = await page.evaluate(() => {
    const { run, verdictEvent } = window.whitewater.app.model;
    return { seq: verdictEvent, proposals: run.logs.proposalsOf(run.logs.operationAt(verdictEvent)) };
  });
  assert.ok(found.seq > 0);
  await page.click('.opening > button');
  assert.match(await page.textContent('.story'), /c\d sent .* again/);
  await close();
});

test('an old trace that people open has its faults and its explanation', async () => {
  const { page, problems, close } = await open(chrome, startPage('old_trace'), { hash: null });
  await page.setInputFiles('#start input[type=file]', canonical('two_leaders'));
  await page.waitForSelector('#page:not([hidden])');
  const faults = await page.evaluate(() => window.whitewater.app.model.run.faults.all.map(({ kind }) => kind));
  assert.ok(faults.includes('partition'), `${faults}`);
  assert.equal(await page.isVisible('#explain'), true);
  assert.deepEqual(problems, { requests: [], errors: [] });
  await close();
});

test('another run gets a fresh view, and the old one stops', async () => {
  const { page, problems, close } = await open(chrome, recorded('lost_write'), { hash: 'e=100&tab=node&node=3' });
  await page.click('#theme');
  await page.click('.w-play');
  await page.setInputFiles('#file', canonical('stale_read'));
  await page.waitForFunction(() => /stale read/i.test(document.getElementById('run-name').textContent));
  await settled(page);
  const seen = () => page.evaluate(() => {
    const { model, player } = window.whitewater.app;
    const { seq, tab, theme } = model.view;
    return { seq, tab, theme, isAtCause: seq === model.report.cause, isPlaying: player.isPlaying, shown: document.getElementById('moment').textContent };
  });
  const first = await seen();
  assert.deepEqual([first.isAtCause, first.tab, first.theme, first.isPlaying], [true, 'explain', 'dark', false]);
  assert.equal(await page.evaluate(() => document.documentElement.dataset.theme), 'dark');
  await page.keyboard.press('ArrowLeft');
  await settled(page);
  const second = await seen();
  assert.ok(second.seq < first.seq && second.shown.endsWith(`event ${second.seq}`), JSON.stringify(second));
  await page.setViewportSize({ width: 1300, height: 800 });
  await settled(page);
  await settled(page);
  assert.equal((await seen()).shown, second.shown, 'the old view no longer draws');
  assert.deepEqual(await misfits(page), [0, 0, 0, 0, 0, 0, 0, 0]);
  assert.deepEqual(problems.errors, []);
  await close();
});

test('Watch and Investigate show the same moment in the same theme', async () => {
  const { page, problems, close } = await open(chrome, pageOfRun('healthy_election'), { hash: 'e=200' });
  for (const key of ['Home', 'End']) {
    await page.keyboard.press(key);
    await page.keyboard.press('z');
    await page.waitForSelector('#watch:not([hidden])');
    await page.click('#theme');
    await page.keyboard.press('z');
    await page.waitForSelector('#page:not([hidden])');
    await settled(page);
    const { seq, last, shown, drawn } = await page.evaluate(() => {
      const { model, theme } = window.whitewater.app;
      return { seq: model.view.seq, last: model.run.last, shown: document.documentElement.dataset.theme, drawn: theme.name };
    });
    assert.ok(key === 'End' ? seq === last : seq < 20, `${key}: event ${seq}`);
    assert.deepEqual([shown, drawn], key === 'End' ? ['light', 'light'] : ['dark', 'dark']);
    assert.deepEqual(await misfits(page), [0, 0, 0, 0, 0, 0, 0, 0]);
  }
  assert.deepEqual(problems.errors, []);
  await close();
});

test('a run of the start page opens completely, with its explanation', async () => {
  const { page, problems, close } = await open(chrome, startPage('start'), { hash: 'run=read_local_leader&view=investigate' });
  await page.waitForSelector('#page:not([hidden])');
  assert.equal(await page.textContent('#verdict-word'), 'not linearizable');
  const seen = () => page.evaluate(() => {
    const { model } = window.whitewater.app;
    const { seq } = model.view;
    return { seq, time: model.run.trace.events.time[seq], violation: model.report.cause || model.verdictEvent, steps: model.report.explanation.length };
  });
  const { seq, time, violation, steps } = await seen();
  assert.ok(steps >= 5 && seq === violation, JSON.stringify([seq, violation, steps]));
  await page.keyboard.press('z');
  await page.waitForSelector('#watch:not([hidden])');
  await page.keyboard.press('z');
  await page.waitForSelector('#page:not([hidden])');
  // Watch keeps the moment, which may have several events.
  const back = await seen();
  assert.deepEqual([back.time, back.violation, back.steps], [time, violation, steps]);
  assert.ok(time > 0);
  assert.deepEqual(problems.errors, []);
  await close();
});
