// Chord (Stoica et al. 2001), with Zave's corrections (2017).
//
// Nodes and keys have identifiers on a ring of 2^bits positions, and n8 is the node at position 8.
// A key belongs to the first node at or after the key. A lookup is correct if each node knows its
// successor, and fast if its fingers are right. Each node repairs both periodically.

// #region Types and citations
/** @import { Body, Message, Node, Program, Snapshot } from "quorum-playground/program" */
/**
 * @typedef {object} Lookup
 * @property {number} key
 * @property {string[]} path The nodes that the lookup has visited, from its origin on.
 * @property {"client" | "join" | "finger"} purpose
 * @property {Message} [request]
 *
 * @typedef {object} State
 * @property {"spare" | "joining" | "member" | "failed"} role
 * @property {boolean} hasStarted
 * @property {string[]} successors The next two members.
 * @property {string | null} predecessor
 * @property {(string | null)[]} fingers Index 0 holds the paper's finger 1.
 * @property {number} nextFinger The index of the finger that the node refreshes next.
 * @property {number} joinTries
 * @property {string | null} suspected The last node that has not answered in time.
 *
 * @typedef {Pick<State, "successors" | "predecessor" | "fingers">} Pointers
 * @typedef {(node: Node<State>, msg: Message) => void} Handler
 * @typedef {Snapshot<State>[]} Nodes
 */

const RING = "Chord §4.2";
const LOOKUP = "Chord §4.3";
const JOIN = "Chord §5.1";
const FAILURES = "Chord §5.2";
const ZAVE = "Zave 2017";
// #endregion

const DEFAULT_BITS = 6;
const PERIOD_MS = 1000;
const TIMEOUT_MS = 100;

// ---- Lookups ----

/** The paper's find_successor. @type {(node: Node<State>, lookup: Lookup) => void} */
function findSuccessor(node, lookup) {
  const { key, path, purpose } = lookup;
  const successor = successorOf(node.state);
  const weight = purpose === "finger" ? "routine" : { event: "lookup step" };
  const isOwner = inHalfOpen(key, idOf(node.id), idOf(successor));
  const range = `(n, successor] = (${idOf(node.id)}, ${idOf(successor)}]`;
  node.check(`key ${key} is ${isOwner ? "in" : "beyond"} ${range}`, true);
  if (isOwner) {
    const answer = `names its successor ${successor} as the owner of key ${key}`;
    node.why(`${answer}, which is in (${idOf(node.id)}, ${idOf(successor)}]`, LOOKUP, weight);
    const result = { type: "found", lookup, successors: node.state.successors, src: node.id };
    if (path[0] === node.id && purpose !== "join") onFound(node, result);
    else node.send(String(path[0]), result);
  } else {
    const next = closestPrecedingFinger(node.state, key);
    ask(node, next, { type: "find", lookup });
    const pointer = node.state.fingers.includes(next) ? "last finger before the key" : "successor";
    node.why(`passes key ${key} to ${next}, its ${pointer}`, LOOKUP, weight);
  }
}

/** The paper's closest_preceding_finger. @type {(state: Pointers, key: number) => string} */
function closestPrecedingFinger(state, key) {
  let closest = successorOf(state);
  for (const finger of state.fingers) {
    if (finger && inOpen(idOf(finger), idOf(closest), key)) closest = finger;
  }
  return closest;
}

/** Starts a client's lookup. @type {Handler} */
function onLookup(node, request) {
  const size = 1 << node.params.bits;
  const key = request.key % size;
  if (key !== request.key) node.why(`maps key ${request.key} to ${key}, modulo ${size}`, RING, { event: "key mapped" });
  findSuccessor(node, { key, path: [node.id], purpose: "client", request });
}

/** Continues a lookup that another node has passed on. @type {Handler} */
function onFind(node, { src, lookup }) {
  node.send(src, { type: "ack", about: aboutOf({ type: "find", lookup }) });
  findSuccessor(node, { ...lookup, path: [...lookup.path, node.id] });
}

/** Ends a lookup at its origin. @type {Handler} */
function onFound(node, msg) {
  const { key, path, purpose, request } = msg.lookup;
  const owner = msg.successors[0];
  if (purpose === "client") {
    node.reply(request, { owner, path });
    const source = msg.src === node.id ? "" : `, according to ${msg.src}`;
    node.why(`answers that ${owner} owns key ${key}${source}`, LOOKUP, { decided: "lookup answered" });
  } else if (purpose === "finger") {
    node.state.fingers[fingerStarts(node.id, node.params.bits).indexOf(key)] = owner;
    node.why(`points its finger for ${key} at ${owner}`, JOIN, "routine");
  } else if (node.state.role === "joining") {
    becomeMember(node, msg);
  } else {
    node.why("is no longer joining, and ignores the late result", JOIN, "routine");
  }
}

// ---- Joining ----

/** @type {Handler} */
function onJoin(node, request) {
  if (node.state.role !== "spare") {
    node.reply(request, { type: "error", code: 22 });
    return node.why("is not a spare node, and cannot join", JOIN, "routine");
  }
  node.state.role = "joining";
  node.reply(request);
  join(node);
}

/** Asks the initial members in turn to look up the node's identifier. @param {Node<State>} node */
function join(node) {
  const contacts = foundersOf(node.nodes, node.params);
  const contact = String(contacts[node.state.joinTries % contacts.length]);
  node.state.joinTries += 1;
  const lookup = { key: idOf(node.id), path: [node.id], purpose: "join" };
  node.send(contact, { type: "find", lookup });
  node.setTimer("period", PERIOD_MS);
  node.why(`asks ${contact} to find its place in the ring`, JOIN, { began: "join begins" });
}

/** @type {Handler} */
function becomeMember(node, { src, successors }) {
  const { state } = node;
  state.role = "member";
  node.setTimer("period", PERIOD_MS);
  if (node.params.original) {
    state.successors = [successors[0]];
    return node.why(`becomes a member, and knows only its successor ${successors[0]}`, JOIN, { decided: "joined" });
  }
  // With a whole list, the new member stays connected even if its successor crashes at once.
  state.successors = successors;
  state.predecessor = src;
  node.why(`becomes a member, with the successors ${successors.join(" and ")}`, ZAVE, { decided: "joined" });
}

// ---- Stabilisation ----

/** @param {Node<State>} node */
function onPeriod(node) {
  if (node.state.role === "joining") return join(node);
  node.why(`checks its successor${node.state.predecessor ? ", its predecessor" : ""} and a finger`, JOIN, "routine");
  stabilise(node);
  checkPredecessor(node);
  fixFingers(node);
  node.setTimer("period", PERIOD_MS);
}

/** Asks the successor for its neighbours. `onNeighbours` continues. @param {Node<State>} node */
function stabilise(node) {
  ask(node, successorOf(node.state), { type: "query" });
}

/** @type {Handler} */
function onQuery(node, { src }) {
  const { successors, predecessor } = node.state;
  node.send(src, { type: "query_ok", successors, predecessor });
  node.why(`tells ${src} its predecessor and its successors`, JOIN, "routine");
}

/** @type {Handler} */
function onNeighbours(node, { src, successors, predecessor }) {
  const { state } = node;
  const n = idOf(node.id);
  const old = successorOf(state);
  node.clearTimer("timeout", { peer: src, about: "query" });
  if (!inHalfOpen(idOf(src), n, idOf(old))) {
    node.check(`${idOf(src)} lies beyond (${n}, ${idOf(old)}]`, false);
    return node.why(`ignores ${src}, because its successor ${old} is closer`, JOIN, "routine");
  }
  const isCloser = Boolean(predecessor) && inOpen(idOf(predecessor), n, idOf(src));
  if (isCloser && node.params.original) return adoptUnchecked(node, predecessor);
  state.successors = [src, successors[0]];
  if (src !== old) {
    node.check(`${idOf(src)} is in (${n}, ${idOf(old)})`, true);
    node.why(`takes ${src} as its successor, now that it has answered`, ZAVE, { event: "new successor" });
  }
  node.check(`${src} reports ${isCloser ? "a" : "no"} predecessor in (${n}, ${idOf(src)})`, true);
  if (isCloser) {
    ask(node, predecessor, { type: "query" });
    node.why(`learns that ${predecessor} lies before its successor ${src}, and asks it`, ZAVE, { event: "closer node found" });
  } else {
    node.send(src, { type: "notify" });
    node.why(`copies the list of its successor ${src}, and notifies it`, FAILURES, "routine");
  }
}

