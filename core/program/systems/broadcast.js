// Reliable and ordered broadcast (Kleppmann's lecture notes; Lamport 1978).
//
// A node *receives* a message from the network, and *delivers* it to its application. Between the
// two it may hold the message back, and the modes differ in when they do (`nextToDeliver`). The
// application is a number that starts at 1. Its operations, +10 and ×2, do not commute.

/** @import { Message, Node, Program, Run, Snapshot } from "quorum-playground/program" */
/**
 * @typedef {object} Update
 * @property {string} id Its sender and its count there, such as `n2.1`.
 * @property {string} sender
 * @property {number} count
 * @property {string} operation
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
 */

const SEQUENCER = "n1";
const NOTES = "Kleppmann, “Broadcast algorithms”";
const LAMPORT = "Lamport 1978";

/** @type {(node: Node<State>, request: Message) => void} */
function broadcast(node, request) {
  const [{ id: sender, state }, { mode }] = [node, node.params];
  const count = (state.count += 1);
  const stamp = mode === "lamport" ? (state.clock += 1) : 0;
  const update = { id: `${sender}.${count}`, sender, count, operation: request.type, stamp };
  node.reply(request, { id: update.id });
  if (mode !== "sequencer") {
    node.why(`broadcasts ${update.id}: ${signOf(update)}`, NOTES, "key");
    spread(node, update);
  } else if (sender === SEQUENCER) {
    sequence(node, update);
  } else {
    node.send(SEQUENCER, { type: "submit", update });
    node.why(`submits ${update.id} to the sequencer: ${signOf(update)}`, NOTES, "key");
  }
}

/** @type {(node: Node<State>, update: Update) => void} */
function sequence(node, update) {
  node.state.clock += 1;
  node.why(`gives ${update.id} the number ${node.state.clock}`, NOTES, "key");
  spread(node, { ...update, stamp: node.state.clock });
}

/** @type {(node: Node<State>, update: Update) => void} */
function spread(node, update) {
  node.broadcast({ type: "update", update });
  hold(node, update);
}

/** @type {(node: Node<State>, msg: Message) => void} */
function receive(node, { src, update }) {
  const [{ state }, { mode, noFilter }] = [node, node.params];
  const isKnown = [...state.held, ...state.delivered].some(({ id }) => id === update.id);
  if (isKnown && !noFilter) return node.why(`already has ${update.id}`, NOTES, "routine");
  if (mode === "lamport") {
    hear(node, src, update.stamp);
    node.broadcast({ type: "ack", id: update.id, stamp: state.clock });
  }
  hold(node, update);
  // The sender may have crashed before all its copies were out.
  if ((mode === "reliable" || mode === "fifo") && !isKnown) {
    node.broadcast({ type: "update", update });
    node.why(`relays ${update.id} to everyone`, NOTES);
  }
}

/** @type {(node: Node<State>, peer: string, stamp: number) => void} */
function hear({ state }, peer, stamp) {
  state.heard[peer] = Math.max(state.heard[peer] ?? 0, stamp);
  state.clock = Math.max(state.clock, stamp) + 1;
}

/** @type {(node: Node<State>, update: Update) => void} */
function hold(node, update) {
  const { held } = node.state;
  held.push(update);
  held.sort(
    (a, b) => a.stamp - b.stamp || (a.sender < b.sender ? -1 : Number(a.sender > b.sender)),
  );
  deliverAll(node);
  if (!node.state.held.includes(update)) return;
  node.why(`holds back ${update.id}, which needs ${obstacle(node, update)}`, NOTES, "key");
}

/** @param {Node<State>} node */
function deliverAll(node) {
  const { state } = node;
  for (let update = nextToDeliver(node); update; update = nextToDeliver(node)) {
    state.held.splice(state.held.indexOf(update), 1);
    state.delivered.push(update);
    state.value = resultOf(state.value, update);
    const source = node.params.mode === "lamport" ? LAMPORT : NOTES;
    const more = nextToDeliver(node) ? ", and a held message follows" : "";
    node.why(`delivers ${update.id}: ${signOf(update)} gives ${state.value}${more}`, source, "key");
  }
}

/** @param {Node<State>} node */
function nextToDeliver(node) {
  return node.state.held.find((update) => !obstacle(node, update));
}

/**
 * Returns what must come before a held update can be delivered, or null.
 *
 * @type {(node: Pick<Node<State>, "peers" | "params" | "state">, update: Update) => string | null}
 */
