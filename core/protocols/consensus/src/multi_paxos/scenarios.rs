//! Named runs of Multi-Paxos.

use playground_engine::scenarios;

/// Election timeouts so long that they fire only when the script fires them.
const SLOW: (&str, u64) = ("election-timeout-min-ms", 20_000);
const SLOW_MAX: (&str, u64) = ("election-timeout-max-ms", 40_000);

scenarios! { list ALL;
    "half-finished-slots" = "A leader crashes with half-finished slots", [("clients", 3)] seed 3,
        "n1 has proposed writes in slots 2, 3 and 4, and crashes. Only those for slots 2 and 4 reached n3. The next leader \
         finds them in phase 1 and proposes them again. It fills the gap at slot 3 with a no-op, so that slot 4 can be \
         applied. When n1 restarts, its write in slot 3 is overwritten."
        ends "The dropped write was never acknowledged. Its client retried, and it was chosen in a later slot.", "
        fire n1 leader timeout
        until n1 is leader
        c1 puts x 1
        until entry 1 chosen everywhere
        c1 puts x 7
        c2 puts y 7
        c3 puts z 7
        # Of the proposals only those for slots 2 and 4 reach n3.
        until entry 2 at n1
        drop n1 -> n2 Accept
        until entry 3 at n1
        drop n1 -> n2 Accept
        drop n1 -> n3 Accept saying slot 3:
        until entry 4 at n1
        drop n1 -> n2 Accept
        until entry 2 at n3 and entry 4 at n3
        crash n1
        open here
        until entry 4 chosen at n2, n3
        run at most 100 ms
        restart n1
        until entry 4 chosen everywhere
        run at most 700 ms
    ";

    #[Start]
    "normal-case" = "One leader, one round trip per request", [("clients", 1)] seed 4,
        "The first server to time out runs phase 1 once, for all slots. After that each request needs only phase 2: one round \
         trip to a majority. The followers learn what is chosen from the leader's next message."
        ends "Three requests are chosen, and x is 7 everywhere. One phase 1 served all three.", "
        until there is a leader
        run at most 40 ms
        c1 puts x 3
        until c1 is answered
        c1 adds x by 4
        until c1 is answered
        c1 gets x
        until c1 is answered
        until entry 3 chosen everywhere
        run at most 100 ms
    ";

    #[Start]
    "window" = "A window of two slots", [("clients", 3), ("window", 2), SLOW, SLOW_MAX, ("heartbeat-ms", 150)] seed 2,
        "Three clients send writes at once, and the window allows two open slots. The proposals for slot 1 are slow, so \
         slot 2 is chosen first but cannot be applied yet. The third write waits for a slot."
        ends "All three writes are applied in slot order: one slow slot delays all later ones.", "
        fire n1 leader timeout
        until n1 is leader
        run at most 30 ms
        c1 puts x 1
        c2 puts y 2
        c3 puts z 3
        until entry 1 at n1
        delay all n1 -> others Accept by 60 ms
        open here
        until waiting of n1 is 1
        until entry 3 chosen at n1
        until entry 3 chosen everywhere
        run at most 60 ms
    ";

    "duel" = "Two leaders pre-empt each other",
        [("clients", 2), ("election-timeout-min-ms", 400), ("election-timeout-max-ms", 800), ("request-timeout-ms", 900)],
        "n1 and n2 both try to lead, and proposals are slow. Each time one finishes phase 1 and proposes, the other starts a \
         higher ballot, and the proposal arrives too late. Nothing is chosen while the duel lasts. It ends when one of \
         them waits long enough."
        ends "n1 leads ballot 7, and both writes are chosen: the duel cost time, but the servers agree.", "
        fire n1 leader timeout
        until n1 is leader
        c1 puts x 1
        until entry 1 at n1
        delay all n1 -> others Accept by 60 ms
        open here
        fire n2 leader timeout
        until n2 is leader
        c2 puts x 2 via n2
        until entry 1 at n2
        delay all n2 -> others Accept by 60 ms
        fire n1 leader timeout
        until n1 is leader
        delay all n1 -> others Accept saying ballot 4, by 60 ms
        fire n2 leader timeout
        until n2 is leader
        delay all n2 -> others Accept saying ballot 5, by 60 ms
        fire n1 leader timeout
        until n1 is leader
        until entry 1 chosen at n1
        until c1 is answered
        until c2 is answered
        run at most 200 ms
    ";

    "partitioned-leader" = "A partitioned leader", [("n", 5), ("clients", 2), ("request-timeout-ms", 200)] seed 2,
        "A partition left n1 with one follower and a client, so its proposal never reached a majority. The other side elected \
         a new leader and chose another write for the same slot. Now the partition heals: n1 sees the higher ballot, steps \
         down, and must not assume that its own proposal was chosen."
        ends "All five have x ← 9 in slot 2, where x ← 7 had no majority. c1 retried and got slot 3.", "
        fire n1 leader timeout
        until n1 is leader
        c1 puts x 1
        until entry 1 chosen everywhere
        cut n1, n2, c1 | others
        c1 puts x 7
        until entry 2 at n2
        c2 puts x 9
        until c2 is answered
        heal
        open here
        until entry 2 chosen everywhere
        until c1 is answered
        run at most 400 ms
    ";

    "catch-up" = "A follower catches up", [("clients", 1), ("entries-max", 4)] seed 5,
        "n3 was down while seven writes were chosen. After its restart a heartbeat tells it that it is behind, and it \
         fetches the missing slots, four at a time."
        ends "n3 has all eight slots: a chosen value never changes, so it can simply be copied.", "
        fire n1 leader timeout
        until n1 is leader
        c1 puts x 1
        until entry 1 chosen everywhere
        crash n3
        c1 puts z 2
        until c1 is answered
        c1 puts x 3
        until c1 is answered
        c1 puts y 4
        until c1 is answered
        c1 puts z 5
        until c1 is answered
        c1 puts x 6
        until c1 is answered
        c1 puts y 7
        until c1 is answered
        c1 puts z 8
        until c1 is answered
        restart n3
        until n1 -> n3 heartbeat
        open here
        until entry 8 chosen at n3
        run at most 200 ms
    ";

    "learn-beyond-gap" = "A follower learns beyond a gap", [("clients", 2), SLOW, SLOW_MAX, ("heartbeat-ms", 150)],
        "The proposal for slot 1 never reaches n3. It accepts slot 2 anyway, which a Raft follower would refuse. A heartbeat \
         tells it that both slots are chosen. Now n3 knows the chosen value of slot 2, but cannot apply it until it has \
         fetched slot 1."
        ends "n3 learned slot 2 before slot 1, but applied them in order: x is 2 everywhere.", "
        fire n1 leader timeout
        until n1 is leader
        run at most 30 ms
        c1 puts x 1
        until entry 1 at n1
        drop n1 -> n3 Accept
        c2 puts x 2
        until entry 2 at n3
        open here
        until a follower learns beyond a gap
        until entry 2 applied at n3
        run at most 200 ms
    ";

    "twin-skip-phase-1" = "Faulty variant: skip phase 1", [("clients", 2), SLOW, SLOW_MAX, ("twin-skip-phase-1", 1)] seed 3,
        "n1 and n2 have accepted c1’s x + 1 in slot 1, so it is chosen, and c1 has its reply. n3, partitioned from n1, takes \
         over at ballot 3 without phase 1. It proposes c2’s x + 2 in slot 1, and n2 accepts, because the ballot is higher. c2 \
         is told that x is 2."
        ends "Two values are chosen in slot 1: a new leader must first find out what a majority has accepted.", "
        cut n1 | n3
        fire n1 leader timeout
        until n1 is leader
        c1 adds x by 1
        until c1 is answered
        fire n3 leader timeout
        open here
        c2 adds x by 2 via n3
        run at most 300 ms
    ";

    "twin-forget-promise" = "Faulty variant: forget the promise on restart",
        [("clients", 2), SLOW, SLOW_MAX, ("twin-forget-promise", 1)] seed 3,
        "n3 promises ballot 2 to n2, crashes, and forgets the promise. n1's delayed proposal at ballot 1 arrives, and n3 \
         accepts it, so it is chosen. But n2 relied on the promise, and has proposed another write in the same slot."
        ends "x ← 1 and x ← 2 are both chosen in slot 1: a promise must survive a crash.", "
        fire n1 leader timeout
        until n1 is leader
        run at most 30 ms
        c1 puts x 1
        until entry 1 at n1
        cut n1 | n2
        delay n1 -> n3 Accept by 60 ms
        fire n2 leader timeout
        until n2 is leader
        c2 puts x 2 via n2
        until entry 1 at n2
        delay n2 -> n3 Accept by 60 ms
        open here
        crash n3
        restart n3
        run at most 300 ms
    ";

    "twin-learn-any-ballot" = "Faulty variant: learn at any ballot", [("clients", 2), SLOW, SLOW_MAX, ("twin-learn-any-ballot", 1)] seed 3,
        "During a partition only n1 has accepted c1’s write in slot 1. n2 leads ballot 2, and another write is chosen \
         there. The partition heals, n1 hears that slot 1 is chosen, and wrongly assumes that its own proposal is the chosen \
         one."
        ends "x is 1 at n1 and 2 at the others: a value from an older ballot may not be the chosen one.", "
        fire n1 leader timeout
        until n1 is leader
        run at most 30 ms
        cut n1, c1 | others
        c1 puts x 1
        until entry 1 at n1
        fire n2 leader timeout
        until n2 is leader
        c2 puts x 2 via n2
        until c2 is answered
        until entry 1 chosen at n2, n3
        heal
        open here
        run at most 400 ms
    ";

    "twin-apply-over-gap" = "Faulty variant: apply over a gap", [("clients", 2), SLOW, SLOW_MAX, ("twin-apply-over-gap", 1)] seed 3,
        "The proposals for slot 1 are slow, and slot 2 is chosen first. n1 applies slot 2 immediately, and slot 1 afterwards. \
         The others apply them in order, and end up with a different value of x."
        ends "x is 1 at n1 and 2 at the others: servers must apply the same writes in the same order.", "
        fire n1 leader timeout
        until n1 is leader
        run at most 30 ms
        c1 puts x 1
        until entry 1 at n1
        delay all n1 -> others Accept by 60 ms
        c2 puts x 2
        until entry 2 at n1
        open here
        run at most 400 ms
    ";
}
