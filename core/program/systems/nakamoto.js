// Nakamoto consensus (Nakamoto 2008).
//
// Each miner tries to extend the longest valid chain that it knows, and succeeds at random times in
// proportion to its computing power. No block is ever final, but the deeper it lies, the less likely
// another branch is to overtake it. The attacker a1 owns the only coin. It pays the shop s1, and may
// secretly mine a branch in which it pays itself instead.

// #region Types and constants
/** @import { Message, Node, Program, Snapshot } from "quorum-playground/program" */
/**
 * @typedef {object} Block
 * @property {string} id Its miner and its time, in place of a hash.
 * @property {string | null} parent
 * @property {number} height
 * @property {string[]} pays The receivers of the payments in it. All spend the same coin.
 *
 * @typedef {object} State
 * @property {Record<string, Block>} blocks The valid public blocks that the node has, by id.
 * @property {string} tip The last block of the chain that it follows.
 * @property {string[]} payments The receivers of the payments that the node has heard of or made.
 * @property {boolean} shipped Whether the shop has sent the goods, or the attacker has got them.
 * @property {"none" | "preparing" | "racing" | "published" | "abandoned"} attack The attack's phase.
 * @property {Block[]} secret The attacker's own branch.
 */

const SHOP = "s1";
const ATTACKER = "a1";
const GENESIS = "genesis";
/** The mean time between two blocks, if everyone mines. Bitcoin's is ten minutes. */
const INTERVAL_MS = 10_000;
const TIMER_MAX_MS = 3_600_000;
const PRECONDITION_FAILED = 22;
const NETWORK = "Nakamoto 2008 §5";
const ATTACK = "Nakamoto 2008 §11";
const HEAD_START = "Rosenfeld 2014";
const LIMIT = "a limit of this simulation";
// #endregion

// ---- Every node: follow the longest valid chain (§5) ----

/** Stores valid blocks, and moves to the highest. @type {(node: Node<State>, msg: Message) => void} */
function onBlocks(node, { src, blocks }) {
  const { state, params } = node;
  const oldTip = state.tip;
  const last = blocks.at(-1);
  if (state.blocks[last.id]) return node.why("already has this block", NETWORK, "routine");
  if (!node.check(["it has the parent block", "the parent block is missing"], blocks[0].parent in state.blocks)) {
    node.send(src, { type: "fetch", tip: last.id });
    return node.why(`lacks the parent of this block, and asks ${src} for its chain`, NETWORK);
  }
  const oldHeight = heightOf(state);
  let areValid = true;
  for (const block of blocks) {
    if (state.blocks[block.id]) continue;
    areValid &&= isValid(state, block);
    if (!areValid && !params.noValidation) break;
    state.blocks[block.id] = block;
    // Of two chains of equal length, the node keeps the chain that came first.
    if (block.height > heightOf(state) || params.newestBlock) state.tip = block.id;
  }
  if (!node.check(["no new block spends the coin again", "a new block spends the coin again"], areValid, params.noValidation)) {
    return node.why("rejects a block that spends the coin again", NETWORK, { lost: "block rejected" });
  }
  const isLonger = last.height > oldHeight;
  const heights = `height ${last.height} is ${isLonger ? "above" : "at most"} its own height ${oldHeight}`;
  node.check(heights, isLonger || !params.newestBlock, params.newestBlock);
  explainTip(node, oldTip);
  // Tell a sender that is behind, perhaps after a partition, about the longer chain.
  if (last.height < heightOf(state)) {
    node.send(src, { type: "blocks", blocks: [state.blocks[state.tip]] });
  }
  if (node.id === SHOP) shipIfConfirmed(node);
  if (state.attack === "racing") continueAttack(node);
}

/** A chain may spend the coin only once. @type {(state: State, block: Block) => boolean} */
function isValid(state, { parent, pays }) {
  return pays.length === 0 || pays.length + paymentsIn(state, parent ?? GENESIS).length === 1;
}

/** @type {(node: Node<State>, msg: Message) => void} */
function onFetch(node, { src, tip }) {
  if (!node.state.blocks[tip]) return node.why(`lacks the block that ${src} asks for`, NETWORK);
  node.send(src, { type: "blocks", blocks: chainOf(node.state, tip) });
  node.why(`sends its chain to ${src}`, NETWORK);
}

/** @type {(node: Node<State>, msg: Message) => void} */
function onPayment(node, { receiver }) {
  notePayment(node.state, receiver);
  node.why(`hears of the payment to ${receiver}`, NETWORK);
  if (node.id === SHOP) shipIfConfirmed(node);
}

// ---- Miners: extend the tip (§4, §5) ----

/**
 * Sets the timer for the miner's next block. Each guess at the puzzle has the same small chance,
 * so the waiting time is exponentially distributed.
 *
 * @param {Node<State>} node
 */
function startMining(node) {
  const meanMs = INTERVAL_MS / shareOf(node.id, node.params);
  const delayMs = -meanMs * Math.log(1 - node.random());
  node.setTimer("mine", Math.min(Math.max(1, delayMs), TIMER_MAX_MS));
}

/** Returns a miner's part of all power. @type {(id: string, params: Node["params"]) => number} */
function shareOf(id, params) {
  const q = params.q / 100;
  const p = 1 - q;
  return id === ATTACKER ? q : p / params.n;
}

/** Runs when the miner has solved the puzzle. @param {Node<State>} node */
function onProofOfWork(node) {
  const { state, params } = node;
  const height = Math.max(heightOf(state), secretHeightOf(state));
  if (height < params.height) {
    startMining(node);
    if (node.id === ATTACKER) mineSecretly(node);
    else mineHonestly(node);
  } else if (state.attack === "preparing") {
    state.attack = "none";
    node.why("gives up before paying: the chain has reached its last height", LIMIT);
  } else {
    node.why(`stops mining at height ${height}`, LIMIT);
  }
}

/** @param {Node<State>} node */
function mineHonestly(node) {
  const { state, params } = node;
  const spent = paymentsIn(state);
  const unmined = state.payments.filter((receiver) => !spent.includes(receiver));
  // Of two conflicting payments, a miner takes the payment that it heard of first.
  const pays = params.noValidation ? unmined : unmined.slice(0, spent.length > 0 ? 0 : 1);
  const block = newBlock(node, state.blocks[state.tip], pays);
  adopt(state, block);
  node.broadcast({ type: "blocks", blocks: [block] });
  const content = pays.length > 0 ? `, with the payment to ${pays.join(" and ")}` : "";
  node.why(`mines a block at height ${block.height}${content}`, NETWORK, { event: "block mined" });
}

// ---- The shop: wait for z confirmations (§11) ----

/** @param {Node<State>} node */
function shipIfConfirmed(node) {
  const { state, params } = node;
  const count = confirmations(state, SHOP);
  const hasSeenPayment = count > 0 || state.payments.includes(SHOP);
  if (state.shipped || !hasSeenPayment || count < params.z) return;
  node.check(`the payment has at least ${counted(params.z, "confirmation")}`, true);
  state.shipped = true;
  node.send(ATTACKER, { type: "goods" });
  node.why(
    `ships the goods: the payment has ${counted(count, "confirmation")}`,
    ATTACK,
    { decided: "goods shipped" },
  );
}

