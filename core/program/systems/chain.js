// Chain replication (van Renesse and Schneider 2004).
//
// The head orders the updates, and each server passes them to its successor over a FIFO link. So
// every server has the tail's updates, and the tail alone answers clients. A server keeps an update
// in `sent` until the tail has acknowledged it. The master m1 removes failed servers from the chain.

// #region Types and constants
/** @import { Message, Node, Program, Snapshot, Figure } from "quorum-playground/program" */
/**
 * @typedef {{ seq: number, request: Message }} Update
 *
 * @typedef {object} State
 * @property {string} role
 * @property {number} seq The sequence number of the last update in `hist`.
 * @property {Update[]} hist The updates that the server has applied.
 * @property {Update[]} sent The forwarded updates that the tail may lack.
 * @property {string[]} chain The servers from head to tail, as far as the node knows.
 * @property {string[]} silent At the master, the servers that have not answered its last ping.
 */

const PAPER = "van Renesse and Schneider 2004 §3";
/** The section on failures, and on the acknowledgements that prepare for them. */
const DETAILS = `${PAPER}.1`;

const MASTER = "m1";
const PING_MS = 300;
// #endregion

// ---- Updates travel to the tail, and acknowledgements back to the head ----

/** @type {(node: Node<State>, msg: Message) => void} */
function onUpdate(node, { src, seq, request }) {
  const { role, chain } = node.state;
  if (role === "failed") return node.why("counts as failed, and ignores the update", DETAILS);
  if (!node.check([`${src} is in its chain`, `${src} has left its chain`], chain.includes(src))) {
    return node.why(`ignores the removed server ${src}`, DETAILS);
  }
  if (node.check(`this is update ${seq}, and it has applied ${node.state.seq} so far`, seq > node.state.seq)) {
    apply(node, { seq, request });
  } else {
    node.why(`already has update ${seq}`, DETAILS);
  }
}

/** @type {(node: Node<State>, update: Update) => void} */
function apply(node, update) {
  node.state.seq = update.seq;
  node.state.hist.push(update);
  node.state.sent.push(update);
  passOn(node, update);
}

/** @type {(node: Node<State>, update: Update) => void} */
function passOn(node, update) {
  const { successor } = neighbours(node);
  if (successor) {
    node.send(successor, { type: "update", ...update });
    node.why(`has applied update ${update.seq}, and sends it to ${successor}`, PAPER);
  } else {
    node.reply(update.request);
    node.why(
      `has applied update ${update.seq} as the tail, so it tells the client`,
      PAPER,
      { decided: "applied at the tail" },
    );
    acknowledge(node, update.seq);
  }
}

/** @type {(node: Node<State>, msg: Message) => void} */
function onAck(node, { seq }) {
  const known = seq > 0 ? `everything up to update ${seq}` : "nothing yet";
  node.why(`learns that the tail has acknowledged ${known}`, DETAILS);
  acknowledge(node, seq);
}

/** @type {(node: Node<State>, seq: number) => void} */
function acknowledge(node, seq) {
  const { predecessor } = neighbours(node);
  node.state.sent = node.state.sent.filter((update) => update.seq > seq);
  if (predecessor) node.send(predecessor, { type: "ack", seq });
}

// ---- Requests: the head takes the writes, and the tail answers the reads ----

/** @type {(node: Node<State>, request: Message) => void} */
function onWrite(node, request) {
  const { chain, role, seq } = node.state;
  const head = chain[0];
  if (head && !node.check(`${head} is the head of the chain that it knows`, head === node.id)) {
    return redirect(node, request, head);
  }
  if (role === "failed") return refuse(node, request);
  apply(node, { seq: seq + 1, request });
}

/** @type {(node: Node<State>, request: Message) => void} */
function onRead(node, request) {
  const { chain, role, hist } = node.state;
  const tail = chain.at(-1);
  const isExempt = node.params.readAnywhere && chain.includes(node.id);
  const fact = `${tail ?? "nobody"} is the tail of the chain that it knows`;
  const mayAnswer = node.check(fact, node.id === tail, isExempt);
  if (tail && !mayAnswer) return redirect(node, request, tail);
  if (role === "failed") return refuse(node, request);
  const value = hist.findLast((update) => update.request.key === request.key)?.request.value;
  node.reply(request, value === undefined ? { type: "error", code: 20 } : { value });
  node.why(
    `answers the read from its own history: ${value === undefined ? "no value" : `k${request.key} = ${value}`}`,
    PAPER,
    { event: "read answered" },
  );
}

/** @type {(node: Node<State>, request: Message, server: string) => void} */
function redirect(node, request, server) {
  node.send(server, { type: "forward", request });
  node.why(`directs the ${request.type} to ${server}`, PAPER);
}

/** @type {(node: Node<State>, request: Message) => void} */
function refuse(node, request) {
  node.reply(request, { type: "error", code: 11 });
  node.why(`counts as failed, and refuses the ${request.type}`, DETAILS);
}

