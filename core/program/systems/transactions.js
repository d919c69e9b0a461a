// Concurrency control: two-phase locking, optimistic validation, snapshot
// isolation, read committed, and none. Each mode says how a shard answers
// `read`, `write` and `prepare`. In a mode without `write`, the client buffers
// its writes until `prepare`. A transaction ends with two-phase commit.

// #region Types
/**
 * @import { Body, Card, Cell, DrawnRun, Figure, FigureRun, Message, Node, Program, Run, Snapshot,
 *   Inspection, Question, Topology, Transactions, Witness } from "quorum-playground/program"
 *
 * @typedef {number | string} Id
 * @typedef {{ value: number, writer: Id | null, timestamp: number, key?: string, nth?: number,
 *   dirty?: boolean, undone?: boolean }} Version
 * @typedef {{ txn: Id, exclusive: boolean, value?: number, key?: string }} Lock
 * @typedef {{ kind: string, key: string, value: number, version?: Version, local?: boolean }} Op
 *
 * @typedef {object} Txn
 * @property {Id} id
 * @property {Message} request The procedure, or the latest statement.
 * @property {"read" | "prepare" | "decide" | "done"} phase
 * @property {"unknown" | "committed" | "aborted"} outcome
 * @property {number} start The timestamp of its snapshot.
 * @property {Record<string, Version>} reads The first version that it read of each key.
 * @property {Record<string, number>} writes
 * @property {string[]} keys The keys whose shards take part in its commit.
 * @property {boolean[]} answers The votes, and then the acknowledgements.
 * @property {Op[]} [ops] The reads and writes of a typed transaction, by `nth`.
 * @property {Message[]} [queue] The unfinished statements. The first is running.
 * @property {Id} [waitsFor] The holder of the lock that the running statement needs.
 * @property {boolean} [refused] Whether a shard has refused the transaction.
 * @property {Outline[]} [past] The client's earlier typed transactions.
 *
 * @typedef {object} State
 * @property {Txn | null} txn At a client, its latest transaction.
 * @property {Version[]} versions At a shard, oldest first.
 * @property {Lock[]} locks At a shard, the locks or reservations.
 * @property {Message[]} waiting At a shard, the requests that wait for a lock's release.
 * @property {Id[]} blocked At a shard, the transactions that have ever waited there.
 * @property {number} timestamp At the oracle, the latest timestamp.
 *
 * @typedef {Pick<Txn, "id" | "outcome" | "reads" | "writes" | "keys" | "ops" | "start">} Outline
 * @typedef {(node: Node<State>, msg: Message) => void} Handler
 * @typedef {(node: Node<State>, txn: Txn) => void} Step
 * @typedef {(node: Node<State>, txn: Txn, msg: Message) => void} TxnHandler
 * @typedef {{ title: string, source: string, steps: string[], faultySteps?: string[], protectsReads?: boolean,
 *   variant?: string, read: Handler, write?: Handler, prepare: Handler }} Mode
 */
// #endregion

// ---- Two-phase locking: readers share, a writer excludes all, and locks last to the end ----

/** @type {Mode} */
const locking = {
  title: "Two-phase locking",
  source: "Eswaran et al. 1976",
  variant: "earlyUnlock",
  steps: ["under a shared lock", "under an exclusive lock", "releases the locks"],
  faultySteps: ["unlocks at once", "under an exclusive lock", "releases the locks"],
  protectsReads: true,
  read(node, msg) {
    const { txn, key } = msg;
    if (!isFree(node, msg)) return waitOrDie(node, msg);
    const { value } = sendValue(node, msg, latest(node, key));
    if (node.params.earlyUnlock) {
      const text = `lets T${short(txn)} read ${key} = ${value}, and releases the shared lock at once`;
      return explain(node, text);
    }
    node.state.locks.push({ txn, exclusive: false, ...tag(key) });
    explain(node, `lets T${short(txn)} read ${key} = ${value} under a shared lock`);
    // If this reader is older than a waiting writer, wait-die must now refuse that writer.
    retryWaiting(node);
  },
  write(node, msg) {
    if (!isFree(node, msg)) return waitOrDie(node, msg);
    lock(node, msg);
    confirmWrite(node, msg, "under an exclusive lock");
  },
  prepare(node, msg) {
    const { txn, key } = msg;
    if (!isWrite(msg)) {
      return voteYes(node, msg, `votes yes on T${short(txn)}, which only reads ${key} here`);
    }
    if (!isFree(node, msg)) return waitOrDie(node, msg);
    lock(node, msg);
    voteYes(node, msg, `votes yes on T${short(txn)}, and locks ${key} exclusively`);
  },
};

/** Only an older transaction waits for a younger one, so waits form no cycle. @type {Handler} */
function waitOrDie(node, msg) {
  const { txn, key } = msg;
  const holders = rivalsOf(node.state, msg).map((rival) => rival.txn);
  const oldest = holders.reduce((a, b) => (birthOf(a) < birthOf(b) ? a : b));
  if (!node.params.waitDie) return wait(node, msg, oldest);
  const isOlder = birthOf(txn) < birthOf(oldest);
  if (node.check(`T${short(txn)} is ${isOlder ? "older" : "younger"} than T${short(oldest)}`, isOlder)) {
    return wait(node, msg, oldest, WAIT_DIE);
  }
  const reason = `the older T${short(oldest)} has a lock on ${key}`;
  voteNo(node, msg, `refuses T${short(txn)}, because ${reason}`, WAIT_DIE);
}

// ---- Optimistic validation: read without locks, then check that nothing has changed ----

/** @type {Mode} */
const optimistic = {
  title: "Optimistic validation",
  source: "Kung and Robinson 1981",
  variant: "noReservation",
  steps: ["without a lock", "in a buffer", "if the reads are valid"],
  protectsReads: true,
  read(node, msg) {
    const { txn, key } = msg;
    const { value } = sendValue(node, msg, latest(node, key));
    explain(node, `lets T${short(txn)} read ${key} = ${value} without a lock`);
  },
  prepare(node, msg) {
    const { txn, key, seen } = msg;
    if (!isFree(node, msg)) {
      const rival = rivalOf(node, msg);
      return voteNo(node, msg, `votes no on T${short(txn)}: T${short(rival)} has reserved ${key}`);
    }
    const { writer } = latest(node, key);
    const fact = `T${short(txn)} read ${seen === writer ? "the latest" : "an outdated"} version`;
    if (seen !== undefined && !node.check(fact, seen === writer)) {
      const cause = writer ? `T${short(writer)}` : "a crash";
      const text = `votes no on T${short(txn)}: ${cause} has overwritten the ${key} that it read`;
      return voteNo(node, msg, text);
    }
    if (node.params.noReservation && !isWrite(msg)) {
      return voteYes(node, msg, `votes yes on T${short(txn)}, which only reads ${key} here`);
    }
    lock(node, msg);
    voteYes(node, msg, `votes yes on T${short(txn)}, and reserves ${key} until the decision`);
  },
};

// ---- Snapshot isolation: read the data as of the start, and check only the writes ----

/** @type {Mode} */
const snapshot = {
  title: "Snapshot isolation",
  source: "Percolator §2.2",
  variant: "noWriteCheck",
  steps: ["from the snapshot", "in a buffer", "if no writes conflict"],
  faultySteps: ["from the snapshot", "in a buffer", "despite newer writes"],
  read(node, msg) {
    const { txn, key, start } = msg;
    // A prepared writer may commit with a timestamp inside this snapshot.
    if (!isFree(node, msg)) return wait(node, msg, rivalOf(node, msg));
    const { value } = sendValue(node, msg, latest(node, key, start));
    explain(node, `lets T${short(txn)} read ${key} = ${value} from the snapshot at ${start}`);
  },
  prepare(node, msg) {
    const { txn, key, start } = msg;
    if (!isFree(node, msg)) {
      const rival = rivalOf(node, msg);
      return voteNo(node, msg, `votes no on T${short(txn)}: T${short(rival)} has reserved ${key}`);
    }
    const { writer, timestamp } = latest(node, key);
    const isFirst = timestamp <= start;
    if (!node.check(`T${short(isFirst ? txn : writer)} is the first committer`, isFirst, node.params.noWriteCheck)) {
      const text = `votes no on T${short(txn)}: T${short(writer)} has written ${key} since its snapshot`;
      return voteNo(node, msg, text);
    }
    lock(node, msg);
    voteYes(node, msg, `votes yes on T${short(txn)}, and reserves ${key} until the decision`);
  },
};

/** The oracle orders all snapshots and commits. @type {Handler} */
function giveTimestamp(node, msg) {
  node.state.timestamp += 1;
  node.reply(msg, { txn: msg.txn, timestamp: node.state.timestamp });
  node.why(`gives T${short(msg.txn)} the timestamp ${node.state.timestamp}`, snapshot.source);
}

// ---- Read committed: read the latest committed version, and let writers wait for writers ----

/** @type {Mode} */
const readCommitted = {
  title: "Read committed",
  source: "Berenson et al. 1995",
  steps: ["a committed version", "under an exclusive lock", "releases the locks"],
  read(node, msg) {
    const { txn, key } = msg;
    const { value } = sendValue(node, msg, latest(node, key));
    explain(node, `lets T${short(txn)} read ${key} = ${value} from its latest committed version`);
  },
  write(node, msg) {
    if (!isFree(node, msg)) return wait(node, msg, rivalOf(node, msg));
    lock(node, msg);
    confirmWrite(node, msg, "under an exclusive lock");
  },
  prepare: (node, msg) =>
    voteYes(node, msg, `votes yes on T${short(msg.txn)}, without validating its reads`),
};

// ---- No concurrency control: every read and write takes effect at once ----

/** @type {Mode} */
const none = {
  title: "No concurrency control",
  source: "no concurrency control",
  steps: ["without a lock", "for all to see", "without any check"],
  read(node, msg) {
    const { txn, key } = msg;
    const { value, dirty } = sendValue(node, msg, latest(node, key));
    const how = dirty ? "from an uncommitted write" : "without a lock";
    explain(node, `lets T${short(txn)} read ${key} = ${value} ${how}`);
  },
  write(node, msg) {
    const { txn, key, value, nth } = msg;
    node.state.versions.push({ value, writer: txn, timestamp: 0, nth, dirty: true, ...tag(key) });
    confirmWrite(node, msg, "for all to see");
  },
  prepare: (node, msg) => voteYes(node, msg, `votes yes on T${short(msg.txn)}, without any check`),
};

/** @type {Record<string, Mode>} */
const MODES = { locking, optimistic, snapshot, "read committed": readCommitted, none };

// ---- The shards, in every mode ----

/** @type {Handler} */
function serve(node, msg) {
  modeOf(node)[/** @type {"read" | "write" | "prepare"} */ (msg.type)]?.(node, msg);
}

/** @type {(shard: Pick<Node<State>, "state" | "params">, key: string, at?: number) => Version} */
function latest({ state, params }, key, at = Infinity) {
  const version = state.versions.findLast((own) => isOf(own, key) && !own.undone && own.timestamp <= at);
  return version ?? { value: key in params ? params[key] : 1, writer: null, timestamp: 0 };
}

/** @type {(shard: State, msg: Body) => Lock[]} */
function rivalsOf({ locks }, msg) {
  const others = locks.filter((own) => isOf(own, msg.key) && (own.txn !== msg.txn || msg.type === "read"));
  return others.filter(({ exclusive }) => exclusive || isWrite(msg));
}

/** @type {(node: Node<State>, msg: Message) => Id | undefined} */
function rivalOf({ state }, msg) {
  return rivalsOf(state, msg)[0]?.txn;
}

/** @type {(node: Node<State>, msg: Message) => boolean} */
function isFree(node, msg) {
  const rival = rivalOf(node, msg);
  const claim = modeOf(node).write ? "lock" : "reservation";
  const text = `${rival ? `T${short(rival)}` : "nobody"} has a conflicting ${claim} on ${msg.key}`;
  return node.check(inWords(text, node.params, !isTyped(msg.txn)), !rival);
}

/** Takes or upgrades a lock. An exclusive lock holds the new value. @type {Handler} */
function lock(node, msg) {
  const { txn, key, value } = msg;
  unlock(node, msg);
  node.state.locks.push({ txn, exclusive: isWrite(msg), value, ...tag(key) });
}

/** @type {Handler} */
function unlock({ state }, { txn, key }) {
  state.locks = state.locks.filter((own) => own.txn !== txn || !isOf(own, key));
}

/** @type {(node: Node<State>, msg: Message, holder?: Id, source?: string) => void} */
function wait(node, msg, holder, source) {
  const { src, txn, key, nth } = msg;
  node.state.waiting.push(msg);
  if (!node.state.blocked.includes(txn)) node.state.blocked.push(txn);
  if (isTyped(txn) && msg.holder !== holder) {
    msg.holder = holder;
    node.send(src, { type: "wait", txn, key, nth, holder });
  }
  explain(node, `makes T${short(txn)} wait until T${short(holder)} releases ${key}`, source, { event: "wait" });
}

