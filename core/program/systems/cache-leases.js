// Leases for caches: Gray and Cheriton's (1989), and Facebook's memcache (2013).
// The store s1 has one value, which starts at 1. Each write adds 1.
// Mode `leases`: each client caches the value. A lease is the store's promise not to
// change the value for a term, unless the holder approves.
// Mode `memcache`: m1 caches the value for everyone. A lease is a token that lets one
// client fill the empty cache. Other clients wait, and a delete voids the token.

// #region Types, constants and state
/**
 * @import { AnomalyRun, Body, Call, Card, Cell, DrawnRun, Figure, FigureRun, IntervalRow,
 *   MeasureRun, Message, MessageLabel, Node, Program, Question, Run, Snapshot, Timeout, Topology,
 *   Witness } from "quorum-playground/program"
 */
/**
 * @typedef {object} State
 * @property {number[]} writes
 * @property {Record<string, number>} leases
 * @property {Message[]} pending
 * @property {boolean} hasStarted
 * @property {boolean} isRecovering
 * @property {{ value: number, untilMs?: number } | null} copy
 * @property {number} invalidations
 * @property {number | null} token
 * @property {number} tokens
 * @property {(Message & { token?: number, isWaiting?: boolean }) | null} open
 * @property {number} hits
 * @property {number} misses
 */
/** @typedef {(node: Node<State>, msg: Message, context?: any) => void} Handler */

const STORE = "s1";
const CACHE = "m1";
const TIMEOUT_MS = 300;
/** How long a client waits before it asks memcache again. */
const WAIT_MS = 60;
const LEASES = "Gray and Cheriton 1989 §2";
const MEMCACHE = "Nishtala et al. 2013 §2";
const TOKENS = "Nishtala et al. 2013 §3.2.1";

/** @type {State} */
const initialState = {
  // The store
  writes: [], // The ids of the applied writes.
  leases: {}, // When each holder's term ends, by this node's clock. Memcache uses this field too.
  pending: [], // The writes that wait for leases.
  hasStarted: false,
  isRecovering: false, // Whether leases from before a crash may still run.
  // A cache: each client in the mode `leases`, and otherwise m1
  copy: null,
  invalidations: 0, // How many invalidations a client has received.
  token: null, // The only token that m1 accepts.
  tokens: 0, // How many tokens m1 has given out.
  // A client
  open: null, // The request in progress.
  hits: 0,
  misses: 0,
};
// #endregion

// ---- Timed leases: the store ----

/** @type {Handler} */
function grantLease(node, msg) {
  const { state } = node;
  const { termMs } = node.params;
  const value = valueOf(state);
  // Grant no lease while a write waits, or a stream of readers could delay the write for ever.
  if (
    !node.check(["no write is waiting", "a write is waiting"], state.pending.length === 0) ||
    !node.check(["no recovery is in progress", "it is recovering from a crash"], !state.isRecovering)
  ) {
    node.reply(msg, { value, termMs: 0 });
    return node.why(`sends ${msg.src} the value ${value}, without a lease`, LEASES);
  }
  node.reply(msg, { value, termMs });
  startTerm(node, msg.src);
  node.why(
    `sends ${msg.src} the value ${value}, with a lease for ${termMs} ms`,
    LEASES,
    { began: "lease granted" },
  );
}

/** A write waits until every lease is given up or has expired. @type {Handler} */
function requestApprovals(node, msg) {
  const { state } = node;
  const holders = Object.keys(state.leases);
  if (state.pending.length === 0) {
    for (const id of holders) node.send(id, { type: "invalidate", untilMs: state.leases[id] });
  }
  state.pending = [...state.pending.filter(({ id }) => id !== msg.id), msg];
  if (state.isRecovering) {
    node.why(
      "holds the write back: leases from before its crash may still run",
      LEASES,
      { event: "write held back" },
    );
  } else if (holders.length > 0) {
    node.check(`it still lists a lease for ${list(holders)}`, false);
    node.why(`holds the write back for ${list(holders)}`, LEASES, { event: "write held back" });
  }
  applyIfFree(node);
}

/** @type {Handler} */
function onApprove(node, { src, untilMs }) {
  const isCurrent = node.state.leases[src] === untilMs;
  if (!node.check(`the approval is for ${isCurrent ? "the current" : "an earlier"} lease of ${src}`, isCurrent)) {
    return node.why("ignores an old approval", LEASES, "routine");
  }
  node.why(`has the approval of ${src}`, LEASES);
  endTerm(node, src);
  applyIfFree(node);
}

/** @type {(node: Node<State>, holder: string) => void} */
function onLeaseExpired(node, holder) {
  node.why(`knows that the lease of ${holder} has expired, by its own clock`, LEASES, { lost: "lease expired" });
  endTerm(node, holder);
  applyIfFree(node);
}

/** @param {Node<State>} node */
function applyIfFree(node) {
  const { state } = node;
  if (state.isRecovering || Object.keys(state.leases).length > 0) return;
  for (const msg of state.pending.splice(0)) {
    node.check("every known lease has expired or been given up", true);
    applyWrite(node, msg);
  }
}

/** A crash erases the leases, but none lasts longer than a term. @param {Node<State>} node */
function beginRecovery(node) {
  if (node.params.forgetLeases) return;
  node.state.isRecovering = true;
  node.setTimer("recovery", node.params.termMs);
  node.why(
    "waits for one term, because it may have forgotten leases",
    LEASES,
    { event: "recovery wait" },
  );
}

/** @param {Node<State>} node */
function endRecovery(node) {
  node.state.isRecovering = false;
  node.why(
    "has waited for one term since its restart, so no lease is left by its own clock",
    LEASES,
    { event: "recovery wait over" },
  );
  applyIfFree(node);
}

// ---- Timed leases: a client ----

/** @param {Node<State>} node */
function readOwnCopy(node) {
  const { copy, invalidations } = node.state;
  const isValid = copy !== null && node.now() < Number(copy.untilMs);
  if (isValid) {
    node.check("it has a copy whose lease is valid by its own clock", true);
    node.why(`reads ${copy.value} from its own copy, without a message`, LEASES, { event: "cache hit" });
    return answer(node, copy.value, "hits");
  }
  node.call(STORE, { type: "fetch" }, TIMEOUT_MS, { sentMs: node.now(), invalidations });
  node.why("has no valid copy, and asks the store", LEASES);
}

/** @type {Handler} */
function keepCopy(node, { value, termMs }, { sentMs, invalidations }) {
  const { state } = node;
  // The store's term began after the request was sent, so the holder's term ends first.
  const untilMs = (node.params.countFromArrival ? node.now() : sentMs) + termMs;
  // An invalidation can overtake the grant that it cancels.
  if (
    node.check(["no invalidation has arrived since the request", "an invalidation has arrived since the request"], invalidations === state.invalidations) &&
    node.check(["the reply grants a lease", "the reply grants no lease"], termMs > 0) &&
    node.check(["the term still runs", "the term is over by its own count"], untilMs >= node.now() + 1)
  ) {
    state.copy = { value, untilMs };
    node.setTimer("expiry", Math.min(untilMs - node.now(), termMs));
    const endMs = Math.floor(untilMs);
    node.why(
      `has read ${value}, and keeps it until ${endMs} ms by its clock`,
      LEASES,
      { event: "value cached" },
    );
  } else {
    node.why(`has read ${value}, but may not keep it`, LEASES);
  }
  answer(node, value, "misses");
}

/** @type {Handler} */
function onInvalidate(node, { untilMs }) {
  if (node.state.copy) node.why("drops its copy, and approves the write", LEASES, { lost: "copy dropped" });
  else node.why("has no copy, and approves the write", LEASES);
  node.state.copy = null;
  node.state.invalidations += 1;
  node.clearTimer("expiry");
  node.send(STORE, { type: "approve", untilMs });
}

/** @param {Node<State>} node */
function onCopyExpired(node) {
  node.state.copy = null;
  node.why("drops its copy: the lease has expired by its own clock", LEASES, { lost: "lease expired" });
}

// ---- Memcache: the cache m1 ----

