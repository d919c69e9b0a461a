//! Finds the links in a cell, however an editor or a mail filter has wrapped them.
//!
//! It looks for the fragment, not for an address. A recipe has a checksum, so a repair can be tried without risk of reading
//! another run. The step after `@` is only where the student was looking, and is not read.

use super::ROW_LINKS_MAX;
use super::label::label;
use super::origin::Origin;
use crate::assignment::Selection;
use crate::hand_in::{self, Reply};
use crate::lesson::StudentId;
use crate::wrapping::{
    JOINED_MARKS_MAX, decoded, is_payload, layers, skip_break, split_payload, text_values,
};
use playground_engine::entry::SystemName;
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
    /// Creates a link with the student and the origin of the address with which `before` ends.
    fn at(before: &str, target: Target) -> Self {
        // Proofpoint replaces marks such as `#` by `*`, which leaves the id unknown.
        let student =
            parameter(before, "student=").filter(|id| !id.contains('*') || !before.contains("/v3/__"));
        let text = |name| parameter(before, name).map(|value| label(&decoded(value)));
        Self {
            target,
            task: task_of(before),
            student: student.and_then(|id| StudentId::parse(&decoded(id)).ok()),
            origin: Origin {
                lesson: text("lesson=").filter(|address| !address.is_empty()),
                selection: parameter(before, "homework=").and_then(|text| Selection::parse(text).ok()),
                homework_id: text("homework-id="),
            },
        }
    }

    /// Returns whether the link holds a student's work: a run, or a reply to a question.
    pub(super) fn is_work(&self) -> bool {
        matches!(self.target, Target::Run(_) | Target::Reply(_))
    }

    pub(super) fn run(&self) -> Option<&Recipe> {
        match &self.target {
            Target::Run(run) => Some(run),
            _ => None,
        }
    }
}

#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum Target {
    Run(Recipe),
    Reply(Reply),
    /// A protocol's or a scenario's address, such as `raft/figure-8`.
    Scenario(String),
    /// The link for all tasks of a student who has solved none.
    NoAnswers,
    Damaged {
        /// The link as far as it goes.
        text: String,
        error: String,
    },
}

/// Returns the first links in a cell: the runs in order, and then the scenarios.
pub(super) fn find(systems: &[SystemName], cell: &str) -> Vec<Link> {
    if !cell.contains(['.', '#', '/', '%']) {
        return vec![];
    }
    let text = layers(cell).last().unwrap_or_default();
    let count = declared_count(&text);
    let text = if count.is_some() { with_whole_versions(&text) } else { text };
    let values = text_values(&text);
    let is_in_value = |at: usize| {
        values.get(values.partition_point(|own| own.end <= at)).is_some_and(|own| own.contains(&at))
    };
    let (mut previous, mut address) = (0, Link::at("", Target::NoAnswers));
    let starts = text.match_indices(VERSION).filter(|(at, _)| !is_in_value(*at));
    let runs = starts.take(STARTS_MAX).filter_map(|(at, _)| {
        let before = &text[previous..at];
        let target = read_run(&text[at..], before)?;
        previous = at;
        let listed_task = count.and_then(|_| before.strip_suffix('/')?.rsplit('/').next());
        // The later runs of a link for all tasks share the address of the first.
        if listed_task.is_none() || before.contains('#') {
            // A line break in the fragment must not hide the address.
            let end = declared_counts(before).next_back().map_or(before.len(), |(_, at)| at);
            address = Link::at(&before[..end], Target::NoAnswers);
        }
        Some(Link {
            target,
            task: listed_task.map(String::from).or_else(|| task_of(before)),
            ..address.clone()
        })
    });
    let scenarios = systems.iter().filter_map(|(slug, _)| find_scenario(&text, slug));
    // HTML has each link twice: as the address and as the text.
    let mut links: Vec<_> = runs.chain(scenarios).take(2 * ROW_LINKS_MAX + 1).collect();
    let target = count.and_then(|(count, _)| missing_answers(&links, count));
    links.extend(target.zip(count).map(|(target, (_, at))| Link::at(&text[..at], target)));
    // Another student's link in the same text may hold no run.
    for (count, at) in declared_counts(&text).take(2 * ROW_LINKS_MAX) {
        let link = missing_answers(&[], count).map(|target| Link::at(&text[..at], target));
        let is_new =
            |link: &Link| link.student.is_some() && links.iter().all(|own| own.student != link.student);
        links.extend(link.filter(is_new));
    }
    links
}

/// Returns the number of answers that a link for all tasks declares, and the offset of its `#`, if the text has such a link.
fn declared_count(text: &str) -> Option<(usize, usize)> {
    // Of equal counts the first is taken, since a link's text in HTML may be a shortened copy of its address.
    declared_counts(text)
        .rev()
        .max_by_key(|(count, _)| *count)
        .or_else(|| Some((split_payload(text.strip_prefix(hand_in::PREFIX)?).0.parse().ok()?, 0)))
}

