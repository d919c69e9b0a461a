//! The questions, with the verdicts that every front end must give.

/// Raft with three servers and no clients, at step 0.
pub(super) const RAFT: &str = "v1.BHJhZnQCAW4DB2NsaWVudHMAAQAA898";
/// Paxos with a proposer that ignores accepted values.
const BROKEN_PAXOS: &str = "v1.BXBheG9zAwFuAQhsZWFybmVycwAUdHdpbi1pZ25vcmUtYWNjZXB0ZWQBAQAAeJQ";
/// The bully election with two nodes. An early timeout elects both, which violates an assumption.
const BULLY: &str = "v1.D2xlYWRlci1lbGVjdGlvbgIBbgIJYWxnb3JpdGhtAQEAAPFF";
/// Gossip in which a node picks 4 of 7 others, in one of 840 ways.
const WIDE_GOSSIP: &str = "v1.Bmdvc3NpcAIBbggGZmFub3V0BAEAAKQe";
/// Asynchronous replication loses an acknowledged write.
const LOST_WRITE: &str = "primary-backup/ok-and-lost";
/// The next timer of this failure detector breaks a property, because time has passed.
const LATE_TIMER: &str = "failure-detector/twin-never-longer@122";
/// Raft with three servers and commands of its own. It is no scenario, so a sweep repeats the commands at their times.
const OWN_RUN: &str = "v1.BHJhZnQBAW4DBwIEEQMAAgADEwUAGtnh";

/// A history in which one client reads another's two writes in reverse order.
pub(super) const BACKWARD_READS: &str = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :write 2\n0 :ok :write 2\n\
    1 :invoke :read nil\n1 :ok :read 2\n1 :invoke :read nil\n1 :ok :read 1\n";

/// Each question, its verdict, and words that the answer must contain.
pub(super) const QUESTIONS: [(Question, &str, &str); 30] = {
    use Question::{Compare, Explore, Find, Grade, History, Likelihood, Open, OpenInvalid, Shorten, Sweep};
    const UNSAFE: &str = "election-safety has failed";
    [
        (Explore { run: BROKEN_PAXOS, timers: 2 }, "counterexample", "Counterexample"),
        (Explore { run: RAFT, timers: 1 }, "exhausted", "every state within these bounds was checked"),
        (Explore { run: RAFT, timers: 0 }, "inconclusive", "no proof: no event can happen"),
        (Explore { run: BULLY, timers: 2 }, "inconclusive", "no proof: the states after the discarded paths"),
        (Explore { run: WIDE_GOSSIP, timers: 1 }, "inconclusive", "no proof: a node has more random choices"),
        (Explore { run: LATE_TIMER, timers: 1 }, "inconclusive", "no proof: this system reads clocks"),
        (History { read: Some(1) }, "linearizable", "Linearizable"),
        (History { read: Some(2) }, "not-linearizable", "read → 2"),
        (History { read: None }, "nothing-to-check", "could be wrong"),
        (Question::WeakerModels, "false true false false true", "process 0 made “write 1” before “write 2”"),
        (Find { condition: "there is a leader", states: 5_000 }, "found", ""),
        (
            Find { condition: UNSAFE, states: 5_000 },
            "impossible",
            "no crashes or duplicates, at most 0 operations and 1 timeout",
        ),
        (Find { condition: UNSAFE, states: 0 }, "not-found", "only random runs were tried"),
        (
            Shorten(LOST_WRITE),
            "shortened",
            "with mode async, ship-ms 300 until 114.039 ms c1 puts x 7 until 342.659 ms crash n1",
        ),
        (Shorten(RAFT), "refused", ""),
        (Likelihood(LOST_WRITE), "39", ""),
        (Compare("raft/figure-8", "raft/figure-8-twin"), "effect at step 95", ""),
        // Whole runs are compared, whatever step their addresses open at.
        (Compare("raft/figure-8", "raft/figure-8@30"), "same", ""),
        (Sweep("raft/first-election"), "100 values: p50 8, p90 16, p99 24, mean 11.28", ""),
        (Sweep(OWN_RUN), "99 values: p50 4, p90 8, p99 10, mean 5.43", ""),
        (Grade, "pass pass pass fail fail fail fail fail", "2 faults were used, and the task allows 1"),
        // This run has 120 steps.
        (Open("v1.BHJhZnQAAQB4XqU@94!"), "94", ""),
        (Open("v1.BHJhZnQAAQB4XqU%4094"), "94", ""),
        (Open("v1.BHJhZnQAAQB4XqU@999"), "120", ""),
        (Open("raft%2Ffigure-8%4030"), "30", ""),
        (Open("?step=x#raft/figure-8@30"), "30", ""),
        (Open("?step=5&step=9#raft/figure-8@30"), "9", ""),
        (Open("?step=%35#raft/figure-8"), "5", ""),
        (
            OpenInvalid("v1.BHJhZnQAAQB5XqU"),
            "refused",
            "the link is damaged or cut short: its checksum does not fit",
        ),
        (OpenInvalid("raft/no-such-scenario"), "refused", "there is no scenario “no-such-scenario”"),
    ]
};

#[derive(Debug, Clone, Copy)]
pub(super) enum Question {
    /// Model-checks a run with this many timeouts, and no faults, operations or random runs.
    Explore { run: &'static str, timers: u8 },
    /// Checks a register's history: a write of 1, and then perhaps a read of this value.
    History { read: Option<u8> },
    /// Checks [`BACKWARD_READS`]. The verdict says whether sequential consistency and each session guarantee hold.
    WeakerModels,
    /// Looks for a condition in [`RAFT`] with one timeout, one random run, and no faults or operations.
    Find { condition: &'static str, states: u32 },
    /// Shortens a run to the first thing that goes wrong in it.
    Shorten(&'static str),
    /// Measures when that became likely. The verdict is the step of the steepest rise.
    Likelihood(&'static str),
    /// Compares two runs. The verdict is `same`, or the kind of the first difference and its step in the first run.
    /// Not on the page.
    Compare(&'static str, &'static str),
    /// Measures the messages per election under the seeds 1 to 100. The verdict is their statistics. Not in the npm package.
    Sweep(&'static str),
    /// Grades `answers.csv` against `lost-write.md`, both in `docs/examples/`. The verdict is each answer's result. Not in
    /// the npm package.
    Grade,
    /// Opens an address. The verdict is its step.
    Open(&'static str),
    /// Opens an address that names no run.
    OpenInvalid(&'static str),
}

/// Returns the text of the history that [`Question::History`] checks.
pub(super) fn history(read: Option<u8>) -> String {
    let read = read.map(|value| format!("1 :invoke :read nil\n1 :ok :read {value}\n"));
    format!("0 :invoke :write 1\n0 :ok :write 1\n{}", read.unwrap_or_default())
}
