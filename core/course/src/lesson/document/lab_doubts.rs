//! Finds the blocks of a lab that are misnamed, and the programs that may be its solution. A doubt is an offset and a reason.

use crate::lesson::block::Block;
use crate::lesson::diagnostic::{Diagnostic, WARNINGS_MAX, quoted};
use crate::lesson::fence::BlockKind;
use crate::lesson::source::{Source, has_lab, words};
use playground_engine::script::did_you_mean;
use pulldown_cmark::{CodeBlockKind, Event, Tag};

const FENCES: [&str; 4] = ["js starter", "js spec", "js solution", "stage"];
/// Every program has these words.
const EXPORT: &str = "export default";
const STRAY_PROGRAM: &str = "this program may be the solution, and students would see it: put it into a block “js solution”, \
    or “js example” to show it";

/// Returns whether the text after a fence marks a program that students are meant to see.
pub(in crate::lesson) fn is_example(info: &str) -> bool {
    matches!(Vec::from_iter(info.to_lowercase().split_whitespace())[..], ["js" | "javascript", "example"])
}

/// Returns the doubts about what is shown. A lesson without a program or a stage has none, whatever it calls its code.
pub(super) fn find(source: &Source) -> Vec<(usize, String)> {
    let has_stage = fences(source).any(|(_, info, typed)| info == "stage" && typed.contains("title:"));
    let doubts = if has_stage || source.text.contains(EXPORT) { in_fences(source) } else { vec![] };
    if doubts.is_empty() && has_lab(source) {
        return Vec::from_iter(stray_program(source).map(|offset| (offset, STRAY_PROGRAM.into())));
    }
    doubts
}

/// Returns the byte offset and a message for each code fence that looks like a mislabelled lab block.
/// If there is none, reports the first block of a lab that lacks its `starter` or `stage` blocks.
pub(super) fn in_fences(source: &Source) -> Vec<(usize, String)> {
    let is_lab = has_lab(source);
    let shown_as_code = fences(source).filter(|(_, info, _)| BlockKind::of(info, true).is_none());
    let misnamed = shown_as_code.filter_map(|(offset, info, typed)| {
        let has_title = || typed.lines().any(|line| line.to_lowercase().starts_with("title:"));
        let why = if let Some(meant) = resembled_fence(&info) {
            format!("a {} block is shown as code, also to students (did you mean “{meant}”?)", quoted(&info))
        } else if is_lab && !is_example(&info) && has_title() {
            "this block has a “title:”, but is only shown as code: begin a stage with “```stage”".into()
        } else {
            return None;
        };
        Some((offset, why))
    });
    let misnamed = Vec::from_iter(misnamed.take(WARNINGS_MAX));
    if !misnamed.is_empty() || is_lab {
        return misnamed;
    }
    let blocks = Vec::from_iter(
        fences(source).filter_map(|(offset, info, _)| Some((offset, BlockKind::of_lab(&info)?))),
    );
    let why = if blocks.iter().any(|(_, kind)| *kind == BlockKind::Starter) {
        "a lab needs a “stage” block after its starter, with a line “title: …”"
    } else {
        "a lab needs a “js starter” block before its stages, with the program from which students start"
    };
    Vec::from_iter(blocks.first().map(|(offset, _)| (*offset, why.into())))
}

/// Returns a warning if a block of code may reveal the solution to students.
pub(super) fn in_code(block: &Block, all: &[Block]) -> Option<Diagnostic> {
    let lines = || block.text.lines().map(str::trim);
    let is_repeated = |other: &Block| {
        other.kind == BlockKind::Solution && other.text.split_whitespace().eq(block.text.split_whitespace())
    };
    let ends_in_comment =
        || lines().rev().take_while(|line| !line.contains("*/")).any(|line| line.starts_with("/*"));
    let why = match block.kind {
        BlockKind::Starter | BlockKind::Spec
            if lines().filter(|line| line.starts_with(EXPORT)).count() > 1 =>
        {
            "this block holds two programs, and students would see both: give each a block of its own"
        }
        BlockKind::Starter if all.iter().any(is_repeated) => "this starter is the same as the solution",
        BlockKind::Spec
            if lines().flat_map(|line| line.split(['{', ','])).any(|part| part.trim() == "on:") =>
        {
            "a spec has no handlers, and students can read it: if this is the solution, call it “js solution”"
        }
        BlockKind::Solution if ends_in_comment() => {
            "this solution ends inside a comment, and students would see the rest: use fences of four backticks"
        }
        _ => return None,
    };
    Some(block.position.warning(why))
}

/// Returns the offset of each fenced block, the text after its opening fence, and all of its text.
fn fences(source: &Source) -> impl Iterator<Item = (usize, String, &str)> {
    source.events().filter_map(|(event, range)| match event {
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
            Some((range.start, info.into_string(), &source.text[range]))
        }
        _ => None,
    })
}

fn resembled_fence(info: &str) -> Option<&'static str> {
    let mut names = info.split_whitespace().filter(|part| !part.contains('=')).flat_map(words);
    names.find_map(|word| {
        let is_named = |fence: &&str| fence.trim_start_matches("js ").eq_ignore_ascii_case(word);
        let is_near = |fence: &&str| {
            word.len() > 3 && !did_you_mean(word, [fence.trim_start_matches("js ")]).is_empty()
        };
        FENCES.into_iter().find(is_named).or_else(|| FENCES.into_iter().find(is_near))
    })
}

/// Returns the byte offset of the first `export default` that is not in a lab code block, an example block or inline code.
fn stray_program(source: &Source) -> Option<usize> {
    let mut is_allowed = vec![false; source.text.len()];
    for (event, range) in source.events() {
        let holds_code = match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                is_example(&info) || BlockKind::of_lab(&info).is_some_and(BlockKind::is_code)
            }
            Event::Code(_) => !source.text[range.clone()].contains('\n'),
            _ => continue,
        };
        is_allowed[range].fill(holds_code);
    }
    source.text.match_indices(EXPORT).map(|(offset, _)| offset).find(|offset| !is_allowed[*offset])
}
