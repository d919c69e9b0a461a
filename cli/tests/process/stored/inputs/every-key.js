// Uses every member of a node, and every key of a program that has requests of its own.

/** @type {import("quorum-playground/program").Program} */
export default {
  title: "Every key",
  about: {
    group: "Replication",
    question: "Do the copies agree?",
    without: "One crash loses the log.",
    summary: "A source copies its log.",
    sources: [{ title: "A paper", url: "https://example.org/paper" }],
    simplifications: ["There is one source."],
    keywords: ["log"],
    properties: { "logs only grow": "No log becomes shorter." },
  },
  nodes: { s: 1, r: 2 },
  params: {
    n: { min: 1, max: 4, title: "Replicas" },
    waitMs: 200,
    ordered: true,
    refuse: false,
    form: ["grid", "ring", "trees", "lanes"],
    dice: { default: 6, min: 2, max: 9, title: "Sides", help: "Of the die." },
    forget: { breaks: "logs only grow", title: "Forget on restart" },
  },
  state: { role: "replica", log: [], commit: 0, drawn: [] },
  durable: ["log"],
  roles: ["source", "replica"],
  show: { headline: "commit", headlineOf: "s", log: "log", commit: "commit", steps: 20 },
  requests: { append: { value: 9, colour: ["red", "blue"] } },
  faults: ["crash", "pause"],
  fifo: (params) => params.ordered,
  settleMs: 1000,
  replyMs: 60000,
  tolerates: 0,
  start(node) {
    if (node.params.forget) node.state.log = [];
    if (node.id !== node.nodes[0]) return;
    node.state.role = "source";
    node.setTimer("repeat", node.params.waitMs, 2 * node.params.waitMs);
    node.setTimer("idle", 50);
  },
  on: {
    append(node, msg) {
      if (node.id !== "s1") return node.reply(msg, node.params.refuse ? { type: "error", code: 11 } : {});
      node.clearTimer("idle");
      node.state.log.push(`${msg.colour} ${msg.value}`);
      node.state.drawn = [msg.src, node.now(), node.random(node.params.dice), node.random(), Math.random()];
      node.why("appends a value", "§1", "key");
      node.log("appended", msg.value);
      node.broadcast({ type: "copy", log: node.state.log, msg_id: node.state.log.length });
      node.reply(msg, { index: node.state.log.length });
    },
    copy(node, msg) {
      if (msg.log.length > node.state.log.length) node.state.log = msg.log;
      node.why("copies the log", "§2", "ordinary");
      node.reply(msg);
    },
    copy_ok(node, msg) {
      node.state.commit = Math.max(node.state.commit, msg.in_reply_to);
    },
  },
  timers: {
    repeat(node) {
      for (const peer of node.peers) node.send(peer, { type: "copy", log: node.state.log, msg_id: node.state.log.length });
      node.why("repeats its log", "§3", "routine");
      node.setTimer("repeat", node.params.waitMs);
    },
    idle: (node) => node.why("has had no request"),
  },
  always: {
    "logs only grow"(nodes, { memory }) {
      const shorter = nodes.find(({ id, state }) => state.log.length < (memory[id] ?? 0));
      for (const { id, state } of nodes) memory[id] = state.log.length;
      return !shorter || `${shorter.id} has lost an entry`;
    },
    "only the source appends": (_, { calls }) =>
      calls.every(({ node, request, reply, lost }) => request.type === "append" && lost === false && (node === "s1" || !reply?.index)),
  },
  sometimes: { "an entry is copied": (nodes) => nodes.some(({ up, state }) => up && state.commit > 0) },
  eventually: { "logs agree": (nodes) => new Set(nodes.map(({ state }) => state.log.join())).size === 1 },
  assumes: {
    "links are reliable": { never: ["loss", "duplication"], properties: ["only the source appends"] },
    "the die is small": { holds: (_, { params }) => params.dice < 9 || "it has nine sides" },
  },
  measures: {
    copies: { title: "Copies", help: "Sent.", unit: "count", value: (_, { sent }) => sent.copy, formula: "n", theory: (nodes) => nodes.length - 1 },
    early: { unit: "share", value: (nodes, { crashes }) => crashes.filter(({ node, atMs }) => node === "r1" && atMs === 60).length / nodes.length },
  },
  scenarios: {
    copied: "s1 appends 7 blue\nrun 60 ms",
    forgotten: {
      title: "A forgotten log",
      caption: "r1 restarts.",
      params: { forget: true, n: 3 },
      seed: 2,
      run: "s1 appends 3 red\nrun 60 ms\ncrash r1\nrestart r1",
    },
    unreliable: { params: { dice: 9, ordered: false }, run: "s1 appends 3 red\ncut r1 | others\nrun 60 ms" },
    ring: { params: { form: "ring" }, run: "step" },
    trees: { params: { form: "trees" }, run: "step" },
    lanes: { params: { form: "lanes" }, run: "s1 appends 7 blue\nrun 60 ms" },
  },
  figure(nodes, { params, steps, messages }) {
    const looks = /** @type {const} */ (["outline", "solid", "pending", "struck", "harm", "text"]);
    const cells = looks.map((look, index) => ({ text: index || "Zq", note: "note", look, tone: index % 5 }));
    const placed = cells.map((cell, index) => ({ ...cell, at: index / 6 }));
    const texts = { title: "Cells", conclusion: "All looks.", harmful: true, legend: [{ text: "key", tone: 1 }] };
    if (params.form === "ring") return { ...texts, ring: { arcs: placed, items: placed } };
    if (params.form === "trees") return { ...texts, trees: [{ text: "root", children: [{ text: "inner", children: cells }] }] };
    if (params.form === "grid") {
      const rows = [{ text: "row", note: "note", highlighted: true, cells: [...cells, null] }];
      return { ...texts, grid: { heading: "look", columns: [...looks, 7], rows, wraps: true } };
    }
    const event = (/** @type {number} */ number) => steps.findIndex(({ step }) => step === number);
    return {
      lanes: {
        rows: nodes.map(({ id }) => id),
        events: steps.map(({ node, state }) => ({ row: node, text: state.commit, note: "note", harmful: false })),
        messages: messages.map(({ from, to, body, sent, received, lost }) => (
          { type: body.type, sent: event(sent), to, received: received && event(received), lost, text: from, thin: to === "s1" })),
        cut: nodes.map(() => 0),
        key: "the start",
        sums: [{ text: "Zq", result: messages.length }],
      },
    };
  },
};
