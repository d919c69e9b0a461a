// The runtime's entry point. `src/interpreter.rs` joins the scripts of this folder into one function.

/* exported start */
/* global Module, NODE, fail, isRecord, limitWork, lockDown, runHandler, stateOf, toJson */

const OUTPUT_CHARS_MAX = 1 << 20;
const FUNCTION_GROUPS = ["on", "timers", "always", "sometimes"];

const STRICT_NODE = strictPrototype((key) => `a node has id, up and state, but no ${key}`);
const STRICT_STATE = strictPrototype((key) => `there is no field “${key}” under “state”`);

/**
 * Returns a prototype that makes reading an unknown key an error. A property with a misspelt field would otherwise always hold.
 *
 * @param {(key: string) => string} message
 */
function strictPrototype(message) {
  return new Proxy(Object.freeze({}), {
    get: (target, key) => (typeof key === "symbol" || key === "toJSON" || key in target ? Reflect.get(target, key) : fail(message(key))),
  });
}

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
 * @param {unknown} definition
 */
function describe(definition) {
  if (!isRecord(definition)) fail("the default export must be an object");
  const entries = Object.entries(definition).map(([key, value]) => {
    if (key === "start") return [key, lineOf(value, key)];
    const isGroup = FUNCTION_GROUPS.includes(key);
    if (!isGroup && !["nodes", "params", "scenarios", "state"].includes(key)) return [key, value];
    const object = key === "nodes" && typeof value === "number" ? { n: value } : value;
    if (!isRecord(object)) fail(`“${key}” must be an object`);
    const convert = isGroup ? lineOf : key === "state" ? toJson : (/** @type {unknown} */ own) => own;
    return [key, Object.entries(object).map(([name, own]) => [name, convert(own, `${key}.${name}`)])];
  });
  return toJson(Object.fromEntries(entries), "program");
}

/**
 * Returns the result of each “always” and then each “sometimes” property.
 *
 * @param {any} definition
 * @param {string} input
 */
function checkProperties(definition, input) {
  const names = Object.keys(definition.state ?? {});
  const results = ["always", "sometimes"].flatMap((group) =>
    Object.entries(definition[group] ?? {}).map(([name, property]) => {
      // Each property gets its own copy, which it may sort.
      /** @type {[Setup, [boolean, unknown[]][]]} */
      const [{ nodes, params }, states] = JSON.parse(input);
      const snapshots = states.map(([up, values], index) => {
        return { __proto__: STRICT_NODE, id: nodes[index], up, state: stateOf(names, values, Object.create(STRICT_STATE)) };
      });
      const result = property(snapshots, params);
      if (typeof result === "string" && group === "always") return result.toWellFormed();
      return typeof result === "boolean" ? result : fail(`“${name}” returns ${JSON.stringify(result)}: wanted true or false`);
    }),
  );
  return JSON.stringify(results);
}

/**
 * Returns the function that answers each call. An input is the name of a request, a space, and its content.
 *
 * @param {(name: string, x: number, y: number) => number} math
 */
function start(math) {
  const resetWork = limitWork();
  lockDown(math, NODE);
  /** @type {Module} */
  let program;
  /** @param {string} input */
  const answer = (input) => {
    const content = input.slice(input.indexOf(" ") + 1);
    if (input.startsWith("load")) return describe((program = new Module(content)).definition);
    return program.run((definition) => (input.startsWith("handle") ? runHandler : checkProperties)(definition, content));
  };
  return (/** @type {string} */ input) => {
    resetWork();
    try {
      const output = answer(input);
      return output.length > OUTPUT_CHARS_MAX ? fail("its state, messages and logs together are larger than 1 MiB") : output;
    } catch (error) {
      throw error instanceof Error || error === null ? error : new Error(`it throws ${JSON.stringify(error)}`);
    }
  };
}
