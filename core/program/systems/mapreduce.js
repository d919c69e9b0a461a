// MapReduce (Dean and Ghemawat 2004), counting words.
//
// The master m1 hands out the map tasks M1, M2, …, and then the reduce tasks R1, R2, …. A map task
// leaves its output at its worker. A reduce task fetches its partition of every map's output, writes
// a temporary file to the store f1, and renames the file. When a worker fails, the master runs tasks
// again. That is safe, because tasks are deterministic and only one attempt's output counts.

// #region Types and constants
/** @import { Message, Node, Program, Run, Snapshot, Witness } from "quorum-playground/program" */
/**
 * @typedef {Node["params"]} Params
 * @typedef {(node: Node<State>, msg: Message) => void} Handler
 * @typedef {(node: Node<State>, job: Job, msg: Message) => void} ReplyHandler
 * @typedef {(nodes: Snapshot<State>[], run: Run) => true | Witness} Property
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
 * @property {number} attempts
 * @property {Assignment[]} running
 * @property {Attempt[]} completed
 * @property {string[]} silent
 * @property {string[]} failed
 * @property {number | null} finishedMs
 * @property {Job | null} job
 * @property {Record<string, Pairs>} outputs
 * @property {number} served
 * @property {Record<string, Pairs>} files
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
// #endregion

// ---- The user's job ----

const INPUT = "to be or not to be to do is to be";

/** @type {(text: string) => Pairs} */
function map(text) {
  return text.split(" ").map((word) => [word, 1]);
}

/** @type {(word: string, counts: number[]) => Pairs[number]} */
function reduce(word, counts) {
  return [word, counts.reduce((sum, count) => sum + count)];
}

// ---- The master ----

/** Gives a task to each free worker. @param {Node<State>} node */
function schedule(node) {
  const { state } = node;
  const maps = incomplete(state, allMaps(node.params));
  const reduces = incomplete(state, allReduces(node.params));
  if (reduces.length === 0) return finish(node);
  const tasks = maps.length > 0 ? maps : reduces;
  const withAttempts = (/** @type {number} */ count) => {
    return tasks.find((task) => state.running.filter((own) => own.task === task).length === count);
  };
  for (const worker of node.nodes.slice(2)) {
    if (state.failed.includes(worker) || state.running.some((own) => own.worker === worker)) {
      continue;
    }
    // An idle task comes first. Otherwise a task with only one attempt may get a backup.
    const idle = withAttempts(0);
    const task = idle ?? (node.params.backups ? withAttempts(1) : undefined);
    if (!task) return;
    const sources = maps.length > 0 ? [] : state.completed.filter((own) => isMap(own.task));
    state.attempts += 1;
    const attempt = { task, worker, number: state.attempts, sources };
    state.running.push(attempt);
    node.send(worker, { type: "assign", attempt });
    node.check(idle ? `${task} is idle` : `no task of this phase is idle, and it lists ${task} as in progress`, true);
    if (idle) node.why(`assigns ${task} to ${worker}`, OVERVIEW);
    else node.why(`starts a backup of ${task} at ${worker}`, BACKUPS, { began: "backup task" });
  }
}

const masterState = {
  attempts: 0, // How many attempts have been started.
  running: [], // The attempts in progress.
  completed: [], // The attempts whose output counts. A task in neither list is idle.
  silent: [], // The workers that have not answered the last ping.
  failed: [], // The workers that are marked as failed.
  finishedMs: null,
};

/** @param {Node<State>} node */
function startMaster(node) {
  if (node.id !== MASTER || node.state.finishedMs !== null) return;
  node.setTimer("check", PING_MS);
  schedule(node);
}

/** @type {(state: State, tasks: string[]) => string[]} */
function incomplete({ completed }, tasks) {
  return tasks.filter((task) => !completed.some((attempt) => attempt.task === task));
}

/** @param {Node<State>} node */
function finish(node) {
  if (node.state.finishedMs !== null) return;
  node.state.finishedMs = node.now();
  node.clearTimer("check");
  node.why("finishes the job", OVERVIEW, { decided: "job done" });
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
      { lost: "map reset" },
    );
  }
}

