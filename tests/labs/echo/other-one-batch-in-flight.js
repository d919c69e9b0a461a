// Relays travel in batches, of which only one is in flight, so a confirmation needs no id.
// Requests that arrive in the meantime form the next batch.
function flush(node) {
  const { state } = node;
  if (state.sent.length > 0 || state.queued.length === 0) return;
  state.sent = state.queued.splice(0);
  node.send(node.peers[0], { type: "words", words: state.sent.map(({ word }) => word) });
}

export default {
  title: "Echo",
  state: { heard: [], previous: null, queued: [], sent: [] },
  on: {
    echo: (node, msg) => node.reply(msg, { echo: msg.echo }),
    swap(node, msg) {
      node.reply(msg, { previous: node.state.previous });
      node.state.previous = msg.word;
    },
    relay(node, msg) {
      node.state.queued.push(msg);
      flush(node);
    },
    words(node, { src, words }) {
      node.state.heard = node.state.heard.concat(words);
      node.send(src, { type: "done" });
    },
    done(node) {
      for (const request of node.state.sent.splice(0)) node.reply(request);
      flush(node);
    },
  },
};
