// Record append in the Google File System (Ghemawat, Gobioff and Leung 2003).
//
// The master m1 knows where the one chunk is, and leases it to a primary, but never sees data. A
// client pushes a record along a chain of the replicas, and then asks the primary to append it. The
// primary picks the offset and a serial number, and the secondaries write in the order of these numbers.
// The append succeeds only if all secondaries write the record. Otherwise the client tries again, at a
// new offset. So a record is appended at least once, and the replicas are not identical.

// #region Types and constants
/**
 * @import { Body, Call, Card, Cell, DrawnRun, Figure, FigureRun, IntervalRow, Message, MessageLabel,
 *   Node, Program, Question, Run, Snapshot, Topology, Witness } from "quorum-playground/program"
 */
/**
 * @typedef {{ id: number, text: string }} Record The `id` is the number of the client's request.
 * @typedef {{ client: string, attempt: number, offset: number, awaited: string[] }} Append
 * @typedef {{ primary: string, serial: number, client: string, id: number, offset: number }} Write
 * @typedef {{ request: Message, tries: number, awaited: string[] }} OpenRequest
 *
 * @typedef {object} Master
 * @property {number} version
 * @property {string[]} replicas
 * @property {string | null} primary
 * @property {number} proposed
 * @property {{ asked: string[], answered: string[] } | null} raising
 * @property {string[]} waiting
 *
 * @typedef {object} Chunkserver
 * @property {number} version
 * @property {string[]} replicas
 * @property {(Record | null)[]} chunk
 * @property {{ [client: string]: Record }} pushed
 * @property {number} serial
 * @property {Write[]} held
 * @property {number} raisedMs
 * @property {number} leaseEndMs
 * @property {Append[]} appends
 *
 * @typedef {object} Client
 * @property {{ primary: string | null, replicas: string[] } | null} cached
 * @property {OpenRequest | null} open
 * @property {number} attempt
 *
 * @typedef {Master & Chunkserver & Client} State
 * @typedef {Snapshot<State>[]} Nodes
 * @typedef {FigureRun<State> & DrawnRun<State>} Drawn
 */
/**
 * @template Role
 * @typedef {(node: Node<Role>, msg: Message) => void} Handler
 */

const MASTER = "m1";
const TIMEOUT_MS = 100;
// How long a secondary holds a write back. The write must still be confirmed within TIMEOUT_MS.
const HOLD_MS = 30;
const CLIENT_TIMEOUT_MS = 250;
const TRIES_MAX = 20;
// The codes of a client's errors.
const TIMED_OUT = 0;
const BUSY = 11;
// The sections that steps cite.
const READS = "GFS §2.4";
const LEASES = "GFS §3.1";
const DATA_FLOW = "GFS §3.2";
const APPEND = "GFS §3.3";
const STALE = "GFS §4.5";
// #endregion

// ---- The primary: the chunkserver that holds the lease ----

/** Picks a record's offset and serial number. A retry is treated as a new append. @type {Handler<Chunkserver>} */
function onOrder(node, { src: client, attempt, id }) {
  const { state } = node;
  const record = state.pushed[client];
  const hasLease = node.now() < state.leaseEndMs;
  node.check(`it holds ${hasLease ? "a" : "no"} lease that is valid by its own clock`, hasLease);
  if (!hasLease || !node.check(["it has the pushed data", "the data is missing"], record?.id === id) || !record) {
    node.send(client, { type: "result", attempt, error: "not primary" });
    if (hasLease) return node.why("refuses the append: it lacks the data", LEASES);
    return node.why("refuses the append: it has no lease", LEASES);
  }
  const offset = state.chunk.length;
  state.chunk.push(record);
  const append = {
    client,
    attempt,
    offset,
    awaited: state.replicas.filter((other) => other !== node.id),
  };
  /** @type {Body} */
  const forward = { type: "forward", version: state.version, client, id, offset };
  if (node.params.serialOrder) {
    state.serial += 1;
    forward.serial = state.serial;
  }
  for (const secondary of append.awaited) node.send(secondary, forward);
  const forwarding = append.awaited.length > 0 ? ", and tells the secondaries to write it there" : "";
  node.why(
    `appends ${record.text} at offset ${offset}${forwarding}`,
    APPEND,
    { event: "primary appends" },
  );
  if (append.awaited.length === 0 || node.params.earlyReply) {
    checkConfirmed(node, append.awaited);
    return succeed(node, append);
  }
  state.appends.push(append);
  node.setTimer("forward", TIMEOUT_MS, { offset });
}

/** @type {(node: Node<Chunkserver>, awaited: string[]) => boolean} */
function checkConfirmed(node, awaited) {
  const all = node.state.replicas.filter((other) => other !== node.id).length;
  const only = awaited.length > 0 && awaited.length < all ? "only " : "";
  const fact = `the write is confirmed by ${only}${all - awaited.length} of ${all} secondaries`;
  return node.check(fact, awaited.length === 0, node.params.earlyReply);
}

/** Reports success once every secondary has confirmed. @type {Handler<Chunkserver>} */
function onForwardOk(node, { src, version, offset }) {
  const append = node.state.appends.find(
    (own) => own.offset === offset && version === node.state.version,
  );
  if (!append) return node.why("no longer waits for this confirmation", APPEND, "routine");
  append.awaited = append.awaited.filter((secondary) => secondary !== src);
  if (!checkConfirmed(node, append.awaited)) {
    return node.why(`has the confirmation of ${src}, and waits for ${append.awaited.join(", ")}`, APPEND);
  }
  takeAppend(node, offset);
  succeed(node, append);
}

/**
 * Reports failure. The replicas that have written the record keep it.
 *
 * @type {(node: Node<Chunkserver>, key: { offset: number }) => void}
 */
function onForwardTimeout(node, { offset }) {
  const append = takeAppend(node, offset);
  if (!append) return node.why("no longer waits for this confirmation", APPEND, "routine");
  node.send(append.client, { type: "result", attempt: append.attempt, error: "failed" });
  node.why(
    `reports failure at offset ${offset}: ${append.awaited.join(" and ")} did not confirm`,
    APPEND,
    { lost: "append failed" },
  );
}

/** @type {(node: Node<Chunkserver>, append: Append) => void} */
function succeed(node, { client, attempt, offset }) {
  node.send(client, { type: "result", attempt, offset });
  node.why(`reports success at offset ${offset} to ${client}`, APPEND);
}

/**
 * Removes and returns the append at an offset.
 *
 * @type {(node: Node<Chunkserver>, offset: number) => Append | undefined}
 */
function takeAppend(node, offset) {
  const append = node.state.appends.find((own) => own.offset === offset);
  node.state.appends = node.state.appends.filter((own) => own !== append);
  node.clearTimer("forward", { offset });
  return append;
}

// ---- Every chunkserver ----

/** @type {Chunkserver} */
const chunkserverState = {
  version: 0, // The version of this replica.
  replicas: [], // At the primary: the replicas that must write each record.
  chunk: [], // The record at each offset, or null for padding.
  pushed: {}, // The latest data from each client, which is only buffered.
  serial: 0, // The last serial number of this version that was assigned, applied or skipped here.
  held: [], // At a secondary: the writes that wait for an earlier write, by ascending serial number.
  raisedMs: 0, // When the replica took its version.
  leaseEndMs: 0, // Until when this chunkserver is the primary.
  appends: [], // At the primary: the appends that wait for secondaries.
};

/** @param {Node<Chunkserver>} node */
function startChunkserver(node) {
  const { version } = node.state;
  if (version === 0) return;
  node.send(MASTER, { type: "report", version });
  node.why(`tells the master that it has version ${version}`, STALE);
}

/** Takes a new version, which ends any older lease. @type {Handler<Chunkserver>} */
function onVersion(node, { version }) {
  if (!node.check(`it has version ${node.state.version}, and is sent ${version}`, version > node.state.version)) {
    return node.why("ignores an old version", STALE, "routine");
  }
  Object.assign(node.state, { version, serial: 0, held: [], raisedMs: node.now(), leaseEndMs: 0, appends: [] });
  node.clearTimer("hold");
  node.send(MASTER, { type: "version_ok", version });
  node.why(`stores version ${version}`, STALE);
}

/** Accepts the lease. @type {Handler<Chunkserver>} */
function onGrant(node, { version, replicas }) {
  const { state } = node;
  // The lease must end here before it ends at the master. So count from the arrival of the version,
  // which was before the master granted the lease.
  const leaseEndMs = state.raisedMs + node.params.leaseMs;
  if (version !== state.version || state.raisedMs === 0 || leaseEndMs <= node.now()) {
    return node.why("ignores an old lease", LEASES);
  }
  Object.assign(state, { replicas, leaseEndMs });
  node.why("becomes the primary", LEASES, { elected: "new primary" });
}

/** Buffers data, and passes it along the `chain`, if any. The record has no offset yet. @type {Handler<Chunkserver>} */
function onPush(node, { src, client = src, attempt, record, chain = [] }) {
  node.state.pushed[client] = record;
  node.send(client, { type: "push_ok", attempt });
  const [next, ...rest] = chain;
  if (!next) return node.why(`buffers the data of ${record.text}`, LEASES, "routine");
  node.send(next, { type: "push", client, attempt, record, chain: rest });
  node.why(`buffers the data of ${record.text}, and passes it on to ${next}`, DATA_FLOW);
}

