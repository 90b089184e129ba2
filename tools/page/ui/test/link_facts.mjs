// Reads from an open page the facts that tests/stored/links.txt lists for each link.

// Runs in the browser, so it can't use anything else of this file.
function read() {
  const { document, innerHeight, whitewater } = globalThis;
  const { app, router: { frame } } = whitewater;
  const isVisible = (id) => document.getElementById(id).checkVisibility();
  const places = { watch: 'watch', investigate: 'page', start: 'start', museum: 'museum' };
  const shows = Object.keys(places).filter((name) => isVisible(places[name])).join();
  if (shows === 'museum') {
    const exhibit = document.activeElement.closest('article');
    const box = exhibit?.getBoundingClientRect();
    const isInView = box && box.bottom > 0 && box.top < innerHeight;
    return { shows, exhibit: isInView ? exhibit.id.replace('bug=', '') : null };
  }
  if (shows !== 'watch' && shows !== 'investigate') return { shows };

  const run = shows === 'watch' ? frame.session.run : app.model.run;
  const { scenario, scenario_file: file, seed } = run.trace.header;
  const lines = scenario.split('\n').map((line) => line.trim().replace(/ +/g, ' '));
  const ofRun = {
    shows,
    embedded: !isVisible('top'),
    name: document.getElementById('title').textContent,
    file: file.replace(/^.*\/|\.scenario$/g, ''),
    seed: String(seed),
    servers: run.servers.length,
    lines: lines.filter((line) => /^[^#]/.test(line) && !line.startsWith('seed ')),
    bug: /^mutation +(\w+)/m.exec(scenario)?.[1] ?? null,
  };
  if (shows === 'watch') return { ...ofRun, time: Math.floor(frame.watch.playback.time) };

  const { seq, from, to, axis, tab, node, panel, hidden, notes } = app.model.view;
  return {
    ...ofRun, axis, tab, node, panel, hidden, notes,
    event: seq,
    time: run.trace.events.time[seq],
    window: [Math.round(from), Math.round(to)],
    query: document.getElementById('search').value,
    theme: app.theme.name,
  };
}

// Returns the facts of what the page shows now.
export const factsOf = (page) => page.evaluate(read);

// Follows one link after another in an open page, and returns the facts of each. It doesn't wait
// for frames, because drawing them would take most of the time.
export async function factsOfEach(page, hashes) {
  return page.evaluate(async ([all, readFacts]) => {
    const facts = [];
    for (const hash of all) {
      globalThis.history.pushState(null, '', `#${hash}`);
      await globalThis.whitewater.router.follow();
      facts.push(readFacts());
    }
    return facts;
  }, [hashes, await page.evaluateHandle(`(${read})`)]);
}
