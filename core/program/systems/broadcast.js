// Reliable and ordered broadcast (Kleppmann's lecture notes; Lamport 1978).
//
// A node *receives* a message from the network, and *delivers* it to its application. Between the
// two it may hold the message back, and each mode's `waitsFor` says for how long. The
// application is a number that starts at 1. Its operations, +10 and ×2, do not commute.

// #region Types and constants
/** @import { Message, Node, Program, Run, Snapshot, Witness } from "quorum-playground/program" */
/**
 * @typedef {object} Update
 * @property {string} id The first message of n2 is `n2.1`.
 * @property {string} sender
 * @property {number} count
 * @property {string} operation `add`, `double`, or a name such as `m1`, which changes no value.
 * @property {number} stamp Its number from the sequencer, or its Lamport timestamp.
 *
 * @typedef {object} State
 * @property {"new" | "running" | "failed"} status
 * @property {number} value
 * @property {number} count The number of its own broadcasts.
 * @property {Update[]} held Received, but not yet delivered.
 * @property {Update[]} delivered
 * @property {number} clock The Lamport clock, or the sequencer's last number.
 * @property {Record<string, number>} heard The last Lamport timestamp from each peer.
 *
 * @typedef {Pick<Node<State>, "peers" | "params" | "state">} View What a node knows.
 *
 * @typedef {object} Mode
 * @property {(node: Node<State>, update: Update) => void} broadcast
 * @property {(node: Node<State>, update: Update, from: string) => void} receive
 * @property {(view: View, update: Update) => string | null} waitsFor Names the message or the peers
 *   that a held update waits for. Returns null if the update can be delivered.
 */

const SEQUENCER = "n1";
const NOTES = "Kleppmann, “Broadcast algorithms”";
const LAMPORT = "Lamport 1978";
// #endregion

/** Delivers each held message that waits for nothing. @param {Node<State>} node */
function deliverReady(node) {
  const { state } = node;
  for (let update = nextToDeliver(node); update; update = nextToDeliver(node)) {
    checkOrder(node, update);
    state.held.splice(state.held.indexOf(update), 1);
    state.delivered.push(update);
    state.value = resultOf(state.value, update);
    const source = node.params.mode === "lamport" ? LAMPORT : NOTES;
    const more = nextToDeliver(node) ? ", and a held message follows" : "";
    if (isNamed(update)) node.why(`delivers ${update.operation} (${update.id})${more}`, source, { decided: "delivery" });
    else node.why(`delivers ${update.id}: ${signOf(update)} gives ${state.value}${more}`, source, { decided: "delivery" });
  }
}

/** Returns whether the mode's order lets a held update be delivered. @type {(node: Node<State>, update: Update) => boolean} */
function checkOrder(node, update) {
  const { peers, params, state } = node;
  const { id, sender, stamp } = update;
  const isReady = !modeOf(node).waitsFor(node, update);
  if (params.mode === "fifo") {
    const earlier = `earlier message of ${sender}`;
    return node.check([`every ${earlier} is delivered`, `an ${earlier} is undelivered`], isReady);
  }
  if (params.mode === "sequencer") {
    return node.check([`number ${stamp} is next`, `number ${stamp} is out of turn`], isReady);
  }
  if (params.mode !== "lamport") return isReady;
  const first = state.held[0]?.id;
  const silent = silentPeers(state, peers, stamp);
  const heard = `timestamp of at least ${stamp} has come from`;
  return (
    node.check(`${first} is first in the queue`, first === id) &&
    node.check([`a ${heard} every peer`, `no ${heard} ${silent.join(" or ")}`], !silent.length, params.noWait)
  );
}

/** @param {Node<State>} node */
function nextToDeliver(node) {
  return node.state.held.find((update) => !modeOf(node).waitsFor(node, update));
}

// ---- Best-effort broadcast: send one copy to each node ----

/** @type {Mode} */
const bestEffort = {
  broadcast(node, update) {
    node.why(`broadcasts ${update.id}: ${signOf(update)}`, NOTES, { began: "broadcast" });
    sendToAll(node, update);
  },
  receive: enqueue,
  waitsFor: () => null,
};

// ---- Eager reliable broadcast: relay each new message, in case its sender has crashed ----

/** @type {Mode} */
const reliable = {
  ...bestEffort,
  receive(node, update) {
    const isNew = !hasReceived(node.state, update.id);
    enqueue(node, update);
    if (!isNew) return;
    node.broadcast({ type: "update", update });
    node.why(`relays ${update.id} to everyone`, NOTES);
  },
};

// ---- FIFO broadcast: wait for the sender's earlier messages ----

/** @type {Mode} */
const fifo = {
  ...reliable,
  waitsFor({ state }, { sender, count }) {
    const next = 1 + state.delivered.filter((update) => update.sender === sender).length;
    return count > next ? `${sender}.${next}` : null;
  },
};

// ---- Total order with a sequencer: one node numbers the messages ----

/** @type {Mode} */
const sequencer = {
  broadcast(node, update) {
    if (node.id === SEQUENCER) return assignNumber(node, update);
    node.send(SEQUENCER, { type: "submit", update });
    node.why(`submits ${update.id} to the sequencer: ${signOf(update)}`, NOTES, { began: "submission" });
  },
  receive: enqueue,
  waitsFor({ state }, { stamp }) {
    const next = state.delivered.length + 1;
    return stamp > next ? `number ${next}` : null;
  },
};

/** Runs only at the sequencer. @type {(node: Node<State>, update: Update) => void} */
function assignNumber(node, update) {
  node.state.clock += 1;
  node.why(`gives ${update.id} the number ${node.state.clock}`, NOTES, { event: "number assigned" });
  sendToAll(node, { ...update, stamp: node.state.clock });
}

// ---- Total order with Lamport timestamps: wait until no earlier message can arrive ----

/** @type {Mode} */
const lamport = {
  broadcast(node, update) {
    node.state.clock += 1;
    bestEffort.broadcast(node, { ...update, stamp: node.state.clock });
  },
  receive(node, update, from) {
    recordTimestamp(node, from, update.stamp);
    node.broadcast({ type: "ack", id: update.id, stamp: node.state.clock });
    enqueue(node, update);
  },
  waitsFor({ peers, params, state }, { id, stamp }) {
    const [first] = state.held;
    if (first && first.id !== id) return first.id;
    // Links keep order, so nothing earlier can come from a peer that has reached this timestamp.
    const silent = silentPeers(state, peers, stamp);
    if (silent.length === 0 || params.noWait) return null;
    return `a high enough timestamp from ${silent.length === 1 ? silent[0] : `${silent.length} peers`}`;
  },
};

/** @type {(state: State, peers: readonly string[], stamp: number) => string[]} */
function silentPeers({ heard }, peers, stamp) {
  return peers.filter((peer) => (heard[peer] ?? 0) < stamp);
}

/** @type {(node: Node<State>, msg: Message) => void} */
function onAck(node, { src, id, stamp }) {
  recordTimestamp(node, src, stamp);
  deliverReady(node);
  node.why(`notes that ${src} has acknowledged ${id} at time ${stamp}`, LAMPORT);
}

