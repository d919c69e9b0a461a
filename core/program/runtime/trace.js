// Runs a handler or a property once more, for the debugger and for a search's coverage: `src/trace/` and `src/coverage.rs` have the
// other side. No verdict depends on these calls.

/* exported NativeProxy, linesOfHandler, statementLine, traceHandler, traceProperty, watchReads, watchWrites */
/* global NativeMap, NativeSet, checkProperties, hooks, keysOf, lineEdits, lineOfError, runHandler, stringify, tagCollection */

/** `lockDown` removes the global `Proxy`. */
const NativeProxy = Proxy;
/** The most comparisons of a field that one call makes. Each counts towards the call's limits. */
const COMPARISONS_MAX = 200;

/**
 * @typedef {object} Trace
 * @property {Set<number>} lines The lines that have run, in the order in which each first did.
 * @property {(line: number) => void} [onStatementEnd]
 * @property {Record<string, number>} writes The line that has last changed each field.
 * @property {number[]} sent The line that has sent each message.
 * @property {number[]} timers The line of each change of a timer.
 */

/**
 * Returns a line with the JSON of a handler's {@link Trace}, and then the handler's usual output.
 *
 * @param {LoadedProgram} program
 * @param {string} input
 */
function traceHandler({ module }, input) {
  const definition = tracedDefinition(module);
  let last = 0;
  hooks.reach = (line) => {
    trace.onStatementEnd?.(last);
    trace.lines.add((last = line));
  };
  /** @type {Trace} */
  const trace = (hooks.trace = { lines: new NativeSet(), writes: {}, sent: [], timers: [] });
  const output = runHandler(definition, input);
  trace.onStatementEnd?.(last);
  return `${stringify({ ...trace, lines: [...trace.lines] })}\n${output}`;
}

/**
 * Returns only the lines that a handler runs, which is much faster.
 *
 * @param {LoadedProgram} program
 * @param {string} input
 */
function linesOfHandler({ module }, input) {
  const [definition, lines] = [tracedDefinition(module), new NativeSet()];
  hooks.reach = (line) => void lines.add(line);
  runHandler(definition, input);
  return stringify([...lines].sort());
}

/** @param {AnyModule} module */
function tracedDefinition(module) {
  module.traced ??= module.source.compile([...lineEdits(module.source), ...module.source.hookEdits()]);
  return module.traced(hooks);
}

/** Returns the first line of the program's statement that is running. */
function statementLine() {
  const line = lineOfError(new Error());
  return Math.max(0, ...[...(hooks.trace?.lines ?? [])].filter((own) => own <= line));
}

/**
 * Returns the JSON of what a property reads: a node's position and a field, such as `"0 term"`, or a member of the run, `"run calls"`.
 *
 * @param {LoadedProgram} program
 * @param {string} input
 */
function traceProperty(program, input) {
  const reads = (hooks.reads = new NativeSet());
  checkProperties(program, input);
  return stringify([...reads]);
}

/** @type {Watch} Notes which members of which node are read, while a property is traced. */
function watchReads(object, name) {
  return new NativeProxy(object, {
    get(target, key) {
      if (typeof key === "string" && Object.hasOwn(target, key)) hooks.reads?.add(`${name} ${key}`);
      return Reflect.get(target, key);
    },
  });
}

/**
 * Makes a node's state note the line of each change. An object that the handler adds cannot be watched, since that would change its
 * identity. So from then on its field is compared after each statement.
 *
 * @param {{ state: Record<string, any> }} node
 * @param {Trace} trace
 */
function watchWrites(node, trace) {
  /** @type {Map<string, string | undefined>} The JSON of each field with an added object; undefined after a recorded write. */
  const compared = new NativeMap();
  let comparisons = 0;
  /** @type {(field: string) => OnWrite} */
  const noter = (field) => (isChange, value) => {
    if (isChange) trace.writes[field] = statementLine();
    if (compared.has(field) || (typeof value === "object" && value !== null)) compared.set(field, undefined);
  };
  trace.onStatementEnd = (line) => {
    for (const [field, old] of compared) {
      if (++comparisons > COMPARISONS_MAX) return compared.clear();
      const json = jsonOf(state?.[field]);
      if (old !== undefined && json !== old) trace.writes[field] = line;
      compared.set(field, json);
    }
  };
  const fields = keysOf(node.state);
  for (const field of fields) node.state[field] = watched(node.state[field], noter(field));
  let state = new NativeProxy(node.state, writeTraps((key) => noter(String(key))));
  Object.defineProperty(node, "state", {
    get: () => state,
    set(other) {
      for (const field of fields) noter(field)(differs(state[field], other?.[field]), other);
      state = other;
    },
  });
}

/** @typedef {(isChange: boolean, value?: unknown) => void} OnWrite */

/**
 * Returns a stand-in for plain data, which reports each write at any depth.
 *
 * @param {any} value
 * @param {OnWrite} onWrite
 * @returns {any}
 */
function watched(value, onWrite) {
  if (typeof value !== "object" || value === null) return value;
  const inner = (/** @type {unknown} */ own) => watched(own, onWrite);
  if (value instanceof NativeSet) return withWatchedMethods(new NativeSet([...value].map(inner)), onWrite);
  if (value instanceof NativeMap) return withWatchedMethods(new NativeMap([...value].map(([key, own]) => [key, inner(own)])), onWrite);
  for (const key of keysOf(value)) value[key] = inner(value[key]);
  return new NativeProxy(value, writeTraps(() => onWrite));
}

/**
 * Makes a set or a map report its writes. A proxy would not do, because the methods of sets and maps refuse a proxy.
 *
 * @param {any} collection
 * @param {OnWrite} onWrite
 */
function withWatchedMethods(collection, onWrite) {
  for (const name of ["add", "set", "delete", "clear"].filter((own) => own in collection)) {
    const method = collection[name];
    const value = (/** @type {unknown} */ key, /** @type {unknown} */ own) => {
      const [size, old] = [collection.size, collection.get?.(key)];
      const result = method.call(collection, key, own);
      onWrite(collection.size !== size || differs(old, collection.get?.(key)), own ?? key);
      return result;
    };
    Object.defineProperty(collection, name, { value });
  }
  return collection;
}

/**
 * @param {(key: string | symbol) => OnWrite} listenerOf
 * @returns {ProxyHandler<any>}
 */
function writeTraps(listenerOf) {
  return {
    set(target, key, value) {
      listenerOf(key)(differs(target[key], value), value);
      return Reflect.set(target, key, value);
    },
    deleteProperty(target, key) {
      listenerOf(key)(Object.hasOwn(target, key));
      return Reflect.deleteProperty(target, key);
    },
  };
}

/**
 * @param {unknown} one
 * @param {unknown} other
 */
function differs(one, other) {
  return one !== other && (typeof one !== "object" || jsonOf(one) !== jsonOf(other));
}

/** @param {unknown} value */
function jsonOf(value) {
  try {
    return stringify(value, tagCollection);
  } catch {
    // A value may contain itself until the handler ends.
    return "";
  }
}
