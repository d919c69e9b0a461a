// Uses the keys that word a program for its reader. Each text that begins with "Zq" shows that one key has had its effect.

/** @param {import("quorum-playground/program").DrawnRun} run */
function isExpected({ step, example, anomalies, spans }) {
  const isExample = example?.text === "Zq witness" && !example.isAnomaly && example.nodes.join() === "n2" && example.data.key === "x";
  return isExample && example.step <= step && anomalies.copied === "Zq detected" && spans.length === 1;
}

const run = "n1 stores Alice\nuntil copies of n2 is 1\ncrash n3\nopen here";

/** @type {import("quorum-playground/program").Program} */
export default {
  nodes: 4,
  customNumbers: { title: "Zq numbers", help: "The numbers of the nodes." },
  params: {
    mode: ["plain", "leases"],
    leaseMs: { default: 100, max: 5000, unit: "ms", only: { mode: ["leases"] } },
    bits: { default: 4, max: 8, title: "Bits m" },
    spare: { extraNode: true, title: "Spare node" },
  },
  checkParams: ({ bits }) => (bits === 7 ? "Zq refused" : null),
  settleMs: ({ leaseMs }) => leaseMs + 100,
  state: { copies: 0 },
  requests: { put: { key: ["x", "y"] }, reset: {} },
  operations: {
    put: { verb: "store", words: { key: { x: "Alice", y: "Bob" } }, answer: (_, request, node) => `Zq answer ${request.key} ${node}` },
    reset: { random: false },
  },
  on: {
    put(node, msg) {
      if (node.check(["Zq holds", "Zq fails"], node.state.copies === 0)) node.why("sends a copy", "Zq source", { began: "Zq event" });
      node.send(node.peers[0], { type: "copy", key: msg.key });
      node.reply(msg);
    },
    reset: (node, msg) => node.reply(msg),
    copy(node) {
      if (node.check("Zq skipped", false, true)) node.state.copies++;
      node.why("keeps the copy", "Zq source", { decided: "Zq kept" });
    },
  },
  always: { "no copy": (nodes) => nodes[1].state.copies === 0 || { text: "Zq witness", nodes: [nodes[1].id], data: { key: "x" } } },
  anomalies: {
    copied: { title: "Zq anomaly", condition: "there is a copy", violates: "no copy", detect: (nodes) => nodes[1].state.copies > 0 && { text: "Zq detected" } },
    answered: { title: "Zq note", harmless: "safe, because it is wanted", detect: (_, { answered }) => answered.length > 0 && "Zq answered" },
  },
  measures: { size: { formula: "2 m", unbounded: ["bits"], value: () => 1, theory: (_, { params, atStart }) => (atStart ? 2 * params.bits : null) } },
  scenarios: { copy: { run } },
  show: {
    place: "above",
    crash: { n: "Zq lost" },
    label: (_, { bits }) => ({ text: `Zq label ${bits}`, tone: 1, data: true }),
    fields: ({ key }) => ({ "Zq field": key }),
    inspect: ({ state }) => ({
      role: "Zq role",
      panels: [{ title: "Zq facts", durable: true, facts: { "Zq fact": state.copies } }, { title: "Zq table", columns: ["Zq column"], rows: [["Zq cell"]] }],
    }),
    phases: (nodes) => [{ title: "Zq track", names: ["ask", "Zq band"], current: nodes[1].state.copies ? "Zq band" : "ask" }],
    topology: () => ({
      cards: [{ name: "Zq name", replicas: 3, hideTimers: true }],
      relabel: [["label", "relabel"]],
      rows: [["n1"], ["n2", "n3"]],
      unused: ["n4"],
      unsimulated: { text: "Zq unsimulated", nodes: ["n2"] },
    }),
  },
  figure: (_, drawn) => [
    {
      title: isExpected(drawn) ? "Zq example" : "Flow",
      graph: { flow: true, columns: ["in", "out"], nodes: [{ id: "a", text: "Zq flow", column: 0 }, { id: "b", column: 1 }], edges: [{ from: "a", to: "b" }] },
    },
    {
      title: "Zq second",
      lanes: {
        rows: ["n1", "n2"],
        columns: 4,
        events: [{ row: "n1", column: 0, tone: 1 }, { row: "n2", column: 1 }, { row: "n1", column: 3 }],
        messages: [{ type: "copy", sent: 0, to: "n2", received: 1, tone: 2 }],
        lines: [{ column: 2, text: "Zq line" }],
        spans: [{ from: 0, to: 2, text: "Zq span" }],
        highlights: [{ row: "n2", note: "Zq highlight" }],
      },
    },
  ],
  about: {
    basics: ["copy"],
    titles: { "no copy": "Zq title" },
    citations: { "no copy": "Zq citation" },
    conditions: { "the copy has arrived": "copies of n2 is 1" },
    names: { "the copy has arrived": ["the copy is there"] },
  },
};
