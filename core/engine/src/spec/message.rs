//! Message kinds, and how messages are displayed.

use crate::base::member::Member;
use crate::view::{Fact, Tone};
use std::fmt::Debug;
use std::hash::Hash;

/// A protocol's message type. [`crate::messages!`] generates the type and this implementation.
pub trait Message: Clone + Debug + Hash + Send + Sync + 'static {
    /// Returns the index of the message's kind in [`Meta::messages`](crate::protocol::Meta::messages). Called for every
    /// message sent, so keep it a plain `match`.
    fn kind(&self) -> u8;

    /// Returns a one-line summary: `term 3, entries 4–5`. `roster` supplies the names of nodes.
    fn summary(&self, roster: &[Member]) -> String {
        let _ = roster;
        String::new()
    }

    /// Returns the fields, named as in the paper.
    fn fields(&self) -> Vec<Fact> {
        vec![]
    }
}

/// A bare number as a message, for minimal protocols.
impl Message for u64 {
    fn kind(&self) -> u8 {
        0
    }

    fn summary(&self, _: &[Member]) -> String {
        self.to_string()
    }

    fn fields(&self) -> Vec<Fact> {
        vec![Fact::new("number", *self)]
    }
}

/// Returns the index of the message kind called `name`, for measures: `const LATE: u8 = kind_named(MESSAGES, "too late")`.
///
/// # Panics
/// If no kind has that name. In a constant, this is a compile error.
pub const fn kind_named(kinds: &[MessageKind], name: &str) -> u8 {
    let mut at = 0;
    while at < kinds.len() {
        if is_same(kinds[at].name.as_bytes(), name.as_bytes()) {
            return at as u8;
        }
        at += 1;
    }
    panic!("no kind of message has this name")
}

/// Compares two byte strings; `==` on slices is not available in a `const fn`.
pub const fn is_same(a: &[u8], b: &[u8]) -> bool {
    let mut at = 0;
    while at < a.len() && at < b.len() && a[at] == b[at] {
        at += 1;
    }
    a.len() == b.len() && at == a.len()
}

/// Returns `kinds` in the order of the codes in `letters`, or unchanged if `letters` is empty.
///
/// # Panics
/// If `letters` is not empty and has the wrong length or an unknown code. In a constant, this is a compile error.
#[doc(hidden)]
pub const fn placed<const COUNT: usize>(kinds: &[MessageKind], letters: &[&str]) -> [MessageKind; COUNT] {
    assert!(letters.is_empty() || letters.len() == COUNT, "each kind of message has a place");
    let (mut out, mut at) = ([MessageKind { name: "", code: "", tone: Tone::A, reply: false }; COUNT], 0);
    while at < COUNT {
        let mut from = if letters.is_empty() { at } else { 0 };
        while !letters.is_empty() && !is_same(kinds[from].code.as_bytes(), letters[at].as_bytes()) {
            from += 1;
        }
        out[at] = kinds[from];
        at += 1;
    }
    out
}

/// Returns the bytes of `name`, with underscores replaced by spaces.
#[doc(hidden)]
pub const fn spaced<const LENGTH: usize>(name: &str) -> [u8; LENGTH] {
    let (mut out, mut at) = ([b' '; LENGTH], 0);
    while at < LENGTH {
        if name.as_bytes()[at] != b'_' {
            out[at] = name.as_bytes()[at];
        }
        at += 1;
    }
    out
}

/// Message content with a type of its own, because handlers pass it on whole or several messages carry it.
///
/// Override these methods to display it, or override `Views::message_summary` and
/// `Views::message_fields`.
pub trait Payload {
    /// Returns a one-line summary. `roster` supplies the names of nodes.
    fn summary(&self, roster: &[Member]) -> String {
        let _ = roster;
        String::new()
    }

    /// Returns the fields, named as in the paper.
    fn fields(&self) -> Vec<Fact> {
        vec![]
    }
}

