// A fault of the host is an exception, and never a verdict on the program.

import assert from "node:assert/strict";
import { test } from "node:test";
import { loadProgram, start } from "quorum-playground";

test("a lack of memory is the program's mistake only if the host has memory left", async (context) => {
  const correct = await loadProgram(`export default {
    workload: "echo",
    on: { echo: (node, msg) => node.reply(msg, { echo: msg.echo }) },
  }`);
  const greedy = "for (const all = []; ; ) all.push([0, 1, 2, 3, 4, 5, 6, 7, 8, 9], {}, {}); export default {}";
  const grow = context.mock.method(WebAssembly.Memory.prototype, "grow", () => {
    throw new RangeError("no room");
  });
  const fault = { name: "EngineError", message: "the JavaScript interpreter has stopped: no room" };
  await assert.rejects(loadProgram(greedy), fault);
  await assert.rejects(loadProgram(greedy), fault, "a second fault has its message too");
  grow.mock.restore();
  // The fault has replaced the interpreter, which must load the earlier program again.
  assert.equal(start(correct).test({ runs: 2 }).sentence, "Passed 2 runs. Random runs are no proof.");
  await assert.rejects(loadProgram(greedy), { name: "EngineError", message: /it needs more than 64 MiB of memory/ });
});

test("nesting that overflows the host's stack is the program's mistake", async () => {
  for (const statement of ["JSON.parse('['.repeat(100000))", `${"(".repeat(5000)}1${")".repeat(5000)}`]) {
    await assert.rejects(loadProgram(`${statement}; export default {}`), { name: "EngineError", message: /nested too deeply/ });
  }
});
