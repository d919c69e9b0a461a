//! Reconstructs the latest transaction from the last steps: nodes keep only their current record.

use crate::two_phase_commit::properties::record_of;
use crate::two_phase_commit::{
    COORDINATOR, Coordinator, Disk, Msg, Part, Phase, Record, Standing, TwoPhaseCommit, coordinator::place,
};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Past};
use playground_engine::trace::MarkKind;

/// What the coordinator has decided.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Decision {
    /// It is collecting votes.
    Voting,
    /// It has sent the pre-commit of three-phase commit.
    PreCommit,
    Commit,
    Abort,
    /// It crashed without a commit record, and presumes abort once it is back.
    NoRecord,
    /// It decided to commit, and lost that decision in a crash.
    Forgotten,
}

/// A vote that reached the coordinator.
#[derive(Clone, Copy)]
pub(super) struct Vote {
    pub is_yes: bool,
    /// Whether it arrived after the coordinator had stopped counting.
    pub is_late: bool,
}

/// A participant's part in the transaction.
pub(super) struct Participant {
    pub id: NodeId,
    /// Its current record, which may be of another transaction.
    pub record: Record,
    /// Its log records of this transaction, oldest first.
    pub log: Vec<Standing>,
    pub vote: Option<Vote>,
    /// How long it has been in doubt within the known steps, in microseconds.
    pub in_doubt_us: u64,
    /// Whether it was in doubt before these steps too.
    pub was_in_doubt_before: bool,
}

/// The latest transaction.
pub(super) struct Transaction {
    /// Its number; 0 before the first.
    pub number: u32,
    pub decision: Decision,
    pub participants: Vec<Participant>,
}

impl Transaction {
    /// Returns the coordinator's latest transaction, or the participants' if its disk is empty.
    pub(super) fn latest(protocol: &TwoPhaseCommit, past: &Past<'_, TwoPhaseCommit>) -> Self {
        let number = match transaction_at(past.nodes.cell(COORDINATOR)) {
            0 => protocol.managers().map(|id| record_of(past.nodes, id).transaction).max().unwrap_or(0),
            number => number,
        };
        let participants = protocol.managers().map(|id| participant(past, number, id)).collect();
        Self { number, decision: decision(past, number), participants }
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
    // This holds if the transaction ended before the known steps.
    let earlier = if past.ghost.was_committed(number) { Decision::Commit } else { Decision::Abort };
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

    let current = standing(past.nodes.cell(id));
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
    let (record, vote) = (record_of(past.nodes, id), vote(past, number, id));
    Participant { id, record, log, vote, in_doubt_us, was_in_doubt_before }
}

/// Returns the first vote of a participant that the coordinator received in the known steps.
fn vote(past: &Past<'_, TwoPhaseCommit>, number: u32, id: NodeId) -> Option<Vote> {
    let begin = past.steps.iter().rposition(|step| step.marks.contains(&MarkKind::NewTerm)).unwrap_or(0);
    past.steps[begin..].iter().find_map(|step| {
        let message = past.message(step.delivered?).filter(|message| message.from == id)?;
        let is_yes = match *message.msg {
            Msg::Yes { transaction } if transaction == number => true,
            Msg::No { transaction } if transaction == number => false,
            _ => return None,
        };
        let is_counted = step.change.as_ref().is_some_and(|change| {
            matches!(
                &*change.before,
                Cell::Up(Part::Coordinator(Coordinator { stage: Phase::Voting { .. }, .. }))
            )
        });
        Some(Vote { is_yes, is_late: !is_counted })
    })
}