/** @type {(node: Node<State>) => void} */
function retryWaiting(node) {
  for (const msg of node.state.waiting.splice(0)) serve(node, msg);
}

/** @type {(node: Node<State>, msg: Message, version: Version) => Version} */
function sendValue(node, { src, txn, key, nth }, version) {
  node.send(src, { type: "value", txn, key, version, nth });
  return version;
}

/** @type {(node: Node<State>, why: string, source?: string, weight?: import("quorum-playground/program").KeyEvent) => void} */
function explain(node, why, source = modeOf(node).source, weight) {
  node.why(inWords(why, node.params, /T\d+\b/.test(why)), source, weight);
}

/** @type {(node: Node<State>, msg: Message, how: string) => void} */
function confirmWrite(node, { src, txn, key, value, nth }, how) {
  node.send(src, { type: "done", txn, key, value, nth });
  explain(node, `lets T${short(txn)} write ${key} ← ${value} ${how}`);
}

/** @type {(node: Node<State>, msg: Message, why: string, source?: string) => void} */
function voteNo(node, { src, txn, key }, why, source) {
  node.send(src, { type: "vote", txn, key, yes: false });
  explain(node, why, source, { lost: "refusal" });
}

/** @type {(node: Node<State>, msg: Message, why: string) => void} */
function voteYes(node, { src, txn, key }, why) {
  node.send(src, { type: "vote", txn, key, yes: true });
  explain(node, why);
}

/** @type {Handler} */
function finish(node, msg) {
  const { type, src, txn, key, timestamp } = msg;
  const { state } = node;
  const value = state.locks.find((own) => own.txn === txn && isOf(own, key))?.value;
  if (modeOf(node) === none) {
    for (const version of state.versions.filter((own) => own.writer === txn && isOf(own, key))) {
      if (type === "commit") version.dirty = false;
      else version.undone = true;
    }
    const verb = type === "commit" ? "keeps" : "undoes";
    explain(node, `${verb} what T${short(txn)} wrote to ${key}`, COMMIT);
  } else if (type === "commit" && value !== undefined) {
    state.versions.push({ value, writer: txn, timestamp, ...tag(key) });
    explain(node, `stores ${key} = ${value} for T${short(txn)}, and releases ${key}`, COMMIT);
  } else {
    explain(node, `releases whatever T${short(txn)} holds on ${key}`, COMMIT);
  }
  unlock(node, msg);
  if (isTyped(txn)) state.waiting = state.waiting.filter((request) => request.txn !== txn);
  node.send(src, { type: "ack", txn });
  retryWaiting(node);
}

// ---- The clients, and two-phase commit ----

/** @type {(node: Node<State>, id: Id, request: Message, typed?: Partial<Txn>) => void} */
function begin(node, id, request, typed) {
  const past = typedAt(node.state);
  const empty = { start: 0, reads: {}, writes: {}, keys: [], answers: [] };
  node.state.txn = { id, request, phase: "read", outcome: "unknown", ...empty, ...typed };
  if (past.length > 0) node.state.txn.past = past;
  const text = `begins T${short(id)}${typed ? "" : `: ${describe(request)}`}`;
  node.why(inWords(text, node.params), modeOf(node).source, { began: "transaction begins" });
  if (modeOf(node) === snapshot) node.send(ORACLE, { type: "timestamp", txn: id });
  else proceed(node, node.state.txn);
}

/** @type {Step} */
function proceed(node, txn) {
  if (txn.ops) runStatement(node, txn);
  else runProcedure(node, txn);
}

/** @type {TxnHandler} */
function onTimestamp(node, txn, { timestamp }) {
  if (txn.phase === "prepare") return decide(node, txn, "committed", timestamp);
  txn.start = timestamp;
  node.why(`will read the snapshot at ${timestamp} for T${short(txn.id)}`, snapshot.source);
  proceed(node, txn);
}

/** @type {TxnHandler} */
function onValue(node, txn, { key, version }) {
  const { value } = version;
  if (!txn.ops || !txn.reads[key]) txn.reads[key] = version;
  const meaning = isSignOff(txn) && !namesDoctors(node.params) ? `: ${doctorOf(key)} is ${dutyOf(value)}` : "";
  explain(node, `has read ${key} = ${value} for T${short(txn.id)}${meaning}`);
  complete(node, txn, { kind: "r", key, value, version });
}

/** @type {TxnHandler} */
function onWritten(node, txn, { key, value }) {
  explain(node, `has written ${key} ← ${value} for T${short(txn.id)}`);
  complete(node, txn, { kind: "w", key, value });
}

/** @type {(node: Node<State>, txn: Txn, op: Op) => void} */
function complete(node, txn, op) {
  if (op.kind === "w") txn.writes[op.key] = op.value;
  if (!txn.ops) return runProcedure(node, txn);
  txn.ops.push(op);
  const text = `${op.key} ${op.kind === "r" ? "=" : "←"} ${op.value}`;
  endStatement(node, txn, { text: inWords(text, node.params) });
}

/** @type {(node: Node<State>, txn: Txn) => string[]} */
function participantKeys(node, { reads, writes }) {
  // Leaving out the keys that were only read is what allows write skew.
  return Object.keys(modeOf(node).protectsReads ? { ...reads, ...writes } : writes);
}

/** @type {Step} */
function askToPrepare(node, txn) {
  const { id, start, reads, writes } = txn;
  txn.phase = "prepare";
  txn.keys = participantKeys(node, txn);
  if (txn.keys.length === 0) return decide(node, txn, "committed");
  for (const key of txn.keys) {
    const seen = reads[key]?.writer;
    node.send(shardOf(key), { type: "prepare", txn: id, key, start, seen, value: writes[key] });
  }
  node.why(`asks ${distinct(txn.keys.map(shardOf)).join(" and ")} to prepare T${short(id)}`, COMMIT);
}

/** @type {TxnHandler} */
function onVote(node, txn, { src, yes }) {
  if (txn.phase === "read") {
    // A shard has refused a read or a write under wait-die.
    if (txn.ops) txn.refused = true;
    txn.keys = participantKeys(node, txn);
    return decide(node, txn, "aborted");
  }
  txn.answers.push(yes);
  if (txn.answers.length < txn.keys.length) return node.why(`has the vote of ${src}`, COMMIT);
  if (txn.answers.includes(false)) return decide(node, txn, "aborted");
  if (modeOf(node) !== snapshot) return decide(node, txn, "committed");
  node.send(ORACLE, { type: "timestamp", txn: txn.id });
  node.why(`has every vote, and asks for the commit timestamp of T${short(txn.id)}`, snapshot.source);
}

/** @type {(node: Node<State>, txn: Txn, outcome: Txn["outcome"], timestamp?: number) => void} */
function decide(node, txn, outcome, timestamp = 0) {
  const source = txn.phase === "prepare" && txn.keys.length > 0 ? COMMIT : modeOf(node).source;
  Object.assign(txn, { phase: "decide", outcome, answers: [] });
  delete txn.waitsFor;
  const type = outcome === "committed" ? "commit" : "abort";
  for (const key of txn.keys) node.send(shardOf(key), { type, txn: txn.id, key, timestamp });
  if (type === "commit") node.why(`commits T${short(txn.id)}`, source, { decided: "commit" });
  else node.why(`aborts T${short(txn.id)}`, source, { lost: "abort" });
  replyIfDone(node, txn);
}

/** @type {TxnHandler} */
function onAck(node, txn, { src }) {
  txn.answers.push(true);
  node.why(`learns that ${src} has finished T${short(txn.id)}`, COMMIT);
  replyIfDone(node, txn);
}

/** @type {Step} */
function replyIfDone(node, txn) {
  if (txn.answers.length < txn.keys.length) return;
  const { id, outcome, reads, writes, keys, request } = txn;
  txn.phase = "done";
  if (!txn.ops) return node.reply(request, { txn: { id, outcome, reads, writes, keys } });
  const text = `T${short(id)} has ${outcome}`;
  const isWanted = outcome === "committed" || request.type === "txnAbort";
  const cause = txn.refused ? "an older transaction has the lock" : "a shard found a conflict";
  endStatement(node, txn, isWanted ? { text } : error(`${text}: ${cause}`));
}

/** Passes on only the messages that a client awaits. @type {(handle: TxnHandler) => Handler} */
function ifAwaited(handle) {
  return (node, msg) => {
    const { txn } = node.state;
    const isLate = txn?.ops && (txn.phase === "decide" ? msg.type !== "ack" : msg.nth < txn.ops.length);
    if (txn && txn.id === msg.txn && txn.phase !== "done" && !isLate) handle(node, txn, msg);
    else node.why(`ignores a late message about T${short(msg.txn)}`, COMMIT, "routine");
  };
}

// ---- Stored procedures ----

/** @type {Handler} */
function onProcedure(node, request) {
  const { txn } = node.state;
  if (!txn || txn.phase === "done") begin(node, request.msg_id, request);
  else replyBusy(node, txn, request);
}

/** @type {TxnHandler} */
function replyBusy(node, txn, request) {
  node.reply(request, { type: "error", code: 11 });
  node.why(`is still busy with T${short(txn.id)}`, modeOf(node).source, "routine");
}

/** @type {Step} */
function runProcedure(node, txn) {
  const { id, request, start } = txn;
  const unread = readSet(request).find((key) => !txn.reads[key]);
  if (unread) return node.send(shardOf(unread), { type: "read", txn: id, key: unread, start });
  const writes = writeSet(txn);
  // Without wait-die, writing the keys in order prevents deadlock.
  const key = KEYS.find((own) => own in writes && !(own in txn.writes));
  if (key && [readCommitted, none].includes(modeOf(node))) {
    return node.send(shardOf(key), { type: "write", txn: id, key, value: writes[key] });
  }
  txn.writes = writes;
  askToPrepare(node, txn);
}

/** @type {(txn: Txn) => Txn["writes"]} */
function writeSet({ request: { type, key }, reads }) {
  const own = reads[key]?.value ?? 0;
  const other = reads[otherKey(key)]?.value ?? 0;
  if (type === "increment") return { [key]: own + 1 };
  if (type === "transfer" && own > 0) return { [key]: own - 1, [otherKey(key)]: other + 1 };
  // A doctor goes off call only if the other is on call.
  if (type === "leave" && own > 0 && other > 0) return { [key]: 0 };
  return {};
}

// ---- Typed transactions: one statement at a time ----

/** @type {Handler} */
function onStatement(node, statement) {
  const { txn } = node.state;
  if (!txn || (!txn.queue && txn.phase === "done")) return beginTyped(node, statement, [statement]);
  if (!txn.queue) return replyBusy(node, txn, statement);
  if (txn.waitsFor && statement.type === "txnAbort") {
    // An abort does not queue behind a lock, so that the user can end a deadlock.
    txn.keys = [keyOf(txn.request)];
    txn.queue = [];
  }
  txn.queue.push(statement);
  if (txn.queue.length === 1) return runStatement(node, txn);
  explain(node, `queues a statement of T${short(txn.id)}`);
  if (txn.waitsFor) answerQueue(node, txn);
}

/** @type {(node: Node<State>, first: Message, queue: Message[]) => void} */
function beginTyped(node, first, queue) {
  const count = typedAt(node.state).length;
  const suffix = count < 26 ? String.fromCharCode(97 + count) : `.${count + 1}`;
  begin(node, `${first.msg_id}:${node.id.slice(1)}${suffix}`, first, { ops: [], queue });
}

/** @type {Step} */
function runStatement(node, txn) {
  const { queue = [] } = txn;
  const [statement] = queue;
  if (!statement) return;
  const { type } = statement;
  const name = nameOf(txn.id);
  if (txn.phase === "done") {
    if (!txn.refused || type === "txnBegin") return beginTyped(node, statement, queue);
    // The rest of a refused transaction must not run as a new transaction.
    txn.refused = type !== "txnCommit" && type !== "txnAbort";
    return skipStatement(node, txn, `${name} has aborted, so begin again`);
  }
  txn.request = statement;
  if (type === "txnCommit") return askToPrepare(node, txn);
  if (type === "txnAbort") {
    txn.keys = distinct([...txn.keys, ...participantKeys(node, txn)]);
    return decide(node, txn, "aborted");
  }
  if (type !== "txnBegin") return access(node, txn, statement);
  if (statement.msg_id === birthOf(txn.id)) endStatement(node, txn, { text: `${name} has begun` });
  else skipStatement(node, txn, `${name} must commit or abort first`);
}

