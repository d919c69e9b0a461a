// A map holds each node's net total with a version, and a merge keeps the higher version.
// The whole map goes to all nodes on every update, and again at random intervals.
function share(node) {
  node.broadcast({ type: "totals", totals: node.state.totals });
}

function gossip(node) {
  share(node);
  node.setTimer("gossip", 300, 600);
}

export default {
  title: "A counter",
  state: { totals: new Map() },
  durable: ["totals"],
  start: gossip,
  on: {
    add(node, msg) {
      const { totals } = node.state;
      const { version, total } = totals.get(node.id) ?? { version: 0, total: 0 };
      totals.set(node.id, { version: version + 1, total: total + msg.delta });
      share(node);
      node.reply(msg);
    },
    read(node, msg) {
      node.reply(msg, { value: [...node.state.totals.values()].reduce((sum, { total }) => sum + total, 0) });
    },
    totals(node, msg) {
      const { totals } = node.state;
      for (const [owner, entry] of msg.totals) {
        if (entry.version > (totals.get(owner)?.version ?? 0)) totals.set(owner, entry);
      }
    },
  },
  timers: { gossip },
};
