// The oral-message algorithm OM(m) of Lamport, Shostak and Pease (1982).
//
// The commander sends its order to each lieutenant. In OM(0) they obey it. In OM(m), each passes
// what it has received to the others, as the commander of an OM(m − 1), and obeys the majority.
// A path tells these instances apart: ["g1", "g3"] is what g3 says that g1 has said.

// #region Types and constants
/** @import { Message, Node, Program, Run, Snapshot, Witness } from "quorum-playground/program" */
/**
 * @typedef {object} State
 * @property {string} role
 * @property {string} obeys The lieutenant's decision, or the order of a loyal commander.
 * @property {Record<string, string>} heard The value of each path.
 * @property {number} round The number of rounds that have timed out.
 * @property {string[][]} absent The paths whose message did not arrive in time.
 *
 * @typedef {Pick<Node<State>, "peers" | "params" | "state">} General
 */

const COMMANDER = "g1";
/** How long a lieutenant waits for the messages of one round before it counts them as missing. */
const ROUND_MS = 100;
const PAPER = "Lamport, Shostak and Pease 1982 §3";
// #endregion

// ---- A lieutenant ----

/**
 * Records a value, and passes it on unless it has been relayed m times (the paper's step 2).
 * Decides once every path has a value.
 *
 * @type {(node: Node<State>, path: string[], value: string) => void}
 */
function receive(node, path, value) {
  node.state.heard[path.join()] = value;
  if (path.length <= node.params.m) command(node, [...path, node.id], value);
  if (awaited(node).length > 0) return;
  node.clearTimer("round");
  if (node.state.role === "traitor") return;
  node.state.obeys = majority(node, [COMMANDER]);
  const values = valuesOf(node, [COMMANDER]);
  const rule = `“attack” needs ${votesNeeded(node, values)} of ${values.length} votes`;
  node.check(`${rule}, and has ${attacksIn(values)}`, true);
  node.why(`has all values, and obeys “${node.state.obeys}”`, `${PAPER}, step 3`, { decided: "decision" });
}

/**
 * Returns the majority of a path's value and the others' reports of that value (step 3). A tie
 * gives “retreat”.
 *
 * @type {(node: General, path: string[]) => string}
 */
function majority(node, path) {
  const values = valuesOf(node, path);
  return attacksIn(values) >= votesNeeded(node, values) ? "attack" : "retreat";
}

/** @type {(node: General, path: string[]) => string[]} */
function valuesOf(node, path) {
  const relayed = relays(node, path).map((longer) => majority(node, longer));
  return [node.state.heard[path.join()] ?? "retreat", ...relayed];
}

/** @type {(node: General, values: string[]) => number} */
const votesNeeded = ({ params }, { length }) => (params.unanimous ? length : Math.floor(length / 2) + 1);

/** @param {string[]} values */
const attacksIn = (values) => values.filter((value) => value === "attack").length;

/** @type {(node: Node<State>, msg: Message) => void} */
function onOrder(node, { src, path, value }) {
  if (!node.check(["the value for this path is still missing", "it already has a value for this path"], !node.state.heard[path.join()])) {
    return node.why(`ignores a late or repeated order from ${src}`, PAPER);
  }
  node.why(`notes that ${path.toReversed().join(" says ")} says “${value}”`, `${PAPER}, step 2`);
  receive(node, path, value);
}

/**
 * Assumption A3: the absence of a message can be detected. A missing value counts as “retreat”.
 *
 * @param {Node<State>} node
 */
function onRoundEnd(node) {
  node.state.round += 1;
  node.setTimer("round", ROUND_MS);
  const missing = awaited(node).filter(({ length }) => length === node.state.round);
  if (missing.length === 0) {
    node.check(`every order of round ${node.state.round} has arrived`, true);
    node.why(`ends round ${node.state.round}`, PAPER, "routine");
  }
  for (const path of missing) {
    node.state.absent.push(path);
    node.check(`round ${node.state.round} has ended without this order`, true);
    // A longer path is one of several that end at the same sender.
    if (path.length > 2) {
      node.why(`has no order from ${path.at(-1)} in time for the path ${path.join(" → ")}, and uses “retreat”`, PAPER);
    } else {
      node.why(`has no order from ${path.at(-1)} in time, and uses “retreat”`, PAPER);
    }
    receive(node, path, "retreat");
  }
}

/** The peers that are not on a path. @type {(node: General, path: string[]) => string[]} */
function lieutenants(node, path) {
  return node.peers.filter((id) => !path.includes(id));
}

