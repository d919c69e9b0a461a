// Leaves a program only the built-in objects that are deterministic, and freezes them, so that none can hold state.

/* exported limitWork, lockDown */
/* global fail, toJson */

const GLOBALS = `Array BigInt Boolean Error Infinity Iterator JSON Map Math NaN Number Object RangeError ReferenceError Reflect RegExp Set String
  Symbol SyntaxError TypeError eval globalThis isFinite isNaN parseFloat parseInt undefined`.split(/\s+/);

/** The functions whose last digits depend on the platform's C library. */
const INEXACT = "acos acosh asin asinh atan atan2 atanh cbrt cos cosh exp expm1 log log10 log1p log2 pow sin sinh tan tanh".split(" ");

/** What to use in the place of globals that programmers expect. */
const ALTERNATIVES = {
  Date: "node.now()",
  performance: "node.now()",
  setTimeout: "node.setTimer()",
  setInterval: "node.setTimer()",
  Promise: "a handler for the reply",
  fetch: "node.send()",
};

/** The methods that go through a whole array or string, while QuickJS counts one instruction. */
const LINEAR_METHODS = "concat fill flat includes indexOf join lastIndexOf reverse shift slice sort splice split toSorted unshift".split(" ");
const ELEMENTS_MAX = 20_000_000;

/** Limits the elements that those methods and spreading go through in one call. Returns the function that begins the next count. */
function limitWork() {
  let elements = 0;
  for (const prototype of [Array.prototype, String.prototype]) {
    for (const name of [...LINEAR_METHODS, Symbol.iterator].filter((own) => own in prototype)) {
      const method = Reflect.get(prototype, name);
      Reflect.set(prototype, name, /** @type {(this: unknown[], ...values: unknown[]) => unknown} */ function (...values) {
        elements += this.length >>> 0;
        if (elements > ELEMENTS_MAX) fail("it goes through more than 20 million elements. A loop may be endless");
        return method.apply(this, values);
      });
    }
  }
  return () => (elements = 0);
}

/**
 * Freezes all that can be reached from a value.
 *
 * @param {unknown} root
 */
function deepFreeze(root) {
  const reached = new Set([root]);
  for (const value of reached) {
    if (Object(value) !== value) continue;
    reached.add(Object.getPrototypeOf(Object.freeze(value)));
    for (const key of Reflect.ownKeys(Object(value))) {
      const property = Object.getOwnPropertyDescriptor(value, key);
      reached.add(property?.value).add(property?.get).add(property?.set);
    }
  }
}

/**
 * @param {(name: string, x: number, y: number) => number} math Computes a function of `Math` in the same way everywhere.
 * @param {{ random: () => number, log: (...values: unknown[]) => void }} node
 */
function lockDown(math, node) {
  // A program can still come by some of the removed objects, for example as the constructor of an error.
  const builtIns = Object.getOwnPropertyDescriptors(globalThis);
  for (const name of Object.getOwnPropertyNames(globalThis)) {
    if (!GLOBALS.includes(name)) Reflect.deleteProperty(globalThis, name);
  }
  for (const [name, alternative] of Object.entries(ALTERNATIVES)) {
    Object.defineProperty(globalThis, name, { get: () => fail(`a program has no ${name}: use ${alternative}`) });
  }
  for (const name of INEXACT) Reflect.set(Math, name, (x = NaN, y = NaN) => math(name, +x, +y));
  Math.hypot = (...values) => values.reduce((sum, value) => math("hypot", sum, +value), 0);
  Math.random = () => node.random();
  Reflect.set(globalThis, "console", { log: node.log, warn: node.log, error: node.log });
  Reflect.set(globalThis, "structuredClone", (/** @type {unknown} */ value) => JSON.parse(toJson(value, "the clone")));
  // These setters would store a value even in a frozen object.
  Reflect.deleteProperty(Error, "prepareStackTrace");
  Reflect.deleteProperty(Error, "stackTraceLimit");
  // No global leads to the prototypes of these values.
  const iterators = [[], "", new Map(), new Set()].map((own) => own[Symbol.iterator]());
  const helpers = ["".matchAll(/a/g), [].values().drop(0), Iterator.from({ next: () => ({ value: 0 }) })];
  const functions = [function* () {}, async function* () {}, async () => {}, (async () => {})()];
  deepFreeze([globalThis, builtIns, node, iterators, helpers, functions]);
}
