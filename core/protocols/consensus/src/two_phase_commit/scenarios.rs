//! Named runs of two-phase commit.

use playground_engine::scenarios;

scenarios! { list ALL;
    "worst-moment" = "The coordinator crashes at the worst moment", [("begin-ms", 0)],
        "All three participants vote yes. Then the coordinator t1 crashes, and they cannot know whether it has \
         decided. They can neither commit nor abort: they are blocked until it restarts."
        ends "All three aborted, so the transaction was atomic. But they were blocked until t1 restarted.", "
        open here
        t1 begins
        until r1, r2, r3 is in doubt
        crash t1
        run at most 1 s
        restart t1
        run at most 700 ms
    ";

    #[Start]
    "normal-case" = "Every participant votes yes", [("begin-ms", 0)],
        "In phase 1, t1 sends prepare and all vote yes. In phase 2 it sends commit."
        ends "All three committed, but only after each had promised that it could.", "
        open here
        t1 begins
        run at most 100 ms
    ";

    #[Start]
    "one-no" = "One no is enough", [("begin-ms", 0)],
        "r2 cannot commit and votes no, so the whole transaction aborts."
        ends "r1 and r3 voted yes, yet all three aborted: a commit must be unanimous.", "
        open here
        r2 refuses
        t1 begins
        run at most 100 ms
    ";

    "peers-unblock" = "Participants in doubt ask each other", [("begin-ms", 0), ("cooperative-termination", 1)],
        "t1 decides to commit and crashes. Only r1 gets the decision. r2 and r3 are in doubt. With cooperative termination they \
         ask the other participants, and r1 knows the outcome."
        ends "All three committed while t1 was still down: one participant that knows the outcome is enough.", "
        open here
        t1 begins
        until t1 -> r1 commit
        crash t1
        drop t1 -> r2 commit
        drop t1 -> r3 commit
        until r1, r2, r3 is committed
    ";

    "peers-all-in-doubt" = "All are in doubt: asking does not help", [("begin-ms", 0), ("cooperative-termination", 1)],
        "t1 decides to commit, and crashes before any participant receives the decision. They ask each other, but all three \
         are in doubt, so none can rule out either outcome."
        ends "All three were blocked until t1 restarted: cooperative termination does not prevent blocking.", "
        open here
        t1 begins
        until t1 -> r1 commit
        crash t1
        drop all t1 -> others
        run at most 1 s
        restart t1
        until r1, r2, r3 is committed
    ";

    "twin-forget-decision" = "Faulty variant: forget the decision on restart", [("begin-ms", 0), ("twin-forget-decision", 1)],
        "t1 decides to commit without logging the decision, and only r1 receives it. Then t1 crashes. After its restart it \
         finds no commit record, and tells the others to abort."
        ends "r1 committed, but r2 and r3 aborted: the decision must be logged before it is sent.", "
        open here
        t1 begins
        until t1 -> r1 commit
        drop t1 -> r2 commit
        drop t1 -> r3 commit
        until r1 is committed
        crash t1
        run at most 100 ms
        restart t1
        run at most 700 ms
    ";

    "twin-majority" = "Faulty variant: commit by majority", [("begin-ms", 0), ("twin-majority", 1)],
        "Two of the three participants vote yes. A majority is enough for an election, but not here: r3 cannot do its part of \
         the transaction."
        ends "r1 and r2 committed, but r3 aborted: a commit needs a yes from every participant.", "
        open here
        r3 refuses
        t1 begins
        until r3 -> t1 no
        delay r3 -> t1 no by 100 ms
        run at most 200 ms
    ";

    "three-phases" = "Three-phase commit avoids the wait", [("begin-ms", 0), ("three-phase", 1)],
        "t1 crashes after all have voted yes. No participant has pre-committed, so none can have committed. Each times out \
         and aborts on its own."
        ends "All three aborted while t1 was still down: nobody had to wait for it to restart.", "
        open here
        t1 begins
        until r1, r2, r3 is in doubt
        crash t1
        run at most 1 s
    ";

    "termination" = "Three-phase commit with a backup coordinator", [("begin-ms", 0), ("three-phase", 1), ("termination", 1)],
        "t1 crashes while it sends the pre-commit (“all ready”), and r3 never receives it. On their own, r1 would commit and \
         r3 would abort. So r1 becomes the backup coordinator, moves all to its own state, and only then decides."
        ends "All three committed, and t1 is still down.", "
        open here
        t1 begins
        until t1 -> r3 all ready
        drop t1 -> r3 all ready
        crash t1
        until r1, r2, r3 is committed
    ";

    "three-phases-cut" = "Three-phase commit in a partition", [("begin-ms", 0), ("three-phase", 1)],
        "No node crashes, but a partition isolates r3 before the pre-commit (“all ready”) reaches it. r3 times out and \
         aborts. r1 and r2 have pre-committed, so they time out and commit."
        ends "r1 and r2 committed, but r3 aborted: three-phase commit is not safe in a partition.", "
        open here
        t1 begins
        until t1 -> r3 all ready
        cut r3 | others
        run at most 1.5 s
    ";
}
