// Reads single lines of a scenario, as far as gestures need to understand them.

// A line keeps its ID while gestures change the lines around it.
export interface Line {
  readonly id: number;
  readonly text: string;
}

let lastId = 0;
export function newLine(text: string): Line {
  return { id: ++lastId, text };
}

const setupWords = new Set(['nodes', 'learners', 'spares', 'clients', 'client', 'limit', 'seed',
  'raft', 'network', 'liveness', 'closing', 'mutation', 'must', 'requires', 'lenient', 'log']);

export function isSetup(code: string): boolean {
  const [first, second] = code.split(/\s+/, 2);
  if (first === 'disk') return second === 'sync' || second === 'crash';
  if (first === 'clock') return second === 'offset' || second === 'drift';
  return setupWords.has(first);
}

// Returns the position of the first match outside of double quotes, or -1.
// REQUIRES: `pattern` is sticky.
function findUnquoted(text: string, pattern: RegExp): number {
  for (let at = 0; at < text.length; ++at) {
    pattern.lastIndex = at;
    if (pattern.test(text)) return at;
    if (text[at] !== '"') continue;
    for (++at; at < text.length && text[at] !== '"'; ++at) if (text[at] === '\\') ++at;
  }
  return -1;
}

// Splits a line into its indentation, its code, and the rest, which is a comment or empty. `#3` in
// the middle of a line is no comment.
export function partsOf(text: string): { indent: string; code: string; rest: string } {
  const indent = /^[ \t]*/.exec(text)![0];
  const isBlank = text[indent.length] === '#';
  const comment = isBlank ? indent.length : findUnquoted(text, /#(?!\d)/y);
  const code = text.slice(indent.length, comment < 0 ? text.length : comment).trimEnd();
  return { indent, code, rest: text.slice(indent.length + code.length) };
}

// Returns a step without the spaces that align it.
export function withSingleSpaces(code: string): string {
  return code.replace(/("(?:\\.|[^"\\])*")|\s+/g, (_, quoted?: string) => quoted ?? ' ');
}

// Returns a step without `ideally`, which doesn't change what the step does.
function withoutIdeally(code: string): string {
  return code.replace(/^ideally\s+/, '');
}

// Returns an operation without its `-> OUTCOME`, which makes later steps wait.
export function withoutOutcome(code: string): string {
  const arrow = isOperation(code) ? findUnquoted(code, /->/y) : -1;
  return arrow < 0 ? code : withoutIdeally(code.slice(0, arrow).trimEnd());
}

export function isOperation(code: string): boolean {
  return /^c\d+\s/.test(withoutIdeally(code));
}

// Returns true if later steps wait for this one.
export function isBlocking(step: string): boolean {
  const code = withoutIdeally(step);
  if (/^(always|never)\s/.test(code)) return /\sfor\s+[\d.]+(us|ms|s)$/.test(code);
  return /^(wait|at|await)\s/.test(code) || withoutOutcome(code) !== code;
}

// Returns true for steps that change nothing in the cluster. The list of steps leaves them out.
export function isSilent(code: string): boolean {
  return /^(wait|at|await|let|expect|always|never)\s/.test(withoutIdeally(code));
}

// Returns a time as scenarios write it: "1.138s" or "1.138001s".
export function timeText(time: number): string {
  return `${(time / 1e6).toFixed(time % 1000 === 0 ? 3 : 6)}s`;
}
