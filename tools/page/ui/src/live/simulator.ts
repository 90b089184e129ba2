// Runs the simulator in a worker, so that the page stays responsive.
import { instanceOf } from '../engine/instance.js';
import { moduleOf, type RunAnswer, type RunRequest } from './module.js';

const longestRun = 10_000; // ms without an answer, after which the worker is stopped
const longestOpening = 30_000; // the same for a trace, which may be much longer than a live run
const longestOutdatedRun = 100; // the same if nobody waits for the answer anymore

type Request = RunRequest | { trace: Uint8Array };

interface Job {
  request: Request;
  isOutdated: boolean; // its promise was rejected
  resolve(answer: RunAnswer): void;
  reject(reason: unknown): void;
}

// The worker's reply to a request.
type Reply = { answer: RunAnswer } | { failure: string };

// The worker's script. The page has no other file, so the script comes from the text of functions.
function work(load: typeof moduleOf, instantiate: typeof instanceOf): void {
  let module: ReturnType<typeof moduleOf>;
  onmessage = ({ data }: MessageEvent<WebAssembly.Module | Request>) => {
    if (data instanceof WebAssembly.Module) {
      module = load(() => instantiate(data));
      return;
    }
    const send = postMessage as (reply: unknown, transfer?: Transferable[]) => void;
    try {
      const answer = 'trace' in data ? module.judge(data.trace) : module.run(data);
      send({ answer }, [answer.trace.buffer]);
    } catch (problem) {
      send({ failure: problem instanceof Error ? problem.message : String(problem) });
    }
  };
}

// Runs requests one after another.
export class Simulator {
  private script?: string; // the URL of the worker's script
  private worker?: Worker;
  private readonly waiting: Job[] = [];
  private current?: Job;
  private timer?: ReturnType<typeof setTimeout>;

  constructor(private readonly compiled: Promise<WebAssembly.Module>) {}

  // Rejects with an AbortError as soon as `signal` says that the request is outdated, and with
  // another error if the simulator fails or doesn't answer.
  run(request: RunRequest, signal?: AbortSignal): Promise<RunAnswer> {
    return this.ask(request, signal);
  }

  judge(trace: Uint8Array): Promise<RunAnswer> {
    return this.ask({ trace });
  }

  private ask(request: Request, signal?: AbortSignal): Promise<RunAnswer> {
    return new Promise((resolve, reject) => {
      const job: Job = { request, isOutdated: false, resolve, reject };
      if (signal?.aborted) return reject(signal.reason);
      signal?.addEventListener('abort', () => this.drop(job, signal.reason), { once: true });
      this.waiting.push(job);
      void this.next();
    });
  }

  private start(compiled: WebAssembly.Module): Worker {
    this.script ??= URL.createObjectURL(new Blob([`(${work})(${moduleOf}, ${instanceOf})`]));
    const worker = new Worker(this.script);
    worker.onmessage = ({ data }: MessageEvent<Reply>) => this.finish(data);
    worker.onerror = (event) => this.stop(event.message || 'the worker failed');
    worker.postMessage(compiled);
    return worker;
  }

  private async next(): Promise<void> {
    if (this.current) return;
    const job = this.waiting.shift();
    if (!job) return;
    this.current = job;
    try {
      this.worker ??= this.start(await this.compiled);
    } catch (problem) {
      return this.finish({ failure: `this browser can't run the simulator: ${problem}` });
    }
    if (job.isOutdated) return this.finish({ failure: 'outdated' });
    this.limit('trace' in job.request ? longestOpening : longestRun);
    this.worker!.postMessage(job.request);
  }

  private limit(time: number): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(
      () => this.stop(`the simulator gave no answer within ${time / 1_000} seconds`), time);
  }

  // Stops the worker. The next request starts another one.
  private stop(failure: string): void {
    this.worker?.terminate();
    this.worker = undefined;
    this.finish({ failure });
  }

  private finish(reply: Reply): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    const job = this.current;
    this.current = undefined;
    if ('answer' in reply) job?.resolve(reply.answer);
    else job?.reject(new Error(reply.failure));
    void this.next();
  }

  private drop(job: Job, reason: unknown): void {
    job.isOutdated = true;
    job.reject(reason);
    const at = this.waiting.indexOf(job);
    if (at >= 0) this.waiting.splice(at, 1);
    if (job === this.current && this.timer !== undefined) this.limit(longestOutdatedRun);
  }
}
