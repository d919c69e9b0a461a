//! Named runs of logical clocks.

use crate::scenarios;

const ANSWER_FIRST: &str = "
    open here
    p1 posts lunch?
    delay p1 -> p3 POST by 300 ms
    run 60 ms
    p2 posts yes
    run at most 400 ms
";

scenarios! { list ALL;
    "answer-first" = "The answer comes before the question", [("whim-ms", 0)],
        "p1 asks all: lunch? p2 says yes. On its way to p3 the question is slow, so the answer is there first. p3 sees by its \
         vector that something is missing, and keeps the answer back."
        ends "p3 read “lunch?” and then “yes”: the right order, though they came the other way round.", ANSWER_FIRST;

    "no-order" = "Neither came first", [("whim-ms", 0)],
        "p1 tells p2 something, and p3 works alone. Which came first, the work of p3 or that of p2? No message connects them: \
         they are concurrent, though Lamport's numbers differ. Play it, then compare any two under History, “All events”."
        ends "p3's work has number 1 and p2's has 4, yet neither could have caused the other.", "
        open here
        p1 works
        run 20 ms
        p3 works
        run 20 ms
        p1 tells to p2
        run 60 ms
        p2 works
        run 20 ms
        p2 tells to p3
        run at most 60 ms
    ";

    "wall-clock" = "A clock that is a second ahead", [("whim-ms", 0)],
        "The clock of p1 jumps ahead by a second, and p1 tells p2. By the clocks on the wall the message arrives before it was \
         sent. Hybrid time follows the later clock, and stays in order."
        ends "p2 and p3 counted on from p1's time, so the order is right though a clock is wrong.", "
        run 100 ms
        open here
        clock of p1 jumps ahead 1 s
        p1 tells to p2
        run 60 ms
        p2 tells to p3
        run 60 ms
        p3 works
    ";

    "by-themselves" = "Four processes at work", [("n", 4)] seed 3,
        "Each works, tells another, or posts a word to all. Choose a process to see its clocks, and how its last event stands to \
         those of the others."
        ends "With no clock in common, each could tell which events may have led to its own.", "run at most 600 ms";

    "twin-no-buffer" = "Twin: read at once", [("whim-ms", 0), ("twin-no-buffer", 1)],
        "The same question and the same answer, and nobody keeps anything back: p3 reads “yes”, and does not know to what."
        ends "p3 read “yes” before “lunch?”: an answer must wait until its question is there.", ANSWER_FIRST;

    "twin-tick-when-told" = "Twin: tick only when told", [("whim-ms", 0), ("twin-tick-when-told", 1)],
        "Lamport's clock stands still while p1 works. Two events, one after the other, get the same number."
        ends "Both events have number 0: to show their order, the clock must tick at each.", "
        open here
        p1 works
        run 20 ms
        p1 works
        run at most 20 ms
    ";

    "twin-no-merge" = "Twin: count only yourself", [("whim-ms", 0), ("twin-no-merge", 1)],
        "p2 hears of p1, and notes only its own events. By their vectors the message was heard by somebody who knew nothing of \
         its sending."
        ends "p2's vector shows nothing of p1: who hears a message must note what its sender knew.", "
        open here
        p1 tells to p2
        run at most 60 ms
    ";

    "twin-count-in-time" = "Twin: count in the time itself", [("whim-ms", 0), ("twin-count-in-time", 1)],
        "p1 does two things while its clock on the wall stands still. Its hybrid time goes on all the same, and is ahead of \
         every clock there is."
        ends "Hybrid time ran 2 µs ahead of every clock: the count must be kept apart from the time.", "
        open here
        p1 works
        p1 works
    ";

    "twin-missing-is-more" = "Twin: missing is more", [("whim-ms", 0), ("twin-missing-is-more", 1)],
        "p1 tells p2 something, twice, and never hears of p2. Its vector has no entry for p2, and p2 takes that for knowing \
         much: so it believes that p1 wrote the second message after hearing of p2."
        ends "p2 saw an order where there is none: a missing entry must count as zero.", "
        open here
        p1 tells to p2
        run at most 60 ms
        p1 tells to p2
        run at most 60 ms
    ";
}
