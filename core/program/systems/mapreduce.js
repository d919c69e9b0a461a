// MapReduce (Dean and Ghemawat 2004), counting words.
//
// The master m1 hands out the map tasks M1 to M4, and then the reduce tasks R1 and R2. A map task
// leaves its output at its worker. A reduce task fetches its part of every map's output, writes a
// temporary file to the store f1, and renames it. The one answer to any failure is to run a task
// again. That is safe, because tasks are deterministic and only one attempt's output counts.

/** @import { Message, Node, Program, Snapshot } from "quorum-playground/program" */
/**
 * @typedef {[word: string, count: number][]} Pairs
 * @typedef {{ task: string, worker: string, number: number }} Attempt Attempts are numbered from 1.
 * @typedef {Attempt & { sources: Attempt[] }} Assignment With the maps that a reduce task reads.
 *
 * @typedef {object} Job What a worker is doing.
 * @property {Assignment} attempt
 * @property {"map" | "fetch" | "reduce" | "write" | "done" | "failed"} phase
 * @property {Attempt[]} unfetched
 * @property {Pairs} pairs What it has fetched.
 *
 * @typedef {object} State
 * @property {number} attempts At the master, how many it has started.
 * @property {Assignment[]} running
 * @property {Attempt[]} completed
 * @property {string[]} silent The workers that have not answered the last ping.
 * @property {string[]} failed
 * @property {number | null} finishedMs
 * @property {Job | null} job At a worker.
 * @property {Record<string, Pairs>} outputs At a worker, those of its map tasks. A crash loses them.
 * @property {number} served How many fetches it has answered.
 * @property {Record<string, Pairs>} files At the store.
 */

const MASTER = "m1";
const STORE = "f1";
const PING_MS = 200;
/** How long a reduce task waits for another worker or for the store. */
const STALL_MS = 150;
const OVERVIEW = "MapReduce §3.1";
const FAULTS = "MapReduce §3.3";
const BACKUPS = "MapReduce §3.6";
const ADDITION = "an addition to MapReduce §3.3";

// ---- The user's job ----

/** Returns the input of each map task. @returns {Record<string, string>} */
function splits() {
  return { M1: "to be or", M2: "not to be", M3: "to do is", M4: "to be" };
}

/** @type {(text: string) => Pairs} */
function map(text) {
  return text.split(" ").map((word) => [word, 1]);
}

/** Returns the reduce task of a word. @param {string} word */
function partition(word) {
  return word < "n" ? "R1" : "R2";
}

/** @type {(word: string, counts: number[]) => Pairs[number]} */
function reduce(word, counts) {
  return [word, counts.reduce((sum, count) => sum + count)];
}

// ---- The master ----

/** @type {(state: State, tasks: string[]) => string[]} */
function incomplete({ completed }, tasks) {
  return tasks.filter((task) => !completed.some((attempt) => attempt.task === task));
}

/** Gives a task to each free worker. @param {Node<State>} node */
function schedule(node) {
  const { state } = node;
  const [maps, reduces] = [
    incomplete(state, Object.keys(splits())),
    incomplete(state, ["R1", "R2"]),
  ];
  if (reduces.length === 0) return finish(node);
  const tasks = maps.length > 0 ? maps : reduces;
  const withAttempts = (/** @type {number} */ count) => {
    return tasks.find((task) => state.running.filter((own) => own.task === task).length === count);
  };
  for (const worker of node.nodes.slice(2)) {
    if (state.failed.includes(worker) || state.running.some((own) => own.worker === worker)) {
      continue;
    }
    const idle = withAttempts(0);
    const task = idle ?? (node.params.backups ? withAttempts(1) : undefined);
    if (!task) return;
    const sources = maps.length > 0 ? [] : state.completed.filter((own) => isMap(own.task));
    const attempt = { task, worker, number: (state.attempts += 1), sources };
    state.running.push(attempt);
    node.send(worker, { type: "assign", attempt });
    if (idle) node.why(`assigns ${task} to ${worker}`, OVERVIEW);
    else node.why(`starts a backup of ${task} at ${worker}`, BACKUPS, "key");
  }
}

