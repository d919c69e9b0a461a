//! Finds what may be a block or a hidden answer, but is shown to the student as it stands.

use super::{lab_doubts, solutions};
use crate::lesson::block::Block;
use crate::lesson::diagnostic::{Diagnostic, Position, WARNINGS_MAX, quoted};
use crate::lesson::fence::{BlockKind, KINDS, language_of};
use crate::lesson::fields::Fields;
use crate::lesson::source::{
    Source, has_comment, has_lab, is_plain_container, is_suspect_label, key_and_value, lines, slide_options,
    words,
};
use playground_engine::script::did_you_mean;
use pulldown_cmark::{CodeBlockKind, Event, Tag, TagEnd};
use std::collections::BTreeSet;

/// Languages of ordinary code blocks that are spelled like a kind.
const SIMILAR_LANGUAGES: [&str; 6] = ["rust", "ruby", "ron", "text", "bash", "toml"];

const UNREAD_BLOCK: &str = "this looks like a block, but is shown and not played: begin a block with a line such as “```task”, \
    not indented, after a blank line and outside other blocks";
const STRAY_SOLUTION: &str = "this looks like a solution, and students would see it: put it after a task's own line \
    “solution:”, or reword it";
const HIDDEN: &str = "other programs may hide this, but students would see it: make it plain text, or a comment “<!-- … -->” \
    in the prose";

/// Returns the first doubts as warnings, in the order of the file.
pub(super) fn find(source: &Source, blocks: &[Block]) -> Vec<Diagnostic> {
    let mut finder = Finder::new(&source.text);
    finder.check_elements(source);
    finder.check_lines();
    let repeated = blocks.iter().find_map(|block| {
        solutions::repeated_in(&source.text, block, |offset| finder.shown[offset] != Shown::Not)
    });
    finder.doubts.extend(repeated.map(|offset| (offset, STRAY_SOLUTION.into())));
    let in_lab = lab_doubts::find(source);
    finder.doubts.retain(|(offset, _)| in_lab.iter().all(|(own, _)| own != offset));
    finder.doubts.extend(in_lab);
    finder.doubts.sort_by_key(|(offset, _)| *offset);
    let in_text =
        finder.doubts.into_iter().take(WARNINGS_MAX).map(|(offset, why)| (source.position(offset), why));
    let mut doubts: Vec<_> =
        in_text.chain(source.unclear_comment.clone()).map(|(position, why)| position.warning(why)).collect();
    doubts.extend(source.front_matter.fence.map(|fence| {
        fence.warning(
            "this block is not played, since it stands in the front matter: end that with a line “---”",
        )
    }));
    doubts.extend(
        source
            .front_matter
            .title
            .iter()
            .filter(|title| has_comment(title))
            .map(|_| Position::START.warning(HIDDEN)),
    );
    doubts.extend(
        blocks.iter().filter(|block| !block.kind.is_code() && !block.kind.is_question()).filter_map(in_block),
    );
    doubts.extend(blocks.iter().filter_map(|block| lab_doubts::in_code(block, blocks)));
    doubts.sort_by_key(|doubt| (doubt.line, doubt.column));
    doubts.truncate(WARNINGS_MAX);
    doubts
}

/// How a byte of the text reaches the student.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Shown {
    Not,
    AsProse,
    AsCode,
}

struct Finder<'a> {
    text: &'a str,
    shown: Vec<Shown>,
    /// The offset of the first task.
    first_task: usize,
    /// The labels of the footnotes that the text refers to.
    footnotes: BTreeSet<&'a str>,
    doubts: Vec<(usize, String)>,
}

impl<'a> Finder<'a> {
    fn new(text: &'a str) -> Self {
        let references =
            text.lines().flat_map(|line| line.trim_start_matches([' ', '>', '[']).split("[^").skip(1));
        let footnotes = references.filter_map(|rest| rest.split(']').next()).collect();
        Self { text, shown: vec![Shown::Not; text.len()], first_task: usize::MAX, footnotes, doubts: vec![] }
    }

