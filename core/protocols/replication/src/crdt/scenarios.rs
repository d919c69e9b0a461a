//! Named runs of replicated data types.

use playground_engine::scenarios;

scenarios! { list ALL;
    #[Start]
    "shopping-list" = "A shopping list, edited offline", [("change-ms", 0), ("send-ms", 60_000)],
        "r1 and r2 replicate a shopping list as an OR-set. During a partition r1 adds tea and r2 removes milk. When the network \
         heals they merge their states, and both updates take effect without any coordination."
        ends "Both replicas converge on bread and tea: the add and the remove both took effect.", "
        r1 adds milk
        run 5 ms
        r1 adds bread
        fire r1 next exchange
        run 50 ms
        open here
        cut r1 | r2
        r1 adds tea
        run 50 ms
        r2 removes milk
        run 50 ms
        heal
        fire r1 next exchange
        fire r2 next exchange
        run at most 60 ms
    ";

    #[Start]
    "last-writer" = "Last writer wins, and a write is lost", [("type", 5), ("change-ms", 0)],
        "The replicas share a last-writer-wins register. During a partition r1 writes tea, and a moment later r2 writes jam. The \
         merge keeps only the write with the higher timestamp."
        ends "Both converge on jam. The write of tea is lost, although r2 had never seen it.", "
        open here
        cut r1 | r2
        r1 writes tea
        run 50 ms
        r2 writes jam
        run 50 ms
        heal
        run at most 400 ms
    ";

    "later-write-lost" = "Clock skew loses the later write", [("type", 5), ("change-ms", 0)],
        "r1’s clock is one second ahead. r1 writes tea; r2 sees that, and then writes jam. But tea has the higher timestamp, so jam \
         is lost at once. The register needs timestamps that follow causal order, and these clocks do not provide them."
        ends "Both keep tea, although jam was written later: clock skew picked the winner.", "
        clock of r1 jumps ahead 1 s
        open here
        r1 writes tea
        run at most 300 ms
        r2 writes jam
        run at most 400 ms
    ";

    #[Start]
    "both-stay" = "Concurrent writes become siblings", [("type", 6), ("change-ms", 0)],
        "r1 writes tea and r2 writes jam concurrently. A multi-value register keeps both values as siblings. Then r1 resolves the \
         conflict by writing again."
        ends "Both hold tea: no value was dropped until a writer that had seen both replaced them.", "
        open here
        r1 writes tea
        r2 writes jam
        run at most 500 ms
        r1 writes tea
        run at most 500 ms
    ";

    #[Start]
    "one-text" = "Three replicas edit one text", [("type", 8), ("n", 3)],
        "Each replica inserts and erases words locally. The texts differ while updates are in flight, but any two replicas that \
         have the same updates have the same text."
        ends "The three texts differ only by the latest updates, which have not reached everyone yet.", "run at most 3 s";

    "deltas" = "Delta state: send only what changed", [("sends", 1), ("change-ms", 0), ("send-ms", 60_000)],
        "Both replicas hold milk and bread. r1 adds tea and sends only that delta. The message is lost, so r2 does not acknowledge \
         it, and r1’s next delta carries both tea and jam."
        ends "Both hold all four items: a delta is sent again until it is acknowledged.", "
        r1 adds milk
        r1 adds bread
        fire r1 next exchange
        run at most 60 ms
        open here
        r1 adds tea
        fire r1 next exchange
        drop r1 -> r2 delta
        r1 adds jam
        fire r1 next exchange
        run at most 60 ms
    ";

    "operations" = "Operation-based: causal delivery", [("sends", 2), ("n", 3), ("change-ms", 0), ("send-ms", 60_000)],
        "r1 adds milk and r2 removes it. Each sends only its operation. The remove reaches r3 first, so r3 buffers it until the add \
         has arrived."
        ends "All three sets are empty: r3 applied the two operations in causal order.", "
        links from r1 to r3 take 100 ms
        open here
        r1 adds milk
        run at most 50 ms
        r2 removes milk
        run at most 100 ms
    ";

    "twin-plain-remove" = "Faulty variant: remove without a tombstone", [("type", 1), ("change-ms", 0), ("twin-plain-remove", 1)],
        "r2 removes milk from a grow-only set and keeps no record of the removal. r1 still has milk, so the next merge brings it \
         back."
        ends "Milk is in both sets again: a removal that leaves no record does not survive a merge.", "
        r1 adds milk
        run at most 400 ms
        open here
        r2 removes milk
        run at most 400 ms
    ";

    "twin-add-up" = "Faulty variant: merge counters by adding", [("type", 3), ("change-ms", 0), ("twin-add-up", 1)],
        "r1 increments the counter once. The replicas keep exchanging their states, and merges add that increment again and again."
        ends "After one increment, r1 reads 5 and r2 reads 3: a merge must be idempotent.", "
        open here
        r1 counts
        run at most 600 ms
    ";

    "twin-no-tie-break" = "Faulty variant: no tie-break", [("type", 5), ("change-ms", 0), ("twin-no-tie-break", 1)],
        "r1 writes tea and r2 writes jam with the same timestamp. Each keeps its own value, so they never converge."
        ends "r1 holds tea and r2 holds jam, even after merging: equal timestamps need a tie-break.", "
        open here
        r1 writes tea
        r2 writes jam
        run at most 600 ms
    ";

    "twin-send-once" = "Faulty variant: send each delta once", [("sends", 1), ("change-ms", 0), ("send-ms", 60_000), ("twin-send-once", 1)],
        "r1 adds milk, and that delta is lost. Then r1 adds tea and sends only tea. r2 merges it, and wrongly believes that it has \
         all of r1’s updates."
        ends "r1 holds milk and tea, r2 only tea: a delta must be resent until it is acknowledged.", "
        open here
        r1 adds milk
        fire r1 next exchange
        drop r1 -> r2 delta
        r1 adds tea
        fire r1 next exchange
        run at most 60 ms
    ";

    "twin-do-at-once" = "Faulty variant: apply operations on arrival", [("type", 3), ("sends", 2), ("change-ms", 0), ("twin-do-at-once", 1)],
        "r1 increments twice before r2 has acknowledged the first increment. The second message therefore carries both operations, \
         and r2 applies the first one twice."
        ends "r1 reads 2 and r2 reads 3: each operation must be applied exactly once.", "
        open here
        r1 counts
        r1 counts
        run at most 60 ms
    ";
}
