// Loads the parts of a split page. `xtask/src/split.rs` writes their files, and bundles this script with the base's bindings.

import { readPartFile } from "./part-file.js";

/** @typedef {WebAssembly.Exports & { __indirect_function_table: WebAssembly.Table }} BaseExports */

/**
 * The instance of each chunk, by its name. Parts share chunks, and a second instance would reset the chunk's static variables.
 *
 * @type {Map<string, Promise<unknown>>}
 */
const instances = new Map();

/**
 * Downloads a file and those that it needs, and instantiates their chunks. Each chunk writes its functions and its data into the base's table and memory.
 *
 * @param {string} name
 * @param {BaseExports} base
 */
async function loadPart(name, base) {
  /** @type {{ fetchFile: (name: string) => Promise<ArrayBuffer> }} */
  const loader = Reflect.get(globalThis, "playgroundLoader");
  const { chunks, needs } = await readPartFile(await loader.fetchFile(name));
  for (const [chunk, bytes] of chunks) {
    if (instances.has(chunk)) continue;
    const instance = WebAssembly.instantiate(bytes, { __wasm_split: base });
    instances.set(chunk, instance);
    instance.catch(() => instances.delete(chunk));
  }
  await Promise.all([...Array.from(chunks.keys(), (chunk) => instances.get(chunk)), ...needs.map((other) => loadPart(other, base))]);
}

/**
 * Returns the function that `wasm_split_helpers` calls to load a part. That function reports to a callback in the base's table.
 *
 * @param {string} name
 * @param {() => BaseExports} baseExports
 * @returns {(callbackIndex: number, callbackData: number) => Promise<void>}
 */
export function partLoader(name, baseExports) {
  return async (callbackIndex, callbackData) => {
    const base = baseExports();
    let hasLoaded = true;
    try {
      await loadPart(name, base);
    } catch (error) {
      console.warn(error);
      hasLoaded = false;
    }
    base.__indirect_function_table.get(callbackIndex)(callbackData, hasLoaded);
  };
}
