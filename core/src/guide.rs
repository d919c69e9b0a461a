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
//! use playground_core::timeline::Timeline;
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
//! let mut run = Timeline::open::<Token>(&Recipe { seed: 7, ..Recipe::new("token") }).unwrap();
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
//! let mut run = Timeline::open::<Token>(&twin).unwrap();
//! run.follow(&checker.counterexample().unwrap().moves).unwrap();
//! assert!(!run.frame(&Lens::default()).verdicts[0].holds);
//! ```
//!
//! Each macro documents its syntax: [`messages!`](crate::messages), [`params!`](crate::params) and [`rules!`](crate::rules),
//! and for larger protocols [`parts!`](crate::parts), [`timers!`](crate::timers) and [`properties!`](crate::properties).
//!
//! For the next steps, including how to add a protocol to the catalogue, see `docs/writing-a-protocol.md` in the repository.
