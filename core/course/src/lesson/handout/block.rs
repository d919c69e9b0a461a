//! The lines of a block that a student gets.

use crate::lesson::block::Block;
use crate::lesson::diagnostic::Diagnostic;
use crate::lesson::fence::BlockKind;
use crate::lesson::fields::{Fields, LineKind};
use playground_engine::script::without_comment;
use playground_exercise::without_note;

/// Keys whose value is no run language, so that `#` begins no comment in it.
const VERBATIM_KEYS: [&str; 9] =
    ["title", "otherwise", "question", "hint", "link", "scenario", "vary", "homework-vary", "was"];

/// Returns a block's lines without its solution and that solution's caption, its `answers:` lines, its comments and its recorded output.
///
/// Only the continuation lines of a wrapped value are indented, so that no other line is parsed as a continuation.
pub(super) fn lines_for_students(block: &Block) -> Result<Vec<String>, Diagnostic> {
    if block.kind.is_code() {
        return Ok(block.text.lines().map(String::from).collect());
    }
    if block.kind.is_question() {
        return Ok(block.text.lines().map(|line| without_note(line).into()).collect());
    }
    let fields = Fields::read(block)?;
    let solution = fields.optional("solution")?.map(|field| field.position);
    let (mut lines, mut key) = (vec![], "");
    for ((number, line), kind) in
        (block.text_start().line..).zip(block.text.lines().map(str::trim)).zip(&fields.line_kinds)
    {
        if let LineKind::Field(own) = kind {
            key = own;
        }
        match *kind {
            LineKind::Field("solution" | "caption" | "answers") => {}
            LineKind::Wrapped if key == "caption" => {}
            // A task's `expect:` lines describe its solution.
            LineKind::Field("expect") if block.kind == BlockKind::Task => {}
            LineKind::Field("option" | "lost") => {
                let arrow = line.rfind("=>").or_else(|| line.rfind('⇒')).unwrap_or(line.len());
                lines.push([&line[..arrow], without_comment(&line[arrow..])].concat());
            }
            LineKind::Field(key) if VERBATIM_KEYS.contains(&key) => lines.push(line.into()),
            LineKind::Field(_) => lines.push(without_comment(line).into()),
            LineKind::Wrapped => {
                if let Some(solution) = solution.filter(|own| own.line < number) {
                    return Err(solution.error(format!(
                        "line {number} continues a question or hint, but may belong to this solution: put the solution last"
                    )));
                }
                lines.push(format!("  {line}"));
            }
            LineKind::Script => {
                let command = without_comment(line);
                let is_needed =
                    block.kind != BlockKind::Task && !command.is_empty() && !command.starts_with('>');
                lines.extend((is_needed || line.is_empty()).then(|| command.to_owned()));
            }
        }
    }
    Ok(lines)
}