/** The paths with one more relay. @type {(node: General, path: string[]) => string[][]} */
function relays(node, path) {
  return path.length > node.params.m ? [] : lieutenants(node, path).map((id) => [...path, id]);
}

/** The paths that have no value yet. @type {(node: General, path?: string[]) => string[][]} */
function awaited(node, path = [COMMANDER]) {
  const below = relays(node, path).flatMap((longer) => awaited(node, longer));
  return node.state.heard[path.join()] ? below : [path, ...below];
}

// ---- A commander: g1, or a lieutenant that passes a value on ----

/** @param {Node<State>} node */
function onBegin(node) {
  if (node.state.role !== "traitor") node.state.obeys = node.params.order;
  command(node, [COMMANDER], node.params.order);
}

/**
 * Sends a value to each lieutenant that is not on the path (step 1).
 *
 * @type {(node: Node<State>, path: string[], value: string) => void}
 */
function command(node, path, value) {
  const orders = lieutenants(node, path).map((to) => {
    const told = node.state.role === "traitor" ? lie(node, to, value) : value;
    if (told) node.send(to, { type: "order", path, value: told });
    return `${to} ${told ? `“${told}”` : "nothing"}`;
  });
  if (orders.length > 0) node.why(`tells ${orders.join(", ")}`, `${PAPER}, step 1`);
}

// ---- The traitors ----

/** @type {(id: string, params: Node["params"]) => string} */
function roleOf(id, { n, traitors, commander }) {
  const commanderBetrays = commander === "traitor" && traitors > 0;
  if (id === COMMANDER) return commanderBetrays ? "traitor" : "commander";
  return Number(id.slice(1)) > n - traitors + Number(commanderBetrays) ? "traitor" : "lieutenant";
}

/** @type {(node: Node<State>, to: string, value: string) => string | null} */
function lie(node, to, value) {
  switch (node.params.lies) {
    case "random":
      return node.random(2) === 0 ? "attack" : "retreat";
    case "opposite":
      return value === "retreat" ? "attack" : "retreat";
    case "split":
      return node.nodes.indexOf(to) % 2 === 1 ? "attack" : "retreat";
    default:
      return null;
  }
}

/** @type {Program<State>} */
const algorithm = {
  state: { role: "lieutenant", obeys: "?", heard: {}, round: 0, absent: [] },
  start(node) {
    node.state.role = roleOf(node.id, node.params);
    if (node.id === COMMANDER) node.setTimer("begin", 10);
    else node.setTimer("round", ROUND_MS);
  },
  on: { order: onOrder },
  timers: { begin: onBegin, round: onRoundEnd },
};

