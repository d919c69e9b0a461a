// Raft over node.call, where a reply is read against its call's context and nextIndex backs up in doubling steps.
// There are no no-ops, reads go through the log, and whichever leader commits an entry answers its client.
const CALL_MS = 300;
const BATCH = 64;

export default {
  title: "Raft",
  workload: "lin-kv",
  roles: ["follower", "candidate", "leader"],
  show: { headline: "term", log: "log", commit: "commitIndex" },
  state: {
    role: "follower",
    term: 0,
    votedFor: null,
    log: [],
    commitIndex: 0,
    store: new Map(),
    votes: 0,
    progress: {},
  },
  durable: ["term", "votedFor", "log"],
  start: resetElection,
  timers: {
    election(node) {
      const s = node.state;
      Object.assign(s, { role: "candidate", term: s.term + 1, votedFor: node.id, votes: 1 });
      const request = { type: "request_vote", term: s.term, size: s.log.length, lastTerm: termAt(s, s.log.length) };
      for (const peer of node.peers) node.call(peer, { ...request }, CALL_MS, { term: s.term });
      resetElection(node);
    },
    heartbeat,
  },
  timeouts: {
    // The next election or heartbeat takes the place of a retry.
    request_vote() {},
    append_entries(node, { to, context }) {
      if (isStill(node.state, "leader", context) && context.hasEntries) node.state.progress[to].busy = false;
    },
  },
  on: {
    read: onRequest,
    write: onRequest,
    cas: onRequest,
    request_vote(node, msg) {
      const s = node.state;
      observe(node, msg);
      const isUpToDate = (msg.lastTerm - termAt(s, s.log.length) || msg.size - s.log.length) >= 0;
      const granted = msg.term === s.term && (s.votedFor ?? msg.src) === msg.src && isUpToDate;
      if (granted) {
        s.votedFor = msg.src;
        resetElection(node);
      }
      node.reply(msg, { term: s.term, granted });
    },
    request_vote_ok(node, msg, call) {
      const s = node.state;
      observe(node, msg);
      if (!isStill(s, "candidate", call) || !msg.granted) return;
      // A call has at most one reply, so no voter counts twice.
      if (!isMajority(node, ++s.votes)) return;
      s.role = "leader";
      for (const peer of node.peers) {
        s.progress[peer] = { nextIndex: s.log.length + 1, matchIndex: 0, stride: 1, busy: false };
      }
      node.clearTimer("election");
      heartbeat(node);
    },
    append_entries(node, msg) {
      const s = node.state;
      observe(node, msg);
      const { prevIndex, entries } = msg;
      if (msg.term === s.term) {
        s.role = "follower";
        resetElection(node);
      }
      const success = msg.term === s.term && termAt(s, prevIndex) === msg.prevTerm;
      if (success) {
        const fresh = entries.findIndex(({ term }, offset) => term !== termAt(s, prevIndex + offset + 1));
        if (fresh >= 0) s.log = s.log.slice(0, prevIndex + fresh).concat(entries.slice(fresh));
        commit(node, Math.min(msg.leaderCommit, prevIndex + entries.length));
      }
      node.reply(msg, { term: s.term, success });
    },
    append_entries_ok(node, msg, call) {
      const s = node.state;
      observe(node, msg);
      if (!isStill(s, "leader", call)) return;
      const peer = s.progress[msg.src];
      if (call.hasEntries) peer.busy = false;
      if (msg.success) {
        peer.matchIndex = Math.max(peer.matchIndex, call.lastIndex);
        peer.nextIndex = peer.matchIndex + 1;
        const copies = 1 + node.peers.filter((id) => s.progress[id].matchIndex >= call.lastIndex).length;
        if (isMajority(node, copies) && termAt(s, call.lastIndex) === s.term) commit(node, call.lastIndex);
        replicate(node);
      } else if (call.nextIndex === peer.nextIndex) {
        peer.nextIndex = Math.max(peer.matchIndex + 1, peer.nextIndex - peer.stride);
        peer.stride *= 2;
        callAppend(node, msg.src);
      }
    },
  },
};

function onRequest(node, msg) {
  const s = node.state;
  if (s.role !== "leader") return node.reply(msg, { type: "error", code: 11 });
  s.log.push({ term: s.term, msg });
  replicate(node);
}

function observe(node, { term }) {
  const s = node.state;
  if (term <= s.term) return;
  if (s.role === "leader") {
    node.clearTimer("heartbeat");
    resetElection(node);
  }
  Object.assign(s, { role: "follower", term, votedFor: null });
}

function resetElection(node) {
  node.setTimer("election", 300, 600);
}

function heartbeat(node) {
  for (const peer of node.peers) callAppend(node, peer);
  node.setTimer("heartbeat", 90);
}

function replicate(node) {
  const { progress, log } = node.state;
  for (const peer of node.peers) {
    if (!progress[peer].busy && progress[peer].nextIndex <= log.length) callAppend(node, peer);
  }
}

// At most one open call for each follower carries entries.
function callAppend(node, peer) {
  const s = node.state;
  const { nextIndex, busy } = s.progress[peer];
  const entries = busy ? [] : s.log.slice(nextIndex - 1, nextIndex - 1 + BATCH);
  const hasEntries = entries.length > 0;
  if (hasEntries) s.progress[peer].busy = true;
  const request = {
    type: "append_entries",
    term: s.term,
    prevIndex: nextIndex - 1,
    prevTerm: termAt(s, nextIndex - 1),
    entries,
    leaderCommit: s.commitIndex,
  };
  const context = { term: s.term, nextIndex, lastIndex: nextIndex - 1 + entries.length, hasEntries };
  node.call(peer, request, CALL_MS, context);
}

function commit(node, index) {
  const s = node.state;
  while (s.commitIndex < index) {
    const { msg } = s.log[s.commitIndex++];
    const result = execute(s.store, msg);
    if (s.role === "leader") node.reply(msg, result);
  }
}

function execute(store, { type, key, value, from, to }) {
  if (type !== "write" && !store.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { value: store.get(key) };
  if (type === "cas" && store.get(key) !== from) return { type: "error", code: 22 };
  store.set(key, type === "cas" ? to : value);
  return {};
}

const termAt = (s, index) => s.log[index - 1]?.term ?? 0;
const isStill = (s, role, call) => s.role === role && s.term === call.term;
const isMajority = (node, count) => count * 2 > node.nodes.length;
