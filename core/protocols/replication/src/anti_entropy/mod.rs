//! Anti-entropy: Demers et al., *Epidemic algorithms* (1987) §1.3; Merkle (1987) for the tree; DeCandia et al., *Dynamo* (2007) §4.7;
//! Cassandra for tombstones.
//!
//! # The problem
//!
//! A write goes to all replicas, and now and then one misses it: it was down, or a message was lost. Exchanging all the data
//! would repair that, but costs a full copy even when nearly everything is equal.
//!
//! # The Merkle tree
//!
//! Keys are divided into fixed ranges. Each leaf is the hash of a range, and each parent the hash of its two children. If two replicas
//! have the same root hash, they hold the same data. If not, they descend only where hashes differ (2007 §4.7). At a leaf they
//! exchange the keys of its range.
//!
//! # Versions
//!
//! Which value is right, if both have one? Each write has a version: one more than the highest that the replica knows of that key,
//! and the replica's name to break ties. The higher version wins. Of two concurrent writes that need not be the later one, and the
//! other is lost. A deletion is a write, too: it leaves a *tombstone* with a version (1987 §2, death certificates). A replica that
//! forgets the tombstone while another has the old value gets the deleted key back.
//!
//! [`Meta::simplifications`] lists where this differs from Dynamo and Cassandra.

#![doc = include_str!("about.md")]

mod annotations;
mod anomalies;
mod conditions;
mod figure;
mod message;
mod meta;
mod properties;
mod replica;
mod rules;
mod scenarios;
pub mod state;
mod tour;
mod view;

use message::Msg;
pub use meta::AntiEntropy;
use playground_engine::id::NodeId;
use playground_engine::param::Params;
use playground_engine::protocol::{
    Cast, Checks, Ctx, Meta, Nodes, Operation, Property, Protocol, Reads, Role, SoFar, Views, Words,
};
use playground_engine::scenario::Scenario;
use playground_engine::value::Say;
use playground_engine::view::{Lens, MarkKind, NodeView, Panel};
use properties::Ghost;
use state::{Replica, Store, Timer};

impl Protocol for AntiEntropy {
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
        subject: |_, past| annotations::subject(past),
        annotate: |_, past, frame| annotations::annotate(past, frame),
        message_label: |_, msg, roster| Some(annotations::message_label(msg).say(roster)),
        overview: Self::overview,
        gauges: &[view::HELD],
        ..Views::DEFAULT
    };
    const WORDS: Words<Self> = Words {
        situations: conditions::SITUATIONS,
        values: conditions::VALUES,
        role_reads: Reads::OwnNode,
        has_leader: false,
        unused_marks: &[MarkKind::Elected, MarkKind::NewTerm],
        ..Words::DEFAULT
    };

    type State = Replica;
    type Msg = Msg;
    type Timer = Timer;
    type Durable = Store;
    type Ghost = Ghost;

    fn open(params: &Params) -> Self {
        Self::read(params)
    }

    fn cast(&self) -> Cast {
        Cast::new([(Role::server("r"), self.n)])
    }

    fn on_start(&self, ctx: &mut Ctx<'_, Self>, store: Store) -> Replica {
        self.start(ctx, store)
    }

    fn durable(&self, replica: &Replica) -> Store {
        replica.store.clone()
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

    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView {
        view::view(nodes, id, lens)
    }

    fn timer_label(&self, timer: Timer) -> &'static str {
        timer.label()
    }
}

impl AntiEntropy {
    fn overview(&self, nodes: &Nodes<Self>, so_far: SoFar<'_>) -> Vec<Panel> {
        let mut panels = view::trees(nodes);
        panels.push(view::costs(nodes, so_far));
        panels
    }
}
