// SWIM group membership (Das, Gupta and Motivala 2002).
//
// In each protocol period, a member pings one other. Without an ack, it asks k members to try too.
// If that fails, it suspects the target, and after a timeout confirms it as failed. The target can
// refute a suspicion by raising its incarnation number. All such news travels on pings and acks.

// #region Types and constants
/**
 * @import { Body, Cell, DrawnRun, Figure, MessageLabel, Node, Program, Question, Run, Snapshot,
 *   Topology } from "quorum-playground/program"
 */
/**
 * @typedef {{ id: string, status: "alive" | "suspect" | "failed", inc: number }} Update
 * @typedef {Update & { since: number, sends: number }} Entry An update that was adopted in period
 *   `since`, and will be piggybacked on `sends` more messages.
 *
 * @typedef {object} State
 * @property {number} incarnation
 * @property {number} period
 * @property {Entry[]} members
 * @property {string[]} round
 * @property {string | null} target
 * @property {Record<string, number>} missed
 */

/** The time between two probes by one member. */
const PERIOD_MS = 1000;
/** How long a member waits for a direct ack before it asks others to ping the target. */
const ACK_MS = 200;
/** A member piggybacks an update λ log n times. */
const LAMBDA = 3;
// #endregion

// ---- Probing (§3.1) ----

/** @type {Program<State>} */
const algorithm = {
  timers: {
    // Judges the last probe, and begins the next.
    period(node) {
      node.state.period += 1;
      node.setTimer("period", PERIOD_MS);
      endPeriod(node);
      const target = nextTarget(node);
      node.state.target = target;
      if (!target) return node.why("has no member left to probe", "SWIM §3.1", "routine");
      send(node, target, { type: "ping", period: node.state.period });
      node.check(`period ${node.state.period} begins, and it has not removed ${target}`, true);
      node.why(`pings ${target}`, "SWIM §3.1", "routine");
      node.setTimer("ack", ACK_MS);
    },
    // The direct ping has had no ack in time, so k other members try.
    ack(node) {
      const { target, period } = node.state;
      if (!target) return;
      const candidates = shuffled(node, others(node).filter((id) => id !== target));
      const helpers = candidates.slice(0, node.params.k);
      node.check(`${ACK_MS} ms have passed since the ping`, true);
      if (helpers.length === 0) node.why(`has no ack from ${target}, and no helper`, "SWIM §3.1");
      else node.why(`has no ack from ${target}, and asks ${helpers.join(" and ")} to ping it`, "SWIM §3.1");
      for (const helper of helpers) send(node, helper, { type: "ping-req", target, period });
    },
  },
  // For an indirect probe, `asker` is the member that sent the ping-req.
  on: {
    ping(node, { src, period, asker, updates }) {
      for (const update of updates) learn(node, update);
      send(node, src, { type: "ack", period, asker });
      node.why(`answers the ping of ${src}`, "SWIM §3.1", "routine");
    },
    "ping-req"(node, { src, target, period, updates }) {
      for (const update of updates) learn(node, update);
      send(node, target, { type: "ping", period, asker: src });
      node.why(`pings ${target} for ${src}`, "SWIM §3.1");
    },
    ack(node, { src, period, asker, updates }) {
      for (const update of updates) learn(node, update);
      if (asker) {
        send(node, asker, { type: "ack", period });
        node.why(`relays the ack of ${src} to ${asker}`, "SWIM §3.1");
      } else if (
        node.check(["the ack is for this period", `period ${period} is over`], period === node.state.period) &&
        node.check(["the probe is still unanswered", "no probe is open"], node.state.target !== null)
      ) {
        explainAck(node, src);
        node.state.target = null;
        node.clearTimer("ack");
      } else {
        node.why("no longer waits for this ack", "SWIM §3.1", "routine");
      }
    },
  },
  state: {
    incarnation: 0, // Only the member itself raises this number.
    period: 0, // The number of the current protocol period.
    members: [], // The membership list, with the member itself.
    round: [], // The targets that are left in this pass through the list.
    target: null, // The member whose ack is awaited.
    missed: {}, // For a measure: when a probe of each member first failed, in ms.
  },
  durable: ["incarnation", "period", "members", "missed"],
  start(node) {
    node.setTimer("period", PERIOD_MS);
    if (node.state.members.length > 0) return;
    for (const id of node.nodes) {
      node.state.members.push({ id, status: "alive", inc: 0, since: 0, sends: 0 });
    }
  },
};

// ---- Suspicion (§4.2) ----

