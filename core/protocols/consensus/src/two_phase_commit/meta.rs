//! The description of two-phase commit: for catalogue, form and legend.

use super::coordinator::BEGIN;
use super::message::MESSAGES;
use playground_engine::measure::ratio;
use playground_engine::prelude::*;
use playground_engine::protocol::{MainAction, OperationSpec};
use playground_engine::toolkit::describe::at_servers;
use playground_engine::toolkit::synchrony::delay_max_us;

/// The description of two-phase commit.
pub(super) const META: Meta = Meta {
    group: "Coordination",
    question: "How do several nodes commit all or nothing?",
    without: "Money leaves one account and never reaches the other.",
    summary: "All participants commit or none does. A coordinator crash between the phases blocks those in doubt.",
    terms: &[
        (
            "transaction|transactions",
            "A transaction is a change across several nodes that must happen at all of them or at none.",
        ),
        ("commit|commits|committed", "To commit is to make the changes of a transaction final."),
        (
            "abort|aborts|aborted",
            "To abort is to cancel a transaction, so that none of its changes takes effect.",
        ),
        (
            "coordinator",
            "The coordinator is the node that collects the votes and decides whether all commit or all abort.",
        ),
        (
            "participant|participants|manager|managers",
            "A participant, or resource manager, is a node that does one part of a transaction and votes on whether it can commit.",
        ),
        ("prepare", "Prepare is phase 1: the coordinator asks every participant whether it can commit."),
    ],
    sources: &[
        Source {
            title: "Gray: Notes on Data Base Operating Systems, 1978",
            url: "https://jimgray.azurewebsites.net/papers/dbos.pdf",
        },
        Source {
            title: "Mohan, Lindsay and Obermarck: Transaction management in the R* distributed database management system, 1986",
            url: "https://dl.acm.org/doi/10.1145/7239.7266",
        },
        Source {
            title: "Skeen: Nonblocking commit protocols, 1981",
            url: "https://dl.acm.org/doi/10.1145/582318.582339",
        },
        Source {
            title: "Gray and Lamport: Consensus on transaction commit, 2003",
            url: "https://www.microsoft.com/en-us/research/publication/consensus-on-transaction-commit/",
        },
        Source {
            title: "Skeen and Stonebraker: A formal model of crash recovery in a distributed system, 1983",
            url: "https://doi.org/10.1109/TSE.1983.236608",
        },
        Source {
            title: "Bernstein, Hadzilacos and Goodman: Concurrency Control and Recovery in Database Systems, 1987",
            url: "https://www.microsoft.com/en-us/research/people/philbe/book/",
        },
    ],
    params: TwoPhaseCommit::PARAMS,
    operations: OPERATIONS,
    messages: MESSAGES,
    rules: &[super::rules::COORDINATOR, super::rules::MANAGER],
    twins: TwoPhaseCommit::TWINS,
    measures: MEASURES,
    marks: &[
        (MarkKind::Decided, ["committed", "decision to commit", "decisions to commit"]),
        (MarkKind::NewTerm, ["begun", "transaction begun", "transactions begun"]),
        (MarkKind::Lost, ["aborted", "decision to abort", "decisions to abort"]),
    ],
    shared_marks: &[MarkKind::Decided, MarkKind::Lost],
    roles: &["coordinator", "manager", "in doubt", "all ready", "committed", "aborted"],
    tour: Some(&super::tour::TOUR),
    simplifications: SIMPLIFICATIONS,
    pairs: super::pairs::ALL,
    main_actions: &[
        MainAction::request("Begin a transaction", &["begin"]).at("t"),
        MainAction::request("Vote no next time", &["refuse"]).at("r"),
        MainAction::crash("Crash the coordinator").at("coordinator"),
        MainAction::PARTITION.at("coordinator"),
    ],
    live_params: &[("begin-ms", 0)],
    live_start: "
        t1 begins
        run at most 300 ms
    ",
    live_suggestion: "Press “Crash the coordinator”, which also begins a transaction. The participants vote yes, and are blocked until you press “Repair”.",
    keywords: &[
        "2PC",
        "3PC",
        "three-phase commit",
        "atomic commit",
        "atomicity",
        "ACID",
        "distributed transaction",
        "coordinator",
        "participant",
        "resource manager",
        "blocking",
        "in doubt",
        "presumed abort",
        "write-ahead log",
        "termination protocol",
        "XA",
        "PostgreSQL",
        "MySQL",
        "Spanner",
    ],
    ..Meta::new("two-phase-commit", "Two-phase commit")
};

