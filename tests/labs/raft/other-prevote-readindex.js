// Raft with pre-vote, a no-op at the start of each term, ReadIndex, and conflict hints that skip a term at a time.
// Requests that arrive together share one round of AppendEntries, and a write that can no longer commit gets code 11.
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
    hearsLeader: false,
    preVotes: null,
    votes: [],
    followers: {},
    round: 0,
    hurried: false,
    reads: [],
    writes: {},
  },
  durable: ["term", "votedFor", "log"],
  start: resetElection,
  timers: {
    election(node) {
      node.state.preVotes = [node.id];
      canvass(node, "pre_vote");
    },
    silence(node) {
      node.state.hearsLeader = false;
    },
    heartbeat,
  },
  on: {
    read: onRequest,
    write: onRequest,
    cas: onRequest,
    pre_vote(node, msg) {
      const s = node.state;
      const granted = inTerm(node, msg) && s.role !== "leader" && !s.hearsLeader && isUpToDate(s, msg);
      node.reply(msg, { term: s.term, granted });
    },
    pre_vote_ok(node, msg) {
      const s = node.state;
      if (!inTerm(node, msg) || !s.preVotes || !tally(node, s.preVotes, msg)) return;
      Object.assign(s, { role: "candidate", term: s.term + 1, votedFor: node.id, votes: [node.id], preVotes: null });
      canvass(node, "vote");
    },
    vote(node, msg) {
      const s = node.state;
      const granted = inTerm(node, msg) && (s.votedFor ?? msg.src) === msg.src && isUpToDate(s, msg);
      if (granted) {
        Object.assign(s, { votedFor: msg.src, preVotes: null });
        resetElection(node);
      }
      node.reply(msg, { term: s.term, granted });
    },
    vote_ok(node, msg) {
      const s = node.state;
      if (!inTerm(node, msg) || s.role !== "candidate" || !tally(node, s.votes, msg)) return;
      Object.assign(s, { role: "leader", preVotes: null });
      for (const peer of node.peers) s.followers[peer] = { next: s.log.length + 1, match: 0, round: 0 };
      s.log.push({ term: s.term });
      node.clearTimer("election");
      heartbeat(node);
    },
    append(node, msg) {
      const s = node.state;
      if (!inTerm(node, msg)) return node.reply(msg, { type: "outdated", term: s.term });
      Object.assign(s, { role: "follower", preVotes: null, hearsLeader: true });
      resetElection(node);
      node.setTimer("silence", 150);
      const { term, round, prevIndex, entries } = msg;
      if (termAt(s, prevIndex) !== msg.prevTerm) {
        return node.reply(msg, { type: "conflict", term, round, retryAt: conflictStart(s, prevIndex) });
      }
      entries.forEach((entry, offset) => {
        if (termAt(s, prevIndex + offset + 1) !== entry.term) s.log.splice(prevIndex + offset, Infinity, entry);
      });
      const match = prevIndex + entries.length;
      commit(node, Math.min(msg.commitIndex, match));
      node.reply(msg, { term, round, match });
    },
    append_ok(node, msg) {
      const s = node.state;
      const follower = confirm(node, msg);
      if (!follower) return;
      follower.match = Math.max(follower.match, msg.match);
      follower.next = Math.max(follower.next, follower.match + 1);
      const stored = reachedByMajority(node, "match");
      if (termAt(s, stored) === s.term) commit(node, stored);
      serveReads(node);
    },
    conflict(node, msg) {
      const follower = confirm(node, msg);
      if (!follower) return;
      const next = Math.max(follower.match + 1, msg.retryAt);
      if (next >= follower.next) return;
      follower.next = next;
      sendAppend(node, msg.src);
    },
    outdated: inTerm,
  },
};

function onRequest(node, msg) {
  const s = node.state;
  if (s.role !== "leader") return node.reply(msg, error(11));
  if (msg.type === "read") {
    s.reads.push({ msg, round: s.round + 1 });
  } else {
    const change = msg.type === "cas" ? { from: msg.from, value: msg.to } : { value: msg.value };
    s.log.push({ term: s.term, type: msg.type, key: msg.key, ...change });
    s.writes[`${s.term}/${s.log.length}`] = { msg, term: s.term };
  }
  if (!s.hurried) node.setTimer("heartbeat", 5);
  s.hurried = true;
}

