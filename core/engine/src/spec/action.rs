//! Facts that conditions on actions need, and that the sentences of a protocol's rules do not state.

/// The id of the rule under which a program's own sentences are recorded.
pub const SENTENCE_RULE: &str = "why";

/// A fact about what a protocol's nodes do.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum ActionSpec {
    /// A verb phrase that describes some rules, although their sentences use other words.
    Implied {
        /// A template, as in a rule: `votes for {me}`.
        phrase: &'static str,
        /// The ids of the rules.
        rules: &'static [&'static str],
    },
    /// Like `Implied`, for rules that advance many entries of a log at once, and name only the last entry.
    Advances {
        /// A template in which `{}` is the index of any advanced entry.
        phrase: &'static str,
        /// The ids of the rules.
        rules: &'static [&'static str],
        /// The stage that the entries reach: `committed`.
        stage: &'static str,
    },
    /// Only some nodes exchange these kinds of message.
    Route {
        /// The first letters of the senders' names.
        from: &'static str,
        /// The first letters of the receivers' names.
        to: &'static str,
        /// The names of the kinds of message.
        kinds: &'static [&'static str],
    },
    /// One kind of message is a special case of another.
    Subkind {
        /// The name of the special kind.
        kind: &'static str,
        /// The name of the general kind.
        of: &'static str,
    },
}

/// The sentences, words and identifiers found in a program's source. Empty for a protocol in Rust.
#[derive(Debug, Clone, Copy, Default)]
pub struct ProgramWords {
    /// The texts that the program passes to `node.why`, with `…` for each computed part.
    pub sentences: &'static [String],
    /// The program's one-word strings, which a computed part of a sentence may contain.
    pub words: &'static [String],
    /// The subset of `words` that the program compares a value with. Many other words only describe the program.
    pub compared: &'static [String],
    /// The program's identifiers, including the keys of its objects.
    pub identifiers: &'static [String],
}
