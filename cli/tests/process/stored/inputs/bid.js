export default {
  title: "The greatest bid",
  state: { best: 0 },
  start: gossip,
  timers: { gossip },
  on: {
    bid(node, msg) {
      node.state.best = Math.max(node.state.best, msg.amount);
      if (msg.src === "client") node.reply(msg);
    },
  },
};

function gossip(node) {
  node.broadcast({ type: "bid", amount: node.state.best });
  node.setTimer("gossip", 900);
}