/** @param {Node<State>} node */
function finish(node) {
  if (node.state.finishedMs !== null) return;
  node.state.finishedMs = node.now();
  node.clearTimer("check");
  node.why("finishes the job", OVERVIEW, "key");
}

/**
 * Makes completed map tasks idle again. A reduce task's output is safe in the store.
 *
 * @type {(node: Node<State>, isLost: (attempt: Attempt) => boolean) => void}
 */
function resetMaps(node, isLost) {
  if (node.params.keepMaps || node.state.finishedMs !== null) return;
  const lost = node.state.completed.filter((attempt) => isMap(attempt.task) && isLost(attempt));
  node.state.completed = node.state.completed.filter((attempt) => !lost.includes(attempt));
  for (const { task, worker } of lost) {
    node.why(
      `resets a completed map: the output of ${task} is out of reach at ${worker}`,
      FAULTS,
      "key",
    );
  }
}

/** @param {Node<State>} node */
function check(node) {
  const { state } = node;
  for (const worker of state.silent.filter((id) => !state.failed.includes(id))) {
    state.failed.push(worker);
    state.running = state.running.filter((attempt) => attempt.worker !== worker);
    node.why(`marks ${worker} as failed: it has not answered a ping`, FAULTS, "key");
    resetMaps(node, (attempt) => attempt.worker === worker);
  }
  state.silent = node.nodes.slice(2);
  // A ping repeats the assignment, in case that or its report was lost.
  for (const worker of state.silent) {
    node.send(worker, {
      type: "ping",
      attempt: state.running.find((own) => own.worker === worker) ?? null,
    });
  }
  node.why("pings the workers", FAULTS, "routine");
  node.setTimer("check", PING_MS);
  schedule(node);
}

/** @type {(node: Node<State>, msg: Message) => void} */
function report(node, { type, task, src: worker, number, unfetched }) {
  const { state } = node;
  state.running = state.running.filter((attempt) => attempt.number !== number);
  const earlier = state.completed.filter((attempt) => attempt.task === task);
  if (type === "failed") {
    node.why(`learns that ${task} has failed at ${worker}`, FAULTS);
    resetMaps(node, (attempt) => unfetched.includes(attempt.number));
  } else if (earlier.some((attempt) => attempt.number === number)) {
    node.why(`already has this report of ${task}`, FAULTS, "routine");
  } else if (earlier.length > 0 && !(node.params.bothAttempts && isMap(task))) {
    node.why(
      `ignores the ${task} of ${worker}, because another attempt has completed`,
      FAULTS,
      "key",
    );
  } else {
    state.completed.push({ task, worker, number });
    node.why(`marks ${task} as completed at ${worker}`, OVERVIEW);
  }
  schedule(node);
}

// ---- The workers ----

/** Groups pairs by their key, and reduces each group. @type {(pairs: Pairs) => Pairs} */
function reduceAll(pairs) {
  const groups = [...Map.groupBy(pairs, ([word]) => word)];
  return groups.map(([word, group]) => reduce(word, group.map(([, count]) => count))).sort();
}

/** @type {(node: Node<State>, attempt: Assignment) => void} */
function begin(node, attempt) {
  const { task, number, sources } = attempt;
  const latest = node.state.job;
  if (latest && latest.attempt.number >= number) return reportIfEnded(node, latest);
  node.state.job = { attempt, phase: isMap(task) ? "map" : "fetch", unfetched: sources, pairs: [] };
  node.clearTimer(isMap(task) ? "stall" : "compute");
  if (isMap(task)) {
    node.setTimer("compute", node.params.mapMs);
    return node.why(`starts ${task} on “${splits()[task]}”`, OVERVIEW);
  }
  for (const source of sources) node.send(source.worker, { type: "fetch", task, number, source });
  node.setTimer("stall", STALL_MS);
  node.why(`starts ${task}, and fetches its part of each map's output`, OVERVIEW);
}

/** @type {(node: Node<State>, job: Job) => void} */
function compute(node, job) {
  const { task, number } = job.attempt;
  if (job.phase === "map") {
    node.state.outputs[task] = map(splits()[task] ?? "");
    node.why(`has mapped ${task}, and keeps the output on its own disk`, OVERVIEW);
    return end(node, job, "done");
  }
  const file = node.params.noRename ? task : `${task}.tmp${number}`;
  const pairs = reduceAll(job.pairs);
  job.phase = "write";
  node.send(STORE, { type: "write", task, number, file, pairs });
  node.setTimer("stall", STALL_MS);
  node.why(`has reduced ${task} to ${show(pairs)}, and writes that to ${file}`, OVERVIEW);
}

