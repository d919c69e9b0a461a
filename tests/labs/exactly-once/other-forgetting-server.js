// Each call has its own retry timer, and names the caller's lowest open number, below which the server forgets calls.
// The server places its own clients' orders directly.
const SERVER = "n1";

function attempt(node, { ticket }) {
  const { open } = node.state;
  node.send(SERVER, { type: "execute", ticket, floor: Math.min(...open.keys()), item: open.get(ticket).item });
  node.setTimer("attempt", 300, { ticket });
}

export default {
  title: "Exactly-once calls",
  state: { orders: [], sessions: {}, tickets: 0, open: new Map() },
  durable: ["orders", "sessions", "tickets"],
  on: {
    order(node, msg) {
      const { state } = node;
      if (node.id === SERVER) {
        node.reply(msg, { position: state.orders.push(msg.item) - 1 });
        return;
      }
      const ticket = state.tickets++;
      state.open.set(ticket, msg);
      attempt(node, { ticket });
    },
    execute(node, { src, ticket, floor, item }) {
      const { orders, sessions } = node.state;
      sessions[src] ??= { floor: 0, results: {} };
      const session = sessions[src];
      if (floor > session.floor) {
        session.floor = floor;
        session.results = Object.fromEntries(Object.entries(session.results).filter(([old]) => Number(old) >= floor));
      }
      if (ticket < session.floor) return;
      session.results[ticket] ??= orders.push(item) - 1;
      node.send(src, { type: "result", ticket, position: session.results[ticket] });
    },
    result(node, { ticket, position }) {
      const { open } = node.state;
      if (!open.has(ticket)) return;
      node.reply(open.get(ticket), { position });
      open.delete(ticket);
      node.clearTimer("attempt", { ticket });
    },
  },
  timers: { attempt },
};
