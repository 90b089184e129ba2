// Tests of the page in a browser: state, playback, links, untrusted text, and accessibility.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { themes } from './scale.mjs';
import { allPanels, axeFindings, browser, canonical, draws, liveRun, millionPage, open, out, pageAround, pageOf, pageOfRun, root, settled, startPage, tenRuns, view, whitewater } from './support.mjs';

let chrome;
before(async () => (chrome = await browser()));
after(() => chrome.close());

const hashAt = (page, seq) => page.evaluate((at) => window.whitewater.stateHash(at), seq);
const seqOf = (page) => page.evaluate(() => window.whitewater.app.model.view.seq);

for (const run of tenRuns.map(liveRun)) {
  test(`${run.name}: the page shows the state of the live servers and makes no requests`, async () => {
    const file = join(out, `${run.name}.html`);
    assert.equal(view(run.trace, file).status, 0);
    const { page, problems, close } = await open(chrome, file, { hash: allPanels });
    const hashes = await page.evaluate((seqs) => seqs.map((seq) => window.whitewater.stateHash(seq)), run.states.map((s) => s.seq));
    run.states.forEach(({ seq, hash }, i) => assert.equal(hashes[i], hash, `event ${seq}`));
    assert.deepEqual(problems, { requests: [], errors: [] });
    await close();
  });
}

test('an event looks the same however the user gets there', async () => {
  const { page, close } = await open(chrome, pageOfRun('two_leaders'));
  const picture = () => page.evaluate(() => document.getElementById('ring').toDataURL() +
    [...document.querySelectorAll('#logs td, #logs td div')].map((cell) => [cell.className, cell.title, cell.textContent, cell.style.cssText]));
  const go = async (seq) => {
    await page.evaluate((at) => window.whitewater.app.model.goTo(at, { from: 0, to: 1e9 }), seq);
    await settled(page);
  };
  const draw = draws(5);
  for (let i = 0; i < 12; ++i) {
    const seq = 2 + draw.next().value % 150;
    await go(seq - 1);
    await page.keyboard.press('ArrowRight');
    await settled(page);
    const forward = [await seqOf(page), await hashAt(page, seq), await picture()];
    await go(seq + 1);
    await page.keyboard.press('ArrowLeft');
    await settled(page);
    assert.deepEqual([await seqOf(page), await hashAt(page, seq), await picture()], forward, `event ${seq}`);
    await go(1);
    await go(seq);
    assert.deepEqual([await seqOf(page), await hashAt(page, seq), await picture()], forward, `event ${seq}`);
  }
  await close();
});

test('playback runs to the end, and backwards to the start', async () => {
  const { page, close } = await open(chrome, pageOfRun('two_leaders'));
  for (let i = 0; i < 4; ++i) await page.keyboard.press('>');
  await settled(page);
  assert.equal(await page.textContent('.w-speed [aria-pressed=true]'), 'Fast');
  await page.keyboard.press('Home');
  await page.keyboard.press('Space');
  await page.waitForFunction(() => window.whitewater.app.model.view.seq === window.whitewater.app.model.run.last);
  await page.keyboard.press('r');
  await page.waitForFunction(() => window.whitewater.app.model.view.seq === 0);
  await close();
});

test('Space pauses playback in both directions, and the button shows whether it plays', async () => {
  const { page, close } = await open(chrome, pageOfRun('stale_read'), { hash: 'e=300' });
  const state = async () => {
    await settled(page);
    return [await page.evaluate(() => window.whitewater.app.player.direction), await page.getAttribute('.w-play', 'title')];
  };
  await page.keyboard.press('<');
  assert.deepEqual(await state(), [0, 'Play']);
  for (const [begin, direction] of [['r', -1], ['Space', 1]])
    for (const stop of ['Space', '.w-play']) {
      await page.keyboard.press(begin);
      assert.deepEqual(await state(), [direction, 'Pause']);
      if (stop === 'Space') await page.keyboard.press(stop);
      else await page.dispatchEvent(stop, 'click');
      assert.deepEqual(await state(), [0, 'Play'], `${begin}, then ${stop}`);
    }
  await page.keyboard.press('Space');
  await page.keyboard.press('r');
  assert.deepEqual(await state(), [-1, 'Pause'], 'playback reverses');
  await close();
});