/** Suspects a silent target, and confirms old suspicions. @param {Node<State>} node */
function endPeriod(node) {
  const { members, missed, period, target } = node.state;
  for (const { id, status, inc, since } of members) {
    if (status === "alive" && id === target) {
      missed[id] ??= node.now();
      const isFinal = node.params.noSuspicion;
      if (isFinal) node.check(`${id} has had no time to refute a suspicion`, false, true);
      else node.check(`the probe of ${id} is unanswered at the end of the period`, true);
      adopt(node, { id, inc, status: isFinal ? "failed" : "suspect" });
      const verdict = isFinal ? `confirms ${id} as failed at once` : `suspects ${id}`;
      const source = isFinal ? "SWIM §3.1" : "SWIM §4.2";
      const mark = isFinal ? { lost: "declared failed" } : { event: "suspicion" };
      node.why(`has had no ack of its own ping in this period, and ${verdict}`, source, mark);
    } else if (status === "suspect" && period - since >= node.params.suspicion) {
      node.check(`a suspicion of ${id} has timed out`, true);
      adopt(node, { id, inc, status: "failed" });
      node.why(
        `confirms ${id} as failed: no refutation came in time`,
        "SWIM §4.2",
        { lost: "declared failed" },
      );
    }
  }
}

/**
 * Applies a piggybacked update. A member that learns that it is suspected refutes the suspicion.
 *
 * @type {(node: Node<State>, update: Update) => void}
 */
function learn(node, update) {
  const { id, status } = update;
  const known = node.state.members.find((entry) => entry.id === id);
  if (!known || !overrides(update, known, node.params)) return;
  if (status !== "failed") {
    const isNewer = overrides(update, known, { noIncarnations: false });
    const verb = isNewer ? "overrides" : "does not override";
    const claim = `“${status}” in incarnation ${update.inc} ${verb} “${known.status}” in incarnation ${known.inc}`;
    node.check(claim, isNewer, node.params.noIncarnations);
  }
  if (id === node.id && status === "suspect") {
    node.state.incarnation += 1;
    adopt(node, { id, status: "alive", inc: node.state.incarnation });
    node.why(
      `refutes a suspicion with incarnation ${node.state.incarnation}`,
      "SWIM §4.2",
      { began: "refutation" },
    );
  } else {
    adopt(node, update);
    explainUpdate(node, update);
  }
}

/**
 * “Failed” overrides everything. Otherwise the higher incarnation wins, and “suspect” wins a tie.
 *
 * @type {(update: Update, known: Update, params: Node["params"]) => boolean}
 */
function overrides(update, known, params) {
  if (known.status === "failed") return false;
  if (update.status === "failed") return true;
  if (params.noIncarnations) return update.status !== known.status;
  if (update.inc !== known.inc) return update.inc > known.inc;
  return update.status === "suspect" && known.status === "alive";
}

// ---- Dissemination (§4.1) ----

/** Stores an update, and begins to spread it. @type {(node: Node<State>, update: Update) => void} */
function adopt({ nodes, state }, update) {
  const sends = Math.ceil(LAMBDA * Math.log(nodes.length));
  state.members[nodes.indexOf(update.id)] = { ...update, since: state.period, sends };
}

/** Piggybacks the recent updates. @type {(node: Node<State>, to: string, body: Body) => void} */
function send(node, to, body) {
  const recent = node.state.members.filter(({ sends }) => sends > 0);
  for (const entry of recent) entry.sends -= 1;
  node.send(to, { ...body, updates: recent.map(({ id, status, inc }) => ({ id, status, inc })) });
}

// ---- The choice of targets (§4.3) ----

/** Goes through the list, and shuffles it after each pass. @param {Node<State>} node */
function nextTarget(node) {
  const { state, params } = node;
  const candidates = others(node);
  state.round = state.round.filter((id) => candidates.includes(id));
  if (state.round.length === 0 || params.targets === "random") {
    state.round = shuffled(node, candidates);
  }
  return state.round.shift() ?? null;
}

/** @param {Node<State>} node */
function others({ id, state: { members } }) {
  return members.filter((own) => own.id !== id && own.status !== "failed").map((own) => own.id);
}

/** @type {(node: Node<State>, ids: string[]) => string[]} */
function shuffled(node, ids) {
  const left = [...ids];
  return ids.flatMap(() => left.splice(node.random(left.length), 1));
}

