// What the package returns for valid input.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as engine from "quorum-playground";

const { catalogue, checkHistory, open, start } = engine;

const TEXT = `protocol raft
with n 3
seed 7
until there is a leader
call the leader old
c1 puts x 3
until committed everywhere
crash old
until election
`;
// A `console` block of docs/javascript.md checks this pair natively.
const LINK = "v1.BHJhZnQBAW4DBwIEEQMAAgADEwUAGtnh";
const FINGERPRINT = "eb26311399ae3f6f";

test("it exports exactly what it declares, without `any`", () => {
  const declarations = readFileSync("node_modules/quorum-playground/index.d.ts", "utf8").replace(/\/\*.*?\*\//gs, "");
  const declared = [...declarations.matchAll(/^export (?:function|class) (\w+)/gm)].map((match) => match[1]);
  assert.deepEqual(Object.keys(engine), declared.sort());
  assert.doesNotMatch(declarations, /\bany\b/);
});

test("a text, its link, a URL and the written text are the same run as the native one", () => {
  const run = open(TEXT);
  assert.deepEqual([run.link(), run.protocol, run.seed, run.currentStep, run.timeUs], [LINK, "raft", 7, 26, 476_490]);
  const saved = `\uFEFF${TEXT.replaceAll("\n", "\r\n")}`;
  for (const source of [TEXT, saved, LINK, ` ${LINK}\n`, `https://example.org/a/?theme=dark#${LINK}`, run.text()]) {
    assert.equal(open(source).fingerprint(), FINGERPRINT, source);
  }
  run.seek(9);
  assert.equal(run.link(), `${LINK}@9`);
  for (const source of [run.link(), `#${LINK}%409`, `https://example.org/?step=9#${LINK}`, run.text()]) {
    assert.deepEqual([open(source).currentStep, open(source).length], [9, 26], source);
  }
});

test("every protocol's first scenario gives plain data", () => {
  const protocols = catalogue();
  assert.equal(protocols.length, 19);
  for (const { slug, scenarios } of protocols) {
    const run = open(scenarios[0].address);
    assert.equal(run.link(), open(slug).link());
    run.seek(Math.min(run.length, 300));
    const data = [run.frame(), run.steps(), run.verdicts(), run.goals(), run.anomalies(), run.measures(), run.operations()];
    assert.deepEqual(JSON.parse(JSON.stringify(data)), data, slug);
  }
  assert.deepEqual(protocols[0].params[0].values, { kind: "number", default: 5, min: 1, max: 15, unit: "" });
});

test("a request is unanswered until its answer arrives", () => {
  const run = open("protocol raft\nuntil there is a leader\nc1 puts x 9");
  run.seek(run.length);
  assert.equal(run.unanswered().length, 1);
  assert.deepEqual(run.unanswered(), run.operations());
  run.play("until c1 is answered");
  assert.deepEqual(run.unanswered(), []);
});

test("a frame has nodes, logs, tables, messages and cuts", () => {
  const run = open(LINK);
  run.play("cut n2 | n3");
  const { nodes, messages, cuts, lastStep } = run.frame({ logEntries: 2 });
  const states = nodes.map((node) => `${node.name} ${node.kind} ${node.status}`);
  assert.deepEqual(states, ["n1 server crashed", "n2 server up", "n3 server up", "c1 client up"]);
  assert.deepEqual([nodes[2].role, nodes[2].headline], ["leader", { label: "term", value: "2" }]);
  assert.deepEqual(nodes[2].facts[1], { group: "On disk", label: "votedFor", value: "n3", durable: true });
  assert.deepEqual(nodes[2].logs[0].entries, [
    { index: 2, term: 1, text: "x ← 3", state: "committed" },
    { index: 3, term: 2, text: "no-op", state: "uncommitted" },
  ]);
  assert.deepEqual(nodes[2].tables[1].rows[0], ["x", "3"]);
  const flights = messages.map(({ to, sentUs, arrivesUs, fate }) => [to, sentUs, arrivesUs, fate]);
  assert.deepEqual(flights, [["n1", 476_490, 494_411, "arrives"], ["n2", 476_490, 488_913, "lost"]]);
  assert.deepEqual(cuts.map(({ from, to }) => from + to), ["n2n3", "n3n2"]);
  assert.equal(lastStep.kind, "fault");
});

test("step, back and seek move through the run, and steps lists any range", () => {
  const run = open(LINK);
  assert.deepEqual([run.seek(0), run.back(), run.step(), run.currentStep], [0, false, true, 1]);
  assert.deepEqual(run.steps({ from: 25, to: 99 }).map((step) => step.step), [25, 26]);
  assert.equal(run.currentStep, 1);
  run.seek(2100);
  assert.deepEqual(run.steps().map((step) => step.step), Array.from({ length: 2100 }, (_, index) => index + 1));
  run.seek(26);
  run.truncate();
  assert.deepEqual([run.link(), run.fingerprint()], [LINK, FINGERPRINT]);
});

test("names from `call` persist, and events count from `since`", () => {
  const run = open(TEXT);
  assert.equal(run.holds("old is crashed"), true);
  run.play("call the leader new");
  run.play("restart old\ncrash new");
  assert.deepEqual([run.holds("n1 is crashed"), run.holds("n3 is crashed")], [false, true]);
  assert.deepEqual([run.holds("election", { since: 25 }), run.holds("election", { since: 26 })], [true, false]);
});

test("the future can be replaced more often than the core keeps branches", () => {
  const run = open(LINK);
  for (let round = 0; round < 130; round++) {
    run.seek(26);
    assert.equal(run.play(`pause n${2 + (round % 2)}`), 27);
  }
});

test("a seed is a number, a bigint or a string", () => {
  assert.equal(new Set([7, 7n, "7"].map((seed) => start("raft", { seed }).link())).size, 1);
  assert.equal(open(start("raft", { seed: "18446744073709551615" }).link()).seed, 2n ** 64n - 1n);
});

test("a search claims no more than it has shown", () => {
  const run = start("paxos");
  const proof = run.explore({ timers: 1, symmetry: true });
  assert.deepEqual([proof.outcome, proof.progress.states], ["exhausted", 445]);
  const stopped = run.explore({ maxStates: 10 });
  assert.equal(stopped.outcome, "inconclusive");
  assert.equal(stopped.summary, "No counterexample found, but this is no proof: the search stopped at maxStates.");
  assert.equal(run.explore({ timers: 0 }).outcome, "inconclusive");

  let calls = 0;
  // The callback may use the run.
  const cancelled = run.explore({ onProgress: () => run.step() && ++calls < 2 });
  assert.deepEqual([cancelled.outcome, cancelled.counterexample, calls], ["cancelled", null, 2]);
});

test("a history is text or the bytes of a file, and a check without evidence says so", () => {
  const text = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read 1\n";
  const check = checkHistory(text, "register");
  assert.deepEqual([check.verdict, check.order.map((operation) => operation.text)], ["linearizable", ["write 1", "read → 1"]]);
  assert.deepEqual(checkHistory(Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le"), "register"), check);
  assert.equal(open(LINK).checkHistory().verdict, "nothing-to-check");

  const run = open(LINK);
  run.play("c1 gets x\nuntil c1 is answered");
  assert.equal(run.checkHistory().verdict, "linearizable");
  assert.equal(checkHistory(run.history({ format: "edn" }), "kv", { initial: "0" }).verdict, "linearizable");
});

test("a found run shortens to itself, and its likelihood has a jump with two continuations", () => {
  const lost = "an acknowledged write is lost";
  const { verdict, found } = start("primary-backup", { params: { mode: "async" } }).find(lost, { allow: ["crash"], faults: 1 });
  assert.deepEqual([verdict, found[0].faults, found[0].operations], ["found", 1, 1]);
  assert.equal(found[0].step, open(found[0].link).length);
  const short = open(found[0].link).shorten();
  assert.deepEqual([short.condition, short.minimal, short.link], [lost, true, found[0].link]);
  const { jump } = open("primary-backup/ok-and-lost").likelihood({ samples: 500 });
  const endsBadly = (link) => open(link.split("@")[0]).holds(lost);
  assert.deepEqual([jump.after.step, endsBadly(jump.bad), endsBadly(jump.good)], [39, true, false]);
  const { kind, first } = open(jump.bad).compare(open(jump.good)).difference;
  assert.deepEqual([kind, first.step], ["content", 39]);
});

test("randomRuns sets the number of random runs", () => {
  assert.equal(start("raft").find("election-safety is broken", { maxStates: 0, randomRuns: 3 }).progress.runs, 3);
});

test("a search can be cancelled, and then proves nothing", () => {
  const result = start("raft").find("election-safety is broken", { onProgress: () => false });
  assert.deepEqual([result.verdict, result.reason, result.progress.runs], ["not-found", "the search was stopped", 32]);
  assert.equal(open("raft/figure-8-twin").likelihood({ onProgress: () => false }).cancelled, true);
});