test('a link without a valid event opens at the default event', async () => {
  const seen = async (hash) => {
    const { page, close } = await open(chrome, pageOfRun('stale_read'), { hash });
    const { seq, tab, from, to, theme } = await page.evaluate(() => window.whitewater.app.model.view);
    await close();
    return { seq, tab, from, to, theme };
  };
  const plain = await seen('');
  assert.equal(plain.tab, 'explain');
  assert.deepEqual(await seen('e=abc'), plain);
  assert.deepEqual(await seen('e=-4&theme=dark'), { ...plain, theme: 'dark' });
  assert.deepEqual(await seen('tab=why'), { ...plain, tab: 'why' });
});

test('a link restores the view', async () => {
  const file = pageOfRun('stale_read');
  const first = await open(chrome, file);
  await first.page.evaluate(() => window.whitewater.app.model.set({
    seq: 300, axis: 'order', from: 100, to: 500, tab: 'why', node: 2, panel: 'table', hidden: ['heartbeats', 'disk'],
    query: 'kind=drop n4', theme: 'dark', notes: [{ seq: 300, text: 'here & there # “quoted”' }],
  }));
  await settled(first.page);
  await first.page.evaluate(() => window.whitewater.router.frame.writeAddress());
  const hash = new URL(first.page.url()).hash.slice(1);
  const state = (page) => page.evaluate(() => JSON.stringify(window.whitewater.app.model.view, Object.keys(window.whitewater.app.model.view).sort()));
  const seen = await state(first.page);
  await first.close();
  const second = await open(chrome, file, { hash });
  assert.equal(await state(second.page), seen);
  await second.close();
  const old = await open(chrome, file, { hash: `q=${encodeURIComponent('time>10 time<2s')}` });
  assert.equal(await old.page.inputValue('#search'), 'time>10us time<2s');
  await old.close();
  const garbage = await open(chrome, file, { hash: 'e=99999999&axis=zz&window=5-1&tab=%00&node=x&q=((&note=zz' });
  assert.deepEqual(garbage.problems.errors, []);
  assert.equal(await seqOf(garbage.page), await garbage.page.evaluate(() => window.whitewater.app.model.run.last));
  await garbage.close();
});

test('keys and values are never interpreted as markup', async () => {
  const scenario = join(out, 'hostile.scenario');
  const markup = '<img src=x onerror=window.hacked=1><script>window.hacked=1</script>';
  writeFileSync(scenario, `nodes 3\nclients 1\n\nawait leader within 5s\n` +
    `c1 put "${markup}" "</script><script>window.hacked=1</script>" -> ok\n` +
    `c1 put "k\\x00\\x1b[31m" "a\\nb\\t\u202Egnp.exe" -> ok\nc1 get "${markup}" -> "</script><script>window.hacked=1</script>"\n`);
  const { page, problems, close } = await open(chrome, pageOf(scenario), { hash: allPanels });
  for (const tab of ['timeline', 'event', 'why', 'node'])
    for (const panel of ['logs', 'table']) {
      await page.evaluate(([t, p]) => window.whitewater.app.model.set({ tab: t, panel: p, node: 1 }), [tab, panel]);
      await settled(page);
    }
  await page.keyboard.press('?');
  assert.match(await page.textContent('#help-scenario'), /<img src=x/);
  assert.equal(await page.evaluate(() => window.hacked), undefined);
  assert.equal(await page.locator('img').count(), 0);
  assert.ok(!(await page.evaluate(() => document.body.innerText)).includes('\u202E'));
  assert.deepEqual(problems, { requests: [], errors: [] });
  await close();
});