/** @type {Handler} */
function onGet(node, msg) {
  const { state } = node;
  if (state.copy) {
    node.check("the value is cached", true);
    node.reply(msg, { value: state.copy.value });
    return node.why(`has ${state.copy.value} for ${msg.src}: a hit`, MEMCACHE);
  }
  const [holder] = Object.keys(state.leases);
  if (holder) {
    node.reply(msg, { wait: true });
    return node.why(
      `tells ${msg.src} to wait: it gave ${holder} the token`,
      TOKENS,
      { event: "told to wait" },
    );
  }
  state.tokens += 1;
  state.token = state.tokens;
  node.reply(msg, { token: state.token });
  if (node.params.missesWait) startTerm(node, msg.src);
  node.why(
    `has no value, and gives ${msg.src} token ${state.token}`,
    TOKENS,
    { began: "token granted" },
  );
}

/** @type {Handler} */
function onSet(node, { value, token }) {
  const isValid = token === node.state.token;
  if (!node.check(`token ${token} is ${isValid ? "still valid" : "void"}`, isValid, node.params.anySet)) {
    return node.why(
      `refuses the value ${value}: token ${token} is no longer valid`,
      TOKENS,
      { lost: "value refused" },
    );
  }
  node.state.copy = { value };
  voidToken(node);
  node.why(`caches the value ${value}`, TOKENS, { event: "value cached" });
}

/** @type {Handler} */
function onDelete(node, msg) {
  const remark = node.state.copy ? "" : ". The entry was already empty";
  node.state.copy = null;
  voidToken(node);
  node.reply(msg);
  node.why(`deletes its entry, and voids any token${remark}`, TOKENS, { lost: "invalidation" });
}

/** @param {Node<State>} node */
function voidToken(node) {
  node.state.token = null;
  for (const holder of Object.keys(node.state.leases)) endTerm(node, holder);
}

/** The holder may have crashed. @type {(node: Node<State>, holder: string) => void} */
function onTokenOverdue(node, holder) {
  endTerm(node, holder);
  node.why(
    `stops waiting for ${holder}: the next miss gets a new token`,
    TOKENS,
    { event: "token wait over" },
  );
}

// ---- Memcache: a client ----

/** @param {Node<State>} node */
function askCache(node) {
  node.call(CACHE, { type: "get" }, TIMEOUT_MS);
  node.why(node.state.open?.isWaiting ? "asks the cache again" : "asks the cache", MEMCACHE);
  delete node.state.open?.isWaiting;
}

/** @type {Handler} */
function onGetReply(node, { value, token, wait }) {
  const request = /** @type {Message} */ (node.state.open);
  if (wait) {
    request.isWaiting = true;
    node.setTimer("read", WAIT_MS, { again: true });
    node.why(`waits for ${WAIT_MS} ms, and does not ask the store`, TOKENS);
  } else if (token) {
    request.token = token; // Kept only to show which clients are asking the store.
    node.call(STORE, { type: "fetch" }, TIMEOUT_MS, { token });
    node.why("has missed the cache, and asks the store", MEMCACHE);
  } else {
    node.why(`has read ${value} from the cache`, MEMCACHE, { event: "cache hit" });
    answer(node, value, "hits");
  }
}

/** @type {Handler} */
function fillCache(node, { value }, { token }) {
  node.send(CACHE, { type: "set", value, token });
  node.why(
    `has read ${value} from the store, and offers it to the cache with token ${token}`,
    TOKENS,
  );
  answer(node, value, "misses");
}

/** @type {Handler} */
function deleteEntry(node, { value }) {
  node.call(CACHE, { type: "delete" }, TIMEOUT_MS, { value });
  node.why("tells the cache to delete the entry", MEMCACHE);
}

// ---- Memcache: the store, which knows nothing of the cache ----

/** @type {Handler} */
function sendValue(node, msg) {
  const value = valueOf(node.state);
  node.reply(msg, { value, termMs: 0 });
  node.why(`sends ${msg.src} the value ${value} from its database`, MEMCACHE);
}

// ---- Both modes ----

const timedLeases = {
  source: LEASES,
  read: readOwnCopy,
  onFetch: grantLease,
  onFetched: keepCopy,
  onUpdate: requestApprovals,
  onUpdated: completeWrite,
  onTermEnded: onLeaseExpired,
};

const memcache = {
  source: MEMCACHE,
  read: askCache,
  onFetch: sendValue,
  onFetched: fillCache,
  onUpdate: applyWrite,
  onUpdated: deleteEntry,
  onTermEnded: onTokenOverdue,
};

/** @param {Node<State>} node */
function modeOf({ params }) {
  return params.mode === "leases" ? timedLeases : memcache;
}

/** @param {State} store */
function valueOf({ writes }) {
  return writes.length + 1;
}

/** @type {(node: Node<State>, holder: string) => void} */
function startTerm(node, holder) {
  node.state.leases[holder] = node.now() + node.params.termMs;
  node.setTimer("lease", node.params.termMs, { holder });
}

/** @type {(node: Node<State>, holder: string) => void} */
function endTerm(node, holder) {
  delete node.state.leases[holder];
  node.clearTimer("lease", { holder });
}

/** @type {Handler} */
function onUpdate(node, msg) {
  const index = node.state.writes.indexOf(msg.id);
  if (index < 0) return modeOf(node).onUpdate(node, msg);
  node.reply(msg, { value: index + 2 }); // The first write stored the value 2.
  node.why("has already applied this write, and repeats its reply", modeOf(node).source);
}

/** @type {Handler} */
function applyWrite(node, msg) {
  node.state.writes.push(msg.id);
  const value = valueOf(node.state);
  node.reply(msg, { value });
  node.why(`stores the value ${value}`, modeOf(node).source, { decided: "value stored" });
}

/** @type {Handler} */
function onRequest(node, request) {
  const mode = modeOf(node);
  if (node.state.open) {
    if (request.src === "client") node.reply(request, { type: "error", code: 11 });
    return node.why("is still busy with another request", mode.source, "routine");
  }
  node.state.open = request;
  if (request.type === "read") return mode.read(node);
  node.call(STORE, { type: "update", id: request.msg_id }, node.params.termMs + TIMEOUT_MS);
  node.why("sends a write to the store", mode.source, { began: "write sent" });
}

/** @type {Handler} */
function completeWrite(node, { value }) {
  node.why(`completes the write of ${value}`, modeOf(node).source, { decided: "write completed" });
  answer(node, value);
}

/** @type {(node: Node<State>, value: number, counter?: "hits" | "misses") => void} */
function answer(node, value, counter) {
  if (node.state.open?.src === "client") node.reply(node.state.open, { value });
  if (counter) node.state[counter] += 1;
  node.state.open = null;
}

/** @type {(node: Node<State>, call: Timeout) => void} */
function retry(node, { to, body, context }) {
  node.call(to, body, TIMEOUT_MS, context);
  node.why(`has no answer from ${to}, and asks again`, modeOf(node).source);
}

/** Background reads arrive as a Poisson process. @param {Node<State>} node */
function scheduleRead(node) {
  const meanMs = 1000 / node.params.readRate;
  if (meanMs < Infinity) node.setTimer("read", Math.max(1, -meanMs * Math.log(1 - node.random())));
}

/** @type {Program<State>} */
const algorithm = {
  state: initialState,
  durable: ["writes", "hasStarted", "tokens"],
  start(node) {
    const { id, state, params } = node;
    if (id === STORE && state.hasStarted && params.mode === "leases") beginRecovery(node);
    state.hasStarted = true;
    if (id.startsWith("c")) scheduleRead(node);
  },
  on: {
    fetch: (node, msg) => modeOf(node).onFetch(node, msg),
    update: onUpdate,
    invalidate: onInvalidate,
    approve: onApprove,
    get: onGet,
    set: onSet,
    delete: onDelete,
    fetch_ok: (node, msg, context) => modeOf(node).onFetched(node, msg, context),
    get_ok: onGetReply,
    update_ok: (node, msg) => modeOf(node).onUpdated(node, msg),
    delete_ok: (node, _, write) => completeWrite(node, write),
    read: onRequest,
    write: onRequest,
  },
  timeouts: { fetch: retry, update: retry, get: retry, delete: retry },
  timers: {
    lease: (node, { holder }) => modeOf(node).onTermEnded(node, holder),
    recovery: endRecovery,
    expiry: onCopyExpired,
    read(node, key) {
      if (key?.again) return askCache(node);
      scheduleRead(node);
      onRequest(node, { type: "read", src: node.id });
    },
  },
};

