// Consistent hashing (Karger et al. 1997), in the form that Dynamo uses (DeCandia et al. 2007).
//
// Servers and keys are hashed to positions on a ring. A key belongs to the next server clockwise,
// so a server that joins or leaves changes only the arcs that end at its own positions. Anyone who
// knows the members can compute a key's owner. The directory d1 announces them, as numbered views.

// #region Types
/** @import { Figure, Message, Node, Program, Run, Snapshot } from "quorum-playground/program" */
/**
 * @typedef {{ number: number, members: string[], salt: number }} View The salt selects the hash.
 *
 * @typedef {object} State
 * @property {string} role
 * @property {number} load The number of its keys.
 * @property {number[]} keys
 * @property {View} view
 * @property {View | null} previous The view before that, for the figure and the properties.
 *
 * @typedef {(node: Node<State>, msg: Message) => void} Handler
 */
// #endregion

const DIRECTORY = "d1";
const PREFERENCE_LIST_LENGTH = 3;

// ---- Placement ----

/**
 * Returns the servers' positions, clockwise. Each server has `tokens` positions: its virtual nodes.
 *
 * @param {View} view
 * @param {Node["params"]} params
 */
function ringOf({ members, salt }, { tokens }) {
  return members
    .flatMap((server) => range(tokens).map((i) => ({ server, at: hash(`${server}/${i}`, salt) })))
    .sort((a, b) => a.at - b.at);
}

/**
 * Returns a function from a key to its preference list: the distinct servers clockwise from the
 * key. The first server is the key's owner.
 *
 * @type {(view: View, params: Node["params"]) => (key: number, length?: number) => string[]}
 */
function placement(view, params) {
  if (params.modulo) return moduloPlacement(view);
  const ring = ringOf(view, params);
  const servers = ring.map(({ server }) => server);
  return (key, length = 1) => {
    const position = hash(key, view.salt);
    // After the last virtual node, the ring wraps around to the first.
    const successor = Math.max(0, ring.findIndex(({ at }) => at >= position));
    return distinctFrom(servers, successor, length);
  };
}

/** The faulty variant: hash mod n. @type {(view: View) => ReturnType<typeof placement>} */
function moduloPlacement({ members, salt }) {
  return (key, length = 1) => {
    const remainder = (hash(key, salt) * 2 ** 32) % members.length;
    return distinctFrom(members, remainder, length);
  };
}

/** @type {(servers: string[], first: number, length: number) => string[]} */
function distinctFrom(servers, first, length) {
  const found = new Set();
  for (let step = 0; step < servers.length && found.size < length; step++) {
    found.add(servers[(first + step) % servers.length]);
  }
  return [...found];
}

// ---- Servers ----

/** @type {Handler} */
function onLookup(node, request) {
  const list = placement(node.state.view, node.params)(request.key, PREFERENCE_LIST_LENGTH);
  if (!node.check([`it has view ${node.state.view.number}`, "it has no view"], list.length > 0)) {
    node.reply(request, { type: "error", code: 11 });
    return node.why("does not know the members yet, and refuses the lookup", "Dynamo §4.8.1");
  }
  node.why(`computes that ${list[0]} owns key ${request.key}, as the first of ${list.join(", ")}`, "Dynamo §4.3");
  node.reply(request, { owner: list[0], preferenceList: list });
}

/** Asks the directory for a join or a leave. @type {Handler} */
function requestChange(node, request) {
  node.send(DIRECTORY, { type: "change", joins: request.type === "join" });
  if (node.params.modulo) node.why(`asks to ${request.type} the ring (here only a list)`, "Dynamo §4.8.1");
  else node.why(`asks to ${request.type} the ring`, "Dynamo §4.8.1");
  node.reply(request);
}

