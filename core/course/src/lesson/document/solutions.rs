//! Recognises a solution outside a task's `solution:`, by its label or by its lines.

use crate::lesson::block::Block;
use crate::lesson::fence::BlockKind;
use crate::lesson::fields::{Fields, LineKind};
use crate::lesson::source::lines;

/// What the word for a solution begins with, in some languages. [`repeated_in`] works in any.
const WORDS: &str = "solution|answer key|model answer|lösung|musterlösung|corrigé|solución|soluzion|solução|oplossing|\
    uitwerking|lösning|rozwiązani|řešení|решени|פתרון|الحل|答案|参考答案|解答|정답";
/// Maximum number of words before a colon for the text to count as a label, such as “Model answer:”, rather than a sentence.
const LABEL_WORDS_MAX: usize = 2;

/// Returns whether a line is a heading, a table's row or a callout's title, or begins with a label, that announces a solution.
pub(super) fn is_announced_by(line: &str) -> bool {
    let line = line.trim_start_matches([' ', '>']).to_lowercase();
    let label = match line.strip_prefix("**") {
        Some(rest) => rest.split("**").next(),
        None if line.starts_with(['#', '|']) || line.starts_with("[!") => Some(&*line),
        None => line.split([':', '：']).next().filter(|label| {
            label.split_whitespace().count() <= LABEL_WORDS_MAX && !label.contains(['`', '.'])
        }),
    };
    let label =
        format!(" {}", label.unwrap_or_default().replace(|letter: char| !letter.is_alphabetic(), " "));
    WORDS.split('|').any(|word| label.contains(&format!(" {word}")))
}

/// Returns the offset of the first line that is shown and repeats a sample solution, alone or with the lines after it.
pub(super) fn repeated_in(text: &str, block: &Block, is_shown: impl Fn(usize) -> bool) -> Option<usize> {
    let fields = Fields::read(block).ok().filter(|_| block.kind == BlockKind::Task)?;
    let solution = Vec::from_iter(fields.script_lines().map(|(_, line)| without_markup(line)));
    let shown = lines(text).filter(|(offset, line)| (*offset..offset + line.len()).any(&is_shown));
    let (offsets, shown): (Vec<_>, Vec<_>) =
        shown.map(|(offset, line)| (offset, without_markup(line))).unzip();
    shown.windows(solution.len().max(1)).position(|own| own == solution).map(|index| offsets[index])
}

/// Returns the number of a line that continues a finished question or hint, as commands do where `solution:` was forgotten.
pub(super) fn unlabelled_in(block: &Block, fields: &Fields) -> Option<u32> {
    let lines = Vec::from_iter(
        (block.text_start().line..).zip(block.text.lines().map(str::trim)).zip(&fields.line_kinds),
    );
    let ends_sentence = |line: &str| line.ends_with(['.', '?', '!', '。', '？']);
    let mut values = lines.chunk_by(|_, (_, kind)| **kind == LineKind::Wrapped);
    values.find_map(|value| {
        let ((number, rest), _) =
            value.get(value.iter().rposition(|((_, line), _)| ends_sentence(line))? + 1)?;
        rest.starts_with(char::is_lowercase).then_some(*number)
    })
}

/// Returns a line without the signs of a list, a quote or code around it.
fn without_markup(line: &str) -> &str {
    line.trim_start_matches(|letter: char| !letter.is_alphabetic())
        .trim_end_matches(|letter: char| !letter.is_alphanumeric())
}
