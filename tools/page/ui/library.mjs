// Gives the page its runs and planted bugs: an esbuild plugin for the module `scenario-library`.
// src/start/library.d.ts describes the module.
import { readFileSync, readdirSync } from 'node:fs';

const library = new URL('../../../scenarios/library/', import.meta.url);
const rooms = JSON.parse(readFileSync(new URL('src/start/rooms.json', import.meta.url), 'utf8'));

// Returns the files of a folder of the library as [name without the ending, text].
function filesIn(folder, ending) {
  return readdirSync(new URL(folder, library)).filter((file) => file.endsWith(ending)).sort()
    .map((file) => [
      file.slice(0, -ending.length), readFileSync(new URL(`${folder}/${file}`, library), 'utf8')]);
}

const kinds = { '-': 'correct', '+': 'broken', '#': 'comment' };
const relations = ['seen in', 'similar', 'origin'];

// Reads the changes of a .bug file, which stand below the path of each source file.
function changesIn(paragraphs) {
  const changes = [];
  for (const lines of paragraphs.map((paragraph) => paragraph.split('\n'))) {
    if (/^\w[\w/]*\.cpp$/.test(lines[0])) changes.push({ file: lines.shift(), lines: [] });
    else changes.at(-1).lines.push({ kind: 'context', text: '…' });
    changes.at(-1).lines.push(...lines.map((line) => ({
      kind: kinds[line[0]] ?? 'context',
      text: line[0] === '#' ? `//${line.slice(1)}` : line.slice(2),
    })));
  }
  return changes;
}

// Reads a .bug file. Returns undefined if it has no title, and throws if a field is wrong.
export function bugFrom(name, text) {
  const [head, ...paragraphs] = text.trim().split(/\n{2,}/);
  const lines = head.replace(/\n# {2,}/g, ' ').matchAll(/^# ([a-z ]+): +(.*)/gm);
  const fields = new Map([...lines].map(([, key, value]) => [key, value]));
  if (!fields.has('title')) return undefined;
  const field = (key, form = /.+/, example = 'TEXT') => {
    const match = form.exec(fields.get(key) ?? '');
    if (match) return match;
    throw new Error(`scenarios/library/bugs/${name}.bug: expected "# ${key}: ${example}"`);
  };
  const ids = rooms.map(({ id }) => id).join('|');
  const [, room, place = '1000'] = field('room', new RegExp(`^(${ids})(?: (\\d+))?$`), ids);
  const relation = relations.find((key) => fields.has(key)) ?? relations[0];
  return {
    name, title: field('title')[0], rule: field('rule')[0], text: field('bug')[0],
    consequence: field('leads to')[0], chip: field('label')[0], relation,
    sources: field(relation)[0],
    room, place: Number(place), menu: Number(field('menu', /^\d*$/, '8')[0]),
    time: 1000 * field('fails at', /^(\d+)ms$/, '423ms')[1], changes: changesIn(paragraphs),
  };
}

function contents() {
  const scenarios = Object.fromEntries(['demos', 'bug_demos'].flatMap((folder) =>
    filesIn(folder, '.scenario').map(([name, text]) => [`${folder}/${name}`, text])));
  const planted = filesIn('bugs', '.bug').flatMap(([name, text]) => bugFrom(name, text) ?? []);
  for (const { name } of planted) {
    if (!scenarios[`bug_demos/${name}`])
      throw new Error(`scenarios/library/bug_demos/${name}.scenario is missing`);
  }
  planted.sort((a, b) => a.place - b.place);
  for (const bug of planted) delete bug.place; // the order has it now
  const lessonFiles = filesIn('../lessons', '.scenario');
  const recording = readFileSync(new URL('hashicorp_stale_read.trace', import.meta.url), 'base64');
  return JSON.stringify({ scenarios, rooms, planted, lessonFiles, recording });
}

// Scenarios and code are aligned with spaces, which would take 13 KB of every page. So a run of them
// becomes ^ and a character that tells its length.
function packed(json) {
  if (json.includes('^')) throw new Error('the library has a ^, which stands for spaces');
  const short = json.replace(/ {3,30}/g, (run) => `^${String.fromCharCode(58 + run.length)}`);
  return `export const { scenarios, rooms, planted, lessonFiles, recording } = JSON.parse(
    JSON.stringify(${short}).replace(/\\^(.)/g, (_, c) => ' '.repeat(c.charCodeAt(0) - 58)));`;
}

export const scenarioLibrary = {
  name: 'scenario-library',
  setup(build) {
    build.onResolve({ filter: /^scenario-library$/ }, ({ path }) => ({ path, namespace: path }));
    build.onLoad({ filter: /./, namespace: 'scenario-library' },
      () => ({ contents: packed(contents()), loader: 'js' }));
  },
};
