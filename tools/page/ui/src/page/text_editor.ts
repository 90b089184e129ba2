// The dialog “Edit as text”: the scenario as a file, with its mistakes marked by line and column.
import { h } from '../drawing/dom.js';
import type { Refusal, Session } from '../live/session.js';

export class TextEditor {
  private readonly text = h('textarea', {
    spellcheck: 'false', 'aria-label': 'Scenario', rows: 24, 'aria-describedby': 'w-mistakes',
  });
  private readonly mistakes = h('ul', { id: 'w-mistakes', 'aria-live': 'assertive' });
  private readonly dialog: HTMLDialogElement;
  private original = ''; // the text before the user typed

  constructor(private readonly runText: (text: string) => Promise<Refusal>) {
    this.dialog = h('dialog', { class: 'w-editor', 'aria-labelledby': 'w-editor-title' },
      h('h2', { id: 'w-editor-title' }, 'The scenario'),
      h('p', { class: 'quiet' }, 'The run is repeated with your text. Ctrl+Enter runs it.'),
      this.text, this.mistakes,
      h('div', { class: 'row' },
        h('button', { class: 'strong', click: () => void this.apply() }, 'Run it'),
        h('button', { class: 'plain', click: () => this.dialog.close() }, 'Cancel')));
    this.text.addEventListener('keydown', (event) => {
      if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) void this.apply();
    });
    // A page can't always prevent Escape from closing a dialog, so it opens the dialog again.
    this.dialog.addEventListener('close', () => {
      if (this.hasChanges && !this.mayClose()) this.dialog.showModal();
    });
    document.body.append(this.dialog);
  }

  get hasChanges(): boolean {
    return this.text.value !== this.original;
  }

  // Closes the dialog, unless the user wants to keep the changes.
  mayClose(): boolean {
    if (this.hasChanges && !confirm('Discard your changes to the text?')) return false;
    this.close();
    return true;
  }

  // Closes the dialog without a question.
  close(): void {
    this.original = this.text.value;
    this.dialog.close();
  }

  // Opens the text, with the cursor at `line`.
  open(session: Session, line = 1): void {
    this.text.value = this.original = session.text;
    this.text.readOnly = session.readOnlyReason !== undefined;
    this.mistakes.replaceChildren();
    this.dialog.showModal();
    this.select(line);
  }

  private select(line: number, column = 0): void {
    const lines = this.text.value.split('\n');
    const start = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, 0);
    const end = start + (lines[line - 1]?.length ?? 0);
    this.text.focus();
    this.text.setSelectionRange(column > 0 ? start + column - 1 : start, end);
    this.text.scrollTop = (this.text.scrollHeight / lines.length) * Math.max(0, line - 8);
  }

  private async apply(): Promise<void> {
    const outcome = await this.runText(this.text.value);
    if (!outcome.problem) return this.close();
    const problems = outcome.problems ?? [];
    this.mistakes.replaceChildren(...problems.map(({ line, column, message, hint }) => h('li', {},
      line > 0 && h('button', { class: 'plain', click: () => this.select(line, column) },
        `line ${line}`),
      ` ${message}`, hint && h('pre', {}, hint))),
    ...(problems.length === 0 ? [h('li', {}, outcome.problem)] : []));
    if (problems[0]?.line) this.select(problems[0].line, problems[0].column);
  }
}
