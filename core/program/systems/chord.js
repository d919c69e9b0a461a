// Chord (Stoica et al. 2001), with Zave's corrections (2017).
//
// Nodes and keys have identifiers on a circle of 64. A key belongs to the first node at or after it.
// A lookup is correct if each node knows its successor, and fast if its fingers are right. Each node
// repairs both periodically. A node's name is its identifier.

/** @import { Message, Node, Program, Snapshot } from "quorum-playground/program" */
/**
 * @typedef {object} Lookup
 * @property {number} key
 * @property {string[]} path The nodes that it has visited, from its origin on.
 * @property {"client" | "join" | "finger"} purpose
 * @property {Message} [request]
 *
 * @typedef {object} State
 * @property {"spare" | "joining" | "member" | "failed"} role
 * @property {boolean} hasStarted
 * @property {string[]} successors The next two members.
 * @property {string | null} predecessor
 * @property {(string | null)[]} fingers Entry i is the owner of the node's identifier + 2^i.
 * @property {number} nextFinger The entry that it refreshes next.
 * @property {number} joinTries
 * @property {string | null} suspected The last node that has not answered in time.
 */

const BITS = 6;
const SIZE = 64;
const PERIOD_MS = 1000;
const TIMEOUT_MS = 100;
const LOOKUP = "Chord §4.3";
const JOIN = "Chord §5.1";
const FAILURES = "Chord §5.2";
const ZAVE = "Zave 2017";

/** @param {string} name */
function idOf(name) {
  return Number(name.slice(1));
}

/** Returns the clockwise distance, from 1 to 64. @type {(from: number, to: number) => number} */
function distance(from, to) {
  return ((to - from + SIZE - 1) % SIZE) + 1;
}

/**
 * Returns whether b lies strictly between a and c.
 *
 * @type {(a: string, b: string, c: string) => boolean}
 */
function isBetween(a, b, c) {
  return distance(idOf(a), idOf(b)) < distance(idOf(a), idOf(c));
}

// ---- Lookups ----

/**
 * Returns the finger that most closely precedes a key, or nothing if the successor owns it.
 *
 * @type {(id: string, state: State, key: number) => string | undefined}
 */
function nextHop(id, { successors, fingers }, key) {
  const offset = (/** @type {string} */ name) => distance(idOf(id), idOf(name));
  const preceding = [...successors.slice(0, 1), ...fingers].flatMap((name) => {
    return name && offset(name) < distance(idOf(id), key) ? [name] : [];
  });
  return preceding[0] === successors[0]
    ? preceding.sort((a, b) => offset(b) - offset(a))[0]
    : undefined;
}

/** @type {(node: Node<State>, lookup: Lookup) => void} */
function route(node, lookup) {
  const [{ key, path, purpose }, { successors }] = [lookup, node.state];
  const [next, weight] = [nextHop(node.id, node.state, key), weightOf(lookup)];
  if (next) {
    ask(node, next, { type: "find", lookup });
    return node.why(`passes key ${key} to ${next}, its last finger before the key`, LOOKUP, weight);
  }
  node.why(`names its successor ${successors[0]} as the owner of key ${key}`, LOOKUP, weight);
  const result = { type: "found", lookup, successors, src: node.id };
  if (path[0] === node.id && purpose !== "join") found(node, result);
  else node.send(String(path[0]), result);
}

/** @type {(node: Node<State>, msg: Message) => void} */
function found(node, { src, lookup: { key, path, purpose, request }, successors }) {
  const [{ state }, owner] = [node, successors[0]];
  if (purpose === "client") {
    node.reply(request, { owner, path });
    node.why(`answers that ${owner} owns key ${key}`, LOOKUP, "key");
  } else if (purpose === "finger") {
    state.fingers[Math.log2(distance(idOf(node.id), key))] = owner;
    node.why(`points its finger for ${key} at ${owner}`, JOIN, "routine");
  } else if (state.role === "joining") {
    // Zave: a new member must be able to lose its first successor at once.
    const list = node.params.original ? [owner] : successors;
    Object.assign(state, {
      role: "member",
      successors: list,
      predecessor: node.params.original ? null : src,
    });
    node.setTimer("period", PERIOD_MS);
    node.why(
      `becomes a member, with the successors ${list.join(", ")}. Nobody points to it yet`,
      node.params.original ? JOIN : ZAVE,
      "key",
    );
  }
}

