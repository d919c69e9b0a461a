// A proposer votes through its own acceptor without a message, and resends within a ballot until it is outbid.
// The winner broadcasts Decided, and a node that knows the decision gives it in answer to any Prepare or Accept.
export default {
  title: "Paxos",
  requests: { propose: { value: 99 } },
  state: { promised: 0, accepted: null, decided: null, phase: null, rival: 0, waiting: [] },
  durable: ["promised", "accepted", "decided"],
  timers: { begin, resend },
  on: {
    propose(node, msg) {
      const s = node.state;
      if (s.decided !== null) return node.reply(msg, { value: s.decided });
      s.waiting.push(msg);
      if (s.waiting.length === 1) begin(node);
    },
    prepare(node, msg) {
      if (admit(node, msg)) node.reply(msg, { type: "promise", ballot: msg.ballot, last: node.state.accepted });
    },
    accept(node, msg) {
      if (!admit(node, msg)) return;
      node.state.accepted = { ballot: msg.ballot, value: msg.value };
      node.reply(msg, { type: "accepted", ballot: msg.ballot });
    },
    promise(node, msg) {
      const s = node.state;
      if (!count(s.phase, "prepare", msg)) return;
      if (msg.last && msg.last.ballot > (s.phase.best?.ballot ?? 0)) s.phase.best = msg.last;
      if (!hasMajority(node)) return;
      // The own promise is still for this ballot, because a higher one ends the phase.
      s.accepted = { ballot: msg.ballot, value: (s.phase.best ?? s.waiting[0]).value };
      s.phase = { request: { type: "accept", ...s.accepted }, voters: [node.id] };
      resend(node);
    },
    accepted(node, msg) {
      const { phase } = node.state;
      if (!count(phase, "accept", msg) || !hasMajority(node)) return;
      const { value } = phase.request;
      node.broadcast({ type: "decided", value });
      decide(node, value);
    },
    outbid: (node, msg) => giveWay(node, msg.promised),
    decided: (node, msg) => decide(node, msg.value),
  },
};

// The new ballot exceeds the durable promise and then replaces it, so a restart cannot repeat a ballot.
function begin(node) {
  const s = node.state;
  const size = node.nodes.length;
  s.promised = (Math.floor(Math.max(s.promised, s.rival) / size) + 1) * size + node.nodes.indexOf(node.id);
  s.phase = { request: { type: "prepare", ballot: s.promised }, voters: [node.id], best: s.accepted };
  resend(node);
}

function resend(node) {
  const { request, voters } = node.state.phase;
  for (const peer of node.peers) if (!voters.includes(peer)) node.send(peer, request);
  node.setTimer("resend", 100);
}

// Promises the ballot of a request and returns true, or else tells the sender why not.
function admit(node, msg) {
  const s = node.state;
  if (s.decided === null && msg.ballot >= s.promised) {
    s.promised = msg.ballot;
    giveWay(node, msg.ballot);
    return true;
  }
  if (s.decided === null) node.reply(msg, { type: "outbid", promised: s.promised });
  else node.reply(msg, { type: "decided", value: s.decided });
  return false;
}

// Records an answer, and returns whether it is a new one for the current phase.
function count(phase, type, { src, ballot }) {
  if (phase?.request.type !== type || phase.request.ballot !== ballot || phase.voters.includes(src)) return false;
  phase.voters.push(src);
  return true;
}

function giveWay(node, ballot) {
  const s = node.state;
  s.rival = Math.max(s.rival, ballot);
  if (!s.phase || ballot <= s.phase.request.ballot) return;
  s.phase = null;
  node.clearTimer("resend");
  node.setTimer("begin", 120, 400);
}

function decide(node, value) {
  for (const request of node.state.waiting) node.reply(request, { value });
  Object.assign(node.state, { decided: value, phase: null, waiting: [] });
  node.clearTimer("begin");
  node.clearTimer("resend");
}

const hasMajority = (node) => node.state.phase.voters.length * 2 > node.nodes.length;
