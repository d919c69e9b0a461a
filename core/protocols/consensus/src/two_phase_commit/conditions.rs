//! What conditions can say about two-phase commit: the values that its nodes show, and its named situations.

use super::properties::{Ghost, Seen, record_of};
use super::{COORDINATOR, Disk, Part, Phase, Standing, TwoPhaseCommit, rules};
use playground_engine::id::NodeId;
use playground_engine::protocol::{ActionSpec, Cell, Nodes, Situation, ValueSpec};

pub(super) const VALUES: &[ValueSpec] = &[
    ValueSpec::fact("txn", "{number}"),
    // The coordinator.
    ValueSpec::fact("last transaction", "{number}"),
    ValueSpec::fact("commit record", "yes|no"),
    // Participants.
    ValueSpec::fact("transaction", "{number}"),
    ValueSpec::fact("state", "none|in doubt|all ready|committed|aborted"),
    ValueSpec::fact("next vote", "yes|no"),
];

pub(super) const ACTIONS: &[ActionSpec] = &[
    ActionSpec::Implied { phrase: "aborts", rules: &["finds-aborted"] },
    ActionSpec::Implied { phrase: "times out", rules: &["commits-without", "in-doubt"] },
    ActionSpec::Route { from: "t", to: "r", kinds: &["prepare"] },
    ActionSpec::Route { from: "r", to: "t", kinds: &["yes", "no"] },
    ActionSpec::Route { from: "tr", to: "r", kinds: &["all ready", "commit", "abort"] },
    ActionSpec::Route { from: "r", to: "tr", kinds: &["noted", "done", "ask"] },
];

