//! Reconstructs a transaction from the last steps: nodes keep only their current record.

use crate::two_phase_commit::properties::record_of;
use crate::two_phase_commit::{
    COORDINATOR, Coordinator, Disk, Msg, Part, Phase, Record, Standing, TwoPhaseCommit, coordinator::place,
    rules,
};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Past};
use playground_engine::trace::Why;
use playground_engine::view::StepSubject;

/// What the coordinator has decided.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Decision {
    /// The coordinator is collecting votes.
    Voting,
    /// The coordinator has sent the pre-commit of three-phase commit.
    PreCommit,
    Commit,
    Abort,
    /// The coordinator has no commit record, and is not known to have decided. While it runs, it presumes abort.
    NoRecord,
    /// The coordinator decided to commit, and lost that decision in a crash.
    Forgotten,
}

/// A vote that reached the coordinator.
#[derive(Clone, Copy)]
pub(super) struct Vote {
    pub is_yes: bool,
    /// Whether the vote arrived after the coordinator had stopped counting.
    pub is_late: bool,
}

/// A participant's part in the transaction.
pub(super) struct Participant {
    pub id: NodeId,
    /// The participant's current record, which may belong to an earlier transaction.
    /// If the participant has moved on to a later transaction, this holds its outcome for the one shown.
    pub record: Record,
    /// The participant's log records of this transaction, oldest first.
    pub log: Vec<Standing>,
    pub vote: Option<Vote>,
    /// How long the participant has been in doubt during the recent steps available to the figure, in microseconds.
    pub in_doubt_us: u64,
    /// Whether the participant was already in doubt before the earliest step available to the figure.
    pub was_in_doubt_before: bool,
}

/// The coordinator's decision and each participant's state for one transaction, reconstructed from recent steps.
pub(super) struct Transaction {
    /// The transaction's number; 0 before the first.
    pub number: u32,
    pub decision: Decision,
    pub participants: Vec<Participant>,
}

impl Transaction {
    /// Returns the transaction that the step is about.
    pub(super) fn of_subject(protocol: &TwoPhaseCommit, past: &Past<'_, TwoPhaseCommit>) -> Self {
        let number = past.subject.number("transaction").unwrap_or(0) as u32;
        let participants = protocol.managers().map(|id| participant(past, number, id)).collect();
        Self { number, decision: decision(past, number), participants }
    }
}

/// Returns the transaction named in the current step's explanation. Falls back to the coordinator's latest transaction or,
/// if the coordinator has no record of any, to the latest among the participants.
pub(in crate::two_phase_commit) fn subject(
    protocol: &TwoPhaseCommit,
    past: &Past<'_, TwoPhaseCommit>,
) -> StepSubject {
    let latest = match transaction_at(past.nodes.cell(COORDINATOR)) {
        0 => protocol.managers().map(|id| record_of(past.nodes, id).transaction).max().unwrap_or(0),
        number => number,
    };
    match past.reason.and_then(|why| why.value("number")?.natural()).unwrap_or(latest.into()) {
        0 => StepSubject::default(),
        number => StepSubject::new("transaction", number),
    }
}