/** The rule of 2001, a faulty variant. @type {(node: Node<State>, successor: string) => void} */
function adoptUnchecked(node, successor) {
  node.check(`it knows of ${successor} only from its successor`, false, node.params.original);
  node.state.successors[0] = successor;
  node.send(successor, { type: "notify" });
  node.why(`takes ${successor} as its successor, without asking whether it is alive`, JOIN, { event: "new successor" });
}

/** The sender believes that it is this node's predecessor. @type {Handler} */
function onNotify(node, { src }) {
  const { predecessor } = node.state;
  const isCloser = !predecessor || inOpen(idOf(src), idOf(predecessor), idOf(node.id));
  if (src === predecessor) node.check(`${src} is its predecessor already`, true);
  else if (!predecessor) node.check("it has no predecessor", true);
  else node.check(`${src} is ${isCloser ? "closer" : "farther"} than ${predecessor}`, isCloser);
  if (!isCloser) {
    return node.why("keeps its predecessor", JOIN, "routine");
  }
  node.state.predecessor = src;
  node.why(`takes ${src} as its predecessor`, JOIN, { event: "new predecessor" });
}

/** The paper's fix_fingers. @param {Node<State>} node */
function fixFingers(node) {
  const { id, state } = node;
  const successor = successorOf(state);
  const starts = fingerStarts(id, node.params.bits);
  // A finger whose start the successor owns needs no lookup. The others are looked up in turn.
  const nearCount = starts.filter((start) => inHalfOpen(start, idOf(id), idOf(successor))).length;
  state.fingers.fill(successor, 0, nearCount);
  const index = Math.max(nearCount, state.nextFinger < starts.length ? state.nextFinger : 0);
  state.nextFinger = index + 1;
  const key = starts[index];
  if (key !== undefined) findSuccessor(node, { key, path: [id], purpose: "finger" });
}

// ---- Failures ----

/**
 * Sends a message whose receiver counts as failed unless it answers.
 *
 * @type {(node: Node<State>, peer: string, body: Body) => void}
 */
function ask(node, peer, body) {
  node.send(peer, body);
  node.setTimer("timeout", TIMEOUT_MS, { peer, about: aboutOf(body) }, body);
}

/** Identifies a request, so that an answer cancels the right timeout. @param {Body} body */
function aboutOf({ type, lookup }) {
  return lookup ? `${lookup.path[0]} ${lookup.key} ${lookup.request?.msg_id ?? "own"}` : type;
}

/** @param {Node<State>} node */
function checkPredecessor(node) {
  if (node.state.predecessor) ask(node, node.state.predecessor, { type: "ping" });
}

/** @type {Handler} */
function onPing(node, { src }) {
  node.send(src, { type: "ack", about: "ping" });
  node.why(`answers the ping of ${src}`, ZAVE, "routine");
}

/** @type {Handler} */
function onAck(node, { src, about }) {
  node.clearTimer("timeout", { peer: src, about });
  const received = about === "ping" ? "ping" : "lookup";
  node.why(`learns that ${src} has received the ${received}`, FAILURES, "routine");
}

/** @type {(node: Node<State>, key: { peer: string }, unanswered: Message) => void} */
function onTimeout(node, { peer }, { type, lookup }) {
  const { state } = node;
  state.suspected = peer;
  node.why(`has no answer from ${peer}, and takes it for failed`, FAILURES, { lost: "presumed failed" });
  state.fingers = state.fingers.map((finger) => (finger === peer ? null : finger));
  if (state.predecessor === peer) state.predecessor = null;
  if (successorOf(state) === peer) {
    const hasOther = state.successors.some((other) => other !== peer);
    if (!node.check(`its successor list has ${hasOther ? "another node" : `only ${peer}`}`, hasOther)) {
      return node.why(`has no successor left but ${peer}`, FAILURES, { lost: "no successor left" });
    }
    state.successors.shift();
    node.why(`moves on to its next successor, ${successorOf(state)}`, FAILURES, { event: "new successor" });
    stabilise(node);
  } else if (type === "query") {
    node.send(successorOf(state), { type: "notify" });
  }
  if (lookup) findSuccessor(node, lookup);
}

// ---- Positions on the ring ----

/** Is x in (a, b), going clockwise? @type {(x: number, a: number, b: number) => boolean} */
function inOpen(x, a, b) {
  return a < b ? a < x && x < b : a < x || x < b;
}

/** Is x in (a, b], going clockwise? @type {(x: number, a: number, b: number) => boolean} */
function inHalfOpen(x, a, b) {
  return x === b || inOpen(x, a, b);
}

/** Finger i of node n starts at n + 2^(i − 1). @type {(name: string, bits: number) => number[]} */
function fingerStarts(name, bits) {
  const n = idOf(name);
  return Array.from({ length: bits }, (_, index) => (n + (1 << index)) % (1 << bits));
}

/** @param {string} name */
function idOf(name) {
  return Number(name.slice(1));
}

/** @param {Pointers} state */
function successorOf(state) {
  return String(state.successors[0]);
}

// ---- A node ----

/** @type {Program<State>} */
const algorithm = {
  state: {
    role: "spare",
    hasStarted: false,
    successors: [],
    predecessor: null,
    fingers: Array(DEFAULT_BITS).fill(null),
    nextFinger: 0,
    joinTries: 0,
    suspected: null,
  },
  durable: ["hasStarted"],
  start(node) {
    const { id, state, params } = node;
    const founders = foundersOf(node.nodes, params);
    state.fingers = Array(params.bits).fill(null);
    if (state.hasStarted) {
      state.role = "failed";
      node.why("has lost its pointers, and stays out of the ring", FAILURES);
    } else if (founders.includes(id)) {
      state.role = "member";
      Object.assign(state, idealPointers(id, founders, params.bits));
      node.setTimer("period", PERIOD_MS);
    }
    state.hasStarted = true;
  },
  timers: { period: onPeriod, timeout: onTimeout },
  on: {
    find: (node, msg) => asMember(onFind, node, msg),
    query: (node, msg) => asMember(onQuery, node, msg),
    found: onFound,
    notify: (node, msg) => asMember(onNotify, node, msg),
    query_ok: (node, msg) => asMember(onNeighbours, node, msg),
    ping: (node, msg) => asMember(onPing, node, msg),
    ack: onAck,
    lookup: (node, msg) => asMember(onLookup, node, msg),
    join: onJoin,
    showFingers: (node, msg) => asMember(onShowFingers, node, msg),
  },
};

/**
 * Runs a handler only at a member.
 *
 * @type {(handle: Handler, ...args: Parameters<Handler>) => void}
 */
function asMember(handle, node, msg) {
  if (node.state.role === "member") return handle(node, msg);
  if (msg.src === "client") node.reply(msg, { type: "error", code: 11 });
  node.why("is not a member, and does nothing", FAILURES, "routine");
}

// #region The initial ring
/** Returns the initial members. @type {(names: string[], params: Node["params"]) => string[]} */
function foundersOf(names, params) {
  const isCustom = "nodes" in params;
  const spares = [spareOf(params), ...(isCustom ? [] : ["n26", "n29", "n60"])];
  const founders = names.filter((name) => !spares.includes(name));
  if (!params.singleFounder) return founders;
  return founders.includes("n8") ? ["n8"] : founders.slice(0, 1);
}

