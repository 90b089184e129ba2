// Calls the WebAssembly module. tools/page/engine/exchange.hpp describes its side.
type Call = 'run' | 'judge' | 'read' | 'part' | 'rest' | 'describe' | 'why' | 'export';

export interface Instance {
  // Returns the parts of the answer, which are valid until the next call. Throws an error with the
  // module's message if the call fails.
  ask(call: Call, request: string | Uint8Array, ...numbers: (number | bigint)[]): Uint8Array[];
  bytesAt(address: number, size: number): Uint8Array;
  // Returns false if the instance has trapped, or if its memory has grown large, because
  // WebAssembly can't give memory back.
  isReusable(): boolean;
}

type Functions = Record<string, (...numbers: (number | bigint)[]) => number>;

// This function must not use anything from outside of it, because its text becomes part of the
// script of a worker.
export function instanceOf(compiled: WebAssembly.Module): Instance {
  const largestMemory = 256 << 20; // bytes
  // The module has no files and no environment, so the system calls of its C library do nothing.
  const imports: WebAssembly.Imports = {};
  for (const { module, name } of WebAssembly.Module.imports(compiled)) {
    imports[module] = { ...imports[module], [name]: () => 0 };
  }
  const { exports } = new WebAssembly.Instance(compiled, imports);
  const memory = exports.memory as WebAssembly.Memory;
  const functions = exports as Functions;
  functions._initialize();
  let hasReturned = true;

  // An address above 2 GB arrives as a negative number.
  const bytesAt = (address: number, size: number) =>
    new Uint8Array(memory.buffer, address >>> 0, size);

  const ask: Instance['ask'] = (call, request, ...numbers) => {
    const bytes = typeof request === 'string' ? new TextEncoder().encode(request) : request;
    hasReturned = false;
    bytesAt(functions.whitewater_request(bytes.length), bytes.length).set(bytes);
    const answer = functions[`whitewater_${call}`](...numbers);
    hasReturned = true;
    const table = new Uint32Array(memory.buffer, answer >>> 0);
    const parts: Uint8Array[] = [];
    for (let i = 1; i < table[0]; ++i) parts.push(bytesAt(table[2 * i + 1], table[2 * i + 2]));
    if (table[2] > 0) throw new Error(new TextDecoder().decode(bytesAt(table[1], table[2])));
    return parts;
  };
  const isReusable = () => hasReturned && memory.buffer.byteLength <= largestMemory;
  return { ask, bytesAt, isReusable };
}

// Compiles a module that is compressed with gzip.
export async function compile(bytes: Uint8Array): Promise<WebAssembly.Module> {
  const plain = new Response(bytes as BodyInit).body?.pipeThrough(new DecompressionStream('gzip'));
  return WebAssembly.compile(await new Response(plain).arrayBuffer());
}