/**
 * Counts the payment's block and the blocks after it.
 *
 * @type {(state: State, receiver: string) => number}
 */
function confirmations(state, receiver) {
  const block = chainOf(state).find(({ pays }) => pays.includes(receiver));
  return block ? heightOf(state) - block.height + 1 : 0;
}

// ---- The attacker: pay, and outrun the payment's block (§11) ----

/** @type {(node: Node<State>, request: Message) => void} */
function onPay(node, request) {
  if (node.state.attack === "preparing") {
    node.reply(request, { type: "error", code: PRECONDITION_FAILED });
    return node.why("keeps its coin for the attack", ATTACK);
  }
  node.reply(request);
  pay(node, request.to === "shop" ? SHOP : ATTACKER);
}

/** @type {(node: Node<State>, receiver: string) => void} */
function pay(node, receiver) {
  notePayment(node.state, receiver);
  for (const id of node.peers) {
    // A shop that waits for confirmations looks only at blocks.
    if (id !== SHOP || node.params.z === 0) node.send(id, { type: "payment", receiver });
  }
  node.why(`announces a payment of its coin to ${receiver}`, NETWORK, { began: "payment announced" });
}

/** @type {(node: Node<State>, request: Message) => void} */
function onAttack(node, request) {
  if (node.state.attack !== "none" || node.state.payments.length > 0) {
    node.reply(request, { type: "error", code: PRECONDITION_FAILED });
    return node.why(node.state.attack === "preparing" ? "is already attacking" : "has already used its coin", ATTACK);
  }
  node.state.attack = "preparing";
  node.reply(request);
  startMining(node);
  node.why(
    "starts mining a secret block, and will pay the shop once it has one",
    HEAD_START,
    { began: "attack begins" },
  );
}

/** @param {Node<State>} node */
function mineSecretly(node) {
  const { state } = node;
  const isFirst = state.attack === "preparing";
  const parent = state.secret.at(-1) ?? state.blocks[state.tip];
  const block = newBlock(node, parent, isFirst ? [ATTACKER] : []);
  state.secret.push(block);
  state.attack = "racing";
  node.why(
    `mines a secret block at height ${block.height}${isFirst ? ", which pays itself" : ""}`,
    ATTACK,
    { event: "secret block mined" },
  );
  if (isFirst) pay(node, SHOP);
  continueAttack(node);
}

/** @param {Node<State>} node */
function onGoods(node) {
  node.state.shipped = true;
  node.why("has received the goods", ATTACK);
  if (node.state.attack === "racing") continueAttack(node);
}

/** Publishes the secret branch, gives up, or keeps mining. @param {Node<State>} node */
function continueAttack(node) {
  const { state, params } = node;
  const lead = secretHeightOf(state) - heightOf(state);
  if (lead > 0 && state.shipped) {
    for (const block of state.secret) adopt(state, block);
    state.attack = "published";
    node.broadcast({ type: "blocks", blocks: state.secret.splice(0) });
    node.why(
      "publishes its branch, which is the longest that it knows",
      ATTACK,
      { event: "branch published" },
    );
  } else if (lead <= -params.patience || heightOf(state) >= params.height) {
    state.attack = "abandoned";
    node.why(`gives up: its branch is ${standing(lead)}`, LIMIT, { lost: "attack given up" });
  }
  if (state.attack !== "racing") node.clearTimer("mine");
}

// ---- Blocks and chains ----

/** @type {(node: Node<State>, parent: Block | undefined, pays: string[]) => Block} */
function newBlock(node, parent, pays) {
  const height = (parent?.height ?? 0) + 1;
  return {
    id: `${node.id}/${height}/${Math.floor(node.now())}`,
    parent: parent?.id ?? GENESIS,
    height,
    pays,
  };
}

/** Stores a block as the new tip. @type {(state: State, block: Block) => void} */
function adopt(state, block) {
  state.blocks[block.id] = block;
  state.tip = block.id;
}

/**
 * Returns the blocks from height 1 to a tip.
 *
 * @type {(state: Pick<State, "blocks" | "tip">, tip?: string) => Block[]}
 */
function chainOf({ blocks, tip: own }, tip = own) {
  const chain = [];
  for (let block = blocks[tip]; block?.parent; block = blocks[block.parent]) chain.push(block);
  return chain.reverse();
}

/** @param {State} state */
function heightOf({ blocks, tip }) {
  return blocks[tip]?.height ?? 0;
}

/** @param {State} state */
function secretHeightOf({ secret }) {
  return secret.at(-1)?.height ?? 0;
}

/** Returns the receivers of a chain's payments. @type {(state: State, tip?: string) => string[]} */
function paymentsIn(state, tip) {
  return chainOf(state, tip).flatMap(({ pays }) => pays);
}

/** @type {(state: State, receiver: string) => void} */
function notePayment({ payments }, receiver) {
  if (!payments.includes(receiver)) payments.push(receiver);
}

/** @type {Program<State>} */
const algorithm = {
  state: { blocks: {}, tip: GENESIS, payments: [], shipped: false, attack: "none", secret: [] },
  durable: ["blocks", "tip", "payments", "shipped"],
  start(node) {
    node.state.blocks[GENESIS] = { id: GENESIS, parent: null, height: 0, pays: [] };
    if (node.id !== SHOP && node.id !== ATTACKER) startMining(node);
  },
  timers: { mine: onProofOfWork },
  on: {
    blocks: onBlocks,
    payment: onPayment,
    fetch: onFetch,
    goods: onGoods,
    attack: onAttack,
    pay: onPay,
  },
};

// #region Parameters, description and scenarios

const SETTLE_MS = 15_000;