/**
 * Sends a message whose receiver counts as failed unless it answers.
 *
 * @type {(node: Node<State>, peer: string, body: import("quorum-playground/program").Body) => void}
 */
function ask(node, peer, body) {
  node.send(peer, body);
  node.setTimer("timeout", TIMEOUT_MS, { peer, about: aboutOf(body) }, body);
}

/**
 * Tells apart the open requests to one peer.
 *
 * @param {import("quorum-playground/program").Body} body
 */
function aboutOf({ type, lookup }) {
  return lookup ? `${lookup.path[0]} ${lookup.key} ${lookup.request?.msg_id ?? "own"}` : type;
}

// ---- Maintenance ----

/** @param {Node<State>} node */
function stabilise(node) {
  const [successor] = node.state.successors;
  if (successor) ask(node, successor, { type: "query" });
}

/** Handles a node's successors and predecessor. @type {(node: Node<State>, msg: Message) => void} */
function onNeighbours(node, { src, successors, predecessor }) {
  const { id, state } = node;
  const old = String(state.successors[0]);
  node.clearTimer("timeout", { peer: src, about: "query" });
  if (src !== old && !isBetween(id, src, old)) return;
  const isCloser = predecessor && isBetween(id, predecessor, src);
  if (isCloser && node.params.original) {
    state.successors[0] = predecessor;
    node.why(
      `takes ${predecessor} as its successor, without asking whether it is alive`,
      JOIN,
      "key",
    );
    return node.send(predecessor, { type: "notify" });
  }
  state.successors = [src, successors[0]];
  if (src !== old) node.why(`takes ${src} as its successor, now that it has answered`, ZAVE, "key");
  if (isCloser) {
    ask(node, predecessor, { type: "query" });
    node.why(
      `learns that ${predecessor} lies before its successor ${src}, and asks it`,
      ZAVE,
      "key",
    );
  } else {
    node.send(src, { type: "notify" });
    node.why(`copies the list of its successor ${src}, and notifies it`, FAILURES, "routine");
  }
}

/**
 * Refreshes the fingers that point to the successor, and one of the others.
 *
 * @param {Node<State>} node
 */
function fixFingers(node) {
  const [{ id, state }, successor] = [node, String(node.state.successors[0])];
  const near = Math.min(BITS, Math.floor(Math.log2(distance(idOf(id), idOf(successor)))) + 1);
  state.fingers.fill(successor, 0, near);
  const index = state.nextFinger < BITS ? Math.max(near, state.nextFinger) : near;
  state.nextFinger = index + 1;
  if (index < BITS) route(node, { key: startOf(id, index), path: [id], purpose: "finger" });
}

/** @type {(node: Node<State>, key: { peer: string }, unanswered: Message) => void} */
function onTimeout(node, { peer }, { type, lookup }) {
  const { state } = node;
  state.suspected = peer;
  node.why(`has no answer from ${peer}, and takes it for failed`, FAILURES, "key");
  state.fingers = state.fingers.map((finger) => (finger === peer ? null : finger));
  if (state.predecessor === peer) state.predecessor = null;
  if (state.successors[0] === peer) {
    if (!state.successors.some((other) => other !== peer)) {
      return node.why("has no successor left", FAILURES, "key");
    }
    state.successors.shift();
    node.why(`moves on to its next successor, ${state.successors[0]}`, FAILURES, "key");
    stabilise(node);
  } else if (type === "query") {
    node.send(String(state.successors[0]), { type: "notify" });
  }
  if (lookup) route(node, lookup);
}

