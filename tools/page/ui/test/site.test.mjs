// Tests the site that tools/docs/site/build has written, served below a path as on GitHub Pages.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { after, before, test } from 'node:test';
import { browser, root } from './support.mjs';

const types = {
  '.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.svg': 'image/svg+xml',
};
const server = createServer((request, response) => {
  const path = request.url.replace(/\?.*/, '').replace(/\/$/, '/index.html');
  const file = join(root, 'build', path);
  if (!path.startsWith('/site/') || !existsSync(file)) return response.writeHead(404).end();
  response.setHeader('content-type', types[extname(file)] ?? 'application/octet-stream');
  return response.end(readFileSync(file));
});
const pages = readdirSync(join(root, 'tools/docs')).filter((name) => name.endsWith('.md'))
  .map((name) => name.replace(/md$/, 'html'));

let chromium;
let home;
before(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  home = `http://127.0.0.1:${server.address().port}/site/`;
  chromium = await browser();
});
after(async () => {
  await chromium?.close();
  server.close();
});

// Adds a test that starts at the home. An error, a missing file, or another host also fails it.
function visit(name, options, check) {
  test(name, async (t) => {
    const page = await chromium.newPage({ reducedMotion: 'reduce', ...options });
    t.after(() => page.close());
    const problems = [];
    page.on('pageerror', (error) => problems.push(error.message));
    page.on('response', (response) => response.status() === 404 && problems.push(response.url()));
    await page.route((url) => !url.href.startsWith(home), (route) => {
      problems.push(route.request().url());
      return route.abort();
    });
    await page.goto(home);
    await check(page);
    assert.deepEqual(problems, []);
  });
}

const phone = { viewport: { width: 390, height: 800 } };
visit('each page is in the navigation, is rendered, and fits a phone', phone, async (page) => {
  for (const name of ['index.html', ...pages]) {
    await page.goto(home + name);
    const seen = await page.evaluate(() => ({
      listed: document.querySelector('.md-nav--primary a.md-nav__link--active') !== null,
      fits: document.documentElement.scrollWidth <= innerWidth,
      // Unlike GitHub, the generator takes a list or a table without an empty line above as text.
      markup: [...document.querySelectorAll('article p')].map((p) => p.innerHTML)
        .filter((text) => /^(- |1\. |\||```)/m.test(text)),
    }));
    assert.deepEqual({ name, ...seen }, { name, listed: true, fits: true, markup: [] });
  }
});

visit('the search finds a stale read', {}, async (page) => {
  await page.locator('.md-search__button').click();
  await page.getByRole('combobox').fill('stale read');
  await page.locator('a[href*="h=stale"]').first().click();
  await page.waitForURL(/h=stale/);
  assert.match(await page.locator('article').textContent(), /stale read/i);
});

visit('the colors follow the system, and the switch', { colorScheme: 'dark' }, async (page) => {
  await page.waitForSelector('body[data-md-color-scheme=slate]');
  await page.getByTitle('Switch to light mode').click();
  await page.waitForSelector('body[data-md-color-scheme=default]');
});

visit('the navigation leads to the tour', {}, async (page) => {
  await page.locator('.md-nav--primary').getByText('A tour of Raft').click();
  await page.getByRole('region', { name: 'Lesson' }).waitFor();
});

visit('the home keeps its own anchors, and passes on the links to the page', {}, async (page) => {
  const heading = await page.locator('article h2').last().getAttribute('id');
  const shared = /^start (#name=\S+)/m.exec(readFileSync(join(root, 'tests/stored/links.txt')))[1];
  for (const [link, shown] of [
    ['#museum', '#museum'], // only the fragment changes, so the home doesn't load again
    ['#run=split_brain&embed', '#watch'], [`index.html${shared}`, '#watch'],
    [`#${heading}`, 'h2:target'],
  ]) {
    await page.goto(home + link, { waitUntil: 'commit' });
    await page.waitForSelector(shown);
  }
  await page.waitForLoadState();
  assert.equal(page.url(), `${home}#${heading}`);
});
