// Limits the work of built-in functions, since QuickJS counts a call as one instruction however much it copies.

/* exported CONVERT, HOOKS, WORK_MAX, addWork, exceed, hooks, limitWork, withLimits */
/* global FUNCTION_PROTOTYPE, fail, keysOf, stringify */

/** The most work of one call. The unit is a comparison of one element or character. */
const WORK_MAX = 20_000_000;
/** The work to copy a character or an element, to convert or sort one, to list or add a key, and to insert into a set or map. */
const [COPY_CHAR, COPY, CONVERT, KEY, INSERT] = [1 / 4, 2, 8, 40, 120];

/**
 * The methods whose work grows with the size of their receiver, their result or the argument at an index, and the work per element.
 *
 * @type {[owner: object, names: string, measured: "receiver" | "result" | number, work: number][]}
 */
const LINEAR_METHODS = [
  [Array.prototype, "includes indexOf lastIndexOf reverse shift splice unshift", "receiver", 1],
  [Array.prototype, "copyWithin fill toReversed toSpliced with", "receiver", COPY],
  [Array.prototype, "entries join keys sort toSorted values", "receiver", CONVERT],
  [Array.prototype, "concat flat flatMap slice", "result", COPY],
  [Array.prototype, "join", "result", COPY_CHAR],
  [Array, "from", "result", CONVERT],
  [String.prototype, "includes indexOf lastIndexOf toLowerCase toUpperCase trim trimEnd trimStart", "receiver", 1],
  [String.prototype, "localeCompare match matchAll normalize replace replaceAll search split", "receiver", CONVERT],
  [String.prototype, "concat padEnd padStart repeat slice substr substring", "result", COPY_CHAR],
  [String.prototype, "endsWith startsWith", "receiver", COPY_CHAR / 16],
  [FUNCTION_PROTOTYPE, "apply", 1, COPY],
  [Map.prototype, "entries keys values", "receiver", CONVERT],
  [Set.prototype, "entries keys values", "receiver", CONVERT],
  [RegExp.prototype, "test", 0, COPY],
  [JSON, "parse", 0, CONVERT],
  [JSON, "stringify", "result", CONVERT],
  [Object, "assign entries fromEntries getOwnPropertyNames keys values", "result", KEY],
  [Reflect, "ownKeys", "result", KEY],
  [Set.prototype, "difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union", "receiver", INSERT],
];

/** The share of a quadratic worst case that is counted. Any search in a text as long as a state then stays within the limit. */
const WORST_CASE = 1 / 64;

/**
 * The methods of strings that can take quadratic time, each with a function that estimates the extra work of a call.
 *
 * @type {Record<string, (text: unknown, argument: unknown) => number>}
 */
const QUADRATIC_METHODS = {
  includes: searchWork,
  indexOf: searchWork,
  lastIndexOf: searchWork,
  replace: searchWork,
  replaceAll: searchWork,
  split: searchWork,
  normalize: normalizeWork,
  localeCompare: (text, other) => normalizeWork(text) + normalizeWork(other),
};

/** What the code that `source.js` inserts can use. A setter sees a value without a closing bracket after its expression. */
const HOOKS = {
  /** The messages of QuickJS's own limits. It throws `null` if it has no memory for an error. */
  limits: { __proto__: null, "Maximum call stack size exceeded": 1, "out of memory": 1, "string too long": 1, "invalid string length": 1 },
  checkLimits,
  /** @param {unknown} value */
  set copied(value) {
    addWork(sizeOf(value) * (Array.isArray(value) ? CONVERT : KEY));
  },
  /** @param {unknown} value */
  set interpolated(value) {
    addWork(sizeOf(value) * (typeof value === "string" ? COPY_CHAR : CONVERT));
  },
  /** @param {unknown} value */
  set thrown(value) {
    if (value === null) fail("it throws null");
    if (!(value instanceof Error)) hooks.throwSite = new Error("");
  },
};

