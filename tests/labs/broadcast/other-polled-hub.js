// Each node regularly calls the last node with all its values, and gets back those that it lacks.
// When a call times out it tries the node before, so the last running node serves as the hub.
const POLL_MS = 180;
const TIMEOUT_MS = 150;

function without(values, others) {
  const excluded = new Set(others);
  return values.filter((value) => !excluded.has(value));
}

function learn({ state }, values) {
  state.messages.push(...without(values, state.messages));
}

function exchange(node, rank) {
  const hub = node.nodes[rank];
  if (hub !== node.id) node.call(hub, { type: "exchange", known: node.state.messages }, TIMEOUT_MS, { rank });
}

export default {
  title: "Broadcast",
  state: { messages: [] },
  durable: ["messages"],
  start(node) {
    node.setTimer("poll", 1, POLL_MS);
  },
  on: {
    broadcast(node, msg) {
      learn(node, [msg.message]);
      node.reply(msg);
    },
    read(node, msg) {
      node.reply(msg, { messages: node.state.messages });
    },
    exchange(node, msg) {
      learn(node, msg.known);
      node.reply(msg, { missing: without(node.state.messages, msg.known) });
    },
    exchange_ok(node, msg) {
      learn(node, msg.missing);
    },
  },
  timers: {
    poll(node) {
      exchange(node, node.nodes.length - 1);
      node.setTimer("poll", POLL_MS);
    },
  },
  timeouts: {
    exchange(node, { context }) {
      exchange(node, context.rank - 1);
    },
  },
};
