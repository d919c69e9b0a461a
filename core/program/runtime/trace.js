// Runs a handler or a property once more, for the debugger: `src/trace/` has the other side. Tests never come here.

/* exported traceHandler, traceProperty, watchReads, watchWrites */
/* global NativeMap, NativeSet, checkProperties, hooks, keysOf, lineEdits, lineOfError, runHandler, stringify, tagCollection */

/** `lockDown` removes the global `Proxy`. */
const NativeProxy = Proxy;

/**
 * @typedef {object} Trace
 * @property {Set<number>} lines The lines that have run, in the order in which each first did.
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
  module.traced ??= module.source.compile([...lineEdits(module.source), ...module.source.hookEdits()]);
  const definition = module.traced(hooks);
  /** @type {Trace} */
  const trace = (hooks.trace = { lines: new NativeSet(), writes: {}, sent: [], timers: [] });
  const output = runHandler(definition, input);
  return `${stringify({ ...trace, lines: [...trace.lines] })}\n${output}`;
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

/**
 * Returns an object that notes which of its members are read, while a property is traced. Otherwise returns the object itself.
 *
 * @template {object} T
 * @param {T} object
 * @param {string} prefix What precedes a member's name in the note.
 * @returns {T}
 */
function watchReads(object, prefix) {
  const { reads } = hooks;
  if (!reads) return object;
  return new NativeProxy(object, {
    get(target, key) {
      if (typeof key === "string" && Object.hasOwn(target, key)) reads.add(prefix + key);
      return Reflect.get(target, key);
    },
  });
}

/**
 * Makes a node's state note the line of each change. An object that the handler adds is not watched, since that would change its
 * identity. A later change of it in the same step counts for the line that has added it.
 *
 * @param {{ state: Record<string, any> }} node
 * @param {Trace} trace
 */
function watchWrites(node, { writes }) {
  const note = (/** @type {string | symbol} */ field) => void (writes[String(field)] = lineOfError(new Error()));
  const fields = keysOf(node.state);
  for (const field of fields) node.state[field] = watched(node.state[field], () => note(field));
  let state = new NativeProxy(node.state, changeTraps(note));
  Object.defineProperty(node, "state", {
    get: () => state,
    set(other) {
      for (const field of fields) if (differs(state[field], other?.[field])) note(field);
      state = other;
    },
  });
}

/**
 * Returns a stand-in for plain data, which reports each change at any depth.
 *
 * @param {any} value
 * @param {() => void} onChange
 * @returns {any}
 */
function watched(value, onChange) {
  if (typeof value !== "object" || value === null) return value;
  const inner = (/** @type {unknown} */ own) => watched(own, onChange);
  if (value instanceof NativeSet) return withWatchedMethods(new NativeSet([...value].map(inner)), onChange);
  if (value instanceof NativeMap) return withWatchedMethods(new NativeMap([...value].map(([key, own]) => [key, inner(own)])), onChange);
  for (const key of keysOf(value)) value[key] = inner(value[key]);
  return new NativeProxy(value, changeTraps(onChange));
}

/**
 * A proxy would not do, because the methods of sets and maps refuse one.
 *
 * @param {any} collection
 * @param {() => void} onChange
 */
function withWatchedMethods(collection, onChange) {
  for (const name of ["add", "set", "delete", "clear"].filter((own) => own in collection)) {
    const method = collection[name];
    const value = (/** @type {unknown} */ key, /** @type {unknown} */ own) => {
      const [size, old] = [collection.size, collection.get?.(key)];
      const result = method.call(collection, key, own);
      if (collection.size !== size || differs(old, collection.get?.(key))) onChange();
      return result;
    };
    Object.defineProperty(collection, name, { value });
  }
  return collection;
}

/**
 * @param {(key: string | symbol) => void} onChange
 * @returns {ProxyHandler<any>}
 */
function changeTraps(onChange) {
  return {
    set(target, key, value) {
      if (differs(target[key], value)) onChange(key);
      return Reflect.set(target, key, value);
    },
    deleteProperty(target, key) {
      if (Object.hasOwn(target, key)) onChange(key);
      return Reflect.deleteProperty(target, key);
    },
  };
}

/**
 * @param {unknown} one
 * @param {unknown} other
 */
function differs(one, other) {
  try {
    return one !== other && (typeof one !== "object" || stringify(one, tagCollection) !== stringify(other, tagCollection));
  } catch {
    // A value may contain itself until the handler ends.
    return true;
  }
}
