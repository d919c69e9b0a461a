// The `node` that a handler gets. `program.d.ts` describes it, and `src/call.rs` reads its effects.

/* exported NODE, endHandler, runHandler */
/* global HOOKS, exceed, fail, isRecord, keysOf, paramsOf, parse, stateOf, stringify, toJson */

const SENDS_MAX = 1000;
const LOGS_MAX = 20;
const WEIGHTS = ["ordinary", "key", "routine"];
const TIMER_MS_MAX = 3_600_000;
/** The number of a call's random numbers that the simulator draws one by one. It draws a seed for the others. */
const CHOICES_MAX = 3;
const SEEDS = 2 ** 31;
/** The missing input of a handler that reads its clock. Any other is the number of options of a random choice. */
const CLOCK = 0;

/**
 * @typedef {object} Setup What all calls of a run share.
 * @property {string[]} nodes
 * @property {string[]} services
 * @property {boolean} hasClients
 * @property {Record<string, unknown>} params
 *
 * @typedef {object} Call
 * @property {any} definition
 * @property {Setup} setup
 * @property {string} id
 * @property {number[]} answers The simulator's answers that have not been used.
 * @property {number} choices
 * @property {number} [seed]
 * @property {number} [now]
 * @property {{ missingInput?: number, sent: [string, string, string][], timers: [string, number[]?][], logs: string[], whys?: string[][] }} effects
 */

/** @type {Call | undefined} */
let running;

/** Forgets the running handler. An interrupt skips `finally`, so each call also begins with this. */
function endHandler() {
  running = undefined;
}

function current() {
  return running ?? fail("only a handler can send, set timers, read the clock or draw random numbers");
}

/**
 * Returns the simulator's next answer. If there is none, the call is abandoned, and the simulator repeats it with one more.
 *
 * @param {number} missingInput
 */
function ask(missingInput) {
  const { answers, effects } = current();
  if (answers.length === 0) effects.missingInput ??= missingInput;
  return answers.shift() ?? fail("the call is abandoned");
}

/** Returns the next number of a Weyl sequence, mixed by MurmurHash3's finaliser, as a fraction. */
function nextFraction() {
  const call = current();
  let bits = (call.seed = ((call.seed ?? ask(SEEDS)) + 0x9e3779b9) | 0);
  bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
  bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
  return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
}

/**
 * @param {string} name
 * @param {number[]} [delayUs]
 */
function changeTimer(name, delayUs) {
  const { definition, effects } = current();
  if (!Object.hasOwn(definition.timers ?? {}, name)) fail(`there is no handler timers.${name}`);
  effects.timers.push([String(name), delayUs]);
}

/**
 * Sends a message, and returns its JSON.
 *
 * @param {string} to
 * @param {unknown} body
 * @param {string} [json] The JSON, if the same message has just been sent to another node.
 */
function send(to, body, json) {
  const { definition, setup, effects } = current();
  if (!isRecord(body) || typeof body.type !== "string") fail(`wanted a message such as { type: "ping" }`);
  if (setup.nodes.includes(to)) {
    if (!Object.hasOwn(definition.on ?? {}, body.type)) fail(`there is no handler on.${body.type} for this message`);
  } else if (setup.services.includes(to)) {
    if (!["read", "write", "cas"].includes(body.type)) fail(`${to} takes read, write and cas, not ${body.type}`);
  } else if (to !== "client" || !setup.hasClients) {
    fail(`there is no node ${JSON.stringify(to)}: wanted one of ${[...setup.nodes, ...setup.services].join(", ")}`);
  }
  if (effects.sent.length === SENDS_MAX) exceed(`it sends more than ${SENDS_MAX} messages in one step`);
  json ??= toJson(body, "message");
  effects.sent.push([to, body.type, json]);
  return json;
}

