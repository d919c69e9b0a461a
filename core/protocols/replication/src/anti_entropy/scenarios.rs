//! Named runs of anti-entropy.

use playground_engine::scenarios;

const DELETED: &str = "
    r1 puts ada tea
    run 50 ms
    open here
    cut r1 | r2
    r1 deletes ada
    run 300 ms
    heal
    r2 compares to r1
    run at most 400 ms
";

scenarios! { list ALL;
    "one-missed" = "Repairing one missed write", [("compare-ms", 0), ("write-ms", 0)],
        "r2 is partitioned away while r1 stores juice for grace. Afterwards they compare their Merkle trees: first the root, then \
         its two children, descending only where the hashes differ. One key range is sent instead of all eight."
        ends "r2 now has juice for grace too: a few hashes located the one key that it had missed.", "
        r1 puts ada tea
        r1 puts jim coffee
        r1 puts radia milk
        run at most 50 ms
        open here
        cut r1 | r2
        r1 puts grace juice
        run at most 50 ms
        heal
        r1 compares to r2
        run at most 400 ms
    ";

    "nothing-differs" = "Nothing differs", [("compare-ms", 0), ("write-ms", 0)],
        "Both replicas hold the same data. One root hash and one reply are enough to confirm that, however many keys there are."
        ends "Two messages and no keys: a comparison is cheap when nothing differs.", "
        r1 puts ada tea
        r2 puts jim coffee
        run at most 50 ms
        open here
        r1 compares to r2
        run at most 60 ms
    ";

    "more-and-more" = "More differences, smaller savings", [("compare-ms", 0), ("write-ms", 0)],
        "Both replicas hold sixteen keys. First one key differs, then four that lie far apart in the tree. Watch how many hashes \
         and keys each comparison sends."
        ends "The cost grows with the differences. A full copy would send all sixteen keys each time.", "
        r1 puts ada tea
        r1 puts alan tea
        r1 puts barbara tea
        r1 puts butler tea
        r1 puts donald tea
        r1 puts edsger tea
        r1 puts frances tea
        r1 puts grace tea
        r1 puts ivan tea
        r1 puts jim tea
        r1 puts john tea
        r1 puts leslie tea
        r1 puts nancy tea
        r1 puts niklaus tea
        r1 puts radia tea
        r1 puts tony tea
        run at most 50 ms
        open here
        cut r1 | r2
        r1 puts grace milk
        run at most 50 ms
        heal
        r1 compares to r2
        run at most 400 ms
        cut r1 | r2
        r1 puts ada milk
        r1 puts donald milk
        r1 puts ivan milk
        r1 puts tony milk
        run at most 50 ms
        heal
        r1 compares to r2
        run at most 400 ms
    ";

    "deleted-key" = "A tombstone keeps a key deleted", [("compare-ms", 0), ("write-ms", 0)],
        "r1 deletes ada during a partition, while r2 still has the key. When they compare, r1’s tombstone has the higher version, \
         so r2 deletes ada too."
        ends "ada is deleted on both replicas, because r1 kept its tombstone.", DELETED;

    "by-themselves" = "Three replicas on a lossy network", [("n", 3)] seed 2,
        "One message in five is lost, so replicas keep missing writes. About every half second each compares its tree with \
         another’s, but a comparison that loses a message is abandoned. After two seconds the network recovers."
        ends "All three replicas are in sync again, but of two concurrent writes to a key only one has survived.", "
        links take 5 to 10 ms, lose 20 %
        run at most 2 s
        links take 5 to 10 ms, lose 0 %
        run at most 800 ms
    ";

    "twin-drop-tombstones" = "Faulty variant: drop tombstones", [("compare-ms", 0), ("write-ms", 0), ("twin-drop-tombstones", 1)],
        "r1 deletes ada during a partition, but drops the tombstone after 200 ms. r2 still has ada and r1 has no record of it, so \
         the comparison brings the deleted key back."
        ends "ada is back on r1: without a tombstone, a deletion looks like a missed write.", DELETED;

    "twin-one-way-down" = "Faulty variant: follow only one branch", [("compare-ms", 0), ("write-ms", 0), ("twin-one-way-down", 1)],
        "r2 has missed two writes that lie far apart in the tree. r1 descends to the first, sends it, and assumes that the replicas \
         are now equal."
        ends "r2 received ada but still lacks radia: every branch that differs must be followed.", "
        open here
        cut r1 | r2
        r1 puts ada tea
        r1 puts radia milk
        run at most 50 ms
        heal
        r1 compares to r2
        run at most 400 ms
    ";

    "twin-first-wins" = "Faulty variant: ignore versions", [("compare-ms", 0), ("write-ms", 0), ("twin-first-wins", 1)],
        "r2 has the newer value, coffee. r1 starts the comparison, and r2 accepts whatever r1 sends without checking its version, \
         so the old tea is back."
        ends "They swapped values: r1 has coffee, r2 the old tea. The higher version must win.", "
        r1 puts ada tea
        run at most 50 ms
        open here
        cut r1 | r2
        r2 puts ada coffee
        run at most 50 ms
        heal
        r1 compares to r2
        run at most 400 ms
    ";
}
