// Spanner's timestamps (Corbett et al. 2012).
// TrueTime returns an interval that contains the true time. A write takes the
// interval's end as its timestamp, and stays hidden until that time has surely
// passed. So timestamps follow real time, and a read at a timestamp needs no locks.
// The shard s1 holds Alice's friend list (key x), and s2 holds her post (key y).
// Each shard stands for a Paxos group. The client c1 is Alice, and c2 is Bob.

// #region Types and citations
/** @import { Message, Node, Program } from "quorum-playground/program" */
/**
 * @typedef {{ earliest: number, latest: number }} Interval In milliseconds.
 *
 * @typedef {object} Write The transaction that holds a shard's lock.
 * @property {number} txn
 * @property {string} client
 * @property {string | null} participant At the coordinator, the other shard if it takes part.
 * @property {"prepare" | "prepared" | "Paxos" | "commit wait"} phase
 * @property {number} timestamp The prepare timestamp, or at the coordinator the commit timestamp.
 * @property {Interval} interval TrueTime when the timestamp was chosen.
 *
 * @typedef {object} Txn A client's open transaction.
 * @property {Message} request
 * @property {number} [timestamp] The timestamp of a read.
 * @property {Interval} [interval] TrueTime when a read began.
 * @property {Record<string, number | null>} seen For each key that has been read, its writer.
 *
 * @typedef {object} ShardState
 * @property {{ timestamp: number, txn: number }[]} versions The key's versions, oldest first.
 * @property {number} assigned The highest timestamp that the shard has used for a write or a read.
 * @property {Write | null} write
 * @property {Message[]} waiting The requests that wait for that write.
 *
 * @typedef {{ txn: Txn | null }} ClientState
 * @typedef {ShardState & ClientState} State
 * @typedef {Node<ShardState>} Shard
 * @typedef {Node<ClientState>} Client
 */

const TIMESTAMPS = "Spanner §4.1.2";
const SAFE_TIME = "Spanner §4.1.3";
const READ_ONLY = "Spanner §4.1.4";
const READ_WRITE = "Spanner §4.2.1";
// #endregion

// ---- The coordinator: chooses a write's timestamp, and waits until it has passed ----

/** The paper's rule Start. @type {(node: Shard, msg: Message) => void} */
function onCommit(node, msg) {
  if (!isUnlocked(node)) return waitForLock(node, msg);
  const { txn, client, prepared } = msg;
  const participant = prepared ? msg.src : null;
  const interval = ttNow(node);
  const timestamp = Math.max(notBeforeNow(node), node.state.assigned + 1, prepared ?? 0);
  lockAndReplicate(node, { txn, client, participant, phase: "Paxos", timestamp, interval });
  const reason = explainTimestamp(node, timestamp);
  node.why(
    `gives T${txn} the timestamp ${timestamp}: ${reason}`,
    TIMESTAMPS,
    { event: "timestamp assigned" },
  );
}

/** @param {Shard} node */
function isUnlocked(node) {
  const { write } = node.state;
  return node.check(write ? `T${write.txn} holds the lock` : "the lock is free", !write);
}

/** The paper's rule Commit Wait. @type {(node: Shard, write: Write) => void} */
function commitWait(node, write) {
  const { txn, timestamp } = write;
  const hasPassed = ttAfter(node, timestamp);
  const fact = `${timestamp} ${hasPassed ? "has surely passed" : "may not have passed yet"} (TT.after)`;
  if (node.check(fact, hasPassed, node.params.noCommitWait)) {
    return commit(node, write);
  }
  write.phase = "commit wait";
  node.setTimer("commitWait", Math.min(timestamp - ttNow(node).earliest + 1, 60_000));
  node.why(
    `holds back T${txn}: TrueTime says ${explainWait(node, timestamp)}`,
    TIMESTAMPS,
    { event: "commit wait" },
  );
}

/** @type {(node: Shard, write: Write) => void} */
function commit(node, { txn, timestamp, client, participant, interval }) {
  const tookMs = ttNow(node).latest - interval.latest;
  node.send(client, { type: "committed", txn, timestamp, tookMs });
  if (participant) node.send(participant, { type: "apply", txn, timestamp });
  node.why(
    `commits T${txn}: TrueTime says ${explainWait(node, timestamp)}`,
    TIMESTAMPS,
    { decided: "commit" },
  );
  applyAndUnlock(node, txn, timestamp);
}

// ---- TrueTime (§3) ----

/** TT.now(): returns an interval that contains the true time. @param {Node} node */
function ttNow(node) {
  const clock = Math.floor(node.now()) + offsetOf(node.id, node.params);
  return { earliest: clock - node.params.epsilon, latest: clock + node.params.epsilon };
}

/** TT.after(t): returns whether t has surely passed. @type {(node: Node, t: number) => boolean} */
function ttAfter(node, t) {
  return ttNow(node).earliest > t;
}

/** Returns a time that is surely not in the past. @param {Node} node */
function notBeforeNow(node) {
  const { earliest, latest } = ttNow(node);
  return node.params.midpoint ? (earliest + latest) / 2 : latest;
}

// ---- The participant: in a write of both keys, s2 prepares, and s1 coordinates ----

/** @type {(node: Shard, msg: Message) => void} */
function onPrepare(node, msg) {
  if (!isUnlocked(node)) return waitForLock(node, msg);
  const { txn, client } = msg;
  const interval = ttNow(node);
  const timestamp = node.state.assigned + 1;
  lockAndReplicate(node, { txn, client, participant: null, phase: "prepare", timestamp, interval });
  node.why(`locks the post for T${txn}, and logs the prepare timestamp ${timestamp}`, READ_WRITE);
}

/** @type {(node: Shard, write: Write) => void} */
function reportPrepared(node, write) {
  const { txn, client, timestamp } = write;
  write.phase = "prepared";
  node.send("s1", { type: "commit", txn, client, prepared: timestamp });
  node.why(`has prepared T${txn}, and tells the coordinator`, READ_WRITE);
}

/** @type {(node: Shard, msg: Message) => void} */
function onApply(node, { txn, timestamp }) {
  if (node.state.write?.txn !== txn) return ignore(node, txn);
  node.why(`applies T${txn} at ${timestamp}, and unlocks the post`, READ_WRITE);
  applyAndUnlock(node, txn, timestamp);
}

// ---- Every shard: a lock for writes, and versions for reads ----

/** @type {(node: Shard, msg: Message) => void} */
function waitForLock(node, msg) {
  node.state.waiting.push(msg);
  node.why(`makes T${msg.txn} wait for the lock of T${node.state.write?.txn}`, READ_WRITE);
}

/** @type {(node: Shard, write: Write) => void} */
function lockAndReplicate(node, write) {
  node.state.write = write;
  node.state.assigned = write.timestamp;
  node.setTimer("paxos", node.params.paxos);
}

/** @type {(node: Shard, txn: number, timestamp: number) => void} */
function applyAndUnlock(node, txn, timestamp) {
  const { state } = node;
  state.versions.push({ timestamp, txn });
  state.assigned = Math.max(state.assigned, timestamp);
  state.write = null;
  for (const msg of state.waiting.splice(0)) {
    if (msg.type === "readAt") onReadAt(node, msg);
    else if (msg.type === "prepare") onPrepare(node, msg);
    else onCommit(node, msg);
  }
}