// #region Parameters, requirements and scenarios
const BUSY = "refused: the client is busy with another request";

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Cache leases",
  nodes: { s: 1, m: 1, c: 2 },
  clients: "c",
  requests: { read: {}, write: {} },
  operations: {
    read: { verb: "read", answer: ({ value }) => (value ? `the value is ${value}` : BUSY) },
    write: { verb: "write", answer: ({ value }) => (value ? `wrote ${value}` : BUSY) },
  },
  params: {
    n: { min: 2, max: 8, title: "Clients" },
    mode: {
      default: ["leases", "memcache"],
      title: "Kind of cache",
      help: "Each client caches under a timed lease, or all share the look-aside cache m1.",
    },
    termMs: {
      default: 500,
      min: 50,
      max: 30_000,
      unit: "ms",
      title: "Term of a lease",
      help: `How long a silent holder can delay a write or, in memcache, the other misses. Both
        papers use 10 s.`,
    },
    readRate: {
      default: 0,
      max: 20,
      title: "Background reads a second",
      help: `Each client also reads by itself, at random times. The latencies and the check for
        stale reads leave these reads out.`,
    },
    countFromArrival: {
      breaks: "no stale copy",
      params: { mode: "leases" },
      title: "Count the term from the grant's arrival",
      help: "After a slow grant, the holder's lease ends later than the store's.",
    },
    forgetLeases: {
      breaks: "no stale copy",
      params: { mode: "leases" },
      title: "Forget leases in a crash",
      help: "A store that restarts accepts writes at once, instead of waiting for one term.",
    },
    anySet: {
      breaks: "no stale copy",
      params: { mode: "memcache" },
      title: "Accept any set",
      help: "The cache ignores tokens, and stores a value that was read before a delete.",
    },
    missesWait: {
      default: true,
      only: { mode: ["memcache"] },
      title: "A second miss waits",
      help: `While one client has the token, the others wait and ask the cache again. Without this
        rule, every miss gets a new token and asks the store.`,
    },
  },
  timed: true,
  faults: ["crash", "partition", "loss", "delay", "duplication", "pause"],
  // A request can wait for one term before its retry, and for another term afterwards.
  settleMs: ({ termMs }) => Math.max(4000, 2 * termMs + 1000),
  assumes: {
    "clocks run at the true rate, and do not jump": { never: ["drift", "early timer"] },
    "no writer crashes between its write and its delete": {
      holds(_, { calls }) {
        const lost = calls.find((call) => call.lost && call.request.type === "write");
        return !lost || `${lost.node} has crashed during a write`;
      },
      properties: ["liveness"],
      faultModel: false,
    },
  },
  only: {
    "clocks run at the true rate, and do not jump": { mode: ["leases"] },
    "no writer crashes between its write and its delete": { mode: ["memcache"] },
    "thundering-herd": { mode: ["memcache"] },
    "abandoned-entry": { mode: ["memcache"] },
    "a write waits": { n: [] },
    "a miss waits": { n: [] },
    "there is a cache hit": { n: [] },
    "there is a cache miss": { n: [] },
    "there is a stale set": { n: [] },
  },
  sometimes: {
    "a write waits": (nodes) => stateOf(nodes, STORE).pending.length > 0,
    "a miss waits": (nodes) => nodes.some(({ state }) => state.open?.isWaiting),
    "there is a cache hit": (nodes) => nodes.some(({ state }) => state.hits > 0),
    "there is a cache miss": (nodes) => nodes.some(({ state }) => state.misses + state.tokens > 0),
    "there is a stale set"(nodes, { calls }) {
      const { copy } = stateOf(nodes, CACHE);
      return copy !== null && copy.value < lastWritten(calls);
    },
  },
  always: { "no stale read": checkReads, "no stale copy": checkCopies },
  eventually: {
    "every copy is current"(nodes) {
      const [old] = outdated(nodes);
      return !old || blameCopy(old, `${old.id} still has the old value ${old.state.copy?.value}`);
    },
  },
  anomalies: {
    "stale-read": {
      note: "A write should be acknowledged only when no usable copy has the old value.",
      detect(_, run) {
        const last = Math.max(...run.spans.map(({ end }) => end ?? 0));
        return staleReadAt(run.spans.findIndex(({ end }) => end === last), run);
      },
    },
    "thundering-herd": {
      title: "thundering herd",
      condition: "there is a thundering herd",
      harmless: "safe, but each miss costs the store a read",
      note: `Several clients ask the store for the same key at once. If misses wait, that takes a
        delete, a restart of m1, or a holder that is slower than its term.`,
      detect(nodes) {
        const asking = fetchers(nodes);
        const text = "several clients have missed the cache, and ask the store at once";
        return asking.length > 1 && { text, nodes: asking };
      },
    },
    "abandoned-entry": {
      title: "abandoned entry",
      condition: "there is an abandoned entry",
      note: `Only the writer sends a delete. Unless that delete is already on its way, the old value
        stays in memcache until the next write, or until m1 crashes.`,
      detect: detectAbandonedEntry,
    },
  },
  measures: {
    misses: {
      title: "Reads that miss",
      help: `The share that must ask the store. The effective term t is the term less one round trip
        of 30 ms.`,
      unit: "share",
      value(nodes) {
        const hits = total(nodes, "hits");
        const misses = total(nodes, "misses");
        return misses + hits > 0 ? misses / (misses + hits) : null;
      },
      formula: "1/(1 + R·t), for R reads a second and no writes",
      unbounded: ["n"],
      theory: (_, run) => missShare(run),
    },
    "slowest-write": {
      title: "Slowest write",
      help: "From request to reply, or until now. A silent holder adds at most one term.",
      unit: "ms",
      value(_, { calls, nowMs }) {
        const writes = calls.filter(({ request }) => request.type === "write");
        return writes.length > 0
          ? Math.max(...writes.map((own) => (own.repliedAtMs ?? nowMs) - own.requestedAtMs))
          : null;
      },
    },
    "store-reads": {
      title: "Reads sent to the store",
      help: "The load that the caches have not absorbed, including retries.",
      value: (_, { sent }) => sent.fetch ?? 0,
      formula: "1 if misses wait, and otherwise N, when all N clients read an empty memcache at once",
      unbounded: ["n"],
      theory(_, { params, calls, crashes, atStart }) {
        // A shorter term can end before the holder has filled the cache.
        if (params.mode !== "memcache" || params.readRate > 0 || params.termMs < 100) return null;
        const isHerd = calls.length === params.n && calls.every((call) => {
          const isAnsweredRead = call.request.type === "read" && call.reply?.value;
          return isAnsweredRead && call.requestedAtMs === calls[0]?.requestedAtMs;
        });
        if (crashes.length > 0 || !(atStart || isHerd)) return null;
        return params.missesWait ? 1 : params.n;
      },
    },
    "lease-traffic": {
      title: "Lease messages a second",
      help: "The requests for a timed lease, and the store's replies.",
      value(_, { params, sent, nowMs }) {
        if (params.mode !== "leases" || nowMs === 0) return null;
        return (1000 * ((sent.fetch ?? 0) + (sent.fetch_ok ?? 0))) / nowMs;
      },
      formula: "2·N·R/(1 + R·t), for N clients and no writes, if a round trip is short beside t",
      unbounded: ["n"],
      theory(_, run) {
        const share = missShare(run);
        return share && 2 * run.params.n * run.params.readRate * share;
      },
    },
  },
  about: {
    group: "Scale",
    question: "How can a cache stay correct, if its holder may be unreachable?",
    without: "A cache serves an old value for ever, or a write waits for ever.",
    summary: `A timed lease bounds a write's wait. Memcache's token keeps old values out of the cache,
      and a herd of readers away from the store.`,
    sources: [
      {
        title: `Gray and Cheriton, Leases: An Efficient Fault-Tolerant Mechanism for Distributed
          File Cache Consistency, 1989`,
        url: "https://doi.org/10.1145/74850.74870",
      },
      {
        title: "Nishtala et al., Scaling Memcache at Facebook, 2013",
        url: "https://www.usenix.org/system/files/conference/nsdi13/nsdi13-final170_update.pdf",
      },
    ],
    simplifications: [
      "A client retries after a fixed 300 ms, so it gets no answer over links of 150 ms or more.",
      `There is one key. A client runs one request at a time, and repeats a message until it is
        answered.`,
      "A writer that holds a lease is asked for approval like any other holder.",
      `Terms have no margin, so any drift voids the guarantee. Only a slow holder or a fast store
        can really do harm.`,
      `A holder counts the term from sending its request, and so loses a round trip. In the paper
        it loses one message's delay and a margin.`,
      `There is one memcache and no replica, and a write is acknowledged only after its delete.
        Facebook's system allows stale reads (§3.2.1, §5).`,
      `After a set or a delete, the next miss gets a token at once. Facebook gives out one token
        per key in 10 s. For keys prone to thundering herds, that cut the peak of database queries
        from 17,000 to 1,300 a second.`,
      `While memcache is down, requests wait: no client falls back to the store. There is no Gutter,
        the small pool of spare caches that Facebook's clients ask instead (§3.3).`,
      `Entries of memcache never expire, and only the writer sends a delete. Facebook's databases
        send them too.`,
    ],
    properties: {
      "no stale copy": "No copy that may still be read is older than an acknowledged write.",
      "no stale read":
        "No read returns an older value than a write that was acknowledged before it began.",
      "a set is refused": "The cache refuses a set whose token is no longer valid.",
      "a lease expires": "A lease's term ends at the store, or memcache stops waiting for a token's holder.",
      "a copy is stale": "A copy that may still be read is older than an acknowledged write.",
    },
    citations: {
      "no stale copy": "Gray and Cheriton 1989 §2",
      "no stale read": "Gray and Cheriton 1989 §2",
    },
    conditions: {
      "a set is refused": "m1 refuses",
      "a lease expires": "s1 knows or m1 stops",
      "a copy is stale": "no-stale-copy has failed",
    },
    names: {
      "stale-read": ["a client reads an old value", "a read returns stale data"],
      "thundering-herd": ["a cache stampede", "a stampede", "a dog pile", "a herd"],
      "abandoned-entry": ["an orphaned entry", "an entry is abandoned"],
      "a write waits": ["a write is blocked", "a write is delayed", "a writer waits"],
      "a miss waits": ["a second miss waits", "a reader waits", "a hot miss"],
      "there is a cache hit": ["a read hits"],
      "there is a cache miss": ["a read misses"],
      "a set is refused": ["a set is rejected", "a token is refused"],
      "a lease expires": ["a lease has expired", "a lease runs out"],
      "a copy is stale": ["the cache is stale"],
    },
    basics: ["silent-holder", "approval", "read-load", "token", "thundering-herd", "misses-wait"],
    keywords: [
      "cache stampede",
      "cache invalidation",
      "memcached",
      "stale set",
      "look-aside",
      "cache consistency",
      "TTL",
    ],
  },
  scenarios: {
    "silent-holder": {
      title: "A write waits out the lease",
      caption: `c1 is cut off and goes on reading its copy. That is safe, because the write waits
        until the lease has expired.`,
      run: `${cached()}
        isolate c1
        c2 writes
        run 200 ms
        c1 reads
        until c2 completes
        run 100 ms`,
    },
    approval: {
      title: "The holder approves",
      caption: "A reachable holder costs the write one round trip. Its next read asks the store.",
      run: `${cached()}\nc1 reads\nc2 writes\nuntil c2 completes\nc1 reads\nrun 150 ms`,
    },
    "read-load": {
      title: "One miss for each term",
      caption: `Each client reads about eight times a second. A longer term means fewer misses, and slower
        writes after a failure.`,
      params: { readRate: 8 },
      run: "run 2 s",
    },
    "slow-clock": {
      title: "A slow clock keeps the lease too long",
      caption: "The clock of c1 runs at half speed. Leases assume that it does not.",
      run: `clock of c1 runs at 50 %
        ${cached()}
        isolate c1
        c2 writes
        until c2 completes
        run 50 ms
        c1 reads`,
    },
    token: {
      title: "Memcache refuses a late set",
      caption:
        "c1 read 1 before the write. The delete has voided its token, so the cache does not take it.",
      params: { mode: "memcache" },
      run: lateSet(),
    },
    "lost-delete": {
      title: "A token promises readers nothing",
      caption: `The writer crashes before its delete, and the old value stays. The write was never
        acknowledged, so the read does not count as stale.`,
      params: { mode: "memcache" },
      run: `${cached()}
        c2 writes
        until s1 stores
        crash c2
        run 200 ms
        c1 reads
        until c1 has read`,
    },
    "count-from-arrival": {
      title: "A slow grant outlives its lease",
      caption:
        "The grant takes 200 ms. The store's lease ends that much earlier than the holder's.",
      params: { mode: "leases", countFromArrival: true },
      run: `links from s1 to c1 take 200 ms
        ${cached()}
        isolate c1
        c2 writes
        until c2 completes
        run 50 ms
        c1 reads`,
    },
    "forget-leases": {
      title: "The store forgets its promise",
      caption: "After its restart the store knows of no lease, and c1 still has one.",
      params: { mode: "leases", forgetLeases: true },
      run: `${cached()}
        crash s1
        run 50 ms
        restart s1
        c2 writes
        until c2 completes
        run 50 ms
        c1 reads`,
    },
    "stale-set": {
      title: "A late set leaves an old value",
      caption: "The old value reaches the cache after the delete, and stays until the next write.",
      params: { mode: "memcache", anySet: true },
      run: lateSet(),
    },
    "thundering-herd": {
      title: "A thundering herd",
      caption: "Three clients miss at once. No miss waits, so all three ask the store.",
      params: { n: 3, mode: "memcache", missesWait: false },
      run: herd(),
    },
    "misses-wait": {
      title: "One client asks, and the herd waits",
      caption: "Only the first miss gets a token. The other clients wait, ask again, and hit.",
      params: { n: 3, mode: "memcache" },
      run: herd(),
    },
  },
  show: {
    place: "beside",
    steps: 200,
    crash: { m: "loses whatever it has cached", c: "loses all its state" },
    label,
    fields,
    topology,
    inspect,
  },
  figure,
  mainActions: [
    { label: "Read", request: "read" },
    { label: "Write", request: "write" },
    { label: "Crash the store", command: "crash", at: "s" },
    { label: "Partition", command: "partition", at: "c" },
  ],
  liveStart: `c1 reads
    until c1 is answered`,
  liveSuggestion: `Press “Read” and, while its lease lasts, “Write”. The store holds the write back
    until the reader has dropped its copy.`,

  questions: questions(),
};

