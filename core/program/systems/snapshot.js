// Chandy and Lamport's global snapshot (1985), of processes that pay each other.
//
// A process records its balance, and at once sends a marker along each outgoing channel. Channels
// are FIFO, so the marker separates the transfers that were sent before the recording from those
// after it. A transfer is recorded as in transit if it arrives after its receiver has recorded, but
// before its channel's marker.

// #region Types and constants
/** @import { Message, Node, Program, Run, Snapshot, Witness } from "quorum-playground/program" */
/**
 * @typedef {object} State
 * @property {number} balance
 * @property {number | null} recorded The recorded balance.
 * @property {string[]} awaited The senders whose channels are being recorded.
 * @property {Transfer[]} inTransit The recorded state of those channels.
 * @property {string[]} paid The ids of the transfers that it has sent, for the properties.
 * @property {string[]} received The ids of the transfers that have arrived.
 *
 * @typedef {{ id: string, from: string, amount: number }} Transfer
 * @typedef {(node: Node<State>, msg: Message) => void} Handler
 */

const OPENING_BALANCE = 100;
// #endregion

// ---- The snapshot ----

/** The marker-receiving rule: a marker ends the recording of its channel. @type {Handler} */
function onMarker(node, { src }) {
  const isFirst = node.state.recorded === null;
  node.check(isFirst ? "it has yet to record its state" : "it has already recorded its state", true);
  if (isFirst) record(node);
  if (node.params.ignoreChannels) {
    return node.why(`has the marker from ${src}, but ignores that channel`, cite("3.2"));
  }
  node.state.awaited = node.state.awaited.filter((sender) => sender !== src);
  const held = total(node.state.inTransit.filter(({ from }) => from === src));
  node.why(`has the marker from ${src}, and records $${held} for that channel`, cite("3.2"));
}

/** The marker-sending rule: markers leave before any later transfer. @param {Node<State>} node */
function record(node) {
  node.state.recorded = node.state.balance;
  node.state.awaited = node.params.ignoreChannels ? [] : node.peers;
  node.broadcast({ type: "marker" });
  node.why(
    `records its $${node.state.balance}, and sends markers`,
    cite("3.2"),
    { decided: "balance recorded" },
  );
}

/** Any process may begin the snapshot. @type {Handler} */
function onSnapshot(node, request) {
  if (node.check(["it has yet to record its state", "it has already recorded its state"], node.state.recorded === null)) record(node);
  else node.why("has already recorded its balance", cite("3.2"));
  node.reply(request);
}

/** Receives money, and records the transfer if its channel is being recorded. @type {Handler} */
function onTransfer(node, { src, id, amount }) {
  node.state.balance += amount;
  node.state.received.push(id);
  const receipt = `receives $${amount} from ${src}`;
  if (node.state.awaited.includes(src)) {
    node.check(`it is recording the channel from ${src}`, true);
    node.state.inTransit.push({ id, from: src, amount });
    node.why(
      `${receipt}, and records $${amount} as in transit: no marker yet on that channel`,
      cite("3.2"),
      { event: "transfer recorded" },
    );
  } else {
    node.why(receipt, cite("2"));
  }
}

// ---- The payments, which never wait for the snapshot ----

/** Pays at the user's request. @type {Handler} */
function onPay(node, request) {
  const { to, amount } = request;
  if (!node.peers.includes(to) || !node.check(`its balance is $${node.state.balance}`, amount <= node.state.balance)) {
    node.why(`cannot pay $${amount} to ${to}`);
    return node.reply(request, { type: "error", code: 22 });
  }
  pay(node, to, amount);
  node.reply(request);
}

/** @type {(node: Node<State>, to: string, amount: number) => void} */
function pay(node, to, amount) {
  const id = `${node.id}#${node.state.paid.length + 1}`;
  node.state.balance -= amount;
  node.state.paid.push(id);
  node.send(to, { type: "transfer", id, amount });
  node.why(`sends $${amount} to ${to}`, cite("2"));
}

/** @param {Node<State>} node */
function scheduleTrade(node) {
  const { balance, paid } = node.state;
  if (balance >= 5 && paid.length < node.params.trades) node.setTimer("trade", 5, 40);
}

/** Pays a random process. @param {Node<State>} node */
function trade(node) {
  const to = node.peers[node.random(node.peers.length)];
  if (to && node.state.balance >= 5) pay(node, to, 5);
  else node.why("has too little money for a trade", cite("2"), "routine");
  scheduleTrade(node);
}

// ---- A process ----