// ---- The master: removes the servers that do not answer ----

/** @param {Node<State>} node */
function checkServers(node) {
  const { state } = node;
  // The last server stays, because only its disk is sure to have the data.
  for (const failed of state.silent.slice(0, state.chain.length - 1)) {
    state.chain = state.chain.filter((id) => id !== failed);
    node.why(
      `has no answer from ${failed}, and removes it from the chain`,
      DETAILS,
      { lost: "server removed" },
    );
  }
  state.silent = state.chain;
  node.broadcast({ type: "ping", chain: state.chain });
  node.why(`announces the chain ${state.chain.join(" → ")}`, DETAILS, "routine");
  node.setTimer("check", PING_MS);
}

/** @type {(node: Node<State>, msg: Message) => void} */
function onPingOk(node, { src }) {
  node.state.silent = node.state.silent.filter((id) => id !== src);
  node.why(`has the answer of ${src}`, DETAILS, "routine");
}

// ---- Repair: a server learns the new chain from the master's ping ----

/** @type {(node: Node<State>, msg: Message) => void} */
function onPing(node, { chain }) {
  // A restarted server stays out of the chain, unless no other server is left.
  if (node.state.role !== "failed" || chain.join() === node.id) reconfigure(node, chain);
  node.state.chain = chain;
  if (node.state.role === "failed") return node.why("counts as failed", DETAILS, "routine");
  node.send(MASTER, { type: "ping_ok" });
  node.why("answers the master", DETAILS, "routine");
}

/** @type {(node: Node<State>, chain: string[]) => void} */
function reconfigure(node, chain) {
  const { state } = node;
  const old = neighbours(node);
  state.chain = chain;
  state.role = positionOf(node.id, chain);
  if (state.role === "failed") return;
  const { predecessor, successor } = neighbours(node);
  // The failed neighbour may have taken acknowledgements or updates with it.
  if (old.predecessor && old.predecessor !== predecessor) {
    node.why(
      predecessor ? `now follows ${predecessor}` : "becomes the head",
      DETAILS,
      { event: "chain relinked" },
    );
    acknowledge(node, state.seq - state.sent.length);
  }
  if (old.successor && old.successor !== successor) {
    if (successor && state.sent.length > 0) {
      const updates = state.sent.map(({ seq }) => `update ${seq}`).join(", ");
      const gap = `${successor} may lack ${updates}`;
      node.check([gap, `${gap}, which this variant never resends`], !node.params.noResend);
    }
    node.why(
      successor ? `now precedes ${successor}` : "becomes the tail",
      DETAILS,
      { event: "chain relinked" },
    );
    if (successor && node.params.noResend) return;
    for (const update of state.sent) passOn(node, update);
  }
}

/** @param {Node<State>} node */
function neighbours({ id, state: { chain } }) {
  return { predecessor: chain[chain.indexOf(id) - 1], successor: chain[chain.indexOf(id) + 1] };
}

/** @type {(id: string, chain: string[]) => string} */
function positionOf(id, chain) {
  if (!chain.includes(id)) return "failed";
  if (id === chain.at(-1)) return "tail";
  return id === chain[0] ? "head" : "middle";
}

/** @type {Program<State>} */
const algorithm = {
  state: { role: "failed", seq: 0, hist: [], sent: [], chain: [], silent: [] },
  durable: ["seq", "hist", "chain"],
  start(node) {
    if (node.state.chain.length === 0) reconfigure(node, node.nodes.slice(1));
    else if (node.id === MASTER) node.why("goes on with the chain from its disk", DETAILS);
    else node.why("may have missed updates, so it counts as failed", DETAILS);
    if (node.id !== MASTER) return;
    node.state.role = "master";
    node.setTimer("check", PING_MS);
  },
  on: {
    update: onUpdate,
    ack: onAck,
    forward(node, { request }) {
      if (request.type === "write") onWrite(node, request);
      else onRead(node, request);
    },
    ping: onPing,
    ping_ok: onPingOk,
    write: onWrite,
    read: onRead,
  },
  timers: { check: checkServers },
};

