// Each phase is a set of calls with timeouts, and a ballot is a pair [counter, position] kept under other field names.
// No decision is announced: each node learns it through a ballot of its own, with a bounded back-off after a failure.
const CALL_MS = 150;

export default {
  title: "Paxos",
  requests: { propose: { value: 99 } },
  state: { floor: [0, 0], vote: null, counter: 0, poll: null, failures: 0, outcome: null, clients: [] },
  durable: ["floor", "vote", "counter"],
  timers: { attempt },
  timeouts: { reserve: onSilence, store: onSilence },
  on: {
    propose(node, msg) {
      const s = node.state;
      if (s.outcome !== null) return node.reply(msg, { value: s.outcome });
      s.clients.push(msg);
      if (s.clients.length === 1) attempt(node);
    },
    reserve(node, msg) {
      const s = node.state;
      if (compare(msg.rank, s.floor) > 0) s.floor = msg.rank;
      node.reply(msg, { floor: s.floor, vote: s.vote });
    },
    store(node, msg) {
      const s = node.state;
      if (compare(msg.rank, s.floor) >= 0) {
        s.floor = msg.rank;
        s.vote = { rank: msg.rank, choice: msg.choice };
      }
      node.reply(msg, { floor: s.floor });
    },
    reserve_ok(node, msg, request) {
      const answers = collect(node, msg, request);
      if (!answers) return;
      const [latest] = answers.map(({ vote }) => vote).filter(Boolean).sort((a, b) => compare(b.rank, a.rank));
      const choice = latest ? latest.choice : node.state.clients[0].value;
      callAll(node, { type: "store", rank: request.rank, choice });
    },
    store_ok(node, msg, request) {
      if (!collect(node, msg, request)) return;
      for (const client of node.state.clients) node.reply(client, { value: request.choice });
      Object.assign(node.state, { outcome: request.choice, poll: null, clients: [] });
    },
  },
};

function attempt(node) {
  const s = node.state;
  s.counter = Math.max(s.counter, s.floor[0]) + 1;
  callAll(node, { type: "reserve", rank: [s.counter, node.nodes.indexOf(node.id)] });
}

function callAll(node, request) {
  node.state.poll = { type: request.type, rank: request.rank, answers: [], silent: 0 };
  for (const id of node.nodes) node.call(id, { ...request }, CALL_MS, request);
}

// Returns the answers once a majority agrees. A call has at most one reply, so no acceptor counts twice.
function collect(node, msg, request) {
  const s = node.state;
  s.counter = Math.max(s.counter, msg.floor[0]);
  if (!isCurrent(s.poll, request)) return null;
  if (compare(msg.floor, request.rank) > 0) backOff(node);
  else s.poll.answers.push(msg);
  return s.poll && isMajority(node, s.poll.answers.length) ? s.poll.answers : null;
}

function onSilence(node, { context }) {
  const { poll } = node.state;
  if (!isCurrent(poll, context)) return;
  poll.silent++;
  if (!isMajority(node, node.nodes.length - poll.silent)) backOff(node);
}

function backOff(node) {
  const s = node.state;
  s.poll = null;
  s.failures = Math.min(s.failures + 1, 3);
  node.setTimer("attempt", 80, 200 + 100 * s.failures);
}

const compare = (a, b) => a[0] - b[0] || a[1] - b[1];
const isCurrent = (poll, { type, rank }) => poll?.type === type && compare(poll.rank, rank) === 0;
const isMajority = (node, count) => count * 2 > node.nodes.length;