/** A view comes with the keys that its sender hands over. @type {Handler} */
function onView(node, { view, keys }) {
  node.state.keys.push(...keys);
  if (keys.length > 0) node.why(`takes over ${named(keys)}`, "Dynamo §4.9");
  if (view.number > node.state.view.number) {
    node.check(`view ${view.number} is newer than its own`, true);
    node.state.view = view;
    node.state.role = view.members.includes(node.id) ? "member" : "spare";
    node.why(`learns of a view whose members are ${view.members.join(", ")}`, "Dynamo §4.8.1");
  } else if (keys.length === 0) {
    node.check(`view ${view.number} is no newer than its own`, false);
    node.why(`already has view ${node.state.view.number}`, "Dynamo §4.8.1", "routine");
  }
  handOver(node);
}

/** Sends each key that the node does not own to its owner. @param {Node<State>} node */
function handOver(node) {
  const { keys, view } = node.state;
  const place = placement(view, node.params);
  const byOwner = Object.groupBy(keys, (key) => place(key).join());
  for (const [owner, moving = []] of Object.entries(byOwner)) {
    if (owner === node.id) continue;
    node.send(owner, { type: "view", view, keys: moving });
    node.why(`hands ${named(moving)} to ${owner}, the owner in its view`, "Dynamo §4.9", { event: "handover" });
  }
  node.state.keys = byOwner[node.id] ?? [];
  node.state.load = node.state.keys.length;
}

// ---- The directory ----

/** Creates the keys, and hands them to the first members. @param {Node<State>} node */
function startDirectory(node) {
  node.state.role = "directory";
  node.state.keys = range(node.params.keys);
  node.state.view.salt = node.random(1_000_000);
  announce(node, node.peers.slice(0, node.params.members));
}

/** @type {Handler} */
function onChange(node, { src, joins }) {
  const old = node.state.view.members;
  const members = node.peers.filter((id) => (id === src ? joins : old.includes(id)));
  if (!node.check(["a member remains", "no member would remain"], members.length > 0)) {
    return node.why(`keeps ${src}, which is the last member`);
  }
  if (!node.check(`${src} is a ${old.includes(src) ? "member" : "spare"} so far`, members.length !== old.length)) {
    return node.why(`has nothing to change: ${src} is already a ${joins ? "member" : "spare"}`);
  }
  node.state.previous = node.state.view;
  node.why(
    `announces that ${src} ${joins ? "joins" : "leaves"}`,
    "Dynamo §4.8.1",
    { began: "membership change" },
  );
  announce(node, members);
}

/** @type {(node: Node<State>, members: string[]) => void} */
function announce(node, members) {
  node.state.view = { ...node.state.view, number: node.state.view.number + 1, members };
  node.broadcast({ type: "view", view: node.state.view, keys: [] });
  handOver(node);
}

// ---- A node ----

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
    const { number } = node.state.view;
    if (number > 0) node.why(`restarts with view ${number} and no keys`);
    else if (node.id === DIRECTORY) startDirectory(node);
  },
  on: {
    view: onView,
    change: onChange,
    join: requestChange,
    leave: requestChange,
    lookup: onLookup,
  },
};

/** Returns a position from 0 to below 1. @type {(name: string | number, salt: number) => number} */
function hash(name, salt) {
  let bits = salt;
  // The padding adds rounds, so that the last letter is mixed thoroughly too.
  for (const letter of `.${name}..`) {
    bits = Math.imul(bits ^ (bits >>> 15) ^ letter.charCodeAt(0), 0x85ebca6b);
  }
  return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
}

