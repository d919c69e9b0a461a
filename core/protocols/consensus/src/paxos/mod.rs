//! Paxos: consensus on one value, by Leslie Lamport, *The Part-Time Parliament* (1998), told as in *Paxos Made Simple*
//! (2001).
//!
//! # The problem
//!
//! Processes propose values, and one of the proposed values is to be *chosen*: only a single one, and a process never
//! learns that a value was chosen unless it was (2001 §2.1). Processes crash and restart, messages are lost, doubled and
//! late. Three kinds of agents take part: *proposers* propose, *acceptors* accept, *learners* learn. One process may play
//! several parts; here each part is a node of its own, so that who does what can be seen.
//!
//! # Choosing
//!
//! A value is chosen once a majority of the acceptors has accepted it in the same proposal. Two majorities share an
//! acceptor; if each acceptor accepted one value only, at most one value would be chosen. But then a crash or a split
//! could leave none with a majority for ever. So an acceptor may accept more than one proposal, and proposals are
//! numbered. Several proposals may be chosen, but all of them must have the same value (2001 §2.2, P2).
//!
//! # Ballots
//!
//! The number of a proposal, its *ballot*, is a round and the proposer it belongs to, so no two proposers ever use the
//! same one. A proposer keeps on disk which rounds it has used.
//!
//! # The two phases
//!
//! *Phase 1.* A proposer picks a ballot above all it knows of and asks the acceptors to *prepare* for it. An acceptor
//! that has promised nothing higher *promises*: it will accept nothing below this ballot; and it reports the
//! highest-numbered proposal it has accepted.
//!
//! *Phase 2.* With promises of a majority the proposer asks the acceptors to *accept* a proposal. Its value is no free
//! choice. If promises report accepted proposals, it is the value of the highest-numbered of them; only if none does, it
//! is the proposer's own. An acceptor accepts unless it has promised a higher ballot since.
//!
//! Why this is safe: suppose a value was chosen in a lower ballot. Every majority has an acceptor that accepted it, so
//! some promise reports it or something later, and by induction everything later carries the same value. And what has
//! not been accepted in a lower ballot by now cannot be chosen there any more, because a majority has promised.
//!
//! # Learning
//!
//! Acceptors tell every learner what they accept, and the proposer, which learns the outcome of its own ballot (2001
//! §2.3). Messages may be lost, and the acceptors' answers alone may not settle whether something was chosen. So a
//! learner that has heard nothing for a while has a proposer issue a proposal: by the rule above it carries the chosen
//! value, if there is one.
//!
//! # Progress
//!
//! Two proposers can outbid each other for ever (2001 §2.4). No deterministic rule cures this, since consensus without
//! timing can't be certain to end (Fischer, Lynch, Paterson 1985). Here a proposer whose ballot came to nothing waits a
//! random time, longer after each failure. An acceptor that refuses says so, which saves waiting (2001 §2.2).
//!
//! # Where to read on
//!
//! [`state`] has the agents and the acceptor's two rules, [`message`] ballots and messages; `proposer`, `acceptor` and
//! `learner` are the handlers, `rules` says each rule in a sentence, `properties` are what §2.1 asks for, and P2b.
//! `SIMPLIFICATIONS` in `meta` lists where the simulation differs from its sources.
#![doc = include_str!("about.md")]

mod acceptor;
mod annotations;
mod anomalies;
mod conditions;
mod figure;
mod ghost;
mod given;
mod learner;
pub mod message;
mod meta;
mod properties;
mod proposer;
mod rules;
mod scenarios;
pub mod state;
mod tour;
mod view;

use ghost::Ghost;
use message::Msg;
pub use meta::Paxos;
use playground_engine::prelude::*;
use playground_engine::protocol::given::Given;
use playground_engine::protocol::{GivenError, Part, Renaming};
use playground_engine::toolkit::role_set::RoleSet;
use playground_engine::view::MessageLook;
use state::{AcceptorDisk, Learner, Phase, Proposer, Timer};

const PROPOSER: Role = Role::server("p");
const ACCEPTOR: Role = Role::server("a").in_band(1);
const LEARNER: Role = Role::server("l").in_band(2);