// #region Parameters, requirements, description and scenarios
/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Chain replication",
  nodes: { m: 1, s: 3 },
  roles: ["failed", "head", "middle", "tail", "master"],
  params: {
    n: { max: 9, title: "Servers", help: "The length of the chain at the start." },
    readAnywhere: {
      breaks: "valid-replies",
      title: "Read at any server",
      help: "Every server of the chain answers reads from its own history.",
    },
    noResend: {
      breaks: "update propagation",
      title: "Do not resend to a new successor",
      help: "The updates that a failed server had not passed on are skipped.",
    },
  },
  workload: "register",
  operations: { read: { verb: "read", answer }, write: { answer } },
  fifo: true,
  faults: ["crash"],
  settleMs: 1500,
  assumes: {
    "links are reliable": { never: ["loss", "duplication"] },
    "the master removes only servers that have failed": {
      holds(nodes) {
        const wrong = wronglyRemoved(nodes);
        return !wrong || `the master has removed ${wrong.id}, which is still running`;
      },
    },
  },
  // The paper's two invariants. `sent` may also hold updates whose acknowledgement is on its way.
  always: {
    "update propagation": checkPrefixes,
    "in-process requests"(nodes) {
      const chain = chainOf(nodes);
      const complete = chain.at(-1)?.state.seq ?? 0;
      const wrong = chain.filter(isWorking).find(({ state }) => {
        return state.seq - state.sent.length > complete;
      });
      if (!wrong) return true;
      const text = `${wrong.id} has an update that is neither in its “sent” nor at the tail`;
      return { text, nodes: [wrong.id], data: { server: wrong.id, seq: complete + 1 } };
    },
  },
  eventually: {
    "every update is acknowledged"(nodes) {
      const waiting = nodes.find(({ state }) => state.sent.length > 0);
      if (!waiting) return true;
      const { id, state } = waiting;
      const text = `${id} still has an update in its “sent”`;
      return { text, nodes: [id], data: { server: id, seq: state.sent[0]?.seq } };
    },
  },
  sometimes: {
    "the chain is shortened": (nodes) => chainOf(nodes).length < nodes.length - 1,
    "a running server is removed": (nodes) => wronglyRemoved(nodes) !== undefined,
    "a history has a gap": (nodes) => nodes.some(({ state }) => state.hist.length < state.seq),
    "split brain": (nodes) => [0, -1].some((end) => actingAt(nodes, end).length > 1),
  },
  only: {
    "the chain is shortened": { n: [] },
    "a running server is removed": { n: [] },
    "a history has a gap": { n: [] },
    "split brain": { n: [] },
  },
  anomalies: {
    "stale-read": {
      note: "Reads are up to date only if the tail alone answers them, and a removed tail has stopped.",
      detect: staleRead,
    },
    "lost-write": {
      note: "Each server of the chain stores a write before it is acknowledged, if disks work.",
      detect: lostWrite,
    },
  },
  measures: {
    "messages-per-update": {
      title: "Messages per update",
      help: "Updates and acknowledgements between servers, whenever no update is in progress.",
      value(nodes, { sent: { update = 0, ack = 0 } }) {
        const head = chainOf(nodes)[0]?.state;
        return head?.seq && head.sent.length === 0 ? (update + ack) / head.seq : null;
      },
      formula: "2(n − 1)",
      unbounded: ["n"],
      theory: (_, { params, crashes }) => (crashes.length > 0 ? null : 2 * (params.n - 1)),
    },
    "tolerated-crashes": {
      title: "Further crashes that the chain survives",
      help: "One working server is enough, as long as the master can repair the chain.",
      value: (nodes) => Math.max(0, chainOf(nodes).filter(isWorking).length - 1),
      formula: "n − 1",
      unbounded: ["n"],
      theory: (_, { params, crashes }) => (crashes.length > 0 ? null : params.n - 1),
    },
  },
  about: {
    group: "Replication",
    question: "Can one server alone answer a consistent read?",
    without: "A read returns a value that the next read does not find.",
    summary: "Writes pass from head to tail, and the tail answers reads without asking anyone.",
    sources: [
      {
        title: `van Renesse and Schneider, Chain Replication for Supporting High Throughput and
          Availability, 2004`,
        url: "https://www.cs.cornell.edu/home/rvr/papers/OSDI04.pdf",
      },
    ],
    simplifications: [
      "The master is one node with a disk and a timeout. The paper replicates it with Paxos.",
      "The chain is never extended. A server that restarts stays out, unless it is the last one.",
      `A new successor is sent all of Sent, and ignores what it has. In the paper, the master first
        asks it for its last sequence number.`,
      "Any node directs a request to the head or the tail. Clients do not retry.",
    ],
    properties: {
      "update propagation": "Each server's history is a prefix of its predecessor's.",
      "in-process requests": "A working server keeps each update in Sent until the tail has it.",
      "split brain": "Two servers act as the head, or two act as the tail.",
      "the histories diverge": "A server's history is not a prefix of its predecessor's.",
    },
    citations: {
      "update propagation": "van Renesse and Schneider 2004 §3",
    },
    conditions: { "the histories diverge": "update-propagation has failed" },
    names: {
      "stale-read": ["a read returns old data", "a read misses a write"],
      "lost-write": ["a committed update is lost"],
      "the chain is shortened": ["the chain is reconfigured", "a reconfiguration"],
      "a running server is removed": ["the master is wrong", "a false positive"],
      "a history has a gap": ["a gap", "an update is skipped"],
      "the histories diverge": ["the replicas diverge"],
    },
    keywords: ["head", "tail", "fail-stop", "linearizability", "CRAQ"],
  },
  scenarios: {
    "write-and-read": {
      title: "Writes at the head, reads at the tail",
      caption: "A read returns the old value until the new one has reached every server.",
      run: `s1 writes 0 1
        run 100 ms
        s1 writes 0 2
        step
        s3 reads 0
        run 100 ms
        s3 reads 0`,
    },
    "head-fails": {
      title: "The head fails",
      caption: "s2 becomes the head. A write that was sent to s1 meanwhile is never answered.",
      run: `s1 writes 0 1
        crash s1
        s2 writes 0 2
        until s2 is head
        s2 writes 0 3
        run at most 100 ms`,
    },
    "middle-fails": {
      title: "A middle server fails",
      caption: "s1 still has two updates in Sent, and repeats them to its new successor.",
      run: `s1 writes 0 1
        run 100 ms
        s1 writes 0 2
        crash s2
        s1 writes 1 3
        run at most 700 ms`,
    },
    "tail-fails": {
      title: "The tail fails",
      caption: "s2 becomes the tail, which completes the update that it holds.",
      run: `s1 writes 0 1
        crash s3
        run 700 ms
        s2 reads 0`,
    },
    "false-suspicion": {
      title: "The master is wrong",
      caption: "The tail is only cut off. Unaware of its removal, it answers a stale read.",
      run: `s1 writes 0 1
        run 100 ms
        cut s3 | others holding messages
        until s2 is tail
        s1 writes 0 2
        run 100 ms
        s3 reads 0`,
    },
    "read-anywhere": {
      title: "A read at the head",
      caption: "The head returns the new value, and then the tail returns the old one.",
      params: { readAnywhere: true },
      run: `s1 writes 0 1
        run 100 ms
        s1 writes 0 2
        s1 reads 0
        s3 reads 0`,
    },
    "no-resend": {
      title: "A gap in the tail's history",
      caption: "Update 1 is lost with s2, and s3 goes on with update 2.",
      params: { noResend: true },
      run: `s1 writes 0 1
        crash s2
        run 700 ms
        s1 writes 1 2
        until violation`,
    },
  },
  show: { headlineOf: "s", arrangement: "hub", label, fields, topology, phases: tracks, inspect },
  figure,
  mainActions: [
    { label: "Write", request: "write", at: "head" },
    { label: "Read", request: "read", at: "tail" },
    { label: "Crash the head", command: "crash", at: "head" },
    { label: "Partition", command: "partition", at: "head", exceedsModel: true },
  ],
  liveStart: `s1 writes 0 1
    run 200 ms`,
  liveSuggestion: `Press “Crash the head”. Once the master has shortened the chain, press “Write”:
    the update travels from the new head to the tail.`,

  questions: questions(),
};
// #endregion

