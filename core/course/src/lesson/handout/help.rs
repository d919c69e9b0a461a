//! Removes what gives the answer to a task away, besides its solution: the hints, and the explanation after the task.

use crate::lesson::block::Block;
use crate::lesson::diagnostic::Diagnostic;
use crate::lesson::document::{self, Braced};
use crate::lesson::fence::BlockKind;
use crate::lesson::fields::{Fields, LineKind};
use std::ops::Range;

/// Returns `copy` without the explanation after each task, and without the tasks' hints unless `has_hints`.
/// `copy` must come from [`without_solutions`](super::without_solutions).
pub(in crate::lesson) fn without_help(copy: &str, has_hints: bool) -> Result<String, Diagnostic> {
    let blocks = document::split(copy, Braced::Played)?.blocks;
    let questions = question_lines(copy, &blocks);
    let blocks = Vec::from_iter(blocks.into_iter().filter(|block| !block.kind.is_question()));
    let mut hints = vec![];
    let mut explanations = vec![];
    for (index, task) in blocks.iter().enumerate().filter(|(_, block)| block.kind == BlockKind::Task) {
        if !has_hints {
            hints.extend(hint_lines(task)?);
        }
        explanations.push(explanation_lines(task, &blocks[index + 1..]));
    }
    let mut text = String::new();
    for (number, line) in (1..).zip(copy.split_inclusive('\n')) {
        let is_question = questions.iter().any(|lines| lines.contains(&number));
        match explanations.iter().find(|lines| lines.contains(&number) && !is_question) {
            // A blank line stays between two blocks.
            Some(lines) if lines.end == number + 1 => text.push('\n'),
            None if !hints.contains(&number) => text += line,
            _ => {}
        }
    }
    Ok(text)
}

/// Returns the numbers of each question's lines. They begin at its heading, if it has one.
fn question_lines(copy: &str, blocks: &[Block]) -> Vec<Range<u32>> {
    let headings = Vec::from_iter(
        (1..).zip(copy.lines()).filter(|(_, line)| line.starts_with('#')).map(|(number, _)| number),
    );
    let starts = std::iter::once(1).chain(blocks.iter().map(Block::line_after));
    let questions = starts.zip(blocks).filter(|(_, block)| block.kind.is_question());
    let lines = |(start, block): (u32, &Block)| {
        let heading = headings.iter().rfind(|number| (start..block.position.line).contains(number));
        *heading.unwrap_or(&block.position.line)..block.line_after()
    };
    questions.map(lines).collect()
}

/// Returns the numbers of the lines that hold the hints of `task`.
fn hint_lines(task: &Block) -> Result<Vec<u32>, Diagnostic> {
    let mut is_hint = false;
    let lines = (task.text_start().line..).zip(Fields::read(task)?.line_kinds).filter(|(_, kind)| {
        is_hint = *kind == LineKind::Field("hint") || is_hint && *kind == LineKind::Wrapped;
        is_hint
    });
    Ok(lines.map(|(number, _)| number).collect())
}

/// Returns the numbers of the lines that may explain `task`, which the blocks `later` follow.
///
/// A `stop` block after a task may play the answer. It stays only if a later question continues its run.
fn explanation_lines(task: &Block, later: &[Block]) -> Range<u32> {
    let end = match later.iter().position(|block| block.kind != BlockKind::Stop) {
        None => u32::MAX,
        Some(next) => match later[next].kind {
            BlockKind::Predict | BlockKind::Task => later[0].position.line,
            // The prose before a starter is the text of the lab.
            BlockKind::Starter => later[..next].last().unwrap_or(task).line_after(),
            _ => later[next].position.line,
        },
    };
    task.line_after()..end
}
