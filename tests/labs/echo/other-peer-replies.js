// A relay hands the client's request to the other node, which appends the word and answers the client itself.
export default {
  title: "Echo",
  state: { heard: [], words: [] },
  on: {
    echo(node, msg) {
      node.reply(msg, { echo: msg.echo });
    },
    swap(node, msg) {
      node.reply(msg, { previous: node.state.words.pop() ?? null });
      node.state.words.push(msg.word);
    },
    relay(node, msg) {
      node.broadcast({ type: "handover", request: msg });
    },
    handover(node, { request }) {
      node.state.heard.push(request.word);
      node.reply(request);
    },
  },
};