pub(super) const SITUATIONS: &[Situation<TwoPhaseCommit>] = &[
    Situation::<TwoPhaseCommit>::state(
        &[
            "a participant is in doubt",
            "a participant is uncertain",
            "a resource manager is in doubt",
            "a cohort is in doubt",
            "a transaction is in doubt",
            "an in-doubt transaction",
            "an in-doubt participant",
        ],
        "A participant, running or crashed, has voted yes, and has neither pre-committed nor learned the outcome.",
        |own, _, nodes| own.managers().any(|id| is_in_doubt(nodes, id)),
    ),
    Situation::state(
        &[
            "all participants are in doubt",
            "every participant is in doubt",
            "all participants are uncertain",
            "all resource managers are in doubt",
            "all cohorts are in doubt",
        ],
        "Every participant, running or crashed, has voted yes on the same transaction, and has neither pre-committed nor \
         learned the outcome.",
        are_all_in_doubt,
    ),
    Situation::<TwoPhaseCommit>::state(
        &[
            "one participant commits and another aborts",
            "one participant commits while another aborts",
            "one participant aborts and another commits",
            "one commits and another aborts",
            "some participants commit and others abort",
            "the participants decide differently",
            "a mixed outcome",
            "atomicity is violated",
        ],
        "One participant has committed one of the last 16 transactions, and another has aborted that same transaction.",
        |_, ghost, _| ghost.transactions.iter().any(has_mixed_outcome),
    ),
    Situation::state(
        &[
            "a transaction commits",
            "a transaction is committed",
            "a transaction has committed",
            "a transaction succeeds",
        ],
        "The coordinator has decided to commit its latest transaction, or a participant has committed it.",
        is_latest_committed,
    ),
    Situation::state(
        &[
            "a transaction aborts",
            "a transaction is aborted",
            "a transaction has aborted",
            "a transaction is rolled back",
            "a transaction rolls back",
            "a rollback",
        ],
        "A participant has aborted the coordinator’s latest transaction, or the running coordinator has ended it and no \
         participant has committed it.",
        is_latest_aborted,
    ),
    Situation::<TwoPhaseCommit>::state(
        &[
            "all participants vote yes but the transaction aborts",
            "all vote yes but the transaction aborts",
            "everybody votes yes but the transaction aborts",
            "everyone votes yes but the transaction aborts",
            "the transaction aborts although all participants voted yes",
        ],
        "Every participant has voted yes on one of the last 16 transactions, and a participant has aborted it.",
        |own, ghost, _| {
            ghost.transactions.iter().any(|seen| seen.prepared == own.everybody() && seen.aborted.count() > 0)
        },
    ),
    Situation::rule(
        &[
            "a participant votes no",
            "a participant votes to abort",
            "a participant votes abort",
            "a resource manager votes no",
            "a cohort votes no",
            "a no vote",
            "a participant refuses",
        ],
        "A participant answers a prepare request with no.",
        |why| why.is(&rules::VOTES_NO) || why.is(&rules::VOTES_NO_AGAIN),
    ),
    Situation::state(
        &[
            "the coordinator crashes after deciding to commit",
            "the coordinator crashes after deciding",
            "the coordinator fails after deciding to commit",
            "the coordinator crashes after the commit decision",
            "the coordinator crashes after the commit point",
        ],
        "The coordinator is crashed, and had decided to commit a transaction that not every participant had acknowledged; \
         a decision that it did not log counts only while one participant has committed and another is in doubt.",
        has_crashed_after_commit,
    ),
    Situation::<TwoPhaseCommit>::state(
        &[
            "the coordinator is down while a participant is in doubt",
            "the coordinator is crashed while a participant is in doubt",
            "a participant is in doubt while the coordinator is down",
            "a participant is uncertain while the coordinator is down",
        ],
        "The coordinator is crashed, and a participant has voted yes and has neither pre-committed nor learned the \
         outcome.",
        |own, _, nodes| is_crashed(nodes, COORDINATOR) && own.managers().any(|id| is_in_doubt(nodes, id)),
    ),
    Situation::<TwoPhaseCommit>::state(
        &[
            "a participant crashes",
            "a participant is down",
            "a participant fails",
            "a resource manager crashes",
        ],
        "A participant is crashed.",
        |own, _, nodes| own.managers().any(|id| is_crashed(nodes, id)),
    ),
    Situation::<TwoPhaseCommit>::state(
        &[
            "a participant crashes while in doubt",
            "a participant crashes in doubt",
            "a participant fails while in doubt",
            "a participant crashes while uncertain",
            "a prepared participant crashes",
            "a participant crashes while prepared",
        ],
        "A participant is crashed, and its disk records a yes vote without a pre-commit or an outcome.",
        |own, _, nodes| own.managers().any(|id| is_crashed(nodes, id) && is_in_doubt(nodes, id)),
    ),
    Situation::rule(
        &[
            "the coordinator times out waiting for votes",
            "the coordinator aborts on a timeout",
            "the vote times out",
            "the prepare phase times out",
        ],
        "The coordinator aborts a transaction because its reply timeout fires before all votes have arrived.",
        |why| why.is(&rules::LOSES_PATIENCE),
    ),
    Situation::rule(
        &[
            "the coordinator presumes abort",
            "presumed abort",
            "abort is presumed",
            "the coordinator presumes that a transaction aborted",
        ],
        "The coordinator answers a participant’s question with abort, because it has no commit record of that \
         transaction.",
        |why| why.is(&rules::PRESUMES_ABORT),
    ),
    Situation::rule(
        &[
            "a participant that voted yes decides alone",
            "a prepared participant decides alone",
            "a participant decides on a timeout",
            "a participant times out and decides on its own",
        ],
        "In three-phase commit without the termination protocol, a participant that voted yes times out, and commits or \
         aborts on its own.",
        |why| why.is(&rules::ABORTS_ALONE) || why.is(&rules::COMMITS_ALONE),
    ),
    Situation::rule(
        &[
            "a backup coordinator takes over",
            "a participant takes over",
            "a participant becomes the backup coordinator",
            "a participant replaces the coordinator",
        ],
        "In three-phase commit with the termination protocol, a participant times out and becomes the backup coordinator.",
        |why| why.is(&rules::TAKES_OVER),
    ),
    Situation::rule(
        &["the coordinator decides", "the coordinator makes its decision", "a decision is made"],
        "The coordinator decides to commit or to abort. Presuming abort after a restart is not counted.",
        |why| {
            why.is(&rules::COMMITS)
                || why.is(&rules::COMMITS_BY_MAJORITY)
                || why.is(&rules::COMMITS_IN_THREE)
                || why.is(&rules::COMMITS_WITHOUT)
                || why.is(&rules::ABORTS)
                || why.is(&rules::LOSES_PATIENCE)
        },
    ),
    Situation::rule(
        &[
            "a participant learns the outcome",
            "a participant learns the decision",
            "a participant hears the decision",
            "a participant receives the decision",
        ],
        "A participant commits or aborts because of a message.",
        |why| why.is(&rules::DOES_COMMIT) || why.is(&rules::DOES_ABORT) || why.is(&rules::FINDS_ABORTED),
    ),
    Situation::condition(
        &["everyone votes yes", "all vote yes"],
        "Each participant has voted yes at least once.",
        "all participants vote yes",
    ),
    Situation::condition(
        &[
            "a transaction commits although a participant voted no",
            "a transaction commits after a no vote",
            "a transaction commits despite a no vote",
            "a transaction commits without all votes",
            "a participant votes no and the coordinator commits",
            "a participant votes no but the coordinator commits",
            "a participant votes no and the transaction commits",
            "a participant votes no but the transaction commits",
        ],
        "The property prepared-by-all fails.",
        "prepared-by-all has failed",
    ),
];

