//! Enums whose variants have names, for parameters that offer a choice.

/// An enum that is the type of a parameter with named values.
pub trait Choice: Sized {
    /// The names of the variants, in order. Append only: links store their indices.
    const WORDS: &'static [&'static str];

    /// Returns the variant at index `position`.
    fn at(position: u64) -> Self;
}

/// Declares an enum whose variants have names:
///
/// ```
/// use playground_core::{param::Choice, words};
///
/// words! {
///     /// When a primary answers.
///     pub enum Mode {
///         /// After all backups.
///         Sync = "sync",
///         /// At once.
///         Async = "async",
///     }
/// }
/// assert_eq!((Mode::WORDS[1], Mode::at(1)), ("async", Mode::Async));
/// ```
///
/// Each variant has its documentation and the name used in forms, reasons and the run language. The enum implements [`Choice`]
/// and converts into a [`Value`](crate::value::Value). Links store indices, so only append variants.
#[macro_export]
macro_rules! words {
    ($(#[$about:meta])* $vis:vis enum $name:ident { $($(#[$doc:meta])* $word:ident = $text:literal),* $(,)? }) => {
        $(#[$about])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        $vis enum $name { $($(#[$doc])* #[doc = $text] $word),* }

        impl $name {
            /// All variants, in order.
            #[allow(unreachable_pub, dead_code, reason = "the enum may be private, and its `ALL` unused")]
            pub const ALL: &'static [Self] = &[$(Self::$word),*];
        }

        impl $crate::param::Choice for $name {
            const WORDS: &'static [&'static str] = &[$($text),*];

            fn at(position: u64) -> Self {
                Self::ALL[position as usize]
            }
        }

        impl From<$name> for $crate::value::Value {
            fn from(word: $name) -> Self {
                Self::Word(&<$name as $crate::param::Choice>::WORDS[word as usize])
            }
        }
    };
}