/** @type {(node: Node<State>, job: Job, phase: "done" | "failed") => void} */
function end(node, job, phase) {
  job.phase = phase;
  node.clearTimer("stall");
  reportIfEnded(node, job);
}

/** @type {(node: Node<State>, job: Job) => void} */
function reportIfEnded(node, { attempt: { task, number }, phase, unfetched }) {
  if (phase !== "done" && phase !== "failed") return;
  node.send(MASTER, {
    type: phase,
    task,
    number,
    unfetched: unfetched.map((source) => source.number),
  });
}

/**
 * Makes a handler for the replies to a worker's current attempt, in one of its phases.
 *
 * @param {Job["phase"]} phase
 * @param {(node: Node<State>, job: Job, msg: Message) => void} handle
 * @returns {(node: Node<State>, msg: Message) => void}
 */
function during(phase, handle) {
  return (node, msg) => {
    const { job } = node.state;
    if (job?.phase === phase && job.attempt.number === msg.number) handle(node, job, msg);
    else node.why(`no longer waits for this reply about ${msg.task}`, FAULTS, "routine");
  };
}

/** @param {string} task */
function isMap(task) {
  return task.startsWith("M");
}

/** @type {Program<State>} */
const algorithm = {
  state: {
    ...{ attempts: 0, running: [], completed: [], silent: [], failed: [], finishedMs: null },
    ...{ job: null, outputs: {}, served: 0, files: {} },
  },
  durable: ["attempts", "running", "completed", "failed", "finishedMs", "served", "files"],
  start(node) {
    if (node.id !== MASTER || node.state.finishedMs !== null) return;
    node.setTimer("check", PING_MS);
    schedule(node);
  },
  timers: {
    check,
    compute: (node) => node.state.job && compute(node, node.state.job),
    stall(node) {
      if (!node.state.job) return;
      node.why(`gives up ${node.state.job.attempt.task}: a reply is overdue`, ADDITION, "key");
      end(node, node.state.job, "failed");
    },
  },
  on: {
    assign: (node, { attempt }) => begin(node, attempt),
    fetch(node, { src, task, number, source }) {
      const pairs = node.state.outputs[source.task]?.filter(([word]) => partition(word) === task);
      if (!pairs) return node.why(`no longer has the output of ${source.task}`, FAULTS, "key");
      node.state.served += 1;
      node.send(src, { type: "fetch_ok", task, number, source, pairs });
      node.why(
        `sends ${src} the words of ${source.task} that belong to ${task}`,
        OVERVIEW,
        "routine",
      );
    },
    write(node, { src, task, number, file, pairs }) {
      // An attempt has its temporary file to itself, and begins it afresh.
      const earlier = (file === task && node.state.files[file]) || [];
      node.state.files[file] = [...earlier, ...pairs];
      node.send(src, { type: "write_ok", task, number, file });
      node.why(`stores the lines in ${file}`, OVERVIEW);
    },
    ping(node, { attempt }) {
      node.send(MASTER, { type: "ping_ok" });
      if (attempt) begin(node, attempt);
      node.why("answers the ping", FAULTS, "routine");
    },
    done: report,
    failed: report,
    rename(node, { src, task, number, file }) {
      const { [String(file)]: pairs, ...others } = node.state.files;
      if (pairs) node.state.files = { ...others, [task]: pairs };
      node.send(src, { type: "rename_ok", task, number });
      node.why(`renames ${file} to ${task}, in one atomic step`, FAULTS, "key");
    },
    fetch_ok: during("fetch", (node, job, { task, source, pairs }) => {
      if (!job.unfetched.some(({ number }) => number === source.number)) {
        return node.why(`already has ${source.task}`, OVERVIEW, "routine");
      }
      job.pairs.push(...pairs);
      job.unfetched = job.unfetched.filter(({ number }) => number !== source.number);
      if (job.unfetched.length > 0) {
        return node.why(`has fetched ${source.task} for ${task}`, OVERVIEW, "routine");
      }
      job.phase = "reduce";
      node.clearTimer("stall");
      node.setTimer("compute", node.params.reduceMs);
      node.why(`has the output of every map, and starts to reduce ${task}`, OVERVIEW);
    }),
    write_ok: during("write", (node, job, { task, number, file }) => {
      node.why(`has written ${file}`, FAULTS);
      if (node.params.noRename) return end(node, job, "done");
      node.send(STORE, { type: "rename", task, number, file });
      node.setTimer("stall", STALL_MS);
    }),
    rename_ok: during("write", (node, job, { task }) => {
      node.why(`has completed ${task}, and tells the master`, OVERVIEW);
      end(node, job, "done");
    }),
    ping_ok(node, { src }) {
      const { state } = node;
      if (state.failed.includes(src)) node.why(`hears from ${src} again`, FAULTS, "key");
      else node.why(`has the answer of ${src}`, FAULTS, "routine");
      state.silent = state.silent.filter((id) => id !== src);
      state.failed = state.failed.filter((id) => id !== src);
      schedule(node);
    },
  },
};