    /// Checks fences, formulas and HTML, and notes what is shown.
    fn check_elements(&mut self, source: &Source) {
        let (mut lists, mut mode, has_lab) = (0, Shown::AsProse, has_lab(source));
        for (event, range) in source.events() {
            let typed = &self.text[range.clone()];
            let mut why = hides(&event, &self.text[range.start..], typed).then(|| HIDDEN.to_owned());
            match event {
                Event::Start(Tag::List(_)) => lists += 1,
                Event::End(TagEnd::List(_)) => lists -= 1,
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                    let kind = BlockKind::of(&info, has_lab).filter(|_| lists == 0);
                    match kind {
                        Some(BlockKind::Task | BlockKind::Starter) => {
                            self.first_task = self.first_task.min(range.start)
                        }
                        Some(_) => {}
                        None => why = why.or_else(|| in_info(&info)),
                    }
                    mode = if kind.is_some() || why.is_some() { Shown::Not } else { Shown::AsCode };
                }
                Event::Start(Tag::CodeBlock(_)) => mode = Shown::AsCode,
                Event::End(TagEnd::CodeBlock) => mode = Shown::AsProse,
                Event::Start(_) | Event::End(_) => {}
                _ => self.shown[range.clone()].fill(mode),
            }
            self.doubts.extend(why.map(|why| (range.start, why)));
        }
    }

    /// Checks the lines that are shown. Adjacent lines get one doubt at most.
    fn check_lines(&mut self) {
        let shown = |offset: usize, line: &str| {
            self.shown[offset..offset + line.len()].iter().copied().max().unwrap_or(Shown::Not)
        };
        let all: Vec<_> =
            lines(self.text).map(|(offset, line)| (offset, line, shown(offset, line))).collect();
        for group in all.split(|(.., shown)| *shown == Shown::Not) {
            let has_key = |key: &&str| {
                group.iter().any(|(_, line, shown)| match shown {
                    Shown::AsCode => line.to_ascii_lowercase().contains(key),
                    _ => line.split(key).skip(1).any(|value| !value.starts_with('`')),
                })
            };
            let doubt =
                if ["question:", "goal:", "option:", "solution:"].into_iter().filter(has_key).count() > 1 {
                    Some((group[0].0, UNREAD_BLOCK))
                } else {
                    group.iter().find_map(|(offset, line, shown)| {
                        Some((*offset, self.in_line(*offset, line, *shown)?))
                    })
                };
            self.doubts.extend(doubt.map(|(offset, why)| (offset, why.into())));
        }
    }

    fn in_line(&self, offset: usize, line: &str, shown: Shown) -> Option<&'static str> {
        // Before the first task, "Solution" in prose is more likely that of a problem which the lesson explains.
        let is_solution = if shown == Shown::AsCode || offset > self.first_task {
            solutions::is_announced_by(line)
        } else {
            line.trim() == "solution:"
        };
        if has_opening_fence(line) {
            Some(UNREAD_BLOCK)
        } else if is_solution {
            Some(STRAY_SOLUTION)
        } else {
            (shown == Shown::AsProse && self.is_hidden_elsewhere(line)).then_some(HIDDEN)
        }
    }

    /// Returns whether other programs may hide or fold a line of prose, or what it opens.
    fn is_hidden_elsewhere(&self, line: &str) -> bool {
        let content = line.trim_start_matches([' ', '\t', '>']);
        if let Some((kind, title)) = content.strip_prefix("[!").and_then(|rest| rest.split_once(']'))
            && !kind.starts_with('[')
        {
            return title.starts_with('-') || !is_plain_container(&format!("{kind} {title}"));
        }
        if let Some((label, target)) = content.strip_prefix('[').and_then(|rest| rest.split_once("]:")) {
            let is_unused = label.strip_prefix('^').is_some_and(|label| !self.footnotes.contains(label));
            return is_unused
                || label == "//"
                || is_suspect_label(label)
                || ["#", "<>"].iter().any(|own| target.trim_start().starts_with(own));
        }
        if let Some(label) = content.strip_prefix(":::").or_else(|| content.strip_prefix("!!! ")) {
            let is_slide = slide_options(line).is_some();
            return words(label).next().is_some() && !is_plain_container(label) && !is_slide;
        }
        let mut braces = line
            .split('`')
            .step_by(2)
            .flat_map(|part| part.split('{').skip(1))
            .filter_map(|rest| rest.split('}').next());
        ["% ", "???", "\\iffalse", "\\begin{solution"].iter().any(|start| content.starts_with(start))
            || line.trim_start().starts_with(">! ")
            || content.starts_with("||") && content.trim_end().ends_with("||")
            // A comment that a converter has escaped, or a word processor has corrected.
            || line.split('`').step_by(2).any(|part| ["\\<!-", "!–", "!—"].iter().any(|own| part.contains(own) && part.contains(['<', '‹'])))
            || braces.any(|list| list.starts_with(['.', '#', '%', ':', '<', '=']) && is_suspect_label(list))
    }
}

