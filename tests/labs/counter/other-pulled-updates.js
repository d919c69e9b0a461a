// Each update is stored under its origin and number, and is sent to all nodes once.
// To repair losses, a node regularly tells the others its first gap for each origin, and gets the updates from there.
const PULL_MS = 400;

function firstGap(deltas) {
  let number = 0;
  while (number in deltas) number += 1;
  return number;
}

function pull(node) {
  const gaps = Object.fromEntries(node.nodes.map((origin) => [origin, firstGap(node.state.deltas[origin])]));
  node.broadcast({ type: "pull", gaps });
  node.setTimer("pull", PULL_MS);
}

export default {
  title: "A counter",
  state: { deltas: {} },
  durable: ["deltas"],
  start(node) {
    for (const origin of node.nodes) node.state.deltas[origin] ??= {};
    pull(node);
  },
  on: {
    add(node, msg) {
      const own = node.state.deltas[node.id];
      const number = firstGap(own);
      own[number] = msg.delta;
      node.broadcast({ type: "push", updates: [[node.id, number, msg.delta]] });
      node.reply(msg);
    },
    read(node, msg) {
      const all = Object.values(node.state.deltas).flatMap((deltas) => Object.values(deltas));
      node.reply(msg, { value: all.reduce((sum, delta) => sum + delta, 0) });
    },
    pull(node, { src, gaps }) {
      const updates = Object.entries(node.state.deltas)
        .flatMap(([origin, deltas]) => Object.entries(deltas).map(([key, delta]) => [origin, Number(key), delta]))
        .filter(([origin, number]) => number >= gaps[origin]);
      if (updates.length > 0) node.send(src, { type: "push", updates });
    },
    push(node, { updates }) {
      for (const [origin, number, delta] of updates) node.state.deltas[origin][number] = delta;
    },
  },
  timers: { pull },
};