impl<T: Payload> Payload for std::sync::Arc<T> {
    fn summary(&self, roster: &[Member]) -> String {
        T::summary(self, roster)
    }

    fn fields(&self) -> Vec<Fact> {
        T::fields(self)
    }
}

/// Declares a protocol's message type, its kinds, and how each is displayed.
///
/// ```
/// use playground_core::{id::NodeId, messages, protocol::{Member, Message}};
///
/// messages! { list MESSAGES;
///     /// The protocol's messages.
///     pub enum Msg;
///     /// A candidate asks for a vote.
///     RequestVote { term: u64, candidate "candidateId": NodeId }: A "RV" "RequestVote", "term {term}";
///     /// The answer.
///     Vote { term: u64, is_granted: bool }: A reply "VOTE" "vote", "term {term}: {is_granted}"
///         or if (!is_granted) A reply "NO" "vote refused";
/// }
/// let vote = Msg::Vote { term: 3, is_granted: true };
/// assert_eq!((vote.kind(), MESSAGES[1].code), (1, "VOTE"));
/// assert_eq!(vote.summary(&[]), "term 3: yes");
/// assert_eq!(vote.fields()[1].label, "is granted");
/// assert_eq!(MESSAGES[usize::from(Msg::Vote { term: 3, is_granted: false }.kind())].name, "vote refused");
/// ```
///
/// | syntax | meaning |
/// |---|---|
/// | `list MESSAGES;` | the name of the list of kinds, for [`Meta::messages`](crate::protocol::Meta::messages) |
/// | `pub enum Msg;` | the name of the type, for `Protocol::Msg` |
/// | `RequestVote { term: u64, … }` | a variant and its fields. A field's label is its name with spaces (`is granted`), or the string after the name: `candidate "candidateId"` |
/// | `Vote(reply: VoteReply)` | a variant that carries a [`Payload`](crate::protocol::Payload), which supplies the summary and the fields |
/// | `: A` | its colour, `A` to `E` ([`Tone`](crate::protocol::Tone)). Related messages share one; `E` is for background traffic |
/// | `reply` | marks a reply, which is drawn hollow |
/// | `"RV"` | its code of one to four letters, accepted by the run language: `drop n1 -> n2 RV` |
/// | `"RequestVote"` | its name, as the paper has it |
/// | `"term {term}"` | the one-line summary. An unknown field name is a compile error |
/// | `or if (!is_granted) …` | a separate kind for messages that meet the condition, with its own colour, code, name and optional summary |
///
/// A run's fingerprint identifies a kind by its index, so existing kinds must keep their indices. To declare a new kind
/// anywhere but last, list all codes in index order: `list MESSAGES as RV VOTE NO;`.
///
/// `unhashed list …` does not derive `Hash`. Use it, and implement `Hash` yourself, when a type with one variant gains a
/// second: the derived hash would start to include the discriminant and so change the fingerprints of existing runs.
#[macro_export]
macro_rules! messages {
    (list $($rest:tt)*) => { $crate::messages! { @declare [Hash] $($rest)* } };
    (unhashed list $($rest:tt)*) => { $crate::messages! { @declare [] $($rest)* } };
    (@declare [$($hash:ident)?] $list:ident $(as $($place:ident)+)?; $(#[$about:meta])* $vis:vis enum $name:ident; $(
        $(#[$doc:meta])*
        $kind:ident $({ $($field:ident $($label:literal)?: $type:ty),* $(,)? })? $(($payload:ident: $own:ty))?:
            $tone:ident $($reply:ident)? $code:literal $title:literal $(, $text:literal)?
            $(or if $test:tt $or_tone:ident $($or_reply:ident)? $or_code:literal $or_title:literal $(, $or_says:literal)?)*;
    )*) => {
        $(#[$about])*
        #[derive(Debug, Clone, PartialEq, Eq $(, $hash)?)]
        #[allow(missing_docs, reason = "each message says what its fields are")]
        $vis enum $name { $($(#[$doc])* $kind $({ $($field: $type),* })? $(($own))?),* }

        /// The message kinds, in index order.
        #[allow(unreachable_pub, reason = "messages may be a module's own")]
        pub const $list: &[$crate::protocol::MessageKind] = {
            const ALL: &[$crate::protocol::MessageKind] = &[$(
                $crate::messages!(@kind $tone [$($reply)?] $code $title),
                $($crate::messages!(@kind $or_tone [$($or_reply)?] $or_code $or_title),)*
            )*];
            const PLACED: [$crate::protocol::MessageKind; ALL.len()] =
                $crate::protocol::placed(ALL, &[$($(stringify!($place)),+)?]);
            &PLACED
        };

        #[allow(unused_parens, unused_variables, unused_labels, unreachable_code, reason = "not every kind uses all that there is")]
        impl $crate::protocol::Message for $name {
            fn kind(&self) -> u8 {
                match self { $(Self::$kind $({ $($field),* })? $(($payload))? => {
                    $(if $test { return const { $crate::protocol::kind_named($list, $or_title) } })*
                    const { $crate::protocol::kind_named($list, $title) }
                })* }
            }

            fn summary(&self, roster: &[$crate::protocol::Member]) -> String {
                match self { $(Self::$kind $({ $($field),* })? $(($payload))? => {
                    let other: Option<&str> = 'line: { $($(if $test { break 'line Some($or_says) })?)* None };
                    $crate::messages!(
                        @line roster other [$($($field)*)?] [$($payload)?] [$($text)? $($($or_says)?)*]
                    )
                })* }
            }

            fn fields(&self) -> Vec<$crate::view::Fact> {
                match self { $(Self::$kind $({ $($field),* })? $(($payload))? => {
                    $(return $crate::protocol::Payload::fields($payload);)?
                    vec![$($($crate::view::Fact {
                        label: $crate::messages!(@label $field $($label)?).into(),
                        value: $crate::value::Say::phrase($field),
                    }),*)?]
                })* }
            }
        }
    };

    (@kind $tone:ident [$($reply:ident)?] $code:literal $title:literal) => {
        $crate::protocol::MessageKind {
            name: $title,
            code: $code,
            tone: $crate::protocol::Tone::$tone,
            reply: $crate::messages!(@reply $($reply)?),
        }
    };

    (@reply) => { false };
    (@reply reply) => { true };

    (@line $roster:ident $other:ident [] [$payload:ident] []) => {
        $crate::protocol::Payload::summary($payload, $roster)
    };
    (@line $roster:ident $other:ident [$($field:ident)*] [] [$text:literal $($or_says:literal)*]) => {{
        const NAMES: &[&str] = &[$(stringify!($field)),*];
        const { $crate::rule::check($text, NAMES); $($crate::rule::check($or_says, NAMES);)* };
        $crate::value::fill($other.unwrap_or($text), NAMES, &[$($crate::value::Say::say($field, $roster)),*])
    }};

    (@label $field:ident $label:literal) => { $label };
    (@label $field:ident) => {{
        const LABEL: &[u8] = &$crate::protocol::spaced::<{ stringify!($field).len() }>(stringify!($field));
        const TEXT: &str = match std::str::from_utf8(LABEL) { Ok(text) => text, Err(_) => "" };
        TEXT
    }};
}

/// The name and appearance of a kind of message.
#[derive(Debug, Clone, Copy)]
pub struct MessageKind {
    /// The paper's name: `AppendEntries`.
    pub name: &'static str,
    /// One to four letters: `AE`.
    pub code: &'static str,
    /// The colour of messages of this kind. A request and its reply have the same colour.
    pub tone: Tone,
    /// Whether the message is a reply. Replies are drawn hollow, requests filled.
    pub reply: bool,
}