// #region Parameters, properties, description and scenarios
/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "SWIM",
  nodes: 4,
  params: {
    n: { min: 2, max: 16, title: "Members" },
    k: { default: 2, max: 5, title: "Indirect probes", help: "How many members are asked to help." },
    suspicion: {
      default: 4,
      min: 1,
      max: 20,
      unit: "periods",
      only: { noSuspicion: [false] },
      title: "Suspicion timeout",
      help: "The periods after which a suspected member is confirmed as failed.",
    },
    targets: {
      default: ["round-robin", "random"],
      title: "Choice of targets",
      help: "Each member once in a shuffled order (§4.3), or any member each time (§3.1).",
    },
    noSuspicion: {
      breaks: "suspicion precedes removal",
      title: "No suspicion",
      help: "One failed probe removes a member, as in the paper's basic protocol.",
    },
    noIncarnations: {
      breaks: "a refuted suspicion never returns",
      title: "Ignore incarnation numbers",
      help: "Of “alive” and “suspect”, the update that arrives last wins.",
    },
  },
  faults: ["partition", "loss", "delay", "crash", "pause"],
  tolerates: 1,
  settleMs: 13_000,
  assumes: {
    "targets are chosen round-robin": {
      holds: (_, { params }) => params.targets === "round-robin" || "targets are chosen at random",
      properties: ["time-bounded completeness"],
    },
  },
  // Accuracy is not among these: a running member that is silent for too long is removed.
  always: {
    "time-bounded completeness": checkCompleteness,
    "suspicion precedes removal"(nodes, { memory: wasSuspected }) {
      for (const { id: observer, state } of nodes) {
        for (const { id, status, inc } of state.members) {
          if (status === "suspect") wasSuspected[id] = true;
          if (status !== "failed" || wasSuspected[id]) continue;
          const text = `${observer} removes ${id}, which has had no chance to refute`;
          return { text, nodes: [observer, id], data: { observer, id, status, inc } };
        }
      }
      return true;
    },
    "a refuted suspicion never returns"(nodes, { memory: newest }) {
      for (const { id: observer, state } of nodes) {
        for (const { id, status, inc } of state.members) {
          const known = newest[observer + id] ?? 0;
          if (inc > known) newest[observer + id] = inc;
          if (status !== "suspect" || inc >= known) continue;
          const text = `${observer} suspects incarnation ${inc} of ${id}, although it has seen ${known}`;
          return { text, nodes: [observer, id], data: { observer, id, status, inc } };
        }
      }
      return true;
    },
  },
  sometimes: {
    "a suspicion is refuted": (nodes) => nodes.some(({ state }) => state.incarnation > 0),
    "a running member is removed": (nodes) => runningButRemoved(nodes).length > 0,
    "a crash is detected": (nodes) => believedToBe(nodes, "suspect", "failed").some(({ up }) => !up),
    "a member is suspected": (nodes) => believedToBe(nodes, "suspect").length > 0,
    "a member is removed": (nodes) => believedToBe(nodes, "failed").length > 0,
    "the membership lists differ"(nodes) {
      const lists = nodes.filter(({ up }) => up).map(({ state }) => state.members);
      return new Set(lists.map((list) => list.map(({ status }) => status).join())).size > 1;
    },
  },
  only: {
    "a crash is detected": { n: [] },
    "a member is suspected": { n: [] },
    "a member is removed": { n: [] },
    "the membership lists differ": { n: [] },
  },
  anomalies: {
    "false-suspicion": {
      note: "No timeout can tell a slow or unreachable member from a crashed one.",
      detect(nodes, { params }) {
        const [wronged] = believedToBe(nodes, params.noSuspicion ? "failed" : "suspect")
          .filter(({ up }) => up);
        if (!wronged) return null;
        const belief = params.noSuspicion ? "taken for failed" : "suspected";
        return { text: `${wronged.id} is ${belief}, although it is not down`, nodes: [wronged.id] };
      },
    },
    "running-member-removed": {
      title: "exclusion of a live member",
      condition: "a running member is excluded",
      note: "A removal is final, even if the member was only slow, cut off or restarting.",
      detect(nodes) {
        // An isolated member also removes the others, so report the member that most have removed.
        const ids = runningButRemoved(nodes).map(({ id }) => id);
        const [id] = ids.sort((a, b) => removersOf(b, nodes).length - removersOf(a, nodes).length);
        if (!id) return null;
        const text = `${id} is confirmed as failed, although it is not down`;
        return { text, nodes: [id], data: { id, status: "failed" } };
      },
    },
  },
  measures: {
    detection: {
      title: "Periods to first detection",
      help: `The periods that begin after the first crash, until a probe of that member has failed.
        The theory is the mean over seeds, for random targets. It tends to e/(e − 1).`,
      value(nodes, { crashes: [crash] }) {
        if (!crash) return null;
        const first = Math.min(...nodes.map(({ state }) => state.missed[crash.node] ?? Infinity));
        const periods = Math.floor(first / PERIOD_MS) - 1 - Math.floor(crash.atMs / PERIOD_MS);
        return periods >= 0 && periods < Infinity ? periods : null;
      },
      formula: "1/(1 − (1 − 1/(n − 1))^(n − 1))",
      unbounded: ["n"],
      theory(_, { params: { n, targets }, crashes: [crash, second], atStart }) {
        if (targets !== "random" || second) return null;
        const isBetweenProbes = crash && (crash.atMs < PERIOD_MS || crash.atMs % PERIOD_MS >= ACK_MS);
        return atStart || isBetweenProbes ? 1 / (1 - Math.pow(1 - 1 / (n - 1), n - 1)) : null;
      },
    },
    load: {
      title: "Messages per member and period",
      help: "The messages that a member sends in a period, on average.",
      value(nodes, { sent }) {
        const periods = nodes.reduce((sum, { state }) => sum + state.period, 0);
        return periods > 0 ? Object.values(sent).reduce((a, b) => a + b) / periods : null;
      },
      formula: "2, for any n",
      unbounded: ["n"],
      theory: (_, { crashes, sent }) => (crashes.length === 0 && sent.ack === sent.ping ? 2 : null),
    },
  },
  about: {
    group: "Failures",
    question: "Who is still in the group?",
    without: "Everyone must ping everyone, and one slow reply removes a healthy member.",
    summary: "Random probes detect failures at a constant load, and a suspect can refute them.",
    sources: [
      {
        title: `Das, Gupta and Motivala, SWIM: Scalable Weakly-consistent Infection-style Process
          Group Membership Protocol, 2002`,
        url: "https://www.cs.cornell.edu/projects/Quicksilver/public_pdfs/SWIM.pdf",
      },
    ],
    simplifications: [
      "No member joins. One that is confirmed as failed stays so, even if it goes on running.",
      "All members begin their periods together. The paper needs no such synchrony.",
      "A message has room for all recent updates, and the membership list survives a crash.",
      "Only a higher incarnation ends a suspicion. An ack alone does not.",
    ],
    properties: {
      "time-bounded completeness": `Each running member removes a crashed one within two passes
        through its list, plus the suspicion timeout.`,
      "suspicion precedes removal": "No member is removed before some member has suspected it.",
      "a refuted suspicion never returns": `No member suspects an incarnation after it has seen a
        higher one.`,
      "a suspicion is refuted": "A suspected member has raised its incarnation number.",
      "a running member is removed": "A member that is running has been confirmed as failed.",
      "a crash is detected": "A running member suspects a crashed member, or has removed it.",
      "a member is suspected": "The list of a running member has a suspect.",
      "a member is removed": "A running member has confirmed a member as failed.",
      "the membership lists differ": "Two running members give some member a different status.",
    },
    names: {
      "false-suspicion": ["a running member is suspected", "a healthy member is suspected"],
      "running-member-removed": ["exclusion of a running member", "a false positive", "a healthy member is declared dead"],
      "a suspicion is refuted": ["a refutation", "an incarnation number is raised"],
      "a crash is detected": ["a failure is detected"],
      "a member is removed": ["a member is declared dead", "a member is evicted"],
      "the membership lists differ": ["the views differ", "the members disagree"],
    },
    keywords: ["membership", "failure detector", "gossip", "incarnation", "memberlist", "Consul"],
  },
  scenarios: {
    refuted: {
      title: "A suspicion is refuted",
      caption: "n4 pauses and is suspected. It hears of that in time, and raises its incarnation.",
      run: "pause n4\nrun 2500 ms\nresume n4\nrun 4 s",
    },
    crash: {
      title: "A crash is detected",
      caption: "The suspicion spreads on pings and acks, and nobody refutes it.",
      run: "crash n4\nrun 8500 ms",
    },
    quiet: {
      title: "Nothing fails",
      caption: "Each of six members sends a ping in each period, and on average an ack.",
      params: { n: 6 },
      run: "run 3500 ms",
    },
    "random-targets": {
      title: "How long detection takes",
      caption: "With random targets, n4 may go unprobed for a while. Metrics has the expected time.",
      params: { targets: "random" },
      run: "crash n4\nrun 8500 ms",
    },
    "indirect-probe": {
      title: "One link is cut",
      caption: "n1 and n2 reach each other through the others, so nobody is suspected.",
      run: "cut n1 | n2\nrun 4500 ms",
    },
    "too-late": {
      title: "The refutation comes too late",
      caption: "n4 pauses for longer than the timeout. No incarnation overrides “failed”.",
      run: "pause n4\nrun 7500 ms\nresume n4\nrun 2 s",
    },
    "no-suspicion": {
      title: "A slow member is removed at once",
      caption: "Without suspicion, one missed probe is final.",
      params: { noSuspicion: true },
      run: "pause n4\nuntil violation",
    },
    "no-incarnations": {
      title: "A refuted suspicion returns",
      caption: "The old rumour is still spreading, and nobody can tell that it is old.",
      params: { noIncarnations: true },
      run: "pause n4\nrun 2500 ms\nresume n4\nuntil violation",
    },
  },
  show: { label, fields, topology, phases: removalPhases, inspect },
  figure,
  mainActions: [
    { label: "Crash a member", command: "crash" },
    { label: "Pause a member", command: "pause" },
    { label: "Partition", command: "partition" },
  ],
  liveParams: { suspicion: 2 },
  liveStart: "run 3 s",
  liveSuggestion: `Press “Crash a member”. When a ping gets no answer, other members are asked to
    try. Only then is the member suspected.`,

  questions: questions(),
};

