//! The sentences about a curve.

use playground_analysis::search::{Experiment, Jump, Point};
use playground_scene::words::{capitalised, grouped};
use playground_service::likelihood;

/// Formats `share`, a fraction from 0 to 1, as a percentage that does not break across lines.
pub(super) fn percent(share: f64) -> String {
    unbroken(&likelihood::percent(share))
}

/// Returns a text in which no line can break before a per cent sign.
pub(super) fn unbroken(text: &str) -> String {
    text.replace(" %", "\u{a0}%")
}

/// Returns a point's confidence interval: `96 to 100 %`, or `exact`.
pub(super) fn interval(point: &Point) -> String {
    if point.is_exact {
        return "exact".into();
    }
    unbroken(&likelihood::percent_range(point.interval()))
}

/// Returns how many of a point's continuations end badly: `3 of 50`, or `all` if none had to be played.
pub(super) fn bad_count(point: &Point) -> String {
    if point.is_exact {
        return "all".into();
    }
    format!("{} of {}", grouped(point.bad.into()), grouped(point.samples.into()))
}

/// Describes one point.
pub(super) fn point(point: &Point) -> String {
    let (bad, share, interval) = (bad_count(point), percent(point.share()), interval(point));
    format!("From step {}, {bad} end badly: {share} ({interval}).", point.step)
}

/// Returns the steps that a jump crosses: `step 39`, or `steps 31 to 36`.
fn jump_steps(Jump { before, after, .. }: &Jump) -> String {
    match before.step + 1 {
        first if first == after.step => format!("step {first}"),
        first => format!("steps {first} to {}", after.step),
    }
}

/// Returns the label of a jump in the chart.
pub(super) fn jump_label(jump: &Jump) -> String {
    format!(
        "{}: {} → {}",
        capitalised(&jump_steps(jump)),
        percent(jump.before.share()),
        percent(jump.after.share())
    )
}

/// Says what the continuations do.
pub(super) fn method(Experiment { later, until, .. }: &Experiment) -> String {
    format!("{} Each has a new seed, and runs until {until} of simulated time at most.", later.describe())
}
