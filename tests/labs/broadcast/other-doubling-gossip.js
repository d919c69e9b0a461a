// In each round a node sends all its values to one partner, which is 1, 2, 4 or 8 places before it in turn.
// Nothing is confirmed: later rounds repair any loss.
const ROUND_MS = 85;

function learn({ state }, values) {
  state.messages = [...new Set([...state.messages, ...values])];
}

export default {
  title: "Broadcast",
  state: { messages: [], distance: 1 },
  durable: ["messages"],
  start(node) {
    node.setTimer("round", ROUND_MS);
  },
  on: {
    broadcast(node, msg) {
      learn(node, [msg.message]);
      node.reply(msg);
    },
    read(node, msg) {
      node.reply(msg, { messages: node.state.messages });
    },
    rumour(node, msg) {
      learn(node, msg.values);
    },
  },
  timers: {
    round(node) {
      const { id, nodes, state } = node;
      const partner = nodes.at(nodes.indexOf(id) - state.distance);
      if (state.messages.length > 0) node.send(partner, { type: "rumour", values: state.messages });
      state.distance = 2 * state.distance < nodes.length ? 2 * state.distance : 1;
      node.setTimer("round", ROUND_MS);
    },
  },
};
