// The script of a worker that tests a module. Each message names a method of `Tester` in `web/site/src/bin/modules/`.

import { compile } from "./engine.js";

/**
 * @typedef {Record<string, (...values: unknown[]) => unknown>} Tester
 *
 * @typedef {object} Bindings
 * @property {() => Promise<unknown>} default
 * @property {() => string} choices
 * @property {new (...values: unknown[]) => Tester} Tester
 */

const loading = import(new URL("modules.js", import.meta.url).href).then(async (/** @type {Bindings} */ bindings) => {
  await bindings.default();
  return bindings;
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

/** @param {unknown} error */
function fail(error) {
  postMessage({ error: String(error) });
}

addEventListener("message", ({ data }) => answer(data).then((value) => postMessage({ value }), fail));
addEventListener("unhandledrejection", ({ reason }) => fail(reason));