/** @type {Program<State>} */
export default {
  ...algorithm,
  title: "Nakamoto consensus",
  nodes: { a: 1, s: 1, m: 3 },
  clients: "a",
  requests: { attack: {}, pay: { to: ["shop", "itself"] } },
  operations: {
    attack: {
      verb: "attack",
      answer: ({ type }) => (type === "error" ? "the coin is already used or reserved" : "begun"),
    },
    pay: {
      verb: "pay",
      answer: ({ type }) => (type === "error" ? "the attack needs the coin" : "payment announced"),
    },
  },
  params: {
    n: {
      max: 5,
      title: "Honest miners",
      help: "They have equal shares of the honest computing power.",
    },
    q: {
      default: 30,
      min: 1,
      max: 90,
      unit: "%",
      title: "Attacker's share q",
      help: "The attacker's part of all computing power.",
    },
    z: {
      default: 2,
      min: 0,
      max: 1000,
      title: "Confirmations z",
      help: `The blocks for which the shop waits, counting the block with the payment. Beyond the
        last height, the shop never ships and only the formulas apply.`,
    },
    patience: {
      default: 10,
      min: 1,
      max: 20,
      unit: "blocks",
      title: "Attacker's patience",
      help: "The attacker gives up when it is this many blocks behind.",
    },
    height: {
      default: 30,
      min: 10,
      max: 200,
      title: "Last height",
      help: "Mining stops here. A race against a strong attacker needs a longer chain.",
    },
    noValidation: {
      breaks: "no double spend",
      title: "Do not validate payments",
      help: "Nodes mine and accept any payment, even of a coin that their chain has spent.",
    },
    newestBlock: {
      breaks: "longest chain",
      title: "Follow the newest block",
      help: "A node moves to whichever block arrived last, even on a shorter branch.",
    },
  },
  timed: true,
  faults: ["partition", "delay", "loss", "crash"],
  settleMs: SETTLE_MS,
  assumes: { "clocks are exact": { never: ["clock"], properties: ["liveness"] } },
  // No property says that a confirmed payment stays, because that is only likely.
  always: { "no double spend": checkSingleSpend, "longest chain": checkLongestChain },
  eventually: { "each new honest block reaches every node": checkSpread },
  sometimes: { "there is a fork": hasFork },
  only: { "there is a fork": { n: [] } },
  anomalies: {
    "reversed-payment": {
      title: "double spend against the shop",
      condition: "a payment is reversed",
      note: `No single chain has to spend the coin twice. The chain that wins
        may pay the attacker, and leave out the payment to the shop.`,
      detect: findReversal,
    },
    "dropped-payment": {
      title: "dropped payment",
      condition: "a confirmed payment is dropped",
      note: `The shop has left the payment's branch, so in its chain the coin is unspent again. A miner
        may yet put the payment into a new block.`,
      detect: findDroppedPayment,
    },
  },
  measures: {
    reversed: {
      title: "Payment reversed",
      help: `1 if the attack has succeeded, and 0 if it was given up. Sweep over seeds for the
        probability.`,
      unit: "share",
      value: outcomeOf,
      formula: `1 − Σ C(k + z − 1, k)·(p^z·q^k − q^z·p^k), over k < z, for one attack with
        enough height and (q/p)^patience < 0.001, such as patience 9 at q = 30 %`,
      theory: (_, run) => (isPatient(run) ? exactRisk(run.params.q / 100, run.params.z) : null),
    },
    "reversed-paper": {
      title: "Payment reversed (for the paper's formula)",
      help: `The paper takes the honest miners' time as fixed. That understates the risk if the shop
        waits for many confirmations.`,
      unit: "share",
      value: outcomeOf,
      formula: `1 − Σ Poisson(k; zq/p)·(1 − (q/p)^(z − k)), over k < z, for one attack with
        enough height and (q/p)^patience < 0.001, such as patience 9 at q = 30 %`,
      theory: (_, run) => (isPatient(run) ? estimatedRisk(run.params.q / 100, run.params.z) : null),
    },
    "catch-up": {
      title: "Chance to catch up from z blocks behind",
      help: "For an attacker that never gives up. This is a formula only: no run measures it.",
      unit: "share",
      value: () => null,
      formula: "(q/p)^z with p = 1 − q, or 1 if q ≥ p",
      theory: (_, { params }) => catchUpChance(params.q / 100, params.z),
    },
    "confirmations-needed": {
      title: "Confirmations for a risk below 0.1 %",
      help: "The last table of §11. From q = 50 % on, no number is enough. This is a formula only.",
      value: () => null,
      formula: "the least z for which the paper's formula is below 0.001",
      theory: (_, { params }) => confirmationsNeeded(params.q / 100),
    },
  },
  about: {
    group: "Consensus",
    question: "Can strangers agree on payments without knowing who takes part?",
    without: "One coin is spent twice.",
    summary: "Miners extend the longest chain. A payment is never final, only ever harder to undo.",
    sources: [
      {
        title: "Nakamoto, Bitcoin: A Peer-to-Peer Electronic Cash System, 2008",
        url: "https://bitcoin.org/bitcoin.pdf",
      },
      {
        title: "Rosenfeld, Analysis of Hashrate-Based Double Spending, 2014",
        url: "https://arxiv.org/abs/1402.2009",
      },
    ],
    simplifications: [
      "Mining is a random timer. There are no hashes, signatures, rewards or changes of difficulty.",
      "A block comes every 10 s on average if everyone mines. In Bitcoin it takes ten minutes.",
      "There is one coin. The attacker mines only during its one attack.",
      `The attacker mines one block before it pays, and must overtake the public chain. That has the
        same probability as drawing level without a head start, which is what §11 counts. Its text
        rules out mining ahead.`,
      `The attacker gives up when it is too far behind, and all mining stops at a last height. In
        §11 the race has no end.`,
      `z includes the payment's own block, as in the formula of §11. Its text counts z blocks after
        that one.`,
      `Nodes do not relay blocks. One that lacks a parent fetches the sender's whole chain, and one
        that is ahead answers a block with its tip.`,
    ],
    properties: {
      "no double spend": "No single chain spends the coin twice. Two branches may each spend it.",
      "there is a fork": "Two nodes follow different branches.",
      "longest chain": "Each node follows a longest valid chain among those that it knows.",
      "the shop ships": "The shop has accepted the payment and shipped the goods.",
      "the shop has shipped": "The shop has accepted the payment and shipped the goods.",
      "there is a double spend": "A payment is reversed, or a single chain spends the coin twice.",
      "there is a reorganisation": "A node leaves its branch for another branch.",
      "the attacker publishes": "The attacker has published its secret branch.",
      "the attacker gives up": "The attacker has abandoned its secret branch.",
    },
    titles: { "no double spend": "No chain spends the coin twice" },
    citations: {
      "no double spend": "Nakamoto 2008 §5",
      "longest chain": "Nakamoto 2008 §5",
    },
    conditions: {
      "the shop ships": "shipped of s1 is true",
      "the shop has shipped": "shipped of s1 is true",
      "there is a double spend": "a payment is reversed or no-double-spend has failed",
      "there is a reorganisation": "a server switches to another branch",
      "the attacker publishes": "attack of a1 is published",
      "the attacker gives up": "attack of a1 is abandoned",
    },
    names: {
      "reversed-payment": ["a transaction is reversed", "the attack succeeds", "the attacker wins"],
      "there is a double spend": ["double spending", "a coin is spent twice"],
      "there is a fork": ["the chain forks", "the blockchain forks", "a chain split"],
      "there is a reorganisation": [
        "a reorganization",
        "a reorg",
        "a block is orphaned",
        "an orphan block",
        "a stale block",
      ],
      "the shop ships": ["the payment is accepted", "the goods are shipped"],
      "the attacker gives up": ["the attack is abandoned"],
    },
    keywords: ["Bitcoin", "blockchain", "proof of work", "double spend", "fork", "longest chain"],
  },
  scenarios: {
    "double-spend": {
      title: "A confirmed payment vanishes",
      caption: "The shop ships after two confirmations. Then the attacker reveals a longer branch.",
      run: `a1 attacks\n${mine("a1", "m1", "a1", "m2", "a1")}`,
    },
    fork: {
      title: "Honest miners fork too",
      caption: "m1 and m2 find blocks at the same moment. The next block decides between them.",
      run: `${mine("m3")}\nfire m1 mine\n${mine("m2", "m2")}`,
    },
    partition: {
      title: "Both sides of a partition go on",
      caption: "Nobody waits for a majority. After the partition heals, the shorter branch is discarded.",
      run: `cut m1, s1 | others\n${mine("m1", "m2", "m3", "m1", "m2")}\nheal\n${mine("m3")}`,
    },
    race: {
      title: "A race by chance",
      caption: `Blocks come at random. a1 waits long for its first block, and is then lucky. Sweep
        over seeds to see how often it wins.`,
      params: { n: 1, q: 20, patience: 6 },
      run: "a1 attacks\nuntil a1 publishes or a1 gives up\nrun at most 100 ms",
    },
    "no-validation": {
      title: "One chain pays twice",
      caption: "The attacker needs no computing power: it simply announces a second payment.",
      params: { noValidation: true },
      run: `a1 pays shop
        run at most 50 ms
        ${mine("m1")}
        a1 pays itself
        run at most 50 ms
        ${mine("m2")}`,
    },
    "newest-block": {
      title: "One late block undoes three",
      caption: "m3 has missed three blocks, and everyone follows its block at height 1.",
      params: { newestBlock: true },
      run: `isolate m3\n${mine("m1", "m2", "m1")}\nheal\n${mine("m3")}`,
    },
    "no-confirmation": {
      title: "The shop does not wait",
      caption: "The shop ships as soon as it hears of the payment. One secret block defeats it.",
      params: { q: 10, z: 0 },
      run: `a1 attacks\n${mine("a1")}`,
    },
    majority: {
      title: "A majority needs no luck",
      caption: `With 60 % of the power, a1 can fall behind, but is faster on average. Even six
        confirmations do not protect the shop.`,
      params: { n: 1, q: 60, z: 6 },
      seed: 3,
      run: "a1 attacks\nuntil a1 publishes or a1 gives up\nrun at most 100 ms",
    },
  },
  show: { arrangement: "ring", headline: "tip", label, fields, topology, inspect },
  figure,
  mainActions: [
    { label: "Attack", request: "attack" },
    { label: "Crash a miner", command: "crash", at: "m" },
    { label: "Partition", command: "partition", at: "m" },
    { label: "Start again", command: "startAgain" },
  ],
  liveStart: "run 1500 ms",
  liveSuggestion: `Press “Partition”, and wait for a fork. Press “Repair”: the next blocks spread to
    all nodes, and the shorter branch is dropped.`,

  questions: questions(),
};

