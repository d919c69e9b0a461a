//! The rules that explain a client's steps.

use crate::base::id::NodeId;
use crate::spec::rule::{Rule, Wording};
use crate::toolkit::registers::Call;
use crate::view::Weight;

/// Declares the rules as [`crate::rules!`] does, but as fields: their sections differ from protocol to protocol.
macro_rules! client_rules {
    ($leader:ident, $retry:ident, $session:ident; $(
        $field:ident = $id:literal, $weight:ident, ($($value:ident: $type:ty),*), $summary:literal, $text:literal, $section:ident;
    )*) => {
        /// A client's rules, with the sections of one protocol's papers.
        #[derive(Debug)]
        #[allow(unused_parens, reason = "a single value is no tuple")]
        pub struct ClientRules {
            $(#[doc = $text] pub $field: Rule<0, ($($type),*)>),*
        }

        impl ClientRules {
            /// Creates the rules. The arguments cite where the protocol's paper says that clients send commands to the leader, that
            /// they retry, and that each has one command outstanding.
            pub const fn new($leader: &'static str, $retry: &'static str, $session: &'static str) -> Self {
                Self {$($field: Rule::new(Wording {
                    id: $id,
                    weight: Weight::$weight,
                    values: &[$(stringify!($value)),*],
                    summary: $summary,
                    text: $text,
                    guards: &[],
                    section: $section,
                })),*}
            }

            /// Returns all rules, for [`crate::protocol::Meta::rules`].
            pub const fn all(&'static self) -> [&'static Wording; { [$($id),*].len() }] {
                [$(&self.$field.words),*]
            }
        }
    };
}

client_rules! { leader, retry, session;
    starts = "client-starts", Background, (),
        "{me} is idle", "{me} starts with no request outstanding", leader;
    request = "request", Ordinary, (server: NodeId, sequence: u32, call: Call),
        "{me} asks {server} to {call:verb}", "{me} sends command {sequence} to {server}", leader;
    turn = "turn", Ordinary, (server: NodeId),
        "{me} switches to {server}", "{me} will send its next request to {server}", leader;
    queue = "queue", Ordinary, (position: usize),
        "{me} queues the request",
        "{me} is still waiting for a reply, so it queues the request at position {position}; its latency counts from now", session;
    busy = "busy", Background, (),
        "{me} is still waiting for a reply", "{me} waits for a reply before it generates its next request", session;
    queue_full = "queue-full", Ordinary, (waiting: usize),
        "{me} refuses the request: its queue is full", "{me} refuses the request: its queue of {waiting} is full", session;
    retry = "retry", Ordinary, (server: NodeId, sequence: u32),
        "{me} retries at {server}", "{me} has no result yet, and resends request {sequence} to {server}", retry;
    answered = "answered", Ordinary, (server: NodeId, sequence: u32),
        "{me} learns that its request is done", "{me} receives {server}’s reply: request {sequence} took effect", leader;
    answered_value = "answered-value", Ordinary, (server: NodeId, sequence: u32, value: u32),
        "{me} receives the result: {value}",
        "{me} receives {server}’s reply: request {sequence} took effect, and the value is {value}", leader;
    follow_hint = "follow-hint", Background, (server: NodeId, hint: NodeId, sequence: u32),
        "{me} is redirected to {hint}", "{me} is redirected by {server}, and resends request {sequence} to {hint}", leader;
    no_hint = "no-hint", Ordinary, (server: NodeId),
        "{me} is rejected by {server}", "{me} is rejected by {server}, and will try another server", leader;
    ignore_late = "ignore-late-reply", Background, (server: NodeId),
        "{me} ignores a late reply from {server}",
        "{me} ignores a reply from {server}: it is no longer waiting for it", session;
}
