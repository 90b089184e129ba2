// Asks the module why an event has happened, as `whitewater show --why` does. An answer searches
// the whole trace, so a worker finds it.
import { type Instance, instanceOf } from './instance.js';
import { bytesToText, printable } from './text.js';
import type { Seq, Trace } from './trace.js';

export interface Reasons {
  lines: { seq: Seq; sentence: string }[]; // in the order of time; the last is the event itself
  omittedFaults: number;
}

interface Question {
  seq: Seq;
  onAnswer(answer: Reasons | Error): void;
}

// Only a worker's first request has the module and the file.
interface Request {
  seq: Seq;
  module?: WebAssembly.Module;
  file?: Uint8Array;
}

// The worker's script comes from the text of this function, so it must use nothing from outside.
function work(instantiate: typeof instanceOf): void {
  let instance: Instance;
  self.onmessage = ({ data: { seq, module, file } }: MessageEvent<Request>) => {
    instance ??= instantiate(module!);
    const parts = instance.ask('why', file ?? '', seq);
    // Without the copies, the message would hold the module's whole memory.
    postMessage(parts.map((part) => part.slice()));
  };
}

let script: string | undefined; // its URL

export class ReasonFinder {
  private worker?: Worker;
  private current?: Question;
  private waiting?: Question;

  constructor(private readonly trace: Trace) {}

  // Replaces a question that still waits, which then gets no answer. Playback asks in every frame.
  ask(question: Question): void {
    this.waiting = question;
    if (!this.current) this.sendWaiting();
  }

  // Frees the worker's copy of the trace.
  close(): void {
    this.worker?.terminate();
    this.worker = undefined;
  }

  private sendWaiting(): void {
    this.current = this.waiting;
    this.waiting = undefined;
    if (!this.current) return;
    const { module, file } = this.trace;
    const { seq } = this.current;
    const request: Request = this.worker ? { seq } : { seq, module, file };
    this.worker ??= this.startWorker();
    this.worker.postMessage(request);
  }

  private startWorker(): Worker {
    script ??= URL.createObjectURL(new Blob([`(${work})(${instanceOf})`]));
    const worker = new Worker(script);
    worker.onmessage = ({ data }) => this.finish(reasonsIn(data));
    worker.onerror = (event) => {
      event.preventDefault();
      this.close();
      this.finish(new Error(event.message || 'the worker failed'));
    };
    return worker;
  }

  private finish(answer: Reasons | Error): void {
    this.current?.onAnswer(answer);
    this.sendWaiting();
  }
}

// See whitewater_why() in tools/page/engine/reader.cpp.
function reasonsIn(parts: Uint8Array[]): Reasons {
  const [omittedFaults, ...texts] = parts.map(bytesToText);
  const lines: Reasons['lines'] = [];
  for (let i = 0; i < texts.length; i += 2)
    lines.push({ seq: Number(texts[i]), sentence: printable(texts[i + 1]) });
  return { lines, omittedFaults: Number(omittedFaults) };
}
