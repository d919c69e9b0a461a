// A fault of the host is an exception, and never a verdict on the program.

import assert from "node:assert/strict";
import { test } from "node:test";
import { loadProgram } from "quorum-playground";

test("a lack of memory is the program's mistake only if the host has memory left", async (context) => {
  const greedy = "for (const all = []; ; ) all.push([0, 1, 2, 3, 4, 5, 6, 7, 8, 9], {}, {}); export default {}";
  const grow = context.mock.method(WebAssembly.Memory.prototype, "grow", () => {
    throw new RangeError("no room");
  });
  await assert.rejects(loadProgram(greedy), { name: "EngineError", message: /the JavaScript interpreter has stopped: no room/ });
  grow.mock.restore();
  await assert.rejects(loadProgram(greedy), { name: "EngineError", message: /it needs more than 64 MiB of memory/ });
});
