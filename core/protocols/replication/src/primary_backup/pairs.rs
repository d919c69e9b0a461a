//! The prepared pairs of primary-backup replication.

use playground_engine::scenarios;

scenarios! { list ALL;
    "async-and-sync" = "Asynchronous and synchronous replication", [("mode", 2), ("ship-ms", 300)] beside ("", "mode sync"),
        "c1 writes 7, and both primaries acknowledge it: one at once, the other after its backups. Then the primary crashes, and c1 reads."
        ends "The asynchronous primary answered sooner, and its write was lost.", "
        until n1 is primary
        run at most 20 ms
        c1 puts x 7
        open here
        run 200 ms
        crash n1
        until n2 is primary
        run 100 ms
        c1 gets x via n2
        run 150 ms
    ";

    "with-and-without-fencing" = "Failover with and without fencing", [("clients", 2), ("twin-no-fencing", 1)]
        beside ("", "twin-no-fencing off"),
        "The monitor cannot hear n1, and makes n2 the primary. n1 is still running, and c1 still writes to it."
        ends "Without fencing, the backups also obeyed the old primary. With it, they refused.", "
        until n1 is primary
        run at most 20 ms
        cut n1 | m1
        open here
        until n2 is primary
        c2 puts x 9 via n2
        until c2 is answered
        c1 puts x 7 via n1
        run 200 ms
    ";
}
