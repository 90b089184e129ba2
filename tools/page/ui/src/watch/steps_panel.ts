// The steps in plain words: what the user caused, what followed, and where the viewer is.
import { h, setText } from '../drawing/dom.js';
import { formatSeconds } from '../engine/time_format.js';
import { StepList, type Steps } from '../panels/step_list.js';
import type { StepRow } from '../stage/facts.js';
import type { Moment } from '../stage/moment.js';

export interface StepsActions {
  goTo(seq: number): void;
  change(row: StepRow): void;
  remove(row: StepRow): void;
  undo(): void;
  replay(): void;
  editAsText(): void;
  showList(which: 'steps' | 'cause'): void;
}

export interface StepsState {
  // The steps, or in the mode `violation` those that led to it. It stays the same array while
  // nothing changes.
  rows: StepRow[];
  moment: Moment;
  end: number; // rows after this time are hidden, except in the mode `violation`
  canUndo: boolean;
  isReadOnly: boolean;
  mode: 'now' | 'past' | 'violation';
  hint: string;
  task?: string; // only in a lesson, whose text can't be edited: the title of the task's steps
  hasCause?: boolean; // true if the panel offers to show how a violation happened
  cause?: number; // the event of the first wrong decision
}

export class StepsPanel {
  readonly list = new StepList(300, formatSeconds);
  private readonly title = h('h2');
  private readonly hint = h('p', { class: 'w-hint' });
  private readonly buttons = {
    cause: h('button', { click: () => this.actions.showList('cause') }, 'How it happened'),
    steps: h('button', { click: () => this.actions.showList('steps') }, 'Steps'),
    replay: h('button', { click: () => this.actions.replay() }, 'Replay'),
    undo: h('button', { click: () => this.actions.undo() }, 'Undo'),
    edit: h('button', { click: () => this.actions.editAsText() }, 'Edit as text'),
  };
  readonly element = h('section', { class: 'w-steps', 'aria-label': 'Steps' },
    h('header', {}, this.title, ...Object.values(this.buttons)), this.list.element, this.hint);
  private shown: (StepsState & { steps: Steps }) | undefined;

  constructor(private readonly actions: StepsActions) {
    this.list.marker.className = 'w-here';
  }

  show(state: StepsState): void {
    const { rows, moment, end, mode, isReadOnly, task } = state;
    const isCause = mode === 'violation';
    setText(this.title, isCause ? 'How it happened' : task ?? 'Steps');
    setText(this.hint, state.hint);
    setText(this.list.marker, { now: 'now', past: 'you are here', violation: '' }[mode]);
    const { cause, steps, replay, undo, edit } = this.buttons;
    cause.toggleAttribute('hidden', isCause || !state.hasCause);
    steps.toggleAttribute('hidden', !isCause);
    replay.toggleAttribute('hidden', !task || rows.length === 0);
    undo.toggleAttribute('hidden', isCause || isReadOnly);
    edit.toggleAttribute('hidden', isCause || isReadOnly || task !== undefined);
    undo.toggleAttribute('disabled', !state.canUndo);

    let { shown } = this;
    if (shown?.rows !== rows || shown.mode !== mode || shown.isReadOnly !== isReadOnly)
      shown = this.shown = { ...state, steps: this.stepsOf(state) };
    const count = isCause ? rows.length : rows.filter(({ time }) => time <= end).length;
    const current = isCause ? rows.findIndex(({ seq }) => seq === state.cause)
      : rows.filter(({ seq }) => seq <= moment.seq).length - 1;
    this.list.show(shown.steps, count, Math.min(current, count - 1));
  }

  private stepsOf({ rows, mode, isReadOnly, task }: StepsState): Steps {
    return {
      row: (index) => rows[index],
      go: (index) => this.actions.goTo(rows[index].seq),
      tools: (row) => (isReadOnly || !row.line ? [] : [
        ...task ? [] : [{ name: 'Change', key: 'Enter', run: () => this.actions.change(row) }],
        { name: 'Remove', key: 'Delete', run: () => this.actions.remove(row) },
      ]),
      isNumbered: mode === 'violation',
    };
  }
}