// #region Properties and anomalies
/** @import { AnomalyRun, Witness } from "quorum-playground/program" */

/** Returns the servers of the master's chain. @param {Snapshot<State>[]} nodes */
function chainOf(nodes) {
  return nodes.filter(({ id }) => nodes[0]?.state.chain.includes(id));
}

/** @param {Snapshot<State>} server */
function isWorking({ state }) {
  return state.role !== "failed";
}

/** Returns a removed server that still works. @param {Snapshot<State>[]} nodes */
function wronglyRemoved(nodes) {
  const chain = chainOf(nodes);
  return nodes.slice(1).find((node) => isWorking(node) && !chain.includes(node));
}

/**
 * Returns the working servers that believe they are at `position` in the chain. The tail is at −1.
 *
 * @type {(nodes: Snapshot<State>[], position: number) => Snapshot<State>[]}
 */
function actingAt(nodes, position) {
  return nodes.filter((node) => isWorking(node) && node.state.chain.at(position) === node.id);
}

/** @param {Snapshot<State>[]} nodes */
function checkPrefixes(nodes) {
  const chain = chainOf(nodes);
  for (const [position, { id, state }] of chain.entries()) {
    const predecessor = chain[position - 1];
    const differsAt = state.hist.findIndex(
      ({ request }, index) => request.msg_id !== predecessor?.state.hist[index]?.request.msg_id,
    );
    if (!predecessor || differsAt < 0) continue;
    return {
      text: `${id}'s history is not a prefix of ${predecessor.id}'s`,
      nodes: [id, predecessor.id],
      data: { server: id, seq: differsAt + 1 },
    };
  }
  return true;
}

/**
 * Describes the last reply, if it is a read that misses an acknowledged write or an earlier read's value.
 *
 * @type {(nodes: Snapshot<State>[], run: AnomalyRun) => Witness | undefined}
 */
