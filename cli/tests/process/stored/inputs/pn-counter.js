export default {
  workload: "pn-counter",
  nodes: 1,
  state: { value: 0 },
  show: { figure: "fields" },
  on: {
    add(node, msg) {
      node.state.value += msg.delta;
      node.reply(msg);
    },
    read: (node, msg) => node.reply(msg, node.state),
  },
  scenarios: { first: "n1 adds 2\nn1 reads" },
};
