//! The [`Protocol`] trait and the types that an implementation uses. `playground_core::guide` has a complete example.
//!
//! A value of a protocol's type holds its parsed parameters. Each node is a `State`, which the simulator owns and passes to
//! the handlers. A handler sees its own state, its own (possibly wrong) clock and its input. It changes that state and acts
//! through [`Ctx`]. It has no access to true time, other nodes or the network, and no randomness except `ctx.choose`.
//!
//! Architecture invariant: handlers cannot fail. A handler ignores invalid input, and explains that with `ctx.why`.

mod anomaly;
mod assumption;
mod byzantine;
mod checks;
mod ctx;
pub(crate) mod declarations;
pub mod given;
mod nodes;
mod observation;
mod parts;
mod past;
mod payloads;
pub mod prelude;
pub(crate) mod program_hooks;
mod property;
pub(crate) mod recovery;
mod renaming;
mod situation;
mod views;
mod words;

pub use crate::base::member::Member;
pub use crate::base::operation::{Operation, Outcome};
pub use crate::run::given::{GivenError, RowSpec};
pub use crate::run::meta::{Activity, Behaviour, Meta, Objects, Origin, Source, Term};
pub use crate::run::slider::Slider;
pub use crate::run::so_far::SoFar;
pub use crate::run::vocabulary::{SituationSpec, Vocabulary};
pub use crate::spec::action::ActionSpec;
pub use crate::spec::cast::{Cast, ROLES_MAX, Role};
pub use crate::spec::main_action::{MainAction, MainEffect};
pub use crate::spec::message::{Message, MessageKind, Payload, kind_named, placed, spaced};
pub use crate::spec::operation::{AT, ArgSpec, OperationKind, OperationSpec, TO, operation_named};
pub use crate::spec::param::Twin;
pub use crate::spec::value::{Reads, ValueSpec};
pub use crate::view::{AnomalyKind, MarkWords, Tone};
pub use anomaly::Anomaly;
pub use assumption::Assumption;
pub use byzantine::{Lie, Told};
pub use checks::Checks;
pub use ctx::Ctx;
pub use nodes::{Cell, DiskLoss, Nodes};
pub use observation::{Detector, Observation};
pub use parts::{Playing, Plays};
pub use past::{MessageEnd, Past, PastMessage, PastStep, StateChange};
pub(crate) use payloads::Payloads;
pub use property::{Check, Gauge, Goal, Property, Verdict, verdict};
pub use renaming::{Part, Renaming};
pub use situation::{Situation, StateTest};
pub use views::Views;
pub use words::Words;

use crate::base::id::NodeId;
use crate::run::open::OpenError;
use crate::run::recipe::Recipe;
use crate::run::scenario::Scenario;
use crate::run::session::params_of;
use crate::spec::param::Params;
use crate::view::{Lens, NodeView};
use given::Given;
use program_hooks::ProgramHooks;
use std::fmt::Debug;
use std::hash::Hash;

/// A type-erased reference to the loaded JavaScript program behind an `Entry`, or to `()` for a protocol in Rust.
#[doc(hidden)]
pub type RunTimeDefinition = &'static (dyn std::any::Any + Send + Sync + std::panic::RefUnwindSafe);