/** Serves a read, without asking the primary or the master. @type {Handler<Chunkserver>} */
function onFetch(node, { src, attempt }) {
  node.send(src, { type: "fetch_ok", attempt, chunk: node.state.chunk });
  node.why(`sends its chunk to ${src}`, READS);
}

// ---- A secondary: any other replica of the current version ----

/** Applies a write in its turn, and holds it back until then (§3.1, step 5). @type {Handler<Chunkserver>} */
function onForward(node, { src: primary, version, serial, client, id, offset }) {
  const { state } = node;
  const versions = `the write is for version ${version}, and it has version ${state.version}`;
  if (!node.check(versions, version === state.version)) {
    return node.why(`refuses a write of version ${version}`, STALE, { lost: "refusal" });
  }
  const write = { primary, serial, client, id, offset };
  if (!node.params.serialOrder) return applyWrite(node, write);
  const next = state.serial + 1;
  const isNext = node.check(`the write has serial number ${serial}, and ${next} is next`, serial === next);
  if (serial < next) return node.why(`ignores the write for offset ${offset}: its turn has passed`, LEASES);
  if (state.held.some((own) => own.serial === serial)) {
    return node.why(`already holds back the write for offset ${offset}`, LEASES, "routine");
  }
  state.held = [...state.held, write].sort((a, b) => a.serial - b.serial);
  if (isNext) return applyHeld(node, serial);
  node.setTimer("hold", HOLD_MS, { serial });
  node.why(`holds back the write for offset ${offset}: an earlier write has not arrived`, LEASES);
}

/**
 * Applies the held writes up to the serial number `due`, and skips the missing ones among them. Then
 * applies the held writes that follow without a gap.
 *
 * @type {(node: Node<Chunkserver>, due: number) => void}
 */
function applyHeld(node, due) {
  const { state } = node;
  for (const write of [...state.held]) {
    const missing = write.serial - state.serial - 1;
    if (missing > 0 && write.serial > due) return;
    if (missing > 0) {
      const writes = missing === 1 ? "the write" : `the ${missing} writes`;
      node.why(`stops waiting for ${writes} before offset ${write.offset}`, LEASES, { lost: "write skipped" });
    }
    state.held.shift();
    state.serial = write.serial;
    node.clearTimer("hold", { serial: write.serial });
    applyWrite(node, write);
  }
}

/** Writes buffered data at the primary's offset, and confirms it. @type {(node: Node<Chunkserver>, write: Write) => void} */
function applyWrite(node, { primary, client, id, offset }) {
  const { version, chunk, pushed } = node.state;
  const record = pushed[client];
  if (!node.check(["it has the pushed data", "the data is missing"], record?.id === id) || !record) {
    return node.why("lacks the data for this write", LEASES);
  }
  while (chunk.length < offset) chunk.push(null);
  chunk[offset] = record;
  node.send(primary, { type: "forward_ok", version, offset });
  node.why(`writes ${record.text} at offset ${offset}`, APPEND);
}

// ---- The master ----

/** @type {Master} */
const masterState = {
  version: 0, // The chunk's current version.
  replicas: [], // The chunkservers that have the current version.
  primary: null, // The holder of the lease.
  proposed: 0, // The highest version that the master has sent out.
  raising: null, // The replicas that were asked to take that version, and those that have answered.
  waiting: [], // The clients that wait for a primary.
};

/** @param {Node<Master>} node */
function startMaster(node) {
  if (node.state.proposed === 0) node.state.replicas = node.nodes.filter(isChunkserver);
  if (!node.state.primary) return;
  // After a restart, the master cannot know how much of the lease is left.
  node.setTimer("lease", node.params.leaseMs);
  if (node.params.earlyLease) node.why(`counts the lease of ${node.state.primary} from the start again`, LEASES);
  else node.why(`waits a whole lease before it replaces ${node.state.primary}`, LEASES);
}

/** Tells a client where the chunk is. An append also needs a primary. @type {Handler<Master>} */
function onLocate(node, { src, isRead, hasTimedOut }) {
  const { state } = node;
  if (isRead) {
    node.send(src, { type: "locate_ok", primary: state.primary, replicas: state.replicas });
    return node.why(`tells ${src} the replicas`, READS);
  }
  const isImpatient = hasTimedOut && node.params.earlyLease;
  if (state.primary) node.check(`it still lists a lease for ${state.primary}`, !isImpatient, isImpatient);
  else node.check("it lists no unexpired lease", true);
  if (isImpatient) state.primary = null;
  if (!state.waiting.includes(src)) state.waiting.push(src);
  if (state.primary) answerClients(node);
  else if (!state.raising) raiseVersion(node, state.replicas);
  else node.why(`makes ${src} wait for the new lease`, LEASES);
}

/**
 * Sends out a new version before each lease. A replica that misses the version becomes stale.
 *
 * @type {(node: Node<Master>, asked: string[]) => void}
 */
function raiseVersion(node, asked) {
  node.state.proposed += 1;
  const version = node.state.proposed;
  node.state.raising = { asked, answered: [] };
  for (const replica of asked) node.send(replica, { type: "version", version });
  node.setTimer("raise", TIMEOUT_MS);
  node.why(`asks ${asked.join(", ")} to take version ${version}, before it grants a lease`, STALE);
}

/** Grants the lease once every replica has the new version. @type {Handler<Master>} */
function onVersionOk(node, { src, version }) {
  const { raising, proposed } = node.state;
  if (!raising || version !== proposed) {
    return node.why("ignores a late answer", STALE, "routine");
  }
  raising.answered = raising.asked.filter((id) => id === src || raising.answered.includes(id));
  const isRaised = raising.answered.length === raising.asked.length;
  const count = `${isRaised ? "" : "only "}${raising.answered.length} of ${raising.asked.length} replicas`;
  if (node.check(`version ${version} is confirmed by ${count}`, isRaised)) grantLease(node, raising.asked);
  else node.why(`knows that ${src} has version ${version}, and waits`, STALE, "routine");
}

/**
 * Starts again without the silent replicas. A silent replica may have taken the version, so the
 * others need a still higher version.
 *
 * @param {Node<Master>} node
 */
function onRaiseTimeout(node) {
  const answered = node.state.raising?.answered ?? [];
  node.state.raising = null;
  if (answered.length > 0) raiseVersion(node, answered);
  else node.why("has reached no replica that answered in time", STALE, { lost: "no replica answered" });
}

/** @type {(node: Node<Master>, replicas: string[]) => void} */
function grantLease(node, replicas) {
  const version = node.state.proposed;
  const primary = String(replicas[0]);
  Object.assign(node.state, { version, replicas, primary, raising: null });
  node.clearTimer("raise");
  node.setTimer("lease", node.params.leaseMs);
  node.send(primary, { type: "grant", version, replicas });
  node.why(`grants the lease to ${primary}, for version ${version}`, LEASES, { began: "lease granted" });
  answerClients(node);
}

/** @param {Node<Master>} node */
function answerClients(node) {
  const { primary, replicas, waiting } = node.state;
  for (const client of waiting.splice(0)) {
    node.send(client, { type: "locate_ok", primary, replicas });
    node.why(`tells ${client} the replicas, and that ${primary} is the primary`, LEASES);
  }
}

/** @param {Node<Master>} node */
function onLeaseExpired(node) {
  node.why(
    `knows that the lease of ${node.state.primary} has expired, by its own clock`,
    LEASES,
    { lost: "lease expired" },
  );
  node.state.primary = null;
}

/** Detects a stale replica by its version. @type {Handler<Master>} */
function onReport(node, { src, version }) {
  const { state } = node;
  const isListed = state.replicas.includes(src);
  const isCurrent = version >= state.version;
  const versions = `${src} has version ${version}, and the current version is ${state.version}`;
  if (!isListed && !node.check(versions, isCurrent, node.params.ignoreVersions)) {
    return node.why(
      `finds ${src} stale: it has version ${version}, and not ${state.version}`,
      STALE,
      { lost: "stale replica" },
    );
  }
  if (!isListed) state.replicas.push(src);
  node.why(`notes that ${src} came back with version ${version}`, STALE, { event: "replica back" });
}

// ---- A client ----

/** @type {Client} */
const clientState = {
  cached: null, // The primary and the replicas, as the master last gave them.
  open: null, // The request in progress.
  attempt: 0, // The number of the latest attempt, which replies repeat.
};

/** Begins an append or a read. @type {Handler<Client>} */
function onRequest(node, request) {
  if (node.state.open) {
    node.reply(request, { type: "error", code: BUSY });
    return node.why("is still busy with another request", LEASES, "routine");
  }
  node.state.open = { request, tries: 0, awaited: [] };
  beginAttempt(node);
}

/**
 * Begins an attempt at the open request. Without cached locations, the client first asks the master.
 *
 * @type {(node: Node<Client>, hasTimedOut?: boolean) => void}
 */
