//! The past of a run, as input to a protocol's overview panels.

use crate::base::quantity::Unit;
use crate::base::time::Time;
use crate::kernel::trace::Milestone;
use crate::view::{Axis, Curve, CutLink, Kept, Mark, Panel, SpanRow, SpansView, Stretch, Tint};

/// Maximum number of level changes in a curve. The latest are shown.
const CURVE_CHANGES_MAX: usize = 150;
/// Maximum number of level changes shown as spans. More would be too narrow to read.
const SPAN_CHANGES_MAX: usize = 24;

/// A run up to its current step.
#[derive(Debug, Clone, Copy)]
pub struct SoFar<'a> {
    /// The marks so far. In a very long run they are thinned.
    pub marks: &'a [Mark],
    /// The current simulated time.
    pub now: Time,
    /// The number of messages sent, by kind.
    pub sent: &'a [u32],
    /// Proposals, decisions and message payload counts.
    pub milestones: &'a [Milestone],
    /// The links that are cut now.
    pub cuts: &'a [CutLink],
    pub(super) levels: &'a [Level],
}

/// A change of `Views::level`.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Level {
    pub(super) step: u64,
    pub(super) at: Time,
    pub(super) value: u64,
}

impl SoFar<'_> {
    /// Returns the latest changes of `Views::level` as a step curve over time that ends
    /// now. Early in a very long run the curve is empty, because the oldest changes are discarded.
    pub fn curve(&self, label: &str) -> Curve {
        let shown = &self.levels[self.levels.len().saturating_sub(CURVE_CHANGES_MAX)..];
        let ends = shown.iter().skip(1).map(|next| next.at).chain([self.now]);
        let mut points = vec![];
        for (level, end) in shown.iter().zip(ends) {
            points.extend([level.at, end].map(|at| (at.us() as i64 * 1_000, level.value as i64 * 1_000)));
        }
        Curve { label: label.into(), is_theory: false, points }
    }

    /// Returns the latest changes of `Views::level` as time spans, one row per label.
    /// `meaning` maps a row index and a level to the text and tint of a span, or to `None` for a gap in that row.
    pub fn spans(
        &self,
        title: &'static str,
        labels: Vec<String>,
        meaning: &dyn Fn(usize, u64) -> Option<(&'static str, Tint)>,
    ) -> Panel {
        let shown = &self.levels[self.levels.len().saturating_sub(SPAN_CHANGES_MAX)..];
        let place = |at: Time| at.us() as i64 * 1_000;
        let row = |(row, label)| {
            let (mut spans, mut before) = (Vec::<Stretch>::new(), None);
            for (level, end) in shown.iter().zip(shown.iter().skip(1).map(|next| next.at).chain([self.now])) {
                let (means, from, to) = (meaning(row, level.value), place(level.at), place(end));
                match (means, spans.last_mut()) {
                    (Some(_), Some(last)) if means == before => last.to = to,
                    (Some((word, tint)), _) => spans.push(Stretch { from, to, text: word.into(), tint }),
                    (None, _) => {}
                }
                before = means;
            }
            SpanRow { label, spans }
        };
        let (axis, now) = (Axis::new("true time", Unit::Micros), Some(place(self.now)));
        let rows = labels.into_iter().enumerate().map(row).collect();
        Panel::Spans(SpansView { title, kept: Kept::Volatile, axis, now, rows })
    }
}
