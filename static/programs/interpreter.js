// Runs programs in QuickJS, compiled to WebAssembly. `core/program/quickjs/src/lib.rs` does the same natively.
//
// It calls the C functions of quickjs-wasi's module. That package's own wrapper cannot replace an instance synchronously.
// Each value of QuickJS is a pointer here.

import RUNTIME from "./runtime.js";

/** @typedef {(name: string, x: number, y: number) => number} MathFunction */
/** @typedef {[math: MathFunction, memoryBytesMax: number, pollsMax: number]} Settings */

/**
 * The stack that a program may use in the module's memory: about 500 calls. A recursive function must exhaust it before the
 * host's stack, which is smallest in a Web Worker, or the error has no line.
 */
const STACK_BYTES_MAX = 128 << 10;
/** The calls of an instance that have the full limits: the load, and the first call after it. */
const FULL_CALLS = 2;
const PAGE_BYTES = 64 << 10;
/** QuickJS's error for a failed allocation, whether the program's limit or the host has refused it. */
const OUT_OF_MEMORY = "out of memory";
/** QuickJS's error when the program has used up its stack. */
const STACK_OVERFLOW = "Maximum call stack size exceeded";
/**
 * The browsers' words for an overflow of their own stack. Built-in functions such as `JSON.stringify` reach it first on deeply
 * nested data. That is the program's mistake, as it is natively, and trying again cannot help.
 */
const HOST_STACK_OVERFLOW = /call stack|recursion/;

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

/** An error that a call has thrown inside QuickJS. */
class Exception {
  isOfProgram = true;

  /** @param {string} message */
  constructor(message, stack = "") {
    this.message = message;
    this.stack = stack;
  }
}

/** One instance of the module. It must run no code after a method has thrown. */
class Instance {
  /** @type {any} */
  #exports;
  /** How often QuickJS has asked whether to stop the current call. */
  #polls = 0;
  /** The number of calls that the instance has answered, including its load. */
  calls = 0;

  /**
   * @param {WebAssembly.Module} module
   * @param {MathFunction} math
   * @param {number} pollsMax
   */
  constructor(module, math, pollsMax) {
    /** @type {Record<string, (...values: number[]) => number | boolean>} */
    const provided = {
      host_call: (_name, _nameBytes, _receiver, _count, values) => this.#callMath(math, values),
      host_interrupt: () => this.#polls++ >= pollsMax,
    };
    /** @type {WebAssembly.Imports} */
    const imports = {};
    // The clock, random numbers and files are functions that do nothing.
    for (const own of WebAssembly.Module.imports(module)) (imports[own.module] ??= {})[own.name] = provided[own.name] ?? (() => 0);
    this.#exports = new WebAssembly.Instance(module, imports).exports;
  }

  /**
   * Starts QuickJS and evaluates the runtime. Returns its entry point, and a copy of the memory.
   *
   * @param {boolean} isChecked See `RUNTIME` in `core/program/src/interpreter.rs`.
   * @param {number} memoryBytesMax
   */
  start(isChecked, memoryBytesMax) {
    const exports = this.#exports;
    exports._initialize();
    exports.qjs_init();
    // The script has the same name natively, and a program can read it in a stack.
    const start = this.#checked(exports.qjs_eval(...this.#write(`${RUNTIME}.bind(null, ${isChecked})`), this.#write("eval_script")[0], 0));
    const entryPoint = this.#apply(start, exports.qjs_new_host_function(...this.#write("math"), 3));
    exports.qjs_set_interrupt_handler(1);
    exports.qjs_set_memory_limit(memoryBytesMax);
    exports.qjs_set_max_stack_size(STACK_BYTES_MAX);
    return { entryPoint, snapshot: new Uint8Array(exports.memory.buffer).slice() };
  }

  /**
   * Continues from the memory of another instance, in the place of `start`.
   *
   * @param {Uint8Array} snapshot
   */
  restore(snapshot) {
    const { memory } = this.#exports;
    memory.grow((snapshot.length - memory.buffer.byteLength) / PAGE_BYTES);
    new Uint8Array(memory.buffer).set(snapshot);
    return this;
  }

  /**
   * Throws the host's error unless it can give the instance this much more memory.
   *
   * @param {number} bytes
   */
  requireMemory(bytes) {
    this.#exports.memory.grow(bytes / PAGE_BYTES);
  }

  /**
   * Calls a function from a string to a string.
   *
   * @param {number} callee
   * @param {string} input
   * @param {number} memoryBytesMax
   */
  call(callee, input, memoryBytesMax) {
    const exports = this.#exports;
    // `Interpreter` in `core/program/src/interpreter.rs` explains why later calls get lower limits.
    if (this.calls === FULL_CALLS) exports.qjs_set_memory_limit(memoryBytesMax / 2);
    this.#polls = this.calls++ < FULL_CALLS ? 0 : 1;
    const [bytes, length] = this.#write(input);
    const argument = this.#checked(exports.qjs_new_string(bytes, length));
    exports.wasm_free(bytes);
    const result = this.#apply(callee, argument);
    const output = this.#read(result);
    exports.qjs_free_value(argument);
    exports.qjs_free_value(result);
    return output;
  }

