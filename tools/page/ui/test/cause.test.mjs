// Tests that Investigate leads to the cause of a failure, and that nothing hides it.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { engine } from './engine.mjs';
import { browser, canonical, converted, drawnText, open, out, overprints, pageAround, pageOf, reportOf, root, settled, whitewater } from './support.mjs';

const { readTrace, Run, eventText, formatTime } = await engine();
let chrome;
before(async () => (chrome = await browser()));
after(() => chrome.close());

const report = JSON.parse(reportOf(canonical('lost_write')));
const seven = pageOf(join(root, 'tests/tools/replay/scenarios/seven_servers.scenario'), 1);
const seqOf = (page) => page.evaluate(() => window.whitewater.app.model.view.seq);

test('a failure opens at its cause, or else at the first violated check', async () => {
  const [first, second] = report.explanation.map(({ events }) => events[0]);
  const violated = report.explanation.find(({ title }) => title).events[0];
  const explanation = report.explanation.map((step) => ({ ...step, log: ['<b>logged</b>'] }));
  for (const [cause, wanted] of [[second, second], [undefined, violated], [1e9, violated]]) {
    const { page, close } = await open(chrome, pageAround(converted('lost_write'), 'cause', JSON.stringify({ ...report, explanation, cause })));
    assert.equal(await seqOf(page), wanted);
    assert.match(await page.textContent('.tour-head'), /, the cause/);
    assert.equal(await page.textContent('.w-step[aria-current] > samp'), '<b>logged</b>');
    await page.keyboard.press('y');
    assert.equal(await seqOf(page), first, 'the tour starts with its first step');
    await close();
  }
});

// Returns true if nothing covers or clips the top and the bottom of an element.
function isInView(element) {
  const { left, top, bottom } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + 2, y)));
}

test('the wrong decision and its moment are in view without scrolling, also on a phone', async () => {
  for (const name of ['two_leaders', 'stale_read']) {
    const file = pageOf(join(root, `tests/tools/replay/scenarios/${name}.scenario`), undefined, `first.${name}`);
    for (const [width, height] of [[1440, 900], [1280, 720], [390, 844]]) {
      const { page, close } = await open(chrome, file, { hash: null, width, height });
      await settled(page);
      const { text, time } = await page.evaluate(() => {
        const { report: { cause, opening }, run } = window.whitewater.app.model;
        return { text: opening.gist, time: run.trace.events.time[cause] };
      });
      const step = page.locator('.w-step[aria-current]');
      for (const words of [text, formatTime(time)])
        assert.ok(await step.getByText(words, { exact: true }).evaluate(isInView), `${name}, ${width}: ${words}`);
      assert.ok(await page.locator('#verdict h2').evaluate(isInView));
      await close();
    }
  }
});

