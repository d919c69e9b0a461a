//! A fenced block of a lesson, before its content is parsed.

use super::diagnostic::Position;
use super::fence::BlockKind;
use super::prose::Prose;

/// A block, and the prose before it.
pub(super) struct Block {
    pub(super) prose: Vec<Prose>,
    pub(super) kind: BlockKind,
    /// The position of the opening fence.
    pub(super) position: Position,
    /// The lines between the fences, as they stand in the file, but with spaces for the `>` of enclosing quotes. JavaScript
    /// is without that indentation.
    pub(super) text: String,
}

impl Block {
    /// Returns the position at which the text begins.
    pub(super) fn text_start(&self) -> Position {
        Position { line: self.position.line + 1, column: 1 }
    }

    /// Returns the line after the closing fence.
    pub(super) fn line_after(&self) -> u32 {
        self.position.line + self.text.lines().count() as u32 + 2
    }
}
