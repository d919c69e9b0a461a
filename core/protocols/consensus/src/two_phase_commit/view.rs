//! The views of the coordinator and the participants.

use super::properties::record_of;
use super::{COORDINATOR, Coordinator, Disk, Part, Phase, Record, Standing, TwoPhaseCommit};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Nodes};
use playground_engine::toolkit::role_set::{RoleSet, answers};
use playground_engine::view::{Fact, Kept, NodeView, Panel, PhaseTrack, Rank};

impl TwoPhaseCommit {
    pub(super) fn view_of(&self, nodes: &Nodes<Self>, id: NodeId) -> NodeView {
        match nodes.cell(id) {
            Cell::Up(Part::Coordinator(c)) => self.coordinator_view(c),
            Cell::Up(Part::Manager(m)) => {
                let next = Fact::new("next vote", !m.refuses);
                manager_view(m.record).with(Panel::facts("In memory", Kept::Volatile, [next]))
            }
            Cell::Down(Disk::Manager(record)) => manager_view(*record),
            Cell::Down(Disk::Coordinator((transaction, is_committed))) => {
                view("coordinator", Rank::Plain, *transaction, vec![disk(*transaction, *is_committed)])
            }
            Cell::Down(Disk::Empty) if id == COORDINATOR => view("coordinator", Rank::Plain, 0, vec![]),
            Cell::Down(Disk::Empty) => manager_view(Record::default()),
        }
    }

    fn coordinator_view(&self, c: &Coordinator) -> NodeView {
        let (yes, purpose) = match c.stage {
            Phase::Over => (None, ""),
            Phase::Voting { yes } => (Some(yes), "votes for"),
            Phase::Telling { told } => (Some(told), "pre-commit acknowledgements for"),
            Phase::Committed { done } => (Some(done), "commit acknowledgements for"),
        };
        let purpose = format!("{purpose} transaction {}", c.transaction);
        let needed = if matches!(c.stage, Phase::Voting { .. }) { self.votes_needed() } else { self.n };
        let quorum = yes.map(|yes| answers(purpose, self.managers(), yes, RoleSet::default(), needed));
        let is_committed = matches!(c.stage, Phase::Committed { .. }) && !self.forgets_decision;
        let mut panels = vec![disk(c.transaction, is_committed)];
        panels.extend(quorum.clone().map(Panel::Quorum));
        NodeView { quorum, ..view("coordinator", Rank::Leads, c.transaction, panels) }
    }

    /// Returns the phase track of the coordinator's current transaction; empty if there is none or the coordinator is down.
    pub(super) fn phase_track(&self, nodes: &Nodes<Self>) -> Vec<PhaseTrack> {
        const TWO: &[&str] = &["prepare", "decision", "done"];
        const THREE: &[&str] = &["prepare", "pre-commit", "decision", "done"];
        let Some(Part::Coordinator(c)) = nodes.state(COORDINATOR) else { return vec![] };
        let phases = if self.has_third_phase { THREE } else { TWO };
        let is_in_doubt = |id| {
            let record = record_of(nodes, id);
            record.transaction == c.transaction && record.standing.is_open()
        };
        let current = match c.stage {
            Phase::Voting { .. } => 0,
            Phase::Telling { .. } => 1,
            Phase::Committed { .. } => phases.len() - 2,
            // The coordinator forgets an abort at once, but the participants have yet to learn of it.
            Phase::Over if self.managers().any(is_in_doubt) => phases.len() - 2,
            Phase::Over => phases.len() - 1,
        };
        let track = PhaseTrack::new(format!("transaction {}", c.transaction), phases, Some(current));
        if c.transaction == 0 { vec![] } else { vec![track] }
    }
}

fn view(role: &'static str, rank: Rank, transaction: u32, panels: Vec<Panel>) -> NodeView {
    let headline = (transaction > 0).then(|| Fact::new("txn", transaction));
    NodeView { rank, headline, panels, ..NodeView::new(role) }
}

fn disk(transaction: u32, is_committed: bool) -> Panel {
    let facts = vec![Fact::new("last transaction", transaction), Fact::new("commit record", is_committed)];
    Panel::facts("On disk", Kept::Durable, facts)
}

fn manager_view(record: Record) -> NodeView {
    let (role, rank) = match record.standing {
        Standing::None => ("manager", Rank::Plain),
        Standing::Prepared => ("in doubt", Rank::Tries),
        Standing::AllReady => ("all ready", Rank::Tries),
        Standing::Committed => ("committed", Rank::Plain),
        Standing::Aborted => ("aborted", Rank::Plain),
    };
    let facts = vec![
        Fact::new("transaction", record.transaction),
        Fact::new("state", if record.standing == Standing::None { "none" } else { role }),
    ];
    view(role, rank, record.transaction, vec![Panel::facts("On disk", Kept::Durable, facts)])
}
