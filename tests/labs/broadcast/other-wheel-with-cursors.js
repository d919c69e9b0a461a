// The nodes form a wheel, with quick spokes to the first node and a slow rim. Each link repeats the unconfirmed end
// of the list of values, with the confirmation for the other direction, and falls silent when nothing is owed.
const SPOKE_MS = 150;
const RIM_MS = 500;

function neighbours({ id, nodes }) {
  const [hub, ...rim] = nodes;
  if (id === hub) return rim;
  const place = rim.indexOf(id);
  return [hub, rim.at(place - 1), rim[(place + 1) % rim.length]];
}

function schedule(node) {
  const { id, nodes, state } = node;
  for (const [peer, link] of state.links) {
    if (link.armed || (link.owed === 0 && link.confirmed === state.messages.length)) continue;
    link.armed = true;
    node.setTimer("flush", [id, peer].includes(nodes[0]) ? SPOKE_MS : RIM_MS, { peer });
  }
}

function learn(node, values) {
  const { messages } = node.state;
  for (const value of values) if (!messages.includes(value)) messages.push(value);
  schedule(node);
}

export default {
  title: "Broadcast",
  state: { messages: [], links: new Map() },
  durable: ["messages"],
  start(node) {
    for (const peer of neighbours(node)) node.state.links.set(peer, { confirmed: 0, owed: 0, armed: false });
    schedule(node);
  },
  on: {
    broadcast(node, msg) {
      learn(node, [msg.message]);
      node.reply(msg);
    },
    read(node, msg) {
      node.reply(msg, { messages: node.state.messages });
    },
    segment(node, { src, values, end, confirms }) {
      const link = node.state.links.get(src);
      link.confirmed = Math.max(link.confirmed, confirms);
      if (values.length > 0) link.owed = Math.max(link.owed, end);
      learn(node, values);
    },
  },
  timers: {
    flush(node, { peer }) {
      const { messages, links } = node.state;
      const link = links.get(peer);
      const values = messages.slice(link.confirmed);
      if (values.length > 0 || link.owed > 0) {
        node.send(peer, { type: "segment", values, end: messages.length, confirms: link.owed });
      }
      link.owed = 0;
      link.armed = false;
      schedule(node);
    },
  },
};
