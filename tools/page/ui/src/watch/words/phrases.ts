// Small parts of sentences: names, lists, counts, times, and what an operation writes.
import { among, type Configuration } from '../../engine/configurations.js';
import { nameOf } from '../../engine/names.js';
import type { Operation } from '../../engine/operations.js';
import { elided, quotedWord } from '../../engine/text.js';

const numbers = [
  'no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten',
];

// Returns "three", or "12" for more than ten.
export function countWord(count: number): string {
  return numbers[count] ?? count.toLocaleString('en');
}

// Returns "one crash" or "3 crashes".
export function counted(count: number, one: string, many: string): string {
  return `${count.toLocaleString('en')} ${count === 1 ? one : many}`;
}

export function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

// Returns "n1, n2, and n3". Doesn't use Intl.ListFormat, because loading its data delays the
// opening of the page.
export function nodeList(nodes: number[]): string {
  const names = nodes.map(nameOf);
  if (names.length <= 2) return names.join(' and ');
  return `${names.slice(0, -1).join(', ')}, and ${names.at(-1)}`;
}

// Returns "three of five servers", or "two of three old and none of three new voters".
export function shareWords(configuration: Configuration, nodes: number[]): string {
  const share = configuration.share(nodes, (count) => (count === 0 ? 'none' : countWord(count)));
  return `${share} ${configuration.noun}`;
}

// Returns "two of five servers aren’t a majority", about the voters of which `nodes` are too few.
export function noMajorityWords(configuration: Configuration, nodes: number[]): string {
  const { isJoint, noun, sets } = configuration;
  const short = Math.max(0, configuration.shortSet(nodes));
  const count = among(sets[short], nodes).length;
  const which = isJoint ? ['old ', 'new '][short] : '';
  if (count === 0) return `no ${which}voter is available`;
  return `${countWord(count)} of ${countWord(sets[short].length)} ${which}${noun} ` +
    `${count === 1 ? 'isn’t' : 'aren’t'} a majority`;
}

// Returns the noun for the disks that count.
export function disksOf({ isPlain, isJoint }: Configuration): string {
  return isPlain ? 'disks' : isJoint ? 'voters' : 'voters’ disks';
}

// Returns a key or a value for a sentence. Long ones lose their middle.
export function shown(text: string): string {
  return elided(quotedWord(text), 22);
}

// Returns what an operation does to its key, as a noun: "city = Pune".
export function effectOf(operation: Operation): string {
  if (operation.isFinal) return operation.words;
  const key = shown(operation.key);
  const [first, second] = operation.args.map(shown);
  switch (operation.verb) {
    case 'put': return `${key} = ${first}`;
    case 'cas': return `${key} = ${second} (if ${first})`;
    case 'append': return `${key} + ${first}`;
    case 'delete': return `the removal of ${key}`;
    default: return `the read of ${key}`;
  }
}

// Returns what an operation does as a verb for the third person or the infinitive:
// "writes city = Pune" or "write city = Pune".
export function deedOf(operation: Operation, person: 'writes' | 'write'): string {
  const { verb, key, args } = operation;
  const s = person === 'writes' ? 's' : '';
  if (operation.isFinal) return `run${s} ${operation.words}`;
  const name = shown(key);
  const [first, second] = args.map(shown);
  switch (verb) {
    case 'put': return `write${s} ${name} = ${first}`;
    case 'cas': return `change${s} ${name} from ${first} to ${second}`;
    case 'append': return `append${s} ${first} to ${name}`;
    case 'delete': return `delete${s} ${name}`;
    case 'get': return `read${s} ${name}`;
    default: return `call${s} ${shown(verb)}`;
  }
}

export { durationWords } from '../../engine/time_format.js';