// ---- Requirements and presentation ----

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "MapReduce",
  nodes: { m: 1, f: 1, w: 3 },
  params: {
    n: { max: 5, title: "Workers" },
    mapMs: { default: 200, min: 10, max: 400, title: "Time of a map task (ms)" },
    reduceMs: { default: 200, min: 10, max: 400, title: "Time of a reduce task (ms)" },
    backups: {
      default: false,
      title: "Backup tasks",
      help: `Once no task of a phase is idle, free workers run second attempts of the remaining
        ones.`,
    },
    keepMaps: {
      breaks: "liveness",
      title: "Never repeat a completed map",
      help: "The master forgets that a map's output is lost with its worker.",
    },
    bothAttempts: {
      breaks: "correct output",
      title: "Count every attempt of a map",
      help: "If a map task completes twice, the reduce tasks read both outputs.",
    },
    noRename: {
      breaks: "correct output",
      title: "Write directly to the final file",
      help: "Every attempt of a reduce task appends to the same file.",
    },
  },
  faults: ["crash", "pause", "partition", "delay", "loss", "duplication"],
  tolerates: 2,
  settleMs: 3500,
  always: {
    "correct output"([, store]) {
      const wrong = ["R1", "R2"].find((task) => {
        const file = store?.state.files[task];
        return file && show(file) !== show(expected(task));
      });
      return (
        !wrong ||
        `${wrong} has ${show(store?.state.files[wrong] ?? [])} instead of ${show(expected(wrong))}`
      );
    },
  },
  eventually: {
    "the job finishes, if the master, the store and one worker run"([master, store, ...workers]) {
      const canFinish = master?.up && store?.up && workers.some(({ up }) => up);
      const isDone =
        master?.state.finishedMs !== null && store?.state.files.R1 && store.state.files.R2;
      return !canFinish || Boolean(isDone) || "the job has not finished";
    },
  },
  sometimes: { "a task is started again": ([master]) => (master?.state.attempts ?? 0) > 6 },
  measures: {
    time: {
      title: "Time of the job",
      help: `Until the master knows that both reduce tasks have completed. A message takes about 15
        ms.`,
      unit: "ms",
      value: ([master]) => master?.state.finishedMs,
      formula: "⌈M/W⌉·(map + 2 messages) + ⌈R/W⌉·(reduce + 8 messages)",
      theory(_, { params: { n, mapMs, reduceMs, backups }, crashes }) {
        if (backups || crashes.length > 0) return null;
        return Math.ceil(4 / n) * (mapMs + 30) + Math.ceil(2 / n) * (reduceMs + 120);
      },
    },
    fetches: {
      title: "Fetches",
      help: `The parts of map outputs that workers have served, also to themselves, when the job is
        done.`,
      value: (nodes) =>
        nodes[0]?.state.finishedMs && nodes.reduce((sum, { state }) => sum + state.served, 0),
      formula: "M·R",
      theory: (_, { params, crashes }) => (params.backups || crashes.length > 0 ? null : 4 * 2),
    },
    attempts: {
      title: "Attempts",
      help: "The attempts that the master has started for the six tasks.",
      value: ([master]) => master?.state.attempts,
    },
  },
  about: {
    group: "Scale",
    question: "How does a long computation survive its machines?",
    without: "One crashed or slow worker holds up the whole job.",
    summary: "Deterministic tasks can simply be run again, as long as only one attempt counts.",
    sources: [
      {
        title: "Dean and Ghemawat, MapReduce: Simplified Data Processing on Large Clusters, 2004",
        url: "https://www.usenix.org/legacy/events/osdi04/tech/full_papers/dean/dean.pdf",
      },
    ],
    simplifications: [
      `The job counts eleven words, with M = 4 and R = 2. Computing is a timer, which a slow clock
        stretches.`,
      `Reduce tasks start only when every map has completed. In the paper they fetch while maps
        still run.`,
      `A reduce task that cannot fetch gives up, and the master runs those maps again. In the paper
        only the pings detect failures. Both timeouts are fixed, so links of 75 ms stop the job.`,
      "A worker that restarts has lost its map outputs.",
      `A master that restarts continues from its disk. The paper proposes checkpoints, but aborts
        the job.`,
      "The store is one node in place of GFS. There is no locality, and there are no combiners.",
    ],
    properties: {
      "correct output": "Each final file holds exactly what a sequential count would give.",
      "a task is started again": "The master has started more attempts than there are tasks.",
    },
    keywords: ["Hadoop", "batch processing", "straggler", "re-execution", "word count", "shuffle"],
  },
  scenarios: {
    "lost-map": {
      title: "A completed map is lost",
      caption:
        "w2 crashes after M2, before anyone has fetched its output. The master runs M2 again.",
      run: "run 250 ms\ncrash w2\nuntil m1 finishes",
    },
    "no-failures": {
      title: "Four maps, two reduces",
      caption:
        "Three workers need two waves for four maps. Reducing needs the output of every map.",
      run: "until m1 finishes",
    },
    "reduce-survives": {
      title: "A completed reduce survives",
      caption: "w1 crashes after R1. Its output is in the store, so R1 is not repeated.",
      run: `until w2 starts to reduce
        pause w2
        until w1 has completed
        crash w1
        resume w2
        until m1 finishes`,
    },
    straggler: {
      title: "One slow worker holds up the job",
      caption: "w2 runs at a fifth of the speed. It answers every ping, so nobody takes over.",
      run: "clock of w2 runs at 20 %\nuntil m1 finishes",
    },
    backup: {
      title: "A backup overtakes the straggler",
      caption: "A free worker runs the same task, and the first attempt to complete counts.",
      params: { backups: true },
      run: "clock of w2 runs at 20 %\nuntil m1 finishes",
    },
    "keep-maps": {
      title: "The job never ends",
      caption: "The reduce tasks ask again and again for an output that is gone.",
      params: { keepMaps: true, n: 2 },
      run: "run 250 ms\ncrash w2\nrun 3600 ms",
    },
    "both-attempts": {
      title: "Words are counted twice",
      caption: "w2 was only paused, so M2 completes twice. The reduce tasks read both outputs.",
      params: { bothAttempts: true },
      run: `clock of w3 runs at 25 %
        run 200 ms
        pause w2
        until m1 marks w2 as failed
        run 150 ms
        resume w2
        until m1 finishes`,
    },
    "no-rename": {
      title: "Two attempts write one file",
      caption: "R1 and its backup both append their lines.",
      params: { noRename: true, backups: true, n: 4 },
      run: "until m1 finishes\nrun at most 100 ms",
    },
  },
  show: { arrangement: "hub", steps: 400, label, topology },
  figure,
  questions: questions(),
};

