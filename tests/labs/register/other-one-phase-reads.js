// ABD without timers, in which a version is one number whose remainder names the writer, and answers go into the
// node's own copy. A read skips its store if a whole quorum already has the newest version.
const copyOf = (node, key) => node.state.copies[key] ?? { stamp: 0, value: null };

function keep(node, key, copy) {
  if (copy.stamp > copyOf(node, key).stamp) node.state.copies[key] = { ...copy };
}

function beginPhase(node, body, fields) {
  const tag = node.state.tags++;
  node.state.open[tag] = { ...fields, stamps: {} };
  node.broadcast({ ...body, tag, key: fields.request.key });
}

// Notes a peer's answer, and returns the phase if the peers so far and this node make a quorum.
function endPhase(node, { tag, src }, stamp) {
  const phase = node.state.open[tag];
  if (!phase) return null;
  phase.stamps[src] = stamp;
  if (Object.keys(phase.stamps).length < Math.floor(node.nodes.length / 2)) return null;
  delete node.state.open[tag];
  return phase;
}

const accept = (node, request) => beginPhase(node, { type: "get" }, { request });

export default {
  title: "A quorum register",
  state: { copies: {}, tags: 0, open: {} },
  durable: ["copies", "tags"],
  on: {
    read: accept,
    write: accept,
    get(node, { src, tag, key }) {
      node.send(src, { type: "got", tag, key, copy: copyOf(node, key) });
    },
    got(node, msg) {
      keep(node, msg.key, msg.copy);
      const phase = endPhase(node, msg, msg.copy.stamp);
      if (!phase) return;
      const { request, stamps } = phase;
      const { stamp, value } = copyOf(node, msg.key);
      if (request.type === "write") {
        const size = node.nodes.length;
        const next = (Math.floor(stamp / size) + 1) * size + node.nodes.indexOf(node.id);
        const copy = { stamp: next, value: request.value };
        keep(node, msg.key, copy);
        beginPhase(node, { type: "put", copy }, { request, result: {} });
      } else if (Object.values(stamps).every((other) => other === stamp)) {
        node.reply(request, { value });
      } else {
        beginPhase(node, { type: "put", copy: { stamp, value } }, { request, result: { value } });
      }
    },
    put(node, { src, tag, key, copy }) {
      keep(node, key, copy);
      node.send(src, { type: "kept", tag, stamp: copy.stamp });
    },
    kept(node, msg) {
      const phase = endPhase(node, msg, msg.stamp);
      if (phase) node.reply(phase.request, phase.result);
    },
  },
};