/** Returns the lines in which nodes find a block each, one after the other. @param {string[]} ids */
function mine(...ids) {
  return ids.map((id) => `fire ${id} mine\nrun at most 100 ms`).join("\n");
}

// #endregion

// #region Properties and anomalies

/** @import { Run, Witness } from "quorum-playground/program" */

// The `data` of each witness lists the ids of the blocks that the figure draws in red.

/** @type {(nodes: Snapshot<State>[]) => true | Witness} */
function checkSingleSpend(nodes) {
  const wrong = nodes.findLast(({ state }) => paymentsIn(state).length > 1);
  if (!wrong) return true;
  const data = payingBlocks(chainOf(wrong.state));
  return { text: `the chain of ${wrong.id} spends the coin twice`, nodes: [wrong.id], data };
}

/** @type {(nodes: Snapshot<State>[]) => true | Witness} */
function checkLongestChain(nodes) {
  for (const { id, state } of nodes.toReversed()) {
    const height = heightOf(state);
    if (Object.values(state.blocks).every((block) => block.height <= height)) continue;
    const text = `${id} follows a chain of ${height}, although it knows a longer one`;
    return { text, nodes: [id], data: [state.tip] };
  }
  return true;
}

/** @type {(nodes: Snapshot<State>[], run: Run) => true | Witness} */
function checkSpread(nodes, { nowMs, params }) {
  // Only a later block repairs a loss, and no block follows the last height.
  if (nodes.some(({ state }) => heightOf(state) >= params.height)) return true;
  for (const { id } of nodes.flatMap(({ state }) => Object.values(state.blocks))) {
    const ageMs = nowMs - timeOf(id);
    const isNew = id.startsWith("m") && ageMs > 1000 && ageMs < SETTLE_MS;
    const lacking = isNew && nodes.find(({ state }) => !state.blocks[id]);
    if (lacking) return { text: `${lacking.id} lacks a block of ${minerOf(id)}`, data: [id] };
  }
  return true;
}

/** @type {(nodes: Snapshot<State>[]) => Witness | null} */
function findReversal([, shop]) {
  if (!shop?.state.shipped || paymentsIn(shop.state).join() !== ATTACKER) return null;
  return {
    text: "s1 has shipped the goods, but in its chain the coin goes back to a1",
    nodes: [SHOP, ATTACKER],
    data: [...payingBlocks(chainOf(shop.state)), ...blocksPayingShop(shop.state)],
  };
}

/** @type {(nodes: Snapshot<State>[], run: Pick<Run, "params">) => Witness | null} */
function findDroppedPayment([, shop], { params }) {
  if (params.z === 0 || !shop?.state.shipped || paymentsIn(shop.state).length > 0) return null;
  const text = "s1 has shipped the goods, but the payment is no longer in its chain";
  return { text, nodes: [SHOP], data: blocksPayingShop(shop.state) };
}

/** Returns whether two nodes follow different branches. @param {Snapshot<State>[]} nodes */
function hasFork(nodes) {
  const longest = nodes.reduce((a, b) => (heightOf(b.state) > heightOf(a.state) ? b : a)).state;
  return nodes.some(({ state }) => {
    let block = longest.blocks[longest.tip];
    while (block?.parent && block.height > heightOf(state)) block = longest.blocks[block.parent];
    return (block?.id ?? GENESIS) !== state.tip;
  });
}

/** Returns the ids of the blocks that hold a payment. @param {Block[]} blocks */
function payingBlocks(blocks) {
  return blocks.filter(({ pays }) => pays.length > 0).map(({ id }) => id);
}

/** Returns the ids of the blocks that pay the shop, on any branch. @param {State} state */
function blocksPayingShop({ blocks }) {
  return Object.keys(blocks).filter((id) => blocks[id]?.pays.includes(SHOP));
}

/** @param {string} blockId */
function minerOf(blockId) {
  return blockId.split("/")[0] ?? "";
}

/** @param {string} blockId */
function timeOf(blockId) {
  return Number(blockId.split("/")[2] ?? 0);
}

// #endregion

// #region The attacker's chance

/** @type {(nodes: Snapshot<State>[]) => number | null} */
function outcomeOf(nodes) {
  if (findReversal(nodes)) return 1;
  return nodes[0]?.state.attack === "abandoned" ? 0 : null;
}