// #region Parameters, description and scenarios

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Byzantine generals",
  nodes: { g: 4 },
  roles: ["lieutenant", "traitor", "commander"],
  params: {
    n: { min: 3, max: 10, title: "Generals", help: "The commander g1, and its lieutenants." },
    m: { default: 1, max: 2, title: "Depth m", help: "How often an order is passed on." },
    traitors: { default: 1, max: 3, title: "Traitors", help: "The last generals betray." },
    commander: {
      default: ["loyal", "traitor"],
      title: "Commander",
      help: "Whether g1 takes the place of one of the traitors.",
    },
    order: { default: ["attack", "retreat"], title: "Order", help: "A loyal commander's order." },
    lies: {
      default: ["random", "opposite", "split", "silent"],
      title: "Lies",
      help: "A traitor sends random values, the wrong value, “attack” to only half, or nothing.",
    },
    unanimous: {
      breaks: "a loyal commander is obeyed",
      title: "Attack only if all say so",
      help: "A lieutenant requires unanimity in the place of a majority.",
    },
  },
  faults: ["duplication"],
  assumes: {
    "there are more than 3m generals, and at most m traitors": {
      holds(_, { params: { n, m, traitors } }) {
        if (n <= 3 * m) return `${n} generals are too few for OM(${m})`;
        const excess = traitors === 1 ? "1 traitor is" : `${traitors} traitors are`;
        return traitors <= m || `${excess} too many for OM(${m})`;
      },
    },
    "no loyal general crashes": {
      holds(nodes, { params }) {
        const crashed = nodes.find(({ id, up }) => !up && roleOf(id, params) !== "traitor");
        return !crashed || `the loyal general ${crashed.id} crashed`;
      },
    },
    "each message between loyal generals arrives within its round": {
      holds(nodes, { params }) {
        for (const { id, state } of loyalLieutenants(nodes)) {
          const sender = state.absent.map(senderOf).find((own) => roleOf(own, params) !== "traitor");
          // The order may also have arrived, and been forgotten in a crash.
          if (sender) return `${id} lacked the order of ${sender} at the deadline`;
        }
        return true;
      },
    },
  },
  // The paper's conditions IC1 and IC2.
  always: { "loyal lieutenants agree": checkAgreement, "a loyal commander is obeyed": checkOrder },
  eventually: { "every loyal lieutenant has decided": haveDecided },
  measures: {
    orders: {
      title: "Orders sent",
      help: "All messages, once every loyal lieutenant has decided.",
      value: (nodes, { sent }) => (haveDecided(nodes) ? sent.order : null),
      formula: "(n − 1) + (n − 1)(n − 2) + … + (n − 1)…(n − m − 1)",
      unbounded: ["n", "m", "traitors"],
      theory: (_, run) => (sendsAll(run) ? messageCount(run.params.n, run.params.m) : null),
    },
    "generals-needed": {
      title: "Generals needed",
      help: "The fewest generals that tolerate the traitors. This is a formula only.",
      value: () => null,
      formula: "3 · traitors + 1",
      unbounded: ["n", "m", "traitors"],
      theory: (_, { params }) => (params.traitors > 0 ? 3 * params.traitors + 1 : null),
    },
    "orders-needed": {
      title: "Orders needed",
      help: `The messages of OM(m) among n generals, with m = traitors. Other algorithms can need
        fewer. This is a formula only.`,
      value: () => null,
      formula: "(n − 1) + (n − 1)(n − 2) + … + (n − 1)…(n − traitors − 1), if n > 3 · traitors",
      unbounded: ["n", "m", "traitors"],
      theory: (_, { params: { n, traitors } }) => (n > 3 * traitors ? messageCount(n, traitors) : null),
    },
  },
  about: {
    group: "Consensus",
    question: "How many generals does it take to outvote a traitor?",
    without: "One traitor makes half of the army attack alone.",
    summary: "With unsigned messages, 3m + 1 generals agree despite m traitors. Fewer cannot.",
    sources: [
      {
        title: "Lamport, Shostak and Pease, The Byzantine Generals Problem, 1982",
        url: "https://lamport.azurewebsites.net/pubs/byz.pdf",
      },
    ],
    simplifications: [
      "All generals know when the algorithm begins, and each round times out after 100 ms.",
      "Traitors follow one of four strategies, and do not conspire. The paper's may do anything.",
      "The depth m is at most 2. The algorithm with signed messages, SM(m), is left out.",
    ],
    properties: {
      "loyal lieutenants agree": "No two loyal lieutenants obey different orders.",
      "a loyal commander is obeyed": "No loyal lieutenant acts against a loyal commander's order.",
      "the loyal lieutenants disagree": "Two loyal lieutenants obey different orders.",
      "a loyal commander is disobeyed": "A loyal lieutenant acts against a loyal commander's order.",
      "the traitors win": "The loyal lieutenants disagree, or a loyal commander is disobeyed.",
    },
    citations: {
      "loyal lieutenants agree": "Lamport, Shostak and Pease 1982, IC1",
      "a loyal commander is obeyed": "Lamport, Shostak and Pease 1982, IC2",
    },
    conditions: {
      "the loyal lieutenants disagree": "loyal-lieutenants-agree has failed",
      "a loyal commander is disobeyed": "a-loyal-commander-is-obeyed has failed",
      "the traitors win":
        "loyal-lieutenants-agree has failed or a-loyal-commander-is-obeyed has failed",
    },
    names: {
      "the loyal lieutenants disagree": ["IC1 is violated", "agreement is violated", "disagreement"],
      "a loyal commander is disobeyed": [
        "IC2 is violated",
        "validity is violated",
        "a loyal lieutenant disobeys",
      ],
      "the traitors win": [
        "the traitor wins",
        "the loyal generals disagree",
        "interactive consistency is violated",
      ],
    },
    keywords: ["oral messages", "OM(m)", "interactive consistency", "BFT", "traitor", "3f+1"],
  },
  scenarios: {
    "four-generals": {
      title: "One traitor among four loses",
      caption: "g4 misreports the order, and is outvoted two to one: the paper's Figure 3.",
      params: { lies: "opposite" },
      run: "run at most 1 s",
    },
    "traitorous-commander": {
      title: "The commander is the traitor",
      caption: "g1 gives different orders, but all lieutenants collect the same three values.",
      params: { commander: "traitor", lies: "split" },
      run: "run at most 1 s",
    },
    "three-generals": {
      title: "One traitor among three wins",
      caption: "g2 has one word against another, and cannot tell who lies: the paper's Figure 1.",
      params: { n: 3, lies: "opposite" },
      run: "run at most 1 s",
    },
    "two-traitors": {
      title: "Two traitors among seven",
      caption: "OM(2) takes a majority of majorities, and needs 156 messages.",
      params: { n: 7, m: 2, traitors: 2, commander: "traitor", lies: "split" },
      run: "run at most 1 s",
    },
    "too-few-rounds": {
      title: "Enough generals, too few rounds",
      caption: "Against OM(1), two traitors among seven generals split the loyal lieutenants.",
      params: { n: 7, traitors: 2, commander: "traitor", lies: "split" },
      run: "run at most 1 s",
    },
    unanimous: {
      title: "Unanimity gives the traitor a veto",
      caption: "One false “retreat” is enough to overrule a loyal commander.",
      params: { unanimous: true, lies: "opposite" },
      run: "run at most 1 s",
    },
  },
  show: { steps: 40, label, fields, topology, phases: tracks, inspect },
  figure,
  mainActions: [
    { label: "Start again", command: "startAgain" },
    { label: "Crash the commander", command: "crash", at: "commander" },
    { label: "Partition", command: "partition", exceedsModel: true },
  ],
  liveParams: { lies: "opposite" },
  liveSuggestion: `Press “Play”. The traitor g4 reports the opposite order, but each loyal
    lieutenant hears “attack” twice, and follows that majority.`,

  questions: questions(),
};

