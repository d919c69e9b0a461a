// A counter in a key-value service. An addition reads the sum, and starts again if another one has changed it meanwhile.
// Each request to the service has the client's request as its id, so the nodes need no state. Duplicated messages would add twice.

/** @type {import("quorum-playground/program").Program} */
export default {
  title: "Counter in a store",
  workload: "pn-counter",
  services: ["lin-kv"],
  on: {
    add: readSum,
    read: readSum,
    read_ok(node, msg) {
      proceed(node, msg.in_reply_to, msg.value);
    },
    cas_ok(node, msg) {
      node.reply(msg.in_reply_to);
    },
    error(node, msg) {
      if (msg.code === KEY_DOES_NOT_EXIST) proceed(node, msg.in_reply_to, 0);
      else readSum(node, msg.in_reply_to);
    },
  },
};

const KEY_DOES_NOT_EXIST = 20;

/** @import { Message, Node } from "quorum-playground/program" */

/** @type {(node: Node, request: Message) => void} */
function readSum(node, request) {
  node.send("lin-kv", { type: "read", key: "sum", msg_id: request });
}

/** @type {(node: Node, request: Message, sum: number) => void} */
function proceed(node, request, sum) {
  if (request.type === "read") return node.reply(request, { value: sum });
  node.send("lin-kv", { type: "cas", key: "sum", from: sum, to: sum + request.delta, create_if_not_exists: true, msg_id: request });
}
