// The two generals (Gray 1978, §5.8.3.3), and randomised coordinated attack (Varghese and Lynch 1992).
//
// g1 may have the order to attack. At a deadline both generals decide, and they must decide alike,
// although any message can be lost. No strategy achieves that: the sender of the last message cannot
// tell whether it has arrived. A strategy can only make disagreement unlikely.

// #region Types and constants
/** @import { Body, Message, Node, Program, Snapshot } from "quorum-playground/program" */
/**
 * @typedef {object} State
 * @property {"undecided" | "attacking" | "waiting"} role
 * @property {boolean} hasOrder Whether the general knows of an order to attack.
 * @property {number} round
 * @property {number} sent How many messages it has sent.
 * @property {number[]} received The numbers of the messages that have arrived in time.
 * @property {number} level In the random strategy, one above the highest level that has arrived.
 * @property {number | null} threshold The level that an attack needs. g1 draws it.
 *
 * @typedef {Pick<Node<State>, "id" | "params" | "state">} View What a general knows.
 * @typedef {View & Pick<Node, "broadcast" | "setTimer" | "random" | "why" | "check">} General
 * @typedef {{ attacks: boolean, reason: string }} Decision
 *
 * @typedef {object} Strategy
 * @property {string} source
 * @property {[string, string]} [condition] What an attack needs besides the order, met and unmet.
 * @property {(node: General) => void} start
 * @property {(node: General) => void} beginRound
 * @property {(node: General, msg: Message) => void} receive
 * @property {(view: View) => Decision} decide Decides for a general that knows the order.
 */

/** The time that a plan allows for each message. The deadline comes after k such rounds. */
const ROUND_MS = 50;
const GRAY = "Gray 1978 §5.8.3.3";
const VARGHESE = "Varghese and Lynch 1992";
// #endregion

// ---- Strategy “acks”: k messages go back and forth, and each acknowledges the one before ----

/** @type {Strategy} */
const acks = {
  receive(node, msg) {
    accept(node, msg);
    node.check(`this is message ${msg.number} of the ${node.params.k} in the plan`, true);
    if (msg.number < node.params.k) {
      send(node, { type: "ack", number: msg.number + 1, hasOrder: node.state.hasOrder });
      node.why(`has message ${msg.number}, and acknowledges it`, GRAY);
    } else {
      node.why(`has message ${msg.number}, and sends no answer`, GRAY);
    }
  },
  decide({ id, params, state }) {
    const attacks = state.received.length === messagesFor(id, params.k);
    return { attacks, reason: `it ${attacks ? "has every" : "lacks a"} message meant for it` };
  },
  condition: ["every message meant for it has arrived", "a message meant for it is missing"],
  source: GRAY,
  start(node) {
    if (node.id === "g1") node.setTimer("round", 1);
    node.setTimer("deadline", 1 + node.params.k * ROUND_MS);
  },
  beginRound: sendOrder,
};

/**
 * Counts the messages meant for a general: g2 gets messages 1, 3, 5 … and g1 gets 2, 4, 6 ….
 *
 * @type {(id: string, k: number) => number}
 */
function messagesFor(id, k) {
  return id === "g1" ? Math.floor(k / 2) : Math.ceil(k / 2);
}

// ---- Strategy “repeat”: g1 sends k copies of the order, and attacks in any case ----

/** @type {Strategy} */
const repeat = {
  source: GRAY,
  start: (node) => node.setTimer("round", 1),
  beginRound(node) {
    scheduleEndOfRound(node);
    sendOrder(node);
  },
  receive(node, msg) {
    accept(node, msg);
    node.why(`has message ${msg.number}, and sends no answer`, GRAY);
  },
  decide: () => ({ attacks: true, reason: "it knows the order" }),
};

// ---- Strategy “random”: a general attacks if its level reaches a random threshold ----

// A level measures how often word has gone back and forth. g1 draws the threshold from 1 to k.

/** @type {Strategy} */
const random = {
  source: VARGHESE,
  start: (node) => node.setTimer("round", 1),
  beginRound(node) {
    scheduleEndOfRound(node);
    if (node.id === "g1") node.state.threshold ??= 1 + node.random(node.params.k);
    const { round, hasOrder, level, threshold } = node.state;
    send(node, { type: "level", number: round, hasOrder, level, threshold });
    node.why(`sends its level ${level} in round ${round}`, VARGHESE);
  },
  receive(node, msg) {
    const { state } = node;
    if (!node.check(`it is in round ${state.round}`, msg.number === state.round)) {
      return node.why(`ignores a message of round ${msg.number} in round ${state.round}`, VARGHESE);
    }
    accept(node, msg);
    // This rule keeps the two levels at most one apart.
    state.level = Math.max(state.level, msg.level + 1);
    state.threshold ??= msg.threshold;
    node.why(`hears level ${msg.level} from ${msg.src}, and is at level ${state.level}`, VARGHESE);
  },
  condition: ["its level has reached the threshold", "its level has not reached the threshold"],
  decide: ({ state: { level, threshold } }) => ({
    attacks: level >= Number(threshold),
    reason: `its level is ${level}, and the threshold is ${threshold}`,
  }),
};

// ---- What a general does under every strategy ----

/** @type {(view: View) => Strategy} */
function strategyOf({ params }) {
  return Reflect.get({ acks, repeat, random }, params.strategy);
}

/** @returns {State} */
function initialState() {
  return {
    role: "undecided",
    hasOrder: false,
    round: 0,
    sent: 0,
    received: [],
    level: 0,
    threshold: null,
  };
}

