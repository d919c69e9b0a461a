//! Named runs of primary and backups.

use playground_engine::scenarios;

/// The parameter that selects semi-synchronous replication.
const SEMI_SYNC: (&str, u64) = ("mode", 1);
/// The parameter that selects asynchronous replication.
const ASYNC: (&str, u64) = ("mode", 2);

/// n1 is alive, but the monitor does not hear it. n2 takes over, while a client still writes to n1.
const CUT_OFF: &str = "
    until n1 is primary
    run at most 20 ms
    open here
    cut n1 | m1
    until n2 is primary
    c2 puts x 9 via n2
    until c2 is answered
    c1 puts x 7 via n1
    until c1 is answered
    run at most 50 ms
";

/// A shipping delay long enough that, under async, the primary crashes before it has sent the write to its backups.
const ROOM: (&str, u64) = ("ship-ms", 300);

const LOST: &str = "
    until n1 is primary
    run at most 20 ms
    open here
    c1 puts x 7
    until c1 is answered
    crash n1
    until n2 is primary
    c1 gets x via n2
    until c1 is answered
    restart n1
    until n1 is backup
";

scenarios! { list ALL;
    #[Start]
    "ok-and-lost" = "Asynchronous replication loses a write", [ASYNC, ROOM],
        "c1 writes 7 to x, and n1 acknowledges immediately. Then n1 crashes, and n2 takes over without ever having received \
         the write. c1 reads x and gets 0. When n1 restarts, it must discard the write."
        ends "The acknowledged write is lost. Switch the mode to sync: the same crash then loses nothing.", "
        until n1 is primary
        run at most 20 ms
        open here
        c1 puts x 7
        until c1 is answered
        run at most 200 ms
        crash n1
        until n2 is primary
        c1 gets x via n2
        until c1 is answered
        restart n1
        until n1 is backup
    ";

    #[Start]
    "ok-and-kept" = "Synchronous replication keeps the write", [],
        "The same write, and again n1 crashes after acknowledging it. This time n1 acknowledges only when n2 and n3 have \
         logged the write. c1 waits longer, but then reads 7 from n2."
        ends "The write survived the failover, because n1 acknowledged it only after the backups had it.", LOST;

    "old-primary" = "Split brain: two primaries", [("clients", 2)],
        "n1 is alive, but is partitioned from the monitor, so n2 takes over. n1 does not know that, and c1 still writes to \
         it. The backups reject its updates, which is called fencing. So it cannot acknowledge the write, and steps down."
        ends "n1 stepped down, and n2 acknowledged the write: under sync, n1 could not do so without its backups.", CUT_OFF;

    "slow-backup" = "One backup is slow", [SEMI_SYNC],
        "The link from n1 to n2 is slow. Under semi-sync n1 does not wait for n2: one of the two backups is enough. When n1 crashes, n2 \
         lacks the write, so the monitor must hear from both before it promotes one."
        ends "n3 had the write and took over, so the write did not need to wait for n2.", "
        until n1 is primary
        run at most 20 ms
        links from n1 to n2 take 400 ms
        open here
        c1 puts x 7
        until c1 is answered
        crash n1
        until n3 is primary
        c1 gets x via n3
        until c1 is answered
    ";

    "last-one" = "Better no answer than a wrong one", [] seed 2,
        "n2 and n3 crash, and n1 continues alone. Then it crashes too. n2 restarts, but may lack a write, so the monitor does \
         not promote it. The service is unavailable until n1 returns."
        ends "n1 returned with the write. Nothing was lost, at the cost of availability.", "
        until n1 is primary
        run at most 20 ms
        open here
        crash n2
        crash n3
        until view in force of m1 is 2 and n1 is primary
        c1 puts x 7
        until c1 is answered
        crash n1
        run at most 400 ms
        restart n2
        run at most 400 ms
        restart n1
        until n2 is backup
    ";

    #[Start]
    "lag" = "Replication lag", [ASYNC, ("ship-ms", 200), ("client-load-ms", 40), ("request-timeout-ms", 100)],
        "A busy client under async. n1 ships new entries every 200 ms, so its backups fall behind and catch up again. That \
         gap is the replication lag. It is what is lost when n1 crashes after a second."
        ends "Two acknowledged writes are lost: n1 had not shipped them yet.", "
        until n1 is primary
        open here
        run at most 1 s
        crash n1
        until n2 is primary
        restart n1
        until n1 is backup
        run at most 100 ms
    ";

    "min-copies" = "No acknowledgement without a backup", [("n", 2), ("min-copies", 1)],
        "n2, the only backup, crashes, and c1 writes 7. At least one backup must have a write before it is acknowledged, so \
         n1 logs it and waits. With a minimum of 0, n1 would acknowledge it alone."
        ends "The write was acknowledged only after n2 had returned, and is now on two disks.", "
        until n1 is primary
        run at most 20 ms
        open here
        crash n2
        until view in force of m1 is 2 and n1 is primary
        c1 puts x 7
        run at most 500 ms
        restart n2
        until c1 is answered
    ";

    "twin-any-backup" = "Faulty variant: promote any backup", [("twin-any-backup", 1)],
        "n2 is down while c1 writes. It restarts after n1 crashes, replies to the monitor sooner than n3, and becomes the \
         primary without the write."
        ends "The acknowledged write is lost: n3 had it, but the monitor promoted n2, whose log replaced that of n3.", "
        until n1 is primary
        run at most 20 ms
        links from n3 to m1 take 30 ms
        open here
        crash n2
        until view in force of m1 is 2 and n1 is primary
        c1 puts x 7
        until c1 is answered
        crash n1
        run at most 200 ms
        restart n2
        until one of n2, n3 is primary
        run at most 50 ms
    ";

    "twin-no-fencing" = "Faulty variant: no fencing", [("clients", 2), ("twin-no-fencing", 1)],
        "n1 is partitioned from the monitor, and n2 takes over. But the backups still accept updates from n1, so n1 and n2 \
         each acknowledge a different write as entry 1."
        ends "n2 acknowledged 9, and n1 acknowledged 7, which n2 lacks: an old primary must be fenced off.", CUT_OFF;

    "twin-early-ok" = "Faulty variant: acknowledge before replicating", [("twin-early-ok", 1)],
        "The mode is sync, but n1 acknowledges the write before it has sent it to any backup. So its crash loses a write that \
         should have been safe."
        ends "The write of 7 was acknowledged, yet c1 read 0: a write is safe only once the backups have it.", LOST;

    "twin-no-numbers" = "Faulty variant: ignore entry numbers", [("twin-no-numbers", 1)],
        "c1 adds 1 to x. The ack from n2 is lost, so n1 resends the update, and n2 logs it a second time. Its log no longer \
         matches the primary's. Only c1's sequence number keeps x from being incremented twice."
        ends "c1 added once, but n2 logged it twice: without entry numbers a retransmission looks new.", "
        until n1 is primary
        run at most 20 ms
        open here
        c1 adds x by 1
        until n2 -> n1 ack
        drop n2 -> n1 ack
        until c1 is answered
        run at most 50 ms
    ";

    "twin-returning-primary" = "Faulty variant: a restarted primary leads again", [ASYNC, ("twin-returning-primary", 1)],
        "All three servers have the write. n1 restarts with an empty disk before the monitor notices its crash. It resumes as \
         the primary, and its backups copy its empty log, as the replicas of a Redis master without persistence do."
        ends "One empty disk erased all three replicas: a returning primary's log must be compared with its backups'.", "
        until n1 is primary
        run at most 20 ms
        open here
        c1 puts x 7
        run at most 200 ms
        crash n1
        disk of n1 is wiped
        restart n1
        until n1 is primary
        c1 gets x
        until c1 is answered
    ";
}
