// The runtime's entry point. The scripts of this folder are joined into one function, in alphabetical order: by
// `src/interpreter.rs` for the native interpreter, and by `xtask/src/bundle.rs` for the others.

/* exported start */
/* global NODE, checkAssumptions, checkProperties, endHandler, fail, isFifo, hooks, labelOf, limitWork, loadProgram, lockDown, phasesOf, query, runHandler, trustData, withLimits */
/* global detectAnomalies, fieldsOfMessage, indexOf, inspectNode, linesOfHandler, refusalOfParams, settleMsOf, slice, traceHandler, traceProperty, withHiddenIds, wordAnswer */

const OUTPUT_CHARS_MAX = 1 << 20;

/** @type {Record<string, (program: LoadedProgram, content: string) => string>} The function for each request to a loaded program. */
const ANSWERS = {
  handle: ({ module }, content) => withHiddenIds(() => module.run(runHandler, content)),
  check: checkProperties,
  assume: checkAssumptions,
  detect: detectAnomalies,
  query,
  inspect: inspectNode,
  phases: phasesOf,
  label: labelOf,
  fields: fieldsOfMessage,
  answer: wordAnswer,
  fifo: isFifo,
  settle: settleMsOf,
  params: refusalOfParams,
  scan: ({ module }) => `${module.source.tokens.length}`,
  trace: traceHandler,
  lines: linesOfHandler,
  reads: traceProperty,
};

/**
 * Returns the function that answers each call. An input is the name of a request, a space, and its content. Its method
 * `lastWork` returns the work of built-in functions in the last call.
 *
 * @param {boolean} isChecked Whether to count the work of built-in functions, and to check that data is plain. Only a built-in program
 *   may run unchecked, since the tests run it checked.
 * @param {(name: string, x: number, y: number) => number} math
 */
function start(isChecked, math) {
  if (isChecked) limitWork();
  else trustData();
  lockDown(math, NODE);
  /** @type {LoadedProgram | undefined} */
  let program;
  /** @param {string} input */
  const answer = (input) => {
    const space = indexOf.call(input, " ");
    const [request, content] = [slice.call(input, 0, space), slice.call(input, space + 1)];
    if (request === "load" || request === "load-built-in") {
      // The last program is gone even if this one cannot be loaded.
      program = undefined;
      return (program = loadProgram(content, request !== "load")).description;
    }
    const answerOf = ANSWERS[request] ?? fail(`there is no request “${request}”`);
    return answerOf(program ?? fail("no program is loaded"), content);
  };
  const call = (/** @type {string} */ input) => {
    endHandler();
    const output = withLimits(() => answer(input));
    return output.length > OUTPUT_CHARS_MAX ? fail("its state, messages and logs together are larger than 1 MiB") : output;
  };
  return Object.assign(call, { lastWork: () => hooks.work });
}
