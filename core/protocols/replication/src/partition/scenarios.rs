//! The scenarios of network partitions. Most are one script under different policies.

use playground_engine::scenarios;

/// n1 and n2 are cut off with c1. Both clients choose lunch, and the cut heals.
const SPLIT: &str = "
    until at most 190 ms
    open here
    cut n1, n2, c1 | n3, n4, c2
    until at most 450 ms
    c2 puts sushi
    run at most 45 ms
    c1 puts pizza
    run at most 45 ms
    heal
    run at most 330 ms
";

scenarios! { list ALL;
    #[Start]
    "every-side" = "Split brain: both sides accept writes", [],
        "The CAP theorem says that during a partition a system must give up consistency or availability. Here four servers store \
         what is for lunch, and each side has its own leader. c2 writes sushi and c1 writes pizza. After healing, only one of \
         them survives."
        ends "Not consistent: each side had a leader and accepted a write, and the sushi is lost.", SPLIT;

    #[Start]
    "keep-all" = "Split brain, keeping both writes", [("merge", 1)],
        "Both sides of the partition accept a write. After healing, the servers keep both values as siblings: lunch is sushi and \
         pizza until a client writes again."
        ends "Both sides accepted a write and nothing is lost, but a client must resolve the conflict.", SPLIT;

    "local-writes" = "Available from the first moment", [("local-writes", 1)],
        "c2 writes to n3 just after the partition begins, before any server has noticed it. Here every server accepts writes, so n3 \
         replies at once. If writes went through a leader, n3 would forward this one to n1, and c2 would time out."
        ends "Always available: c2 got its reply while n3 still believed that n1 was its leader.", "
        until at most 190 ms
        open here
        cut n1, n2, c1 | n3, n4, c2
        c2 puts sushi
        until c2 is answered
    ";

    #[Start]
    "majority" = "Only the majority side may write", [("n", 5), ("policy", 1)],
        "There are five servers, and a leader needs a quorum of three. n1 is on the minority side with n2 and steps down, so c1’s \
         write is refused. The other three elect a new leader and accept c2’s sushi."
        ends "Consistent, but not available to everyone: the minority side refused its write.", "
        until at most 190 ms
        open here
        cut n1, n2, c1 | others
        until at most 450 ms
        c2 puts sushi
        run at most 45 ms
        c1 puts pizza
        run at most 45 ms
        heal
        run at most 330 ms
    ";

    "even-split" = "An even split: no side has a majority", [("policy", 1)],
        "With four servers, a majority is three. The partition leaves two on each side, so both writes are refused. No conflict can \
         arise, but nothing can be written."
        ends "Consistent, but not available: both writes were refused.", SPLIT;

    #[Start]
    "witness" = "A witness breaks the tie", [("policy", 2)],
        "Four servers split evenly, but both sides reach a fifth voter, the witness. n3 asks for its vote, but the witness still \
         hears n1. So n1 keeps three of five votes, and only c2’s write is refused."
        ends "Consistent, and one side stayed available: the witness decided which.", SPLIT;

    "fencing" = "Fencing off the old leader", [("policy", 3)],
        "Both sides have a leader, and both reach the shared storage. The storage accepts only the newest epoch, its fencing token, \
         which is now n3’s. n1 still believes that it is the leader until the storage refuses its pizza."
        ends "Consistent despite two leaders: the storage fenced off the older one.", SPLIT;

    "one-way" = "An asymmetric partition", [("policy", 1)],
        "Only the messages that n1 sends are lost. It still hears the others, but their heartbeats report that they do not hear it. \
         n2 takes over, and n1 steps down."
        ends "n2 took over and accepted the sushi: a leader needs links that work in both directions.", "
        until at most 190 ms
        open here
        cut n1 -> n2, n3, n4
        until at most 550 ms
        c2 puts sushi
        run at most 100 ms
    ";

    "bridge" = "A partial partition with a bridge", [("n", 5), ("policy", 1)],
        "n1 and n2 are cut off from n4 and n5, which lose their leader n1. n3 still reaches every server, so it takes over and \
         leads both sides."
        ends "The links are still cut, yet the pizza was accepted: n3 reaches both sides.", "
        until at most 190 ms
        open here
        cut n1, n2 | n4, n5
        until at most 650 ms
        c1 puts pizza
        run at most 80 ms
    ";

    "three-sides" = "A three-way partition", [("n", 9), ("policy", 1), ("clients", 3)],
        "An odd number of servers does not guarantee a majority side. Nine servers split into three groups of three, and a leader \
         needs five votes."
        ends "No side has a majority of five, so no write was accepted.", "
        until at most 190 ms
        open here
        cut n1, n2, n3, c1 | others
        cut n4, n5, n6, c2 | others
        until at most 450 ms
        c1 puts pizza
        c2 puts sushi
        c3 puts tacos
        run at most 50 ms
    ";

    "twin-no-merge" = "Faulty variant: no merge", [("twin-no-merge", 1)],
        "Both sides accept a write. After healing, n1 and n2 overwrite their copies with n3’s. The pizza that was acknowledged to \
         c1 is gone, and no server has any record of it."
        ends "The accepted pizza vanished without a trace: copies must be merged, not replaced.", SPLIT;

    "twin-half" = "Faulty variant: half is enough", [("policy", 1), ("twin-half", 1)],
        "A leader needs only two of four votes. After an even split each side has two, so both accept a write, each believing that \
         the other cannot. This is split brain."
        ends "Both writes were accepted, and the pizza is lost: a quorum must be more than half.", SPLIT;

    "twin-no-fencing" = "Faulty variant: no fencing", [("policy", 3), ("twin-no-fencing", 1)],
        "The storage has stored sushi for the new leader n3. Then the old leader n1 writes pizza. The storage checks no fencing \
         token, so the sushi is overwritten."
        ends "The pizza overwrote the accepted sushi: the storage must fence off an old leader.", SPLIT;
}
