//! Finds marks. In a long run the most common kinds are thinned to one mark per interval of steps ([`super::Branch::note_mark`]).
//! A dropped mark is found by replaying its interval.

use super::Session;
use crate::run::any_world::AnyWorld;
use crate::view::{Mark, MarkKind, MarkLabel, MarkSet, Weight};

impl Session {
    /// Returns the first mark in `kinds` after `step`.
    pub(crate) fn mark_after(&self, kinds: MarkSet, step: u64) -> Option<Mark> {
        let marks = &self.current_branch().marks;
        let after = marks.partition_point(|mark| mark.step <= step);
        let known = marks[after..].iter().find(|mark| kinds.has(mark.kind)).cloned();
        // A dropped mark follows a kept one in the same interval. It can precede `known` only if that kept mark is not after
        // `step`, so only the interval of `step` needs a replay.
        let end =
            self.interval_end(kinds, step).min(known.as_ref().map_or(self.head(), |mark| mark.step - 1));
        self.marks_between(kinds, step, end).next().or(known)
    }

    /// Returns the last mark in `kinds` before `step`.
    pub(super) fn mark_before(&self, kinds: MarkSet, step: u64) -> Option<Mark> {
        let marks = &self.current_branch().marks;
        let before = marks.partition_point(|mark| mark.step < step);
        let known = marks[..before].iter().rev().find(|mark| kinds.has(mark.kind)).cloned()?;
        let end = self.interval_end(kinds, known.step).min(step - 1);
        self.marks_between(kinds, known.step, end).last().or(Some(known))
    }

    /// Returns the last step of the longest thinning interval of `kinds` that contains `step`; `step` itself if none is thinned.
    fn interval_end(&self, kinds: MarkSet, step: u64) -> u64 {
        let every = |kind: &MarkKind| self.current_branch().mark_every(*kind);
        let thinned = MarkKind::ALL.iter().filter(|kind| kinds.has(**kind)).map(every);
        thinned.map(|every| (step / every + 1) * every - 1).max().unwrap_or(step)
    }

    /// Replays the steps after `first` up to `last`, and yields the first mark in `kinds` of each.
    fn marks_between(&self, kinds: MarkSet, first: u64, last: u64) -> impl Iterator<Item = Mark> {
        let mut world = (first < last).then(|| self.world_at(first, false));
        // Turning points are derived from a step's reasons, which need recording.
        world.iter_mut().for_each(|world| world.set_recording(true));
        std::iter::from_fn(move || {
            let world = world.as_mut()?;
            while world.step() < last && self.replay_step(&mut **world) {
                if let Some(mark) = mark_here(&**world, kinds) {
                    return Some(mark);
                }
            }
            None
        })
    }

    /// Returns the marks (notable events) of the current branch up to its head, in step order. Beyond
    /// [`crate::session::MARKS_MAX`] marks, the most common kinds are thinned evenly.
    pub fn marks(&self) -> &[Mark] {
        &self.current_branch().marks
    }
}

/// Returns the last step's first mark in `kinds`. Property violations are not included.
pub(super) fn mark_here(world: &dyn AnyWorld, kinds: MarkSet) -> Option<Mark> {
    marks_here(world).find(|mark| kinds.has(mark.kind))
}

/// Returns the last step's marks, except property violations. Turning points are derived only here, so that the narration, the
/// *Next* button and the scrubber agree on them.
pub(super) fn marks_here(world: &dyn AnyWorld) -> impl Iterator<Item = Mark> {
    let log = world.log();
    let is_turn = log.marks.is_empty() && log.whys.iter().any(|why| why.rule.weight == Weight::TurningPoint);
    let all = log.marks.iter().copied().chain(is_turn.then(|| (MarkKind::Turn, world.actor(), 0)));
    all.map(move |(kind, node, number)| Mark {
        step: world.step(),
        at: world.now(),
        node,
        kind,
        number,
        label: label_here(world, kind),
    })
}

/// Returns the most notable label that a program has given to the last step. Only key events and operations take a label.
fn label_here(world: &dyn AnyWorld, kind: MarkKind) -> Option<MarkLabel> {
    let texts = world.log().texts.iter().filter(|_| matches!(kind, MarkKind::Turn | MarkKind::Operation));
    let (shape, name) = texts.filter_map(|text| text.citation.as_ref()?.mark.as_ref()).min()?;
    Some(MarkLabel { shape: *shape, name: name.as_str().into() })
}
