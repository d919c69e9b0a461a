// Its properties return histories with a stale read and with write skew, under several isolation levels.

/** @type {import("quorum-playground/program").Transaction[]} */
const stale = [
  { name: "T1", steps: [["r", "x", null], ["w", "y", 1]], outcome: "committed", start: 0, end: 1 },
  { name: "T2", steps: [["r", "y", null]], outcome: "committed", start: 2, end: 3 },
  { name: "T3", steps: [["w", "z", "apple"]], outcome: "aborted" },
  { name: "T4", steps: [["w", "z", "pear"]], outcome: "unknown" },
];
const skewed = stale.concat({ name: "T5", steps: [["r", "y", null], ["w", "x", 2]], outcome: "committed" });

/** @type {import("quorum-playground/program").Program} */
export default {
  show: { arrangement: "hub" },
  always: {
    "a stale read is serializable": () => ({ isolation: "serializable", transactions: stale }),
    "a stale read is strict": () => ({ isolation: "strict-serializable", transactions: stale }),
    "skew keeps snapshots": () => ({ isolation: "snapshot-isolation", transactions: skewed }),
    "skew is serializable": () => ({ isolation: "serializable", transactions: skewed }),
  },
  scenarios: { judged: "crash n1" },
};