test('keys and values in an explanation are never interpreted as markup', async () => {
  const scenario = join(out, 'hostile_loss.scenario');
  const key = '<img src=x onerror=window.hacked=1>';
  const value = '</script><script>window.hacked=1</script>\u202E';
  writeFileSync(scenario, readFileSync(join(root, 'tests/tools/page/scenarios/lost_write.scenario'), 'utf8')
    .replace('put x precious', `put "${key}" "${value}"`).replace(/get x +-> precious/, `get "${key}" -> "${value}"`));
  const { page, problems, close } = await open(chrome, pageOf(scenario), { hash: allPanels });
  for (let i = 0; i < 12; ++i) await page.keyboard.press('y');
  await settled(page);
  assert.match(await page.textContent('.explain'), /<img src=x onerror/);
  assert.ok(!(await page.evaluate(() => document.body.innerText)).includes('\u202E'));
  assert.equal(await page.evaluate(() => window.hacked), undefined);
  assert.equal(await page.locator('img').count(), 0);
  assert.deepEqual(problems, { requests: [], errors: [] });
  await close();
});

test('the page shows runs with no event, one event, or unknown kinds of events', async () => {
  const { bytes } = liveRun(tenRuns[2]);
  const schema = JSON.parse(Buffer.from(bytes.subarray(16, 16 + Buffer.from(bytes).readUInt32LE(8))).toString()).schema;
  const header = (events) => JSON.stringify({
    format: 'whitewater-trace', version: 2, whitewater: '9.9', scenario_file: 'x', seed: 1, fingerprint: '0x0',
    verdict: 'passed', events: events.length, facts: 0, texts: 0, scenario: 'nodes 1',
    schema: { ...schema, details: undefined, kinds: [...schema.kinds, { kind: 200, name: 'lease granted', a: 'until' }] },
  });
  for (const events of [[], ['{"seq":1,"t":5,"node":"n1","kind":"boot","incarnation":1}'],
    ['{"seq":1,"t":5,"node":"n1","kind":"boot","incarnation":1}', '{"seq":2,"t":7,"cause":1,"node":"n1","kind":"lease granted","until":7}']]) {
    const trace = join(out, 'tiny.trace.jsonl');
    writeFileSync(trace, [header(events), ...events, ''].join('\n'));
    const file = join(out, `tiny${events.length}.html`);
    const made = view(trace, file);
    assert.equal(made.status, 0, made.stderr);
    const { page, problems, close } = await open(chrome, file, { hash: allPanels });
    assert.equal(await page.evaluate(() => window.whitewater?.app.model.run.last), events.length);
    await page.keyboard.press('End');
    await settled(page);
    if (events.length === 2) assert.match(await page.textContent('#now'), /lease granted.*until 7/);
    for (const key of ['j', 'k', 'e', 'w', 'y', 'Space', 'r', 'x', 'x', 'x', 'g', '1']) await page.keyboard.press(key);
    await settled(page);
    assert.deepEqual(problems.errors, []);
    await close();
  }
});

for (const scheme of themes)
  test(`axe finds no accessibility problems in the ${scheme} theme`, async () => {
    const { page, close } = await open(chrome, pageOfRun('lost_write'), { scheme, hash: allPanels });
    const views = ['timeline', 'explain', 'event', 'why', 'node', 'notes'].flatMap((tab) => [[tab, 'logs'], [tab, 'table']]);
    for (const [tab, panel] of views) {
      await page.evaluate(([t, p]) => window.whitewater.app.model.set({ tab: t, panel: p, node: 1 }), [tab, panel]);
      await settled(page);
      await check(page, `${tab}, ${panel}`);
    }
    for (const [key, name] of [['?', 'help'], ['Control+k', 'palette']]) {
      await page.keyboard.press(key);
      await check(page, name);
      await page.keyboard.press('Escape');
    }
    await close();
  });

async function check(page, name) {
  assert.deepEqual(await axeFindings(page), [], name);
}

