//! A count in a figure's conclusion is a count of what the screen draws.

use playground_core::view::Frame;
use playground_core::view::figure::grid::{Grid, GridCell};
use playground_core::view::figure::intervals::{Bar, BarKind, Intervals};
use playground_core::view::figure::sequence::{Band, Fault, Row, Sequence, Tally};
use playground_core::view::figure::sets::Sets;
use playground_core::view::figure::strip::LogStrip;
use playground_core::view::figure::{Figure, FigureBody};

/// A count and its total or threshold: `(2, 3)` for `2 of 3`.
type Share = (usize, usize);

/// Returns the figure's sets.
pub(super) const fn sets_of(figure: &Figure) -> Option<&Sets> {
    match &figure.body {
        FigureBody::Sets(sets) => Some(sets),
        _ => None,
    }
}

/// Each `k of n` in a conclusion can be counted in a figure, or stands on a node's card. A warning may count what happened earlier.
pub(super) fn count_without_cells(frame: &Frame, figures: &[Figure]) -> Option<String> {
    let counters = frame.cards().flat_map(|card| &card.counters);
    let mut drawn = Vec::from_iter(counters.map(|counter| (counter.count, counter.needed)));
    drawn.extend(figures.iter().flat_map(drawn_shares));
    figures.iter().filter(|figure| !figure.is_harmful).find_map(|figure| {
        let (count, of) = stated_shares(&figure.conclusion).find(|share| !drawn.contains(share))?;
        Some(format!("nothing shows {count} of {of} in “{}”", figure.conclusion))
    })
}

/// If a replica's log calls an entry “prepared” or “executed”, the replica's lane in the diagram shows that state too.
pub(super) fn lane_unlike_its_log(figure: &Figure) -> Option<String> {
    let (FigureBody::Sequence(sequence), Some(strip)) = (&figure.body, &figure.strip) else { return None };
    let states = Vec::from_iter(sequence.rows.iter().filter_map(|row| Some(row.outcome.as_ref()?.state)));
    sequence.rows.iter().filter(|row| row.fault != Some(Fault::Byzantine)).find_map(|row| {
        let state = entry_in_focus(strip, &row.name)?.note.as_str();
        (states.contains(&state) && row.outcome.as_ref().is_none_or(|outcome| outcome.state != state))
            .then(|| format!("the log of {} says “{state}”, but its lane does not", row.name))
    })
}

/// A read can miss a value only if a whole read quorum lacks the value.
pub(super) fn missable_without_enough_stale_replicas(figure: &Figure) -> Option<String> {
    let sets = sets_of(figure).filter(|_| figure.conclusion.contains("can miss"))?;
    let (read_size, _) = stated_shares(&figure.conclusion).next()?;
    let lacking = sets.elements.iter().filter(|element| element.is_behind || element.value == "–").count();
    (lacking < read_size).then(|| format!("{lacking} replicas lack the value in “{}”", figure.conclusion))
}

/// Returns each `k of n` and `k of the n` in `text`.
fn stated_shares(text: &str) -> impl Iterator<Item = Share> {
    text.match_indices(" of ").filter_map(|(at, of)| {
        let count = text[..at].rsplit([' ', '(']).next()?;
        let total = text[at + of.len()..].trim_start_matches("the ").split([' ', ',', ':', ';']).next()?;
        Some((count.parse().ok()?, total.trim_end_matches('.').parse().ok()?))
    })
}

fn drawn_shares(figure: &Figure) -> Vec<Share> {
    match &figure.body {
        FigureBody::Sequence(sequence) => sequence_shares(sequence, figure.strip.as_ref()),
        FigureBody::Grid(grid) => grid_shares(grid),
        FigureBody::Intervals(intervals) => interval_shares(intervals),
        FigureBody::Ring(ring) => shares_by_look(&Vec::from_iter(ring.items.iter().map(|(_, cell)| cell))),
        FigureBody::Queue(queue) => {
            vec![(queue.requests.iter().filter(|request| request.is_abandoned).count(), queue.requests.len())]
        }
        _ => sets_of(figure).map_or_else(Vec::new, set_shares),
    }
}

