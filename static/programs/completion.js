// Completes the API in a program's source. It goes by the customary names `node`, `msg` and `state`, not by types.

import { localCompletionSource } from "@codemirror/lang-javascript";
import { ensureSyntaxTree, syntaxTree } from "@codemirror/language";
import { membersOf } from "./declarations.js";

/** @typedef {import("@codemirror/autocomplete").Completion} Completion */
/** @typedef {import("@codemirror/state").EditorState} EditorState */
/** @typedef {import("@lezer/common").SyntaxNode} SyntaxNode */

const NAME = /^[\w$]*$/;

/** @type {import("@codemirror/autocomplete").CompletionSource} */
export function completeProgram(context) {
  const { state, pos, explicit } = context;
  const tree = ensureSyntaxTree(state, state.doc.length) ?? syntaxTree(state);
  const exported = tree.topNode.getChildren("ExportDeclaration").find((own) => own.getChild("default"));
  const definition = exported?.getChild("ObjectExpression");
  const from = context.matchBefore(/[\w$]*/)?.from ?? pos;

  const inner = tree.resolveInner(pos, -1);
  const object = inner.name === "PropertyDefinition" ? inner.parent?.parent : inner;
  if (definition && object?.from === definition.from && (explicit || from < pos)) {
    const present = propertiesOf(state, definition);
    return { from, options: membersOf("Program").filter(({ label }) => !present.has(label)), validFor: NAME };
  }

  const access = inner.parent?.name === "MemberExpression" ? context.matchBefore(/[\w$]+\??\.[\w$]*/) : null;
  const owner = access?.text.split(/[?.]/)[0];
  return owner ? { from, options: membersAfter(owner, state, definition), validFor: NAME } : localCompletionSource(context);
}

/**
 * Returns what can follow a name and a dot.
 *
 * @param {string} owner
 * @param {EditorState} state
 * @param {SyntaxNode | null} [definition]
 * @returns {Completion[]}
 */
function membersAfter(owner, state, definition) {
  if (owner === "node") return membersOf("Node");
  if (owner === "msg") return membersOf("Message");
  if (owner !== "state" && owner !== "params") return [];
  const declared = propertiesOf(state, definition).get(owner)?.getChild("ObjectExpression");
  return Array.from(propertiesOf(state, declared).keys(), (label) => ({ label }));
}

/**
 * Returns the properties of an object literal by name.
 *
 * @param {EditorState} state
 * @param {SyntaxNode | null} [object]
 */
function propertiesOf(state, object) {
  const names = object?.getChildren("Property").flatMap((property) => property.getChildren("PropertyDefinition"));
  return new Map(names?.map((name) => [state.sliceDoc(name.from, name.to), name.parent]));
}