// #endregion

// #region Properties and measures

/** @param {Snapshot<State>[]} nodes */
function loyalLieutenants(nodes) {
  return nodes.filter(({ up, state }) => up && state.role === "lieutenant");
}

/** @param {Snapshot<State>[]} nodes */
function haveDecided(nodes) {
  return loyalLieutenants(nodes).every(({ state }) => state.obeys !== "?");
}

/** IC1. @type {(nodes: Snapshot<State>[]) => true | Witness} */
function checkAgreement(nodes) {
  const loyal = loyalLieutenants(nodes);
  const attacker = loyal.find(({ state }) => state.obeys === "attack");
  const retreater = loyal.find(({ state }) => state.obeys === "retreat");
  if (!attacker || !retreater) return true;
  return {
    text: `${attacker.id} attacks, but ${retreater.id} retreats`,
    nodes: [attacker.id, retreater.id],
    data: { [attacker.id]: "attack", [retreater.id]: "retreat" },
  };
}

/** IC2. @type {(nodes: Snapshot<State>[], run: Run) => true | Witness} */
function checkOrder(nodes, { params }) {
  if (roleOf(COMMANDER, params) === "traitor") return true;
  const allowed = ["?", params.order];
  const other = loyalLieutenants(nodes).find(({ state }) => !allowed.includes(state.obeys));
  if (!other) return true;
  return {
    text: `${other.id} ${other.state.obeys}s, against the order of a loyal commander`,
    nodes: [other.id],
    data: { [other.id]: other.state.obeys },
  };
}

/** @param {import("quorum-playground/program").MeasureRun} run */
function sendsAll({ params, crashes }) {
  return params.lies !== "silent" && crashes.length === 0;
}

/** @type {(n: number, m: number) => number} */
function messageCount(n, m) {
  let total = 0;
  let inRound = 1;
  // A total above 10¹² is never shown.
  for (let round = 1; round <= m + 1 && round < n && total <= 1e12; round++) {
    inRound *= n - round;
    total += inRound;
  }
  return total;
}

/** @param {string[]} path */
function senderOf(path) {
  return path.at(-1) ?? COMMANDER;
}

// #endregion

// #region Pictures

/** @import { Body, Cell, DrawnRun, Figure, FigureRun, GraphNode, Topology } from "quorum-playground/program" */

/** @type {Record<string, number>} */
const TONES = { attack: 1, retreat: 2 };

/** @param {Body} body */
function label({ path, value }) {
  const text = path.length === 1 ? `order: ${value}` : `${path.at(-2)} said ${value}`;
  return { text, tone: TONES[value] };
}

/** @param {Body} body */
function fields({ path, value }) {
  return { order: value, "relayed by": path.slice(1).join(" then ") || undefined };
}

/**
 * Returns the phase of the slowest loyal lieutenant that is up.
 *
 * @type {(nodes: Snapshot<State>[], params: Node["params"]) => Topology["phases"][]}
 */
