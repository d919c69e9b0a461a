// A program that uses every export and method of the package. TypeScript checks it, and `api.test.js` compares what each part
// returns with a snapshot.

import { EngineError, Run, ask, catalogue, checkHistory, init, initPrograms, loadProgram, open, questions, start } from "quorum-playground";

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
/** A run of a program, with its source. */
const WITH_SOURCE = "v1.E2pzLTFhN2EzNTkyZTc5ODQwM2IAAgQAEQEAAAEFAQIGAQMRAQAABE2OzQ6CMBCE7z7FpvEg4Sd6xeiTeKChCzTCFvsTNKTvbluI8bY7szP74XtW2oLAjrvRwnoAWJR-joqLGpgj-XJYSmFYERxjucUaVmiVI1vDGXySB7VEtZO908FnVk44SkJWwIBcxDGoKcS2iKIY6JFQp8oTKYEFTKbP4HaHuFUa5_FzClIRTmXAaY5rMqTw5T4moio157lvwGc7UovEtVRm49Im0DK6_D6aB_1vicpfv6ua";
/** It forgets its count in a crash. */
const UNIQUE_IDS = `export default {
  workload: "unique-ids",
  state: { count: 0 },
  on: { generate: (node, msg) => node.reply(msg, { id: node.id + "-" + node.state.count++ }) },
}`;
const ECHO = `export default {
  workload: "echo",
  state: { count: 0 },
  on: {
    echo(node, msg) {
      node.state.count++;
      node.reply(msg, { echo: msg.echo });
    },
  },
  questions: [
    { id: "twice", question: "Can n1 echo twice?", condition: "count of n1 is 2", bounds: { faults: 0, operations: 2 }, yes: "It can." },
    { id: "often", question: "Can n1 echo often?", condition: "count of n1 is 99", bounds: { randomRuns: 2, steps: 9, maxStates: 0 }, no: "No." },
  ],
}`;

/**
 * Returns a history in which one process does these operations in turn, each as its function, argument and result.
 *
 * @param {...[string, string, string]} operations
 */
const inTurn = (...operations) => operations.map(([f, given, got]) => `0 :invoke :${f} ${given}\n0 :ok :${f} ${got}\n`).join("");

/** @param {Run} run */
const position = (run) => [run.protocol, String(run.seed), run.currentStep, run.length, run.timeUs];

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

/**
 * Returns an export with only the first bytes of each file, which name its format.
 *
 * @param {import("quorum-playground").ExportResult} result
 */
const outline = (result) => ({ ...result, files: result.files.map((file) => String.fromCharCode(...file.subarray(0, 4))) });

/** @param {string} wanted */
const system = (wanted) => initPrograms().then(() => catalogue().find(({ slug }) => slug === wanted));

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
    const reopens = open(run.link()).fingerprint() === run.fingerprint();
    const results = [moves, played, position(run), run.text(), reopens];
    run.free();
    return results;
  },
  errors: () => [
    thrown(() => open("protocol raft\ncrash n9")),
    thrown(() => open("raft/no-such-scenario")),
    thrown(() => start("raft", { params: { n: 99 } })),
    thrown(() => start("raft").play("step\nfly")),
    thrown(() => start("raft").find("n9 is leader")),
    thrown(() => start("raft").shorten()),
    thrown(() => start("raft").likelihood()),
    thrown(() => ask("raft", "no-such-question")),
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
  unanswered: () => atEnd("two-phase-commit/worst-moment").unanswered(),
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
  initPrograms: async () => [
    [await initPrograms(), await initPrograms("unused.wasm"), await initPrograms(new Uint8Array())].map(String),
    ...[WITH_SOURCE, "snapshot/in-transit@5", "two-generals@5"].map((address) => position(open(address))),
  ],
  loadProgram: async () => {
    const run = start(await loadProgram(UNIQUE_IDS), { params: { n: 2 } });
    run.play("n1 generates\ncrash n1\nrestart n1\nn1 generates");
    const mistake = await loadProgram("\nexport default { nodes 3 }").catch((error) => [error instanceof EngineError, error.line]);
    return [position(run), position(open(run.link())), run.holds("valid-replies is broken"), mistake];
  },
  export: () => {
    const run = open("two-phase-commit@5");
    /** @type {import("quorum-playground").ExportProgress[]} */
    const reports = [];
    const results = [
      run.export("svg"),
      run.export("png", { picture: "topology", grey: true, width: 400, title: "" }),
      run.export("pdf", { picture: "figure", steps: "key", from: 1, to: 2 }),
      run.export("svg", { picture: "space-time", steps: "all", from: 3, to: 5, onProgress: (progress) => void reports.push(progress) }),
      run.export("mermaid", { to: 2 }),
      run.export("shiviz", { to: 2 }),
      run.export("svg", { steps: "all", onProgress: () => false }),
    ];
    return [...results.map(outline), typeof reports[0]?.done, reports[0]?.total];
  },
  ownQuestions: async () => questions(await loadProgram(ECHO)),
  storyNames: () => open("protocol raft\nwith n 3\nname n1 East\nfire East election timeout\nuntil East is leader").text(),
  nodeNumbers: () => initPrograms().then(() => start("chord", { params: { nodes: "3, 19, 35" } }).frame().nodes.map(({ name }) => name)),
  ownAnomalies: async () => {
    await initPrograms();
    const run = open("transactions/write-skew@26");
    return run.allAnomalies().map(({ id, harmful, first, latest }) => ({ id, harmful, first: first.step, latest: latest.step }));
  },
  catalogue: () => catalogue().filter(({ slug }) => slug === "primary-backup"),
  measures: () => open(LINK).measures(),
  metrics: () => {
    const run = open("protocol quorum\nwith r 1, clients 3, client-load-ms 200, client-reads 50\nregions North, West, East\nrun 2 s\nopen here");
    return [run.metrics().rows[0], run.metrics({ seeds: 3 }).markdown.split("\n")];
  },
  systems: () => initPrograms().then(() => catalogue().map(({ slug }) => slug)),
  situations: () => catalogue().flatMap(({ situations }) => situations.filter(({ condition }) => condition === "there is a split vote")),
  questions: () => questions("raft").map(({ id }) => id),
  declaredAnomalies: async () => (await system("transactions"))?.allAnomalies.map(({ id, condition }) => ({ id, condition })),
  noneValues: async () => (await system("chord"))?.params.filter(({ none }) => none !== undefined).map(({ id, none }) => ({ id, none })),
};

