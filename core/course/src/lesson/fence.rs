//! Recognises the fence of a code block, and the kind of lesson block that it opens.

use playground_exercise::Kind;

/// The kind of a fenced lesson block, such as `run` or `task`, as given by the info string of its opening fence.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BlockKind {
    Run,
    Stop,
    Predict,
    Task,
    /// An exercise that asks for its answers. Its lines decide that, and not its fence.
    Question(Kind),
    // The blocks of a lab. All but the last hold JavaScript.
    Starter,
    Spec,
    Solution,
    Stage,
}

pub(super) const KINDS: [(&str, BlockKind); 4] = [
    ("run", BlockKind::Run),
    ("stop", BlockKind::Stop),
    ("predict", BlockKind::Predict),
    ("task", BlockKind::Task),
];

impl BlockKind {
    /// Parses the block kind from a code fence's `info` string. Lab blocks, such as `stage`, are recognised only if `has_lab` is set.
    pub(super) fn of(info: &str, has_lab: bool) -> Option<Self> {
        Self::named(language_of(info)).or(Self::of_lab(info).filter(|_| has_lab))
    }

    pub(super) fn of_lab(info: &str) -> Option<Self> {
        match Vec::from_iter(info.to_lowercase().split_whitespace())[..] {
            ["js" | "javascript", "starter"] => Some(Self::Starter),
            ["js" | "javascript", "spec"] => Some(Self::Spec),
            ["js" | "javascript", "solution"] => Some(Self::Solution),
            ["stage"] => Some(Self::Stage),
            _ => None,
        }
    }

    pub(super) fn is_code(self) -> bool {
        matches!(self, Self::Starter | Self::Spec | Self::Solution)
    }

    pub(super) fn is_question(self) -> bool {
        matches!(self, Self::Question(_))
    }

    pub(super) fn is_of_lab(self) -> bool {
        self.is_code() || self == Self::Stage
    }

    /// Returns the block kind called `word`, ignoring case. Does not recognise lab blocks such as `stage`.
    pub(super) fn named(word: &str) -> Option<Self> {
        KINDS.iter().find(|(name, _)| name.eq_ignore_ascii_case(word)).map(|(_, kind)| *kind)
    }
}

/// Extracts the language from a code fence's `info` string. For example, `task`, `{task}` and pandoc's `{#id .task}` all give `task`.
pub(super) fn language_of(info: &str) -> &str {
    let mut words = info.split(|letter: char| letter.is_whitespace() || "{}".contains(letter));
    let word = words.find(|word| !word.is_empty() && !word.contains(['=', '"']) && !word.starts_with('#'));
    word.unwrap_or_default().trim_start_matches('.')
}

pub(super) fn is_fence(line: &str) -> bool {
    ["```", "~~~"].iter().any(|fence| line.trim_start().starts_with(fence))
}