/** @param {General} node */
function start(node) {
  node.state.hasOrder = node.id === "g1" && node.params.order === "attack";
  strategyOf(node).start(node);
}

/** @param {General} node */
function onRound(node) {
  node.state.round += 1;
  strategyOf(node).beginRound(node);
}

/** @type {(node: General, msg: Message) => void} */
function onMessage(node, msg) {
  const { source, receive } = strategyOf(node);
  if (!node.check(["the message is new", "it is a duplicate"], !node.state.received.includes(msg.number))) {
    return node.why("already has this message", source);
  }
  if (node.check(["it has yet to decide", "it has already decided"], node.state.role === "undecided")) receive(node, msg);
  else node.why("ignores a late message", source);
}

/** @param {General} node */
function onDeadline(node) {
  const { attacks, reason } = decide(node);
  const { source, condition } = strategyOf(node);
  const { alwaysAttack, neverAttack } = node.params;
  const order = `it knows of ${node.state.hasOrder ? "an" : "no"} order to attack`;
  const hasOrder = !neverAttack && node.check(order, node.state.hasOrder, alwaysAttack);
  if (hasOrder && condition && !alwaysAttack) node.check(condition, attacks);
  node.state.role = attacks ? "attacking" : "waiting";
  if (attacks) node.why(`attacks: ${reason}`, source, { decided: "decision to attack" });
  else node.why(`waits: ${reason}`, source, { decided: "decision to wait" });
}

/** @type {(view: View) => Decision} */
function decide(view) {
  if (view.params.alwaysAttack) return { attacks: true, reason: "it always does" };
  if (view.params.neverAttack) return { attacks: false, reason: "it always does" };
  if (!view.state.hasOrder) return { attacks: false, reason: "it knows of no order" };
  return strategyOf(view).decide(view);
}

/** @param {General} node */
function scheduleEndOfRound(node) {
  node.setTimer(node.state.round < node.params.k ? "round" : "deadline", ROUND_MS);
}

/** @param {General} node */
function sendOrder(node) {
  const { round, hasOrder } = node.state;
  if (node.id !== "g1" || !hasOrder) return node.why("has nothing to send", GRAY, "routine");
  send(node, { type: "order", number: round, hasOrder });
  node.why(round === 1 ? "sends the order to attack" : "sends the order again", GRAY);
}

/** @type {(node: General, body: Body) => void} */
function send(node, body) {
  node.state.sent += 1;
  node.broadcast(body);
}

/** @type {(node: General, msg: Message) => void} */
function accept({ state }, msg) {
  state.received.push(msg.number);
  state.hasOrder ||= msg.hasOrder;
}

/** @type {Program<State>} */
const algorithm = {
  state: initialState(),
  start,
  timers: { round: onRound, deadline: onDeadline },
  on: { order: onMessage, ack: onMessage, level: onMessage },
};

