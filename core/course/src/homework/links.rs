//! Finds the links in a cell, however an editor or a mail filter has wrapped them.
//!
//! It looks for the fragment, not for an address. A recipe has a checksum, so a repair can be tried without risk of reading
//! another run. The step after `@` is only where the student was looking, and is not read.

use super::ROW_LINKS_MAX;
use super::label::label;
use super::origin::Origin;
use crate::assignment::Selection;
use crate::hand_in;
use crate::lesson::StudentId;
use percent_encoding::percent_decode_str;
use playground_engine::entry::Entry;
use playground_engine::recipe::{LinkError, Recipe};

/// What a link begins with.
pub(super) const VERSION: &str = "v1.";
/// The greatest number of lines over which a link is joined.
pub(super) const PIECES_MAX: usize = 64;
/// Maximum number of candidate links to try decoding in one cell. Each can take hundreds of attempts if it is corrupted.
const STARTS_MAX: usize = 10 * ROW_LINKS_MAX;
/// Minimum number of characters after the [`VERSION`] prefix for undecodable text without a `#` to count as a damaged link.
/// Shorter text, such as `v1.2`, is assumed to be a version number.
const BARE_CHARS_MIN: usize = 8;
/// Maximum number of trailing characters to strip from a link that fails to decode.
/// Moodle's grading worksheet can join the next line onto a link, and RTF appends `\par`.
const JOINED_CHARS_MAX: usize = 24;
/// Maximum number of trailing characters, such as a dash or Markdown's `__`, to strip from a link that was wrapped over several lines.
const JOINED_MARKS_MAX: usize = 3;
/// How often an address may have been percent-encoded, once for each mail filter.
const ENCODINGS_MAX: usize = 3;
/// What editors put into a long word to let it wrap, and Markdown's escape.
const INVISIBLE: [&str; 7] = ["<wbr>", "<wbr/>", "<wbr />", "&shy;", "\u{ad}", "\u{200b}", "\\"];
/// What may stand between two pieces of a link, besides white space: HTML, a quoted mail, quoted-printable.
const BREAKS: [&str; 7] = ["<br>", "<br/>", "<br />", "</p>", "<p>", ">", "=\n"];

/// A link in a row.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Link {
    pub(super) target: Target,
    /// The task that its address names.
    pub(super) task: Option<String>,
    /// The value of `student=` in its address. Anyone can edit it, so it never makes an answer pass.
    pub(super) student: Option<StudentId>,
    /// Where the address says that the answer was made.
    pub(super) origin: Origin,
}

