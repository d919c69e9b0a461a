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
mod ctx;
pub(crate) mod declarations;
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

pub use crate::base::member::Member;
pub use crate::base::operation::{Operation, Outcome};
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
pub use ctx::Ctx;
pub use nodes::{Cell, DiskLoss, Nodes};
pub use observation::{Detector, Observation};
pub use parts::{Playing, Plays};
pub use past::{MessageEnd, Past, PastMessage, PastStep, StateChange};
pub(crate) use payloads::Payloads;
pub use property::{Check, Gauge, Goal, Property, Verdict, verdict};
pub use renaming::{Part, Renaming};
pub use situation::{Situation, StateTest};

use crate::base::id::NodeId;
use crate::base::quantity::Milli;
use crate::run::measure::{Disturbances, Exact};
use crate::run::open::OpenError;
use crate::run::recipe::Recipe;
use crate::run::scenario::Scenario;
use crate::run::timeline::params_of;
use crate::run::tour::{Notation, Tour};
use crate::spec::param::Params;
use crate::view::figure::Figure;
use crate::view::{
    Annotations, ExampleDetails, ExampleSource, Fact, Lens, MarkKind, MessageLook, NodeView, Panel,
    PhaseTrack, StepSubject,
};
use declarations::Declarations;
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
    /// The protocol's description: slug, title, parameters, operations, message kinds and twins.
    const META: Meta;
    /// Whether properties or views use [`Nodes::clock_error_us`]. If set, every step reads all clocks.
    const SEES_CLOCKS: bool = false;
    /// Whether properties use [`Nodes::recovery`].
    #[doc(hidden)]
    const SEES_RECOVERY: bool = false;
    /// Whether the properties are checked at step 0 too.
    #[doc(hidden)]
    const CHECKS_START: bool = false;
    /// Named runs. The first is the default.
    const SCENARIOS: &'static [Scenario] = &[];
    /// Scenario ids in two groups: introductory ones, and those about membership. Other scenarios are listed under faults,
    /// or as introductory if the first group is empty. A scenario that enables a twin is always listed with the twins.
    const GROUPS: [&'static [&'static str]; 2] = [&[], &[]];
    /// A guided run for a user who is new to the protocol.
    const TOUR: Option<&'static Tour> = None;
    /// The parts of the picture that the tour hides, each until the tour's text has contained the given term.
    const TOUR_NOTATION: &'static [(Notation, &'static str)] = &[];
    /// The two to four actions that the page always offers. By default they are the first write and read, a crash and a partition.
    const MAIN_ACTIONS: &'static [MainAction] = &[];
    /// The parameters of a live cluster that differ from the defaults, for example to leave all requests to the user.
    const LIVE_PARAMS: &'static [(&'static str, u64)] = &[];
    /// A sentence that suggests what to try with the main actions of a live cluster. May be empty.
    const LIVE_SUGGESTION: &'static str = "";
    /// The properties, checked after every step.
    const PROPERTIES: &'static [Property<Self>] = &[];
    /// The conditions on parameters and faults that the properties depend on.
    const ASSUMPTIONS: &'static [Assumption<Self>] = &[];
    /// The ids of the assumptions that name the algorithm which a property is about. With another algorithm, the property's failure
    /// is expected, so the search for counterexamples does not report it.
    const ALGORITHM_ASSUMPTIONS: &'static [&'static str] = &[];
    /// The ids of assumptions, such as R + W > N, that only the user's settings or operations can violate, even if the violation is
    /// detected at a later step. Searches do not exclude runs that violate these assumptions.
    const SETTING_ASSUMPTIONS: &'static [&'static str] = &[];
    /// Detectors of the anomalies that can happen in this protocol, under any parameters and faults.
    const ANOMALIES: &'static [Anomaly<Self>] = &[];
    /// The situations that conditions can name, such as a split vote.
    const SITUATIONS: &'static [Situation<Self>] = &[];
    /// Every labelled value that a view can show. A condition on any other is refused. If the list is empty, any label is
    /// accepted, and no condition on a value is proved impossible.
    const VALUES: &'static [ValueSpec] = &[];
    /// What a node's role and rank depend on.
    const ROLE_READS: Reads = Reads::AllNodes;
    /// Whether the protocol has a leader role. If not, conditions that mention “the leader” are rejected.
    const HAS_LEADER: bool = true;
    /// The kinds of event (`MarkKind`) that the protocol never reports. Conditions that wait for one are rejected.
    const UNUSED_MARKS: &'static [MarkKind] = &[];
    /// Nouns for the nodes whose names have a prefix, whatever their role: `("participant", "r")`. Conditions can use them.
    const NOUNS: &'static [(&'static str, &'static str)] = &[];
    /// Extra information for parsing conditions about what nodes do, such as synonyms for rules and which nodes send which messages.
    const ACTIONS: &'static [ActionSpec] = &[];
    /// A sentence for the answer to a condition that combines several roles, values or actions, if that is easily misread.
    const CONDITION_CAVEAT: Option<&'static str> = None;
    /// The anomalies that follow from one transition between hashed states, without time, cuts or messages in flight. Only these
    /// can be proved impossible.
    const STATE_ANOMALIES: &'static [AnomalyKind] = &[];
    /// The ids of the properties that depend on time, or on a past that the model checker does not keep. It proves nothing about them.
    const UNPROVABLE_PROPERTIES: &'static [&'static str] = &[];
    /// Tells whether a program has had an error in a state. A search that meets one proves nothing about what its author has meant.
    #[doc(hidden)]
    const HAS_ERROR: Option<StateTest<Self>> = None;
    /// The ids of the operations that change a setting of the system. A search uses them only on request.
    const SETTINGS: &'static [&'static str] = &[];
    /// Where the simulation differs from its sources or from real systems: one or two sentences each, shown on the page.
    const SIMPLIFICATIONS: &'static [&'static str] = &[];
    /// Terms under which the catalogue's search finds the system: textbook terms, abbreviations, and products that use it.
    const KEYWORDS: &'static [&'static str] = &[];
    /// The liveness goals: each must be reached once faults have ended.
    const GOALS: &'static [Goal<Self>] = &[];
    /// Values to plot over simulated time, such as a replica's lag or a server's load.
    const GAUGES: &'static [Gauge<Self>] = &[];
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

    /// Creates the protocol instance for `recipe`, and returns it with its parameters. A type that implements several protocols, such as
    /// the JavaScript adapter, uses the `RunTimeDefinition` to select one.
    #[doc(hidden)]
    fn open_for_recipe(recipe: &Recipe, _: RunTimeDefinition) -> Result<(Self, Params), OpenError> {
        params_of(recipe, Self::META.params).map(|params| (Self::open(&params), params))
    }

    /// Returns whether the assumption with this id applies with the run's parameters. If not, it is omitted from the displayed
    /// guarantees, and its detector must never report a violation.
    fn needs_assumption(&self, _id: &str) -> bool {
        true
    }

    /// Returns whether the assumption with this id is part of the system's fault model, to which every search keeps by default.
    ///
    /// Return `false` if the system is meant to run under faults that violate the assumption, and only some guarantees depend on it.
    /// Then only a search for a run in which such a guarantee `is broken` keeps to the assumption.
    fn is_of_fault_model(&self, _id: &str) -> bool {
        true
    }

    /// Full-precision functions for the measures that need more than three decimal places, such as probabilities.
    const EXACT_MEASURES: &'static [Exact] = &[];

    /// Returns the additional methods of a JavaScript program; `None` for a protocol in Rust.
    #[doc(hidden)]
    fn program_hooks(&self) -> Option<&dyn ProgramHooks<Self>> {
        None
    }

    /// Returns the declarations that a JavaScript program makes at run time. Defaults to this trait's constants.
    #[doc(hidden)]
    fn declarations(&self) -> Declarations<Self> {
        Declarations::from_constants()
    }

    /// Receives the run's seed, once, before any node starts. Use it for values that differ between runs but are fixed
    /// within one, such as signing keys. Random choices during a run go through `ctx`.
    #[must_use]
    fn seeded(self, seed: u64) -> Self {
        let _ = seed;
        self
    }

    /// Returns the roles and the number of nodes in each.
    fn cast(&self) -> Cast;

    /// Returns the members with their names. Defaults to those of [`Protocol::cast`].
    fn roster(&self) -> Vec<Member> {
        self.cast().roster()
    }

    /// Returns the properties that runs and the model checker check. Defaults to [`Protocol::PROPERTIES`].
    fn properties(&self) -> &'static [Property<Self>] {
        Self::PROPERTIES
    }

    /// Returns the goals. Defaults to [`Protocol::GOALS`].
    fn goals(&self) -> &'static [Goal<Self>] {
        Self::GOALS
    }

    /// Returns the index of a message's kind in [`Meta::messages`]. Defaults to [`Message::kind`].
    fn kind(&self, msg: &Self::Msg) -> u8 {
        msg.kind()
    }

    /// Starts a node and returns its state. `durable` is empty at the first start; after a crash it is what the disk holds.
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

    /// Records in the ghost what properties need to know about `actor`, which just acted. Called after every step, so keep
    /// it cheap.
    fn observe(&self, ghost: &mut Self::Ghost, nodes: &Nodes<Self>, actor: NodeId) {
        let _ = (ghost, nodes, actor);
    }

    /// Recomputes whatever the ghost caches about the current nodes. The model checker shares one ghost between states whose
    /// ghosts have equal hashes, so every field left out of the hash must be rebuilt here. Ordinary runs never call this.
    fn refresh(&self, ghost: &mut Self::Ghost, nodes: &Nodes<Self>) {
        let _ = (ghost, nodes);
    }

    /// Returns the theoretical value of a gauge `after_us` microseconds after it first exceeded 0. It is plotted with the
    /// measured curve.
    fn expected(&self, gauge: &str, after_us: u64) -> Option<Milli> {
        let _ = (gauge, after_us);
        None
    }

    /// Returns whether the formula of a measure, or the expected curve of a gauge, is valid under the run's disturbances. If
    /// not, no theoretical value is shown.
    fn theory_applies(&self, id: &str, disturbances: &Disturbances) -> bool {
        let _ = (id, disturbances);
        true
    }

    /// Returns the displayed state of a node: its summary and its panels. It may read every node, for example to show that
    /// an entry conflicts with another log. Expensive panels, or those of a large cluster, can be omitted unless
    /// [`Lens::panels`] is set.
    fn view(&self, nodes: &Nodes<Self>, id: NodeId, lens: &Lens) -> NodeView;

    /// Adds to a view what only the ghost knows, such as a commit that no running node remembers.
    fn witness(&self, ghost: &Self::Ghost, view: &mut NodeView) {
        let _ = (ghost, view);
    }

    /// Returns a panel built from the ghost, to be shown with the [`Protocol::overview`].
    fn witness_run(&self, ghost: &Self::Ghost) -> Option<Panel> {
        let _ = ghost;
        None
    }

    /// Returns the phases, with one track for each instance in progress.
    fn phases(&self, nodes: &Nodes<Self>) -> Vec<PhaseTrack> {
        let _ = nodes;
        Vec::new()
    }

    /// Returns panels about the whole run, for what nodes and messages alone do not show. Facts are drawn above the stage,
    /// charts beside it.
    fn overview(&self, nodes: &Nodes<Self>, so_far: SoFar<'_>) -> Vec<Panel> {
        let _ = (nodes, so_far);
        Vec::new()
    }

    /// Returns a number whose history the overview can plot with [`SoFar::curve`] or [`SoFar::spans`]. Called after every
    /// new step, so keep it cheap.
    fn level(&self, nodes: &Nodes<Self>) -> u64 {
        let _ = nodes;
        0
    }

    /// Returns the request, round or operation that the current step's main rule ([`Past::reason`]) concerns. Figures and annotations
    /// receive it as [`Past::subject`], and must either show it or state which other one they show.
    fn subject(&self, past: &Past<'_, Self>) -> StepSubject {
        let _ = past;
        StepSubject::default()
    }

    /// Customises the labels in the cluster diagram and in the display of protocol phases. `annotations` initially holds the defaults from
    /// [`Annotations::of`]. Not called for a cluster of more than [`Annotations::NODES_MAX`] nodes.
    fn annotate(&self, past: &Past<'_, Self>, annotations: &mut Annotations) {
        let _ = (past, annotations);
    }

    /// Returns a label of about 16 characters for `msg` in diagrams, such as `vote yes` or `write 25`. If `None`, the name of its kind is shown.
    fn message_label(&self, msg: &Self::Msg, roster: &[Member]) -> Option<String> {
        let _ = (msg, roster);
        None
    }

    /// Declares the nodes and the subject of a finding, which figures later get from [`Past::example`]. Called in the step in which a
    /// property first fails or an anomaly begins. By default, the nodes are the nodes that the finding's text names.
    fn example(&self, step: &Observation<'_, Self>, source: ExampleSource) -> Option<ExampleDetails> {
        let _ = (step, source);
        None
    }

    /// Returns the look of `msg` in the topology. If `None`, the message has the colour of its kind, unless a card has a tone.
    ///
    /// A protocol whose colours stand for values should return a look for every message.
    fn message_look(&self, msg: &Self::Msg) -> Option<MessageLook> {
        let _ = msg;
        None
    }

    /// Returns the system's own pictures, the main one first. They cost a run nothing until a front end asks for them.
    fn figures(&self, past: &Past<'_, Self>) -> Vec<Figure> {
        let _ = past;
        Vec::new()
    }

    /// Returns how many recent steps [`Protocol::figures`] needs. Each costs a replay and a copy of one node's state.
    /// If `annotate` is called, at least the current step is provided.
    fn figure_steps(&self) -> u64 {
        0
    }

    /// Maps an operation recorded under other parameters to its equivalent under these, as an index and arguments. Returns
    /// `None` if there is no equivalent. This preserves the meaning of user commands when a run is replayed with different
    /// parameters.
    fn translate(&self, operation: u8, args: &[u64]) -> Option<(u8, Vec<u64>)> {
        Some((operation, args.to_vec()))
    }

    /// Returns a one-line summary of a message. Override it if the summary needs the protocol, for example to verify a
    /// signature.
    fn summary(&self, msg: &Self::Msg, roster: &[Member]) -> String {
        msg.summary(roster)
    }

    /// Returns a message's fields. Override it if they need the protocol.
    fn fields(&self, msg: &Self::Msg) -> Vec<Fact> {
        msg.fields()
    }

    /// Returns the display name of a timer: `election timeout`.
    fn timer_label(&self, timer: Self::Timer) -> &'static str;

    /// Puts into `told` the messages that a Byzantine node sends instead of `msg`.
    ///
    /// Handlers always run the correct algorithm; this changes only the output of a node that has one of
    /// [`Meta::behaviours`]. The result must follow from the message alone, so that several Byzantine nodes act consistently
    /// without communicating.
    fn tamper(&self, lie: Lie, msg: Self::Msg, told: &mut Told<Self::Msg>) {
        let _ = lie;
        told.send(msg);
    }

    /// Returns the groups of nodes that are interchangeable under the current parameters. Defaults to none.
    ///
    /// Swapping two nodes of a group must turn every execution into another execution with the same verdicts. The model
    /// checker may then merge states that differ only by such swaps ([`crate::explore::Bounds::symmetry`]). Nodes are not
    /// interchangeable if a handler orders their ids, cycles through them or prefers one.
    fn symmetric(&self) -> Vec<Vec<NodeId>> {
        Vec::new()
    }

    /// Replaces every node id in `part` according to `names`.
    ///
    /// Called only if the protocol has [`Protocol::symmetric`] nodes, and `names` permutes only those. Operation ids are not
    /// renamed, so some equivalent states of nodes that invoke operations are not merged. With debug assertions, every
    /// symmetric search checks that renamed nodes behave the same.
    fn rename(&self, part: Part<'_, Self>, names: &Renaming) {
        let _ = (part, names);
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
}
