// Compares what `api.js` returns with a snapshot. To rewrite the snapshot, run `tests/tests/e2e/npm_package.rs` with `UPDATE_EXPECT=1`.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { snapshot, test } from "node:test";
import * as engine from "quorum-playground";
import { exact, searches } from "./api.js";

/** The fields whose strings are sentences. The engine's own tests check their wording. */
const SENTENCES = [
  "bounds", "caption", "caveat", "effect", "help", "hint", "meaning", "note", "notes", "purpose", "reason", "sentence",
  "simplifications", "summary", "text", "title", "violation",
];
/** The fields of a search's result that do not depend on its random draws. */
const VERDICTS = ["actionsBefore", "cancelled", "condition", "horizonUs", "later", "minimal", "outcome", "reading", "verdict"];

/**
 * Returns `value` with the name of its type in place of each sentence and link. For a search, only the verdicts keep their values.
 * `field` is the name of the field that holds `value`.
 */
function outline(value, isSearch, field) {
  if (Array.isArray(value)) {
    // A search decides how many runs or points it lists.
    return (isSearch && field ? value.slice(0, 1) : value).map((item) => outline(item, isSearch, field));
  }
  if (value === null) return null;
  if (typeof value === "object") {
    return Object.fromEntries(Object.entries(value).map(([name, member]) => [name, outline(member, isSearch, name)]));
  }
  const isWording = typeof value === "string" && (SENTENCES.includes(field) || /^v\d\./.test(value));
  return isWording || (isSearch && !VERDICTS.includes(field)) ? `<${typeof value}>` : value;
}

// Each item of a list gets one line.
snapshot.setDefaultSnapshotSerializers([(value) => [value].flat().map((item) => JSON.stringify(item)).join("\n")]);

for (const parts of [exact, searches]) {
  for (const [name, part] of Object.entries(parts)) {
    test(name, async (context) => context.assert.snapshot(outline(await part(), parts === searches)));
  }
}

test("the program uses every export and every member of a run", () => {
  const source = readFileSync("api.js", "utf8");
  const members = Object.getOwnPropertyNames(engine.Run.prototype).filter((name) => name !== "constructor" && !name.startsWith("__"));
  assert.deepEqual(Object.keys(engine).filter((name) => !new RegExp(`\\b${name}[,( ]`).test(source)), []);
  assert.deepEqual(members.filter((name) => !new RegExp(`\\.${name}\\b`).test(source)), []);
});