/**
 * Returns whether the formulas apply: one attack, which is given up only when it is hopeless.
 *
 * @param {import("quorum-playground/program").MeasureRun} run
 */
function isPatient({ params: { q, z, patience, height }, calls, crashes, atStart }) {
  const isPlain = crashes.length === 0 && calls.every(({ request }) => request.type === "attack");
  if (atStart) return isPlain;
  const ratio = q / (100 - q);
  const meanHeightOfDefeat = patience / (1 - ratio);
  // The chain also grows before the attack, and while the attacker mines its first block.
  const meanHeightOfPayment = (calls[0]?.requestedAtMs ?? 0) / INTERVAL_MS + 1 / ratio;
  const hasRoom = height - meanHeightOfPayment >= Math.max(1.5 * meanHeightOfDefeat, 2 * z);
  return isPlain && hasRoom && Math.pow(ratio, patience) < 0.001;
}

/** The gambler's ruin: the chance to make up z blocks. @type {(q: number, z: number) => number} */
function catchUpChance(q, z) {
  return q >= 0.5 ? 1 : Math.pow(q / (1 - q), z);
}

/**
 * Returns the risk by Rosenfeld's formula. While the honest miners find z blocks, the attacker finds
 * k blocks, where k has a negative binomial distribution. The attacker then makes up the missing
 * z − k blocks with the probability (q/p)^(z − k).
 *
 * @type {(q: number, z: number) => number}
 */
function exactRisk(q, z) {
  const logWays = logFactorial(2 * z - 1) - logFactorial(z) - logFactorial(z - 1);
  return risk(q, z, logWays + z * Math.log(q * (1 - q)), (k) => (q * (k + z)) / (k + 1));
}

/** The risk if k has a Poisson distribution, as in §11. @type {(q: number, z: number) => number} */
function estimatedRisk(q, z) {
  const lambda = (z * q) / (1 - q);
  return risk(q, z, z * Math.log(lambda) - lambda - logFactorial(z), (k) => lambda / (k + 1));
}

/**
 * Sums, over k, the probability that the attacker finds k blocks and then catches up.
 *
 * The terms are largest near k = z, so the sum runs outwards from there. A sum from k = 0 would
 * underflow for a large z, and a subtraction from 1 would lose the digits of a small risk.
 *
 * @param {number} q
 * @param {number} z
 * @param {number} logLevel The logarithm of the probability that k = z.
 * @param {(k: number) => number} ratio The probability of k + 1 blocks, divided by that of k.
 */
function risk(q, z, logLevel, ratio) {
  if (z === 0 || q >= 0.5) return 1;
  const negligible = 1e-12;
  let sum = 1;
  let above = 1;
  let below = 1;
  for (let distance = 1; above + below > negligible; distance++) {
    above *= ratio(z + distance - 1);
    below *= distance > z ? 0 : q / (1 - q) / ratio(z - distance);
    sum += above + below;
  }
  return sum * Math.exp(logLevel);
}

/** Returns ln n!, by Stirling's series for a large n. @type {(n: number) => number} */
function logFactorial(n) {
  if (n < 20) return n < 2 ? 0 : Math.log(n) + logFactorial(n - 1);
  return n * Math.log(n) - n + Math.log(2 * Math.PI * n) / 2 + 1 / (12 * n) - 1 / (360 * n * n * n);
}

/** Returns the least z for which §11 gives a risk below 0.1 %, if any. @param {number} q */
function confirmationsNeeded(q) {
  if (q >= 0.5) return null;
  let tooFew = 0;
  for (let stride = 8192; stride >= 1; stride /= 2) {
    if (estimatedRisk(q, tooFew + stride) >= 0.001) tooFew += stride;
  }
  return tooFew + 1;
}

// #endregion

// #region Pictures

/** @import { Body, Card, Cell, DrawnRun, Figure, Topology } from "quorum-playground/program" */
/** @typedef {Block & { power?: number, miners?: string[] }} DrawnBlock With `power`, not yet found. */

const HONEST_TONE = 0;
const SHOP_TONE = 1;
const ATTACKER_TONE = 3;
const NEUTRAL_TONE = 4;
const COLUMNS_MIN = 2;
const COLUMNS_MAX = 6;
const ATTACK_PHASES = {
  none: "not mining",
  preparing: "mines a head start",
  racing: "mines in secret",
  published: "has published",
  abandoned: "has given up",
};

/** Names the tip with its miner, which tells the sides of a fork apart. @param {State} state */
function describeTip(state) {
  return state.tip === GENESIS ? "height 0" : `height ${heightOf(state)}, by ${minerOf(state.tip)}`;
}

