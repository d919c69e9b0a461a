//! Named runs of Paxos.

use playground_engine::scenarios;

/// The parameter that stops proposers from proposing on their own.
const UNASKED: (&str, u64) = ("propose-within-ms", 0);

/// p1 gets apple chosen, and crashes before it learns that. Then p2 wants to propose banana.
const REDISCOVER: &str = "
    cut a1, a2, a3 | l1
    p1 proposes apple
    until p1 -> a3 accept request
    drop p1 -> a3 accept request
    until accepted of a1, a2 is apple in 1.p1
    crash p1
    run at most 25 ms
    heal
    p2 proposes banana
    open here
    run at most 150 ms
";

scenarios! { list ALL;
    "rediscovered" = "A chosen value is found again", [UNASKED] seed 5,
        "a1 and a2 have accepted apple, so it is chosen. But p1 crashed before it found out, and the learner was partitioned \
         away. Now p2 wants banana. A promise reports apple, so p2 must propose apple instead."
        ends "Apple is still the chosen value: every later ballot finds it in phase 1.", REDISCOVER;

    #[Start]
    "normal-case" = "One proposer, two phases", [UNASKED] seed 2,
        "In phase 1, p1 collects promises. In phase 2 it asks the acceptors to accept apple. Apple is chosen as soon as two \
         of the three have accepted it; p1 and the learner find out one message later."
        ends "Apple is chosen, and p1 and the learner know it. That took two round trips.", "
        p1 proposes apple
        open here
        until learned of l1 is not nothing
        run at most 60 ms
    ";

    #[Start]
    "duel" = "Duelling proposers, without back-off", [UNASKED, ("back-off", 0), ("ballot-timeout-ms", 25)],
        "Messages take 10 ms, so a ballot needs 40 ms. But both proposers time out after 25 ms and immediately start a higher \
         ballot. Each prepare arrives just before the other proposer's accept request, so nothing is ever chosen."
        ends "After 34 ballots nothing is chosen. This is a livelock: Paxos is always safe, but may not terminate.", "
        links take 10 ms
        p1 proposes apple
        open here
        until promised of a3 is 1.p1
        p2 proposes banana
        run at most 400 ms
    ";

    #[Start]
    "duel-back-off" = "Duelling proposers that back off", [UNASKED, ("back-off-ms", 10)],
        "a1 is close by, so its refusals arrive long before a ballot can finish. Proposers that retried immediately would \
         pre-empt each other for ever. These back off for a random time that grows with each failure, until one completes \
         both phases. The other's next ballot finds the chosen value."
        ends "Banana is chosen, and both know it: p1 backed off long enough for p2 to finish.", "
        links take 10 ms
        links from a1 take 2 ms
        links to a1 take 2 ms
        p1 proposes apple
        open here
        until promised of a3 is 1.p1
        p2 proposes banana
        until learned of l1 is not nothing
        run at most 300 ms
    ";

    "acceptor-crash" = "An acceptor recovers from a crash", [UNASKED] seed 4,
        "a1 and a2 accepted apple. a1 crashes for good; a2 crashes and restarts. Of the running acceptors only a2 knows of \
         apple, from its disk. That is enough: p2 needs two promises, so one must come from a2."
        ends "Apple is still the chosen value, although p2 wanted banana: a2 had it on disk.", "
        cut a1, a2, a3 | l1
        p1 proposes apple
        until p1 -> a3 accept request
        drop p1 -> a3 accept request
        until accepted of a1, a2 is apple in 1.p1
        crash p1
        crash a1, a2
        run at most 25 ms
        open here
        restart a2
        heal
        p2 proposes banana
        until learned of l1 is not nothing
        run at most 60 ms
    ";

    "accepted-not-chosen" = "Accepted is not the same as chosen", [UNASKED] seed 3,
        "Only a1 has accepted apple, and p1 has crashed. p2 gets promises from a2 and a3, which report nothing, so it \
         proposes banana, and banana is chosen. When p1 restarts and tries again, it must adopt the value of the highest \
         ballot reported."
        ends "Banana is chosen, and p1 agrees: one acceptance out of three did not choose apple.", "
        p1 proposes apple
        until p1 -> a1 accept request
        drop all p1 -> a2, a3 accept request
        until accepted of a1 is apple in 1.p1
        crash p1
        run at most 25 ms
        cut p2 | a1
        p2 proposes banana
        open here
        until p2 -> a2 accept request
        heal p2 | a1
        until learned of l1 is not nothing
        run at most 60 ms
        # p1 comes back and asks once more: a2 and a3 report banana, which is later than apple.
        restart p1
        p1 proposes apple
        run at most 200 ms
    ";

    "twin-ignore-accepted" = "Faulty variant: ignore accepted values", [UNASKED, ("twin-ignore-accepted", 1)] seed 5,
        "The same run as “A chosen value is found again”, but p2 proposes banana although a promise reports apple. Two values \
         are chosen."
        ends "Both apple and banana were chosen: a proposer must adopt the value that the promises report.", REDISCOVER;

    "twin-forget-promise" = "Faulty variant: forget promises on restart", [UNASKED, ("twin-forget-promise", 1)] seed 3,
        "a2 has promised p2 to accept no lower ballot. It crashes, forgets the promise, and accepts apple in p1's lower \
         ballot. Apple is chosen without p2 knowing, and then banana is chosen too."
        ends "p1 has learned apple and p2 banana: a promise must survive a crash.", "
        cut p1 | a3
        cut p2 | a1
        p1 proposes apple
        until p1 -> a1 accept request
        delay all p1 -> a1, a2 accept request by 60 ms
        p2 proposes banana
        until p2 -> a2 accept request
        delay all p2 -> a2, a3 accept request by 90 ms
        open here
        crash a2
        restart a2
        run at most 150 ms
    ";

    "twin-shared-ballots" = "Faulty variant: ballots not unique", [UNASKED, ("twin-shared-ballots", 1)] seed 3,
        "Here a ballot is only a round number, and both proposers start round 1. a2 treats the second prepare as a duplicate \
         of the first, so it promises both and accepts both. Two values are chosen in one ballot."
        ends "p1 has learned apple and p2 banana: ballot numbers must be unique.", "
        cut p1 | a3
        cut p2 | a1
        p1 proposes apple
        p2 proposes banana
        open here
        run at most 150 ms
    ";

    "twin-forget-round" = "Faulty variant: forget used rounds on restart", [UNASKED, ("twin-forget-round", 1)] seed 3,
        "p1 proposed apple in ballot 1.p1, and one accept request is delayed. p1 crashes, forgets that it used this ballot, \
         and proposes banana in 1.p1 again. When the delayed request arrives, a2 cannot tell that it is from before the \
         crash."
        ends "Both banana and apple were chosen: a proposer must remember which ballots it has used.", "
        cut p1 | a3
        p1 proposes apple
        until p1 -> a1 accept request
        delay p1 -> a2 accept request by 150 ms
        until accepted of a1 is apple in 1.p1
        crash p1
        run at most 25 ms
        heal p1 | a3
        cut p1 | a1
        open here
        restart p1
        p1 proposes banana
        run at most 250 ms
    ";

    "twin-learn-first" = "Faulty variant: believe the first acceptance", [UNASKED, ("twin-learn-first", 1)] seed 3,
        "Only a1 has accepted apple, and p1 has crashed. The learner hears from a1 and treats apple as chosen. Then p2 gets \
         promises from a2 and a3 and proposes banana, and banana is chosen."
        ends "The learner has learned apple, but banana is chosen: one acceptor is not a majority.", "
        p1 proposes apple
        until p1 -> a1 accept request
        drop all p1 -> a2, a3 accept request
        until accepted of a1 is apple in 1.p1
        crash p1
        open here
        run at most 25 ms
        cut p2 | a1
        p2 proposes banana
        run at most 100 ms
    ";
}
