// Reads the API's signatures and documentation from `program.d.ts`.

import { typescriptLanguage } from "@codemirror/lang-javascript";
// @ts-expect-error The bundler gives the file's text.
import file from "../../core/program/program.d.ts";

/** @typedef {import("@codemirror/autocomplete").Completion} Completion */
/** @typedef {import("@lezer/common").SyntaxNode} SyntaxNode */

const text = String(file);
const statements = typescriptLanguage.parser.parse(text).topNode.getChildren("ExportDeclaration");
const interfaces = statements.flatMap((statement) => statement.getChildren("InterfaceDeclaration"));

/**
 * Returns the members of an interface, with those that it inherits.
 *
 * @param {string} name
 * @returns {Completion[]}
 */
export function membersOf(name) {
  const declaration = interfaces.find((own) => textOf(own.getChild("TypeDefinition")) === name);
  const body = declaration?.getChild("ObjectType");
  if (!declaration || !body) throw new Error(`program.d.ts has no interface ${name}`);
  const inherited = declaration.getChildren("TypeName").flatMap((base) => membersOf(textOf(base)));
  return [...body.getChildren("PropertyType"), ...body.getChildren("MethodType")].map(completionOf).concat(inherited);
}

/**
 * @param {SyntaxNode} member
 * @returns {Completion}
 */
function completionOf(member) {
  const name = member.getChild("PropertyDefinition");
  const comment = member.prevSibling?.name === "BlockComment" ? textOf(member.prevSibling) : "";
  return {
    label: textOf(name),
    detail: text.slice(name?.to, member.to).replace(/^\?|<State>|;$|\/\*\*.*?\*\//gs, "").replace(/\s+/g, " "),
    info: comment.replace(/^\/\*\*|\*\/$|^ *\*(?!\/)|`/gm, "").replace(/\s+/g, " ").trim(),
  };
}

/**
 * @param {SyntaxNode | null} node
 * @returns {string}
 */
function textOf(node) {
  return node ? text.slice(node.from, node.to) : "";
}