impl Link {
    pub(super) fn run(&self) -> Option<&Recipe> {
        match &self.target {
            Target::Run(run) => Some(run),
            _ => None,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Target {
    Run(Recipe),
    /// A protocol's or a scenario's address, such as `raft/figure-8`.
    Scenario(String),
    Damaged {
        /// The link as far as it goes.
        text: String,
        error: String,
    },
}

/// Returns the first links in a cell: the runs in order, and then the scenarios.
pub(super) fn find(entries: &[Entry], cell: &str) -> Vec<Link> {
    if !cell.contains(['.', '#', '/', '%']) {
        return vec![];
    }
    let text = unwrapped(cell);
    let count = declared_count(&text);
    let text = if count.is_some() { with_whole_versions(&text) } else { text };
    let (mut previous, mut student) = (0, None);
    let mut origin = Origin::default();
    let runs = text.match_indices(VERSION).take(STARTS_MAX).filter_map(|(at, _)| {
        let before = &text[std::mem::replace(&mut previous, at)..at];
        let listed_task = count.and_then(|_| before.strip_suffix('/')?.rsplit('/').next());
        // The later runs of a link for all tasks share the address of the first.
        if listed_task.is_none() || before.contains('#') {
            // Proofpoint replaces marks by `*`, which leaves the id unknown.
            student = parameter(before, "student=")
                .filter(|id| !id.contains('*'))
                .and_then(|id| StudentId::parse(id).ok());
            origin = Origin {
                lesson: parameter(before, "lesson=").map(label).filter(|address| !address.is_empty()),
                selection: parameter(before, "homework=").and_then(|text| Selection::parse(text).ok()),
                homework_id: parameter(before, "homework-id=").map(label),
            };
        }
        let task = listed_task.map(String::from).or_else(|| task_of(before));
        Some(Link {
            target: read_run(&text[at..], before)?,
            task,
            student: student.clone(),
            origin: origin.clone(),
        })
    });
    let scenarios = entries.iter().filter_map(|entry| find_scenario(&text, entry.meta.slug));
    // HTML has each link twice: as the address and as the text.
    let mut links: Vec<_> = runs.chain(scenarios).take(2 * ROW_LINKS_MAX + 1).collect();
    links.extend(count.and_then(|count| missing_answers(&links, count)));
    links
}

/// Returns the number of answers that a link for all tasks declares, if the text has one.
fn declared_count(text: &str) -> Option<usize> {
    let fragments = text.split('#').filter_map(|fragment| fragment.strip_prefix(hand_in::PREFIX));
    fragments.filter_map(|rest| split_payload(rest).0.parse().ok()).max()
}

/// Removes the line breaks within each `/v1.`.
fn with_whole_versions(text: &str) -> String {
    let parts = text.split('/').map(|part| {
        let rest = VERSION.chars().try_fold(part, |rest, letter| skip_break(rest).strip_prefix(letter));
        rest.map_or_else(|| part.into(), |rest| format!("{VERSION}{rest}"))
    });
    parts.collect::<Vec<String>>().join("/")
}

/// Returns a damaged link that stands for the lost runs, if there are fewer than `count`.
fn missing_answers(links: &[Link], count: usize) -> Option<Link> {
    let found = distinct(links).iter().filter_map(Link::run).count();
    let target = Target::Damaged { text: hand_in::PREFIX.into(), error: hand_in::miscounted(found, count) };
    (found < count).then_some(Link { target, task: None, student: None, origin: Origin::default() })
}

/// Returns the different links, up to one more than [`ROW_LINKS_MAX`].
pub(super) fn distinct<'a>(links: impl IntoIterator<Item = &'a Link>) -> Vec<Link> {
    let mut distinct: Vec<Link> = vec![];
    for link in links {
        let is_same = |own: &&mut Link| {
            own.target == link.target && (own.task == link.task || own.task.is_none() || link.task.is_none())
        };
        match distinct.iter_mut().find(is_same) {
            Some(own) => {
                own.task = own.task.take().or_else(|| link.task.clone());
                own.student = own.student.take().or_else(|| link.student.clone());
                if own.origin == Origin::default() {
                    own.origin = link.origin.clone();
                }
            }
            None => distinct.push(link.clone()),
        }
        if distinct.len() > ROW_LINKS_MAX {
            return distinct;
        }
    }
    // The text of a link in HTML is often a shortened copy of its address.
    if distinct.iter().all(|link| link.run().is_some()) {
        return distinct;
    }
    let whole: Vec<String> = distinct.iter().filter_map(Link::run).map(Recipe::to_link).collect();
    distinct.retain(|link| match &link.target {
        Target::Damaged { text, .. } => !whole.iter().any(|own| own.starts_with(text)),
        _ => true,
    });
    distinct
}

/// Returns the text of `cell` before its first URL, HTML markup or run link, or the whole cell if it has none of these.
pub(super) fn text_before_link(cell: &str) -> &str {
    let starts = [
        "http:",
        "https:",
        "http%",
        "https%",
        "<a ",
        "<p>",
        "=HYPERLINK",
        "?lesson=",
        "?homework",
        "?question=",
        "#",
        VERSION,
    ];
    let Some(start) = starts
        .into_iter()
        .filter_map(|start| {
            let mut offsets = cell.match_indices(start).map(|(at, _)| at);
            offsets.find(|at| start != VERSION || !ends_in_word(&cell[..*at]))
        })
        .min()
    else {
        return cell;
    };
    let words = cell[..start].trim_end_matches(|letter: char| !letter.is_whitespace());
    words.trim_end_matches(|letter: char| letter.is_whitespace() || ":-–|".contains(letter))
}

/// Returns whether a character can be part of a link's payload.
pub(super) fn is_payload(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '-' || letter == '_'
}

/// Undoes the encodings of mail filters, HTML and Markdown.
fn unwrapped(cell: &str) -> String {
    let mut text = without_proofpoint(cell).replace("&amp;", "&");
    for _ in 0..ENCODINGS_MAX {
        if text.contains('%') {
            text = percent_decode_str(&text).decode_utf8_lossy().into_owned();
        }
    }
    INVISIBLE.iter().fold(text, |text, mark| if text.contains(mark) { text.replace(mark, "") } else { text })
}

/// Turns the addresses in version 2 of Proofpoint's URL Defense into percent-encoded ones.
fn without_proofpoint(cell: &str) -> String {
    let mut parts = cell.split("/v2/url?u=");
    let mut text = String::from(parts.next().unwrap_or_default());
    for part in parts {
        let (address, rest) = part.split_at(part.find(['&', ' ', '\n']).unwrap_or(part.len()));
        text.extend([" ", &address.replace('-', "%").replace('_', "/"), rest]);
    }
    text
}

/// Reads the link at the start of `text`. Returns `None` if that is no link after all.
fn read_run(text: &str, before: &str) -> Option<Target> {
    let (first, mut rest) = split_payload(&text[VERSION.len()..]);
    let mut link = format!("{VERSION}{first}");
    let error = match decode(&link, JOINED_CHARS_MAX) {
        Ok(recipe) => return Some(Target::Run(recipe)),
        Err(error) => error,
    };
    for _ in 1..PIECES_MAX {
        let (piece, after) = split_payload(skip_break(rest));
        if piece.is_empty() {
            break;
        }
        link += piece;
        rest = after;
        if let Ok(recipe) = decode(&link, JOINED_MARKS_MAX) {
            return Some(Target::Run(recipe));
        }
    }
    (before.ends_with('#') || first.len() >= BARE_CHARS_MIN && !ends_in_word(before))
        .then(|| Target::Damaged { text: format!("{VERSION}{first}"), error: error.to_string() })
}

/// Returns whether a text ends within a word or an address, as it does before the `v1.` of `srv1.example.org`.
fn ends_in_word(text: &str) -> bool {
    text.ends_with(|letter: char| letter.is_alphanumeric() || "/.@".contains(letter))
}

/// Decodes a link, dropping up to `extra_max` trailing characters if necessary.
fn decode(link: &str, extra_max: usize) -> Result<Recipe, LinkError> {
    Recipe::from_link(link).or_else(|error| {
        (0..link.len())
            .rev()
            .take(extra_max)
            .find_map(|end| Recipe::from_link(&link[..end]).ok())
            .ok_or(error)
    })
}

fn split_payload(text: &str) -> (&str, &str) {
    text.split_at(text.find(|letter| !is_payload(letter)).unwrap_or(text.len()))
}

fn skip_break(mut text: &str) -> &str {
    loop {
        text = text.trim_start();
        match BREAKS.iter().find_map(|mark| text.strip_prefix(mark)) {
            Some(rest) => text = rest,
            None => return text,
        }
    }
}

fn task_of(before: &str) -> Option<String> {
    parameter(before, "task=").map(|value| split_payload(value).0.into())
}

/// Returns the value after `name` in the query of the address with which `before` ends.
fn parameter<'a>(before: &'a str, name: &str) -> Option<&'a str> {
    let address = before.rsplit(['\n', '"', '<', '>']).next()?;
    let query = address.rsplit_once('?')?.1;
    let value = query.split('&').find_map(|pair| pair.strip_prefix(name))?;
    // After a space, the link is not part of this address.
    value.split('#').next().filter(|_| !value.contains(' '))
}

/// Finds `#SLUG`, `#SLUG/SCENARIO`, or `SLUG/SCENARIO` as the whole cell.
fn find_scenario(text: &str, slug: &str) -> Option<Link> {
    let in_fragments = text.match_indices('#').map(|(at, _)| (&text[..at], &text[at + 1..]));
    let alone = Some(("", text.trim())).filter(|(_, text)| text.contains('/'));
    in_fragments.chain(alone).find_map(|(before, fragment)| {
        let rest = fragment.strip_prefix(slug).filter(|rest| !rest.starts_with(is_payload))?;
        let length = rest.strip_prefix('/').map_or(0, |id| 1 + split_payload(id).0.len());
        let address = label(&fragment[..slug.len() + length]);
        Some(Link {
            target: Target::Scenario(address),
            task: task_of(before),
            student: None,
            origin: Origin::default(),
        })
    })
}