/** @type {(node: Shard, msg: Message) => void} */
function onReadAt(node, msg) {
  const { state } = node;
  const { src, txn, key, timestamp } = msg;
  // Every later write must get a higher timestamp than this read.
  state.assigned = Math.max(state.assigned, timestamp);
  // A pending write commits at its present timestamp or later, so only earlier reads are safe.
  const safeTime = state.write ? state.write.timestamp - 1 : Infinity;
  const fact = state.write ? `reads are safe up to timestamp ${safeTime}` : "no write is pending";
  if (node.check(fact, timestamp <= safeTime, node.params.ignorePrepared)) {
    const writer = writerAt(state.versions, timestamp);
    node.send(src, { type: "value", txn, key, writer });
    node.why(`answers T${txn} as of ${timestamp}: ${versionName(key, writer)}`, SAFE_TIME);
  } else {
    state.waiting.push(msg);
    node.why(
      `makes the read wait for T${state.write?.txn}, which may commit at or before ${timestamp}`,
      SAFE_TIME,
      { event: "read waits" },
    );
  }
}

/** @type {(versions: State["versions"], timestamp: number) => number | null} */
function writerAt(versions, timestamp) {
  return versions.findLast((version) => version.timestamp <= timestamp)?.txn ?? null;
}

// ---- The clients: one transaction at a time ----

/** @type {(node: Client, request: Message) => void} */
function beginWrite(node, request) {
  if (node.state.txn) return refuse(node, request, node.state.txn);
  const { keys, msg_id: txn } = request;
  node.state.txn = { request, seen: {} };
  if (keys === "both") node.send("s2", { type: "prepare", txn, client: node.id });
  else node.send(shardOf(keys), { type: "commit", txn, client: node.id });
  node.why(
    `begins T${txn}, which writes ${nounsOf(request)}`,
    READ_WRITE,
    { began: "transaction begins" },
  );
}

/** @type {(node: Client, msg: Message) => void} */
function onCommitted(node, { txn, timestamp, tookMs }) {
  const open = node.state.txn;
  if (!open || open.request.msg_id !== txn) return ignore(node, txn);
  node.reply(open.request, { timestamp, tookMs });
  node.state.txn = null;
  node.why(
    `learns that T${txn} has committed with the timestamp ${timestamp}`,
    READ_WRITE,
    { event: "commit reported" },
  );
}

/** @type {(node: Client, request: Message) => void} */
function beginRead(node, request) {
  if (node.state.txn) return refuse(node, request, node.state.txn);
  const txn = request.msg_id;
  const timestamp = notBeforeNow(node);
  node.state.txn = { request, timestamp, interval: ttNow(node), seen: {} };
  for (const key of ["x", "y"]) node.send(shardOf(key), { type: "readAt", txn, key, timestamp });
  const now = nowText(node);
  node.why(
    `begins T${txn}, which reads as of ${timestamp}: TrueTime says ${now}`,
    READ_ONLY,
    { began: "transaction begins" },
  );
}

/** @type {(node: Client, msg: Message) => void} */
function onValue(node, { txn, key, writer }) {
  const open = node.state.txn;
  if (!open || open.request.msg_id !== txn) return ignore(node, txn);
  open.seen[key] = writer;
  node.why(`has read ${versionName(key, writer)}`, READ_ONLY);
  if (Object.keys(open.seen).length < 2) return;
  node.reply(open.request, { timestamp: open.timestamp, seen: open.seen });
  node.state.txn = null;
}

/** @type {(node: Client, request: Message, open: Txn) => void} */
function refuse(node, request, open) {
  node.reply(request, { type: "error", code: 11 });
  const awaited = `its ${open.request.type} of ${nounsOf(open.request)}`;
  node.why(`is still busy with T${open.request.msg_id}: it is waiting for ${awaited}`, READ_WRITE);
}

/** @type {Program<State>} */
const algorithm = {
  state: { versions: [], assigned: 0, write: null, waiting: [], txn: null },
  on: {
    readAt: onReadAt,
    commit: onCommit,
    committed: onCommitted,
    prepare: onPrepare,
    value: onValue,
    apply: onApply,
    write: beginWrite,
    read: beginRead,
  },
  timers: {
    // The record has reached a majority of the shard's replicas.
    paxos(node) {
      const { write } = node.state;
      if (write?.phase === "Paxos") commitWait(node, write);
      else if (write) reportPrepared(node, write);
    },
    commitWait(node) {
      if (node.state.write) commitWait(node, node.state.write);
    },
  },
};

// #region Clocks, keys and the story's words
/** @import { Body, Call, Run, Snapshot } from "quorum-playground/program" */

/** @type {Record<string, string>} */
const NAMES = { c1: "Alice", c2: "Bob", s1: "friends", s2: "post" };
/** @type {Record<string, string>} */
const WORDS = { x: "friends", y: "post" };
/** @type {Record<string, string>} */
const NOUNS = { x: "friend list", y: "post" };

/**
 * s1 and c1 share a fast clock, and s2 and c2 a slow one.
 *
 * @type {(id: string, params: Node["params"]) => number}
 */
function offsetOf(id, { offset }) {
  return id.endsWith("1") ? offset : -offset;
}

/** @type {(id: string, run: Pick<Run, "params" | "clockErrorsMs">) => number} */
function clockErrorMs(id, { params, clockErrorsMs }) {
  return offsetOf(id, params) + (clockErrorsMs[id] ?? 0);
}

/** @param {string} key */
function shardOf(key) {
  return key === "x" ? "s1" : "s2";
}

/** @type {(request: Body) => string[]} */
function keysOf({ keys }) {
  return keys === "x" || keys === "y" ? [keys] : ["x", "y"];
}

/** @param {Body} request */
function nounsOf(request) {
  return keysOf(request).map((key) => `the ${NOUNS[key]}`).join(" and ");
}

/** @type {(key: string, writer: number | null | undefined) => string} */
function valueOf(key, writer) {
  if (key === "x") return writer ? "Bob removed" : "Bob is a friend";
  return writer ? `post (T${writer})` : "no post";
}

/** @type {(key: string, writer: number | null) => string} */
function versionName(key, writer) {
  if (!writer) return `“${valueOf(key, null)}”`;
  return key === "x" ? `“Bob removed”, written by T${writer}` : `the post written by T${writer}`;
}

/** @param {Txn["seen"]} seen */
function resultOf({ x, y }) {
  return `${valueOf("x", x)}, ${valueOf("y", y)}`;
}

/** @param {Call} call */
function nameOf({ request }) {
  return `T${request.msg_id}`;
}

/** Returns the node that chooses a transaction's timestamp. @param {Call} call */
function chooserOf({ node, request }) {
  if (request.type === "read") return node;
  return request.keys === "y" ? "s2" : "s1";
}

/** @param {Node} node */
function nowText(node) {
  const { earliest, latest } = ttNow(node);
  return `[${earliest}, ${latest}]`;
}

/** @type {(node: Node, timestamp: number) => string} */
function explainTimestamp(node, timestamp) {
  if (timestamp === notBeforeNow(node)) return `TrueTime says ${nowText(node)}`;
  return timestamp === 1 ? "timestamps begin at 1" : "it must exceed the timestamps already used";
}

/** @type {(node: Node, timestamp: number) => string} */
function explainWait(node, timestamp) {
  if (ttAfter(node, timestamp)) return `${nowText(node)}, which is after ${timestamp}`;
  if (node.params.noCommitWait) return `${nowText(node)}, which is not yet after ${timestamp}`;
  return `${nowText(node)}, so ${timestamp} may not have passed`;
}

/** @type {(node: Node, txn: number) => void} */
function ignore(node, txn) {
  node.why(`ignores the message, because T${txn} is not open here`, READ_WRITE, "routine");
}