test('the keyboard alone is enough to use the page', async () => {
  const { page, problems, close } = await open(chrome, pageOfRun('two_leaders'));
  const focused = () => page.evaluate(() => document.activeElement.id);
  const order = [];
  while (order.at(-1) !== 'explain' && order.length < 12) {
    await page.keyboard.press('Tab');
    order.push(await focused());
  }
  assert.equal(order.at(-1), 'explain', order.join());
  assert.notEqual(await page.evaluate(() => getComputedStyle(document.activeElement).outlineStyle), 'none');
  await page.keyboard.press('Enter');
  await settled(page);
  assert.match(await page.textContent('#inspector-body'), /step 1 of/);
  const first = await seqOf(page);
  const steps = await page.locator('.w-step').count();
  assert.ok(steps >= 5 && steps <= 12);
  for (let i = 1; i < steps; ++i) await page.keyboard.press('y');
  await settled(page);
  assert.match(await page.textContent('#inspector-body'), new RegExp(`step ${steps} of ${steps}`));
  assert.ok((await seqOf(page)) > first);
  assert.match(await page.textContent('.story'), /Two leaders in one term/);
  await page.keyboard.press('V');
  await page.keyboard.press('w');
  await settled(page);
  await page.press('.whole-chain summary', 'Enter');
  assert.match(await page.textContent('#inspector-body'), /\d+ causes, nearest first/);
  const before = await seqOf(page);
  await page.keyboard.press('ArrowUp');
  await settled(page);
  const cause = await page.evaluate((seq) => window.whitewater.app.model.run.trace.events.cause[seq], before);
  assert.equal(await seqOf(page), cause);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('simulated time');
  await page.keyboard.press('Enter');
  await settled(page);
  assert.equal(await page.inputValue('#axis'), 'real');
  await page.keyboard.press('/');
  await page.keyboard.type('kind=role label=leader');
  await page.keyboard.press('Enter');
  await settled(page);
  assert.match(await page.textContent('#match-count'), /2 events/);
  assert.match(await page.textContent('#now'), /becomes leader/);
  await page.keyboard.press('Escape');
  await page.keyboard.press('m');
  await page.keyboard.type('seen');
  await settled(page);
  assert.deepEqual(await page.evaluate(() => window.whitewater.app.model.view.notes.map((n) => n.text)), ['seen']);
  assert.deepEqual(problems.errors, []);
  await close();
});

test('at 200% zoom or on a small screen, all panels are usable', async () => {
  const { page, close } = await open(chrome, pageOfRun('stale_read'), { width: 720, height: 450, hash: allPanels });
  for (const id of ['ring', 'spacetime', 'logs', 'inspector-body', 'transport'])
    assert.ok((await page.locator(`#${id}`).boundingBox()).width > 200, id);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'no horizontal scrolling');
  await close();
});

test('the empty page can open a trace file', async () => {
  const { bytes, trace } = liveRun(tenRuns[0]);
  void bytes;
  const template = pageAround(new Uint8Array(), 'empty');
  const { page, close } = await open(chrome, template);
  assert.ok(await page.isVisible('#start'));
  await page.setInputFiles('#start input[type=file]', trace);
  await page.waitForSelector('#watch:not([hidden])');
  await page.click('[data-view=investigate]');
  assert.match(await page.textContent('#verdict-word'), /passed|not judged/);
  await close();
});

// The page and the command-line tool must show the same explanation.
for (const name of ['two_leaders', 'lost_write', 'stale_read', 'stranded_leader'])
  test(`${name}: the tour has the tool’s explanation, and each step shows its event`, async () => {
    const printed = spawnSync(whitewater, ['check', '--explain', canonical(name)], { encoding: 'utf8' });
    const flat = (text) => text.replace(/\s+/g, ' ').trim();
    const said = flat((printed.stdout + printed.stderr).replace('<- the first wrong decision', ''));
    const { page, problems, close } = await open(chrome, pageOfRun(name));
    const tour = await page.evaluate(() => window.whitewater.app.model.report.explanation);
    assert.ok(tour.length >= 3 && tour.length <= 30);
    for (const { text, events } of tour) assert.ok(said.includes(`event ${events[0]} ${flat(text)}`), text);
    assert.ok(said.includes(await page.evaluate(() => window.whitewater.app.model.report.opening?.gist ?? '')));
    assert.equal(printed.stderr.includes('a bug in Whitewater'), false);
    for (const [i, { text, events }] of tour.entries()) {
      await page.keyboard.press('y');
      await settled(page);
      // A restart is shown when the server has read its log, which is at most one entry in these runs.
      const late = await page.evaluate((seq) => {
        const { run } = window.whitewater.app.model;
        return Number(run.kindName(seq) === 'recovered' && run.kindName(seq + 1) === 'append');
      }, events[0]);
      assert.equal(await seqOf(page), events[0] + late, text);
      assert.match(await page.textContent('#inspector-body'), new RegExp(`step ${i + 1} of ${tour.length}`));
      const shown = await page.locator('.w-step[aria-current], .in-detail').allTextContents();
      assert.ok(flat(shown.join(' ')).includes(flat(text)));
    }
    assert.deepEqual(problems, { requests: [], errors: [] });
    await close();
  });

