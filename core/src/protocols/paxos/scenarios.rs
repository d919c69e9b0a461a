//! Named runs of Paxos.

use crate::scenarios;

/// Nobody proposes unasked.
const UNASKED: (&str, u64) = ("propose-within-ms", 0);

/// p1 has apple chosen and crashes before it knows; p2 wants banana.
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
        "a1 and a2 have accepted apple, so it is chosen; but p1 crashed before it heard of it, and the learner was cut off. Now \
         p2 wants banana. A promise reports apple, and p2 must propose that instead."
        ends "Apple stays: whoever asks later finds what is chosen.", REDISCOVER;

    "normal-case" = "One proposer, two phases", [UNASKED] seed 2,
        "p1 asks all acceptors for a promise, then asks them to accept apple. As soon as two of three have accepted, apple is \
         chosen, though nobody knows it yet; a message later p1 and the learner do."
        ends "Apple is chosen, and p1 and the learner know it: two rounds of asking were enough.", "
        p1 proposes apple
        open here
        until learned of l1 is not nothing
        run at most 60 ms
    ";

    "duel" = "Duelling proposers, without back-off", [UNASKED, ("back-off", 0), ("ballot-timeout-ms", 25)],
        "Messages take 10 ms, so a proposer needs 40 ms to see its ballot through, but both lose patience after 25 ms and begin a \
         higher one at once. Each prepare comes just before the other's accept: nothing is ever chosen."
        ends "34 ballots, and nothing is chosen: two that never wait can block each other for ever.", "
        links take 10 ms
        p1 proposes apple
        open here
        until promised of a3 is 1.p1
        p2 proposes banana
        run at most 400 ms
    ";

    "duel-back-off" = "Duelling proposers that back off", [UNASKED, ("back-off-ms", 10)],
        "Nobody is impatient here, but a1 is near and says no long before a ballot is through: two proposers that tried again at \
         once would outbid each other for ever. These wait a random time after a failure, longer each time, until one has the \
         acceptors to itself for long enough. The other's next ballot finds what is chosen, and both stop."
        ends "Banana is chosen, and both know it: p1 waited long enough for p2 to get through.", "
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

    "acceptor-crash" = "An acceptor crashes and keeps its word", [UNASKED] seed 4,
        "a1 and a2 accepted apple. a1 crashes for good, a2 crashes and restarts. Only a2 still knows of apple, from its disk, and \
         that is enough: p2 needs two promises, so it must ask a2."
        ends "Apple stays, though p2 wanted banana: a2 had it on its disk.", "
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

    "accepted-not-chosen" = "Accepted by one, chosen by none", [UNASKED] seed 3,
        "Only a1 has accepted apple, and p1 is gone. p2 gets its promises from a2 and a3, which know of nothing, so it proposes \
         banana, and banana is chosen. Then p1 comes back and hears of both: the higher ballot binds it."
        ends "Banana is chosen, and p1 agrees: one acceptor of three was not enough for apple.", "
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

    "twin-ignore-accepted" = "Twin: the proposer ignores what promises report", [UNASKED, ("twin-ignore-accepted", 1)] seed 5,
        "The run of “A chosen value is found again”, but p2 proposes banana although a promise reports apple. Two values are \
         chosen."
        ends "Apple was chosen, then banana, too: a proposer must heed what the promises report.", REDISCOVER;

    "twin-forget-promise" = "Twin: an acceptor forgets its promise", [UNASKED, ("twin-forget-promise", 1)] seed 3,
        "a2 has promised p2 to accept nothing below its ballot. It crashes, forgets the promise, and accepts apple of p1's lower \
         ballot: apple is chosen behind p2's back, and then banana is, too."
        ends "p1 is sure of apple, and p2 of banana: a promise must outlive a crash.", "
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

    "twin-shared-ballots" = "Twin: two proposers use one ballot", [UNASKED, ("twin-shared-ballots", 1)] seed 3,
        "Ballots are rounds alone, and both proposers begin round 1. a2 takes them for the same ballot, so it promises both and \
         accepts both: two values in one ballot, and both are chosen. It answers a ballot it has promised again, which is right \
         as long as such a request can only be the same one, come twice."
        ends "p1 is sure of apple, and p2 of banana: no two proposers may use the same ballot.", "
        cut p1 | a3
        cut p2 | a1
        p1 proposes apple
        p2 proposes banana
        open here
        run at most 150 ms
    ";

    "twin-forget-round" = "Twin: a proposer uses a ballot twice", [UNASKED, ("twin-forget-round", 1)] seed 3,
        "p1 proposed apple in ballot 1.p1, and one accept request is late. p1 crashes, forgets that it used the round, and \
         proposes banana in 1.p1, which a2 takes for the ballot it promised and promises again. When the late request comes, a2 \
         can't tell it from the new ones."
        ends "Banana was chosen, then apple, too: a proposer must remember which ballots it used.", "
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

    "twin-learn-first" = "Twin: a learner believes the first acceptance", [UNASKED, ("twin-learn-first", 1)] seed 3,
        "Only a1 has accepted apple, and p1 is gone. The learner hears of a1 and takes apple for chosen; then a2 and a3 promise \
         p2, which proposes banana, and banana is chosen."
        ends "The learner believes in apple, but banana is chosen: one acceptor is no majority.", "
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