// #region Parameters, properties, description and scenarios
/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Consistent hashing",
  nodes: { d: 1, s: 5 },
  roles: ["spare", "member", "directory"],
  checkParams({ n, members }, names) {
    // A run makes every server a member instead. Only a formula beyond the simulated range has no names.
    if (names.length > 0 || members <= n) return null;
    return `${members} members need more than ${n} servers: set n to ${members} or more`;
  },
  params: {
    n: { min: 2, max: 12, title: "Servers", help: "The members and the spares." },
    members: { default: 3, min: 1, max: 12, title: "Members", help: "Their number at the start." },
    tokens: {
      default: 1,
      min: 1,
      max: 200,
      only: { modulo: [false] },
      title: "Virtual nodes",
      help: "Positions per server.",
    },
    keys: { default: 24, min: 1, max: 100, title: "Keys", help: "They are numbered from 0." },
    modulo: {
      breaks: "no key moves needlessly",
      title: "Hash modulo the number of members",
      help: "The remainder of a key's hash selects its server, without a ring.",
    },
  },
  requests: { join: {}, leave: {}, lookup: { key: 99 } },
  operations: {
    join: { answer: (_reply, _request, name) => `${name} has asked to join` },
    leave: { answer: (_reply, _request, name) => `${name} has asked to leave` },
    lookup: {
      verb: "look up",
      answer({ owner, preferenceList }, { key }, name) {
        if (!owner) return `${name} does not know the members yet`;
        return `${owner} owns key ${key} (preference list ${preferenceList.join(", ")})`;
      },
    },
  },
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
      const { view, previous, moves } = lastChange(nodes, run);
      const move = moves.find(({ isNeedless }) => isNeedless);
      if (!move) return true;
      const { key, from, to } = move;
      const text = `key ${key} moves from ${from} to ${to}, although both stay`;
      return { text, nodes: [from, to], data: { keys: [key], view, previous } };
    },
  },
  eventually: {
    "each key is stored once, at its owner"(nodes, run) {
      const wrong = lastChange(nodes, run).keys.find(({ key, to }) => holders(nodes, key) !== to);
      if (!wrong) return true;
      const text = `key ${wrong.key} is at ${holders(nodes, wrong.key) || "no server"}`;
      return { text, nodes: [wrong.to], data: { keys: [wrong.key] } };
    },
    "every join and leave has taken effect": (nodes, run) => (hasPendingChange(nodes, run) ? null : true),
  },
  sometimes: {
    "the views differ"(nodes) {
      return new Set(nodes.map(({ state }) => state.view.number).filter(Boolean)).size > 1;
    },
    "a key is on no server"(nodes, { params }) {
      return new Set(nodes.flatMap(({ state }) => state.keys)).size < params.keys;
    },
    "a server has twice its share"(nodes, { params }) {
      const share = params.keys / directoryOf(nodes).view.members.length;
      return nodes.some(({ state }) => state.load >= 2 * share);
    },
  },
  only: {
    "the views differ": { n: [] },
    "a key is on no server": { n: [] },
    "a server has twice its share": { n: [] },
  },
  anomalies: {
    "wrong-lookup": {
      title: "wrong lookup",
      condition: "a lookup is wrong",
      note: "A server with an old view names the old owner, which may have handed the key over.",
      detect: wrongLookup,
    },
    "unavailable-key": {
      title: "unavailable key",
      condition: "a key is unavailable",
      note: "Only its owner stores a key, in memory. Dynamo also copies the key to the next servers.",
      detect: unavailableKeys,
    },
  },
  measures: {
    moved: {
      title: "Keys moved",
      help: `The share of keys whose owner the last join or leave has changed. The theory is the
        mean over seeds, for n members including that server. At the start, it is for one join,
        or for one leave if no server is spare.`,
      unit: "share",
      value(nodes, run) {
        const { previous, moves } = lastChange(nodes, run);
        return previous && moves.length / run.params.keys;
      },
      formula: "1/n",
      unbounded: ["n", "members", "tokens", "keys"],
      theory(nodes, run) {
        if (run.atStart) return 1 / Math.min(run.params.members + 1, run.params.n);
        const { previous, view } = directoryOf(nodes);
        return previous && 1 / Math.max(previous.members.length, view.members.length);
      },
    },
    imbalance: {
      title: "Imbalance",
      help: `The variance of the members' shares of the ring, where a fair share is 1. The theory
        is the mean over seeds, for n members with v virtual nodes each.`,
      value: imbalance,
      formula: "(n − 1)/(nv + 1)",
      unbounded: ["n", "members", "tokens", "keys"],
      theory(nodes, run) {
        const founders = Math.min(run.params.members, run.params.n);
        const n = run.atStart ? founders : directoryOf(nodes).view.members.length;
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
      "the views differ": "Two nodes have different views of the members.",
      "a key is on no server": "A key is being handed over, or is lost.",
      "a server has twice its share": "A server holds at least twice as many keys as an even split gives.",
      "a key moves needlessly": "A key moves between two servers of which neither joins or leaves.",
      "a key is lost": "In the end, a key is on no server.",
    },
    conditions: {
      "a key moves needlessly": "no-key-moves-needlessly has failed",
      "a key is lost": "liveness has failed and a key is on no server",
    },
    names: {
      "wrong-lookup": ["a lookup is stale", "a lookup names the wrong owner", "stale lookup", "wrong owner"],
      "unavailable-key": ["keys are unavailable", "data is unavailable"],
      "the views differ": ["the views disagree", "a view is stale", "stale view", "inconsistent views"],
      "a server has twice its share": ["hot spot", "hotspot"],
      "a key moves needlessly": ["needless move", "keys are reshuffled", "monotonicity is violated"],
      "a key is lost": ["keys are lost", "data is lost", "data loss"],
    },
    keywords: ["sharding", "partitioning", "virtual nodes", "DHT", "Dynamo", "Cassandra"],
  },
  scenarios: {
    join: {
      title: "A server joins",
      caption: "s4 takes one arc from its successor. All other keys stay where they are.",
      seed: 20,
      run: "run at most 100 ms\nopen here\ns4 joins\nrun at most 100 ms\ns1 looks up key 7",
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
    "old-view": {
      title: "A lookup with an old view",
      caption: "s5 is cut off while s2 leaves. It still names s2 for a key that s2 has handed over.",
      seed: 20,
      run: `run at most 100 ms
        open here
        cut s5 | others holding messages
        s2 leaves
        run at most 100 ms
        s5 looks up key 5`,
    },
  },
  show: {
    headlineOf: "s",
    crash: { s: "loses any keys that it holds" },
    label,
    fields,
    topology,
    inspect,
  },
  figure,
  mainActions: [
    { label: "Add a server", request: "join", at: "spare" },
    { label: "Remove a server", request: "leave", at: "member" },
    { label: "Look up a key", request: "lookup", at: "member" },
    { label: "Crash a server", command: "crash", at: "member", exceedsModel: true },
  ],
  liveStart: "run at most 1 s",
  liveSuggestion: `Press “Add a server”. It takes the keys on the arc before its position, and all
    other keys stay where they are.`,

  questions: questions(),
};
// #endregion

// #region Checks and measures
/** @typedef {import("quorum-playground/program").Anomaly<State>["detect"]} Detector */

/** @param {Snapshot<State>[]} nodes */
function directoryOf([directory]) {
  return /** @type {Snapshot<State>} */ (directory).state;
}

/** @param {Snapshot<State>[]} nodes @param {Pick<Run, "params">} run */
function lastChange(nodes, { params }) {
  return changeBetween(directoryOf(nodes), params);
}

/**
 * Returns whether the directory has not carried out a server's last join or leave, which the server answers at once.
 *
 * @param {Snapshot<State>[]} nodes
 * @param {Pick<Run, "calls">} run
 */
function hasPendingChange(nodes, { calls }) {
  const { members } = directoryOf(nodes).view;
  return nodes.some(({ id }) => {
    const last = calls.findLast(({ node, request }) => node === id && request.type !== "lookup");
    // The last member may not leave.
    if (members.includes(id)) return last?.request.type === "leave" && members.length > 1;
    return last?.request.type === "join";
  });
}

/**
 * Returns two consecutive views, and each key's owner in them.
 *
 * @param {Pick<State, "view" | "previous">} views
 * @param {Node["params"]} params
 */
function changeBetween({ view, previous }, params) {
  const after = placement(view, params);
  const before = previous ? placement(previous, params) : after;
  const keys = range(params.keys).map((key) => {
    const from = before(key).join();
    const to = after(key).join();
    const bothStay = view.members.includes(from) && previous?.members.includes(to);
    return { key, from, to, isNeedless: from !== to && bothStay };
  });
  return { view, previous, keys, moves: keys.filter(({ from, to }) => from !== to) };
}

/** An old owner is a right answer as long as it holds the key. @type {Detector} */
function wrongLookup(nodes, run) {
  const call = run.answered.map((index) => run.calls[index]).find((own) => own?.reply.owner);
  if (!call) return null;
  const { key } = call.request;
  const { owner } = call.reply;
  const [actual] = placement(directoryOf(nodes).view, run.params)(key);
  const isHeld = nodes.some(({ id, state }) => id === owner && state.keys.includes(key));
  if (!actual || actual === owner || isHeld) return null;
  const text = `${call.node} has named ${owner} as the owner of key ${key}, which belongs to ${actual}`;
  return { text, nodes: [call.node], data: { keys: [key] } };
}

/** @type {Detector} */
function unavailableKeys(nodes, run) {
  for (const { id } of nodes.filter(({ up }) => !up)) {
    const owned = lastChange(nodes, run).keys.filter(({ to }) => to === id);
    const keys = owned.map(({ key }) => key).filter((key) => !holders(nodes, key));
    if (keys.length === 0) continue;
    const text = `${id} has crashed, and owns ${counted(keys)} that no other server holds`;
    return { text, nodes: [id], data: { keys } };
  }
  return null;
}

/** @type {(nodes: Snapshot<State>[], key: number) => string} */
function holders(nodes, key) {
  return nodes.flatMap(({ id, state }) => state.keys.filter((k) => k === key).map(() => id)).join();
}

/** @type {(nodes: Snapshot<State>[], run: Pick<Run, "params">) => number | null} */
function imbalance(nodes, run) {
  const { view } = directoryOf(nodes);
  const ring = ringOf(view, run.params);
  const n = view.members.length;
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
// #endregion

// #region Pictures
/** @import { Body, Cell, DrawnRun, Topology } from "quorum-playground/program" */
/** @typedef {ReturnType<typeof changeBetween>} Change */

/** A ring with more virtual nodes is drawn as a table. */
const ARCS_MAX = 400;

/** Colours stand for servers, so messages have none. @param {Body} body */
function label({ type, joins, view, keys }) {
  if (type === "change") return { text: joins ? "join" : "leave" };
  return { text: keys.length > 0 ? `take ${counted(keys)}` : `view ${view.number}`, data: keys.length > 0 };
}

/** @param {Body} body */
function fields({ type, joins, view, keys }) {
  if (type === "change") return { "asks to": joins ? "join" : "leave" };
  return { view: view.number, servers: view.members.join(", ") || null, keys: keys.join(", ") || undefined };
}

/** @param {string} server */
function toneOf(server) {
  return (Number(server.slice(1)) - 1) % 5;
}

/** Marks a server's role as its belief, if the newest view differs. @type {(id: string, view: View, newest: View) => { role?: string }} */
function ownRole(id, view, newest) {
  const isMember = view.members.includes(id);
  if (isMember === newest.members.includes(id)) return {};
  return { role: view.number === 0 ? "no view yet" : `${isMember ? "member" : "spare"} in view ${view.number}` };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, { params }) {
  const newest = directoryOf(nodes).view;
  const cards = nodes.map(({ id, state: { keys, view } }) => ({
    ...ownRole(id, view, newest),
    value: id === DIRECTORY ? `lists ${counted(view.members, "member")}` : `holds ${counted(keys)}`,
    tone: !params.modulo && newest.members.includes(id) ? toneOf(id) : null,
    epoch: view.number > 0 ? { text: `view ${view.number}`, old: view.number < newest.number } : null,
  }));
  return { cards, subject: { view: newest.number } };
}

/** @type {(node: Snapshot<State>) => import("quorum-playground/program").Inspection} */
function inspect({ id, state: { role, view, keys } }) {
  const known = { view: view.number || null, members: view.members.join(", ") || "not known yet" };
  const membership = { title: "Membership", durable: true, facts: known };
  if (id === DIRECTORY) return { role, panels: [membership] };
  const facts = { load: counted(keys), keys: keys.toSorted((a, b) => a - b).join(", ") || null };
  return { role, panels: [membership, { title: "Stored keys", facts }] };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Figure} */
function figure(nodes, run) {
  const { example, params } = run;
  const change = changeBetween(example?.data?.view ? example.data : directoryOf(nodes), params);
  const { number, members } = change.view;
  const harmful = example !== null;
  if (number === 0) return { title: "The directory has lost its view", ring: {}, harmful };
  const isTable = params.modulo || members.length * params.tokens > ARCS_MAX;
  const rule = params.modulo ? `the server at position hash mod ${members.length}` : "the next server clockwise";
  return {
    ...(isTable ? movesTable(nodes, change, run) : ringFigure(nodes, change, run)),
    title: `View ${number}: a key belongs to ${rule}`,
    subject: { view: number },
    conclusion: conclusion(change, run) + describeMissing(nodes, change, run),
    harmful,
  };
}

/** Returns the lookup that this step has answered, if any. @param {DrawnRun<State>} run */
function currentLookup({ calls, current }) {
  const call = calls.at(-1);
  return current?.body?.type === "lookup" && call?.reply?.owner ? call : null;
}

/** @type {(change: Change, run: DrawnRun<State>) => string} */
function conclusion(change, run) {
  const { example } = run;
  if (example?.data?.view) return `The ${describeMoves(change)}. For example, ${example.text}.`;
  if (example) return `At step ${example.step}: ${example.text}.`;
  const call = currentLookup(run);
  if (!call) return describeChange(change);
  const number = run.current?.before.view.number;
  const where = number === change.view.number ? "" : ` in view ${number}`;
  return `${call.node} looks up key ${call.request.key}${where}, and finds its owner, ${call.reply.owner}, first in the list.`;
}

/** @param {Change} change */
function describeChange(change) {
  const { view, previous } = change;
  if (!previous) return "Each key has one owner. No server has joined or left yet.";
  const joiner = view.members.find((id) => !previous.members.includes(id));
  const leaver = previous.members.find((id) => !view.members.includes(id));
  const event = joiner ? `added ${joiner}` : `removed ${leaver}`;
  return `${DIRECTORY} has ${event}: the ${describeMoves(change)}.`;
}

/** Returns whether a key's owner lacks the key. @type {(nodes: Snapshot<State>[], item: Change["keys"][0]) => boolean} */
function isMissing(nodes, { key, to }) {
  return !nodes.some(({ id, state }) => id === to && state.keys.includes(key));
}

/**
 * Counts the keys that their owners in the newest view lack now. The figure may show an earlier step or view.
 *
 * @type {(nodes: Snapshot<State>[], shown: Change, run: DrawnRun<State>) => string}
 */
function describeMissing(nodes, shown, run) {
  const { view, keys } = lastChange(nodes, run);
  const { length } = keys.filter((item) => isMissing(nodes, item));
  if (length === 0) return "";
  const count = length === 1 ? "1 key is not at its owner" : `${length} keys are not at their owner`;
  if (view.number !== shown.view.number) return ` In view ${view.number}, ${count}.`;
  return run.example ? ` Now ${count}.` : ` ${count}.`;
}

/** @param {Change} change */
function describeMoves({ keys, moves }) {
  const needlessCount = moves.filter(({ isNeedless }) => isNeedless).length;
  const needless = needlessCount > 0 ? `, for ${needlessCount} needlessly` : "";
  return `owner changes for ${moves.length} of ${keys.length} keys${needless}`;
}

/**
 * Emphasises the example's keys, and the key that the step has looked up or else the last change.
 *
 * @type {(nodes: Snapshot<State>[], change: Change, run: DrawnRun<State>) => Figure}
 */
function ringFigure(nodes, { view, previous, keys }, run) {
  const asked = keys[currentLookup(run)?.request.key];
  /** @type {(Cell & { at: number })[]} */
  const arcs = ringOf(view, run.params).map(({ server, at }) => {
    const isMarked = asked ? server === asked.to : previous?.members.includes(server) === false;
    return { at, text: server, tone: toneOf(server), look: isMarked ? "solid" : "outline" };
  });
  const items = keys.map((item) => {
    const { key, from, to } = item;
    /** @type {Cell["look"]} */
    let look = (asked ? key === asked.key : from !== to) ? "solid" : "outline";
    if (isMissing(nodes, item)) look = "pending";
    if (run.example?.data?.keys.includes(key)) look = "harm";
    const note = from === to ? to : `from ${from} to ${to}`;
    return { at: hash(key, view.salt), text: key, note, tone: toneOf(to), look };
  });
  /** @type {Cell[]} */
  const legend = view.members.map((id) => {
    return { text: `${id} owns ${counted(keys.filter(({ to }) => to === id))}`, tone: toneOf(id) };
  });
  /** A sample has the colour of a key that it explains. @type {(look: Cell["look"], text: string) => void} */
  const explain = (look, text) => {
    const item = items.find((own) => own.look === look);
    if (item) legend.push({ text, look, tone: item.tone });
  };
  explain("solid", asked ? "looked up" : "moved");
  explain("pending", "not at its owner");
  explain("harm", "involved in what went wrong");
  return { ring: { arcs, items }, legend };
}

/**
 * Counts the keys by old and new owner. Only the cells with the example's keys are red.
 *
 * @type {(nodes: Snapshot<State>[], change: Change, run: DrawnRun<State>) => Figure}
 */
function movesTable(nodes, { view, previous, keys }, { example, params }) {
  const isCurrent = view.number === directoryOf(nodes).view.number;
  /** @type {(group: typeof keys) => Cell | null} */
  const cell = (group) => {
    const [first] = group;
    if (!first) return null;
    const text = counted(group);
    const isExample = group.some(({ key }) => example?.data?.keys.includes(key));
    const missing = isCurrent ? group.filter((item) => isMissing(nodes, item)).length : 0;
    const note = [first.isNeedless && "needless", missing > 0 && `${missing} absent`].filter(Boolean).join(", ");
    if (isExample) return { text, note, look: "harm" };
    if (first.isNeedless) return { text, note, look: missing > 0 ? "pending" : "outline", tone: 1 };
    if (missing > 0) return { text, note, look: "pending" };
    if (first.from !== first.to) return { text, note: isCurrent ? "moved" : "reassigned", look: "solid" };
    return { text, note: previous ? "kept" : "" };
  };
  if (!previous) {
    const rows = view.members.map((id) => ({ text: id, cells: [cell(keys.filter(({ to }) => to === id))] }));
    const remainders = rows.map((row, index) => ({ ...row, note: `remainder ${index}` }));
    /** @type {Cell} */
    const noKeys = { text: "no keys", look: "pending" };
    const spares = nodes
      .filter(({ id }) => id !== DIRECTORY && !view.members.includes(id))
      .map(({ id }) => ({ text: id, note: "spare", cells: [noKeys] }));
    return { grid: { columns: ["owns"], rows: [...(params.modulo ? remainders : rows), ...spares], wraps: true } };
  }
  const rows = previous.members.map((old) => ({
    text: `from ${old}`,
    cells: view.members.map((id) => cell(keys.filter(({ from, to }) => from === old && to === id))),
  }));
  return { grid: { columns: view.members.map((id) => `to ${id}`), rows, wraps: true } };
}

/** @param {unknown[]} items */
function counted({ length }, noun = "key") {
  return `${length} ${noun}${length === 1 ? "" : "s"}`;
}
// #endregion

// #region Questions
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
      yes: `Each of its positions takes a small arc from that arc's old owner. These are usually
        several servers, which share the work of the handover.`,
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
// #endregion