/** @type {(reply: Body, request: Body, client: string) => string} */
function answer({ type, timestamp, seen }, _, client) {
  if (type === "error") return `${NAMES[client]} is still waiting for the previous transaction`;
  return seen ? `as of ${timestamp}: ${resultOf(seen)}` : `committed at timestamp ${timestamp}`;
}
// #endregion

// #region Parameters, requirements, description and scenarios
/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Spanner",
  nodes: { s: 2, c: 2 },
  clients: "c",
  requests: { write: { keys: ["x", "y", "both"] }, read: {} },
  operations: {
    write: { verb: "write", words: { keys: WORDS }, answer },
    read: { verb: "read", answer },
  },
  params: {
    n: { min: 2, max: 2, title: "Clients" },
    epsilon: {
      default: 50,
      max: 10_000,
      unit: "ms",
      title: "Uncertainty ε",
      help: `TrueTime claims that the clock is within ε of true time. In the paper it is usually 1
        to 7 ms. The claim is false if the clock offset is larger.`,
    },
    offset: {
      default: 40,
      max: 10_000,
      unit: "ms",
      title: "Clock offset",
      help: "The clocks of s1 and Alice are ahead by this much. Those of s2 and Bob are behind.",
    },
    paxos: {
      default: 20,
      min: 1,
      max: 300,
      unit: "ms",
      title: "Replication delay",
      help: "How long a leader takes to log a record through Paxos.",
    },
    noCommitWait: {
      breaks: "external consistency",
      title: "No commit wait",
      help: "A write is revealed as soon as it is replicated, while its timestamp may lie ahead.",
    },
    midpoint: {
      breaks: "external consistency",
      title: "Timestamps from the middle of the interval",
      help: "A transaction takes its clock's reading, which may lie in the past.",
    },
    ignorePrepared: {
      breaks: "snapshot reads",
      title: "Reads ignore pending writes",
      help: "A shard answers a read although a write with a lower timestamp may still commit.",
    },
  },
  timed: true,
  faults: ["delay", "pause"],
  // A write can wait 4ε for its own timestamp, and as long for the other client's lock.
  settleMs: ({ epsilon }) => Math.max(2000, 10 * epsilon),
  assumes: {
    "every clock is within ε of true time": {
      holds(nodes, run) {
        const { epsilon } = run.params;
        const wrong = nodes.find(({ id }) => Math.abs(clockErrorMs(id, run)) > epsilon);
        return !wrong || `the clock of ${wrong.id} is off by more than ${epsilon} ms`;
      },
      properties: ["external consistency", "strict serializability", "liveness"],
    },
    "no node crashes, and no message is duplicated": {
      never: ["duplication"],
      holds(nodes) {
        const down = nodes.find(({ up }) => !up)?.id;
        if (!down) return true;
        return down.startsWith("s") ? `${down} lost all of its replicas, and every write` : `${down} crashed`;
      },
    },
    "no message is lost": { never: ["loss"], properties: ["liveness"] },
  },
  always: {
    "external consistency": checkExternalConsistency,
    "snapshot reads": checkSnapshotReads,
    "strict serializability": history,
  },
  sometimes: {
    "a write is in commit wait": (nodes) =>
      nodes.some(({ state }) => state.write?.phase === "commit wait"),
    "a write is prepared": (nodes) => nodes.some(({ state }) => state.write?.phase === "prepared"),
    "a write waits for a lock": (nodes) =>
      nodes.some(({ state }) => state.waiting.some(({ type }) => type !== "readAt")),
    "a read waits": (nodes) =>
      nodes.some(({ state }) => state.waiting.some(({ type }) => type === "readAt")),
    "Bob sees the post": (_, { calls }) =>
      calls.some(({ node, reply }) => node === "c2" && reply?.seen?.y && !reply.seen.x),
  },
  only: {
    "a write is in commit wait": { n: [] },
    "a write is prepared": { n: [] },
    "a write waits for a lock": { n: [] },
    "a read waits": { n: [] },
    "Bob sees the post": { n: [] },
  },
  anomalies: {
    "stale-read": {
      note: "Correct Spanner prevents this, as long as every clock is within ε and no shard loses its data.",
      detect: staleRead,
    },
    "causal-reverse": {
      title: "causal reverse",
      condition: "a read sees writes out of order",
      note: "A read sees a write, but misses another that had ended before that write began.",
      detect: causalReverse,
    },
    "fractured-read": {
      title: "fractured read",
      condition: "a read sees half of a write",
      note: "A shard prevents this by making a read wait for a write that it has prepared.",
      detect: fracturedRead,
    },
    "lost-write": {
      note: "A crash here destroys a whole Paxos group. Spanner survives the loss of a minority.",
      detect: lostWrite,
    },
    "duplicate-effect": {
      note: "This model assumes that no message is duplicated, so a shard does not detect copies.",
      detect: duplicateWrite,
    },
  },
  measures: {
    "commit-time": {
      title: "From timestamp to commit",
      help: `The mean time for which a coordinator hides a write. The wait overlaps replication. It
        is longer if an earlier timestamp forces a higher one.`,
      unit: "ms",
      value: (_, run) => meanCommitMs(run),
      formula: "max(2ε + 1 ms, replication)",
      theory: (_, run) => expectedCommitMs(run),
    },
    "write-rate": {
      title: "Limit on writes per second to one key",
      help: "A write holds its lock until it commits, so the writes to one key cannot overlap.",
      value: (_, run) => perSecond(meanCommitMs(run)),
      formula: "1 s / max(2ε + 1 ms, replication)",
      theory: (_, run) => perSecond(expectedCommitMs(run)),
    },
  },
  about: {
    group: "Coordination",
    question: "Can timestamps follow real time, if no clock is exact?",
    without: "A post gets an earlier timestamp than the unfriending that came before it.",
    summary: "A write waits out its clock's uncertainty, so reads at a timestamp need no locks.",
    sources: [
      {
        title: "Corbett et al., Spanner: Google's Globally-Distributed Database, 2012",
        url: "https://www.usenix.org/system/files/conference/osdi12/osdi12-final-16.pdf",
      },
    ],
    simplifications: [
      `Each shard has one key, and one node stands for its Paxos group. Paxos is a fixed delay, and
        leaders never change. A crash destroys the whole group.`,
      "The time masters are not simulated. Each clock has a fixed offset from true time.",
      "A read-write transaction only writes. The value of a key is the transaction that wrote it.",
      `A write of both keys goes to the participant, and from there to the coordinator, so locks are
        taken in one order. In the paper the client sends to both, and wound-wait prevents deadlock.`,
      `A leader promises a reader to give later writes higher timestamps. The paper's replicas do
        that with their safe time and MinNextTS (§4.1.3, §4.2.4).`,
      "A participant applies the outcome at once. In the paper it first logs it through Paxos.",
      `Timestamps are whole milliseconds. ε is constant, and by default far larger than the paper's
        usual 1 to 7 ms.`,
    ],
    properties: {
      "external consistency":
        "A transaction that begins after a write's reply has a higher timestamp.",
      "snapshot reads": "A read as of a timestamp sees exactly the writes up to that timestamp.",
      "strict serializability": `What the clients have read fits one serial order, which agrees with
        real time.`,
      "Bob sees the post": "Bob reads a post, and a friend list that still has him in it.",
      "timestamps are out of order": "A transaction began after a write's reply, but has no higher timestamp.",
    },
    citations: {
      "external consistency": "Spanner §4.1.2",
      "snapshot reads": "Spanner §4.1.3",
    },
    conditions: { "timestamps are out of order": "external-consistency has failed" },
    names: {
      "stale-read": ["a read misses a write", "a read returns old data"],
      "causal-reverse": ["causality is violated", "a causality violation"],
      "fractured-read": ["a torn read", "read skew", "a partial write is visible"],
      "timestamps are out of order": ["a timestamp inversion", "timestamps contradict real time"],
      "a write is in commit wait": ["commit wait", "a commit is delayed"],
      "a write is prepared": ["a transaction is prepared", "two-phase commit"],
      "a write waits for a lock": ["lock contention", "a lock conflict", "a write is blocked"],
      "a read waits": ["a read blocks", "a read is blocked", "a read waits for the safe time"],
    },
    keywords: ["TrueTime", "commit wait", "external consistency", "MVCC", "clock uncertainty"],
  },
  scenarios: {
    "commit-wait": {
      title: "Unfriend, and then post",
      caption: `Alice removes Bob from her friend list, and then posts. Each write waits until its
        timestamp has passed.`,
      run: `${unfriendAndPost()}
        c2 reads
        run at most 1 s`,
    },
    "two-shards": {
      title: "One write, two shards",
      caption: `s2 prepares, and s1 chooses the timestamp. Bob's read waits for the outcome, and
        sees the whole write.`,
      run: `run 100 ms
        links from s1 to s2 take 40 ms
        c1 writes both
        until s1 holds back
        run 85 ms
        c2 reads
        run at most 1 s`,
    },
    "small-epsilon": {
      title: "A realistic ε",
      caption: "With ε = 4 ms, the timestamp has passed by the time that the write is replicated.",
      params: { epsilon: 4, offset: 3 },
      run: "run 100 ms\nc1 writes friends\nuntil c1 learns\nc1 writes post\nrun at most 1 s",
    },
    "false-bound": {
      title: "The clocks are worse than claimed",
      caption: "The clocks are off by 80 ms, but TrueTime claims 20 ms. The wait is too short.",
      params: { epsilon: 20, offset: 80 },
      run: `${unfriendAndPost()}
        run at most 1 s`,
    },
    "no-commit-wait": {
      title: "The former friend sees the post",
      caption: `The post gets the earlier timestamp, and a read between the two sees it without the
        unfriending.`,
      params: { noCommitWait: true },
      run: `${unfriendAndPost()}
        run 20 ms
        c2 reads
        run at most 1 s`,
    },
    midpoint: {
      title: "A timestamp in the past",
      caption: "The slow clock of s2 gives the post a timestamp from before it was requested.",
      params: { midpoint: true },
      run: `${unfriendAndPost()}
        run at most 1 s`,
    },
    "ignore-prepared": {
      title: "A read sees half of a write",
      caption: `s1 has committed T1, and s2 has only prepared it. Bob reads the new friend list, but
        no post.`,
      params: { ignorePrepared: true },
      run: `run 100 ms
        links from s1 to s2 take 80 ms
        c1 writes both
        until s1 commits
        c2 reads
        run at most 1 s`,
    },
  },
  show: { steps: 120, label, fields, topology, phases: tracks, inspect },
  figure,
  mainActions: [
    { label: "Write", request: "write", at: "c1" },
    { label: "Read", request: "read", at: "c2" },
    { label: "Pause a server", command: "pause" },
    { label: "Partition", command: "partition" },
  ],
  liveParams: { epsilon: 100, offset: 80 },
  liveStart: `run 200 ms
    c2 reads
    run at most 1 s`,
  liveSuggestion: `Each clock may be off by ε. Press “Write”: Alice unfriends Bob, and s1 hides this
    until its timestamp has surely passed. So a later “Read” always sees it.`,

  questions: questions(),
};

