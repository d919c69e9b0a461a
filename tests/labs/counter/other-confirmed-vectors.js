// An array holds each node's increments and decrements in two slots that only grow, and is merged by maximum.
// After a change it is sent to each peer with a capped back-off, until that peer confirms all of it.
const FIRST_WAIT_MS = 100;
const LONGEST_WAIT_MS = 700;

function offer(node, peer, waitMs) {
  node.send(peer, { type: "merge", slots: node.state.slots });
  node.setTimer("retry", waitMs, { peer }, { waitMs });
}

function offerToAll(node) {
  for (const peer of node.peers) offer(node, peer, FIRST_WAIT_MS);
}

const exceeds = (slots, others) => slots.some((count, slot) => count > others[slot]);

export default {
  title: "A counter",
  state: { slots: [] },
  durable: ["slots"],
  start(node) {
    if (node.state.slots.length === 0) node.state.slots = node.nodes.flatMap(() => [0, 0]);
    else offerToAll(node);
  },
  on: {
    add(node, msg) {
      node.state.slots[2 * node.nodes.indexOf(node.id) + (msg.delta < 0 ? 1 : 0)] += Math.abs(msg.delta);
      if (msg.delta !== 0) offerToAll(node);
      node.reply(msg);
    },
    read(node, msg) {
      const value = node.state.slots.reduce((sum, count, slot) => (slot % 2 === 0 ? sum + count : sum - count), 0);
      node.reply(msg, { value });
    },
    merge(node, msg) {
      const { state } = node;
      if (exceeds(msg.slots, state.slots)) {
        state.slots = state.slots.map((count, slot) => Math.max(count, msg.slots[slot]));
        for (const peer of node.peers) if (peer !== msg.src) offer(node, peer, FIRST_WAIT_MS);
      }
      node.reply(msg, { slots: state.slots });
    },
    merge_ok(node, msg) {
      if (!exceeds(node.state.slots, msg.slots)) node.clearTimer("retry", { peer: msg.src });
    },
  },
  timers: {
    retry(node, { peer }, { waitMs }) {
      offer(node, peer, Math.min(2 * waitMs, LONGEST_WAIT_MS));
    },
  },
};