/** @type {Program<State>} */
const algorithm = {
  state: {
    balance: OPENING_BALANCE,
    recorded: null, // The recorded balance.
    awaited: [], // The senders whose marker has not arrived. Their channels are being recorded.
    inTransit: [], // The transfers recorded in the incoming channels.
    paid: [], // The ids of the transfers sent.
    received: [], // The ids of the transfers received.
  },
  durable: ["balance", "recorded", "awaited", "inTransit", "paid", "received"],
  on: { snapshot: onSnapshot, marker: onMarker, transfer: onTransfer, pay: onPay },
  start: scheduleTrade,
  timers: { trade },
};

// #region Parameters, description and scenarios

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Chandy–Lamport snapshots",
  nodes: { p: 3 },
  params: {
    n: { min: 2, max: 6, title: "Processes" },
    trades: { default: 8, max: 12, title: "Trades", help: "Random payments by each process." },
    unordered: {
      breaks: "money is conserved",
      title: "Channels that are not FIFO",
      help: "A transfer and a marker may overtake each other.",
    },
    ignoreChannels: {
      breaks: "money is conserved",
      title: "Record only the balances",
      help: "No process records what is in its channels.",
    },
  },
  requests: { snapshot: {}, pay: { to: ["p1", "p2", "p3", "p4", "p5", "p6"], amount: 50 } },
  operations: {
    snapshot: { answer: (_reply, _request, node) => `${node} has recorded its balance` },
    pay: {
      answer({ type }, { to, amount }, node) {
        if (type !== "error") return `${node} has sent $${amount} to ${to}`;
        if (to === node) return `${node} cannot pay itself`;
        return `${node} has less than $${amount}, or there is no ${to}`;
      },
    },
  },
  fifo: (params) => !params.unordered,
  faults: ["pause"],
  assumes: { "processes and channels are reliable": { never: ["crash", "loss", "duplication"] } },
  always: {
    "money is conserved": checkMoney,
    "the snapshot is consistent": checkConsistency,
  },
  eventually: {
    "a snapshot that has begun is complete"(nodes) {
      const waiting = nodes.find((node) => !isDone(node));
      if (!hasBegun(nodes) || !waiting) return true;
      return { text: `${waiting.id} still lacks a marker`, nodes: [waiting.id] };
    },
  },
  sometimes: {
    "money is found in transit": (nodes) => nodes.some(({ state }) => state.inTransit.length > 0),
    "the snapshot begins": hasBegun,
    "the snapshot is complete": (nodes) => nodes.every(isDone),
    "the total is too high": (nodes) => surplus(nodes) > 0,
    "the total is too low": (nodes) => surplus(nodes) < 0,
  },
  only: {
    "the snapshot begins": { n: [] },
    "the snapshot is complete": { n: [] },
    "the total is too high": { n: [] },
    "the total is too low": { n: [] },
  },
  measures: {
    markers: {
      title: "Markers",
      help: "The markers of a complete snapshot: one for each channel.",
      value: (nodes, { sent }) => (nodes.every(isDone) ? sent.marker : null),
      formula: "n(n − 1)",
      unbounded: ["n"],
      theory: (_, { params: { n } }) => n * (n - 1),
    },
    "in-transit": {
      title: "Transfers in transit",
      help: "The transfers that a complete snapshot has recorded in its channels.",
      value: (nodes) =>
        nodes.every(isDone) ? nodes.flatMap(({ state }) => state.inTransit).length : null,
    },
  },
  about: {
    group: "Time",
    question: "How much money is there, while it moves?",
    without: "Money in transit is missed, or counted twice.",
    summary: "Markers record a consistent global state without stopping the system.",
    sources: [
      {
        title: `Chandy and Lamport, Distributed Snapshots: Determining Global States of Distributed
          Systems, 1985`,
        url: "https://lamport.azurewebsites.net/pubs/chandy.pdf",
      },
    ],
    simplifications: [
      "Every process has a channel to every other. The paper needs only a path.",
      "A run has one snapshot, which several processes may begin.",
      "The recorded parts stay at their processes. Only the figure adds them up.",
    ],
    properties: {
      "money is conserved": "A complete snapshot has as much money as there was at the start.",
      "the snapshot is consistent": `A complete snapshot has exactly the transfers that were sent
        before the cut, each once.`,
      "money is found in transit": `A process has recorded a transfer as part of a channel's
        state.`,
      "the snapshot begins": "A process has recorded its balance.",
      "the snapshot is complete": "Every process has recorded its balance, and awaits no marker.",
      "the total is too high": "A complete snapshot has more money than there was at the start.",
      "the total is too low": "A complete snapshot has less money than there was at the start.",
      "the total is wrong": "A complete snapshot has more or less money than there was at the start.",
      "the snapshot is inconsistent":
        "A complete snapshot does not have exactly the transfers sent before the cut.",
    },
    citations: {
      "the snapshot is consistent": "Chandy and Lamport 1985",
    },
    conditions: {
      "the total is wrong": "money-is-conserved has failed",
      "the snapshot is inconsistent": "the-snapshot-is-consistent has failed",
    },
    names: {
      "money is found in transit": ["a message is recorded in transit"],
      "the snapshot is inconsistent": ["an inconsistent snapshot"],
      "the snapshot begins": ["the snapshot starts"],
      "the snapshot is complete": [
        "the snapshot completes",
        "the snapshot finishes",
        "the snapshot terminates",
        "the snapshot is done",
      ],
      "the total is too high": ["money is counted twice", "money is created"],
      "the total is too low": ["money is missing", "money goes missing", "money vanishes"],
    },
    keywords: ["consistent cut", "global state", "marker", "checkpoint", "Flink"],
  },
  scenarios: {
    "in-transit": {
      title: "Money in transit",
      caption: "p1 begins a snapshot while $20 is on its way to it. The total is still $300.",
      params: { trades: 0 },
      run: `p1 pays p3 10
        run 25 ms
        p2 pays p1 20
        p1 snapshots
        run at most 100 ms`,
    },
    busy: {
      title: "Nobody stops for it",
      caption: "The processes go on paying each other while the markers travel.",
      run: "run 35 ms\np2 snapshots\nrun at most 60 ms",
    },
    "two-initiators": {
      title: "Two processes begin",
      caption: "p1 and p3 begin independently, and their markers make one snapshot.",
      params: { trades: 0 },
      run: `p1 pays p3 30
        p3 snapshots
        p1 snapshots
        run at most 100 ms`,
    },
    "never-happened": {
      title: "A state that never occurred",
      caption: `The balances are never $100 and $80 at once. They would have been if the two
        concurrent payments had happened in the other order.`,
      params: { n: 2, trades: 0 },
      run: `p1 snapshots
        p1 pays p2 10
        p2 pays p1 20
        run at most 100 ms`,
    },
    unordered: {
      title: "A transfer overtakes the marker",
      caption: "$30 leaves after p1 has recorded, and arrives before p2 records: it counts twice.",
      params: { n: 2, trades: 0, unordered: true },
      run: `p1 snapshots
        p1 pays p2 30
        deliver p1 -> p2 transfer
        settle`,
    },
    "ignore-channels": {
      title: "Balances alone miss money",
      caption: "At the cut, $20 has left p2 and not reached p1, so it is in neither recorded balance.",
      params: { trades: 0, ignoreChannels: true },
      run: `p2 pays p1 20
        p1 snapshots
        settle`,
    },
  },
  show: { place: "narrow", steps: 200, label, fields, topology, phases: (nodes, params) => [phases(nodes, params)], inspect },
  figure,
  mainActions: [
    { label: "Take a snapshot", request: "snapshot" },
    { label: "Pay", request: "pay" },
    { label: "Crash a process", command: "crash" },
    { label: "Partition", command: "partition" },
  ],
  liveParams: { trades: 2 },
  liveStart: `cut p1 | others holding messages
    run at most 1 s`,
  liveSuggestion: `At the start, payments to p1 are held up. Press “Take a snapshot” and “Repair”. A
    marker follows them, so the snapshot counts the money in transit too.`,

  questions: questions(),
};

