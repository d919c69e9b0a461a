// ABD in which each phase makes one node.call to every node, which filters out duplicates and answers to an old start.
// A version is a count that its writer never reuses and the writer's name, and the lower name wins a tie.
const TIMEOUT_MS = 2000;
const EMPTY = { value: null, version: [0, ""] };

function newer({ version: [count, writer] }, { version: [otherCount, otherWriter] }) {
  return count === otherCount ? writer < otherWriter : count > otherCount;
}

function beginPhase(node, request, body, copy) {
  const phase = node.state.begun++;
  node.state.phases.set(phase, { request, copy, answers: 0 });
  for (const to of node.nodes) node.call(to, { ...body, key: request.key }, TIMEOUT_MS, { phase });
}

// Counts an answer, and returns the phase if that answer ends it.
function countAnswer(node, phase, copy) {
  const open = node.state.phases.get(phase);
  if (!open) return null;
  if (copy && newer(copy, open.copy)) open.copy = copy;
  open.answers += 1;
  if (2 * open.answers <= node.nodes.length) return null;
  node.state.phases.delete(phase);
  return open;
}

const accept = (node, request) => beginPhase(node, request, { type: "query" }, EMPTY);
const abandon = (node, { context }) => void node.state.phases.delete(context.phase);

export default {
  title: "A quorum register",
  state: { copies: {}, issued: 0, begun: 0, phases: new Map() },
  durable: ["copies", "issued"],
  on: {
    read: accept,
    write: accept,
    query(node, msg) {
      node.reply(msg, { copy: node.state.copies[msg.key] ?? EMPTY });
    },
    query_ok(node, msg, { phase }) {
      const ended = countAnswer(node, phase, msg.copy);
      if (!ended) return;
      let { copy } = ended;
      if (ended.request.type === "write") {
        node.state.issued = Math.max(node.state.issued, copy.version[0]) + 1;
        copy = { value: ended.request.value, version: [node.state.issued, node.id] };
      }
      beginPhase(node, ended.request, { type: "store", copy }, copy);
    },
    store(node, msg) {
      const { copies } = node.state;
      if (newer(msg.copy, copies[msg.key] ?? EMPTY)) copies[msg.key] = msg.copy;
      node.reply(msg);
    },
    store_ok(node, _msg, { phase }) {
      const ended = countAnswer(node, phase);
      if (ended) node.reply(ended.request, ended.request.type === "read" ? { value: ended.copy.value } : {});
    },
  },
  timeouts: { query: abandon, store: abandon },
};
