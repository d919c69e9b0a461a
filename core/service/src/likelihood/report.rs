//! The result of a measurement, and the sentences about its curve.

use crate::text::counted;
use playground_analysis::search::{Curve, Experiment, Jump, Outcome};
use playground_engine::measure::digits;
use playground_engine::time::Time;
use serde::{Deserialize, Serialize};

/// A curve, and what it shows.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// Whether the curve rises clearly.
    pub verdict: Verdict,
    /// A sentence on where the curve rises most.
    pub sentence: String,
    /// Warnings about negated parts of the outcome that were never true, and about continuations that reached the step limit.
    pub caveat: Option<String>,
    /// The outcome as the parser understood it.
    pub reading: Outcome,
    /// What was measured.
    pub experiment: Experiment,
    /// The points and the jump.
    pub curve: Curve,
    /// The simulated time of each point.
    pub times: Vec<Time>,
    /// A continuation from the jump that has the outcome.
    pub bad: Option<Continuation>,
    /// A continuation from the jump that ends without the outcome.
    pub good: Option<Continuation>,
}

/// Whether a curve rises clearly.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The curve rises clearly at [`Curve::jump`].
    Jump,
    /// The curve has no clear rise.
    NoJump,
    /// Some continuations have not been played, so a jump may still appear or move.
    Unfinished,
}

/// One continuation, as an ordinary run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Continuation {
    /// The last step that it shares with the measured run.
    pub step: u64,
    /// Its link, without a step.
    pub link: String,
}

impl Continuation {
    /// Returns the link that opens it at [`Continuation::step`].
    pub fn address(&self) -> String {
        format!("{}@{}", self.link, self.step)
    }
}

/// Says where a curve rises most. `is_done` is whether it has all of its continuations.
pub fn describe_jump(curve: &Curve, is_done: bool) -> String {
    let so_far = if is_done { "" } else { " so far" };
    let Some(Jump { before, after, .. }) = curve.jump else {
        return format!("No step stands out{so_far}: the share has no clear jump.");
    };
    let place = match before.step + 1 {
        first if first == after.step => format!("at step {first}"),
        first => format!("over steps {first} to {}", after.step),
    };
    let (before, after) = (percent(before.share()), percent(after.share()));
    format!("The steepest clear rise{so_far} is {place}: from {before} to {after}.")
}

/// Says which of a curve's continuations were not played; `None` if all were.
pub fn describe_exact(curve: &Curve) -> Option<String> {
    let point = curve.points.iter().find(|point| point.is_exact)?;
    let (step, continuations) = (point.step, counted(point.samples.into(), "continuation"));
    Some(format!("Counted as bad without playing: {continuations} from step {step}, which has the outcome."))
}

/// Formats a share from 0 to 1 as a whole percentage, or with more digits below 1 % and above 99 %.
pub fn percent(share: f64) -> String {
    percent_number(share) + " %"
}

/// Returns an interval of shares, each written as by [`percent`]: `9 to 18 %`.
pub fn percent_range((low, high): (f64, f64)) -> String {
    format!("{} to {}", percent_number(low), percent(high))
}

fn percent_number(share: f64) -> String {
    if (0.01..=0.99).contains(&share) { (share * 100.0).round().to_string() } else { digits::percent(share) }
}

pub(super) fn caveat(curve: &Curve) -> Option<String> {
    let count: u32 = curve.points.iter().map(|point| point.undecided).sum();
    (count > 0).then(|| {
        let continuations = counted(count.into(), "continuation");
        format!("Undecided: {continuations} reached the step limit first. Undecided ones count as not bad.")
    })
}
