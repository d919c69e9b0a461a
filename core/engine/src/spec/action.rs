//! Facts that conditions on actions need, and that the sentences of a protocol's rules do not state.

pub use crate::view::step::SENTENCE_RULE;

/// A declaration that helps to parse conditions about what nodes do, such as a synonym for a rule or the senders of a message kind.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum ActionSpec {
    /// An extra verb phrase that matches the given rules in a condition, although their descriptions use other words.
    Implied {
        /// The verb phrase, with placeholders as in a rule's description: `votes for {me}`.
        phrase: &'static str,
        /// The ids of the rules that `phrase` matches.
        rules: &'static [&'static str],
    },
    /// Like `Implied`, for rules that change the status of several log entries at once, as by committing them, but mention only the last.
    Advances {
        /// The verb phrase, in which `{}` matches the index of any affected log entry.
        phrase: &'static str,
        /// The ids of the rules that `phrase` matches.
        rules: &'static [&'static str],
        /// The status that the log entries reach, such as `committed`.
        stage: &'static str,
    },
    /// Declares which nodes can send and receive the given kinds of message.
    Route {
        /// The initial letters of the nodes that can send these messages: `p` allows `p1`, `p2` and so on.
        from: &'static str,
        /// The initial letters of the nodes that can receive these messages: `p` allows `p1`, `p2` and so on.
        to: &'static str,
        /// The names of the kinds of message.
        kinds: &'static [&'static str],
    },
    /// Declares that the message kind `kind` is a special case of `of`, so that conditions on `of` match it too.
    Subkind {
        /// The name of the more specific message kind.
        kind: &'static str,
        /// The name of the more general message kind.
        of: &'static str,
    },
}

/// The sentences, words and identifiers found in a program's source. Empty for a protocol in Rust.
#[derive(Debug, Clone, Copy, Default)]
pub struct ProgramWords {
    /// The texts that the program passes to `node.why`, with `…` for each computed part.
    pub sentences: &'static [String],
    /// The program's single-word string literals, which may be interpolated into its `node.why` texts.
    pub words: &'static [String],
    /// The subset of `words` that the source uses in comparisons. Many of the other strings are only descriptive metadata.
    pub compared: &'static [String],
    /// The program's identifiers, including the keys of its objects.
    pub identifiers: &'static [String],
}