/// Returns the text shown on the coordinator, such as `decided: commit`, for the transaction that the current step concerns.
pub(in crate::two_phase_commit) fn decision_words(past: &Past<'_, TwoPhaseCommit>) -> &'static str {
    match past.subject.number("transaction").map(|number| decision(past, number as u32)) {
        None => "",
        Some(Decision::Voting) => "undecided",
        Some(Decision::PreCommit) => "sent pre-commit",
        Some(Decision::Commit) => "decided: commit",
        Some(Decision::Abort) => "decided: abort",
        Some(Decision::NoRecord) => "no commit record",
        Some(Decision::Forgotten) => "forgot its commit",
    }
}

fn transaction_at(cell: &Cell<Part, Disk>) -> u32 {
    match cell {
        Cell::Up(Part::Coordinator(c)) => c.transaction,
        Cell::Down(Disk::Coordinator((transaction, _))) => *transaction,
        _ => 0,
    }
}

fn decision(past: &Past<'_, TwoPhaseCommit>, number: u32) -> Decision {
    // The default, for a transaction that ended before the recent steps. The coordinator may have crashed without deciding.
    let earlier = if past.ghost.was_committed(number) { Decision::Commit } else { Decision::NoRecord };
    let (mut decision, mut is_unfinished) = (earlier, false);
    for (_, cell) in past.states(COORDINATOR) {
        let is_current = transaction_at(cell) == number;
        let (stage, is_up) = match cell {
            Cell::Up(Part::Coordinator(c)) if is_current => (c.stage, true),
            Cell::Down(Disk::Coordinator((_, true))) if is_current => {
                (Phase::Committed { done: Default::default() }, false)
            }
            _ => (Phase::Over, false),
        };
        decision = match (stage, decision) {
            (Phase::Voting { .. }, _) => Decision::Voting,
            (Phase::Telling { .. }, _) => Decision::PreCommit,
            (Phase::Committed { .. }, _) => Decision::Commit,
            (Phase::Over, Decision::Voting | Decision::PreCommit) if is_up => Decision::Abort,
            (Phase::Over, Decision::Voting | Decision::PreCommit) => Decision::NoRecord,
            (Phase::Over, Decision::Commit) if is_unfinished && !is_up => Decision::Forgotten,
            (Phase::Over, decision) => decision,
        };
        is_unfinished = stage != Phase::Over;
    }
    decision
}

fn participant(past: &Past<'_, TwoPhaseCommit>, number: u32, id: NodeId) -> Participant {
    let standing = |cell: &Cell<Part, Disk>| match cell {
        Cell::Up(Part::Manager(m)) if m.record.transaction == number => m.record.standing,
        Cell::Down(Disk::Manager(record)) if record.transaction == number => record.standing,
        _ => Standing::None,
    };
    let states: Vec<_> = past.states(id).into_iter().map(|(at, cell)| (at, standing(cell))).collect();
    let ends = states.iter().skip(1).map(|(at, _)| *at).chain([past.now]);
    let in_doubt = states.iter().zip(ends).filter(|((_, standing), _)| standing.is_open());
    let in_doubt_us = in_doubt.map(|((from, _), until)| until.since(*from)).sum();

    let mut record = record_of(past.nodes, id);
    if record.transaction > number {
        let standing = match past.ghost.transactions.iter().find(|seen| seen.number == number) {
            Some(seen) if seen.committed.has(place(id)) => Standing::Committed,
            Some(seen) if seen.aborted.has(place(id)) => Standing::Aborted,
            _ => Standing::None,
        };
        record = Record { transaction: number, standing };
    }
    let current = if record.transaction == number { record.standing } else { Standing::None };
    let has_prepared = past.ghost.has_voted_yes(number, place(id));
    let has_pre_committed = states.iter().any(|(_, standing)| *standing == Standing::AllReady);
    let mut log = vec![];
    if current != Standing::None {
        log.extend(has_prepared.then_some(Standing::Prepared));
        log.extend((has_pre_committed && current != Standing::Prepared).then_some(Standing::AllReady));
        log.push(current);
        log.dedup();
    }
    let first = states.first().map_or(Standing::None, |(_, standing)| *standing);
    let was_in_doubt_before = has_prepared && first != Standing::None;
    Participant { id, record, log, vote: vote(past, number, id), in_doubt_us, was_in_doubt_before }
}

/// Returns the first vote of a participant that the coordinator received in the known steps.
fn vote(past: &Past<'_, TwoPhaseCommit>, number: u32, id: NodeId) -> Option<Vote> {
    // A coordinator that has lost its disk uses a number again.
    let begins = |why: &Why| why.is(&rules::BEGINS) && why.value("number") == Some(number.into());
    let begin = past.steps.iter().rposition(|step| step.reasons.iter().any(begins)).unwrap_or(0);
    past.steps[begin..].iter().find_map(|step| {
        let (.., msg) = step.message.as_ref().filter(|(from, ..)| *from == id && step.delivered.is_some())?;
        let is_yes = match **msg {
            Msg::Yes { transaction } if transaction == number => true,
            Msg::No { transaction } if transaction == number => false,
            _ => return None,
        };
        let is_counted = step.change.as_ref().is_some_and(|change| {
            matches!(
                &*change.before,
                Cell::Up(Part::Coordinator(Coordinator { stage: Phase::Voting { .. }, transaction, .. })) if *transaction == number
            )
        });
        Some(Vote { is_yes, is_late: !is_counted })
    })
}