/** Returns the lines after which the value that c1 has read is cached. */
function cached() {
  return "c1 reads\nuntil c1 has read\nrun 50 ms";
}

/** Returns the lines in which a set arrives after a write and its delete. */
function lateSet() {
  return `c1 reads
    until c1 -> m1 set
    delay c1 -> m1 set by 150 ms
    c2 writes
    run 200 ms
    c2 reads
    run 150 ms`;
}

/** Returns the lines in which three clients read at once. */
function herd() {
  return "c1 reads\nc2 reads\nc3 reads\nrun 135 ms";
}
// #endregion

// #region Properties and measures
/** @type {(nodes: Snapshot<State>[], id: string) => State} */
function stateOf(nodes, id) {
  return /** @type {State} */ (nodes.find((node) => node.id === id)?.state);
}

/** @type {(nodes: Snapshot<State>[], counter: "hits" | "misses") => number} */
function total(nodes, counter) {
  return nodes.reduce((sum, { state }) => sum + state[counter], 0);
}

/** Returns the clients that ask the store after a miss in memcache. @param {Snapshot<State>[]} nodes */
function fetchers(nodes) {
  return nodes.filter(({ state }) => state.open?.token).map(({ id }) => id);
}

/** Returns the expected share of background reads that miss. @param {MeasureRun} run */
function missShare({ params: { mode, readRate, termMs }, calls, crashes }) {
  const applies = mode === "leases" && readRate > 0 && calls.length + crashes.length === 0;
  return applies ? 1 / (1 + (readRate * (termMs - 30)) / 1000) : null;
}

/** @param {Call[]} calls */
function lastWritten(calls) {
  return Math.max(
    1,
    ...calls.map(({ request, reply }) => (request.type === "write" && reply?.value) || 1),
  );
}

/**
 * Describes a read that misses an acknowledged value.
 *
 * @type {(call: Call | undefined, written: number) => Witness | null}
 */
function staleness(call, written) {
  if (call?.request.type !== "read" || !(call.reply?.value < written)) return null;
  return {
    text: `${call.node} reads ${call.reply.value}, although ${written} was acknowledged before`,
    nodes: [call.node],
    data: { value: call.reply.value, readAtMs: call.repliedAtMs },
  };
}

