// Searches the events in short time slices, so that typing stays responsive.
import { parseQuery } from '../engine/query.js';
import type { Run } from '../engine/run.js';
import type { Seq } from '../engine/trace.js';

const sliceTime = 20; // ms per time slice

export class Search {
  query = parseQuery(this.run, '');
  found: Seq[] = []; // the matches among the events up to `reached`
  reached: Seq = this.run.last;
  private timer = 0;

  constructor(private readonly run: Run, private readonly onProgress: () => void) {}

  begin(text: string): void {
    this.query = parseQuery(this.run, text);
    this.found = [];
    this.reached = this.query.isEmpty ? this.run.last : 0;
    this.advance(sliceTime);
  }
  get isOver(): boolean {
    return this.reached >= this.run.last;
  }

  // Searches for up to `span` ms, and continues in the background unless a new search starts.
  advance(span: number): void {
    clearTimeout(this.timer);
    const end = performance.now() + span;
    while (!this.isOver && (this.reached % 64 || performance.now() < end))
      if (this.query.test(++this.reached)) this.found.push(this.reached);
    this.onProgress();
    if (!this.isOver) this.timer = window.setTimeout(() => this.advance(sliceTime));
  }
}