/** @type {(count: number, noun: string) => string} */
function counted(count, noun) {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** @param {number} lead */
function standing(lead) {
  if (lead === 0) return "level with the public chain";
  return `${counted(Math.abs(lead), "block")} ${lead > 0 ? "ahead" : "behind"}`;
}

/** @param {number} share */
function percent(share, digits = 2) {
  return share < 1e-4 ? "< 0.01 %" : `${Number((100 * share).toPrecision(digits))} %`;
}

/** @param {string} blockId */
function toneOf(blockId) {
  return minerOf(blockId) === ATTACKER ? ATTACKER_TONE : HONEST_TONE;
}

/** @type {(node: Node<State>, oldTip: string) => void} */
function explainTip(node, oldTip) {
  const kept = new Set(chainOf(node.state).map(({ id }) => id));
  const dropped = chainOf(node.state, oldTip).filter(({ id }) => !kept.has(id));
  if (node.state.tip === oldTip) {
    node.why("keeps its tip, because the new branch is not longer", NETWORK);
  } else if (dropped.length > 0) {
    const sentence = node.state.attack === "racing"
      ? `learns of another public branch, which replaces ${dropped.length} of the public blocks`
      : `switches to another branch, and drops ${dropped.length} of the blocks in its chain`;
    node.why(sentence, NETWORK, { lost: "branch dropped" });
  } else if (node.id === ATTACKER) {
    node.why(`learns that the public chain has reached height ${heightOf(node.state)}`, NETWORK);
  } else {
    node.why(`extends its chain to height ${heightOf(node.state)}`, NETWORK);
  }
}

/** @param {Body} body */
function label({ type, blocks, receiver }) {
  if (type === "payment") return { text: `coin to ${receiver}` };
  if (type !== "blocks") return { text: type === "fetch" ? "fetch chain" : type };
  const last = blocks.at(-1);
  const tone = toneOf(last.id);
  if (blocks.length > 1) return { text: `blocks ${blocks[0].height} to ${last.height}`, tone };
  return { text: `block ${last.height} by ${minerOf(last.id)}`, tone };
}

/** @param {Body} body */
function fields({ blocks, tip, receiver }) {
  const name = (/** @type {string} */ id) => {
    return id === GENESIS ? "the genesis block" : `block ${id.split("/")[1]} by ${minerOf(id)}`;
  };
  if (!blocks?.length) return { "pays the coin to": receiver, "wants the chain up to": tip && name(tip) };
  const paid = blocks.flatMap((/** @type {Block} */ { pays }) => pays);
  return {
    carries: name(blocks[0].id),
    "up to": blocks.length > 1 ? name(blocks.at(-1).id) : undefined,
    "built on": blocks[0].parent && name(blocks[0].parent),
    "pays the coin to": paid.join(" and ") || "nobody",
  };
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Topology} */
function topology(nodes, { params }) {
  const ids = nodes.map(({ id }) => id);
  return {
    cards: nodes.map((node) => card(node, params)),
    links: ids.flatMap((id, index) => ids.slice(0, index).map((peer) => [peer, id])),
  };
}

/** @type {(node: Snapshot<State>, params: Node["params"]) => Card} */
function card({ id, state }, params) {
  const value = describeTip(state);
  if (id === SHOP) {
    const count = confirmations(state, SHOP);
    const counter = { text: "confirmations", count, needed: params.z, tone: SHOP_TONE };
    const role = state.shipped ? "has shipped" : "has not shipped";
    const canShip = !state.shipped && params.z <= params.height;
    return { name: "shop", role, value, counter: count > 0 && canShip ? counter : null };
  }
  const role = `${percent(shareOf(id, params), 3)} of power`;
  // Mining is memoryless: no miner is closer to a block than another.
  if (id !== ATTACKER) return { name: "miner", role, value, tone: HONEST_TONE, hideTimers: true };
  const idle = state.attack === "none" ? `${params.q} %, not mining` : ATTACK_PHASES[state.attack];
  return {
    name: "attacker",
    role: isAttacking(state) ? role : idle,
    value: state.attack === "racing" ? `secret height ${secretHeightOf(state)}` : value,
    tone: ATTACKER_TONE,
    byzantine: state.attack !== "none",
    hideTimers: true,
  };
}

/** @param {State} state */
function isAttacking({ attack }) {
  return attack === "preparing" || attack === "racing";
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => Figure[]} */
function figure(nodes, run) {
  /** @type {Record<string, DrawnBlock>} */
  const blocks = Object.assign({}, ...nodes.map(({ state }) => state.blocks));
  for (const block of [...(nodes[0]?.state.secret ?? []), ...nextBlocks(nodes, run)]) {
    blocks[block.id] = block;
  }
  const heights = shownHeights(nodes, blocks, run.example?.data ?? []);
  const isFaulty = run.params.noValidation || run.params.newestBlock;
  const hasRace = nodes[0]?.state.attack !== "none" && !isFaulty;
  return [
    treeFigure(nodes, run, blocks, heights),
    hasRace ? riskFigure(nodes, run.params) : chainsFigure(nodes.slice(1), heights),
  ];
}

/**
 * Returns the blocks that miners are trying to find, each with the power that works on the block.
 *
 * @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => DrawnBlock[]}
 */
function nextBlocks(nodes, { params, paused }) {
  /** @type {Record<string, DrawnBlock>} */
  const next = {};
  const parentsOfTips = nodes.map(({ state }) => state.blocks[state.tip]?.parent);
  for (const { id: miner, up, state } of nodes) {
    const parent = state.secret.at(-1) ?? state.blocks[state.tip];
    const isMiner = miner === ATTACKER ? isAttacking(state) : miner !== SHOP;
    if (!isMiner || !up || paused.includes(miner)) continue;
    if (!parent || parent.height >= params.height) continue;
    // Leave out a miner that is one block behind, or every block in flight would add a row.
    if (miner !== ATTACKER && parentsOfTips.includes(parent.id)) continue;
    const id = `${miner === ATTACKER ? ATTACKER : "honest"}/after ${parent.id}`;
    const power = (next[id]?.power ?? 0) + shareOf(miner, params);
    const miners = [...(next[id]?.miners ?? []), miner];
    next[id] = { id, parent: parent.id, height: parent.height + 1, pays: [], power, miners };
  }
  return Object.values(next);
}

/**
 * Chooses the columns: first the red blocks, the tips and the payments, and then the latest blocks.
 *
 * @type {(nodes: Snapshot<State>[], blocks: Record<string, DrawnBlock>, red: string[]) => number[]}
 */
function shownHeights(nodes, blocks, red) {
  const all = Object.values(blocks);
  const heightsOf = (/** @type {string[]} */ ids) => ids.map((id) => blocks[id]?.height ?? 0);
  const top = Math.max(COLUMNS_MIN - 1, ...all.map(({ height }) => height));
  const payments = heightsOf(payingBlocks(all));
  const wanted = new Set([
    ...heightsOf(red),
    ...heightsOf(nodes.map(({ state }) => state.secret.at(-1)?.id ?? state.tip)),
    ...payments,
    ...payments.map((height) => height - 1),
    ...all.filter(({ power }) => power).map(({ height }) => height),
    ...Array.from({ length: COLUMNS_MAX }, (_, index) => Math.max(0, top - index)),
  ]);
  return [...wanted].slice(0, COLUMNS_MAX).sort((a, b) => a - b);
}

/**
 * Gives each block at the shown heights a place, and its nearest shown ancestor. The first child
 * continues its ancestor's row, and a new branch takes a free row.
 *
 * @param {Record<string, DrawnBlock>} blocks
 * @param {number[]} heights
 */
function placeBlocks(blocks, heights) {
  const age = (/** @type {DrawnBlock} */ { id, power }) =>
    power || minerOf(id) === ATTACKER ? Number.MAX_VALUE : timeOf(id);
  const shown = Object.values(blocks).filter(({ height }) => heights.includes(height));
  /** @type {{ id: string, column: number }[]} The last block of each row. */
  const ends = [];
  return shown.sort((a, b) => a.height - b.height || age(a) - age(b)).map((block) => {
    const column = heights.indexOf(block.height);
    let ancestor = blocks[block.parent ?? ""];
    while (ancestor && !heights.includes(ancestor.height)) ancestor = blocks[ancestor.parent ?? ""];
    const beginsAttack = minerOf(block.id) === ATTACKER && minerOf(ancestor?.id ?? "") !== ATTACKER;
    const continued = beginsAttack ? -1 : ends.findIndex(({ id }) => id === ancestor?.id);
    const free = ends.findIndex((end, row) => row > 0 && end.column < column - 1);
    const row = [continued, free].find((index) => index >= 0) ?? Math.min(ends.length, 31);
    ends[row] = { id: block.id, column };
    return { block, ancestor, column, row };
  });
}

/** @type {(block: DrawnBlock, look: Cell["look"]) => Cell} */
function blockCell({ id, pays, power, miners = [] }, look) {
  const tone = toneOf(id);
  if (power) {
    const text = miners.length > 2 ? `${miners.length} miners` : miners.join(", ");
    return { text, note: `${percent(power, 3)} of power`, look: "pending", tone };
  }
  const note = pays.length > 0 ? `coin to ${pays.join(", ")}` : "";
  return { text: id === GENESIS ? id : `by ${minerOf(id)}`, note, look, tone };
}

/**
 * Says whether a block is among the z confirmations that the shop needs on the block's branch.
 *
 * @type {(blocks: Record<string, Block>, block: Block, z: number) => string}
 */
function confirmationNote(blocks, block, z) {
  const payment = chainOf({ blocks, tip: block.id }).find(({ pays }) => pays.includes(SHOP));
  const count = payment ? block.height - payment.height + 1 : Infinity;
  if (count > z) return "";
  return count === z ? "enough to ship" : `confirms, ${count} of ${z}`;
}

/** Returns the ids of the blocks in the chains of these nodes. @param {Snapshot<State>[]} nodes */
function followedBy(nodes) {
  return new Set([GENESIS, ...nodes.flatMap(({ state }) => chainOf(state).map(({ id }) => id))]);
}

/**
 * @param {Snapshot<State>[]} nodes
 * @param {DrawnRun<State>} run
 * @param {Record<string, DrawnBlock>} blocks
 * @param {number[]} heights
 * @returns {Figure}
 */
function treeFigure(nodes, run, blocks, heights) {
  const honest = nodes.slice(1);
  const secret = nodes[0]?.state.secret ?? [];
  const accepted = followedBy(honest.slice(0, 1));
  const followed = followedBy(nodes);
  /** @type {(block: Block) => Cell["look"]} */
  const lookOf = (block) => {
    if (run.example?.data?.includes(block.id)) return "harm";
    if (accepted.has(block.id)) return "solid";
    return followed.has(block.id) || secret.includes(block) ? "outline" : "struck";
  };
  const tagOf = (/** @type {Block} */ block) => {
    const followers = honest.filter(({ state }) => state.tip === block.id).map(({ id }) => id);
    if (followers.length === honest.length) return "▲ all";
    if (followers.length > 0) return `▲ ${followers.join(" ")}`;
    if (secret.includes(block)) return "secret";
    if (lookOf(block) !== "harm") return "";
    if (accepted.has(block.id)) return "in shop's chain";
    return followed.has(block.id) ? "" : "discarded";
  };
  const places = placeBlocks(blocks, heights);
  const boxes = places.map(({ block, column, row }) => {
    const cell = blockCell(block, lookOf(block));
    const note = cell.note || confirmationNote(blocks, block, run.params.z);
    return { ...cell, note, id: block.id, tag: tagOf(block), column, row };
  });
  const edges = places.flatMap(({ block, ancestor }) => {
    /** @type {Cell["look"]} */
    const look = ancestor?.id === block.parent ? "outline" : "struck";
    return ancestor ? [{ from: block.id, to: ancestor.id, look }] : [];
  });
  const hasGap = edges.some(({ look }) => look === "struck");
  /** @type {Cell[]} */
  const legend = [
    { text: "in the shop's chain: honest", look: "solid", tone: HONEST_TONE },
    { text: `in the shop's chain: by ${ATTACKER}`, look: "solid", tone: ATTACKER_TONE },
    { text: "outside the shop's chain", look: "outline", tone: NEUTRAL_TONE },
    { text: "being mined (not shown if one block behind)", look: "pending", tone: NEUTRAL_TONE },
    { text: "discarded", look: "struck" },
  ];
  return {
    title: "Each block points to its parent. ▲ marks the honest nodes’ tips",
    graph: {
      columns: heights.map(headingOf),
      rows: Array(Math.max(0, ...places.map(({ row }) => row)) + 1).fill(""),
      nodes: boxes,
      edges,
      edgeLegend: hasGap ? [{ text: "blocks left out", look: "struck" }] : [],
    },
    legend: legend.filter((key) => boxes.some(({ look, tone }) => look === key.look && (look !== "solid" || tone === key.tone))),
    conclusion: conclusion(nodes, run),
    harmful: run.example !== null,
  };
}

/** Dots mark a gap before the column. @type {(height: number, index: number, all: number[]) => string} */
function headingOf(height, index, all) {
  if (index === 0) return `height ${height}`;
  return all[index - 1] === height - 1 ? String(height) : `… ${height}`;
}

/** @type {(honest: Snapshot<State>[], heights: number[]) => Figure} */
function chainsFigure(honest, heights) {
  const accepted = followedBy(honest.slice(0, 1));
  const rows = honest.map(({ id, state }) => {
    const chain = [state.blocks[GENESIS], ...chainOf(state)];
    const cells = heights.map((height) => {
      const block = chain[height];
      if (!block) return null;
      return { ...blockCell(block, accepted.has(block.id) ? "solid" : "outline"), note: "" };
    });
    return { text: id, cells };
  });
  const title = "The chain that each honest node follows";
  return { title, grid: { heading: "height", columns: heights, rows } };
}

/** @type {(nodes: Snapshot<State>[], params: Node["params"]) => Figure} */
function riskFigure(nodes, { q, z }) {
  // From half of the power on, every z gives 100 %, so the table compares shares instead.
  const isCertain = q >= 50;
  const counts = [...new Set([z, 1, 6, 10, 2])].slice(0, 4).sort((a, b) => a - b);
  const cases = isCertain
    ? [10, 30, 45, q].map((share) => ({ heading: `q = ${share} %`, share, count: z }))
    : counts.map((count) => ({ heading: `z = ${count}`, share: q, count }));
  /** @type {(formula: typeof exactRisk) => Cell[]} */
  const cells = (formula) =>
    cases.map(({ share, count }) => ({
      text: percent(formula(share / 100, count)),
      look: share === q && count === z ? "solid" : "outline",
      tone: ATTACKER_TONE,
    }));
  const rows = [
    { text: "Rosenfeld", note: "exact", cells: cells(exactRisk) },
    { text: "Nakamoto", note: "estimate", cells: cells(estimatedRisk) },
  ];
  return {
    title: isCertain
      ? `How often a share q of the power beats ${counted(z, "confirmation")}`
      : `How often ${q} % of the power beats z confirmations`,
    grid: { columns: cases.map(({ heading }) => heading), rows, wraps: true },
    conclusion: `${oddsOf(nodes, q)} in an endless race without faults.`,
  };
}

/**
 * Words the attacker's chance. Once the shop has shipped, the chance depends only on the lead.
 *
 * @type {(nodes: Snapshot<State>[], q: number) => string}
 */
function oddsOf(nodes, q) {
  const [attacker, shop] = nodes.map(({ state }) => state);
  const missing = 1 - leadOf(nodes);
  if (attacker?.attack !== "racing" || !shop?.shipped || missing < 1) {
    return "Filled: this attack’s initial chance";
  }
  const chance = percent(catchUpChance(q / 100, missing));
  return `To lead, a1 must gain ${counted(missing, "block")}: a chance of ${chance}`;
}

/** Returns how far the secret branch is ahead of every public chain. @param {Snapshot<State>[]} nodes */
function leadOf(nodes) {
  const states = nodes.map(({ state }) => state);
  return Math.max(...states.map(secretHeightOf)) - Math.max(...states.map(heightOf));
}

/** @type {(nodes: Snapshot<State>[], run: DrawnRun<State>) => string} */
function conclusion(nodes, { current, example, params }) {
  if (example) {
    const blocks = nodes.flatMap(({ state }) => Object.values(state.blocks));
    const isUnmined = example.name === "reversed-payment" && !blocks.some(({ pays }) => pays.includes(SHOP));
    return `At step ${example.step}: ${example.text}.${isUnmined ? " The payment to s1 is in no block." : ""}`;
  }
  const [attacker, shop] = /** @type {[State, State]} */ (nodes.map(({ state }) => state));
  if (attacker.attack === "preparing") return "a1 has no secret block yet, and has not paid the shop.";
  const hasJustMined = current?.before.attack === "racing" && !current.body;
  const race = {
    none: agreement(nodes.slice(1)),
    racing: `The secret branch is ${standing(leadOf(nodes))}.`,
    published: hasJustMined ? "a1 at once publishes its branch, with the new block." : "a1 has published its branch.",
    abandoned: "a1 has given up.",
  }[attacker.attack];
  if (!attacker.payments.includes(SHOP)) return race;
  if (params.z === 0 && !shop.shipped) return `The shop has not heard of the payment yet. ${race}`;
  const count = counted(confirmations(shop, SHOP), "confirmation");
  return `The shop has ${count}, and ${shop.shipped ? "has shipped" : `needs ${params.z}`}. ${race}`;
}

/** @param {Snapshot<State>[]} honest */
function agreement(honest) {
  if (hasFork(honest)) return "There is a fork: honest nodes follow different branches.";
  const top = Math.max(...honest.map(({ state }) => heightOf(state)));
  const behind = honest.filter(({ state }) => heightOf(state) < top).map(({ id }) => id);
  if (behind.length === 0) return "All honest nodes follow the same chain.";
  return `${behind.join(", ")} ${behind.length === 1 ? "is" : "are"} not yet at height ${top}.`;
}

// #endregion

// #region Inspector

/** @import { Inspection, Panel } from "quorum-playground/program" */

/** @type {(node: Snapshot<State>, run: DrawnRun<State>) => Inspection} */
function inspect({ id, state }, { params }) {
  const chain = chainOf(state);
  const others = Object.values(state.blocks).filter((block) => block.parent && !chain.includes(block));
  const facts = {
    Tip: describeTip(state),
    "Coin paid to": paymentsIn(state).join(" and ") || "nobody",
    "Blocks on other branches": others.length,
  };
  const common = [
    { title: "Chain", durable: true, facts },
    { ...blocksPanel("Latest blocks", chain), durable: true },
  ];
  if (id === SHOP) {
    const count = confirmations(state, SHOP);
    const sale = { Confirmations: count, Needed: params.z, Shipped: state.shipped };
    return { role: "shop", panels: [{ title: "Sale", durable: true, facts: sale }, ...common] };
  }
  const power = { "Share of power": percent(shareOf(id, params), 3) };
  const payments = state.payments.map((receiver) => `to ${receiver}`).join(", then ") || null;
  if (id !== ATTACKER) {
    const mining = { ...power, "Payments heard of": payments };
    return { role: "miner", panels: [{ title: "Mining", durable: true, facts: mining }, ...common] };
  }
  const purchase = { "Payments announced": payments, "Has the goods": state.shipped };
  const panels = [
    { title: "Attack", facts: { Phase: ATTACK_PHASES[state.attack], ...power } },
    ...(state.secret.length > 0 ? [blocksPanel("Latest secret blocks", state.secret)] : []),
    { title: "Purchase", durable: true, facts: purchase },
  ];
  return { role: "attacker", panels: [...panels, ...common] };
}

/** @type {(title: string, chain: Block[]) => Panel} */
function blocksPanel(title, chain) {
  const rows = chain.slice(-COLUMNS_MAX).map(({ id, height, pays }) => {
    return [height, minerOf(id), pays.length > 0 ? `to ${pays.join(" and ")}` : null];
  });
  return { title, columns: ["Height", "Miner", "Payment"], rows };
}

// #endregion

// #region Questions

/** @returns {import("quorum-playground/program").Question[]} */
function questions() {
  const byChance = { faults: 0, operations: 0, randomRuns: 30, steps: 80, maxStates: 0 };
  /** @type {import("quorum-playground/program").Question["bounds"]} */
  const withCuts = { ...byChance, faults: 1, allow: ["cut"], randomRuns: 20, steps: 40 };
  const twoPayments = ["a1 pays shop", "a1 pays itself"];
  return [
    {
      id: "minority-attack",
      question: "Can an attacker with 30 % of the power undo a payment with two confirmations?",
      keywords: "double spend, reversal, 51 %, majority, finality, reorganisation",
      start: ["a1 attacks"],
      condition: "attack of a1 is published",
      bounds: byChance,
      outcome: "the attacker publishes a longer branch, in which it pays itself",
      yes: `It needs only luck. More confirmations make that exponentially less likely, but never
        impossible.`,
    },
    {
      id: "honest-fork",
      question: "Can an honest node have to drop blocks, without any attacker?",
      keywords: "fork, stale, orphan, reorganisation, partition, branch",
      start: ["cut m1, s1 | others", "fire m1 mine", "run 100 ms", "heal"],
      condition: "a server switches to another branch",
      bounds: byChance,
      outcome: "a node switches to a longer branch",
      yes: `Miners that have not heard of a block build beside it, and only one branch can stay the
        longest.`,
    },
    {
      id: "double-spend",
      question: "Can one chain spend the coin twice?",
      keywords: "conflicting payments, validation, invalid block, both",
      start: twoPayments,
      condition: "no-double-spend has failed",
      bounds: withCuts,
      no: `Every node checks a block against its ancestors. Conflicting payments can only be on
        different branches.`,
    },
    {
      id: "no-validation",
      question: "Without validation, can one chain spend the coin twice?",
      keywords: "conflicting payments, invalid block, variant",
      with: "noValidation on",
      start: twoPayments,
      condition: "no-double-spend has failed",
      bounds: byChance,
      yes: "Proof of work only orders the payments. It is validation that refuses the second.",
    },
    {
      id: "minority-side",
      question: "Can the minority side of a partition confirm a payment?",
      keywords: "availability, CAP, quorum, cut off, eclipse, ship",
      start: ["a1 pays shop", "run 100 ms", "cut m1, s1 | others"],
      condition: "shipped of s1 is true",
      bounds: byChance,
      outcome: "the shop ships, although it hears only one miner",
      yes: `There is no quorum. The smaller side only mines more slowly, and its blocks may be
        dropped later.`,
    },
    {
      id: "shorter-chain",
      question: "Can a node follow a shorter chain than one that it knows?",
      keywords: "longest chain rule, fork choice, tip, late block",
      condition: "longest-chain has failed",
      bounds: withCuts,
      no: "A node moves its tip only to a higher block, and does so whenever it accepts one.",
    },
  ];
}

// #endregion