fn is_crashed(nodes: &Nodes<TwoPhaseCommit>, id: NodeId) -> bool {
    nodes.state(id).is_none()
}

fn is_in_doubt(nodes: &Nodes<TwoPhaseCommit>, manager: NodeId) -> bool {
    record_of(nodes, manager).standing == Standing::Prepared
}

fn are_all_in_doubt(own: &TwoPhaseCommit, _: &Ghost, nodes: &Nodes<TwoPhaseCommit>) -> bool {
    let mut records = own.managers().map(|id| record_of(nodes, id));
    let Some(first) = records.next() else { return false };
    first.standing == Standing::Prepared && records.all(|record| record == first)
}

/// Returns whether one participant committed and a different one aborted. A participant whose disk lost data can be in both sets.
fn has_mixed_outcome(seen: &Seen) -> bool {
    let decided = seen.committed.count() + seen.aborted.minus(seen.committed).count();
    seen.committed.count() > 0 && seen.aborted.count() > 0 && decided > 1
}

/// Returns the coordinator's latest transaction, and whether it is committed and not yet acknowledged by all.
fn latest(nodes: &Nodes<TwoPhaseCommit>) -> (u32, bool) {
    match nodes.cell(COORDINATOR) {
        Cell::Up(Part::Coordinator(c)) => (c.transaction, matches!(c.stage, Phase::Committed { .. })),
        Cell::Down(Disk::Coordinator(disk)) => *disk,
        _ => (0, false),
    }
}

/// Returns whether a participant has committed a transaction.
fn has_commit(ghost: &Ghost, number: u32) -> bool {
    ghost.transactions.iter().any(|seen| seen.number == number && seen.committed.count() > 0)
}

fn is_latest_committed(_: &TwoPhaseCommit, ghost: &Ghost, nodes: &Nodes<TwoPhaseCommit>) -> bool {
    let (number, is_committed) = latest(nodes);
    is_committed || has_commit(ghost, number)
}

fn is_latest_aborted(_: &TwoPhaseCommit, ghost: &Ghost, nodes: &Nodes<TwoPhaseCommit>) -> bool {
    let (number, _) = latest(nodes);
    let is_over = matches!(nodes.state(COORDINATOR), Some(Part::Coordinator(c)) if c.stage == Phase::Over);
    (is_over && number > 0 && !has_commit(ghost, number))
        || ghost.transactions.iter().any(|seen| seen.number == number && seen.aborted.count() > 0)
}

fn has_crashed_after_commit(own: &TwoPhaseCommit, ghost: &Ghost, nodes: &Nodes<TwoPhaseCommit>) -> bool {
    if !is_crashed(nodes, COORDINATOR) {
        return false;
    }
    let (number, is_logged) = latest(nodes);
    // With two phases, a participant's commit proves the coordinator's decision. With three, it may have decided alone.
    is_logged
        || (!own.has_third_phase
            && has_commit(ghost, number)
            && own.managers().any(|id| is_in_doubt(nodes, id)))
}
