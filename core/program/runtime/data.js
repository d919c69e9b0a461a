// Plain data: what states and messages are made of.
//
// In JSON, a set or a map is an array that begins with a tag. `src/data.rs` reads the same tags.

/* exported FUNCTION_PROTOTYPE, NativeMap, NativeSet, STRICT_NODE, STRICT_RUN, STRICT_STATE, UNTIMED_CALL, fail, failAt, fromJson */
/* exported indexOf, isRecord, keysOf, lineOfError, paramsOf, parse, slice, stateOf, stringify, tagCollection, toJson, toUntaggedJson, trustData */

const DEPTH_MAX = 32;
/** `lockDown` removes the global `Function`. */
const FUNCTION_PROTOTYPE = Function.prototype;

// The runtime's own work is not counted, so it keeps these functions as they are before `limitWork`.
const { parse, stringify } = JSON;
const { getPrototypeOf, keys: keysOf, prototype: OBJECT_PROTOTYPE } = Object;
const { includes, indexOf, slice } = String.prototype;
const [NativeSet, NativeMap] = [Set, Map];

/** Each tag begins with this noncharacter, which Unicode reserves for such uses. */
const TAG_START = "\ufdd0";
const [SET_TAG, MAP_TAG] = [`${TAG_START}Set`, `${TAG_START}Map`];
/** Whether the last call of `checkPlain` has met a set or a map. JSON without sets and maps is written faster. */
let hasCollection = false;
/** Whether {@link trustData} has been called. */
let isTrusted = false;

const STRICT_NODE = strictPrototype((key) => `a node has id, up and state, but no ${key}`);
const STRICT_PARAMS = strictPrototype((key) => `there is no parameter “${key}” under “params”`);
const STRICT_RUN = strictPrototype((key) => `this property gets no ${key}: there are params, calls with “requests” or “calls”, nowMs with “timed”, and memory except in “eventually”`);
const STRICT_STATE = strictPrototype((key) => `there is no field “${key}” under “state”`);
const UNTIMED_CALL = Object.freeze({
  get requestedAtMs() {
    return fail("calls have times only with “timed: true”");
  },
  get repliedAtMs() {
    return this.requestedAtMs;
  },
});

const OTHER_RECORD_PROTOTYPES = new NativeSet([null, STRICT_STATE, STRICT_NODE, STRICT_PARAMS, UNTIMED_CALL]);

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
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  throw new Error(message);
}

/**
 * Throws an error whose stack names a line of the program, in the form that `src/error.rs` reads.
 *
 * @param {number} line
 * @param {string} message
 * @returns {never}
 */
function failAt(line, message) {
  throw Object.defineProperty(new Error(message), "stack", { value: `<input>:${line}` });
}

/**
 * Returns the innermost line of the program in an error's stack, or 0.
 *
 * @param {Error} error
 */
function lineOfError({ stack }) {
  return Number(/<input>:(\d+)/.exec(String(stack))?.[1] ?? 0);
}

/**
 * @param {unknown} value
 * @returns {value is Record<string, any>}
 */
function isRecord(value) {
  if (typeof value !== "object" || value === null) return false;
  const prototype = getPrototypeOf(value);
  return prototype === OBJECT_PROTOTYPE || OTHER_RECORD_PROTOTYPES.has(prototype);
}

/**
 * Returns the first part of a value that JSON would change, such as `.log is a function`. An undefined property is only left out.
 *
 * @param {any} value
 * @param {number} depth
 * @returns {string | undefined}
 */