// #endregion

// #region Properties

/** Returns by how much a complete snapshot's total is too high. @param {Snapshot<State>[]} nodes */
function surplus(nodes) {
  return nodes.every(isDone) ? sum(nodes.map(recordedMoney)) - nodes.length * OPENING_BALANCE : 0;
}

/** @param {Snapshot<State>[]} nodes */
function checkMoney(nodes) {
  if (surplus(nodes) === 0) return true;
  const found = sum(nodes.map(recordedMoney));
  const real = nodes.length * OPENING_BALANCE;
  // Every process contributes to the total.
  return { text: `the snapshot has $${found}, but there is $${real}`, nodes: nodes.map(({ id }) => id) };
}

/** Blames a transfer's two ends. @type {(nodes: Snapshot<State>[], id: string, flaw: string) => Witness} */
function blame(nodes, id, flaw) {
  const ends = nodes.filter(({ state }) => state.paid.includes(id) || state.received.includes(id));
  return { text: `transfer ${id} ${flaw}`, nodes: ends.map((node) => node.id), data: { transfer: id } };
}

/**
 * Checks that the snapshot has exactly the transfers that were sent before the cut, each once:
 * in the receiver's balance, or in transit.
 *
 * @param {Snapshot<State>[]} nodes
 * @param {Run} run
 */
