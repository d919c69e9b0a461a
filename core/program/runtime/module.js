// A program's module. It is evaluated anew for every call, so nothing outside a node's state can outlast one.
//
// That makes handlers pure, but a program that relies on such state would not be the one that its author means. So every variable
// that the evaluation creates, also inside a closure, is compared after the call with its initial value.

/* exported BuiltInModule, Module */
/* global BUILT_INS, Source, evaluateScript, fail, failAt, hooks, isRecord, keysOf, stringify */

const HIDDEN_STATE = "Nodes share no memory, and only node.state lasts from one step to the next";
/** Matches what {@link hasRareProperties} looks for, or a line end. */
const RARE_PROPERTY_OR_LINE_END = /\b(prototype|Symbol|defineProp\w+|class)\b|\bget (\[|[\w$]+\s*\()|:\s*function\s+\w|\n/g;
const GENERATOR_PROTOTYPE = Object.getPrototypeOf(function* () {}).prototype;
const NAME = /(?<![\w$]|[^.]\.)[\p{L}_$][\p{L}\p{M}\d_$]*/gu;

/** @typedef {[name: string, read: () => unknown]} Variable */

/**
 * Returns whether a source can make getters, or properties that `Object.keys` leaves out, or a handler that can name itself.
 *
 * Each search stops at a line end, because one search through a long source would use up almost half of a call's limit on branches.
 *
 * @param {string} text
 */
function hasRareProperties(text) {
  RARE_PROPERTY_OR_LINE_END.lastIndex = 0;
  for (let match; (match = RARE_PROPERTY_OR_LINE_END.exec(text)); ) {
    if (match[0] !== "\n") return true;
  }
  return false;
}

/**
 * Evaluates a module. Returns its default export, and what its scopes have reported.
 *
 * @param {(runtime: unknown) => any} compiled
 */
function evaluate(compiled) {
  /** @type {any[]} */
  const watched = (hooks.watched = []);
  try {
    return { definition: compiled(hooks), watched };
  } finally {
    hooks.watched = undefined;
  }
}

/**
 * Returns the edits that report each {@link Variable} of a module. A first evaluation shows which of its words are variables.
 *
 * @param {Source} source
 * @param {Edit[]} hookEdits
 */
function variableEdits(source, hookEdits) {
  const scopes = source.scopes();
  const probes = source.validEdits(scopes.map((scope, index) => source.watchEdit(scope, `[${index}, ($code) => eval($code)]`)));
  hooks.eval = evaluateScript;
  const entered = new Map(evaluate(source.compile([...probes, ...hookEdits])).watched);
  const edits = scopes.flatMap((scope, index) => {
    const evaluateInside = entered.get(index);
    if (!evaluateInside) return [];
    const isVariable = (/** @type {string} */ name) => {
      if (/^(\$default|\$code|\$runtime|eval|undefined)$/.exec(name)) return false;
      try {
        if (name === "arguments") return evaluateInside("arguments[0] !== $runtime");
        return name === "this" || !(BUILT_INS.has(evaluateInside(`({${name}})`)[name]) && name in globalThis);
      } catch (error) {
        return String(error).endsWith("is not initialized");
      }
    };
    const names = [...new Set((scope.head ?? source.text.slice(scope.end, scope.close)).match(NAME))].filter(isVariable);
    return [source.watchEdit(scope, names.map((name) => `["${name}", () => ${name}]`).join())];
  });
  hooks.eval = undefined;
  return edits;
}

/**
 * Returns whether a value holds no other values: it is a primitive, or a function without properties.
 *
 * @param {unknown} value
 */
function isSimple(value) {
  return typeof value === "function" ? keysOf(value).length === 0 : typeof value !== "object";
}

/** Describes values by texts that change with anything that they hold. */
class Snapshots {
  /** @type {Map<unknown, number>} The number of each object so far. */
  seen = new Map();

  /** @param {boolean} isThorough Whether to look at every kind of property, which is slower. */
  constructor(isThorough) {
    this.isThorough = isThorough;
  }

  /** @param {Variable} variable */
  ofVariable(variable) {
    try {
      return this.ofValue(variable[1]());
    } catch (error) {
      // A function may have returned before it reached the declaration.
      if (error instanceof ReferenceError) return "";
      throw error;
    }
  }

  /**
   * @param {any} value
   * @returns {string}
   */
  ofValue(value) {
    const isFunction = typeof value === "function";
    if (!isFunction && (typeof value !== "object" || value === null)) return typeof value === "string" ? stringify(value) : String(value);
    if (BUILT_INS.has(value)) return isFunction ? value.name : "";
    if (this.seen.has(value)) return "#" + this.seen.get(value);
    this.seen.set(value, this.seen.size);
    let text = isFunction ? value.lineNumber + ":" + value.columnNumber : "";
    if (!isFunction && !Array.isArray(value) && !isRecord(value)) {
      const isCollection = (value instanceof Map || value instanceof Set) && !Object.hasOwn(value, "constructor");
      text = this.ofValue([isCollection ? [...value] : value.lastIndex, Object.getPrototypeOf(value)]);
    }
    // An error's stack depends on who has evaluated the module.
    const isThorough = this.isThorough && !(value instanceof Error);
    for (const key of isThorough ? Reflect.ownKeys(value) : keysOf(value)) {
      text += String(key) + ":" + this.ofValue(isThorough ? Object.getOwnPropertyDescriptor(value, key)?.value : value[key]) + ",";
    }
    return "{" + text + "}";
  }
}

class Module {
  /** @type {((runtime: unknown) => any) | undefined} The module as `trace.js` compiles it, once a handler has been traced. */
  traced;

  /** @param {string} text */
  constructor(text) {
    const source = (this.source = new Source(text));
    const hookEdits = source.hookEdits();
    this.compiled = source.compile([...variableEdits(source, hookEdits), ...hookEdits]);
    this.isThorough = hasRareProperties(source.text);
    const { definition, watched } = this.evaluate();
    this.definition = definition;
    const snapshots = new Snapshots(this.isThorough);
    this.initial = watched.map((variable) => snapshots.ofVariable(variable));
    /** Whether it is enough to see that each variable still has its value, which is faster than a snapshot. */
    this.isSimple = !this.isThorough && watched.every((variable, index) => this.initial[index] !== "" && isSimple(variable[1]()));
    // A generator function's prototype is an iterator too, but has no position.
    const isIterator = (/** @type {unknown} */ own) => own instanceof Iterator && Object.getPrototypeOf(own) !== GENERATOR_PROTOTYPE;
    if (!snapshots.seen.keys().some(isIterator)) return;
    snapshots.seen.clear();
    const [name] = watched.find((variable) => snapshots.ofVariable(variable) && snapshots.seen.keys().some(isIterator));
    const declaration = text.search(`(?<![\\w.])${name.replaceAll("$", "\\$")}\\s*=`);
    failAt(source.lineAt(Math.max(0, declaration)), `“${name}” holds an iterator, whose position is outside the node. ${HIDDEN_STATE}`);
  }

  evaluate() {
    const evaluated = evaluate(this.compiled);
    if (this.isThorough) evaluated.watched.push(["export default", () => evaluated.definition]);
    return evaluated;
  }

  /**
   * Calls a function with the default export of a new evaluation.
   *
   * @param {(definition: any, input: string) => string} action
   * @param {string} input
   */
  run(action, input) {
    const { definition, watched } = this.evaluate();
    const before = this.isSimple ? watched.map((variable) => variable[1]()) : undefined;
    const output = action(definition, input);
    if (before?.every((value, index) => watched[index][1]() === value && isSimple(value))) return output;
    const snapshots = new Snapshots(this.isThorough);
    const changed = watched.find((variable, index) => snapshots.ofVariable(variable) !== this.initial[index]);
    return changed ? fail(`it changes “${changed[0]}”, which is outside the node. ${HIDDEN_STATE}`) : output;
  }
}

/** A built-in program's module. Tests show that it changes nothing outside a node, so one evaluation serves all calls. */
class BuiltInModule {
  /** @type {Module["traced"]} */
  traced;

  /** @type {Source | undefined} */
  scanned;

  /** @param {string} text */
  constructor(text) {
    this.text = text;
    const body = text.replace("\nexport default {", "\nconst $default = {");
    this.definition = evaluateScript(`"use strict";(function () {${body}\n;return $default})`)();
  }

  /** Scanning the text takes much longer than evaluating it, and only tracing and errors need the tokens. */
  get source() {
    return (this.scanned ??= new Source(this.text));
  }

  /** @type {Module["run"]} */
  run(action, input) {
    return action(this.definition, input);
  }
}