/** @type {import("../program.js").Actions} */
const NODE = {
  send(to, body) {
    send(to, body);
  },
  broadcast(body) {
    const { setup, id } = current();
    let json;
    for (const to of setup.nodes) if (to !== id) json = send(to, body, json);
  },
  reply(request, body) {
    if (typeof request?.src !== "string") fail("wanted the received message first, as in node.reply(msg, { value: 1 })");
    if (body !== undefined && !isRecord(body)) fail("wanted the reply's fields as an object, as in node.reply(msg, { value: 1 })");
    send(request.src, { type: `${request.type}_ok`, ...body, in_reply_to: request.msg_id });
  },
  setTimer(name, minMs, maxMs = minMs) {
    if (!(1 <= minMs && +minMs <= +maxMs && maxMs <= TIMER_MS_MAX)) {
      fail(`wanted a delay from 1 to ${TIMER_MS_MAX} ms, or two with the shorter first, not ${[...new Set([minMs, maxMs])].map(String)}`);
    }
    changeTimer(name, [Math.round(minMs * 1000), Math.round(maxMs * 1000)]);
  },
  clearTimer(name) {
    changeTimer(name);
  },
  now() {
    return (current().now ??= ask(CLOCK) / 1000);
  },
  random(count) {
    if (count === undefined) return nextFraction();
    if (!Number.isInteger(count) || count < 1 || count > SEEDS) fail(`wanted a whole number of options from 1 to ${SEEDS}, not ${count}`);
    return current().choices++ < CHOICES_MAX ? ask(count) : Math.floor(nextFraction() * count);
  },
  why(text, section = "the program", weight = "ordinary") {
    if (typeof text !== "string" || typeof section !== "string") fail(`wanted a reason and its source, as in node.why("votes", "§5.2")`);
    if (!WEIGHTS.includes(weight)) fail(`there is no weight ${stringify(weight)}: wanted one of ${WEIGHTS.join(", ")}`);
    const whys = (current().effects.whys ??= []);
    if (whys.length < LOGS_MAX) whys.push([text.toWellFormed(), section.toWellFormed(), weight]);
  },
  log(...values) {
    const logs = running?.effects.logs;
    if (!logs || logs.length > LOGS_MAX) return;
    const words = values.map((value) => (typeof value === "object" ? JSON.stringify(value) : String(value)));
    logs.push(logs.length === LOGS_MAX ? "(further lines are left out)" : words.join(" ").toWellFormed());
  },
};

/**
 * Runs a handler. Returns its effects as a line of JSON, and then a line for each field of the new state.
 *
 * @param {any} definition
 * @param {string} input
 */
function runHandler(definition, input) {
  /** @type {[Setup, string, string, string, unknown[], any, string, number[]]} */
  const [setup, id, group, name, fields, message, src, answers] = parse(input);
  const declared = definition.state ?? {};
  const names = keysOf(declared);
  const peers = setup.nodes.filter((own) => own !== id);
  const node = { __proto__: NODE, id, nodes: [...setup.nodes], peers, params: paramsOf(setup.params), state: stateOf(names, fields) };
  const keyCount = keysOf(node).length;
  const handler = group ? definition[group][name] : definition[name];
  /** @type {Call["effects"]} */
  const effects = { sent: [], timers: [], logs: [] };
  running = { definition, setup, id, answers, choices: 0, effects };
  try {
    if (message) message.src = src;
    handler(node, message);
  } catch (error) {
    if (effects.missingInput === undefined) {
      if (!(error instanceof Error) || error.message in HOOKS.limits) throw error;
      // What it has logged so far helps to find the cause.
      const [text, stack] = [error.message, error.stack].map((own) => String(own).toWellFormed());
      return stringify({ logs: effects.logs, thrown: { message: text, stack } });
    }
  } finally {
    endHandler();
  }
  if (effects.missingInput !== undefined) return JSON.stringify({ missingInput: effects.missingInput });
  const added = keysOf(node)[keyCount];
  if (added) fail(`it sets node.${added}, which would not last: use node.state.${added}`);
  for (const key in node.state) if (!Object.hasOwn(declared, key)) fail(`it sets state.${key}: declare that field under “state”`);
  let output = stringify(effects);
  for (const key of names) output += "\n" + toJson(node.state[key], "state." + key);
  return output;
}
