//! A lesson's prose as a tree of known elements. No part of it is ever HTML.

mod formula;
mod line;

pub use formula::{MATH_ATTRIBUTES, MATH_ELEMENTS};
pub use line::{TextRun, text_runs};

use super::question::QuestionBlock;
use super::source::{LIST_SEPARATOR, Source, unmarked};
use super::writing_system::is_unspaced;
use playground_exercise::{Exercise, Kind, ReadError};
use pulldown_cmark::{Event, HeadingLevel, Tag as MarkdownTag};
use serde::{Deserialize, Serialize};

/// Elements nested deeper than this are refused, because the tree is sent and drawn recursively.
const DEPTH_MAX: usize = 16;

/// Stands for a line end until its element is closed, when the text after it is known. No lesson has this character.
const SOFT_BREAK: &str = "\0";

/// A piece of prose.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Prose {
    /// Text, including any HTML of the source, which is shown as it was typed.
    Text(String),
    /// An element and its content.
    Element(Tag, Vec<Prose>),
}

/// The kind of a [`Prose::Element`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tag {
    /// A paragraph.
    Paragraph,
    /// A heading of level 1 to 6.
    Heading(u8),
    /// A block quote.
    Quote,
    /// A block of code.
    CodeBlock,
    /// A list. A numbered one holds its first number.
    List(Option<u64>),
    /// An item of a list.
    Item,
    /// A table: one [`Tag::TableHead`], then rows.
    Table,
    /// The first row of a table. It holds cells.
    TableHead,
    /// Another row of a table.
    TableRow,
    /// A cell of a table.
    TableCell,
    /// A horizontal rule.
    Rule,
    /// A line break.
    Break,
    /// Emphasised text.
    Emphasis,
    /// Strongly emphasised text.
    Strong,
    /// Text that is struck through.
    Struck,
    /// Code within a line.
    Code,
    /// A link. Its address begins with `https://`, or is relative to the lesson's.
    Link(String),
    /// An image, whose content is its description. Its address is relative to the lesson's.
    Image(String),
    /// A formula or a part of one: one of [`MATH_ELEMENTS`], with values for some of [`MATH_ATTRIBUTES`].
    Math(String, Vec<(String, String)>),
    /// An exercise that is shown as its picture. Its content is its text, which can be read as this kind.
    Exercise(Kind),
    /// A question. It has no content, and stands inside no other element.
    Question(Box<QuestionBlock>),
}

impl Prose {
    /// Returns the text without its formatting.
    pub fn plain_text(&self) -> String {
        match self {
            Self::Text(text) => text.clone(),
            Self::Element(_, content) => content.iter().map(Self::plain_text).collect(),
        }
    }

    /// Returns the question that this element is, if it is one.
    pub fn question(&self) -> Option<&QuestionBlock> {
        if let Self::Element(Tag::Question(question), _) = self { Some(question) } else { None }
    }
}

/// Returns a question, option or hint as plain text, in which Markdown's marks are gone and a formula is written on one line.
pub(super) fn plain_line(markdown: &str) -> String {
    // A single star is more often a product than emphasis.
    if !markdown.contains(['$', '`']) && !markdown.contains("**") {
        return markdown.into();
    }
    let mut builder = ProseBuilder::default();
    let has_problem = Source::new(markdown).events().any(|(event, _)| builder.push(event).is_some());
    match &builder.finished[..] {
        [Prose::Element(Tag::Paragraph, parts)] if !has_problem => {
            text_runs(parts).into_iter().map(|run| run.text).collect()
        }
        _ => markdown.into(),
    }
}

/// A problem with an event of the Markdown parser.
pub(super) enum ProseProblem {
    /// The elements are nested too deeply. The builder must not be used any more.
    TooDeep,
    /// Something is shown as plain text.
    ShownAsText(&'static str),
    /// A formula is shown as it was typed, for this reason.
    Formula(String),
}

impl ProseProblem {
    pub(super) fn text(&self) -> String {
        match self {
            Self::TooDeep => format!("lists, quotes and emphasis may be nested at most {DEPTH_MAX} deep"),
            Self::ShownAsText(why) => (*why).into(),
            Self::Formula(why) => format!("this formula is shown as text: {why}"),
        }
    }
}

/// Builds prose from the events of the Markdown parser.
#[derive(Default)]
pub(super) struct ProseBuilder {
    finished: Vec<Prose>,
    /// The open elements, outermost first. One without a tag is replaced by its content.
    open: Vec<(Option<Tag>, Vec<Prose>)>,
}

impl ProseBuilder {
    /// Returns whether an element other than a quote is open.
    pub(super) fn is_in_list(&self) -> bool {
        self.open.iter().any(|(tag, _)| *tag != Some(Tag::Quote))
    }

