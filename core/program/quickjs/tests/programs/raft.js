// Raft as a linearizable store (Ongaro and Ousterhout 2014, Figure 2). Reads go through the log. The benchmarks use it too.

export default {
  title: "Raft store",
  workload: "lin-kv",
  roles: ["follower", "candidate", "leader"],
  state: { role: "follower", term: 0, votedFor: null, log: [], commit: 0, votes: [], next: {}, match: {}, values: {} },
  durable: ["term", "votedFor", "log"],
  show: { log: "log", commit: "commit" },
  start: resetTimeout,
  on: {
    read: append,
    write: append,
    cas: append,
    vote(node, msg) {
      const { state } = node;
      const isUpToDate = (msg.lastTerm - termAt(state, state.log.length) || msg.lastIndex - state.log.length) >= 0;
      const granted = isCurrent(node, msg.term) && (state.votedFor ?? msg.src) === msg.src && isUpToDate;
      if (granted) {
        state.votedFor = msg.src;
        resetTimeout(node);
      }
      node.reply(msg, { term: state.term, granted });
    },
    vote_ok(node, msg) {
      const { state } = node;
      if (!isCurrent(node, msg.term) || !msg.granted || state.role !== "candidate" || state.votes.includes(msg.src)) return;
      if (state.votes.push(msg.src) <= node.nodes.length / 2) return;
      state.role = "leader";
      for (const peer of node.peers) [state.next[peer], state.match[peer]] = [state.log.length + 1, 0];
      node.clearTimer("election");
      replicate(node);
    },
    entries(node, msg) {
      const { state } = node;
      if (!isCurrent(node, msg.term)) return node.reply(msg, { term: state.term });
      state.role = "follower";
      resetTimeout(node);
      if (termAt(state, msg.after) !== msg.afterTerm) return node.reply(msg, { term: state.term });
      let match = msg.after;
      for (const entry of msg.entries) {
        if (termAt(state, ++match) !== entry.term) state.log.splice(match - 1, Infinity, entry);
      }
      commitUpTo(node, Math.min(msg.commit, match));
      node.reply(msg, { term: state.term, match });
    },
    entries_ok(node, { src, term, match }) {
      const { state } = node;
      if (!isCurrent(node, term) || state.role !== "leader") return;
      state.match[src] = Math.max(state.match[src], match ?? 0);
      state.next[src] = state.match[src] + 1;
      const copies = 1 + node.peers.filter((peer) => state.match[peer] >= match).length;
      if (copies > node.nodes.length / 2 && termAt(state, match) === term) commitUpTo(node, match);
    },
  },
  timers: {
    election(node) {
      const state = Object.assign(node.state, { role: "candidate", term: node.state.term + 1, votedFor: node.id, votes: [node.id] });
      node.broadcast({ type: "vote", term: state.term, lastIndex: state.log.length, lastTerm: termAt(state, state.log.length) });
      resetTimeout(node);
    },
    heartbeat: replicate,
  },
};

function termAt(state, index) {
  return state.log[index - 1]?.term ?? 0;
}

function resetTimeout(node) {
  node.setTimer("election", 150, 300);
}

function isCurrent(node, term) {
  if (term > node.state.term) {
    if (node.state.role === "leader") resetTimeout(node);
    Object.assign(node.state, { role: "follower", term, votedFor: null });
  }
  return term === node.state.term;
}

function append(node, request) {
  if (node.state.role !== "leader") return node.reply(request, { type: "error", code: 11 });
  node.state.log.push({ term: node.state.term, request });
  replicate(node);
}

function replicate({ state, peers, send, setTimer }) {
  if (state.role !== "leader") return;
  for (const peer of peers) {
    const [{ term, commit, log }, after] = [state, state.next[peer] - 1];
    send(peer, { type: "entries", term, commit, after, afterTerm: termAt(state, after), entries: log.slice(after) });
  }
  setTimer("heartbeat", 50);
}

function commitUpTo({ state, reply }, index) {
  while (state.commit < index) {
    const { request } = state.log[state.commit++];
    const result = execute(state.values, request);
    if (state.role === "leader") reply(request, result);
  }
}

function execute(values, { type, key, value, from, to }) {
  if (type !== "write" && !(key in values)) return { type: "error", code: 20 };
  if (type === "read") return { value: values[key] };
  if (type === "cas" && values[key] !== from) return { type: "error", code: 22 };
  values[key] = value ?? to;
  return {};
}