/** Returns what one machine would compute for a reduce task. @param {string} task */
function expected(task) {
  return reduceAll(map(Object.values(splits()).join(" "))).filter(
    ([word]) => partition(word) === task,
  );
}

/** @param {Pairs} pairs */
function show(pairs) {
  return `“${pairs.map((pair) => pair.join(" ")).join(", ")}”`;
}

// ---- Pictures ----

/**
 * @import { Body, Card, DrawnRun, Figure, FigureRun, IntervalRow, Topology }
 *   from "quorum-playground/program"
 */

/** @param {Body} body */
function label({ type, task, attempt, source, file }) {
  if (type === "assign") return `run ${attempt.task}`;
  if (type === "fetch") return `fetch ${source.task} for ${task}`;
  if (type === "fetch_ok") return `${source.task} for ${task}`;
  if (type === "done" || type === "failed") return `${task} ${type}`;
  return type === "write" || type === "rename" ? `${type} ${file}` : type.replace("_", " ");
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes) {
  const master = /** @type {State} */ (nodes[0]?.state);
  const isMapping = incomplete(master, Object.keys(splits())).length > 0;
  const current = master.finishedMs !== null ? "done" : isMapping ? "map" : "reduce";
  return {
    cards: nodes.map((node) => card(node, master)),
    phases: { title: "job", names: ["map", "reduce", "done"], current },
  };
}

