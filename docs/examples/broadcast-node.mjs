// A node for `quorum maelstrom test -w broadcast`. It sends each value to all other nodes: once, or, with the argument `retry`,
// until they acknowledge it.

import { argv, stderr, stdin, stdout } from "node:process";
import { createInterface } from "node:readline";
import { setInterval } from "node:timers";

let name = "";
/** @type {Set<number>} */
const values = new Set();
/** @type {Map<string, Set<number>>} The values that each other node has not acknowledged. */
const unacknowledged = new Map();

/**
 * @param {string} dest
 * @param {object} body
 */
function send(dest, body) {
  stdout.write(JSON.stringify({ src: name, dest, body }) + "\n");
}

createInterface({ input: stdin }).on("line", (line) => {
  const { src, body } = JSON.parse(line);
  const reply = (fields = {}) => send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields });
  switch (body.type) {
    case "init":
      name = body.node_id;
      for (const node of body.node_ids) if (node !== name) unacknowledged.set(node, new Set());
      return reply();
    case "topology":
      return reply();
    case "read":
      return reply({ messages: [...values] });
    case "broadcast":
      values.add(body.message);
      for (const [node, pending] of unacknowledged) {
        pending.add(body.message);
        send(node, { type: "gossip", messages: [body.message] });
      }
      return reply();
    case "gossip":
      stderr.write(`got ${body.messages} from ${src}\n`);
      for (const value of body.messages) values.add(value);
      return reply({ messages: body.messages });
    case "gossip_ok":
      for (const value of body.messages) unacknowledged.get(src)?.delete(value);
  }
});

if (argv.includes("retry")) {
  setInterval(() => {
    for (const [node, pending] of unacknowledged) {
      if (pending.size > 0) send(node, { type: "gossip", messages: [...pending] });
    }
  }, 500);
}
