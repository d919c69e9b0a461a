// Consistent hashing (Karger et al. 1997), in the form that Dynamo uses (DeCandia et al. 2007).
//
// Servers and keys are hashed to positions on a ring. A key belongs to the next server clockwise,
// so a server that joins or leaves changes only the arcs that end at its own positions. Anyone who
// knows the members can compute a key's owner. The directory d1 announces them, as numbered views.

/** @import { Node, Program, Run, Snapshot, Figure } from "quorum-playground/program" */
/**
 * @typedef {{ number: number, members: string[], salt: number }} View The salt selects the hash.
 *
 * @typedef {object} State
 * @property {string} role
 * @property {number} load The number of its keys.
 * @property {number[]} keys
 * @property {View} view
 * @property {View | null} previous The view before that, for the figure and the properties.
 */

const DIRECTORY = "d1";

/** Returns the virtual nodes, clockwise. @param {View} view @param {Node["params"]} params */
function ringOf({ members, salt }, { tokens }) {
  return members
    .flatMap((server) => range(tokens).map((i) => ({ server, at: hash(`${server}/${i}`, salt) })))
    .sort((a, b) => a.at - b.at);
}

/**
 * Returns a function from a key to its preference list: the distinct servers clockwise from it.
 * The first is the key's owner.
 *
 * @type {(view: View, params: Node["params"]) => (key: number, length?: number) => string[]}
 */
function placement(view, params) {
  const ring = ringOf(view, params);
  const servers = params.modulo ? view.members : ring.map(({ server }) => server);
  return (key, length = 1) => {
    const position = hash(key, view.salt);
    // After the last virtual node, the ring wraps around to the first.
    const successor = Math.max(0, ring.findIndex(({ at }) => at >= position));
    const first = params.modulo ? (position * 2 ** 32) % servers.length : successor;
    return [...new Set([...servers.slice(first), ...servers.slice(0, first)])].slice(0, length);
  };
}

/** @type {Program<State>} */
const algorithm = {
  state: {
    role: "spare",
    load: 0,
    keys: [],
    view: { number: 0, members: [], salt: 0 },
    previous: null,
  },
  durable: ["role", "view", "previous"],
  start(node) {
    if (node.id !== DIRECTORY || node.state.view.number > 0) return;
    node.state.role = "directory";
    node.state.keys = range(node.params.keys);
    node.state.view.salt = node.random(1_000_000);
    announce(node, node.peers.slice(0, node.params.members));
  },
  on: {
    // A view comes with the keys that its sender hands over.
    view(node, { view, keys }) {
      node.state.keys.push(...keys);
      if (keys.length > 0) node.why(`takes over ${named(keys)}`, "Dynamo §4.9");
      if (view.number > node.state.view.number) {
        node.state.view = view;
        node.state.role = view.members.includes(node.id) ? "member" : "spare";
        node.why(`learns that the members are ${view.members.join(", ")}`, "Dynamo §4.8.1");
      } else if (keys.length === 0) {
        node.why(`already has view ${node.state.view.number}`, "Dynamo §4.8.1", "routine");
      }
      handOver(node);
    },
    change(node, { src, joins }) {
      const old = node.state.view.members;
      const members = node.peers.filter((id) => (id === src ? joins : old.includes(id)));
      if (members.length === 0) return node.why(`keeps ${src}, which is the last member`);
      if (members.length === old.length) return node.why("has nothing to change");
      node.state.previous = node.state.view;
      node.why(`announces that ${src} ${joins ? "joins" : "leaves"}`, "Dynamo §4.8.1", "key");
      announce(node, members);
    },
    join: requestChange,
    leave: requestChange,
    lookup(node, request) {
      const list = placement(node.state.view, node.params)(request.key, 3);
      if (list.length === 0) return node.reply(request, { type: "error", code: 11 });
      node.why(`computes the servers for key ${request.key}: ${list.join(", ")}`, "Dynamo §4.3");
      node.reply(request, { owner: list[0], preferenceList: list });
    },
  },
};

/** Sends each key that belongs to another server there. @param {Node<State>} node */
function handOver(node) {
  const { keys, view } = node.state;
  const place = placement(view, node.params);
  const byOwner = Object.groupBy(keys, (key) => place(key).join());
  for (const [owner, moving = []] of Object.entries(byOwner)) {
    if (owner === node.id) continue;
    node.send(owner, { type: "view", view, keys: moving });
    node.why(`hands ${named(moving)} to ${owner}, the new owner`, "Dynamo §4.9", "key");
  }
  node.state.keys = byOwner[node.id] ?? [];
  node.state.load = node.state.keys.length;
}

