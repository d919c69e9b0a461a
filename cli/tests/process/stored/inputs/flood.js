export default {
  title: "Flooding broadcast",
  workload: "broadcast",
  state: { messages: [] },
  on: {
    broadcast(node, msg) {
      learn(node, msg.message);
      node.reply(msg);
    },
    gossip(node, msg) {
      learn(node, msg.message);
    },
    read(node, msg) {
      node.reply(msg, { messages: node.state.messages });
    },
  },
};

function learn(node, message) {
  if (node.state.messages.includes(message)) return;
  node.state.messages.push(message);
  node.broadcast({ type: "gossip", message });
}
