// Parses the search box: `node=2 kind=drop term>=7 stranded` finds events that meet all conditions.
import { addressOf, nameOf } from './names.js';
import { oncePer } from './once.js';
import type { Run } from './run.js';
import type { Seq } from './trace.js';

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

export const queryKeys = [
  'node', 'peer', 'kind', 'label', 'term', 'index', 'msg', 'cause', 'time', 'seq',
];

export function parseQuery(run: Run, text: string): Query {
  const tests: Test[] = [];
  let problem = '';
  // Accept a time that was copied from the page.
  for (const word of text.replace(/(?<=\d)\u202f(?=[\ds])/g, '').match(/"[^"]*"|\S+/g) ?? []) {
    const term = /^([a-z]+)(=|!=|<=|>=|<|>)(.+)$/.exec(word);
    const made = term ? comparison(run, term[1], term[2], term[3]) : contains(run, word);
    if (typeof made === 'string') problem ||= made;
    else if (term) tests.unshift(made); // so that fewer events need their words
    else tests.push(made);
  }
  return { test: (seq) => tests.every((test) => test(seq)), problem, isEmpty: tests.length === 0 };
}

function comparison(run: Run, key: string, sign: string, value: string): Test | string {
  const { events } = run.trace;
  const compare = comparisons[sign];
  if (key === 'kind' || key === 'label') {
    if (sign !== '=' && sign !== '!=') return `“${key}” supports only = and !=`;
    const kinds = run.names.kinds.map((row) => row?.name.replaceAll(' ', '_') === value);
    if (key === 'kind' && !kinds.includes(true)) return `there is no kind “${value}”`;
    const matches: Test = key === 'kind' ? (seq) => kinds[events.kind[seq]] === true
      : (seq) => run.names.labelWord(events.kind[seq], events.label[seq]) === value;
    return (seq) => matches(seq) === (sign === '=');
  }
  if (key === 'node' || key === 'peer') {
    const address = addressOf(/^\d+$/.test(value) ? `n${value}` : value);
    if (address === 0 || ![...run.servers, ...run.clients].includes(address))
      return `there is no ${key} ${value}; use n2, c1, or 2`;
    const column = events[key];
    return (seq) => compare(column[seq], address);
  }
  if (!queryKeys.includes(key)) return `unknown key “${key}”; use ${queryKeys.join(', ')}`;
  const number = key === 'time' ? microseconds(value) : Number(value);
  if (Number.isNaN(number))
    return `“${value}” is not a ${key === 'time' ? 'time, such as 1.5s' : 'number'}`;
  // The column `a` holds an index only for some kinds, and else a line or an offset, for example.
  const hasIndex = run.names.kinds.map((row) => row?.a?.endsWith('index'));
  if (key === 'index')
    return (seq) => !!hasIndex[events.kind[seq]] && compare(events.a[seq], number);
  if (key === 'term') return (seq) => compare(run.termOf(seq), number);
  if (key === 'seq') return (seq) => compare(seq, number);
  const column = events[key as 'msg' | 'cause' | 'time'];
  return (seq) => compare(column[seq], number);
}

function contains(run: Run, word: string): Test {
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

// Accepts 1.5s, 200ms, 30us, or plain microseconds.
function microseconds(text: string): number {
  const found = /^([\d.]+)(s|ms|us)?$/.exec(text);
  if (!found) return NaN;
  return Math.round(Number(found[1]) * { s: 1e6, ms: 1e3, us: 1 }[found[2] ?? 'us']!);
}
