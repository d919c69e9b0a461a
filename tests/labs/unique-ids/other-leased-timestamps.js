// An id is a text of a timestamp that always grows and the node's name.
// A durable ceiling stays above all timestamps so far, and a restarted node continues from it whatever its clock says.
const LEASE = 1000;

export default {
  title: "Unique ids",
  state: { stamp: 0, ceiling: 0 },
  durable: ["ceiling"],
  start({ state }) {
    state.stamp = state.ceiling;
  },
  on: {
    generate(node, msg) {
      const { state } = node;
      state.stamp = Math.max(state.stamp + 1, Math.floor(node.now()));
      if (state.stamp >= state.ceiling) state.ceiling = state.stamp + LEASE;
      node.reply(msg, { id: `${state.stamp.toString(36)}@${node.id}` });
    },
  },
};