    /// Returns the number of finished blocks.
    pub(super) fn len(&self) -> usize {
        self.finished.len()
    }

    /// Returns the index that the next block will have; `None` inside a list or a quote.
    pub(super) fn next_index(&self) -> Option<usize> {
        self.open.is_empty().then_some(self.len())
    }

    /// Returns the prose so far, and starts anew. Open quotes go on in the new prose.
    pub(super) fn take(&mut self) -> Vec<Prose> {
        let reopened = self.open.iter().map(|(tag, _)| (tag.clone(), vec![])).collect();
        while !self.open.is_empty() {
            self.close();
        }
        self.open = reopened;
        std::mem::take(&mut self.finished)
    }

    /// Adds a Markdown parser event to the prose tree, and returns any problem to report. Unsupported content is added as plain text.
    pub(super) fn push(&mut self, event: Event<'_>) -> Option<ProseProblem> {
        match event {
            Event::Start(_) if self.open.len() == DEPTH_MAX => return Some(ProseProblem::TooDeep),
            Event::Start(tag) => {
                let tag = tag_of(tag);
                self.open.push((tag.clone().ok().flatten(), vec![]));
                return tag.err().map(ProseProblem::ShownAsText);
            }
            Event::End(_) => self.close(),
            Event::Text(text) => self.add(Prose::Text(unmarked(&text))),
            Event::Code(code) => self.add(Prose::Element(Tag::Code, vec![Prose::Text(unmarked(&code))])),
            Event::Html(html) | Event::InlineHtml(html) => return self.push_html(&unmarked(&html)),
            Event::InlineMath(tex) => return self.push_formula(&unmarked(&tex), false),
            Event::DisplayMath(tex) => return self.push_formula(&unmarked(&tex), true),
            Event::SoftBreak => {
                let ends_title = self.end_callout_title();
                self.add(if ends_title {
                    Prose::Element(Tag::Break, vec![])
                } else {
                    Prose::Text(SOFT_BREAK.into())
                });
            }
            Event::HardBreak => self.add(Prose::Element(Tag::Break, vec![])),
            Event::Rule => self.add(Prose::Element(Tag::Rule, vec![])),
            // The other events belong to extensions that are off.
            _ => {}
        }
        None
    }

    fn close(&mut self) {
        self.end_callout_title();
        let Some((tag, mut content)) = self.open.pop() else { return };
        join_lines(&mut content);
        match tag {
            Some(Tag::Paragraph | Tag::Quote) if content.is_empty() => {}
            Some(tag) => self.add(Prose::Element(tag, content)),
            None => content.into_iter().for_each(|part| self.add(part)),
        }
    }

    /// Sets the line so far as a title if it begins a callout, as in `> [!note] Title`. Returns whether it does.
    fn end_callout_title(&mut self) -> bool {
        let [.., (Some(Tag::Quote), _), (Some(Tag::Paragraph), line)] = &mut self.open[..] else {
            return false;
        };
        let [Prose::Text(text), others @ ..] = &mut line[..] else { return false };
        let Some((kind, title)) = text.strip_prefix("[!").and_then(|rest| rest.split_once(']')) else {
            return false;
        };
        let title = title.trim_start_matches(['+', '-']).trim_start();
        *text = match kind.split_at_checked(1) {
            Some((first, rest)) if title.is_empty() && others.is_empty() => {
                first.to_ascii_uppercase() + &rest.to_ascii_lowercase()
            }
            _ => title.into(),
        };
        join_lines(line);
        *line = vec![Prose::Element(Tag::Strong, std::mem::take(line))];
        true
    }

    /// Adds an exercise. If its text cannot be read, it is added as code, and the error says why.
    pub(super) fn push_exercise(&mut self, kind: Kind, text: &str) -> Result<(), ReadError> {
        let text = unmarked(text);
        let read = Exercise::read(kind, &text).map(drop);
        let tag = if read.is_ok() { Tag::Exercise(kind) } else { Tag::CodeBlock };
        self.add(Prose::Element(tag, vec![Prose::Text(text)]));
        read
    }