/** @param {Node<State>} node */
function join(node) {
  const contacts = foundersOf(node);
  const contact = String(contacts[node.state.joinTries++ % contacts.length]);
  node.send(contact, {
    type: "find",
    lookup: { key: idOf(node.id), path: [node.id], purpose: "join" },
  });
  node.setTimer("period", PERIOD_MS);
  node.why(`asks ${contact} to find its place in the ring`, JOIN, "key");
}

/**
 * Makes a handler that only a member runs.
 *
 * @param {(node: Node<State>, msg: Message) => void} handle
 * @returns {(node: Node<State>, msg: Message) => void}
 */
function asMember(handle) {
  return (node, msg) => {
    if (node.state.role === "member") return handle(node, msg);
    if (msg.src === "client") node.reply(msg, { type: "error", code: 11 });
    node.why("is not a member, and does nothing", FAILURES, "routine");
  };
}

/** @type {Program<State>} */
const algorithm = {
  state: {
    ...{ role: "spare", hasStarted: false, successors: [], predecessor: null },
    ...{ fingers: Array(BITS).fill(null), nextFinger: 0, joinTries: 0, suspected: null },
  },
  durable: ["hasStarted"],
  start(node) {
    const { id, state } = node;
    if (state.hasStarted) state.role = "failed";
    else if (foundersOf(node).includes(id)) {
      Object.assign(state, { role: "member", ...idealOf(id, foundersOf(node)) });
      node.setTimer("period", PERIOD_MS);
    }
    state.hasStarted = true;
  },
  timers: {
    period(node) {
      if (node.state.role === "joining") return join(node);
      node.why("checks its successor, its predecessor and a finger", JOIN, "routine");
      stabilise(node);
      if (node.state.predecessor) ask(node, node.state.predecessor, { type: "ping" });
      fixFingers(node);
      node.setTimer("period", PERIOD_MS);
    },
    timeout: onTimeout,
  },
  on: {
    find: asMember((node, { src, lookup }) => {
      node.send(src, { type: "ack", about: aboutOf({ type: "find", lookup }) });
      route(node, { ...lookup, path: [...lookup.path, node.id] });
    }),
    query: asMember((node, { src }) => {
      const { successors, predecessor } = node.state;
      node.send(src, { type: "query_ok", successors, predecessor });
      node.why(`tells ${src} its predecessor and its successors`, JOIN, "routine");
    }),
    found,
    notify: asMember((node, { src }) => {
      const { predecessor } = node.state;
      if (predecessor && !isBetween(predecessor, src, node.id)) {
        return node.why("keeps its predecessor", JOIN, "routine");
      }
      node.state.predecessor = src;
      node.why(`takes ${src} as its predecessor`, JOIN, "key");
    }),
    query_ok: asMember(onNeighbours),
    ping: asMember((node, { src }) => {
      node.send(src, { type: "ack", about: "ping" });
      node.why(`answers the ping of ${src}`, ZAVE, "routine");
    }),
    ack(node, { src, about }) {
      node.clearTimer("timeout", { peer: src, about });
      node.why(`has an answer from ${src}`, FAILURES, "routine");
    },
    lookup: asMember((node, request) => {
      route(node, { key: request.key, path: [node.id], purpose: "client", request });
    }),
    join(node, request) {
      if (node.state.role !== "spare") {
        node.reply(request, { type: "error", code: 22 });
        return node.why("is not a spare node, and cannot join", JOIN, "routine");
      }
      node.state.role = "joining";
      node.reply(request);
      join(node);
    },
  },
};

/** Returns the members of the initial ring. @param {Pick<Node<State>, "nodes" | "params">} node */
function foundersOf({ nodes, params }) {
  return params.singleFounder ? ["n8"] : nodes.filter((id) => !["n26", "n29", "n60"].includes(id));
}

