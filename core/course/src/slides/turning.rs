//! Chooses the few steps of a run at which a presentation pauses, among its [stops](crate::stops), key rules and refusals.

use super::commands;
use crate::stops::{self, StepSummary};
use crate::values::listed;
use playground_engine::rule::Weight;
use playground_engine::session::Session;
use playground_engine::trace::MarkKind;
use playground_engine::view::{StepKind, StepView};
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// Maximum number of turning points between two slides of a lesson.
const BETWEEN_SLIDES_MAX: usize = 5;
/// Maximum number of consecutive stops that are examined. After these, only the first mark of each kind is examined.
const STOPS_MAX: usize = 48;
/// Maximum number of steps that are searched for unmarked events, or for the start of a series of faults.
const SEARCH_STEPS_MAX: u64 = 300;

/// Why a presentation pauses at a step, most important first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Importance {
    Violation,
    Fault,
    Elected,
    Lost,
    Turn,
    Decided,
    NewTerm,
    Refusal,
    Phase,
    Operation,
}

/// A step at which a presentation stops.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TurningPoint {
    /// The step of the run.
    pub step: u64,
    /// What happens in that step, with a full stop.
    pub sentence: String,
    /// Whether the step is a fault, which only the topology shows.
    pub is_fault: bool,
    /// Whether the sentence is about a node that breaks a rule, and not about the message that the node has received.
    pub is_lie: bool,
}

/// Returns at most five turning points strictly between two steps, in order and with different sentences. The session is left at its current step.
pub(crate) fn turning_points(session: &mut Session, after: u64, before: u64) -> Vec<TurningPoint> {
    most_important(session, after, before, BETWEEN_SLIDES_MAX)
}

/// Like [`turning_points`], with at most `count` results.
///
/// The first occurrence of any event ranks above all repetitions. Faults after the first `count / 2` rank as repetitions.
pub(super) fn most_important(
    session: &mut Session,
    after: u64,
    before: u64,
    count: usize,
) -> Vec<TurningPoint> {
    let present = session.present();
    // A step has marks only once it has been played.
    let before = session.seek(before.min(session.length()));
    let steps = candidates(session, after, before);
    let patterns: Vec<String> = steps.iter().map(pattern).collect();
    let rank = |index: usize| {
        let importance = importance(&steps[index]);
        let repeats = patterns[..index].iter().filter(|earlier| **earlier == patterns[index]).count();
        let repeats = match importance {
            Importance::Violation => 0,
            Importance::Fault => (repeats + 1).saturating_sub(count / 2),
            _ => repeats,
        };
        // Among phases the longest sentence tells most: a promise that reports a value beats a plain promise.
        let detail = if importance == Importance::Phase { patterns[index].len() } else { 0 };
        (repeats, importance, Reverse(detail), index)
    };
    let ranks: Vec<_> = (0..steps.len()).map(rank).collect();
    let mut points: Vec<TurningPoint> = vec![];
    for (step, rank) in steps.iter().zip(&ranks) {
        if ranks.iter().filter(|other| *other < rank).count() < count {
            let Some(sentence) = sentence_at(session, after, step.step) else { continue };
            if points.iter().all(|earlier| earlier.sentence != sentence) {
                let is_fault = step.kind == StepKind::Fault;
                let is_lie = stops::main_reason(step).is_some_and(stops::breaks_rule);
                points.push(TurningPoint { step: step.step, sentence, is_fault, is_lie });
            }
        }
    }
    session.seek(present);
    points
}

/// Goes to a step and returns what happens in it; `None` for step 0. Earlier faults are named back to the step `after`.
pub(super) fn sentence_at(session: &mut Session, after: u64, step: u64) -> Option<String> {
    session.seek(step);
    let view = session.steps(step..step + 1).pop()?;
    let sentence = stops::sentence(&view).plain();
    if view.kind == StepKind::Fault {
        let series = Vec::from_iter(fault_series(session, after, step).iter().rev().map(|fault| fault.step));
        let faults = commands::caption(&commands::describe_series(session, &series));
        return Some(if is_key(&view) { format!("{faults} {sentence}.") } else { faults });
    }
    Some(match &stops::others(session)[..] {
        [] => format!("{sentence}."),
        [other] => format!("{sentence}. {other} does the same."),
        others => format!("{sentence}. {} do the same.", listed(others)),
    })
}