/**
 * Checks that each member removes a crashed one within two passes through its list and the timeout
 * (§4.3). The time counts from the latest of the crash, the observer's restart, and the arrival
 * of a refutation at the observer.
 *
 * @param {Snapshot<State>[]} nodes
 * @param {Run} run
 */
function checkCompleteness(nodes, { params, memory }) {
  const limit = 2 * (params.n - 1) + params.suspicion + 1;
  const before = memory.since;
  memory.since = {};
  for (const { id: observer, state } of nodes.filter(({ up }) => up)) {
    for (const { id, status, inc } of state.members.filter((_, index) => !nodes[index]?.up)) {
      const key = `${observer} ${id} ${inc}`;
      memory.since[key] = before?.[key] ?? state.period;
      if (status === "failed" || state.period - memory.since[key] <= limit) continue;
      const text = `${observer} has not removed the crashed ${id} within ${limit} periods`;
      return { text, nodes: [observer, id], data: { observer, id, status, inc } };
    }
  }
  return true;
}

/** @type {(nodes: Snapshot<State>[], ...statuses: unknown[]) => Snapshot<State>[]} */
function believedToBe(nodes, ...statuses) {
  const lists = nodes.filter(({ up }) => up).map(({ state }) => state.members);
  return nodes.filter((_, index) => lists.some((list) => statuses.includes(list[index]?.status)));
}

