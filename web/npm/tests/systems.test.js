// The systems that are programs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { catalogue, initPrograms, open, start } from "quorum-playground";

test("they join the catalogue when the interpreter has loaded", async () => {
  const { length } = catalogue();
  for (const action of [() => start("swim"), () => open("swim"), () => open("protocol swim\nrun 1 s")]) {
    assert.throws(action, { name: "EngineError", message: /“swim” needs the interpreter .*: await initPrograms\(\) first$/ });
  }
  assert.throws(() => start("hash-rign"), { message: /did you mean “hash-ring”/ });
  await initPrograms();
  const slugs = catalogue().slice(length).map(({ slug }) => slug);
  assert.deepEqual(slugs.slice(0, 6), ["snapshot", "byzantine-generals", "hash-ring", "chain", "swim", "transactions"]);
  for (const run of slugs.map((slug) => open(`${slug}@3`))) assert.equal(open(run.text()).link(), run.link());
  assert.equal(start("swim").link().length, start("raft").link().length);
});