/** Returns the node that the parameter `spare` names, if any. @param {Node["params"]} params */
function spareOf({ spare }) {
  return spare === null ? null : `n${spare}`;
}

/** @type {NonNullable<Program["checkParams"]>} */
function checkParams(params, names) {
  if (names.length === 0) {
    const bits = (params.n - 1).toString(2).length;
    const advice = `set bits to ${bits} or more`;
    return bits > params.bits ? `${params.n} nodes do not fit a ring of ${params.bits} bits: ${advice}` : null;
  }
  const last = String(names.at(-1));
  const needed = idOf(last).toString(2).length;
  if (needed > params.bits) {
    const advice = `set bits to ${needed} or more, or give identifiers from 0 to ${(1 << params.bits) - 1}`;
    return `${last} does not fit a ring of ${params.bits} bits: ${advice}`;
  }
  const spare = spareOf(params);
  return spare && names.length < 3 ? `${spare} needs a ring of two members to join: add an identifier` : null;
}

/** `members` must be in rising order. @type {(key: number, members: string[]) => string} */
function ownerOf(key, members) {
  return String(members.find((name) => idOf(name) >= key) ?? members[0]);
}

/**
 * Returns a member's pointers in a ring that needs no repair.
 *
 * @type {(name: string, members: string[], bits: number) => Pointers}
 */
function idealPointers(name, members, bits) {
  const fingers = fingerStarts(name, bits).map((start) => ownerOf(start, members));
  return { ...idealNeighbours(name, members), fingers };
}

/** @type {(name: string, members: string[]) => { successors: string[], predecessor: string }} */
function idealNeighbours(name, members) {
  const index = members.indexOf(name);
  const neighbour = (/** @type {number} */ steps) => String(members.at((index + steps) % members.length));
  return { successors: [neighbour(1), neighbour(2)], predecessor: neighbour(-1) };
}
// #endregion

// #region Answers to clients
/** The length at which the playground cuts an answer. */
const ANSWER_CHARS_MAX = 300;

/** @type {Handler} */
function onShowFingers(node, request) {
  const { bits } = node.params;
  const { predecessor, fingers } = node.state;
  const founders = foundersOf(node.nodes, node.params);
  const initial = founders.includes(node.id) ? idealPointers(node.id, founders, bits).fingers : fingers;
  node.reply(request, { bits, predecessor, fingers, initial });
  const rows = fingerRows(node.id, fingers);
  node.why(`shows its finger table: ${rows.join(", ")}`, LOOKUP, { event: "finger table" });
}

/** Returns `start → node` for each finger. @type {(name: string, fingers: State["fingers"]) => string[]} */
function fingerRows(name, fingers) {
  return fingerStarts(name, fingers.length).map((start, index) => `${start} → ${fingers[index] ?? "none"}`);
}

/** @type {(reply: Body, request: Body, name: string) => string} */
function fingersAnswer({ type, bits, predecessor, fingers, initial }, _, name) {
  if (type === "error") return `${name} is not a member of the ring`;
  const keys = predecessor ? `believes it owns ${keysText(predecessor, name, bits)}` : "knows no predecessor";
  const rows = fingerRows(name, fingers);
  const compared = rows.map((row, index) => {
    return fingers[index] === initial[index] ? row : `${row} (was ${initial[index]})`;
  });
  const text = `${compared.join(", ")}; ${name} ${keys}`;
  return text.length <= ANSWER_CHARS_MAX ? text : `${rows.join(", ")}; ${name} ${keys}`;
}

/** @type {(reply: Body, request: Body, name: string) => string} */
function lookupAnswer({ type, owner, path }, { key }, name) {
  if (type === "error") return `${name} is not a member of the ring`;
  return `${owner} owns key ${key} (path ${path.join(" → ")})`;
}

/** Words the keys in (predecessor, n]. @type {(predecessor: string, name: string, bits: number) => string} */
function keysText(predecessor, name, bits) {
  if (predecessor === name) return "all keys";
  const first = (idOf(predecessor) + 1) % (1 << bits);
  const last = idOf(name);
  if (first > last) return `keys ${rangeText(first, (1 << bits) - 1)} and ${rangeText(0, last)}`;
  return `${first === last ? "key" : "keys"} ${rangeText(first, last)}`;
}

/** @type {(first: number, last: number) => string} */
function rangeText(first, last) {
  return first === last ? `${first}` : `${first} to ${last}`;
}
// #endregion