/** Returns the lines in which Alice removes Bob, and after the reply begins to post. */
function unfriendAndPost() {
  return "links take 10 ms\nrun 100 ms\nc1 writes friends\nuntil c1 learns\nc1 writes post";
}
// #endregion

// #region Properties, anomalies and measures
/** @import { MeasureRun, Transaction, Transactions, Witness } from "quorum-playground/program" */
/**
 * @typedef {Call & { start: number, end: number }} Accepted An open call ends at `Infinity`.
 * @typedef {Pick<Run, "calls" | "spans">} History
 * @typedef {(nodes: Snapshot<State>[], run: History) => Witness | undefined} Detector
 */

/** Returns the calls that no client has refused. @type {(run: History) => Accepted[]} */
function acceptedOf({ calls, spans }) {
  return calls.flatMap((call, index) => {
    if (call.reply?.type === "error") return [];
    return { ...call, start: spans[index]?.start ?? 0, end: spans[index]?.end ?? Infinity };
  });
}

/** @type {(nodes: Snapshot<State>[], key: string) => State | undefined} */
function stateOf(nodes, key) {
  return nodes[key === "x" ? 0 : 1]?.state;
}

/**
 * Returns a key's versions, and its prepared write if the coordinator has committed that write.
 *
 * @type {(nodes: Snapshot<State>[], key: string) => State["versions"]}
 */
function committedVersions(nodes, key) {
  const { versions = [], write } = stateOf(nodes, key) ?? {};
  return [...versions, ...(nodes[0]?.state.versions ?? []).filter(({ txn }) => txn === write?.txn)];
}

/** @type {(nodes: Snapshot<State>[], run: History) => true | Witness} */
function checkExternalConsistency(_, run) {
  const ended = acceptedOf(run).filter(({ reply }) => reply);
  for (const earlier of ended.filter(({ request }) => request.type === "write")) {
    const high = earlier.reply.timestamp;
    const later = ended.find(({ start, reply }) => start > earlier.end && reply.timestamp <= high);
    if (!later) continue;
    const low = later.reply.timestamp;
    const order = `${nameOf(later)} began after ${nameOf(earlier)} had ended`;
    const detail = `${chooserOf(earlier)} chose ${high}, and ${chooserOf(later)} chose ${low}`;
    return {
      text: `${order}, but its timestamp ${low} is not above ${high}`,
      nodes: [earlier, later].map(chooserOf),
      data: { transactions: [earlier, later].map(nameOf), detail },
    };
  }
  return true;
}

/** @type {(nodes: Snapshot<State>[], run: History) => true | Witness} */
function checkSnapshotReads(nodes, { calls }) {
  for (const read of calls.filter(({ reply }) => reply?.seen)) {
    const { timestamp, seen } = read.reply;
    for (const key of ["x", "y"]) {
      const writer = writerAt(committedVersions(nodes, key), timestamp);
      if (!writer || writer === seen[key]) continue;
      return missedWrite(read, `has read as of ${timestamp}`, key, `T${writer}`);
    }
  }
  return true;
}

/** @type {(read: Call, premise: string, key: string, write: string) => Witness} */
function missedWrite(read, premise, key, write) {
  const detail = `${shardOf(key)} told ${read.node} “${valueOf(key, read.reply.seen[key])}”`;
  return {
    text: `${nameOf(read)} ${premise}, but has missed the ${NOUNS[key]} of ${write}`,
    nodes: [shardOf(key), read.node],
    data: { transactions: [write, nameOf(read)], detail, key },
  };
}

/** @type {(nodes: Snapshot<State>[], run: History) => Transactions} */
function history(_, run) {
  return { isolation: "strict-serializable", transactions: acceptedOf(run).map(transactionOf) };
}

/** @type {(call: Accepted) => Transaction} */
function transactionOf(call) {
  const { node, request, reply, start, end } = call;
  const steps = keysOf(request).map((key) => {
    const word = WORDS[key] ?? key;
    if (request.type === "write") return ["w", word, request.msg_id];
    return ["r", word, reply?.seen[key] ?? null];
  });
  const begun = { name: nameOf(call), node, steps, start };
  return reply ? { ...begun, outcome: "committed", end } : { ...begun, outcome: "unknown" };
}

