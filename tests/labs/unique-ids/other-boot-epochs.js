// An id is an array of the node's name, its number of starts, and a count since the last start.
// Only the number of starts is durable, so a request writes nothing to disk.
export default {
  title: "Unique ids",
  state: { boots: 0, sinceBoot: 0 },
  durable: ["boots"],
  start(node) {
    node.state.boots += 1;
  },
  on: {
    generate(node, msg) {
      node.reply(msg, { id: [node.id, node.state.boots, node.state.sinceBoot++] });
    },
  },
};