function checkConsistency(nodes, { memory: beforeCut }) {
  for (const { id, state: { recorded, paid, received } } of nodes) {
    if (recorded === null) beforeCut[id] = { paid, received };
  }
  if (!nodes.every(isDone)) return true;
  const sent = nodes.flatMap(({ id }) => beforeCut[id].paid);
  const found = [
    ...nodes.flatMap(({ id }) => beforeCut[id].received),
    ...nodes.flatMap(({ state }) => state.inTransit).map(({ id }) => id),
  ];
  for (const [index, id] of found.entries()) {
    if (!sent.includes(id)) return blame(nodes, id, "is recorded, but its sending is not");
    if (found.indexOf(id) < index) return blame(nodes, id, "is recorded twice");
  }
  const missing = sent.find((id) => !found.includes(id));
  return !missing || blame(nodes, missing, "was sent before the cut, but is recorded nowhere");
}

/** @param {Snapshot<State>[]} nodes */
function hasBegun(nodes) {
  return nodes.some(({ state }) => state.recorded !== null);
}

/** @param {Snapshot<State>} node */
function isDone({ state }) {
  return state.recorded !== null && state.awaited.length === 0;
}

/** @param {Snapshot<State>} node */
function recordedMoney({ state }) {
  return (state.recorded ?? 0) + total(state.inTransit);
}

/** @param {{ amount: number }[]} transfers */
function total(transfers) {
  return sum(transfers.map(({ amount }) => amount));
}

/** @param {number[]} numbers */
function sum(numbers) {
  return numbers.reduce((a, b) => a + b, 0);
}

/** @param {string} section */
function cite(section) {
  return `Chandy and Lamport 1985 §${section}`;
}

// #endregion

// #region Pictures

/** @import { Body, Cell, DrawnRun, Figure, FigureRun, Topology } from "quorum-playground/program" */

/** @param {Body} body */
function label({ type, amount }) {
  return type === "transfer" ? `transfer $${amount}` : "marker";
}

/** @param {Body} body */
function fields({ type, amount }) {
  return type === "transfer" ? { amount: `$${amount}` } : null;
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, { current, params }) {
  const cards = nodes.map(({ id, state: { balance, recorded, awaited } }) => {
    const before = current?.node === id ? current.before : null;
    const isOpen = awaited.length > 0 || before?.recorded === null || before?.awaited.length;
    const count = nodes.map((node) => node.id).filter((own) => ![id, ...awaited].includes(own));
    const counter = { text: "markers", count, needed: nodes.length - 1, tone: 1 };
    return {
      role: recorded === null ? "not recorded" : `recorded $${recorded}`,
      value: `has $${balance} now`,
      counter: recorded !== null && isOpen && !params.ignoreChannels ? counter : null,
    };
  });
  // Two cards side by side would leave no room for their messages in the narrow column.
  const rows = nodes.length === 2 ? nodes.map(({ id }) => [id]) : null;
  return { cards, rows, phases: phases(nodes, params) };
}

/** @type {(nodes: Snapshot<State>[], params: Node["params"]) => Topology["phases"]} */
function phases(nodes, params) {
  const closing = params.ignoreChannels ? "channels ignored" : "last markers awaited";
  const names = ["markers spread", closing, "complete"];
  const recorded = nodes.map(({ state }) => state.recorded !== null);
  const reached = [recorded.some(Boolean), recorded.every(Boolean), nodes.every(isDone)];
  return { title: "snapshot", names, current: names[reached.lastIndexOf(true)] };
}

/** @typedef {FigureRun<State> & DrawnRun<State>} Drawn */

/** How many of the real states are shown beside the snapshot. */
const STATES_MAX = 5;

