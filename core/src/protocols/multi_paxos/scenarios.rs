//! Named runs of Multi-Paxos.

use crate::scenarios;

/// Timeouts that run out only by hand.
const SLOW: (&str, u64) = ("election-timeout-min-ms", 20_000);
const SLOW_MAX: (&str, u64) = ("election-timeout-max-ms", 40_000);

scenarios! { list ALL;
    "half-finished-slots" = "A leader crashes with half-finished slots", [("clients", 3)] seed 3,
        "n1 has proposed in slots 2, 3 and 4, and crashes. Of its proposals only those for 2 and 4 reached n3. The next leader \
         hears of them by the promises and proposes the same again; the gap at 3 it fills with a no-op, or slot 4 could never be \
         applied. When n1 comes back, its own command in slot 3 is overwritten."
        ends "Nobody was promised what stood there: its client asked again, and got its wish.", "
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

    "normal-case" = "One leader, one round trip a command", [("clients", 1)] seed 4,
        "The first server to time out asks for promises once, for all slots at once. From then on each command takes one round \
         trip to a majority: Accept, Accepted, chosen. The others learn it with the leader's next message."
        ends "Three commands are chosen, and x is 7 everywhere: one round of promises served them all.", "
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

    "window" = "A window of two slots", [("clients", 3), ("window", 2), SLOW, SLOW_MAX, ("heartbeat-ms", 150)] seed 2,
        "Three clients ask at once, and the window lets two slots be open. The proposals for the older slot are slow: the newer \
         one is chosen first, but waits to be applied, and the third command waits for a slot."
        ends "All three commands are applied in slot order: one slow slot holds up those behind it.", "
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
        "n1 and n2 both want to lead, and proposals are slow. Each time one of them has its promises and proposes, the other asks \
         for promises for a higher ballot, and the proposal comes too late. Nothing is chosen, nothing goes wrong; it ends when \
         one of them waits long enough."
        ends "n1 leads ballot 7, and both commands are chosen: the duel cost time, but the servers agree.", "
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
        "n1 was cut off with one follower and a client. It proposes, but never has a majority. The others chose another leader \
         and another command for the same slot. The cut is healed: n1 hears of the higher ballot, follows, and must not take its \
         own command for the chosen one."
        ends "All five have x ← 9 in slot 2, where x ← 7 had no majority. c1 asked again and got slot 3.", "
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
        "n3 was down while seven commands were chosen. It comes back, hears in a heartbeat that slots are chosen of which it \
         knows nothing, and asks for them: four at a time."
        ends "n3 has all eight slots: what is chosen never changes, so it can simply be copied.", "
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

    "twin-skip-phase-1" = "Twin: skip phase 1", [("clients", 2), SLOW, SLOW_MAX, ("twin-skip-phase-1", 1)] seed 3,
        "n1 and n2 have accepted c1’s x + 1 in slot 1: it is chosen, and c1 has its answer. n3 was cut off from n1. It takes over \
         at ballot 3 without asking anybody, proposes c2’s x + 2 in slot 1, and n2 accepts it: its ballot is higher. c2 hears \
         that x is 2."
        ends "Two commands are chosen in slot 1: a new leader must first ask what a majority has accepted.", "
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

    "twin-forget-promise" = "Twin: forget the promise on restart",
        [("clients", 2), SLOW, SLOW_MAX, ("twin-forget-promise", 1)] seed 3,
        "n3 promises ballot 2 to n2, crashes, and forgets it. n1's proposal of ballot 1 arrives late, and n3 accepts it: now it \
         is chosen, by n1 and n3. But n2, trusting the promise, has proposed another command in the same slot."
        ends "x ← 1 and x ← 2 are both chosen in slot 1: a promise must outlive a crash.", "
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

    "twin-learn-any-ballot" = "Twin: learn at any ballot", [("clients", 2), SLOW, SLOW_MAX, ("twin-learn-any-ballot", 1)] seed 3,
        "n1, cut off, has accepted its own command in slot 1, and nobody else has. n2 leads ballot 2, and another command is \
         chosen there. The cut is healed, n1 hears that slot 1 is chosen, and takes its own command for it."
        ends "x is 1 at n1 and 2 at the others: a command from an older ballot may not be the chosen one.", "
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

    "twin-apply-over-gap" = "Twin: apply over a gap", [("clients", 2), SLOW, SLOW_MAX, ("twin-apply-over-gap", 1)] seed 3,
        "The proposals for slot 1 are slow, and slot 2 is chosen first. n1 applies it at once, and slot 1 after it. The others \
         apply 1 and then 2, and end with another value of x."
        ends "x is 1 at n1 and 2 at the others: servers must apply the same commands in the same order.", "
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
