//! Write your own protocol in one file.
//!
//! Two nodes race for a token. A node sends a claim and waits for the other's permission; if both claim at once, `n1` wins.
//! The example defines this protocol, runs it and model-checks it. Its twin does not wait for permission, and the model
//! checker finds an execution in which both nodes hold the token.
//!
//! ```
//! use playground_core::explore::{Bounds, Ending, explore_recipe};
//! use playground_core::prelude::*;
//! use playground_core::recipe::Recipe;
//! use playground_core::session::Session;
//!
//! // A rule explains a step: a summary, the full explanation, optional guards, and a citation.
//! rules! { list RULES;
//!     GIVES_WAY = "give-way", Ordinary, (other: NodeId),
//!         "{me} lets {other} go first", "{me} hears the claim of {other}, and gives way", "the rule of this game";
//! }
//!
//! params! {
//!     /// The protocol's type holds its parameters.
//!     pub struct Token;
//!     twin skips_wait breaks "one-holder", "twin-no-wait", "Don't wait", "Who claims the token takes it at once.";
//! }
//!
//! /// One node's state. All of it is lost in a crash; state that must survive belongs in `Durable`.
//! #[derive(Debug, Clone, PartialEq, Eq, Hash)]
//! pub enum State {
//!     Idle,
//!     Claiming,
//!     Holding,
//! }
//!
//! messages! { list MESSAGES;
//!     /// The protocol's messages.
//!     pub enum Msg;
//!     /// Asks for the token.
//!     Claim: A "C" "Claim", "";
//!     /// Grants a claim.
//!     GoAhead: A reply "GO" "GoAhead", "";
//! }
//!
//! impl Protocol for Token {
//!     const META: Meta = Meta {
//!         summary: "Two nodes race for a token.",
//!         params: Token::PARAMS,
//!         twins: Token::TWINS,
//!         messages: MESSAGES,
//!         rules: &[RULES],
//!         ..Meta::new("token", "Token")
//!     };
//!     const PROPERTIES: &'static [Property<Self>] = &[Property {
//!         id: "one-holder",
//!         text: "At most one node holds the token.",
//!         check: |_, (), nodes, _| {
//!             let holders = nodes.up().filter(|(_, state)| **state == State::Holding).count();
//!             if holders > 1 { Err("both hold the token".into()) } else { Ok(()) }
//!         },
//!     }];
//!     type State = State;
//!     type Msg = Msg;
//!     type Timer = ();
//!     type Durable = ();
//!     type Ghost = ();
//!
//!     fn open(params: &Params) -> Self {
//!         Self::read(params)
//!     }
//!     fn cast(&self) -> Cast {
//!         Cast::new([(Role::server("n"), 2)])
//!     }
//!     fn on_start(&self, ctx: &mut Ctx<'_, Self>, (): ()) -> State {
//!         // The timer fires after a random delay in this range, on this node's clock.
//!         ctx.set_timer((), 10 * MS, 40 * MS);
//!         State::Idle
//!     }
//!     fn durable(&self, _: &State) {}
//!     fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, (): ()) {
//!         if *state == State::Idle {
//!             ctx.send(NodeId(1 - ctx.me().0), Msg::Claim);
//!             *state = if self.skips_wait { State::Holding } else { State::Claiming };
//!         }
//!     }
//!     fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut State, from: NodeId, msg: Msg) {
//!         match (&state, msg) {
//!             // Both claim: n1 goes first.
//!             (State::Claiming, Msg::Claim) if ctx.me() < from => {}
//!             (State::Holding, Msg::Claim) => {}
//!             (_, Msg::Claim) => {
//!                 ctx.why(&GIVES_WAY, [], from);
//!                 ctx.cancel_timer(());
//!                 *state = State::Idle;
//!                 ctx.send(from, Msg::GoAhead);
//!             }
//!             (State::Claiming, Msg::GoAhead) => *state = State::Holding,
//!             (_, Msg::GoAhead) => {}
//!         }
//!     }
//!     fn on_operation(&self, _: &mut Ctx<'_, Self>, _: &mut State, _: &Operation) {}
//!     fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
//!         NodeView::new(match nodes.state(id) {
//!             Some(State::Holding) => "holder",
//!             Some(State::Claiming) => "claimant",
//!             _ => "idle",
//!         })
//!     }
//!     fn timer_label(&self, (): ()) -> &'static str {
//!         "claim"
//!     }
//! }
//!
//! // Run it with one seed, until nothing is pending.
//! let mut run = Session::open::<Token>(&Recipe { seed: 7, ..Recipe::new("token") }).unwrap();
//! while run.step() {}
//! let frame = run.frame(&Lens::default());
//! assert!(frame.nodes.iter().any(|node| node.view.role == "holder"));
//! assert!(frame.verdicts.iter().all(|verdict| verdict.holds));
//!
//! // Model-check it: try every order of messages and timers within the bounds.
//! let mut checker = explore_recipe::<Token>(&Recipe::new("token"), Bounds::default()).unwrap();
//! assert_eq!(checker.run(u64::MAX).ended, Some(Ending::Complete));
//!
//! // The twin breaks the property, and the counterexample replays as an ordinary run.
//! let twin = Recipe { params: vec![("twin-no-wait".into(), 1)], ..Recipe::new("token") };
//! let mut checker = explore_recipe::<Token>(&twin, Bounds::default()).unwrap();
//! assert_eq!(checker.run(u64::MAX).ended, Some(Ending::Violation));
//! let mut run = Session::open::<Token>(&twin).unwrap();
//! run.follow(checker.counterexample().unwrap()).unwrap();
//! assert!(!run.frame(&Lens::default()).verdicts[0].holds);
//! ```
//!
//! Each macro documents its syntax: [`messages!`](crate::messages), [`params!`](crate::params) and [`rules!`](crate::rules),
//! and for larger protocols [`parts!`](crate::parts), [`timers!`](crate::timers) and [`properties!`](crate::properties).
//!
//! For the next steps, including how to add a protocol to the catalogue, see `docs/writing-a-protocol.md` in the repository.
//!
//! # Pictures
//!
//! The topology draws each node as a card, with the role and headline of its `view`, and labels each message with its name. The fields of
//! [`Views`](crate::protocol::Views), set in `Protocol::VIEWS`, say more. They do not affect a run.
//! `core/protocols/coordination/src/ping_pong/` is a short example.
//!
//! | field | gives | example |
//! |---|---|---|
//! | `figures` | the system's own pictures, from the forms in `view::figure`. `figure_steps` says how many past steps they need | `Figure::new(title, FigureBody::Grid(grid))` |
//! | `subject` | the request, round or operation that the step's sentence is about. `past.reason` has that sentence's values | `StepSubject::new("ball", 3_u64)` |
//! | `annotate` | each card's role, rank, epoch, value and counters; the phase strip; the arrangement and its links | `term 4`, `x = 25`, `commits 2 of 3` |
//! | `message_look` | the colour of a message's value, if colours stand for values | `MessageLook::new(Some(Tone::B))` |
//! | `message_label` | words and a short value, in about 16 letters | `vote yes`, `write 25` |
//!
//! - Figures and counters choose what to show from `past.subject`, and declare it with `about`. Label the subject with the word that the
//!   sentences use: `core/tests/all/figures/subject.rs` compares them at every step of every scenario.
//! - A warning and its red parts show `past.example()`, whose nodes the topology marks. Count further harmed nodes instead of naming them.
//! - Pass values on with their types, as in `Fact::new("leader", leader)`. Node names then become links.
//! - `Rank::Leads` draws a crown, so keep it for a leader, coordinator or lock holder.
//! - A counter counts towards the number needed. Show it only while its round is open, or in the step that fills it.
//! - State what has happened, not what should happen next. `Figure::warning` is red: use it only for a violated property or lost data.
//!
//! # Further features
//!
//! The examples are folders of the crates in `core/protocols/`.
//!
//! | need | use | example |
//! |---|---|---|
//! | operations that a user can request | `Meta::operations`, `on_operation`, `ctx.returned` | `core/protocols/replication/src/quorum/` |
//! | several kinds of node, each with its own state and handlers | `parts!`, `Plays` | `core/protocols/coordination/src/lock/` |
//! | a run language that refuses a misspelt role | `Meta::roles` | `core/protocols/coordination/src/lock/` |
//! | clients that find the leader and retry | `toolkit::client` | `core/protocols/consensus/src/multi_paxos/` |
//! | a parameter or value that is one of several words | `words!` | `core/protocols/replication/src/primary_backup/` |
//! | properties about the past, and liveness goals | `Ghost`, `observe`, `properties!`, `Checks::goals` | `core/protocols/consensus/src/paxos/` |
//! | assumptions and anomalies | `Checks::assumptions`, `Checks::anomalies` | `core/protocols/coordination/src/leader_election/` |
//! | conditions: named situations, checked labels, and what a search may prove | `Words`, `Anomaly::is_of_state`, `OperationSpec::is_setting`, `#[unprovable]` in `properties!` | `core/protocols/coordination/src/lock/conditions.rs` |
//! | panels, phases and quorums | `view`, `Views::phases`, `Panel`; for hundreds of nodes, return early unless `lens.panels` | `core/protocols/consensus/src/raft/` |
//! | a figure of its own, from general forms | `Views::figures`, `Views::figure_steps`, `view::figure` | `core/protocols/replication/src/quorum/` |
//! | what a node believes beside the truth | `NodeView::believes` | `core/protocols/coordination/src/lock/` |
//! | charts of the whole run; measures with theory | `Views::overview`, `Views::level`, `Views::gauges`, `measures!` | `core/protocols/replication/src/gossip/` |
//! | consensus time and amounts of data | `ctx.proposed`, `ctx.decided`, `ctx.carried` | `core/protocols/consensus/src/raft/` |
//! | Byzantine behaviour | `Meta::behaviours`, `tamper`, `seeded` | `core/protocols/byzantine/src/pbft/` |
//! | runs that begin from a given state | `Meta::given`, `given`, `protocol::given::Row` | `core/protocols/consensus/src/raft/given.rs` |
//! | timeouts that must fit the distance between regions | `Meta::timeouts` | `core/protocols/consensus/src/raft/` |
//! | symmetry reduction | `Checks::symmetric`, `Checks::rename` | `core/protocols/consensus/src/paxos/` |