/** @type {(node: Node<State>, peer: string, stamp: number) => void} */
function recordTimestamp({ state }, peer, stamp) {
  state.heard[peer] = Math.max(state.heard[peer] ?? 0, stamp);
  state.clock = Math.max(state.clock, stamp) + 1;
}

// ---- Every mode: the hold-back queue and the application ----

const MODES = { "best-effort": bestEffort, reliable, fifo, sequencer, lamport };

/** @type {(view: View) => Mode} */
function modeOf({ params }) {
  return Reflect.get(MODES, params.mode);
}

/** @type {(node: Node<State>, request: Message) => void} */
function onRequest(node, request) {
  node.state.count += 1;
  const { count } = node.state;
  const id = `${node.id}.${count}`;
  node.reply(request, { id });
  const operation = request.message ?? request.type;
  modeOf(node).broadcast(node, { id, sender: node.id, count, operation, stamp: 0 });
}

/** @type {(node: Node<State>, msg: Message) => void} */
function onUpdate(node, { src, update }) {
  const isNew = !hasReceived(node.state, update.id);
  if (!node.check(`${update.id} is ${isNew ? "new" : "a duplicate"}`, isNew, node.params.noFilter)) {
    return node.why(`already has ${update.id}`, NOTES, "routine");
  }
  modeOf(node).receive(node, update, src);
}

/** @type {(state: State, id: string) => boolean} */
function hasReceived({ held, delivered }, id) {
  return [...held, ...delivered].some((update) => update.id === id);
}

/** The sender's own copy skips the network. @type {(node: Node<State>, update: Update) => void} */
function sendToAll(node, update) {
  node.broadcast({ type: "update", update });
  enqueue(node, update);
}

/** Queues an update by its stamp, then its sender. @type {(node: Node<State>, update: Update) => void} */
function enqueue(node, update) {
  const { held } = node.state;
  held.push(update);
  held.sort(
    (a, b) => a.stamp - b.stamp || node.nodes.indexOf(a.sender) - node.nodes.indexOf(b.sender),
  );
  deliverReady(node);
  if (!held.includes(update) || checkOrder(node, update)) return;
  const awaited = modeOf(node).waitsFor(node, update);
  const relation = node.params.mode === "sequencer" ? "comes after" : "needs";
  node.why(`holds back ${update.id}, which ${relation} ${awaited}`, NOTES, { event: "held back" });
}

/** Values wrap around, so that they stay short. @type {(value: number, update: Update) => number} */
function resultOf(value, update) {
  if (isNamed(update)) return value;
  return (update.operation === "add" ? value + 10 : value * 2) % 9973;
}

/** Returns whether a message is only a name, such as m1. @param {Update} update */
function isNamed({ operation }) {
  return operation !== "add" && operation !== "double";
}

/**
 * Makes a handler that does nothing at a node that has crashed before.
 *
 * @param {(node: Node<State>, msg: Message) => void} handle
 * @returns {(node: Node<State>, msg: Message) => void}
 */
function unlessFailed(handle) {
  return (node, msg) => {
    if (node.state.status !== "failed") return handle(node, msg);
    if (msg.src === "client") node.reply(msg, { type: "error", code: 11 });
    node.why("has crashed before, and takes no further part", NOTES, "routine");
  };
}

/** @type {Program<State>} */
const algorithm = {
  state: { status: "new", value: 1, count: 0, held: [], delivered: [], clock: 0, heard: {} },
  durable: ["status", "value", "count", "delivered"],
  start({ state }) {
    state.status = state.status === "new" ? "running" : "failed";
  },
  on: {
    update: unlessFailed(onUpdate),
    submit: unlessFailed((node, { update }) => assignNumber(node, update)),
    ack: unlessFailed(onAck),
    add: unlessFailed(onRequest),
    double: unlessFailed(onRequest),
    broadcast: unlessFailed(onRequest),
  },
};