function beginAttempt(node, hasTimedOut = false) {
  const { state } = node;
  const { open, cached } = state;
  if (!open) return;
  open.tries += 1;
  if (open.tries > TRIES_MAX) {
    node.why("gives up", LEASES, { lost: "client gives up" });
    return answer(node, { type: "error", code: TIMED_OUT });
  }
  state.attempt += 1;
  const { attempt } = state;
  const { type, record: text, from, msg_id: id } = open.request;
  node.setTimer("client", CLIENT_TIMEOUT_MS);
  node.clearTimer("retry");
  if (!cached || (type === "append" && !cached.primary)) {
    state.cached = null;
    node.send(MASTER, { type: "locate", isRead: type === "read", hasTimedOut });
    node.why("asks the master where the chunk is", LEASES);
  } else if (type === "read") {
    const replica = cached.replicas.includes(from) ? from : cached.replicas[0];
    node.send(replica, { type: "fetch", attempt });
    node.why(`reads from ${replica}, which is among the locations that it has cached`, READS);
  } else if (node.params.pipeline) {
    open.awaited = cached.replicas;
    // The chain need not begin at the primary. In the paper it begins at the nearest replica.
    const [first, ...chain] = cached.replicas.toReversed();
    node.send(String(first), { type: "push", attempt, record: { id, text }, chain });
    node.why(`pushes the data of ${text} to ${first}, the first replica of the chain`, DATA_FLOW, { began: "data pushed" });
  } else {
    open.awaited = cached.replicas;
    for (const replica of cached.replicas) {
      node.send(replica, { type: "push", attempt, record: { id, text } });
    }
    node.why(`pushes the data of ${text} to every replica on its list`, LEASES, { began: "data pushed" });
  }
}

/** Caches the locations. @type {Handler<Client>} */
function onLocateOk(node, { primary, replicas }) {
  if (node.state.cached) return node.why("already has the locations", LEASES, "routine");
  node.state.cached = { primary, replicas };
  beginAttempt(node);
}

/** Turns to the primary once every replica has the data. @type {Handler<Client>} */
function onPushOk(node, { src, attempt }) {
  const open = requestOf(node, attempt);
  if (!open) return;
  const isLast = open.awaited.join() === src;
  open.awaited = open.awaited.filter((replica) => replica !== src);
  if (!isLast || !node.state.cached?.primary) {
    return node.why(`knows that ${src} has the data of ${open.request.record}`, LEASES, "routine");
  }
  node.send(node.state.cached.primary, { type: "order", attempt, id: open.request.msg_id });
  node.why(`asks ${node.state.cached.primary} to append ${open.request.record}`, APPEND);
}

/** Completes the append, or retries it. @type {Handler<Client>} */
function onResult(node, { attempt, offset, error }) {
  const open = requestOf(node, attempt);
  if (!open) return;
  if (!error) {
    node.why(
      `completes its append: ${open.request.record} is at offset ${offset}`,
      APPEND,
      { decided: "append completed" },
    );
    return answer(node, { offset });
  }
  const mayRetry = open.tries < TRIES_MAX;
  if (error === "not primary") {
    node.state.cached = null;
    node.clearTimer("client");
    node.setTimer("retry", CLIENT_TIMEOUT_MS);
    return node.why(
      `is refused${mayRetry ? ", and will ask the master again after a pause" : ""}`,
      LEASES,
      { lost: "refusal" },
    );
  }
  node.why(
    `learns that the append of ${open.request.record} has failed${mayRetry ? ", and retries it" : ""}`,
    APPEND,
    { lost: "append failed" },
  );
  beginAttempt(node);
}

/** Completes the read. @type {Handler<Client>} */
function onFetchOk(node, { src, attempt, chunk }) {
  if (!requestOf(node, attempt)) return;
  node.why(`has read ${quoted(chunk)} from ${src}`, READS, { event: "read completed" });
  answer(node, { replica: src, chunk });
}

/** @param {Node<Client>} node */
function onClientTimeout(node) {
  node.state.cached = null;
  node.why("has no answer in time, and forgets the locations", LEASES, { lost: "timeout" });
  beginAttempt(node, true);
}

/** @type {(node: Node<Client>, body: object) => void} */
function answer(node, body) {
  if (node.state.open) node.reply(node.state.open.request, body);
  node.state.open = null;
  node.clearTimer("client");
}

/**
 * Returns the open request, unless a reply belongs to an earlier attempt.
 *
 * @type {(node: Node<Client>, attempt: number) => OpenRequest | null}
 */
function requestOf(node, attempt) {
  if (node.state.open && attempt === node.state.attempt) return node.state.open;
  node.why("ignores the reply to an earlier attempt", LEASES, "routine");
  return null;
}

// ---- The three roles as one program ----

/** @param {string} id */
function isChunkserver(id) {
  return id.startsWith("s");
}

/** @type {Program<State>} */
const algorithm = {
  state: { ...masterState, ...chunkserverState, ...clientState },
  durable: ["version", "replicas", "primary", "proposed", "chunk", "serial", "attempt"],
  start(node) {
    if (node.id === MASTER) startMaster(node);
    if (isChunkserver(node.id)) startChunkserver(node);
  },
  on: {
    push: onPush,
    order: onOrder,
    forward: onForward,
    locate: onLocate,
    push_ok: onPushOk,
    forward_ok: onForwardOk,
    result: onResult,
    locate_ok: onLocateOk,
    version: onVersion,
    version_ok: onVersionOk,
    grant: onGrant,
    report: onReport,
    fetch: onFetch,
    fetch_ok: onFetchOk,
    append: onRequest,
    read: onRequest,
  },
  timers: {
    lease: onLeaseExpired,
    raise: onRaiseTimeout,
    forward: onForwardTimeout,
    retry: (node) => beginAttempt(node),
    client: onClientTimeout,
    hold: (node, { serial }) => applyHeld(node, serial),
  },
};