function tracks(nodes, params) {
  return [phases(nodes, { current: null, params })];
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, { current, params }) {
  const cards = nodes.map(({ id, up, state }) => {
    const leader = id === COMMANDER;
    const byzantine = roleOf(id, params) === "traitor";
    const role = leader ? "commander" : "lieutenant";
    const card = { role, leader, byzantine, tone: TONES[state.obeys] };
    if (byzantine || !up) return { ...card, value: byzantine ? "traitor" : "" };
    const isOpen = state.obeys === "?";
    if (leader) return { ...card, value: isOpen ? `plan: ${params.order}` : `ordered ${state.obeys}` };
    const needed = messageCount(params.n, params.m) / (params.n - 1);
    const counter = { text: "values", count: Object.keys(state.heard).length, needed, tone: 0 };
    const counts = isOpen || (current?.node === id && current.before.obeys === "?");
    const value = isOpen ? "undecided" : `${state.obeys}s`;
    return { ...card, value, counter: counts ? counter : null };
  });
  const lieutenant = loyalLieutenants(nodes).find(({ id }) => id === current?.node)?.id;
  return { cards, subject: { lieutenant }, phases: phases(nodes, { current, params }) };
}

/**
 * Returns the strip of rounds. The current round is that of the message that has just arrived.
 * Without a message, it is the earliest round in which a loyal lieutenant still lacks a value.
 *
 * @param {Snapshot<State>[]} nodes
 * @param {Pick<DrawnRun<State>, "current" | "params">} run
 */
function phases(nodes, { current, params }) {
  const sending = ["order", "relay", "second relay"];
  const names = [...sending.slice(0, params.m + 1), "decide"];
  const loyal = loyalLieutenants(nodes);
  const actor = loyal.find(({ id }) => id === current?.node);
  const rounds = (actor ? [actor] : loyal).map(({ id, state }) => {
    const peers = nodes.map((node) => node.id).filter((own) => own !== id);
    return Math.min(names.length, ...awaited({ peers, params, state }).map(({ length }) => length));
  });
  const hasDecided = haveDecided(actor ? [actor] : nodes);
  const round = (!hasDecided && current?.body?.path?.length) || Math.min(...rounds);
  const title = `OM(${params.m})${actor ? ` at ${actor.id}` : ""}`;
  return { title, names, current: names[round - 1] };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State> & FigureRun<State>) => Figure[]} */
function figure(nodes, run) {
  const { n, m, traitors } = run.params;
  const trees = treesFigure(nodes, run);
  if (m > 1 || n > 5) return [trees];
  const isIntact = nodes.every(({ up, state }) => up && state.absent.length === 0);
  const isDilemma = n === 3 && m === 1 && traitors === 1 && isIntact;
  return [trees, isDilemma ? dilemmaFigure(nodes, run.params) : sendersFigure(nodes, run)];
}

/**
 * Draws both explanations of what g2 hears among three generals: the paper's Figures 1 and 2.
 *
 * @type {(nodes: Snapshot<State>[], params: Node["params"]) => Figure}
 */
function dilemmaFigure(nodes, params) {
  const order = nodes[1]?.state.heard["g1"];
  const report = nodes[1]?.state.heard["g1,g3"];
  const cases = ["g3", "g1"].map((traitor, index) => {
    /** @type {(id: string, column: number, row: number) => GraphNode} */
    const general = (id, column, row) => ({
      id: `${index} ${id}`,
      text: id,
      note: id === traitor ? "traitor" : "loyal",
      look: id === traitor ? "pending" : "outline",
      column: 3 * index + column,
      row,
    });
    /** @type {(from: string, to: string, value?: string) => Cell & { from: string, to: string }} */
    const message = (from, to, value = "?") => ({
      from: `${index} ${from}`,
      to: `${index} ${to}`,
      text: value,
      look: from === traitor ? "pending" : "outline",
      tone: TONES[value],
    });
    return {
      columns: ["", roleOf(traitor, params) === "traitor" ? "this run" : "other run", ""],
      nodes: [general("g1", 1, 0), general("g2", 0, 1), general("g3", 2, 1)],
      edges: [
        message("g1", "g2", order),
        message("g1", "g3", traitor === "g3" ? order : report),
        message("g3", "g2", report),
      ],
    };
  });
  const heard = `In both runs, g2 hears “${order}” from g1 and “${report}” from g3.`;
  return {
    title: "Two runs that g2 cannot tell apart",
    graph: {
      columns: cases.flatMap((own) => own.columns),
      rows: ["", ""],
      nodes: cases.flatMap((own) => own.nodes),
      edges: cases.flatMap((own) => own.edges),
    },
    conclusion: order && report ? heard : "Each “?” depends on a message that g2 has not received.",
  };
}

