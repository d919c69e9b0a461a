export default { state: { best: 0 }, on: { bid: (node, msg) => node.reply(msg) } };