function findNonPlainPart(value, depth) {
  const type = typeof value;
  if (type === "number") return isFinite(value) ? undefined : ` is ${value}`;
  if (type === "string" || type === "boolean" || value === null) return undefined;
  if (type !== "object") return value === undefined ? " is undefined" : ` is a ${type}`;
  if (depth > DEPTH_MAX) fail(`a value contains itself, or is nested more than ${DEPTH_MAX} deep`);
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      const part = value[index];
      if (typeof part === "number" ? (part | 0) === part : typeof part === "string") continue;
      const found = findNonPlainPart(part, depth + 1);
      if (found) return `[${index}]${found}`;
    }
    return keysOf(value).length > value.length ? " is an array with named properties" : undefined;
  }
  if (!isRecord(value)) {
    const prototype = getPrototypeOf(value);
    if (prototype !== NativeSet.prototype && prototype !== NativeMap.prototype) return ` is a ${value.constructor?.name}`;
    hasCollection = true;
    // `map[key] = value` adds no entry.
    if (keysOf(value).length > 0) return ` is a ${value.constructor.name} with named properties`;
    return findNonPlainPart([...value], depth);
  }
  for (const key in value) {
    const part = value[key];
    // Most parts are strings and small integers, and a call is slow.
    if (typeof part === "number" ? (part | 0) === part : typeof part === "string" || part === undefined) continue;
    const found = findNonPlainPart(part, depth + 1);
    if (found) return `.${key}${found}`;
  }
  return undefined;
}

/**
 * @param {unknown} value
 * @param {string} name What an error calls the value.
 */
function checkPlain(value, name) {
  hasCollection = false;
  const found = findNonPlainPart(value, 0);
  if (found) fail(`${name}${found}: wanted plain data, which is null, a boolean, a finite number, a string, an array, an object, a Set or a Map`);
}

/**
 * A replacer for `JSON.stringify`.
 *
 * @param {string} _
 * @param {unknown} value
 */
function tagCollection(_, value) {
  return value instanceof NativeSet ? [SET_TAG, ...value] : value instanceof NativeMap ? [MAP_TAG, ...value] : value;
}

/** Stops checking that data is plain. No check then finds the sets and maps, so they tag themselves. */
function trustData() {
  isTrusted = true;
  for (const { prototype } of [NativeSet, NativeMap]) {
    Object.defineProperty(prototype, "toJSON", {
      value() {
        hasCollection = true;
        return tagCollection("", this);
      },
    });
  }
}

/**
 * Returns JSON from which {@link fromJson} makes the same value again.
 *
 * @param {unknown} value
 * @param {string} name What an error calls the value.
 */
function toJson(value, name) {
  if (isTrusted || typeof value === "string" || Number.isInteger(value)) return stringify(value);
  checkPlain(value, name);
  return stringify(value, hasCollection ? tagCollection : undefined);
}

/**
 * Returns JSON for a reader outside the program, with an array for each set and an object for each map.
 *
 * @param {unknown} value
 * @param {string} name What an error calls the value.
 */
function toUntaggedJson(value, name) {
  hasCollection = false;
  const json = toJson(value, name);
  if (!hasCollection) return json;
  return stringify(parse(json), (_, own) => (own?.[0] === SET_TAG ? own.slice(1) : own?.[0] === MAP_TAG ? Object.fromEntries(own.slice(1)) : own));
}

/** @param {string} json */
function fromJson(json) {
  return includes.call(json, TAG_START) ? withCollections(parse(json)) : parse(json);
}

/**
 * Replaces each tagged array in parsed JSON by its set or map. A reviver would be slower, since it is also called for each primitive.
 *
 * @param {any} value
 * @returns {any}
 */
function withCollections(value) {
  if (!Array.isArray(value)) {
    for (const key in value) if (typeof value[key] === "object") value[key] = withCollections(value[key]);
    return value;
  }
  for (let index = 0; index < value.length; index++) if (typeof value[index] === "object") value[index] = withCollections(value[index]);
  return value[0] === SET_TAG ? new NativeSet(value.slice(1)) : value[0] === MAP_TAG ? new NativeMap(value.slice(1)) : value;
}

/** @param {Record<string, unknown>} values */
function paramsOf(values) {
  return Object.freeze(Object.setPrototypeOf(values, STRICT_PARAMS));
}

/**
 * Returns a state, which the simulator keeps as a list of values.
 *
 * @param {string[]} names
 * @param {unknown[]} values
 */
function stateOf(names, values) {
  /** @type {Record<string, unknown>} */
  const state = {};
  for (let index = 0; index < names.length; index++) state[names[index] ?? ""] = values[index];
  return state;
}
