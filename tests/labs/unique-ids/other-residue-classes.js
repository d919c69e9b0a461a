// An id is a number. With n nodes, the node at index i gives out i, i + n, i + 2n and so on, from a durable count.
export default {
  title: "Unique ids",
  state: { issued: 0 },
  durable: ["issued"],
  on: {
    generate(node, msg) {
      node.reply(msg, { id: node.state.issued++ * node.nodes.length + node.nodes.indexOf(node.id) });
    },
  },
};
