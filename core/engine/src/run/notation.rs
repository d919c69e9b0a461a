//! The parts of a picture that a tour hides until its text has named them.

use crate::view::Frame;
use crate::view::figure::sets::SizeRule;
use crate::view::figure::{Figure, FigureBody};

/// A part of the picture that means nothing to a newcomer. See `Tour::notation`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Notation {
    /// The system's figures, which leaves only the topology.
    Figures,
    /// Terms, views and ballots, on nodes and log entries.
    Epochs,
    /// The marks, the extra columns and the legend of a figure of logs.
    LogMarks,
    /// The logs and watermarks under a figure.
    LogStrip,
    /// Formulas, such as `2f + 1` and `R + W > N`.
    Formulas,
    /// The labels of the messages that mention the term.
    MessageLabels,
    /// The counts of votes on the nodes.
    Counters,
    /// The details of values in a figure, such as versions and digests.
    Details,
    /// The label of the lower of two sets.
    LowerSet,
}

impl Notation {
    /// Returns whether one can follow the system without this notation.
    pub(super) const fn is_fine(self) -> bool {
        matches!(self, Self::LogMarks | Self::LogStrip | Self::Details)
    }

    /// Removes the notation, whose name is `term`, from the pictures of one step.
    pub(super) fn hide(self, term: &str, figures: &mut Vec<Figure>, frame: &mut Frame) {
        match self {
            Self::Figures => figures.clear(),
            Self::Epochs => frame.cards_mut().for_each(|card| card.epoch = None),
            Self::MessageLabels => {
                let labels = frame.flights.iter_mut().flat_map(|flight| &mut flight.label);
                labels.filter(|label| label.contains(term)).for_each(String::clear);
            }
            Self::Counters => frame.cards_mut().for_each(|card| card.counters.clear()),
            Self::LogMarks | Self::LogStrip | Self::Formulas | Self::Details | Self::LowerSet => {}
        }
        for figure in figures {
            self.hide_in_figure(figure);
        }
    }

    fn hide_in_figure(self, figure: &mut Figure) {
        match (self, &mut figure.body) {
            (Self::Epochs, FigureBody::Logs(logs)) => {
                logs.rows.iter_mut().flat_map(|row| &mut row.entries).for_each(|(_, cell)| cell.note.clear());
            }
            (Self::Epochs, FigureBody::Sequence(sequence)) => {
                for stage in sequence.stages.iter_mut().filter(|stage| !stage.detail.is_empty()) {
                    stage.title = std::mem::take(&mut stage.detail);
                }
            }
            (Self::LogMarks, FigureBody::Logs(logs)) => {
                logs.hides_marks = true;
                logs.fact_titles.clear();
                for row in &mut logs.rows {
                    row.facts.clear();
                    row.is_changed = false;
                }
            }
            (Self::LogStrip, _) => figure.strip = None,
            (Self::Formulas, FigureBody::Sequence(sequence)) => {
                // The title ends with the values of the formulas' symbols, in brackets.
                figure.title.truncate(figure.title.find(" (").unwrap_or(figure.title.len()));
                let bands = sequence.stages.iter_mut().flat_map(|stage| &mut stage.bands);
                bands.flat_map(|band| &mut band.threshold).for_each(|threshold| threshold.formula = None);
            }
            (Self::Formulas, FigureBody::Sets(sets)) => {
                let SizeRule { formula, numbers, meaning, remark } = &mut sets.rule;
                [formula, numbers, meaning, remark].into_iter().for_each(String::clear);
            }
            (Self::Details, FigureBody::Sequence(sequence)) => {
                for meaning in sequence.values.iter_mut().map(|content| &mut content.meaning) {
                    meaning.truncate(meaning.find(',').unwrap_or(meaning.len()));
                }
            }
            (Self::Details, FigureBody::Sets(sets)) => {
                sets.elements.iter_mut().for_each(|element| element.detail.clear());
            }
            (Self::LowerSet, FigureBody::Sets(sets)) => {
                sets.sets[1].name.clear();
            }
            _ => {}
        }
    }
}
