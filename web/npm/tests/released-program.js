// A program written against the package of commit `2f9cfc85`. It uses every export, method and option, and is never edited.
// `released.test.js` compares what each part returns with `released-results.json`, and TypeScript checks it too.

import { EngineError, Run, catalogue, checkHistory, init, open, start } from "quorum-playground";

const LINK = "v1.BHJhZnQBAW4DBwIEEQMAAgADEwUAGtnh";
const LOST = "an acknowledged write is lost";
const FORGETFUL = { n: 3, clients: 0, "twin-forget-vote": true };
const STALE_READ = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :write 2\n0 :ok :write 2\n1 :invoke :read nil\n1 :ok :read 1\n";
const NIL_READ = "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :read nil\n1 :ok :read nil\n1 :invoke :read nil\n1 :ok :read 1\n";
/** By its lines the read comes before the write, and by its times after it. */
const SKEWED = `{"process":1,"type":"invoke","f":"read","value":null,"time":30}
{"process":1,"type":"ok","f":"read","value":1,"time":40}
{"process":0,"type":"invoke","f":"write","value":1,"time":10}
{"process":0,"type":"ok","f":"write","value":1,"time":20}`;

/**
 * Returns a history in which one process does these operations in turn, each as its function, argument and result.
 *
 * @param {...[string, string, string]} operations
 */
const inTurn = (...operations) => operations.map(([f, given, got]) => `0 :invoke :${f} ${given}\n0 :ok :${f} ${got}\n`).join("");

/** @param {Run} run */
const position = (run) => [run.protocol, String(run.seed), run.currentStep, run.length, run.timeUs, run.link(), run.fingerprint()];

/** @param {string} address */
function atEnd(address) {
  const run = open(address);
  run.seek(run.length);
  return run;
}

/** @param {() => unknown} action */
function thrown(action) {
  try {
    return action();
  } catch (error) {
    return error instanceof EngineError && [error instanceof Error, error.name, error.line, error.column];
  }
}

/**
 * Cancels a search at its first report, and returns that report with the result.
 *
 * @template Result
 * @param {(onProgress: (progress: unknown) => boolean) => Result} search
 */
function cancelled(search) {
  /** @type {unknown} */
  let progress = null;
  const result = search((reported) => {
    progress = reported;
    return false;
  });
  return { progress, result };
}

