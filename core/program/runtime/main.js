// The runtime's entry point. `src/interpreter.rs` joins the scripts of this folder into one function.

/* exported start */
/* global Module, NODE, STRICT_NODE, STRICT_STATE, endHandler, fail, failAt, isRecord, keysOf, limitWork, lockDown, parse, runHandler */
/* global paramsOf, stateOf, stringify, toJson, withLimits */

const OUTPUT_CHARS_MAX = 1 << 20;
const FUNCTION_GROUPS = ["on", "timers", "always", "sometimes"];

/**
 * Returns a function's line.
 *
 * @param {any} value
 * @param {string} name
 */
function lineOf(value, name) {
  if (typeof value !== "function") fail(`${name} must be a function`);
  if (value[Symbol.toStringTag]) fail(`${name} cannot be a generator: handle each reply in a handler of its own`);
  return value.lineNumber ?? 1;
}

/**
 * Returns a program's declarations for `src/definition.rs`: each object as a list of entries, and each function as its line.
 *
 * @param {Module} program
 */
function describe({ definition, source }) {
  /** @type {(path: string[], value: unknown, convert: (value: unknown, name: string) => unknown) => unknown} */
  const convertAt = (path, value, convert) => {
    try {
      return convert(value, path.join("."));
    } catch (error) {
      return failAt(source.lineOfKey(path), Object(error).message);
    }
  };
  /** @type {(value: unknown, name: string) => unknown} */
  const plain = (value, name) => parse(toJson(value, name));
  if (!isRecord(definition)) failAt(source.lineOfKey([]), "the default export must be an object");
  const entries = Object.entries(definition).map(([key, value]) => {
    if (key === "start") return [key, convertAt([key], value, lineOf)];
    const isGroup = FUNCTION_GROUPS.includes(key);
    if (!isGroup && !["nodes", "params", "scenarios", "state"].includes(key)) return [key, value && convertAt([key], value, plain)];
    const object = key === "nodes" && typeof value === "number" ? { n: value } : value;
    if (!isRecord(object)) failAt(source.lineOfKey([key]), `“${key}” must be an object`);
    const convert = isGroup ? lineOf : key === "state" ? toJson : plain;
    return [key, Object.entries(object).map(([name, own]) => [name, convertAt([key, name], own, convert)])];
  });
  return toJson(Object.fromEntries(entries), "program");
}

/**
 * Returns the results of some properties.
 *
 * @param {any} definition
 * @param {string} input A line with a range of indices among the “always” and then the “sometimes” properties, and one with the nodes.
 */
function checkProperties(definition, input) {
  const lineEnd = input.indexOf("\n");
  const [first, end] = parse(input.slice(0, lineEnd));
  const json = input.slice(lineEnd);
  const names = keysOf(definition.state ?? {});
  const always = keysOf(definition.always ?? {});
  const results = [...always, ...keysOf(definition.sometimes ?? {})].slice(first, end).map((name, offset) => {
    // Each property gets its own copy, which it may sort.
    /** @type {[Setup, [boolean, unknown[]][]]} */
    const [{ nodes, params }, states] = parse(json);
    const snapshots = states.map(([up, values], index) => {
      const state = Object.setPrototypeOf(stateOf(names, values), STRICT_STATE);
      return { __proto__: STRICT_NODE, id: nodes[index], up, state };
    });
    const isAlways = first + offset < always.length;
    const property = definition[isAlways ? "always" : "sometimes"][name];
    const result = property(snapshots, paramsOf(params));
    if (typeof result === "string" && isAlways) return result.toWellFormed();
    return typeof result === "boolean" ? result : fail(`“${name}” returns ${stringify(result)}: wanted true or false`);
  });
  return stringify(results);
}

/**
 * Returns the function that answers each call. An input is the name of a request, a space, and its content.
 *
 * @param {(name: string, x: number, y: number) => number} math
 */
function start(math) {
  limitWork();
  lockDown(math, NODE);
  /** @type {Module | undefined} */
  let program;
  /** @param {string} input */
  const answer = (input) => {
    const content = input.slice(input.indexOf(" ") + 1);
    if (input.startsWith("load")) {
      // The last program is gone even if this one cannot be loaded.
      program = undefined;
      return describe((program = new Module(content)));
    }
    return program?.run(input.startsWith("handle") ? runHandler : checkProperties, content) ?? fail("no program is loaded");
  };
  return (/** @type {string} */ input) => {
    endHandler();
    const output = withLimits(() => answer(input));
    return output.length > OUTPUT_CHARS_MAX ? fail("its state, messages and logs together are larger than 1 MiB") : output;
  };
}
