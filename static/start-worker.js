// The script of a Web Worker. It starts an instance of the page's module, and hands it the port that the page sends.
// The page downloads the files: see `loader/workers.js`. A saved HTML file runs this script as a classic one, so it has no exports.

import { importScript } from "./download.js";
import { compileModule } from "./modules/engine.js";
import { holdLock } from "./worker-lock.js";

/** How long the module may work before it reads its messages again, in milliseconds. */
const SLICE_MS = 40;

/**
 * Asks the page for a file.
 *
 * @template File
 * @param {{ script: string } | { wasm: string }} wanted
 * @returns {Promise<File>}
 */
function ask(wanted) {
  const { port1, port2 } = new MessageChannel();
  postMessage(wanted, { transfer: [port2] });
  return new Promise((resolve, reject) => {
    port1.onmessage = ({ data }) => (data ? resolve(data) : reject(new Error(`${Object.values(wanted)} could not be loaded`)));
  });
}

/** @type {(wasm: string) => Promise<ArrayBuffer>} */
const fetchFile = (wasm) => ask({ wasm });

/**
 * @template {keyof import("./loader/files.js").Scripts} Name
 * @param {Name} script
 * @returns {Promise<import("./loader/files.js").Scripts[Name]>}
 */
async function loadScript(script) {
  return importScript(await ask({ script }));
}

/**
 * Starts an interpreter of programs.
 *
 * @param {import("./programs/interpreter.js").Settings} settings
 */
async function loadInterpreter(...settings) {
  const [{ startInterpreter }, wasm] = await Promise.all([loadScript("interpreter"), fetchFile("interpreter")]);
  return startInterpreter(wasm, settings);
}

/** @param {MessagePort} port */
async function serve(port) {
  const [bindings, base] = await Promise.all([loadScript("page"), fetchFile("page"), holdLock()]);
  await bindings.default({ module_or_path: base });
  bindings.startWorker(reportError);
  await bindings.serve(port, SLICE_MS);
}

Object.assign(globalThis, { playgroundLoader: { compileModule, fetchFile, loadInterpreter } });
// Unlike an unhandled rejection, a reported error reaches the page, as the worker's `error` event. The page then tries its own thread.
addEventListener("message", (event) => serve(event.data).catch((error) => reportError(error)), { once: true });
