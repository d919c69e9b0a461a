//! The names that most protocol code needs. Import them with `use playground_core::prelude::*`, or from `playground_engine`
//! in the project's own crates of protocols.

pub use crate::base::action::Command;
pub use crate::base::choice::Choice as _;
pub use crate::base::id::{NodeId, OperationId};
pub use crate::base::member::Member;
pub use crate::base::operation::{Operation, Outcome};
pub use crate::base::quantity::{Milli, Unit};
pub use crate::base::time::{LocalTime, MS, S, Time};
pub use crate::base::value::{Say, Value};
pub use crate::protocol::{
    Anomaly, Assumption, Cell, Checks, Ctx, Gauge, Goal, Nodes, Observation, Plays, Property, Protocol,
    Situation, Verdict, Views, Words,
};
pub use crate::run::measure::{Disturbances, Evidence, Measure, Theory};
pub use crate::run::meta::{Meta, Source};
pub use crate::run::scenario::Scenario;
pub use crate::run::so_far::SoFar;
pub use crate::run::tour::{Tour, TourContext, ask};
pub use crate::spec::cast::{Cast, Role};
pub use crate::spec::message::kind_named;
pub use crate::spec::operation::{ArgSpec, OperationKind};
pub use crate::spec::param::Params;
pub use crate::spec::value::{Reads, ValueSpec};
pub use crate::view::{AnomalyKind, Fact, Kept, Lens, MarkKind, NodeView, Panel, PhaseTrack, Rank, Status};
pub use crate::{measures, messages, params, parts, properties, rules, scenarios, timers, tour_steps, words};
pub use std::time::Duration;