/** @type {(node: Snapshot<State>, master: State) => Card} */
function card({ id, state: { job, outputs, files } }, master) {
  if (id === MASTER) {
    const count = new Set(master.completed.map(({ task }) => task)).size;
    return { role: "master", leader: true, value: `${count} of 6 tasks done` };
  }
  if (id === STORE) {
    return {
      role: "file store",
      value: `output: ${["R1", "R2"].filter((task) => files[task]).join(" ") || "none"}`,
    };
  }
  const isBusy = job && job.phase !== "done" && job.phase !== "failed";
  return {
    role: master.failed.includes(id) ? "marked failed" : "worker",
    value: `holds ${Object.keys(outputs).join(" ") || "nothing"}`,
    epoch: isBusy
      ? { text: `${job.attempt.task}: ${job.phase}`, tone: isMap(job.attempt.task) ? 0 : 1 }
      : null,
  };
}

/**
 * Returns a bar for each attempt of a worker, with what the master makes of it.
 *
 * @type {(worker: string, master: State, run: FigureRun<State>) => IntervalRow["bars"]}
 */
function barsOf(worker, master, run) {
  /** @type {{ step: number, atMs: number, node: string, state?: State }[]} */
  const events = [...run.steps, ...run.crashes]
    .filter(({ node }) => node === worker)
    .sort((a, b) => a.step - b.step);
  const busyWith = (/** @type {State | undefined} */ state) => {
    return state?.job && state.job.phase !== "done" && state.job.phase !== "failed"
      ? state.job.attempt
      : null;
  };
  return events.flatMap(({ atMs: fromMs, state }, index) => {
    const attempt = busyWith(state);
    if (!attempt || busyWith(events[index - 1]?.state)?.number === attempt.number) return [];
    const next = events
      .slice(index)
      .find((event) => busyWith(event.state)?.number !== attempt.number);
    const isIn = (/** @type {Attempt[]} */ all) =>
      all.some(({ number }) => number === attempt.number);
    const hasSucceeded = next?.state?.job?.phase === "done";
    const isOpen = !next || (hasSucceeded && isIn(master.running));
    const look = hasSucceeded && isIn(master.completed) ? "solid" : isOpen ? "outline" : "struck";
    const wasCompleted = run.steps.some((step) => isIn(step.state.completed));
    const failure = next?.state ? "given up" : "crashed";
    const fate = !hasSucceeded ? failure : wasCompleted ? "reset" : "not recorded";
    const note = look === "struck" ? fate : splits()[attempt.task];
    return [
      {
        fromMs,
        toMs: next?.atMs,
        text: attempt.task,
        note,
        look,
        tone: isMap(attempt.task) ? 0 : 1,
      },
    ];
  });
}