/** @type {TxnHandler} */
function access(node, txn, statement) {
  const { id, start, ops = [] } = txn;
  const mode = modeOf(node);
  const key = keyOf(statement);
  const known = ops.findLast((op) => op.key === key)?.value ?? NaN;
  if (statement.type === "txnRead") {
    if (key in txn.writes && mode !== none) {
      explain(node, `reads ${key} = ${known}, which T${short(id)} wrote itself`);
      return complete(node, txn, { kind: "r", key, value: known, local: true });
    }
    explain(node, `asks to read ${key} for T${short(id)}`);
    return node.send(shardOf(key), { type: "read", txn: id, key, start, nth: ops.length });
  }
  let { value } = statement;
  if (statement.type === "txnAdd") value = known + statement.amount;
  if (statement.type === "txnSubtract") value = known - statement.amount;
  if (statement.type === "txnMultiply") value = known * statement.by;
  if (Number.isNaN(value)) return skipStatement(node, txn, `T${short(id)} must read ${key} first`);
  if (Math.abs(value) >= 1e7) return skipStatement(node, txn, "a value has at most 7 digits");
  if (mode.write) {
    explain(node, `asks to write ${key} ← ${value} for T${short(id)}`);
    return node.send(shardOf(key), { type: "write", txn: id, key, value, nth: ops.length });
  }
  explain(node, `buffers ${key} ← ${value} until T${short(id)} commits`);
  complete(node, txn, { kind: "w", key, value, local: true });
}

/** @type {TxnHandler} */
function onWait(node, txn, { key, holder }) {
  txn.waitsFor = holder;
  explain(node, `learns that T${short(txn.id)} has to wait for ${key}`);
  answerQueue(node, txn);
}

/** Answers at once, because only the user can end the wait. @type {Step} */
function answerQueue(node, { queue = [], waitsFor }) {
  for (const statement of queue.filter(({ answered }) => !answered)) {
    node.reply(statement, { text: `was queued behind a lock of T${short(waitsFor)}` });
    statement.answered = true;
  }
}

/** @type {(node: Node<State>, txn: Txn, reason: string) => void} */
function skipStatement(node, txn, reason) {
  explain(node, `skips a statement: ${reason}`);
  endStatement(node, txn, error(inWords(reason, node.params)));
}

/** @type {(node: Node<State>, txn: Txn, answer: Partial<Body>) => void} */
function endStatement(node, txn, reply) {
  const statement = txn.queue?.shift();
  if (statement && !statement.answered) node.reply(statement, reply);
  delete txn.waitsFor;
  runStatement(node, txn);
}

/** @type {Program<State>} */
const algorithm = {
  state: { txn: null, versions: [], locks: [], waiting: [], blocked: [], timestamp: 0 },
  start(node) {
    if (node.id.startsWith("s")) node.state.versions.push(latest(node, firstKey(node.id)));
  },
  on: {
    read: serve,
    prepare: serve,
    commit: finish,
    timestamp: giveTimestamp,
    timestamp_ok: ifAwaited(onTimestamp),
    value: ifAwaited(onValue),
    vote: ifAwaited(onVote),
    abort: finish,
    ack: ifAwaited(onAck),
    leave: onProcedure,
    increment: onProcedure,
    transfer: onProcedure,
    audit: onProcedure,
    write: serve,
    done: ifAwaited(onWritten),
    wait: ifAwaited(onWait),
    txnBegin: onStatement,
    txnRead: onStatement,
    txnWrite: onStatement,
    txnAdd: onStatement,
    txnSubtract: onStatement,
    txnMultiply: onStatement,
    txnCommit: onStatement,
    txnAbort: onStatement,
  },
};

// #region Names and keys
const ORACLE = "o1";
const KEYS = [..."xyzABCDEFGHIJKLMNOPQRSTUVW", "checking", "savings"];
const WAIT_DIE = "wait-die, Rosenkrantz et al. 1978";
const COMMIT = "two-phase commit";

// An id begins with the number of the transaction's first request, so a lower number is older.
// "5:2a" is T2a, the first typed transaction of c2.
const short = (/** @type {unknown} */ id) => String(id).split(":").at(-1);
const nameOf = (/** @type {unknown} */ id) => `T${short(id)}`;
const birthOf = (/** @type {Id} */ id) => parseInt(String(id));
const isTyped = (/** @type {unknown} */ id) => typeof id === "string";

// A lock or version without a key belongs to x or y.
const tag = (/** @type {string} */ key) => ("xy".includes(key) ? {} : { key });
/** @type {(item: Lock | Version, key: string) => boolean} */
const isOf = (item, key) => item.key === tag(key).key;

const shardOf = (/** @type {string} */ key) => ("xAC".includes(key) ? "s1" : "s2");
const firstKey = (/** @type {string} */ id) => (id === "s1" ? "x" : "y");
const readSet = (/** @type {Body} */ { type, key }) => (type === "increment" ? [key] : ["x", "y"]);
const otherKey = (/** @type {string} */ key) => (key === "x" ? "y" : "x");
const doctorOf = (/** @type {string} */ key) => (key === "x" ? "Alice" : "Bob");
const dutyOf = (/** @type {number} */ value) => (value > 0 ? "on call" : "off call");
const isSignOff = (/** @type {{ request?: Body }} */ { request }) => request?.type === "leave";
const isBanking = (/** @type {{ request?: Body }} */ { request }) =>
  request?.type === "transfer" || request?.type === "audit";
/** @type {(key: string, txn: Placed) => string} */
const itemOf = (key, txn) => (isSignOff(txn) && !txn.accounts ? `${doctorOf(key)}'s status` : key);
const keyOf = (/** @type {Body} */ { key, to, from }) =>
  (key ?? to ?? from)?.replace("checking", "x").replace("savings", "y");
const isWrite = (/** @type {Body} */ { value }) => value !== undefined;
const modeOf = (/** @type {Pick<Run, "params">} */ { params }) => MODES[params.mode] ?? locking;
const error = (/** @type {string} */ text) => ({ type: "error", code: 14, text });
/** @type {<T>(items: T[]) => T[]} */
const distinct = (items) => [...new Set(items)];

/** Names x and y as doctors. @param {string} text */
function inStory(text, suffix = "") {
  return text
    .replace(/\b([xy]) [=←] ([01])\b/g, (_, key, value) => `${doctorOf(key)} ${dutyOf(value)}`)
    .replace(/(?:the )?\b([xy])\b/g, (_, key) => doctorOf(key) + suffix);
}

/** Names x and y as accounts. @param {string} text */
function inBank(text, accounts = true) {
  return accounts ? text.replace(/\bx\b/g, "checking").replace(/\by\b/g, "savings") : text;
}

/** If both kinds of names are switched on, the accounts take precedence. @param {Run["params"]} params */
function namesDoctors({ doctors, accounts }) {
  return doctors && !accounts;
}

/** @type {(text: string, params: Run["params"], isProcedure?: boolean) => string} */
function inWords(text, params, isProcedure) {
  return namesDoctors(params) && isProcedure ? inStory(text, "'s status") : inBank(text, params.accounts);
}

const inLabel = (/** @type {string} */ text) =>
  text.includes("←") ? inStory(text).replace(" call", "") : inStory(text);

/** @type {(txns: Outline[]) => string[]} */
const keysOf = (txns) =>
  Object.keys(Object.assign({}, ...txns.flatMap(({ reads, writes }) => [reads, writes]))).sort();

/** @type {(client: State) => Outline[]} */
function typedAt({ txn }) {
  if (!txn) return [];
  const { id, outcome, start, reads, writes, keys, ops, past = [] } = txn;
  return ops ? [...past, { id, outcome, start, reads, writes, keys, ops }] : past;
}
// #endregion

// #region Pictures
/**
 * @typedef {FigureRun<State> & DrawnRun<State>} Drawn
 * @typedef {Cell & { txn: Id, step: number, id?: string, column?: number, held?: string }} Box
 */
const READ_TONE = 0;
const WRITE_TONE = 1;
const COMMIT_TONE = 2;
const ABORT_TONE = 4;
const FORGOTTEN = "Transactions that a client has forgotten in a crash are not shown.";

/** @type {(run: Calls) => boolean} */
function hasDoctors({ calls, params }) {
  return !params.accounts && (calls.length > 0 ? calls.every(isSignOff) : params.doctors);
}

/** @type {(run: Calls) => boolean} */
function hasAccounts({ calls, params }) {
  return params.accounts || (!params.doctors && calls.length > 0 && calls.every(isBanking));
}

/** @type {(request: Body) => string} */
function describe({ type, key }) {
  if (type === "leave") return `${doctorOf(key)} goes off call if both doctors are on call`;
  if (type === "transfer") return `move 1 from ${key} to ${otherKey(key)}`;
  return type === "increment" ? `add 1 to ${key}` : "read x and y";
}

/** @type {(reply: Body, request: Body) => string} */
function answer({ text, txn }, { type, key }) {
  if (!txn) return text ?? "refused: this client's transaction has not ended";
  const { id, reads, writes } = txn;
  if (!isCommitted(txn)) return `${nameOf(id)} has aborted: a shard found a conflict`;
  const start = `${nameOf(id)} has committed: `;
  if (type === "audit") return `${start}the total is ${reads.x.value + reads.y.value}`;
  if (type === "leave") {
    return `${start}${doctorOf(key)} is ${dutyOf(writes[key] ?? reads[key].value)}`;
  }
  const texts = Object.entries(writes).map((write) => write.join(" ← "));
  return start + inBank(texts.join(", ") || `${key} is empty`, type === "transfer");
}

/** @type {(body: Body, params: Run["params"]) => { text: string, tone?: number | null }} */
function label({ type, txn, key, value, version, yes, timestamp, holder }, params) {
  const name = nameOf(txn);
  const word = (/** @type {string} */ text) => (namesDoctors(params) && !isTyped(txn) ? inLabel(text) : inBank(text, params.accounts));
  if (type === "read") return { text: `${name}: read ${word(key)}`, tone: READ_TONE };
  if (type === "value") return { text: word(`${key} = ${version.value}`), tone: READ_TONE };
  if (value !== undefined) {
    const text = word(`${type} ${key} ← ${value}`);
    return { text: text.length > 20 ? text.replace(" ← ", "←") : text, tone: WRITE_TONE };
  }
  if (type === "vote") return { text: `${name}: ${yes ? "yes" : "refused"}` };
  if (type === "wait") return { text: `wait for ${nameOf(holder)}` };
  if (type === "timestamp") return { text: `${name}: timestamp?` };
  if (type === "timestamp_ok") return { text: `timestamp ${timestamp}` };
  return { text: `${type} ${name}`, tone: type === "commit" ? COMMIT_TONE : null };
}

/** @type {(body: Body, params: Run["params"]) => {}} */
function fields({ txn, key, value, version, yes, timestamp, holder, start, seen }, params) {
  const isStory = key && namesDoctors(params) && !isTyped(txn);
  value ??= version?.value;
  return {
    transaction: nameOf(txn),
    [isStory ? "doctor" : "key"]: isStory ? doctorOf(key) : key && inBank(key, params.accounts),
    value: isStory && value !== undefined ? dutyOf(value) : value,
    "has read": seen === null ? "the initial value" : seen && `the write of ${nameOf(seen)}`,
    "waits for": holder && nameOf(holder),
    vote: yes,
    snapshot: start || undefined,
    timestamp: timestamp || undefined,
  };
}

/**
 * Returns the transaction that the step is about. If the step has ended a wait, that is the transaction that waited.
 *
 * @type {(nodes: Nodes, run: DrawnRun<State>) => Id | undefined}
 */
function currentId(nodes, { current, calls }) {
  const waiting = nodes.find(({ id }) => id === current?.node)?.state.waiting ?? [];
  const served = current?.before.waiting.findLast(({ txn }) => waiting.every((own) => own.txn !== txn));
  return served?.txn ?? current?.body?.txn ?? nodes.find(({ id }) => id === calls.at(-1)?.node)?.state.txn?.id;
}

const subjectOf = (/** @type {Id | undefined} */ id) => ({ transaction: isTyped(id) ? null : id });

/** @param {Nodes} nodes */
function tracks(nodes) {
  return nodes.map(({ state: { txn } }) => {
    if (!txn || txn.phase === "done") return null;
    return {
      title: nameOf(txn.id),
      names: ["execute", "prepare", "decide", "done"],
      current: txn.phase === "read" ? "execute" : txn.phase,
    };
  });
}

/** @type {(nodes: Nodes, run: DrawnRun<State>) => Topology} */
function topology(nodes, run) {
  const id = currentId(nodes, run);
  const phase = nodes.find(({ state }) => state.txn?.id === id)?.state.txn?.phase;
  const rows = [nodes.slice(3).map((client) => client.id), ["s1", "s2"]];
  return {
    ...(modeOf(run) === snapshot ? { rows: [[ORACLE], ...rows] } : { rows, unused: [ORACLE] }),
    cards: nodes.map((node) => {
      if (node.id.startsWith("c")) return node.up ? clientCard(node.state, nodes, run) : { role: "client", value: "" };
      if (node.id !== ORACLE) return shardCard(node, run);
      const value = modeOf(run) === snapshot ? `timestamp ${node.state.timestamp}` : "not needed";
      return { role: "oracle", value };
    }),
    relabel: (hasDoctors(run) || hasAccounts(run) ? ["x", "y"] : [])
      .flatMap((key) => [`${key} = 1`, `${key} = 0`, `${key} ← 0`, key])
      .map((text) => [text, hasDoctors(run) ? inLabel(text) : inBank(text)]),
    subject: subjectOf(id),
    phases: {
      title: id ? nameOf(id) : "transaction",
      names: ["execute", "prepare", "decide", "done"],
      current: phase === "read" ? "execute" : phase,
    },
  };
}