/**
 * The program's `$runtime`. Each call has a new object.
 *
 * @type {{
 *   work: number, // The work so far.
 *   exceeded?: Error | null, // The error of the first limit that was exceeded.
 *   throwSite?: Error, // An error with the line of the last `throw` of another kind of value.
 *   watched?: unknown[], // The module's variables, while it is being evaluated.
 *   trace?: Trace, // What a handler has done, while `trace.js` runs it.
 *   reach?: (line: number) => void, // Called before each statement, while `trace.js` runs a handler.
 *   reads?: Set<string>, // What a property has read, while `trace.js` runs it.
 *   eval?: unknown, // The global `eval`, while `module.js` looks for variables.
 * }}
 */
let hooks = { work: 0 };

/**
 * Throws an error that fails the call even if the program catches it.
 *
 * @param {string} message
 */
function exceed(message) {
  throw (hooks.exceeded ??= new Error(message));
}

/** @param {number} work */
function addWork(work) {
  if ((hooks.work += work) > WORK_MAX) exceed("it copies or searches too much data. A loop may be endless");
}

/** Throws if the call has exceeded a limit, so that a program that has caught that error cannot try again. */
function checkLimits() {
  if (hooks.exceeded !== undefined) throw hooks.exceeded;
  if (hooks.work > WORK_MAX) exceed("it catches too many errors. A loop may be endless");
}

/** @param {any} value */
function sizeOf(value) {
  if (typeof value === "string" || Array.isArray(value)) return value.length;
  return value instanceof Set || value instanceof Map ? value.size >>> 0 : keysOf(value ?? 0).length;
}

/**
 * Returns the work of comparing a long pattern at every position of a text.
 *
 * @param {unknown} text
 * @param {unknown} pattern
 */
function searchWork(text, pattern) {
  if (typeof pattern !== "string" || pattern.length * WORST_CASE <= 1) return 0;
  return WORST_CASE * pattern.length * Math.max(0, sizeOf(text) - pattern.length);
}

/**
 * Returns the work of sorting each sequence of combining marks in a text, which QuickJS does by insertion.
 *
 * @param {unknown} text
 */
function normalizeWork(text) {
  if (typeof text !== "string" || text.length * WORST_CASE <= 1) return 0;
  const sequences = /\p{M}+/gu[Symbol.match](text);
  return sequences ? sequences.reduce((work, marks) => work + marks.length ** 2, 0) : 0;
}

/** Makes the built-in functions count their work. */
function limitWork() {
  const { apply, construct } = Reflect;
  for (const [owner, names, measured, work] of LINEAR_METHODS) {
    for (const name of names.split(" ")) {
      const method = Reflect.get(owner, name);
      const furtherWork = owner === String.prototype ? QUADRATIC_METHODS[name] : undefined;
      Reflect.set(owner, name, /** @type {(this: unknown, ...values: unknown[]) => unknown} */ function (...values) {
        if (measured !== "result") addWork(work * sizeOf(measured === "receiver" ? this : values[measured]));
        if (furtherWork) addWork(furtherWork(this, values[0]));
        const result = apply(method, this, values);
        if (measured === "result") addWork(work * sizeOf(result));
        return result;
      });
    }
  }
  for (const type of [Map, Set]) {
    const counting = new Proxy(type, {
      construct(target, values, subclass) {
        const collection = construct(target, values, subclass);
        addWork(CONVERT * sizeOf(values[0]) + INSERT * sizeOf(collection));
        return collection;
      },
    });
    Reflect.set(globalThis, type.name, (type.prototype.constructor = counting));
  }
}

/**
 * Runs one call. It throws only errors, or `null` for a lack of memory.
 *
 * @param {() => string} action
 */
function withLimits(action) {
  hooks = Object.create(HOOKS);
  hooks.work = 0;
  try {
    const output = action();
    if (hooks.exceeded === undefined) return output;
  } catch (error) {
    if (hooks.exceeded === undefined) {
      if (error instanceof Error || error === null) throw error;
      throw Object.assign(hooks.throwSite ?? new Error(""), { message: `it throws ${stringify(error)}` });
    }
  }
  throw hooks.exceeded;
}