function obstacle(
  { peers, params, state: { held, delivered, heard } },
  { id, sender, count, stamp },
) {
  if (params.mode === "fifo") {
    const next = 1 + delivered.filter((update) => update.sender === sender).length;
    return count > next ? `${sender}.${next}` : null;
  }
  if (params.mode === "sequencer") {
    return stamp > delivered.length + 1 ? `number ${delivered.length + 1}` : null;
  }
  if (params.mode !== "lamport") return null;
  if (held[0] && held[0].id !== id) return held[0].id;
  // Links keep order, so nothing earlier can still come from a peer that has reached this timestamp.
  const silent = peers.filter((peer) => (heard[peer] ?? 0) < stamp);
  if (silent.length === 0 || params.noWait) return null;
  return silent.length === 1 ? `ack of ${silent[0]}` : `${silent.length} acks`;
}

/** Values wrap around, so that they stay short. @type {(value: number, update: Update) => number} */
function resultOf(value, { operation }) {
  return (operation === "add" ? value + 10 : value * 2) % 9973;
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
    update: unlessFailed(receive),
    submit: unlessFailed((node, { update }) => sequence(node, update)),
    ack: unlessFailed((node, { src, id, stamp }) => {
      hear(node, src, stamp);
      deliverAll(node);
      node.why(`notes that ${src} has acknowledged ${id} at time ${stamp}`, LAMPORT);
    }),
    add: unlessFailed(broadcast),
    double: unlessFailed(broadcast),
  },
};

// ---- Requirements and presentation ----

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Ordered broadcast",
  nodes: 3,
  requests: { add: {}, double: {} },
  params: {
    n: { min: 3, max: 5, title: "Nodes" },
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
    "no message is lost": { never: ["loss"], properties: ["FIFO order", "total order"] },
    "no node crashes": { never: ["crash"], properties: ["liveness"] },
    "the sequencer does not crash": {
      holds: ([first]) => (first && isCorrect(first)) || `${SEQUENCER} crashed`,
      properties: ["liveness"],
    },
  },
  always: { integrity: checkIntegrity, "FIFO order": checkFifo, "total order": checkTotalOrder },
  eventually: {
    "each correct node delivers every message of a correct sender"(nodes) {
      return checkDelivery(nodes, nodes.filter(isCorrect).flatMap(broadcastsOf));
    },
    "all correct nodes deliver the same messages"(nodes) {
      return checkDelivery(nodes, nodes.filter(isCorrect).flatMap(deliveriesOf));
    },
  },
  sometimes: {
    "the replicas diverge": (nodes) => divergent(nodes).length > 0,
    "a message is held back": (nodes) => nodes.some(({ state }) => state.held.length > 0),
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
  },
  measures: {
    "messages-per-broadcast": {
      title: "Messages per broadcast",
      help: "With relays and acknowledgements, once every node has delivered every message.",
      value(nodes, { sent: { update = 0, submit = 0, ack = 0 } }) {
        const all = nodes.flatMap(broadcastsOf);
        return all.length > 0 && checkDelivery(nodes, all) === true
          ? (update + submit + ack) / all.length
          : null;
      },
      formula: "best-effort: n − 1. sequencer: n, or n − 1 from n1. Otherwise n(n − 1)",
      theory(nodes, { params: { n, mode }, crashes }) {
        const [all, own] = [nodes.flatMap(broadcastsOf).length, nodes[0]?.state.count ?? 0];
        if (crashes.length > 0 || all === 0) return null;
        if (mode === "sequencer") return n - own / all;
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
      "Causal broadcast is part of the system “Logical clocks”. Values wrap around at 9,973.",
    ],
    properties: {
      integrity: "A node delivers a message at most once, and only if it was broadcast.",
      "FIFO order": "Each sender's messages are delivered in their order.",
      "total order": "Of any two nodes' deliveries, one is a prefix of the other.",
      "the replicas diverge":
        "Two nodes have delivered the same messages, and have different values.",
      "a message is held back": "A node has received a message that it may not deliver yet.",
    },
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
      caption: "n1 crashes when only its copy for n2 is out. n2 relays it, so n3 delivers it too.",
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
      caption: `Both messages have the timestamp 1, so the lower sender goes first, once every peer
        has spoken.`,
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
  },
  show: { label, topology },
  figure,
  questions: questions(),
};

function crashAfterOneCopy() {
  return "n1 adds\ncrash n1\ndrop n1 -> n3 update\nrun at most 1 s";
}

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

/** @type {(nodes: Snapshot<State>[], ids: string[]) => true | string} */
function checkDelivery(nodes, ids) {
  for (const node of nodes.filter(isCorrect)) {
    const delivered = new Set(deliveriesOf(node));
    const missing = ids.find((id) => !delivered.has(id));
    if (missing) return `${node.id} has not delivered ${missing}`;
  }
  return true;
}

/** @param {Snapshot<State>[]} nodes */
function checkIntegrity(nodes) {
  const all = nodes.flatMap(broadcastsOf);
  for (const node of nodes) {
    const left = new Set(all);
    const wrong = deliveriesOf(node).find((id) => !left.delete(id));
    if (wrong) {
      const flaw = all.includes(wrong) ? "more than once" : "that nobody has broadcast";
      return `${node.id} delivers ${wrong} ${flaw}`;
    }
  }
  return true;
}

