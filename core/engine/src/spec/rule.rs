//! Rules: the text templates with which a protocol explains its steps.

use crate::base::value::Value;
use std::marker::PhantomData;

pub use crate::view::Weight;

/// The text of a rule.
///
/// `summary`, `text` and `guards` are templates. `{candidate}` inserts the value of that name. `{votes:vote}` inserts a
/// count with its noun (`1 vote`, `2 votes`), and `{others:other wants|others want}` spells out singular and plural.
/// `{call:verb}` inserts a client's call as a verb phrase (`read x`). `{me}` is the node at which the rule fired.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Wording {
    /// Stable name: `grant-vote`.
    pub id: &'static str,
    /// The rule's importance in the narration.
    pub weight: Weight,
    /// The names of the values that the rule's text templates can insert, such as `candidate` for `{candidate}`.
    pub values: &'static [&'static str],
    /// A one-clause summary in everyday words: `{me} votes for {candidate}`.
    pub summary: &'static str,
    /// The full explanation, in the source's terms: `{me} grants its vote to {candidate} in term {term}`.
    pub text: &'static str,
    /// The preconditions that the rule checks, each with a text for passing and one for failing.
    pub guards: &'static [Guard],
    /// The citation: `Raft §5.4.1`.
    pub section: &'static str,
}

/// A condition of a rule, with a template for each outcome.
#[derive(Debug, PartialEq, Eq)]
pub struct Guard {
    /// The text for a guard that holds: `term {term} ≥ {own}`.
    pub holds: &'static str,
    /// The text for a guard that fails: `term {term} < {own}`.
    pub fails: &'static str,
}

/// A rule, typed by the number of its guards and the types of its values. The compiler checks both wherever the rule is used
/// ([`Ctx::why`](crate::protocol::Ctx::why)):
///
/// ```
/// use playground_core::{id::NodeId, rules, trace::Why};
///
/// rules! { list RULES;
///     GRANT_VOTE = "grant-vote", Ordinary, (candidate: NodeId, term: u64),
///         "{me} votes for {candidate}", "{me} grants its vote to {candidate} in term {term}",
///         ["has not voted" / "has voted", "its log is as long" / "its log is shorter"], "Raft §5.4.1";
/// }
/// Why::new(&GRANT_VOTE, [true, false], (NodeId(1), 3));
/// ```
///
/// The wrong number of guards, or a value of the wrong type, is a compile error:
///
/// ```compile_fail,E0308
/// # use playground_core::{id::NodeId, rules, trace::Why};
/// # rules! { list RULES;
/// #     GRANT_VOTE = "grant-vote", Ordinary, (candidate: NodeId, term: u64), "{me} votes for {candidate}", "{me} votes",
/// #         ["has not voted" / "has voted", "its log is as long" / "its log is shorter"], "Raft §5.4.1";
/// # }
/// Why::new(&GRANT_VOTE, [true], (NodeId(1), 3));
/// ```
///
/// ```compile_fail,E0308
/// # use playground_core::{id::NodeId, rules, trace::Why};
/// # rules! { list RULES;
/// #     GRANT_VOTE = "grant-vote", Ordinary, (candidate: NodeId, term: u64), "{me} votes for {candidate}", "{me} votes",
/// #         ["has not voted" / "has voted", "its log is as long" / "its log is shorter"], "Raft §5.4.1";
/// # }
/// Why::new(&GRANT_VOTE, [true, false], (1, 3));
/// ```
///
/// So is a template that names an unknown value:
///
/// ```compile_fail,E0080
/// # use playground_core::{id::NodeId, rules};
/// rules! { list RULES;
///     START = "start", Ordinary, (term: u64), "{me} starts", "{me} starts in term {trem}", [], "Raft §5.2";
/// }
/// ```
#[derive(Debug, Clone, Copy)]
pub struct Rule<const GUARDS: usize, V> {
    /// The rule's text.
    pub words: Wording,
    values: PhantomData<fn(V)>,
}

impl<const GUARDS: usize, V: Values> Rule<GUARDS, V> {
    /// Creates a rule. Most rules are declared with [`crate::rules!`].
    ///
    /// # Panics
    /// If the number of guards or value names does not match the type, or a template names an unknown value. In a static,
    /// this is a compile error. For an unknown value, it quotes the template from that name onwards.
    pub const fn new(words: Wording) -> Self {
        assert!(words.guards.len() == GUARDS, "another number of guards");
        assert!(words.values.len() == V::COUNT, "another number of values");
        check(words.summary, words.values);
        check(words.text, words.values);
        let mut at = 0;
        while at < GUARDS {
            check(words.guards[at].holds, words.values);
            check(words.guards[at].fails, words.values);
            at += 1;
        }
        Self { words, values: PhantomData }
    }
}