/// A distributed protocol as a state machine without I/O.
///
/// An implementation must be deterministic: no dependence on `HashMap` order, no floats in state, no `[usize]` in hashed
/// data (its bytes differ between targets), and no randomness except `ctx.choose` and timer ranges.
pub trait Protocol: Clone + Send + Sync + 'static {
    /// The protocol's description: its name and texts, parameters, operations, message kinds and twins.
    const META: Meta;
    /// Named runs. The first is the default.
    const SCENARIOS: &'static [Scenario] = &[];
    /// The properties, checked after every step.
    const PROPERTIES: &'static [Property<Self>] = &[];
    /// Goals, assumptions and anomalies, and aids for the model checker.
    const CHECKS: Checks<Self> = Checks::DEFAULT;
    /// Figures, labels, phases and charts.
    const VIEWS: Views<Self> = Views::DEFAULT;
    /// The situations, values and nouns that conditions can name.
    const WORDS: Words<Self> = Words::DEFAULT;

    /// One node's whole state, durable and volatile. Use an enum for roles.
    type State: Clone + Debug + Hash + Send + Sync + 'static;
    /// The message type, with one variant per message in the paper. Declare it with [`crate::messages!`].
    type Msg: Message;
    /// Identifies one of a node's timers. Setting a running timer restarts it.
    type Timer: Copy + Debug + Eq + Hash + Send + Sync + 'static;
    /// The state on disk, which survives a crash. `Default` is an empty disk.
    type Durable: Clone + Debug + Default + Hash + Send + Sync + 'static;
    /// The history that properties need. Handlers never see it.
    type Ghost: Clone + Debug + Default + Hash + Send + Sync + 'static;

    /// Creates the protocol from its parameters, which are already validated.
    fn open(params: &Params) -> Self;

    /// Returns the roles and the number of nodes in each.
    fn cast(&self) -> Cast;

    /// Starts a node and returns its state. `durable` is what the disk holds: at the first start, nothing or a given state.
    fn on_start(&self, ctx: &mut Ctx<'_, Self>, durable: Self::Durable) -> Self::State;

    /// Returns the part of `state` that is on disk. A handler's changes to it are written before the handler's messages
    /// leave.
    fn durable(&self, state: &Self::State) -> Self::Durable;

    /// Handles a message.
    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut Self::State, from: NodeId, msg: Self::Msg);

    /// Handles a timer that has fired and is no longer running.
    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut Self::State, timer: Self::Timer);

    /// Handles the invocation of one of [`Meta::operations`]. Complete it, now or later, with [`Ctx::returned`].
    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, state: &mut Self::State, operation: &Operation);

    /// Returns the displayed state of a node: its summary and its panels. It may read every node, for example to show that
    /// an entry conflicts with another log. Expensive panels, or those of a large cluster, can be omitted unless
    /// [`Lens::panels`] is set.
    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView;

    /// Returns the display name of a timer: `election timeout`.
    fn timer_label(&self, timer: Self::Timer) -> &'static str;

    // The methods from here on are optional.

    /// Records in the ghost what properties need to know about `actor`, which just acted. Called after every step, so keep
    /// it cheap.
    fn observe(&self, ghost: &mut Self::Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        let _ = (ghost, nodes, actor);
    }

    /// Reads the rows of a given state, which [`Meta::given`] declares. Called only with such a declaration, and at least one row.
    ///
    /// The engine refuses a state that breaks a property when the ghost first observes the nodes.
    ///
    /// # Errors
    /// A row is not in the protocol's notation. [`given::Row`] reads rows, and words these errors.
    fn given(&self, rows: &[String]) -> Result<Given<Self>, GivenError> {
        let _ = rows;
        Ok(Given::default())
    }

    /// Receives the run's seed, once, before any node starts. Use it for values that differ between runs but are fixed
    /// within one, such as signing keys. Random choices during a run go through `ctx`.
    #[must_use]
    fn seeded(self, seed: u64) -> Self {
        let _ = seed;
        self
    }

    /// Adapts a user's operation when its run is played again with other parameters. By default, the operation stays as it is.
    ///
    /// `operation` is an index into [`Meta::operations`]. Returns the index and the arguments that mean the same under this
    /// protocol's parameters, or `None` if no operation does.
    fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)> {
        Some((operation, args.to_vec()))
    }

    /// Puts into `told` the messages that a Byzantine node sends instead of `msg`.
    ///
    /// Handlers always run the correct algorithm; this changes only the output of a node that has one of
    /// [`Meta::behaviours`]. The result must follow from the message alone, so that several Byzantine nodes act consistently
    /// without communicating.
    fn tamper(&self, lie: Lie, msg: Self::Msg, told: &mut Told<Self::Msg>) {
        let _ = lie;
        told.send(msg);
    }

    /// Makes `state` share memory with `other` where their data is equal, such as a common log prefix. This must have no
    /// observable effect. Called before snapshots, for each node with the preceding node as `other`.
    fn share(&self, other: &Self::State, state: &mut Self::State) {
        let _ = (other, state);
    }

    /// Returns the approximate heap size of a state, in bytes, for reporting the memory used by checkpoints.
    fn heap_bytes(&self, state: &Self::State) -> usize {
        let _ = state;
        0
    }

    /// Creates the protocol instance for `recipe`, and returns it with its parameters. A type that implements several protocols, such as
    /// the JavaScript adapter, uses the `RunTimeDefinition` to select one.
    #[doc(hidden)]
    fn open_for_recipe(recipe: &Recipe, _: RunTimeDefinition) -> Result<(Self, Params), OpenError> {
        params_of(recipe, Self::META.params).map(|params| (Self::open(&params), params))
    }

    /// Returns the additional methods of a JavaScript program; `None` for a protocol in Rust.
    #[doc(hidden)]
    fn program_hooks(&self) -> Option<&dyn ProgramHooks<Self>> {
        None
    }
}
