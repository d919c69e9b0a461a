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
    /// A sentence that says at which steps the estimated probability of the outcome rises most steeply.
    pub sentence: String,
    /// Warnings that a negated part of the outcome's condition was never true, or that some sampled runs reached the step limit.
    pub caveat: Option<String>,
    /// The condition whose probability is estimated, restated to show the user how it was parsed.
    pub reading: Outcome,
    /// What was measured.
    pub experiment: Experiment,
    /// The points and the jump.
    pub curve: Curve,
    /// The simulated time of each point.
    pub times: Vec<Time>,
    /// A continuation from the jump that has the outcome.
    pub bad: Option<Continuation>,
    /// An example run that branches off where the outcome's probability jumps, and in which the outcome does not occur.
    pub good: Option<Continuation>,
}

/// Whether a curve rises clearly.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verdict {
    /// The estimated probability of the outcome rises clearly at [`Curve::jump`].
    Jump,
    /// There is no step at which the estimated probability of the outcome rises clearly.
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

/// Formats a fraction from 0 to 1 as a percentage, such as `42 %`. Uses decimals only below 1 % and above 99 %.
pub fn percent(share: f64) -> String {
    percent_number(share) + " %"
}

/// Formats a range of fractions as percentages, rounded as in [`percent`]: `(0.09, 0.18)` gives `9 to 18 %`.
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