/** Marks the silent workers as failed, and pings all workers. @param {Node<State>} node */
function pingWorkers(node) {
  const { state } = node;
  for (const worker of state.silent.filter((id) => !state.failed.includes(id))) {
    state.failed.push(worker);
    state.running = state.running.filter((attempt) => attempt.worker !== worker);
    node.check(`${worker} has been silent since the last ping`, true);
    node.why(`marks ${worker} as failed: it has not answered a ping`, FAULTS, { lost: "marked as failed" });
    resetMaps(node, (attempt) => attempt.worker === worker);
  }
  state.silent = node.nodes.slice(2);
  // A ping repeats the assignment, in case the assignment or the report was lost.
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

/** Handles the end of an attempt. Only the first completion of a task counts. @type {Handler} */
function onReport(node, { type, task, src: worker, number, unfetched }) {
  const { state } = node;
  const wasRunning = state.running.some((attempt) => attempt.number === number);
  state.running = state.running.filter((attempt) => attempt.number !== number);
  const earlier = state.completed.filter((attempt) => attempt.task === task);
  const acceptsAny = node.params.bothAttempts && isMap(task);
  const listing = `it lists ${earlier.length > 0 ? "a" : "no"} completed attempt of ${task}`;
  if (type === "failed") {
    if (wasRunning) node.why(`learns that ${task} has failed at ${worker}`, FAULTS);
    else node.why(`learns that an old attempt of ${task} has failed at ${worker}`, FAULTS);
    resetMaps(node, (attempt) => unfetched.includes(attempt.number));
  } else if (earlier.some((attempt) => attempt.number === number)) {
    node.why(`already has this report of ${task}`, FAULTS, "routine");
  } else if (!node.check(listing, earlier.length === 0, acceptsAny)) {
    node.why(`ignores the ${task} of ${worker}, because another attempt has completed`, FAULTS, {
      event: "duplicate ignored",
    });
  } else {
    state.completed.push({ task, worker, number });
    node.why(`marks ${task} as completed at ${worker}`, OVERVIEW);
  }
  schedule(node);
}

/** Notes that a worker is alive. @type {Handler} */
function onPingReply(node, { src }) {
  const { state } = node;
  if (state.failed.includes(src)) node.why(`hears from ${src} again`, FAULTS, { event: "worker returns" });
  else node.why(`has the answer of ${src}`, FAULTS, "routine");
  state.silent = state.silent.filter((id) => id !== src);
  state.failed = state.failed.filter((id) => id !== src);
  schedule(node);
}

// ---- The workers ----

const workerState = {
  job: null, // The latest attempt, and its progress.
  outputs: {}, // The output of each map task that ran here. A crash loses the outputs.
  served: 0, // How many fetches have been answered.
};

/** Begins a new attempt, or repeats a report. @type {(node: Node<State>, attempt: Assignment) => void} */
function begin(node, attempt) {
  const latest = node.state.job;
  if (latest && latest.attempt.number >= attempt.number) reportIfEnded(node, latest);
  else if (isMap(attempt.task)) beginMap(node, attempt);
  else beginReduce(node, attempt);
}

/** @type {Handler} */
function onAssign(node, { attempt }) {
  const isOld = attempt.number <= (node.state.job?.attempt.number ?? 0);
  node.check(["the assignment is new", "it has had this assignment or a later one"], !isOld);
  if (isOld) node.why(`skips an old assignment of ${attempt.task}`, FAULTS, "routine");
  begin(node, attempt);
}

/** Shows the master that this worker is alive. @type {Handler} */
function onPing(node, { attempt }) {
  node.send(MASTER, { type: "ping_ok" });
  if (attempt) begin(node, attempt);
  node.why("answers the ping", FAULTS, "routine");
}

/** Runs when the time for computing a task has passed. @param {Node<State>} node */
function onComputed(node) {
  const { job } = node.state;
  if (job?.phase === "map") finishMap(node, job);
  else if (job) writeOutput(node, job);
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
 * Returns a handler that ignores a reply unless it is for the current attempt, which must be in `phase`.
 *
 * @type {(phase: Job["phase"], handle: ReplyHandler) => Handler}
 */
function during(phase, handle) {
  return (node, msg) => {
    const { job } = node.state;
    if (job?.phase === phase && job.attempt.number === msg.number) handle(node, job, msg);
    else node.why(`no longer waits for this reply about ${msg.task}`, FAULTS, "routine");
  };
}

// ---- A worker with a map task ----

/** @type {(node: Node<State>, attempt: Assignment) => void} */
function beginMap(node, attempt) {
  node.state.job = { attempt, phase: "map", unfetched: [], pairs: [] };
  node.clearTimer("stall");
  node.setTimer("compute", node.params.mapMs);
  node.why(`starts ${attempt.task} on “${split(attempt.task, node.params)}”`, OVERVIEW);
}

/** @type {(node: Node<State>, job: Job) => void} */
function finishMap(node, job) {
  const { task } = job.attempt;
  node.state.outputs[task] = mapOutput(task, node.params);
  node.why(`has mapped ${task}, and keeps the output on its own disk`, OVERVIEW);
  end(node, job, "done");
}

/** Serves one partition of a map's output. @type {Handler} */
function onFetch(node, { src, task, number, source }) {
  const output = node.state.outputs[source.task];
  node.check(`the output of ${source.task} is ${output ? "on" : "gone from"} its disk`, Boolean(output));
  if (!output) {
    return node.why(`no longer has the output of ${source.task}`, FAULTS, { lost: "output missing" });
  }
  const pairs = partFor(output, task, node.params);
  node.state.served += 1;
  node.send(src, { type: "fetch_ok", task, number, source, pairs });
  node.why(`sends ${src} the words of ${source.task} that belong to ${task}`, OVERVIEW, "routine");
}

// ---- A worker with a reduce task: fetch, reduce, write, rename ----

/** @type {(node: Node<State>, attempt: Assignment) => void} */
function beginReduce(node, attempt) {
  const { task, number, sources } = attempt;
  node.state.job = { attempt, phase: "fetch", unfetched: sources, pairs: [] };
  node.clearTimer("compute");
  for (const source of sources) node.send(source.worker, { type: "fetch", task, number, source });
  node.setTimer("stall", STALL_MS);
  node.why(`starts ${task}, and fetches its part of each map's output`, OVERVIEW);
}

/** @type {ReplyHandler} */
function onFetched(node, job, { task, source, pairs }) {
  if (!job.unfetched.some(({ number }) => number === source.number)) {
    return node.why(`already has ${source.task}`, OVERVIEW, "routine");
  }
  job.pairs.push(...pairs);
  job.unfetched = job.unfetched.filter(({ number }) => number !== source.number);
  const all = job.attempt.sources.length;
  const count = `${all - job.unfetched.length} of ${all} map outputs`;
  if (!node.check([`it has ${count}`, `it has only ${count}`], job.unfetched.length === 0)) {
    return node.why(`has fetched ${source.task} for ${task}, and waits`, OVERVIEW, "routine");
  }
  job.phase = "reduce";
  node.clearTimer("stall");
  node.setTimer("compute", node.params.reduceMs);
  node.why(`has the output of every map, and starts to reduce ${task}`, OVERVIEW);
}

/** @type {(node: Node<State>, job: Job) => void} */
function writeOutput(node, job) {
  const { task, number } = job.attempt;
  const file = node.params.noRename ? task : `${task}.tmp${number}`;
  const pairs = reduceAll(job.pairs);
  job.phase = "write";
  node.send(STORE, { type: "write", task, number, file, pairs });
  node.setTimer("stall", STALL_MS);
  node.why(`has reduced ${task} to “${list(pairs)}”, and writes that to ${file}`, OVERVIEW);
}

/** @type {ReplyHandler} */
function onWritten(node, job, { task, number, file }) {
  node.why(`has written ${file}`, FAULTS);
  if (node.params.noRename) return end(node, job, "done");
  node.send(STORE, { type: "rename", task, number, file });
  node.setTimer("stall", STALL_MS);
}

/** @type {ReplyHandler} */
function onRenamed(node, job, { task }) {
  node.why(`has completed ${task}, and tells the master`, OVERVIEW);
  end(node, job, "done");
}

/** @param {Node<State>} node */
function giveUp(node) {
  if (!node.state.job) return;
  node.why(`gives up ${node.state.job.attempt.task}: a reply is overdue`, ADDITION, { lost: "task given up" });
  end(node, node.state.job, "failed");
}

// ---- The file store ----

const storeState = {
  files: {}, // The lines of each file. A final file has the name of its reduce task.
};

/** Writes a temporary file, or appends to a final file. @type {Handler} */
function onWrite(node, { src, task, number, file, pairs }) {
  // An attempt has its temporary file to itself, and begins it afresh.
  const earlier = (file === task && node.state.files[file]) || [];
  node.state.files[file] = [...earlier, ...pairs];
  node.send(src, { type: "write_ok", task, number, file });
  node.why(`stores the lines in ${file}`, OVERVIEW);
}

/** Replaces a final file with a temporary file. @type {Handler} */
function onRename(node, { src, task, number, file }) {
  const { [String(file)]: pairs, ...others } = node.state.files;
  if (pairs) node.state.files = { ...others, [task]: pairs };
  node.send(src, { type: "rename_ok", task, number });
  node.check([`${file} exists`, `${file} is gone`], pairs !== undefined);
  if (pairs) node.why(`renames ${file} to ${task}, in one atomic step`, FAULTS, { decided: "output committed" });
  else node.why(`has already renamed ${file}`, FAULTS, "routine");
}

// ---- Tasks, splits and partitions ----

/** Returns the reduce task of a word. @type {(word: string, params: Params) => string} */
function partition(word, { reduceTasks }) {
  // Each task has a range of the alphabet. The paper's default is hash(word) mod R.
  const boundaries = [[], ["n"], ["i", "o"], ["d", "n", "t"]][reduceTasks - 1] ?? [];
  return `R${1 + boundaries.filter((letter) => letter <= word).length}`;
}

/** @param {Params} params */
function allMaps(params) {
  return ["M1", "M2", "M3", "M4", "M5", "M6", "M7", "M8"].slice(0, params.mapTasks);
}

/** @param {Params} params */
function allReduces(params) {
  return ["R1", "R2", "R3", "R4"].slice(0, params.reduceTasks);
}

/** @param {string} task */
function isMap(task) {
  return task.startsWith("M");
}

/** Returns the input of a map task. @type {(task: string, params: Params) => string} */
function split(task, params) {
  const words = INPUT.split(" ");
  const index = allMaps(params).indexOf(task);
  const from = Math.ceil((index * words.length) / params.mapTasks);
  const to = Math.ceil(((index + 1) * words.length) / params.mapTasks);
  return words.slice(from, to).join(" ");
}

/** Maps a split, and applies the combiner (§4.3). @type {(task: string, params: Params) => Pairs} */
function mapOutput(task, params) {
  const pairs = map(split(task, params));
  return params.combiner ? reduceAll(pairs) : pairs;
}

/** Selects a reduce task's pairs. @type {(pairs: Pairs, task: string, params: Params) => Pairs} */
function partFor(pairs, task, params) {
  return pairs.filter(([word]) => partition(word, params) === task);
}

/** Groups pairs by their key, and reduces each group. @type {(pairs: Pairs) => Pairs} */
function reduceAll(pairs) {
  const groups = [...Map.groupBy(pairs, ([word]) => word)];
  return groups.map(([word, group]) => reduce(word, group.map(([, count]) => count))).sort();
}

// ---- All roles ----

/** @type {Program<State>} */
const algorithm = {
  state: { ...masterState, ...workerState, ...storeState },
  durable: ["attempts", "running", "completed", "failed", "finishedMs", "served", "files"],
  start: startMaster,
  timers: { check: pingWorkers, compute: onComputed, stall: giveUp },
  on: {
    assign: onAssign,
    fetch: onFetch,
    write: onWrite,
    ping: onPing,
    done: onReport,
    failed: onReport,
    rename: onRename,
    fetch_ok: during("fetch", onFetched),
    write_ok: during("write", onWritten),
    rename_ok: during("write", onRenamed),
    ping_ok: onPingReply,
  },
};

// #region Parameters, description and scenarios

/** The time of a typical message. */
const MESSAGE_MS = 15;

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "MapReduce",
  nodes: { m: 1, f: 1, w: 3 },
  params: {
    n: { max: 8, title: "Workers" },
    mapMs: { default: 200, min: 10, max: 400, unit: "ms", title: "Time of a map task" },
    reduceMs: { default: 200, min: 10, max: 400, unit: "ms", title: "Time of a reduce task" },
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
    mapTasks: { default: 4, min: 1, max: 8, title: "Map tasks (M)", help: "One for each split." },
    reduceTasks: { default: 2, min: 1, max: 4, title: "Reduce tasks (R)", help: "One for each output file." },
    combiner: {
      default: false,
      title: "Combiner",
      help: "A map task adds up its own pairs. With one or two map tasks, a split repeats words.",
    },
  },
  faults: ["crash", "pause", "partition", "delay", "loss", "duplication"],
  tolerates: 2,
  // One worker may have to do the whole job. The margin covers the detection of failures.
  settleMs: (params) => Math.max(3500, Math.ceil(1.25 * jobMs({ ...params, n: 1 }))),
  always: { "correct output": checkOutput },
  eventually: { "the job finishes, if the master, the store and one worker run": checkFinished },
  sometimes: {
    "a task is started again": (nodes, { params }) =>
      roles(nodes).master.attempts > params.mapTasks + params.reduceTasks,
    "the job finishes": (nodes) => roles(nodes).master.finishedMs !== null,
    "all maps are completed": (nodes, { params }) =>
      incomplete(roles(nodes).master, allMaps(params)).length === 0,
    "the shuffle begins": (nodes) => nodes.some(({ state }) => state.job?.phase === "fetch"),
    "a backup task runs"(nodes) {
      const { running } = roles(nodes).master;
      return new Set(running.map(({ task }) => task)).size < running.length;
    },
    "an attempt is overtaken"(nodes) {
      const { running, completed } = roles(nodes).master;
      return running.some(({ task, number, worker }) => {
        const isOvertaken = completed.some((own) => own.number > number && isMap(own.task) === isMap(task));
        return isOvertaken && nodes.some(({ id, state }) => id === worker && state.job?.attempt.number === number);
      });
    },
  },
  only: {
    "the job finishes": { n: [] },
    "all maps are completed": { n: [] },
    "the shuffle begins": { n: [] },
    "a backup task runs": { n: [] },
    "an attempt is overtaken": { n: [] },
  },
  anomalies: {
    "lost-map-output": {
      title: "lost map output",
      condition: "a map output is lost",
      harmless: "safe as long as the master can run the map task again",
      note: "A map's output is stored only at its worker.",
      detect: detectLostOutput,
    },
    "duplicate-execution": {
      title: "duplicate execution",
      condition: "two workers run the same task",
      harmless: "safe as long as only one attempt counts",
      note: "The master starts a backup, or replaces a worker that was only silent.",
      detect: detectDuplicate,
    },
    "false-suspicion": {
      note: "A worker that is paused or cut off misses a ping, as a crashed worker does.",
      detect: detectFalseSuspicion,
    },
  },
  measures: {
    time: {
      title: "Time of the job",
      help: `Until the master knows that all reduce tasks have completed. A message takes about 15
        ms.`,
      unit: "ms",
      value: ([master]) => master?.state.finishedMs,
      formula: "⌈M/W⌉·(map + 2 messages) + ⌈R/W⌉·(reduce + 8 messages)",
      unbounded: ["n", "mapTasks", "reduceTasks"],
      theory: (_, { params, crashes }) => (params.backups || crashes.length > 0 ? null : jobMs(params)),
    },
    fetches: {
      title: "Fetches",
      help: `The parts of map outputs that workers have served, also to themselves, when the job is
        done.`,
      value: (nodes) =>
        nodes[0]?.state.finishedMs && nodes.reduce((sum, { state }) => sum + state.served, 0),
      formula: "M·R",
      unbounded: ["n", "mapTasks", "reduceTasks"],
      theory: (_, { params, crashes }) =>
        params.backups || crashes.length > 0 ? null : params.mapTasks * params.reduceTasks,
    },
    attempts: {
      title: "Attempts",
      help: "The attempts that the master has started for the M + R tasks.",
      value: ([master]) => master?.state.attempts,
      formula: "M + R",
      unbounded: ["n", "mapTasks", "reduceTasks"],
      theory: (_, { params, crashes }) =>
        params.backups || crashes.length > 0 ? null : params.mapTasks + params.reduceTasks,
    },
    pairs: {
      title: "Intermediate pairs",
      help: "The pairs in the output of the completed map tasks. The shuffle must move them all.",
      value(nodes, { params }) {
        const maps = roles(nodes).master.completed.filter(({ task }) => isMap(task));
        return maps.flatMap(({ task }) => mapOutput(task, params)).length;
      },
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
      `The job counts eleven words, by default with M = 4 and R = 2. Computing is a timer, which a
        slow clock stretches. Its time does not depend on the size of the task.`,
      "Words are partitioned by ranges of the alphabet. The paper's default is a hash.",
      `Reduce tasks start only when every map has completed. In the paper they fetch while maps
        still run.`,
      `A reduce task that cannot fetch gives up, and the master runs those maps again. In the paper
        only the pings detect failures. Both timeouts are fixed, so links of 75 ms stop the job.`,
      "A task has at most one backup at a time. If the backup is slow too, idle workers do not help.",
      "A worker that restarts has lost its map outputs.",
      `A master that restarts continues from its disk. The paper proposes checkpoints, but aborts
        the job.`,
      "The store is one node in place of GFS. There is no locality.",
    ],
    properties: {
      "correct output": "Each final file holds exactly what a sequential count would give.",
      "a task is started again": "The master has started more attempts than there are tasks.",
      "the job finishes": "The master knows that every reduce task has completed.",
      "all maps are completed": "The master lists every map task as completed.",
      "the shuffle begins": "A reduce task is fetching map output.",
      "a backup task runs": "The master has two attempts of one task in progress.",
      "an attempt is overtaken":
        "An attempt is in progress, although a later attempt of the same phase has completed.",
      "there is a straggler":
        "For 200 ms, an attempt is in progress although a later attempt of the same phase has completed.",
      "the output is wrong": "A final file differs from what a sequential count would give.",
      "a completed map is reset": "The master marks a completed map task as idle, so that the task runs again.",
    },
    citations: {
      "correct output": "MapReduce §3.3",
    },
    conditions: {
      "there is a straggler": "an attempt is overtaken for 200 ms",
      "the output is wrong": "correct-output has failed",
      "a completed map is reset": "m1 resets a completed map",
    },
    names: {
      "the job finishes": [
        "the job is done",
        "the job is finished",
        "the job has finished",
        "the job completes",
        "the job is complete",
        "the job ends",
      ],
      "all maps are completed": ["the map phase ends", "all maps are done", "all map tasks finish"],
      "the shuffle begins": ["the shuffle starts", "a reduce task starts", "a reduce starts"],
      "a backup task runs": ["a backup task", "a backup task starts", "speculative execution"],
      "a task is started again": ["re-execution", "a task is re-executed", "a task runs twice"],
      "there is a straggler": ["a slow worker", "a slow task"],
      "the output is wrong": ["a count is wrong", "a word is counted twice", "double counting"],
      "lost-map-output": ["intermediate data is lost", "a completed map is lost"],
      "duplicate-execution": ["a duplicate task", "a duplicate attempt"],
      "false-suspicion": ["a worker is wrongly marked as failed"],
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
      caption: "R1 asks again and again for an output that is gone.",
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
      caption: "A reduce task and its backup both append their lines.",
      params: { noRename: true, backups: true, n: 4 },
      run: "until m1 finishes\nrun at most 100 ms",
    },
    combiner: {
      title: "A combiner shrinks the shuffle",
      caption: "Each map task adds up its own pairs first, so 8 pairs are fetched instead of 11.",
      params: { mapTasks: 2, combiner: true },
      run: "until m1 finishes",
    },
  },
  show: { place: "beside", steps: 400, crash: { w: "loses any map output" }, label, fields, topology, phases: tracks, inspect },
  figure,
  mainActions: [
    { label: "Crash a worker", command: "crash", at: "w" },
    { label: "Partition", command: "partition", at: "w" },
    { label: "Start again", command: "startAgain" },
  ],
  liveStart: "run 260 ms",
  liveSuggestion: `Press “Crash a worker”: its finished output is lost, so the
    master has another worker repeat its task.`,

  questions: questions(),
};

/** Returns the time of a job without faults or backups. @param {Params} params */
function jobMs({ n, mapTasks, reduceTasks, mapMs, reduceMs }) {
  const mapPhaseMs = Math.ceil(mapTasks / n) * (mapMs + 2 * MESSAGE_MS);
  return mapPhaseMs + Math.ceil(reduceTasks / n) * (reduceMs + 8 * MESSAGE_MS);
}

// #endregion

// #region Properties and anomalies

/** @param {Snapshot<State>[]} nodes */
function roles(nodes) {
  return {
    master: /** @type {State} */ (nodes[0]?.state),
    files: nodes[1]?.state.files ?? {},
    workers: nodes.slice(2),
  };
}

/** Returns the job that a worker has begun and not ended. @param {State | undefined} state */
function activeJob(state) {
  const job = state?.job;
  return job && job.phase !== "done" && job.phase !== "failed" ? job : null;
}

/** Returns what a single machine would compute. @type {(task: string, params: Params) => Pairs} */
function expectedFile(task, params) {
  return reduceAll(partFor(map(INPUT), task, params));
}

/** Compares the files with a sequential count. @type {Property} */
function checkOutput(nodes, { params }) {
  for (const task of allReduces(params)) {
    const pairs = roles(nodes).files[task];
    if (!pairs) continue;
    const expected = expectedFile(task, params);
    if (list(pairs) === list(expected)) continue;
    const isAppended = pairs.length > expected.length;
    return {
      text: `${task} has “${list(pairs)}” instead of “${list(expected)}”`,
      nodes: [STORE],
      data: { task, pairs, isAppended, repeated: repeatedSources(nodes, pairs) },
    };
  }
  return true;
}

/**
 * Returns the map tasks that the writer of `file` has read more than once.
 *
 * @type {(nodes: Snapshot<State>[], file: Pairs) => string[]}
 */
function repeatedSources(nodes, file) {
  const writer = nodes.find(({ state: { job } }) => job && list(reduceAll(job.pairs)) === list(file));
  const tasks = writer?.state.job?.attempt.sources.map(({ task }) => task) ?? [];
  return [...new Set(tasks.filter((task, index) => tasks.indexOf(task) < index))];
}

/** @type {(nodes: Snapshot<State>[], run: Run) => true | Witness | null} */
function checkFinished(nodes, { params }) {
  const { master, files, workers } = roles(nodes);
  const canFinish = nodes[0]?.up && nodes[1]?.up && workers.some(({ up }) => up);
  const isDone = master.finishedMs !== null && allReduces(params).every((task) => files[task]);
  if (isDone) return true;
  if (!canFinish) return null;
  const lost = lostMaps(nodes);
  return {
    text: "the job has not finished",
    nodes: [MASTER, ...new Set(lost.map(({ worker }) => worker))],
    data: { lost: lost.map(({ task }) => task) },
  };
}

/** Returns the completed map attempts whose output is gone. @param {Snapshot<State>[]} nodes */
function lostMaps(nodes) {
  return roles(nodes).master.completed.filter(({ task, worker }) => {
    return isMap(task) && !nodes.find(({ id }) => id === worker)?.state.outputs[task];
  });
}

/** @param {Snapshot<State>[]} nodes */
function detectLostOutput(nodes) {
  const [lost] = lostMaps(nodes);
  if (!lost || roles(nodes).master.finishedMs !== null) return null;
  const { task, worker } = lost;
  return { text: `the output of ${task} was lost when ${worker} crashed`, nodes: [worker] };
}

/** @param {Snapshot<State>[]} nodes */
function detectDuplicate(nodes) {
  const tasks = nodes.map(({ state }) => activeJob(state)?.attempt.task);
  const task = tasks.find((own, index) => own && tasks.indexOf(own) < index);
  if (!task) return null;
  const ids = nodes.filter((_, index) => tasks[index] === task).map(({ id }) => id);
  return { text: `${ids.join(" and ")} each have an attempt of ${task} in progress`, nodes: ids };
}

/** @param {Snapshot<State>[]} nodes */
function detectFalseSuspicion(nodes) {
  const { master, workers } = roles(nodes);
  // A worker without a job may have restarted, and then the master was right.
  const alive = workers.find(({ id, state }) => state.job && master.failed.includes(id));
  if (!alive) return null;
  return { text: `m1 has marked ${alive.id} as failed, but ${alive.id} is alive`, nodes: [alive.id] };
}

/** @param {Pairs} pairs */
function list(pairs) {
  return pairs.map((pair) => pair.join(" ")).join(", ");
}

// #endregion

// #region Picture: the topology

/**
 * @import { Body, Card, Cell, DrawnRun, Example, Figure, FigureRun, GraphNode, IntervalRow, Topology }
 *   from "quorum-playground/program"
 */
/** @typedef {FigureRun<State> & DrawnRun<State>} Drawn */

/** Returns the colour of a reduce task and its partition. Maps have none. @param {string} [task] */
function toneOf(task) {
  return task && !isMap(task) ? Number(task.slice(1)) - 1 : undefined;
}

/** @param {Body} body */
function label(body) {
  const task = body.type === "assign" ? body.attempt.task : body.task;
  return { text: labelText(body), tone: toneOf(task) };
}

/** @param {Body} body */
function fields(body) {
  const { task, number, source, sources = [], file, pairs, unfetched } = body.attempt ?? body;
  if (body.type === "ping") return { "should be running": task ?? "nothing", attempt: number };
  /** @type {Attempt[]} */
  const maps = source ? [source] : sources;
  return {
    task,
    attempt: number,
    ...Object.fromEntries(maps.map((own) => [`output of ${own.task}`, `on ${own.worker}`]).sort()),
    file,
    pairs: pairs && (tuples(pairs) || null),
    "map attempts not fetched": unfetched?.join(", ") || undefined,
  };
}

/** @param {Body} body */
function labelText({ type, task, attempt, source }) {
  if (type === "assign") return `run ${attempt.task}`;
  if (type === "fetch") return `fetch ${source.task}`;
  if (type === "fetch_ok") return `${source.task} pairs`;
  if (type === "done" || type === "failed") return `${task} ${type}`;
  if (type === "rename") return `rename to ${task}`;
  if (type === "write") return `counts of ${task}`;
  return Reflect.get({ write_ok: "written", rename_ok: "renamed", ping_ok: "alive" }, type) ?? type;
}

/**
 * Returns the phase of the job, which goes back to “map” if the master resets a map task.
 *
 * @type {(nodes: Snapshot<State>[], params: Node["params"]) => Topology["phases"][]}
 */
function tracks(nodes, params) {
  return [{ title: "job", names: ["map", "shuffle", "reduce", "done"], current: jobPhase(nodes, params) }];
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, { params }) {
  const { master, workers } = roles(nodes);
  const ids = workers.map(({ id }) => id);
  // Two rows of workers leave room for the arrows of the shuffle.
  const upper = Math.max(2, Math.ceil(ids.length / 2));
  const rows = [[MASTER], ids.slice(0, upper), ids.slice(upper), [STORE]];
  return {
    cards: nodes.map((node) => card(node, master, params)),
    rows: rows.filter((row) => row.length > 0),
    phases: tracks(nodes, params)[0],
  };
}

/** @type {(nodes: Snapshot<State>[], params: Params) => string} */
function jobPhase(nodes, params) {
  const { master, files, workers } = roles(nodes);
  if (master.finishedMs !== null) return "done";
  const phases = workers.map(({ state }) => activeJob(state)?.phase);
  // The reduce phase begins when the first task reduces, even if other reduce tasks still fetch.
  if (phases.includes("reduce") || phases.includes("write")) return "reduce";
  if (allReduces(params).every((task) => files[task])) return "reduce";
  if (incomplete(master, allMaps(params)).length > 0) return "map";
  return Object.keys(files).length > 0 ? "reduce" : "shuffle";
}

/** @type {(node: Snapshot<State>, master: State, params: Params) => Card} */
function card({ id, state }, master, params) {
  if (id === MASTER) {
    const count = new Set(master.completed.map(({ task }) => task)).size;
    const total = params.mapTasks + params.reduceTasks;
    return { role: "master", leader: true, value: `lists ${count} of ${total} done` };
  }
  if (id === STORE) {
    const finals = allReduces(params).filter((task) => state.files[task]);
    return { role: "file store", value: `output: ${finals.join(" ") || "none"}` };
  }
  const job = activeJob(state);
  const held = Object.keys(state.outputs).sort();
  const outputs = held.length > 3 ? `${held.length} outputs` : held.join(" ");
  return {
    role: master.failed.includes(id) ? "marked failed" : "worker",
    value: outputs ? `holds ${outputs}` : "",
    epoch: job && { text: `${job.attempt.task}: ${job.phase}`, tone: toneOf(job.attempt.task) ?? 4 },
  };
}

// #endregion

// #region Picture: the flow of data, after Figure 1 of the paper

/** With more partitions than this in all, each map's output is drawn as one box. */
const PARTS_MAX = 9;

/** Returns “(to,1) (be,1)”. A pair has no space, so that it stays on one line. @param {Pairs} pairs */
function tuples(pairs) {
  return pairs.map(([word, count]) => `(${word},${count})`).join(" ");
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => Figure[]} */
function figure(nodes, run) {
  const hasRoom = run.params.n <= 5 && run.params.mapTasks <= 4 && run.params.reduceTasks <= 3;
  return hasRoom ? [flow(nodes, run), timeline(nodes, run)] : [flow(nodes, run)];
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => Figure} */
function flow(nodes, run) {
  const parts = [
    ...allMaps(run.params).map((task) => mapSide(task, nodes, run)),
    ...allReduces(run.params).map((task) => reduceSide(task, nodes, run)),
  ];
  return {
    title: "Counting words with (word,count) pairs",
    graph: {
      flow: true,
      columns: ["splits", "map tasks", "map output", "reduce tasks", "output files"],
      nodes: parts.flatMap(({ boxes }) => boxes),
      edges: parts.flatMap(({ edges }) => edges),
      edgeLegend: [
        { text: "no data", look: "struck" },
        { text: "requested", look: "pending" },
        { text: "transferred" },
      ],
    },
    legend: allReduces(run.params).map((task) => {
      return { text: `words for ${task}`, look: "solid", tone: toneOf(task) };
    }),
    conclusion: run.example ? describeHarm(run.example, run) : describeProgress(nodes, run),
    harmful: run.example !== null,
  };
}

/**
 * @typedef {{ boxes: GraphNode[], edges: (Cell & { from: string, to: string })[] }} Drawing
 * @typedef {(task: string, nodes: Snapshot<State>[], run: Drawn) => Drawing} Side
 */

/** Draws a map task with its split, its output, and its arrows of the shuffle. @type {Side} */
function mapSide(task, nodes, run) {
  const { params } = run;
  const harm = run.example?.data;
  const box = taskBox(task, nodes, run);
  const isHeld = box.look !== "struck" && nodes.some(({ state }) => state.outputs[task]);
  const wasHeld = box.look === "struck" || run.steps.some(({ state }) => state.outputs[task]);
  const isWhole = params.mapTasks * params.reduceTasks > PARTS_MAX;
  const output = mapOutput(task, params);
  /** @type {Drawing["boxes"]} */
  const boxes = [
    { id: `split ${task}`, column: 0, text: split(task, params) },
    { ...box, column: 1, look: harm?.lost?.includes(task) ? "harm" : box.look },
  ];
  /** @type {Drawing["edges"]} */
  const edges = [{ from: `split ${task}`, to: task, look: box.look === "pending" ? "struck" : "outline" }];
  for (const reader of allReduces(params)) {
    const id = `${task} for ${isWhole ? "all" : reader}`;
    const tone = toneOf(reader);
    const isRepeated = harm?.task === reader && harm.repeated.includes(task);
    if (isRepeated) edges.push({ from: id, to: reader, look: "harm", text: "repeated" });
    else edges.push({ from: id, to: reader, tone, ...fetchArrow(task, reader, nodes, run) });
    if (isWhole && reader !== "R1") continue;
    const pairs = tuples(isWhole ? output : partFor(output, reader, params)) || "empty";
    const look = isHeld ? "solid" : wasHeld ? "struck" : "pending";
    const text = look !== "pending" ? pairs : isWhole ? "pairs" : `for ${reader}`;
    boxes.push({ id, column: 2, text, look, tone: isWhole ? undefined : tone });
    edges.push({ from: task, to: id, look: isHeld ? "outline" : "struck" });
  }
  return { boxes, edges };
}

/** Draws a reduce task with its output file. @type {Side} */
function reduceSide(task, nodes, run) {
  const file = fileBox(task, roles(nodes).files, run);
  const id = `file ${task}`;
  const tone = toneOf(task);
  return {
    boxes: [
      { ...taskBox(task, nodes, run), column: 3, tone },
      { ...file, id, column: 4, tone },
    ],
    edges: [{ from: task, to: id, tone, look: file.look === "pending" ? "struck" : "outline" }],
  };
}

/** @type {(task: string, files: State["files"], run: Drawn) => Cell} */
function fileBox(task, files, { example, params }) {
  const final = files[task];
  if (example?.data?.task === task) {
    const text = tuples(example.data.pairs);
    const note = text === tuples(final ?? []) ? `file ${task}` : `at step ${example.step}`;
    return { text, note, look: "harm" };
  }
  if (final && tuples(final) !== tuples(expectedFile(task, params))) {
    return { text: tuples(final), note: `file ${task}`, look: "harm" };
  }
  if (final) return { text: tuples(final), note: `file ${task}`, look: "solid" };
  const temporary = Object.entries(files).findLast(([name]) => name.startsWith(task));
  return temporary ? { text: tuples(temporary[1]), note: temporary[0] } : { text: `file ${task}`, look: "pending" };
}

/** @type {(task: string, nodes: Snapshot<State>[], run: Drawn) => GraphNode} */
function taskBox(task, nodes, run) {
  const { master, workers } = roles(nodes);
  const statuses = workers.map((worker) => statusAt(worker, task, master, run));
  // A completed task leaves out its unused attempts, to keep its box small. The timeline shows them.
  const isShown = (/** @type {string | null | undefined} */ status) =>
    status && !(status === "unused" && statuses.includes("done"));
  const notes = workers.flatMap(({ id }, index) => {
    const status = statuses[index];
    if (!isShown(status)) return [];
    if (status === "assigned") return `sent to ${id}`;
    return status === "lost" ? `lost at ${id}` : `${id} ${status}`;
  });
  const box = { id: task, text: task, note: notes.join(", ") || "idle" };
  if (statuses.includes("done")) return { ...box, look: "solid" };
  if (statuses.includes("lost")) return { ...box, look: "struck" };
  const isActive = workers.some(({ state }) => activeJob(state)?.attempt.task === task);
  return { ...box, look: isActive || statuses.includes("reported") ? "outline" : "pending" };
}

/**
 * Returns the status of a task at a worker, or null if the worker has no attempt of the task.
 *
 * @type {(worker: Snapshot<State>, task: string, master: State, run: Drawn) => string | null}
 */
function statusAt({ id, up, state }, task, master, run) {
  const isHere = (/** @type {Attempt} */ own) => own.task === task && own.worker === id;
  const job = state.job?.attempt.task === task ? state.job : null;
  const assigned = master.running.find(isHere);
  if (master.completed.some(isHere)) return isMap(task) && !state.outputs[task] ? "lost" : "done";
  if (job && activeJob(state)) {
    if (run.paused.includes(id)) return "paused";
    return job.phase === "fetch" ? "fetches" : `${job.phase}s`;
  }
  if (reportsInFlight(run).some(({ from, body }) => from === id && body.task === task)) return "reported";
  if (!assigned) return state.outputs[task] ? "unused" : null;
  if (job?.attempt.number === assigned.number) return job.phase === "done" ? "reported" : "gave up";
  return up ? "assigned" : "down";
}

/** Returns the reports of success that are on their way to the master. @param {FigureRun<State>} run */
function reportsInFlight({ messages }) {
  return messages.filter(({ body, received, lost }) => body.type === "done" && received === null && !lost);
}

/**
 * Returns the shuffle's arrow from the map task `source` to the reduce task `reader`.
 *
 * @type {(source: string, reader: string, nodes: Snapshot<State>[], run: Drawn) => Cell}
 */
function fetchArrow(source, reader, nodes, { current }) {
  const isSource = (/** @type {Attempt} */ { task }) => task === source;
  const readers = nodes.map(({ state }) => state).filter(({ job }) => job?.attempt.task === reader);
  const active = readers.flatMap((state) => activeJob(state) ?? []);
  if (active.some(({ unfetched }) => unfetched.some(isSource))) return { look: "pending" };
  // A temporary file proves the transfer too, even if its attempt was given up.
  const hasFile = Object.keys(roles(nodes).files).some((name) => name.startsWith(reader));
  if (active.length === 0 && !hasFile) return { look: "struck" };
  const isRepeated = readers.some(({ job }) => {
    return job && job.attempt.sources.filter(isSource).length - job.unfetched.filter(isSource).length > 1;
  });
  const body = current?.body;
  const isNow = body?.type === "fetch_ok" && body.task === reader && body.source.task === source;
  return { look: isNow && active.length > 0 ? "solid" : "outline", text: isRepeated ? "repeated" : "" };
}

/** @type {(example: Example, run: Drawn) => string} */
function describeHarm({ step, text: verdict, data }, { step: now, params }) {
  const text = data?.task ? `file ${data.task} should hold ${tuples(expectedFile(data.task, params))}` : verdict;
  return [
    step < now ? `At step ${step}: ${text}.` : `${text.replace(/^./, (first) => first.toUpperCase())}.`,
    data?.isAppended && "Its lines were appended twice.",
    data?.repeated?.length && `${data.task} has read the pairs of ${data.repeated.join(", ")} more than once.`,
    data?.lost?.length && `m1 relies on the lost output of ${data.lost.join(", ")}.`,
  ].filter(Boolean).join(" ");
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => string} */
function describeProgress(nodes, { params }) {
  const { master, files } = roles(nodes);
  if (master.finishedMs !== null) return "The job is done. Each word is counted in one output file.";
  const lost = lostMaps(nodes);
  if (lost.length > 0) {
    const outputs = lost.map(({ task, worker }) => `${task} at ${worker}`).join(", ");
    const tasks = [...new Set(lost.map(({ task }) => task))].join(", ");
    const stored = allReduces(params).filter((task) => files[task]).join(", ");
    const kept = stored && ` The output of ${stored} is in the store.`;
    return `The output of ${outputs} is lost, but m1 still lists ${tasks} as completed.${kept}`;
  }
  const tasks = [...allMaps(params), ...allReduces(params)];
  return `The job is not done: m1 still waits for ${incomplete(master, tasks).join(", ")}.`;
}

// #endregion

// #region Picture: the timeline

/** @type {(nodes: Snapshot<State>[], run: Drawn) => Figure} */
function timeline(nodes, run) {
  const { master, workers } = roles(nodes);
  const rows = workers.map(({ id }) => {
    const highlighted = id === run.current?.node;
    return { text: id, faultsOf: id, highlighted, bars: barsOf(id, master, run) };
  });
  // What a node was doing is known only from its first step on.
  const firstTimes = workers.map(({ id }) => run.steps.find(({ node }) => node === id)?.atMs);
  const fromMs = run.sinceMs && Math.max(...firstTimes.map((atMs) => atMs ?? run.sinceMs));
  return {
    title: `The ${fromMs ? "latest " : ""}attempts of each worker`,
    intervals: { fromMs, untilMs: Math.max(800, Math.ceil(run.nowMs / 200) * 200), rows },
    conclusion: describeStraggler(rows, run) ?? "Each bar is one attempt. It turns solid when m1 lists it as completed.",
  };
}

/** Names the longest attempt that is far too slow. @type {(rows: IntervalRow[], run: Drawn) => string | null} */
function describeStraggler(rows, { params, nowMs }) {
  const attempts = rows.flatMap(({ text: worker, bars = [] }) => {
    return bars.map(({ text, fromMs, toMs }) => {
      return { worker, text, hasEnded: typeof toMs === "number", spentMs: Math.round((toMs ?? nowMs) - fromMs) };
    });
  });
  for (const { worker, text, hasEnded, spentMs } of attempts.sort((a, b) => b.spentMs - a.spentMs)) {
    const usualMs = isMap(String(text)) ? params.mapMs : params.reduceMs + 6 * MESSAGE_MS;
    if (spentMs < 2 * usualMs) continue;
    const verb = hasEnded ? "spent" : "has spent";
    return `${worker} ${verb} ${durationText(spentMs)} on ${text}, which usually takes about ${durationText(usualMs)}.`;
  }
  return null;
}

/** Formats a duration as the page does: `290 ms`, `1.096 s`. @param {number} ms */
function durationText(ms) {
  return ms < 1000 ? `${ms} ms` : `${ms / 1000} s`;
}

/**
 * Returns whether an attempt has reached the final file, by a rename or by a direct write.
 *
 * @type {(attempt: Attempt, run: FigureRun<State>) => boolean}
 */
function hasChangedFile({ number }, { messages, params }) {
  const receipt = params.noRename ? "write_ok" : "rename_ok";
  return messages.some(({ body }) => body.type === receipt && body.number === number);
}

/**
 * Returns a bar for each attempt of a worker, styled by whether the master counts the attempt.
 *
 * @type {(worker: string, master: State, run: FigureRun<State>) => IntervalRow["bars"]}
 */
function barsOf(worker, master, run) {
  /** @type {{ step: number, atMs: number, node: string, state?: State }[]} */
  const events = [...run.steps, ...run.crashes]
    .filter(({ node }) => node === worker)
    .sort((a, b) => a.step - b.step);
  const reported = reportsInFlight(run).map(({ body }) => body.number);
  const busyWith = (/** @type {State | undefined} */ state) => activeJob(state)?.attempt;
  return events.flatMap(({ atMs: fromMs, state }, index) => {
    const attempt = busyWith(state);
    if (!attempt || busyWith(events[index - 1]?.state)?.number === attempt.number) return [];
    const next = events
      .slice(index)
      .find((event) => busyWith(event.state)?.number !== attempt.number);
    const isIn = (/** @type {Attempt[]} */ all) =>
      all.some(({ number }) => number === attempt.number);
    const hasSucceeded = next?.state?.job?.phase === "done";
    const isOpen = !next || (hasSucceeded && (isIn(master.running) || reported.includes(attempt.number)));
    const look = hasSucceeded && isIn(master.completed) ? "solid" : isOpen ? "outline" : "struck";
    const wasCompleted = run.steps.some((step) => isIn(step.state.completed));
    const failure = next?.state ? "failed" : "crashed";
    const fate = !hasSucceeded ? failure : wasCompleted ? "reset" : "unused";
    /** @type {Cell & { fromMs: number, toMs?: number }} */
    const bar = { fromMs, toMs: next?.atMs, text: attempt.task, tone: toneOf(attempt.task) };
    if (look === "struck" && hasChangedFile(attempt, run)) {
      bar.note = hasSucceeded ? "also wrote" : `wrote, ${failure}`;
    } else {
      bar.look = look;
      if (look === "struck") bar.note = fate;
    }
    return [bar];
  });
}

// #endregion

// #region The inspector
/** @import { Inspection, Panel } from "quorum-playground/program" */

/** What a worker does in each phase of an attempt. */
const ACTIVITIES = {
  map: "mapping",
  fetch: "fetching",
  reduce: "reducing",
  write: "writing the file",
  done: "done",
  failed: "given up",
};

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Inspection} */
function inspect({ id, state }, { params }) {
  if (id === MASTER) return { role: "master", panels: masterPanels(state, params) };
  if (id !== STORE) return { role: "worker", panels: workerPanels(state, params) };
  const rows = Object.entries(state.files).map(([name, pairs]) => [name, tuples(pairs)]).sort();
  return { role: "file store", panels: [{ title: "Files", durable: true, columns: ["name", "counts"], rows }] };
}

