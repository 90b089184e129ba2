// Runs scenarios and opens traces in the simulator, a WebAssembly module. Needs no browser.
export interface RunRequest {
  scenario: string;
  file: string; // the scenario's file name
  seed?: string; // decimal; 1 unless given
  until?: number; // simulate exactly up to this time (µs), without a liveness phase
  explain?: boolean; // explain a failure in the report
}

export interface OpenRequest {
  trace: Uint8Array; // a binary trace in any format that Whitewater has written
  chunks: Uint8Array[]; // its chunks, inflated
}

// A mistake in the scenario. Lines and columns start at 1; 0 stands for the whole file.
export interface Problem {
  line: number;
  column: number;
  message: string;
  hint: string; // the line of the scenario with carets below the mistake; may be empty
}

// If there are problems, the other parts are empty.
export interface RunAnswer {
  trace: Uint8Array;
  report: string;
  fingerprint: string;
  problems: Problem[];
}

export interface Module {
  // These throw an error if the simulator itself fails. The next request works again.
  run(request: RunRequest): RunAnswer;
  // Returns the trace in today's format and its report, or throws an error if it is damaged.
  open(request: OpenRequest): RunAnswer;
}

interface Exports {
  memory: WebAssembly.Memory;
  _initialize(): void;
  whitewater_request(firstSize: number, secondSize: number): number;
  whitewater_open(): number;
  whitewater_run(seed: bigint, until: bigint, explain: number): number;
}

// Uses a compiled module. This function must not use anything from outside of it, because its text
// becomes the script of a worker.
export function moduleOf(compiled: WebAssembly.Module): Module {
  const largestMemory = 256 << 20; // bytes; a module can't give memory back
  let current: Exports | undefined;

  // The module has no files and no environment, so the system calls of its C library do nothing.
  const instantiate = (): Exports => {
    const nothing = () => 0;
    const imports: WebAssembly.Imports = {};
    for (const { module, name } of WebAssembly.Module.imports(compiled))
      (imports[module] ??= {})[name] = nothing;
    const exports = new WebAssembly.Instance(compiled, imports).exports as unknown as Exports;
    exports._initialize();
    return exports;
  };

  // A request has two parts. The second may come in pieces.
  const write = (exports: Exports, [first, ...second]: Uint8Array[]): void => {
    const size = second.reduce((sum, piece) => sum + piece.length, 0);
    let at = exports.whitewater_request(first.length, size);
    const memory = new Uint8Array(exports.memory.buffer);
    for (const piece of [first, ...second]) {
      memory.set(piece, at);
      at += piece.length;
    }
  };

  const answerOf = (exports: Exports, address: number): RunAnswer => {
    const parts = new Uint32Array(exports.memory.buffer, address, 10);
    const bytes = (part: number) =>
      new Uint8Array(exports.memory.buffer, parts[2 * part], parts[2 * part + 1]);
    const text = (part: number) => new TextDecoder().decode(bytes(part));
    if (text(4) !== '') throw new Error(text(4));
    return {
      trace: bytes(0).slice(), report: text(1), fingerprint: text(2),
      problems: JSON.parse(text(3) || '[]') as Problem[],
    };
  };

  const ask = (request: Uint8Array[], call: (exports: Exports) => number): RunAnswer => {
    const exports = current ?? instantiate();
    current = undefined; // after a trap, the next request starts with a new instance
    write(exports, request);
    const answer = answerOf(exports, call(exports));
    if (exports.memory.buffer.byteLength <= largestMemory) current = exports;
    return answer;
  };

  return {
    run: ({ explain, file, scenario, seed = '1', until = -1 }) =>
      ask([scenario, file].map((text) => new TextEncoder().encode(text)), (exports) =>
        exports.whitewater_run(BigInt(seed), BigInt(Math.floor(until)), explain ? 1 : 0)),
    open: ({ chunks, trace }) => ask([trace, ...chunks], (exports) => exports.whitewater_open()),
  };
}

export async function loadModule(bytes: Uint8Array): Promise<Module> {
  return moduleOf(await compile(bytes));
}

// Compiles a module, which may be compressed with gzip.
export async function compile(bytes: Uint8Array): Promise<WebAssembly.Module> {
  const isCompressed = bytes[0] === 0x1f && bytes[1] === 0x8b;
  const source = new Blob([bytes as BlobPart]).stream();
  const plain = isCompressed ? source.pipeThrough(new DecompressionStream('gzip')) : source;
  return WebAssembly.compile(await new Response(plain).arrayBuffer());
}