/** @type {(id: string, nodes: Snapshot<State>[]) => Snapshot<State>[]} */
function removersOf(id, nodes) {
  const index = nodes.findIndex((node) => node.id === id);
  return nodes.filter(({ up, state }) => up && state.members[index]?.status === "failed");
}

/** @param {Snapshot<State>[]} nodes */
function runningButRemoved(nodes) {
  return believedToBe(nodes, "failed").filter(({ up }) => up);
}

/** @type {(node: Node<State>, src: string) => void} */
function explainAck(node, src) {
  if (src === node.state.target) node.why(`has the ack of ${src}`, "SWIM §3.1", "routine");
  else node.why(`has the ack of ${node.state.target}, relayed by ${src}`, "SWIM §3.1");
}

/** @type {(node: Node<State>, update: Update) => void} */
function explainUpdate(node, { id, status, inc }) {
  const verdict = status === "failed" ? `confirms ${id} as failed` : `suspects ${id}`;
  const news = `learns the update “${id} ${status}, incarnation ${inc}”`;
  node.why(status === "alive" ? news : `${news}, and ${verdict}`, "SWIM §4.1");
}
// #endregion

// #region Pictures
/** The colour of each status, in the figure and on a message that spreads the status. */
const TONES = { suspect: 1, alive: 2, failed: 3 };
const GREY = 4;

/** @type {(body: Body) => MessageLabel} */
function label({ type, target, asker, updates }) {
  const name = asker ? `indirect ${type}` : type;
  if (updates.length === 0) return { text: target ? `${name}, target ${target}` : name };
  if (updates.length > 1) return { text: `${name} + ${asker ? "news" : `${updates.length} updates`}` };
  const { id, status } = /** @type {Update} */ (updates[0]);
  return { text: `${name} + ${asker || target ? "news" : `${id} ${status}`}`, tone: TONES[status] };
}

/** @param {Body} body */
function fields({ period, target, asker, updates }) {
  const news = updates.map((/** @type {Update} */ { id, status, inc }) => {
    return [`${id} is`, `${status} in incarnation ${inc}`];
  });
  return { period, target, "on behalf of": asker ?? undefined, ...Object.fromEntries(news) };
}

/**
 * Counts the other members that have removed `id`. A crashed member's list is durable, and counts.
 * The removal is complete once no other running member lists `id`.
 *
 * @type {(id: string, nodes: Snapshot<State>[]) => { count: number, removers: Snapshot<State>[], isComplete: boolean }}
 */
function removalOf(id, nodes) {
  const index = nodes.findIndex((node) => node.id === id);
  const peers = nodes.filter((node) => node.id !== id);
  const removers = peers.filter(({ state }) => state.members[index]?.status === "failed");
  const count = removers.length;
  return { count, removers, isComplete: count > 0 && peers.every((peer) => !peer.up || removers.includes(peer)) };
}

/** @type {(id: string, nodes: Snapshot<State>[]) => string} */
function roleOf(id, nodes) {
  const { count, removers, isComplete } = removalOf(id, nodes);
  if (isComplete) return "removed";
  return count > 0 ? `removed by ${count === 1 ? removers[0]?.id : "some"}` : "member";
}