/// Returns the number of answers that each link for all tasks declares, with the offset of its `#`.
fn declared_counts(text: &str) -> impl DoubleEndedIterator<Item = (usize, usize)> {
    text.match_indices('#').filter_map(|(at, _)| {
        Some((split_payload(text[at + 1..].strip_prefix(hand_in::PREFIX)?).0.parse().ok()?, at))
    })
}

/// Removes the line breaks within each `/v1.`.
fn with_whole_versions(text: &str) -> String {
    let parts = text.split('/').map(|part| {
        let rest = VERSION.chars().try_fold(part, |rest, letter| skip_break(rest).strip_prefix(letter));
        rest.map_or_else(|| part.into(), |rest| format!("{VERSION}{rest}"))
    });
    parts.collect::<Vec<String>>().join("/")
}

/// Returns what stands for the absent runs of a link that declares `count` answers, if it has none or has lost some.
fn missing_answers(links: &[Link], count: usize) -> Option<Target> {
    if count == 0 {
        return Some(Target::NoAnswers);
    }
    let found = distinct(links).iter().filter(|link| link.is_work()).count();
    (found < count)
        .then(|| Target::Damaged { text: hand_in::PREFIX.into(), error: hand_in::miscounted(found, count) })
}

/// Returns the different links, up to one more than [`ROW_LINKS_MAX`].
pub(super) fn distinct<'a>(links: impl IntoIterator<Item = &'a Link>) -> Vec<Link> {
    let mut distinct: Vec<Link> = vec![];
    for link in links {
        let is_same = |own: &&mut Link| {
            own.target == link.target
                && (own.task == link.task || own.task.is_none() || link.task.is_none())
                && (own.student == link.student || own.student.is_none() || link.student.is_none())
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
    if distinct.iter().all(Link::is_work) {
        return distinct;
    }
    let whole = Vec::from_iter(distinct.iter().filter_map(|link| match &link.target {
        Target::Run(run) => Some(run.to_link()),
        Target::Reply(reply) => Some(reply.to_link()),
        _ => None,
    }));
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
            // An id or a name may contain `#` and `v1.` too.
            cell.match_indices(start).map(|(at, _)| at).find(|at| {
                let (before, after) = (&cell[..*at], &cell[at + start.len()..]);
                match start {
                    VERSION => is_run_start(before, split_payload(after).0),
                    "#" => {
                        after.starts_with(VERSION)
                            || after.starts_with(hand_in::PREFIX)
                            || after.starts_with(char::is_lowercase)
                                && !before.ends_with(char::is_alphanumeric)
                    }
                    _ => true,
                }
            })
        })
        .min()
    else {
        return cell;
    };
    let words = cell[..start].trim_end_matches(|letter: char| !letter.is_whitespace());
    words.trim_end_matches(|letter: char| letter.is_whitespace() || ":-–|".contains(letter))
}

/// Reads the link at the start of `text`. Returns `None` if that is no link after all.
fn read_run(text: &str, before: &str) -> Option<Target> {
    let (first, mut rest) = split_payload(&text[VERSION.len()..]);
    let mut link = format!("{VERSION}{first}");
    let error = match decode(&link, JOINED_CHARS_MAX) {
        Ok(target) => return Some(target),
        Err(error) => error,
    };
    for _ in 1..PIECES_MAX {
        let (piece, after) = split_payload(skip_break(rest));
        if piece.is_empty() {
            break;
        }
        link += piece;
        rest = after;
        if let Ok(target) = decode(&link, JOINED_MARKS_MAX) {
            return Some(target);
        }
    }
    is_run_start(before, first)
        .then(|| Target::Damaged { text: format!("{VERSION}{first}"), error: error.to_string() })
}

/// Returns whether a `v1.` between `before` and `payload` looks like the start of a link, even a damaged one.
fn is_run_start(before: &str, payload: &str) -> bool {
    before.ends_with('#') || payload.len() >= BARE_CHARS_MIN && !ends_in_word(before)
}

/// Returns whether a text ends within a word or an address, as it does before the `v1.` of `srv1.example.org`.
fn ends_in_word(text: &str) -> bool {
    text.ends_with(|letter: char| letter.is_alphanumeric() || "/.@".contains(letter))
}

/// Decodes a link, dropping up to `extra_max` trailing characters if necessary.
fn decode(link: &str, extra_max: usize) -> Result<Target, LinkError> {
    let exactly = |link: &str| {
        Reply::from_link(link)
            .map_or_else(|| Recipe::from_link(link).map(Target::Run), |reply| Ok(Target::Reply(reply)))
    };
    exactly(link).or_else(|error| {
        (0..link.len()).rev().take(extra_max).find_map(|end| exactly(&link[..end]).ok()).ok_or(error)
    })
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
        Some(Link { origin: Origin::default(), ..Link::at(before, Target::Scenario(address)) })
    })
}