// #region Parameters, properties, description and scenarios
/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Two generals",
  nodes: { g: 2 },
  roles: ["undecided", "attacking", "waiting"],
  params: {
    n: { min: 2, max: 2, title: "Generals" },
    strategy: {
      default: ["acks", "repeat", "random"],
      title: "Strategy",
      help: `acks: attack if every message meant for you has arrived. repeat: g1 sends copies, and
        attacks regardless. random: attack if your level reaches a random threshold.`,
    },
    k: {
      default: 3,
      min: 1,
      max: 100,
      title: "Messages or rounds k",
      help: "The number of messages under acks, of copies under repeat, and of rounds under random.",
    },
    order: {
      default: ["attack", "none"],
      title: "The order of g1",
      help: "Whether there is an order to attack.",
    },
    alwaysAttack: {
      breaks: "no attack without an order",
      params: { order: "none" },
      title: "Always attack",
      help: "The generals always agree, because they ignore the order.",
    },
    neverAttack: {
      breaks: "an ordered attack happens",
      title: "Never attack",
      help: "The generals always agree, because they ignore the order.",
    },
  },
  faults: ["duplication"],
  assumes: {
    "no general crashes": { never: ["crash"] },
    "g1 begins before its deadline": {
      holds: ([g1]) =>
        g1?.state.role === "undecided" || g1?.state.round !== 0 || "g1 decided before it began",
      properties: ["agreement", "an ordered attack happens"],
    },
    "every message arrives in time": {
      never: ["loss"],
      holds: checkArrivals,
      properties: ["agreement"],
      faultModel: false,
    },
  },
  always: {
    agreement(nodes) {
      const [alone, second] = attackers(nodes);
      if (!haveDecided(nodes) || !alone || second) return true;
      return { text: `${alone} attacks alone`, nodes: [alone], data: "attacking" };
    },
    "no attack without an order"(nodes, { params }) {
      const [first] = attackers(nodes);
      if (params.order === "attack" || !first) return true;
      const text = `${first} attacks, although there is no order`;
      return { text, nodes: [first], data: "attacking" };
    },
    "an ordered attack happens"(nodes, { params }) {
      const isDue = params.order === "attack" && haveDecided(nodes) && !missingMessage(nodes);
      if (!isDue || attackers(nodes).length > 0) return true;
      const text = "nobody attacks, although there is an order";
      return { text, nodes: ["g1", "g2"], data: "waiting" };
    },
  },
  anomalies: {
    "abandoned-attack": {
      title: "abandoned attack",
      condition: "the attack is abandoned",
      harmless: "safe, because neither general attacks alone",
      note: "If a message is missing, both generals may wait although there is an order.",
      detect(nodes, { params }) {
        const doBothWait = nodes.every(({ state }) => state.role === "waiting");
        if (params.order !== "attack" || !doBothWait || !missingMessage(nodes)) return null;
        return { text: "g1 has the order, but both generals wait", nodes: ["g1", "g2"] };
      },
    },
  },
  measures: {
    disagreement: {
      title: "One general attacks alone",
      help: "1 or 0. Sweep a run whose links lose a share p of the messages, to get the probability.",
      unit: "share",
      value: (nodes) => (haveDecided(nodes) ? Number(attackers(nodes).length === 1) : null),
      formula: "acks: p(1 − p)^(k − 1). repeat: p^k. random: (1 − (1 − 2p(1 − p))^k)/k, below 1/k",
      allowsLoss: true,
      theory(_, run) {
        const { strategy, k } = run.params;
        const p = lossRate(run);
        if (p === null) return null;
        if (strategy === "acks") return p * Math.pow(1 - p, k - 1);
        // The levels end one apart if some round loses exactly one of its two messages. The generals
        // then disagree for one of the k thresholds.
        return strategy === "repeat" ? Math.pow(p, k) : (1 - Math.pow(1 - 2 * p * (1 - p), k)) / k;
      },
    },
    "joint-attack": {
      title: "Both generals attack",
      help: "1 or 0. Sweep a run whose links lose a share p of the messages, to get the probability.",
      unit: "share",
      value: (nodes) => (haveDecided(nodes) ? Number(attackers(nodes).length === 2) : null),
      formula: "acks: (1 − p)^k. repeat: 1 − p^k",
      allowsLoss: true,
      theory(_, run) {
        const { strategy, k } = run.params;
        const p = lossRate(run);
        if (p === null || strategy === "random") return null;
        return strategy === "acks" ? Math.pow(1 - p, k) : 1 - Math.pow(p, k);
      },
    },
  },
  about: {
    group: "Consensus",
    question: "Can two nodes be sure to agree, if messages can be lost?",
    without: "One army attacks alone.",
    summary: "No number of acknowledgements makes agreement certain. It can only be made likely.",
    sources: [
      {
        title: "Gray, Notes on Data Base Operating Systems, 1978",
        url: "https://doi.org/10.1007/3-540-08755-9_9",
      },
      {
        title: "Kleppmann, Distributed Systems, lecture notes of the University of Cambridge",
        url: "https://www.cl.cam.ac.uk/teaching/2122/ConcDisSys/dist-sys-notes.pdf",
      },
      {
        title: `Varghese and Lynch, A Tradeoff Between Safety and Liveness for Randomized
          Coordinated Attack Protocols, 1992`,
        url: "https://doi.org/10.1145/135419.135464",
      },
      {
        title: `Fischer, Lynch and Paterson, Impossibility of Distributed Consensus with One Faulty
          Process, 1985`,
        url: "https://doi.org/10.1145/3149.214121",
      },
    ],
    simplifications: [
      "Only g1 has an input, and both generals know the deadline. Nobody crashes or lies.",
      "A message counts as lost if it misses the deadline or, under “random”, its round.",
      "Three strategies that fail prove nothing about others. The lesson gives the general argument.",
      "The bound of 1/k for the random strategy holds only if losses do not depend on the threshold.",
    ],
    properties: {
      agreement: "Both generals attack, or neither does.",
      "no attack without an order": "Nobody attacks unless g1 has the order.",
      "an ordered attack happens":
        "If g1 has the order and every message arrives in time, there is an attack.",
      "g1 attacks alone": "General g1 attacks while g2 waits.",
      "g2 attacks alone": "General g2 attacks while g1 waits.",
      "the generals disagree": "One general attacks while the other waits.",
      "the generals agree": "Both generals attack, or both wait.",
      "both generals attack": "Both generals have decided to attack.",
      "neither general attacks": "Both generals wait.",
      "g2 knows the order": "The order to attack has reached g2.",
    },
    citations: {
      agreement: "Gray 1978 §5.8.3.3",
    },
    conditions: {
      "g1 attacks alone": "g1 is attacking and g2 is waiting",
      "g2 attacks alone": "g2 is attacking and g1 is waiting",
      "the generals disagree": "one of g1, g2 is attacking and one of g1, g2 is waiting",
      "the generals agree": "g1, g2 are attacking or g1, g2 are waiting",
      "both generals attack": "g1, g2 are attacking",
      "neither general attacks": "g1, g2 are waiting",
      "g2 knows the order": "hasOrder of g2 is true",
    },
    names: {
      "g1 attacks alone": ["only g1 attacks"],
      "g2 attacks alone": ["only g2 attacks"],
      "the generals disagree": [
        "disagreement",
        "a general attacks alone",
        "one general attacks alone",
        "one army attacks alone",
        "only one general attacks",
        "an uncoordinated attack",
      ],
      "both generals attack": [
        "both attack",
        "the generals attack together",
        "a coordinated attack",
      ],
      "neither general attacks": [
        "neither attacks",
        "both wait",
        "both generals wait",
        "both retreat",
      ],
      "abandoned-attack": ["the attack is called off"],
    },
    keywords: ["impossibility", "FLP", "common knowledge", "coordinated attack", "acknowledgement"],
  },
  scenarios: {
    "last-message": {
      title: "The last message is lost",
      caption: "g1 cannot tell this run from one without a loss, so it attacks. g2 does not.",
      run: dropLast("g1 -> g2", 3),
    },
    "no-loss": {
      title: "Every message arrives",
      caption: "Both attack. g1 has seen exactly what it sees when the last message is lost.",
      run: "run at most 1 s",
    },
    "more-messages": {
      title: "More acknowledgements do not help",
      caption: "With six messages, the sixth is the one that nobody confirms.",
      params: { k: 6 },
      run: dropLast("g2 -> g1", 6),
    },
    repeat: {
      title: "Send copies, and attack regardless",
      caption: "Each copy has a 50 % chance. One is enough, so g1 attacks alone in 1 run of 16.",
      params: { strategy: "repeat", k: 4 },
      run: "links lose 50 %\nrun at most 1 s",
    },
    random: {
      title: "A random threshold",
      caption:
        "Each message can raise its receiver’s level. A general attacks if that reaches a random threshold.",
      params: { strategy: "random" },
      run: "links lose 30 %\nrun at most 1 s",
    },
    "always-attack": {
      title: "Agreement alone is easy",
      caption: "Generals who always attack never disagree, but they attack without an order.",
      params: { alwaysAttack: true, order: "none" },
      run: "run at most 1 s",
    },
    "never-attack": {
      title: "Never attacking also agrees",
      caption: "They agree, but ignore an order that has been sent and confirmed.",
      params: { neverAttack: true },
      run: "run at most 1 s",
    },
    "no-order": {
      title: "Silence has two meanings",
      caption: "There is no order. g2 cannot tell that from a run in which every copy is lost.",
      params: { strategy: "repeat", order: "none" },
      run: "run at most 1 s",
    },
  },
  show: { arrangement: "line", place: "above", steps: 100, label, fields, topology, inspect },
  figure,
  mainActions: [
    { label: "Start again", command: "startAgain" },
    { label: "Crash a general", command: "crash" },
    { label: "Partition", command: "partition", exceedsModel: true },
  ],
  liveStart: "run 3 steps",
  liveSuggestion: `The run starts before the last message arrives. Press “Partition” to lose it: g1
    cannot tell, and attacks alone. No protocol prevents this.`,

  questions: questions(),
};

