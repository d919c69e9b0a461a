//! What conditions on actions need to know besides the sentences of a protocol's rules.

/// The id of the rule under which a program's own sentences are recorded.
pub const SENTENCE_RULE: &str = "why";

/// A fact about what a protocol's nodes do.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub enum ActionSpec {
    /// A verb phrase that is true of some rules, although their sentences use other words.
    Implied {
        /// A template, as in a rule: `votes for {me}`.
        phrase: &'static str,
        /// The ids of the rules.
        rules: &'static [&'static str],
    },
    /// The same for rules that advance many entries of a log at once, and name only the last.
    Advances {
        /// A template in which `{}` is the index of any of those entries.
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
        /// The names of the kinds.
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

/// What a program's source says about its sentences and fields. It is empty for any other protocol.
#[derive(Debug, Clone, Copy, Default)]
pub struct ProgramWords {
    /// The texts that it passes to `node.why`, with `…` for each computed part.
    pub sentences: &'static [String],
    /// Its strings of one word, which a computed part may contain.
    pub words: &'static [String],
    /// Those of them that it compares a value with. Many of the others only describe the program.
    pub compared: &'static [String],
    /// Its identifiers, among which are the keys of its objects.
    pub identifiers: &'static [String],
}
