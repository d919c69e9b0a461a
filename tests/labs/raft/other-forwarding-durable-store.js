// Each node forwards its requests under unique ids until it has applied them, and the leader appends an id only once.
// The store and commitIndex are durable, and each follower gets bounded batches on a timer of its own.
const BATCH = 100;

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
    store: {},
    issued: 0,
    pending: {},
    leader: null,
    votes: {},
    links: {},
  },
  durable: ["term", "votedFor", "log", "commitIndex", "store", "issued"],
  start: resetElection,
  timers: {
    election(node) {
      const s = node.state;
      Object.assign(s, { role: "candidate", term: s.term + 1, votedFor: node.id, leader: null });
      s.votes = { [node.id]: true };
      node.broadcast({ type: "vote", term: s.term, length: s.log.length, lastTerm: termAt(s, s.log.length) });
      resetElection(node);
    },
    heartbeat: (node, { peer }) => sendBatch(node, peer),
    resubmit(node) {
      const ids = Object.keys(node.state.pending);
      if (ids.length === 0) return;
      submit(node, ids);
      node.setTimer("resubmit", 250);
    },
  },
  on: {
    read: onRequest,
    write: onRequest,
    cas: onRequest,
    forward: current((node, msg) => {
      if (node.state.role === "leader") appendNew(node, msg.commands);
    }),
    vote: current((node, msg) => {
      const s = node.state;
      const ahead = termAt(s, s.log.length) - msg.lastTerm || s.log.length - msg.length;
      if (ahead > 0 || (s.votedFor ?? msg.src) !== msg.src) return;
      s.votedFor = msg.src;
      resetElection(node);
      node.reply(msg, { term: s.term });
    }),
    vote_ok: current((node, msg) => {
      const s = node.state;
      if (s.role !== "candidate") return;
      s.votes[msg.src] = true;
      if (Object.keys(s.votes).length * 2 > node.nodes.length) lead(node);
    }),
    append: current((node, msg) => {
      const s = node.state;
      Object.assign(s, { role: "follower", leader: msg.src });
      resetElection(node);
      const { term, serial } = msg;
      // Committed entries match those of the leader, so it can resume after them.
      if (termAt(s, msg.after) !== msg.afterTerm) return node.reply(msg, { term, serial, match: s.commitIndex });
      let match = msg.after;
      for (const entry of msg.entries) {
        if (s.log[match]?.term !== entry.term) s.log.splice(match, Infinity, entry);
        match++;
      }
      commit(node, Math.min(msg.commitIndex, match));
      node.reply(msg, { term, serial, match });
    }),
    append_ok: current((node, msg) => {
      const s = node.state;
      if (s.role !== "leader") return;
      const link = s.links[msg.src];
      link.match = Math.max(link.match, msg.match);
      link.after = link.match;
      if (msg.serial === link.serial) link.busy = false;
      const matches = [s.log.length, ...node.peers.map((peer) => s.links[peer].match)].sort((a, b) => b - a);
      const stored = matches[Math.floor(matches.length / 2)];
      if (termAt(s, stored) === s.term) commit(node, stored);
      replicate(node);
    }),
    newer_term: current(() => {}),
  },
};

// Wraps a handler so that it runs only for messages of the current term, after a newer term has been adopted.
function current(handler) {
  return (node, msg) => {
    const s = node.state;
    if (msg.term < s.term) {
      if (msg.type === "vote" || msg.type === "append") node.reply(msg, { type: "newer_term", term: s.term });
      return;
    }
    if (msg.term > s.term) {
      if (s.role === "leader") resetElection(node);
      node.clearTimer("heartbeat");
      Object.assign(s, { role: "follower", term: msg.term, votedFor: null, leader: null });
    }
    handler(node, msg);
  };
}

function resetElection(node) {
  node.setTimer("election", 200, 450);
}

function lead(node) {
  const s = node.state;
  Object.assign(s, { role: "leader", leader: node.id });
  node.clearTimer("election");
  for (const peer of node.peers) s.links[peer] = { after: s.log.length, match: 0, serial: 0, busy: false };
  // A no-op is needed only if earlier entries wait to be committed.
  if (s.commitIndex < s.log.length) s.log.push({ term: s.term });
  for (const peer of node.peers) sendBatch(node, peer);
}

function onRequest(node, msg) {
  const s = node.state;
  const id = `${node.id}/${++s.issued}`;
  if (Object.keys(s.pending).length === 0) node.setTimer("resubmit", 250);
  s.pending[id] = msg;
  submit(node, [id]);
}

function submit(node, ids) {
  const { role, term, leader, pending } = node.state;
  const commands = ids.map((id) => ({ id, op: encode(pending[id]) }));
  if (role === "leader") appendNew(node, commands);
  else if (leader) node.send(leader, { type: "forward", term, commands });
}

// Every log is a prefix of some leader's log, so no log ever holds an id twice.
function appendNew(node, commands) {
  const { term, log } = node.state;
  const known = new Set(log.map(({ id }) => id));
  for (const command of commands) if (!known.has(command.id)) log.push({ term, ...command });
  replicate(node);
}

function replicate(node) {
  const { links, log } = node.state;
  for (const peer of node.peers) if (!links[peer].busy && links[peer].after < log.length) sendBatch(node, peer);
}

function sendBatch(node, peer) {
  const s = node.state;
  const link = s.links[peer];
  link.busy = true;
  node.send(peer, {
    type: "append",
    term: s.term,
    serial: ++link.serial,
    after: link.after,
    afterTerm: termAt(s, link.after),
    entries: s.log.slice(link.after, link.after + BATCH),
    commitIndex: s.commitIndex,
  });
  node.setTimer("heartbeat", 60, { peer });
}

function commit(node, index) {
  const s = node.state;
  while (s.commitIndex < index) {
    const { id, op } = s.log[s.commitIndex++];
    if (!op) continue;
    const result = execute(s.store, op);
    if (s.pending[id]) node.reply(s.pending[id], result);
    delete s.pending[id];
  }
}

function encode({ type, key, value, from, to }) {
  if (type === "read") return [type, key];
  return type === "cas" ? [type, key, to, from] : [type, key, value];
}

function execute(store, [type, key, value, from]) {
  if (type !== "write" && !(key in store)) return { type: "error", code: 20 };
  if (type === "read") return { value: store[key] };
  if (type === "cas" && store[key] !== from) return { type: "error", code: 22 };
  store[key] = value;
  return {};
}

const termAt = (s, index) => s.log[index - 1]?.term ?? 0;
