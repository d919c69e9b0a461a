//! Conflict-free replicated data types: Shapiro, Preguiça, Baquero and Zawirski, *A comprehensive study* and *Conflict-free replicated
//! data types* (2011); Roh et al. (2011) for the text.
//!
//! # No coordination
//!
//! Each replica applies an update at once, even during a partition. From time to time it sends its whole state to another replica,
//! which *merges* (or *joins*) it with its own. Merging is commutative, associative and idempotent, so neither order nor duplicates
//! matter, and replicas that have received the same updates are equal: they *converge* (strong convergence, in the second paper).
//!
//! # Conflicts
//!
//! If two replicas write the same register concurrently, either one write is lost (*last writer wins*), or both stay as *siblings*
//! for the application to resolve. If one removes an element that another adds, one of them must win. Each type has its own rule.
//!
//! # Sending less
//!
//! A whole state is a lot to send for one update. A replica may send *deltas* instead: small states that hold only the changes, resent
//! until the peer acknowledges them (Almeida, Shoker and Baquero 2018, algorithm 2). A replica merges a delta like any state, provided
//! that it has every update that precedes it.
//!
//! Or it sends the *operations* themselves (2011 §2.2.2). These are smaller still, but each must be applied exactly once and in causal
//! order. So a replica numbers them, and buffers those that arrive too early.
//!
//! The data types themselves are in [`playground_engine::toolkit::crdt`].

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod bits;
mod conditions;
pub mod data;
mod figure;
mod message;
mod meta;
mod operation;
mod properties;
mod replica;
mod rules;
mod scenarios;
mod tour;

use anomalies::Ghost;
use bits::Bits;
use data::{Change, Data, Kind};
use message::{Msg, Told};
pub use meta::{Crdt, Way};
use operation::Op;
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::protocol::{
    Cast, Cell, Checks, Ctx, Meta, Nodes, Operation, Property, Protocol, Reads, Role, SoFar, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::timers;
use playground_engine::toolkit::lost_writes::LastWrite;
use playground_engine::toolkit::shown::Shown;
use playground_engine::toolkit::vector_clock::VectorClock;
use playground_engine::value::Say;
use playground_engine::view::{Fact, Kept, Lens, MarkKind, NodeView, Panel};
#[doc(hidden)]
pub use properties::check_laws;

/// The state of a replica. All of it is on disk, but buffered deltas are discarded at a restart.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub struct Replica {
    /// The replica's copy of the data.
    pub data: Option<Data>,
    /// The version vector of `data`: how many updates of each replica it includes.
    pub updates: VectorClock,
    /// Buffered deltas and operations.
    pub bits: Bits,
    /// The last change that the replica acknowledged, for anomaly detectors.
    pub last_write: Shown<LastWrite<Op>>,
}

timers! { Timer;
    /// When it fires, a replica sends its state to another.
    Send = "next exchange";
    /// When it fires, a replica makes a random update.
    Change = "next update";
}

/// Maximum number of characters of a text value shown in a node's one-line summary.
const LETTERS_MAX: usize = 8;

impl Protocol for Crdt {
    const META: Meta = meta::META;
    const SCENARIOS: &'static [Scenario] = scenarios::ALL;
    const PROPERTIES: &'static [Property<Self>] = properties::PROPERTIES;
    const CHECKS: Checks<Self> = Checks {
        assumptions: properties::ASSUMPTIONS,
        anomalies: anomalies::ANOMALIES,
        ..properties::CHECKS
    };
    const VIEWS: Views<Self> = Views {
        figures: |protocol, past| vec![figure::figure(protocol, past)],
        figure_steps: |_| figure::STEPS,
        subject: |_, past| figure::subject(past),
        annotate: annotations::annotate,
        message_label: |_, msg, roster| Some(annotations::message_label(msg).say(roster)),
        overview: Self::overview,
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        role_reads: Reads::OwnNode,
        has_leader: false,
        unused_marks: &[MarkKind::Elected],
        ..Words::DEFAULT
    };

    type State = Replica;
    type Msg = Msg;
    type Timer = Timer;
    type Durable = Replica;
    type Ghost = Ghost;

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("r"), self.n)])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, mut replica: Replica) -> Replica {
        if replica.data.is_some() && self.way == Way::Deltas {
            // Deltas are not kept on disk (2018, algorithm 2).
            replica.bits.deltas.forget();
        }
        replica.data.get_or_insert_with(|| Data::of(self.kind));
        self.set_timers(ctx);
        replica
    }

    fn durable(&self, replica: &Replica) -> Replica {
        replica.clone()
    }

    fn on_message(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, from: NodeId, msg: Msg) {
        self.handle_message(ctx, replica, from, msg);
    }

    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, timer: Timer) {
        self.handle_timer(ctx, replica, timer);
    }

    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, replica: &mut Replica, operation: &Operation) {
        self.handle_operation(ctx, replica, operation);
    }

    fn observe(&self, ghost: &mut Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        ghost.observe(self, nodes, actor);
    }

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
        let (Cell::Up(replica) | Cell::Down(replica)) = nodes.cell(id);
        let value = replica.data.as_ref().map_or("–".phrase(), Say::phrase);
        let facts = [Fact::new("value", value.clone()), Fact::new("updates seen", replica.updates.phrase())];
        let limit = self
            .reached_limit(replica, id)
            .map(|limit| Fact::new("new updates", ("refused after ", limit, " updates")));
        let facts = facts.into_iter().chain(limit);
        let text = nodes.say(value.clone());
        let short = match text.char_indices().nth(LETTERS_MAX) {
            Some((end, _)) if self.kind == Kind::Text => format!("{}…", text[..end].trim_end()).phrase(),
            _ => value,
        };
        let view = NodeView::new("replica").headline("value", short).with(Panel::facts(
            "State",
            Kept::Durable,
            facts,
        ));
        if self.way != Way::Operations {
            return view;
        }
        let row = |told: &Told| (told.phrase(), told.by);
        view.with(Panel::table(
            "Hold-back queue",
            Kept::Durable,
            ["operation", "replica"],
            replica.bits.early.iter().map(row),
        ))
    }

    fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)> {
        let change = Change::asked(operation, args);
        // The twin removes elements even from a type that has no removal.
        let is_plain = self.removes_plainly && matches!(change, Change::Remove(_));
        let meant = if is_plain { change } else { change.meant_for(self.kind)? };
        Some(if meant == change { (operation, args.to_vec()) } else { meant.operation() })
    }

    fn timer_label(&self, timer: Timer) -> &'static str {
        timer.label()
    }
}

impl Crdt {
    fn overview(&self, nodes: &Nodes<Self>, _: SoFar<'_>) -> Vec<Panel> {
        let row = |(id, _)| {
            let (Cell::Up(replica) | Cell::Down(replica)) = nodes.cell(id);
            replica.data.as_ref().map(|data| (id, data.phrase(), data.inside(), replica.updates.phrase()))
        };
        vec![Panel::table(
            "Replicas",
            Kept::Durable,
            ["replica", "value", "metadata", "updates seen"],
            nodes.iter().filter_map(row),
        )]
    }
}
