// Uses every key of a topology, a graph and intervals. A picture has the text "Zq" only if its run has the expected fields.

const cell = /** @type {const} */ ({ text: "a", note: "note", look: "solid", tone: 1 });

/** @param {import("quorum-playground/program").DrawnRun} run */
function isExpected({ current, paused, violations, nowMs, calls }) {
  const isAtCopy = current?.node === "n2" && current.from === "n1" && current.body?.type === "copy" && current.before.copies === 0;
  return isAtCopy && paused.join() === "n3" && violations.length > 0 && nowMs > 0 && calls[0].invalid === true;
}

const run = "pause n3\ncrash n4\nn1 echoes 1\nuntil copies of n2 is 1\nopen here";

/** @type {import("quorum-playground/program").Program} */
export default {
  nodes: 4,
  workload: "echo",
  calls: true,
  params: { form: ["graph", "circle", "intervals", "lanes"] },
  state: { copies: 0 },
  on: {
    echo(node, msg) {
      node.send("n2", { type: "copy" });
      node.reply(msg, { echo: "wrong" });
    },
    copy: (node) => void node.state.copies++,
  },
  always: { "no reply is invalid": (_, { calls }) => !calls.some(({ invalid }) => invalid) },
  scenarios: Object.fromEntries(["graph", "circle", "intervals", "lanes"].map((form) => [form, { params: { form }, run }])),
  show: {
    steps: 10,
    arrangement: "line",
    label: ({ type }) => `Zq ${type}`,
    topology: (_, run) => ({
      cards: [
        { role: "Zq role", value: isExpected(run) ? "Zq value" : null, tone: 2, leader: true, epoch: { text: "Zq 4", old: true, tone: 1 } },
        { byzantine: true, counter: { text: "Zq votes", count: ["n1"], needed: 3, tone: 3 } },
        { counter: { text: "acks", count: 1, needed: 2 } },
        null,
      ],
      links: [["n1", "n2"]],
      phases: { title: "Round", names: ["ask", "copy"], current: "copy" },
      subject: { round: 1, node: "n1" },
    }),
  },
  figure(_, run) {
    const { params, steps, sinceMs, crashes, nowMs } = run;
    const hasCrash = crashes.some(({ step, atMs, node }) => step === 2 && atMs === 0 && node === "n4");
    const text = isExpected(run) && hasCrash && sinceMs === 0 && steps.at(-1)?.atMs === nowMs ? "Zq" : "no";
    const arrows = { edges: [{ ...cell, from: "a", to: 2 }], edgeLegend: [cell] };
    if (params.form === "graph") {
      const nodes = [{ ...cell, id: "a", column: 0, row: 0, tag: "tag" }, { text, id: 2, column: 1, row: 1 }];
      return { subject: { round: 1, node: "n1" }, graph: { heading: "height", columns: [0, "one"], rows: ["main", ""], nodes, ...arrows } };
    }
    if (params.form === "circle") return { graph: { nodes: [{ ...cell, id: "a", at: 0 }, { text, id: 2, at: 0.5 }], ...arrows } };
    if (params.form === "lanes") return { lanes: { rows: ["n1", "n2"], events: [{ row: "n1", text, onCut: true }], cut: [0, 0], uncut: ["n2"] } };
    const bars = [{ ...cell, fromMs: 0, toMs: 2 }, { fromMs: 3, toMs: null }];
    const row = { text, note: "lease", highlighted: true, faultsOf: "n4", bars, marks: [{ ...cell, atMs: 5, guide: true }] };
    return { intervals: { fromMs: 0, untilMs: 50, rows: [row], bands: [{ text: "band", fromMs: 1, toMs: 4 }] } };
  },
};