/** @type {(id: string, run: Calls) => string[]} */
function keysAt(id, { calls }) {
  const keys = calls.flatMap(({ request }) =>
    request.type.startsWith("txn") ? (keyOf(request) ?? []) : ["x", "y"],
  );
  return distinct(keys).filter((key) => shardOf(key) === id);
}

/** @type {(shard: Snapshot<State>, run: Calls) => Card} */
function shardCard({ id, up, state }, run) {
  if (!up) return { role: "shard", value: "data lost" };
  const { params } = run;
  const keys = hasDoctors(run) ? [firstKey(id)] : keysAt(id, run);
  const [value = "idle", ...others] = keys.map((key) => `${key} = ${latest({ state, params }, key).value}`);
  const holders = distinct(state.locks.map(({ txn }) => nameOf(txn)));
  const strength = state.locks.some(({ exclusive }) => exclusive) ? "exclusive" : "shared";
  const kind = modeOf(run).write ? (keys.length > 1 ? "locks" : strength) : "reserved";
  const text = `${kind}: ${holders.length > 2 ? `${holders.length} holders` : holders.join(" ")}`;
  const epoch = holders.length > 0 ? { text, tone: strength === "shared" ? READ_TONE : WRITE_TONE } : null;
  if (hasDoctors(run)) {
    return { role: params.doctors ? "shard" : `shard: ${value}`, value: inStory(value), epoch };
  }
  const word = (/** @type {string} */ own) => inBank(own, hasAccounts(run));
  if (keys.length > 1) return { role: `shard: ${word(value)}`, value: word(others.join(", ")), epoch };
  const old = modeOf(run) === snapshot && state.versions.at(-2);
  // The card also gives the name in the step's sentence, which follows only the parameters.
  const doctor = namesDoctors(params) && keys[0] === firstKey(id) ? `shard: ${keys[0]} is ${doctorOf(keys[0])}` : "shard";
  const shard = hasAccounts(run) && !params.accounts ? `shard: ${value}` : doctor;
  const role = old && isOf(old, keys[0] ?? "") ? `older ${keys[0]} = ${old.value}` : shard;
  return { role: inWords(role, params), value: word(value), epoch };
}

/** @type {(node: Snapshot<State>, run: Calls) => Inspection} */
function inspect({ id, state }, run) {
  const { txn, versions, locks, waiting, timestamp } = state;
  if (id === ORACLE) {
    return { role: "oracle", panels: [{ title: "Timestamps", facts: { latest: timestamp } }] };
  }
  const word = (key = firstKey(id)) => wordFor(key, run);
  const valueOf = (/** @type {number} */ value) => (hasDoctors(run) ? dutyOf(value) : value);
  const isSnapshot = modeOf(run) === snapshot;
  if (id.startsWith("c")) {
    const facts = {
      name: txn && nameOf(txn.id),
      outcome: txn && txn.outcome.replace("unknown", "not decided"),
      ...(isSnapshot && { "snapshot at": txn?.start || null }),
    };
    const rows = (txn ? opsOf(txn) : []).map((op) => [cellOf(op, run).text ?? "", valueOf(op.value)]);
    return {
      role: "client",
      panels: [{ title: "Transaction", facts }, { title: "Reads and writes", columns: ["access", "value"], rows }],
    };
  }
  const panels = [
    {
      title: "Versions",
      columns: ["key", "value", "writer", isSnapshot ? "timestamp" : "committed"],
      rows: versions
        .filter((own) => !own.undone)
        .map((own) => [
          word(own.key),
          valueOf(own.value),
          own.writer && nameOf(own.writer),
          isSnapshot ? own.timestamp : !own.dirty,
        ]),
    },
    {
      title: modeOf(run).write ? "Locks" : "Reservations",
      columns: ["key", "transaction", "status"],
      rows: [
        ...locks.map((own) => [word(own.key), nameOf(own.txn), own.exclusive ? "exclusive" : "shared"]),
        ...waiting.map((own) => [word(own.key), nameOf(own.txn), "waiting"]),
      ],
    },
  ];
  const facts = { "in a database": "committed and prepared writes are on disk", here: "a crash loses them" };
  if (modeOf(run) === none) panels.pop();
  return { role: "shard", panels: [...panels, { title: "Simplified storage", facts }] };
}

/** @type {(txn: Outline, nodes: Nodes, run: DrawnRun<State>) => string} */
function statusOf({ id, outcome }, nodes, { paused }) {
  if (outcome !== "unknown") return outcome;
  if (nodes.some(({ state }) => state.waiting.some(({ txn }) => txn === id))) return "waiting";
  return nodes.some((node) => node.state.txn?.id === id && paused.includes(node.id)) ? "paused" : "running";
}

/** Returns whether a client's crash may have erased a transaction, which the figures then lack. @param {Drawn} run */
function mayLackTransactions({ calls, crashes }) {
  return calls.some(({ node, request, lost }) => {
    return lost || (request.type.startsWith("txn") && crashes.some((crash) => crash.node === node));
  });
}

/** Returns whether a shard has lost its versions in a crash after `step`. @type {(run: Drawn, step?: number) => boolean} */
function hasLostVersions({ crashes }, step = 0) {
  return crashes.some((crash) => crash.node.startsWith("s") && crash.step > step);
}

/** Returns how many places are drawn even without a transaction. @param {Drawn} run */
const placesMin = (run) => (mayLackTransactions(run) ? 1 : 2);

/** Returns the label of a place that has no transaction. @param {Drawn} run */
const vacancyOf = (run) => (mayLackTransactions(run) ? "none known" : "not begun");

/** @type {(client: State, nodes: Nodes, run: DrawnRun<State>) => Card} */
function clientCard({ txn }, nodes, run) {
  if (!txn) return { role: "client", value: "idle" };
  const votes = { text: "votes", count: txn.answers.length, needed: txn.keys.length, tone: 3 };
  return {
    name: hasDoctors(run) ? doctorOf(txn.request.key) : null,
    role: "client",
    value: `${nameOf(txn.id)} ${statusOf(txn, nodes, run)}`,
    counter: txn.phase === "prepare" ? votes : null,
  };
}

/** @type {(key: string, run: Calls) => string} */
const wordFor = (key, run) => (hasDoctors(run) ? doctorOf(key) : inBank(key, hasAccounts(run)));

/** @type {(op: Op, run: Calls) => Cell} */
function cellOf({ kind, key, value }, run) {
  const isRead = kind === "r";
  return {
    text: `${isRead ? "read" : "write"} ${wordFor(key, run)}`,
    note: hasDoctors(run) ? dutyOf(value) : `${isRead ? "=" : "←"} ${value}`,
    tone: isRead ? READ_TONE : WRITE_TONE,
  };
}

/** @type {(request: Drawn["messages"][0], run: Drawn) => Box[]} */
function serverBoxes({ body, to, received }, run) {
  const { type, txn, key, nth } = body;
  if (received === null || !["read", "write", "prepare", "timestamp"].includes(type)) return [];
  const replies = run.messages.filter((own) => own.from === to && own.body.txn === txn);
  const reply = replies.find((own) => own.sent >= received && own.body.key === key && own.body.type !== "wait");
  if (type === "timestamp") {
    const start = reply?.body.timestamp;
    const isStart = run.steps.some(({ state }) => state.txn?.id === txn && state.txn?.start === 0);
    return isStart && reply === replies[0] ? [{ txn, step: received, text: "snapshot", note: `at ${start}` }] : [];
  }
  /** @type {Box[]} */
  const waits =
    reply?.sent === received
      ? []
      : [{ txn, step: received, text: "wait", note: modeOf(run).write ? "for a lock" : "for a writer", look: "pending" }];
  if (!reply) return waits;
  const mode = modeOf(run);
  const carriesWrite = isWrite(body) && !isTyped(txn) && (mode === locking || !mode.write);
  const isCheck = type === "prepare" && !carriesWrite;
  if (isCheck && mode.write) return waits;
  const kind = type === "read" ? "r" : "w";
  const op = { kind, key, value: reply.body.version?.value ?? body.value };
  const shared = run.params.earlyUnlock ? "S, unlock" : "S lock";
  const held = mode === locking ? (type === "read" ? shared : "X lock") : "";
  const cell = isCheck
    ? { text: `check ${wordFor(key, run)}`, note: mode === snapshot && run.params.noWriteCheck ? "skipped" : "valid" }
    : { ...cellOf(op, run), held, id: `${txn}/${nth ?? kind + key}` };
  /** @type {Cell} */
  const refusal = { text: cell.text, note: "refused", look: "struck" };
  return [...waits, { txn, step: reply.sent + waits.length / 2, ...(reply.body.yes === false ? refusal : cell) }];
}

/** Draws the decisions, and the accesses that need no shard. @type {(run: Drawn) => Box[]} */
function clientBoxes(run) {
  /** @type {Map<string, Box | null>} */
  const boxes = new Map();
  const seen = new Set();
  for (const { step, node, state } of run.steps) {
    // A client's first state in a truncated history also holds older events.
    const isNew = run.step <= FIGURE_STEPS || seen.has(node);
    seen.add(node);
    for (const { id: txn, outcome, ops } of allAt(state)) {
      /** @type {(id: string, cell: Cell) => unknown} */
      const add = (id, cell) =>
        boxes.has(id) || boxes.set(id, isNew ? { ...cell, id, txn, step } : null);
      ops?.forEach((op, nth) => op.local && add(`${txn}/${nth}`, cellOf(op, run)));
      if (outcome === "committed")
        add(`${txn}`, { text: "commit", look: "solid", tone: COMMIT_TONE });
      if (outcome === "aborted") add(`${txn}`, { text: "abort", look: "solid", tone: ABORT_TONE });
    }
  }
  return [...boxes.values()].filter((box) => box !== null);
}

/** @type {(txn: Placed, boxes: Box[], run: Drawn) => Box[]} */
function plannedBoxes({ id: txn, request, outcome, keys, writes }, boxes, run) {
  const own = boxes.filter((box) => box.txn === txn);
  if (!request || outcome !== "unknown" || run.step > FIGURE_STEPS) return [];
  const toWrite = request.type === "transfer" ? readSet(request) : request.key ? [request.key] : [];
  return [
    ...readSet(request).map((key) => `read ${wordFor(key, run)}`),
    ...(keys.length > 0 ? Object.keys(writes) : toWrite).map((key) => `write ${wordFor(key, run)}`),
    "commit",
  ]
    .filter((text) => own.every((box) => box.text !== text && box.look !== "struck"))
    .slice(0, Math.max(0, 8 - boxes.length))
    .map((text, index) => {
      const note = text.startsWith("write") ? "not stored" : "not yet";
      return { txn, step: run.step, column: boxes.length + index, text, note, look: "pending" };
    });
}

/** @type {(edge: Dependency, run: Drawn) => Cell["look"]} */
function lookOf({ from, to }, { example }) {
  const { arrows, transactions = [] } = example?.data ?? {};
  const index = transactions.indexOf(nameOf(from.txn.id));
  const isNext = index >= 0 && transactions[(index + 1) % transactions.length] === nameOf(to.txn.id);
  if (arrows ? arrows.includes(`${from.id} ${to.id}`) : isNext) return "harm";
  return isCommitted(from.txn) && isCommitted(to.txn) ? "outline" : "pending";
}

/**
 * Words the checker's cycle as the anomaly of the same transactions.
 *
 * @type {(nodes: Nodes, run: Drawn) => Drawn["example"]}
 */
function namedExample(nodes, run) {
  const { example } = run;
  if (!example?.data || example.isAnomaly || hasLostVersions(run, example.step)) return example;
  const members = String(example.data.transactions.toSorted());
  const match = Object.entries(cyclesOf(nodes, run)).find(
    ([, own]) => String(Object(own.data).transactions.toSorted()) === members,
  );
  return match ? { ...example, ...match[1], name: match[0] } : example;
}

