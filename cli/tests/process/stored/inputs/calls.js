// Uses calls, timers with keys, sets and maps, clients, true time, modes, anomalies and questions.

/** @type {import("quorum-playground/program").Program} */
export default {
  title: "Calls",
  nodes: { c: 1, s: 2 },
  numbers: [7, 4, 9],
  clients: "c",
  timed: true,
  params: {
    n: { max: 3 },
    mode: ["lenient", "strict"],
    forget: { breaks: "values are kept", params: { mode: "strict" } },
  },
  state: { phase: "idle", values: new Set(), attempts: new Map(), reminders: [], latest: { value: 0 } },
  requests: { put: { value: 9 } },
  faults: ["loss", "clock"],
  on: {
    put(node, msg) {
      node.call("s4", { type: "store", value: msg.value }, 100, { request: msg, attempt: 1 });
      for (const peer of node.peers) node.setTimer("remind", 50, { peer }, { value: msg.value });
      node.setTimer("remind", 60, 70, { peer: "nobody" }, { value: 0 });
      node.clearTimer("remind", { peer: "s7" });
      node.setTimer("unused", 10, { value: msg.value });
      node.clearTimer("unused");
    },
    store(node, msg) {
      if (!node.params.forget) node.state.values.add(msg.value);
      node.state.latest.value = msg.value;
      node.why(`stores V${msg.value}`);
      console.log("stored", node.state.values);
      node.reply(msg, { values: node.state.values });
    },
    store_ok(node, msg, { request, attempt }) {
      node.state.attempts.set(request.value, attempt);
      node.state.phase = attempt === 1 ? "prompt" : "late";
      node.reply(request, { kept: msg.values.has(request.value) });
    },
  },
  timeouts: {
    store: (node, { to, body, context }) => node.call(to, body, 100, { ...context, attempt: context.attempt + 1 }),
  },
  timers: {
    remind: (node, key, data) => void node.state.reminders.push([key.peer, data.value]),
    unused: (node) => void node.state.reminders.push("unused"),
  },
  always: {
    "values are kept": (_, { calls }) => calls.every(({ reply }) => !reply || reply.kept),
    "times are ordered": (_, { calls, nowMs }) => calls.every(({ requestedAtMs, repliedAtMs }) => requestedAtMs <= (repliedAtMs ?? nowMs)),
    "needs exact clocks": () => true,
    "needs steady clocks": () => true,
    "needs close clocks": () => true,
    "needs timers": () => true,
    "needs links": () => true,
  },
  only: { "values are kept": { mode: ["strict"] } },
  assumes: {
    "clocks are exact": { never: ["clock"], properties: ["needs exact clocks"] },
    "clocks are steady": { never: ["drift"], properties: ["needs steady clocks"] },
    "clocks are close": { holds: (_, { clockErrorsMs }) => clockErrorsMs.s4 < 50, properties: ["needs close clocks"] },
    "timers are punctual": { never: ["early timer"], properties: ["needs timers"] },
    "links are reliable": { never: ["loss from a running node"], properties: ["needs links"] },
  },
  anomalies: {
    "lost-write": {
      note: "The server can forget.",
      detect: (_, { calls, spans }) => calls[0]?.reply?.kept === false && spans[0].start === 1 && spans[0].end === 2 && "the first value is lost",
    },
  },
  measures: {
    wait: {
      unit: "ms",
      value: (_, { calls, nowMs }) => calls[0] && (calls[0].repliedAtMs ?? nowMs) - calls[0].requestedAtMs,
      formula: "100 p",
      theory: (_, { lossyLinks }) => 100 * (lossyLinks.find(({ from, to }) => from === "c1" && to === "s4")?.rate ?? 0),
      allowsLoss: true,
    },
  },
  questions: [
    {
      id: "late",
      question: "Can a reply be late?",
      keywords: "retry",
      with: "mode strict",
      start: ["c1 puts 3"],
      condition: "phase of c1 is late",
      bounds: {
        faults: 1,
        allow: ["crash", "cut", "pause", "drop", "delay", "copy", "clock", "disk"],
        operations: 0,
        timers: 1,
        randomRuns: 200,
        steps: 30,
        maxStates: 100,
      },
      outcome: "c1 has called twice",
      yes: "A message can be lost.",
    },
    {
      id: "lost",
      question: "Can a value be lost?",
      condition: "an acknowledged write is lost",
      bounds: { faults: 0, randomRuns: 2, steps: 20, maxStates: 0 },
      no: "The server keeps each value.",
    },
  ],
  scenarios: {
    retried: "cut c1 | s4\nc1 puts 3\nrun 80 ms\nheal\nuntil s4 stores V3\nuntil latest.value of s4 is 3 and phase of c1 is prompt or late",
    forgotten: { params: { forget: true, mode: "strict" }, run: "c1 puts 3\nrun 80 ms" },
    offset: "clock of s4 jumps forward 1 s\nc1 puts 3\nrun 80 ms",
    hurried: "c1 puts 3\nclock of s4 jumps forward 1 s\nfire c1 remind",
    lossy: "links lose 50 %\nc1 puts 3\nrun 1 s",
  },
};
