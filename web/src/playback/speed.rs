//! The playback speeds. The page lists five, and an address or an earlier visit can set any.

/// Story speeds: the factor on wall time, the label, and the name that browsers have stored.
const STORY_SPEEDS: [(f64, &str, &str); 3] = [
    (1.0, "Guided", "Story pace"),
    (0.6, "Guided, slower", "Slower story"),
    (1.6, "Guided, faster", "Faster story"),
];

/// Clock speeds, in simulated seconds per second.
const CLOCK_SPEEDS: [f64; 15] =
    [0.001, 0.002, 0.005, 0.01, 0.02, 1.0 / 30.0, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 4.0, 8.0, 16.0];

/// The clock speeds that the page lists.
const LISTED_CLOCK_SPEEDS: [f64; 2] = [1.0 / 30.0, 0.2];

/// How wall time becomes simulated time.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Speed {
    /// Time pauses so that each new sentence can be read. At a factor of 2 the story takes half the time.
    Story(f64),
    /// Time runs evenly, at this many simulated seconds per second.
    Clock(f64),
}

impl Speed {
    /// The range of clock speeds, in simulated seconds per second.
    pub const CLOCK_RANGE: std::ops::RangeInclusive<f64> =
        CLOCK_SPEEDS[0]..=CLOCK_SPEEDS[CLOCK_SPEEDS.len() - 1];

    /// Returns the five speeds that the page lists, followed by `current` if that is another.
    pub fn listed(current: Self) -> Vec<Self> {
        let stories = STORY_SPEEDS.into_iter().map(|(factor, ..)| Self::Story(factor));
        let mut listed = Vec::from_iter(stories.chain(LISTED_CLOCK_SPEEDS.map(Self::Clock)));
        if !listed.contains(&current) {
            listed.push(current);
        }
        listed
    }

    fn all() -> impl Iterator<Item = Self> {
        STORY_SPEEDS.into_iter().map(|(factor, ..)| Self::Story(factor)).chain(CLOCK_SPEEDS.map(Self::Clock))
    }

    /// Returns the clock speed that is nearest to `ratio`, on a logarithmic scale.
    pub fn nearest_clock(ratio: f64) -> Self {
        let distance = |offered: &f64| (offered / ratio).max(ratio / offered);
        let nearest = CLOCK_SPEEDS.into_iter().min_by(|a, b| distance(a).total_cmp(&distance(b)));
        Self::Clock(nearest.unwrap_or(ratio))
    }

    /// Returns the speed that is stored under this name.
    pub fn from_stored(name: &str) -> Option<Self> {
        Self::all().find(|speed| speed.stored_name() == name)
    }

    /// Returns the name under which the speed is stored in the browser.
    pub fn stored_name(self) -> String {
        let story = STORY_SPEEDS.iter().find(|(factor, ..)| self == Self::Story(*factor));
        story.map_or_else(|| self.label(), |(.., name)| (*name).into())
    }

    /// Returns the speed's label: `Guided`, `Clock 1:30`, `Clock 4×`.
    pub fn label(self) -> String {
        match self {
            Self::Story(factor) => STORY_SPEEDS
                .iter()
                .find(|(offered, ..)| *offered == factor)
                .map_or_else(|| format!("Guided {factor}×"), |(_, label, _)| (*label).into()),
            Self::Clock(ratio) if ratio <= 1.0 => format!("Clock 1:{:.0}", 1.0 / ratio),
            Self::Clock(ratio) => format!("Clock {ratio:.0}×"),
        }
    }
}

impl Default for Speed {
    fn default() -> Self {
        Self::Story(1.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_names_are_those_that_browsers_have_stored() {
        let labels: Vec<_> = Speed::all().map(Speed::stored_name).collect();
        assert_eq!(
            [0, 1, 3, 8, 13, 17].map(|index| labels[index].as_str()),
            ["Story pace", "Slower story", "Clock 1:1000", "Clock 1:30", "Clock 1:1", "Clock 16×"]
        );
        assert!(Speed::all().all(|speed| Speed::from_stored(&speed.stored_name()) == Some(speed)));
    }

    #[test]
    fn any_ratio_finds_the_nearest_clock_speed() {
        let found = [0.0001, 0.03, 1.2, 100.0].map(Speed::nearest_clock);
        assert_eq!(found, [0.001, 1.0 / 30.0, 1.0, 16.0].map(Speed::Clock));
    }
}
