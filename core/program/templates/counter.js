// A counter in a key-value service. An addition reads the sum, and starts again if another one has changed it meanwhile.
// Each call has the client's request as its context, so the nodes need no state. A duplicated swap could add twice.

const KEY_DOES_NOT_EXIST = 20;
const TIMEOUT_MS = 1000;

/** @type {import("quorum-playground/program").Program} */
export default {
  title: "Counter in a store",
  workload: "pn-counter",
  services: ["lin-kv"],
  on: {
    add: readSum,
    read: readSum,
    read_ok: (node, msg, request) => proceed(node, request, msg.value),
    cas_ok: (node, msg, request) => node.reply(request),
    error: (node, msg, request) => (msg.code === KEY_DOES_NOT_EXIST ? proceed(node, request, 0) : readSum(node, request)),
  },
  timeouts: {
    read: (node, { context }) => readSum(node, context),
    // The swap may have happened, so a retry could add twice. Code 0 tells the client that the outcome is unknown.
    cas: (node, { context }) => node.reply(context, { type: "error", code: 0 }),
  },
};

/** @import { Message, Node } from "quorum-playground/program" */

/** @type {(node: Node, request: Message) => void} */
function readSum(node, request) {
  node.call("lin-kv", { type: "read", key: "sum" }, TIMEOUT_MS, request);
}

/** @type {(node: Node, request: Message, sum: number) => void} */
function proceed(node, request, sum) {
  if (request.type === "read") return node.reply(request, { value: sum });
  node.call("lin-kv", { type: "cas", key: "sum", from: sum, to: sum + request.delta, create_if_not_exists: true }, TIMEOUT_MS, request);
}