/** Returns a run that loses only message k. @type {(link: string, k: number) => string} */
function dropLast(link, k) {
  return `until step ${k}\ndrop ${link} ack\nrun at most 1 s`;
}

/** @param {Snapshot<State>[]} nodes */
function haveDecided(nodes) {
  return nodes.every(({ state }) => state.role !== "undecided");
}

/** Returns a general that lacks a message of the other. @param {Snapshot<State>[]} nodes */
function missingMessage(nodes) {
  return nodes.find(({ state }, index) => state.received.length !== nodes[1 - index]?.state.sent);
}

/** @param {Snapshot<State>[]} nodes */
function attackers(nodes) {
  return nodes.filter(({ state }) => state.role === "attacking").map(({ id }) => id);
}

/** @type {(nodes: Snapshot<State>[], id: string) => Snapshot<State>} */
function otherGeneral(nodes, id) {
  return /** @type {Snapshot<State>} */ (nodes.find((node) => node.id !== id));
}

/** Returns the numbers of a general's messages. @type {(view: View) => number[]} */
function sentNumbers({ id, params, state }) {
  if (params.strategy !== "acks") return Array.from({ length: state.sent }, (_, index) => index + 1);
  const answers = state.received.filter((number) => number < params.k).map((number) => number + 1);
  return id === "g1" && state.sent > answers.length ? [1, ...answers] : answers;
}

/** @type {(nodes: Snapshot<State>[], run: Pick<View, "params">) => true | string} */
function checkArrivals(nodes, { params }) {
  const receiver = haveDecided(nodes) && missingMessage(nodes);
  if (!receiver) return true;
  const sender = otherGeneral(nodes, receiver.id);
  const numbers = sentNumbers({ ...sender, params });
  const number = numbers.find((sent) => !receiver.state.received.includes(sent));
  if (!number) return `${sender.id} has forgotten a message that it sent`;
  return `${receiver.id} had to decide without message ${number} from ${sender.id}`;
}

/**
 * Returns the probability p of a loss, or null if the formulas do not apply.
 *
 * @param {import("quorum-playground/program").MeasureRun} run
 */
function lossRate({ params, lossyLinks: [there, back], crashes }) {
  if (there?.rate !== back?.rate || params.order !== "attack" || crashes.length > 0) return null;
  return there?.rate ?? 0;
}
// #endregion

// #region The second run, which one general cannot tell from this run
/** @import { DrawnRun, Figure, FigureRun, Topology } from "quorum-playground/program" */
/**
 * @typedef {FigureRun<State> & DrawnRun<State>} ShownRun
 * @typedef {"arrives" | "lost" | "in flight"} Fate
 * @typedef {(from: string, number: number) => Fate} Fates
 *
 * @typedef {object} Trace A run, as far as its diagram needs it.
 * @property {Snapshot<State>[]} nodes
 * @property {View["params"]} params
 * @property {{ step: number, node: string, state: State }[]} steps
 * @property {ShownRun["messages"]} messages
 * @property {ShownRun["crashes"]} crashes
 *
 * @typedef {object} Alternative
 * @property {Snapshot<State>} observer The general that cannot tell the two runs apart.
 * @property {string} difference
 * @property {Trace} trace
 */

/**
 * Runs the handlers from the start, with the given fate for each message. The generals fire the
 * same timers and draw the same threshold as `nodes` have.
 *
 * @type {(nodes: Snapshot<State>[], params: View["params"], fateOf: Fates) => Trace}
 */