// #region Parameters, properties, description and scenarios
/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Google File System",
  nodes: { m: 1, c: 2, s: 3 },
  clients: "c",
  requests: { append: { record: ["A", "B", "C", "D"] }, read: { from: ["s1", "s2", "s3"] } },
  operations: {
    append: {
      verb: "append",
      answer(reply, { record }) {
        if (reply.code === BUSY) return "another request is in progress";
        if (reply.code === TIMED_OUT)
          return `gave up after ${TRIES_MAX} tries: ${record} may or may not be stored`;
        return `${record} is at offset ${reply.offset}`;
      },
    },
    read: {
      verb: "read",
      answer(reply) {
        if (reply.code === BUSY) return "another request is in progress";
        if (reply.code === TIMED_OUT) return `gave up after ${TRIES_MAX} tries: no data has arrived`;
        return `${reply.replica} returned ${quoted(reply.chunk)}`;
      },
    },
  },
  params: {
    n: { min: 2, max: 5, title: "Chunkservers" },
    leaseMs: {
      default: 1000,
      min: 300,
      max: 120_000,
      unit: "ms",
      title: "Lease",
      help: "The paper's leases last 60 s. A client gives up within 5 s, so it does not outwait a long lease.",
    },
    earlyReply: {
      breaks: "acknowledged records are everywhere",
      title: "Reply before the secondaries",
      help: "The primary reports success as soon as it has written its own replica.",
    },
    earlyLease: {
      breaks: "one primary",
      title: "Do not wait for the old lease",
      help: "The master grants a new lease as soon as a client has timed out.",
    },
    ignoreVersions: {
      breaks: "no stale replica is listed",
      title: "Ignore version numbers",
      help: "The master lists any chunkserver that comes back with the chunk.",
    },
    pipeline: {
      default: true,
      title: "Push data along a chain",
      help: `As in the paper, the client sends the data only once, and each replica passes it to the next.
        Otherwise the client sends the data to each replica itself.`,
    },
    serialOrder: {
      default: true,
      title: "Write in the primary's order",
      help: `As in the paper, secondaries write in the order of the primary's serial numbers. Otherwise they
        write each record at its offset as soon as they are told to.`,
    },
  },
  timed: true,
  faults: ["crash", "partition", "loss", "delay", "duplication", "pause"],
  // A client answers within TRIES_MAX timeouts, if only with an error, however long the lease is.
  settleMs: 6000,
  assumes: {
    "clocks run at the true rate, and do not jump": {
      never: ["drift", "early timer"],
      properties: ["one primary", "liveness"],
    },
  },
  // The replicas need not be equal, and a read need not be up to date.
  always: {
    "acknowledged records are everywhere"(nodes, { calls }) {
      const appends = acknowledged(calls);
      for (const { id, state } of listed(nodes)) {
        const lost = appends.find((append) => lacks(state.chunk, append));
        if (!lost) continue;
        const { offset } = lost.reply;
        const text = `${id} lacks the acknowledged ${lost.request.record} at offset ${offset}`;
        return { text, nodes: [id], data: { missing: offset } };
      }
      return true;
    },
    "one primary"(nodes, run) {
      const holders = nodes.filter((node) => holdsLease(node, run)).map(({ id }) => id);
      if (holders.length < 2) return true;
      const text = `${holders.join(" and ")} both hold a lease`;
      return { text, nodes: holders, data: { leasesAtMs: run.nowMs } };
    },
    "no stale replica is listed"(nodes) {
      const current = masterOf(nodes).version;
      const stale = listed(nodes).find(({ state }) => state.version < current);
      if (!stale) return true;
      const { version } = stale.state;
      const text = `m1 lists ${stale.id}, which has version ${version} instead of ${current}`;
      return { text, nodes: [MASTER, stale.id], data: { version } };
    },
  },
  sometimes: {
    "a read has missed an acknowledged record": (nodes, run) => findStaleRead(nodes, run) !== null,
    "a record is duplicated"(nodes) {
      const ids = nodes.map(({ state }) => state.chunk.flatMap((record) => record?.id ?? []));
      return ids.some((own) => new Set(own).size < own.length);
    },
    "the replicas differ"(nodes) {
      const chunks = chunkservers(nodes).map(({ state }) => state.chunk);
      return usedOffsets(nodes).some((offset) => {
        const isEqual = chunks.every((chunk) => chunk[offset]?.id === chunks[0]?.[offset]?.id);
        return !isEqual && !awaitedAt(offset, nodes);
      });
    },
    "a client gives up": (_, { calls }) => calls.some(({ reply }) => reply?.code === TIMED_OUT),
  },
  only: {
    "the replicas differ": { n: [] },
    "a client gives up": { n: [] },
  },
  anomalies: {
    "stale-read": {
      note: "A read asks only one replica. That replica may lack records, for example if the cached locations are old.",
      detect: findStaleRead,
    },
    "duplicate-effect": {
      note: "A record is appended at least once. Readers must drop duplicates by the record's id.",
      detect: findDuplicate,
    },
    padding: {
      title: "padding",
      condition: "a replica has padding",
      harmless: "safe as long as readers skip it",
      note: "A replica that has missed a write leaves that offset unused, so that later offsets agree.",
      detect: findPadding,
    },
    "stale-replica": {
      title: "stale replica",
      condition: "a replica is stale",
      harmless: "safe as long as no client reads it",
      note: "A replica that has missed a new version may also have missed records.",
      detect(nodes) {
        const stale = chunkservers(nodes).filter(
          ({ state }) => state.version < masterOf(nodes).version,
        );
        const ids = stale.map(({ id }) => id);
        return (
          ids.length > 0 && { text: `the chunk has an old version at ${ids.join(" and ")}`, nodes: ids }
        );
      },
    },
  },
  measures: {
    attempts: {
      title: "Offsets used per append",
      help: `Each attempt that fails after the push uses one up. The theory is for a loss rate p on all links
        between chunkservers.`,
      value(nodes, { calls }) {
        const count = calls.every(({ reply }) => reply) ? acknowledged(calls).length : 0;
        return count > 0 ? Math.max(...nodes.map(({ state }) => state.chunk.length)) / count : null;
      },
      formula: "(1 − p)^(−2(n − 1))",
      allowsLoss: true,
      theory(_, { params: { n, pipeline }, lossyLinks: links, crashes, atStart }) {
        const p = links[0]?.rate ?? 0;
        const isUniform = links.every(
          ({ from, to, rate }) => rate === p && from[0] === "s" && to[0] === "s",
        );
        const applies = isUniform && (p === 0 || links.length === n * (n - 1)) && crashes.length === 0;
        const mean = Math.pow(1 - p, -2 * (n - 1));
        // A push that is lost in the chain uses no offset, but two tries: the client also asks the master again.
        const lostPushes = pipeline ? Math.pow(1 - p, 1 - n) - 1 : 0;
        const tries = mean * (1 + 2 * lostPushes);
        // The formula assumes that no client gives up, so it needs far fewer tries than TRIES_MAX.
        return applies && p < 1 && (atStart || tries <= TRIES_MAX / 5) ? mean : null;
      },
    },
    "append-messages": {
      title: "Messages per append",
      help: `Without the messages of the master. The theory is for appends without a retry: n pushes, one
        request to the primary and n − 1 forwards, each with a reply.`,
      value(_, { calls, sent }) {
        const count = calls.every(({ reply }) => reply) ? acknowledged(calls).length : 0;
        const types = ["push", "push_ok", "order", "forward", "forward_ok", "result"];
        return count > 0 ? types.reduce((sum, type) => sum + (sent[type] ?? 0), 0) / count : null;
      },
      formula: "4n",
      unbounded: ["n"],
      theory(_, { params: { n }, calls, sent, crashes }) {
        const hasNoRetry = (sent.push ?? 0) === n * acknowledged(calls).length;
        return hasNoRetry && crashes.length === 0 ? 4 * n : null;
      },
    },
    "slowest-append": {
      title: "Slowest append",
      help: "The longest wait for an acknowledgement, so far. If the primary fails, it includes the rest of the lease.",
      unit: "ms",
      value(_, { calls, nowMs }) {
        const appends = calls.filter(({ request }) => request.type === "append");
        // A client that has given up waits until its next acknowledgement.
        const waitsMs = appends.map((call) => {
          const next = acknowledged(calls.slice(calls.indexOf(call))).find(({ node }) => node === call.node);
          return (next?.repliedAtMs ?? nowMs) - call.requestedAtMs;
        });
        return waitsMs.length > 0 ? Math.max(...waitsMs) : null;
      },
    },
  },
  about: {
    group: "Scale",
    basics: ["duplicate", "concurrent", "pipeline", "failover", "stale-read"],
    question: "How can many clients append to one replicated file?",
    without: "Concurrent writers overwrite each other, or queue for a lock.",
    summary: "A primary picks each offset. A record is stored at least once, and replicas may differ.",
    sources: [
      {
        title: "Ghemawat, Gobioff and Leung, The Google File System, 2003",
        url: "https://doi.org/10.1145/945445.945450",
      },
    ],
    simplifications: [
      `There is one chunk, and an offset holds one record. The paper's chunks hold 64 MB, and are
        padded if a record does not fit. Here only a missed write leaves padding.
        There is no namespace, checksum or re-replication.`,
      `The chain runs from the last replica to the first, and a replica passes a record on once it has all of it.
        The paper's chain follows the network's distances, and passes bytes on as they arrive. Bandwidth is
        unlimited here, so the chain saves no time.`,
      `A secondary holds a write back for at most ${HOLD_MS} ms. Then it skips the earlier writes that are missing, and
        their appends fail. The paper does not say how a secondary treats a missing serial number.`,
      "By default a lease lasts a second instead of 60. A lease is never extended.",
      `Timeouts are fixed, so with three replicas an append times out over links of more than 31 ms. A read
        asks only the replica that it names, as long as the master lists that.`,
      `The master keeps the list of replicas and the primary on disk. The paper's keeps both only in
        memory, and asks the chunkservers for their replicas when it starts.`,
      "If a replica does not confirm a new version, the master raises the version again without it.",
      `A client runs one request at a time. It keeps its cached locations until one of them fails,
        and does not check the version of a replica that it reads (§4.5).`,
    ],
    properties: {
      "acknowledged records are everywhere":
        "An acknowledged record is at its offset on every replica that the master lists.",
      "one primary": "At most one chunkserver holds an unexpired lease.",
      "no stale replica is listed": "Every replica that the master lists has the current version.",
      "a read has missed an acknowledged record":
        "A read lacks a record that was acknowledged before it began.",
      "a record is duplicated": "A replica has the record of one request at two offsets.",
      "the replicas differ":
        "Two replicas differ at an offset for which no primary awaits a confirmation.",
      "a client gives up": "A client has used up its tries, and has answered with an error.",
      "there are two primaries": "Two chunkservers have held unexpired leases at once.",
      "an acknowledged record is missing": "A replica that the master lists lacks an acknowledged record.",
      "the lease has ended": "The master has granted a lease before, and now lists no primary.",
    },
    citations: {
      "acknowledged records are everywhere": "GFS §3.3",
      "one primary": "GFS §3.1",
      "no stale replica is listed": "GFS §4.5",
    },
    conditions: {
      "there are two primaries": "one-primary has failed",
      "an acknowledged record is missing": "acknowledged-records-are-everywhere has failed",
      "the lease has ended": "primary of m1 is null and version of m1 is at least 1",
    },
    names: {
      "stale-read": ["a client reads stale data", "a client reads old data", "a read misses a record"],
      "duplicate-effect": [
        "a duplicate record",
        "there are duplicates",
        "a record is appended twice",
        "a record is stored twice",
      ],
      padding: ["there is a gap", "there is a hole", "a chunk is padded"],
      "stale-replica": ["a chunk is stale", "a chunkserver is stale"],
      "the replicas differ": [
        "the replicas diverge",
        "the replicas disagree",
        "the replicas are inconsistent",
        "an inconsistent region",
        "a region is inconsistent",
      ],
      "there are two primaries": ["split brain", "two chunkservers hold a lease"],
    },
    keywords: ["GFS", "HDFS", "record append", "chunk", "at least once", "distributed file system"],
  },
  scenarios: {
    duplicate: {
      title: "A retry leaves a duplicate and padding",
      caption: "s3 misses B, so c1 appends it again. Two replicas hold A B C B, which GFS allows.",
      run: `c1 appends A
        until c1 completes
        c1 appends B
        until s1 -> s3 forward
        drop s1 -> s3 forward
        c2 appends C
        run at most 500 ms`,
    },
    concurrent: {
      title: "Two clients append at once",
      caption: "The primary puts B before A. Its write of A reaches s3 first, so s3 holds A back until it has written B.",
      seed: 18,
      run: "c1 appends A\nc2 appends B\nrun at most 500 ms",
    },
    failover: {
      title: "The primary crashes",
      caption: "The master waits for the lease to expire, and raises the version. s1 comes back stale.",
      run: staleReplica(),
    },
    "stale-read": {
      title: "A cached location serves old data",
      caption: "c2 still lists s1, and reads a chunk without B. The paper allows that.",
      run: `c2 reads s1\nuntil c2 has read\n${staleReplica()}\nc2 reads s1\nuntil c2 has read`,
    },
    lossy: {
      title: "Lossy links between replicas",
      caption:
        "A tenth of the messages between replicas are lost. A lost write or confirmation uses up an offset.",
      seed: 5,
      run: `links between s1 and s2 lose 10 %
        links between s1 and s3 lose 10 %
        links between s2 and s3 lose 10 %
        ${["A", "B", "C"].map((text) => `c1 appends ${text}\nuntil c1 completes`).join("\n")}`,
    },
    "early-reply": {
      title: "An acknowledged record is missing",
      caption: "The primary has reported success, so nobody retries when s3 misses A.",
      params: { earlyReply: true },
      run: "c1 appends A\nuntil s1 -> s3 forward\ndrop s1 -> s3 forward\nrun at most 500 ms",
    },
    "early-lease": {
      title: "Two primaries",
      caption: "s1 is only cut off, and its lease is still running when s2 gets one.",
      params: { earlyLease: true },
      run: `c1 appends A
        until c1 completes
        isolate s1
        c1 appends B
        until s2 becomes the primary`,
    },
    "ignore-versions": {
      title: "A stale replica is listed again",
      caption: "s1 has missed B, and the master would send readers to it.",
      params: { ignoreVersions: true },
      run: staleReplica(),
    },
    "long-lease": {
      title: "The paper's lease of 60 s",
      caption:
        "The primary crashes, and the chunk takes no append for a minute. c1 gives up, and succeeds later.",
      params: { leaseMs: 60_000 },
      run: `c1 appends A
        until c1 completes
        crash s1
        c1 appends B
        run 60 s
        c1 appends B
        until c1 completes`,
    },
    pipeline: {
      title: "Data flows along a chain",
      caption: "c1 sends A only once, and the replicas pass it on. The order still comes from the primary s1.",
      run: "c1 appends A\nuntil c1 completes",
    },
  },
  show: { place: "beside", steps: 200, label, fields, topology, phases: tracks, inspect },
  figure,
  mainActions: [
    { label: "Append", request: "append" },
    { label: "Read", request: "read" },
    { label: "Crash a chunkserver", command: "crash", at: "s" },
    { label: "Partition", command: "partition", at: "s" },
  ],
  liveStart: `c1 appends A
    until c1 is answered
    run 50 ms`,
  liveSuggestion: `Press “Crash a chunkserver” and “Append”. When the crashed primary’s lease has
    run out, another replica becomes the primary, and the append succeeds.`,

  questions: questions(),
};

