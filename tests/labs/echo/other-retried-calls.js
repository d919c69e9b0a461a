// A relay is a numbered call that carries the request as its context, and is repeated when it times out.
// The receiver keeps a set of numbers, so it appends each word once.
const TIMEOUT_MS = 250;

export default {
  title: "Echo",
  state: { heard: [], last: null, relayed: 0, seen: new Set() },
  on: {
    echo(node, msg) {
      node.reply(msg, { echo: msg.echo });
    },
    swap(node, msg) {
      const previous = node.state.last;
      node.state.last = msg.word;
      node.reply(msg, { previous });
    },
    relay(node, msg) {
      node.call(node.peers[0], { type: "tell", number: node.state.relayed++, word: msg.word }, TIMEOUT_MS, msg);
    },
    tell(node, msg) {
      const { heard, seen } = node.state;
      if (!seen.has(msg.number)) heard.push(msg.word);
      seen.add(msg.number);
      node.reply(msg);
    },
    tell_ok(node, _msg, request) {
      node.reply(request);
    },
  },
  timeouts: {
    tell(node, { to, body, context }) {
      node.call(to, body, TIMEOUT_MS, context);
    },
  },
};
