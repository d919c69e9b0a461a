//! The events of an excerpt in columns, and their logical clocks.

use crate::Font;
use playground_engine::protocol::Meta;
use playground_engine::time::{MS, Time};
use playground_engine::trace::MarkKind;
use playground_engine::view::{ExcerptMessage, Mark, MarkLabel, RunExcerpt, StepKind, StrokeEnd};
use std::collections::{BTreeMap, BTreeSet};

/// The steps of one column are at most this far apart, in microseconds, so that its time label is about right for all.
const COLUMN_SPAN_US: u64 = 10 * MS;

/// The logical clock that is written beside each event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Stamps {
    /// No clock.
    #[default]
    None,
    /// The Lamport time.
    Lamport,
    /// The vector time.
    Vector,
}

/// Something that happened at a node.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Event {
    /// The step at which the event happened; 0 for the messages that a node sends at start-up.
    pub step: u64,
    /// Index of the node.
    pub row: usize,
    /// The kind of milestone that this event represents, if any, such as an election or a decision.
    pub mark: Option<MarkKind>,
    /// The event's logical timestamp, as text. Empty if timestamps are switched off, or for a fault, since the node itself does not act.
    pub stamp: String,
}

/// An excerpt whose steps are assigned to columns. Later steps are never further left, and a message always points right.
#[derive(Debug, PartialEq)]
pub struct Ordered {
    /// The steps and messages.
    pub(super) excerpt: RunExcerpt,
    /// The events, oldest first.
    pub(super) events: Vec<Event>,
    /// The time of each column's first step.
    pub(super) column_times: Vec<Time>,
    /// The width of the widest stamp.
    pub(super) stamp_width: f64,
    /// The column of each step, beginning with the step before the excerpt.
    columns: Vec<usize>,
    /// The steps whose marks a program has labelled, in ascending order.
    labels: Vec<(u64, MarkLabel)>,
}

impl Ordered {
    /// Orders the steps of a run of `rows` nodes.
    pub fn new(excerpt: RunExcerpt, rows: usize, stamps: Stamps) -> Self {
        let ended: BTreeMap<u64, &ExcerptMessage> =
            excerpt.messages.iter().filter_map(|message| Some((end_step(message)?, message))).collect();
        let phase_starts: BTreeSet<u64> = excerpt.phases.iter().map(|phase| phase.from).collect();
        let (mut columns, mut column_times) = (vec![0], vec![excerpt.since_at]);
        let (mut first_in_column, mut busy) = (excerpt.since, BTreeSet::new());
        for step in &excerpt.steps {
            let node = step.node.filter(|_| step.kind != StepKind::Dropped);
            let needs_column = column_times.len() == 1
                || node.is_some_and(|node| busy.contains(&node))
                || ended.get(&step.step).is_some_and(|message| message.sent_step >= first_in_column)
                || phase_starts.contains(&step.step)
                || node.is_some()
                    && column_times.last().is_some_and(|at| step.at.since(*at) > COLUMN_SPAN_US);
            if needs_column {
                column_times.push(step.at);
                first_in_column = step.step;
                busy.clear();
            }
            busy.extend(node);
            columns.push(column_times.len() - 1);
        }
        let events = events(&excerpt, &ended, rows, stamps);
        let stamp_width = events.iter().map(|event| Font::SMALL.width(&event.stamp)).fold(0.0, f64::max);
        Self { excerpt, events, column_times, stamp_width, columns, labels: vec![] }
    }

    /// Draws the events with the shapes and names that a program has given to `marks`.
    #[must_use]
    pub fn labelled(self, marks: &[Mark]) -> Self {
        let labels = marks.iter().filter_map(|mark| Some((mark.step, mark.label.clone()?)));
        Self { labels: labels.collect(), ..self }
    }

    /// Returns the label of an event's mark.
    pub(super) fn label(&self, meta: &Meta, event: &Event) -> Option<MarkLabel> {
        let kind = event.mark?;
        Some(match self.labels.binary_search_by_key(&event.step, |(step, _)| *step) {
            Ok(index) if matches!(kind, MarkKind::Turn | MarkKind::Operation) => self.labels[index].1.clone(),
            _ => MarkLabel { shape: kind, name: meta.mark_words(kind)[0].into() },
        })
    }

    /// Gives each step a column of its own.
    pub(super) fn by_step(excerpt: RunExcerpt, rows: usize) -> Self {
        let column_times: Vec<_> =
            [excerpt.since_at].into_iter().chain(excerpt.steps.iter().map(|step| step.at)).collect();
        Self {
            columns: (0..column_times.len()).collect(),
            column_times,
            ..Self::new(excerpt, rows, Stamps::None)
        }
    }