/** @type {(index: number, run: AnomalyRun) => Witness | null} */
function staleReadAt(index, { calls, spans }) {
  const start = spans[index]?.start ?? 0;
  const earlier = calls.filter((_, other) => (spans[other]?.end ?? Infinity) < start);
  return staleness(calls[index], lastWritten(earlier));
}

/** @type {(node: Snapshot<State>, text: string) => Witness} */
function blameCopy({ id, state }, text) {
  return { text, nodes: [id], data: { value: state.copy?.value } };
}

/** @type {(nodes: Snapshot<State>[], run: Run) => true | Witness} */
function checkReads(_, { calls, memory }) {
  /** @type {number[]} For each call, the last value that was acknowledged when it began. */
  const written = memory.written ?? [];
  memory.written = written;
  while (written.length < calls.length) written.push(lastWritten(calls));
  return calls.map((call, index) => staleness(call, written[index] ?? 1)).find(Boolean) ?? true;
}

/**
 * The invariant behind correct reads. It fails before any client has noticed.
 *
 * @type {(nodes: Snapshot<State>[], run: Run) => true | Witness}
 */
function checkCopies(nodes, run) {
  const written = lastWritten(run.calls);
  for (const node of nodes) {
    const value = servedValue(node, run);
    if (value === null || value >= written) continue;
    const text = `${node.id} would still serve ${value}, although ${written} has been acknowledged`;
    return blameCopy(node, text);
  }
  return true;
}

/**
 * Returns the value of a node's copy, unless the copy has expired by the node's clock.
 *
 * @type {(node: Snapshot<State>, run: Pick<Run, "nowMs" | "clockErrorsMs">) => number | null}
 */
function servedValue({ id, state: { copy } }, { nowMs, clockErrorsMs }) {
  return copy && nowMs + (clockErrorsMs[id] ?? 0) < (copy.untilMs ?? Infinity) ? copy.value : null;
}

/** @type {(nodes: Snapshot<State>[], run: AnomalyRun) => Witness | null} */
function detectAbandonedEntry(nodes, { calls }) {
  const [cache] = outdated(nodes);
  if (!cache?.state.copy) return null;
  const { value } = cache.state.copy;
  // Only a crash closes a write without acknowledging it.
  const nextWrite = stateOf(nodes, STORE).writes[value - 1];
  const isOpen = nodes.some(({ state }) => state.open?.msg_id === nextWrite);
  if (isOpen || lastWritten(calls) > value) return null;
  const cause = `the writer of ${value + 1} has crashed without completing its write`;
  return blameCopy(cache, `${CACHE} still serves ${value}, and ${cause}`);
}

/** Returns the nodes whose copy is older than the store's value. @param {Snapshot<State>[]} nodes */
function outdated(nodes) {
  return nodes.filter(
    ({ state: { copy } }) => nodes[0] && copy && copy.value < valueOf(nodes[0].state),
  );
}
// #endregion

// #region Pictures
/** @typedef {FigureRun<State> & DrawnRun<State>} Drawn */
/** @typedef {Cell & { value?: number, untilMs?: number }} Period `untilMs` is by the node's clock. */
/** @typedef {Period & { fromMs: number, toMs?: number }} Bar */
/** @typedef {Omit<IntervalRow, "bars"> & { bars?: Bar[] }} Row */
/** @typedef {NonNullable<IntervalRow["marks"]>} Marks */
/** @typedef {{ atMs: number, step: number, before?: State, state: State, body?: Body }} Change */

/** Returns “c1, c2 and c3”. @param {string[]} ids */
function list(ids) {
  return ids.join(", ").replace(/, (?=\w+$)/, " and ");
}

/** A colour always stands for a value. Everything else is grey. @param {number} [value] */
function toneOf(value) {
  return value ? (value - 1) % 4 : 4;
}

/** @type {(body: Body) => MessageLabel} */
function label({ type, value, termMs, token, wait }) {
  const miss = wait ? "miss: wait" : `miss: token ${token}`;
  /** @type {Record<string, string>} */
  const texts = {
    fetch: "read",
    fetch_ok: termMs > 0 ? `value ${value} + lease` : `value ${value}`,
    update: "write",
    update_ok: `stored ${value}`,
    get_ok: value ? `hit: value ${value}` : miss,
    set: `set ${value}, token ${token}`,
    delete_ok: "deleted",
  };
  return { text: texts[type] ?? type, tone: value ? toneOf(value) : null };
}

/** @param {Body} body */
function fields({ type, id, value, termMs, untilMs, token, wait }) {
  if (type === "update") return { request: id };
  if (type === "get_ok") return { result: value ? "hit" : "miss", value, token, "must wait": wait };
  if (untilMs !== undefined) return { "lease ends at": `${clockText(untilMs)} by the clock of ${STORE}` };
  return termMs === 0 ? { value } : null;
}

/** @param {State} client */
function activity({ open }) {
  if (!open) return "idle";
  if (open.type === "write") return "writes";
  if (open.isWaiting) return "waits";
  return open.token ? `asks ${STORE}` : `asks ${CACHE}`;
}

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Card} */
function card(node, run) {
  const { id, state } = node;
  if (id === STORE) {
    const holders = Object.keys(state.leases);
    const text = holders.length > 1 ? `${holders.length} leases` : `leased to ${holders[0]}`;
    const value = valueOf(state);
    const epoch = holders.length > 0 ? { text, tone: toneOf() } : null;
    return { role: "store", value: `value ${value}`, tone: toneOf(value), epoch };
  }
  const token = state.token ?? state.open?.token;
  const epoch = token ? { text: `token ${token}`, tone: toneOf() } : null;
  const role = id === CACHE ? "memcache" : "client";
  if (id !== CACHE && run.params.mode === "memcache") return { role, value: node.up ? activity(state) : "", epoch };
  const value = servedValue(node, run);
  if (!value) return { role, value: state.copy ? "copy expired" : "no copy", epoch };
  return { role, value: `value ${value}`, tone: toneOf(value) };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, run) {
  const cards = nodes.map((node) => card(node, run));
  const clients = nodes.slice(2).map(({ id }) => id);
  if (run.params.mode === "leases") return { cards, rows: [clients, [STORE]], unused: [CACHE] };
  return { cards, rows: [clients, [CACHE], [STORE]] };
}

/**
 * Returns a node's recent steps and crashes, each with the message that the node handled.
 *
 * @type {(id: string, run: Drawn) => Change[]}
 */
function changesOf(id, run) {
  const bodies = new Map(run.messages.map(({ received, body }) => [received, body]));
  const crashes = run.crashes.map((crash) => ({ ...crash, state: initialState }));
  const steps = [...run.steps, ...crashes].filter(({ node }) => node === id);
  const first = run.sinceMs === 0 ? initialState : undefined;
  return steps.sort((a, b) => a.step - b.step).map(({ step, atMs, state }, index) => {
    return { step, atMs, state, before: steps[index - 1]?.state ?? first, body: bodies.get(step) };
  });
}

/**
 * Returns a bar for each period in which a node's state gives the same cell. The end of a term is
 * drawn ahead only if the node's clock shows true time.
 *
 * @type {(node: Snapshot<State>, run: Drawn, cellOf: (state: State) => Period | null) => Bar[]}
 */
function periods({ id, state: current }, run, cellOf) {
  const changes = changesOf(id, run);
  const earliest = changes[0] ? changes[0].before : current;
  /** @type {Bar[]} */
  const bars = [];
  for (const { atMs, state } of [{ atMs: run.sinceMs, state: earliest }, ...changes]) {
    const cell = state && cellOf(state);
    const last = bars.at(-1);
    const isOpen = last && last.toMs === undefined;
    if (isOpen && cell && cell.text === last.text && cell.untilMs === last.untilMs) continue;
    if (isOpen) last.toMs = atMs;
    if (cell) bars.push({ tone: toneOf(cell.value), ...cell, fromMs: atMs });
  }
  const errorMs = run.clockErrorsMs[id] ?? 0;
  for (const bar of bars) {
    if (bar.untilMs === undefined) continue;
    const leftMs = Math.ceil(bar.untilMs - run.nowMs - errorMs);
    if (errorMs === 0) {
      bar.toMs = Math.max(bar.fromMs, Math.min(bar.toMs ?? Infinity, bar.untilMs));
    } else if (bar.toMs === undefined) {
      bar.note = `${Math.max(leftMs, 0)} ms left by its clock`;
    }
  }
  return bars;
}