/** Returns a track for each member in doubt. @param {Snapshot<State>[]} nodes */
function removalPhases(nodes) {
  const names = ["suspected", "removed by some", "removed"];
  const suspects = believedToBe(nodes, "suspect");
  return nodes.flatMap((node) => {
    const { count, isComplete } = removalOf(node.id, nodes);
    if (count === 0 && !suspects.includes(node)) return [];
    const removal = isComplete ? "removed" : "removed by some";
    return [{ title: node.id, names, current: count > 0 ? removal : "suspected" }];
  });
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, run) {
  const cards = nodes.map(({ id: self, up, state: { incarnation, members, target } }) => {
    const holding = (/** @type {string} */ verb, /** @type {string} */ status) => {
      const ids = members.filter((own) => own.status === status).map(({ id }) => id);
      return ids.length > 0 && `${verb} ${ids.length > 2 ? `${ids.length} members` : ids.join(", ")}`;
    };
    const belief = holding("suspects", "suspect") || holding("removed", "failed");
    const isRemoved = members.some(({ id, status }) => id === self && status === "failed");
    const activity = target && !run.paused.includes(self) ? `probes ${target}` : "suspects nobody";
    const value = isRemoved ? "knows it is out" : belief || activity;
    const epoch = { text: `incarnation ${incarnation}`, tone: GREY };
    return { role: roleOf(self, nodes), value: up ? value : "", epoch };
  });
  const probe = probeOf(nodes, run);
  const prober = nodes.find(({ id }) => id === probe?.prober);
  const names = run.params.k > 0 ? ["direct ping", "indirect ping"] : ["direct ping"];
  const body = run.current?.body;
  // An ack that is no longer awaited does not say whether it was relayed.
  const before = run.current?.before;
  const isAwaited = before?.target && before.period === body?.period;
  const isLate = body?.type === "ack" && !body.asker && !isAwaited;
  const isProbing = prober && (body ? !isLate && body.period === prober.state.period : prober.state.target);
  const current = names[probe?.isIndirect ? 1 : 0];
  // One step gives the verdict on the last probe or on a suspicion, and begins the next probe.
  const hasVerdict = !body && before?.members.some(({ status }, index) => {
    return status !== prober?.state.members[index]?.status;
  });
  const title = `${hasVerdict ? "next probe" : "probe"} by ${prober?.id}`;
  const phases = isProbing ? { title, names, current } : null;
  return { cards, subject: { prober: probe?.prober }, phases: phases ?? { title: "probe", names } };
}

/**
 * Returns the probe to which the step belongs. For an indirect one, `news` says how far it has got.
 *
 * @param {Snapshot<State>[]} nodes
 * @param {DrawnRun<State>} run
 * @returns {{ prober: string, news?: string, isIndirect?: boolean } | undefined}
 */
function probeOf(nodes, { current, params }) {
  if (!current) return undefined;
  const { node, before: { target, period }, from, body } = current;
  const stateOf = (/** @type {string} */ name) => nodes.find(({ id }) => id === name)?.state;
  if (!body || !from) {
    if (!target || stateOf(node)?.period !== period) return { prober: node };
    const hasHelper = current.before.members.some(({ id, status }) => {
      return id !== node && id !== target && status !== "failed";
    });
    const news = `${node} has no direct ack from ${target}.`;
    return { prober: node, news, isIndirect: hasHelper && params.k > 0 };
  }
  /** @type {(prober: string, probed: string, ...route: string[]) => ReturnType<typeof probeOf>} */
  const indirect = (prober, probed, ...route) => {
    const name = stateOf(prober)?.period === body.period ? "An indirect probe" : "An earlier indirect probe";
    return { prober, news: `${name} of ${probed}: ${[prober, ...route].join(" → ")}.`, isIndirect: true };
  };
  const { type, asker } = body;
  if (type === "ping-req") return indirect(from, body.target, node);
  if (type === "ping") return asker ? indirect(asker, node, from, node) : { prober: from };
  if (asker) return indirect(asker, from, node, from, node);
  const isRelayed = target && target !== from && body.period === period;
  return isRelayed ? indirect(node, target, from, target, from, node) : { prober: node };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Figure} */
function figure(nodes, run) {
  const suspected = believedToBe(nodes, "suspect").map(({ id }) => id).join(", ");
  const removals = nodes.flatMap(({ id }) => {
    const { count, isComplete } = removalOf(id, nodes);
    if (count === 0) return [];
    return isComplete ? id : `${id} (so far by ${count} ${count === 1 ? "member" : "members"})`;
  });
  const verdicts = [suspected && `Suspected: ${suspected}.`, removals.length > 0 && `Confirmed as failed: ${removals.join(", ")}.`];
  const probe = probeOf(nodes, run);
  const { example } = run;
  const beliefs = nodes.map((node) => {
    const { id, up, state: { target, members } } = node;
    const activity = run.paused.includes(id) ? "paused" : target ? `probes ${target}` : "believes";
    // Of a crashed member's list, only the removals are drawn, because the cards count them.
    const cells = members.map((entry) => (up || entry.status === "failed" ? beliefCell(node, entry, run) : null));
    return { text: id, note: up ? activity : "crashed", cells };
  });
  /** @type {Cell[]} */
  const truth = nodes.map(({ id, up, state }) => {
    const cell = { note: `inc ${state.incarnation}`, tone: GREY };
    if (up && !run.paused.includes(id)) return { ...cell, text: "up" };
    return { ...cell, text: up ? "paused" : "crashed", look: "solid" };
  });
  const actor = nodes.find(({ id }) => id === run.current?.node);
  const hasRefuted = actor && actor.state.incarnation !== run.current?.before.incarnation;
  const news = hasRefuted ? `Only ${actor.id} knows of its new incarnation.` : (probe?.news ?? "");
  const summary = `${news} ${verdicts.filter(Boolean).join(" ") || "Nobody is suspected."}`.trim();
  const remark = example?.isAnomaly ? " SWIM allows this." : "";
  return {
    title: "Who believes what of whom, and in which incarnation (inc)",
    subject: { prober: probe?.prober },
    grid: {
      heading: "about",
      columns: nodes.map(({ id }) => id),
      rows: [{ text: "in fact", highlighted: true, cells: truth }, ...beliefs],
      wraps: true,
    },
    legend: legendOf(beliefs.flatMap(({ cells }) => cells).filter((cell) => cell !== null)),
    conclusion: example ? `At step ${example.step}: ${example.text}.${remark}` : summary,
    harmful: example !== null,
  };
}

