// The Timeline tab: the events that a reader needs to follow the run.
import { h } from '../drawing/dom.js';
import { votesFor } from '../engine/evidence.js';
import { hasLostData } from '../engine/landmarks.js';
import { countUpTo } from '../engine/rows.js';
import type { Run } from '../engine/run.js';
import { aboutOf } from '../engine/scenario.js';
import { formatSeconds } from '../engine/time_format.js';
import type { Seq } from '../engine/trace.js';
import { eventText } from '../engine/words.js';
import type { Icon } from '../panels/icons.js';
import { StepList, type Steps } from '../panels/step_list.js';
import type { StepRow } from '../stage/facts.js';
import { nodeList } from '../watch/words/phrases.js';
import type { Model } from './model.js';

// By the kind of event.
const icons: Record<string, Icon> = {
  step: 'wait', role: 'leader', fault_on: 'fault', fault_off: 'heal', clock_changed: 'fault',
  crash: 'fault', pause: 'fault', resume: 'heal', recovered: 'heal', truncate: 'fault',
  disk_lost: 'fault', sync_failed: 'fault', invoke: 'client', result: 'client', converged: 'heal',
  violation: 'violation', members: 'event', transferring: 'event', replaced: 'event',
  file_lost: 'fault', file_error: 'fault', file_damaged: 'fault',
};

export class TimelinePanel implements Steps {
  readonly seqs = this.model.run.kinds.of(...Object.keys(icons))
    .filter((seq) => matters(this.model.run, seq));
  private readonly list = new StepList(27, formatSeconds);
  readonly nodes = [
    h('p', { class: 'about', tabindex: 0 }, aboutOf(this.model.run.trace.header),
      h('small', {}, 'Press Space to play, J for the next important event, ? for help.')),
    this.list.element,
  ];

  constructor(private readonly model: Model) {}

  row(index: number): StepRow {
    const { run } = this.model;
    const seq = this.seqs[index];
    const words = run.isElection(seq) ? electionText(run, seq) : eventText(run, seq);
    return { seq, words, time: run.trace.events.time[seq], icon: icons[run.kindName(seq)] };
  }

  go(index: number): void {
    this.model.goTo(this.seqs[index]);
  }

  show(): void {
    const { list, seqs } = this;
    if (list.show(this, seqs.length, countUpTo(seqs, this.model.view.seq) - 1)) list.reveal();
  }
}

function matters(run: Run, seq: Seq): boolean {
  const kind = run.kindName(seq);
  if (run.faults.tricks.has(seq)) return false;
  if (kind === 'recovered') return run.trace.events.time[seq] > 0; // all start when the run does
  if (kind === 'disk_lost') return hasLostData(run, seq);
  return kind !== 'role' || run.isElection(seq);
}

// Says who became leader, and who voted for it.
export function electionText(run: Run, seq: Seq): string {
  const { node, term } = run.trace.events;
  const voters = votesFor(run, node[seq], term[seq], seq).map(({ voter }) => voter);
  const words = eventText(run, seq);
  return voters.length === 0 ? words : `${words}, elected by ${nodeList(voters)}`;
}
