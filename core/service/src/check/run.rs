//! Plays and judges one run of a test. A planned run is self-contained, so any worker can play it.

use super::{Check, Failure, Progress, UNPLAYABLE, first_violation};
use crate::text::{counted, grouped};
use playground_analysis::search::testing::{Discoveries, PlannedTest, PlayedTest, Renaming};
use playground_course::lesson::Stage;
use playground_engine::action::Command;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use playground_program::SMALL_HISTORY;
use playground_program::trace::exceeded_message_limit;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// One planned random run of a test, which can be sent to a worker.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Run {
    pub(super) test: PlannedTest,
    /// The names of the “sometimes” properties (those that must hold in at least one run) that have not held yet.
    pub(super) unreached: Vec<String>,
}

/// The result of executing one `Run` of a test.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Played {
    pub(super) index: u64,
    /// This run's counts of steps, requests and faults, to be added to the test's totals.
    pub(super) progress: Progress,
    pub(super) outcome: Outcome,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) enum Outcome {
    /// A property fails at the recipe's last step.
    Violation(Failure),
    /// No property was violated, but the run failed the lab stage's script or exceeded its message limit.
    Failure(Failure),
    /// The run reached the step limit without ending. Contains an explanation for the user, as a sentence fragment.
    Endless(String),
    /// The run violates an assumption of the program. Holds a description of the violation.
    OutsideAssumptions(String),
    /// The run passes. `reached` lists the “sometimes” properties that held, and `answered` the operations that succeeded.
    Passed { reached: Vec<String>, answered: Vec<String>, discoveries: Discoveries },
}

impl Run {
    pub(super) fn play(self, check: &Check) -> Played {
        let (index, seed) = (self.test.index, self.test.seed());
        let start = Recipe { seed, commands: vec![], length: 0, ..check.request.start.clone() };
        let mut session = check.program.entry.open(&start).expect("the parameters have been checked");
        let has_script = |stage: &&Stage| {
            index < u64::from(stage.runs - stage.unscripted_runs) && !self.test.is_continuation()
        };
        let scripted = check
            .stage
            .iter()
            .filter(has_script)
            .try_for_each(|stage| play_script(&mut session, stage, index));
        session.ignore_anomalies();
        let played = match scripted {
            Ok(()) if !session.has_failed() => self.test.play(&mut session, check.planner.settings()),
            _ => PlayedTest::default(),
        };
        let (steps, requests) = (session.present(), session.operations().len() as u64);
        let faults = session.recipe().commands.iter().filter(|(_, own)| own.injects_fault()).count() as u64;
        let properties = session.findings().properties;
        // The program is not at fault if a stress run has too many requests to check.
        let is_excused = |id| id == SMALL_HISTORY && self.test.is_stress();
        let mut violated = properties.iter().filter_map(|own| own.violated_assumption());
        let outcome = if let Some((property, step, witness)) = first_violation(&session) {
            session.seek(step);
            Outcome::Violation(Failure { property: property.into(), witness, recipe: session.recipe_here() })
        } else if let Some((kind, witness)) =
            scripted.err().or_else(|| Some(("messages", excess_of_messages(check, &mut session)?)))
        {
            Outcome::Failure(Failure { property: kind.into(), witness, recipe: session.recipe_here() })
        } else if played.is_endless {
            Outcome::Endless(format!("the run with seed {seed} has not ended after {} steps", grouped(steps)))
        } else if let Some((assumption, violation)) = violated.find(|(own, _)| !is_excused(own.id)) {
            Outcome::OutsideAssumptions(format!(
                "The program assumes that {}. In the run with seed {seed}, that is not so: {}",
                assumption.text, violation.text
            ))
        } else {
            coverage(check, self.unreached, &mut session, played.discoveries)
        };
        Played { index, progress: Progress { runs: 1, steps, requests, faults }, outcome }
    }
}

/// If the run exceeds the lab stage's limit on messages per request, seeks to the first step over the limit and returns a failure message.
fn excess_of_messages(check: &Check, session: &mut Session) -> Option<String> {
    let limit = check.stage.as_ref()?.messages_max?;
    let allowed = exceeded_message_limit(session, limit)?;
    let (sent, requests) = (session.messages_sent(), session.operations().len() as u64);
    session.seek(0);
    while session.messages_sent() <= allowed && session.step() {}
    let tenths = (sent * 10).div_ceil(requests.max(1));
    let (sent, requests) = (counted(sent, "message"), counted(requests, "request"));
    Some(format!(
        "the nodes send {sent} for {requests}: {}.{} for each, and the limit is {limit}. The run is shown up to step {}, \
         where they have sent more than {}",
        tenths / 10,
        tenths % 10,
        session.present(),
        grouped(allowed)
    ))
}

fn coverage(
    check: &Check,
    mut unreached: Vec<String>,
    session: &mut Session,
    discoveries: Discoveries,
) -> Outcome {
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
    Outcome::Passed { reached, answered, discoveries }
}

/// Executes the script with which a lab stage's runs begin. If a line fails, returns the kind of failure and a message for the user.
fn play_script(session: &mut Session, stage: &Stage, index: u64) -> Result<(), (&'static str, String)> {
    let renaming = Renaming::new(session, &stage.renamable, index);
    let Err(error) = renaming.play(session, &stage.script) else { return Ok(()) };
    let line = stage.script.lines().nth(error.line as usize - 1).unwrap_or_default().trim();
    let (kind, text) = match stage.explanations.iter().find(|(number, _)| *number == error.line) {
        Some((_, text)) => ("script", text.clone()),
        None => (UNPLAYABLE, format!("the test's line “{line}” cannot be played: {}", error.text)),
    };
    let mut witness = renaming.apply(session, &text);
    if !session.has_failed() && cut_repetitions(session) {
        witness += &format!(
            ". The run is shown up to step {}: after that, the nodes only repeat themselves",
            session.present()
        );
    }
    Err((kind, witness))
}

/// Trims the repetitive tail of a run by seeking back to the last step at which a node did something new. Considers only the steps after
/// the last command, and trims only if that removes more than half of them. Returns whether the run was trimmed.
///
/// Ordinary shortening cannot be used here: if a line of the lab stage's script were removed, a correct program could fail too.
fn cut_repetitions(session: &mut Session) -> bool {
    let (end, commands) = (session.present(), session.recipe_here().commands);
    let last_command = commands.iter().rfind(|(_, command)| !matches!(command, Command::Wait { .. }));
    let first = session.seek(last_command.map_or(0, |(step, _)| step + 1));
    let (mut seen, mut last_new) = (BTreeSet::new(), first);
    while session.present() < end && session.step() {
        let rules = Vec::from_iter(session.fired_rules().iter().map(|why| why.rule.id));
        let effects = session.actor().and_then(|node| session.program_coverage(node)).map(|own| own.effects);
        if seen.insert((session.actor(), rules, effects)) {
            last_new = session.present();
        }
    }
    let is_worth_it = 2 * (last_new - first) < end - first;
    session.seek(if is_worth_it { last_new } else { end });
    is_worth_it
}
