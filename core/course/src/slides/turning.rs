//! Chooses the few [stops](crate::stops) of a run that deserve a click.

use crate::stops;
use playground_engine::session::Session;
use playground_engine::trace::MarkKind;
use playground_engine::view::{StepKind, StepView};
use serde::{Deserialize, Serialize};

/// Maximum number of turning points between two slides of a lesson.
const BETWEEN_SLIDES_MAX: usize = 3;
/// Maximum number of consecutive stops that are examined. After these, only the first mark of each kind is examined.
const STOPS_MAX: usize = 48;
/// The kinds of marks, most important first. Phases come next, and client operations last.
const IMPORTANCE: [MarkKind; 7] = [
    MarkKind::Violation,
    MarkKind::Fault,
    MarkKind::Elected,
    MarkKind::Decided,
    MarkKind::Lost,
    MarkKind::Turn,
    MarkKind::NewTerm,
];

/// A step at which a presentation stops.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TurningPoint {
    /// The step of the run.
    pub step: u64,
    /// What happens in that step, with a full stop.
    pub sentence: String,
}

/// Returns at most three turning points strictly between two steps, in order. The session is left at its current step.
pub fn turning_points(session: &mut dyn Session, after: u64, before: u64) -> Vec<TurningPoint> {
    most_important(session, after, before, BETWEEN_SLIDES_MAX)
}

/// Like [`turning_points`], with at most `count` results. A rule that repeats gives way to every rule that has not been shown.
pub(super) fn most_important(
    session: &mut dyn Session,
    after: u64,
    before: u64,
    count: usize,
) -> Vec<TurningPoint> {
    let present = session.present();
    // A step has marks only once it has been played.
    let before = session.seek(before.min(session.length()));
    let steps = candidates(session, after, before);
    let rules: Vec<String> = steps.iter().map(|step| stops::StepSummary::of(step, None).rule).collect();
    let rank = |index: usize| {
        let step = &steps[index];
        let is_essential = step.marks.contains(&MarkKind::Violation) || step.kind == StepKind::Fault;
        let repeats = rules[..index].iter().filter(|rule| **rule == rules[index]).count();
        (repeats.saturating_sub(usize::from(is_essential)), importance(step), index)
    };
    let ranks: Vec<_> = (0..steps.len()).map(rank).collect();
    let mut points = vec![];
    for (step, rank) in steps.iter().zip(&ranks) {
        if ranks.iter().filter(|other| *other < rank).count() < count {
            points.extend(
                sentence_at(session, step.step).map(|sentence| TurningPoint { step: step.step, sentence }),
            );
        }
    }
    session.seek(present);
    points
}

/// Goes to a step and returns what happens in it; `None` for step 0.
pub(super) fn sentence_at(session: &mut dyn Session, step: u64) -> Option<String> {
    session.seek(step);
    let mut view = session.steps(step..step + 1).pop()?;
    stops::append_other_nodes(&mut view, &stops::others(session));
    Some(format!("{}.", stops::sentence(&view).plain()))
}

/// Returns the stops strictly between two steps. Of several faults in a row only the last is kept, whose picture shows them all.
fn candidates(session: &mut dyn Session, after: u64, before: u64) -> Vec<StepView> {
    let mut steps = vec![];
    session.seek(after.min(before));
    while steps.len() < STOPS_MAX && session.present() < before && stops::next(session, Some(before)) {
        steps.push(session.present());
    }
    let mut kinds = vec![];
    for mark in session.marks() {
        if mark.step > *steps.last().unwrap_or(&after) && !kinds.contains(&mark.kind) {
            kinds.push(mark.kind);
            steps.push(mark.step);
        }
    }
    let mut views: Vec<StepView> = vec![];
    for step in steps.into_iter().filter(|step| *step < before) {
        let Some(view) = session.steps(step..step + 1).pop() else { continue };
        let follows_fault =
            views.last().is_some_and(|last| last.kind == StepKind::Fault && last.step + 1 == step);
        if follows_fault && view.kind == StepKind::Fault {
            views.pop();
        }
        views.push(view);
    }
    views
}

/// Returns a step's place in the order of [`IMPORTANCE`].
fn importance(step: &StepView) -> usize {
    let marked = IMPORTANCE.iter().position(|kind| step.marks.contains(kind));
    marked.unwrap_or(IMPORTANCE.len() + usize::from(!step.marks.is_empty()))
}
