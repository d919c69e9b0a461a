//! The steps at which Next event, Previous and a presenter's clicker stop: the marked steps, and the phases between them.
//!
//! Where several nodes do the same one after another, only the last of them is a stop, as at story speed.

mod phases;
mod summary;

pub use playground_engine::view::{breaks_rule, main_reason};
pub use summary::{
    GROUP_STEPS_MAX, StepSummary, append_other_nodes, is_repeated_by, is_routine, may_overtake, sentence,
};

use phases::Phase;
use playground_engine::session::Session;
use playground_engine::trace::MarkSet;
use std::collections::BTreeSet;
use std::ops::Range;

/// How far ahead the next marked step is looked for.
const MARK_STEPS_MAX: u64 = 20_000;
/// How many steps to look ahead for the next significant event in a JavaScript program.
/// Lower than `MARK_STEPS_MAX`, because a program's steps are slower and the page is blocked while they are played.
const PROGRAM_MARK_STEPS_MAX: u64 = 2_000;
/// The longest stretch without a mark that is replayed to find its named phases.
const NAMED_PHASE_STEPS_MAX: u64 = 1_000;
/// The most marked steps that make one stop.
const GROUP_SIZE_MAX: usize = 16;

/// Goes to the next stop, which may be `end`. Returns `false`, without moving, if none is near.
pub fn next(session: &mut Session, end: Option<u64>) -> bool {
    let (here, length) = (session.present(), session.length());
    let mark = next_marked(session, end).then(|| session.present());
    let mut steps = phase_stops(session, here).into_iter();
    let Some(step) = steps.find(|step| (here + 1..mark.unwrap_or(u64::MAX)).contains(step)) else {
        return mark.is_some();
    };
    // Steps that only the search has taken must not stay in the run: a task would be graded on them.
    if session.length() > length {
        session.rewind(step.max(length));
    }
    session.seek(step);
    true
}

/// Goes to the previous stop. Returns `false` if there is none.
pub fn previous(session: &mut Session) -> bool {
    for passed in 0..GROUP_SIZE_MAX {
        let here = session.present();
        let mark = session.previous_mark(MarkSet::ALL);
        let since = mark.as_ref().map_or(0, |mark| mark.step);
        if let Some(step) = last_phase_between(session, since, here) {
            session.seek(step);
            break;
        }
        if mark.is_none() {
            return passed > 0;
        }
        if !is_repeated(session, since) {
            break;
        }
    }
    true
}

/// Returns whether a marked step or a phase lies strictly between two steps.
pub fn has_event_between(session: &mut Session, after: u64, before: u64) -> bool {
    !marked(session, after + 1..before).is_empty() || last_phase_between(session, after, before).is_some()
}

/// Goes to the last step of the next group of marked steps, or to `end` if that comes first.
fn next_marked(session: &mut Session, end: Option<u64>) -> bool {
    for passed in 0..GROUP_SIZE_MAX {
        let here = session.present();
        if let Some(end) = end.filter(|end| marked(session, here + 1..*end).is_empty()) {
            session.seek(end);
            break;
        }
        let steps_max = if session.meta().is_program() { PROGRAM_MARK_STEPS_MAX } else { MARK_STEPS_MAX };
        let Some(mark) = session.next_mark(MarkSet::ALL, steps_max) else { return passed > 0 };
        if !is_repeated(session, mark.step) {
            break;
        }
    }
    true
}

/// Returns the last phase strictly between two steps that have no mark between them.
fn last_phase_between(session: &mut Session, after: u64, before: u64) -> Option<u64> {
    phase_stops(session, after).into_iter().rfind(|step| (after + 1..before).contains(step))
}

/// Returns the last marked step up to `step` and the first one after it, or else the ends of the run.
fn marks_around(session: &Session, step: u64) -> (u64, u64) {
    let (earlier, later) =
        session.marks().split_at(session.marks().partition_point(|mark| mark.step <= step));
    (
        earlier.last().map_or(0, |mark| mark.step),
        later.first().map_or_else(|| session.length(), |mark| mark.step),
    )
}

/// Returns the stops between the marks around `step`: each round of messages, and each named phase that no other stop shows.
fn phase_stops(session: &mut Session, step: u64) -> BTreeSet<u64> {
    let (first, last) = marks_around(session, step);
    let mut stops: BTreeSet<u64> = phases_around(session, step).iter().map(|phase| phase.step).collect();
    if last - first > NAMED_PHASE_STEPS_MAX || is_repeated(session, first) {
        return stops;
    }
    let named = session.excerpt(first, last).phases;
    for phase in &named {
        let is_shown = named.iter().filter(|same| same.phase == phase.phase).any(|same| {
            stops
                .iter()
                .chain(&[first, last])
                .any(|stop| (same.from..same.until.unwrap_or(u64::MAX)).contains(stop))
        });
        if !is_shown {
            stops.insert(phase.from);
        }
    }
    stops
}

/// Returns the rounds of messages between the marks around `step`. There are none inside a group of marks.
fn phases_around(session: &mut Session, step: u64) -> Vec<Phase> {
    let (first, last) = marks_around(session, step);
    if is_repeated(session, first) {
        return vec![];
    }
    phases::among(&session.steps(first..last + 1))
}

/// Returns the marked steps in a range.
fn marked(session: &Session, steps: Range<u64>) -> Vec<u64> {
    session.marks().iter().map(|mark| mark.step).filter(|step| steps.contains(step)).collect()
}

/// Returns whether another node does the same soon after a step, before a turning point of another kind.
fn is_repeated(session: &mut Session, step: u64) -> bool {
    let Some(current) = summary(session, step) else { return false };
    let later = marked(session, step + 1..step + 1 + GROUP_STEPS_MAX).into_iter();
    later
        .map_while(|step| summary(session, step).filter(|later| may_overtake(&current, later)))
        .any(|later| is_repeated_by(&current, &later))
}

/// Returns the nodes that did the same just before the current step.
pub fn others(session: &mut Session) -> Vec<String> {
    let (here, mut names) = (session.present(), vec![]);
    if let Some(phase) = phases_around(session, here).into_iter().find(|phase| phase.step == here) {
        return phase.others();
    }
    let Some(current) = summary(session, here) else { return names };
    for step in marked(session, 0..here).into_iter().rev().take(GROUP_SIZE_MAX) {
        let Some(earlier) = summary(session, step).filter(|earlier| earlier.rule == current.rule) else {
            break;
        };
        if earlier.action != current.action {
            continue;
        }
        if !is_repeated(session, step) {
            break;
        }
        if earlier.node != current.node && !names.contains(&earlier.node) {
            names.insert(0, earlier.node);
        }
    }
    names
}

fn summary(session: &mut Session, step: u64) -> Option<StepSummary> {
    session.steps(step..step + 1).first().map(|step| StepSummary::of(step, None))
}