test('another Raft’s own words stand beside its events', async () => {
  const [lines, trace] = ['guest.jsonl', 'guest.trace'].map((name) => join(out, name));
  const [header, ...events] = execFileSync(whitewater, ['trace', canonical('healthy_election'), '--to', 'jsonl'], { encoding: 'utf8' })
    .trim().split('\n').map((line) => line.replace(/^\{"format"/, '{"raft":"other","format"'));
  const at = events.findIndex((line) => line.includes('"kind":"send"'));
  events[at] = events[at].replace('{', '{"text":"MsgVote <i>\\nsecond line",');
  writeFileSync(lines, `${[header.replace(/"texts":(\d+)/, (_, count) => `"texts":${Number(count) + 1}`), ...events].join('\n')}\n`);
  execFileSync(whitewater, ['trace', lines, '--to', 'binary', '-o', trace], { stdio: 'pipe' });
  const file = pageAround(readFileSync(trace), 'guest', '{"verdict":"passed"}');
  const { page, close } = await open(chrome, file, { hash: `e=${JSON.parse(events[at]).seq}&tab=event&panel=table` });
  await settled(page);
  assert.equal(await page.textContent('#inspector-body > samp'), 'MsgVote <i>\nsecond line');
  assert.deepEqual(await page.locator('#table-rows samp').allTextContents(), ['MsgVote <i> · second line']);
  await close();
});

test('with seven servers, no label overlaps, no configuration is cut off, and heartbeats are gray', async () => {
  const { page, close } = await open(chrome, seven, { width: 1366, height: 768 });
  const { routine, loud } = await page.evaluate(() => {
    const { app } = window.whitewater;
    app.model.goTo(app.model.run.seqAt(1.1e6));
    app.model.flush();
    const counts = { routine: 0, loud: 0 };
    const pen = CanvasRenderingContext2D.prototype;
    const { stroke } = pen;
    pen.stroke = function () {
      if (this.canvas.id === 'spacetime' && this.strokeStyle === app.theme.faint) ++counts.routine;
      if (this.canvas.id === 'spacetime' && this.strokeStyle === app.theme.violation) ++counts.loud;
      return stroke.call(this);
    };
    app.renderAll();
    pen.stroke = stroke;
    return counts;
  });
  await settled(page);
  assert.ok(routine >= 24 && loud > 0, `${routine} gray and ${loud} red lines`);
  assert.deepEqual(overprints(await drawnText(page, 'ring')), []);
  const cells = await page.$$eval('#logs .w-key, #logs .w-value', (all) =>
    all.map((cell) => cell.textContent + (cell.scrollWidth > cell.clientWidth ? '…' : '')));
  assert.ok(cells.join(' ').includes('n1..n5 → n1..n3 n6 n7'), cells.join('\n'));
  assert.deepEqual(cells.filter((text) => text.includes('…')), []);
  await close();
});

test('no event shows a token or the name of the final write', async () => {
  const run = new Run(await readTrace(new Uint8Array(converted('power_cut'))));
  const all = Array.from({ length: run.last }, (_, i) => eventText(run, i + 1)).join('\n');
  assert.doesNotMatch(all, /token|closing|\d\^\d/);
  assert.match(all, /has persisted term \d.*calls test write/s);
});

const hashicorp = readFileSync(join(root, 'tools/page/ui/hashicorp_stale_read.trace'));

test('a failure opens with one sentence and its evidence, and folds the rest away', async () => {
  const { page, close } = await open(chrome, pageAround(hashicorp, 'opening'), { hash: null });
  assert.match(await page.textContent('.w-step[aria-current]'), /The wrong decision.*, and a learner has no vote\.$/);
  assert.match(await page.textContent('.chain'), /n2 becomes leader.*n1 serves/);
  assert.equal(await page.locator('.in-detail:not([open])').count(), 1);
  assert.match(await page.textContent('.in-detail'), /Replies from n4 don't count/);
  await close();
});

test('a failure’s page has the failure as its title', async () => {
  const stall = join(out, 'stall.scenario');
  writeFileSync(stall, 'nodes 3\ncrash n1 n2\nawait leader within 1s\n');
  for (const [file, title] of [
    [pageAround(hashicorp, 'titled'), 'A client gets a wrong answer'], [pageOf(stall, 1), 'The cluster is stuck'],
  ]) {
    const { page, close } = await open(chrome, file, { hash: null });
    assert.equal(await page.textContent('#title'), title);
    assert.ok((await page.title()).includes(title));
    await close();
  }
});

test('the tricks of `elect` aren’t listed as faults', async () => {
  const { page, close } = await open(chrome, pageAround(hashicorp, 'tricks'), { hash: 'e=60&tab=timeline' });
  const { tricks, timeline } = await page.evaluate(() => {
    const { run } = window.whitewater.app.model;
    return {
      tricks: [...run.kinds.of('fault_on')].map((seq) => run.text(seq)).filter((text) => /^(drop|clock)/.test(text)),
      timeline: document.getElementById('inspector-body').textContent,
    };
  });
  assert.ok(tricks.length > 2);
  const words = [...await drawnText(page, 'spacetime'), ...await drawnText(page, 'ring')].map(({ text }) => text).join('\n');
  for (const shown of [timeline, words]) {
    assert.doesNotMatch(shown, /drop|clock/);
    assert.match(shown, /elect n1/);
  }
  assert.match(timeline, /partition/);
  await close();
});

test('at a stale read, Watch shows the stores that differ, and nothing of the liveness phase', async () => {
  const { page, close } = await open(chrome, pageAround(hashicorp, 'stale'), { hash: 'view=watch&t=96855' });
  await page.waitForSelector('#watch.conflict');
  assert.match(await page.textContent('.w-client.bad'), /get x→ 1 /);
  assert.deepEqual(await page.locator('#watch .w-store b').allTextContents(), ['1', '2', '2', '1']);
  await close();
});
