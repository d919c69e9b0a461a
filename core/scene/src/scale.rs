//! Maps values to coordinates in a chart.

/// A linear scale.
#[derive(Debug, Clone, Copy)]
pub struct Scale {
    min: f64,
    max: f64,
    /// The coordinates of `min` and `max`.
    range: (f64, f64),
}

impl Scale {
    /// Creates the scale that fits all values into `range`. A single value is put in the middle.
    pub fn fit(values: impl Iterator<Item = i64>, range: (f64, f64)) -> Self {
        let bounds = values.map(|value| (value, value)).reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)));
        let (min, max) = bounds.map_or((0.0, 0.0), |(min, max)| (min as f64, max as f64));
        let padding = if min == max { 1.0 } else { 0.0 };
        Self { min: min - padding, max: max + padding, range }
    }

    /// Returns the coordinate of a value, clamped to the range.
    pub fn position(&self, value: i64) -> f64 {
        let fraction = ((value as f64 - self.min) / (self.max - self.min)).clamp(0.0, 1.0);
        self.range.0 + (self.range.1 - self.range.0) * fraction
    }

    /// Returns the values at both ends.
    pub fn bounds(&self) -> (i64, i64) {
        (self.min as i64, self.max as i64)
    }

    /// Returns whether the ends are worth labelling. Those of a scale around a single value are not.
    pub fn has_extent(&self) -> bool {
        self.max - self.min > 2.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_scale_keeps_every_value_inside_its_range() {
        let scale = Scale::fit([5, -5, 15].into_iter(), (10.0, 50.0));
        assert_eq!([-5, 5, 15, 99].map(|value| scale.position(value)), [10.0, 30.0, 50.0, 50.0]);
        assert_eq!(Scale::fit([7].into_iter(), (0.0, 100.0)).position(7), 50.0);
        assert_eq!(Scale::fit([].into_iter(), (0.0, 100.0)).position(0), 50.0);
    }
}
