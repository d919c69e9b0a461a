// The script of the Web Worker: loads the worker's module, which lies beside it, and hands it the port that the page sends.

import { compileModule } from "./modules/engine.js";
import { holdLock } from "./worker-lock.js";

/** How long the module may work before it reads its messages again, in milliseconds. */
const SLICE_MS = 40;
/** `xtask/src/post_build.rs` fills in this folder's name. */
const PROGRAMS = "../PROGRAMS-FOLDER/";

let interpreterAttempts = 0;

/**
 * Fetches a module. The workers of `<quorum-playground>` elements, which have the name of their frame, share one download.
 *
 * @param {string} path
 * @returns {Promise<Response>}
 */
async function fetchModule(path) {
  const url = new URL(path, import.meta.url).href;
  const response = await (self.name === "quorum-playground-element" ? fetchShared(url) : fetch(url));
  // The browser may have cached a login page or a host's fallback page under this address.
  return response.headers.get("content-type")?.includes("html") && response.ok ? fetch(url, { cache: "reload" }) : response;
}

/**
 * @param {string} url
 * @returns {Promise<Response>}
 */
async function fetchShared(url) {
  const { fetchOnce } = await import(new URL("../element/fetch-once.js", import.meta.url).href).catch(() => ({ fetchOnce: fetch }));
  return fetchOnce(url);
}

/**
 * Starts an interpreter of programs, as `loader.js` does in the page.
 *
 * @param {import("./programs/interpreter.js").Settings} settings
 */
async function loadInterpreter(...settings) {
  // A browser remembers a failed import by its address.
  const script = `${PROGRAMS}interpreter.js${++interpreterAttempts > 1 ? `?attempt=${interpreterAttempts}` : ""}`;
  /** @type {[typeof import("./programs/interpreter.js"), Response]} */
  const [{ startInterpreter }, wasm] = await Promise.all([import(script), fetchModule(`${PROGRAMS}quickjs.wasm`)]);
  if (!wasm.ok) throw new Error(`${wasm.url} answered ${wasm.status}`);
  return startInterpreter(await wasm.arrayBuffer(), settings);
}

/** @param {MessagePort} port */
async function serve(port) {
  const locking = holdLock();
  /** @type {import("./loader.js").WorkerBindings} */
  const bindings = await import(new URL("worker.js", import.meta.url).href);
  await bindings.default({ module_or_path: await fetchModule("worker_bg.wasm") });
  await locking;
  bindings.reportPanics(reportError);
  bindings.serve(port, SLICE_MS);
}

Object.assign(globalThis, { playgroundLoader: { compileModule, loadInterpreter } });
// Unlike an unhandled rejection, a reported error reaches the page, as the worker's `error` event.
addEventListener("message", (event) => serve(event.data).catch((error) => reportError(error)), { once: true });