/**
 * Draws a row for each sender, in which a lie stands out.
 *
 * @type {(nodes: Snapshot<State>[], run: FigureRun<State>) => Figure}
 */
function sendersFigure(nodes, { params, messages, crashes }) {
  const receivers = nodes.slice(1);
  const rows = nodes.slice(0, params.m === 0 ? 1 : params.n).map(({ id: sender }) => {
    const path = sender === COMMANDER ? sender : `${COMMANDER},${sender}`;
    const isTraitor = roleOf(sender, params) === "traitor";
    /** @type {(Cell | null)[]} */
    const cells = receivers.map(({ id, up, state }) => {
      if (id === sender) return null;
      const copies = messages.filter(({ from, to }) => from === sender && to === id);
      const delivered = copies.find(({ received }) => received !== null);
      // A crash erases what a lieutenant has heard, but not that it was told.
      const isForgotten = crashes.some(({ node, step }) => node === id && step > (delivered?.received ?? step));
      const isAbsent = state.absent.some((own) => own.join() === path);
      if (delivered && (!state.heard[path] || (isAbsent && isForgotten))) {
        return { text: delivered.body.value, note: "forgotten", look: "text" };
      }
      if (copies.length > 0 && !state.heard[path]) {
        return { text: copies.every(({ lost }) => lost) ? "lost" : "in flight", look: "text" };
      }
      if (!up) return { text: `${id} crashed`, look: "text" };
      const value = state.heard[path] ?? "?";
      return { text: isAbsent ? "–" : value, look: isTraitor ? "pending" : "outline", tone: TONES[value] };
    });
    return { text: `${isTraitor ? "traitor" : "from"} ${sender}`, cells };
  });
  const columns = receivers.map(({ id }) => `to ${id}`);
  return { title: "Who told whom. A lieutenant sees only its column", grid: { columns, rows } };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Figure} */
function treesFigure(nodes, { current, params, example }) {
  const loyal = loyalLieutenants(nodes);
  const actor = loyal.find(({ id }) => id === current?.node);
  // A lieutenant that has crashed since the example has lost its decision.
  const blamed = loyal.filter(({ id, state }) => example?.data?.[id] === state.obeys);
  // If not all trees fit, the trees of the example and of the step's lieutenant come first.
  const wanted = new Set([...blamed, actor, ...loyal].filter(Boolean));
  const deepTreesMax = new Set([...blamed, actor ?? blamed[0]]).size;
  const flatTreesMax = params.n > 5 ? 3 : 4;
  const chosen = [...wanted].slice(0, params.m > 1 ? deepTreesMax : flatTreesMax);
  const trees = loyal.filter((node) => chosen.includes(node)).map((node) => {
    const peers = nodes.map(({ id }) => id).filter((id) => id !== node.id);
    const own = tree(node.id, { peers, params, state: node.state });
    const disobeys = example?.name === "a loyal commander is obeyed" && !["?", params.order].includes(node.state.obeys);
    if (disobeys || blamed.includes(node)) own.look = "harm";
    return own;
  });
  const decision = haveDecided(nodes) && loyal[0]?.state.obeys;
  const hasCrashedLieutenant = nodes.slice(1).some(({ id, up }) => !up && roleOf(id, params) !== "traitor");
  const who = hasCrashedLieutenant ? "running loyal lieutenant" : "loyal lieutenant";
  const waiting = loyal.filter(({ state }) => state.obeys === "?").map(({ id }) => id);
  const obstacle = loyal.length > 0 ? `Values are missing at ${waiting.join(", ")}` : `There is no ${who}`;
  const progress = decision ? `All ${who}s ${decision}` : obstacle;
  const hasAbsent = loyal.some(({ state }) => state.absent.length > 0);
  const shown = trees.length < loyal.length ? ` (${trees.length} of ${loyal.length} shown)` : "";
  return {
    title: `OM(${params.m}): what each ${who} is told${shown}`,
    subject: { lieutenant: actor?.id },
    trees,
    legend: [
      { text: isDense(params) ? "A: attack" : "attack", tone: TONES.attack },
      { text: isDense(params) ? "R: retreat" : "retreat", tone: TONES.retreat },
      { text: params.unanimous ? "decision: attack only if all say so" : "majority (a tie is retreat)", look: "solid" },
      { text: "from a traitor, unknown to the receiver", look: "pending" },
      ...(hasAbsent ? [{ text: "“–” is no value at the deadline: retreat", tone: TONES.retreat }] : []),
    ],
    conclusion: example ? `At step ${example.step}: ${example.text}.` : `${progress}.`,
    harmful: example !== null,
  };
}

