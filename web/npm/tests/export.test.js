// `Run.export`.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { open } from "quorum-playground";

const text = (/** @type {{ files: Uint8Array[] }} */ { files }) => new TextDecoder().decode(files[0]);

test("the default is the figure at the current step, where the run stays", () => {
  const run = open("pbft/normal-request@12");
  assert.match(text(run.export("svg")), />pre-prepare<.*After step 12,/is);
  assert.match(text(run.export("mermaid", { from: 2, to: 5 })), /^sequenceDiagram.*Steps 2 to 5 of/s);
  assert.equal(run.currentStep, 12);
});

test("a series can be cancelled between two pictures", () => {
  const result = open("paxos").export("svg", { steps: "all", onProgress: ({ done }) => done < 2 });
  assert.deepEqual(result, { files: [], steps: [], warnings: [] });
});

test("a character that the font lacks is reported", () => {
  assert.match(open("paxos").export("pdf", { title: "共识" }).warnings.join(), /lacks “共识”/);
});

test("options that do not fit are refused", () => {
  const run = open("paxos");
  assert.throws(() => run.export("svg", { to: 3 }), /add the option steps/);
  assert.throws(() => run.export("svg", { width: 10 }), /option width: wanted a whole number from 400/);
  assert.throws(() => run.export("svg", { steps: "key", to: 9999 }), /there is no step 9999/);
  assert.throws(() => run.export("shiviz", { picture: "topology" }), /one space-time diagram/);
});

test("the font's licence comes with the font", () => {
  assert.match(readFileSync("node_modules/quorum-playground/LICENSE-Inter.txt", "utf8"), /SIL Open Font License/i);
});