    /// Returns the column of a step, or of the nearest step of the excerpt.
    pub(super) fn column(&self, step: u64) -> usize {
        self.columns[self.index(step)]
    }

    /// Returns the time of a step, or of the nearest step of the excerpt.
    pub(super) fn time(&self, step: u64) -> Time {
        self.index(step).checked_sub(1).map_or(self.excerpt.since_at, |index| self.excerpt.steps[index].at)
    }

    /// Returns the number of columns to draw. Messages that are still in flight get one more.
    pub(super) fn column_count(&self) -> usize {
        self.column_times.len()
            + usize::from(self.excerpt.messages.iter().any(|message| end_step(message).is_none()))
    }

    /// Returns the first and the last step of `count` columns.
    pub(super) fn steps_in(&self, first: usize, count: usize) -> (u64, u64) {
        let step = |column| self.excerpt.since + self.columns.partition_point(|other| *other < column) as u64;
        (step(first), step(first + count).saturating_sub(1))
    }

    fn index(&self, step: u64) -> usize {
        step.saturating_sub(self.excerpt.since).min(self.excerpt.steps.len() as u64) as usize
    }
}

/// Returns the step in which a message was delivered or lost.
pub(super) const fn end_step(message: &ExcerptMessage) -> Option<u64> {
    match message.end {
        StrokeEnd::InFlight { .. } => None,
        StrokeEnd::Delivered { step, .. } | StrokeEnd::Lost { step, .. } => Some(step),
    }
}

/// Returns the events with their stamps. Every event adds 1, and a delivery first takes the maximum with the sending event.
fn events(
    excerpt: &RunExcerpt,
    ended: &BTreeMap<u64, &ExcerptMessage>,
    rows: usize,
    stamps: Stamps,
) -> Vec<Event> {
    let sends: BTreeSet<(u64, usize)> =
        excerpt.messages.iter().map(|it| (it.sent_step, it.from.index())).collect();
    let starts = sends.iter().filter(|(step, _)| *step == 0 && excerpt.since == 0);
    let starts = starts.map(|(_, row)| (0, *row, None, true));
    let steps = excerpt.steps.iter().filter(|step| step.kind != StepKind::Dropped).filter_map(|step| {
        let row = step.node?.index();
        let acts =
            !matches!(step.kind, StepKind::Fault | StepKind::Hand) || sends.contains(&(step.step, row));
        Some((step.step, row, step.mark, acts))
    });
    // A Lamport clock is a vector of one counter that all nodes advance.
    let size = if stamps == Stamps::Vector { rows } else { 1 };
    let (mut clocks, mut sent) = (vec![vec![0_u32; size]; rows], BTreeMap::<_, Vec<u32>>::new());
    let events = starts.chain(steps).filter(|(_, row, ..)| *row < rows).map(|(step, row, mark, acts)| {
        if !acts || stamps == Stamps::None {
            return Event { step, row, mark, stamp: String::new() };
        }
        let clock = &mut clocks[row];
        let received =
            ended.get(&step).and_then(|message| sent.get(&(message.sent_step, message.from.index())));
        for (own, other) in clock.iter_mut().zip(received.into_iter().flatten()) {
            *own = (*own).max(*other);
        }
        clock[row.min(size - 1)] += 1;
        sent.insert((step, row), clock.clone());
        let counts = clock.iter().map(u32::to_string).collect::<Vec<_>>().join(",");
        Event {
            step,
            row,
            mark,
            stamp: if stamps == Stamps::Vector { format!("[{counts}]") } else { counts },
        }
    });
    events.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_core::registry::find;

    fn stamps_of(stamps: Stamps) -> Vec<String> {
        let mut session = find("clocks").unwrap().scenario("answer-first").unwrap().session;
        session.seek(8);
        Ordered::new(session.excerpt(0, 8), 3, stamps).events.into_iter().map(|event| event.stamp).collect()
    }

    #[test]
    fn stamps_follow_the_messages() {
        assert_eq!(stamps_of(Stamps::Lamport), ["1", "2", "3", "4", "4", "5"]);
        assert_eq!(
            stamps_of(Stamps::Vector),
            ["[1,0,0]", "[1,1,0]", "[1,2,0]", "[2,2,0]", "[1,2,1]", "[1,2,2]"]
        );
    }
}