/** @type {(value: number, untilMs?: number) => Period} */
function valueCell(value, untilMs) {
  return { text: `value ${value}`, look: "solid", value, untilMs };
}

/**
 * Returns the bars of a node's copies. A copy is old from when the store has a later value.
 *
 * @type {(node: Snapshot<State>, stored: Bar[], run: Drawn) => Bar[]}
 */
function copyBars(node, stored, run) {
  const blamed = run.example?.nodes.includes(node.id) && run.example.data?.value;
  const bars = periods(node, run, ({ copy }) => copy && valueCell(copy.value, copy.untilMs));
  return bars.flatMap((bar) => {
    const later = stored.find(({ value }) => Number(value) > Number(bar.value));
    const fromMs = Math.max(bar.fromMs, later?.fromMs ?? Infinity);
    if (fromMs >= (bar.toMs ?? Infinity)) return [bar];
    const look = bar.value === blamed ? "harm" : "outline";
    /** @type {Bar} */
    const old = { ...bar, fromMs, text: `old ${bar.text}`, look };
    return fromMs > bar.fromMs ? [{ ...bar, toMs: fromMs, note: undefined }, old] : [old];
  });
}

/** Returns a mark for each completed request. @type {(id: string, run: Drawn) => Marks} */
function resultMarks(id, run) {
  const blamedMs = run.example?.nodes.includes(id) && run.example.data?.readAtMs;
  return changesOf(id, run).flatMap(({ atMs, before, state, body }) => {
    if (before?.open?.type === "write" && !state.open && body) {
      const write = run.calls.find(({ request }) => request.msg_id === before.open?.msg_id);
      const written = write?.reply.value;
      return { atMs, text: `wrote ${written}`, look: "solid", tone: toneOf(written) };
    }
    if (!before || state.hits + state.misses <= before.hits + before.misses) return [];
    const isHit = state.hits > before.hits;
    const value = body?.value ?? state.copy?.value;
    if (atMs === blamedMs) return { atMs, text: `stale, read ${value}`, look: "harm" };
    const result = isHit ? "hit" : "miss";
    // Background reads are too dense to label every hit.
    const brief = isHit ? "" : result;
    const text = run.params.readRate > 0 || !value ? brief : `${result}, read ${value}`;
    return { atMs, text, look: isHit ? "solid" : "outline", tone: toneOf(value) };
  });
}

/** Joins a wait and the retries after it into one bar. @param {Bar[]} bars */
function joinRetries(bars) {
  /** @type {Bar[]} */
  const joined = [];
  for (const bar of bars) {
    const wait = joined.at(-2);
    const isRepeated = bar.text === "waits" && String(wait?.text).startsWith("waits");
    if (wait && isRepeated && wait.toMs === joined.at(-1)?.fromMs) {
      joined.splice(-2, 2, { ...bar, text: "waits and retries", fromMs: wait.fromMs });
    } else {
      joined.push(bar);
    }
  }
  return joined;
}

/** @type {(client: Snapshot<State>, run: Drawn) => Row} */
function requestRow(client, run) {
  const bars = periods(client, run, (state) => {
    if (!state.open) return null;
    return { text: run.params.mode === "leases" ? `${state.open.type}s` : activity(state) };
  });
  const { id } = client;
  // Beside a term, a round trip is too short for a bar. The read's mark stands for it.
  const shown = joinRetries(bars).filter(({ text, fromMs, toMs }) => {
    return text !== "reads" || (toMs ?? Infinity) - fromMs > 50;
  });
  return { text: id, note: "requests", faultsOf: id, bars: shown, marks: resultMarks(id, run) };
}

/** @type {(store: Snapshot<State>, clients: Snapshot<State>[], stored: Bar[], run: Drawn) => Row[]} */
function leaseRows(store, clients, stored, run) {
  const recoveries = periods(store, run, ({ isRecovering }) => {
    return isRecovering ? { text: "forgotten leases may run", look: "pending" } : null;
  });
  /** @type {Row[]} */
  const rows = recoveries.length > 0 ? [{ text: STORE, note: "recovery", bars: recoveries }] : [];
  for (const client of clients) {
    const { id } = client;
    const granted = periods(store, run, ({ leases }) => {
      return id in leases ? { text: "lease", look: "pending", untilMs: leases[id] } : null;
    });
    const copies = copyBars(client, stored, run);
    if (id === "c1" || granted.length + copies.length > 0) {
      rows.push({ text: id, note: "lease at s1", bars: granted });
      rows.push({ text: id, note: "own copy", bars: copies });
    }
    rows.push(requestRow(client, run));
  }
  return rows;
}

/** @type {(change: Change, run: Drawn) => boolean} */
function isRefusedSet({ before, body }, { params }) {
  return body?.type === "set" && !params.anySet && !!before && before.token !== body.token;
}

/** @type {(cache: Snapshot<State>, clients: Snapshot<State>[], stored: Bar[], run: Drawn) => Row[]} */
function memcacheRows(cache, clients, stored, run) {
  const tokens = periods(cache, run, ({ token }) => {
    return token ? { text: `token ${token}`, look: "pending" } : null;
  });
  const reads = changesOf(STORE, run)
    .filter(({ body }) => body?.type === "fetch")
    .map(({ atMs, state }) => ({ atMs, text: "read", look: /** @type {const} */ ("solid"), tone: toneOf(valueOf(state)) }));
  /** @type {Marks} */
  const updates = changesOf(CACHE, run).flatMap((change) => {
    const { atMs, before, body } = change;
    const tone = toneOf(body?.value);
    if (body?.type === "delete") return { atMs, tone, text: "delete", look: "solid" };
    if (body?.type !== "set" || !before) return [];
    if (isRefusedSet(change, run)) return { atMs, tone: toneOf(), text: `set ${body.value} refused`, look: "solid" };
    return { atMs, tone, text: `set ${body.value}`, look: "solid" };
  });
  return [
    { text: STORE, note: "reads", marks: reads },
    { text: CACHE, note: "copy", faultsOf: CACHE, bars: copyBars(cache, stored, run) },
    { text: CACHE, note: "valid token", bars: tokens },
    { text: CACHE, note: "set, delete", marks: updates },
    ...clients.map((client) => requestRow(client, run)),
  ];
}

/**
 * Lists what each node holds, because a time axis is empty until time has passed.
 *
 * @type {(nodes: Snapshot<State>[], run: Drawn) => Figure}
 */