// #region Parameters, properties, description and scenarios
/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Chord",
  nodes: 6,
  numbers: [8, 21, 32, 51, 26, 42, 1, 14, 38, 48, 56, 29, 60],
  customNumbers: {
    title: "Identifiers",
    help: "Your own ring, such as 3, 19, 35, 51. The nodes start as members, with correct fingers.",
  },
  checkParams,
  roles: ["spare", "joining", "member", "failed"],
  requests: { join: {}, lookup: { key: 65535 }, showFingers: {} },
  operations: {
    join: {
      answer: ({ type }, _, name) => `${name} ${type === "error" ? "is not a spare node" : "has begun to join"}`,
    },
    lookup: { verb: "look up", answer: lookupAnswer },
    showFingers: { verb: "show fingers", random: false, answer: fingersAnswer },
  },
  params: {
    n: {
      min: 5,
      title: "Nodes",
      help: "n26, n29 and n60 are spare at first. With 11 nodes, the ring is that of the lesson.",
    },
    original: {
      breaks: "every member reaches the ring",
      title: "Join and stabilise as in 2001",
      help: `A new member knows only one successor, and a node adopts a closer successor without
        contacting it.`,
    },
    singleFounder: {
      breaks: "one ordered ring",
      title: "Start from a single node",
      help: "n8 is its own first and second successor, and the nodes that join copy that list.",
    },
    bits: {
      default: DEFAULT_BITS,
      min: 3,
      max: 16,
      title: "Bits m",
      help: `With m bits, the ring has 2^m positions and each node has m fingers. A larger key is
        taken modulo 2^m. For fewer than 6 bits, give your own identifiers.`,
    },
    spare: {
      extraNode: true,
      title: "Node that joins later",
      help: "The identifier of a node that starts outside the ring. Select that node, and choose Join.",
    },
  },
  faults: [],
  tolerates: 1,
  settleMs: 9000,
  assumes: {
    "a node that misses a timeout has crashed": {
      holds(nodes) {
        const wrong = falseSuspecter(nodes);
        return !wrong || `${wrong.id} takes ${wrong.state.suspected} for failed, although it is not down`;
      },
    },
    "at most one node crashes": {
      holds(nodes) {
        const crashed = nodes.filter(({ up, state }) => !up || state.role === "failed");
        return crashed.length <= 1 || `${listed(namesOf(crashed))} have crashed`;
      },
    },
    "no message is lost": { never: ["loss"], properties: ["liveness"] },
  },
  // Correct lookups are not guaranteed until the ring is repaired. A wrong lookup is an anomaly.
  always: {
    "one ordered ring"(nodes) {
      const next = liveSuccessors(nodes);
      const ring = cycleMembers(next);
      if (next.size > 0 && ring.length === 0) {
        const stranded = [...next.keys()].filter((id) => !next.get(id));
        return { text: "the successors form no ring", nodes: stranded, data: { stranded } };
      }
      const wrong = ring.find((id, index) => next.get(id) !== ring[(index + 1) % ring.length]);
      if (!wrong) return true;
      const text = `the successor of ${wrong} is ${next.get(wrong)}, which skips a node of the ring`;
      return { text, nodes: [wrong] };
    },
    "every member reaches the ring"(nodes) {
      const next = liveSuccessors(nodes);
      const lost = [...next.keys()].find((id) => !next.get(id));
      return !lost || { text: `${lost} has no live successor`, nodes: [lost] };
    },
  },
  eventually: {
    "all successors and predecessors are right"(nodes) {
      const wrong = firstUnrepaired(nodes);
      return !wrong || { text: `${wrong} has a wrong successor or predecessor`, nodes: [wrong] };
    },
    // A join is answered before the node has a successor.
    "every join has finished": (nodes) =>
      nodes.some(({ up, state }) => up && state.role === "joining") ? null : true,
  },
  sometimes: {
    "the ring is stable"(nodes, { params }) {
      const isJoining = nodes.some(({ state }) => state.role === "joining");
      return !isJoining && !firstUnrepaired(nodes) && !hasWrongFinger(nodes, params.bits);
    },
    "a finger is outdated": (nodes, { params }) => hasWrongFinger(nodes, params.bits),
  },
  only: { "the ring is stable": { n: [] }, "a finger is outdated": { n: [] } },
  anomalies: {
    "wrong-lookup": {
      title: "wrong lookup",
      condition: "a lookup is wrong",
      note: "A node names its successor, which can be out of date after a join, a crash or a false suspicion.",
      detect: wrongLookup,
    },
    "false-suspicion": {
      note: "A timeout cannot tell a crashed node from a slow or unreachable node.",
      detect(nodes) {
        const wrong = falseSuspecter(nodes);
        if (!wrong) return null;
        const text = `${wrong.id} has taken ${wrong.state.suspected} for failed, although it is not down`;
        return { text, nodes: [wrong.id] };
      },
    },
  },
  measures: {
    hops: {
      title: "Hops to a key's predecessor",
      help: `The mean over all members and keys, by the present fingers to live nodes. Reaching
        the owner takes one more. N counts the members, and before time passes the spares too.`,
      value: (nodes, { params }) => meanHops(nodes, params.bits),
      formula: "about ½·log₂N",
      unbounded: ["n", "bits"],
      theory(nodes, { params, atStart }) {
        if (nodes.length === 0) return Math.log2(params.n) / 2;
        const ring = atStart ? nodes : membersOf(nodes);
        return firstUnrepaired(nodes) ? null : Math.log2(ring.length || 1) / 2;
      },
    },
    "last-hops": {
      title: "Hops of the last lookup",
      help: "The hops to the key's predecessor, without lost hops. Reaching the owner takes one more.",
      value(_, { calls }) {
        const last = calls.findLast(({ reply }) => reply?.path);
        return last && last.reply.path.length - 1;
      },
    },
    "distinct-fingers": {
      title: "Different nodes in a finger table",
      help: "The mean over all members. The first fingers usually all point to the successor.",
      value(nodes) {
        const counts = membersOf(nodes).map(({ state }) => new Set(state.fingers.filter(Boolean)).size);
        return counts.length > 0 ? counts.reduce((sum, count) => sum + count) / counts.length : null;
      },
      formula: "about log₂N",
      unbounded: ["n", "bits"],
      theory(nodes, { params, atStart }) {
        if (nodes.length === 0) return Math.log2(params.n);
        const ring = atStart ? nodes : membersOf(nodes);
        return firstUnrepaired(nodes) ? null : Math.log2(ring.length || 1);
      },
    },
  },
  about: {
    group: "Scale",
    question: "How do you find a key's node, if nobody knows all nodes?",
    without: "Every node must track every other, or a lookup visits them all.",
    summary: "Fingers halve the distance to a key at each hop, and stabilisation repairs the ring.",
    sources: [
      {
        title: `Stoica et al., Chord: A Scalable Peer-to-peer Lookup Service for Internet
          Applications, 2001`,
        url: "https://pdos.csail.mit.edu/papers/chord:sigcomm01/chord_sigcomm.pdf",
      },
      {
        title: "Zave, Using Lightweight Modeling to Understand Chord, 2012",
        url: "https://doi.org/10.1145/2185376.2185383",
      },
      {
        title: "Zave, Reasoning about Identifier Spaces: How to Make Chord Correct, 2017",
        url: "https://arxiv.org/abs/1610.01140",
      },
    ],
    simplifications: [
      "A successor list has two entries, and no data is stored. A node leaves only by crashing.",
      `As in the paper, a lookup ends at the key's predecessor, even if its origin owns the key or a
        finger equals the key. Some textbooks take those shortcuts, or count a last hop to the owner.`,
      "A lookup is passed from node to node. The pseudocode of 2001 has its origin ask each of them.",
      `Zave's queries are atomic, and these are messages. Her proof therefore does not cover this
        model, which is only tested.`,
      `Zave allows a crash if every list keeps a live node, and r + 1 members remain that no list
        skips, for lists of length r.
        This model allows one crash, which meets both conditions if the ring starts with at
        least four members.`,
      `After a timeout, a list has one entry until the next answer. Zave pads it. Fingers are
        refreshed in turn, and in the paper at random.`,
      `The pseudocode of 2001 has no list of successors, which §5.2 only sketches. The variant
        “as in 2001” is one reading of the two together.`,
      "A node pings its predecessor in each period. In Zave's model it checks when it is notified.",
      "A node that restarts stays out, and rings that a partition has separated do not merge.",
    ],
    properties: {
      "one ordered ring":
        "The members' first live successors form exactly one cycle, in the order of the identifiers.",
      "every member reaches the ring":
        "Each member has a live successor, so following them leads to the ring.",
      "the ring is stable": "No node is joining, and all successors, predecessors and fingers are right.",
      "a finger is outdated": "A member's finger is empty, or does not point to the owner of its start.",
      "the ring breaks": "The successors do not form one ordered ring that every member reaches.",
      "a member has no live successor": "No node in some member's list of successors is a live member.",
    },
    citations: {
      "one ordered ring": "Zave 2017",
      "every member reaches the ring": "Zave 2017",
    },
    conditions: {
      "the ring breaks": "one-ordered-ring has failed or every-member-reaches-the-ring has failed",
      "a member has no live successor": "every-member-reaches-the-ring has failed",
    },
    names: {
      "wrong-lookup": [
        "a lookup is incorrect",
        "a lookup is stale",
        "a lookup names the wrong owner",
        "a lookup returns the wrong node",
        "incorrect lookup",
        "inconsistent lookup",
        "stale lookup",
        "wrong owner",
      ],
      "the ring is stable": [
        "the ring is ideal",
        "the ring is repaired",
        "the ring stabilises",
        "the ring stabilizes",
        "the ring has stabilised",
        "the ring has stabilized",
        "the ring converges",
      ],
      "a finger is outdated": ["a finger is stale", "a finger is wrong", "stale finger", "a finger table is wrong"],
      "the ring breaks": ["broken ring", "the ring is disconnected"],
      "a member has no live successor": ["a node is orphaned", "a node loses all its successors"],
    },
    basics: ["lookup", "finger-table", "join", "changed-fingers"],
    keywords: [
      "DHT",
      "finger table",
      "peer-to-peer",
      "distributed hash table",
      "stabilisation",
      "overlay",
    ],
  },
  scenarios: {
    lookup: {
      title: "n8 looks up key 54",
      caption: "The lookup goes to n42 and then to n51, whose successor n56 owns the key.",
      params: { n: 11 },
      run: "n8 looks up key 54\nuntil n8 answers",
    },
    join: {
      title: "Stabilisation weaves a node in",
      caption: "n26 points to n32. Then n32 points back, and only then does n21 learn of n26.",
      run: "n26 joins\nuntil n21 takes n26 as its successor\nrun at most 100 ms",
    },
    "wrong-lookup": {
      title: "A lookup during a join",
      caption: "n26 is a member, but n21 does not know that yet, and names n32 for key 24.",
      run: "n26 joins\nuntil n26 is member\nn8 looks up key 24\nuntil n8 answers",
    },
    crash: {
      title: "The second successor takes over",
      caption: "n32 crashes. n21 has no answer, and moves on to n42.",
      run: "crash n32\nuntil n42 takes n21 as its predecessor",
    },
    "dead-finger": {
      title: "A dead finger costs only time",
      caption: "n8 times out on n42, and takes a shorter step instead.",
      params: { n: 11 },
      run: "crash n42\nn8 looks up key 54\nuntil n8 answers",
    },
    original: {
      title: "The published join loses a member",
      caption: "n26 knows only n32, which crashes. Nobody knows of n26, and it knows no live node.",
      params: { original: true },
      run: "n26 joins\nuntil n26 is member\ncrash n32",
    },
    "single-founder": {
      title: "A list with one node in it twice",
      caption: "Both new members have the successors n8 and n8. One crash leaves no ring.",
      params: { singleFounder: true },
      run: "n21 joins\nn42 joins\nuntil n21, n42 are member\ncrash n8",
    },
    "finger-table": {
      title: "A finger table on a ring of 3 bits",
      caption: "The example of the paper's Figure 3. Type your own identifiers and bits under Setup.",
      params: { nodes: [0, 1, 3], bits: 3 },
      run: "n0 shows fingers\nn1 shows fingers\nn3 shows fingers\nn3 looks up key 1\nuntil n3 answers",
    },
    "changed-fingers": {
      title: "Which fingers change when n6 joins?",
      caption: "Every finger that starts at 4, 5 or 6 moves from n0 to n6. No other finger changes.",
      params: { nodes: [0, 1, 3, 6], bits: 3, spare: 6 },
      run: "n6 joins\nuntil the ring is stable",
    },
  },
  show: {
    headline: "successors",
    arrangement: "ring",
    place: "narrow",
    steps: 60,
    crash: { n: "forgets its successors and fingers" },
    label,
    fields,
    topology,
    inspect,
  },
  figure,
  mainActions: [
    { label: "Add a node", request: "join", at: "spare" },
    { label: "Look up a key", request: "lookup", at: "member" },
    { label: "Crash a node", command: "crash", at: "member" },
    { label: "Partition", command: "partition", exceedsModel: true },
  ],
  liveStart: `run 1 s
    n8 looks up key 30
    run 200 ms`,
  liveSuggestion: `Press “Look up a key”. Each node passes the request along its longest shortcut,
    or finger, that stops short of the key, so few hops suffice.`,

  questions: questions(),
};
// #endregion

