// A program's module. It is evaluated anew for every call, so nothing outside a node's state can outlast one.
//
// That alone makes handlers pure. Looking for changed variables only tells the author why a value does not last.

/* exported Module */
/* global fail, isRecord */

const HIDDEN_STATE = "Nodes share no memory, and only node.state lasts from one step to the next";

/**
 * Returns whether two evaluations of a module hold the same in a variable.
 *
 * @param {any} one
 * @param {any} other
 * @param {unknown[]} parents
 * @returns {boolean}
 */
function isSame(one, other, parents) {
  if (Object.is(one, other) || typeof one === "symbol" || parents.includes(one)) return true;
  if (Object(one) !== one || Object(other) !== other) return false;
  if (one instanceof Map || one instanceof Set) return isSame([...one], Array.from(other), [...parents, one]);
  const keys = Object.keys(one);
  return keys.length === Object.keys(other).length && keys.every((key) => isSame(one[key], other[key], [...parents, one]));
}

/**
 * Returns whether a variable or handler may have state that cannot be seen: it is an instance of a class, or a function that
 * another one has returned.
 *
 * @param {[string, unknown]} entry
 */
function isOpaque([name, value]) {
  return typeof value === "function" ? value.name !== name : Object(value) === value && !Array.isArray(value) && !isRecord(value);
}

/**
 * Rewrites a module as the body of a function, with every line in its place.
 *
 * @param {string} source
 */
function functionBody(source) {
  if (/^import\s.*["']/m.test(source)) fail("a program is one file, and cannot import another");
  const exporting = [/^[ \t]*export +default\b/m, /\bexport +default\b/].find((pattern) => pattern.test(source));
  if (!exporting) fail("a program needs “export default { … }”");
  return `"use strict";${source.replace(exporting, "const $default =").replace(/^export (?=const|let|function|class)/gm, "")}\n`;
}

/**
 * Refuses async functions, which would swallow exceptions and never go on after `await`.
 *
 * @param {string} body It has no syntax error, so one can only come from a keyword that has become a name.
 */
function refuseAsync(body) {
  try {
    (0, eval)(`() => {${body.replace(/\basync\b/g, "$async")}}`);
  } catch (error) {
    throw Object.assign(Object(error), { message: "a program has no async functions: handle each reply in a handler of its own" });
  }
}

class Module {
  /** @param {string} source */
  constructor(source) {
    const body = functionBody(source);
    // The two functions have different brackets around them, so no source can close both and declare something outside.
    const evaluateInside = (0, eval)(`[function () {${body};return ($code) => eval($code)}]`)[0]();
    refuseAsync(body);
    const isVariable = (/** @type {string} */ name) => {
      try {
        return name !== "arguments" && !Object.hasOwn(globalThis, name) && evaluateInside(`({${name}})`);
      } catch {
        return false;
      }
    };
    this.names = [...new Set(source.match(/[\p{L}_$][\p{L}\d_$]*/gu))].filter(isVariable);
    /** @type {() => [any, () => Record<string, unknown>]} */
    this.evaluate = (0, eval)(`() => {${body};return [$default, () => ({${this.names}})]}`);
    const [definition, variables] = this.evaluate();
    this.definition = definition;
    this.variables = variables();
    const declared = Object.values(this.variables);
    const handlers = Object.entries({ ...definition?.on, ...definition?.timers }).filter(([, own]) => !declared.includes(own));
    const reachable = [...handlers, ...Object.entries(this.variables)];
    this.isOpaque = reachable.some(isOpaque) || !/export +default\s*\{/.test(source);
  }

  /**
   * Calls a function with the default export of a new evaluation.
   *
   * @param {(definition: any) => string} action
   */
  run(action) {
    const [definition, variables] = this.evaluate();
    const output = action(definition);
    const after = variables();
    for (const name of this.names) {
      if (!isSame(after[name], this.variables[name], [])) fail(`it changes “${name}”, which is outside the node. ${HIDDEN_STATE}`);
    }
    if (this.isOpaque && action(definition) !== output) fail(`it gives another result when it is repeated. ${HIDDEN_STATE}`);
    return output;
  }
}
