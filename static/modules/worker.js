// The script of a worker that tests a module. Each message names a method of `Tester` in `web/site/src/bin/modules/`.

import { holdLock } from "../worker-lock.js";
import { compile } from "./engine.js";

/**
 * @typedef {Record<string, (...values: unknown[]) => unknown>} Tester
 *
 * @typedef {object} Bindings
 * @property {() => Promise<unknown>} default
 * @property {() => string} choices
 * @property {(onPanic: (error: Error) => void) => void} reportPanics
 * @property {new (...values: unknown[]) => Tester} Tester
 */

const loading = import(new URL("modules.js", import.meta.url).href).then(async (/** @type {Bindings} */ bindings) => {
  await Promise.all([bindings.default(), holdLock()]);
  bindings.reportPanics(reportError);
  return bindings;
}).catch((cause) => {
  throw new Error("a worker could not be loaded. Check the connection", { cause });
});

/** @type {Tester | undefined} */
let tester;

/** @param {[string, ...unknown[]]} request */
async function answer([method, ...values]) {
  const { Tester, choices } = await loading;
  if (method === "choices") return choices();
  if (method === "load") return void (tester = new Tester(...values, compile));
  return tester?.[method]?.(...values, (/** @type {string} */ progress) => postMessage({ progress }));
}

/** @param {unknown} error `Tester` refuses a module with a string. An `Error` is a failure of this worker. */
function fail(error) {
  postMessage(error instanceof Error ? { failure: error.message } : { refusal: String(error) });
}

// As a message, an error reaches the page before any verdict that follows from it.
addEventListener("error", ({ error }) => fail(error));
addEventListener("message", ({ data }) => answer(data).then((value) => postMessage({ value }), fail));
addEventListener("unhandledrejection", ({ reason }) => fail(reason));
