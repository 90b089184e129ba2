// Reads the notes of a lesson, which are the comments of a scenario that start with `#>`.
// tools/docs/teaching.md describes them.
import { Mistakes } from '../live/session_run.js';

// A line `#> key: value`, and the indented lines below it.
export interface Field {
  line: number;
  key: string;
  value: string;
  text: string;
}

export interface Note extends Field {
  fields: Field[]; // the `#> key: value` lines that follow the note, such as `point`
}

export interface Lesson {
  title: string;
  hidden: string[];
  offers?: string[]; // the only steps that the reader can add; by default, there is no limit
  notes: Note[]; // the last one is the reader's task, if the lesson has one
  task?: Note;
  start?: Field; // where the run of the task begins
}

const taskKeys = ['goal', 'bug', 'hint', 'solution', 'done'];
const keys = ['lesson', 'hide', 'offer', 'note', 'point', 'start', 'task', ...taskKeys];
const parts = ['logs', 'stores', 'clients', 'counts', 'timeouts'];
export const offerable = ['crash', 'restart', 'pause', 'resume', 'isolate', 'heal', 'clock',
  'snapshot', 'transfer', 'add', 'remove', 'cut', 'slow', 'drop', 'partition', 'put', 'get', 'cas',
  'delete'];

export function isLesson(scenario: string): boolean {
  return /^[^\S\n]*#> ?(lesson|note|task):/im.test(scenario);
}

export function withoutNotes(scenario: string): string {
  return scenario.replace(/^[^\S\n]*#>.*\n?/gm, '');
}

export function mistake({ line }: { line: number }, message: string): Mistakes {
  return new Mistakes([{ line, column: 1, message, hint: '' }]);
}

export const textOf = (field?: Field) => field ? `${field.value} ${field.text}`.trim() : '';
export const wordsOf = (field?: Field): string[] => textOf(field).match(/[^\s,]+/g) ?? [];
export const fieldOf = (note: Note, key: string) => note.fields.find((one) => one.key === key);

function fieldsIn(scenario: string): Field[] {
  const fields: Field[] = [];
  for (const [i, source] of scenario.split(/\r\n?|\n/).entries()) {
    const comment = /^#>(.+)/s.exec(source.trim())?.[1];
    if (!comment) continue;
    const [, key = '', value = ''] = /^\s?(\w+):\s*(.*)/s.exec(comment) ?? [];
    const field = { line: i + 1, key, value, text: '' };
    const last = fields.at(-1);
    if (keys.includes(key)) fields.push(field);
    else if (last && /^(\t|\s\s)/.test(comment)) last.text += `${comment.trim()} `;
    else throw mistake(field, `expected indented text, or one of ${keys.join(': ')}:`);
  }
  return fields;
}

// Parses a lesson, or throws Mistakes. rehearse() finds the mistakes that only a run reveals.
export function readLesson(scenario: string): Lesson {
  const lesson: Lesson = { title: '', hidden: [], notes: [] };
  for (const field of fieldsIn(scenario)) add(lesson, field);
  const { notes, task, title } = lesson;
  if (!title || notes.length === 0)
    throw mistake(notes[0] ?? { line: 1 }, "a lesson needs '#> lesson: TITLE' and a note");
  const missing = task && ['goal', 'hint', 'solution', 'done'].find((key) => !fieldOf(task, key));
  if (missing) throw mistake(task, `this task needs '#> ${missing}:'`);
  return lesson;
}

function wordsAmong(field: Field, known: string[], participle: string): string[] {
  if (wordsOf(field).every((word) => known.includes(word))) return wordsOf(field);
  throw mistake(field, `only these can be ${participle}: ${known.join(' ')}`);
}

function add(lesson: Lesson, field: Field): void {
  const { key } = field;
  if (key !== 'start' && !field.value) throw mistake(field, `expected text after '${key}:'`);
  if (key === 'lesson') lesson.title = textOf(field);
  else if (key === 'start') lesson.start = field;
  else if (key === 'hide') lesson.hidden.push(...wordsAmong(field, parts, 'hidden'));
  else if (key === 'offer') lesson.offers = wordsAmong(field, offerable, 'offered');
  else if (key === 'note' || key === 'task') {
    if (lesson.task) throw mistake(field, 'the task must be the last note');
    lesson.notes.push({ ...field, fields: [] });
    if (key === 'task') lesson.task = lesson.notes.at(-1);
  } else {
    const [owner, name] = key === 'point' ? [lesson.notes.at(-1), 'note'] : [lesson.task, 'task'];
    if (!owner) throw mistake(field, `'${key}:' must follow a ${name}`);
    if (key !== 'goal' && fieldOf(owner, key)) throw mistake(field, `'${key}:' is given twice`);
    owner.fields.push(field);
  }
}