/** @type {(id: string, finger: number) => number} */
function startOf(id, finger) {
  return (idOf(id) + (1 << finger)) % SIZE;
}

/** @type {(key: number, members: string[]) => string} */
function ownerOf(key, members) {
  return String(members.find((id) => idOf(id) >= key) ?? members[0]);
}

/**
 * Returns a member's pointers in a ring that needs no repair.
 *
 * @type {(id: string, members: string[]) => Pick<State, "successors" | "predecessor" | "fingers">}
 */
function idealOf(id, members) {
  const neighbour = (/** @type {number} */ steps) =>
    String(members.at((members.indexOf(id) + steps) % members.length));
  const fingers = Array.from({ length: BITS }, (_, index) => ownerOf(startOf(id, index), members));
  return { successors: [neighbour(1), neighbour(2)], predecessor: neighbour(-1), fingers };
}

// ---- Requirements and presentation ----

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Chord",
  nodes: 6,
  numbers: [8, 21, 32, 51, 26, 42, 1, 14, 38, 48, 56, 29, 60],
  roles: ["spare", "joining", "member", "failed"],
  requests: { join: {}, lookup: { key: 63 } },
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
  },
  faults: [],
  tolerates: 1,
  settleMs: 9000,
  assumes: {
    "a node that misses a timeout has crashed": {
      holds(nodes) {
        const wrong = nodes.find(({ state }) =>
          membersOf(nodes).some(({ id }) => id === state.suspected),
        );
        return !wrong || `${wrong.id} takes the running ${wrong.state.suspected} for failed`;
      },
    },
    "at most one node crashes": {
      holds: (nodes) =>
        nodes.filter(({ up, state }) => !up || state.role === "failed").length <= 1 || "two have",
    },
    "no message is lost": { never: ["loss"], properties: ["liveness"] },
  },
  // That a lookup is right is not among these. It may be wrong until the ring is repaired.
  always: {
    "one ordered ring"(nodes) {
      const [next, ring] = [bestSuccessors(nodes), ringOf(nodes)];
      if (next.size > 0 && ring.length === 0) return "the successors form no ring";
      const wrong = ring.find((id, index) => next.get(id) !== ring[(index + 1) % ring.length]);
      return (
        !wrong || `the successor of ${wrong} is ${next.get(wrong)}, which skips a node of the ring`
      );
    },
    "every member reaches the ring"(nodes) {
      const lost = [...bestSuccessors(nodes)].find(([, successor]) => !successor);
      return !lost || `${lost[0]} has no live successor`;
    },
  },
  eventually: {
    "all successors and predecessors are right"(nodes) {
      const [wrong] = unrepaired(nodes);
      return !wrong || `${wrong} has a wrong successor or predecessor`;
    },
  },
  measures: {
    hops: {
      title: "Hops to a key's predecessor",
      help: `The mean over all members and keys, by the present fingers to live nodes. Reaching
        the owner takes one more.`,
      value: meanHops,
      formula: "about ½·log₂N",
      theory: (nodes) =>
        unrepaired(nodes).length === 0 ? Math.log2(membersOf(nodes).length) / 2 : null,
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
      "Identifiers have six bits, a successor list has two entries, and no data is stored.",
      "A lookup is passed from node to node. The pseudocode of 2001 has its origin ask each of them.",
      `Zave's queries are atomic, and these are messages. Her proof therefore does not cover this
        model, which is only tested.`,
      `Zave allows a crash if every list keeps a live node, and three members remain that no list
        skips. This model allows one crash, which always meets both conditions.`,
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
    },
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
      run: "n8 lookup 54\nuntil n8 answers",
    },
    join: {
      title: "Stabilisation weaves a node in",
      caption: "n26 points to n32. Then n32 points back, and only then does n21 learn of n26.",
      run: "n26 joins\nuntil n21 takes n26 as its successor\nrun at most 100 ms",
    },
    "wrong-lookup": {
      title: "A lookup during a join",
      caption: "n26 is a member, but n21 does not know that yet, and names n32 for key 24.",
      run: "n26 joins\nuntil n26 is member\nn8 lookup 24\nuntil n8 answers",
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
      run: "crash n42\nn8 lookup 54\nuntil n8 answers",
    },
    original: {
      title: "The published join loses a member",
      caption: "n26 knows only n32, which crashes. Nobody knows of n26, and it knows nobody.",
      params: { original: true },
      run: "n26 joins\nuntil n26 is member\ncrash n32",
    },
    "single-founder": {
      title: "A list with one node in it twice",
      caption: "Both new members have the successors n8 and n8. One crash leaves no ring.",
      params: { singleFounder: true },
      run: "n21 joins\nn42 joins\nuntil n21, n42 are member\ncrash n8",
    },
  },
  show: { arrangement: "ring", steps: 60, label, topology },
  figure,
  questions: questions(),
};