function openingTable(nodes, run) {
  const hasLeases = run.params.mode === "leases";
  const rows = nodes.filter(({ id }) => id !== CACHE || !hasLeases).map((node) => {
    const { id, up, state } = node;
    const value = id === STORE ? valueOf(state) : state.copy?.value;
    const busy = hasLeases && state.open ? `${state.open.type}s` : activity(state);
    const status = run.paused.includes(id) ? "paused" : busy;
    /** @type {Cell[]} */
    const cells = [
      value ? { text: `value ${value}`, look: "solid", tone: toneOf(value) } : { text: "no copy" },
      { text: up ? status : "crashed", look: state.open ? "outline" : "text" },
    ];
    return { text: id, note: card(node, run).role ?? "", cells };
  });
  return { title: "The value and its copies, at the start", grid: { columns: ["holds", "activity"], rows } };
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => Figure[]} */
function figure(nodes, run) {
  const hasRoom = nodes.length - 2 <= LANE_CLIENTS_MAX;
  return [timeline(nodes, run), ...(hasRoom ? [spaceTime(nodes, run)] : [])];
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => Figure} */
function timeline(nodes, run) {
  const store = /** @type {Snapshot<State>} */ (nodes[0]);
  const cache = /** @type {Snapshot<State>} */ (nodes[1]);
  const clients = nodes.slice(2);
  const hasLeases = run.params.mode === "leases";
  // The store's value outlives a crash.
  const stored = periods(store, { ...run, crashes: [] }, (state) => valueCell(valueOf(state)));
  const others = hasLeases
    ? leaseRows(store, clients, stored, run)
    : memcacheRows(cache, clients, stored, run);
  const rows = [{ text: STORE, note: "stores", faultsOf: STORE, bars: stored }, ...others];
  const bars = rows.flatMap((row) => row.bars ?? []);
  for (const bar of bars) {
    delete bar.value;
    delete bar.untilMs;
  }
  const endMs = Math.max(run.nowMs, 50, ...bars.map(({ toMs }) => toMs ?? 0));
  const fromMs = Math.max(run.sinceMs, run.nowMs - Math.max(5000, 2 * run.params.termMs));
  // In a long run, a node's state is unknown before the first of its recent steps.
  const firsts = nodes.map(({ id }) => run.steps.find(({ node }) => node === id)?.atMs ?? 0);
  const knownMs = run.sinceMs > 0 ? Math.max(...firsts) : 0;
  const bands = knownMs > fromMs ? [{ text: "partly shown", fromMs, toMs: knownMs }] : [];
  const tickMs = hasLeases ? 100 : 50;
  const summary = hasLeases ? leaseSummary : memcacheSummary;
  const conclusion = describeOldValue(nodes, run) ?? summary(nodes, run);
  const isOpening = run.nowMs === 0 && run.messages.every(({ received }) => received === null);
  if (isOpening && !run.example) return { ...openingTable(nodes, run), conclusion };
  return {
    title: `The value, its copies and the ${hasLeases ? "leases" : "tokens"}, in true time`,
    intervals: { fromMs, untilMs: Math.ceil(endMs / tickMs + 0.2) * tickMs, rows, bands },
    legend: [
      { text: hasLeases ? "lease" : "token", look: "pending", tone: toneOf() },
      { text: "request (hollow diamond: a miss)", tone: toneOf() },
    ],
    conclusion,
    harmful: run.example !== null,
  };
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => string | undefined} */
function describeOldValue(nodes, run) {
  const { example } = run;
  if (example) return `At step ${example.step}: ${example.text}.`;
  const old = outdated(nodes).find((node) => servedValue(node, run));
  const value = valueOf(stateOf(nodes, STORE));
  return old && `The store has the value ${value}, and ${old.id} has ${old.state.copy?.value}.`;
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => string} */
function leaseSummary(nodes, run) {
  const store = stateOf(nodes, STORE);
  const holders = list(Object.keys(store.leases));
  const readers = list(nodes.filter((node) => servedValue(node, run)).map(({ id }) => id));
  if (store.isRecovering) return "The store applies no write for one term after its restart.";
  if (store.pending.length > 0) {
    return `A write waits until s1 receives the approval of ${holders}, or the term ends at s1.`;
  }
  if (run.params.readRate > 0 && run.crashes.length === 0) {
    const hits = total(nodes, "hits");
    const misses = total(nodes, "misses");
    return `Answered reads so far: ${hits} from a copy (filled marks), and ${misses} from the store (hollow).`;
  }
  const start = `The store has the value ${valueOf(store)}`;
  const forgotten = nodes.find((node) => servedValue(node, run) && !(node.id in store.leases));
  if (forgotten) return `${forgotten.id} still trusts its copy, but s1 has no record of a lease for it.`;
  if (readers) return `${start}, and a valid copy is at ${readers}.`;
  if (holders) return `${start}, and has granted a lease to ${holders}.`;
  return `${start}, and no client has a valid copy.`;
}

/** @type {(nodes: Snapshot<State>[], run: Drawn) => string} */
function memcacheSummary(nodes, run) {
  const { copy, token, leases } = stateOf(nodes, CACHE);
  const [holder] = Object.keys(leases);
  const refusal = changesOf(CACHE, run).filter((change) => isRefusedSet(change, run)).at(-1);
  const set = refusal?.body;
  const asking = fetchers(nodes);
  if (set && refusal.step === run.step) {
    return `m1 refuses the value ${set.value}: token ${set.token} is no longer valid.`;
  }
  if (asking.length > 1) return `A thundering herd: ${list(asking)} ask the store for the same key.`;
  if (holder) return `m1 is empty, and has reserved token ${token} for ${holder}.`;
  if (token) return `m1 is empty, and its latest token is ${token}.`;
  const readers = nodes.filter(({ state }) => activity(state) === `asks ${CACHE}`).map(({ id }) => id);
  if (!copy && readers.length > 0) {
    return `m1 is empty, and ${list(readers)} ${readers.length > 1 ? "await" : "awaits"} its answer.`;
  }
  if (!copy) return `The store has the value ${valueOf(stateOf(nodes, STORE))}, and m1 is empty.`;
  const start = `m1 has the current value, ${copy.value}`;
  if (set && set.value < copy.value) return `${start}. It refused the late set of ${set.value}.`;
  // A crash resets a client's counters.
  if (run.crashes.length > 0) return `${start}.`;
  const hits = total(nodes, "hits");
  return `${start}. Completed reads: ${total(nodes, "misses")} from the store, and ${hits} from m1.`;
}
// #endregion

// #region Pictures: the space-time diagram
/** @typedef {NonNullable<Figure["lanes"]>} Lanes */
/** @typedef {Omit<Lanes["events"][number], "row">} Outcome */
/** @typedef {Outcome & { row: string, step: number }} Moment A step that is drawn. */

/** The number of recent moments that the diagram holds. */
const MOMENTS_DRAWN = 30;
/** With more clients, the diagram does not fit under the time axis. */
const LANE_CLIENTS_MAX = 2;

/** @type {(note: string, value: number | undefined) => Outcome} */
function valueOutcome(note, value) {
  return { note, text: value, tone: toneOf(value) };
}

/** Returns what a step has done to a value or a lease, if anything. @type {(id: string, change: Change, run: Drawn) => Outcome | null} */
function outcomeOf(id, change, run) {
  const { before, state, body } = change;
  if (!before) return null;
  if (id === STORE) {
    if (valueOf(state) > valueOf(before)) return valueOutcome("stores", valueOf(state));
    if (body) return body.type === "update" && state.pending.length > 0 ? { note: "waits" } : null;
    if (before.isRecovering && !state.isRecovering) return { note: "recovered" };
    return Object.keys(state.leases).length < Object.keys(before.leases).length ? { note: "lease ends" } : null;
  }
  if (isRefusedSet(change, run)) return { note: "refuses" };
  if (body?.type === "set") return valueOutcome("caches", body.value);
  if (body?.type === "delete") return { note: "deletes" };
  if (before.open?.type === "write" && !state.open) return { note: "wrote" };
  if (state.hits + state.misses > before.hits + before.misses) {
    // Hits of background reads would crowd out the messages.
    if (!body && !run.calls.some((call) => call.node === id && call.requestedAtMs === change.atMs)) return null;
    return valueOutcome("reads", body?.value ?? state.copy?.value);
  }
  return before.copy && !state.copy ? { note: body ? "drops copy" : "copy ends" } : null;
}

/** Returns whether an outcome is the read or the set that the run's example blames. @type {(moment: Moment, run: Drawn) => boolean} */
function isBlamed({ row, step, text }, { example }) {
  return example?.step === step && example.nodes.includes(row) && text !== undefined && text === example.data?.value;
}

/** Returns the recent crashes, and the steps that have a message or an outcome. @type {(rows: string[], run: Drawn) => Moment[]} */
function momentsOf(rows, run) {
  const messageSteps = new Set(run.messages.flatMap(({ sent, received }) => [sent, received]));
  const moments = rows.flatMap((row) => {
    const crashSteps = new Set(run.crashes.filter(({ node }) => node === row).map(({ step }) => step));
    return changesOf(row, run).flatMap((change, index, changes) => {
      const { step } = change;
      if (crashSteps.has(step)) return { row, step, text: "–", note: "crashes" };
      if (crashSteps.has(changes[index - 1]?.step ?? -1)) return { row, step, note: "restarts" };
      const outcome = outcomeOf(row, change, run);
      return outcome || messageSteps.has(step) ? { ...outcome, row, step } : [];
    });
  });
  return moments.sort((a, b) => a.step - b.step).slice(-MOMENTS_DRAWN);
}

/**
 * Returns the column of each moment. An outcome begins a new column, because the order of outcomes decides a race.
 *
 * @type {(moments: Moment[], run: Drawn) => number[]}
 */
function columnsOf(moments, run) {
  const sendOf = new Map(run.messages.map(({ received, sent }) => [received, sent]));
  /** @type {Moment[]} The moments in the current column. */
  let shared = [];
  let column = 0;
  return moments.map((moment) => {
    const { row, step, note } = moment;
    if (shared.some((other) => note || other.row === row || other.step === sendOf.get(step))) {
      column += 1;
      shared = [];
    }
    shared.push(moment);
    return column;
  });
}