/** @type {(nodes: Snapshot<State>[], run: FigureRun<State> & DrawnRun<State>) => Figure} */
function figure(nodes, run) {
  const [master, store] = /** @type {[State, State]} */ (nodes.map(({ state }) => state));
  /** @type {IntervalRow[]} */
  const rows = nodes.slice(2).map(({ id }) => {
    return {
      text: id,
      faultsOf: id,
      highlighted: id === run.current?.node,
      bars: barsOf(id, master, run),
    };
  });
  const harmful = run.violations.length > 0;
  const stored = run.steps.filter(({ node }) => node === STORE);
  const marks = ["R1", "R2"].flatMap((text) => {
    const sizes = stored.map(({ state }) => state.files[text]?.length);
    const changes = stored.filter((_, index) => sizes[index] !== sizes[index - 1]);
    return changes.map(({ atMs }) => ({ atMs, text, look: /** @type {const} */ ("solid"), tone: 1 }));
  });
  // What a node was doing is known only from its first step on.
  const firstTimes = nodes.slice(2).map(({ id }) => run.steps.find(({ node }) => node === id)?.atMs);
  const fromMs = run.sinceMs && Math.max(...firstTimes.map((atMs) => atMs ?? run.sinceMs));
  const files = ["R1", "R2"].flatMap((task) =>
    store.files[task] ? `${task} has ${show(store.files[task])}.` : [],
  );
  const left = incomplete(master, [...Object.keys(splits()), "R1", "R2"]);
  const progress =
    master.finishedMs === null ? `Not completed: ${left.join(", ")}.` : "The job is done.";
  return {
    title: `The ${fromMs ? "latest " : ""}attempts of each worker`,
    intervals: {
      fromMs,
      untilMs: Math.max(800, Math.ceil(run.nowMs / 200) * 200),
      rows: [...rows, { text: STORE, marks }],
    },
    legend: [
      { text: "in progress" },
      { text: "completed map", look: "solid", tone: 0 },
      { text: "completed reduce", look: "solid", tone: 1 },
      { text: "not counted by the master", look: "struck" },
    ],
    conclusion: harmful
      ? `${run.violations[0]?.replace(/^after/, "After")}.`
      : [progress, ...files].join(" "),
    harmful,
  };
}

// ---- Questions ----

/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  /** @type {import("quorum-playground/program").Question["bounds"]} */
  const bounds = {
    faults: 2,
    allow: ["crash", "pause"],
    operations: 0,
    randomRuns: 12,
    steps: 160,
    maxStates: 0,
  };
  const noFaults = { ...bounds, faults: 0, randomRuns: 3, steps: 250 };
  return [
    {
      id: "wrong-count",
      question: "Can crashes or pauses of workers make a count wrong?",
      keywords: "duplicate, exactly once, correct output, re-execution, twice",
      condition: "correct-output has failed",
      bounds,
      no: `The master records one attempt of each map, and a rename replaces the whole file with
        equal contents.`,
    },
    {
      id: "map-again",
      question: "Can a map task that has completed have to run again?",
      keywords: "re-execution, lost output, local disk, idle, worker crashes",
      start: ["run 250 ms", "crash w2"],
      condition: "m1 resets a completed map",
      bounds: noFaults,
      outcome: "the master makes the completed M2 idle again",
      yes: "Its output was only at the worker that has failed.",
    },
    {
      id: "completes-twice",
      question: "Can one task complete twice?",
      keywords: "duplicate, false suspicion, slow worker, at least once, pause",
      start: ["run 100 ms", "pause w2", "run 800 ms", "resume w2"],
      condition: "m1 ignores",
      bounds: noFaults,
      outcome: "the master gets a second report of one task, and ignores it",
      yes: `A worker that misses a ping may be alive. Tasks run at least once, and only their output
        counts once.`,
    },
    {
      id: "one-worker",
      question: "Can the job finish with only one of three workers?",
      keywords: "fault tolerance, survive, crash, majority, quorum",
      start: ["run 250 ms", "crash w1, w2"],
      condition: "m1 finishes while w1, w2 are crashed",
      bounds: noFaults,
      outcome: "w3 has done the rest, and the job finishes",
      yes: "Workers hold nothing that cannot be computed again, so no quorum is needed.",
    },
    {
      id: "no-master",
      question: "If the master crashes during the maps, can a reduce task start?",
      keywords: "single point of failure, coordinator crashes, progress",
      start: ["run 100 ms", "crash m1"],
      condition: "a server fetches its part while m1 is crashed",
      bounds: noFaults,
      no: "Only the master assigns tasks, and only it knows where the map outputs are.",
    },
    {
      id: "no-rename",
      question: "Without the atomic rename, can a backup task corrupt the output?",
      keywords: "temporary file, duplicate lines, speculative execution, variant",
      with: "noRename on, backups on, n 4",
      condition: "correct-output has failed",
      bounds: noFaults,
      yes: `Both attempts append to the final file. With a rename, the second would only replace the
        first.`,
    },
  ];
}
