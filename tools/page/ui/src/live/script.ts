// A scenario as lines that gestures add, change, and remove. Comments and formatting survive.
import type { Run } from '../engine/run.js';
import { durationOf } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import {
  isBlocking, isSetup, isSilent, type Line, newLine, partsOf, timeText, withoutOutcome,
} from './script_lines.js';

// A step, with the clauses below it if it is a chaos block.
export interface Step {
  readonly id: number; // of its first line
  readonly line: number; // starts at 1
  readonly end: number; // its last line
  readonly code: string;
}

export class Script {
  readonly steps: readonly Step[];
  private readonly setupEnd: number; // the last line of the setup; 0: none

  constructor(readonly lines: readonly Line[]) {
    const steps: Step[] = [];
    let setupEnd = 0;
    let block = Infinity; // the indentation of the chaos block that we are in
    lines.forEach(({ id, text }, i) => {
      const { indent, code } = partsOf(text);
      if (code === '') return;
      const line = i + 1;
      if (indent.length > block) return void (steps.push({ ...steps.pop()!, end: line }));
      block = /^chaos\s+for\s/.test(code) ? indent.length : Infinity;
      if (isSetup(code)) setupEnd = line;
      else steps.push({ id, line, end: line, code });
    });
    this.steps = steps;
    this.setupEnd = setupEnd;
  }

  static from(text: string): Script {
    return new Script(text.replace(/^\ufeff/, '').split(/\r\n?|\n/).map(newLine));
  }

  get text(): string {
    return this.lines.map((line) => line.text).join('\n');
  }

  step(id: number): Step | undefined {
    return this.steps.find((step) => step.id === id);
  }

  idOfLine(line: number): number {
    return this.lines[line - 1]?.id ?? 0;
  }
  lineOfId(id: number): number {
    return this.lines.findIndex((line) => line.id === id) + 1;
  }

  // Returns the time at which the steps must be over (µs).
  get limit(): number {
    return durationOf(this.setting('limit')) ?? 600_000_000;
  }

  get seed(): string | undefined {
    return this.setting('seed');
  }
  private setting(statement: string): string | undefined {
    const pattern = new RegExp(`^${statement}\\s+(.*)$`);
    return this.lines.map(({ text }) => pattern.exec(partsOf(text).code)?.[1])
      .find((value) => value !== undefined);
  }

  // Adds steps at the end.
  append(...codes: string[]): Script {
    const lines = [...this.lines];
    while (lines.at(-1)?.text.trim() === '') lines.pop();
    if (this.steps.length === 0 && lines.length > 0) lines.push(newLine(''));
    return new Script([...lines, ...codes.map((code) => newLine(this.aligned(code))), newLine('')]);
  }

  // Adds a step before the one at this position, or at the end if there is none.
  insert(position: number, code: string): Script {
    const step = this.steps[position];
    if (!step) return this.append(code);
    const lines = [...this.lines];
    lines.splice(step.line - 1, 0, newLine(this.aligned(code)));
    return new Script(lines);
  }

  // Replaces a step's first line, but keeps its comment.
  replace(id: number, code: string): Script {
    return new Script(this.lines.map((line) => {
      if (line.id !== id) return line;
      const { indent, rest } = partsOf(line.text);
      return { id, text: indent + this.aligned(code) + rest };
    }));
  }

  // Removes a step, and the `at` above it if no other step needs that.
  remove(id: number): Script {
    const index = this.steps.findIndex((step) => step.id === id);
    if (index < 0) return this;
    const { line, end } = this.steps[index];
    const [before, after] = [this.steps[index - 1], this.steps[index + 1]];
    const isAt = (step?: Step) => step !== undefined && /^at\s/.test(step.code);
    const rest = this.without(line, end);
    const isNeedless = isAt(before) && (!after || isAt(after)) && rest.steps.length > 1;
    return isNeedless ? rest.without(before.line, before.end) : rest;
  }

  // Sets a statement of the setup that has one value, such as `seed`, or removes it.
  set(statement: string, value: string | undefined): Script {
    const old = this.lineWith(statement);
    if (value === undefined)
      return old ? new Script(this.lines.filter((line) => line !== old)) : this;
    const code = `${statement} ${value}`;
    if (old) return this.replace(old.id, code);
    const at = this.setupEnd || this.openingComment();
    const gap = this.lines[at] && partsOf(this.lines[at].text).code !== '' ? [newLine('')] : [];
    const above = this.setupEnd === 0 && at > 0 ? [newLine('')] : [];
    const added = [...above, newLine(this.aligned(code)), ...gap];
    return new Script([...this.lines.slice(0, at), ...added, ...this.lines.slice(at)]);
  }