/** @type {(nodes: Snapshot<State>[], run: Drawn) => Figure[]} */
function figure(nodes, run) {
  // The comparison needs the whole history, and room for a row for each process.
  const canCompare = run.sinceMs === 0 && nodes.length <= 3;
  return canCompare ? [cutFigure(nodes, run), statesFigure(nodes, run)] : [cutFigure(nodes, run)];
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => Figure} */
function cutFigure(nodes, run) {
  const balances = nodes.map(({ state }) => dollars(state.recorded));
  const inTransit = total(nodes.flatMap(({ state }) => state.inTransit));
  const partial = inTransit > 0 ? `at least $${inTransit}` : "?";
  const channels = `${nodes.every(isDone) ? dollars(inTransit) : partial} in transit`;
  const terms = run.params.ignoreChannels ? balances : [...balances, channels];
  const text = `${nodes.every(isDone) ? "recorded" : "recorded so far"}: ${terms.join(" + ")}`;
  const result = dollars(nodes.every(isDone) ? sum(nodes.map(recordedMoney)) : null);
  const scope = lastMarkerStep(run) < Infinity ? ", up to the last marker" : "";
  return {
    title: hasBegun(nodes) ? `The cut and its money${scope}` : "Transfers and balances",
    lanes: { ...lanes(nodes, run), sums: hasBegun(nodes) ? [{ text, result }] : [] },
    conclusion: describeCut(nodes, run),
    harmful: run.example !== null,
  };
}

/** Returns the step at which the last marker arrived, or `Infinity` unless all have arrived. @param {Drawn} run */
function lastMarkerStep({ messages }) {
  const markers = messages.filter(({ body }) => body.type === "marker");
  return markers.length > 0 ? Math.max(...markers.map(({ received }) => received ?? Infinity)) : Infinity;
}

/** Returns a marker of which every copy is lost. @param {Drawn["messages"]} messages */
function lostMarker(messages) {
  const markers = messages.filter(({ body }) => body.type === "marker");
  return markers.find(({ from, to }) => markers.every((copy) => copy.lost || copy.from !== from || copy.to !== to));
}

/** @param {number | null} amount */
function dollars(amount) {
  return amount === null ? "?" : `$${amount}`;
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => string} */
function describeCut(nodes, { example, step, params, messages }) {
  if (example) return `${example.step < step ? `At step ${example.step}` : "Wrong"}: ${example.text}.`;
  if (!hasBegun(nodes)) return "No snapshot has begun.";
  const waiting = nodes.filter((node) => !isDone(node)).map(({ id }) => id);
  const lost = params.ignoreChannels ? undefined : lostMarker(messages);
  if (lost && waiting.includes(lost.to)) {
    return `The marker from ${lost.from} to ${lost.to} is lost, so the snapshot cannot complete.`;
  }
  const lack = params.ignoreChannels ? "no marker has" : "not all markers have";
  if (waiting.length > 0) return `The snapshot is under way: ${lack} reached ${waiting.join(", ")}.`;
  if (params.ignoreChannels) return "The snapshot is complete, without the channels.";
  const channels = nodes.flatMap(({ id, state }) => {
    const bySender = [...Map.groupBy(state.inTransit, ({ from }) => from)];
    return bySender.map(([from, transfers]) => `$${total(transfers)} in channel ${from} → ${id}`);
  });
  const held = channels.length > 4 ? `money in ${channels.length} channels` : channels.join(", ");
  return `The snapshot is complete, with ${held || "every channel empty"}.`;
}

/** Returns a text that is equal for two lists of transfers if each channel holds the same amounts. @type {(ids: string[], run: Drawn) => string} */
function channelContents(ids, { messages }) {
  const transfers = ids.map((id) => messages.find(({ body }) => body.id === id));
  return transfers.map((own) => `${own?.from} ${own?.to} ${own?.body.amount}`).sort().join();
}

/**
 * Returns the real global state at the start, and after each step that has moved money.
 *
 * @type {(nodes: Snapshot<State>[], run: Drawn) => { step: number, balances: number[], inTransit: number, ids: string[] }[]}
 */
function realStates(nodes, { steps, messages }) {
  const amounts = new Map(messages.map(({ body }) => [body.id, body.amount]));
  const balances = new Map(nodes.map(({ id }) => [id, OPENING_BALANCE]));
  const travelling = new Set();
  const states = [{ step: 0, balances: [...balances.values()], inTransit: 0, ids: [...travelling] }];
  for (const { step, node, state } of steps) {
    const change = state.balance - (balances.get(node) ?? 0);
    if (change === 0) continue;
    if (change < 0) travelling.add(state.paid.at(-1));
    else travelling.delete(state.received.at(-1));
    balances.set(node, state.balance);
    const inTransit = sum([...travelling].map((id) => amounts.get(id) ?? 0));
    states.push({ step, balances: [...balances.values()], inTransit, ids: [...travelling] });
  }
  return states;
}