  /**
   * @param {number} callee
   * @param {number} argument
   */
  #apply(callee, argument) {
    const exports = this.#exports;
    const [receiver, list] = [exports.qjs_get_undefined(), allocated(exports.wasm_malloc(4))];
    new DataView(exports.memory.buffer).setUint32(list, argument, true);
    const result = exports.qjs_call(callee, receiver, 1, list);
    exports.wasm_free(list);
    exports.qjs_free_value(receiver);
    return this.#checked(result);
  }

  /**
   * @param {MathFunction} math
   * @param {number} values The array of its arguments.
   */
  #callMath(math, values) {
    const exports = this.#exports;
    const [name = 0, x, y] = new Uint32Array(exports.memory.buffer, values, 3);
    return exports.qjs_new_number(math(this.#read(name), exports.qjs_get_float64(x), exports.qjs_get_float64(y)));
  }

  /**
   * Returns a result, or throws the exception that it stands for.
   *
   * @param {number} result
   */
  #checked(result) {
    const exports = this.#exports;
    if (!exports.qjs_is_exception(allocated(result))) return result;
    const error = exports.qjs_get_exception();
    // The runtime throws only errors. QuickJS throws `null` if it has no memory for one.
    if (!exports.qjs_is_error(error)) throw new Exception(OUT_OF_MEMORY);
    const property = (/** @type {string} */ name) => this.#read(exports.qjs_get_prop_string(error, this.#write(name)[0]));
    throw new Exception(property("message"), property("stack"));
  }

  /**
   * Allocates a C string, and returns it with its length in bytes.
   *
   * @param {string} text
   */
  #write(text) {
    const bytesMax = 3 * text.length + 1;
    const pointer = allocated(this.#exports.wasm_malloc(bytesMax));
    const bytes = new Uint8Array(this.#exports.memory.buffer, pointer, bytesMax);
    const { written } = encoder.encodeInto(text, bytes);
    bytes[written] = 0;
    return [pointer, written];
  }

  /**
   * Converts a value to a string.
   *
   * @param {number} value
   */
  #read(value) {
    const exports = this.#exports;
    const length = allocated(exports.wasm_malloc(4));
    const pointer = allocated(exports.qjs_get_string_len(value, length));
    const { buffer } = exports.memory;
    const text = decoder.decode(new Uint8Array(buffer, pointer, new DataView(buffer).getUint32(length, true)));
    exports.qjs_free_cstring(pointer);
    exports.wasm_free(length);
    return text;
  }
}

/** @param {number} pointer */
function allocated(pointer) {
  if (!pointer) throw new Exception(OUT_OF_MEMORY);
  return pointer;
}

/**
 * Starts an interpreter, and returns the runtime's entry point. The entry point throws an `Exception` for a mistake of the program.
 * Any other error is a fault of the host. After either, the next call finds the runtime as it was at the start. So does a load.
 *
 * @param {BufferSource} wasm The content of `quickjs.wasm`.
 * @param {Settings} settings See `core/program/src/interpreter.rs`.
 * @returns {Promise<(input: string) => string>}
 */
export async function startInterpreter(wasm, [math, memoryBytesMax, pollsMax]) {
  const module = await WebAssembly.compile(wasm);
  /** @type {Instance | undefined} */
  let instance;
  /** @type {Map<boolean, ReturnType<Instance["start"]>>} The started runtimes, by whether they check their program. */
  const runtimes = new Map();
  let isChecked = true;
  return (input) => {
    if (input.startsWith("load")) [instance, isChecked] = [undefined, !input.startsWith("load-built-in ")];
    const runtime = runtimes.get(isChecked) ?? new Instance(module, math, pollsMax).start(isChecked, memoryBytesMax);
    runtimes.set(isChecked, runtime);
    instance ??= new Instance(module, math, pollsMax).restore(runtime.snapshot);
    try {
      return instance.call(runtime.entryPoint, input, memoryBytesMax);
    } catch (error) {
      const failed = instance;
      // An instance never gives memory back, and an overflow of the host's stack leaves it in the middle of a C function.
      instance = undefined;
      if (error instanceof Exception && error.message === OUT_OF_MEMORY) failed.requireMemory(memoryBytesMax);
      if (!(error instanceof Exception) && HOST_STACK_OVERFLOW.test(String(error))) throw new Exception(STACK_OVERFLOW);
      throw error;
    }
  };
}