/** @type {(nodes: Nodes, run: Drawn) => Figure[]} */
function figure(nodes, drawn) {
  const run = { ...drawn, example: namedExample(nodes, drawn) };
  const all = transactionsOf(nodes, run);
  // An access counts once its shard has answered.
  for (const { body } of run.messages) {
    const { type, key, version, value = version?.value, nth } = body;
    const txn = all.find(({ id, outcome }) => id === body.txn && outcome === "unknown");
    if (!txn || (!version && type !== "done")) continue;
    if (txn.ops) txn.ops = txn.ops.toSpliced(nth, 1, { kind: version ? "r" : "w", key, value, version });
    if (version) txn.reads = { ...txn.reads, [key]: version };
    else txn.writes = { ...txn.writes, [key]: value };
  }
  const current = currentId(nodes, run);
  /** @type {string[]} */
  const blamed = run.example?.data?.transactions ?? [];
  const weight = (/** @type {Placed} */ { id }) =>
    blamed.includes(nameOf(id)) ? 2 : Number(id === current);
  const shown = all.toSorted((a, b) => weight(a) - weight(b)).slice(-4);
  const number = (/** @type {Placed} */ { id }) => parseInt(nameOf(id).slice(1));
  shown.sort((a, b) => number(a) - number(b) || birthOf(a.id) - birthOf(b.id));
  const alive = shown.filter((txn) => !isAborted(txn));
  const conflicts = dependenciesOf(nodes, alive, true);
  const { title, variant } = modeOf(run);
  const isStuck = run.example?.name === "deadlock";
  const stuck = blamed.flatMap((name) => shown.find(({ id }) => nameOf(id) === name)?.id ?? []);
  const waits = stuck.map((to, index) => ({
    from: stuck.at(index - 1) ?? to,
    to,
    text: "waits for",
    look: /** @type {const} */ ("harm"),
  }));
  const part = shown.length < all.length ? ` of ${shown.length} of the ${all.length} transactions` : "";
  return [
    {
      title: `${title}${variant && run.params[variant] ? " (faulty)" : ""}: the schedule${part}`,
      subject: subjectOf(current),
      legend: modeOf(run) === locking ? [{ text: "S: shared, X: exclusive", look: "text" }] : [],
      graph: schedule(shown, conflicts, nodes, run),
      conclusion: progressOf(shown, nodes, run) + classesOf(run),
      harmful: run.example !== null,
    },
    {
      title: isStuck ? "Wait-for graph" : `Precedence graph${part}: who must come first`,
      legend: shown.length > 0 && shown.every(({ ops }) => ops)
        ? [{ text: "T1a is the first transaction of c1", look: "text" }]
        : [],
      graph: { ...precedenceGraph(shown, conflicts, nodes, run), ...(isStuck && { edges: waits }) },
      conclusion: isStuck ? "The waits form a cycle, which only an abort can break." : verdictOf(all, nodes, run),
      harmful: run.example !== null,
    },
  ];
}

/** @type {(shown: Placed[], conflicts: Dependency[], nodes: Nodes, run: Drawn) => Figure["graph"]} */
function schedule(shown, conflicts, nodes, run) {
  if (shown.length === 0) {
    const { steps, faultySteps = steps, variant } = modeOf(run);
    const notes = variant && run.params[variant] ? faultySteps : steps;
    const cells = ["read", "write", "commit"].map((text, column) => ({ text, note: notes[column], column, row: 0 }));
    return { columns: ["", "", ""], rows: ["each transaction"], nodes: cells };
  }
  const ids = shown.map(({ id }) => id);
  const requests = run.messages.filter(({ body }) => ids.includes(body.txn));
  const boxes = [...requests.flatMap((request) => serverBoxes(request, run)), ...clientBoxes(run)]
    .filter(
      ({ txn, id }, index, all) =>
        ids.includes(txn) && (!id || all.findIndex((own) => own.id === id) === index),
    )
    .sort((a, b) => a.step - b.step)
    .slice(-32);
  const drawn = conflicts.filter(({ from, to }) =>
    [from, to].every(({ id }) => boxes.some((box) => box.id === id)),
  );
  const rows = shown.map(({ id, request }) => {
    if (!request) return nameOf(id);
    return `${nameOf(id)} ${isSignOff({ request }) ? doctorOf(request.key) : request.type}`;
  });
  const columns = Array(Math.max(8, boxes.length)).fill("");
  boxes.push(...shown.flatMap((txn) => plannedBoxes(txn, boxes, run)));
  const hasUnlocked = (/** @type {Id} */ txn) =>
    boxes.some((box) => box.txn === txn && box.held?.endsWith(" lock")) &&
    nodes.every(({ state }) => state.locks.every((own) => own.txn !== txn));
  return {
    columns,
    rows: rows.length >= placesMin(run) ? rows : [...rows, vacancyOf(run)],
    nodes: boxes.map(({ txn, id, text, note, look, tone, column, held }, index) => {
      if (look === "solid" && hasUnlocked(txn)) held = "unlock";
      return { id, text, note, look, tone, tag: held, column: column ?? index, row: ids.indexOf(txn) };
    }),
    edges: drawn.map((edge) => ({ from: edge.from.id, to: edge.to.id, text: edge.kind, look: lookOf(edge, run) })),
    edgeLegend: [
      { text: "must precede in a serial order (r: read, w: write)" },
      { text: "if both commit", look: "pending" },
    ],
  };
}

/** @type {(shown: Placed[], conflicts: Dependency[], nodes: Nodes, run: Drawn) => NonNullable<Figure["graph"]>} */
function precedenceGraph(shown, conflicts, nodes, run) {
  const edges = shown.flatMap((from) =>
    shown.flatMap((to) => {
      const own = conflicts.filter((edge) => edge.from.txn === from && edge.to.txn === to);
      const looks = own.map((edge) => lookOf(edge, run));
      const text = distinct(own.map(({ key }) => inBank(itemOf(key, from), hasAccounts(run)))).join(", ");
      const look = looks.includes("harm") ? "harm" : looks[0];
      return look ? [{ from: from.id, to: to.id, text, look }] : [];
    }),
  );
  return {
    columns: ["", "", ""],
    rows: shown.length > 2 ? ["", ""] : [""],
    nodes: Array.from({ length: Math.max(shown.length, placesMin(run)) }, (_, index) => shown[index]).map((txn, index) => ({
      id: txn?.id,
      text: txn ? nameOf(txn.id) : "transaction",
      note: txn ? statusOf(txn, nodes, run) : vacancyOf(run),
      look: txn?.outcome === "aborted" ? "struck" : txn && isCommitted(txn) ? "outline" : "pending",
      column: shown.length === 3 && index === 2 ? 1 : 2 * (index % 2),
      row: Math.floor(index / 2),
    })),
    edges,
  };
}

/** @type {(shown: Placed[], nodes: Nodes, run: Drawn) => string} */
function progressOf(shown, nodes, run) {
  const { example } = run;
  if (example) {
    const title = ANOMALIES[example.name]?.title;
    return `At step ${example.step}${title ? `, ${title}` : ""}: ${example.text}.`;
  }
  if (shown.length === 0) return mayLackTransactions(run) ? FORGOTTEN : "No transaction has begun.";
  return shown
    .map((txn) => `${nameOf(txn.id)} ${isRunning(txn) ? "is" : "has"} ${statusOf(txn, nodes, run)}.`)
    .join(" ");
}

/** @type {(all: Placed[], nodes: Nodes, run: Drawn) => string} */
function verdictOf(all, nodes, run) {
  const sort = (/** @type {Placed[]} */ txns) => serialize(txns, dependenciesOf(nodes, txns));
  const committed = sort(all.filter(isCommitted));
  const alive = sort(all.filter((txn) => !isAborted(txn)));
  const blamed = run.example && cyclesOf(nodes, run)[run.example.name] && run.example.data.transactions;
  const path = blamed ? [...blamed, blamed[0]].join(" → ") : pathOf(committed.cycle);
  const note = run.example?.isAnomaly && !modeOf(run).protectsReads ? " This mode allows it." : "";
  if (path) return `Not conflict serializable: ${path} is a cycle.${note}`;
  if (alive.cycle.length > 0) {
    return `Not conflict serializable if these all commit: ${pathOf(alive.cycle)} is a cycle.`;
  }
  const dirty = findDirtyRead(alive.order, all.filter(isAborted));
  const harm = run.example ?? dirty;
  if (harm) return `The arrows form no cycle. However, ${harm.text}.`;
  if (mayLackTransactions(run)) return FORGOTTEN;
  const { order } = modeOf(run) === none ? alive : committed;
  if (order.length === 0) return "No transaction has committed.";
  if (hasLostVersions(run)) return "A shard has lost its versions in a crash, so arrows may be missing.";
  const names = order.slice(-8).map(({ id }) => nameOf(id));
  if (order.length > 8) names.unshift("…");
  const what = order.every(isCommitted) ? "What has committed" : "If all commit, the schedule";
  return `No cycle. ${what} is equivalent to the serial order ${names.join(", ")}.`;
}

/** @type {(run: Drawn) => string} */
function classesOf(run) {
  if (modeOf(run) !== none || run.step > FIGURE_STEPS || run.calls.length === 0) return "";
  if (mayLackTransactions(run)) return "";
  const states = new Map();
  const reads = run.messages.filter(({ body }) => body.version?.dirty && body.version.writer !== body.txn);
  const isUncommitted = (/** @type {Id} */ id) =>
    [...states.values()].flatMap(allAt).some((txn) => txn.id === id && !isCommitted(txn));
  let count = 0;
  for (const { step, node, state } of run.steps) {
    count = Math.max(count, classesRuledOut([...states.set(node, state).values()]));
    // The schedule shows a read once its shard has answered, before the client has the value.
    const isDirty = reads.some(({ sent, body }) => sent === step && isUncommitted(body.version.writer));
    if (isDirty) count = Math.max(count, CLASSES.indexOf("cascadeless") + 1);
  }
  const names = CLASSES.map((name, index) => (index < count ? `not ${name}` : name));
  return ` So far: ${names.reverse().join(", ")}.`;
}
// #endregion

// #region Dependencies and anomalies
/**
 * @typedef {Snapshot<State>[]} Nodes
 * @typedef {Outline & { node: string, request?: Body, accounts: boolean }} Placed With its client and any procedure.
 * @typedef {Op & { id: string, txn: Placed, rank: number }} Access `rank` orders a key's accesses.
 * @typedef {{ from: Access, to: Access, key: string, kind: string }} Dependency
 * @typedef {Pick<Run, "calls" | "params">} Calls
 */

/** @type {(nodes: Nodes, run: Calls) => Placed[]} */
function transactionsOf(nodes, { calls, params: { accounts } }) {
  const all = [];
  for (const { node, request, reply } of calls) {
    if (reply?.txn) all.push({ ...reply.txn, node, request, accounts });
  }
  for (const { id: node, state } of nodes) {
    const { txn } = state;
    if (txn && !txn.ops && txn.phase !== "done") all.push({ ...txn, node, accounts });
    for (const typed of typedAt(state)) all.push({ ...typed, node, accounts });
  }
  const births = new Map(all.map(({ id }) => [id, birthOf(id)]));
  return all.sort((a, b) => Number(births.get(a.id)) - Number(births.get(b.id)));
}

/**
 * Computes a value once for all checks of a step, which share `calls`.
 * @type {<T>(nodes: Nodes, run: Calls, name: string, compute: () => T) => T}
 */
function once(nodes, { calls }, name, compute) {
  Object.values(nodes[0]?.state ?? {}); // Reads all fields, so that a change in any repeats the check.
  const shared = Object(calls);
  shared[name] ??= compute();
  return shared[name];
}

/** The caller must not change the result. @type {typeof transactionsOf} */
const sharedTransactions = (nodes, run) => once(nodes, run, "all", () => transactionsOf(nodes, run));

const isCommitted = (/** @type {Outline} */ { outcome }) => outcome === "committed";
const isAborted = (/** @type {Outline} */ { outcome }) => outcome === "aborted";
const isRunning = (/** @type {Outline} */ { outcome }) => outcome === "unknown";
const allAt = (/** @type {State} */ { txn }) => (txn ? [...(txn.past ?? []), txn] : []);
/** @type {(nodes: Nodes, key: string) => State} */
const shardState = (nodes, key) =>
  /** @type {State} */ (nodes.find(({ id }) => id === shardOf(key))?.state);

/** The transactions, if all have committed and ended. @type {typeof transactionsOf} */
function finished(nodes, run) {
  const all = transactionsOf(nodes, run);
  const isClean = run.calls.every(({ reply }) => reply && reply.type !== "error");
  return isClean && all.every(isCommitted) && nodes.every(({ state }) => !state.txn?.queue?.length) ? all : [];
}

/** @type {(txn: Outline) => Op[]} */
function opsOf({ ops, reads, writes }) {
  if (ops) return ops;
  return [
    ...Object.entries(reads).map(([key, version]) => ({ kind: "r", key, value: version.value, version })),
    ...Object.entries(writes).map(([key, value]) => ({ kind: "w", key, value })),
  ];
}

/**
 * Returns the accesses to each key, in the order of its versions: a read follows the write that it
 * saw. The rank is NaN if a crash has erased the version.
 *
 * @type {(nodes: Nodes, txns: Placed[]) => Access[][]}
 */
