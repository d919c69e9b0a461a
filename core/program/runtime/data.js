// Plain data: what states and messages are made of.

/* exported fail, isRecord, stateOf, toJson */

const DEPTH_MAX = 32;

/**
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  throw new Error(message);
}

/**
 * @param {unknown} value
 * @returns {value is Record<string, any>}
 */
function isRecord(value) {
  return typeof value === "object" && value !== null && (Object.getPrototypeOf(value) ?? Object.prototype) === Object.prototype;
}

/**
 * Returns the first part of a value that JSON would change, such as `.votes is a Set`. An undefined property is only left out.
 *
 * @param {any} value
 * @param {number} depth
 * @returns {string | undefined}
 */
function firstUnplain(value, depth) {
  const type = typeof value;
  if (type === "string" || type === "boolean" || value === null || Number.isFinite(value)) return undefined;
  if (type !== "object") return type === "number" || value === undefined ? ` is ${value}` : ` is a ${type}`;
  if (depth > DEPTH_MAX) fail(`a value contains itself, or is nested more than ${DEPTH_MAX} deep`);
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) {
      const found = firstUnplain(value[index], depth + 1);
      if (found) return `[${index}]${found}`;
    }
    return Object.keys(value).length > value.length ? " is an array with named properties" : undefined;
  }
  if (!isRecord(value)) return ` is a ${value.constructor?.name}`;
  for (const key in value) {
    const found = value[key] !== undefined && firstUnplain(value[key], depth + 1);
    if (found) return `.${key}${found}`;
  }
  return undefined;
}

/**
 * @param {unknown} value
 * @param {string} name What an error calls the value.
 */
function toJson(value, name) {
  const found = firstUnplain(value, 0);
  if (found) fail(`${name}${found}: wanted plain data, which is null, a boolean, a finite number, a string, an array or an object`);
  return JSON.stringify(value);
}

/**
 * Returns a state, which the simulator keeps as a list of values.
 *
 * @param {string[]} names
 * @param {unknown[]} values
 * @param {Record<string, unknown>} state An empty object.
 */
function stateOf(names, values, state) {
  names.forEach((name, index) => (state[name] = values[index]));
  return state;
}
