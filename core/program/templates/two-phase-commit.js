// Two-phase commit (Gray 1978) of one transaction. A participant that has voted yes asks until it learns the decision.

/** @import { Node, Program } from "quorum-playground/program" */

const COORDINATOR = "c1";

/** @type {Program} */
export default {
  title: "Atomic commit",
  nodes: { c: 1, p: 2 },
  roles: ["working", "prepared", "aborted", "committed"],
  state: { role: "working", votes: new Set() },
  durable: ["role"],
  start(node) {
    if (node.id === COORDINATOR) node.setTimer("giveUp", 1000);
    else node.setTimer("vote", 10, 200);
  },
  timers: {
    vote(node) {
      const { state } = node;
      if (state.role === "working") state.role = node.random(5) === 0 ? "aborted" : "prepared";
      if (state.role !== "prepared") return;
      node.send(COORDINATOR, { type: "yes" });
      node.setTimer("vote", 500);
    },
    giveUp(node) {
      if (node.state.role === "working") decide(node, "aborted");
    },
  },
  on: {
    yes(node, msg) {
      const { role, votes } = node.state;
      if (role !== "working") return node.send(msg.src, { type: "decision", outcome: role });
      if (votes.add(msg.src).size === node.peers.length) decide(node, "committed");
    },
    decision(node, msg) {
      node.state.role = msg.outcome;
      node.clearTimer("vote");
    },
  },
  always: {
    "nobody commits while another aborts": (nodes) => !(has(nodes, "committed") && has(nodes, "aborted")),
  },
  sometimes: {
    "the transaction commits": (nodes) => has(nodes, "committed"),
  },
  eventually: {
    "every node decides": (nodes) => !has(nodes, "working") && !has(nodes, "prepared"),
  },
};

/** @type {(node: Node, outcome: string) => void} */
function decide(node, outcome) {
  node.state.role = outcome;
  node.broadcast({ type: "decision", outcome });
}

/** @type {(nodes: { state: any }[], role: string) => boolean} */
function has(nodes, role) {
  return nodes.some(({ state }) => state.role === role);
}