/// Returns whether other Markdown renderers might hide part of the element `event`, so that its author may think it is invisible.
/// `typed` is the element's source text, and `rest` is the source from the element's start onwards.
fn hides(event: &Event<'_>, rest: &str, typed: &str) -> bool {
    let has_tex_comment = || typed.replace("\\\\", "").replace("\\%", "").contains('%');
    let has_hiding_tag =
        || typed.split('<').skip(1).filter_map(|tag| tag.split('>').next()).any(is_hiding_tag);
    let after = &rest[typed.len()..];
    match event {
        Event::Start(Tag::HtmlBlock) | Event::InlineHtml(_) => has_hiding_tag(),
        Event::Code(_) if after.starts_with("{=") => has_hiding_tag() || has_comment(typed),
        Event::Code(_) | Event::Start(Tag::Link { .. } | Tag::Image { .. }) => after
            .strip_prefix('{')
            .and_then(|list| list.split(['{', '}', '\n']).next())
            .is_some_and(is_suspect_label),
        Event::InlineMath(_) | Event::DisplayMath(_) => has_tex_comment(),
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
            info.starts_with("{=")
                || info.starts_with("ad-") && typed.contains("\ncollapse:")
                || language_of(info) == "math" && has_tex_comment()
        }
        // It may be prose that was indented by mistake.
        Event::Start(Tag::CodeBlock(CodeBlockKind::Indented)) => has_comment(typed),
        Event::Start(Tag::MetadataBlock(_)) => typed.lines().any(|line| key_and_value(line).is_some()),
        // Front matter that is not closed.
        Event::Rule => rest.lines().nth(1).and_then(key_and_value).is_some(),
        _ => false,
    }
}

/// Returns whether the text between `<` and `>` opens a block, or something that may be hidden.
fn is_hiding_tag(tag: &str) -> bool {
    let is_suspect = match tag.split_once("class=") {
        Some((name, classes)) if name.starts_with("div") => !is_plain_container(&classes.replace('"', " ")),
        Some((_, classes)) => names_kind(classes),
        None => BlockKind::named(tag).is_some(),
    };
    is_suspect || !tag.starts_with('/') && is_suspect_label(tag)
}

/// Checks the text after the opening fence of a block that is shown as code.
fn in_info(info: &str) -> Option<String> {
    let language = language_of(info).to_lowercase();
    let hint = did_you_mean(&language, KINDS.iter().map(|(name, _)| *name));
    let is_misspelled =
        language.len() > 2 && !hint.is_empty() && !SIMILAR_LANGUAGES.contains(&language.as_str());
    if is_misspelled && BlockKind::named(&language).is_none() {
        Some(format!("a {} block is shown as code and not played{hint}", quoted(&language)))
    } else if info.split_whitespace().any(|part| !part.contains('=') && names_kind(part)) {
        Some(UNREAD_BLOCK.into())
    } else {
        (language != "none" && is_suspect_label(info)).then(|| HIDDEN.into())
    }
}

/// Checks that no question, hint or option has taken in a solution or a comment.
fn in_block(block: &Block) -> Option<Diagnostic> {
    let fields = Fields::read(block).ok()?;
    let lines = (block.text_start().line..).zip(block.text.lines().zip(fields.script.lines()));
    // These are the lines of the fields. A wrapped value has its later lines among them.
    let labelled = lines.filter(|(_, (_, script))| script.is_empty()).find_map(|(number, (line, _))| {
        let line = line.trim().to_ascii_lowercase();
        let key = line.split_once([':', '：']).map(|(key, _)| key.trim()).filter(|key| !key.contains(' '));
        let is_solution = line == "solution"
            || line.ends_with(" solution:")
            || key.is_some_and(|key| key.starts_with('s') && !did_you_mean(key, ["solution"]).is_empty());
        let is_comment = line.starts_with("# ") || line.starts_with("//") || has_comment(&line);
        let why = if is_solution { STRAY_SOLUTION } else { is_comment.then_some(HIDDEN)? };
        Some((number, why))
    });
    let (line, why) =
        labelled.or_else(|| Some((solutions::unlabelled_in(block, &fields)?, STRAY_SOLUTION)))?;
    Some(Position { line, column: 1 }.warning(why))
}

/// Returns whether a line ends in something like `` ```task ``, also with the signs that people type in place of backticks.
fn has_opening_fence(line: &str) -> bool {
    let fences = ["``", "\\`\\`", "~~~", ":::", "'''", "´´´", "’’", "｀｀｀", "···"];
    fences.iter().filter_map(|fence| line.rsplit_once(fence)).any(|(_, info)| {
        BlockKind::named(language_of(info)).is_some() && (info.contains('{') || words(info).count() == 1)
    })
}

fn names_kind(label: &str) -> bool {
    words(label).any(|word| BlockKind::named(word).is_some())
}
