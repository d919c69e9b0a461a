//! The rules a step can be explained with.

use playground_engine::prelude::*;

rules! { list COORDINATOR;
    BEGINS = "begins", Ordinary, (number: u32),
        "{me} sends prepare to every participant", "{me} begins transaction {number} and asks every participant to prepare", "Gray 1978 §5.8.3.3";
    BUSY = "busy", Ordinary, (number: u32),
        "{me} must finish the current transaction first", "{me} cannot begin a new transaction while transaction {number} is in progress", "a choice of this simulation";
    VOTES_NOT = "votes-not", Ordinary, (number: u32),
        "{me} does not vote: only participants do", "{me} is the coordinator, and has no vote", "Gray 1978 §5.8.3.3";
    COUNTS = "counts", Ordinary, (number: u32, count: usize, all: usize),
        "{me} has yes votes from {count} of {all:participant}",
        "{me} has yes votes from {count} of {all:participant} for transaction {number}, and waits for more",
        ["all voted yes" / "not all yes votes have arrived"], "Gray 1978 §5.8.3.3";
    COMMITS = "commits", TurningPoint, (number: u32, count: usize, all: usize),
        "{me} decides to commit: all voted yes", "{me} decides to commit transaction {number}, and sends commit to every participant",
        ["all {all} voted yes" / "only {count} of {all} yes votes have arrived"], "Gray 1978 §5.8.3.3";
    COMMITS_BY_MAJORITY = "commits-by-majority", TurningPoint, (number: u32, count: usize, all: usize),
        "{me} commits on a majority of votes", "{me} commits transaction {number} as soon as a majority has voted yes",
        ["all {all} voted yes" / "only {count} of {all} yes votes have arrived; the node acts anyway"],
        "a faulty variant of Gray 1978 §5.8.3.3";
    TELLS_ALL = "tells-all", TurningPoint, (number: u32, count: usize, all: usize),
        "{me} sends pre-commit to every participant", "{me} announces a pre-commit (“all ready”) of transaction {number}, before anyone commits",
        ["all {all} voted yes" / "only {count} of {all} yes votes have arrived"], "Skeen 1981 §5";
    COMMITS_IN_THREE = "commits-in-three", TurningPoint, (number: u32),
        "{me} decides to commit: all have pre-committed", "{me} commits transaction {number}: every participant has acknowledged the pre-commit", "Skeen 1981 §5";
    COMMITS_WITHOUT = "commits-without", TurningPoint, (number: u32),
        "{me} assumes that silent participants have crashed, and commits",
        "{me} commits transaction {number} without waiting for the missing pre-commit acknowledgements",
        ["the timeout has elapsed" / "the timer was fired early"], "Skeen 1981 §5";
    ABORTS = "aborts", TurningPoint, (number: u32, manager: NodeId),
        "{me} decides to abort: {manager} voted no", "{me} aborts transaction {number}: {manager} cannot commit it, and one no is enough", "Gray 1978 §5.8.3.3";
    LOSES_PATIENCE = "loses-patience", TurningPoint, (number: u32, count: usize, all: usize),
        "{me} times out and decides to abort", "{me} aborts transaction {number}: only {count} of {all} votes arrived in time",
        ["the timeout has elapsed" / "the timer was fired early"], "Gray 1978 §5.8.3.3";
    TELLS_AGAIN = "tells-again", Background, (number: u32),
        "{me} resends to the participants that have not replied", "{me} resends its last message about transaction {number} to the participants that have not acknowledged it",
        "Gray 1978 §5.8.3.3";
    FORGETS = "forgets", Ordinary, (number: u32),
        "{me} is done: all have acknowledged the commit", "{me} can forget transaction {number}: every participant has acknowledged the commit, so none is in doubt", "Mohan et al. 1986 §2";
    REMEMBERS = "remembers", TurningPoint, (number: u32),
        "{me} recovers and finds a commit record in its log",
        "{me} finds a commit record for transaction {number} in its log, and resends commit to every participant", "Gray 1978 §5.8.3.3";
    REMEMBERS_NOTHING = "remembers-nothing", TurningPoint, (number: u32),
        "{me} recovers and finds no commit record in its log",
        "{me} finds no commit record in its log: if transaction {number} was unfinished, it presumes abort", "Mohan et al. 1986 §3";
    UNDECIDED = "undecided", Background, (number: u32, manager: NodeId),
        "{me} has not decided yet", "{me} cannot tell {manager} the outcome of transaction {number}: it has not decided yet", "Gray 1978 §5.8.3.3";
    ANSWERS_COMMIT = "answers-commit", Ordinary, (number: u32, manager: NodeId),
        "{me} tells {manager} to commit", "{me} tells {manager} that transaction {number} is committed",
        ["it has a commit record" / "it has no commit record"], "Gray 1978 §5.8.3.3";
    PRESUMES_ABORT = "presumes-abort", Ordinary, (number: u32, manager: NodeId),
        "{me} has no commit record, and tells {manager} to abort",
        "{me} has no commit record for transaction {number}, so it presumes abort: {manager} must abort if it is still in doubt",
        ["it has a commit record" / "it has no commit record"], "Mohan et al. 1986 §3";
}