pub(super) const SIMPLIFICATIONS: &[&str] = &[
    "One transaction runs at a time and involves every participant. It carries no data and takes no locks. A participant \
         keeps only its last record; the figure shows the earlier ones too.",
    "The coordinator begins a transaction only when the previous one has finished. So a participant in doubt that is \
         asked to prepare the next one treats the previous one as aborted.",
    "A participant in doubt asks only the coordinator, unless cooperative termination is on. So it can be blocked \
         although another participant knows the outcome.",
    "No operator can force a blocked participant to commit or abort, as real databases allow (a heuristic decision).",
    "Three-phase commit has no recovery protocol here. The coordinator does not log the pre-commit (“all ready”), and \
         presumes abort after a restart; in Skeen's protocol a node that restarts must ask the others for the outcome.",
    "In the termination protocol the participants take over in a fixed order, by timeouts. There is no election, and a \
         backup coordinator waits for one timeout instead of collecting acknowledgements.",
];

const OPERATIONS: &[OperationSpec] = &[
    at_servers("begin", "Begin a transaction", &[]).of_kind(OperationKind::Write),
    at_servers("refuse", "Vote no next time", &[]),
];
const _: () = assert!(BEGIN == 0);

params! {
    /// Two-phase commit with its parameters read.
    pub struct TwoPhaseCommit;
    count n = 3 (1..=12), "n", "Participants", "The number of participants (resource managers). All must vote yes for a commit.";
    ms begin_us = 300 (0..=60_000), "begin-ms", "Transaction every",
        "Roughly how long the coordinator pauses between transactions. With 0, it waits until it is asked.";
    ms patience_us = 200 (1..=60_000), "patience-ms", "Reply timeout",
        "How long the coordinator waits for votes. A participant in doubt asks for the outcome after two to three times this.";
    twin has_third_phase breaks "all-or-none", "three-phase", "Three-phase commit that trusts its timeouts",
        "Adds a pre-commit phase. A participant that times out decides on its own: it commits if it has pre-committed, and \
         aborts otherwise. Nobody blocks. But a lost or late message, a partition, or one crash and restart of the \
         coordinator can make some commit and others abort.";
    twin forgets_decision breaks "all-or-none", "twin-forget-decision", "Forget the decision on restart",
        "The coordinator does not log its decision to commit.";
    twin commits_by_majority breaks "prepared-by-all", "twin-majority", "Commit by majority",
        "The coordinator commits as soon as a majority has voted yes.";
    flag terminates, "termination", "Termination protocol",
        "For three-phase commit: no participant decides on its own. One replaces a silent coordinator, moves all to its own \
         state, and then decides. That tolerates crashes of nodes that stay down, but not restarts, partitions or late \
         messages.";
    flag cooperates, "cooperative-termination", "Cooperative termination",
        "For two-phase commit: a participant in doubt also asks the other participants. One that knows the outcome passes it \
         on, and one that has not voted aborts. If all are in doubt, they stay blocked.";
}

measures! { list MEASURES;
    "messages-per-commit" = "Messages per commit", Count,
        "All messages so far, divided by the transactions committed. Theory: between transactions, if all vote yes and \
         nothing fails or times out.",
        |run| ratio(run.sent_all(), run.marked_once(MarkKind::Decided)),
        expects "4n, with a third phase 6n" =
            |setting| {
                let own = TwoPhaseCommit::read(setting);
                let applies = 2 * delay_max_us(setting)? < own.patience_us && !own.commits_by_majority && !setting.is_steered;
                applies.then(|| (setting.get("n") * if own.has_third_phase { 6 } else { 4 }) as f64)
            };
    "time-to-commit" = "Time to commit, median", Micros,
        "From the first prepare until the coordinator decides to commit. Includes transactions that it began by itself.", |run| run.consensus_time(50);
}