/** @type {(node: Node<State>, members: string[]) => void} */
function announce(node, members) {
  node.state.view = { ...node.state.view, number: node.state.view.number + 1, members };
  node.broadcast({ type: "view", view: node.state.view, keys: [] });
  handOver(node);
}

/** @type {(node: Node<State>, request: import("quorum-playground/program").Message) => void} */
function requestChange(node, request) {
  node.send(DIRECTORY, { type: "change", joins: request.type === "join" });
  node.why(`asks to ${request.type} the ring`, "Dynamo §4.8.1");
  node.reply(request);
}

/** Returns a position from 0 to below 1. @type {(name: string | number, salt: number) => number} */
function hash(name, salt) {
  let bits = salt;
  // The padding mixes the last letter in as well as the first.
  for (const letter of `.${name}..`) {
    bits = Math.imul(bits ^ (bits >>> 15) ^ letter.charCodeAt(0), 0x85ebca6b);
  }
  return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
}

// ---- Requirements and presentation ----

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Consistent hashing",
  nodes: { d: 1, s: 5 },
  roles: ["spare", "member", "directory"],
  params: {
    n: { min: 2, max: 10, title: "Servers", help: "The members and the spares." },
    members: { default: 3, min: 1, max: 10, title: "Members", help: "Their number at the start." },
    tokens: { default: 1, min: 1, max: 32, title: "Virtual nodes", help: "Positions per server." },
    keys: { default: 24, min: 1, max: 100, title: "Keys", help: "They are numbered from 0." },
    modulo: {
      breaks: "no key moves needlessly",
      title: "Hash modulo the number of members",
      help: "The remainder of a key's hash selects its server, without a ring.",
    },
  },
  requests: { join: {}, leave: {}, lookup: { key: 99 } },
  faults: ["delay", "pause"],
  assumes: {
    "nodes and links are reliable": {
      never: ["crash", "loss", "duplication"],
      properties: ["liveness"],
    },
  },
  always: {
    // Karger et al. call this monotonicity.
    "no key moves needlessly"(nodes, run) {
      const move = lastChange(nodes, run).moves.find(({ isNeedless }) => isNeedless);
      return !move || `key ${move.key} moves from ${move.from} to ${move.to}, although both stay`;
    },
  },
  eventually: {
    "each key is stored once, at its owner"(nodes, run) {
      const wrong = lastChange(nodes, run).keys.find(({ key, to }) => holders(nodes, key) !== to);
      return !wrong || `key ${wrong.key} is at ${holders(nodes, wrong.key) || "no server"}`;
    },
  },
  measures: {
    moved: {
      title: "Keys moved",
      help: `The share of keys whose owner the last join or leave has changed. The theory is the
        mean over seeds, for n members including that server.`,
      unit: "share",
      value(nodes, run) {
        const { previous, moves } = lastChange(nodes, run);
        return previous && moves.length / run.params.keys;
      },
      formula: "1/n",
      theory(nodes, run) {
        const { previous, view } = lastChange(nodes, run);
        return previous && 1 / Math.max(previous.members.length, view.members.length);
      },
    },
    imbalance: {
      title: "Imbalance",
      help: `The variance of the members' shares of the ring, where a fair share is 1. The theory
        is the mean over seeds, for n members with v virtual nodes each.`,
      value: imbalance,
      formula: "(n − 1)/(nv + 1)",
      theory(nodes, run) {
        const n = lastChange(nodes, run).view.members.length;
        return n > 0 ? (n - 1) / (n * run.params.tokens + 1) : null;
      },
    },
  },
  about: {
    group: "Replication",
    question: "Which keys move when a server joins?",
    without: "One more server makes nearly every key move.",
    summary: "A ring of hashes assigns keys to n servers, so that a join moves about 1/n of them.",
    sources: [
      {
        title: "Karger et al., Consistent Hashing and Random Trees, 1997",
        url: "https://doi.org/10.1145/258533.258660",
      },
      {
        title: "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, 2007",
        url: "https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf",
      },
    ],
    simplifications: [
      "One directory announces the members. Dynamo spreads them by gossip.",
      "Keys have no values, and only the first server of a preference list stores a key.",
      "A key goes to the next position clockwise, as in Dynamo. Karger et al. take the nearest.",
      "The hash has 32 bits and depends on the seed.",
      "A handover is sent only once, and a server that crashes loses its keys.",
    ],
    properties: {
      "no key moves needlessly": `A key moves only to a server that joins, or from one that
        leaves.`,
    },
    keywords: ["sharding", "partitioning", "virtual nodes", "DHT", "Dynamo", "Cassandra"],
  },
  scenarios: {
    join: {
      title: "A server joins",
      caption: "s4 takes one arc from its successor. All other keys stay where they are.",
      seed: 20,
      run: "run at most 100 ms\nopen here\ns4 joins\nrun at most 100 ms\ns1 lookup 7",
    },
    leave: {
      title: "A server leaves",
      caption: "All keys of s2 go to one server: its successor.",
      params: { members: 4 },
      seed: 20,
      run: "run at most 100 ms\nopen here\ns2 leaves\nrun at most 100 ms",
    },
    "virtual-nodes": {
      title: "Virtual nodes",
      caption: "With eight positions for each server, s4 takes keys from all the others.",
      params: { tokens: 8 },
      seed: 16,
      run: "run at most 100 ms\nopen here\ns4 joins\nrun at most 100 ms",
    },
    modulo: {
      title: "Plain modulo moves most keys",
      caption: "From three servers to four, about three quarters of the keys change their owner.",
      params: { modulo: true },
      seed: 20,
      run: "run at most 100 ms\nopen here\ns4 joins\nsettle",
    },
  },
  show: { headlineOf: "s", label, topology },
  figure,
  questions: questions(),
};