function replay(nodes, params, fateOf) {
  /** @type {Trace} */
  const trace = { nodes: [], params, steps: [], messages: [], crashes: [] };
  const { steps, messages } = trace;
  const generals = nodes.map(({ id, state: actual }) => ({
    id,
    params,
    actual,
    up: true,
    state: initialState(),
    random: () => Number(actual.threshold) - 1,
    setTimer() {},
    why() {},
    check: (/** @type {unknown} */ _, /** @type {boolean} */ holds, skipped = false) => holds || skipped,
    broadcast(/** @type {Body} */ body) {
      const to = otherGeneral(nodes, id).id;
      messages.push({ from: id, to, body, sent: steps.length, received: null, lost: false });
    },
  }));
  /** @type {(general: General, handler: (node: General) => void) => void} */
  const takeStep = (general, handler) => {
    handler(general);
    const state = { ...general.state, received: general.state.received.slice() };
    steps.push({ step: steps.length, node: general.id, state });
  };
  generals.forEach(start);
  let next = 0;
  for (let round = 1; round <= params.k; round += 1) {
    for (const general of generals) if (general.actual.round >= round) takeStep(general, onRound);
    for (let message = messages[next]; message; message = messages[next]) {
      next += 1;
      const { from, to, body } = message;
      const fate = fateOf(from, body.number);
      const receiver = generals.find(({ id }) => id === to);
      message.lost = fate === "lost";
      if (fate !== "arrives" || !receiver) continue;
      message.received = steps.length;
      takeStep(receiver, (node) => onMessage(node, { ...body, src: from }));
    }
  }
  for (const general of generals) {
    if (general.actual.role !== "undecided") takeStep(general, onDeadline);
  }
  return { ...trace, nodes: generals };
}

/** A message that was ignored or never sent counts as lost. @type {(run: Trace) => Fates} */
function fatesIn({ nodes, messages }) {
  const inFlight = messages.filter(({ received, lost }) => received === null && !lost);
  return (sender, number) => {
    if (otherGeneral(nodes, sender).state.received.includes(number)) return "arrives";
    const isInFlight = inFlight.some(({ from, body }) => from === sender && body.number === number);
    return isInFlight ? "in flight" : "lost";
  };
}

/**
 * Returns runs that differ only in what `observer` cannot see: the fate of the messages that nothing
 * has confirmed, and the order, if g2 has heard nothing.
 *
 * @type {(run: Trace, observer: Snapshot<State>) => Alternative[]}
 */
function alternatives(run, observer) {
  const { nodes, params } = run;
  const actual = fatesIn(run);
  const lastHeard = Math.max(0, ...observer.state.received);
  const unconfirmed = sentNumbers({ ...observer, params }).filter((number) => number >= lastHeard);
  const { round } = otherGeneral(nodes, observer.id).state;
  const found = [];
  for (const fate of /** @type {Fate[]} */ (["lost", "arrives"])) {
    const latest = fate === "arrives" && params.strategy === "random" ? round : params.k;
    const changed = unconfirmed.filter(
      (sent) => sent <= latest && actual(observer.id, sent) !== fate,
    );
    if (changed.length === 0) continue;
    const trace = replay(nodes, params, (from, number) =>
      from === observer.id && changed.includes(number) ? fate : actual(from, number),
    );
    const hasLoss = sentNumbers({ ...observer, params }).some((sent) => actual(observer.id, sent) === "lost");
    const too = fate === "lost" && hasLoss ? " too" : "";
    found.push({ observer, trace, difference: describeChange(trace, observer.id, changed, fate) + too });
  }
  if (observer.id === "g2" && lastHeard === 0) {
    const order = params.order === "attack" ? "none" : "attack";
    const difference =
      order === "none" ? "g1 has no order" : "g1 has the order, and g2 hears nothing";
    found.push({ observer, trace: replay(nodes, { ...params, order }, actual), difference });
  }
  const seen = JSON.stringify(observer.state);
  const index = nodes.indexOf(observer);
  return found.filter(({ trace }) => JSON.stringify(trace.nodes[index]?.state) === seen);
}

/** @type {(trace: Trace, sender: string, numbers: number[], fate: Fate) => string} */
function describeChange({ params }, sender, numbers, fate) {
  const [first = 0] = numbers;
  const isLost = fate === "lost";
  if (numbers.length > 1) {
    const list = `${numbers.slice(0, -1).join(", ")} and ${numbers.at(-1)}`;
    const which = numbers.length > 4 ? `${numbers.length} more messages` : `messages ${list}`;
    // The random strategy's messages have rounds, and no numbers in the diagram.
    const hasRounds = params.strategy === "random" && numbers.length <= 4;
    const subject = hasRounds ? `${sender}’s messages of rounds ${list}` : `${which} of ${sender}`;
    return `${subject} ${isLost ? "are lost" : "arrive"}`;
  }
  const name = params.strategy === "random" ? `${sender}’s message of round` : "message";
  if (isLost) return `${name} ${first} is lost`;
  const isAnswered = params.strategy === "acks" && first < params.k;
  return `${name} ${first} arrives${isAnswered ? ", but its acknowledgement is lost" : ""}`;
}

/**
 * Returns the most telling second run: if possible, a run in which the other general would decide
 * differently. A crash erases the state from which the second run is computed.
 *
 * @type {(run: Trace) => Alternative | undefined}
 */
function secondRun(run) {
  if (run.crashes.length > 0 || run.nodes.some(({ up }) => !up)) return undefined;
  const hasG2SentLast = run.params.strategy === "acks" && run.messages.at(-1)?.from === "g2";
  const observers = hasG2SentLast ? run.nodes.toReversed() : run.nodes;
  const found = observers.flatMap((observer) => alternatives(run, observer));
  const decisions = (/** @type {Trace} */ { nodes, params }) =>
    nodes.map((node) => decide({ ...node, params }).attacks).join();
  return found.find(({ trace }) => decisions(trace) !== decisions(run)) ?? found[0];
}
// #endregion

