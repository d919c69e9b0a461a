/* global console, structuredClone */

export default {
  fifo: true,
  state: { copy: null },
  start: (node) => node.setTimer("tick", 10),
  timers: {
    tick(node) {
      if (node.id === "n2") throw new Error("stop");
      node.state.copy = structuredClone({ root: Math.pow(2, 0.5), entries: [...new Map([[1, JSON.parse("[2]")]])] });
      console.log(node.state.copy);
    },
  },
  always: { anything: () => true },
  assumes: { "nobody crashes": { never: ["crash"] } },
  scenarios: { first: "run 20 ms\ncrash n3" },
};
