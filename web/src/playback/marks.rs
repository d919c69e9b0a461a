//! Chooses which marks to show where several would overlap. A mark is a step of interest, such as an election.

use playground_engine::session::Session;
use playground_engine::time::Time;
use playground_engine::trace::{Mark, MarkKind};

/// The `number` that tells the mark of an anomaly from the mark of a violation. The engine does not mark anomalies.
const ANOMALY_NUMBER: u64 = u64::MAX;
/// The length of the longest run that is replayed to find the anomalies after the current step.
const LOOK_AHEAD_STEPS_MAX: u64 = 1_000;

/// Returns the first step and the title of each harmful anomaly of the current branch. In a long run, anomalies after the current
/// step are left out. They are also left out until `head`, the last computed step, is the run's end: only the opening seek may compute
/// new steps, because it works in slices.
pub fn first_harms(session: &mut Session, head: u64) -> Vec<(u64, &'static str)> {
    let present = session.present();
    let length = session.length();
    let looks_ahead = present < length
        && length <= LOOK_AHEAD_STEPS_MAX.min(head)
        && session.anomaly_specs().iter().any(|spec| spec.is_harmful());
    if looks_ahead {
        session.seek(length);
    }
    let findings = session.findings();
    if looks_ahead {
        session.seek(present);
    }
    findings.harms().map(|anomaly| (anomaly.first.step, anomaly.spec.title())).collect()
}

/// Inserts the mark of an anomaly into `marks`, which are sorted by step. The mark has no time, which would take a replay to find.
pub fn insert_anomaly(marks: &mut Vec<Mark>, step: u64) {
    let index = marks.partition_point(|mark| mark.step <= step);
    marks.insert(
        index,
        Mark {
            step,
            at: Time(0),
            node: None,
            kind: MarkKind::Violation,
            number: ANOMALY_NUMBER,
            label: None,
        },
    );
}

/// Returns whether `mark` comes from [`insert_anomaly`].
pub fn is_anomaly(mark: &Mark) -> bool {
    mark.kind == MarkKind::Violation && mark.number == ANOMALY_NUMBER
}

/// Thins out timeline markers so that their positions are at least `pitch` apart, keeping the more important of two that are too close.
/// Returns each remaining marker with its position. `marks` must be sorted by position.
pub fn thinned(marks: &[Mark], position: impl Fn(&Mark) -> f64, pitch: f64) -> Vec<(f64, Mark)> {
    let mut kept: Vec<(f64, Mark)> = Vec::new();
    for mark in marks {
        let x = position(mark);
        match kept.last_mut().filter(|last| x - last.0 < pitch) {
            Some(last) if importance(mark) > importance(&last.1) => *last = (x, mark.clone()),
            Some(_) => {}
            None => kept.push((x, mark.clone())),
        }
    }
    kept
}

fn importance(mark: &Mark) -> u8 {
    match mark.shape() {
        MarkKind::Violation if !is_anomaly(mark) => 7,
        MarkKind::Violation => 6,
        MarkKind::Elected => 5,
        MarkKind::Fault => 4,
        MarkKind::Lost => 3,
        MarkKind::Decided => 2,
        MarkKind::NewTerm => 1,
        MarkKind::Operation | MarkKind::Turn => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::view::Lens;

    #[test]
    fn later_anomalies_are_looked_up_only_once_the_run_has_been_opened() {
        let entry = crate::protocols::find("primary-backup").unwrap();
        let recipe = entry.scenario("ok-and-lost").unwrap().session.recipe();
        let mut session = entry.begin(&recipe).unwrap();
        session.approach(recipe.length, 1).unwrap();
        assert_eq!((first_harms(&mut session, 1), session.frame(&Lens::BARE).head), (vec![], 1));
        session.seek(recipe.length);
        session.seek(1);
        let harms = first_harms(&mut session, recipe.length);
        assert_eq!(harms, [(62, "lost acknowledged write"), (70, "stale read")]);
    }

    #[test]
    fn an_anomaly_hides_a_fault_but_not_a_violation() {
        let mark = |step, kind| Mark { step, at: Time(step), node: None, kind, number: 0, label: None };
        let mut marks = vec![mark(1, MarkKind::Fault), mark(51, MarkKind::Violation)];
        insert_anomaly(&mut marks, 50);
        insert_anomaly(&mut marks, 2);
        let kept = thinned(&marks, |mark| mark.step as f64, 10.0);
        let kept = Vec::from_iter(kept.iter().map(|(_, mark)| (mark.step, is_anomaly(mark))));
        assert_eq!(kept, [(2, true), (51, false)]);
    }

    #[test]
    fn of_overlapping_marks_the_most_important_is_kept() {
        let mark = |step, kind| Mark { step, at: Time(step), node: None, kind, number: 0, label: None };
        let marks = [
            mark(1, MarkKind::NewTerm),
            mark(2, MarkKind::Violation),
            mark(11, MarkKind::Decided),
            mark(90, MarkKind::Operation),
        ];
        let kinds: Vec<_> =
            thinned(&marks, |mark| mark.step as f64, 10.0).iter().map(|(_, mark)| mark.kind).collect();
        assert_eq!(kinds, [MarkKind::Violation, MarkKind::Operation]);
    }
}