function accessesOf(nodes, txns) {
  const ranks = new Map();
  for (const { id, state } of nodes) {
    const { versions, locks } = state;
    const first = firstKey(id);
    for (const { key = first, txn, exclusive } of locks) if (exclusive) ranks.set(key + txn, versions.length + 1);
    versions.forEach(({ key = first, writer, nth = "" }, rank) => ranks.set(key + writer + nth, rank));
  }
  /** @type {Record<string, Access[]>} */
  const byKey = {};
  for (const txn of txns) {
    opsOf(txn).forEach(({ kind, key, value, version }, nth) => {
      if (kind === "r" && !version) return;
      const rank = version
        ? (version.writer === null ? 0 : ranks.get(key + version.writer + (version.nth ?? ""))) + 0.5
        : (ranks.get(key + txn.id) ?? (txn.ops && ranks.get(key + txn.id + nth)) ?? NaN);
      const id = `${txn.id}/${txn.ops ? nth : kind + key}`;
      byKey[key] ??= [];
      if (rank || isCommitted(txn)) byKey[key].push({ kind, key, value, version, id, txn, rank });
    });
  }
  return Object.entries(byKey)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([, accesses]) => accesses.sort((a, b) => a.rank - b.rank || 0));
}

/**
 * Returns which access must precede which. Unless `isComplete`, it leaves out the conflicts that
 * follow from others.
 *
 * @type {(nodes: Nodes, txns: Placed[], isComplete?: boolean) => Dependency[]}
 */
function dependenciesOf(nodes, txns, isComplete) {
  /** @type {Dependency[]} */
  const found = [];
  for (const accesses of accessesOf(nodes, txns)) {
    const isOrdered = accesses.every(({ rank }) => rank);
    const writes = accesses.filter(({ kind }) => kind === "w");
    accesses.forEach((from, index) => {
      const others = isOrdered || !from.version ? accesses : writes;
      for (let at = isOrdered ? index + 1 : 0; at < others.length; at++) {
        const to = /** @type {Access} */ (others[at]);
        const kind = from.kind + to.kind;
        if (kind !== "rr" && from.txn !== to.txn && (isOrdered || readsProveOrder(from, to))) {
          found.push({ from, to, key: from.key, kind });
        }
        if (isOrdered && !isComplete && to.kind === "w") break;
      }
    });
  }
  return found;
}

/**
 * Returns the conflicts from which an anomaly of two transactions can be named. Only pairs that precede each other have
 * them, and a conflict that repeats an earlier one is left out. There are at most 32 transactions, so a set is a bit mask.
 *
 * @type {(nodes: Nodes, txns: Placed[]) => Dependency[]}
 */
function mutualConflicts(nodes, txns) {
  const byKey = accessesOf(nodes, txns);
  if (!byKey.every((accesses) => accesses.every(({ rank }) => rank))) return dependenciesOf(nodes, txns, true);
  const sets = new Map(txns.map((txn, index) => [txn, { own: 1 << index, before: 0, after: 0 }]));
  const setsOf = (/** @type {Access} */ { txn }) => sets.get(txn) ?? { own: 0, before: 0, after: 0 };
  /** @type {(accesses: Access[], side: "before" | "after") => void} */
  const addConflicts = (accesses, side) => {
    let writers = 0;
    let all = 0;
    for (const next of accesses) {
      const masks = setsOf(next);
      masks[side] |= next.kind === "w" ? all : writers;
      all |= masks.own;
      if (next.kind === "w") writers |= masks.own;
    }
  };
  for (const accesses of byKey) {
    addConflicts(accesses, "before");
    addConflicts(accesses.toReversed(), "after");
  }
  /** @type {Dependency[]} */
  const found = [];
  for (const accesses of byKey) {
    const owners = accesses.map((each) => setsOf(each).own);
    let readers = 0;
    accesses.forEach((from, index) => {
      const { own, before, after } = setsOf(from);
      const rivals = before & after & ~own;
      // The first read of a transaction misses every write that its later reads miss.
      const isFirstRead = from.kind === "r" && !(readers & own);
      if (isFirstRead) readers |= own;
      const wanted = { w: rivals, r: from.kind === "w" ? rivals : 0 };
      for (let at = index + 1; at < owners.length && (wanted.w || wanted.r); at++) {
        const owner = owners[at] ?? 0;
        if (!(owner & rivals)) continue;
        const to = /** @type {Access} */ (accesses[at]);
        const kind = to.kind === "w" ? "w" : "r";
        if (!(wanted[kind] & owner)) continue;
        found.push({ from, to, key: from.key, kind: from.kind + kind });
        if (!isFirstRead && to.version?.writer !== to.txn.id) wanted[kind] &= ~owner;
      }
    });
  }
  return found;
}

/** Orders two accesses without the shard's versions. @type {(from: Access, to: Access) => boolean} */
function readsProveOrder({ txn, key, version }, to) {
  if (!version) return to.version?.writer === txn.id;
  return version.writer !== to.txn.id && version.writer === to.txn.reads[key]?.writer;
}

/**
 * Sorts transactions topologically. `rest` has the transactions in or after a cycle.
 *
 * @param {Placed[]} txns
 * @param {Dependency[]} edges
 */
function serialize(txns, edges) {
  const incoming = Map.groupBy(edges, ({ to }) => to.txn);
  const rest = new Set(txns);
  const obstacle = (/** @type {Placed} */ txn) =>
    incoming.get(txn)?.find(({ from }) => rest.has(from.txn));
  const order = [];
  for (let count = -1; count < order.length;) {
    count = order.length;
    for (const txn of rest) if (!obstacle(txn) && rest.delete(txn)) order.push(txn);
  }
  /** @type {Dependency[]} */
  const path = [];
  const [first] = rest;
  let edge = first && obstacle(first);
  for (; edge && !path.includes(edge); edge = obstacle(edge.from.txn)) path.unshift(edge);
  return { order, rest: [...rest], cycle: edge ? path.slice(0, path.indexOf(edge) + 1) : [] };
}

/** @type {(cycle: Dependency[]) => string} */
function pathOf(cycle) {
  return [...cycle, ...cycle.slice(0, 1)].map(({ from }) => nameOf(from.txn.id)).join(" → ");
}

/** @type {(text: string, txns: Placed[], edges?: Dependency[]) => Witness} */
function witness(text, txns, edges = []) {
  const transactions = txns.map(({ id }) => nameOf(id));
  const arrows = edges.slice(0, 32).map(({ from, to }) => `${from.id} ${to.id}`);
  text = inBank(text, txns.some(({ accounts }) => accounts));
  return { text, nodes: txns.map(({ node }) => node), data: { transactions, arrows } };
}

/**
 * Names the anomaly in which a read has missed a write, but the writer precedes the reader by
 * `back`. See P2, P4, A5A and A5B in Berenson et al.
 *
 * @type {(missed: Dependency, back: Dependency, backs: Dependency[]) => string | null}
 */
function classify({ from: read, to: write, key }, back, backs) {
  if (back.to.version?.writer === read.txn.id) return null;
  if (back.kind === "wr") {
    if (back.key !== key) return "read-skew";
    return back.from === write ? "non-repeatable-read" : null;
  }
  if (back.kind === "rw") {
    return Object.keys(read.txn.writes).some((own) => own in write.txn.writes) ? null : "write-skew";
  }
  if (back.from !== write) return null;
  const hasSeen = backs.some(({ kind, from, to }) => kind === "wr" && from === write && to.rank < back.to.rank);
  return hasSeen ? null : "lost-update";
}

/** Describes an anomaly that `classify` has named. @type {(name: string, missed: Dependency, back: Dependency) => string} */
function describeAnomaly(name, { from: read, to: write, key }, back) {
  const reader = nameOf(read.txn.id);
  const writer = nameOf(write.txn.id);
  const first = `${reader} read ${key} = ${read.value}`;
  const second = `${back.key} = ${back.to.value}`;
  const areDoctors = isSignOff(read.txn) && isSignOff(write.txn);
  if (name === "read-skew") return `${first} from before ${writer}, but ${second} from after it`;
  if (name === "non-repeatable-read") return `${first}, and then ${second} after a write of ${writer}`;
  if (name === "lost-update") {
    if (areDoctors) return `${reader} missed that ${writer} had signed off ${doctorOf(key)}`;
    return `${first}, missed that ${writer} wrote ${write.value}, and overwrote that with ${back.to.value}`;
  }
  if (areDoctors) return "Alice and Bob each saw the other on call, and both chose to leave";
  return `${reader} missed that ${writer} wrote ${key}, and ${writer} missed that ${reader} wrote ${back.key}`;
}

/**
 * Returns the dependencies among the committed transactions, and the transactions in or after a cycle.
 *
 * @type {(nodes: Nodes, run: Calls) => { edges: Dependency[], rest: Placed[] }}
 */
function committedGraph(nodes, run) {
  return once(nodes, run, "graph", () => {
    const committed = sharedTransactions(nodes, run).filter(isCommitted);
    const edges = committed.length < 2 ? [] : dependenciesOf(nodes, committed);
    return { edges, rest: serialize(committed, edges).rest };
  });
}

/** @type {(nodes: Nodes, run: Calls) => Record<string, Witness>} */
const cyclesOf = (nodes, run) => once(nodes, run, "cycles", () => findCycles(nodes, run));

/** @type {typeof cyclesOf} */
function findCycles(nodes, run) {
  const { edges, rest } = committedGraph(nodes, run);
  if (rest.length === 0) return {};
  /** @type {Record<string, Witness>} */
  const found = {};
  /** @type {(a: Access, b: Access) => string} */
  const pair = (a, b) => `${a.txn.id} ${b.txn.id}`;
  // Pairs are quadratic, so only the first transactions are covered.
  const conflicts = mutualConflicts(nodes, rest.slice(0, 24));
  const byPair = Map.groupBy(conflicts, ({ from, to }) => pair(from, to));
  const named = new Set();
  for (const missed of conflicts.filter(({ kind }) => kind === "rw")) {
    const { from, to } = missed;
    const backs = byPair.get(pair(to, from)) ?? [];
    let isNamed = false;
    for (const back of backs) {
      const name = classify(missed, back, backs);
      isNamed ||= name !== null;
      if (!name || found[name]) continue;
      const text = inBank(describeAnomaly(name, missed, back), isBanking(from.txn) && isBanking(to.txn));
      found[name] = witness(text, [from.txn, to.txn], [missed, back]);
    }
    if (isNamed) named.add(pair(from, to)).add(pair(to, from));
  }
  const { cycle } = serialize(
    rest,
    edges.filter(({ from, to }) => !named.has(pair(from, to))),
  );
  const members = cycle.map(({ from }) => from.txn);
  if (cycle.length > 0) {
    const text = `each of ${pathOf(cycle)} must precede the next`;
    found["other-cycle"] = witness(text, members, cycle);
  }
  return found;
}

/** @type {(id: string, title: string, condition: string) => Program<State>["anomalies"]} */
function cycleAnomaly(id, title, condition) {
  return {
    [id]: {
      title,
      condition,
      note: "Correct two-phase locking and optimistic validation prevent every cycle, as long as no node crashes.",
      violates: "serializability",
      detect: (nodes, run) => cyclesOf(nodes, run)[id],
    },
  };
}

/** @type {(readers: Placed[], writers: Placed[]) => Witness | null} */
function findDirtyRead(readers, writers) {
  if (writers.length === 0) return null;
  const byId = new Map(writers.map((txn) => [txn.id, txn]));
  for (const reader of readers) {
    for (const { key, value, version } of opsOf(reader)) {
      const writer = byId.get(version?.writer ?? "");
      if (!writer || writer === reader) continue;
      const text = `${nameOf(reader.id)} read ${key} = ${value} from ${nameOf(writer.id)}`;
      return witness(`${text}, which did not commit`, [reader, writer]);
    }
  }
  return null;
}

/** Returns how many of `CLASSES`, from the first on, the schedule does not belong to. @param {State[]} states */
function classesRuledOut(states) {
  const all = /** @type {Placed[]} */ (states.flatMap(allAt));
  const writers = all.filter((txn) => !isCommitted(txn));
  if (findDirtyRead(all.filter(isCommitted), writers)) return 3;
  if (findDirtyRead(all, writers)) return 2;
  /** @type {Set<Id | null>} */
  const running = new Set(all.filter(isRunning).map(({ id }) => id));
  const isOverwritten = states.some(({ versions }) => {
    const lastWriters = new Map();
    return versions.some(({ writer, key }) => {
      const last = lastWriters.get(key);
      lastWriters.set(key, writer);
      return last !== writer && running.has(last);
    });
  });
  return Number(isOverwritten);
}

