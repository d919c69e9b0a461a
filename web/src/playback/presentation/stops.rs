//! The order in which a clicker goes through slides and turning points.

/// A place at which a presentation waits for the lecturer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Stop {
    /// The index of the slide. The end slide has the index after the deck's last slide.
    pub slide: usize,
    /// The number of stops until that slide: 0 for the slide itself, and 1 for the last turning point before the slide.
    pub ahead: usize,
}

impl Stop {
    pub(super) fn at(slide: usize) -> Self {
        Self { slide, ahead: 0 }
    }

    /// Returns the next stop. `points` counts the turning points that lead to a slide.
    pub(super) fn next(self, points: &dyn Fn(usize) -> usize) -> Self {
        match self.ahead {
            0 => Self { slide: self.slide + 1, ahead: points(self.slide + 1) },
            ahead => Self { ahead: ahead - 1, ..self },
        }
    }

    /// The inverse of [`Stop::next`]. Returns `None` at the first slide.
    pub(super) fn previous(self, points: &dyn Fn(usize) -> usize) -> Option<Self> {
        let earlier = self.slide.checked_sub(1)?;
        Some(if self.ahead < points(self.slide) {
            Self { ahead: self.ahead + 1, ..self }
        } else {
            Self::at(earlier)
        })
    }

    /// Returns the index of the latest slide that has been reached.
    pub(super) fn reached(self) -> usize {
        self.slide - usize::from(self.ahead > 0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::iter::successors;

    #[test]
    fn back_visits_the_stops_of_next_in_reverse() {
        let points = |slide: usize| if slide == 1 { 2 } else { 0 };
        let forwards: Vec<Stop> =
            successors(Some(Stop::at(0)), |stop| Some(stop.next(&points))).take(5).collect();
        assert_eq!(forwards.iter().map(|stop| stop.reached()).collect::<Vec<_>>(), [0, 0, 0, 1, 2]);
        let backwards = successors(Some(Stop::at(2)), |stop| stop.previous(&points));
        assert!(backwards.eq(forwards.into_iter().rev()));
    }
}