parts! { Paxos: Agent, Disk;
    /// Proposes values.
    Proposer(Proposer) = PROPOSER;
    /// Promises and accepts.
    Acceptor(AcceptorDisk) = ACCEPTOR;
    /// Learns what is chosen.
    Learner(Learner) = LEARNER without disk;
}

impl Paxos {
    /// Acceptors that make a majority.
    const fn majority(&self) -> usize {
        self.n / 2 + 1
    }

    /// The acceptors: they come after the proposers.
    fn acceptors(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.proposers..self.proposers + self.n).map(NodeId::at)
    }

    /// The learners: they come last.
    fn learners(&self) -> impl Iterator<Item = NodeId> + use<> {
        let first = self.proposers + self.n;
        (first..first + self.learners).map(NodeId::at)
    }

    /// Returns the node's 0-based index among the acceptors; `None` if it is not an acceptor.
    fn acceptor_number(&self, id: NodeId) -> Option<usize> {
        id.index().checked_sub(self.proposers).filter(|number| *number < self.n)
    }

    /// Returns the state of acceptor `id`, even while it is down; `None` for other nodes.
    fn acceptor_of<'a>(&self, nodes: &'a Nodes<Self>, id: NodeId) -> Option<&'a AcceptorDisk> {
        match nodes.cell(id) {
            Cell::Up(Agent::Acceptor(acceptor)) | Cell::Down(Disk::Acceptor(acceptor)) => Some(acceptor),
            _ => None,
        }
    }
}

impl Protocol for Paxos {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: properties::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        observes_actor_only: true,
        // Acceptors are interchangeable, and so are learners. Proposers are not: ballots are ordered by their owner, and each proposer
        // has its own value.
        symmetric: |protocol| vec![protocol.acceptors().collect(), protocol.learners().collect()],
        rename: Self::rename,
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![protocol.board(past)],
        figure_steps: |_| figure::STEPS,
        subject: |_, past| annotations::subject(past),
        annotate: Self::fill_cards,
        phases: Self::phase_tracks,
        message_label: |_, msg, roster| Some(annotations::message_label(*msg, roster)),
        message_look: |_, msg| Some(MessageLook::new(annotations::message_tone(*msg))),
        theory_applies: |_, _, disturbances| disturbances.is_none(),
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[("proposer", "p"), ("acceptor", "a"), ("learner", "l")],
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
        has_leader: false,
        unused_marks: &[MarkKind::Elected, MarkKind::Lost],
        ..Words::DEFAULT
    };

    type Msg = Msg;
    type Timer = Timer;
    type Ghost = Ghost;
    handlers!();

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(PROPOSER, self.proposers), (ACCEPTOR, self.n), (LEARNER, self.learners)])
    }

    fn given(&self, rows: &[String]) -> Result<Given<Self>, GivenError> {
        given::read(self, rows)
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        self.agent_view(nodes, id)
    }

    fn heap_bytes(&self, state: &Agent) -> usize {
        if let Agent::Learner(learner) = state { size_of_val(&learner.votes[..]) } else { 0 }
    }
}

impl Paxos {
    /// Renames acceptors in the nodes' state and the ghost. No state names a learner, and no message or disk names an acceptor.
    fn rename(&self, part: Part<'_, Self>, names: &Renaming) {
        let rename = |set: &mut RoleSet| *set = set.renamed(self.proposers, names);
        match part {
            Part::State(Agent::Proposer(proposer)) => match &mut proposer.phase {
                Phase::Idle => {}
                Phase::Preparing { promises: yes, refusals: no, .. }
                | Phase::Proposing { accepted: yes, refusals: no, .. } => {
                    [yes, no].into_iter().for_each(rename)
                }
                Phase::Succeeded { accepted, .. } => rename(accepted),
            },
            Part::State(Agent::Learner(learner)) => names.reorder(self.proposers, &mut learner.votes),
            Part::Ghost(ghost) => ghost.accepted_mut().for_each(rename),
            Part::State(Agent::Acceptor(_)) | Part::Durable(_) | Part::Msg(_) | Part::Timer(_) => {}
        }
    }
}
