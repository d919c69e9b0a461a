//! Named runs of PBFT.

use playground_engine::scenarios;

scenarios! { list ALL;
    #[Start]
    "normal-request" = "The normal case", [],
        "c1 asks the primary, n1, to write x = 5. n1 assigns the request a sequence number in a pre-prepare. The \
         replicas then vote in two rounds, prepare and commit, execute the request and reply. c1 waits for f + 1 = 2 matching \
         replies."
        ends "All four replicas executed the request, and c1 needed only two matching replies.", "
        c1 puts x 5 via the primary
        open here
        until c1 is answered
        run at most 100 ms
    ";

    "equivocating-primary" = "An equivocating primary and a view change", [("clients", 2)] seed 3,
        "n1 sends n2 and n4 one order for two requests, and n3 the opposite order. n2 and n4 prepare their order, but no replica \
         gets three matching commits. The backups time out, and n2 starts view 1 with the prepared requests."
        ends "Every replica executed both requests in the same order: n1’s lie only cost time.", "
        n1 now equivocates
        c1 adds x by 1 via the primary
        c2 adds x by 10 via the primary
        open here
        until c1, c2 are answered
        until entry 2 executed at n2, n3, n4
        run at most 50 ms
    ";

    "lying-replica" = "A Byzantine replica is outvoted", [],
        "n2 sends a false result, and its reply arrives first. The client waits for f + 1 = 2 matching replies, which one \
         Byzantine replica cannot supply."
        ends "c1 has the correct result: with one Byzantine replica, two matching replies cannot be false.", "
        n2 now lies to clients
        c1 adds x by 5 via the primary
        open here
        until n2 -> c1 Reply
        deliver n2 -> c1 Reply
        until c1 is answered
        run at most 50 ms
    ";

    "silent-backup" = "A silent backup", [] seed 2,
        "n3 sends nothing. The other three replicas complete every certificate: a quorum is small enough to be reached when f \
         replicas are silent."
        ends "c1 has its result without any message from n3: three of four replicas are a quorum.", "
        n3 is now silent
        c1 puts x 5 via the primary
        open here
        until c1 is answered
        until entry 1 executed at n1, n2, n4
        run at most 50 ms
    ";

    "silent-primary" = "A silent primary is replaced", [] seed 5,
        "The primary sends no pre-prepare. The client times out and broadcasts its request, and the backups forward it and start \
         their timers. When those expire, a view change makes n2 the primary, and n2 proposes the request."
        ends "n2 is the primary and c1 has its result: a silent primary can delay a request, but not block it.", "
        n1 is now silent
        c1 puts x 5 via the primary
        run at most 200 ms
        open here
        until c1 is answered
        until entry 1 executed at n2, n3, n4
        run at most 50 ms
    ";

    "forged-signatures" = "Forged signatures", [("clients", 2)] seed 3,
        "n1 equivocates and forges the other replicas’ votes, but it can sign only with its own key, so every forgery is \
         rejected. n2 and n4 got the same order and commit it with n1 in view 0. n3 alone asks for view 1, which never starts, \
         and it catches up from commit certificates."
        ends "n2, n3 and n4 executed the same order: n1 cannot vote for others without their keys.", "
        n1 now forges signatures
        c1 adds x by 1 via the primary
        c2 adds x by 10 via the primary
        open here
        until c1, c2 are answered
        until entry 2 executed at n2, n3, n4
        run at most 50 ms
    ";

    #[Start]
    "checkpoint" = "Checkpoints and garbage collection", [("checkpoint-interval", 4), ("window", 8)] seed 4,
        "Replicas take a checkpoint every four requests. With three matching checkpoint messages it is stable: a replica discards \
         its log up to that point and advances its watermarks."
        ends "Only request 5 is left in the logs: a stable checkpoint has replaced the first four.", "
        c1 puts x 1 via the primary
        until c1 is answered
        c1 puts x 2 via the primary
        until c1 is answered
        c1 puts x 3 via the primary
        until c1 is answered
        c1 puts x 4 via the primary
        until last executed of one of servers is 4
        open here
        until c1 is answered
        run at most 100 ms
        c1 puts x 5 via the primary
        until c1 is answered
        run at most 60 ms
    ";

    "catch-up" = "State transfer to a lagging replica", [("checkpoint-interval", 4), ("window", 8)] seed 2,
        "n4 was partitioned while the others executed six requests and discarded the first four. It reports its progress, and \
         receives the checkpoint’s state and the last two requests, each with a proof."
        ends "n4 has caught up on all six requests: signed proofs let it trust what a single replica sent.", "
        cut n4 | others
        c1 puts x 1 via the primary
        until c1 is answered
        c1 puts x 2 via the primary
        until c1 is answered
        c1 puts x 3 via the primary
        until c1 is answered
        c1 puts x 4 via the primary
        until c1 is answered
        c1 puts x 5 via the primary
        until c1 is answered
        c1 puts x 6 via the primary
        until c1 is answered
        until entry 6 executed at n1, n2, n3
        heal
        open here
        until entry 6 executed at n4
        run at most 60 ms
    ";

    "too-many-traitors" = "More than f Byzantine replicas", [("clients", 2)] seed 3,
        "n1 and n2 both equivocate, but four replicas tolerate only one fault. The two collude: n3 gets a certificate for one \
         request and n4 for the other, at the same sequence number. Agreement is not guaranteed here, and it fails."
        ends "x is 1 at n3 and 10 at n4, though both are correct: tolerating two faults takes seven replicas.", "
        n1, n2 now equivocates
        c1 puts x 1 via the primary
        c2 puts x 10 via the primary
        open here
        run at most 400 ms
    ";

    "twin-f-plus-1" = "Faulty variant: quorums of f + 1", [("clients", 2), ("twin-f-plus-1", 1)] seed 3,
        "A certificate needs only two of four replicas. n1 equivocates, and forms one quorum with n3 and another with n4. The two \
         quorums have no correct replica in common."
        ends "x is 1 at n3 and 10 at n4: with quorums of two, one Byzantine replica can commit both orders.", "
        n1 now equivocates
        c1 puts x 1 via the primary
        c2 puts x 10 via the primary
        open here
        run at most 300 ms
    ";

    "twin-2f-plus-1" = "Faulty variant: quorums of 2f + 1 for any n", [("n", 6), ("clients", 2), ("twin-2f-plus-1", 1)] seed 2,
        "Six replicas tolerate f = 1, so 2f + 1 is only half of them. A partition splits the cluster in two, and each half \
         commits a different request at sequence number 1. No replica is Byzantine."
        ends "x is 1 in one half and 2 in the other: six replicas need quorums of four, which always overlap.", "
        cut n1, n2, n3, c1 | others
        c1 puts x 1 via the primary
        c2 puts x 2 via the primary
        open here
        run at most 3.2 s
    ";

    "twin-no-certificates" = "Faulty variant: view changes without certificates", [("clients", 2), ("twin-no-certificates", 1)] seed 6,
        "Only n1 receives the commits for a request. It executes the request and crashes. The others prepared it, but their \
         view-change messages omit the certificates, so view 1 gives its sequence number to another request."
        ends "Number 1 is x ← 2 at n1 and x ← 1 at the others: a new primary must learn what was prepared.", "
        c2 puts x 2 via the primary
        # All commits are lost but those to n1.
        until n4 -> n1 Commit
        drop all n4 -> n2, n3 Commit
        until n3 -> n1 Commit
        drop all n3 -> n2, n4 Commit
        until n2 -> n1 Commit
        drop all n2 -> n3, n4 Commit
        until n1 -> n2 Commit
        drop all n1 -> others Commit
        until entry 1 executed at n1
        drop all others -> n1 Commit
        open here
        crash n1
        c1 puts x 1 via the primary
        until entry 1 executed at n2, n3, n4
        run at most 100 ms
    ";

    "twin-unmatched-digests" = "Faulty variant: digests of prepares not compared",
        [("clients", 2), ("twin-unmatched-digests", 1)] seed 3,
        "n1 equivocates. n3 counts the prepares from n2 and n4 although they are for the other request, so two requests are \
         prepared at the same sequence number in the same view."
        ends "n3 prepared one order, n2 and n4 executed the other: a vote must count only for its own digest.", "
        n1 now equivocates
        c1 puts x 1 via the primary
        c2 puts x 10 via the primary
        open here
        run at most 300 ms
    ";

    "twin-no-signature-check" = "Faulty variant: signatures not checked", [("clients", 2), ("twin-no-signature-check", 1)] seed 3,
        "n1 forges the votes of all other replicas. No replica verifies signatures, so n3 and n4 accept conflicting certificates \
         that n1 made alone."
        ends "x is 1 at n3 and 10 at n4: without signature checks, one replica can cast every vote.", "
        n1 now forges signatures
        c1 puts x 1 via the primary
        c2 puts x 10 via the primary
        open here
        run at most 300 ms
    ";

    "twin-out-of-order" = "Faulty variant: execute out of order", [("clients", 2), ("twin-out-of-order", 1)],
        "The first pre-prepare is delayed on its way to n4, so n4 commits the second request first. It executes that request at \
         once, and its state diverges from the others’."
        ends "x is 11 at n4 and 10 at the others: replicas must execute requests in sequence-number order.", "
        c1 adds x by 1 via the primary
        until n1 -> n4 Pre-prepare
        delay n1 -> n4 Pre-prepare by 150 ms
        c2 puts x 10 via the primary
        open here
        until entry 2 executed at n1, n2, n3
        run at most 200 ms
    ";

    "twin-first-reply" = "Faulty variant: first reply accepted", [("twin-first-reply", 1)],
        "n2 sends a false result, and its reply arrives first. The client accepts it without waiting for a second."
        ends "x is 5, but c1 read 6: a single reply may be Byzantine, so f + 1 must match.", "
        n2 now lies to clients
        c1 puts x 5 via the primary
        until c1 is answered
        run at most 50 ms
        c1 gets x via the primary
        open here
        until n2 -> c1 Reply
        deliver n2 -> c1 Reply
        run at most 60 ms
    ";
}