/** @param {Snapshot<State>[]} nodes */
function membersOf(nodes) {
  return nodes.filter(({ state }) => state.role === "member");
}

/** Returns each member's first live successor. @param {Snapshot<State>[]} nodes */
function bestSuccessors(nodes) {
  const members = membersOf(nodes);
  const live = new Set(members.map(({ id }) => id));
  return new Map(
    members.map(({ id, state }) => [id, state.successors.find((other) => live.has(other))]),
  );
}

/** Returns the members that lie on a cycle of successors. @param {Snapshot<State>[]} nodes */
function ringOf(nodes) {
  const next = bestSuccessors(nodes);
  let ring = [...next.keys()];
  for (let count = -1; count !== ring.length;) {
    const targets = new Set(ring.map((id) => next.get(id)));
    [count, ring] = [ring.length, ring.filter((id) => targets.has(id))];
  }
  return ring;
}

/**
 * Returns the members whose successors or predecessor are not ideal.
 *
 * @param {Snapshot<State>[]} nodes
 */
function unrepaired(nodes) {
  const members = membersOf(nodes);
  const ids = members.map(({ id }) => id);
  return members.flatMap(({ id, state }) => {
    const { successors, predecessor } = idealOf(id, ids);
    return successors.join() === state.successors.join() && predecessor === state.predecessor
      ? []
      : [id];
  });
}

/** @param {Snapshot<State>[]} nodes */
function meanHops(nodes) {
  const live = new Set(membersOf(nodes).map(({ id }) => id));
  const members = new Map(
    membersOf(nodes).map(({ id, state }) => {
      const successors = state.successors.filter((other) => live.has(other));
      const fingers = state.fingers.filter((other) => other && live.has(other));
      return [id, { ...state, successors, fingers }];
    }),
  );
  let hops = 0;
  for (let key = 0; key < SIZE; key++) {
    const next = new Map([...members].map(([id, state]) => [id, nextHop(id, state, key)]));
    for (const origin of members.keys()) {
      for (let at = next.get(origin); at; at = next.get(at)) hops += 1;
    }
  }
  return members.size > 0 ? hops / SIZE / members.size : null;
}

// ---- Pictures ----

/**
 * @import { Body, DrawnRun, Figure, FigureRun, GraphNode, Topology }
 *   from "quorum-playground/program"
 */
/** @typedef {NonNullable<NonNullable<Figure["graph"]>["edges"]>} Edges */
/**
 * @typedef {object} ShownLookup
 * @property {number} key
 * @property {string[]} path
 * @property {string} [owner]
 * @property {{ from: string, to: string }[]} lost The hops that have not arrived, and never will.
 */

/** @type {(lookup: Lookup) => "routine" | "key"} */
function weightOf({ purpose }) {
  return purpose === "finger" ? "routine" : "key";
}