/**
 * Returns the directory's last two views, and each key's owner in them.
 *
 * @param {Snapshot<State>[]} nodes
 * @param {Pick<Run, "params">} run
 */
function lastChange([directory], { params }) {
  const { view, previous } = /** @type {Snapshot<State>} */ (directory).state;
  const [before, after] = [placement(previous ?? view, params), placement(view, params)];
  const keys = range(params.keys).map((key) => {
    const [from, to] = [before(key).join(), after(key).join()];
    const bothStay = view.members.includes(from) && previous?.members.includes(to);
    return { key, from, to, isNeedless: from !== to && bothStay };
  });
  return { view, previous, keys, moves: keys.filter(({ from, to }) => from !== to) };
}

/** @type {(nodes: Snapshot<State>[], key: number) => string} */
function holders(nodes, key) {
  return nodes.flatMap(({ id, state }) => state.keys.filter((k) => k === key).map(() => id)).join();
}

/** @type {(nodes: Snapshot<State>[], run: Pick<Run, "params">) => number | null} */
function imbalance(nodes, run) {
  const { view } = lastChange(nodes, run);
  const [ring, n] = [ringOf(view, run.params), view.members.length];
  if (n === 0 || run.params.modulo) return null;
  const shares = new Map();
  let start = (ring.at(-1)?.at ?? 0) - 1;
  for (const { server, at } of ring) {
    shares.set(server, (shares.get(server) ?? 0) + n * (at - start));
    start = at;
  }
  return [...shares.values()].reduce((sum, share) => sum + (share - 1) * (share - 1), 0) / n;
}

/** @param {number[]} keys */
function named(keys) {
  return `${keys.length === 1 ? "key" : "keys"} ${keys.join(", ")}`;
}

/** @param {number} length */
function range(length) {
  return Array.from({ length }, (_, index) => index);
}

// ---- Pictures ----

/** @import { Body, Cell, DrawnRun, Topology } from "quorum-playground/program" */

/** @param {Body} body */
function label({ type, joins, view, keys }) {
  if (type === "change") return joins ? "join" : "leave";
  return keys.length > 0 ? `take ${counted(keys)}` : `view ${view.number}`;
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes) {
  const newest = nodes[0]?.state.view.number ?? 0;
  const cards = nodes.map(({ id, state: { keys, view } }) => ({
    value: id === DIRECTORY ? `lists ${counted(view.members, "member")}` : `holds ${counted(keys)}`,
    epoch: view.number > 0 ? { text: `view ${view.number}`, old: view.number < newest } : null,
  }));
  return { cards, subject: { view: newest } };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Figure} */
