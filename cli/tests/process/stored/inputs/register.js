export default {
  workload: "register",
  state: { values: {} },
  on: {
    write(node, msg) {
      node.state.values[msg.key] = msg.value;
      node.reply(msg);
    },
    read: (node, msg) => node.reply(msg, msg.key in node.state.values ? { value: node.state.values[msg.key] } : { type: "error", code: 20 }),
  },
  scenarios: { first: "n1 writes 0 2\nn1 reads 0\nn2 reads 0" },
};