// #region Pictures
const MESSAGE_TONE = 0;
const ATTACK_TONE = 1;
/** The number of recent steps that a diagram holds. */
const STEPS_DRAWN = 60;
/** The last column of a diagram that fits the stage. */
const LAST_COLUMN = 8;

/** @param {Body} body */
function label({ type, number, level }) {
  if (type === "level") return { text: `level ${level}`, tone: MESSAGE_TONE };
  return { text: `${type} (message ${number})`, tone: MESSAGE_TONE };
}

/** @param {Body} body */
function fields({ type, number, hasOrder, level, threshold }) {
  const known = { "sender has the order": hasOrder };
  if (type !== "level") return { message: number, ...known };
  return { round: number, level, threshold: threshold ?? "not known yet", ...known };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, { params }) {
  return {
    cards: nodes.map(({ id, up, state }) => ({
      name: id === "g1" ? "west hill" : "east hill",
      ...(!up && { role: "general" }),
      value: up ? progressOf({ id, params, state }) : "",
      tone: state.role === "attacking" ? ATTACK_TONE : null,
    })),
    links: [["g1", "g2"]],
    unsimulated: {
      text: "the enemy’s valley: a lost message is a captured messenger",
      nodes: ["g1", "g2"],
    },
  };
}

/**
 * Returns the line of a card that says how close a general is to attacking: “received 1 of 2”.
 *
 * @type {(view: View) => string}
 */
function progressOf({ id, params, state }) {
  if (!state.hasOrder) return "knows of no order";
  if (state.threshold !== null) {
    return `level ${state.level}${hasFixedDecision(params) ? "" : `, needs ${state.threshold}`}`;
  }
  const expected = params.strategy === "acks" ? messagesFor(id, params.k) : 0;
  return expected > 0 ? `received ${state.received.length} of ${expected}` : "knows the order";
}

/** Returns whether a faulty variant decides regardless of the messages. @param {View["params"]} params */
function hasFixedDecision({ alwaysAttack, neverAttack }) {
  return alwaysAttack || neverAttack;
}

/**
 * Returns the chain of knowledge after message `number` has arrived. Message 2 gives ["g1", "g2"]:
 * g1 knows that g2 knows the order.
 *
 * @param {number} number
 */
function knowers(number) {
  return Array.from({ length: number }, (_, index) => ((number - index) % 2 === 1 ? "g2" : "g1"));
}

/** @type {(number: number) => string} */
function knowledgeLabel(number) {
  const symbols = knowers(number).map((id) => (id === "g1" ? "K₁" : "K₂"));
  return symbols.length > 4 ? `${symbols.slice(0, 2).join("")}…K₂` : symbols.join("");
}

/**
 * @typedef {object} Event
 * @property {number} step
 * @property {string} row
 * @property {number} column
 * @property {string | number} [text]
 * @property {string} [note]
 * @property {State["role"]} [decision]
 */

/** Returns the events, in the columns that they have if nothing is late. @param {Trace} trace */
function eventsOf({ params: { strategy }, steps, messages, crashes }) {
  /** @type {Event[]} */
  const events = crashes.map(({ step, node }) => ({ step, row: node, column: 0, note: "crashes" }));
  const sends = new Set(messages.map(({ sent }) => sent));
  const receipts = new Map(messages.map(({ received, body }) => [received, body.number]));
  const states = new Map(steps.slice(0, -STEPS_DRAWN).map(({ node, state }) => [node, state]));
  for (const { step, node: row, state } of steps.slice(-STEPS_DRAWN)) {
    const before = states.get(row) ?? initialState();
    const number = receipts.get(step);
    const text = strategy === "random" ? state.level : "";
    const roundStart = (state.round - 1) * (strategy === "random" ? 2 : 1);
    states.set(row, state);
    if (number) {
      const column = strategy === "acks" ? number : roundStart + 1;
      let note = state.hasOrder && !before.hasOrder ? "has order" : "";
      if (strategy === "acks") note = knowledgeLabel(number);
      if (state.received.length === before.received.length) note = "ignored";
      events.push({ step, row, column, text, note });
    } else if (sends.has(step)) {
      const note = state.round === 1 && state.hasOrder ? "has order" : "";
      events.push({ step, row, column: roundStart, text, note });
    } else if (state.role !== "undecided" && before.role === "undecided") {
      events.push({ step, row, column: 0, decision: state.role });
    } else if (row === "g1" && state.round > before.round) {
      events.push({ step, row, column: roundStart, note: state.round === 1 ? "no order" : "silent" });
    }
  }
  return events.sort((a, b) => a.step - b.step);
}

/** Returns what the generals plan to send, for a run without events. @type {(trace: Trace) => Event[]} */
function plannedEvents({ nodes, params: { strategy, k, order } }) {
  if (nodes.some(({ up, state }) => !up || state.sent > 0 || state.role !== "undecided")) return [];
  const isRandom = strategy === "random";
  if (order !== "attack" && !isRandom) return [{ step: -1, row: "g1", column: 0, note: "no order" }];
  return Array.from({ length: Math.min(k, LAST_COLUMN) }).flatMap((_, index) => {
    // g2 plans no acknowledgement before it has heard of the order.
    if (strategy === "acks" && index % 2 === 1) return [];
    const column = isRandom ? 2 * index : index;
    const text = isRandom ? "" : index + 1;
    return (isRandom ? ["g1", "g2"] : ["g1"]).map((row) => ({ step: -1, row, column, text, note: "to send" }));
  });
}

