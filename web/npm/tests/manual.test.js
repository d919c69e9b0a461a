// Runs each `js` block of the manual and of the package's README. It must print the `text` block that follows it.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";

for (const path of ["javascript.md", "node_modules/quorum-playground/README.md"]) {
  const page = readFileSync(path, "utf8");
  const examples = [...page.matchAll(/^```js\n(.*?)^```\n\n```text\n(.*?)^```$/gms)];

  test(`every example of ${path} has its output`, () => {
    assert.ok(examples.length > 0);
    assert.equal(examples.length, page.match(/^```js$/gm).length);
  });

  for (const { 1: input, 2: output, index } of examples) {
    test(`${path}, line ${page.slice(0, index).split("\n").length}`, () => {
      const options = { input, encoding: "utf8", timeout: 300_000 };
      assert.equal(execFileSync(process.execPath, ["--input-type=module"], options), output);
    });
  }
}