// #region Checks and measures
/** @param {Nodes} nodes */
function membersOf(nodes) {
  return nodes.filter(({ state }) => state.role === "member");
}

/** @param {Nodes} nodes */
function namesOf(nodes) {
  return nodes.map(({ id }) => id);
}

/** Returns each member's first live successor. @param {Nodes} nodes */
function liveSuccessors(nodes) {
  const members = membersOf(nodes);
  const live = new Set(namesOf(members));
  return new Map(members.map(({ id, state }) => [id, state.successors.find((other) => live.has(other))]));
}

/** Returns the members that lie on a cycle of successors. @param {Map<string, string | undefined>} next */
function cycleMembers(next) {
  let ring = [...next.keys()];
  for (let count = -1; count !== ring.length;) {
    const targets = new Set(ring.map((id) => next.get(id)));
    count = ring.length;
    ring = ring.filter((id) => targets.has(id));
  }
  return ring;
}

/** Returns the first member with a wrong successor list or predecessor. @param {Nodes} nodes */
function firstUnrepaired(nodes) {
  const members = membersOf(nodes);
  const names = namesOf(members);
  return members.find(({ id, state }) => {
    const { successors, predecessor } = idealNeighbours(id, names);
    return successors.join() !== state.successors.join() || predecessor !== state.predecessor;
  })?.id;
}

/** An empty finger counts as wrong. @type {(nodes: Nodes, bits: number) => boolean} */
function hasWrongFinger(nodes, bits) {
  const members = membersOf(nodes);
  const names = namesOf(members);
  const ids = names.map(idOf);
  const size = 1 << bits;
  return members.some(({ id, state: { fingers } }, position) => {
    const n = idOf(id);
    // This check runs after every step, so it walks round the ring only once for each member.
    let owner = (position + 1) % ids.length;
    for (let index = 0; index < bits; index++) {
      while (owner !== position && ((ids[owner] ?? 0) - n + size) % size < 1 << index) {
        owner = (owner + 1) % ids.length;
      }
      if (fingers[index] !== names[owner]) return true;
    }
    return false;
  });
}

/** Returns a node that has taken a running member for failed. @param {Nodes} nodes */
function falseSuspecter(nodes) {
  const members = namesOf(membersOf(nodes));
  return nodes.find(({ state }) => state.suspected && members.includes(state.suspected));
}

/**
 * Judges an answer in the step in which it is given. A later join or crash does not make it wrong.
 *
 * @type {import("quorum-playground/program").Anomaly<State>["detect"]}
 */
function wrongLookup(nodes, run) {
  const call = run.answered.map((index) => run.calls[index]).find((own) => own?.reply.owner);
  if (!call) return null;
  const { owner, path } = call.reply;
  const key = call.request.key % (1 << run.params.bits);
  const members = namesOf(membersOf(nodes));
  const actual = ownerOf(key, members);
  if (members.length === 0 || actual === owner) return null;
  return {
    text: `${path.at(-1)} has named ${owner} as the owner of key ${key}, which belongs to ${actual}`,
    nodes: [path.at(-1), owner],
    data: { key, path, owner, actual },
  };
}

/** @type {(nodes: Nodes, bits: number) => number | null} */
function meanHops(nodes, bits) {
  const size = 1 << bits;
  const names = namesOf(membersOf(nodes));
  const isLive = (/** @type {string | null} */ name) => names.includes(name ?? "");
  const members = membersOf(nodes).map(({ id, state }) => {
    const fingers = [...new Set(state.fingers)].filter(isLive);
    return { ...state, id, successors: state.successors.filter(isLive), fingers };
  });
  let hops = 0;
  // All keys of one owner take the same paths.
  for (const owner of names) {
    const key = idOf(owner);
    const keyCount = (key - idOf(idealNeighbours(owner, names).predecessor) + size) % size || size;
    const passing = members.filter((member) => {
      return member.successors[0] && !inHalfOpen(key, idOf(member.id), idOf(successorOf(member)));
    });
    const next = new Map(passing.map((member) => [member.id, closestPrecedingFinger(member, key)]));
    for (const origin of names) {
      for (let at = next.get(origin); at; at = next.get(at)) hops += keyCount;
    }
  }
  return names.length > 0 ? hops / size / names.length : null;
}
// #endregion

// #region Pictures: what to show
/** @import { Cell, DrawnRun, Figure, FigureRun, GraphNode } from "quorum-playground/program" */
/**
 * @typedef {NonNullable<NonNullable<Figure["graph"]>["edges"]>} Edges
 * @typedef {FigureRun<State> & DrawnRun<State>} Run
 *
 * @typedef {object} ShownLookup
 * @property {number} key
 * @property {string[]} path
 * @property {"searching" | "returning" | "answer lost" | "answered"} stage
 * @property {string} [owner] The node that the lookup has named.
 * @property {string} [actual] The true owner, if the lookup is the run's example.
 * @property {{ from: string, to: string }[]} lost The hops that have not arrived, and never will.
 *
 * @typedef {object} Scene
 * @property {Nodes} nodes
 * @property {Run} run
 * @property {string[]} members
 * @property {ShownLookup | null} lookup
 * @property {Snapshot<State> | undefined} focus The member whose fingers are shown.
 */

const TONES = { hop: 0, finger: 1, owner: 2, outdated: 3 };
/** With more nodes or bits, a card has room only for the first successor. */
const WHOLE_LIST_MAX = { nodes: 6, bits: 6 };