function staleRead(_, { calls, spans }) {
  const timed = calls.map((call, index) => {
    return { ...call, start: spans[index]?.start ?? 0, end: spans[index]?.end ?? Infinity };
  });
  const last = Math.max(...spans.map(({ end }) => end ?? 0));
  const read = timed.find(({ end }) => end === last);
  if (read?.request.type !== "read" || read.reply.code === 11) return undefined;
  const { key, msg_id: id } = read.request;
  const { value } = read.reply;
  const writes = timed.filter(({ request, reply, start }) => {
    return request.type === "write" && request.key === key && !reply?.code && start < last;
  });
  const sources = writes.filter(({ request }) => request.value === value);
  const written = Math.max(0, ...sources.map(({ end }) => end));
  const isOverwritten = writes.some(({ start, end }) => written < start && end < read.start);
  if (!isOverwritten && !read.invalid) return undefined;
  const result = `a read of k${key} at ${read.node} returns ${value ?? "nothing"}`;
  return { text: `${result}, and misses a newer write`, nodes: [read.node], data: { read: id } };
}

/** @type {(nodes: Snapshot<State>[], run: AnomalyRun) => Witness | undefined} */
function lostWrite(nodes, { calls }) {
  const tail = chainOf(nodes).at(-1);
  const stored = new Set(tail?.state.hist.map(({ request }) => request.msg_id));
  const lost = calls.find((own) => own.reply?.type === "write_ok" && !stored.has(own.request.msg_id));
  if (!tail || !lost) return undefined;
  const updates = nodes.flatMap(({ state }) => state.hist);
  const seq = updates.find(({ request }) => request.msg_id === lost.request.msg_id)?.seq;
  const text = `the tail ${tail.id} lacks the acknowledged ${describe(lost.request)}`;
  return { text, nodes: [tail.id], data: { server: tail.id, seq } };
}
// #endregion

// #region Pictures
/** @import { Body, Call, Cell, DrawnRun, Example, Topology } from "quorum-playground/program" */

/** Returns a message's label. Updates and acknowledgements have the same colours as in the figure. @param {Body} body */
function label({ type, seq, request }) {
  if (type === "update") return { text: `update ${seq}: k${request.key} ← ${request.value}`, tone: 0 };
  if (type === "ack") return { text: seq > 0 ? `ack update ${seq}` : "ack: no update yet", tone: 1 };
  if (type === "forward") return { text: describe(request) };
  return { text: type === "ping" ? "ping" : "alive" };
}

/** @param {Body} body */
function fields({ type, seq, request, chain }) {
  if (type === "ack") return { "up to update": seq || null };
  return { update: seq, request: request && describe(request), chain: chain?.join(" → ") };
}

/** @type {(reply: Body, request: Body) => string} */
function answer({ code, value }, request) {
  if (code === 11) return "the server counts as failed, and may have missed updates";
  if (request.type === "write") return `the tail has k${request.key} = ${request.value}`;
  return `k${request.key} ${value === undefined ? "has no value" : `= ${value}`}`;
}

/** @param {Body} request */
function describe({ type, key, value }) {
  return type === "write" ? `write k${key} ← ${value}` : `read k${key}`;
}

/**
 * Returns the update that the step has handled, or else the head's latest. A read has none.
 *
 * @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => number | undefined}
 */
function updateOf(nodes, { current }) {
  const seq = nodes.find(({ id }) => id === current?.node)?.state.seq;
  if (seq !== current?.before.seq) return seq;
  if (current?.from === "client" || current?.body?.type === "forward") return undefined;
  return current?.body?.seq || chainOf(nodes)[0]?.state.seq || undefined;
}

/** Returns a server's role, or its role before its crash. @type {(node: Snapshot<State>) => string} */
function roleOf({ id, up, state }) {
  return up ? state.role : positionOf(id, state.chain);
}

/** Names a server's role on its card and in the figure. @type {(node: Snapshot<State>, isMember: boolean) => string} */
function roleName(node, isMember) {
  const role = roleOf(node);
  // The master may have removed a server that has never failed.
  if (!isMember) return isWorking(node) ? `old ${role}` : "removed";
  return role === "tail" && node.state.chain[0] === node.id ? "head and tail" : role;
}

/**
 * Returns the phases of the oldest updates that are still in a list Sent.
 *
 * @type {(nodes: Snapshot<State>[], params: Node["params"]) => Topology["phases"][]}
 */
function tracks(nodes) {
  const chain = chainOf(nodes);
  const open = new Set(chain.flatMap(({ state }) => state.sent.map(({ seq }) => seq)));
  return [...open].sort((a, b) => a - b).slice(0, 8).map((update) => phases(chain, update));
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, run) {
  const chain = chainOf(nodes).map(({ id }) => id);
  const cards = nodes.map((node) => {
    if (node.id === MASTER) return { role: "master", value: `chain of ${chain.length}` };
    const data = new Map(node.state.hist.map(({ request }) => [request.key, request.value]));
    const value = [...data].map(([key, own]) => `k${key} = ${own}`).sort().join(", ") || "no data";
    const isMember = chain.includes(node.id);
    const leader = isMember && roleOf(node) !== "failed" && node.state.chain[0] === node.id;
    return { role: roleName(node, isMember), value, leader };
  });
  const links = chain.slice(1).map((_, index) => chain.slice(index, index + 2));
  const update = updateOf(nodes, run);
  return { cards, links, subject: { update }, phases: phases(chainOf(nodes), update) };
}

