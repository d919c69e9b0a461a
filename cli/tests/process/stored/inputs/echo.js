export default {
  workload: "echo",
  faults: ["partition", "delay", "loss", "duplication", "crash"],
  tolerates: 1,
  on: { echo: (node, msg) => node.reply(msg, { echo: msg.echo }) },
  scenarios: { first: "n1 echo 7" },
};
