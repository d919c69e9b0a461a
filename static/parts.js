// Loads the parts of a split page. `xtask/src/split.rs` writes their files, and bundles this script with the base's bindings.

/** @typedef {WebAssembly.Exports & { __indirect_function_table: WebAssembly.Table }} BaseExports */

/**
 * The instance of each chunk, by its name. Parts share chunks, and a second instance would reset the chunk's static variables.
 *
 * @type {Map<string, Promise<unknown>>}
 */
const instances = new Map();

/**
 * Returns a custom section of a part's file.
 *
 * @param {WebAssembly.Module} file
 * @param {string} name
 */
function section(file, name) {
  const [bytes] = WebAssembly.Module.customSections(file, name);
  if (!bytes) throw new Error(`A part of the page lacks the section ${name}`);
  return bytes;
}

/**
 * Downloads a part, and instantiates its chunks. Each chunk writes its functions and its data into the base's table and memory.
 *
 * @param {string} name
 * @param {BaseExports} base
 */
async function loadPart(name, base) {
  /** @type {{ fetchPart: (name: string) => Promise<ArrayBuffer> }} */
  const loader = Reflect.get(globalThis, "playgroundLoader");
  const file = await WebAssembly.compile(await loader.fetchPart(name));
  /** @type {string[]} */
  const chunks = JSON.parse(new TextDecoder().decode(section(file, "chunks")));
  for (const chunk of chunks.filter((own) => !instances.has(own))) {
    const instance = WebAssembly.instantiate(section(file, chunk), { __wasm_split: base });
    instances.set(chunk, instance);
    instance.catch(() => instances.delete(chunk));
  }
  await Promise.all(chunks.map((chunk) => instances.get(chunk)));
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