/** @type {(chain: Snapshot<State>[], update: number | undefined) => Topology["phases"]} */
function phases(chain, update) {
  const names = ["to the tail", "acks to the head", "done"];
  const has = (/** @type {{ seq: number }[]} */ list) => list.some(({ seq }) => seq === update);
  const stored = chain.map(({ state }) => has(state.hist));
  const awaitsAck = chain.map(({ state }) => has(state.sent));
  // A new tail acknowledges its updates only once it has learnt that it is the tail.
  const isAtTail = stored.at(-1) && !awaitsAck.at(-1);
  const isDone = stored.every(Boolean) && !awaitsAck.some(Boolean);
  const reached = [stored.some(Boolean), isAtTail, isDone];
  // A failed head has lost its list Sent, so nothing says whether the ack had reached the head.
  if (isDone && chain[0] && !isWorking(chain[0])) return { title: "update", names };
  const current = names[reached.lastIndexOf(true)];
  return { title: update ? `update ${update}` : "update", names, current };
}

/** Returns the read that the run's example is about. @param {DrawnRun<State>} run */
function blamedRead({ calls, example }) {
  return calls.find(({ request, invalid }) => {
    if (!example || request.type !== "read") return false;
    return example.name === "valid-replies" ? invalid : request.msg_id === example.data?.read;
  });
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Figure} */
function figure(nodes, run) {
  const chain = chainOf(nodes);
  const update = updateOf(nodes, run);
  const blamed = run.example?.data;
  const stale = blamedRead(run);
  const last = Math.max(2, ...nodes.map(({ state }) => state.seq));
  const all = Array.from({ length: last }, (_, index) => index + 1);
  const columns = all.filter((seq) => seq > last - 12 || seq === blamed?.seq);
  const reads = run.calls.filter(({ request }) => request.type === "read");
  const rows = nodes.slice(1).map((node) => {
    const cells = columns.map((seq) => {
      return updateCell(node, seq, node.id === blamed?.server && seq === blamed.seq) ?? awaitedCell(chain, seq);
    });
    const read = stale?.node === node.id ? stale : reads.findLast((call) => call.node === node.id);
    if (read) cells.push(readCell(read, read === stale));
    return { text: node.id, note: statusOf(node, chain), highlighted: node.id === run.current?.node, cells };
  });
  /** @type {Cell[]} */
  const legend = [
    { text: "in the list Sent: kept until acknowledged", tone: 0 },
    { text: "acknowledged", look: "solid", tone: 1 },
  ];
  if (rows.some(({ cells }) => cells.some((cell) => cell?.look === "struck"))) {
    legend.push({ text: "at a failed or removed server", look: "struck" });
  }
  const order = chain.map(({ id }) => id).join(" → ");
  const readColumn = stale ? "read" : "last read";
  return {
    title: `The chain ${order}`,
    subject: { update },
    grid: { heading: "update", columns: reads.length ? [...columns, readColumn] : columns, rows },
    legend,
    conclusion: conclusion(nodes, run),
    harmful: run.example !== null,
  };
}

/** @type {(node: Snapshot<State>, chain: Snapshot<State>[]) => string} */
function statusOf(node, chain) {
  if (node.up) return roleName(node, chain.includes(node));
  return chain.includes(node) ? "crashed" : "removed, crashed";
}

/** @type {(node: Snapshot<State>, seq: number, isBlamed: boolean) => Cell | null} */
function updateCell(node, seq, isBlamed) {
  const request = node.state.hist.find((update) => update.seq === seq)?.request;
  const text = request ? `k${request.key} ← ${request.value}` : "missing";
  if (isBlamed) return { text, look: "harm" };
  if (!request) return seq < node.state.seq ? { text, look: "text" } : null;
  if (!isWorking(node)) return { text, look: "struck" };
  const isSent = node.state.sent.some((update) => update.seq === seq);
  return isSent ? { text, tone: 0 } : { text, look: "solid", tone: 1 };
}

/**
 * Draws an update that has not reached a server.
 *
 * @type {(chain: Snapshot<State>[], seq: number) => Cell}
 */
function awaitedCell(chain, seq) {
  return { text: chain.every(({ state }) => state.seq < seq) ? "no update" : "not received", look: "pending" };
}

/** @type {(read: Call, isBlamed: boolean) => Cell} */
function readCell({ request, reply }, isBlamed) {
  if (!reply || reply.code === 11) return { text: reply ? "refused" : "no reply", look: "text" };
  const text = `k${request.key} = ${reply.value ?? "none"}`;
  return isBlamed ? { text, note: "stale", look: "harm" } : { text, look: "text" };
}