/** Puts the clients between the cache and the store, or around the store. @type {(nodes: Snapshot<State>[], run: Drawn) => string[]} */
function laneNames(nodes, { params }) {
  const clients = nodes.slice(2).map(({ id }) => id);
  if (params.mode === "memcache") return [CACHE, ...clients, STORE];
  return clients.toSpliced(Math.floor(clients.length / 2), 0, STORE);
}

/**
 * Draws the messages and their outcomes. Messages that neither carry nor change a value are thin.
 *
 * @type {(nodes: Snapshot<State>[], run: Drawn) => Figure}
 */
function spaceTime(nodes, run) {
  const rows = laneNames(nodes, run);
  const moments = momentsOf(rows, run);
  const eventAt = new Map(moments.map(({ step }, index) => [step, index]));
  const columns = columnsOf(moments, run);
  const events = moments.map((moment, index) => {
    const { row, text, note, tone } = moment;
    return { row, text, note, tone, column: columns[index], harmful: isBlamed(moment, run) };
  });
  const messages = run.messages.flatMap(({ to, body, sent, received, lost }) => {
    const sending = eventAt.get(sent);
    const receipt = received === null ? null : eventAt.get(received);
    if (sending === undefined || receipt === undefined) return [];
    const { text, tone } = label(body);
    const thin = !body.value && !["update", "invalidate", "delete"].includes(body.type);
    return { type: body.type, to, sent: sending, received: receipt, lost, text: text ?? "", tone: tone ?? toneOf(), thin };
  });
  return {
    title: `The latest messages, without a time scale${run.params.readRate > 0 ? " or background hits" : ""}`,
    lanes: { rows, events, messages },
    conclusion: run.sinceMs === 0 && run.messages.length === 0 ? "No message has been sent yet." : "",
  };
}
// #endregion

// #region Inspector
/** @import { Inspection, Panel } from "quorum-playground/program" */

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Inspection} */
function inspect({ id, state }, { params }) {
  const hasLeases = params.mode === "leases";
  if (id === CACHE) return { role: "memcache", panels: hasLeases ? [] : cachePanels(state, params) };
  if (id !== STORE) return { role: "client", panels: clientPanels(state, hasLeases) };
  const data = { title: "Data", durable: true, facts: { value: valueOf(state) } };
  return { role: "store", panels: hasLeases ? [data, ...leasePanels(state)] : [data] };
}

/** @param {number | undefined} clockMs */
function clockText(clockMs) {
  return clockMs === undefined ? null : `${Math.floor(clockMs)} ms`;
}

/** @type {(store: State) => Panel[]} */
function leasePanels({ leases, pending, isRecovering }) {
  const rows = Object.entries(leases).map(([holder, untilMs]) => [holder, clockText(untilMs)]);
  const writers = list(pending.map(({ src }) => src)) || null;
  return [
    { title: "Leases", columns: ["holder", "ends, by this clock"], rows },
    { title: "Writes", facts: { "waiting writers": writers, "waits after a restart": isRecovering } },
  ];
}

/** Returns the panel that compares storage here with the real system. */
function storageNote() {
  return {
    title: "Simplified storage",
    facts: {
      "in memcache": "nothing is on disk",
      here: "a counter survives a crash, so no token repeats",
    },
  };
}

/** @type {(cache: State, params: Node["params"]) => Panel[]} */
function cachePanels({ copy, token, tokens, leases }, { missesWait }) {
  const [holder = null, untilMs] = Object.entries(leases)[0] ?? [];
  const wait = missesWait && { "other misses wait for": holder, "at most until": clockText(untilMs) };
  return [
    { title: "Cache", facts: { value: copy?.value ?? null, "valid token": token, ...wait } },
    { title: "Tokens", durable: true, facts: { "given out": tokens } },
    storageNote(),
  ];
}

/** @type {(client: State, hasLeases: boolean) => Panel[]} */
function clientPanels({ copy, open, hits, misses }, hasLeases) {
  const own = { value: copy?.value ?? null, "expires, by this clock": clockText(copy?.untilMs) };
  const miss = { token: open?.token ?? null, "told to wait": open?.isWaiting ?? false };
  return [
    { title: "Activity", facts: { "in progress": open?.type ?? null, hits, misses } },
    hasLeases ? { title: "Own copy", facts: own } : { title: "After a miss", facts: miss },
  ];
}
// #endregion

// #region Questions
/** @returns {Question[]} */
function questions() {
  /** @type {Question["bounds"]} */
  const bounds = {
    faults: 2,
    allow: ["cut", "delay", "crash"],
    operations: 3,
    randomRuns: 25,
    steps: 40,
    maxStates: 0,
  };
  const reads = { ...bounds, faults: 0, operations: 2, randomRuns: 150 };
  const isolated = ["c1 reads", "until c1 has read", "isolate c1", "c2 writes"];
  const lateSetLines = [
    "c1 reads",
    "until c1 -> m1 set",
    "delay c1 -> m1 set by 150 ms",
    "c2 writes",
    "run 200 ms",
  ];
  return [
    {
      id: "stale-read",
      question: "Can a holder that is cut off read a stale value?",
      keywords: "partition, old value, consistency, invalidation lost",
      start: isolated,
      condition: "a read is stale",
      bounds,
      no: `The store delays the write until the lease has expired, and the holder's own term ends
        earlier.`,
    },
    {
      id: "write-completes",
      question: "Can a write complete while a holder is unreachable?",
      keywords: "availability, blocked, expiry, callback, partition",
      start: isolated,
      condition: "c2 completes the write",
      bounds: { ...reads, operations: 0 },
      outcome: "the write completes after the lease has expired",
      yes: `It waits for at most one term. With a promise that never expires, it would wait for
        ever.`,
    },
    {
      id: "slow-clock",
      question: "Can a slow clock at the holder cause a stale read?",
      keywords: "drift, rate, skew, assumption, time",
      start: ["clock of c1 runs at 50 %", ...isolated, "until c2 completes"],
      condition: "a read is stale",
      bounds: reads,
      yes: `The holder's term lasts longer than the store's. Clocks may show different times, but
        must run at the same speed.`,
    },
    {
      id: "forget-leases",
      question: "If the store forgets its leases in a crash, can a read be stale?",
      keywords: "restart, recovery, grace period, variant",
      with: "forgetLeases on",
      start: [
        "c1 reads",
        "until c1 has read",
        "crash s1",
        "restart s1",
        "c2 writes",
        "until c2 completes",
      ],
      condition: "a read is stale",
      bounds: reads,
      yes: `The holder still trusts its lease. Waiting one term after a restart keeps every promise
        without a disk.`,
    },
    {
      id: "late-set",
      question: "With tokens, can a late set cause a stale read?",
      keywords: "stale set, race, token, delete, look-aside",
      with: "mode memcache",
      start: lateSetLines,
      condition: "a read is stale",
      bounds,
      no: "The writer's delete removes the old value, or voids the token with which it was read.",
    },
    {
      id: "any-set",
      question: "Without tokens, can a late set cause a stale read?",
      keywords: "stale set, race, memcache, variant",
      with: "mode memcache, anySet on",
      start: lateSetLines,
      condition: "a read is stale",
      bounds: reads,
      yes: `The value was read before the write, and arrives after the delete. It stays until
        the next write.`,
    },
    {
      id: "thundering-herd",
      question: "If misses do not wait, can several clients ask the store at once?",
      keywords: "thundering herd, stampede, hot key, load, memcache",
      with: "mode memcache, missesWait off",
      start: ["c1 reads", "c2 reads"],
      condition: "there is a thundering herd",
      bounds: { ...reads, operations: 0 },
      yes: "Until the cache is filled, every miss gets a token and asks the store.",
    },
    {
      id: "crashed-holder",
      question: "Can a read complete if the holder of the token has crashed?",
      keywords: "blocked, wait, retry, expiry, memcache",
      with: "mode memcache",
      start: ["c1 reads", "until m1 -> c1 get_ok", "crash c1", "c2 reads"],
      condition: "c2 has read",
      bounds: { ...reads, operations: 0 },
      outcome: "c2 reads the store with a new token",
      yes: "The cache waits for the holder for only one term. Then the next miss gets a token.",
    },
  ];
}
// #endregion
