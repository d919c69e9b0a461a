export default {
  workload: "g-set",
  nodes: 1,
  state: { value: [] },
  show: { figure: "logs", log: "value" },
  on: {
    add(node, msg) {
      node.state.value = [...new Set([...node.state.value, msg.element])];
      node.reply(msg);
    },
    read: (node, msg) => node.reply(msg, node.state),
  },
  scenarios: { first: "n1 adds 2\nn1 reads" },
};