/** @param {Body} body */
function label({ type, lookup, successors, predecessor }) {
  if (type === "find") return `who owns ${lookup.key}?`;
  if (type === "found") return `${successors[0]} owns ${lookup.key}`;
  if (type === "query") return "your neighbours?";
  return type === "query_ok" ? `predecessor ${predecessor ?? "none"}` : type;
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes) {
  const cards = nodes.map(({ up, state: { role, successors } }) => {
    return {
      role: up ? role : "node",
      value: successors.length > 0 ? `next ${successors.join(" ")}` : "",
    };
  });
  return { cards };
}

/**
 * Returns the last request, if it is a lookup that has been accepted.
 *
 * @type {(run: FigureRun<State>) => ShownLookup | null}
 */
function lookupOf({ calls, messages }) {
  const call = calls.at(-1);
  if (call?.request.type !== "lookup" || call.reply?.type === "error") return null;
  const { key, msg_id: id } = call.request;
  const own = messages.filter(({ body }) => body.lookup?.request?.msg_id === id);
  const [last, lost] = [own.at(-1), own.filter((hop) => hop.lost && hop.body.type === "find")];
  if (call.reply) return { key, lost, path: call.reply.path, owner: call.reply.owner };
  if (!last) return { key, lost, path: [call.node] };
  const { type, lookup, successors } = last.body;
  if (type === "found") return { key, lost, path: lookup.path, owner: successors[0] };
  return { key, lost, path: last.lost ? lookup.path : [...lookup.path, last.to] };
}

/** @type {(nodes: Snapshot<State>[], isHarmful: boolean) => Edges} */
function successorEdges(nodes, isHarmful) {
  const [best, ids] = [bestSuccessors(nodes), membersOf(nodes).map(({ id }) => id)];
  return membersOf(nodes).flatMap(({ id, state }) => {
    const [to] = state.successors;
    if (!to || to === id) return [];
    if (to === idealOf(id, ids).successors[0]) return [{ from: id, to }];
    return /** @type {Edges} */ ([
      { from: id, to, look: isHarmful && !best.get(id) ? "harm" : "solid", tone: 3 },
    ]);
  });
}

/** @type {(lookup: ShownLookup) => Edges} */
function hopEdges({ path, lost }) {
  /** @type {Edges} */
  const hops = path.slice(1).map((to, index) => {
    return { from: String(path[index]), to, text: `hop ${index + 1}`, look: "solid", tone: 0 };
  });
  return hops.concat(lost.map(({ from, to }) => ({ from, to, text: "lost", look: "struck" })));
}

/**
 * Returns the node whose fingers are drawn: the one that has chosen the last hop. Without a lookup,
 * they are drawn only until a node joins, since successors then matter more.
 *
 * @type {(lookup: ShownLookup | null, run: FigureRun<State>) => string | undefined}
 */
function fingerOwner(lookup, { calls }) {
  if (!lookup) return calls.length === 0 ? "n8" : undefined;
  return lookup.owner ? lookup.path[0] : (lookup.path.at(-2) ?? lookup.path[0]);
}

/** Leaves out the fingers that are hops. @type {(node: Snapshot<State>, hops: Edges) => Edges} */
function fingerEdges({ id: from, state: { fingers } }, hops) {
  return fingers.flatMap((to, index) => {
    const isHop = hops.some((hop) => hop.from === from && hop.to === to);
    if (!to || to === from || isHop || fingers.lastIndexOf(to) !== index) return [];
    return [{ from, to, text: `+${1 << index}`, look: "pending", tone: 1 }];
  });
}

