// Parses the search box: `node=2 kind=drop term>=7 stranded` finds events that meet all conditions.
import { addressOf, isServer, nameOf } from './names.js';
import { oncePer } from './once.js';
import type { Run } from './run.js';
import { durationOf } from './time_format.js';
import { exact, type Seq } from './trace.js';

export interface Query {
  test: (seq: Seq) => boolean;
  problem: string; // what is wrong with the query; '' if it is valid
  isEmpty: boolean;
}

type Test = (seq: Seq) => boolean;

const comparisons: Record<string, (left: number, right: number) => boolean> = {
  '=': (l, r) => l === r, '!=': (l, r) => l !== r, '<': (l, r) => l < r,
  '<=': (l, r) => l <= r, '>': (l, r) => l > r, '>=': (l, r) => l >= r,
};

const queryKeys = ['node', 'peer', 'kind', 'label', 'term', 'index', 'msg', 'cause', 'time', 'seq'];

// A quoted text, a comparison with or without spaces around its sign, or a word.
const conditions = /"[^"]*"?|(\w+)\s*([<>=]+|!=+)\s*(\S*)|\S+/g;

// A query with a problem matches no event, so that nobody trusts the result of half of it.
export function parseQuery(run: Run, text: string): Query {
  const tests: Test[] = [];
  // Accept a time that was copied from the page.
  const compact = text.replace(/(?<=\d)\u202f(?=[\ds])/g, '');
  for (const [word, key, sign, value] of compact.matchAll(conditions)) {
    const made = key ? comparison(run, key, sign, value) : contains(run, word);
    if (typeof made === 'string') return { test: () => false, problem: made, isEmpty: false };
    if (key) tests.unshift(made); // so that fewer events need their words
    else tests.push(made);
  }
  const test: Test = (seq) => tests.every((one) => one(seq));
  return { test, problem: '', isEmpty: tests.length === 0 };
}

// Returns the test, or what is wrong. An event matches only if the JSON Lines export gives it this
// field, so neither `term<2` nor `term!=1` finds a disk write.
function comparison(run: Run, key: string, sign: string, value: string): Test | string {
  if (!queryKeys.includes(key))
    return `unknown key “${key}”; use ${queryKeys.join(', ')}, or put text in quotes`;
  const compare = comparisons[sign];
  if (!compare) return `unknown sign “${sign}”; use ${Object.keys(comparisons).join(' ')}`;
  if (value === '') return `“${key}${sign}” needs a value`;
  const isOrdered = sign !== '=' && sign !== '!=';
  if (key === 'kind' || key === 'label')
    return isOrdered ? `“${key}” supports only = and !=` : wordTest(run, key, value, sign === '=');
  if (key === 'node' || key === 'peer') {
    const address = addressOf(/^\d+$/.test(value) ? `n${value}` : value);
    if (address === 0 || ![...run.servers, ...run.clients].includes(address))
      return `there is no ${key} ${value}; use n2, c1, or 2`;
    const column = run.trace.events[key];
    // A client is neither above nor below a server.
    return (seq) => column[seq] !== 0 && compare(column[seq], address) &&
      (!isOrdered || isServer(column[seq]) === isServer(address));
  }
  const number = key === 'time' ? microseconds(value) : Number(/^\d+$/.exec(value)?.[0]);
  if (Number.isNaN(number))
    return `“${value}” is not a ${key === 'time' ? 'time, such as 1.5s or 200ms' : 'whole number'}`;
  const fieldOf = numericField(run, key);
  return (seq) => {
    const field = fieldOf(seq);
    if (field === undefined) return false;
    return compare(field < 0 ? Number(exact(run.trace, field)) : field, number);
  };
}

function wordTest(run: Run, key: 'kind' | 'label', value: string, isEqual: boolean): Test | string {
  const { names, trace: { events: { kind, label } } } = run;
  if (key === 'kind') {
    const wanted = names.kind(value);
    return wanted < 0 ? `there is no kind “${value}”` : (seq) => (kind[seq] === wanted) === isEqual;
  }
  // A label without a name is exported as its number.
  const isKnown = /^\d+$/.test(value) ||
    names.kinds.some((row) => row?.label && names.label(row.label, value) >= 0);
  if (!isKnown) return `there is no label “${value}”`;
  return (seq) => (names.kinds[kind[seq]]?.label !== undefined || label[seq] !== 0) &&
    ((names.labelWord(kind[seq], label[seq]) || String(label[seq])) === value) === isEqual;
}

// Returns a function that gives an event's value for this key, or undefined if it has none.
function numericField(run: Run, key: string): (seq: Seq) => number | undefined {
  const { a, cause, kind, msg, time } = run.trace.events;
  if (key === 'seq') return (seq) => seq;
  if (key === 'time') return (seq) => time[seq];
  if (key === 'term') return (seq) => run.termOf(seq) || undefined;
  // The column `a` holds an index only for some kinds, and else a line or an offset, for example.
  if (key === 'index') return (seq) => (run.names.kinds[kind[seq]]?.a === key ? a[seq] : undefined);
  const column = key === 'msg' ? msg : cause;
  return (seq) => column[seq] || undefined;
}

function contains(run: Run, word: string): Test | string {
  if (/^(and|or|not)$/i.test(word))
    return `“${word}” isn’t supported, since all conditions must hold; put text in quotes`;
  // Other signs may be meant as operators, as in `term:2`, `-drop`, or `app*`.
  if (!/^"|^(?!-)[\p{L}\p{M}\p{N}_.'’/-]+$/u.test(word))
    return `“${word}” is not a comparison, such as term>=7; put text in quotes`;
  const wanted = word.replace(/^"|"$/g, '').toLowerCase();
  const own = addressOf(wanted);
  if (own !== 0) {
    const { node, peer } = run.trace.events;
    return (seq) => nameOf(node[seq]) === wanted || nameOf(peer[seq]) === wanted;
  }
  const textOf = searchedTexts(run);
  return (seq) => textOf(seq).includes(wanted);
}

// Returns the words of an event in lowercase. Describing it takes far longer than searching it, and
// each typed letter starts a new search, so the texts are kept while there is room.
const searchedTexts = oncePer((run: Run) => {
  const kept = new Array<string | undefined>(run.last + 1);
  let room = 32_000_000; // characters, which is enough for half a million events
  return (seq: Seq): string => {
    const known = kept[seq];
    if (known !== undefined) return known;
    const text = run.trace.words(seq).join('\n').toLowerCase();
    room -= text.length;
    if (room >= 0) kept[seq] = text;
    return text;
  };
});

// Accepts 1.5s, 200ms, 30us, or 0. Returns NaN for anything else.
function microseconds(text: string): number {
  return text === '0' ? 0 : durationOf(text) ?? NaN;
}