/** Explains the colours that these cells have. @type {(cells: Cell[]) => Cell[]} */
function legendOf(cells) {
  /** @type {Cell[]} */
  const keys = [
    { text: "suspected; any time left is rounded up", look: "solid", tone: TONES.suspect },
    { text: "knows of a refutation", look: "solid", tone: TONES.alive },
    { text: "removed for good", look: "solid", tone: TONES.failed },
  ];
  return keys.filter((key) => cells.some(({ tone }) => tone === key.tone));
}

/** @type {(observer: Snapshot<State>, entry: Entry, run: DrawnRun<State>) => Cell} */
function beliefCell(observer, entry, { current, params, example, paused }) {
  const { id, status, inc, since } = entry;
  const old = current?.node === observer.id && current.before.members.find((own) => own.id === id);
  const notes = status === "failed" ? [] : [`inc ${inc}`];
  if (old && old.inc > inc && status !== "failed") notes.push(`was ${old.inc}`);
  else if (old && (old.status !== status || old.inc !== inc)) notes.push("new");
  else if (status === "suspect" && !paused.includes(observer.id)) {
    notes.push(`${since + params.suspicion - observer.state.period} s left`);
  }
  const cell = { text: status, note: notes.join(", ") };
  if (isBlamed(observer.id, entry, example?.data)) {
    return { ...cell, note: status === "failed" ? "for good" : cell.note, look: "harm" };
  }
  if (status === "alive" && inc === 0) return { ...cell, tone: GREY };
  return { ...cell, look: "solid", tone: TONES[status] };
}

/**
 * Whether an entry is the example's belief. An example without an observer blames every observer.
 *
 * @type {(observer: string, entry: Entry, blamed?: Update & { observer?: string }) => boolean}
 */
function isBlamed(observer, { id, status, inc }, blamed) {
  if (blamed?.id !== id || blamed.status !== status) return false;
  return !blamed.observer || (blamed.observer === observer && blamed.inc === inc);
}
// #endregion

// #region Inspector

/** @import { Inspection, Panel } from "quorum-playground/program" */

/** Returns the panel that compares storage here with the real system. */
function storageNote() {
  return {
    title: "Simplified storage",
    facts: {
      "In SWIM": "a member needs no disk",
      Here: "the list survives a crash, because no member joins",
    },
  };
}

/** @type {(node: Snapshot<State>, run: DrawnRun<State>, nodes: Snapshot<State>[]) => Inspection} */
function inspect({ id: self, state }, { params }, nodes) {
  const { incarnation, period, members, target, round } = state;
  const list = members.map(({ id, status, inc, since }) => {
    const until = status === "suspect" ? ` until period ${since + params.suspicion}` : "";
    return [id, status + until, inc];
  });
  const recent = members.filter(({ sends }) => sends > 0);
  const news = recent.map(({ id, status, sends }) => [`${id} ${status}`, sends]);
  /** @type {Record<string, string | null>} */
  const probe = { "Awaits an ack from": target ?? "nobody" };
  if (params.targets === "round-robin") {
    const left = round.filter((id) => members.some((own) => own.id === id && own.status !== "failed"));
    probe["Targets left in this pass"] = left.join(", ") || null;
  }
  /** @type {Panel[]} */
  const panels = [
    { title: "Member", durable: true, facts: { Incarnation: incarnation, Period: period } },
    { title: "Probe", facts: probe },
    { title: "Membership list", durable: true, columns: ["Member", "Status", "Incarnation"], rows: list },
    { title: "News to spread", durable: true, columns: ["Update", "Sends left"], rows: news },
    storageNote(),
  ];
  return { role: roleOf(self, nodes), panels };
}

// #endregion

