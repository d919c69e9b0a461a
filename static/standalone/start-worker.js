// The script of the Web Worker in a saved HTML file. It receives a port from the page and its modules from `start.js`.

/** @typedef {{ script: Blob, wasm: Blob, interpreter: { script: Blob, wasm: Blob } | null }} Files */

/** How long the module may work before it reads its messages again, in milliseconds. */
const SLICE_MS = 40;

/**
 * Returns the data of the first message that passes a test.
 *
 * @template T
 * @param {(data: unknown) => boolean} isWanted
 * @returns {Promise<T>}
 */
function receive(isWanted) {
  return new Promise((resolve) => addEventListener("message", ({ data }) => isWanted(data) && resolve(data)));
}

/**
 * @param {Files["interpreter"]} files
 * @param {import("../programs/interpreter.js").Settings} settings
 */
async function loadInterpreter(files, ...settings) {
  if (!files) throw new Error("This file was saved without a program, so it cannot open one.");
  /** @type {typeof import("../programs/interpreter.js")} */
  const { startInterpreter } = await import(URL.createObjectURL(files.script));
  return startInterpreter(await files.wasm.arrayBuffer(), settings);
}

async function serve() {
  /** @type {Promise<MessagePort>} */
  const port = receive((data) => data instanceof MessagePort);
  /** @type {Files} */
  const { script, wasm, interpreter } = await receive((data) => !(data instanceof MessagePort));
  Object.assign(globalThis, { playgroundLoader: { loadInterpreter: loadInterpreter.bind(null, interpreter) } });
  /** @type {import("../loader.js").WorkerBindings} */
  const bindings = await import(URL.createObjectURL(script));
  await bindings.default({ module_or_path: new Response(wasm) });
  bindings.reportPanics(reportError);
  bindings.serve(await port, SLICE_MS);
}

// Unlike an unhandled rejection, a reported error reaches the page, as the worker's `error` event.
serve().catch((error) => reportError(error));
