//! A fenced block of a lesson, before its content is parsed.

use super::diagnostic::Position;
use super::fence::BlockKind;
use super::prose::Prose;
use super::slide::SlideSource;

/// A fenced lesson block, such as `run` or `task`, together with the Markdown prose that precedes it.
pub(super) struct Block {
    pub(super) prose: Vec<Prose>,
    /// The slides among `prose`.
    pub(super) slides: Vec<SlideSource>,
    pub(super) kind: BlockKind,
    /// The position of the opening fence.
    pub(super) position: Position,
    /// The text between the fences, with the `>` of enclosing block quotes replaced by spaces.
    /// In JavaScript blocks and questions, that indentation is removed instead.
    pub(super) text: String,
}

impl Block {
    /// Returns the position in the file of the first line after the opening fence.
    pub(super) fn text_start(&self) -> Position {
        Position { line: self.position.line + 1, column: 1 }
    }

    /// Returns the number of the first line after the closing fence.
    pub(super) fn line_after(&self) -> u32 {
        self.position.line + self.text.lines().count() as u32 + 2
    }
}
