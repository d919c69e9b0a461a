// ABD with one round per key at a time, which serves all requests that were waiting when it began and retries until it
// ends. The round's writes take effect in order and before its reads, so only the last one is stored.
const RETRY_MS = 250;

const copyOf = (node, key) => node.state.copies[key] ?? { value: null, seq: 0, writer: -1 };

function keep(node, key, copy) {
  const own = copyOf(node, key);
  if ((copy.seq - own.seq || copy.writer - own.writer) > 0) node.state.copies[key] = { ...copy };
}

function transmit(node, { key }) {
  const { phase, offer, answered } = node.state.rounds[key];
  const body = offer ? { type: "store", key, phase, copy: offer } : { type: "query", key, phase };
  for (const peer of node.peers) if (!answered.has(peer)) node.send(peer, body);
  node.setTimer("retry", RETRY_MS, { key });
}

function beginPhase(node, key, requests, offer) {
  const { state } = node;
  state.rounds[key] = { phase: `${state.boots}.${state.phases++}`, requests, offer, answered: new Set([node.id]) };
  transmit(node, { key });
}

function beginRound(node, key) {
  const { rounds, waiting } = node.state;
  if (!rounds[key] && waiting[key].length > 0) beginPhase(node, key, waiting[key].splice(0), null);
}

function accept(node, request) {
  (node.state.waiting[request.key] ??= []).push(request);
  beginRound(node, request.key);
}

function answer(node, { src, key, phase, copy }) {
  const round = node.state.rounds[key];
  if (round?.phase !== phase) return;
  if (copy) keep(node, key, copy);
  round.answered.add(src);
  if (round.answered.size <= node.nodes.length / 2) return;
  const { requests, offer } = round;
  if (offer) {
    for (const request of requests) node.reply(request, request.type === "read" ? { value: offer.value } : {});
    delete node.state.rounds[key];
    node.clearTimer("retry", { key });
    beginRound(node, key);
  } else {
    const write = requests.findLast(({ type }) => type === "write");
    const writer = node.nodes.indexOf(node.id);
    if (write) keep(node, key, { value: write.value, seq: copyOf(node, key).seq + 1, writer });
    beginPhase(node, key, requests, { ...copyOf(node, key) });
  }
}

export default {
  title: "A quorum register",
  state: { copies: {}, boots: 0, phases: 0, waiting: {}, rounds: {} },
  durable: ["copies", "boots"],
  start(node) {
    node.state.boots += 1;
  },
  on: {
    read: accept,
    write: accept,
    query(node, msg) {
      node.reply(msg, { key: msg.key, phase: msg.phase, copy: copyOf(node, msg.key) });
    },
    store(node, msg) {
      keep(node, msg.key, msg.copy);
      node.reply(msg, { key: msg.key, phase: msg.phase });
    },
    query_ok: answer,
    store_ok: answer,
  },
  timers: { retry: transmit },
};
