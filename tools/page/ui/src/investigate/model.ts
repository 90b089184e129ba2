// The run and the view options. Everything on the page depends only on these.
import { Landmarks } from '../engine/landmarks.js';
import type { Report } from '../engine/report.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';
import type { Moment } from '../stage/moment.js';
import { Axis, type Mode, modes } from './axis.js';
import { Search } from './search.js';
import { serversBySide } from './server_order.js';
import { Spotlight } from './spotlight.js';

export const tabs = ['timeline', 'explain', 'event', 'why', 'node', 'notes'] as const;
export const layers = ['votes', 'entries', 'heartbeats', 'clients', 'replies', 'disk'] as const;
export const panels = ['none', 'logs', 'table'] as const;
export type Panel = (typeof panels)[number];
export type Tab = (typeof tabs)[number];
export type Layer = (typeof layers)[number];

export interface View {
  seq: Seq;
  axis: Mode;
  from: number; // the window, as positions on the axis
  to: number;
  tab: Tab;
  node: number; // the server in the Node tab; 0: none selected
  panel: Panel; // below the diagram
  showsCluster: boolean;
  isFocused: boolean; // everything but the spotlight is dimmed
  hidden: Layer[];
  query: string;
  theme: 'auto' | 'light' | 'dark';
  notes: { seq: Seq; text: string }[];
}

type Change = keyof View | 'hovered' | 'found' | 'inspected' | 'played';

export class Model {
  readonly landmarks: Landmarks;
  view: View;
  axis: Axis;
  readonly search: Search;
  verdictEvent: Seq = 0; // the event of the finding that determines the verdict
  readonly openingEvent: Seq; // where a failure opens: at its cause, if that is known
  readonly servers: number[]; // in the order of their rows
  readonly spotlight: Spotlight;
  readonly modes: Mode[]; // of the axis
  hovered: Seq = 0; // the event under the pointer; not part of the URL
  private readonly listeners: ((changed: Set<Change>) => void)[] = [];
  private changed = new Set<Change>();
  private isScheduled = false;

  constructor(readonly run: Run, readonly report: Report) {
    this.landmarks = new Landmarks(run);
    const verdictEvent = report.findings[0]?.event ?? 0;
    this.verdictEvent = verdictEvent <= run.last ? verdictEvent : 0;
    this.openingEvent = (report.exit !== 0 && report.cause) || this.verdictEvent;
    this.servers = serversBySide(run, this.verdictEvent || run.last);
    this.spotlight = new Spotlight(run, report, this.verdictEvent);
    this.modes = modes.filter((mode) => mode !== 'stretched' || !this.spotlight.isEmpty);
    this.axis = new Axis(run, 'squeezed');
    this.search = new Search(run, () => this.note('found'));
    this.view = {
      seq: run.last, axis: 'squeezed', from: 0, to: this.axis.total, tab: 'timeline', node: 0,
      panel: 'none', showsCluster: false, hidden: [], query: '', theme: 'auto', notes: [],
      isFocused: false,
    };
  }

  get moment(): Moment {
    const { run, view: { seq } } = this;
    return { run, seq, time: run.trace.events.time[seq] };
  }

  // Shows what a link asks for, or else the most useful event of the run.
  open(view: Partial<View>): void {
    if (view.seq === undefined) {
      const { exit, explanation } = this.report;
      view.seq = this.openingEvent || this.run.last;
      view.tab ??= exit === 0 || explanation.length === 0 ? 'timeline' : 'explain';
      if (view.from === undefined && view.axis === undefined) this.frameSpotlight(view);
    }
    if (view.from === undefined && view.axis === undefined)
      Object.assign(view, this.windowAround(Math.min(view.seq, this.run.last)));
    this.set(view);
    this.flush();
  }

  // Adds the axis and the window that show the whole spotlight, with room for labels at both sides.
  private frameSpotlight(view: Partial<View>): void {
    const { anchors, isEmpty } = this.spotlight;
    if (isEmpty) return;
    this.set({ axis: 'stretched' });
    const [first, last] = [anchors[0], anchors.at(-1)!].map((seq) => this.axis.position(seq));
    const margin = Math.max(1000, (last - first) / 7);
    view.from = Math.max(0, first - margin);
    view.to = Math.min(this.axis.total, last + margin);
  }

