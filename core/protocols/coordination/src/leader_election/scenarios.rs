//! Named runs of leader election.

use playground_engine::scenarios;

/// n1 leads, is paused for longer than its lease, and resumes.
const SLEEP: &str = "
    fire n1 ask again
    until n1 is leader
    run at most 100 ms
    open here
    pause n1
    until elected
    run at most 200 ms
    resume n1
    run at most 200 ms
";

const IN_GOOD_TIME: &str = "
    fire n1 ask again
    clock of n1 runs 150000 ppm slow
    until n1 is leader
    run at most 60 ms
    open here
    cut n1 | s1
    until elected
    run at most 60 ms
";

scenarios! { list ALL;
    #[Start]
    "slow-clock" = "A slow clock, and two leaders", [],
        "s1 grants a lease for one second, which the leader may renew. But n1’s clock runs at half speed, so it counts one second \
         when two have passed. The lease expires at s1 and another node becomes leader, while n1 still acts as leader."
        ends "Two nodes led at once: a lease ensures one leader only while clock drift is bounded.", "
        fire n1 ask again
        clock of n1 runs 500000 ppm slow
        until n1 is leader
        open here
        until n1 is follower
    ";

    "in-good-time" = "Cut off, and still one leader", [],
        "n1’s clock runs 15 % slow, and n1 is cut off from s1. But it leaves a fifth of its lease unused, which is more than its \
         clock loses. So it steps down before s1 grants the lease to another node."
        ends "n1 stepped down before n2 took over: the safety margin covered its slow clock.", IN_GOOD_TIME;

    "past-bound" = "Cut off, and two leaders", [],
        "n1 is cut off from s1, and its clock runs 30 % slow: more than the margin of a fifth allows for. The lease expires at \
         s1, and another node becomes leader before n1’s own clock tells it to step down."
        ends "Two nodes led at once: a lease ensures one leader only while clock drift is bounded.", "
        fire n1 ask again
        clock of n1 runs 300000 ppm slow
        until n1 is leader
        run at most 60 ms
        cut n1 | s1
        open here
        until elected
        run at most 120 ms
    ";

    "sleeper" = "A paused leader", [],
        "n1 is paused while it is leader. Its lease expires, and another node takes over. When n1 resumes, it first checks its \
         clock, and steps down. Had the pause come just after that check, it would have acted without a lease: only a fencing \
         token makes that harmless."
        ends "n1 saw that its lease had expired. A pause just after the check would go unnoticed.", SLEEP;

    "crash" = "The leader crashes", [],
        "A crashed leader looks just like a slow one, so the others must wait until its lease expires. A longer lease means fewer \
         messages, but a longer time without a leader."
        ends "There was no leader for 0.7 seconds: n2 had to wait for n1’s lease to expire.", "
        fire n1 ask again
        until there is a leader
        call the leader old
        # Half-way to its renewal, as a crash comes on the mean.
        run 320 ms
        open here
        crash old
        until elected
        restart old
        run at most 150 ms
    ";

    #[Start]
    "bully" = "Bully algorithm: the highest number wins", [("n", 5), ("algorithm", 1)],
        "There is no store and no lease. n5 has the highest number and leads, until it crashes. The others challenge all nodes \
         with higher numbers; n4 gets no answer, and wins. Then n5 restarts and takes over again."
        ends "n5 took over when it restarted. Until n4 learned of that, both were leaders.", "
        until n5 is leader
        run at most 250 ms
        open here
        crash n5
        until elected
        run at most 100 ms
        restart n5
        until elected
        run at most 60 ms
    ";

    "bully-cut" = "Bully algorithm: a partition causes split brain", [("n", 5), ("algorithm", 1)],
        "A node that does not answer in time is assumed to have crashed. Here n4 and n5 are only cut off, so each side of the \
         partition has a leader. The algorithm needs a synchronous network: no message may be lost or late."
        ends "n3 and n5 both led until n3 heard from n5 again: silence does not prove a crash.", "
        until n5 is leader
        run at most 250 ms
        open here
        cut n4, n5 | others
        until elected
        run at most 100 ms
        heal
        until n3 is follower
        run at most 60 ms
    ";

    #[Start]
    "ring" = "Ring election: the highest number comes back", [("n", 5), ("algorithm", 2)],
        "Each node sends its number to its successor. A node forwards numbers higher than its own and discards the rest, so only \
         the highest travels all the way round. Then the leader crashes, and its predecessor skips it whenever a message times out."
        ends "n3 won with 908 and, after its crash, n5 with 680: only the highest number gets round.", "
        open here
        until elected
        run at most 100 ms
        crash leader
        until elected
        run at most 100 ms
    ";

    "twin-no-margin" = "Faulty variant: no drift margin", [("twin-no-margin", 1)],
        "n1 is cut off, its clock runs 15 % slow, and it uses the whole of its lease. By the time it would step down, the lease \
         has expired at s1 and another node is already leader."
        ends "n1 and n2 both lead: a leader must step down early, in case its clock is slow.", IN_GOOD_TIME;

    "twin-renew-any" = "Faulty variant: renew without comparing", [("twin-renew-any", 1)],
        "n1 is paused until another node holds the lease. When it resumes, s1 accepts its renewal without checking the holder, so \
         both nodes act as leader."
        ends "n1 and n2 both lead: a lease may be renewed only for the node that holds it.", SLEEP;
}
