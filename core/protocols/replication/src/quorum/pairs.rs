//! The prepared pairs of quorum storage.

use playground_engine::scenarios;

scenarios! { list ALL;
    "with-and-without-overlap" = "Quorums with and without overlap", [("load-ms", 0), ("r", 1), ("w", 1)] beside ("", "r 2, w 2"),
        "c1 writes 25 while n3 is down. Then n1 crashes, n3 restarts with the old value 20, and c2 reads. n3 replies first."
        ends "With 1 + 1 ≤ 3, c2 read the old 20. With 2 + 2 > 3, it waited for n2, and read 25.", "
        c1 puts x 20
        run 80 ms
        crash n3
        c1 puts x 25
        open here
        run 80 ms
        crash n1
        restart n3
        links from n2 to c2 take 40 ms
        c2 gets x
        run 120 ms
    ";
}
