// Evaluates a program and its specs, and describes them for `src/definition.rs`. `src/spec.rs` says what a spec is.

/* exported loadProgram */
/* global BuiltInModule, Module, fail, failAt, isRecord, parse, toJson, toUntaggedJson */

const SPEC_MARKER = "\n//# spec\n";
const PROPERTY_GROUPS = ["always", "sometimes", "eventually"];
const FUNCTION_GROUPS = ["on", "timers", "timeouts", ...PROPERTY_GROUPS];
const OTHER_GROUPS = ["nodes", "params", "operations", "requests", "scenarios", "state", "optionalState", "assumes", "measures", "anomalies", "only"];
/** The members of an operation, an assumption, a measure or an anomaly that are functions. */
const FUNCTION_MEMBERS = ["answer", "holds", "value", "theory", "detect"];
/** The members of `show` that are functions. */
const SHOW_FUNCTIONS = ["label", "fields", "topology", "phases", "inspect"];
/** The keys that a program keeps under a spec. None of them can make a test easier. */
const OWN_KEYS = ["title", "params", "state", "durable", "start", "on", "timers", "timeouts", "roles", "show", "scenarios"];

/**
 * @typedef {Module | BuiltInModule} AnyModule
 *
 * @typedef {object} LoadedProgram
 * @property {AnyModule} module
 * @property {{ module: AnyModule, group: string, name: string }[]} properties In the order of the description.
 * @property {(key: string) => AnyModule} ownerOf Returns the module whose value of a key counts.
 * @property {string} description
 */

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
 * Replaces each member of `show` that must be a function by a boolean: whether the member is a function.
 *
 * @param {Record<string, unknown>} show
 */
function withFunctionsAsFlags(show) {
  const flags = SHOW_FUNCTIONS.filter((key) => show[key] !== undefined).map((key) => [key, typeof show[key] === "function"]);
  return { ...show, ...Object.fromEntries(flags) };
}

/**
 * Returns a module's declarations: each object as a list of entries, and each function as its line.
 *
 * @param {AnyModule} program
 */
function describe(program) {
  const { definition } = program;
  /** @type {(path: string[], message: string) => never} */
  const failAtKey = (path, message) => failAt(program.source.lineOfKey(path), message);
  /** @type {(path: string[], value: unknown, convert: (value: unknown, name: string) => unknown) => unknown} */
  const convertAt = (path, value, convert) => {
    try {
      return convert(value, path.join("."));
    } catch (error) {
      return failAtKey(path, Object(error).message);
    }
  };
  /** @type {(value: unknown, name: string) => unknown} */
  const plain = (value, name) => parse(toUntaggedJson(value, name));
  /** @type {typeof plain} */
  const plainEntries = (value, name) => (isRecord(value) ? plain(Object.entries(value), name) : fail(`${name} must be an object`));
  /** @type {typeof plain} */
  const withLines = (value, name) => {
    if (!isRecord(value)) fail(`${name} must be an object`);
    const lines = FUNCTION_MEMBERS.filter((key) => key in value).map((key) => [key, lineOf(value[key], `${name}.${key}`)]);
    return plain({ ...value, ...Object.fromEntries(lines) }, name);
  };
  /** @type {Record<string, typeof plain>} */
  const converters = { state: toJson, optionalState: toJson, requests: plainEntries, operations: withLines, assumes: withLines, measures: withLines, anomalies: withLines };
  if (!isRecord(definition)) failAtKey([], "the default export must be an object");
  const entries = Object.entries(definition).map(([key, given]) => {
    const value = key === "show" && isRecord(given) ? withFunctionsAsFlags(given) : given;
    if (key === "settleMs" && typeof value === "function") return [key, "function"];
    if (key === "fifo" && typeof value === "function") return [key, true];
    if (key === "start" || key === "checkParams" || key === "figure") return [key, convertAt([key], value, lineOf)];
    const isGroup = FUNCTION_GROUPS.includes(key);
    if (typeof value === "function" && !isGroup && !OTHER_GROUPS.includes(key)) {
      const advice = "put a handler of messages inside “on”, and declare any other function outside “export default”";
      failAtKey([key], `“${key}” is a function beside “on”: ${advice}`);
    }
    // A misspelt group gets a suggestion from `src/definition.rs`.
    const isUnknownGroup = !isGroup && !OTHER_GROUPS.includes(key) && isRecord(value) && typeof Object.values(value)[0] === "function";
    if (isUnknownGroup) return [key, true];
    if (!isGroup && !OTHER_GROUPS.includes(key)) return [key, value && convertAt([key], value, plain)];
    const object = key === "nodes" && typeof value === "number" ? { n: value } : value;
    if (!isRecord(object)) failAtKey([key], `“${key}” must be an object`);
    const convert = isGroup ? lineOf : (converters[key] ?? plain);
    return [key, Object.entries(object).map(([name, own]) => [name, convertAt([key, name], own, convert)])];
  });
  return Object.fromEntries(entries);
}

/**
 * Returns a program's declarations under its specs. Properties and fields add up, and for any other key the last value counts.
 *
 * @param {Record<string, any>} own
 * @param {Module[]} specs
 */
function applySpecs(own, specs) {
  const merged = Object.fromEntries(Object.entries(own).filter(([key]) => OWN_KEYS.includes(key)));
  merged.specState = [];
  // Bounds on `n`, faulty variants and the parameters of scenarios refer to declarations that the specs replace.
  /** @type {Record<string, [string, any][] | undefined>} */
  const { params = [], scenarios = [], state = [] } = own;
  const isDeclared = (/** @type {[string]} */ [field]) => state.some(([name]) => name === field);
  merged.params = params.filter(([name]) => name !== "n").map(([name, value]) => [name, value?.breaks ? false : value]);
  merged.scenarios = scenarios.filter(([, value]) => !value?.params);
  for (const spec of specs) {
    for (const [key, value] of Object.entries(describe(spec))) {
      if (["start", "on", "timers", "timeouts"].includes(key)) failAt(spec.source.lineOfKey([key]), "a spec has no handlers");
      else if (key === "state") merged.specState.push(...value);
      else if (key === "optionalState") merged.specState.push(...value.filter(isDeclared));
      else merged[key] = PROPERTY_GROUPS.includes(key) ? [...(merged[key] ?? []), ...value] : value;
    }
  }
  return merged;
}

/**
 * @param {string} text
 * @param {boolean} isBuiltIn
 * @returns {LoadedProgram}
 */
function loadProgram(text, isBuiltIn) {
  const [source = "", ...specSources] = text.split(SPEC_MARKER);
  const module = isBuiltIn ? new BuiltInModule(source) : new Module(source);
  let lines = source.split("\n").length + 1;
  const specs = specSources.map((own) => {
    const spec = new Module("\n".repeat(lines) + own);
    lines += own.split("\n").length + 1;
    return spec;
  });
  const declared = specs.length > 0 ? applySpecs(describe(module), specs) : describe(module);
  const owners = specs.length > 0 ? specs : [module];
  const properties = PROPERTY_GROUPS.flatMap((group) =>
    owners.flatMap((owner) => Object.keys(owner.definition[group] ?? {}).map((name) => ({ module: owner, group, name }))),
  );
  const ownerOf = (/** @type {string} */ key) => specs.findLast((spec) => key in spec.definition) ?? module;
  return { module, properties, ownerOf, description: toJson(declared, "program") };
}
