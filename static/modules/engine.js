// Runs a module in the browser's own engine. A call suspends its instance through JavaScript Promise Integration (JSPI).

/**
 * @typedef {(index: number, values: bigint[], memory: Uint8Array) => number | undefined} OnCall Returns nothing to suspend.
 * @typedef {"suspended" | "returned" | "overflow" | "trapped"} Yield
 *
 * @typedef {object} Jspi
 * @property {new (call: (...values: (number | bigint)[]) => number | Promise<number>) => WebAssembly.ImportValue} Suspending
 * @property {(exported: unknown) => () => Promise<void>} promising
 */

const MEMORY_WAIT_MS = 60_000;
const COLLECT_MS = 1_000;

const { Suspending, promising } = /** @type {Jspi} */ (/** @type {unknown} */ (WebAssembly));

/** @param {Uint8Array<ArrayBuffer>} wasm */
export function compileModule(wasm) {
  const module = new WebAssembly.Module(wasm);
  setInterval(collectIfFull, COLLECT_MS);
  return { instantiate: (/** @type {OnCall} */ onCall) => new Instance(module, onCall) };
}

/**
 * Frees this worker's ended instances if no more WebAssembly memories fit. All workers share that room, but a worker collects its garbage
 * only when it runs out of room itself. So an idle worker would otherwise keep a busy worker waiting.
 */
function collectIfFull() {
  try {
    new WebAssembly.Memory({ initial: 1 });
  } catch {
    // Other workers hold the memory.
  }
}

/**
 * Creates an instance as soon as there is room for its memory.
 *
 * @param {WebAssembly.Module} module
 * @param {WebAssembly.Imports} imports
 */
function instantiate(module, imports) {
  const endMs = performance.now() + MEMORY_WAIT_MS;
  for (;;) {
    try {
      return new WebAssembly.Instance(module, imports);
    } catch (error) {
      if (!(error instanceof RangeError) || performance.now() > endMs) throw error;
    }
  }
}

class Instance {
  /** @type {(why: Yield) => void} */
  #onYield = () => {};
  /** @type {() => void} */
  #proceed;
  /** @type {(() => void) | undefined} Unwinds the instance's stack. Chromium never frees an instance that stays suspended. */
  #abort;
  #memory;
  #bytes = new Uint8Array();

  /**
   * @param {WebAssembly.Module} module
   * @param {OnCall} onCall
   */
  constructor(module, onCall) {
    /** @type {WebAssembly.Imports} */
    const imports = {};
    for (const [index, { module: group, name }] of WebAssembly.Module.imports(module).entries()) {
      (imports[group] ??= {})[name] = new Suspending((...values) => {
        const call = () => this.#callHost(() => onCall(index, values.map(BigInt), this.#view()));
        return call() ?? this.#suspend(call);
      });
    }
    const { exports } = instantiate(module, imports);
    this.#memory = /** @type {WebAssembly.Memory} */ (exports.memory);
    this.#proceed = () =>
      promising(exports._start)().then(
        () => this.#onYield("returned"),
        // Chromium reports a full stack as a `RangeError`, and Firefox as an `InternalError`.
        (error) => this.#onYield(["RangeError", "InternalError"].includes(error?.name) ? "overflow" : "trapped"),
      );
  }

  /** @returns {Promise<Yield>} */
  resume() {
    return new Promise((resolve) => {
      this.#onYield = resolve;
      this.#proceed();
    });
  }

  end() {
    this.#abort?.();
  }

  /**
   * Makes a call to the host. If the host fails, so does the worker, and the instance never yields: that is no trap of the module.
   *
   * @param {() => number | undefined} call
   */
  #callHost(call) {
    try {
      return call();
    } catch (error) {
      if (error instanceof WebAssembly.RuntimeError) {
        this.#onYield = () => {};
        reportError(error);
      }
      throw error;
    }
  }

  /**
   * Repeats a call each time that the instance is resumed, until the call has a result.
   *
   * @param {() => number | undefined} call
   * @returns {Promise<number>}
   */
  #suspend(call) {
    this.#onYield("suspended");
    return new Promise((resolve, reject) => {
      this.#abort = reject;
      this.#proceed = () => {
        const result = call();
        if (result === undefined) this.#onYield("suspended");
        else resolve(result);
      };
    });
  }

  #view() {
    // A view becomes empty when its memory grows.
    if (this.#bytes.length === 0) this.#bytes = new Uint8Array(this.#memory.buffer);
    return this.#bytes;
  }
}