/**
 * Describes the latest read that missed a write. `mustSee` returns why the read had to see the
 * write, or false. Its argument `other` is the write that the read saw at the other shard.
 *
 * @param {History} run
 * @param {(read: Accepted, write: Accepted, other?: Accepted) => string | false} mustSee
 */
function findMissedWrite(run, mustSee) {
  const accepted = acceptedOf(run);
  const writes = accepted.filter(({ request }) => request.type === "write");
  const byId = new Map(writes.map((write) => [write.request.msg_id, write]));
  for (const read of accepted.filter(({ reply }) => reply?.seen).reverse()) {
    for (const key of ["x", "y"]) {
      const otherKey = key === "x" ? "y" : "x";
      const seen = byId.get(read.reply.seen[key]);
      const other = byId.get(read.reply.seen[otherKey]);
      for (const write of writes) {
        if (write.start > read.end) break;
        if (write.request.keys === otherKey || (seen && !isOlder(seen, write))) continue;
        const premise = mustSee(read, write, other);
        if (premise) return missedWrite(read, premise, key, nameOf(write));
      }
    }
  }
  return undefined;
}

/** Compares two writes of one key. @type {(first: Accepted, second: Accepted) => boolean} */
function isOlder(first, second) {
  if (second.end < first.start) return false;
  return first.end < second.start || first.reply?.timestamp < second.reply?.timestamp;
}

/** @type {Detector} */
function staleRead(_, run) {
  return findMissedWrite(run, (read, write) => {
    return write.end < read.start && `began after ${nameOf(write)} had ended`;
  });
}

/** @type {Detector} */
function causalReverse(_, run) {
  return findMissedWrite(run, (_read, write, other) => {
    return !!other && write.end < other.start && `has seen the later write ${nameOf(other)}`;
  });
}

/** @type {Detector} */
function fracturedRead(_, run) {
  return findMissedWrite(run, (_read, write, other) => {
    return write === other && `has seen half of ${nameOf(write)}`;
  });
}

/** @type {Detector} */
function lostWrite(nodes, { calls }) {
  for (const call of calls.filter(({ reply }) => reply?.type === "write_ok")) {
    for (const key of keysOf(call.request)) {
      const { versions = [], write } = stateOf(nodes, key) ?? {};
      if ([...versions, write].some((held) => held?.txn === call.request.msg_id)) continue;
      const text = `all replicas of ${shardOf(key)} have lost the ${NOUNS[key]} of ${nameOf(call)}`;
      return { text, nodes: [shardOf(key)], data: { transactions: [nameOf(call)] } };
    }
  }
  return undefined;
}

/** @type {Detector} */
function duplicateWrite(nodes) {
  for (const { id, state } of nodes) {
    const names = state.versions.map(({ txn }) => `T${txn}`);
    const name = names.find((own, index) => names.indexOf(own) < index);
    if (!name) continue;
    return { text: `${id} has applied ${name} twice`, nodes: [id], data: { transactions: [name] } };
  }
  return undefined;
}

/** @param {MeasureRun} run */
function meanCommitMs({ calls }) {
  const times = calls.flatMap(({ reply }) => reply?.tookMs ?? []);
  return times.length > 0 ? Math.max(0, times.reduce((a, b) => a + b) / times.length) : null;
}

/** @param {MeasureRun} run */
function expectedCommitMs({ params, calls, atStart }) {
  // A read, or a clock beyond the bound, can force a later write to take a higher timestamp.
  const hasReads = calls.some(({ request }) => request.type === "read");
  if (!atStart && (hasReads || params.offset > params.epsilon)) return null;
  return Math.max(2 * params.epsilon + 1, params.paxos);
}

/** @param {number | null} periodMs */
function perSecond(periodMs) {
  return periodMs ? 1000 / periodMs : null;
}
// #endregion

// #region Pictures
/** @import { Card, Cell, DrawnRun, Figure, FigureRun } from "quorum-playground/program" */
/** @import { IntervalRow, Topology } from "quorum-playground/program" */
/** @typedef {FigureRun<State> & DrawnRun<State>} Drawn */
/** @typedef {NonNullable<IntervalRow["bars"]>[number]} Bar */

/** @type {Record<"paxos" | "commitWait" | "trueTime" | "blocked", Cell>} */
const STYLES = {
  paxos: { text: "Paxos", look: "solid", tone: 0 },
  commitWait: { text: "commit wait", look: "solid", tone: 1 },
  trueTime: { look: "pending", tone: 2 },
  blocked: { text: "blocked", look: "solid", tone: 3 },
};
/** @type {Record<string, string>} What a write of each choice of keys does in the story. */
const ACTIONS = { x: "unfriends", y: "posts", both: "writes" };

/** The friend list is Alice's, so only she unfriends. @type {(client: string, keys: string) => string} */
function actionOf(client, keys) {
  return client !== "c1" && keys === "x" ? "writes" : (ACTIONS[keys] ?? "reads");
}

/** The name of each phase. While a participant prepares, it logs its record through Paxos. */
const PHASES = { prepare: "Paxos", prepared: "prepared", Paxos: "Paxos", "commit wait": "commit wait" };

/** Colours stand for phases, so every message is neutral. @param {Body} body */
function label({ type, txn, key, timestamp, writer, prepared }) {
  if (type === "readAt") return { text: `read as of ${timestamp}` };
  if (type === "value") return { text: valueOf(key, writer) };
  if (prepared) return { text: `prepared T${txn}` };
  return { text: timestamp === undefined ? `${type} T${txn}` : `${type} at ${timestamp}` };
}

/** @param {Body} body */
function fields({ type, txn, key, timestamp, writer, prepared, client, tookMs }) {
  const transaction = `T${txn}`;
  if (type === "readAt") return { transaction, reads: `the ${NOUNS[key]}`, "as of": timestamp };
  if (type === "value") return { transaction, sees: valueOf(key, writer) };
  const took = tookMs === undefined ? undefined : `${Math.round(tookMs)} ms`;
  return { transaction, client, "prepare timestamp": prepared, "commit timestamp": timestamp, took };
}

/**
 * Returns the transaction that the step has handled, or else the latest.
 *
 * @type {(run: DrawnRun<State>) => number | undefined}
 */
function subjectOf({ current, calls }) {
  const latest = calls.findLast(({ reply }) => reply?.type !== "error")?.request.msg_id;
  const open = current?.before.write?.txn ?? current?.before.txn?.request.msg_id;
  return current?.body?.txn ?? open ?? latest;
}

/**
 * Returns the phase of the write at each shard.
 *
 * @type {(nodes: Snapshot<State>[], params: Node["params"]) => Topology["phases"][]}
 */
function tracks(nodes) {
  const names = ["Paxos", "prepared", "commit wait"];
  return nodes.map(({ id, state: { write } }) => {
    return write && { title: `T${write.txn} at ${id}`, names, current: PHASES[write.phase] };
  });
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, run) {
  const shards = ["s1", "s2"];
  const cards = nodes.map((node) => {
    const errorMs = Math.round(clockErrorMs(node.id, run));
    const error = `${Math.abs(errorMs)} ms ${errorMs > 0 ? "fast" : "slow"}`;
    const card = shards.includes(node.id) ? shardCard(node) : clientCard(node, run);
    return { name: NAMES[node.id], role: errorMs === 0 ? "exact clock" : `clock ${error}`, ...card };
  });
  const text = `time masters (GPS, atomic clocks): ε = ${run.params.epsilon} ms`;
  return {
    cards,
    rows: [["c1", "c2"], shards],
    unsimulated: { text, nodes: shards },
    subject: { transaction: subjectOf(run) },
  };
}

