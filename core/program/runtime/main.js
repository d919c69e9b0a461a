// The runtime's entry point. The scripts of this folder are joined into one function, in alphabetical order: by
// `src/interpreter.rs` for the native interpreter, and by `xtask/src/bundle.rs` for the others.

/* exported start */
/* global NODE, checkProperties, endHandler, fail, isFifo, hooks, labelOf, limitWork, loadProgram, lockDown, query, runHandler, withLimits */
/* global traceHandler, traceProperty */

const OUTPUT_CHARS_MAX = 1 << 20;

/**
 * Returns the function that answers each call. An input is the name of a request, a space, and its content. Its method
 * `lastWork` returns the work of built-in functions in the last call.
 *
 * @param {(name: string, x: number, y: number) => number} math
 */
function start(math) {
  limitWork();
  lockDown(math, NODE);
  /** @type {LoadedProgram | undefined} */
  let program;
  /** @param {string} input */
  const answer = (input) => {
    const content = input.slice(input.indexOf(" ") + 1);
    if (input.startsWith("load")) {
      // The last program is gone even if this one cannot be loaded.
      program = undefined;
      return (program = loadProgram(content)).description;
    }
    if (!program) fail("no program is loaded");
    if (input.startsWith("query")) return query(program, content);
    if (input.startsWith("label")) return labelOf(program, content);
    if (input.startsWith("fifo")) return isFifo(program, content);
    if (input.startsWith("trace")) return traceHandler(program, content);
    if (input.startsWith("reads")) return traceProperty(program, content);
    return input.startsWith("handle") ? program.module.run(runHandler, content) : checkProperties(program, content);
  };
  const call = (/** @type {string} */ input) => {
    endHandler();
    const output = withLimits(() => answer(input));
    return output.length > OUTPUT_CHARS_MAX ? fail("its state, messages and logs together are larger than 1 MiB") : output;
  };
  return Object.assign(call, { lastWork: () => hooks.work });
}
