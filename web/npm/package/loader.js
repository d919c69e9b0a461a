// Loads the wasm module once, and refuses calls before that.

import { EngineError } from "./error.js";
import instantiate, { initSync } from "./quorum-playground/engine.js";

let isLoaded = false;
/** @type {Promise<void> | undefined} */
let loading;

/**
 * Loads the engine. After a failure it can be called again.
 *
 * @param {string | URL | ArrayBuffer | Uint8Array} [wasm] The address or the bytes of the module.
 * @returns {Promise<void>}
 */
export function init(wasm) {
  loading ??= load(wasm).catch((cause) => {
    loading = undefined;
    throw Object.assign(new EngineError(`the engine could not be loaded: ${cause}`), { cause });
  });
  return loading;
}

/** @param {string | URL | ArrayBuffer | Uint8Array} [wasm] */
async function load(wasm) {
  if (isLoaded) return;
  // This is both a relative path and an export of the package, which is why the folder has the package's name. Vite's development
  // server moves this code out of the package, and then finds the file only as an export.
  const source = wasm ?? new URL("quorum-playground/engine_bg.wasm", import.meta.url);
  await instantiate({ module_or_path: source });
  isLoaded = true;
}

/**
 * Loads the engine at once.
 *
 * @param {BufferSource} bytes The module.
 */
export function loadBytes(bytes) {
  initSync({ module: bytes });
  isLoaded = true;
}

/**
 * Returns the function with a check that the engine is loaded.
 *
 * @template {unknown[]} Arguments
 * @template Result
 * @param {(...values: Arguments) => Result} action
 * @returns {(...values: Arguments) => Result}
 */
export function whenLoaded(action) {
  return (...values) => {
    if (!isLoaded) throw new EngineError("the engine is not loaded yet: await init() first");
    return action(...values);
  };
}