/** Compares the snapshot with the real states. @type {(nodes: Snapshot<State>[], run: Drawn) => Figure} */
function statesFigure(nodes, run) {
  const recorded = nodes.map(({ state }) => state.recorded);
  const transfers = nodes.flatMap(({ state }) => state.inTransit);
  const inTransit = nodes.every(isDone) ? total(transfers) : null;
  const channels = channelContents(transfers.map(({ id }) => id), run);
  const hasSameChannels = (/** @type {{ ids: string[] }} */ { ids }) => channelContents(ids, run) === channels;
  const all = realStates(nodes, run);
  const matches = all.filter(({ balances }) => balances.join() === recorded.join());
  const match = matches.findLast(hasSameChannels) ?? matches.at(-1);
  const shown = all.slice(-STATES_MAX);
  // The state with the recorded balances stays in the table, however old that state is.
  if (match && !shown.includes(match)) shown[0] = match;
  const hasLoss = run.messages.some(({ body, lost }) => lost && body.type === "transfer");
  const labels = [...nodes.map(({ id }) => id), hasLoss ? "not arrived" : "in transit"];
  const rows = labels.map((text, row) => {
    const isIgnored = run.params.ignoreChannels && row === nodes.length;
    const amount = isIgnored ? null : ([...recorded, inTransit][row] ?? null);
    /** @type {Cell[]} */
    const cells = shown.map((state) => {
      const real = state.balances[row] ?? state.inTransit;
      const isEqual = real === amount && (row < nodes.length || hasSameChannels(state));
      return { text: dollars(real), look: isEqual ? "outline" : "text" };
    });
    const isPartial = row === nodes.length && amount === null && transfers.length > 0;
    if (isIgnored) cells.push({ text: "ignored", look: "text" });
    else if (isPartial) cells.push({ text: `≥ ${dollars(total(transfers))}`, look: "pending" });
    else cells.push({ text: dollars(amount), look: amount === null ? "pending" : "solid" });
    return { text, cells };
  });
  const moment = match?.step ? `after step ${match.step}` : "at the start";
  const differs = match && inTransit !== null && !hasSameChannels(match);
  const difference = inTransit === match?.inTransit ? "other transfers" : `$${match?.inTransit}`;
  const caveat = differs ? `, but with ${difference} ${labels.at(-1)}` : "";
  const hasSameSumOnly = shown.some((state) => state.inTransit === inTransit && !hasSameChannels(state));
  const verdict = match
    ? `The processes really had the recorded balances ${moment}${caveat}.`
    : "The processes have never had the recorded balances at the same moment.";
  return {
    title: "Where the money really was, and what is recorded",
    grid: { heading: "step", columns: [...shown.map(({ step }) => step), "record"], rows },
    legend: [{ text: "recorded", look: "solid" }, { text: `equal to the record${hasSameSumOnly ? ", channel by channel" : ""}` }],
    conclusion: recorded.includes(null) ? "Each numbered column is a real global state, which no process can see." : verdict,
  };
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => NonNullable<Figure["lanes"]>} */
function lanes(nodes, run) {
  // The diagram ends with the last marker, so that later payments do not push the cut out of view.
  const markers = run.messages.filter(({ body }) => body.type === "marker");
  const end = lastMarkerStep(run);
  const steps = run.steps.filter(({ step }) => step <= end);
  const eventOf = (/** @type {number | null} */ at) => steps.findIndex(({ step }) => step === at);
  const isBefore = (/** @type {number} */ event) => steps[event]?.state.recorded === null;
  const inTransit = nodes.flatMap(({ state }) => state.inTransit).map(({ id }) => id);
  const { example } = run;
  const mistakes = new Map();
  const losses = new Map();
  const messages = run.messages.flatMap(({ body: { type, id, amount }, to, lost, ...at }) => {
    const sent = eventOf(at.sent);
    const received = eventOf(at.received);
    if (sent < 0) return [];
    const arrow = { type, sent, to, received: received < 0 ? null : received, lost };
    if (type === "marker") return { ...arrow, thin: true };
    if (example?.name === "money is conserved" || example?.data?.transfer === id) {
      // The money must be in one place: the sender's balance, the channel or the receiver's balance.
      const receiver = steps.findLast(({ node }, event) => node === to && isBefore(event));
      const places = [...inTransit, ...(receiver?.state.received ?? []), isBefore(sent) ? null : id];
      const count = places.filter((own) => own === id).length;
      if (count !== 1) mistakes.set(received < 0 ? sent : received, count > 1 ? "counted twice" : `$${amount} missed`);
    }
    // The arrow of a lost message ends just after its sending, where it could seem to cross the cut backwards.
    if (lost && !isBefore(sent)) {
      if (run.messages.every((copy) => copy.lost || copy.body.id !== id)) losses.set(sent, `$${amount} lost`);
      return [];
    }
    return { ...arrow, text: `$${amount}` };
  });
  const events = steps.map(({ step, node, state }, index) => {
    const onCut = markers.some(({ sent }) => sent === step);
    const isMarker = !onCut && markers.some(({ received }) => received === step);
    const text = isMarker ? "M" : state.balance;
    return { row: node, text, onCut, note: mistakes.get(index) ?? losses.get(index), harmful: mistakes.has(index) };
  });
  const markerSigns = events.some(({ text }) => text === "M") ? "Thin arrow, M" : "Thin arrow";
  const hasMistake = events.some(({ harmful }) => harmful);
  const key = [
    events.length > 0 ? "Circle: balance." : "No transfer yet.",
    markers.length > 0 && `${hasMistake ? "Filled, not red" : "Filled"}: recorded. Shaded: before the cut. ${markerSigns}: marker.`,
    hasMistake && "Red: a miscounted transfer.",
    messages.some(({ received, lost }) => received === null && !lost) && "Dashed: in flight.",
  ];
  return {
    rows: nodes.map(({ id }) => id),
    events,
    messages,
    cut: nodes.map(({ id }) => steps.filter(({ node }, at) => node === id && isBefore(at)).length),
    uncut: nodes.filter(({ state }) => state.recorded === null).map(({ id }) => id),
    key: key.filter(Boolean).join(" "),
  };
}

