//! Quorums of replicas that fail independently: how often a quorum is up, and whether quorums overlap.

mod question;
mod read;

pub use read::read;

use super::{Cell, GivenState, distinct};
use crate::{Evidence, Row};

/// Up to this number of replicas, the table has a row for every size of quorum.
const ALL_SIZES_MAX: usize = 9;
/// The probability that a replica is down, unless the text states one.
const DEFAULT_DOWN: f64 = 0.01;
const YEAR_S: f64 = 365.0 * 24.0 * 3_600.0;

/// Replicas, and the sizes of their quorums.
#[derive(Debug, Clone, PartialEq)]
#[non_exhaustive]
pub struct Quorums {
    /// The number of replicas.
    pub replicas: usize,
    /// The choices of R and W.
    pub choices: Vec<Choice>,
    /// Further sizes that the text asks about.
    pub others: Vec<usize>,
    /// The probability that one replica is down, if the text states it.
    pub down: Option<f64>,
    /// What the reader assumed or left out, in sentences.
    pub notes: Vec<String>,
}

/// The sizes of a read quorum and a write quorum, as far as the text states them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub struct Choice {
    /// The number of replicas that a read needs.
    pub read: Option<usize>,
    /// The number of replicas that a write needs.
    pub write: Option<usize>,
}

impl Quorums {
    /// Returns the probability that fewer than `needed` replicas are up.
    pub fn unavailability(&self, needed: usize) -> f64 {
        // `chances[k]` is the probability that exactly k of the replicas so far are up.
        let (mut chances, down) = (vec![1.0], self.down.unwrap_or(DEFAULT_DOWN));
        for _ in 0..self.replicas {
            let if_down = chances.iter().map(|chance| chance * down).chain([0.0]);
            let if_up = [0.0].into_iter().chain(chances.iter().map(|chance| chance * (1.0 - down)));
            chances = if_down.zip(if_up).map(|(down, up)| down + up).collect();
        }
        chances[..needed].iter().sum::<f64>().min(1.0)
    }

    /// Returns the table of the sizes, with the answers.
    pub fn state(&self) -> GivenState {
        let count = self.replicas;
        let named = self.choices.iter().flat_map(|choice| {
            let sizes = [("Reads are available", choice.read), ("Writes are available", choice.write)];
            sizes.into_iter().filter_map(|(title, size)| Some((self.title(choice, title), size?)))
        });
        let mut asked = Vec::from_iter(named);
        asked.extend(self.others.iter().map(|size| (format!("At least {size} of {count} are up"), *size)));
        let sizes: Vec<usize> = if count <= ALL_SIZES_MAX {
            (1..=count).collect()
        } else {
            distinct(asked.iter().map(|(_, size)| *size))
        };
        let cells = |size: &usize| {
            let chance = self.unavailability(*size);
            [format!("{size} of {count}"), availability(chance), duration(chance * YEAR_S)]
                .map(Cell::plain)
                .into()
        };
        let row = |(title, size): (String, usize)| {
            let chance = self.unavailability(size);
            let reason = format!(
                "{size} of {count} must be up, so {} may be down. More are down with the probability {}, by the binomial distribution.",
                count - size,
                probability(chance)
            );
            let line = sizes.binary_search(&size).unwrap_or_default();
            Row::new(title, availability(chance), reason).showing(Evidence::Cells(vec![(line, 0), (line, 1)]))
        };
        let overlaps = self
            .choices
            .iter()
            .flat_map(|choice| self.smallest_row(choice).into_iter().chain(self.overlap_rows(choice)));
        let mut rows = Vec::from_iter(overlaps);
        // A text without a probability asks mainly about the overlap.
        let place = if self.down.is_some() { 0 } else { rows.len() };
        rows.splice(place..place, asked.into_iter().map(row));
        let each = availability(self.down.unwrap_or(DEFAULT_DOWN));
        let premise = match self.down {
            Some(_) => format!("Each replica is up {each} of the time"),
            None => {
                format!("Without a line such as “up 95%”, each replica is taken to be up {each} of the time")
            }
        };
        GivenState {
            headings: vec![
                "needed".into(),
                format!("available, if each is up {each}"),
                "down in a year".into(),
            ],
            table: sizes.iter().map(cells).collect(),
            rows,
            notes: [
                &[format!("{premise}, independently of the others. Partitions are left out.")],
                &self.notes[..],
            ]
            .concat(),
        }
    }

