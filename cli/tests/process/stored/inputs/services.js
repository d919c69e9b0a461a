// Passes each request on to a key-value service.

const run = "n1 writes 0 2\nrun 50 ms\nn2 reads 0\nn3 cas 0 1 3\nn3 cas 1 1 3\nrun 50 ms";

export default {
  workload: "lin-kv",
  services: ["lin-kv", "seq-kv", "lww-kv"],
  params: { store: ["lin", "seq", "lww"], create: false },
  state: { requests: [] },
  on: { read: ask, write: ask, cas: ask, read_ok: answer, write_ok: answer, cas_ok: answer, error: answer },
  scenarios: { lin: run, seq: { run, params: { store: "seq", create: true } }, lww: { run, params: { store: "lww" } } },
};

function ask(node, msg) {
  node.send(`${node.params.store}-kv`, { ...msg, msg_id: node.state.requests.push(msg), create_if_not_exists: node.params.create });
}

function answer(node, { in_reply_to, type, value = null, code = null }) {
  node.reply(node.state.requests[in_reply_to - 1], { type, value, code });
}