rules! { list MANAGER;
    VOTES_YES = "votes-yes", Ordinary, (number: u32),
        "{me} prepares and votes yes", "{me} logs transaction {number} as prepared and votes yes, a promise to commit if told to", "Gray 1978 §5.8.3.3";
    VOTES_NO = "votes-no", TurningPoint, (number: u32),
        "{me} votes no", "{me} cannot commit transaction {number}, so it votes no and aborts", "Gray 1978 §5.8.3.3";
    WILL_REFUSE = "will-refuse", Ordinary, (),
        "{me} is set to vote no next time", "{me} is set to vote no on the next transaction that it is asked to prepare",
        "a choice of this simulation";
    DECIDES_NOT = "decides-not", Ordinary, (),
        "{me} is not the coordinator", "{me} cannot begin a transaction: only the coordinator can", "a choice of this simulation";
    KNOWS_ALL_READY = "knows-all-ready", Ordinary, (number: u32),
        "{me} pre-commits", "{me} logs a pre-commit of transaction {number}, and acknowledges it", "Skeen 1981 §5";
    DOES_COMMIT = "does-commit", Ordinary, (number: u32),
        "{me} commits", "{me} logs transaction {number} as committed, and is no longer in doubt", "Gray 1978 §5.8.3.3";
    DOES_ABORT = "does-abort", Ordinary, (number: u32),
        "{me} aborts", "{me} logs transaction {number} as aborted, and is no longer in doubt", "Gray 1978 §5.8.3.3";
    IN_DOUBT = "in-doubt", TurningPoint, (number: u32),
        "{me} is in doubt, and asks for the outcome",
        "{me} voted yes on transaction {number} and does not know the outcome, so it asks for it", "Gray 1978 §5.8.3.3";
    FINDS_ABORTED = "finds-aborted", Ordinary, (number: u32),
        "{me} infers that the previous transaction aborted",
        "{me} treats transaction {number} as aborted: a later one has begun, and it has received no commit", "Mohan et al. 1986 §3";
    ABORTS_ALONE = "aborts-alone", TurningPoint, (number: u32),
        "{me} times out and aborts on its own",
        "{me} aborts transaction {number} on its own: it has not pre-committed, so nobody has committed, provided that all \
         received the same messages", ["the timeout has elapsed" / "the timer was fired early"], "Skeen and Stonebraker 1983";
    COMMITS_ALONE = "commits-alone", TurningPoint, (number: u32),
        "{me} times out and commits on its own",
        "{me} commits transaction {number} on its own: it has pre-committed, so nobody aborts, provided that all received the \
         same messages and the coordinator never restarts", ["the timeout has elapsed" / "the timer was fired early"], "Skeen and Stonebraker 1983";
    TAKES_OVER = "takes-over", TurningPoint, (number: u32),
        "{me} times out and becomes the backup coordinator", "{me} is the backup coordinator of transaction {number}, and first asks the others to adopt its state",
        ["the timeout has elapsed" / "the timer was fired early"], "Skeen 1981, termination protocol";
    ADOPTS = "adopts", Ordinary, (backup: NodeId),
        "{me} adopts the state of {backup}", "{me} adopts the state of the backup coordinator {backup}, and waits for its decision", "Skeen 1981, termination protocol";
    COMMITS_FOR_ALL = "commits-for-all", TurningPoint, (number: u32),
        "{me} decides to commit, as backup coordinator", "{me} commits transaction {number}: it has pre-committed, and has told the others to do the same",
        "Skeen 1981, termination protocol";
    ABORTS_FOR_ALL = "aborts-for-all", TurningPoint, (number: u32),
        "{me} decides to abort, as backup coordinator", "{me} aborts transaction {number}: it has not pre-committed, so it assumes that nobody has committed",
        "Skeen 1981, termination protocol";
    ASKS_PEERS = "asks-peers", Ordinary, (number: u32),
        "{me} also asks the other participants", "{me} asks the other participants for the outcome of transaction {number}", "Bernstein et al. 1987 §7.4";
    SHARES_COMMIT = "shares-commit", TurningPoint, (number: u32, peer: NodeId),
        "{me} has committed, and tells {peer}", "{me} tells {peer} that transaction {number} is committed", "Bernstein et al. 1987 §7.4";
    SHARES_ABORT = "shares-abort", TurningPoint, (number: u32, peer: NodeId),
        "{me} has aborted, and tells {peer}", "{me} tells {peer} that transaction {number} is aborted", "Bernstein et al. 1987 §7.4";
    SHARES_DOUBT = "shares-doubt", Ordinary, (number: u32, peer: NodeId),
        "{me} is also in doubt, and cannot help {peer}", "{me} tells {peer} that it is also in doubt about transaction {number}", "Bernstein et al. 1987 §7.4";
    HEARS_DOUBT = "hears-doubt", Background, (number: u32, peer: NodeId),
        "{me} learns nothing from {peer}", "{me} learns that {peer} is also in doubt about transaction {number}", "Bernstein et al. 1987 §7.4";
    ABORTS_UNVOTED = "aborts-unvoted", TurningPoint, (number: u32, peer: NodeId),
        "{me} has not voted, so it aborts and tells {peer}",
        "{me} has no vote on record for transaction {number}, so it is free to abort it, and tells {peer}", "Bernstein et al. 1987 §7.4";
    VOTES_NO_AGAIN = "votes-no-again", Ordinary, (number: u32),
        "{me} has already aborted, and votes no", "{me} votes no: it has already aborted transaction {number}", "Bernstein et al. 1987 §7.4";
    HAS_MOVED_ON = "has-moved-on", Ordinary, (number: u32, peer: NodeId),
        "{me} is at a later transaction, and tells {peer} to abort",
        "{me} is past transaction {number}, so it presumes abort: {peer} must abort if it is still in doubt", "Mohan et al. 1986 §3";
    STAYS_BLOCKED = "stays-blocked", TurningPoint, (number: u32),
        "{me} is blocked: it still does not know the outcome", "{me} stays in doubt about transaction {number}: no reply has told it the outcome",
        ["the timeout has elapsed" / "the timer was fired early"], "Bernstein et al. 1987 §7.4";
}
