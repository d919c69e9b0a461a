//! Atomic commit in two phases: Gray, *Notes on Data Base Operating Systems* (1978); Mohan, Lindsay and Obermarck,
//! *Transaction management in R\** (1986), for presumed abort; Skeen, *Nonblocking commit protocols* (1981), for the third
//! phase.
//!
//! # The problem
//!
//! A transaction changes data at several *resource managers*. Either all of them commit it or all abort it, whatever crashes
//! in between.
//!
//! # Two phases
//!
//! *Phase 1.* The *coordinator* asks everybody to *prepare*. A manager that can do its part writes that to disk and votes yes:
//! from then on it must be able to commit, and may not abort by itself. One that can't votes no and aborts at once.
//!
//! *Phase 2.* If all voted yes, the coordinator writes *commit* to disk, and tells everybody. That write is the moment of
//! decision. If one voted no, or a vote does not come in time, it tells everybody to abort.
//!
//! # Presumed abort
//!
//! The coordinator writes only commits to disk (1986). If it is asked about a transaction that it does not know, that was
//! never committed, so the answer is *abort*. It may forget a commit once everybody has confirmed it.
//!
//! # Blocking
//!
//! A manager that voted yes and hears nothing is *in doubt*. It can't commit, since another may have voted no; it can't abort,
//! since the coordinator may have decided to commit. If the coordinator crashes between the phases, everybody waits, with
//! their locks held, until it returns.
//!
//! With *cooperative termination* a manager in doubt also asks the other managers (Bernstein, Hadzilacos and Goodman 1987 §7.4).
//! One that knows the outcome tells it, and one that has not voted aborts. If all that answer are in doubt, they are still blocked.
//!
//! # A third phase
//!
//! With an extra round before the commit, the *pre-commit*, no manager commits while another has only voted (1981). So a manager
//! that times out may decide alone: it aborts if it has only voted, and commits if it has heard that all voted yes (Skeen and
//! Stonebraker 1983). That is safe only if the coordinator's last message reached all managers or none, and if the coordinator does
//! not restart and presume abort. The *termination protocol* (`termination`) tolerates any crash, as long as messages arrive in
//! time and crashed nodes stay down. Under a network partition, the two sides may decide differently, with or without it.
//!
//! [`Meta::simplifications`] lists where the simulation departs from its sources.
#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod assumptions;
mod conditions;
mod cooperative;
mod coordinator;
mod figure;
mod manager;
pub mod message;
mod meta;
mod pairs;
mod properties;
mod rules;
mod scenarios;
mod termination;
mod tour;
mod view;

use message::Msg;
pub use meta::TwoPhaseCommit;
use playground_engine::prelude::*;
use playground_engine::toolkit::role_set::RoleSet;
use properties::Ghost;

/// The coordinator. The managers come after it.
const COORDINATOR: NodeId = NodeId(0);
const DECIDER: Role = Role::server("t");
const MANAGER: Role = Role::server("r").in_band(1);

parts! { TwoPhaseCommit: Part, Disk;
    /// The coordinator, which decides whether a transaction commits.
    Coordinator(Coordinator) = DECIDER;
    /// A resource manager, which votes on each transaction.
    Manager(Manager) = MANAGER;
}

/// The coordinator.
#[derive(Debug, Clone, Copy, Hash)]
pub struct Coordinator {
    /// Number of the last transaction, from 1; 0 before the first.
    pub transaction: u32,
    /// The phase of the current transaction.
    pub stage: Phase,
    /// The operation that began the current transaction, until it is answered; `None` if a timer began the transaction.
    pub operation: Option<OperationId>,
}

/// How far the coordinator is with a transaction.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Phase {
    /// No transaction is in progress.
    Over,
    /// Phase 1: votes come in.
    Voting {
        /// The managers that voted yes.
        yes: RoleSet,
    },
    /// The third phase: everybody is told that all voted yes.
    Telling {
        /// The managers that have acknowledged the pre-commit.
        told: RoleSet,
    },
    /// Phase 2: the transaction is committed, and some managers have not acknowledged the commit.
    Committed {
        /// The managers that have acknowledged the commit.
        done: RoleSet,
    },
}

/// A resource manager. `record` is on disk; `refuses` is only in memory.
#[derive(Debug, Clone, Copy, Default, Hash)]
pub struct Manager {
    /// The number and status of the resource manager's latest transaction.
    pub record: Record,
    /// Whether the resource manager will vote no on the next transaction.
    pub refuses: bool,
}

/// The disk of a manager.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub struct Record {
    /// Number of the transaction.
    pub transaction: u32,
    /// The transaction's status at this manager.
    pub standing: Standing,
}

/// The status of a transaction at a manager.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash)]
pub enum Standing {
    /// The manager has not had a transaction yet.
    #[default]
    None,
    /// The manager voted yes: it is in doubt.
    Prepared,
    /// The manager is pre-committed: it knows that all participants voted yes. Used only in three-phase commit.
    AllReady,
    /// Committed.
    Committed,
    /// Aborted.
    Aborted,
}

impl Standing {
    /// Whether the manager voted yes and does not know the outcome.
    pub const fn is_open(self) -> bool {
        matches!(self, Self::Prepared | Self::AllReady)
    }
}

timers! { Timer;
    /// When it fires, the coordinator begins a transaction nobody asked for.
    Begin = "next transaction";
    /// When it fires, the wait for replies ends at the coordinator, a backup coordinator, or a manager that asked its peers.
    Patience = "reply timeout";
    /// When it fires, a manager in doubt asks how the transaction ended.
    Doubt = "in doubt";
}

impl TwoPhaseCommit {
    /// The managers.
    fn managers(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.cast().of(MANAGER)
    }

    /// All managers.
    const fn everybody(&self) -> RoleSet {
        RoleSet::first(self.n)
    }
}

impl Protocol for TwoPhaseCommit {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: assumptions::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        observes_actor_only: true,
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![protocol.ledger(past)],
        figure_steps: |_| figure::STEPS,
        subject: figure::subject,
        annotate: Self::fill_cards,
        phases: Self::phase_track,
        message_label: |_, msg, _| Some(annotations::message_label(*msg).into()),
        theory_applies: Self::theory_applies,
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        nouns: &[("participant", "r"), ("coordinator", "t")],
        actions: conditions::ACTIONS,
        role_reads: Reads::OwnNode,
        unused_marks: &[MarkKind::Elected],
        condition_caveat: Some(
            "The parts of this condition may be about different transactions. “one participant commits and another aborts” \
         is about one.",
        ),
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
        Cast::new([(DECIDER, 1), (MANAGER, self.n)])
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        self.view_of(nodes, id)
    }
}

impl TwoPhaseCommit {
    /// The formula for the message count assumes no faults, but covers the faulty variants.
    fn theory_applies(&self, _: &str, disturbances: &Disturbances) -> bool {
        let mut faults = *disturbances;
        faults.has_twin = false;
        faults.is_none()
    }
}