/** @param {Node["params"]} params */
function isDense({ n, m }) {
  return n > 7 || m > 1;
}

/** @type {(id: string, node: General) => NonNullable<Figure["trees"]>[number]} */
function tree(id, node) {
  /** @type {(value: string | undefined, look: Cell["look"]) => Cell} */
  const cell = (value, look) => {
    if (!value) return { text: "?", look: look === "pending" ? look : "outline" };
    const text = isDense(node.params) ? value.charAt(0).toUpperCase() : value;
    return { text, look, tone: value === "attack" ? TONES.attack : TONES.retreat };
  };
  const heard = (/** @type {string[]} */ path) => {
    const sender = senderOf(path);
    const isTraitor = roleOf(sender, node.params) === "traitor";
    const look = isTraitor ? "pending" : "outline";
    const note = node.params.n > 6 ? sender : `${isTraitor ? "traitor" : "from"} ${sender}`;
    const isAbsent = node.state.absent.some((own) => own.join() === path.join());
    return { ...cell(isAbsent ? "–" : node.state.heard[path.join()], look), note };
  };
  const result = (/** @type {string[]} */ path) =>
    cell(awaited(node, path).length > 0 ? undefined : majority(node, path), "solid");
  const branches = relays(node, [COMMANDER]).map((path) => {
    if (node.params.m === 1) return heard(path);
    const children = [path, ...relays(node, path)].map((own) => {
      const leaf = heard(own);
      return { ...leaf, text: `${own.at(-1)} ${leaf.text}`, note: "" };
    });
    return { ...result(path), note: `via ${path.at(-1)}`, children };
  });
  const text = `${id} ${node.state.obeys === "?" ? "wait" : node.state.obeys}s`;
  return { ...result([COMMANDER]), text, children: [heard([COMMANDER]), ...branches] };
}

// #endregion

// #region Inspector

/** @import { Inspection, Panel } from "quorum-playground/program" */

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Inspection} */
function inspect({ id, up, state }, { params }) {
  const role = roleOf(id, params);
  if (!up) return { role, panels: [] };
  const panels = [conductPanel(role, state, params)];
  if (id === COMMANDER) return { role, panels };
  const peers = Array.from({ length: params.n }, (_, index) => `g${index + 1}`).filter((own) => own !== id);
  const general = { peers, params, state };
  const reports = relays(general, [COMMANDER]);
  const values = [[COMMANDER], ...reports].map((path) => {
    const isAbsent = state.absent.some((own) => own.join() === path.join());
    return [senderOf(path), isAbsent ? "none in time, so retreat" : (state.heard[path.join()] ?? "awaited")];
  });
  panels.push({ title: "What g1 is said to order", columns: ["From", "Value"], rows: values });
  if (params.m > 1) {
    const rows = reports.map((path) => {
      const heard = [path, ...relays(general, path)].map((own) => state.heard[own.join()]);
      const counts = ["attack", "retreat"].map((value) => heard.filter((own) => own === value).length);
      return [senderOf(path), ...counts, heard.every(Boolean) ? majority(general, path) : "awaited"];
    });
    panels.push({ title: "Votes on each report", columns: ["Via", "Attack", "Retreat", "Result"], rows });
  }
  return { role, panels };
}

/** @type {(role: string, state: State, params: Node["params"]) => Panel} */
function conductPanel(role, { obeys }, { lies, order }) {
  if (role === "commander") return { title: "Command", facts: { Order: order } };
  if (role === "lieutenant") return { title: "Decision", facts: { Obeys: obeys === "?" ? "undecided" : obeys } };
  const words = {
    random: "random values",
    opposite: "the opposite value",
    split: "attack to every second general, retreat to the rest",
    silent: "nothing",
  };
  return { title: "Betrayal", facts: { Sends: Reflect.get(words, lies) } };
}

// #endregion

// #region Questions

