//! Builds the space-time diagram: who sent what to whom, and when.

use super::steps::end_by;
use super::{Session, StatusSpan};
use crate::base::time::Time;
use crate::kernel::trace::Effect;
use crate::view::{MarkKind, SpaceTime, SpaceTimeEvent, SpaceTimeSpan, Stroke, StrokeEnd};

/// Number of steps before the window that are searched for the sends of messages that end in it.
const EARLIER_STEPS: u64 = 1_000;

impl Session {
    /// Returns the space-time diagram of the current branch between two times, with at most `messages_max` messages.
    pub fn space_time(&mut self, from: Time, to: Time, strokes_max: usize) -> SpaceTime {
        let last = self.step_at(to);
        let first = self.step_at(from).saturating_sub(EARLIER_STEPS).max(1);
        // Cache one more step, so that the next call can find the window's edges without a replay.
        self.record(first, last + 1);
        // Messages are numbered in the order of sending, so this stays sorted by id.
        let mut strokes: Vec<Stroke> = vec![];
        let mut diagram = SpaceTime::default();
        for step in first..=last {
            let Some((record, effects)) = self.store.get(step) else { continue };
            let me = record.node;
            if let Some((id, end)) = end_by(record, step)
                && let Ok(at) = strokes.binary_search_by_key(&id, |stroke| stroke.message)
            {
                strokes[at].end = end;
            }
            let mut mark = None;
            for effect in effects.all {
                match effect {
                    Effect::Sent { message, to, kind, arrives_at } => {
                        // In a `Duplicate` command no node acts, but the copy is drawn from the original sender.
                        let Some(from) = me.or_else(|| {
                            self.world.kernel().find_flight(*message).map(|(_, flight)| flight.from)
                        }) else {
                            continue;
                        };
                        let end = StrokeEnd::InFlight { arrives_at: *arrives_at };
                        let (message, to, kind, sent_at) = (*message, *to, *kind, record.at);
                        strokes.push(Stroke { message, kind, from, to, sent_at, sent_step: step, end });
                    }
                    Effect::Marked(kind) => {
                        mark = Some(mark.map_or(*kind, |other: MarkKind| other.min(*kind)))
                    }
                    Effect::Because | Effect::Invoked(_) | Effect::Returned(_) => {}
                }
            }
            if let Some(node) = me.filter(|_| record.at >= from) {
                diagram.dots.push(SpaceTimeEvent {
                    step,
                    at: record.at,
                    node,
                    kind: self.step_view_kind(step),
                    mark,
                });
            }
        }
        strokes.retain(|stroke| match stroke.end {
            StrokeEnd::InFlight { .. } => true,
            StrokeEnd::Delivered { at, .. } | StrokeEnd::Lost { at, .. } => at >= from,
        });
        diagram.strokes = strokes;
        if diagram.strokes.len() > strokes_max {
            diagram.cut_short = true;
            diagram.strokes.drain(..diagram.strokes.len() - strokes_max);
        }
        diagram.spans =
            self.current_branch().spans.iter().filter_map(|span| span_between(span, from, to)).collect();
        diagram
    }

    fn step_view_kind(&self, step: u64) -> crate::view::StepKind {
        self.store.get(step).map_or(crate::view::StepKind::Hand, |(record, _)| self.step_kind(record))
    }
}

fn span_between(span: &StatusSpan, from: Time, to: Time) -> Option<SpaceTimeSpan> {
    let until = span.until.map(|(_, at)| at);
    let touches = span.from.1 <= to && until.is_none_or(|until| until >= from);
    touches.then_some(SpaceTimeSpan { node: span.node, status: span.status, from: span.from.1, until })
}