/** Returns the lines in which s1 misses the record B. */
function staleReplica() {
  return `c1 appends A
    until c1 completes
    crash s1
    c1 appends B
    until c1 completes
    restart s1
    run at most 30 ms`;
}
// #endregion

// #region Detecting anomalies
/** @param {Nodes} nodes */
function masterOf(nodes) {
  return /** @type {Master} */ (nodes[0]?.state);
}

/** @param {Nodes} nodes */
function chunkservers(nodes) {
  return nodes.filter(({ id }) => isChunkserver(id));
}

/**
 * Returns whether a chunkserver has a lease that has not expired by its own clock.
 *
 * @type {(node: Snapshot<State>, run: Omit<Run, "memory">) => boolean}
 */
function holdsLease({ id, state }, { nowMs, clockErrorsMs }) {
  return state.leaseEndMs > Math.max(0, nowMs + (clockErrorsMs[id] ?? 0));
}

/** Returns the replicas that the master lists. @param {Nodes} nodes */
function listed(nodes) {
  return nodes.filter(({ id }) => nodes[0]?.state.replicas.includes(id));
}

/** @param {Run["calls"]} calls */
function acknowledged(calls) {
  return calls.filter(({ reply }) => reply?.offset !== undefined);
}

/** @type {(chunk: State["chunk"], append: Call) => boolean} */
function lacks(chunk, { request, reply }) {
  return chunk[reply.offset]?.id !== request.msg_id;
}

/** Returns the offsets of the longest replica. @param {Nodes} nodes */
function usedOffsets(nodes) {
  const length = Math.max(...nodes.map(({ state }) => state.chunk.length));
  return Array.from({ length }, (_, offset) => offset);
}

/** Whether a primary awaits a confirmation. @type {(offset: number, nodes: Nodes) => boolean} */
function awaitedAt(offset, nodes) {
  return nodes.some(({ state }) => state.appends.some((append) => append.offset === offset));
}

/**
 * Finds the latest read that lacks a record which was acknowledged before the read began.
 *
 * @type {(nodes: Nodes, run: Omit<Run, "memory">) => Witness | null}
 */
function findStaleRead(_, { calls, spans }) {
  const appends = acknowledged(calls);
  const ends = appends.map((append) => spans[calls.indexOf(append)]?.end ?? Infinity);
  for (const read of calls.filter(({ reply }) => reply?.chunk).reverse()) {
    const start = spans[calls.indexOf(read)]?.start ?? 0;
    const missed = appends.find((append, index) => {
      return Number(ends[index]) < start && lacks(read.reply.chunk, append);
    });
    if (!missed) continue;
    const { replica, chunk } = read.reply;
    const { offset } = missed.reply;
    const result = `${read.node} has read ${quoted(chunk)} from ${replica}`;
    return {
      text: `${result}, although ${missed.request.record} was acknowledged at offset ${offset} before the read began`,
      nodes: [read.node, replica],
      data: { missing: offset, read: read.request.msg_id },
    };
  }
  return null;
}

/** Finds the duplicate with the highest offset. @type {(nodes: Nodes) => Witness | null} */
function findDuplicate(nodes) {
  const servers = chunkservers(nodes);
  for (const offset of usedOffsets(nodes).reverse()) {
    for (const { id, state } of servers) {
      const record = state.chunk[offset];
      if (!record) continue;
      const first = state.chunk.findIndex((other) => other?.id === record.id);
      if (first === offset) continue;
      const text = `${id} holds the record ${record.text} of one append at offsets ${first} and ${offset}`;
      return { text, nodes: [id], data: { copies: [first, offset] } };
    }
  }
  return null;
}

/**
 * Finds padding that a failed attempt has left. A write that is merely overtaken does not count.
 *
 * @type {(nodes: Nodes, run: Omit<Run, "memory">) => Witness | null}
 */
function findPadding(nodes, { calls }) {
  for (const { id, state } of chunkservers(nodes)) {
    const offset = state.chunk.findIndex((record, at) => {
      return !record && !awaitedAt(at, nodes) && !calls.some(({ reply }) => reply?.offset === at);
    });
    if (offset >= 0)
      return { text: `${id} has padding at offset ${offset}`, nodes: [id], data: { offset } };
  }
  return null;
}
// #endregion

// #region Pictures
const GREY = 4;
/** @type {Cell} */
const EMPTY = { text: "empty", look: "pending" };
const PHASES = ["locate", "push data", "order", "write", "reply"];

/** Returns a record's colour. @param {string} text */
function toneOf(text) {
  return "ABCD".indexOf(text);
}

/**
 * Lists the last `count` records, with a dash for padding.
 *
 * @type {(chunk: State["chunk"], count: number) => string}
 */
function lastRecords(chunk, count) {
  const texts = chunk.slice(-count).map((record) => record?.text ?? "–");
  return (chunk.length > count ? "… " : "") + texts.join(" ");
}

/** @param {State["chunk"]} chunk */
function quoted(chunk) {
  return chunk.length > 0 ? `“${lastRecords(chunk, 20)}”` : "an empty chunk";
}