  // Makes a plain `whitewater run` use this seed. No line moves unless it has to.
  withSeed(seed: string): Script {
    return (this.seed ?? '1') === seed ? this : this.set('seed', seed);
  }

  // Turns a statement of the setup into a comment, so that the other lines keep their numbers.
  commentOut(statement: string): Script {
    const old = this.lineWith(statement);
    return new Script(this.lines.map((line) => (line === old ? newLine(`# ${line.text}`) : line)));
  }

  private lineWith(statement: string): Line | undefined {
    return this.lines.find(({ text }) => partsOf(text).code.split(/\s/, 1)[0] === statement);
  }

  // Removes everything after the first `count` steps.
  first(count: number): Script {
    if (count >= this.steps.length) return this;
    const end = count > 0 ? this.steps[count - 1].end : this.setupEnd || this.openingComment();
    return new Script([...this.lines.slice(0, end), newLine('')]);
  }

  without(line: number, end: number): Script {
    return new Script([...this.lines.slice(0, line - 1), ...this.lines.slice(end)]);
  }

  // Returns the number of lines of the comment at the top.
  private openingComment(): number {
    const end = this.lines.findIndex(({ text }) => !text.startsWith('#'));
    return end < 0 ? this.lines.length : end;
  }

  // Puts the second word where the file's other lines have theirs, if they follow the usual format.
  private aligned(code: string): string {
    const isUsual = this.lines.some(({ text }) => /^[^\s#]+ {2,}(?<=^.{11})\S/.test(text));
    const [, statement, body] = /^(\S+)\s*(.*)$/s.exec(code.trim()) ?? ['', code, ''];
    return isUsual && body !== '' ? `${statement.padEnd(10)} ${body}` : code.trim();
  }
}

// What remains of a script if the user acts at some moment.
export interface Cut {
  script: Script;
  removed: number; // later steps; those that change nothing in the cluster don't count
  last?: Step; // makes later steps wait, and only the simulator knows whether it is over
}

// Returns the script without the steps that haven't started by `seq`, and without the one that was
// still waiting. An operation that was still running stays, but nothing waits for it anymore.
export function cutAt(script: Script, run: Run, seq: Seq): Cut {
  const started = startedSteps(run).filter((event) => event <= seq).length;
  const later = script.steps.slice(started);
  const last = script.steps[started - 1];
  const kept = script.first(started);
  const removed = later.filter(({ code }) => !isSilent(code)).length;
  if (!last || !isBlocking(last.code)) return { script: kept, removed };
  if (later.length === 0) return { script: kept, removed, last };
  return { script: release(kept, last), removed };
}

// Removes the last step, which makes others wait, or only the `->` of an operation. A `repeat` goes
// with its only step, because a block can't be empty.
export function release(script: Script, { id, code }: Step): Script {
  const operation = withoutOutcome(code);
  if (operation !== code) return script.replace(id, operation);
  const { line, end } = script.step(id)!;
  const rest = script.without(line, end);
  const previous = rest.steps.at(-1);
  return previous && /^repeat\s/.test(previous.code) ? release(rest, previous) : rest;
}

// Returns the events at which the steps started, in order. The liveness phase has no line.
export function startedSteps(run: Run): Seq[] {
  return [...run.kinds.of('step')].filter((seq) => run.trace.events.a[seq] > 0);
}

// Returns the time for a step that must not change anything that has happened by `time`. It is in
// whole milliseconds if nothing happens until then.
export function timeAfter(run: Run, time: number): number {
  const { events } = run.trace;
  const seq = run.seqAt(time);
  const first = Math.max(events.time[seq] + 1, Math.ceil(time));
  const tidy = Math.ceil(first / 1000) * 1000;
  const next = seq < run.last ? events.time[seq + 1] : Infinity;
  return tidy < next ? tidy : first;
}

// Returns the line for a step at this time.
export const atStep = (time: number): string => `at ${timeText(time)}`;