// #endregion

// #region Inspector

/** @import { Inspection, Panel } from "quorum-playground/program" */

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Inspection} */
function inspect({ id, state }, { params }) {
  const facts = {
    "Balance now": dollars(state.balance),
    "Recorded balance": state.recorded === null ? "not yet" : dollars(state.recorded),
    "Transfers sent": state.paid.length,
    "Transfers received": state.received.length,
  };
  /** @type {Panel[]} */
  const panels = [{ title: "Account", durable: true, facts }];
  if (params.ignoreChannels) return { role: "process", panels };
  const ids = Array.from({ length: params.n }, (_, index) => `p${index + 1}`);
  const rows = ids.filter((sender) => sender !== id).map((sender) => {
    if (state.recorded === null) return [sender, "not begun", null];
    const held = state.inTransit.filter(({ from }) => from === sender).map(({ amount }) => dollars(amount));
    return [sender, state.awaited.includes(sender) ? "until marker" : "done", held.join(", ") || null];
  });
  panels.push({ title: "Incoming channels", durable: true, columns: ["From", "Recording", "Recorded"], rows });
  return { role: "process", panels };
}

// #endregion

// #region Questions

/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  return [
    {
      id: "wrong-total",
      question: "With reliable FIFO channels, can the snapshot show the wrong total?",
      keywords: "money goes missing, lost, counted twice, sum, conserved, incorrect",
      with: "trades 4",
      start: ["run 20 ms", "p1 snapshots"],
      condition: "money-is-conserved has failed",
      bounds: { faults: 1, allow: ["pause"], operations: 1, randomRuns: 20, steps: 50, maxStates: 0 },
      no: `On a reliable FIFO channel, the marker separates the transfers sent before the recording
        from those after it. So each is counted once: in a balance, or in a channel.`,
    },
    {
      id: "in-transit",
      question: "Can the snapshot catch money in transit?",
      keywords: "channel state, in flight, message recorded, transfer, not empty, on its way",
      start: ["run 20 ms", "p1 snapshots"],
      condition: "money is found in transit",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: `The transfer left before its sender recorded, and arrived after its receiver did. It is
        in neither balance, so it belongs to the channel’s state.`,
    },
    {
      id: "inconsistent-cut",
      question: "With reliable FIFO channels, can a transfer be recorded as received, but not as sent?",
      keywords: `consistent cut, orphan message, causality, inconsistent, future, effect before
        cause`,
      with: "trades 4",
      start: ["run 20 ms", "p1 snapshots"],
      condition: "the-snapshot-is-consistent has failed",
      bounds: { faults: 1, allow: ["pause"], operations: 1, randomRuns: 20, steps: 50, maxStates: 0 },
      no: `A transfer that is sent after the recording follows the marker on its FIFO channel. So
        its receiver has recorded before it arrives.`,
    },
    {
      id: "unordered",
      question: "Without FIFO channels, can the total be wrong?",
      keywords: "reorder, overtake, out of order, counted twice, marker, variant",
      with: "unordered on",
      start: ["run 20 ms", "p1 snapshots"],
      condition: "money-is-conserved has failed",
      bounds: { faults: 1, allow: ["delay"], operations: 0, randomRuns: 90, steps: 60, maxStates: 0 },
      yes: `If a transfer and a marker overtake each other, the transfer falls on the wrong side of
        the cut. It is counted twice, or not at all.`,
    },
    {
      id: "balances-only",
      question: "If only balances are recorded, can money go missing?",
      keywords: "ignore channels, in transit, wrong total, naive, channel state, variant",
      with: "ignoreChannels on",
      start: ["run 20 ms", "p1 snapshots"],
      condition: "money-is-conserved has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: "Money that has left one process and not reached the other is in neither balance.",
    },
    {
      id: "two-initiators",
      question: "If two processes start the snapshot at once, can it be wrong?",
      keywords: "concurrent, multiple initiators, simultaneous, both begin, total, inconsistent",
      with: "trades 4",
      start: ["run 20 ms", "p1 snapshots", "p3 snapshots"],
      condition: "money-is-conserved has failed or the-snapshot-is-consistent has failed",
      bounds: { faults: 1, allow: ["pause"], operations: 0, randomRuns: 30, steps: 50, maxStates: 0 },
      no: `Each process records only once, on its own or at its first marker. The markers of both
        make one snapshot.`,
    },
    {
      id: "keeps-running",
      question: "Can a process go on paying while the snapshot is taken?",
      keywords: "stop the world, pause, block, freeze, concurrent, send during",
      start: ["run 20 ms", "p1 snapshots"],
      condition: "p1 sends a transfer while awaited of p1 contains p2",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      outcome: "p1 pays after it has recorded, while it still waits for a marker",
      yes: `Nothing waits for the snapshot. The payment follows the marker, so it falls after the
        cut.`,
    },
    {
      id: "lost-transfer",
      question: "Can a lost message make the total wrong?",
      keywords: "drop, packet loss, reliable channels, missing money, transfer, unreliable",
      with: "trades 0",
      start: ["p2 pays p1 20", "p1 snapshots"],
      condition: "money-is-conserved has failed",
      bounds: {
        faults: 1, allow: ["drop"], operations: 0, randomRuns: 30, steps: 20, maxStates: 500,
      },
      yes: `The money has left its sender and never arrives, so no process records it. The algorithm
        assumes reliable channels.`,
    },
    {
      id: "duplicate",
      question: "Can a duplicated message make the total wrong?",
      keywords: "copy, twice, delivered again, extra money, transfer, exactly once",
      with: "trades 0",
      start: ["p2 pays p1 20", "p1 snapshots"],
      condition: "money-is-conserved has failed",
      bounds: {
        faults: 1, allow: ["copy"], operations: 0, randomRuns: 90, steps: 20, maxStates: 500,
      },
      yes: `The receiver counts the transfer twice. The algorithm assumes that a channel delivers
        each message exactly once.`,
    },
    {
      id: "lost-marker",
      question: "Can a lost marker leave the snapshot unfinished?",
      keywords: "drop, never completes, stuck, terminate, hang, blocked",
      with: "n 2, trades 0",
      start: ["p1 snapshots"],
      condition: "awaited of p1 contains p2 and nothing is in flight",
      bounds: {
        faults: 1, allow: ["drop"], operations: 0, randomRuns: 30, steps: 20, maxStates: 200,
      },
      outcome: "p1 still waits for a marker, and none is on its way",
      yes: "A process records a channel until its marker arrives, and no marker is sent again.",
    },
    {
      id: "crash",
      question: "Can a crash leave the snapshot unfinished?",
      keywords: "process fails, never completes, stuck, terminate, fault tolerance, blocked",
      with: "n 2, trades 0",
      start: ["p1 snapshots"],
      condition: "awaited of p1 contains p2 and nothing is in flight",
      bounds: {
        faults: 1, allow: ["crash"], operations: 0, randomRuns: 30, steps: 20, maxStates: 200,
      },
      outcome: "p1 still waits for a marker, and none is on its way",
      yes: `A process that is down misses its marker, and no marker is sent again. The algorithm
        tolerates no failure.`,
    },
  ];
}

// #endregion
