//! Plays and judges one run of a test. That depends on no other run, so any worker can do it.

use super::{Check, Progress, UNPLAYABLE, first_violation};
use crate::text::{counted, grouped};
use playground_analysis::chaos::test_run;
use playground_course::lesson::Stage;
use playground_engine::recipe::Recipe;
use playground_engine::script::play_on;
use playground_engine::session::{Ran, Session};
use serde::{Deserialize, Serialize};

/// A run to play.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Run {
    /// Its position in the test, from 0.
    pub(super) index: u64,
    /// The “sometimes” properties to look for.
    pub(super) unreached: Vec<String>,
}

/// A run that has been played.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Played {
    pub(super) index: u64,
    /// What it adds to the test's progress.
    pub(super) progress: Progress,
    pub(super) outcome: Outcome,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) enum Outcome {
    /// A property fails at the recipe's last step.
    Violation { property: String, recipe: Recipe },
    /// The run as a whole is wrong, although no property fails.
    Failure { kind: String, witness: String, recipe: Recipe },
    /// It has reached the limit of steps. The text is a clause.
    Endless(String),
    /// It violates an assumption. The text says how.
    OutsideAssumptions(String),
    /// Nothing is wrong. These “sometimes” properties have held, and these operations have succeeded.
    Passed { reached: Vec<String>, answered: Vec<String> },
}

impl Run {
    pub(super) fn play(self, check: &Check) -> Played {
        let seed = check.request.start.seed.wrapping_add(self.index);
        let start = Recipe { seed, commands: vec![], length: 0, ..check.request.start.clone() };
        let mut session = check.program.entry.open(&start).expect("the parameters have been checked");
        let scripted = check.stage.iter().try_for_each(|stage| play_script(&mut *session, stage));
        let played = match scripted {
            Ok(()) => test_run::play(&mut *session, &check.settings),
            Err(_) => test_run::Played { faults: 0, end: None },
        };
        let (steps, requests) = (session.present(), session.operations().len() as u64);
        let properties = session.findings().properties;
        let outcome = if let Some((property, step, _)) = first_violation(&*session) {
            session.seek(step);
            Outcome::Violation { property: property.into(), recipe: session.recipe_here() }
        } else if let Some((kind, witness)) =
            scripted.err().or_else(|| Some(("messages", excess_of_messages(check, &*session)?)))
        {
            Outcome::Failure { kind: kind.into(), witness, recipe: session.recipe_here() }
        } else if played.end == Some(Ran::OutOfSteps) {
            Outcome::Endless(format!("the run with seed {seed} has not ended after {} steps", grouped(steps)))
        } else if let Some((assumption, violation)) =
            properties.iter().find_map(|own| own.violated_assumption())
        {
            Outcome::OutsideAssumptions(format!(
                "The program assumes that {}. In the run with seed {seed}, that is not so: {}",
                assumption.text, violation.text
            ))
        } else {
            coverage(check, self.unreached, &mut *session)
        };
        Played {
            index: self.index,
            progress: Progress { runs: 1, steps, requests, faults: played.faults },
            outcome,
        }
    }
}

fn excess_of_messages(check: &Check, session: &dyn Session) -> Option<String> {
    let (limit, requests) = (check.stage.as_ref()?.messages_max?, session.operations().len() as u64);
    let sent: u64 = check.program.entry.measure(session).sent.iter().sum();
    (sent > u64::from(limit) * requests).then(|| {
        let tenths = (sent * 10).div_ceil(requests.max(1));
        let (sent, requests) = (counted(sent, "message"), counted(requests, "request"));
        format!(
            "the nodes send {sent} for {requests}: {}.{} for each, and the limit is {limit}",
            tenths / 10,
            tenths % 10
        )
    })
}

fn coverage(check: &Check, mut unreached: Vec<String>, session: &mut dyn Session) -> Outcome {
    let succeeded = session.operations().into_iter().filter(|own| own.returned.is_some() && !own.is_refused);
    let answered = succeeded.filter_map(|own| own.call.split(' ').next().map(String::from)).collect();
    let mut reached = vec![];
    for step in 0..=session.present() {
        if unreached.is_empty() {
            break;
        }
        session.seek(step);
        reached.extend(unreached.extract_if(.., |name| check.program.holds(name, session)));
    }
    Outcome::Passed { reached, answered }
}

/// Plays the lines with which a stage's runs begin. The error is the kind of failure, and its witness.
fn play_script(
    session: &mut dyn Session,
    Stage { script, explanations, .. }: &Stage,
) -> Result<(), (&'static str, String)> {
    let Err(error) = play_on(session, script) else { return Ok(()) };
    let line = script.lines().nth(error.line as usize - 1).unwrap_or_default().trim();
    Err(match explanations.iter().find(|(number, _)| *number == error.line) {
        Some((_, text)) => ("script", text.clone()),
        None => (UNPLAYABLE, format!("the test's line “{line}” cannot be played: {}", error.text)),
    })
}