/** @type {(nodes: Snapshot<State>[], run: FigureRun<State> & DrawnRun<State>) => Figure} */
function figure(nodes, run) {
  const [lookup, harmful] = [lookupOf(run), run.violations.length > 0];
  /** @type {GraphNode[]} */
  const discs = nodes.map(({ id, up, state: { role, predecessor } }) => {
    const disc = { id, text: idOf(id), at: idOf(id) / SIZE };
    if (!up || role === "failed") return { ...disc, look: "struck", tag: "crashed" };
    if (role !== "member") return { ...disc, look: "pending", tag: role };
    if (id === lookup?.owner) return { ...disc, look: "solid", tone: 2, tag: "answer" };
    if (!lookup) return { ...disc, tag: `pred. ${predecessor ? idOf(predecessor) : "none"}` };
    return lookup.path.includes(id) ? { ...disc, look: "solid", tone: 0 } : disc;
  });
  if (lookup && !nodes.some(({ id }) => idOf(id) === lookup.key)) {
    discs.push({
      text: `key ${lookup.key}`,
      tag: `key ${lookup.key}`,
      at: lookup.key / SIZE,
      look: "text",
      tone: 2,
    });
  }
  /** @type {import("quorum-playground/program").Cell[]} */
  const edgeLegend = [
    { text: "successor" },
    { text: "outdated successor", look: "solid", tone: 3 },
  ];
  const hops = lookup ? hopEdges(lookup) : [];
  const pointing = nodes.find(({ id }) => id === fingerOwner(lookup, run));
  const fingers = pointing ? fingerEdges(pointing, hops) : [];
  if (fingers[0]) edgeLegend.push({ text: `finger of ${fingers[0].from}`, look: "pending", tone: 1 });
  return {
    title: lookup ? `${lookup.path[0]} looks up key ${lookup.key}` : "Successors and predecessors",
    graph: {
      nodes: discs,
      edges: [...successorEdges(nodes, harmful), ...fingers, ...hops],
      edgeLegend,
    },
    conclusion: conclusion(nodes, lookup, run),
    harmful,
  };
}

/** @type {(nodes: Snapshot<State>[], lookup: ShownLookup | null, run: DrawnRun<State>) => string} */
function conclusion(nodes, lookup, { violations }) {
  if (violations.length > 0) {
    const text = violations.join(", and ");
    return `${text.replace(/^the/, "The").replace(/^after/, "After")}.`;
  }
  if (!lookup) return describeRing(membersOf(nodes));
  const hops = lookup.path.join(" → ");
  const losses = lookup.lost.map(({ to }) => ` The hop to ${to} was lost.`).join("");
  if (!lookup.owner) return `So far: ${hops}.${losses}`;
  const owner = ownerOf(
    lookup.key,
    membersOf(nodes).map(({ id }) => id),
  );
  const caveat =
    owner === lookup.owner
      ? ""
      : ` The owner is now ${owner}: lookups may be wrong while the ring changes.`;
  return `${hops}, which named its successor ${lookup.owner}.${losses}${caveat}`;
}

/** Names the most important pointer that is out of date. @param {Snapshot<State>[]} members */
function describeRing(members) {
  const ids = members.map(({ id }) => id);
  const pointers = (/** @type {Pick<State, "successors" | "predecessor">} */ own) => {
    return [own.successors[0], own.predecessor, own.successors[1]];
  };
  for (const [index, name] of ["successor", "predecessor", "second successor"].entries()) {
    for (const { id, state } of members) {
      const [actual, ideal] = [state, idealOf(id, ids)].map((own) => pointers(own)[index]);
      if (actual !== ideal) {
        return `The ${name} of ${id} is ${actual ?? "unknown"}, and should be ${ideal}.`;
      }
    }
  }
  return "All successors and predecessors are right.";
}

// ---- Questions ----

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
      yes: `A list of two survives one crash between repairs. Real rings use lists of about log N
        nodes.`,
    },
    {
      id: "wrong-lookup",
      question: "Can a lookup name the wrong owner, although nothing has failed?",
      keywords: "join, stale, inconsistent, eventually, key moves",
      start: ["n26 joins", "until n26 is member", "n8 lookup 24"],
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
      start: ["crash n42", "n8 lookup 60"],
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
  ];
}
