// The `console` of a program. Every function writes lines with `node.log`.

/* exported createConsole */
/* global NativeMap, NativeSet, isRecord */

/**
 * A handler takes no simulated time, and nothing outlasts its step. So the functions that measure time or keep counts do nothing.
 *
 * @param {(...values: unknown[]) => void} log
 */
function createConsole(log) {
  const alike = (/** @type {string} */ names, /** @type {unknown} */ method) => Object.fromEntries(names.split(" ").map((name) => [name, method]));
  return {
    ...alike("log debug info warn error dir trace group groupCollapsed", log),
    ...alike("groupEnd clear time timeLog timeEnd count countReset", () => {}),
    assert(/** @type {unknown} */ holds, /** @type {unknown[]} */ ...values) {
      if (!holds) log(values.length > 0 ? "Assertion failed:" : "Assertion failed", ...values);
    },
    table(/** @type {unknown} */ rows) {
      if (rows instanceof NativeMap || rows instanceof NativeSet) rows = rows instanceof NativeMap ? Object.fromEntries(rows) : [...rows];
      if (Array.isArray(rows) || isRecord(rows)) for (const [key, row] of Object.entries(rows)) log(`${key}:`, row);
      else log(rows);
    },
  };
}
