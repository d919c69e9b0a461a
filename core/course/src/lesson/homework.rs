//! Derives homework from the students' copy of a lesson, which already lacks the solutions and the author's notes.

use super::block::Block;
use super::compile::take_title;
use super::diagnostic::{Diagnostic, quoted};
use super::document::{self, Braced, Document};
use super::fence::BlockKind;
use super::fields::{Fields, LineKind};
use super::handout::without_help;
use super::question;
use super::source::{HOMEWORK_LINE, REVISION_KEY};
use super::without_solutions;
use crate::assignment::Selection;
use playground_exercise::setting;

/// Returns the Markdown of the homework that consists of some tasks and questions of a lesson. Nothing is played.
///
/// Each task keeps its id, its start and the prose of its page, unless that prose follows another task, whose answer it may
/// discuss. The questions follow the tasks, each with the prose before it. Every `homework-vary:` line becomes a `vary:` line.
///
/// # Errors
/// Fails if the lesson has no tasks, lacks a selected task, or has no [students' copy](without_solutions).
pub fn derive(markdown: &str, selection: &Selection) -> Result<String, String> {
    let describe = |error: Diagnostic| error.to_string();
    let copy = without_solutions(markdown).map_err(describe)?;
    let handout = without_help(&copy, selection.has_hints).map_err(describe)?;
    let mut document = document::split(&handout, Braced::Played).map_err(describe)?;
    let mut tasks = list_tasks(&document.blocks).map_err(describe)?;
    let mut questions = list_questions(&document.blocks).map_err(describe)?;
    let ids: Vec<&str> = tasks.iter().chain(&questions).map(|(_, id)| id.as_str()).collect();
    if ids.is_empty() {
        return Err(
            "the lesson has no tasks, and homework needs at least one “task” block or question".into()
        );
    }
    if let Some(unknown) = selection.tasks.iter().find(|id| !ids.contains(&id.as_str())) {
        return Err(format!("the lesson has no task {}: wanted one of {}", quoted(unknown), ids.join(", ")));
    }
    let is_selected = |(_, id): &(usize, String)| selection.tasks.is_empty() || selection.tasks.contains(id);
    tasks.retain(is_selected);
    questions.retain(is_selected);
    let mut homework = front_matter(&mut document, selection.revision).map_err(describe)?;
    let blocks = &document.blocks;
    let mut next_block = 0;
    for (index, id) in tasks {
        // The first page also has the prose before the first run.
        if blocks[0].kind == BlockKind::Run && blocks[1..index].iter().all(|block| block.kind.is_question()) {
            homework += &prose_before(&handout, &document, 0);
        }
        let run = blocks[..index].iter().rposition(|block| block.kind == BlockKind::Run).unwrap_or(0);
        for block in &blocks[run.max(next_block)..index] {
            let opening = match block.kind {
                BlockKind::Run => "run",
                BlockKind::Stop | BlockKind::Predict => "stop",
                _ => continue,
            };
            homework += &fenced(opening, block, &["question", "option", "was", "added", "expect"])
                .map_err(describe)?;
        }
        homework += &prose_before(&handout, &document, index);
        homework += &fenced(&format!("task\nid: {id}"), &blocks[index], &["id"]).map_err(describe)?;
        next_block = index + 1;
    }
    for (index, id) in questions {
        let BlockKind::Question(kind) = blocks[index].kind else { continue };
        let lines = blocks[index].text.lines().filter(|line| setting(line, "id").is_none());
        homework += &prose_before(&handout, &document, index);
        homework +=
            &format!("\n```exercise-{}\nid: {id}\n{}\n```\n", kind.id(), Vec::from_iter(lines).join("\n"));
    }
    Ok(homework)
}

