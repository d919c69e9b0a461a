// Each order is a node.call that is repeated with a capped back-off, under an id of caller, start and count.
// The server keeps a durable map from ids to positions.
const SERVER = "n1";
const FIRST_WAIT_MS = 100;
const LONGEST_WAIT_MS = 800;

export default {
  title: "Exactly-once calls",
  state: { orders: [], positions: new Map(), boots: 0, count: 0 },
  durable: ["orders", "positions", "boots"],
  start(node) {
    node.state.boots += 1;
  },
  on: {
    order(node, request) {
      const id = `${node.id}/${node.state.boots}/${node.state.count++}`;
      node.call(SERVER, { type: "place", id, item: request.item }, FIRST_WAIT_MS, { request, waitMs: FIRST_WAIT_MS });
    },
    place(node, msg) {
      const { orders, positions } = node.state;
      if (!positions.has(msg.id)) positions.set(msg.id, orders.push(msg.item) - 1);
      node.reply(msg, { position: positions.get(msg.id) });
    },
    place_ok(node, { position }, { request }) {
      node.reply(request, { position });
    },
  },
  timeouts: {
    place(node, { to, body, context }) {
      const waitMs = Math.min(2 * context.waitMs, LONGEST_WAIT_MS);
      node.call(to, body, waitMs, { request: context.request, waitMs });
    },
  },
};