// #region Questions
/** @returns {Question[]} */
function questions() {
  return [
    {
      id: "false-suspicion",
      question: "Can a running member be suspected?",
      keywords: "false positive, healthy, alive, slow, wrongly, accuracy, false alarm",
      with: "n 3",
      condition: "a running node is suspected",
      bounds: {
        faults: 1, allow: ["pause", "cut"], operations: 0, randomRuns: 30, steps: 60, maxStates: 0,
      },
      yes: `A member that is slow or unreachable misses a probe just as a crashed one does. So SWIM
        only suspects it at first, and gives it time to refute that.`,
    },
    {
      id: "healthy-removed",
      question: "Can a healthy member be declared dead?",
      keywords: "removed, evicted, confirmed, failed, false positive, alive, partition, accuracy",
      with: "n 3",
      start: ["isolate n3"],
      condition: "a running member is removed",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 150, maxStates: 0 },
      outcome: "a member that is only cut off is confirmed as failed",
      yes: `A member that stays cut off for the whole suspicion timeout cannot refute in time. SWIM
        guarantees completeness, but not accuracy.`,
    },
    {
      id: "refuted",
      question: "Can a suspected member refute the suspicion?",
      keywords: "incarnation, prove it is alive, clear its name, recover, withdrawn, pause",
      start: ["pause n4", "run 2500 ms", "resume n4"],
      condition: "a suspicion is refuted",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: `It hears of the suspicion on a ping or an ack, and raises its incarnation number.
        “Alive” with that number overrides the suspicion.`,
    },
    {
      id: "crash-detected",
      question: "Can all the others find out that a member has crashed?",
      keywords: "detect, failure, dead, completeness, spread, gossip, everyone",
      with: "n 3",
      start: ["crash n3"],
      condition: "members.n3.status of n1, n2 is failed and n3 is crashed",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 150, maxStates: 0 },
      outcome: "both other members have confirmed the crashed n3 as failed",
      yes: `A probe of it fails, and nobody refutes the suspicion. The news travels on the pings and
        acks that members send anyway.`,
    },
    {
      id: "crash-missed",
      question: "Can a crash go undetected for longer than SWIM’s time bound?",
      keywords: "never, unnoticed, missed, completeness, for ever, round-robin, dead",
      with: "n 3",
      condition: "time-bounded-completeness has failed",
      bounds: { faults: 1, allow: ["crash"], operations: 0, randomRuns: 5, steps: 110, maxStates: 0 },
      no: `Each member probes every other within two passes through its list. A crashed member
        answers no probe, and cannot refute the suspicion.`,
    },
    {
      id: "one-lost-message",
      question: "Can one lost message get a member suspected?",
      keywords: "drop, ping, ack, packet loss, indirect probe, ping-req",
      condition: "a running node is suspected",
      bounds: { faults: 1, allow: ["drop"], operations: 0, randomRuns: 10, steps: 40, maxStates: 0 },
      no: `Without a direct ack, the prober asks other members to ping the target for it. Their acks
        arrive within the same period.`,
    },
    {
      id: "no-indirect-probes",
      question: "Without indirect probes, can one lost message get a member suspected?",
      keywords: "drop, ping, ack, packet loss, ping-req, k = 0, helpers",
      with: "n 3, k 0",
      condition: "a running node is suspected",
      bounds: { faults: 1, allow: ["drop"], operations: 0, randomRuns: 30, steps: 40, maxStates: 0 },
      yes: `The direct ping is then the only chance. Indirect probes tell a bad link from a failed
        member.`,
    },
    {
      id: "removed-at-once",
      question: "Can a member be removed before anyone has suspected it?",
      keywords: "declared dead, immediately, no chance, refute, failed, evicted",
      with: "n 3",
      condition: "suspicion-precedes-removal has failed",
      bounds: {
        faults: 2, allow: ["crash", "cut", "pause", "drop"], operations: 0, randomRuns: 5, steps: 110, maxStates: 0,
      },
      no: `A failed probe only starts a suspicion. A member is confirmed as failed when that has
        timed out.`,
    },
    {
      id: "no-suspicion",
      question: "Without suspicion, can one missed probe remove a slow member?",
      keywords: "basic protocol, declared dead, false positive, pause, evicted, variant",
      with: "n 3, noSuspicion on",
      condition: "a running member is removed",
      bounds: { faults: 1, allow: ["pause"], operations: 0, randomRuns: 30, steps: 60, maxStates: 0 },
      outcome: "a member that was only paused is declared failed",
      yes: `The basic protocol takes one failed probe as final. The suspicion mechanism gives the
        member time to answer.`,
    },
    {
      id: "suspicion-returns",
      question: "Can a refuted suspicion come back?",
      keywords: "old rumour, stale, incarnation, flapping, returns, override",
      start: ["pause n4", "run 2500 ms", "resume n4"],
      condition: "a-refuted-suspicion-never-returns has failed",
      bounds: {
        faults: 1, allow: ["delay", "copy", "drop"], operations: 0, randomRuns: 6, steps: 60, maxStates: 0,
      },
      no: "A suspicion names an incarnation. A member that has seen a higher one ignores it.",
    },
    {
      id: "no-incarnations",
      question: "Without incarnation numbers, can a refuted suspicion come back?",
      keywords: "old rumour, stale, flapping, returns, override, variant",
      with: "noIncarnations on",
      start: ["pause n4", "run 2500 ms", "resume n4"],
      condition: "a-refuted-suspicion-never-returns has failed",
      bounds: { faults: 0, operations: 0, randomRuns: 30, steps: 100, maxStates: 0 },
      yes: `The old rumour is still spreading, and nobody can tell that it is older than the
        refutation.`,
    },
  ];
}
// #endregion
