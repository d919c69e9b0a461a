// A program's module. It is evaluated anew for every call, so nothing outside a node's state can outlast one.
//
// That makes handlers pure, but a program that relies on such state would not be the one that its author means. So every variable
// that the evaluation creates, also inside a closure, is compared after the call with its initial value.

/* exported Module */
/* global Source, fail, failAt, hooks, isRecord, keysOf, stringify */

const HIDDEN_STATE = "Nodes share no memory, and only node.state lasts from one step to the next";
const NAME = /(?<![\w$]|[^.]\.)[\p{L}_$][\p{L}\d_$]*/gu;

/** @typedef {[name: string, read: () => unknown]} Variable */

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
  const entered = new Map(evaluate(source.compile([...probes, ...hookEdits])).watched);
  return scopes.flatMap((scope, index) => {
    const evaluateInside = entered.get(index);
    if (!evaluateInside) return [];
    const isVariable = (/** @type {string} */ name) => {
      if (/^(\$default|\$code|\$runtime|arguments)$/.exec(name) || Object.hasOwn(globalThis, name)) return false;
      try {
        return name === "this" || evaluateInside(`({${name}})`);
      } catch (error) {
        return String(error).endsWith("is not initialized");
      }
    };
    const names = [...new Set(source.text.slice(scope.end, scope.close).match(NAME))].filter(isVariable);
    return [source.watchEdit(scope, names.map((name) => `["${name}", () => ${name}]`).join())];
  });
}

/**
 * Returns a text that changes with anything that a value holds.
 *
 * @param {any} value
 * @param {Map<unknown, number>} seen The number of each object so far.
 * @returns {string}
 */
function snapshot(value, seen) {
  const isFunction = typeof value === "function";
  if (!isFunction && (typeof value !== "object" || value === null)) return typeof value === "string" ? stringify(value) : String(value);
  if (seen.has(value)) return "#" + seen.get(value);
  seen.set(value, seen.size);
  let text = isFunction ? value.lineNumber + ":" + value.columnNumber : "";
  if (!isFunction && !Array.isArray(value) && !isRecord(value)) {
    const content = value instanceof Map || value instanceof Set ? [...value] : value.lastIndex;
    text = snapshot([content, Object.getPrototypeOf(value)], seen);
  }
  for (const key of keysOf(value)) text += key + ":" + snapshot(value[key], seen) + ",";
  return "{" + text + "}";
}

/**
 * @param {Variable} variable
 * @param {Map<unknown, number>} seen
 */
function snapshotVariable(variable, seen) {
  try {
    return snapshot(variable[1](), seen);
  } catch (error) {
    // A function may have returned before it reached the declaration.
    if (error instanceof ReferenceError) return "";
    throw error;
  }
}

class Module {
  /** @param {string} text */
  constructor(text) {
    const source = (this.source = new Source(text));
    const hookEdits = source.hookEdits();
    this.compiled = source.compile([...variableEdits(source, hookEdits), ...hookEdits]);
    const { definition, watched } = evaluate(this.compiled);
    this.definition = definition;
    const seen = new Map();
    this.snapshots = watched.map((variable) => snapshotVariable(variable, seen));
    const hasIterator = (/** @type {Map<unknown, number>} */ objects) => objects.keys().some((own) => own instanceof Iterator);
    if (!hasIterator(seen)) return;
    seen.clear();
    const [name] = watched.find((variable) => snapshotVariable(variable, seen) && hasIterator(seen));
    const declaration = text.search(`(?<![\\w.])${name.replaceAll("$", "\\$")}\\s*=`);
    failAt(source.lineAt(Math.max(0, declaration)), `“${name}” holds an iterator, whose position is outside the node. ${HIDDEN_STATE}`);
  }

  /**
   * Calls a function with the default export of a new evaluation.
   *
   * @param {(definition: any, input: string) => string} action
   * @param {string} input
   */
  run(action, input) {
    const { definition, watched } = evaluate(this.compiled);
    const output = action(definition, input);
    const seen = new Map();
    const changed = watched.find((variable, index) => snapshotVariable(variable, seen) !== this.snapshots[index]);
    return changed ? fail(`it changes “${changed[0]}”, which is outside the node. ${HIDDEN_STATE}`) : output;
  }
}