/** @type {(node: Snapshot<State>) => Card} */
function shardCard({ id, up, state: { versions, write } }) {
  const tones = { prepare: 0, Paxos: 0, "commit wait": 1, prepared: 4 };
  return {
    replicas: 3,
    value: up ? valueOf(id === "s1" ? "x" : "y", versions.at(-1)?.txn) : "all replicas lost",
    epoch: write && { text: `T${write.txn}: ${PHASES[write.phase]}`, tone: tones[write.phase] },
  };
}

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Card} */
function clientCard({ id, up, state: { txn } }, { calls }) {
  if (!up) return { value: "" };
  if (txn) return { value: `T${txn.request.msg_id} ${actionOf(id, txn.request.keys)}` };
  const last = calls.findLast(({ node, reply }) => node === id && reply?.type !== "error");
  if (!last?.reply) return { value: "idle" };
  const { seen } = last.reply;
  if (!seen) return { value: `${nameOf(last)} committed` };
  if (!seen.x) return { value: seen.y ? "saw the post" : "saw no post" };
  if (seen.x === seen.y) return { value: `saw all of T${seen.x}` };
  return { value: seen.y ? "saw both writes" : "saw the removal" };
}

/** @type {(call: Call, run: Drawn) => boolean} */
function isBlamed(call, { example }) {
  return example?.data?.transactions?.includes(nameOf(call)) ?? false;
}

/**
 * Returns a bar for each shard's first period in which `isIn` is true.
 *
 * @param {Drawn} run
 * @param {Cell} style
 * @param {(state: State) => boolean} isIn
 */
function barsWhile({ steps, crashes }, style, isIn) {
  return ["s1", "s2"].flatMap((shard) => {
    const own = steps.filter(({ node }) => node === shard);
    const first = own.find(({ state }) => isIn(state));
    if (!first) return [];
    const next = own.find(({ step, state }) => step > first.step && !isIn(state));
    const crash = crashes.find(({ step, node }) => node === shard && step > first.step);
    const end = crash && (!next || crash.step < next.step) ? crash : next;
    return [{ ...style, fromMs: first.atMs, toMs: end?.atMs }];
  });
}

/** Returns the bar from a request to its reply, or to its client's crash. @type {(call: Call, run: Drawn) => Bar} */
function requestBar({ node, lost, requestedAtMs, repliedAtMs }, { crashes, sinceMs }) {
  if (!lost) return { fromMs: requestedAtMs, toMs: repliedAtMs };
  const crash = crashes.find((own) => own.node === node && own.atMs >= requestedAtMs);
  return { text: "no reply", fromMs: requestedAtMs, toMs: crash?.atMs ?? Math.max(requestedAtMs, sinceMs) };
}

/** Returns a transaction's phases in true time. @type {(call: Call, run: Drawn) => IntervalRow} */
function phasesRow(call, run) {
  const txn = call.request.msg_id;
  /** @type {(...phases: string[]) => (state: State) => boolean} */
  const isIn = (...phases) => ({ write }) => {
    return !!write && write.txn === txn && phases.includes(write.phase);
  };
  const blocked = barsWhile(run, STYLES.blocked, ({ waiting }) => {
    return waiting.some((msg) => msg.txn === txn);
  });
  return {
    text: nameOf(call),
    note: `${NAMES[call.node]} ${actionOf(call.node, call.request.keys)}`,
    highlighted: txn === subjectOf(run),
    bars: [
      requestBar(call, run),
      // A read can be blocked at both shards at once, so only one bar gets the label.
      ...blocked.map((bar, index) => (index < blocked.length - 1 ? { ...bar, text: "" } : bar)),
      ...barsWhile(run, STYLES.paxos, isIn("prepare", "Paxos")),
      ...barsWhile(run, STYLES.commitWait, isIn("commit wait")),
    ],
  };
}

/**
 * Returns the timestamp and the interval that were chosen for a transaction, even if a crash has erased them.
 *
 * @type {(call: Call, run: Drawn) => { timestamp?: number, interval?: Interval }}
 */
function choiceOf(call, run) {
  const id = call.request.msg_id;
  const states = run.steps.filter(({ node }) => node === chooserOf(call)).map(({ state }) => state);
  const chosen = states.find(({ write, txn }) => (write?.txn ?? txn?.request.msg_id) === id);
  return chosen?.write ?? chosen?.txn ?? {};
}

/** Returns a transaction's timestamp and interval. @type {(call: Call, run: Drawn) => IntervalRow} */
function timestampRow(call, run) {
  const { interval, timestamp } = choiceOf(call, run);
  const row = { text: nameOf(call), note: `clock of ${chooserOf(call)}` };
  if (!interval || timestamp === undefined) return row;
  const look = isBlamed(call, run) && !run.example?.data.key ? "harm" : "solid";
  return {
    ...row,
    bars: [{ ...STYLES.trueTime, fromMs: interval.earliest, toMs: interval.latest }],
    marks: [{ atMs: timestamp, text: timestamp, look, tone: 2, guide: true }],
  };
}

/** Returns what TrueTime says at a shard now. @type {(id: string, run: Drawn) => IntervalRow} */
function clockRow(id, run) {
  const clock = Math.floor(run.nowMs + clockErrorMs(id, run));
  const fromMs = clock - run.params.epsilon;
  const toMs = clock + run.params.epsilon;
  const bars = toMs < 0 ? [] : [{ ...STYLES.trueTime, fromMs, toMs, text: `[${fromMs}, ${toMs}]` }];
  return { text: "now", note: `clock of ${id}`, bars };
}

/** Draws three transactions. @type {(nodes: Snapshot<State>[], run: Drawn) => Figure[]} */
function figure(nodes, run) {
  const accepted = acceptedOf(run);
  const blamed = accepted.filter((call) => isBlamed(call, run)).slice(0, 6);
  const subject = subjectOf(run);
  const current = accepted.filter(({ request }) => request.msg_id === subject);
  const wanted = new Set([...blamed, ...current, ...accepted.slice(-3).reverse()]);
  const shown = [...wanted].slice(0, Math.max(3, blamed.length + 1));
  shown.sort((a, b) => a.start - b.start);
  return [timeFigure(nodes, shown, run), versionsFigure(nodes, shown, run)];
}

/** @type {(nodes: Snapshot<State>[], shown: Call[], run: Drawn) => Figure} */
function timeFigure(nodes, shown, run) {
  const rows = shown.flatMap((call) => [phasesRow(call, run), timestampRow(call, run)]);
  if (shown.length === 0) rows.push({ text: "T1", note: "not begun" });
  if (shown.length < 3) rows.push(clockRow("s1", run), clockRow("s2", run));
  const bars = rows.flatMap((row) => row.bars ?? []);
  const times = [
    run.nowMs,
    ...bars.flatMap(({ fromMs, toMs }) => [fromMs, toMs ?? run.nowMs]),
    ...rows.flatMap(({ marks = [] }) => marks.map(({ atMs }) => atMs)),
  ];
  // The axis moves only in whole ticks.
  const tickMs = Math.max(20, run.params.epsilon);
  const fromMs = Math.max(run.sinceMs, Math.floor(Math.min(...times) / tickMs) * tickMs);
  const untilMs = Math.ceil(Math.max(...times) / tickMs + 0.4) * tickMs;
  const isCut = run.sinceMs > 0 && Math.min(...times) < run.sinceMs;
  const used = [STYLES.paxos, STYLES.commitWait, STYLES.blocked].filter(({ tone }) => {
    return bars.some((bar) => bar.tone === tone);
  });
  const scope = isCut ? "The latest steps" : "In true time";
  const frame = {
    title: `${scope}, with a claimed ε of ${run.params.epsilon} ms`,
    subject: { transaction: subjectOf(run) },
    conclusion: conclusion(nodes, shown, run),
    harmful: run.example !== null,
  };
  // The axis has no negative times, so an early interval would look narrower than 2ε.
  const isClipped = bars.some((bar) => bar.tone === STYLES.trueTime.tone && bar.fromMs < fromMs);
  const hasEmptyClock = rows.some((row) => row.bars?.length === 0);
  if ((isClipped || hasEmptyClock) && shown.length === 0) return { ...frame, grid: clockTable(run) };
  const clipping = isClipped ? ` (${2 * run.params.epsilon} ms, cut at ${Math.floor(fromMs)})` : "";
  return {
    ...frame,
    intervals: { fromMs, untilMs, rows },
    legend: [
      { text: "request to reply" },
      ...used,
      { ...STYLES.trueTime, text: `TrueTime${clipping}, ◆ timestamp` },
    ],
  };
}