/** The parts whose results are fixed. */
export const exact = {
  init: async () => [await init(), await init("unused.wasm"), await init(new Uint8Array())].map(String),
  open: () =>
    ["raft", "paxos@3", "raft/figure-8", "#raft/figure-8@40", LINK, `${LINK}@9`]
      .concat(`https://example.org/?theme=dark#${LINK}%409`, `https://example.org/?step=9#${LINK}`)
      .concat("protocol raft\nseed 2\nuntil there is a leader\nopen here\nrun 5 steps")
      .map((source) => position(open(source))),
  start: () => [
    position(start("paxos", null)),
    ...[7, 2n ** 60n, "9"].map((seed) => position(start("raft", { seed, params: { n: 3, "pre-vote": true } }))),
    position(start("primary-backup", { params: { mode: "async" } })),
  ],
  moving: () => {
    const run = open(LINK);
    const moves = [run instanceof Run, run.seek(0), run.back(), run.step(), run.seek(30), run.back()];
    run.truncate();
    const played = [run.play("call the leader new\npause new"), run.holds("new is paused"), run.holds("election", { since: 26 })];
    const results = [moves, played, position(run), run.text()];
    run.free();
    return results;
  },
  errors: () => [
    thrown(() => open("protocol raft\ncrash n9")),
    thrown(() => open("raft/no-such-scenario")),
    thrown(() => start("raft", { params: { n: 99 } })),
    thrown(() => start("raft").play("step\nfly")),
    thrown(() => start("raft").find("n9 is leader")),
    thrown(() => start("raft").shrink()),
    thrown(() => start("raft").likelihood()),
    thrown(() => start("gossip").checkHistory()),
    thrown(() => checkHistory(STALE_READ, "queue")),
    thrown(() => {
      throw new EngineError("mine", 1, 2);
    }),
  ],
  frames: () => {
    const run = open(LINK);
    run.play("cut n2 | n3");
    const others = ["pbft/lying-replica@6", "paxos@8", "failure-detector/twin-never-longer@20"];
    return [run.frame({ logEntries: 2 }), ...others.map((address) => open(address).frame())];
  },
  steps: () => [open(`${LINK}@3`).steps(), open(LINK).steps({ from: 18, to: 26 })],
  findings: () =>
    ["primary-backup/ok-and-lost", "raft/figure-8-twin", "pbft/too-many-traitors"].map(atEnd).map((run) => ({
      verdicts: run.verdicts(),
      anomalies: run.anomalies(),
      goals: run.goals(),
    })),
  histories: () => {
    const run = atEnd("primary-backup/ok-and-lost");
    return [run.operations(), run.history(), run.history({ format: "edn" }), run.history({ format: "jsonl" }), run.checkHistory()];
  },
  checkHistory: () => [
    checkHistory(STALE_READ, "register", { maxSteps: 1000, onProgress: (steps) => steps < 1000 }),
    checkHistory(Uint8Array.from(STALE_READ, (letter) => letter.charCodeAt(0)), "cas-register"),
    checkHistory(inTurn(["write", "1", "1"]), "register"),
    checkHistory(inTurn(["read", "nil", "0"]), "register"),
    checkHistory(NIL_READ, "register", { initial: "0", nilReads: "auto" }),
    checkHistory(NIL_READ, "register", { nilReads: "unknown" }),
    checkHistory(NIL_READ, "register", { nilReads: "value" }),
    checkHistory(SKEWED, "register", { order: "time" }),
    checkHistory(SKEWED, "register", { order: "lines" }),
    checkHistory(inTurn(["put", "[:x 1]", "[:x 1]"], ["get", "[:x nil]", "[:x 1]"]), "kv"),
    checkHistory(inTurn(["acquire", "nil", "nil"], ["release", "nil", "nil"]), "mutex"),
    checkHistory(inTurn(["acquire", "nil", "nil"], ["acquire", "nil", "nil"]), "semaphore"),
    checkHistory(inTurn(["enqueue", "1", "1"], ["dequeue", "nil", "1"]), "queue"),
    checkHistory(inTurn(["add", "2", "2"], ["read", "nil", "2"]), "counter"),
    checkHistory(inTurn(["add", "2", "2"], ["read", "nil", "#{2}"]), "set"),
    checkHistory(inTurn(["propose", "1", "1"], ["propose", "2", "2"]), "consensus"),
  ],
  explore: () => [
    start("raft", { params: FORGETFUL }).explore({ timers: 2, crashes: 1, order: "breadth" }),
    start("paxos").explore({ timers: 1, symmetry: true, network: "multiset" }),
    start("paxos").explore({ timers: 1, network: "fifo", order: "depth", drops: 1 }),
    start("paxos").explore({ timers: "all", drops: "all", network: "set", maxDepth: 3 }),
    start("raft", { params: { n: 3 } }).explore({ duplicates: 1, commands: 1, maxDepth: 3 }),
    atEnd("raft/figure-8-twin").explore({ maxDepth: 1 }),
  ],
  compare: () =>
    ["raft/figure-8-twin", "raft/figure-8", "raft/first-election"].map((other) => open("raft/figure-8").compare(open(other))),
};

/** The parts whose lists may gain items. */
export const growing = {
  catalogue: () => catalogue().filter(({ slug }) => slug === "primary-backup"),
  slugs: () => catalogue().map(({ slug }) => slug),
  measures: () => open(LINK).measures(),
};

/** The parts that depend on a search's random draws or on its slices. They keep their shape and their verdict. */
export const searches = {
  randomRuns: () => start("paxos").explore({ order: "mixed", maxStates: 10, randomRuns: 2 }),
  exploreCancelled: () => cancelled((onProgress) => start("raft").explore({ onProgress })),
  found: () =>
    start("primary-backup", { params: { mode: "async" } })
      .find(LOST, { faults: 1, allow: ["crash"], operations: 1, timers: 1, runs: 500, steps: 500, maxStates: 100, count: 1 }),
  notFound: () =>
    start("raft").find("election-safety is broken", {
      allow: ["crash", "cut", "pause", "drop", "delay", "copy", "clock", "byzantine"],
      runs: 2,
      steps: 50,
      maxStates: 10,
    }),
  impossible: () => start("two-phase-commit").find("all-or-none is broken", { faults: 0, operations: 0, timers: 1, runs: 2 }),
  findCancelled: () => cancelled((onProgress) => start("raft").find("election-safety is broken", { onProgress })),
  shrink: () => [open("primary-backup/ok-and-lost").shrink(), open(LINK).shrink({ until: "n1 is crashed", atEnd: true })],
  shrinkCancelled: () => cancelled((onProgress) => open("raft/figure-8-twin").shrink({ onProgress })),
  likelihood: () => open("primary-backup/ok-and-lost").likelihood({ samples: 500 }),
  likelihoodOptions: () =>
    /** @type {const} */ (["all", "no-faults", "none"]).map((later) => {
      const options = { until: "n1 is crashed", atEnd: true, later, horizonUs: 600_000, samples: 100 };
      // So few samples may or may not show a jump.
      return { ...open(LINK).likelihood(options), jump: null };
    }),
  likelihoodCancelled: () => cancelled((onProgress) => open(LINK).likelihood({ until: "n1 is crashed", later: "all", onProgress })),
};
