// Each node has lists of its own, which the default level of isolation forbids.

export default {
  workload: "txn-list-append",
  state: { lists: {} },
  on: {
    txn(node, msg) {
      const { lists } = node.state;
      const txn = msg.txn.map(([action, key, value]) => {
        if (action === "append") lists[key] = [...(lists[key] ?? []), value];
        return [action, key, action === "r" ? (lists[key] ?? null) : value];
      });
      node.reply(msg, { txn });
    },
  },
  scenarios: { stale: "n1 txn r0 w1\nrun 1 ms\nn1 reads\nn2 txn r1 w0\nn2 reads" },
};
