//! Named runs of quorum storage.

use playground_engine::scenarios;

/// n3 misses a write, and n1, which has the write, crashes. c2 reads from n2 and n3, and n3 replies first.
const MISSED: &str = "
    c1 puts x 20
    run at most 80 ms
    open here
    crash n3
    c1 puts x 25
    until c1 is answered
    crash n1
    restart n3
    links from n2 to c2 take 40 ms
    c2 gets x
    run at most 120 ms
";

/// A write that has reached n1 alone is read by c2, and then c3 reads from the other two.
const HALF_WRITTEN: &str = "
    c1 puts x 20
    run at most 100 ms
    open here
    c1 puts x 25
    until c1 -> n1 write
    cut c1 | n2, n3
    run at most 30 ms
    cut c2 | n3
    cut c3 | n1
    c2 gets x
    until c2 is answered
    c3 gets x
    until c3 is answered
";

/// A stand-in is down with a hint while x is deleted, and delivers it afterwards.
const LATE_HINT: &str = "
    open here
    crash n2, n3
    c1 puts x 20
    until c1 is answered
    crash s1
    restart n2, n3
    c1 deletes x
    until c1 is answered
    run 400 ms
    restart s1
    until s1 -> n2 hint
    run 50 ms
    cut c2 | n3
    c2 gets x
    until c2 is answered
    heal
    c2 gets x
    run at most 100 ms
";