/**
 * Moves each event to the right of its causes, and each decision to the column `deadline`.
 *
 * @type {(events: Event[], messages: Trace["messages"], deadline: number) => void}
 */
function placeEvents(events, messages, deadline) {
  const sendOf = new Map(messages.map(({ received, sent }) => [received, sent]));
  const afterStep = new Map();
  const afterRow = new Map();
  for (const event of events) {
    const causes = [afterRow.get(event.row) ?? 0, afterStep.get(sendOf.get(event.step)) ?? 0];
    event.column = Math.max(event.decision ? deadline : event.column, ...causes);
    afterStep.set(event.step, event.column + 1);
    afterRow.set(event.row, event.column + 1);
  }
}

/** @type {(trace: Trace, example: ShownRun["example"]) => NonNullable<Figure["lanes"]>} */
function diagram(trace, example) {
  const { strategy, k } = trace.params;
  const events = eventsOf(trace);
  if (events.length === 0) events.push(...plannedEvents(trace));
  placeEvents(events, trace.messages, 0);
  const lastDecision = events.findLastIndex(({ decision }) => decision);
  const earlier = events.slice(0, lastDecision < 0 ? undefined : lastDecision);
  const used = Math.max(0, ...earlier.map(({ column, decision }) => (decision ? 0 : column + 1)));
  // A long label of knowledge needs a free column before the deadline.
  const gap = strategy === "acks" && k > 3 ? 2 : 1;
  const planned = strategy === "random" ? 2 * k : k + gap;
  // A long silence before the decisions would push the messages out of the picture.
  const limit = lastDecision < 0 ? planned : Math.max(LAST_COLUMN, used + 1);
  const deadline = Math.max(used, Math.min(planned, limit));
  placeEvents(events, trace.messages, deadline);
  const indices = new Map(events.map(({ step }, index) => [step, index]));
  return {
    rows: trace.nodes.map(({ id }) => id),
    columns: deadline + 1,
    lines: [{ column: deadline, text: "deadline" }],
    events: events.map(({ step, decision, ...event }) => {
      if (!decision) return event;
      const isBlamed = example?.data === decision && example.nodes.includes(event.row);
      const harmful = isBlamed && step <= example.step;
      if (decision === "waiting") return { ...event, harmful, text: "–", note: "waits" };
      return { ...event, harmful, text: "!", note: "attacks", tone: ATTACK_TONE };
    }),
    messages: trace.messages
      .filter(({ sent }) => indices.has(sent))
      .map(({ to, body, sent, received, lost }) => ({
        type: body.type,
        to,
        sent: indices.get(sent) ?? 0,
        received: indices.get(received ?? -1),
        lost,
        text: strategy === "random" ? "" : String(body.number),
        tone: MESSAGE_TONE,
      })),
  };
}

/** @type {(nodes: Snapshot<State>[], run: ShownRun) => Figure[]} */
function figure(nodes, run) {
  const { params, steps, messages, crashes, example } = run;
  const trace = { nodes, params, steps, messages, crashes };
  // A crash erases what a general has received, but the diagram still shows those messages.
  const snapshots = crashes.length > 0 ? [...nodes, ...steps] : nodes;
  const depth = Math.max(0, ...snapshots.map(({ state }) => Math.max(0, ...state.received)));
  const notation = depth > 1 ? "K₁K₂ reads “g1 knows that g2 knows”" : "K₂ reads “g2 knows”";
  const titles = {
    acks: depth > 0 ? `This run. ${notation}` : "This run",
    repeat: params.order === "attack" ? "This run, with the copies of the order" : "This run",
    random: "This run, with each general’s level",
  };
  const first = {
    title: Reflect.get(titles, params.strategy),
    lanes: diagram(trace, example),
    conclusion: example ? describeExample(example, run.step, trace) : outcome(trace),
    harmful: example !== null,
  };
  const second = secondRun(trace);
  if (!second) {
    const conclusion = "Runs are compared only while lost messages are the only faults.";
    return [first, { title: "No second run is drawn", lanes: { rows: [], events: [] }, conclusion }];
  }
  const { id, state } = second.observer;
  const hasIgnored = first.lanes.events.some(({ row, note }) => row === id && note === "ignored");
  const view = hasIgnored ? "accepts the same messages" : "sees the same";
  const action = state.role === "undecided" ? "" : `, so it ${verbOf(state)} in both`;
  const highlights = [{ row: id, note: `${view} in both runs${action}` }];
  return [
    { ...first, lanes: { ...first.lanes, highlights } },
    {
      title: `A second run, which ${id} cannot tell from the first`,
      lanes: { ...diagram(second.trace, null), highlights },
      conclusion: `In the second run, ${second.difference}. ${decisionsIn(second.trace)}`.trim(),
    },
  ];
}

/** @type {(example: NonNullable<ShownRun["example"]>, now: number, trace: Trace) => string} */
function describeExample({ name, step, text }, now, { nodes, params, crashes }) {
  const harm = step < now ? `At step ${step}: ${text}.` : `${text.replace(/^nobody/, "Nobody")}.`;
  const cause = checkArrivals(nodes, { params });
  if (name !== "agreement") return harm;
  const [crash] = crashes;
  if (crash) return crash.step < step ? `${harm} Earlier, ${crash.node} lost its state in a crash.` : harm;
  if (cause === true) return harm;
  if (params.strategy === "acks") return `${harm} ${cause}.`;
  if (params.strategy === "repeat") return `${harm} No copy has reached g2 in time.`;
  return `${harm} Only its level has reached the threshold of ${nodes[0]?.state.threshold}.`;
}

/** @param {State} state */
function verbOf({ role }) {
  return role === "attacking" ? "attacks" : "waits";
}