// #region Parameters, description and scenarios
/** The number of recent steps that the space-time diagram gets. */
const STEPS_SEEN = 200;

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Ordered broadcast",
  nodes: 3,
  requests: { add: {}, double: {}, broadcast: { message: ["m1", "m2", "m3", "m4", "m5", "m6"] } },
  operations: { add: { answer }, double: { answer }, broadcast: { verb: "broadcast", random: false, answer } },
  params: {
    n: { min: 3, max: 10, title: "Nodes" },
    mode: {
      default: ["reliable", "best-effort", "fifo", "sequencer", "lamport"],
      title: "Kind of broadcast",
      help: `best-effort sends once, reliable also relays, and fifo keeps each sender's order.
        sequencer and lamport give all nodes one total order.`,
    },
    noFilter: {
      breaks: "integrity",
      params: { mode: "reliable" },
      title: "Do not filter duplicates",
      help: "A node still relays a message only once, but delivers every copy.",
    },
    noWait: {
      breaks: "total order",
      params: { mode: "lamport" },
      title: "Do not wait for acknowledgements",
      help: `A node delivers the lowest timestamp that it has, although a lower one may be on its
        way.`,
    },
    unordered: {
      breaks: "total order",
      params: { mode: "lamport" },
      title: "Links do not keep order",
      help: "An acknowledgement can overtake an earlier message of the same node.",
    },
  },
  fifo: ({ mode, unordered }) => mode === "lamport" && !unordered,
  faults: ["crash", "pause"],
  tolerates: 1,
  settleMs: 1000,
  assumes: {
    "links lose only messages of crashed senders": {
      never: ["loss from a running node"],
      properties: ["liveness"],
    },
    "no message is duplicated": { never: ["duplication"] },
    "no message is lost": { never: ["loss"], properties: ["FIFO order", "total order"], faultModel: false },
    "no node crashes": { never: ["crash"], properties: ["liveness"], faultModel: false },
    "the sequencer does not crash": {
      holds: ([first]) => (first && isCorrect(first)) || `the sequencer ${SEQUENCER} crashed`,
      properties: ["liveness"],
      faultModel: false,
    },
  },
  always: {
    integrity: checkIntegrity,
    "FIFO order": (nodes) => findFifoViolation(nodes) ?? true,
    "total order": checkTotalOrder,
  },
  eventually: {
    "each correct node delivers every message of a correct sender"(nodes) {
      return findMissing(nodes, nodes.filter(isCorrect).flatMap(broadcastsOf)) ?? true;
    },
    "all correct nodes deliver the same messages"(nodes) {
      return findMissing(nodes, nodes.filter(isCorrect).flatMap(deliveriesOf)) ?? true;
    },
  },
  sometimes: {
    "the replicas diverge": (nodes) => divergent(nodes).length > 0,
    "a message is held back": (nodes) => nodes.some(({ state }) => state.held.length > 0),
    "a crash leaves a message partly delivered": isPartlyDelivered,
    "every message is delivered"(nodes) {
      const count = nodes.reduce((sum, { state }) => sum + state.count, 0);
      if (count === 0 || !nodes.some(isCorrect)) return false;
      return nodes.filter(isCorrect).every((node) => new Set(deliveriesOf(node)).size === count);
    },
  },
  anomalies: {
    "causal-violation": {
      title: "causal order violation",
      condition: "an effect is delivered before its cause",
      note: `A message overtakes one that its sender had sent or delivered. Over reliable links that
        keep order, a sequencer and Lamport's algorithm prevent that.`,
      detect: findCausalViolation,
    },
    "fifo-violation": {
      title: "FIFO violation",
      condition: "messages of one sender are reordered",
      violates: "FIFO order",
      note: `A message overtakes an earlier one of its sender. FIFO broadcast prevents that. Over
        reliable links that keep order, so do a sequencer and Lamport's algorithm.`,
      detect: findFifoViolation,
    },
    "opposite-orders": {
      title: "opposite delivery orders",
      condition: "two nodes deliver in different orders",
      violates: "total order",
      note: `Two nodes deliver two messages in opposite orders. A sequencer prevents that. Over
        reliable links that keep order, so do Lamport timestamps, if nodes wait for acknowledgements.`,
      detect: findOppositeOrders,
    },
  },
  only: {
    "FIFO order": { mode: ["fifo", "lamport"] },
    "total order": { mode: ["sequencer", "lamport"] },
    "all correct nodes deliver the same messages": {
      mode: ["reliable", "fifo", "sequencer", "lamport"],
    },
    "no message is duplicated": { mode: ["sequencer"] },
    "no message is lost": { mode: ["lamport"] },
    "no node crashes": { mode: ["lamport"] },
    "the sequencer does not crash": { mode: ["sequencer"] },
    "the replicas diverge": { mode: ["best-effort", "reliable", "fifo"] },
    "a message is held back": { mode: ["sequencer", "lamport"] },
    "a crash leaves a message partly delivered": { n: [] },
    "every message is delivered": { n: [] },
  },
  measures: {
    "messages-per-broadcast": {
      title: "Messages per broadcast",
      help: "With relays and acknowledgements, once every node has delivered every message.",
      value(nodes, { sent: { update = 0, submit = 0, ack = 0 } }) {
        const all = nodes.flatMap(broadcastsOf);
        return all.length > 0 && !findMissing(nodes, all)
          ? (update + submit + ack) / all.length
          : null;
      },
      formula: "best-effort: n − 1. sequencer: n, or n − 1 from n1. Otherwise n(n − 1)",
      unbounded: ["n"],
      theory(nodes, { params: { n, mode }, crashes, atStart }) {
        const all = nodes.flatMap(broadcastsOf).length;
        const fromSequencer = nodes[0]?.state.count ?? 0;
        if (crashes.length > 0 || (all === 0 && !atStart)) return null;
        if (mode === "sequencer") return n - fromSequencer / Math.max(all, 1);
        return mode === "best-effort" ? n - 1 : n * (n - 1);
      },
    },
  },
  about: {
    group: "Time",
    question: "Do all nodes get the same messages, in the same order?",
    without: "Replicas apply the same updates, and end with different values.",
    summary:
      "Relaying makes a broadcast reliable. Holding messages back gives FIFO or total order.",
    sources: [
      {
        title: "Kleppmann, Distributed Systems, lecture notes of the University of Cambridge",
        url: "https://www.cl.cam.ac.uk/teaching/2122/ConcDisSys/dist-sys-notes.pdf",
      },
      {
        title: "Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, 1978",
        url: "https://doi.org/10.1145/359545.359563",
      },
    ],
    simplifications: [
      "A correct node is one that never crashes. One that restarts takes no further part.",
      `Links are reliable. To show a crash in the middle of a broadcast, crash the sender and drop
        some of its copies.`,
      "No mode is uniform: a node can deliver a message and crash, and no other ever delivers it.",
      `A crash of the sequencer, or of any node in Lamport's algorithm, stops deliveries. Total
        order that survives any one crash is equivalent to consensus: see Raft.`,
      `Nobody relays in those two modes. In the notes, both build on FIFO broadcast, so that all
        correct nodes receive the same messages even after a crash.`,
      `Lamport's paper orders requests for a lock. The rule for delivery follows the notes. The
        acknowledgements to everyone are an addition, so that an idle node holds nobody up.`,
      `Causal broadcast is part of the system “Logical clocks”. Here messages carry no vectors, so
        once Lamport's total order has failed, a violation of causal order can go unreported.`,
      "Values wrap around at 9,973. A named message, as in “n1 broadcasts m1”, leaves the value as it is.",
    ],
    properties: {
      integrity: "A node delivers a message at most once, and only if it was broadcast.",
      "FIFO order": "Each sender's messages are delivered in their order.",
      "total order": "Of any two nodes' deliveries, one is a prefix of the other.",
      "the replicas diverge":
        "Two nodes have delivered the same messages, and have different values.",
      "a message is held back": "A node has received a message that it may not deliver yet.",
      "a crash leaves a message partly delivered":
        "So far, only some of the correct nodes have delivered a message of a crashed sender.",
      "every message is delivered": "Each correct node has delivered all broadcasts so far.",
      "a message is delivered twice":
        "A node has delivered a message twice, or a message that nobody broadcast.",
    },
    citations: {
      "FIFO order": "Kleppmann's lecture notes",
      "total order": "Kleppmann's lecture notes",
    },
    conditions: {
      "a message is delivered twice": "integrity has failed",
    },
    names: {
      "causal-violation": [
        "causal order has failed",
        "causal order is violated",
        "causal order is broken",
        "causality is violated",
        "a causality violation",
        "a causal violation",
      ],
      "fifo-violation": ["a FIFO order violation", "a message is delivered out of order"],
      "opposite-orders": [
        "total order violation",
        "the orders differ",
        "the delivery orders differ",
        "the nodes disagree on the order",
        "messages are delivered in different orders",
      ],
      "the replicas diverge": ["divergence"],
      "a message is held back": ["a message is buffered", "a message is in the hold-back queue"],
      "a crash leaves a message partly delivered": ["a partial broadcast", "a partial delivery"],
      "every message is delivered": ["all messages are delivered", "the broadcast is complete"],
      "a message is delivered twice": ["a duplicate delivery", "a duplicate is delivered"],
    },
    basics: ["relay", "overtaking", "fifo", "causal", "sequencer", "lamport"],
    keywords: [
      "total order",
      "atomic broadcast",
      "FIFO",
      "multicast",
      "sequencer",
      "reliable broadcast",
    ],
  },
  scenarios: {
    relay: {
      title: "A relay saves the message",
      caption: "n1 crashes, and only its copy for n2 arrives. n2 relays it, so n3 delivers it too.",
      run: crashAfterOneCopy(),
    },
    "best-effort": {
      title: "Without relays, n3 never hears",
      caption: "Best-effort broadcast promises nothing if the sender crashes.",
      params: { mode: "best-effort" },
      run: crashAfterOneCopy(),
    },
    fifo: {
      title: "FIFO order is not enough",
      caption: "Each sender's order is kept, but n2 and n3 each deliver their own message first.",
      params: { mode: "fifo" },
      run: `links from n2 to n1 take 60 ms
        links from n3 to n1 take 60 ms
        n2 adds
        n3 doubles
        links behave as usual
        n2 adds
        run at most 1 s`,
    },
    sequencer: {
      title: "A sequencer numbers the messages",
      caption:
        "n3 receives number 2 first, and holds it back. Even a sender waits for its own message.",
      params: { mode: "sequencer" },
      run: `n2 adds
        run 15 ms
        n3 doubles
        until n1 -> n3 update
        delay n1 -> n3 update by 60 ms
        run at most 1 s`,
    },
    lamport: {
      title: "Total order without a leader",
      caption: `Both messages have the timestamp 1, so that of n2 goes before that of n3. A node
        delivers them once it has heard from both other nodes.`,
      params: { mode: "lamport" },
      run: "n2 adds\nn3 doubles\nrun at most 1 s",
    },
    blocked: {
      title: "One crash blocks total order",
      caption:
        "For all that the others know, an earlier message of n1 is on its way. They wait for ever.",
      params: { mode: "lamport" },
      run: "crash n1\nn2 adds\nrun at most 1 s",
    },
    "no-filter": {
      title: "A relayed copy is delivered again",
      caption: "One +10 takes effect more than once.",
      params: { mode: "reliable", noFilter: true },
      run: "n1 adds\nrun at most 1 s",
    },
    "no-wait": {
      title: "Timestamps alone give no order",
      caption: "n3 delivers its own message, and then one with a lower place in the order arrives.",
      params: { mode: "lamport", noWait: true },
      run: "n2 adds\nn3 doubles\nrun at most 1 s",
    },
    unordered: {
      title: "An acknowledgement overtakes a message",
      caption: `n3 concludes that nothing earlier can come from n2, while the +10 of n2 is still on
        its way.`,
      params: { mode: "lamport", unordered: true },
      run: `links from n2 to n3 take 100 ms
        n2 adds
        links behave as usual
        n3 doubles
        run at most 1 s`,
    },
    overtaking: {
      title: "Reliable, but out of order",
      caption:
        "The +10 of n1 is slow, and its ×2 overtakes it. FIFO broadcast would hold the ×2 back.",
      run: `links from n1 take 60 ms
        n1 adds
        links behave as usual
        n1 doubles
        run at most 1 s`,
    },
    causal: {
      title: "An answer overtakes its question",
      caption:
        "n2 doubles after it has seen the +10 of n1. FIFO order lets n3 deliver the ×2 first.",
      params: { mode: "fifo" },
      run: `links to n3 take 100 ms
        n1 adds
        until n2 delivers
        links behave as usual
        n2 doubles
        run at most 1 s`,
    },
  },
  show: { place: "narrow", steps: STEPS_SEEN, label, fields, topology, inspect },
  figure,
  mainActions: [
    { label: "Add", request: "add" },
    { label: "Double", request: "double" },
    { label: "Crash a node", command: "crash" },
    { label: "Partition", command: "partition" },
  ],
  liveStart: `n1 adds
    run at most 1 s
    n2 adds
    run at most 1 s
    n3 adds
    run at most 1 s
    cut n1 | others holding messages`,
  liveSuggestion: `n1 starts cut off. Press “Add”, “Double” and “Repair”. This broadcast promises no
    total order, so the nodes end with different values.`,

  questions: questions(),
};