    /// Returns the title of a row about a choice. It names the choice if there are several.
    fn title(&self, choice: &Choice, title: &str) -> String {
        let sizes = [("R", choice.read), ("W", choice.write)]
            .into_iter()
            .filter_map(|(name, size)| Some(format!("{name} = {}", size?)));
        if self.choices.len() > 1 {
            format!("{title} ({})", Vec::from_iter(sizes).join(", "))
        } else {
            title.into()
        }
    }

    /// If a choice has only one size, returns the least other size with which reads and writes overlap.
    fn smallest_row(&self, choice: &Choice) -> Option<Row> {
        let (wanted, given, size) = match (choice.read, choice.write) {
            (None, Some(size)) => ("R", "W", size),
            (Some(size), None) => ("W", "R", size),
            _ => return None,
        };
        let (count, least) = (self.replicas, self.replicas + 1 - size);
        let reason = format!(
            "Each read overlaps each write if R + W exceeds N = {count}. With {given} = {size}, that needs {wanted} ≥ {least}."
        );
        Some(Row::new(
            self.title(choice, &format!("Smallest {wanted} for an overlap")),
            least.to_string(),
            reason,
        ))
    }

    fn overlap_rows(&self, choice: &Choice) -> impl Iterator<Item = Row> {
        let pairs = [
            ("Each read overlaps each write", "R + W", choice.read.zip(choice.write)),
            ("Any two writes overlap", "W + W", choice.write.zip(choice.write)),
        ];
        pairs.into_iter().filter_map(|(title, formula, sizes)| {
            let (sum, count) = (sizes.map(|(one, other)| one + other)?, self.replicas);
            let reason = if sum > count {
                format!("{formula} = {sum} exceeds N = {count}, so the two quorums share at least {} of the replicas.", sum - count)
            } else {
                format!("{formula} = {sum} does not exceed N = {count}, so the two quorums can have no replica in common.")
            };
            Some(Row::yes_or_no(self.title(choice, title), sum > count, reason))
        })
    }
}

/// Writes the complement of an unavailability in percent, with the decimals that show three digits of the nearer of 0% and 100%.
fn availability(unavailability: f64) -> String {
    let nearest = unavailability.min(1.0 - unavailability);
    let mut limits = std::iter::successors(Some(0.1), |limit| Some(limit / 10.0)).take(10);
    match limits.position(|limit| nearest >= limit) {
        Some(zeros) => trimmed(format!("{:.*}", zeros + 1, 100.0 * (1.0 - unavailability))) + "%",
        None if unavailability == 0.0 => "100%".into(),
        None if unavailability == 1.0 => "0%".into(),
        None if unavailability < 0.5 => "over 99.99999999%".into(),
        None => "under 0.00000001%".into(),
    }
}

fn probability(chance: f64) -> String {
    if chance == 0.0 || chance >= 0.01 { trimmed(format!("{chance:.4}")) } else { format!("{chance:.2e}") }
}

fn duration(seconds: f64) -> String {
    let units = [(86_400.0, "days"), (3_600.0, "hours"), (60.0, "minutes"), (1.0, "seconds")];
    let unit = units.into_iter().find(|(length, _)| seconds >= *length);
    unit.map_or("under a second".into(), |(length, name)| format!("{:.1} {name}", seconds / length))
}

/// Removes the zeros at the end of a number with decimals.
fn trimmed(number: String) -> String {
    number.trim_end_matches('0').trim_end_matches('.').into()
}