function figure(nodes, { calls, current, params, violations: [harm] }) {
  const change = lastChange(nodes, { params });
  const { view, previous, keys, moves } = change;
  if (view.number === 0) return { title: "The directory has lost its view", ring: {} };
  const joiner = previous && view.members.find((id) => !previous.members.includes(id));
  const leaver = previous?.members.find((id) => !view.members.includes(id));
  const needless = moves.filter(({ isNeedless }) => isNeedless).length;
  const moved = `${joiner ? `${joiner} has joined` : `${leaver} has left`}: the owner changes for
    ${moves.length} of ${keys.length} keys${needless ? `, for ${needless} needlessly` : ""}.`;
  const found = current?.body?.type === "lookup" && calls.at(-1)?.reply?.owner;
  const lookup = found ? `${current.node} looks up key ${current.body?.key}: ${found}. ` : "";
  const asked = found ? keys.find(({ key }) => key === current.body?.key) : undefined;
  const summary = previous ? moved.replace(/\s+/g, " ") : "No server has joined or left yet.";
  const byRemainder = `the server at position hash mod ${view.members.length}`;
  const rule = params.modulo ? byRemainder : "the next server clockwise";
  return {
    ...(params.modulo ? moduloTable(nodes, change) : ringFigure(nodes, change, params, asked)),
    title: `View ${view.number}: a key belongs to ${rule}`,
    subject: { view: view.number },
    conclusion: lookup + summary + (harm ? ` For example, ${harm}.` : ""),
    harmful: needless > 0,
  };
}

/** @typedef {ReturnType<typeof lastChange>} Change */

/**
 * Emphasises the key that the step has looked up, or else the last change.
 * @type {(nodes: Snapshot<State>[], change: Change, params: Node["params"],
 *   asked?: Change["keys"][number]) => Figure}
 */
function ringFigure(nodes, { view, previous, keys }, params, asked) {
  const tone = (/** @type {string} */ server) => (Number(server.slice(1)) - 1) % 5;
  return {
    ring: {
      arcs: ringOf(view, params).map(({ server, at }) => {
        const isMarked = asked ? server === asked.to : previous?.members.includes(server) === false;
        const look = isMarked ? "solid" : "outline";
        return { at, text: server, tone: tone(server), look };
      }),
      items: keys.map(({ key, from, to }) => {
        const stored = (asked ? key === asked.key : from !== to) ? "solid" : "outline";
        const look = holders(nodes, key) === to ? stored : "pending";
        const note = from === to ? to : `from ${from} to ${to}`;
        return { at: hash(key, view.salt), text: key, note, tone: tone(to), look };
      }),
    },
    legend: [
      ...view.members.map((id) => {
        return { text: `${id} owns ${keys.filter(({ to }) => to === id).length}`, tone: tone(id) };
      }),
      { text: asked ? "looked up" : "moved", look: "solid" },
      { text: "not at its owner", look: "pending" },
    ],
  };
}

/** Counts keys by old and new owner. @type {(nodes: Snapshot<State>[], change: Change) => Figure} */
function moduloTable(nodes, { view: { members }, previous, keys }) {
  /** @type {(some: typeof keys) => Cell | null} */
  const cell = (some) => {
    const [first, text] = [some[0], counted(some)];
    if (!first) return null;
    const isThere = some.every(({ key, to }) => holders(nodes, key) === to);
    if (first.isNeedless) return { text, note: "needless", look: "harm" };
    if (!isThere) return { text, note: "must move", look: "pending" };
    if (first.from !== first.to) return { text, note: "moved", look: "solid" };
    return { text, note: previous ? "kept" : "" };
  };
  const row = (/** @type {string} */ text, /** @type {typeof keys} */ some) => {
    return { text, cells: members.map((id) => cell(some.filter(({ to }) => to === id))) };
  };
  const old = previous?.members.map((id) => row(`from ${id}`, keys.filter((k) => k.from === id)));
  const columns = members.map((id) => (previous ? `to ${id}` : id));
  const rows = old ?? [row("owns", keys)];
  /** @type {Cell[]} */
  const legend = [{ text: "old and new owner both stay", look: "harm" }];
  return {
    grid: { columns, rows, wraps: true },
    legend: keys.some(({ isNeedless }) => isNeedless) ? legend : [],
  };
}

/** @param {unknown[]} items */
function counted({ length }, noun = "key") {
  return `${length} ${noun}${length === 1 ? "" : "s"}`;
}