/** Lists what TrueTime says at each shard now. @type {(run: Drawn) => Figure["grid"]} */
function clockTable(run) {
  const { epsilon } = run.params;
  const rows = ["s1", "s2"].map((id) => {
    const clock = Math.floor(run.nowMs + clockErrorMs(id, run));
    const text = `[${clock - epsilon}, ${clock + epsilon}]`;
    const interval = { ...STYLES.trueTime, text, note: `${2 * epsilon} ms wide` };
    return { text: id, cells: [{ text: Math.floor(run.nowMs) }, { text: clock }, interval] };
  });
  return { columns: ["true time", "clock", "TrueTime"], rows, wraps: true };
}

/** Describes transactions that fit no serial order. @param {Call[]} cycle */
function explainCycle(cycle) {
  const names = cycle.map((call) => `${NAMES[call.node]}'s ${call.request.type} ${nameOf(call)}`);
  return `no order of ${names.join(" and ")} fits both real time and what was read`;
}

/** @type {(nodes: Snapshot<State>[], shown: Call[], run: Drawn) => string} */
function conclusion(nodes, shown, run) {
  if (run.example) {
    const { name, step, text, data } = run.example;
    const cycle = shown.filter((call) => name === "strict serializability" && isBlamed(call, run));
    if (cycle.length > 1) return `At step ${step}: ${explainCycle(cycle)}.`;
    return `At step ${step}: ${text}.${data?.detail ? ` ${data.detail}.` : ""}`;
  }
  const wrong = nodes.find(({ id }) => Math.abs(clockErrorMs(id, run)) > run.params.epsilon);
  if (wrong) {
    const errorMs = Math.ceil(Math.abs(clockErrorMs(wrong.id, run)));
    return `The claim is false: the clock of ${wrong.id} is off by ${errorMs} ms, more than ε.`;
  }
  const finding = explainMisplaced(nodes, shown, run) ?? explainPending(nodes, run) ?? describeLatest(shown);
  return finding ?? "Each clock is within ε of true time, so its interval contains true time.";
}

/** Describes the last call that still waits, or else the last answer. @param {Call[]} shown */
function describeLatest(shown) {
  const waiting = shown.findLast(({ reply, lost }) => !reply && !lost);
  if (waiting) return `${NAMES[waiting.node]} waits for the answer to the ${waiting.request.type} ${nameOf(waiting)}.`;
  const answered = shown.filter(({ reply }) => reply?.timestamp !== undefined);
  const call = answered.sort((a, b) => Number(a.repliedAtMs) - Number(b.repliedAtMs)).at(-1);
  if (!call) return undefined;
  const { timestamp, seen } = call.reply;
  if (call.request.type === "write") return `${nameOf(call)} was answered after its timestamp, ${timestamp}, had passed.`;
  const values = Object.keys(seen).map((key) => `“${valueOf(key, seen[key])}”`);
  return `${NAMES[call.node]}'s read ${nameOf(call)} has the timestamp ${timestamp}, and sees ${values.join(" and ")}.`;
}

/** @type {(nodes: Snapshot<State>[], shown: Call[], run: Drawn) => string | undefined} */
function explainMisplaced(nodes, shown, run) {
  for (const call of shown.filter(({ request }) => request.type === "write")) {
    const { timestamp } = columnOf(nodes, call, run);
    if (timestamp === undefined) continue;
    const subject = `The timestamp of ${nameOf(call)} lies`;
    if (timestamp > (call.repliedAtMs ?? Infinity)) return `${subject} after its reply.`;
    if (timestamp < Math.floor(call.requestedAtMs)) return `${subject} before its request.`;
  }
  return undefined;
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => string | undefined} */
function explainPending(nodes, { paused }) {
  for (const { id, state: { write, waiting } } of nodes) {
    if (!write) continue;
    if (waiting[0]) return `T${waiting[0].txn} is blocked until ${id} has applied T${write.txn}.`;
    const hides = `${id} hides T${write.txn}`;
    if (paused.includes(id)) return `${hides}, and is paused.`;
    if (write.phase === "prepared") return `${hides} until it learns the outcome from s1.`;
    if (write.phase !== "commit wait") return `${hides} while Paxos copies it to the replicas.`;
    return `${hides} until its timestamp, ${write.timestamp}, has surely passed.`;
  }
  return undefined;
}

/**
 * Returns a transaction's timestamp, if it has one yet, and its cell for each key.
 *
 * @type {(nodes: Snapshot<State>[], call: Call, run: Drawn) => Column}
 * @typedef {{ name: string, timestamp: number | undefined, cells: (Cell | null)[] }} Column
 */
function columnOf(nodes, call, run) {
  const { request, reply } = call;
  const name = nameOf(call);
  const chooser = nodes.find(({ id }) => id === chooserOf(call))?.state;
  if (request.type === "read") {
    const { timestamp, seen = {} } = reply ?? (call.lost ? null : chooser?.txn) ?? {};
    const cells = ["x", "y"].map((key) => {
      if (!(key in seen)) return null;
      const look = isBlamed(call, run) && run.example?.data.key === key ? "harm" : "outline";
      const note = `read by ${NAMES[call.node]}`;
      return /** @type {Cell} */ ({ text: valueOf(key, seen[key]), note, look });
    });
    return { name, timestamp: timestamp ?? choiceOf(call, run).timestamp, cells };
  }
  /** @param {State | undefined} state */
  const heldIn = (state) => {
    return state && [...state.versions, state.write].find((held) => held?.txn === request.msg_id);
  };
  const cells = ["x", "y"].map((key) => {
    const held = heldIn(stateOf(nodes, key));
    if (!held) {
      const isLost = reply?.timestamp !== undefined && keysOf(request).includes(key);
      return isLost ? /** @type {Cell} */ ({ text: valueOf(key, request.msg_id), note: "lost", look: "pending" }) : null;
    }
    const style = "phase" in held ? { note: "hidden", look: "pending" } : { look: "solid", tone: 4 };
    return /** @type {Cell} */ ({ text: valueOf(key, held.txn), ...style });
  });
  return { name, timestamp: (reply ?? heldIn(chooser) ?? choiceOf(call, run)).timestamp, cells };
}