function crashAfterOneCopy() {
  return "n1 adds\ncrash n1\ndrop n1 -> n3 update\nrun at most 1 s";
}

/** @type {(reply: Body, request: Body, node: string) => string} */
function answer(reply, _, node) {
  if (reply.type === "error") return `${node} has crashed before, and takes no further part`;
  return `accepted as message ${reply.id}`;
}
// #endregion

// #region Properties and anomalies
/** @typedef {{ node: string, place: number }} Delivery A position in a node's deliveries, from 0. */

/** @param {Snapshot<State>} node */
function isCorrect({ up, state }) {
  return up && state.status === "running";
}

/** @param {Snapshot<State>} node */
function broadcastsOf({ id, state }) {
  return Array.from({ length: state.count }, (_, index) => `${id}.${index + 1}`);
}

/** @param {Snapshot<State>} node */
function deliveriesOf({ state }) {
  return state.delivered.map(({ id }) => id);
}

/** Returns a witness that marks deliveries. @type {(text: string, data: Delivery[]) => Witness} */
function witness(text, data) {
  return { text, nodes: data.map(({ node }) => node), data };
}

/** @type {(nodes: Snapshot<State>[], ids: string[]) => Witness | undefined} */
function findMissing(nodes, ids) {
  for (const node of nodes.filter(isCorrect)) {
    const delivered = new Set(deliveriesOf(node));
    const missing = ids.find((id) => !delivered.has(id));
    if (missing) return { text: `${node.id} has not delivered ${missing}`, nodes: [node.id] };
  }
  return undefined;
}

/** @param {Snapshot<State>[]} nodes */
function checkIntegrity(nodes) {
  const all = nodes.flatMap(broadcastsOf);
  for (const node of nodes) {
    const left = new Set(all);
    for (const [place, id] of deliveriesOf(node).entries()) {
      if (left.delete(id)) continue;
      const flaw = all.includes(id) ? "more than once" : "that nobody has broadcast";
      return witness(`${node.id} delivers ${id} ${flaw}`, [{ node: node.id, place }]);
    }
  }
  return true;
}

/** @param {Snapshot<State>[]} nodes */
function findFifoViolation(nodes) {
  for (const { id: node, state } of nodes) {
    const counts = new Map();
    for (const [place, { id, sender, count }] of state.delivered.entries()) {
      const next = (counts.get(sender) ?? 0) + 1;
      if (count === next) counts.set(sender, count);
      if (count <= next) continue;
      return witness(`${node} delivers ${id} before ${sender}.${next}`, [{ node, place }]);
    }
  }
  return undefined;
}

/**
 * Without total order, a sender delivers its own message at once, so its earlier deliveries are the
 * message's causes. As long as total order holds, causal order can fail only if FIFO order does.
 *
 * @type {(nodes: Snapshot<State>[], run: Pick<Run, "params">) => Witness | undefined}
 */
function findCausalViolation(nodes, { params: { mode } }) {
  const overtaking = findFifoViolation(nodes);
  if (overtaking || mode === "sequencer" || mode === "lamport") return overtaking;
  const orders = new Map(nodes.map((node) => [node.id, [...new Set(deliveriesOf(node))]]));
  for (const { id: node, state } of nodes) {
    const seen = new Set();
    const checked = new Map();
    for (const [place, { id, sender }] of state.delivered.entries()) {
      const order = orders.get(sender) ?? [];
      const end = order.indexOf(id);
      const cause = order.slice(checked.get(sender), end).find((earlier) => !seen.has(earlier));
      if (cause) {
        const reason = `although ${sender} delivered ${cause} before it sent ${id}`;
        return witness(`${node} delivers ${id} before ${cause}, ${reason}`, [{ node, place }]);
      }
      checked.set(sender, end);
      seen.add(id);
    }
  }
  return undefined;
}