/// Returns what a quorum figure shows: a quorum's members of its required size, that size of N, and the up-to-date replicas of N.
fn set_shares(sets: &Sets) -> Vec<Share> {
    // Stand-ins follow the N replicas.
    let all = sets.rule.numbers.rsplit(' ').next().unwrap().parse().unwrap();
    let sizes = sets.sets.iter().flat_map(|set| [(set.members.len(), set.needed), (set.needed, all)]);
    let up_to_date = sets.elements[..all].iter().filter(|element| !element.is_behind).count();
    // A faulty variant reads from one replica, whatever R is.
    sizes.chain([(up_to_date, all), (1, all)]).collect()
}

/// Returns each tally of messages, and three counts of correct replicas: those with each outcome, those that have completed the
/// furthest phase, and those that have sent a message in the latest phase.
fn sequence_shares(sequence: &Sequence, strip: Option<&LogStrip>) -> Vec<Share> {
    let has_log = |row: &Row| strip.is_some_and(|strip| strip.rows.iter().any(|log| log.name == row.name));
    let rows = sequence.rows.iter().enumerate();
    let replicas =
        Vec::from_iter(rows.filter(|(_, row)| has_log(row) && row.fault != Some(Fault::Byzantine)));
    let count =
        |passes: &dyn Fn(usize, &Row) -> bool| replicas.iter().filter(|(at, row)| passes(*at, row)).count();
    let needed = |band: &Band| band.threshold.map_or(0, |threshold| threshold.needed);
    let state = |row: &Row| row.outcome.as_ref().map(|outcome| outcome.state);
    let completed = sequence.bands().map(|band| {
        let is_complete = |tally: &Tally| !matches!(tally, Tally::Count(count) if *count < needed(band));
        count(&|at, _| band.tallies.iter().any(|(row, tally)| *row == at && is_complete(tally)))
    });
    let senders =
        sequence.bands().map(|band| count(&|at, _| band.arrows.iter().any(|arrow| arrow.from == at)));
    let outcomes = replicas.iter().filter_map(|(_, row)| state(row));
    let counts = (outcomes.map(|outcome| count(&|_, row| state(row) == Some(outcome))))
        .chain(completed.filter(|count| *count > 0).last())
        .chain(senders.filter(|count| *count > 0).last());
    let tallies = sequence.bands().flat_map(|band| {
        band.tallies.iter().filter_map(|(_, tally)| match tally {
            Tally::Count(count) => Some((*count, needed(band))),
            _ => None,
        })
    });
    counts.map(|count| (count, replicas.len())).chain(tallies).collect()
}

/// Returns, for rows with one topic such as “grants”, the size of a majority and how many rows now show the same bar.
fn interval_shares(intervals: &Intervals) -> Vec<Share> {
    let is_current = |bar: &&Bar| bar.kind == BarKind::Fact && bar.to.is_none_or(|to| to > intervals.now);
    let shares = intervals.rows.chunk_by(|one, other| one.topic == other.topic).flat_map(|rows| {
        let facts = Vec::from_iter(rows.iter().filter_map(|row| row.bars.iter().rfind(is_current)));
        let counts =
            facts.iter().map(|bar| facts.iter().filter(|own| own.short_label == bar.short_label).count());
        Vec::from_iter(counts.chain([rows.len() / 2 + 1]).map(|count| (count, rows.len())))
    });
    shares.collect()
}

fn entry_in_focus<'a>(strip: &'a LogStrip, name: &str) -> Option<&'a GridCell> {
    let row = strip.rows.iter().find(|row| row.name == name)?;
    row.entries.iter().find(|(number, _)| Some(*number) == strip.focus).map(|(_, cell)| cell)
}

/// Returns, for each column and each cell style, how many of the column's cells have that style.
fn grid_shares(grid: &Grid) -> Vec<Share> {
    let cells = || grid.rows.iter().flat_map(|row| &row.cells);
    let column = |index| Vec::from_iter(cells().filter(|(own, _)| *own == index).map(|(_, cell)| cell));
    (0..grid.columns.len()).flat_map(|index| shares_by_look(&column(index))).collect()
}

/// Returns how many of `cells` have each look, and how many do not.
fn shares_by_look(cells: &[&GridCell]) -> Vec<Share> {
    let counts = cells.iter().map(|cell| cells.iter().filter(|other| other.look == cell.look).count());
    counts.flat_map(|count| [count, cells.len() - count]).map(|count| (count, cells.len())).collect()
}