/** @param {Body} body */
function label({ type, lookup, successors, predecessor }) {
  if (lookup) {
    const text = type === "find" ? `who owns ${lookup.key}?` : `${successors[0]} owns ${lookup.key}`;
    const tone = type === "find" ? TONES.hop : TONES.owner;
    // The figure shows only a client's lookup, so the lookups that maintain the ring have no colour.
    return lookup.purpose === "client" ? { text, tone } : { text };
  }
  if (type === "query") return { text: "your neighbours?" };
  if (type === "query_ok") return { text: `predecessor ${predecessor ?? "none"}` };
  return { text: type === "ack" ? "received" : type };
}

/** @param {Body} body */
function fields({ lookup, successors, about }) {
  if (about) {
    const [origin, key] = about.split(" ");
    return { received: key ? `${origin}'s lookup of ${key}` : about };
  }
  if (!lookup) return null;
  const { key, purpose, path } = lookup;
  const backups = successors?.slice(1).join(", ") || undefined;
  return { key, owner: successors?.[0], "followed by": backups, for: `a ${purpose}`, path: path.join(" → ") };
}

/** @param {Nodes} nodes @param {DrawnRun<State>} run */
function topology(nodes, { params }) {
  const hasRoom = nodes.length <= WHOLE_LIST_MAX.nodes && params.bits <= WHOLE_LIST_MAX.bits;
  const cards = nodes.map(({ up, state: { role, successors } }) => {
    const shown = hasRoom ? successors : successors.slice(0, 1);
    return { role: up ? role : "node", value: shown.length > 0 ? `next ${shown.map(idOf).join(", ")}` : "" };
  });
  return { cards };
}

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => import("quorum-playground/program").Inspection} */
function inspect({ id, up, state }, { params: { bits } }) {
  if (!up) return { panels: [] };
  const { role, predecessor, successors, fingers } = state;
  const title = "Place in the ring";
  if (role !== "member") return { role, panels: [{ title, facts: { identifier: idOf(id), member: false } }] };
  const facts = {
    predecessor,
    successors: successors.join(", "),
    "believes it owns": predecessor ? keysText(predecessor, id, bits) : "unknown",
  };
  const starts = fingerStarts(id, bits);
  const rows = starts.map((start, index) => {
    return [index + 1, start, intervalText(id, starts, index), fingers[index] ?? null];
  });
  const table = { title: "Finger table", columns: ["i", "start", "interval", "node"], rows };
  return { role, panels: [table, { title, facts }] };
}

/** The last interval ends at the node itself. @type {(name: string, starts: number[], index: number) => string} */
function intervalText(name, starts, index) {
  return `[${starts[index]}, ${starts[index + 1] ?? idOf(name)})`;
}

/** @type {(nodes: Nodes, run: Run) => Figure[]} */
function figure(nodes, run) {
  const lookup = shownLookup(run);
  const name = focusOf(nodes, lookup, run);
  const focus = membersOf(nodes).find(({ id }) => id === name);
  const scene = { nodes, run, members: namesOf(membersOf(nodes)), lookup, focus };
  return [ringFigure(scene), focus ? fingerTable(scene, focus) : changesTable(scene)];
}

/** Returns the wrong lookup, or the last request if it is a lookup. @type {(run: Run) => ShownLookup | null} */
function shownLookup({ calls, messages, example, params }) {
  if (example) return example.data?.path ? { ...example.data, stage: "answered", lost: [] } : null;
  const call = calls.at(-1);
  if (call?.request.type !== "lookup" || call.lost || call.reply?.type === "error") return null;
  const key = call.request.key % (1 << params.bits);
  const own = messages.filter(({ body }) => body.lookup?.request?.msg_id === call.request.msg_id);
  const lost = own.filter((hop) => hop.lost && hop.body.type === "find");
  if (call.reply) return { key, lost, stage: "answered", path: call.reply.path, owner: call.reply.owner };
  const last = own.at(-1);
  if (!last) return null;
  const { path } = last.body.lookup;
  if (last.body.type === "find") {
    return { key, lost, stage: "searching", path: last.lost ? path : [...path, last.to] };
  }
  return { key, lost, stage: last.lost ? "answer lost" : "returning", path, owner: last.body.successors[0] };
}

/**
 * Returns the node whose fingers are shown: the node that has decided the lookup's last move, or
 * that the user has chosen. After a join or a crash, the changed pointers are shown instead.
 *
 * @type {(nodes: Nodes, lookup: ShownLookup | null, run: Run) => string | undefined}
 */
function focusOf(nodes, lookup, { calls, params }) {
  if (lookup) {
    const { path, stage, actual, lost } = lookup;
    if (stage === "answered" && !actual) return path[0];
    const isHopping = stage === "searching" && path.length > 1 && lost.at(-1)?.from !== path.at(-1);
    return path.at(isHopping ? -2 : -1);
  }
  const call = calls.at(-1);
  if (call?.reply?.fingers) return call.node;
  const founders = foundersOf(namesOf(nodes), params);
  if (futureMembers(nodes).join() !== founders.join()) return undefined;
  return founders.includes("n8") ? "n8" : founders[0];
}

/** Returns the members and the nodes that are joining. @param {Nodes} nodes */
function futureMembers(nodes) {
  return namesOf(nodes.filter(({ state }) => state.role === "member" || state.role === "joining"));
}

/** Returns `n1, n2 and n3`. @param {string[]} names */
function listed(names) {
  return names.length > 1 ? `${names.slice(0, -1).join(", ")} and ${names.at(-1)}` : names.join();
}
// #endregion

// #region Pictures: the ring
/** A larger ring does not show its empty positions. */
const NUMBERED_POSITIONS_MAX = 16;

/** @type {(scene: Scene) => Figure} */
function ringFigure(scene) {
  const { nodes, run, lookup, focus } = scene;
  const size = 1 << run.params.bits;
  const discs = nodes.map((node) => {
    /** @type {GraphNode} */
    const disc = { id: node.id, text: idOf(node.id), at: idOf(node.id) / size, ...discStyle(scene, node) };
    if (run.example?.nodes.includes(node.id)) disc.look = "harm";
    if (idOf(node.id) === lookup?.key) disc.tag = [`key ${lookup.key}`, disc.tag].filter(Boolean).join(", ");
    return disc;
  });
  for (let position = 0; size <= NUMBERED_POSITIONS_MAX && position < size; position++) {
    const isEmpty = position !== lookup?.key && !nodes.some(({ id }) => idOf(id) === position);
    if (isEmpty) discs.push({ text: position, tag: `${position}`, at: position / size, look: "text" });
  }
  if (lookup && !nodes.some(({ id }) => idOf(id) === lookup.key)) {
    const text = `key ${lookup.key}`;
    discs.push({ text, tag: text, at: lookup.key / size, look: "text", tone: TONES.owner });
  }
  const successors = successorEdges(scene);
  const hops = lookup ? hopEdges(lookup) : [];
  const fingers = focus && !run.example ? fingerEdges(focus, hops, !lookup) : [];
  /** @type {Cell[]} */
  const edgeLegend = [{ text: "successor" }];
  if (successors.some(({ look }) => look === "solid")) {
    edgeLegend.push({ text: "outdated successor", look: "solid", tone: TONES.outdated });
  }
  if (fingers[0]) edgeLegend.push({ text: `finger of ${fingers[0].from}`, look: "pending", tone: TONES.finger });
  const verb = lookup?.stage === "answered" ? "looked up" : "looks up";
  // Nodes also look up keys to refresh their fingers, so a later step may be about another lookup.
  const isOwnStep = run.current?.from === "client" || run.current?.body?.lookup?.purpose === "client";
  const scope = lookup?.stage === "answered" && !isOwnStep ? "Last request: " : "";
  // On a large ring, the layout moves close nodes apart.
  const ring = `The ring of positions 0 to ${size - 1}${size > 64 ? ", not to scale" : ""}`;
  return {
    title: lookup ? `${scope}${lookup.path[0]} ${verb} key ${lookup.key}` : ring,
    graph: { nodes: discs, edges: [...successors, ...fingers, ...hops], edgeLegend },
    conclusion: describeExample(run) ?? (lookup ? describeLookup(scene, lookup) : describeRing(scene)),
    harmful: run.example !== null,
  };
}