/** @param {Snapshot<State>[]} nodes */
function checkFifo(nodes) {
  for (const { id: receiver, state } of nodes) {
    const counts = new Map();
    for (const { id, sender, count } of state.delivered) {
      const next = (counts.get(sender) ?? 0) + 1;
      if (count > next) return `${receiver} delivers ${id} before ${sender}.${next}`;
      counts.set(sender, count);
    }
  }
  return true;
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
      return `${first}, but ${node.id} delivers ${own[index]}`;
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

// ---- Pictures ----

/** @import { Body, DrawnRun, Figure, GraphNode, Topology } from "quorum-playground/program" */

/** @param {Update} update */
function signOf({ operation }) {
  return operation === "add" ? "+10" : "×2";
}

/** @param {Update} update */
function nameOf(update) {
  return `${update.id} (${signOf(update)})`;
}

/** @param {Body} body */
function label({ type, update, id, stamp }) {
  if (type === "ack") return `ack ${id} at ${stamp}`;
  if (type === "submit") return `submit ${nameOf(update)}`;
  return update.stamp > 0 ? `${update.stamp}: ${nameOf(update)}` : nameOf(update);
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, { params: { mode } }) {
  const cards = nodes.map(({ id, state }) => {
    const leader = mode === "sequencer" && id === SEQUENCER;
    const role = state.status === "failed" ? "out for good" : leader ? "sequencer" : "replica";
    const epoch = mode === "lamport" ? { text: `clock ${state.clock}` } : null;
    return { role, leader, epoch, value: `value ${state.value}` };
  });
  return { cards };
}

/** @type {(nodes: Snapshot<State>[], row: number, params: Run["params"]) => GraphNode[]} */
function cellsOf(nodes, row, params) {
  const { id: own, state } = /** @type {Snapshot<State>} */ (nodes[row]);
  const peers = nodes.map(({ id }) => id).filter((id) => id !== own);
  let value = 1;
  return [...state.delivered, ...state.held].map((update, column) => {
    const isHeld = column >= state.delivered.length;
    const isRepeated = state.delivered.slice(0, column).some(({ id }) => id === update.id);
    if (!isHeld) value = resultOf(value, update);
    return {
      id: isRepeated ? undefined : `${own} ${update.id}`,
      text: nameOf(update),
      note: isHeld ? `needs ${obstacle({ peers, params, state }, update)}` : `value ${value}`,
      look: isHeld ? "pending" : isRepeated ? "harm" : "solid",
      tone: nodes.findIndex(({ id }) => id === update.sender),
      column,
      row,
    };
  });
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Figure} */
function figure(nodes, run) {
  const all = nodes.flatMap((_, row) => cellsOf(nodes, row, run.params));
  const last = Math.max(2, ...all.map(({ column = 0 }) => column));
  const first = Math.max(0, last - 5);
  const shown = all.filter(({ column = 0 }) => column >= first);
  const delivered = shown.filter(({ look }) => look === "solid");
  const edges = delivered.flatMap(({ id: from = "", text, row = 0, tone }) => {
    const to = delivered.find((other) => other.text === text && other.row === row + 1)?.id;
    return to ? [{ from, to, tone, look: /** @type {const} */ ("text") }] : [];
  });
  return {
    title: "What each node has delivered, in its order",
    graph: {
      columns: Array.from({ length: last - first + 1 }, (_, index) => first + index + 1),
      rows: nodes.map((node) => (isCorrect(node) ? node.id : `${node.id}, crashed`)),
      nodes: shown.map((cell) => ({ ...cell, column: (cell.column ?? 0) - first })),
      edges,
      edgeLegend: [{ text: "the same message", look: "text" }],
    },
    legend: [
      { text: "delivered", look: "solid" },
      { text: "received, but held back", look: "pending" },
    ],
    conclusion: conclusion(nodes, run),
    harmful: run.violations.length > 0,
  };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => string} */
function conclusion(nodes, { violations: [harm] }) {
  if (harm) return `${harm.replace(/^after/, "After")}.`;
  const [one, other] = divergent(nodes);
  if (one && other) {
    const values = `${one.id} has ${one.state.value}, and ${other.id} has ${other.state.value}`;
    return `The same messages in different orders: ${values}. Only total order rules that out.`;
  }
  const all = nodes.flatMap(broadcastsOf);
  if (all.length === 0) return "Nothing has been broadcast. Each node has the value 1.";
  const missing = checkDelivery(nodes, all);
  return missing === true ? "Each correct node has delivered every message." : `${missing}.`;
}

// ---- Questions ----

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
  ];
}