/** @type {(example: Example, read: Call | undefined) => string} */
function describeExample({ text, nodes }, read) {
  if (!read) return text;
  const stale = `a read at ${read.node} returned the stale ${readCell(read, true).text}`;
  const others = nodes.filter((id) => id !== read.node).join(" and ");
  return others ? `${stale}, which does not fit the requests at ${others}` : stale;
}

/**
 * Says how far a repair has got or, in an intact chain, how far the updates have got.
 *
 * @type {(chain: Snapshot<State>[], run: DrawnRun<State>) => string}
 */
function describeChain(chain, { current }) {
  const failed = chain.find((node) => !isWorking(node));
  if (failed) return `${failed.id} has failed, but m1 has not removed it from the chain`;
  const unaware = chain.filter(({ state }) => state.chain.length > chain.length).map(({ id }) => id);
  const isNewest = current?.body?.type === "ping" && current.body.chain.length === chain.length;
  if (isNewest && current.before.chain.length > chain.length) {
    return `${current.node} has learnt the new chain from the ping of m1`;
  }
  if (unaware.length > 0) return `The news of the shorter chain has yet to reach ${unaware.join(", ")}`;
  const ordered = chain[0]?.state.seq ?? 0;
  const complete = chain.at(-1)?.state.seq ?? 0;
  if (ordered === 0) return "No server of the chain has an update";
  if (complete < ordered) return `Update ${complete + 1} has not reached the tail`;
  return `Update ${complete} has reached the tail`;
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => string} */
function conclusion(nodes, run) {
  const { calls, example } = run;
  const chain = chainOf(nodes);
  const removed = wronglyRemoved(nodes);
  const applied = chain.flatMap(({ state }) => state.hist.map(({ request }) => describe(request)));
  const open = calls.filter(({ reply }) => !reply).map(({ request }) => {
    const text = describe(request);
    return request.type === "write" && !applied.includes(text) ? `${text} (not in the chain)` : text;
  });
  const unanswered = open.length > 2 ? `${open.length} requests` : open.join(", ");
  const sentences = [
    example && `At step ${example.step}: ${describeExample(example, blamedRead(run))}`,
    removed && `${removed.id} is removed, but believes that it is the ${removed.state.role}`,
    !example && !removed && describeChain(chain, run),
    !example && unanswered && `Unanswered: ${unanswered}`,
  ];
  return `${sentences.filter(Boolean).join(". ")}.`;
}
// #endregion

// #region The inspector
/** @import { Inspection, Panel } from "quorum-playground/program" */

/** @type {(node: Snapshot<State>) => Inspection} */
function inspect({ id, state }) {
  const chain = { title: "Chain", durable: true, facts: { "head to tail": state.chain.join(" → ") } };
  if (id === MASTER) {
    const ping = { title: "Latest ping", facts: { "no answer from": state.silent.join(", ") || null } };
    return { role: "master", panels: [chain, ping] };
  }
  /** @type {(title: string, updates: Update[], durable: boolean) => Panel} */
  const table = (title, updates, durable) => {
    const rows = updates.map(({ seq, request }) => [seq, `k${request.key}`, request.value]);
    return { title, durable, columns: ["update", "key", "value"], rows };
  };
  const panels = [chain, table("History", state.hist, true)];
  if (state.role === "head" || state.role === "middle") panels.push(table("Sent, not yet acknowledged", state.sent, false));
  return { role: state.role === "tail" && state.chain.length === 1 ? "head and tail" : state.role, panels };
}
// #endregion