test('each layer can be hidden, and dragging on the bar moves the window', async () => {
  const { page, close } = await open(chrome, pageOfRun('stale_read'), { hash: allPanels });
  const picture = () => page.evaluate(() => document.getElementById('spacetime').toDataURL());
  for (const layer of ['votes', 'entries', 'heartbeats', 'clients', 'replies', 'disk']) {
    const before = await picture();
    await page.click(`[data-layer=${layer}]`);
    await settled(page);
    assert.notEqual(await picture(), before, layer);
    await page.click(`[data-layer=${layer}]`);
    await settled(page);
    assert.equal(await picture(), before, `${layer} again`);
  }
  const window = () => page.evaluate(() => [window.whitewater.app.model.view.from, window.whitewater.app.model.view.to]);
  const box = await page.locator('.w-bar').boundingBox();
  const [from, to] = await window();
  await page.keyboard.press('+');
  await settled(page);
  const [nearer, nearerTo] = await window();
  assert.ok(nearerTo - nearer < (to - from) * 0.7);
  await page.mouse.move(box.x + box.width * 0.6, box.y + 40);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width * 0.1, box.y + 40, { steps: 4 });
  await page.mouse.up();
  await settled(page);
  assert.ok((await window())[0] < nearer, 'the window followed the pointer');
  await close();
});

test('a trace opened in the empty page shows its own verdict', async () => {
  const { page, close } = await open(chrome, startPage('own_verdict'), { hash: null });
  await page.setInputFiles('#start input[type=file]', canonical('lost_write'));
  await page.waitForSelector('#page:not([hidden])');
  assert.equal(await page.textContent('#verdict-word'), 'safety: durability');
  assert.match(await page.textContent('#verdict-sentence'), /n3 .*entry 2/);
  assert.match(await page.textContent('#now'), /^n\d acknowledges entries/, 'opens at the cause');
  assert.match(await page.textContent('#run-name'), /planted bug: ack before fsync/);
  assert.equal(await page.isVisible('#explain'), true);
  await close();
});

test('a run of a million events opens, and any event can be shown', async () => {
  const { page, problems, close } = await open(chrome, millionPage(), { hash: allPanels });
  const last = await page.evaluate(() => window.whitewater.app.model.run.last);
  assert.ok(last > 1_000_000, `${last} events`);
  for (const share of [0.9, 0.1, 0.5]) {
    await page.evaluate((seq) => window.whitewater.app.model.goTo(seq), Math.floor(last * share));
    await settled(page);
    assert.equal(await seqOf(page), Math.floor(last * share));
    assert.ok((await page.textContent('#now')).length > 5);
  }
  for (const key of ['0', 'j', 'k', 'w', 'g', '1', 'y']) await page.keyboard.press(key);
  await settled(page);
  assert.deepEqual(problems, { requests: [], errors: [] });
  await close();
});

test('steps of the explanation about missing events are left out', async () => {
  const { bytes } = liveRun(tenRuns[2]);
  const report = JSON.stringify({
    verdict: 'safety', exit: 1, findings: [], reproduction: '',
    explanation: [{ text: 'first this', events: [10] }, { text: 'then that', events: [20, 30] }, { text: 'nonsense', events: [9999999] }],
  });
  const { page, close } = await open(chrome, pageAround(bytes, 'explained', report));
  await page.keyboard.press('y');
  await settled(page);
  assert.equal(await seqOf(page), 10);
  await page.keyboard.press('y');
  await settled(page);
  assert.equal(await seqOf(page), 20);
  assert.match(await page.textContent('#inspector-body'), /step 2 of 2/);
  await close();
});