/** Returns the panel that compares storage here with the real system. */
function masterStorageNote() {
  return {
    title: "Simplified storage",
    facts: {
      "in MapReduce": "a crash of the master aborts the job",
      here: "the master continues from its disk",
    },
  };
}

/** Shows the master's table of tasks (§3.2). @type {(state: State, params: Params) => Panel[]} */
function masterPanels({ completed, running, failed, attempts }, params) {
  const rows = [...allMaps(params), ...allReduces(params)].map((task) => {
    const workersIn = (/** @type {Attempt[]} */ all) =>
      all.filter((own) => own.task === task).map(({ worker }) => worker).join(", ");
    if (workersIn(completed)) return [task, "completed", workersIn(completed)];
    return workersIn(running) ? [task, "in progress", workersIn(running)] : [task, "idle", null];
  });
  const facts = { "attempts started": attempts, "marked as failed": failed.join(", ") || null };
  return [
    { title: "Tasks", durable: true, columns: ["task", "state", "worker"], rows },
    { title: "Workers", durable: true, facts },
    masterStorageNote(),
  ];
}

/** Returns the panel that compares storage here with the real system. */
function workerStorageNote() {
  return {
    title: "Simplified storage",
    facts: {
      "in MapReduce": "map output is on the local disk, unreachable after a failure",
      here: "a crash erases map output",
    },
  };
}

/** @type {(state: State, params: Params) => Panel[]} */
function workerPanels({ job, outputs }, params) {
  const rows = Object.entries(outputs).sort().flatMap(([task, pairs]) => {
    return allReduces(params).map((reader) => [task, reader, tuples(partFor(pairs, reader, params)) || null]);
  });
  return [
    { title: "Latest attempt", facts: job ? jobFacts(job, params) : { task: null } },
    { title: "Map output", columns: ["map", "for", "pairs"], rows },
    workerStorageNote(),
  ];
}

/** @type {(job: Job, params: Params) => Record<string, string | null>} */
function jobFacts({ attempt: { task }, phase, unfetched, pairs }, params) {
  const facts = { task, state: ACTIVITIES[phase] };
  if (isMap(task)) return { ...facts, split: split(task, params) };
  const missing = unfetched.map((source) => `${source.task} from ${source.worker}`);
  return { ...facts, fetched: tuples(pairs) || null, "not fetched": missing.join(", ") || null };
}
// #endregion

// #region Questions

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

// #endregion