    fn push_html(&mut self, html: &str) -> Option<ProseProblem> {
        if ["", LIST_SEPARATOR].contains(&html.trim()) {
            return None;
        }
        self.add(Prose::Text(html.into()));
        html.contains('<').then_some(ProseProblem::ShownAsText("HTML is shown as text: use Markdown"))
    }

    fn push_formula(&mut self, tex: &str, is_block: bool) -> Option<ProseProblem> {
        // GitHub and pandoc also write a formula with backticks inside its dollars.
        match formula::convert(tex.trim_matches('`'), is_block) {
            Ok(formula) => {
                self.add(formula);
                None
            }
            Err(why) => {
                let dollars = if is_block { "$$" } else { "$" };
                self.add(Prose::Text([dollars, tex, dollars].concat()));
                Some(ProseProblem::Formula(why))
            }
        }
    }

    fn add(&mut self, part: Prose) {
        let content = self.open.last_mut().map_or(&mut self.finished, |(_, content)| content);
        match (content.last_mut(), part) {
            (_, Prose::Text(text)) if text.is_empty() => {}
            (Some(Prose::Text(before)), Prose::Text(text)) => *before += &text,
            (_, part) => content.push(part),
        }
    }
}

/// Replaces each [`SOFT_BREAK`] with a space, or with nothing between two Chinese or Japanese characters.
fn join_lines(content: &mut [Prose]) {
    for index in 0..content.len() {
        let Prose::Text(text) = &content[index] else { continue };
        let Some((first, rest)) = text.split_once(SOFT_BREAK) else { continue };
        let before = content[..index].last().and_then(|part| part.plain_text().pop());
        let after = content.get(index + 1).and_then(|part| part.plain_text().chars().next());
        let mut joined = first.to_owned();
        for line in rest.split(SOFT_BREAK) {
            let sides = [joined.chars().next_back().or(before), line.chars().next().or(after)];
            if !is_unspaced(sides.map(Option::unwrap_or_default)) {
                joined.push(' ');
            }
            joined += line;
        }
        content[index] = Prose::Text(joined);
    }
}

/// Converts a `pulldown_cmark` tag to a lesson `Tag`. For an unsupported element, of which only the content is shown,
/// returns `Ok(None)`, or `Err` with a warning for the author.
fn tag_of(tag: MarkdownTag<'_>) -> Result<Option<Tag>, &'static str> {
    Ok(Some(match tag {
        MarkdownTag::Paragraph | MarkdownTag::HtmlBlock => Tag::Paragraph,
        MarkdownTag::Heading { level, .. } => Tag::Heading(level as u8 - HeadingLevel::H1 as u8 + 1),
        MarkdownTag::BlockQuote(_) => Tag::Quote,
        MarkdownTag::CodeBlock(_) => Tag::CodeBlock,
        MarkdownTag::List(first) => Tag::List(first),
        MarkdownTag::Item => Tag::Item,
        MarkdownTag::Table(_) => Tag::Table,
        MarkdownTag::TableHead => Tag::TableHead,
        MarkdownTag::TableRow => Tag::TableRow,
        MarkdownTag::TableCell => Tag::TableCell,
        MarkdownTag::Emphasis => Tag::Emphasis,
        MarkdownTag::Strong => Tag::Strong,
        MarkdownTag::Strikethrough => Tag::Struck,
        MarkdownTag::Link { link_type: pulldown_cmark::LinkType::Email, .. } => return Ok(None),
        MarkdownTag::Link { dest_url, .. } if dest_url.starts_with("https://") || is_relative(&dest_url) => {
            Tag::Link(unmarked(&dest_url))
        }
        MarkdownTag::Link { .. } => {
            return Err("a link must be relative or begin with “https://”: this one is shown as text");
        }
        MarkdownTag::Image { dest_url, .. } if is_relative(&dest_url) => Tag::Image(unmarked(&dest_url)),
        MarkdownTag::Image { .. } => {
            return Err("an image must have a relative address: its description is shown instead");
        }
        _ => return Ok(None),
    }))
}

/// Returns whether an address has neither a scheme nor a host, as a browser would read it.
fn is_relative(address: &str) -> bool {
    // Browsers drop tabs, line ends and leading spaces from an address, and read a backslash as a slash.
    let is_plain =
        !address.starts_with(' ') && !address.contains(|letter: char| letter.is_control() || letter == '\\');
    let first_segment = address.split(['/', '?', '#']).next().unwrap_or_default();
    is_plain && !address.starts_with("//") && !first_segment.contains(':')
}
