//! Protocols with several kinds of node, each with its own state, disk and handlers; and the `timers!` macro.

use super::{Ctx, Operation, Outcome, Protocol};
use crate::base::id::NodeId;
use std::fmt::Debug;
use std::hash::Hash;

/// The handlers of [`Protocol`] for nodes of one kind: those whose state is `S`.
pub trait Plays<S>: Protocol {
    /// The state of such a node that survives a crash. `Default` is an empty disk.
    type Disk: Clone + Debug + Default + Hash + Send + Sync + 'static;

    /// See [`Protocol::on_start`].
    fn on_start(&self, ctx: &mut Ctx<'_, Self>, disk: Self::Disk) -> S;

    /// See [`Protocol::durable`].
    fn durable(&self, state: &S) -> Self::Disk;

    /// See [`Protocol::on_message`].
    fn on_message(&self, ctx: &mut Ctx<'_, Self>, state: &mut S, from: NodeId, msg: Self::Msg);

    /// See [`Protocol::on_timer`]. Does nothing by default.
    fn on_timer(&self, ctx: &mut Ctx<'_, Self>, state: &mut S, timer: Self::Timer) {
        let _ = (ctx, state, timer);
    }

    /// See [`Protocol::on_operation`]. Fails the operation by default.
    fn on_operation(&self, ctx: &mut Ctx<'_, Self>, state: &mut S, operation: &Operation) {
        let _ = state;
        ctx.returned(operation.id, Outcome::Fail);
    }
}

/// Access to a node's state as the kind `S`. [`crate::parts!`] implements this for each kind, and
/// [`Nodes::playing`](crate::protocol::Nodes::playing) uses it.
pub trait Playing<S> {
    /// Returns the state if the node is of that kind.
    fn playing(&self) -> Option<&S>;
}

/// Declares a protocol's kinds of node. This complete protocol has two, a sensor and its readers:
///
/// ```
/// use playground_core::{id::NodeId, param::Params, protocol::*, time::MS, view::{Lens, NodeView}};
/// use playground_core::{messages, params, parts, timers};
///
/// const READER: Role = Role::client("r");
/// const SENSOR: Role = Role::server("s");
///
/// parts! { Weather: Part, Disk;
///     /// Asks for the temperature.
///     Reader(Reader) = READER;
///     /// Reports the temperature.
///     Sensor(Sensor) = SENSOR;
/// }
///
/// params! {
///     /// The protocol.
///     pub struct Weather;
///     count readers = 2 (1..=8), "n", "Readers", "How many ask.";
/// }
/// messages! { list MESSAGES;
///     /// The protocol's messages.
///     pub enum Msg;
///     /// Requests the temperature.
///     Ask: A "ASK" "question", "how warm is it?";
///     /// Reports the temperature.
///     Tell { degrees: i64 }: A reply "TELL" "answer", "{degrees} degrees";
/// }
/// timers! { Timer;
///     /// When it fires, a reader asks.
///     Ask = "ask";
/// }
///
/// #[derive(Debug, Clone, Default, Hash)]
/// pub struct Reader { temperature: Option<i64> }
/// #[derive(Debug, Clone, Default, Hash)]
/// pub struct Sensor;
///
/// impl Plays<Reader> for Weather {
///     type Disk = ();
///     fn on_start(&self, ctx: &mut Ctx<'_, Self>, (): ()) -> Reader {
///         ctx.set_timer(Timer::Ask, 10 * MS, 20 * MS);
///         Reader::default()
///     }
///     fn durable(&self, _: &Reader) {}
///     fn on_message(&self, _: &mut Ctx<'_, Self>, reader: &mut Reader, _: NodeId, msg: Msg) {
///         if let Msg::Tell { degrees } = msg { reader.temperature = Some(degrees) }
///     }
///     fn on_timer(&self, ctx: &mut Ctx<'_, Self>, _: &mut Reader, _: Timer) {
///         ctx.send(NodeId(0), Msg::Ask);
///     }
/// }
/// impl Plays<Sensor> for Weather {
///     type Disk = ();
///     fn on_start(&self, _: &mut Ctx<'_, Self>, (): ()) -> Sensor { Sensor }
///     fn durable(&self, _: &Sensor) {}
///     fn on_message(&self, ctx: &mut Ctx<'_, Self>, _: &mut Sensor, from: NodeId, _: Msg) {
///         ctx.send(from, Msg::Tell { degrees: -3 });
///     }
/// }
///
/// impl Protocol for Weather {
///     const META: Meta = Meta { params: Weather::PARAMS, messages: MESSAGES, ..Meta::new("weather", "Weather") };
///     const PROPERTIES: &'static [Property<Self>] = &[];
///     type Msg = Msg;
///     type Timer = Timer;
///     type Ghost = ();
///     handlers!();
///
///     fn open(params: &Params) -> Self { Self::read(params) }
///     fn cast(&self) -> Cast { Cast::new([(SENSOR, 1), (READER, self.readers)]) }
///     fn view(&self, nodes: &Nodes<Self>, id: NodeId, _: &Lens) -> NodeView {
///         match nodes.state(id) {
///             Some(Part::Reader(Reader { temperature: Some(_) })) => NodeView::new("reader that knows"),
///             Some(Part::Reader(_)) => NodeView::new("reader"),
///             _ => NodeView::new("sensor"),
///         }
///     }
/// }
/// # use playground_core::{recipe::Recipe, session::Session};
/// # fn main() {
/// #     let mut run = Session::open::<Weather>(&Recipe::new("weather")).unwrap();
/// #     while run.step() {}
/// #     let roles: Vec<_> = run.frame(&Lens::default()).nodes.into_iter().map(|node| node.view.role).collect();
/// #     assert_eq!(roles, ["sensor", "reader that knows", "reader that knows"]);
/// # }
/// ```
///
/// | syntax | meaning |
/// |---|---|
/// | `Weather: Part, Disk;` | the protocol, then names for the generated enums of node states and of durable states |
/// | `Reader(Reader)` | the name of a kind, and the type of its state |
/// | `= READER;` | the [`Role`](crate::protocol::Role) whose nodes are of this kind; `= ACCEPTOR \| LEARNER` for several |
/// | `= LEARNER without disk;` | a kind with no durable state: its disk is `Disk::Empty` |
///
/// Implement [`Plays`] for the state of each kind. Inside `impl Protocol`, `handlers!()` then defines `State`, `Durable`,
/// the five methods that dispatch to `Plays`, and `timer_label` for timers declared with [`timers!`](crate::timers!).
#[macro_export]
macro_rules! parts {
    ($protocol:ident: $part:ident, $disk:ident; $(
        $(#[$doc:meta])* $kind:ident($state:ty) = $($role:ident)|+ $(without $diskless:ident)?;
    )*) => {
        /// The state of one node.
        #[derive(Debug, Clone, Hash)]
        pub enum $part { $($(#[$doc])* $kind($state)),* }

        /// The state of one node that survives a crash.
        #[derive(Debug, Clone, Default, Hash)]
        pub enum $disk {
            /// Nothing was ever written.
            #[default]
            Empty,
            $($(#[cfg(false)] #[doc = stringify!($diskless)])? $(#[$doc])* $kind(<$protocol as $crate::protocol::Plays<$state>>::Disk)),*
        }

        $(impl $crate::protocol::Playing<$state> for $part {
            fn playing(&self) -> Option<&$state> {
                if let Self::$kind(own) = self { Some(own) } else { None }
            }
        })*

        macro_rules! handlers {
            () => {
                type State = $part;
                type Durable = $disk;

                fn on_start(&self, ctx: &mut $crate::protocol::Ctx<'_, Self>, disk: $disk) -> $part {
                    let (cast, me) = (self.cast(), ctx.me());
                    match disk {
                        $($(#[cfg(false)] #[doc = stringify!($diskless)])? $disk::$kind(disk) => $part::$kind(<Self as $crate::protocol::Plays<$state>>::on_start(self, ctx, disk)),)*
                        $($disk::Empty if $(cast.is(me, $role))||+ => {
                            $part::$kind(<Self as $crate::protocol::Plays<$state>>::on_start(self, ctx, Default::default()))
                        })*
                        $disk::Empty => unreachable!(),
                    }
                }

                fn durable(&self, part: &$part) -> $disk {
                    match part {
                        $($(#[cfg(false)] #[doc = stringify!($diskless)])? $part::$kind(own) => {
                            $disk::$kind(<Self as $crate::protocol::Plays<$state>>::durable(self, own))
                        })*
                        #[allow(unreachable_patterns, reason = "most kinds of nodes have a disk")]
                        _ => $disk::Empty,
                    }
                }

                fn on_message(
                    &self,
                    ctx: &mut $crate::protocol::Ctx<'_, Self>,
                    part: &mut $part,
                    from: $crate::id::NodeId,
                    msg: Self::Msg,
                ) {
                    match part { $($part::$kind(own) => <Self as $crate::protocol::Plays<$state>>::on_message(self, ctx, own, from, msg)),* }
                }

                fn on_timer(&self, ctx: &mut $crate::protocol::Ctx<'_, Self>, part: &mut $part, timer: Self::Timer) {
                    match part { $($part::$kind(own) => <Self as $crate::protocol::Plays<$state>>::on_timer(self, ctx, own, timer)),* }
                }

                fn timer_label(&self, timer: Self::Timer) -> &'static str {
                    timer.label()
                }

                fn on_operation(
                    &self,
                    ctx: &mut $crate::protocol::Ctx<'_, Self>,
                    part: &mut $part,
                    operation: &$crate::protocol::Operation,
                ) {
                    match part { $($part::$kind(own) => <Self as $crate::protocol::Plays<$state>>::on_operation(self, ctx, own, operation)),* }
                }
            };
        }
    };
}

/// Declares the timers of a protocol:
///
/// ```
/// playground_core::timers! { Timer;
///     /// When it fires, a client asks again.
///     Retry = "ask again";
///     /// When it fires, a lease is over.
///     Lease(lock: usize) = ["lease of x", "lease of y"][lock];
/// }
/// assert_eq!((Timer::Retry.label(), Timer::Lease(1).label()), ("ask again", "lease of y"));
/// ```
///
/// | syntax | meaning |
/// |---|---|
/// | `Timer;` | the name of the type, for `Protocol::Timer` |
/// | `/// When it fires, …` | the variant's documentation |
/// | `Retry` | a timer that a node has at most one of |
/// | `Lease(lock: usize)` | a family of timers, distinguished by a value |
/// | `= "ask again";` | its label on the page and in the run language: `fire c1 ask again`. The expression can use the timer's value |
#[macro_export]
macro_rules! timers {
    ($name:ident; $($(#[$doc:meta])* $timer:ident $(($about:ident: $type:ty))? = $label:expr;)*) => {
        /// The protocol's timers.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
        pub enum $name { $($(#[$doc])* $timer $(($type))?),* }

        impl $name {
            /// Returns the timer's display name.
            #[allow(unused_variables, reason = "most have one name, whatever they are about")]
            pub fn label(self) -> &'static str {
                match self { $(Self::$timer $(($about))? => $label),* }
            }
        }
    };
}