/** @param {Snapshot<State>[]} nodes */
function checkTotalOrder(nodes) {
  const longest = nodes.reduce((a, b) =>
    b.state.delivered.length > a.state.delivered.length ? b : a,
  );
  const order = deliveriesOf(longest);
  for (const node of nodes) {
    const own = deliveriesOf(node);
    const index = own.findIndex((id, position) => id !== order[position]);
    if (index >= 0) {
      const first = `${longest.id} delivers ${order[index]} in place ${index + 1}`;
      const deliveries = [longest, node].map(({ id }) => ({ node: id, place: index }));
      return witness(`${first}, but ${node.id} delivers ${own[index]}`, deliveries);
    }
  }
  return true;
}

/**
 * Returns two nodes with the same messages and different values, or none.
 *
 * @param {Snapshot<State>[]} nodes
 */
function divergent(nodes) {
  for (const group of Map.groupBy(nodes, (node) => deliveriesOf(node).sort().join()).values()) {
    const other = group.find(({ state }) => state.value !== group[0]?.state.value);
    if (other) return [...group.slice(0, 1), other];
  }
  return [];
}

/** Finds two messages that two nodes deliver in opposite orders. @param {Snapshot<State>[]} nodes */
function findOppositeOrders(nodes) {
  if (checkTotalOrder(nodes) === true) return undefined;
  // Two senders are usually the first to disagree. Starting with them gives the same example later on.
  const sendersFirst = nodes.toSorted(
    (a, b) => Math.sign(b.state.count) - Math.sign(a.state.count),
  );
  const orders = sendersFirst.map((node) => ({ node: node.id, ids: deliveriesOf(node) }));
  /** @type {(own: string[], others: string[]) => string[]} */
  const shared = (own, others) => [...new Set(own)].filter((id) => others.includes(id));
  for (const [index, one] of orders.entries()) {
    for (const other of orders.slice(index + 1)) {
      const ours = shared(one.ids, other.ids);
      const theirs = shared(other.ids, one.ids);
      const split = ours.findIndex((id, place) => id !== theirs[place]);
      const a = ours[split];
      const b = theirs[split];
      if (!a || !b) continue;
      const text = `${one.node} delivers ${a} before ${b}, but ${other.node} delivers ${b} first`;
      const deliveries = [one, other].flatMap(({ node, ids }) =>
        [a, b].map((id) => ({ node, place: ids.indexOf(id) })),
      );
      return witness(text, deliveries);
    }
  }
  return undefined;
}

/** Returns whether only some correct nodes have a crashed sender's message. @param {Snapshot<State>[]} nodes */
function isPartlyDelivered(nodes) {
  const correct = nodes.filter(isCorrect);
  return nodes
    .filter((node) => !isCorrect(node))
    .flatMap(broadcastsOf)
    .some((id) => {
      const count = correct.filter((node) => deliveriesOf(node).includes(id)).length;
      return count > 0 && count < correct.length;
    });
}
// #endregion

// #region Pictures: the topology and the order of deliveries
/** @import { Body, DrawnRun, Figure, FigureRun, GraphNode, Topology } from "quorum-playground/program" */
/** @typedef {FigureRun<State> & DrawnRun<State>} ShownRun */

/** The order that each anomaly violates. */
const ORDERS = {
  "fifo-violation": "FIFO order",
  "causal-violation": "causal order",
  "opposite-orders": "total order",
};
/** The orders that each mode promises. */
const PROMISED_ORDERS = { fifo: ["FIFO order"], sequencer: ["total order"], lamport: Object.values(ORDERS) };
const ACK_TONE = 4;
/** The number of places that the order of deliveries shows. */
const PLACES_DRAWN = 6;

/** @param {Update} update */
function signOf({ operation }) {
  return Reflect.get({ add: "+10", double: "×2" }, operation) ?? operation;
}

/** @param {Update} update */
function nameOf(update) {
  return `${update.id}: ${update.operation === "add" ? "add 10" : update.operation}`;
}

/** @param {Update} update */
function toneOf({ operation }) {
  return Reflect.get({ add: 0, double: 1 }, operation) ?? 2;
}

/** Returns a sequence number or a timestamp, if any. @type {(stamp: number, mode: string) => string} */
function stampText(stamp, mode) {
  if (stamp === 0) return "";
  return mode === "sequencer" ? `number ${stamp}` : `time ${stamp}`;
}

/** @type {(text: string, stamp: number, mode: string) => string} */
function withStamp(text, stamp, mode) {
  return stamp === 0 ? text : `${text}, ${stampText(stamp, mode)}`;
}

/** @type {(body: Body, params: Run["params"]) => import("quorum-playground/program").MessageLabel} */
function label({ type, update, stamp }, { mode }) {
  if (type === "ack") return { text: withStamp("ack", stamp, mode), tone: ACK_TONE };
  if (type === "submit") return { text: `submit ${nameOf(update)}`, tone: toneOf(update) };
  return {
    text: update.stamp === 0 ? nameOf(update) : withStamp(update.id, update.stamp, mode),
    tone: toneOf(update),
  };
}

/** @type {(body: Body, params: Run["params"]) => Record<string, string | number | undefined>} */
function fields({ update, id, stamp }, { mode }) {
  if (!update) return { update: id, "Lamport time": stamp };
  const order = mode === "sequencer" ? "number" : "Lamport time";
  return { update: nameOf(update), [order]: update.stamp || undefined };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, { params: { mode } }) {
  const cards = nodes.map((node) => {
    const { id, state } = node;
    const isSequencer = mode === "sequencer" && id === SEQUENCER;
    const role = state.status === "failed" ? "out: crashed once" : isSequencer ? "sequencer" : "replica";
    const epoch = mode === "lamport" && isCorrect(node) ? { text: `clock ${state.clock}` } : null;
    return { role, leader: isSequencer && isCorrect(node), epoch, value: `value ${state.value}` };
  });
  return { cards };
}

/** @type {(nodes: Snapshot<State>[], run: ShownRun) => Figure[]} */
function figure(nodes, run) {
  return [spaceTime(nodes, run), deliveryOrder(nodes, run)];
}

/** Returns the deliveries that the run's example marks. @type {(run: ShownRun) => Delivery[]} */
function marked({ example }) {
  return example?.data ?? [];
}

/** @type {(run: ShownRun, node: string, place: number) => boolean} */
function isMarked(run, node, place) {
  return marked(run).some((delivery) => delivery.node === node && delivery.place === place);
}

/** Returns the known messages, by stamp and then by sender. @type {(nodes: Snapshot<State>[], run: ShownRun) => Update[]} */
function knownUpdates(nodes, run) {
  const sent = run.messages.flatMap(({ body }) => body.update ?? []);
  const received = nodes.flatMap(({ state }) => [...state.delivered, ...state.held]);
  const byId = new Map([...sent, ...received].map((update) => [update.id, update]));
  const rank = (/** @type {Update} */ { stamp }) => stamp || Number.MAX_SAFE_INTEGER;
  const sender = (/** @type {Update} */ update) => Number(update.sender.slice(1));
  return [...byId.values()].sort((a, b) => rank(a) - rank(b) || sender(a) - sender(b) || a.count - b.count);
}

/**
 * Draws a node's deliveries, followed by the messages that it has yet to deliver.
 *
 * @type {(node: Snapshot<State>, known: Update[], run: ShownRun) => GraphNode[]}
 */