/** Only pushes and the replies to reads carry data. @type {(body: Body) => MessageLabel} */
function label({ type, record, chunk, offset, error, version, primary, isRead }) {
  if (type === "push") return { text: `data ${record.text}`, tone: toneOf(record.text), data: true };
  if (type === "fetch_ok")
    return { text: chunk.length > 0 ? `data ${lastRecords(chunk, 5)}` : "empty chunk", data: true };
  if (error) return { text: error === "failed" ? "failed" : "refused" };
  const texts = {
    locate: isRead ? "which replicas?" : "who is primary?",
    locate_ok: primary ? `primary is ${primary}` : "locations",
    version: `take version ${version}`,
    version_ok: `has version ${version}`,
    report: `has version ${version}`,
    grant: "lease",
    push_ok: "has data",
    order: "pick an offset",
    forward: `write at offset ${offset}`,
    forward_ok: `wrote at ${offset}`,
    result: `appended at ${offset}`,
    fetch: "read",
  };
  return { text: Reflect.get(texts, type) };
}

/** @param {Body} body */
function fields({ type, record, chain, chunk, attempt, id, client, offset, serial, version, isRead, hasTimedOut }) {
  if (type === "push") return { record: record.text, attempt, "then to": chain?.join(", ") || undefined };
  if (type === "order") return { "data of": `request ${id}`, attempt };
  if (type === "forward") return { "data of": `request ${id} by ${client}`, offset, serial, version };
  if (type === "fetch_ok") return { records: lastRecords(chunk, chunk.length) || null, attempt };
  if (type !== "locate") return null;
  return { "asks for": isRead ? "the replicas" : "the primary", after: hasTimedOut ? "a timeout" : undefined };
}

/** @type {(node: Snapshot<State>, master: Master, run: DrawnRun<State>) => string} */
function roleOf(node, master, run) {
  const { id, up, state } = node;
  if (!up) return "crashed";
  if (holdsLease(node, run)) return "primary";
  if (state.version < master.version || !master.replicas.includes(id)) return "stale";
  if (master.primary === id) return state.raisedMs > 0 && state.leaseEndMs === 0 ? "chosen by m1" : "replica";
  return master.primary ? "secondary" : "replica";
}

/** @type {(node: Snapshot<State>, master: Master, run: DrawnRun<State>) => Card} */
function cardOf(node, master, run) {
  const { version, chunk, primary } = node.state;
  const epoch = { text: `version ${version}`, old: version < master.version, tone: GREY };
  if (node.id === MASTER) {
    if (master.proposed > version) epoch.text += ` → ${master.proposed}`;
    return { role: "master", value: `names ${primary ?? "no"} primary`, epoch };
  }
  if (!isChunkserver(node.id)) return { role: "client", value: node.up ? activityOf(node, run) : "" };
  const role = roleOf(node, master, run);
  const value = chunk.length > 0 ? `holds ${lastRecords(chunk, 5)}` : "empty chunk";
  return { role, leader: role === "primary", epoch, value };
}

/**
 * Describes a client's open request, or else its last answer.
 *
 * @type {(client: Snapshot<State>, run: DrawnRun<State>) => string}
 */
function activityOf({ id, state: { open } }, { calls }) {
  if (open) return open.request.record ? `appends ${open.request.record}` : "reads";
  const last = calls.filter(({ node, reply }) => node === id && reply?.code !== BUSY).at(-1);
  if (!last?.reply) return "idle";
  if (last.reply.type === "error") return "gave up";
  if (last.reply.chunk) return `read ${lastRecords(last.reply.chunk, 5) || "nothing"}`;
  return `appended ${last.request.record}`;
}

/**
 * Returns the phase of each open append. The state does not tell “order” from “reply”, so they have no band.
 *
 * @type {(nodes: Nodes) => Topology["phases"][]}
 */
function tracks(nodes) {
  const appends = nodes.flatMap(({ state }) => state.appends);
  return nodes.map(({ id, state: { open, cached, attempt } }) => {
    if (!open?.request.record) return null;
    const track = { title: `append by ${id}`, names: PHASES };
    if (!cached) return { ...track, current: "locate" };
    if (open.awaited.length > 0) return { ...track, current: "push data" };
    const isWriting = appends.some((own) => own.client === id && own.attempt === attempt);
    return isWriting ? { ...track, current: "write" } : null;
  });
}

/** @type {(nodes: Nodes, run: DrawnRun<State>) => Topology} */
function topology(nodes, run) {
  const servers = chunkservers(nodes).map(({ id }) => id);
  return {
    cards: nodes.map((node) => cardOf(node, masterOf(nodes), run)),
    // Two rows of chunkservers leave room for the primary's arrows to the secondaries.
    rows: [[MASTER], ["c1", "c2"], servers.slice(-2), servers.slice(0, -2)].filter((row) => row.length > 0),
    phases: {
      title: "append",
      names: PHASES,
      current: phaseOf(nodes, run),
    },
  };
}

/**
 * Returns the phase of the append that this step has advanced.
 *
 * @type {(nodes: Nodes, run: DrawnRun<State>) => string | null}
 */
function phaseOf(nodes, { current }) {
  const state = nodes.find(({ id }) => id === current?.node)?.state;
  if (!current || !state) return null;
  const { before, body } = current;
  const type = body?.type ?? "";
  if (state.open?.request.type === "append" && state.attempt > before.attempt)
    return state.cached ? "push data" : "locate";
  if (state.raising || ["version", "version_ok"].includes(type)) return "locate";
  if (type === "locate") return body?.isRead ? null : "locate";
  if (before.open?.awaited.length && state.open?.awaited.length === 0) return "order";
  if (type === "order") return state.appends.length > before.appends.length ? "write" : "reply";
  if (type === "result" || state.appends.length < before.appends.length) return "reply";
  if (type.startsWith("push")) return "push data";
  // A write or a confirmation that arrives after the primary's reply belongs to no phase.
  const offsets = type.startsWith("forward") ? [body?.offset] : [];
  if (state.serial > before.serial) offsets.push(...before.held.map(({ offset }) => offset));
  return offsets.some((offset) => awaitedAt(offset, nodes)) ? "write" : null;
}

/**
 * Names a region as §2.7.1 does. A failed append is called inconsistent only if the replicas really differ.
 *
 * @type {(offset: number, nodes: Nodes, run: Drawn) => string}
 */
function regionAt(offset, nodes, { calls, messages }) {
  const isSameAt = (/** @type {Nodes} */ servers) => {
    return new Set(servers.map(({ state }) => state.chunk[offset]?.id)).size === 1;
  };
  const replicas = listed(nodes);
  const isEverywhere = isSameAt(replicas) && replicas[0]?.state.chunk[offset];
  if (acknowledged(calls).some(({ reply }) => reply.offset === offset)) {
    return isEverywhere ? "defined" : "inconsistent";
  }
  const isReported = messages.some(({ body, received, lost }) => {
    return body.type === "result" && body.offset === offset && received === null && !lost;
  });
  if (isReported && isEverywhere) return "defined";
  if (awaitedAt(offset, nodes) || isReported) return "in progress";
  return isSameAt(chunkservers(nodes)) ? "not acknowledged" : "inconsistent";
}

/** @type {(server: Snapshot<State>, offset: number, run: Drawn) => Cell | null} */
function recordCell({ id, state }, offset, { calls, example }) {
  const record = state.chunk[offset];
  const append = calls.find(({ reply }) => reply?.offset === offset);
  const blamed = example?.nodes.includes(id) ? example.data : null;
  if (append && lacks(state.chunk, append)) {
    const isBlamed = blamed?.missing === offset || blamed?.version === state.version;
    const lack = `lacks ${append.request.record}`;
    return {
      ...(record ? { text: record.text, note: lack } : { text: lack }),
      look: isBlamed ? "harm" : "pending",
    };
  }
  if (!record) return record === null ? { text: "padding", look: "pending" } : null;
  const isRepeated = state.chunk.findIndex((other) => other?.id === record.id) < offset;
  const cell = { text: isRepeated ? `${record.text} again` : record.text };
  if (!append && blamed?.copies?.includes(offset)) return { ...cell, look: "harm" };
  return { ...cell, look: append ? "solid" : "outline", tone: toneOf(record.text) };
}

/**
 * Draws an offset that another replica has written, but `server` has not.
 *
 * @type {(server: Snapshot<State>, offset: number, nodes: Nodes, run: Drawn) => Cell}
 */
function unwrittenCell(server, offset, nodes, { messages }) {
  const newestFirst = nodes.toSorted((a, b) => b.state.version - a.state.version);
  const text = newestFirst.map(({ state }) => state.chunk[offset]?.text).find(Boolean) ?? "";
  const write = messages.findLast(({ to, body }) => {
    return to === server.id && body.type === "forward" && body.offset === offset;
  });
  const isHeld = server.up && server.state.held.some((own) => own.offset === offset);
  if (write?.lost && !isHeld) return { text: `missed ${text}`, look: "pending" };
  return { text, note: isHeld ? "held back" : "not written", look: "pending", tone: toneOf(text) };
}

/**
 * Returns the open appends that need an offset. A retry needs a new offset, even if an earlier attempt was written.
 *
 * @param {Nodes} nodes
 * @param {Drawn} run
 */
function upcomingAppends(nodes, { messages }) {
  const written = new Set(nodes.flatMap(({ state }) => state.chunk.map((record) => record?.id)));
  return nodes.flatMap(({ id: client, state: { open, cached, attempt } }) => {
    if (!open?.request.record) return [];
    const order = messages.find(({ from, body }) => {
      return from === client && body.type === "order" && body.attempt === attempt;
    });
    const isUnordered = !cached || open.awaited.length > 0 || order?.received === null;
    if (written.has(open.request.msg_id) && !isUnordered) return [];
    return { client, id: open.request.msg_id, text: open.request.record };
  });
}