/** @type {(nodes: Snapshot<State>[], shown: Call[], run: Drawn) => Figure} */
function versionsFigure(nodes, shown, run) {
  const columns = shown.map((call) => columnOf(nodes, call, run));
  // A read sees a write with the same timestamp, so it comes after that write.
  const reads = shown.filter(({ request }) => request.type === "read").map(nameOf);
  /** @param {Column} column */
  const rank = ({ name, timestamp = Number.MAX_VALUE }) => timestamp + (reads.includes(name) ? 0.5 : 0);
  columns.sort((a, b) => rank(a) - rank(b));
  const count = acceptedOf(run).length;
  const isComplete = shown.length === count;
  if (isComplete) {
    /** @type {Cell[]} */
    const cells = ["x", "y"].map((key) => {
      const text = valueOf(key, null);
      const isUp = nodes.some(({ id, up }) => id === shardOf(key) && up);
      return isUp ? { text, look: "solid", tone: 4 } : { text, note: "lost", look: "pending" };
    });
    columns.unshift({ name: "at first", timestamp: undefined, cells });
  }
  const rows = ["x", "y"].map((key, index) => {
    const cells = columns.map((column) => column.cells[index] ?? null);
    return { text: shardOf(key), note: WORDS[key], cells };
  });
  const labels = columns.map(({ name, timestamp }) => (timestamp === undefined ? name : `${name} at ${timestamp}`));
  const blamed = shown.filter((call) => isBlamed(call, run) && call.reply?.seen);
  const scope = isComplete ? "Versions and reads" : `${shown.length} of ${count} transactions`;
  return {
    title: `${scope}, in timestamp order`,
    grid: { columns: labels, rows, wraps: true },
    conclusion: blamed.length > 0 ? readConclusion(blamed) : (explainSkip(run) ?? readConclusion(shown)),
    harmful: blamed.length > 0,
  };
}

/** Says why the read that a shard has just received ignores a version. @param {Drawn} run */
function explainSkip({ current }) {
  if (current?.body?.type !== "readAt") return undefined;
  const { txn, timestamp } = current.body;
  const newer = current.before.versions.find((version) => version.timestamp > timestamp);
  return newer && `T${txn} reads as of ${timestamp}, so it skips T${newer.txn} at ${newer.timestamp}.`;
}

/** @param {Call[]} shown */
function readConclusion(shown) {
  const read = shown.findLast(({ reply }) => reply?.seen);
  if (!read) return "A read must return the newest version of each key up to its timestamp.";
  const { timestamp, seen } = read.reply;
  return `${NAMES[read.node]} has read as of ${timestamp}: ${resultOf(seen)}.`;
}
// #endregion

// #region Inspector
/** @import { Inspection, Panel } from "quorum-playground/program" */

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Inspection} */
function inspect({ id, state }, run) {
  const clock = Math.floor(run.nowMs + clockErrorMs(id, run));
  const { epsilon } = run.params;
  const facts = { earliest: `${clock - epsilon} ms`, latest: `${clock + epsilon} ms` };
  const trueTime = { title: "TrueTime", facts };
  if (id.startsWith("c")) return { role: "client", panels: [trueTime, transactionPanel(state)] };
  return { role: "shard", panels: [trueTime, ...shardPanels(id === "s1" ? "x" : "y", state), storageNote()] };
}

/** @type {(client: ClientState) => Panel} */
function transactionPanel({ txn }) {
  const title = "Transaction";
  if (!txn) return { title, facts: { "in progress": null } };
  const { request, timestamp, seen } = txn;
  const facts = { "in progress": `T${request.msg_id}` };
  if (timestamp === undefined) return { title, facts: { ...facts, writes: nounsOf(request) } };
  /** @param {string} key */
  const result = (key) => (key in seen ? valueOf(key, seen[key]) : "no answer yet");
  const results = { "friend list": result("x"), post: result("y") };
  return { title, facts: { ...facts, "reads as of": timestamp, ...results } };
}

/** Returns the panel that compares storage here with the real system. */
function storageNote() {
  return {
    title: "Simplified storage",
    facts: {
      "in Spanner": "Paxos makes versions and prepared writes durable",
      here: "a crash destroys the whole Paxos group",
    },
  };
}

/** @type {(key: string, shard: ShardState) => Panel[]} */
function shardPanels(key, { versions, assigned, write, waiting }) {
  const kind = write?.phase.startsWith("prepare") ? "prepare timestamp" : "commit timestamp";
  const pending = write && { phase: PHASES[write.phase], [kind]: write.timestamp };
  const lock = { "lock held by": write && `T${write.txn}`, ...pending };
  const written = versions.map(({ timestamp, txn }) => [timestamp, valueOf(key, txn), `T${txn}`]);
  return [
    { title: "Writes", facts: { ...lock, "highest timestamp used": assigned || null } },
    {
      title: "Latest versions",
      columns: ["timestamp", "value", "writer"],
      rows: [["at first", valueOf(key, null), null], ...written].slice(-8),
    },
    {
      title: "Blocked requests",
      columns: ["transaction", "waits to"],
      rows: waiting.map(({ type, txn, timestamp }) => {
        return [`T${txn}`, type === "readAt" ? `read as of ${timestamp}` : "take the lock"];
      }),
    },
  ];
}
// #endregion

// #region Questions
/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  /** @type {import("quorum-playground/program").Question["bounds"]} */
  const bounds = {
    faults: 1,
    allow: ["delay"],
    operations: 3,
    randomRuns: 30,
    steps: 40,
    maxStates: 0,
  };
  const afterWrite = ["c1 writes friends", "until c1 learns"];
  return [
    {
      id: "earlier-timestamp",
      question: "Can a transaction get an earlier timestamp than a write that had already ended?",
      keywords: "external consistency, order, real time, linearizable, clock skew",
      start: afterWrite,
      condition: "external-consistency has failed",
      bounds,
      no: `The write's timestamp had passed before its reply, and a new timestamp is never in the
        past.`,
    },
    {
      id: "no-commit-wait",
      question: "Without commit wait, can a later transaction get an earlier timestamp?",
      keywords: "external consistency, skew, friend, post, variant",
      with: "noCommitWait on",
      start: afterWrite,
      condition: "external-consistency has failed",
      bounds,
      yes: `A fast clock gives a timestamp in the future. A node with a slow clock then chooses a
        lower one.`,
    },
    {
      id: "false-bound",
      question: "If a clock is off by more than ε, can timestamps contradict real time?",
      keywords: "TrueTime wrong, bad clock, drift, uncertainty too small, assumption",
      with: "epsilon 10, offset 80",
      start: afterWrite,
      condition: "external-consistency has failed",
      bounds,
      yes: "Commit wait lasts only about 2ε. If the clocks differ by more, it can be too short.",
    },
    {
      id: "large-epsilon",
      question: "Can a very large ε make timestamps contradict real time?",
      keywords: "uncertainty, slow, latency, cost, GPS failure, correctness",
      with: "epsilon 200, offset 150",
      start: afterWrite,
      condition: "external-consistency has failed",
      bounds,
      no: "A larger ε only makes each write wait longer. It is a false bound that costs correctness.",
    },
    {
      id: "read-waits",
      question: "Can a read-only transaction have to wait, although it takes no locks?",
      keywords: "safe time, blocked, prepared, snapshot read, latency",
      start: ["c1 writes both", "until s1 gives", "run 60 ms"],
      condition: "a server makes the read wait",
      bounds,
      outcome: "a shard makes a read wait",
      yes: `A pending write may commit at or before the read's timestamp, so the shard cannot answer
        yet.`,
    },
    {
      id: "half-a-write",
      question: "Can a read see a write at one shard and miss it at the other?",
      keywords: "atomic, snapshot, two-phase commit, fractured read, prepared",
      start: ["c1 writes both", "until s1 commits"],
      condition: "snapshot-reads has failed",
      bounds,
      no: `Both shards apply the write at one timestamp, and a shard that has only prepared it makes
        the read wait.`,
    },
  ];
}
// #endregion