/// Panics unless every placeholder in `sentence` is `me` or one of `names`.
#[doc(hidden)]
pub const fn check(sentence: &'static str, names: &[&str]) {
    let (bytes, mut at) = (sentence.as_bytes(), 0);
    while at < bytes.len() {
        if bytes[at] == b'{' && !has_name_at(bytes, at + 1, "me") {
            let mut name = 0;
            while name < names.len() && !has_name_at(bytes, at + 1, names[name]) {
                name += 1;
            }
            if name == names.len() {
                panic!("{}", sentence.split_at(at).1);
            }
        }
        at += 1;
    }
}

/// Returns whether `name` occurs at index `at`, followed by `}` or `:`.
const fn has_name_at(bytes: &[u8], at: usize, name: &str) -> bool {
    let (name, mut offset) = (name.as_bytes(), 0);
    if at + name.len() >= bytes.len() {
        return false;
    }
    while offset < name.len() {
        if bytes[at + offset] != name[offset] {
            return false;
        }
        offset += 1;
    }
    matches!(bytes[at + offset], b'}' | b':')
}

/// Maximum number of values in a rule.
pub const VALUES_MAX: usize = 6;

/// The values of one rule: none, one, or a tuple of them.
pub trait Values {
    /// The number of values.
    const COUNT: usize;
    /// Returns the values, padded with [`Value::None`].
    fn told(self) -> [Value; VALUES_MAX];
}

impl Values for () {
    const COUNT: usize = 0;
    fn told(self) -> [Value; VALUES_MAX] {
        [Value::None; VALUES_MAX]
    }
}

impl<A: Into<Value>> Values for A {
    const COUNT: usize = 1;
    fn told(self) -> [Value; VALUES_MAX] {
        let mut padded = [Value::None; VALUES_MAX];
        padded[0] = self.into();
        padded
    }
}

macro_rules! tuples {
    ($($count:literal: $($part:ident)*;)*) => {$(
        #[expect(non_snake_case, reason = "each value bears the name of its type")]
        impl<$($part: Into<Value>),*> Values for ($($part),*) {
            const COUNT: usize = $count;
            fn told(self) -> [Value; VALUES_MAX] {
                let ($($part),*) = self;
                let mut padded = [Value::None; VALUES_MAX];
                let values = [$($part.into()),*];
                padded[..$count].copy_from_slice(&values);
                padded
            }
        }
    )*};
}

tuples! {
    2: A B;
    3: A B C;
    4: A B C D;
    5: A B C D E;
    6: A B C D E F;
}

/// Declares rules, and a list of them for [`crate::protocol::Meta::rules`]:
///
/// ```
/// use playground_core::{id::NodeId, rules};
///
/// rules! { list RULES;
///     GRANT_VOTE = "grant-vote", Ordinary, (candidate: NodeId, term: u64, own: u64),
///         "{me} votes for {candidate}",
///         "{me} grants its vote to {candidate} in term {term}",
///         ["term {term} ≥ {own}" / "term {term} < {own}"], "Raft §5.1";
/// }
/// assert_eq!(RULES[0].id, "grant-vote");
/// ```
///
/// | syntax | meaning |
/// |---|---|
/// | `list RULES;` | the name of the list |
/// | `GRANT_VOTE = "grant-vote"` | the static that handlers use, as in `ctx.why(&GRANT_VOTE, [true], (candidate, term, own))`, and its stable name |
/// | `Ordinary` | its [`Weight`]: `TurningPoint` for key events, `Background` for routine steps that are not narrated |
/// | `(candidate: NodeId, …)` | up to six values for the templates; [`Wording`] describes the placeholders, such as `{votes:vote}` |
/// | `"{me} votes for …"` | the summary: one clause in everyday words, short enough to read during playback |
/// | `"{me} grants its vote …"` | the full explanation, in the source's terms |
/// | `["term {term} ≥ {own}" / "term {term} < {own}"]` | the guards, each with its text for holding and for failing; omit the list if there are none |
/// | `"Raft §5.1"` | the citation |
///
/// A template that names an unknown value does not compile.
#[macro_export]
macro_rules! rules {
    (list $list:ident; $(
        $name:ident = $id:literal, $weight:ident, ($($value:ident: $type:ty),*),
        $summary:literal, $text:literal, $([$($holds:literal / $fails:literal),*],)? $section:literal;
    )*) => {
        $(
            #[doc = $text]
            #[allow(unused_parens, unreachable_pub, reason = "a single value is no tuple; rules may be a module's own")]
            pub static $name: $crate::rule::Rule<{ const G: &[&str] = &[$($($holds),*)?]; G.len() }, ($($type),*)> =
                $crate::rule::Rule::new($crate::rule::Wording {
                    id: $id,
                    weight: $crate::rule::Weight::$weight,
                    values: &[$(stringify!($value)),*],
                    summary: $summary,
                    text: $text,
                    guards: &[$($($crate::rule::Guard { holds: $holds, fails: $fails }),*)?],
                    section: $section,
                });
        )*
        /// The rules declared here, in their order.
        #[allow(unreachable_pub, reason = "rules may be a module's own")]
        pub const $list: &[&$crate::rule::Wording] = &[$(&$name.words),*];
    };
}
