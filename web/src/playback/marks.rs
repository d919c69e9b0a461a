//! Chooses which marks to show where several would overlap. A mark is a step of interest, such as an election.

use playground_engine::trace::{Mark, MarkKind};

/// Thins out timeline markers so that their positions are at least `pitch` apart, keeping the more important of two that are too close.
/// Returns each remaining marker with its position. `marks` must be sorted by position.
pub fn thinned(marks: &[Mark], position: impl Fn(&Mark) -> f64, pitch: f64) -> Vec<(f64, Mark)> {
    let mut kept: Vec<(f64, Mark)> = Vec::new();
    for mark in marks {
        let x = position(mark);
        match kept.last_mut().filter(|last| x - last.0 < pitch) {
            Some(last) if importance(mark.kind) > importance(last.1.kind) => *last = (x, *mark),
            Some(_) => {}
            None => kept.push((x, *mark)),
        }
    }
    kept
}

fn importance(kind: MarkKind) -> u8 {
    match kind {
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
    use playground_engine::time::Time;

    #[test]
    fn of_overlapping_marks_the_most_important_is_kept() {
        let mark = |step, kind| Mark { step, at: Time(step), node: None, kind, number: 0 };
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
