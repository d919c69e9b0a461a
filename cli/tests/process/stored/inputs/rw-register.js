// Each node has registers of its own, which its level of isolation allows.

export default {
  workload: "txn-rw-register",
  isolation: "read-committed",
  show: { arrangement: "ring" },
  state: { values: {} },
  on: {
    txn(node, msg) {
      const txn = msg.txn.map(([action, key, value]) => {
        if (action === "w") node.state.values[key] = value;
        return [action, key, node.state.values[key] ?? null];
      });
      node.reply(msg, { txn });
    },
  },
  scenarios: { stale: "n1 txn r0 w1\nrun 1 ms\nn1 reads\nn2 txn r1 w0\nn2 reads" },
};
