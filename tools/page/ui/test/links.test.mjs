// Tests that the links of earlier versions of the page still show the same.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { factsOf, factsOfEach } from './link_facts.mjs';
import { browser, canonical, open, pageAround, root, settled, startPage } from './support.mjs';

const links = readFileSync(join(root, 'tests/stored/links.txt'), 'utf8').split('\n')
  .filter((line) => line !== '' && !line.startsWith('#'))
  .map((line) => {
    const [, place, hash, facts] = /^(\S+) +#(\S*) +(\{.*)$/.exec(line);
    return { place, hash, facts: JSON.parse(facts) };
  });

let chromium;
before(async () => (chromium = await browser()));
after(() => chromium?.close());

// Opens a link exactly as it is, in a page that loads for it.
function openLink({ place, hash }) {
  const file = place === 'start' ? startPage('links')
    : pageAround(readFileSync(canonical(place)), `links.${place}`);
  return open(chromium, file, { hash, isExact: true });
}

function check({ hash, facts }, seen) {
  assert.ok(facts.shows, `#${hash} needs facts`);
  const named = Object.fromEntries(Object.keys(facts).map((name) => [name, seen[name]]));
  assert.deepEqual({ hash, ...named }, { hash, ...facts });
}

for (const link of links.filter(({ place }) => place !== 'open'))
  test(`${link.place} opens with #${link.hash.replace(/&s=[^&]+/, '&s=…')}`, async (t) => {
    const { page, problems, close } = await openLink(link);
    t.after(close);
    await settled(page);
    check(link, await factsOf(page));
    assert.deepEqual(problems, { requests: [], errors: [] });
  });

// Loading the page for each of these would take too long.
test('an open page follows the link of each run and each bug', async (t) => {
  const followed = links.filter(({ place }) => place === 'open');
  assert.ok(followed.length > 50);
  const { page, problems, close } = await openLink({ place: 'start', hash: 'museum' });
  t.after(close);
  const seen = await factsOfEach(page, followed.map(({ hash }) => hash));
  for (const [i, link] of followed.entries()) check(link, seen[i]);
  assert.deepEqual(problems, { requests: [], errors: [] });
});