/// Turns each `homework-vary:` line into a `vary:` line. Every value keeps its line and column, and the solutions stay, so
/// a [`VariantCheck`](super::VariantCheck) of the result checks the variants of homework.
pub fn with_homework_variants(markdown: &str) -> String {
    let activate = |line: &str| match line.split_once(':') {
        Some((key, value)) if key.trim_matches([' ', '\t', '>']).eq_ignore_ascii_case("homework-vary") => {
            let active = key.to_ascii_lowercase().replace("homework-", "");
            format!("{active}:{}{value}", " ".repeat(key.len() - active.len()))
        }
        _ => line.to_owned(),
    };
    markdown.split_inclusive(['\n', '\r']).map(activate).collect()
}

/// Returns the index and the id of each `task` block.
pub(super) fn list_tasks(blocks: &[Block]) -> Result<Vec<(usize, String)>, Diagnostic> {
    let mut tasks = vec![];
    for (index, block) in blocks.iter().enumerate().filter(|(_, block)| block.kind == BlockKind::Task) {
        let id = Fields::read(block)?.optional("id")?.map(|field| field.value.clone());
        let number = tasks.len() + 1;
        tasks.push((index, id.unwrap_or_else(|| number.to_string())));
    }
    Ok(tasks)
}

/// Returns the index and the id of each question.
fn list_questions(blocks: &[Block]) -> Result<Vec<(usize, String)>, Diagnostic> {
    let questions = blocks.iter().enumerate().filter(|(_, block)| block.kind.is_question());
    (1..)
        .zip(questions)
        .map(|(number, (index, block))| Ok((index, question::read_id(block, number)?)))
        .collect()
}

/// Returns front matter that marks a lesson as homework, with the title and the language of `document`.
fn front_matter(document: &mut Document, revision: Option<u32>) -> Result<String, Diagnostic> {
    let mut title = String::new();
    for letter in take_title(&mut document.blocks, document.source.front_matter.plain_title())?.chars() {
        // The title is Markdown inside YAML's single quotes.
        match letter {
            '\'' => title.push('\''),
            _ if letter.is_ascii_punctuation() => title.push('\\'),
            _ => {}
        }
        title.push(letter);
    }
    let language = document.language.as_ref().map(|tag| format!("lang: {tag}\n")).unwrap_or_default();
    let revision = revision.map(|number| format!("{REVISION_KEY}: {number}\n")).unwrap_or_default();
    Ok(format!("---\n{HOMEWORK_LINE}\n{revision}title: '{title}'\n{language}---\n"))
}

/// Returns the Markdown between the block at `index` and the previous block or the front matter.
fn prose_before(markdown: &str, document: &Document, index: usize) -> String {
    let previous = document.blocks[..index].last();
    let first = previous.map_or_else(|| document.source.position(0).line, Block::line_after);
    let range = first..document.blocks[index].position.line;
    let lines = (1..).zip(markdown.split_inclusive('\n')).filter(|(number, _)| range.contains(number));
    let prose: String = lines.map(|(_, line)| line).collect();
    if prose.trim().is_empty() {
        String::new()
    } else {
        format!("\n{}\n", prose.trim_start_matches('\n').trim_end())
    }
}

/// Writes a block without the fields whose keys are `dropped`. `opening` follows the opening fence.
fn fenced(opening: &str, block: &Block, dropped: &[&str]) -> Result<String, Diagnostic> {
    let mut text = format!("\n```{opening}\n");
    let mut is_kept = true;
    for (line, kind) in block.text.lines().map(str::trim).zip(Fields::read(block)?.line_kinds) {
        is_kept = match kind {
            LineKind::Field(key) => !dropped.contains(&key),
            LineKind::Wrapped => is_kept,
            LineKind::Script => !line.is_empty(),
        };
        match kind {
            _ if !is_kept => {}
            LineKind::Field("homework-vary") => text.extend([&line["homework-".len()..], "\n"]),
            LineKind::Wrapped => text.extend(["  ", line, "\n"]),
            _ => text.extend([line, "\n"]),
        }
    }
    Ok(text + "```\n")
}