/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  return [
    {
      id: "one-traitor",
      question: "Can one traitor among four make a loyal lieutenant disobey?",
      keywords: "lie, 3m + 1, outvoted, wrong order, validity, IC2, disagree",
      condition: "a-loyal-commander-is-obeyed has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 100, steps: 100, maxStates: 0 },
      no: `Each loyal lieutenant has the true order twice: from the commander and from the other
        loyal lieutenant. That outvotes the one lie.`,
    },
    {
      id: "traitorous-commander",
      question: "Can a traitorous commander make three loyal lieutenants disagree?",
      keywords: "split, different orders, agreement, IC1, equivocate, four generals",
      with: "commander traitor",
      condition: "loyal-lieutenants-agree has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 60, steps: 100, maxStates: 0 },
      no: `The lieutenants tell each other what they were told. So all take the majority of the same
        three values.`,
    },
    {
      id: "three-generals",
      question: "Can one traitor among three generals win?",
      keywords: "3m + 1, impossibility, too few, loyal generals disagree, disobey, lower bound, n = 3",
      with: "n 3",
      condition: "a-loyal-commander-is-obeyed has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: `The loyal lieutenant has one word against another, and cannot tell who lies. With oral
        messages, one traitor needs four generals.`,
    },
    {
      id: "two-of-four",
      question: "Can two traitors among four make the loyal generals disagree?",
      keywords: "too many, split, agreement, a third, collude, 3m + 1",
      with: "traitors 2, commander traitor",
      condition: "loyal-lieutenants-agree has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 60, steps: 100, maxStates: 0 },
      yes: `Four generals tolerate only one traitor. Two can give each loyal lieutenant a different
        majority.`,
    },
    {
      id: "too-few-rounds",
      question: "With one round of relaying, can two traitors split seven generals?",
      keywords: "OM(1), depth, m + 1 rounds, disagree, agreement, recursion",
      with: "n 7, traitors 2, commander traitor, lies split",
      condition: "loyal-lieutenants-agree has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: `Seven generals would suffice, but m traitors also need m rounds of relaying. Here nobody
        checks what a traitorous lieutenant has told the others.`,
    },
    {
      id: "two-of-seven",
      question: "With two rounds of relaying, can two traitors split seven generals?",
      keywords: "OM(2), depth, 3m + 1, disagree, agreement, recursion",
      with: "n 7, m 2, traitors 2, commander traitor",
      condition: "loyal-lieutenants-agree has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 2, steps: 200, maxStates: 0 },
      no: `OM(2) tolerates two traitors among seven. The loyal lieutenants first agree on what each
        lieutenant was told, and then take the same majority.`,
    },
    {
      id: "no-relaying",
      question: "Without relaying, can a traitorous commander split the lieutenants?",
      keywords: "OM(0), m = 0, different orders, disagree, equivocate, agreement",
      with: "m 0, commander traitor",
      condition: "loyal-lieutenants-agree has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: `Each lieutenant obeys what it was told, and never learns that the others were told
        something else.`,
    },
    {
      id: "silent-traitor",
      question: "Can the loyal lieutenants decide if the traitor stays silent?",
      keywords: "no message, timeout, default, retreat, crash, block, termination",
      with: "lies silent",
      condition: "obeys of g2, g3 is attack",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      outcome: "both loyal lieutenants obey the order to attack",
      yes: `A missing message is noticed when its round ends, and counts as “retreat”. The two true
        orders outvote it.`,
    },
    {
      id: "lost-order",
      question: "Can one lost message make loyal lieutenants disagree?",
      keywords: "drop, messenger, captured, reliable links, agreement, packet loss",
      condition: "loyal-lieutenants-agree has failed",
      bounds: { faults: 1, allow: ["drop"], operations: 0, randomRuns: 150, steps: 30, maxStates: 0 },
      yes: `A missing order counts as “retreat”, so a loyal sender looks like a second traitor. The
        algorithm assumes that every message arrives.`,
    },
    {
      id: "late-order",
      question: "Can one late message make a loyal lieutenant disobey?",
      keywords: "delay, slow, asynchronous, synchronous, timeout, round",
      condition: "a-loyal-commander-is-obeyed has failed",
      bounds: {
        faults: 1, allow: ["delay"], operations: 0, randomRuns: 150, steps: 30, maxStates: 0,
      },
      outcome: "a loyal lieutenant retreats, although the loyal commander ordered an attack",
      yes: `An order that misses its round counts as “retreat”. The algorithm needs a known bound on
        delays.`,
    },
    {
      id: "unanimous",
      question: "If an attack needs unanimity, can one traitor prevent it?",
      keywords: "veto, majority, all agree, retreat, disobey, variant",
      with: "unanimous on",
      condition: "a-loyal-commander-is-obeyed has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      outcome: "a loyal lieutenant retreats, although the loyal commander ordered an attack",
      yes: "One false “retreat” then overrules a loyal commander. A majority would outvote it.",
    },
  ];
}

// #endregion