function cellsOf(node, known, run) {
  const { id, state } = node;
  const delivered = new Set(deliveriesOf(node));
  const held = new Set(state.held.map((update) => update.id));
  const undelivered = isCorrect(node) ? known.filter((update) => !delivered.has(update.id)) : [];
  let value = 1;
  return [...state.delivered, ...undelivered].map((update, place) => {
    const cell = { id: `${id} ${place}`, text: nameOf(update), tone: toneOf(update) };
    if (place >= state.delivered.length) {
      if (held.has(update.id)) return { ...cell, note: "held back" };
      return { ...cell, note: update.sender === id ? "submitted" : "not received", look: "pending" };
    }
    value = resultOf(value, update);
    const note = isNamed(update) ? "delivered" : `value ${value}`;
    return { ...cell, note, look: isMarked(run, id, place) ? "harm" : "solid" };
  });
}

/** @type {(nodes: Snapshot<State>[], run: ShownRun) => Figure} */
function deliveryOrder(nodes, run) {
  const known = knownUpdates(nodes, run);
  const rows = nodes.map((node) => cellsOf(node, known, run));
  const length = Math.max(1, ...rows.map((cells) => cells.length));
  const width = Math.min(length, PLACES_DRAWN);
  const lastDelivered = Math.max(1, ...nodes.map(({ state }) => state.delivered.length)) - 1;
  const first = Math.min(length - width, lastDelivered, ...marked(run).map(({ place }) => place));
  const places = Array.from({ length: width }, (_, column) => first + column);
  /** @type {GraphNode[]} */
  const cells = rows.flatMap((all, row) =>
    places.map((place, column) => ({ ...(all[place] ?? { text: "nothing", look: "text" }), column, row })),
  );
  const delivered = cells.filter(({ look }) => look === "solid" || look === "harm");
  const firstCopy = (/** @type {GraphNode["text"]} */ text, /** @type {number} */ row) =>
    delivered.find((cell) => cell.text === text && cell.row === row)?.id;
  const edges = delivered.flatMap(({ id: from = "", text, row = 0, tone }) => {
    const to = firstCopy(text, row) === from && firstCopy(text, row + 1);
    return to ? [{ from, to, tone, look: /** @type {const} */ ("text") }] : [];
  });
  return {
    title: "What each node has delivered. n2.1 means message 1 of n2",
    graph: {
      heading: "place",
      columns: places.map((place) => place + 1),
      rows: nodes.map((node) => (isCorrect(node) ? node.id : `${node.id}, ${node.up ? "crashed once" : "crashed"}`)),
      nodes: cells,
      edges,
    },
    conclusion: describeValues(nodes, run),
    harmful: marked(run).length > 0,
  };
}

/** @type {(nodes: Snapshot<State>[], run: ShownRun) => string} */
function describeValues(nodes, run) {
  const blamed = nodes.filter(({ id }) => marked(run).some(({ node }) => node === id));
  const values = (/** @type {Snapshot<State>[]} */ some) =>
    some.map(({ id, state }) => `${id} has ${state.value}`).join(", ");
  if (divergent(blamed).length > 0)
    return `The same messages in different orders: ${values(blamed)}.`;
  if (blamed.length > 0) {
    const name = run.example?.name ?? "";
    const implied = name === "fifo-violation" ? ", and therefore of causal order" : "";
    return `Red marks one violation of ${Reflect.get(ORDERS, name) ?? name}${implied}.`;
  }
  const [value, another] = new Set(nodes.map(({ state }) => state.value));
  return another === undefined ? `Each node has the value ${value}.` : `Values: ${values(nodes)}.`;
}
// #endregion

// #region Pictures: the space-time diagram
/**
 * @typedef {NonNullable<Figure["lanes"]>} Lanes
 * @typedef {Lanes["events"][number]} Event
 * @typedef {ShownRun["messages"][number]} Transmission
 *
 * @typedef {object} Moment A step that is drawn.
 * @property {number} step
 * @property {string} row
 * @property {Omit<Event, "row">[]} events
 * @property {string | null} awaited What the node's queue waits for afterwards.
 */

/** The number of recent moments that the diagram holds, and of deliveries in one moment. */
const MOMENTS_DRAWN = 30;
const DELIVERIES_DRAWN = 10;

/**
 * Returns what the first held message of a node waits for.
 *
 * @type {(nodes: Snapshot<State>[], node: { id: string, state: State }, run: ShownRun) => string | null}
 */
function awaitedBy(nodes, { id, state }, { params }) {
  const [first] = state.held;
  if (!first) return null;
  const peers = nodes.map((node) => node.id).filter((peer) => peer !== id);
  const view = { peers, params, state };
  if (params.mode !== "lamport") return modeOf(view).waitsFor(view, first);
  // Any message of a silent peer ends the wait for that peer, and not only an acknowledgement.
  const silent = silentPeers(state, peers, first.stamp);
  return silent.length > 2 ? `${silent.length} peers` : silent.join(" and ");
}

/** Returns whether a message is neither a relay nor an acknowledgement. @param {Transmission} message */
function isOriginal({ from, body: { update } }) {
  return Boolean(update) && (update.sender === from || update.stamp > 0);
}

/**
 * Returns the events of a step: each delivery, and any sending or receipt without a delivery.
 *
 * @type {(step: ShownRun["steps"][number], before: State, run: ShownRun) => Moment["events"]}
 */
function eventsOf({ node, state }, before, run) {
  const first = Math.max(before.delivered.length, state.delivered.length - DELIVERIES_DRAWN);
  const sent = state.count > before.count ? `${node}.${state.count}` : null;
  const deliveries = state.delivered.slice(first).map((update, index) => ({
    text: signOf(update),
    note: update.id,
    tone: toneOf(update),
    harmful: isMarked(run, node, first + index),
  }));
  const heldBefore = new Set(before.held.map(({ id }) => id));
  const queued = [...state.delivered.slice(first + 1), ...state.held];
  const added = queued.find(({ id }) => !heldBefore.has(id));
  if (!added) return sent && deliveries.length === 0 ? [{ note: `sends ${sent}` }] : deliveries;
  return [{ note: `${added.id === sent ? "sends" : "gets"} ${added.id}` }, ...deliveries];
}

/**
 * A copy or an acknowledgement that changes nothing is drawn only at its own step.
 *
 * @type {(nodes: Snapshot<State>[], run: ShownRun) => Moment[]}
 */
function momentsOf(nodes, run) {
  /** @type {Moment[]} */
  const moments = run.crashes.map(({ step, node: row }) => {
    return { step, row, events: [{ text: "–", note: "crashes" }], awaited: null };
  });
  const receipts = new Map(run.messages.map((message) => [message.received, message]));
  const states = new Map(run.step > STEPS_SEEN ? [] : nodes.map(({ id }) => [id, algorithm.state]));
  for (const taken of run.steps) {
    const { step, node: id, state } = taken;
    const before = states.get(id) ?? (step === run.step ? run.current?.before : undefined);
    states.set(id, state);
    if (!before) continue;
    const events = eventsOf(taken, before, run);
    const awaited = awaitedBy(nodes, { id, state }, run);
    const message = receipts.get(step);
    if (message && events.length === 0) {
      const isProgress = awaited !== awaitedBy(nodes, { id, state: before }, run);
      const note = message.body.type === "ack" && state.status === "running" ? "gets ack" : "ignores it";
      if (isProgress || step === run.step) events.push({ note });
    }
    if (events.length > 0) moments.push({ step, row: id, events, awaited });
  }
  return moments.sort((a, b) => a.step - b.step).slice(-MOMENTS_DRAWN);
}

