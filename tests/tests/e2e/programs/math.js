// Its state depends on the last digit of every function of Math.

export default {
  state: { results: [] },
  start: (node) => node.setTimer("tick", 1, 20),
  timers: {
    tick(node) {
      const names = Object.getOwnPropertyNames(Math).filter((name) => typeof Math[name] === "function" && name !== "sumPrecise");
      const [x, y] = [Math.random(), Math.random() * node.now()];
      const texts = names.sort().map((name) => `${Math[name](x, y)} ${Math[name](y, x)} ${x ** y}`);
      const hash = (sum, letter) => (sum * 31 + letter.charCodeAt(0)) | 0;
      node.state.results = texts.map((text, index) => [...text].reduce(hash, node.state.results[index] ?? 0));
      node.setTimer("tick", 1, 20);
    },
  },
};
