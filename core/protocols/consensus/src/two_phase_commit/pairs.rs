//! The prepared pairs of two-phase commit.

use playground_engine::scenarios;

scenarios! { list ALL;
    "two-and-three-phases" = "Two-phase and three-phase commit", [("begin-ms", 0)] beside ("", "three-phase on"),
        "All participants vote yes, and then the coordinator crashes. With two phases, it may already have decided to commit. With three, \
         it cannot have."
        ends "Two-phase commit is blocked. Three-phase commit has aborted, but is not safe in a partition.", "
        t1 begins
        open here
        until r1, r2, r3 is in doubt
        crash t1
        run 800 ms
    ";
}
