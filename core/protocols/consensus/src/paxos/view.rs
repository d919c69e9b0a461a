//! The view of an agent: its role, the answers it collects, and what it holds.

use super::message::{Ballot, Proposal, Word};
use super::state::{AcceptorDisk, Learner, Phase, Proposer};
use super::{Agent, Disk, Paxos};
use playground_engine::id::NodeId;
use playground_engine::protocol::{Cell, Nodes};
use playground_engine::toolkit::role_set::{RoleSet, answers};
use playground_engine::value::{Phrase, Say, or};
use playground_engine::view::{Fact, Kept, NodeView, Panel, PhaseTrack, Rank};

/// The phases of a ballot.
pub(super) const PHASES: &[&str] = &["prepare", "promise", "accept", "chosen", "learned"];

impl Paxos {
    /// Returns what the inspector shows about node `id`, according to its role in Paxos.
    pub(super) fn agent_view(&self, nodes: &Nodes<Self>, id: NodeId) -> NodeView {
        match nodes.cell(id) {
            Cell::Up(Agent::Proposer(proposer)) => self.proposer_view(nodes, proposer),
            Cell::Up(Agent::Acceptor(acceptor)) => self.acceptor_view("acceptor", acceptor),
            Cell::Up(Agent::Learner(learner)) => self.learner_view(nodes, learner),
            Cell::Down(Disk::Proposer(round)) => {
                NodeView::new("crashed").with(proposer_disk(*round, Kept::Durable))
            }
            Cell::Down(Disk::Acceptor(acceptor)) => self.acceptor_view("crashed", acceptor),
            Cell::Down(Disk::Empty) => NodeView::new("crashed"),
        }
    }

    fn proposer_view(&self, nodes: &Nodes<Self>, p: &Proposer) -> NodeView {
        let ballot = p.phase.ballot();
        let mut facts = vec![
            Fact::new("wants", or(p.wish.map(|wish| wish.value), "nothing")),
            Fact::new("ballot", ballot),
            Fact::new("phase", phase_phrase(&p.phase)),
        ];
        if let Phase::Preparing { reported, .. } = &p.phase {
            facts.push(Fact::new("promises report", *reported));
        }
        if let Some(proposal) = p.phase.proposal() {
            facts.push(Fact::new("proposes", proposal.value));
        }
        facts.push(Fact::new("highest round seen", p.heard));
        if self.backs_off {
            facts.push(Fact::new("consecutive failures", p.failures));
        }
        facts.push(Fact::new("known chosen value", or(p.chosen, "nothing")));
        let round_kept = if self.forgets_round { Kept::Volatile } else { Kept::Durable };
        let view = NodeView::new("proposer")
            .ranked(if p.phase.is_open() { Rank::Tries } else { Rank::Plain })
            .with(proposer_disk(p.round, round_kept))
            .with(Panel::facts("In memory", Kept::Volatile, facts));
        let Some(ballot) = ballot else { return view };
        view.headline("ballot", ballot).with(self.proposer_quorum(nodes, &p.phase))
    }

    /// Returns the panel that shows a proposer's quorum: promises in phase 1, acceptances in phase 2.
    fn proposer_quorum(&self, nodes: &Nodes<Self>, phase: &Phase) -> Panel {
        let none = RoleSet::default();
        let (accepted, refusals) = match phase {
            Phase::Preparing { ballot, promises, refusals, .. } => {
                return self.quorum(
                    format!("promises for ballot {}", nodes.say(*ballot)),
                    *promises,
                    *refusals,
                );
            }
            Phase::Proposing { proposal, accepted, refusals, prepared } => {
                // Keep showing the majority of promises until an acceptor accepts the proposal, or a new refusal arrives.
                let (promises, refused) = prepared.0;
                let has_it = |id| {
                    self.acceptor_of(nodes, id).is_some_and(|acceptor| acceptor.accepted >= Some(*proposal))
                };
                if *accepted == none && *refusals == refused && !self.acceptors().any(has_it) {
                    return self.quorum(
                        format!("promises for ballot {}", nodes.say(proposal.ballot)),
                        promises,
                        refused,
                    );
                }
                (*accepted, *refusals)
            }
            Phase::Succeeded { accepted, .. } => (*accepted, none),
            Phase::Idle => (none, none),
        };
        self.quorum(format!("accepted {}", nodes.say(phase.proposal())), accepted, refusals)
    }

    fn quorum(&self, purpose: String, yes: RoleSet, no: RoleSet) -> Panel {
        Panel::Quorum(answers(purpose, self.acceptors(), yes, no, self.majority()))
    }

    fn acceptor_view(&self, role: &'static str, a: &AcceptorDisk) -> NodeView {
        let promised = Fact::new("promised", or(a.promised, "nothing"));
        let accepted = Fact::new("accepted", a.accepted);
        let view = NodeView::new(role);
        let view =
            match (self.forgets_promise, role) {
                (false, _) => view.with(Panel::facts("On disk", Kept::Durable, [promised, accepted])),
                (true, "crashed") => view.with(Panel::facts("On disk", Kept::Durable, [accepted])),
                (true, _) => view
                    .with(Panel::facts("On disk", Kept::Durable, [accepted]))
                    .with(Panel::facts("In memory", Kept::Volatile, [promised])),
            };
        match (a.accepted, a.promised) {
            // The promise may be of a later ballot than what was accepted.
            (Some(accepted), Some(promised)) => {
                view.headline("promised · accepted", (promised, " · ", accepted))
            }
            (Some(accepted), None) => view.headline("accepted", accepted),
            (None, Some(promised)) => view.headline("promised", promised),
            (None, None) => view,
        }
    }