/** @type {(nodes: Snapshot<State>[], run: ShownRun) => Lanes} */
function lanesOf(nodes, run) {
  /** @type {Lanes["events"]} */
  const events = [];
  /** @type {NonNullable<Lanes["spans"]>} */
  const spans = [];
  const rows = laneNames(nodes, run);
  const sendOf = new Map(run.messages.map(({ received, sent }) => [received, sent]));
  const eventAt = new Map();
  const freeColumns = new Map();
  const openSpans = new Map();
  let now = 0;
  for (const { step, row, events: added, awaited } of momentsOf(nodes, run)) {
    const send = events[eventAt.get(sendOf.get(step))];
    now = Math.max(now, (send?.column ?? -1) + 1, freeColumns.get(row) ?? 0);
    // An arrow through an unrelated event would look like two arrows.
    const receipt = { row, column: now };
    if (send && events.some((event) => isHalfway(event, send, receipt, rows))) now += 1;
    eventAt.set(step, events.length);
    events.push(...added.map((event, index) => ({ ...event, row, column: now + index })));
    // A bar needs a column for its label.
    freeColumns.set(row, now + added.length + (awaited ? 1 : 0));
    const span = openSpans.get(row);
    if (span) span.to = eventAt.get(step);
    // A wait that goes on without a delivery is labelled only in its last part, which leaves room for the arrows.
    if (span && awaited && added.every(({ text }) => !text)) span.text = "";
    openSpans.delete(row);
    if (!awaited) continue;
    spans.push({ from: events.length - 1, text: `awaits ${awaited}` });
    openSpans.set(row, spans.at(-1));
  }
  if (events.length === 0) {
    events.push(...nodes.map(({ id, state }) => ({ row: id, note: `value ${state.value}` })));
  }
  const drawn = run.messages.filter((message) => {
    if (!eventAt.has(message.sent)) return false;
    return message.received === null ? isNeeded(nodes, message, run) : eventAt.has(message.received);
  });
  const messages = drawn.slice(-400).map((message) => {
    const { type, update } = message.body;
    return {
      type,
      to: message.to,
      sent: eventAt.get(message.sent),
      received: eventAt.get(message.received),
      lost: message.lost,
      text: arrowText(message, run.params.mode),
      thin: !isOriginal(message),
      tone: update ? toneOf(update) : ACK_TONE,
    };
  });
  const columns = Math.max(4, ...freeColumns.values()) + (openSpans.size > 0 ? 1 : 0);
  return { rows, columns, events, spans, messages: labelledOnce(messages) };
}

/**
 * Of the copies that leave one event, only the first to arrive keeps its label. The label of a long arrow can stray to another arrow.
 *
 * @type {(arrows: NonNullable<Lanes["messages"]>) => Lanes["messages"]}
 */
function labelledOnce(arrows) {
  const arrival = (/** @type {typeof arrows[number]} */ { received }) => received ?? Number.MAX_SAFE_INTEGER;
  const byArrival = arrows.toSorted((a, b) => arrival(a) - arrival(b));
  return arrows.map((arrow) => {
    const first = byArrival.find(({ sent, text }) => sent === arrow.sent && text === arrow.text);
    return arrow === first ? arrow : { ...arrow, text: "" };
  });
}

/**
 * Every message starts or ends at the sequencer. With its lane in the middle, the fewest arrows cross a lane.
 *
 * @type {(nodes: Snapshot<State>[], run: ShownRun) => string[]}
 */
function laneNames(nodes, { params }) {
  const ids = nodes.map(({ id }) => id);
  if (params.mode !== "sequencer") return ids;
  return ids.filter((id) => id !== SEQUENCER).toSpliced(Math.floor(ids.length / 2), 0, SEQUENCER);
}

/** @type {(event: Event, from: Event, to: Event, rows: string[]) => boolean} */
function isHalfway(event, from, to, rows) {
  const x = (/** @type {Event} */ { column = 0 }) => column;
  const y = (/** @type {Event} */ { row }) => rows.indexOf(row);
  return [x, y].every((axis) => 2 * axis(event) === axis(from) + axis(to));
}

/** @type {(message: Transmission, mode: string) => string} */
function arrowText(message, mode) {
  const { update, stamp } = message.body;
  if (!update) return withStamp("ack", stamp, mode);
  if (!isOriginal(message)) return "relay";
  return stampText(update.stamp, mode);
}

/**
 * Returns whether a message that has not arrived matters to its receiver.
 *
 * @type {(nodes: Snapshot<State>[], message: Transmission, run: ShownRun) => boolean}
 */
function isNeeded(nodes, message, run) {
  const { from, to, body } = message;
  const state = nodes.find(({ id }) => id === to)?.state;
  if (!state || (message.lost && isOriginal(message))) return true;
  if (body.update) return !hasReceived(state, body.update.id);
  if (state.held.every(({ stamp }) => stamp <= (state.heard[from] ?? 0))) return false;
  // Of several acknowledgements on one link, only the oldest is drawn.
  return message.lost || message === run.messages.find((other) => {
    return other.from === from && other.to === to && !other.body.update && other.received === null && !other.lost;
  });
}

/** @type {(nodes: Snapshot<State>[], run: ShownRun) => Figure} */
function spaceTime(nodes, run) {
  const { example } = run;
  return {
    title: "Coloured circles are deliveries. Most redundant messages are hidden",
    lanes: lanesOf(nodes, run),
    conclusion: example ? describeExample(example, run) : describeProgress(nodes, run),
    harmful: example !== null,
  };
}

/** @type {(example: import("quorum-playground/program").Example, run: ShownRun) => string} */
function describeExample({ name, step, text, isAnomaly }, run) {
  const sentence = step < run.step ? `At step ${step}: ${text}` : text.replace(/^after/, "After");
  if (!isAnomaly) return `${sentence}.`;
  const order = Reflect.get(ORDERS, name);
  const isPromised = Reflect.get(PROMISED_ORDERS, run.params.mode)?.includes(order);
  return `${sentence}. That violates ${order}${isPromised ? "" : ", which this mode does not promise"}.`;
}