// #region Questions
/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  return [
    {
      id: "lost-write",
      question: "Can a crash lose an acknowledged write?",
      keywords: "tail crashes, head fails, data loss, durability, committed, update lost",
      condition: "an acknowledged write is lost",
      bounds: { faults: 2, allow: ["crash"], operations: 3, randomRuns: 30, steps: 80, maxStates: 0 },
      no: `Only the tail acknowledges a write, and by then every server of the chain has stored it.
        So whichever server remains has it.`,
    },
    {
      id: "stale-read",
      question: "If servers only crash, can a read be stale?",
      keywords: "old value, outdated, consistency, linearizable, tail, failure",
      start: ["s1 writes 0 1", "run 100 ms"],
      condition: "a read is stale",
      bounds: { faults: 2, allow: ["crash"], operations: 3, randomRuns: 20, steps: 80, maxStates: 0 },
      no: `The tail both acknowledges writes and answers reads, and a server that takes its place
        has all that it had.`,
    },
    {
      id: "partitioned-tail",
      question: "Can a tail that is cut off serve a stale read?",
      keywords: "partition, old value, false suspicion, removed, split brain, isolated",
      start: [
        "s1 writes 0 1", "run 100 ms", "isolate s3", "until s2 is tail", "s1 writes 0 2", "run 100 ms",
      ],
      condition: "a read is stale",
      bounds: { faults: 0, operations: 2, randomRuns: 150, steps: 20, maxStates: 0 },
      yes: `The master has removed the tail, which does not know that and goes on answering. Chain
        replication assumes that a removed server has really stopped.`,
    },
    {
      id: "read-anywhere",
      question: "If any server may answer reads, can a read go back to an old value?",
      keywords: "read at the head, middle, dirty read, stale, linearizable, CRAQ, variant",
      with: "readAnywhere on",
      start: ["s1 writes 0 1", "run 100 ms", "s1 writes 0 2", "s1 reads 0"],
      condition: "a read is stale",
      bounds: { faults: 0, operations: 2, randomRuns: 150, steps: 20, maxStates: 500 },
      yes: `The head shows a write that has not reached the others yet. Only what the tail has is at
        every server.`,
    },
    {
      id: "two-tails",
      question: "Can two servers act as the tail at once?",
      keywords: "split brain, partition, false suspicion, master wrong, removed, both",
      condition: "at least 2 servers are tail",
      bounds: { faults: 1, allow: ["cut"], operations: 0, randomRuns: 90, steps: 60, maxStates: 0 },
      outcome: "two servers each believe that they are the tail",
      yes: `The master cannot tell an unreachable tail from a crashed one. It appoints another, and
        the old one does not hear of it.`,
    },
    {
      id: "head-fails",
      question: "Can another server take over when the head crashes?",
      keywords: "failover, new head, reconfiguration, master, successor, fails",
      start: ["crash s1"],
      condition: "s2 is head",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      outcome: "s2 becomes the head",
      yes: `The master removes the silent head, and its successor takes its place. Writes that only
        the old head had were never acknowledged.`,
    },
    {
      id: "middle-fails",
      question: "Can a write complete if the middle server crashes before passing it on?",
      keywords: "resend, Sent list, failure, successor, repair, in flight",
      start: ["s1 writes 0 1", "crash s2", "run 50 ms"],
      condition: "seq of s3 is 1",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      outcome: "the update reaches the tail, which acknowledges it",
      yes: `Its predecessor keeps each update in Sent until the tail has acknowledged it, and sends
        it again to its new successor.`,
    },
    {
      id: "tail-fails",
      question: "Can a write complete if the tail crashes before it arrives?",
      keywords: "new tail, failover, failure, predecessor, acknowledged, in flight",
      start: ["s1 writes 0 1", "crash s3", "run 50 ms"],
      condition: "s2 tells the client",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      outcome: "s2 becomes the tail, and acknowledges the write",
      yes: `The predecessor becomes the tail. Every remaining server has the update, so it is
        complete.`,
    },
    {
      id: "histories-differ",
      question: "If servers only crash, can one have an update that its predecessor lacks?",
      keywords: "diverge, prefix, order, gap, tail ahead of head, update propagation",
      condition: "update-propagation has failed",
      bounds: { faults: 2, allow: ["crash"], operations: 3, randomRuns: 30, steps: 80, maxStates: 0 },
      no: `Updates pass down the chain in order over FIFO links, and a new successor is sent those
        that it may have missed.`,
    },
    {
      id: "no-resend",
      question: "Without resending to a new successor, can the tail miss an update?",
      keywords: "gap, Sent list, middle crashes, skipped, diverge, variant",
      with: "noResend on",
      start: ["s1 writes 0 1", "crash s2", "run 700 ms"],
      condition: "update-propagation has failed",
      bounds: { faults: 0, operations: 1, randomRuns: 30, steps: 40, maxStates: 0 },
      yes: `The update was lost with the failed server, and the next one takes its place. The list
        Sent exists to fill that gap.`,
    },
    {
      id: "lost-message",
      question: "Can a lost message leave a gap in a server’s history?",
      keywords: "drop, packet loss, reliable links, skipped, diverge, update",
      start: ["s1 writes 0 1", "s1 writes 0 2"],
      condition: "update-propagation has failed",
      bounds: {
        faults: 1, allow: ["drop"], operations: 0, randomRuns: 90, steps: 20, maxStates: 300,
      },
      yes: `A server sends an update to its successor only once. Chain replication assumes reliable
        FIFO links, such as TCP connections.`,
    },
    {
      id: "master-down",
      question: "Can a write complete while the master is down?",
      keywords: "coordinator crashes, availability, single point of failure, m1, progress, fails",
      start: ["crash m1"],
      condition: "s3 tells the client while m1 is crashed",
      bounds: { faults: 0, operations: 1, randomRuns: 30, steps: 30, maxStates: 0 },
      outcome: "the tail acknowledges a write while m1 is down",
      yes: "Requests do not pass through the master. It is needed only to repair the chain.",
    },
  ];
}
// #endregion