/** Returns a sentence on what the generals have decided, if anything. @param {Trace} trace */
function decisionsIn({ nodes }) {
  const decided = nodes.find(({ state }) => state.role !== "undecided");
  if (!decided) return "";
  const other = otherGeneral(nodes, decided.id);
  if (!haveDecided(nodes))
    return `${decided.id} ${verbOf(decided.state)}, and ${other.id} has yet to decide.`;
  if (decided.state.role !== other.state.role) return `${attackers(nodes)[0]} attacks alone.`;
  return decided.state.role === "attacking" ? "Both attack." : "Neither attacks.";
}

/** Returns what the generals have decided, or else what they know. @param {Trace} trace */
function outcome(trace) {
  const { nodes, params, crashes } = trace;
  const crashed = nodes.find(({ up }) => !up)?.id ?? crashes.at(-1)?.node;
  if (crashed) return `${crashed} lost its state in a crash. The problem assumes that no general crashes.`;
  const decisions = decisionsIn(trace);
  if (params.order !== "attack") return `There is no order. ${decisions}`.trim();
  if (params.strategy === "random") {
    const levels = nodes.map(({ id, state }) => `${id} is at level ${state.level}`).join(" and ");
    const threshold = nodes[0]?.state.threshold ?? "not drawn yet";
    return `${levels}. The threshold is ${threshold}. ${decisions}`.trim();
  }
  if (decisions) return decisions;
  const depth = Math.max(0, ...nodes.flatMap(({ state }) => state.received));
  if (depth === 0) return "Only g1 knows the order.";
  const chain = knowers(params.strategy === "acks" ? depth : 1);
  const shown = chain.length > 5 ? [...chain.slice(0, 2), "… g2"] : chain;
  const other = chain[0] === "g1" ? "g2" : "g1";
  return `${shown.join(" knows that ")} knows the order. ${other} cannot be sure of that.`;
}
// #endregion

// #region Inspector

/** @import { Inspection, Panel } from "quorum-playground/program" */

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Inspection} */
function inspect({ id, up, state }, { params }) {
  if (!up) return { panels: [] };
  const view = { id, params, state };
  const { attacks, reason } = decide(view);
  const round = { Round: `${state.round} of ${params.k}` };
  const plans = {
    acks: hasFixedDecision(params) ? {} : { "Messages needed": messagesFor(id, params.k) },
    repeat: round,
    random: { ...round, Level: state.level, Threshold: state.threshold ?? "not known yet" },
  };
  const knowledge = {
    "Knows of an order": state.hasOrder,
    ...Reflect.get(plans, params.strategy),
    Sent: listMessages(sentNumbers(view)),
    Received: listMessages(state.received),
  };
  /** @type {Panel[]} */
  const panels = [{ title: "Knowledge", facts: knowledge }];
  const mustDraw = params.strategy === "random" && state.hasOrder && state.threshold === null;
  if (!mustDraw && state.role === "undecided") {
    panels.push({ title: "If nothing more arrives", facts: { Attacks: attacks, Because: reason } });
  }
  return { role: state.role, panels };
}

/** @param {number[]} numbers */
function listMessages(numbers) {
  if (numbers.length === 0) return null;
  if (numbers.length > 8) return `${numbers.length} messages`;
  return `${numbers.length === 1 ? "message" : "messages"} ${numbers.join(", ")}`;
}

// #endregion

// #region Questions
/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  /** @type {(faults: number) => import("quorum-playground/program").Question["bounds"]} */
  const losses = (faults) => ({
    faults,
    allow: ["drop"],
    operations: 0,
    randomRuns: 200,
    steps: 40,
    maxStates: 0,
  });
  const condition = "agreement has failed";
  return [
    {
      id: "one-loss",
      question: "Can one lost message make a general attack alone?",
      keywords: "disagree, acknowledgement, drop, last message",
      condition,
      bounds: losses(1),
      yes: "The sender of the last message sees the same whether or not it arrives.",
    },
    {
      id: "more-acks",
      question: "With eight messages, can a general still attack alone?",
      keywords: "more acknowledgements, handshake, longer, common knowledge",
      with: "k 8",
      condition,
      bounds: losses(1),
      yes: "However many messages there are, one of them is the last, and nobody confirms it.",
    },
    {
      id: "no-loss",
      question: "Can the generals disagree if every message arrives in time?",
      keywords: "reliable links, synchronous, no faults",
      condition,
      bounds: { ...losses(0), randomRuns: 20 },
      no: `Each gets all the messages meant for it, so both attack. But the sender of the last one
        cannot know that this is such a run.`,
    },
    {
      id: "some-copies",
      question: "If g1 sends three copies, can two losses leave it alone?",
      keywords: "repeat, retry, redundancy, resend",
      with: "strategy repeat",
      condition,
      bounds: { ...losses(2), randomRuns: 50 },
      no: "One copy is enough. That gives agreement only if somebody guarantees a limit on losses.",
    },
    {
      id: "all-copies",
      question: "If g1 sends three copies, can it attack alone?",
      keywords: "repeat, retry, partition, all lost",
      with: "strategy repeat",
      condition,
      bounds: { ...losses(1), allow: ["cut"] },
      yes: "All copies can be lost. Sending more makes that less likely, but not impossible.",
    },
    {
      id: "random",
      question: "Can the generals disagree under a random threshold?",
      keywords: "randomised, probability, level, Varghese, Lynch",
      with: "strategy random",
      condition,
      bounds: losses(2),
      yes: "Their levels can end one apart, and the threshold can be the higher of the two.",
    },
  ];
}
// #endregion
