// A caller sends its orders in numbered batches, one at a time, and repeats a batch until it is answered.
// The server remembers only each caller's latest batch and its first position, and ignores older batches.
const SERVER = "n1";

function transmit(node) {
  const { batch, sent } = node.state;
  node.send(SERVER, { type: "append", batch, items: sent.map(({ item }) => item) });
  node.setTimer("resend", 150, 250);
}

function nextBatch(node) {
  const { state } = node;
  if (state.sent.length > 0 || state.queued.length === 0) return;
  state.sent = state.queued.splice(0);
  state.batch += 1;
  transmit(node);
}

export default {
  title: "Exactly-once calls",
  state: { orders: [], latest: {}, batch: 0, queued: [], sent: [] },
  durable: ["orders", "latest", "batch"],
  on: {
    order(node, msg) {
      node.state.queued.push(msg);
      nextBatch(node);
    },
    append(node, { src, batch, items }) {
      const { orders, latest } = node.state;
      if (batch > (latest[src]?.batch ?? 0)) {
        latest[src] = { batch, first: orders.length };
        orders.push(...items);
      }
      if (batch === latest[src].batch) node.send(src, { type: "appended", ...latest[src] });
    },
    appended(node, { batch, first }) {
      if (batch !== node.state.batch) return;
      node.state.sent.splice(0).forEach((request, offset) => node.reply(request, { position: first + offset }));
      node.clearTimer("resend");
      nextBatch(node);
    },
  },
  timers: { resend: transmit },
};