/** @type {(index: number) => (nodes: Nodes, run: Run) => boolean} */
function isRuledOut(index) {
  return (nodes, run) => {
    if (modeOf(run) !== none) return false;
    run.memory.found ||= once(nodes, run, "ruledOut", () => classesRuledOut(nodes.map(({ state }) => state))) > index;
    return run.memory.found;
  };
}

/** @type {(nodes: Nodes, run: Calls) => Witness | null} */
function findDeadlock(nodes, run) {
  if (nodes.flatMap(({ state }) => state.waiting).length < 2) return null;
  const running = sharedTransactions(nodes, run).filter(isRunning);
  const find = (/** @type {Id} */ id) => ({ txn: running.find((txn) => txn.id === id) });
  const waits = nodes.flatMap(({ state }) =>
    state.waiting.flatMap((msg) =>
      rivalsOf(state, msg).map(({ txn }) => ({ from: find(msg.txn), to: find(txn), key: msg.key })),
    ),
  );
  const { cycle } = serialize(
    running,
    /** @type {Dependency[]} */ (waits.filter(({ from, to }) => from.txn !== to.txn)),
  );
  if (cycle.length === 0) return null;
  const parts = cycle.map(({ from, to, key }) => {
    return `${nameOf(from.txn.id)} waits for ${nameOf(to.txn.id)} to release ${itemOf(key, from.txn)}`;
  });
  return witness(parts.join(", and "), cycle.map(({ from }) => from.txn));
}
// #endregion

// #region Properties
/** @typedef {(nodes: Nodes, run: Calls) => true | Witness | Transactions} Check */

/**
 * Names each version by its writer, for the checker.
 *
 * @type {(isolation: string, all: Placed[]) => Transactions}
 */
function history(isolation, all) {
  const transactions = all.map(({ id, node, outcome, reads, writes }) => {
    const seen = Object.entries(reads).map(([key, { writer }]) => ["r", key, writer]);
    const written = Object.keys(writes).map((key) => ["w", key, id]);
    return { name: nameOf(id), node, outcome, steps: [...seen, ...written] };
  });
  return { isolation, transactions };
}

/** @type {Check} */
function checkSerializability(nodes, run) {
  const all = sharedTransactions(nodes, run);
  // Only the shards know the order of blind writes, which a typed transaction can make.
  const cycle = all.some(({ ops }) => ops) && Object.values(cyclesOf(nodes, run))[0];
  return cycle || history("serializable", all);
}

/** @type {Check} */
function checkSnapshots(nodes, run) {
  const all = sharedTransactions(nodes, run);
  const edges = all.some(({ ops }) => ops) ? committedGraph(nodes, run).edges : [];
  for (const edge of edges.filter(({ kind }) => kind === "ww")) {
    const { from, to, key } = edge;
    if ((shardState(nodes, key).versions[from.rank]?.timestamp ?? 0) > to.txn.start) {
      const text = `the concurrent ${nameOf(from.txn.id)} and ${nameOf(to.txn.id)} both wrote ${key}`;
      return witness(inWords(text, run.params, isSignOff(to.txn)), [from.txn, to.txn], [edge]);
    }
  }
  return history("snapshot-isolation", all);
}

/** @type {Check} */
function checkReadCommitted(nodes, run) {
  const all = sharedTransactions(nodes, run);
  for (const { id, state } of nodes) {
    const keys = state.locks.filter((own) => own.exclusive).map((own) => own.key ?? firstKey(id));
    const key = keys.find((own, index) => keys.indexOf(own) < index);
    if (key) return { text: inWords(`${key} has two uncommitted writes`, run.params, hasDoctors(run)), nodes: [id] };
  }
  const writers = all.filter((txn) => !isCommitted(txn));
  return findDirtyRead(all, writers) ?? true;
}

/** @type {Check} */
function checkAtomicity(nodes, run) {
  const all = sharedTransactions(nodes, run);
  const stored = new Map();
  for (const { id, state } of nodes) {
    const first = firstKey(id);
    for (const version of state.versions) stored.set((version.key ?? first) + version.writer, version);
  }
  for (const key of keysOf(all)) {
    const { locks } = shardState(nodes, key);
    for (const txn of all) {
      const version = stored.get(key + txn.id);
      if (!isCommitted(txn) && version && !version.dirty) {
        const text = `${key} holds the uncommitted write of ${nameOf(txn.id)}`;
        return witness(inWords(text, run.params, isSignOff(txn)), [txn]);
      }
      if (version || !(key in txn.writes) || !isCommitted(txn)) continue;
      if (locks.some((own) => own.txn === txn.id && own.exclusive && isOf(own, key))) continue;
      const text = `${nameOf(txn.id)} has committed, but its write of ${key} is gone`;
      return witness(inWords(text, run.params, isSignOff(txn)), [txn]);
    }
  }
  return true;
}

/** @type {(nodes: Nodes, run: Calls) => true | string} */
function checkWaitsEnd(nodes, run) {
  const waiter = nodes.flatMap(({ state }) => state.waiting).find(({ txn }) => !isTyped(txn));
  const isOpen = nodes.some(({ state }) => state.locks.some(({ txn }) => isTyped(txn)));
  if (waiter && isOpen) return `${nameOf(waiter.txn)} waits while a typed transaction holds a lock`;
  return run.params.waitDie || (findDeadlock(nodes, run)?.text ?? true);
}
// #endregion

// #region Description and scenarios
const VALUE_MAX = 100000;
const FIGURE_STEPS = 160;
const CLASSES = ["strict", "cascadeless", "recoverable"];

/** @type {NonNullable<Program<State>["anomalies"]>} */
const ANOMALIES = {
  ...cycleAnomaly("write-skew", "write skew", "there is write skew"),
  ...cycleAnomaly("lost-update", "lost update", "an update is lost"),
  ...cycleAnomaly("read-skew", "read skew", "there is read skew"),
  ...cycleAnomaly("non-repeatable-read", "non-repeatable read", "a read is not repeatable"),
  ...cycleAnomaly("other-cycle", "cycle of conflicts", "there is a cycle of no named kind"),
  "aborted-read": {
    title: "aborted read",
    note: "Read committed prevents it.",
    violates: "serializability",
    detect(nodes, run) {
      if (!nodes.some(({ state }) => state.versions.some(({ dirty }) => dirty))) return null;
      const all = sharedTransactions(nodes, run);
      return findDirtyRead(all.filter(isCommitted), all.filter(isAborted));
    },
  },
  deadlock: {
    title: "deadlock",
    condition: "there is a deadlock",
    note: "Wait-die prevents it.",
    detect: findDeadlock,
  },
};