    fn learner_view(&self, nodes: &Nodes<Self>, l: &Learner) -> NodeView {
        let row = |(acceptor, vote): (NodeId, &Option<Proposal>)| {
            let [ballot, value] =
                [or(vote.map(|vote| vote.ballot), "–"), or(vote.map(|vote| vote.value), "–")];
            (acceptor, ballot, value)
        };
        let learned = Fact::new("learned", or(l.learned, "nothing"));
        let mut view = NodeView::new("learner")
            .with(Panel::facts("In memory", Kept::Volatile, [learned]))
            .with(Panel::table(
                "Known to be accepted",
                Kept::Volatile,
                ["acceptor", "ballot", "value"],
                self.acceptors().zip(&l.votes).map(row),
            ));
        if let Some(value) = l.learned {
            view = view.headline("learned", value);
        }
        // Once the learner has learned a value, show the acceptors of that value, even if they are not a majority.
        let Some((proposal, accepted)) = l.leading(l.learned) else { return view };
        view.with(self.quorum(format!("accepted {}", nodes.say(proposal)), accepted, RoleSet::default()))
    }

    /// Returns a phase track for each proposer's latest ballot, and one for a chosen proposal if no such ballot chose its value.
    pub(super) fn phase_tracks(&self, nodes: &Nodes<Self>) -> Vec<PhaseTrack> {
        let proposers = || (0..self.proposers).filter_map(|at| nodes.playing::<Proposer>(NodeId::at(at)));
        let track = |p: &Proposer| {
            let ballot = p.phase.ballot()?;
            let current = match &p.phase {
                Phase::Idle => return None,
                Phase::Preparing { promises, .. } if promises.count() == 0 => 0,
                Phase::Preparing { .. } => 1,
                Phase::Proposing { proposal, .. } | Phase::Succeeded { proposal, .. } => {
                    self.progress_of(nodes, *proposal)
                }
            };
            Some(PhaseTrack::new(track_title(nodes, ballot, p.phase.proposal()), PHASES, Some(current)))
        };
        let is_shown = |value: Word| {
            let own = proposers().filter_map(|p| p.phase.proposal()).filter(|own| own.value == value);
            own.map(|own| self.progress_of(nodes, own)).any(|progress| progress > 2)
        };
        let accepted = self.acceptors().filter_map(|id| self.acceptor_of(nodes, id)?.accepted);
        let orphans =
            accepted.filter(|proposal| !is_shown(proposal.value) && self.progress_of(nodes, *proposal) > 2);
        let orphan = orphans.max().map(|proposal| {
            PhaseTrack::new(
                track_title(nodes, proposal.ballot, Some(proposal)),
                PHASES,
                Some(self.progress_of(nodes, proposal)),
            )
        });
        proposers().filter_map(track).chain(orphan).collect()
    }

    /// Returns the index in `PHASES` that a proposal has reached. It is chosen when a majority has accepted it, whether or not any
    /// node knows that, and learned when every learner has learned its value.
    ///
    /// SUBTLE: an acceptor that accepts the same value in a later ballot forgets the earlier acceptance, but a chosen value stays
    /// chosen. So later acceptances count too, as long as no acceptor has another value in a later ballot: every majority of
    /// promises then reports this value.
    fn progress_of(&self, nodes: &Nodes<Self>, proposal: Proposal) -> usize {
        let accepted = || self.acceptors().filter_map(|id| self.acceptor_of(nodes, id)?.accepted);
        let is_majority = |has: &dyn Fn(&Proposal) -> bool| accepted().filter(has).count() >= self.majority();
        let since = || accepted().filter(|had| had.ballot >= proposal.ballot);
        let stays = since().all(|had| had.value == proposal.value) && since().count() >= self.majority();
        let knows =
            |p: &Proposer| matches!(&p.phase, Phase::Succeeded { proposal: of, .. } if *of == proposal);
        let is_known =
            (0..self.proposers).filter_map(|at| nodes.playing::<Proposer>(NodeId::at(at))).any(knows);
        let is_chosen = is_known || stays || is_majority(&|had| *had == proposal);
        let has_learned = |l: &Learner| l.learned == Some(proposal.value);
        match (is_chosen, self.learners == 0) {
            (false, _) => 2,
            (true, true) => 3 + usize::from(is_known),
            (true, false) => {
                3 + usize::from(self.learners().all(|id| nodes.playing(id).is_some_and(has_learned)))
            }
        }
    }
}

fn track_title(nodes: &Nodes<Paxos>, ballot: Ballot, proposal: Option<Proposal>) -> String {
    let ballot = nodes.say(ballot);
    match proposal {
        Some(proposal) => format!("ballot {ballot}: {}", nodes.say(proposal.value)),
        None => format!("ballot {ballot}"),
    }
}

fn proposer_disk(round: u32, kept: Kept) -> Panel {
    let title = if kept == Kept::Durable { "On disk" } else { "Kept in memory only" };
    Panel::facts(title, kept, [Fact::new("highest round used", round)])
}

fn phase_phrase(phase: &Phase) -> Phrase {
    match phase {
        Phase::Idle => "none".phrase(),
        Phase::Preparing { .. } => (1_u8, ", awaits promises").phrase(),
        Phase::Proposing { .. } => (2_u8, ", awaits acceptance").phrase(),
        Phase::Succeeded { .. } => "over, its value is chosen".phrase(),
    }
}
