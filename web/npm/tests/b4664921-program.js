// A program that uses every export, method and option that commit `b4664921` added to the package, and is never edited.
// `released.test.js` compares what each part returns with `b4664921-results.json`, and TypeScript checks it too.

import { EngineError, catalogue, initPrograms, loadProgram, open, start } from "quorum-playground";

/** A run of a program, with its source. */
const WITH_SOURCE = "v1.E2pzLTFhN2EzNTkyZTc5ODQwM2IAAgQAEQEAAAEFAQIGAQMRAQAABE2OzQ6CMBCE7z7FpvEg4Sd6xeiTeKChCzTCFvsTNKTvbluI8bY7szP74XtW2oLAjrvRwnoAWJR-joqLGpgj-XJYSmFYERxjucUaVmiVI1vDGXySB7VEtZO908FnVk44SkJWwIBcxDGoKcS2iKIY6JFQp8oTKYEFTKbP4HaHuFUa5_FzClIRTmXAaY5rMqTw5T4moio157lvwGc7UovEtVRm49Im0DK6_D6aB_1vicpfv6ua";
/** It forgets its count in a crash. */
const UNIQUE_IDS = `export default {
  workload: "unique-ids",
  state: { count: 0 },
  on: { generate: (node, msg) => node.reply(msg, { id: node.id + "-" + node.state.count++ }) },
}`;

/** @param {import("quorum-playground").Run} run */
const position = (run) => [run.protocol, run.currentStep, run.length, run.fingerprint()];

/**
 * Returns an export with only the first bytes of each file, which name its format.
 *
 * @param {import("quorum-playground").ExportResult} result
 */
const outline = (result) => ({ ...result, files: result.files.map((file) => String.fromCharCode(...file.subarray(0, 4))) });

/** The parts whose results are fixed. */
export const exact = {
  initPrograms: async () => [
    [await initPrograms(), await initPrograms("unused.wasm"), await initPrograms(new Uint8Array())].map(String),
    ...[WITH_SOURCE, "snapshot/in-transit@5"].map((address) => position(open(address))),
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
};

/** The parts whose lists may gain items. */
export const growing = {
  systems: () => initPrograms().then(() => catalogue().map(({ slug }) => slug)),
  situations: () => catalogue().flatMap(({ situations }) => situations.filter(({ condition }) => condition === "there is a split vote")),
};

/** The parts that depend on a search's random draws or on its slices. They keep their shape and their verdict. */
export const searches = {
  test: async () => {
    const run = start(await loadProgram(UNIQUE_IDS));
    return [run.test({ runs: 3 }), run.test({ faults: ["crash"] }), run.test({ onProgress: ({ runs }) => runs < 1 })];
  },
  shorten: () => [
    open("primary-backup/ok-and-lost").shorten(),
    open("protocol raft\ncrash n2\ncrash n1").shorten({ until: "n1 is crashed", atEnd: true, onProgress: () => true }),
  ],
  findOptions: () =>
    ["there is a leader", "there are two leaders in one term"].map((condition) =>
      start("raft", { params: { n: 3 } })
        .find(condition, { allow: ["disk"], faults: 0, changeSettings: true, randomRuns: 2, widerRuns: 1, steps: 50, maxStates: 10 })),
  exactPoint: () => open("primary-backup/ok-and-lost").likelihood({ samples: 100 }).points.at(-1),
};
