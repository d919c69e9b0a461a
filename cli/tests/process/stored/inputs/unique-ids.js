export default {
  workload: "unique-ids",
  state: { count: 0 },
  show: { figure: "timeline", headline: "count" },
  on: { generate: (node, msg) => node.reply(msg, { id: `${node.id}-${node.state.count++}` }) },
  scenarios: { first: "n1 generates\nn1 generates" },
};
