export default {
  title: "The greatest bid",
  state: { best: 0 },
  on: {
    bid(node, msg) {
      node.state.best = Math.max(node.state.best, msg.amount);
      node.reply(msg);
    },
  },
};