// ---- Questions ----

/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  return [
    {
      id: "needless-move",
      question: "Can a join or leave move a key between two other servers?",
      keywords: "reshuffle, rebalance, monotonicity, minimal, remap, all keys move",
      start: ["run at most 100 ms"],
      condition: "no-key-moves-needlessly has failed",
      bounds: { faults: 0, operations: 3, randomRuns: 20, steps: 40, maxStates: 0 },
      no: `A server’s position ends only its own arc. So keys move only to a server that joins, or
        from one that leaves.`,
    },
    {
      id: "modulo",
      question: "With hash modulo n, can a join or leave move keys between other servers?",
      keywords: "mod, remainder, reshuffle, rehash, most keys move, naive, variant",
      with: "modulo on",
      start: ["run at most 100 ms"],
      condition: "no-key-moves-needlessly has failed",
      bounds: { faults: 0, operations: 1, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: `Another number of servers changes the remainder of most hashes. On a ring, only about
        1/n of the keys move.`,
    },
    {
      id: "join",
      question: "Can a server that joins take keys from another?",
      keywords: "add node, scale out, handover, successor, how many keys move, rebalance",
      with: "keys 60",
      start: ["run at most 100 ms", "s4 joins"],
      condition: "s4 takes over keys",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: `It takes the arc that ends at its position. Those keys belonged to the next server
        clockwise. On average, the nth server takes 1/n of all keys.`,
    },
    {
      id: "leave",
      question: "Can a server leave and hand all its keys over?",
      keywords: "remove node, decommission, scale in, successor, move, graceful",
      start: ["run at most 100 ms", "s2 leaves"],
      condition: "s2 hands keys",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: "With one position for each server, its whole arc goes to the next server clockwise.",
    },
    {
      id: "imbalance",
      question: "Can one server get twice its fair share of the keys?",
      keywords: "uneven, unbalanced, load, hot spot, skew, fair share",
      condition: "load of a member is at least 12",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      outcome: "one of five servers has at least 12 of the 30 keys",
      with: "members 5, keys 30",
      yes: `With one random position for each server, the arcs differ widely in length. Virtual
        nodes even them out.`,
    },
    {
      id: "virtual-nodes",
      question: "With virtual nodes, can a new server take keys from several others?",
      keywords: "tokens, vnodes, spread, balance, join, many positions",
      with: "tokens 8",
      start: ["run at most 100 ms", "s4 joins"],
      condition: "at least 2 servers hand keys to s4",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      outcome: "two servers hand keys to the new s4",
      yes: `Each of its positions takes a small arc from another successor, so the others share the
        work of the handover.`,
    },
    {
      id: "views-differ",
      question: "Can two servers disagree about who the members are?",
      keywords: "stale view, membership, wrong owner, lookup, inconsistent, outdated",
      start: ["run at most 100 ms"],
      condition: "view.number of s1 is greater than view.number of s2",
      bounds: { faults: 0, operations: 1, randomRuns: 30, steps: 100, maxStates: 0 },
      outcome: "s1 has a newer view of the members than s2",
      yes: `The directory’s announcement reaches them at different times. Until then they may
        compute different owners for a key.`,
    },
    {
      id: "crash",
      question: "Can a crash lose keys?",
      keywords: "data loss, server fails, replication, durability, restart, missing",
      start: ["run at most 100 ms"],
      condition: "load of a member decreases",
      bounds: {
        faults: 1, allow: ["crash"], operations: 0, randomRuns: 60, steps: 100, maxStates: 300,
      },
      outcome: "a server restarts without its keys",
      yes: `Here only its owner stores a key, in memory. Consistent hashing only places keys: Dynamo
        also copies each to the next servers on the ring.`,
    },
    {
      id: "lost-handover",
      question: "Can a lost message lose keys during a handover?",
      keywords: "drop, data loss, packet loss, transfer, leave, missing",
      start: ["run at most 100 ms", "s2 leaves"],
      condition: "s2 hands keys then a view from s2 is lost",
      bounds: {
        faults: 1, allow: ["drop"], operations: 0, randomRuns: 150, steps: 20, maxStates: 300,
      },
      outcome: "the message with the keys of s2 is lost",
      yes: `Here a server sends its keys once and forgets them. A real system keeps them until the
        new owner has confirmed them.`,
    },
  ];
}
