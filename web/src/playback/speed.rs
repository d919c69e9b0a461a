//! How time runs while it plays: as a story, or by the clock on a scale of ratios, in words.

use crate::dom;

/// How wall time becomes simulated time.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Tempo {
    /// By what happens, so that each new sentence can be read; at 2 in half the time.
    Story(f64),
    /// So many simulated seconds in a second.
    Clock(f64),
}

/// Where a crowd is on the stage a story goes by the clock: so many simulated seconds in a second.
pub const CROWD_TEMPO: f64 = 0.15;

/// Position of the usual tempo.
pub const STORY: usize = 0;

/// The paces of a story.
const STORIES: [(f64, &str); 3] = [(1.0, "Story pace"), (0.6, "Slower story"), (1.6, "Faster story")];

/// The speeds of the clock, simulated seconds in a second.
pub const SPEEDS: [f64; 15] =
    [0.001, 0.002, 0.005, 0.01, 0.02, 1.0 / 30.0, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 4.0, 8.0, 16.0];

/// Slowest and fastest.
pub const SPEED_BOUNDS: (f64, f64) = (SPEEDS[0], SPEEDS[SPEEDS.len() - 1]);

/// The tempo at a position: those of a story, the first of them being the usual one, then those of the clock.
pub fn tempo(at: usize) -> Tempo {
    match STORIES.get(at) {
        Some((factor, _)) => Tempo::Story(*factor),
        None => Tempo::Clock(SPEEDS[(at - STORIES.len()).min(SPEEDS.len() - 1)]),
    }
}

/// All tempos in words, by position: `Story pace`, `Clock 1:30`, `Clock 4×`.
pub fn words() -> Vec<String> {
    let stories = STORIES.iter().map(|(_, words)| (*words).to_owned());
    stories.chain(SPEEDS.iter().map(|speed| ["Clock ", &short(*speed)].concat())).collect()
}

fn short(speed: f64) -> String {
    // Whole numbers: to print a fraction takes 20 KB of the module.
    if speed < 1.001 {
        format!("1:{}", (1.0 / speed + 0.5) as u32)
    } else {
        format!("{}×", (speed + 0.5) as u32)
    }
}

/// Position of the speed of the clock that is nearest to a given one, by ratio.
pub fn nearest(speed: f64) -> usize {
    let apart = |other: f64| (other / speed).max(speed / other);
    let nearest = (0..SPEEDS.len()).min_by(|a, b| apart(SPEEDS[*a]).total_cmp(&apart(SPEEDS[*b])));
    STORIES.len() + nearest.unwrap_or(0)
}

/// Position of the tempo chosen last, or of the usual one.
pub fn remembered() -> usize {
    let chosen = dom::remembered("tempo");
    chosen.and_then(|chosen| words().iter().position(|words| *words == chosen)).unwrap_or(STORY)
}

/// Remembers a choice, and returns it if there is such a position, else the last one.
pub fn choose(at: usize) -> usize {
    let all = words();
    let at = at.min(all.len() - 1);
    dom::remember("tempo", &all[at]);
    at
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tempos_are_said_in_words() {
        let all = words();
        assert_eq!(
            [0, 1, 3, 8, 13, 17].map(|at| all[at].as_str()),
            ["Story pace", "Slower story", "Clock 1:1000", "Clock 1:30", "Clock 1:1", "Clock 16×"]
        );
        assert_eq!(
            [tempo(0), tempo(13), tempo(99)],
            [Tempo::Story(1.0), Tempo::Clock(1.0), Tempo::Clock(16.0)]
        );
    }

    #[test]
    fn any_speed_finds_its_neighbour() {
        let found = [0.0001, 0.03, 1.2, 100.0].map(|speed| tempo(nearest(speed)));
        assert_eq!(found, [0.001, 1.0 / 30.0, 1.0, 16.0].map(Tempo::Clock));
    }
}