/// Returns the faults in a row that end at `step`, latest first. Only lost messages may lie between the faults.
fn fault_series(session: &mut Session, after: u64, step: u64) -> Vec<StepView> {
    let first = (after + 1).clamp(step.saturating_sub(SEARCH_STEPS_MAX), step);
    let steps = session.steps(first..step + 1).into_iter().rev();
    steps
        .filter(|view| view.kind != StepKind::Dropped)
        .take_while(|view| view.kind == StepKind::Fault)
        .collect()
}

/// Returns the stops and unmarked events strictly between two steps.
///
/// Of a series of faults only the last is kept, whose picture shows them all. An action that several nodes take is kept once, and
/// not at all if the step `before` shows the action too.
fn candidates(session: &mut Session, after: u64, before: u64) -> Vec<StepView> {
    let mut steps = stop_steps(session, after, before);
    for step in unmarked_events(session, after, before) {
        if let Err(index) = steps.binary_search(&step) {
            steps.insert(index, step);
        }
    }
    let end = session.steps(before..before + 1).pop();
    let mut views: Vec<StepView> = vec![];
    for step in steps.into_iter().filter(|step| *step < before) {
        let Some(view) = session.steps(step..step + 1).pop() else { continue };
        if view.kind == StepKind::Fault {
            let first = fault_series(session, after, step).last().map_or(step, |fault| fault.step);
            views.retain(|earlier| earlier.step < first || importance(earlier) == Importance::Violation);
        } else if importance(&view) != Importance::Violation
            && (views.last().is_some_and(|last| is_same_action(last, &view))
                || end.as_ref().is_some_and(|end| is_same_action(&view, end)))
        {
            continue;
        }
        views.push(view);
    }
    views
}

/// Returns the steps of the stops after `after`, in order. Some may lie beyond `before`.
fn stop_steps(session: &mut Session, after: u64, before: u64) -> Vec<u64> {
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
    steps
}

/// Returns the unmarked steps that fire a key rule, or refuse a message of a marked step since `after`, such as a request for votes.
///
/// A key rule leaves no mark if its step was first played without recording.
fn unmarked_events(session: &mut Session, after: u64, before: u64) -> Vec<u64> {
    let first = after + 1;
    let steps = session.steps(first..before.clamp(first, first + SEARCH_STEPS_MAX));
    let is_marked = |step: u64| step >= after && session.marks().iter().any(|mark| mark.step == step);
    let events =
        steps.iter().filter(|step| is_key(step) || is_refusal(step) && step.cause.is_some_and(is_marked));
    events.map(|step| step.step).filter(|step| !is_marked(*step)).collect()
}

fn is_key(step: &StepView) -> bool {
    step.whys.iter().any(|why| why.weight == Weight::TurningPoint)
}

/// Returns whether a node receives a message and a guard of its main rule fails.
fn is_refusal(step: &StepView) -> bool {
    let reason = stops::main_reason(step).filter(|why| why.weight != Weight::Background);
    step.kind == StepKind::Delivered && reason.is_some_and(|why| why.guards.iter().any(|guard| !guard.holds))
}

fn is_same_action(first: &StepView, later: &StepView) -> bool {
    stops::is_repeated_by(&StepSummary::of(first, None), &StepSummary::of(later, None))
}

/// Returns what the repetitions of an event share: its sentence without node names and numbers. All faults share one pattern.
///
/// The rule's id would not do, because all sentences of a program have the same id.
fn pattern(step: &StepView) -> String {
    if step.kind == StepKind::Fault {
        return String::new();
    }
    let sentence = stops::sentence(step).plain();
    sentence.split(' ').filter(|word| !word.contains(char::is_numeric)).collect()
}

fn importance(step: &StepView) -> Importance {
    let marked = step.marks.iter().map(|kind| match kind {
        MarkKind::Violation => Importance::Violation,
        MarkKind::Fault => Importance::Fault,
        MarkKind::Elected => Importance::Elected,
        MarkKind::Lost => Importance::Lost,
        MarkKind::Turn => Importance::Turn,
        MarkKind::Decided => Importance::Decided,
        MarkKind::NewTerm => Importance::NewTerm,
        MarkKind::Operation => Importance::Operation,
    });
    // A key rule gets no mark of its own in a step that also begins or ends an operation.
    match marked.min() {
        None | Some(Importance::Operation) if is_key(step) => Importance::Turn,
        None if is_refusal(step) => Importance::Refusal,
        importance => importance.unwrap_or(Importance::Phase),
    }
}