/**
 * Draws the records that have no offset yet.
 *
 * @type {(server: Snapshot<State>, nodes: Nodes, run: Drawn) => Cell}
 */
function upcomingCell(server, nodes, run) {
  const upcoming = upcomingAppends(nodes, run);
  if (upcoming.length === 0 || !server.up || !listed(nodes).includes(server)) return EMPTY;
  const text = upcoming.map((record) => record.text).join(" or ");
  const buffered = upcoming.filter(({ client, id }) => server.state.pushed[client]?.id === id);
  const which = buffered.length < upcoming.length ? `${buffered[0]?.text} ` : "";
  const note = buffered.length > 0 ? `${which}buffered` : "no data yet";
  return { text, note, look: "pending", tone: upcoming.length > 1 ? GREY : toneOf(text) };
}

/** @type {(nodes: Nodes, run: Drawn) => Figure[]} */
function figure(nodes, run) {
  return [replicasFigure(nodes, run), leasesFigure(nodes, run)];
}

/** @type {(nodes: Nodes, run: Drawn) => Figure} */
function replicasFigure(nodes, run) {
  const { length } = usedOffsets(nodes);
  const blamed = run.example?.data?.copies ?? [run.example?.data?.missing];
  const hasUpcoming = upcomingAppends(nodes, run).length > 0;
  const count = hasUpcoming ? length + 1 : Math.max(2, length);
  const offsets = Array.from({ length: count }, (_, offset) => offset);
  const columns = offsets.filter((offset) => offset >= length - 8 || blamed.includes(offset));
  const rows = chunkservers(nodes).map((node) => ({
    text: node.id,
    note: `${roleOf(node, masterOf(nodes), run)}, version ${node.state.version}`,
    highlighted: node.id === run.current?.node,
    cells: columns.map((offset) => {
      if (offset > length) return EMPTY;
      if (offset === length) return upcomingCell(node, nodes, run);
      return recordCell(node, offset, run) ?? unwrittenCell(node, offset, nodes, run);
    }),
  }));
  /** @type {Cell[]} */
  const regions = columns.map((offset) => {
    return { note: offset < length ? regionAt(offset, nodes, run) : "", look: "text" };
  });
  return {
    title: "The replicas of the chunk",
    grid: {
      heading: "offset",
      columns: columns.map((offset) => (offset === length && hasUpcoming ? "not picked yet" : offset)),
      rows: [...rows, { text: "region", cells: regions }],
      wraps: true,
    },
    legend: [
      { text: "filled: the client has the acknowledgement", look: "solid", tone: GREY },
      { text: "outlined: only written", tone: GREY },
      { text: "dashed: not written", look: "pending", tone: GREY },
    ],
    conclusion: describeExample(run) ?? describeProgress(nodes, run) ?? describeResult(nodes, run),
    harmful: run.example !== null,
  };
}

/** @param {Drawn} run */
function describeExample({ example }) {
  if (!example) return null;
  const remark = example.name === "duplicate-effect" ? " GFS promises only “at least once”." : "";
  return `At step ${example.step}: ${example.text}.${remark}`;
}

/**
 * Says how far a client's open request has got.
 *
 * @type {(client: Snapshot<State>, nodes: Nodes, run: Drawn) => string}
 */
function describeRequest({ id, state: { open, cached, attempt } }, nodes, run) {
  const record = open?.request.record;
  if (!open || !record) return `The read of ${id} has no answer yet.`;
  if (!cached) return `${id} needs to know the primary to append ${record}.`;
  if (open.awaited.length > 0) {
    const isRetry = run.messages.some(({ from, body }) => {
      return from === id && body.record?.id === open.request.msg_id && body.attempt < attempt;
    });
    return `${id} has pushed ${record}${isRetry ? " again" : ""}, and waits for ${open.awaited.join(", ")}.`;
  }
  const appends = nodes.flatMap(({ state }) => state.appends);
  const append = appends.find((own) => own.client === id && own.attempt === attempt);
  if (append) {
    return `${record} at offset ${append.offset} awaits the confirmation of ${append.awaited.join(" and ")}.`;
  }
  const result = run.messages.find(({ to, body }) => {
    return to === id && body.type === "result" && body.attempt === attempt;
  });
  if (!result) return `${id} has asked ${cached.primary} to pick an offset for ${record}.`;
  return `${result.from} has reported ${result.body.error ? "failure" : "success"} for ${record}.`;
}

/** Says how far the open requests have got. @type {(nodes: Nodes, run: Drawn) => string | null} */
function describeProgress(nodes, run) {
  const clients = nodes.filter(({ state }) => state.open);
  return clients.map((client) => describeRequest(client, nodes, run)).join(" ") || null;
}

/** @type {(nodes: Nodes, run: Drawn) => string} */
function describeResult(nodes, { calls }) {
  const last = calls.at(-1);
  if (last?.reply?.chunk)
    return `${last.node} has read ${quoted(last.reply.chunk)} from ${last.reply.replica}.`;
  if (last?.reply?.code === TIMED_OUT) return `${last.node} has given up after ${TRIES_MAX} tries.`;
  if (acknowledged(calls).length === 0) return "No append has been acknowledged.";
  const ids = masterOf(nodes).replicas.join(", ");
  return `Each acknowledged record is at its offset on every replica that m1 lists: ${ids}.`;
}

/**
 * Returns the recent periods in which `read` gave the same value for a node's state, other than 0 or
 * null. A crash ends a chunkserver's period.
 *
 * @type {(node: Snapshot<State>, run: Drawn, read: (state: State) => string | number | null) =>
 *   { value: string | number | null, fromMs: number, toMs: number | null }[]}
 */
function periodsOf({ id, state }, run, read) {
  const crashes = isChunkserver(id) ? run.crashes : [];
  const events = [...run.steps, ...crashes.map((crash) => ({ ...crash, state: null }))].filter(
    ({ node }) => node === id,
  );
  const samples = events
    .sort((a, b) => a.step - b.step)
    .map((own) => ({ value: own.state && read(own.state), fromMs: own.atMs }));
  if (samples.length === 0) samples.push({ value: read(state), fromMs: run.sinceMs });
  return samples
    .filter(({ value }, index) => value !== samples[index - 1]?.value)
    .map((change, index, changes) => ({ ...change, toMs: changes[index + 1]?.fromMs ?? null }))
    .filter(({ value }) => value);
}

/** @type {(server: Snapshot<State>, run: Drawn) => IntervalRow} */
function leaseRow(server, run) {
  const blamedMs = run.example?.nodes.includes(server.id) ? run.example.data?.leasesAtMs : undefined;
  /** @type {IntervalRow["bars"]} */
  const bars = [];
  /** @type {IntervalRow["marks"]} */
  const marks = [];
  for (const { value, fromMs, toMs } of periodsOf(server, run, (state) => state.leaseEndMs)) {
    const isHeld = toMs === null && holdsLease(server, run);
    if (!isHeld && run.clockErrorsMs[server.id]) {
      // The end of a past lease is known only by the chunkserver's own clock, which is wrong.
      marks.push({ atMs: fromMs, text: "became primary", tone: GREY });
      continue;
    }
    const endMs = isHeld ? null : Math.max(fromMs, Math.min(Number(value), toMs ?? run.nowMs));
    const isBlamed = fromMs <= blamedMs && blamedMs <= (endMs ?? run.nowMs);
    bars.push({ text: "primary", fromMs, toMs: endMs, look: isBlamed ? "harm" : "solid", tone: GREY });
  }
  return { text: server.id, note: "lease", faultsOf: server.id, bars, marks };
}

/** @type {(client: string, run: Drawn) => IntervalRow} */
function requestRow(client, { calls, example }) {
  const own = calls.filter(({ node, reply, lost }) => node === client && !lost && reply?.code !== BUSY);
  /** @type {IntervalRow["bars"]} */
  const bars = own.slice(-40).map(({ request, reply, requestedAtMs, repliedAtMs }) => {
    const text = request.record ?? "read";
    const bar = {
      text,
      fromMs: requestedAtMs,
      toMs: repliedAtMs,
      tone: request.record ? toneOf(text) : GREY,
    };
    if (example?.data?.read === request.msg_id) return { ...bar, look: "harm" };
    if (reply?.type === "error") return { ...bar, note: "gave up", look: "pending" };
    return { ...bar, look: reply ? "solid" : "outline" };
  });
  // A bar can be too short for a label, so marks name the failures and the latest outcome.
  const marks = bars.flatMap(({ text, note, toMs, look, tone }, index) => {
    if (!toMs || (!note && index < bars.length - 1)) return [];
    return { atMs: toMs, text: `${text}: ${note ?? "done"}`, look, tone };
  });
  return { text: client, note: "requests", faultsOf: client, bars, marks };
}