const BOTH_LEAVE = "c1 leaves x\nc2 leaves y\nrun at most 1 s";
const SLOW_AUDIT = `links from c1 to s2 take 300 ms
  c1 audits
  run 60 ms
  c2 transfers x
  run at most 1 s`;

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Concurrency control",
  nodes: { o: 1, s: 2, c: 2 },
  clients: "c",
  requests: {
    leave: { key: ["x", "y"] },
    increment: { key: ["x", "y"] },
    transfer: { key: ["x", "y"] },
    audit: {},
    txnBegin: {},
    txnRead: { key: KEYS },
    txnWrite: { key: KEYS, value: VALUE_MAX },
    txnCommit: {},
    txnAbort: {},
    txnAdd: { amount: VALUE_MAX, to: KEYS },
    txnSubtract: { amount: VALUE_MAX, from: KEYS },
    txnMultiply: { key: KEYS, by: 100 },
  },
  operations: {
    leave: { verb: "sign off", words: { key: { x: "Alice", y: "Bob" } }, answer },
    increment: { answer },
    transfer: { words: { key: { x: "checking", y: "savings" } }, answer },
    audit: { answer },
    txnBegin: { verb: "begin", random: false, answer },
    txnRead: { verb: "read", random: false, answer },
    txnWrite: { verb: "write", random: false, answer },
    txnAdd: { verb: "add", random: false, answer },
    txnSubtract: { verb: "subtract", random: false, answer },
    txnMultiply: { verb: "multiply", random: false, answer },
    txnCommit: { verb: "commit", random: false, answer },
    txnAbort: { verb: "abort", random: false, answer },
  },
  params: {
    n: { min: 2, max: 4, title: "Clients" },
    mode: {
      default: Object.keys(MODES),
      title: "Concurrency control",
      help: "With “none”, a schedule runs as typed. In another mode, a transaction may wait or abort. A schedule has at most 200 operations.",
    },
    earlyUnlock: {
      breaks: "serializability",
      params: { mode: "locking" },
      title: "Release read locks early",
      help: "A shared lock ends with its read, and not with the transaction.",
    },
    noReservation: {
      breaks: "serializability",
      params: { mode: "optimistic" },
      title: "Validate reads without reserving them",
      help: "A key that was only read can be overwritten between its validation and the decision.",
    },
    noWriteCheck: {
      breaks: "snapshot isolation",
      params: { mode: "snapshot" },
      title: "Skip the check for write conflicts",
      help: "A transaction may overwrite a version that is newer than its snapshot.",
    },
    waitDie: {
      default: true,
      only: { mode: ["locking"] },
      title: "Prevent deadlock by wait-die",
      help: "A transaction aborts instead of waiting for an older one.",
    },
    x: { default: 1, max: VALUE_MAX, title: "Initial x", help: "The first value of x." },
    y: { default: 1, max: VALUE_MAX, title: "Initial y", help: "The first value of y." },
    z: { default: 1, max: VALUE_MAX, title: "Initial z", help: "The first value of z." },
    doctors: {
      default: false,
      title: "Name the doctors",
      help: "x is 1 while Alice is on call, and y is 1 while Bob is on call.",
    },
    accounts: {
      default: false,
      title: "Name the accounts",
      help: "x is checking, and y is savings. They replace the doctors.",
    },
  },
  faults: ["delay", "pause"],
  settleMs: 1000,
  assumes: {
    "no node crashes, and no message is duplicated": {
      never: ["duplication"],
      holds(nodes, run) {
        const down = nodes.find(({ id, up }) => !up && (id !== ORACLE || modeOf(run) === snapshot));
        return !down || `${down.id} crashed, and this model has no disk`;
      },
    },
    "no message is lost": { never: ["loss"], properties: ["liveness"] },
    "no transactions deadlock, and no stored procedure waits for the user": {
      holds: checkWaitsEnd,
      faultModel: false,
      properties: ["liveness"],
    },
  },
  always: {
    serializability: checkSerializability,
    "snapshot isolation": checkSnapshots,
    "atomic commit": checkAtomicity,
    "read committed": checkReadCommitted,
  },
  eventually: {
    // Only the user can end the wait of a queued statement, so waiting is no failure.
    "every queued statement has run": (nodes) =>
      nodes.some(({ state }) => state.txn?.queue?.length) ? null : true,
  },
  anomalies: ANOMALIES,
  sometimes: {
    "there is a dependency cycle": (nodes, run) => committedGraph(nodes, run).rest.length > 0,
    "an audit has a total other than 2": (_, { calls }) =>
      calls.some(({ request, reply }) => {
        if (request.type !== "audit" || reply?.txn?.outcome !== "committed") return false;
        return reply.txn.reads.x.value + reply.txn.reads.y.value !== 2;
      }),
    "a transaction has aborted": (nodes) =>
      nodes.some(({ state }) => state.txn?.outcome === "aborted"),
    "a transaction waits": (nodes) => nodes.some(({ state }) => state.waiting.length > 0),
    "there is a dirty read": (nodes) =>
      nodes.some(
        ({ state: { txn } }) =>
          txn && opsOf(txn).some(({ version }) => version?.dirty && version.writer !== txn.id),
      ),
    "nobody is on call": (nodes, { params }) =>
      ["x", "y"].every((key) => latest({ state: shardState(nodes, key), params }, key).value === 0),
    "the schedule is not strict": isRuledOut(0),
    "the schedule is not cascadeless": isRuledOut(1),
    "the schedule is not recoverable": isRuledOut(2),
  },
  only: {
    serializability: { mode: ["locking", "optimistic"] },
    "snapshot isolation": { mode: ["snapshot"] },
    "there is a dependency cycle": { mode: ["snapshot"] },
    "read committed": { mode: ["read committed"] },
    "a transaction has aborted": { mode: ["locking", "optimistic", "snapshot"] },
    "a transaction waits": { n: [] },
    "there is a dirty read": { n: [] },
    "nobody is on call": { n: [] },
    "the schedule is not strict": { n: [] },
    "the schedule is not cascadeless": { n: [] },
    "the schedule is not recoverable": { n: [] },
  },
  measures: {
    "commit-messages": {
      title: "Commit messages per shard",
      help: "Prepare, vote, decision and acknowledgement for a key, if all have committed.",
      value(nodes, run) {
        const counts = ["prepare", "vote", "commit", "ack"].map((type) => run.sent[type] ?? 0);
        const shards = finished(nodes, run).flatMap(({ keys }) => keys).length;
        return shards > 0 ? counts.reduce((a, b) => a + b) / shards : null;
      },
      formula: "4",
      theory: (nodes, run) => (finished(nodes, run).length > 0 ? 4 : null),
    },
    timestamps: {
      title: "Timestamps per update",
      help: "Round trips to o1 for each transaction, if all have written and committed.",
      value(nodes, run) {
        const all = finished(nodes, run);
        const haveWritten = all.every(({ writes }) => Object.keys(writes).length > 0);
        return all.length > 0 && haveWritten ? (run.sent.timestamp ?? 0) / all.length : null;
      },
      formula: "2 for a snapshot, otherwise 0",
      theory: (_, run) => (modeOf(run) === snapshot ? 2 : 0),
    },
    aborts: {
      title: "Aborted transactions",
      help: "The share of the decided transactions that have aborted.",
      unit: "share",
      value(nodes, run) {
        const decided = transactionsOf(nodes, run).filter((txn) => !isRunning(txn));
        return decided.length > 0 ? decided.filter(isAborted).length / decided.length : null;
      },
    },
    waits: {
      title: "Transactions that waited",
      help: "The transactions that have had to wait at some shard.",
      value: (nodes) => new Set(nodes.flatMap(({ state }) => state.blocked)).size,
    },
  },
  about: {
    group: "Coordination",
    question: "Do concurrent transactions act as if they ran one by one?",
    without: "Two doctors each see the other on call, and both go home.",
    summary: "Locks and validation make transactions serializable. Snapshots allow write skew.",
    sources: [
      {
        title: "Eswaran et al., The Notions of Consistency and Predicate Locks in a Database System, 1976",
        url: "https://doi.org/10.1145/360363.360369",
      },
      {
        title: `Rosenkrantz et al., System Level Concurrency Control for Distributed Database
          Systems, 1978`,
        url: "https://doi.org/10.1145/320251.320260",
      },
      {
        title: "Kung and Robinson, On Optimistic Methods for Concurrency Control, 1981",
        url: "https://doi.org/10.1145/319566.319567",
      },
      {
        title: "Berenson et al., A Critique of ANSI SQL Isolation Levels, 1995",
        url: "https://doi.org/10.1145/223784.223785",
      },
      {
        title: `Peng and Dabek, Large-scale Incremental Processing Using Distributed Transactions
          and Notifications (Percolator), 2010`,
        url: "https://www.usenix.org/legacy/event/osdi10/tech/full_papers/Peng.pdf",
      },
    ],
    simplifications: [
      `“increment” adds 1 to a key, “transfer” moves 1 to the other key, “sign off” writes 0 if both
        doctors are on call, and “audit” reads x and y.`,
      "You can type a schedule, or one statement at a time with “settle” after each.",
      "A client runs one transaction at a time, and does not retry. Only the user ends a deadlock.",
      `Every lock lasts until the decision. Under two-phase locking, a typed write takes its
        exclusive lock at once, and a procedure's write when the shard prepares.`,
      `Kung and Robinson compare read sets with write sets at one site. Here each shard validates
        the version of its own key, and reserves it until the decision.`,
      `Shards prepare in parallel, and the client decides, so two writers can refuse each other.
        For Berenson et al. the first to commit wins, and Percolator commits at a primary lock.`,
      `A snapshot read waits for any prepared writer. Percolator waits only for one that began before
        the snapshot.`,
      `There is no timestamp ordering, which aborts an older transaction that comes too late.
        Wait-die also compares ages, but uses locks and aborts the younger transaction.`,
      "There are no disks or replicas. There are no predicate reads, and so no phantoms.",
    ],
    properties: {
      serializability: `The committed transactions are equivalent to some serial order: their
        dependencies have no cycle, and none reads an aborted write.`,
      "snapshot isolation": `Each committed transaction reads one snapshot of committed
        data, and no update is lost.`,
      "atomic commit": "The shards store all writes of a committed transaction, and none of any other.",
      "there is a dependency cycle": "The committed transactions are not conflict serializable.",
      "an audit has a total other than 2": "A committed audit has read x and y with another sum.",
      "a transaction has aborted": "The latest transaction of some client has aborted.",
      "read committed": "No transaction reads or overwrites another's uncommitted write.",
      "a transaction waits": "A request waits for a lock or a reservation.",
      "there is a dirty read": "A transaction has read a write before its shard knew of a commit.",
      "nobody is on call": "Both x and y are 0.",
      "the schedule is not strict": "A transaction reads or overwrites another's uncommitted write.",
      "the schedule is not cascadeless": "A transaction reads another's uncommitted write.",
      "the schedule is not recoverable": "A transaction commits before one whose write it has read.",
    },
    citations: {
      serializability: "Eswaran et al. 1976",
      "snapshot isolation": "Berenson et al. 1995",
      "read committed": "Berenson et al. 1995",
    },
    names: {
      "lost-update": ["a write is lost"],
      "read-skew": ["inconsistent analysis", "inconsistent retrieval"],
      "non-repeatable-read": ["fuzzy read", "unrepeatable read"],
      deadlock: ["transactions deadlock"],
      "there is a dependency cycle": ["a cycle", "the schedule is not serializable"],
      "a transaction has aborted": ["a transaction aborts"],
      "a transaction waits": ["a transaction is blocked"],
      "nobody is on call": ["both doctors are off call"],
    },
    basics: ["write-skew", "locking", "optimistic", "first-committer", "old-snapshot", "schedule"],
    keywords: [
      "serializability",
      "snapshot isolation",
      "2PL",
      "write skew",
      "OCC",
      "MVCC",
      "wait-die",
      "read committed",
      "precedence graph",
    ],
  },
  scenarios: {
    "write-skew": {
      title: "Both doctors go off call",
      caption: "Each sees the other on call. They write different keys, so both commit.",
      params: { mode: "snapshot", doctors: true },
      run: BOTH_LEAVE,
    },
    locking: {
      title: "Locks keep one doctor on call",
      caption: "Each needs a key that the other has locked. The older waits, and the younger aborts.",
      params: { doctors: true },
      run: BOTH_LEAVE,
    },
    optimistic: {
      title: "Validation finds the conflict",
      caption: "Bob reads without waiting. When he tries to commit, Alice's status has changed.",
      params: { mode: "optimistic", doctors: true },
      run: "links take 15 ms\nc1 leaves x\nrun 50 ms\nc2 leaves y\nrun at most 1 s",
    },
    "first-committer": {
      title: "The first committer wins",
      caption: "Snapshot isolation loses no update: of two concurrent writers of x, one aborts.",
      params: { mode: "snapshot" },
      run: "links take 15 ms\nc1 increments x\nrun 70 ms\nc2 increments x\nrun at most 1 s",
    },
    "old-snapshot": {
      title: "A slow reader keeps its snapshot",
      caption: "The audit reads savings after the transfer has committed, and still gets the old value.",
      params: { mode: "snapshot", accounts: true },
      run: SLOW_AUDIT,
    },
    "early-unlock": {
      title: "An audit counts money twice",
      caption: "T1 releases its lock on checking, a transfer moves 1 to savings, and T1 then reads savings.",
      params: { mode: "locking", earlyUnlock: true, accounts: true },
      run: SLOW_AUDIT,
    },
    "no-reservation": {
      title: "Each shard sees another order",
      caption: "s1 validates T2 before T1, and s2 validates T1 before T2. Both commit.",
      params: { mode: "optimistic", noReservation: true, doctors: true },
      run: `links take 15 ms
        links from c1 to s1 take 25 ms
        links from c2 to s2 take 25 ms
        ${BOTH_LEAVE}`,
    },
    "lost-update": {
      title: "An increment is lost",
      caption: "Both read x = 1, and both write x = 2.",
      params: { mode: "snapshot", noWriteCheck: true },
      run: `links take 15 ms
        links from c2 to s1 take 60 ms
        c2 increments x
        run 40 ms
        c1 increments x
        until c2 -> s1 prepare
        delay c2 -> s1 prepare by 60 ms
        run at most 1 s`,
    },
    "lost-deposit": {
      title: "Read committed loses an update",
      caption: "Both read 100 in checking. The second writer waits for the first, and then overwrites it.",
      params: { mode: "read committed", x: 100, accounts: true },
      run: "r1(checking) r2(checking) w1(checking, 110) w2(checking, 120) c1 c2",
    },
    "read-skew": {
      title: "Read committed allows read skew",
      caption: "The audit reads checking before a transfer, and savings after it. It counts 101 instead of 100.",
      params: { mode: "read committed", x: 50, y: 50, accounts: true },
      run: SLOW_AUDIT,
    },
    schedule: {
      title: "Is this schedule serializable?",
      caption: "r2(x) w1(x) r3(y) w2(y) w3(z) r1(z) runs as typed. Its arrows form no cycle.",
      params: { mode: "none", n: 3 },
      run: "r2(x) w1(x) r3(y) w2(y) w3(z) r1(z) c3 c2 c1",
    },
    deadlock: {
      title: "Two transactions deadlock",
      caption: "Each needs a key that the other has locked. Without wait-die, both wait.",
      params: { waitDie: false },
      run: "r1(x) r2(y) w1(y) w2(x)",
    },
  },
  show: { place: "narrow", steps: FIGURE_STEPS, label, fields, topology, phases: tracks, inspect },
  figure,
  mainActions: [
    { label: "Run a transaction", request: "leave" },
    { label: "Pause a shard", command: "pause", at: "s" },
    { label: "Partition", command: "partition", at: "s" },
    { label: "Start again", command: "startAgain" },
  ],
  liveSuggestion: `Press “Run a transaction” twice, quickly. Two doctors try to go off call, but locks
    keep one on call.`,

  questions: questions(),
};
// #endregion

// #region Questions
/** @returns {Question[]} */
function questions() {
  /** @type {Question["bounds"]} */
  const delays = { faults: 2, allow: ["delay"], operations: 0, randomRuns: 30, steps: 60, maxStates: 0 };
  const doctors = ["c1 leaves x", "c2 leaves y"];
  const skew = { start: doctors, condition: "there is a dependency cycle", bounds: delays };
  return [
    {
      id: "write-skew",
      question: "Can both doctors go off call under snapshot isolation?",
      keywords: "write skew, anomaly, serializable, constraint, MVCC, cycle",
      with: "mode snapshot",
      ...skew,
      outcome: "both transactions commit",
      yes: "They write different keys, and snapshot isolation checks only for conflicting writes.",
    },
    {
      id: "skew-with-locks",
      question: "Can both doctors go off call under two-phase locking?",
      keywords: "write skew, 2PL, serializable, shared lock, cycle",
      ...skew,
      no: `A shared lock lasts until the decision, so nobody overwrites what a running transaction
        has read.`,
    },
    {
      id: "skew-with-validation",
      question: "Can both doctors go off call under optimistic validation?",
      keywords: "write skew, OCC, serializable, read set, cycle",
      with: "mode optimistic",
      ...skew,
      no: "Validation covers the keys that were only read, and reserves them until the decision.",
    },
    {
      id: "both-abort",
      question: "Can optimistic validation abort both of two conflicting transactions?",
      keywords: "OCC, livelock, contention, wasted work, retry",
      with: "mode optimistic",
      start: doctors,
      condition: "txn.outcome of c1 is aborted and txn.outcome of c2 is aborted",
      bounds: delays,
      outcome: "both transactions abort",
      yes: `Each shard validates by itself, so each transaction can be first at one shard and be
        refused at the other. That is safe, but wastes both.`,
    },
    {
      id: "lost-update",
      question: "Can snapshot isolation lose an update?",
      keywords: "increment, counter, first committer wins, overwrite, write conflict",
      with: "mode snapshot",
      start: ["c1 increments x", "c2 increments x"],
      condition: "snapshot-isolation has failed",
      bounds: delays,
      no: "A shard refuses a write if the key has been written or reserved since the snapshot.",
    },
    {
      id: "deadlock",
      question: "Can two transactions deadlock under wait-die?",
      keywords: "2PL, locks, wait for each other, stuck, cycle of waits",
      start: doctors,
      condition: "waiting[0].type of s1 is prepare and waiting[0].type of s2 is prepare",
      bounds: delays,
      no: "Only an older transaction waits for a younger one. The younger aborts instead of waiting.",
    },
    {
      id: "early-unlock",
      question: "If read locks are released early, can both doctors go off call?",
      keywords: "read committed, short locks, two-phase rule, variant, cycle",
      with: "earlyUnlock on",
      start: doctors,
      condition: "serializability has failed",
      bounds: delays,
      yes: "A transaction that takes a lock after releasing one can act on a value that has changed.",
    },
    {
      id: "lost-deposit",
      question: "Can read committed lose an update?",
      with: "mode read committed",
      start: ["c1 increments x", "c2 increments x"],
      condition: "an update is lost",
      bounds: delays,
      yes: "The second writer waits for the first, but nothing checks the value that it has read.",
    },
  ];
}
// #endregion