scenarios! { list ALL;
    #[Start]
    "one-in-common" = "Overlapping quorums", [("load-ms", 0)],
        "The price x is 20. c1 writes 25 while n3 is down: n1 and n2 form a write quorum. Then n1 crashes, and n3 restarts with the \
         old price. c2 reads from n2 and n3. Since 2 + 2 > 3, the quorums must overlap: here in n2, which has the new price."
        ends "c2 read 25, although one of its two replies still had the old price.", MISSED;

    #[Start]
    "old-read" = "A stale read with R = W = 1", [("load-ms", 0), ("r", 1), ("w", 1)],
        "c1 writes 25 while n3 is down, and one acknowledgement is enough. Later c2 reads, and returns the first reply, which comes \
         from n3. The protocol works as designed: 1 + 1 ≤ 3, so the quorums need not overlap."
        ends "c2 read 20 after 25 was written: waiting for one reply is fast, but the read may be stale.", MISSED;

    #[Start]
    "how-old" = "How often is a read stale?",
        [("n", 5), ("r", 2), ("w", 2), ("clients", 1), ("load-ms", 40), ("read-repair", 0), ("write-to-w", 1)],
        "c1 writes to two of five replicas, chosen at random, and reads from the first two that reply. Under Details, a chart compares \
         theory with how many of its reads missed the last write, or the last two."
        ends "Nearly three reads in ten were stale, as theory predicts: 2 + 2 ≤ 5, so quorums need not overlap.", "
        links take at least 2 ms and on average 5 ms more
        run at most 9.5 s
        open here
        run at most 500 ms
    ";

    "how-soon" = "How soon is a write visible?",
        [("r", 1), ("w", 1), ("clients", 1), ("load-ms", 100), ("read-repair", 0), ("read-after-ms", 5)],
        "With R = W = 1, c1 writes, and reads 5 ms after the acknowledgement. How often is the read stale? The metrics compare the \
         result with theory, and let you try other delays."
        ends "7 of 86 reads were stale: a write takes time to reach the other replicas.", "
        links take at least 1 ms and on average 10 ms more
        run at most 9.5 s
        open here
        run at most 500 ms
    ";

    #[Start]
    "turned" = "Tuning R and W", [("clients", 3), ("load-ms", 40), ("read-repair", 0)],
        "Three clients read and write continuously, and a message takes 2 or 100 ms. They start with R = W = 2. With R = W = 1, \
         operations are faster, but some reads are stale. With R = 1 and W = 3, the quorums overlap again, but one crash blocks new \
         writes."
        ends "Reads were stale only while R = W = 1, when the quorums did not have to overlap.", "
        links take 2 ms or 100 ms
        run at most 1 s
        clients turn r 1 w 1
        run at most 1 s
        clients turn r 1 w 3
        run at most 500 ms
        crash n2
        run at most 500 ms
        restart n2
        run at most 300 ms
    ";

    "siblings" = "Concurrent writes become siblings", [("load-ms", 0), ("versions", 1)],
        "c1 writes 20 and c2 writes 30, and neither has seen the other’s write. The version vectors are concurrent, so the replicas \
         keep both values as siblings. c1 reads both and writes 25, which replaces them."
        ends "c2 reads only 25: the siblings were kept until a client that had seen both resolved the conflict.", "
        open here
        c1 puts x 20
        c2 puts x 30
        run at most 60 ms
        c1 gets x
        until c1 is answered
        c1 puts x 25
        until c1 is answered
        c2 gets x
        run at most 60 ms
    ";

    "stand-ins" = "Sloppy quorum and hinted handoff", [("load-ms", 0), ("stand-ins", 2)],
        "Two of the three replicas are down, but c1 can still write: the stand-ins s1 and s2 accept 25 in their place, and hand it \
         over when the replicas restart."
        ends "All three replicas have 25, though two were down when it was written.", "
        c1 puts x 20
        run at most 80 ms
        open here
        crash n2
        crash n3
        c1 puts x 25
        until c1 is answered
        restart n2
        restart n3
        run at most 250 ms
    ";

    "no-repair" = "Without read repair", [("load-ms", 0), ("read-repair", 0)],
        "n3 misses a write of x. c2 reads twice, and each time n3 replies with the old value, but c2 does not repair it."
        ends "Both reads were correct, but n3 keeps the old value: the replicas do not converge until the next write.", "
        c1 puts x 20
        run 80 ms
        open here
        crash n3
        c1 puts x 25
        run 80 ms
        restart n3
        c2 gets x
        run 80 ms
        c2 gets x
        run 80 ms
    ";

    #[Start]
    "abd" = "ABD: a linearizable register", [("load-ms", 0), ("versions", 2), ("clients", 3)],
        "The write of 25 reaches only n1. c2 finds it there, and writes it back to two replicas before returning it. So c3 reads 25 \
         too, although it cannot reach n1."
        ends "c2 read 25, and so did c3: once a read has returned the new value, no later read returns the old one.", HALF_WRITTEN;

    "tombstone" = "A tombstone stops a late hint", [("load-ms", 0), ("stand-ins", 1)],
        "s1 holds 20 for n2, and crashes before the handoff. c1 deletes x, so each replica stores a tombstone. Much later, s1 \
         restarts and delivers its hint."
        ends "x stays deleted: n2’s tombstone is newer than the hint.", LATE_HINT;

    "resurrected" = "A deleted value comes back", [("load-ms", 0), ("stand-ins", 1), ("purge-ms", 300)],
        "s1 holds 20 for n2, and is down while x is deleted. Replicas purge their tombstones after 300 ms, so when the hint \
         arrives, n2 has forgotten the delete and stores 20. Read repair then spreads it to the others."
        ends "The deleted 20 is back on all replicas: a tombstone must outlive every older copy.", LATE_HINT;

    "twin-first-answer" = "Faulty variant: trust the first reply", [("load-ms", 0), ("twin-first-answer", 1)],
        "n3 has missed a write, and its reply arrives first. c2 should wait for a second reply, but does not."
        ends "c2 read 20 after 25 was written: the second reply would have carried the newer version.", MISSED;

    "twin-count-stand-ins" = "Faulty variant: treat a sloppy quorum as strict",
        [("load-ms", 0), ("stand-ins", 2), ("twin-count-stand-ins", 1)],
        "c1 reaches only n1 and two stand-ins, and assumes that every read will now see 25. c2 reads from n2 and n3, which never \
         received it."
        ends "c2 read 20 after 25 was written: a sloppy write quorum need not overlap a read quorum.", "
        c1 puts x 20
        run at most 80 ms
        open here
        cut c1 | n2, n3
        c1 puts x 25
        until c1 is answered
        cut c2 | n1
        c2 gets x
        until c2 is answered
    ";

    "twin-blind-repair" = "Faulty variant: repair without comparing", [("load-ms", 0), ("twin-blind-repair", 1)],
        "c2 reads 20 and sends a repair to n3, which missed that write. The repair is slow, and meanwhile c1 writes 25 everywhere. \
         When the repair arrives, n3 goes back to 20."
        ends "A late repair took n3 from 25 back to 20: a replica must compare versions before it overwrites.", "
        crash n3
        c1 puts x 20
        until c1 is answered
        restart n3
        open here
        links from c2 to n3 take 70 ms
        c2 gets x
        run at most 100 ms
        c1 puts x 25
        run at most 80 ms
    ";

    "twin-no-write-back" = "Faulty variant: read without writing back",
        [("load-ms", 0), ("versions", 2), ("clients", 3), ("twin-no-write-back", 1)],
        "c2 finds 25 on one replica and returns it at once. c3 reads later and gets 20. A single copy could never behave like this, \
         so the register is not linearizable."
        ends "First 25, then 20: a reader must write a value back to a quorum before returning it.", HALF_WRITTEN;
}