/** @type {(scene: Scene, node: Snapshot<State>) => GraphNode} */
function discStyle({ members, lookup, focus }, { id, up, state: { role } }) {
  if (!up || role === "failed") return { look: "struck", tag: up ? "lost its pointers" : "crashed" };
  if (role !== "member") return { look: "pending", tag: role };
  if (!lookup) return id === focus?.id ? { look: "solid", tone: TONES.finger } : {};
  if (lookup.owner && id === ownerOf(lookup.key, members)) return { look: "solid", tone: TONES.owner, tag: "owner" };
  if (id === lookup.owner) return { tag: "named as owner" };
  return lookup.path.includes(id) ? { look: "solid", tone: TONES.hop } : {};
}

/** @type {(scene: Scene) => Edges} */
function successorEdges({ nodes, members, run }) {
  /** @type {Edges} */
  const edges = [];
  for (const { id: from, state } of membersOf(nodes)) {
    const to = successorOf(state);
    if (to === from) continue;
    if (to === idealNeighbours(from, members).successors[0]) edges.push({ from, to });
    else if (run.example?.nodes.includes(from)) edges.push({ from, to, look: "harm" });
    else edges.push({ from, to, look: "solid", tone: TONES.outdated });
  }
  return edges;
}

/** @type {(lookup: ShownLookup) => Edges} */
function hopEdges({ path, lost }) {
  /** @type {Edges} */
  const hops = path.slice(1).map((to, index) => {
    return { from: String(path[index]), to, text: `hop ${index + 1}`, look: "solid", tone: TONES.hop };
  });
  return hops.concat(lost.map(({ from, to }) => ({ from, to, text: "lost", look: "struck" })));
}

/** Leaves out the fingers that are hops. @type {(node: Snapshot<State>, hops: Edges, hasLabels: boolean) => Edges} */
function fingerEdges({ id: from, state: { fingers } }, hops, hasLabels) {
  return fingers.flatMap((to, index) => {
    const isHop = hops.some((hop) => hop.from === from && hop.to === to);
    if (!to || to === from || isHop || fingers.lastIndexOf(to) !== index) return [];
    const offsets = fingers.flatMap((finger, own) => (finger === to ? `+${1 << own}` : []));
    const text = offsets.length > 2 ? `${offsets[0]}…${offsets.at(-1)}` : offsets.join(", ");
    return [{ from, to, text: hasLabels ? text : "", look: "pending", tone: TONES.finger }];
  });
}

/** @param {Run} run */
function describeExample({ example, step }) {
  if (!example) return null;
  const stranded = example.data?.stranded;
  const text = example.text + (stranded ? `: no successor of ${listed(stranded)} is alive.` : ".");
  if (step !== example.step) return `At step ${example.step}: ${text}`;
  return text.replace(/^[a-z](?!\d)/, (letter) => letter.toUpperCase());
}

/** @type {(scene: Scene, lookup: ShownLookup) => string} */
function describeLookup({ members, run }, { key, path, stage, owner, lost }) {
  const asked = run.calls.at(-1)?.request.key;
  const actual = ownerOf(key, members);
  const hops = path.join(" → ");
  const sentences = [
    asked !== key && `Key ${asked} is ${key} modulo ${1 << run.params.bits}.`,
    owner ? `${hops}${path.length > 1 ? ", which" : ""} named its successor ${owner} as the owner of key ${key}.` : `Looking up key ${key}: ${hops}.`,
    ...lost.map(({ to }) => `The hop to ${to} was lost.`),
    stage === "returning" && `The answer is on its way to ${path[0]}.`,
    stage === "answer lost" && "The answer was lost.",
    owner && members.length > 0 && owner !== actual && `The owner is now ${actual}.`,
  ];
  return sentences.filter(Boolean).join(" ");
}

/** Names the most important pointer that is out of date. @param {Scene} scene */
function describeRing({ nodes, members }) {
  if (members.length === 0) return "No member is left.";
  // The table of changes already counts the joining nodes, so it would contradict a “should be” here.
  const joining = namesOf(nodes.filter(({ state }) => state.role === "joining"));
  if (joining.length > 0) return `${listed(joining)} ${joining.length === 1 ? "has" : "have"} no successor yet.`;
  const ranked = (/** @type {Omit<Pointers, "fingers">} */ own) => {
    return [own.successors[0], own.predecessor, own.successors[1]];
  };
  for (const [index, name] of ["successor", "predecessor", "second successor"].entries()) {
    for (const { id, state } of membersOf(nodes)) {
      const actual = ranked(state)[index];
      const ideal = ranked(idealNeighbours(id, members))[index];
      if (actual !== ideal) return `The ${name} of ${id} is ${actual ?? "unknown"}, and should be ${ideal}.`;
    }
  }
  return "All successors and predecessors are right.";
}
// #endregion

// #region Pictures: the tables
/** With more bits, the table has no room for a column of starts. */
const START_COLUMN_BITS_MAX = 9;
const CHANGE_ROWS_MAX = 32;

/** @type {(scene: Scene, node: Snapshot<State>) => Figure} */
function fingerTable({ members, lookup, run }, node) {
  const { id, state } = node;
  const { bits } = run.params;
  const starts = fingerStarts(id, bits);
  const used = lookup && fingerInUse(node, lookup);
  const hasStarts = bits <= START_COLUMN_BITS_MAX;
  const rows = starts.map((start, index) => {
    const highlighted = index === used?.index;
    const ideal = ownerOf(start, members);
    /** @type {Cell} */
    const finger = { text: state.fingers[index] ?? "none", tone: TONES.finger };
    const note = state.fingers[index] ? "outdated" : "";
    if (finger.text !== ideal) Object.assign(finger, { note, tone: TONES.outdated });
    else if (highlighted) Object.assign(finger, { look: "solid", tone: used.tone });
    /** @type {Cell[]} */
    const cells = [
      { text: start, note: `${idOf(id)} + ${1 << index}`, look: "text" },
      { text: intervalText(id, starts, index), look: "text" },
      finger,
    ];
    return { text: `${index + 1}`, highlighted, cells: cells.slice(hasStarts ? 0 : 1) };
  });
  const columns = hasStarts ? ["start", "interval", "node"] : ["[start, next start)", "node"];
  const owned = `${id} owns ${keysText(idealNeighbours(id, members).predecessor, id, bits)}.`;
  return {
    title: `Finger table of ${id}`,
    grid: { heading: "i", columns, rows, wraps: true },
    conclusion: used ? `${used.reason} ${owned}` : owned,
  };
}

/**
 * Returns the finger that a node has used in a lookup, unless its table has changed since.
 *
 * @param {Snapshot<State>} node
 * @param {ShownLookup} lookup
 */
function fingerInUse({ id, state }, { key, path, owner }) {
  const next = path[path.indexOf(id) + 1];
  if (next) {
    const index = state.fingers.lastIndexOf(next);
    if (index < 0 || next !== closestPrecedingFinger(state, key)) return null;
    return { index, tone: TONES.hop, reason: `${next} is the last finger before key ${key}.` };
  }
  if (!owner || owner !== state.fingers[0]) return null;
  return { index: 0, tone: TONES.owner, reason: `${id} has named its successor ${owner} as the owner of key ${key}.` };
}

