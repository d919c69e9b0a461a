// Acceptors announce each Accepted to all nodes, and every node learns the value by counting them for each ballot.
// A proposer retries with a new ballot after a random wait, which starts again when it promises another node's ballot.
export default {
  title: "Paxos",
  requests: { propose: { value: 99 } },
  state: { promised: 0, accepted: null, round: 0, attempt: null, votes: {}, chosen: null, waiting: [] },
  durable: ["promised", "accepted", "round"],
  timers: { retry: beginBallot },
  on: {
    propose(node, msg) {
      const s = node.state;
      if (s.chosen !== null) return node.reply(msg, { value: s.chosen });
      s.waiting.push(msg);
      if (s.waiting.length === 1) beginBallot(node);
    },
    prepare(node, msg) {
      const s = node.state;
      const isNew = msg.ballot > s.promised;
      if (!admit(node, msg)) return;
      node.send(msg.src, { type: "promise", ballot: msg.ballot, accepted: s.accepted });
      if (isNew && msg.src !== node.id && s.waiting.length > 0) retryLater(node);
    },
    promise(node, { src, ballot, accepted }) {
      const s = node.state;
      if (s.attempt?.ballot !== ballot) return;
      s.attempt.reports[src] = accepted;
      const reports = Object.values(s.attempt.reports);
      if (!isMajority(node, reports)) return;
      const [highest] = reports.filter(Boolean).sort((a, b) => b.ballot - a.ballot);
      s.attempt = null;
      sendToAll(node, { type: "accept", ballot, value: (highest ?? s.waiting[0]).value });
    },
    accept(node, msg) {
      if (!admit(node, msg)) return;
      const { ballot, value } = msg;
      node.state.accepted = { ballot, value };
      sendToAll(node, { type: "accepted", ballot, value });
    },
    accepted(node, { src, ballot, value }) {
      const s = node.state;
      if (s.chosen !== null) return;
      const voters = s.votes[ballot] ?? [];
      if (voters.includes(src)) return;
      s.votes[ballot] = [...voters, src];
      if (!isMajority(node, s.votes[ballot])) return;
      for (const request of s.waiting) node.reply(request, { value });
      Object.assign(s, { chosen: value, attempt: null, votes: {}, waiting: [] });
      node.clearTimer("retry");
    },
    refused(node, { promised }) {
      node.state.round = Math.max(node.state.round, roundOf(node, promised));
    },
  },
};

function beginBallot(node) {
  const s = node.state;
  s.round = Math.max(s.round, roundOf(node, s.promised)) + 1;
  const ballot = s.round * node.nodes.length + node.nodes.indexOf(node.id);
  s.attempt = { ballot, reports: {} };
  sendToAll(node, { type: "prepare", ballot });
  retryLater(node);
}

// Promises the ballot of a message or refuses it, and returns whether it was promised.
function admit(node, { src, ballot }) {
  const s = node.state;
  if (ballot < s.promised) node.send(src, { type: "refused", promised: s.promised });
  else s.promised = ballot;
  return ballot === s.promised;
}

function sendToAll(node, body) {
  for (const id of node.nodes) node.send(id, body);
}

const retryLater = (node) => node.setTimer("retry", 150, 400);
const roundOf = (node, ballot) => Math.floor(ballot / node.nodes.length);
const isMajority = (node, list) => list.length * 2 > node.nodes.length;