/** @type {(nodes: Nodes, run: Drawn) => Figure} */
function leasesFigure(nodes, run) {
  const rows = nodes.map((node) => {
    if (isChunkserver(node.id)) return leaseRow(node, run);
    if (node.id !== MASTER) return requestRow(node.id, run);
    const leases = periodsOf(node, run, (state) => state.primary);
    const bars = leases.map(({ value, ...period }) => ({
      ...period,
      text: `lease to ${value}`,
      tone: GREY,
    }));
    return { text: MASTER, note: "lists", faultsOf: MASTER, bars };
  });
  // In a long run, a server's lease is unknown before its first recorded step.
  const servers = [MASTER, ...chunkservers(nodes).map(({ id }) => id)];
  const knownMs = servers.map((id) => run.steps.find(({ node }) => node === id)?.atMs ?? run.sinceMs);
  const fromMs = run.sinceMs > 0 ? Math.max(...knownMs) : 0;
  // A bar that has just begun needs room for a label on its right.
  const untilMs = fromMs + Math.max(100, Math.ceil(1.4 * (run.nowMs - fromMs)));
  return {
    title: "Leases and requests",
    intervals: { fromMs, untilMs, rows },
    conclusion: describeLease(nodes, run),
    harmful: run.example !== null,
  };
}

/** @type {(nodes: Nodes, run: Drawn) => string} */
function describeLease(nodes, run) {
  if (run.example) return "";
  const { primary, raising, proposed, version } = masterOf(nodes);
  if (raising && proposed > version + 1) {
    return `Not every replica confirmed version ${proposed - 1} in time, so m1 tries ${proposed}.`;
  }
  const holders = nodes.filter((node) => holdsLease(node, run)).map(({ id }) => id);
  if (primary && !holders.includes(primary)) return `m1 lists a lease for ${primary}, but ${primary} holds none.`;
  return holders.length > 0 ? `A lease is held by ${holders.join(" and ")}.` : "No chunkserver holds a lease.";
}
// #endregion

// #region The inspector
/** @import { Inspection, Panel } from "quorum-playground/program" */

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Inspection} */
function inspect(node, run) {
  if (node.id === MASTER) return { role: "master", panels: masterPanels(node.state) };
  if (!isChunkserver(node.id)) return { role: "client", panels: clientPanels(node.state) };
  return { role: holdsLease(node, run) ? "primary" : "chunkserver", panels: chunkserverPanels(node, run) };
}

/** @param {string[]} [ids] */
function listOrNone(ids) {
  return ids?.join(", ") || null;
}

/** Returns the panel that compares storage here with the real system. */
function storageNote() {
  return {
    title: "Simplified storage",
    facts: {
      "in GFS": "replica locations and leases are only in memory",
      here: "replicas and primary survive a crash",
    },
  };
}

/** @type {(state: Master) => Panel[]} */
function masterPanels({ version, replicas, primary, proposed, raising, waiting }) {
  const chunk = { title: "Chunk", durable: true, facts: { version, replicas: listOrNone(replicas), primary } };
  if (!raising) return [chunk, storageNote()];
  const facts = {
    "new version": proposed,
    "confirmed by": listOrNone(raising.answered),
    "waiting clients": listOrNone(waiting),
  };
  return [chunk, { title: "Next lease", facts }, storageNote()];
}

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Panel[]} */
function chunkserverPanels(node, run) {
  const { version, chunk, pushed, serial, held, replicas, leaseEndMs, appends } = node.state;
  const records = chunk.map((record, offset) => [offset, record?.text ?? "padding"]);
  const buffered = Object.entries(pushed).map(([client, { text }]) => [client, text]);
  /** @type {Panel[]} */
  const panels = [
    { title: "Replica", durable: true, facts: { version, "last serial number": serial || undefined } },
    { title: "Records", durable: true, columns: ["offset", "record"], rows: records },
    { title: "Buffer", columns: ["client", "last data pushed"], rows: buffered },
  ];
  if (held.length > 0) {
    const rows = held.map((write) => [write.serial, write.offset, write.client]);
    panels.push({ title: "Writes held back", columns: ["serial number", "offset", "client"], rows });
  }
  if (holdsLease(node, run)) {
    const secondaries = listOrNone(replicas.filter((id) => id !== node.id));
    panels.push({ title: "Lease", facts: { "ends at": `${Math.floor(leaseEndMs)} ms`, secondaries } });
  }
  if (appends.length > 0) {
    const rows = appends.map(({ offset, client, awaited }) => [offset, client, listOrNone(awaited)]);
    panels.push({ title: "Unconfirmed appends", columns: ["offset", "client", "waits for"], rows });
  }
  return panels;
}

/** @type {(state: Client) => Panel[]} */
function clientPanels({ cached, open }) {
  const locations = { primary: cached?.primary ?? null, replicas: listOrNone(cached?.replicas) };
  const cache = { title: "Cached locations", facts: locations };
  if (!open) return [cache];
  const { record } = open.request;
  const servers = record ? (listOrNone(open.awaited) ?? "the primary") : "a replica";
  const facts = { operation: record ? `append ${record}` : "read", "waits for": cached ? servers : "locations" };
  return [{ title: "Request", facts }, cache];
}
// #endregion

// #region Questions
/** @returns {Question[]} */
function questions() {
  /** @type {Question["bounds"]} */
  const bounds = {
    faults: 2,
    allow: ["drop", "crash", "cut"],
    operations: 0,
    randomRuns: 15,
    steps: 80,
    maxStates: 0,
  };
  const noFaults = { ...bounds, faults: 0, randomRuns: 3 };
  const secondAppend = ["c1 appends A", "until c1 completes", "c1 appends B"];
  return [
    {
      id: "duplicate",
      question: "Can one append store its record twice?",
      keywords: "duplicate, at least once, retry, exactly once, lost message",
      start: secondAppend,
      condition: "a record is duplicated",
      bounds: { ...bounds, faults: 1, allow: ["drop"], randomRuns: 100 },
      outcome: "a replica has B at two offsets",
      yes: `A failed attempt is not undone, and the retry gets a new offset. Readers must filter
        duplicates by id.`,
    },
    {
      id: "lost-record",
      question: "Can an acknowledged record be missing from a current replica?",
      keywords: "data loss, durability, crash, defined, offset",
      start: secondAppend,
      condition: "acknowledged-records-are-everywhere has failed",
      bounds,
      no: `Success needs every replica of that version, and a replica that misses a version is no
        longer listed.`,
    },
    {
      id: "two-primaries",
      question: "Can two chunkservers be primary at once?",
      keywords: "split brain, lease, partition, master",
      start: [...secondAppend, "isolate s1"],
      condition: "one-primary has failed",
      bounds,
      no: "The master grants a new lease only after the old one has expired.",
    },
    {
      id: "no-master",
      question: "Can an append succeed while the master is down?",
      keywords: "bottleneck, single point of failure, data path, cache",
      start: ["c1 appends A", "until c1 completes", "crash m1", "c1 appends B"],
      condition: "c1 completes while m1 is crashed",
      bounds: noFaults,
      outcome: "c1 appends B while m1 is down",
      yes: `The client has cached the locations, and the primary has a lease. Data never passes
        through the master.`,
    },
    {
      id: "one-replica",
      question: "Can an append succeed with only one of three replicas?",
      keywords: "majority, quorum, availability, two crashes",
      start: ["crash s1, s2", "c1 appends A"],
      condition: "c1 completes while s1, s2 are crashed",
      bounds: noFaults,
      outcome: "the append succeeds at s3 alone",
      yes: `GFS needs no majority. The master decides which replicas are current, and the others
        become stale.`,
    },
    {
      id: "early-reply",
      question: "If the primary replies first, can an acknowledged record be missing?",
      keywords: "asynchronous, secondaries, lost forward, variant",
      with: "earlyReply on",
      start: ["c1 appends A"],
      condition: "acknowledged-records-are-everywhere has failed",
      bounds: { ...bounds, faults: 1, allow: ["drop"], randomRuns: 100 },
      yes: `The client hears of success while a secondary lacks the record, and so has no reason to
        retry.`,
    },
    {
      id: "stale-read",
      question: "Can a read miss an acknowledged record?",
      keywords: "stale read, old data, cached locations, linearizable, consistency",
      start: [
        "c2 reads s1",
        "until c2 has read",
        "isolate s1",
        "c1 appends A",
        "until c1 completes",
        "heal",
        "c2 reads s1",
      ],
      condition: "a read is stale",
      bounds: noFaults,
      yes: "The master no longer lists s1, but c2 has cached the old locations and does not ask again.",
    },
    {
      id: "replicas-differ",
      question: "Can one lost message make the replicas differ?",
      keywords: "identical, inconsistent region, diverge, padding, gap",
      start: secondAppend,
      condition: "the replicas differ",
      outcome: "a secondary lacks B, which the primary has written",
      bounds: { ...bounds, faults: 1, allow: ["drop"], randomRuns: 300 },
      yes: "A replica has missed a write, and the other replicas do not undo it. GFS does not keep replicas identical.",
    },
  ];
}
// #endregion