// Adopts a newer term, and returns whether the message belongs to the current one.
function inTerm(node, { term }) {
  const s = node.state;
  if (term <= s.term) return term === s.term;
  if (s.role === "leader") {
    node.clearTimer("heartbeat");
    resetElection(node);
    for (const { msg } of s.reads) node.reply(msg, error(11));
  }
  Object.assign(s, { role: "follower", term, votedFor: null, preVotes: null, reads: [] });
  return true;
}

function resetElection(node) {
  node.setTimer("election", 250, 500);
}

function canvass(node, type) {
  const s = node.state;
  node.broadcast({ type, term: s.term, lastIndex: s.log.length, lastTerm: termAt(s, s.log.length) });
  resetElection(node);
}

function tally(node, voters, { src, granted }) {
  if (granted && !voters.includes(src)) voters.push(src);
  return voters.length * 2 > node.nodes.length;
}

function heartbeat(node) {
  node.state.round++;
  node.state.hurried = false;
  for (const peer of node.peers) sendAppend(node, peer);
  node.setTimer("heartbeat", 70);
}

function sendAppend(node, peer) {
  const s = node.state;
  const { term, round, commitIndex } = s;
  const prevIndex = s.followers[peer].next - 1;
  const entries = s.log.slice(prevIndex);
  node.send(peer, { type: "append", term, round, prevIndex, prevTerm: termAt(s, prevIndex), entries, commitIndex });
}

// Returns the index just past a log that is too short, or else the first index of the conflicting term.
function conflictStart(s, index) {
  if (index > s.log.length) return s.log.length + 1;
  return s.log.findIndex(({ term }) => term === termAt(s, index)) + 1;
}

// Notes the round that a reply confirms. Returns the sender's record, unless the reply is out of date.
function confirm(node, msg) {
  if (!inTerm(node, msg) || node.state.role !== "leader") return null;
  const follower = node.state.followers[msg.src];
  follower.round = Math.max(follower.round, msg.round);
  return follower;
}

// The leader is never behind a follower, so half of the followers complete a majority.
function reachedByMajority(node, field) {
  const values = node.peers.map((peer) => node.state.followers[peer][field]).sort((a, b) => b - a);
  return values[Math.floor(node.nodes.length / 2) - 1];
}

function serveReads(node) {
  const s = node.state;
  if (termAt(s, s.commitIndex) !== s.term) return;
  const confirmed = reachedByMajority(node, "round");
  for (const { msg, round } of s.reads) if (round <= confirmed) node.reply(msg, execute(s.store, msg));
  s.reads = s.reads.filter(({ round }) => round > confirmed);
}

function commit(node, index) {
  const s = node.state;
  if (index <= s.commitIndex) return;
  while (s.commitIndex < index) {
    const entry = s.log[s.commitIndex++];
    if (entry.type) answerWrite(node, `${entry.term}/${s.commitIndex}`, execute(s.store, entry));
  }
  // No entry can be committed after one of a later term.
  for (const [id, { term }] of Object.entries(s.writes)) if (term < termAt(s, index)) answerWrite(node, id, error(11));
}

function answerWrite(node, id, result) {
  const { writes } = node.state;
  if (writes[id]) node.reply(writes[id].msg, result);
  delete writes[id];
}

function execute(store, { type, key, from, value }) {
  if (type !== "write" && !(key in store)) return error(20);
  if (type === "read") return { value: store[key] };
  if (type === "cas" && store[key] !== from) return error(22);
  store[key] = value;
  return {};
}

const error = (code) => ({ type: "error", code });
const termAt = (s, index) => s.log[index - 1]?.term ?? 0;
const isUpToDate = (s, msg) => (msg.lastTerm - termAt(s, s.log.length) || msg.lastIndex - s.log.length) >= 0;