  // Returns a window in which single events can be told apart. For a short run, that is all of it.
  private windowAround(seq: Seq): { from: number; to: number } {
    const { axis, openingEvent, run, verdictEvent } = this;
    const isFailure = verdictEvent !== 0 && (seq === verdictEvent || seq === openingEvent);
    const end = isFailure ? axis.position(Math.max(seq, verdictEvent)) * 1.2 : axis.total;
    if (run.last <= 900) return { from: 0, to: Math.min(axis.total, end) };
    const first = axis.position(Math.max(0, seq - 450));
    const last = axis.position(Math.min(run.last, seq + 150));
    return { from: first, to: Math.max(last, first + 1) };
  }

  onChange(listener: (changed: Set<Change>) => void): void {
    this.listeners.push(listener);
  }

  set(patch: Partial<View>): void {
    if (patch.axis && !this.modes.includes(patch.axis)) patch.axis = 'squeezed';
    if (patch.axis !== undefined && patch.axis !== this.view.axis) this.changeAxis(patch);
    if (patch.query !== undefined && patch.query !== this.view.query)
      this.search.begin(patch.query);
    if (patch.seq !== undefined) patch.seq = Math.max(0, Math.min(this.run.last, patch.seq));
    if (patch.from !== undefined || patch.to !== undefined) this.keepInside(patch);
    for (const key of Object.keys(patch) as (keyof View)[])
      if (this.view[key] !== patch[key]) this.changed.add(key);
    this.view = { ...this.view, ...patch };
    this.schedule();
  }

  // Shows something in the inspector, and brings the inspector into sight.
  inspect(patch: Partial<View>): void {
    if (patch.seq === undefined) this.set(patch);
    else this.goTo(patch.seq, patch);
    this.note('inspected');
  }

  toggle(layer: Layer): void {
    const { hidden } = this.view;
    this.set({ hidden: layers.filter((one) => hidden.includes(one) !== (one === layer)) });
  }

  hover(seq: Seq): void {
    if (seq === this.hovered) return;
    this.hovered = seq;
    this.note('hovered');
  }
  // Notes a change of something that is not part of the view.
  note(what: Change): void {
    this.changed.add(what);
    this.schedule();
  }

  // Goes to an event, and moves the window if the event lies outside.
  goTo(seq: Seq, patch: Partial<View> = {}): void {
    const at = this.axis.position(Math.max(0, Math.min(this.run.last, seq)));
    const { from, to } = this.view;
    const width = to - from;
    const margin = width * 0.04;
    const first = from + (from > 0 ? margin : 0);
    const last = to - (to < this.axis.total ? margin : 0);
    const isInside = at >= first && at <= last;
    this.set({ seq, ...(isInside ? {} : { from: at - width / 2, to: at + width / 2 }), ...patch });
  }

  // Changes the width of the window by `factor`, around a position.
  zoom(factor: number, around = this.axis.position(this.view.seq)): void {
    const { from, to } = this.view;
    const width = Math.min(this.axis.total, Math.max(this.axis.total * 1e-7, (to - from) * factor));
    const share = to > from ? Math.max(0, Math.min(1, (around - from) / (to - from))) : 0.5;
    this.set({ from: around - share * width, to: around + (1 - share) * width });
  }

  // Changes the axis, but keeps showing the same events as far as possible.
  private changeAxis(patch: Partial<View>): void {
    const first = this.axis.seqAt(this.view.from);
    const last = this.axis.seqAt(this.view.to);
    const wasWhole = this.view.from <= 0 && this.view.to >= this.axis.total;
    this.axis = new Axis(this.run, patch.axis!, this.spotlight.anchors);
    patch.from ??= wasWhole ? 0 : this.axis.position(first);
    patch.to ??= wasWhole ? this.axis.total : Math.max(patch.from + 1, this.axis.position(last));
    const at = this.axis.position(Math.min(this.run.last, patch.seq ?? this.view.seq));
    const width = patch.to - patch.from;
    if (at < patch.from || at > patch.to) [patch.from, patch.to] = [at - width / 2, at + width / 2];
  }

  private keepInside(patch: Partial<View>): void {
    let from = patch.from ?? this.view.from;
    let to = patch.to ?? this.view.to;
    const width = Math.max(Number.EPSILON, Math.min(to - from, this.axis.total));
    if (from < 0) [from, to] = [0, width];
    if (to > this.axis.total) [from, to] = [this.axis.total - width, this.axis.total];
    patch.from = from;
    patch.to = to;
  }

  // Draws at most once per frame.
  private schedule(): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    requestAnimationFrame(() => {
      this.isScheduled = false;
      this.flush();
    });
  }
  flush(): void {
    const changed = this.changed;
    this.changed = new Set();
    if (changed.size > 0) for (const listener of this.listeners) listener(changed);
  }
}
