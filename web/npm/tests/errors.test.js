// What the package throws for bad input.

import assert from "node:assert/strict";
import { test } from "node:test";
import { EngineError, checkHistory, open, start } from "quorum-playground";

/** Returns the `EngineError` that `action` throws. */
function thrown(action) {
  try {
    action();
  } catch (error) {
    assert.ok(error instanceof EngineError && error instanceof Error, `${action}: ${error}`);
    return error;
  }
  return assert.fail(`${action} did not throw`);
}

test("an error in a text has its line and column", () => {
  const position = (action) => [thrown(action).line, thrown(action).column];
  assert.deepEqual(position(() => open("\nprotocol raft\ncrash n9")), [3, 7]);
  assert.deepEqual(position(() => start("raft").holds("n9 is leader")), [1, 1]);
  assert.deepEqual(position(() => checkHistory('\n{"process": 0, "type": ?}', "kv")), [2, 24]);
  assert.deepEqual(position(() => checkHistory("\n0 :invoke :write 1\n0 :ok :write 1", "queue")), [2, null]);
  assert.deepEqual(position(() => open("v1.BHJhZnQBAW4DBwIEEQMAAgAD")), [null, null]);
});

test("lines that fail leave the run, its future and its names as they were", () => {
  const run = open("raft/figure-8@30");
  const state = () => [run.link(), run.currentStep, run.fingerprint()];
  const before = state();
  assert.equal(thrown(() => run.play("run 3 steps\ncall n1 victim\ncrash servers\npause victim")).line, 4);
  assert.deepEqual(state(), before);
  assert.match(thrown(() => run.play("crash victim")).message, /victim/);
});

test("a wrong argument is named, with what was wanted", () => {
  const run = start("raft");
  const cases = [
    [() => open(3), "source: wanted a string, found 3"],
    [() => open("https://example.org/"), "the address names no run: wanted a link or a scenario after “#”"],
    [() => open("raft@x"), "the step in the address is not a whole number"],
    [() => run.seek(NaN), "step: wanted a whole number from 0 to 5000000, found NaN"],
    [() => run.frame({ logEntries: -1 }), "option logEntries: wanted a whole number from 0 to 100000, found -1"],
    [() => run.steps(5), "options: wanted a plain object, found 5"],
    [() => run.frame({ entries: 1 }), "option entries: unknown field `entries`, expected `logEntries`"],
    [() => run.explore({ timers: 1, onProgress: 1 }), "option onProgress: wanted a function, found 1"],
    [() => start("raft", { params: { n: 99 } }), "parameter “n” can't be “99”: wanted a whole number from 1 to 15"],
  ];
  for (const [action, message] of cases) assert.equal(thrown(action).message, message);
  assert.match(thrown(() => open("raft/figure8")).message, /figure-8/);
});

test("no argument of a wrong type traps, and the run still works", () => {
  const run = start("raft");
  const calls = [
    (value) => open(value),
    (value) => start(value),
    (value) => start("raft", value),
    (value) => start("raft", { seed: value }),
    (value) => start("raft", { params: value }),
    (value) => start("raft", { params: { n: value } }),
    (value) => run.seek(value),
    (value) => run.play(value),
    (value) => run.holds(value),
    (value) => run.steps({ to: value }),
    (value) => run.history({ format: value }),
    (value) => run.explore({ drops: value }),
    (value) => run.explore({ network: value }),
    (value) => run.explore({ symmetry: value }),
    (value) => checkHistory(value, "kv"),
    (value) => checkHistory("", value),
  ];
  for (const call of calls) {
    for (const value of [NaN, -1, 1.5, Infinity, 2 ** 53, -1n, 2n ** 64n, "\uD800?", [1], { x: 1 }, Symbol(), () => 1]) {
      thrown(() => call(value));
    }
  }
  for (const missing of [undefined, null]) for (const call of [open, start, checkHistory]) thrown(() => call(missing));
  assert.equal(run.seek(3), 3);
});

test("what a callback throws reaches the caller", () => {
  const own = new RangeError("mine");
  const onProgress = () => {
    throw own;
  };
  assert.throws(() => start("paxos").explore({ onProgress }), (error) => error === own);
});