/**
 * Returns the pointers of a node that differ between two rings. Neighbouring fingers with the same
 * change share an entry. A new node's fingers are left out, because all of them are new. A pointer
 * that has yet to change starts from its present value or, if a timeout has cleared it, from its initial value.
 *
 * @param {Snapshot<State>} node
 * @param {Pointers | null} before
 * @param {Pointers} after
 */
function changesAt({ id, state }, before, after) {
  /** @type {(name: string, read: (own: Pointers) => unknown) => Change} */
  const change = (name, read) => {
    const to = String(read(after));
    const isDone = read(state) === to;
    const initial = before && read(before);
    const from = isDone ? initial : (read(state) ?? (initial === to ? null : initial));
    return { id, name, from: String(from ?? "none"), to, isDone };
  };
  const changes = [
    change("successor", (own) => own.successors[0]),
    change("successor 2", (own) => own.successors[1]),
    change("predecessor", (own) => own.predecessor),
  ];
  for (const index of before?.fingers.keys() ?? []) {
    const next = change(`finger ${index + 1}`, (own) => own.fingers[index]);
    const last = changes.at(-1);
    if (last?.firstFinger && last.from === next.from && last.to === next.to && last.isDone === next.isDone) {
      last.name = `fingers ${last.firstFinger}–${index + 1}`;
    } else {
      changes.push({ ...next, firstFinger: index + 1 });
    }
  }
  return changes.filter(({ from, to }) => from !== to);
}

/** @typedef {{ id: string, name: string, from: string, to: string, isDone: boolean, firstFinger?: number }} Change */

/** Lists what the joins and crashes so far require of the initial ring. @type {(scene: Scene) => Figure} */
function changesTable({ nodes, run: { params } }) {
  const founders = foundersOf(namesOf(nodes), params);
  const members = futureMembers(nodes);
  const changes = nodes.flatMap((node) => {
    if (!members.includes(node.id)) return [];
    const before = founders.includes(node.id) ? idealPointers(node.id, founders, params.bits) : null;
    return changesAt(node, before, idealPointers(node.id, members, params.bits));
  });
  const rows = changes.slice(0, CHANGE_ROWS_MAX).map(({ id, name, from, to, isDone }) => {
    /** @type {Cell[]} */
    const cells = [
      { text: from, look: "text" },
      isDone ? { text: to, note: "done" } : { text: to, note: "not yet", look: "pending", tone: TONES.outdated },
    ];
    return { text: id, note: name, cells };
  });
  if (rows.length === 0) rows.push({ text: "none", note: "", cells: [] });
  const changed = [...new Set(changes.filter((change) => change.firstFinger).map(({ id }) => id))];
  const doneCount = changes.filter(({ isDone }) => isDone).length;
  const tables = changed.length > 0 ? ` Among the initial members, fingers change at ${listed(changed)}.` : "";
  const shown = changes.length > rows.length ? ` (${rows.length} of ${changes.length} shown)` : "";
  const progress = changes.length > 0 ? `Done: ${doneCount} of ${changes.length}.` : "No pointer must change.";
  return {
    title: `Pointers that must change${shown}`,
    grid: { columns: ["from", "to"], rows, wraps: true },
    conclusion: `${progress}${describeDelay(nodes, changes) ?? tables}`,
  };
}

/** Explains changes that are open for a reason that the table does not show. @type {(nodes: Nodes, changes: Change[]) => string | null} */
function describeDelay(nodes, changes) {
  const stranded = [...liveSuccessors(nodes)].filter(([, next]) => !next).map(([id]) => id);
  if (stranded.length > 0) return ` Without a live successor, ${listed(stranded)} cannot stabilise.`;
  const lagging = changes.find(({ id, to, firstFinger, isDone }) => {
    return firstFinger === 1 && !isDone && nodes.find((node) => node.id === id)?.state.successors[0] === to;
  });
  return lagging ? ` ${lagging.id} copies its successor to finger 1 in its next period.` : null;
}
// #endregion

// #region Questions
/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  /** @type {import("quorum-playground/program").Question["bounds"]} */
  const bounds = {
    faults: 1,
    allow: ["crash"],
    operations: 0,
    randomRuns: 15,
    steps: 150,
    maxStates: 0,
  };
  const noFaults = { ...bounds, faults: 0, randomRuns: 3 };
  return [
    {
      id: "original",
      question: "In the version of 2001, can one crash cut a member off from the ring?",
      keywords: "Zave, bug, incorrect, published, join, appendage, variant",
      with: "original on",
      start: ["n26 joins"],
      condition: "every-member-reaches-the-ring has failed",
      bounds: { ...bounds, randomRuns: 300 },
      yes: `A node is left with a single successor, and that one has crashed. Nothing ever repairs
        that.`,
    },
    {
      id: "corrected",
      question: "With Zave's corrections, can one crash cut a member off from the ring?",
      keywords: "successor list, join, repair, connected",
      start: ["n26 joins"],
      condition: "every-member-reaches-the-ring has failed",
      bounds,
      no: `A node adopts a successor only together with that node's list, so it knows two different
        nodes.`,
    },
    {
      id: "two-crashes",
      question: "Can two crashes break the ring?",
      keywords: "neighbours fail, successor list length, r, simultaneous",
      condition: "every-member-reaches-the-ring has failed",
      bounds: { ...bounds, faults: 2, randomRuns: 100, steps: 40 },
      yes: `A list of two survives one crash between repairs. The paper proposes lists of
        O(log N) nodes.`,
    },
    {
      id: "wrong-lookup",
      question: "Can a lookup name the wrong owner, although nothing has failed?",
      keywords: "join, stale, inconsistent, eventually, key moves",
      start: ["n26 joins", "until n26 is member", "n8 looks up key 24"],
      condition: "n8 answers that n32 owns",
      bounds: noFaults,
      outcome: "n8 answers n32 for key 24, which belongs to n26",
      yes: `The new member's predecessor learns of it only by stabilising. Until then it names the
        old owner.`,
    },
    {
      id: "dead-finger",
      question: "Can a lookup succeed if the best finger has crashed?",
      keywords: "stale finger, timeout, fallback, routing, failure",
      start: ["crash n42", "n8 looks up key 60"],
      condition: "n8 answers that n8 owns",
      bounds: noFaults,
      outcome: "the lookup takes another route, and finds the owner",
      yes: `After a timeout the node tries its next best finger. Only successors are needed for a
        right answer.`,
    },
    {
      id: "single-founder",
      question: "Is it unsafe to start a ring from one node?",
      keywords: "bootstrap, initialisation, first node, base, variant",
      with: "singleFounder on",
      start: ["n21 joins", "until n21 is member"],
      condition: "one-ordered-ring has failed",
      bounds: { ...bounds, randomRuns: 100, steps: 30 },
      yes: "Successor lists then name that node twice, so they do not survive its crash.",
    },
    {
      id: "few-hops",
      question: "Can a lookup skip half of the ring in one hop?",
      keywords: "why O(log n), logarithmic, what is a finger table, path length, fast, complexity",
      with: "n 11",
      start: ["n8 looks up key 54"],
      condition: "n42 passes key 54",
      bounds: noFaults,
      outcome: "the first hop takes the lookup from n8 to n42",
      yes: `Finger i points at least 2^(i − 1) positions ahead. So each hop at least halves the distance
        to the key's predecessor, and a lookup among N random nodes takes O(log N) hops.`,
    },
    {
      id: "keys-on-join",
      question: "Can a node that joins take over keys from its successor?",
      keywords: "what happens to keys on a join, which keys move, transfer, responsible",
      start: ["n26 joins"],
      condition: "n32 takes n26 as its predecessor",
      bounds: noFaults,
      outcome: "n32 learns that keys 22 to 26 belong to n26",
      yes: "A node owns the keys in (predecessor, node]. No other key changes its owner.",
    },
  ];
}
// #endregion