/** The parts that depend on a search's random draws or on its slices. Only their shape and their verdict are fixed. */
export const searches = {
  randomRuns: () => start("paxos").explore({ order: "mixed", maxStates: 10, randomRuns: 2 }),
  exploreCancelled: () => cancelled((onProgress) => start("raft").explore({ onProgress })),
  found: () =>
    start("primary-backup", { params: { mode: "async" } })
      .find(LOST, { faults: 1, allow: ["crash"], operations: 1, timers: 1, randomRuns: 500, steps: 500, maxStates: 100, count: 1 }),
  notFound: () =>
    start("raft").find("election-safety is broken", {
      allow: ["crash", "cut", "pause", "drop", "delay", "copy", "clock", "byzantine"],
      randomRuns: 2,
      steps: 50,
      maxStates: 10,
    }),
  impossible: () => start("two-phase-commit").find("all-or-none is broken", { faults: 0, operations: 0, timers: 1, randomRuns: 2 }),
  findCancelled: () => cancelled((onProgress) => start("raft").find("election-safety is broken", { onProgress })),
  shorten: () => [
    open("primary-backup/ok-and-lost").shorten(),
    open(LINK).shorten({ until: "n1 is crashed", atEnd: true, onProgress: () => true }),
  ],
  shortenCancelled: () => cancelled((onProgress) => open("raft/figure-8-twin").shorten({ onProgress })),
  likelihood: () => open("primary-backup/ok-and-lost").likelihood({ samples: 500 }),
  likelihoodOptions: () =>
    /** @type {const} */ (["all", "no-faults", "none"]).map((later) => {
      const options = { until: "n1 is crashed", atEnd: true, later, horizonUs: 600_000, samples: 100 };
      // So few samples may or may not show a jump.
      return { ...open(LINK).likelihood(options), jump: null };
    }),
  likelihoodCancelled: () => cancelled((onProgress) => open(LINK).likelihood({ until: "n1 is crashed", later: "all", onProgress })),
  test: async () => {
    const run = start(await loadProgram(UNIQUE_IDS));
    return [run.test({ runs: 3 }), run.test({ faults: ["crash"] }), run.test({ onProgress: ({ runs }) => runs < 1 })];
  },
  findOptions: () =>
    ["there is a leader", "there are two leaders in one term"].map((condition) =>
      start("raft", { params: { n: 3 } })
        .find(condition, { allow: ["disk"], faults: 0, changeSettings: true, randomRuns: 2, widerRuns: 1, steps: 50, maxStates: 10 })),
  exactPoint: () => open("primary-backup/ok-and-lost").likelihood({ samples: 100 }).points.at(-1),
  ask: async () => {
    const slug = await loadProgram(ECHO);
    const { verdict } = ask("raft", "committed-entry-lost", { onProgress: () => false });
    return [ask(slug, "twice"), ask(slug, "Can n1 echo often?"), { verdict }];
  },
  clockFaults: async () => start(await loadProgram(ECHO)).test({ runs: 2, faults: ["clock"] }),
  readings: () => {
    const run = open("protocol ping-pong\ncrash n1");
    const until = "n1 is crashed";
    return [run.shorten({ until }).reading, run.likelihood({ until, samples: 100 }).reading];
  },
};