/** @type {(nodes: Snapshot<State>[], run: ShownRun) => string} */
function describeProgress(nodes, run) {
  const holders = nodes.filter(({ state }) => state.held.length > 0);
  const holder = holders.find(({ id }) => id === run.current?.node) ?? holders[0];
  const update = holder?.state.held[0];
  if (holder && update) {
    const awaited = awaitedBy(nodes, holder, run);
    const reasons = {
      fifo: `until it has delivered ${awaited}, which was sent earlier`,
      sequencer: `(number ${update.stamp}) until it has delivered ${awaited}`,
      lamport: `until it has a timestamp of at least ${update.stamp} from ${awaited}`,
    };
    const others = holder.state.held.slice(1).map(({ id }) => id);
    const rest = others.length > 0 ? ` It also holds back ${others.length > 2 ? `${others.length} more` : others.join(" and ")}.` : "";
    return `${holder.id} holds back ${update.id} ${Reflect.get(reasons, run.params.mode)}.${rest}`;
  }
  const all = nodes.flatMap(broadcastsOf);
  if (all.length === 0) return "Nothing has been broadcast yet.";
  if (!nodes.some(isCorrect)) return "Every node has crashed.";
  const lacking = (/** @type {string} */ id) => nodes.filter((node) => isCorrect(node) && !deliveriesOf(node).includes(id));
  const missing = all.find((id) => lacking(id).length > 0);
  if (!missing) return `Each node ${nodes.every(isCorrect) ? "" : "that has never crashed "}has delivered every message.`;
  const isOver =
    run.step <= STEPS_SEEN && run.messages.every(({ received, lost }) => received || lost);
  const ids = lacking(missing).map(({ id }) => id);
  const who = ids.length > 2 ? `${ids.length} nodes` : ids.join(" and ");
  return `${who} ${ids.length > 1 ? "have" : "has"} not delivered ${missing}${isOver ? ", and never will: no copy is on its way" : ""}.`;
}
// #endregion

// #region The inspector
/** @import { Inspection, Panel } from "quorum-playground/program" */

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Inspection} */
function inspect(node, { params: { mode } }) {
  const { value, count, delivered, status } = node.state;
  const rows = delivered.map((update, place) => [place + 1, nameOf(update)]);
  /** @type {Panel[]} */
  const panels = [
    { title: "Replica", durable: true, facts: { value, "own broadcasts": count } },
    { title: "Delivered", durable: true, columns: ["place", "message"], rows },
  ];
  if (status === "failed") return { role: "out for good", panels };
  const role = mode === "sequencer" && node.id === SEQUENCER ? "sequencer" : "replica";
  return { role, panels: node.up ? [...panels, ...orderingPanels(node, mode)] : panels };
}

/** Shows the state with which a mode orders messages. @type {(node: Snapshot<State>, mode: string) => Panel[]} */
function orderingPanels({ id, state }, mode) {
  /** @type {(column: string, cell: (update: Update) => string | number | null) => Panel} */
  const queue = (column, cell) => ({
    title: "Held back",
    columns: ["message", column],
    rows: state.held.map((update) => [nameOf(update), cell(update)]),
  });
  if (mode === "fifo") return [queue("waits for", (update) => fifo.waitsFor({ state, peers: [], params: {} }, update))];
  if (mode === "sequencer") {
    if (id === SEQUENCER) return [{ title: "Sequence", facts: { "next number to give": state.clock + 1 } }];
    const facts = { "next number to deliver": state.delivered.length + 1 };
    return [queue("number", ({ stamp }) => stamp), { title: "Sequence", facts }];
  }
  if (mode !== "lamport") return [];
  return [
    queue("timestamp", ({ stamp }) => stamp),
    { title: "Lamport clock", facts: { time: state.clock } },
    { title: "Heard from", columns: ["node", "highest timestamp"], rows: Object.entries(state.heard).sort() },
  ];
}
// #endregion

// #region Questions
/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  /** @type {import("quorum-playground/program").Question["bounds"]} */
  const bounds = {
    faults: 1,
    allow: ["pause"],
    operations: 0,
    randomRuns: 20,
    steps: 50,
    maxStates: 0,
  };
  const concurrent = ["n2 adds", "n3 doubles"];
  return [
    {
      id: "fifo-diverges",
      question: "Can replicas end with different values under FIFO broadcast?",
      keywords: "diverge, order, concurrent, commute, state machine",
      with: "mode fifo",
      start: concurrent,
      condition: "the replicas diverge",
      bounds,
      outcome: "two nodes have delivered the same messages, and have different values",
      yes: "FIFO order says nothing about the messages of different senders.",
    },
    {
      id: "total-diverges",
      question: "Can a sequencer let two replicas deliver the same messages in different orders?",
      keywords: "total order, atomic broadcast, diverge, state machine",
      with: "mode sequencer",
      start: concurrent,
      condition: "the replicas diverge",
      bounds,
      no: "Every node delivers by the sequencer's numbers, without gaps.",
    },
    {
      id: "lamport-diverges",
      question: "Can Lamport's algorithm deliver two messages in different orders?",
      keywords: "total order, timestamps, acknowledgements, leaderless",
      with: "mode lamport",
      start: concurrent,
      condition: "total-order has failed",
      bounds,
      no: "A node delivers the lowest timestamp only when no lower one can still arrive.",
    },
    {
      id: "sequencer-not-fifo",
      question: "Can a sequencer swap two messages of one sender?",
      keywords: "total order without FIFO, overtake, reorder",
      with: "mode sequencer",
      start: ["n2 adds", "n2 doubles"],
      condition: "value of n3 is 12",
      bounds: { ...bounds, allow: ["delay"], randomRuns: 100 },
      outcome: "n3 doubles before it adds",
      yes: "The second can reach the sequencer first. Total order does not imply FIFO order.",
    },
    {
      id: "sender-crashes",
      question: "If the sender crashes after one copy, can the third node still deliver?",
      keywords: "reliable broadcast, relay, agreement, eager",
      start: ["n1 adds", "crash n1", "drop n1 -> n3 update"],
      condition: "n3 delivers",
      bounds,
      outcome: "n3 delivers the message of the crashed n1",
      yes: "Each node relays a message when it first receives it.",
    },
    {
      id: "crash-blocks",
      question: `In Lamport's algorithm, if a node crashes before it has sent anything, can the
        others deliver?`,
      keywords: "fault tolerance, blocked, liveness, consensus, crash",
      with: "mode lamport",
      start: ["crash n1", "n2 adds"],
      condition: "n2 delivers while n1 is crashed",
      bounds,
      no: "It needs a timestamp from every peer. Total order that survives a crash needs consensus.",
    },
    {
      id: "reliable-not-fifo",
      question: "Can reliable broadcast swap two messages of one sender?",
      keywords: "FIFO order, overtake, reorder",
      start: ["n1 adds", "n1 doubles"],
      condition: "fifo-order has failed",
      bounds: { ...bounds, allow: ["delay"] },
      yes: "Relays make sure that a message arrives, but not when. Nothing holds a message back.",
    },
    {
      id: "fifo-not-causal",
      question: "Can FIFO broadcast deliver an answer before its question?",
      keywords: "causal order, happens before, cause, effect",
      with: "mode fifo",
      start: [
        "links to n3 take 100 ms",
        "n1 adds",
        "until n2 delivers",
        "links behave as usual",
        "n2 doubles",
      ],
      condition: "an effect is delivered before its cause",
      bounds: { ...bounds, allow: ["delay"] },
      yes: "The two messages have different senders, so FIFO order does not relate them.",
    },
  ];
}
// #endregion
