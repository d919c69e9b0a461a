//! Shrinking: removes the commands that a failing run does not need.

use super::broken_after;
use crate::action::Command;
use crate::recipe::Recipe;
use crate::registry::Entry;
use crate::registry::OpenError;
use crate::session::{Ran, Session};
use crate::time::Time;

/// A smaller run that breaks the same property.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Shrunk {
    /// The run, ending with the step that breaks the property.
    pub recipe: Recipe,
    /// Number of candidate runs tried.
    pub attempts: u32,
}

/// Maximum number of candidate runs.
const ATTEMPTS_MAX: u32 = 2_000;

/// A command, and the number of steps since the previous command.
#[derive(Debug, Clone)]
struct PacedCommand {
    steps: u64,
    command: Command,
}

/// Shrinks a failing run by delta debugging (Zeller and Hildebrandt 2002).
///
/// Removes halves, quarters and so on of the commands, down to single ones, as long as the property still fails within as many
/// steps as before. Then moves the remaining commands earlier where that shortens the run. A run in which the property does not
/// fail is returned unchanged.
///
/// # Errors
/// Fails if the recipe cannot be opened.
pub fn shrink(entry: &Entry, recipe: &Recipe, property: &str) -> Result<Shrunk, OpenError> {
    let mut session = entry.open(&Recipe { commands: vec![], length: 0, ..recipe.clone() })?;
    let mut shrinking = Shrinking::new(recipe.clone(), 0, property);
    shrinking.may_violate_assumptions = entry.open(recipe).is_ok_and(|original| {
        original.findings().property(property).is_some_and(|own| own.violated_assumption().is_some())
    });
    while shrinking.advance(&mut *session) {}
    Ok(Shrunk { recipe: shrinking.best, attempts: shrinking.attempts })
}

/// The kind of the next shrinking attempt.
#[derive(Debug, Clone, Copy)]
enum Attempt {
    /// Replay the run unchanged.
    Unchanged,
    /// Remove `width` consecutive commands.
    LeaveOut { width: usize },
    /// Halve the number of steps before one command.
    MoveEarlier,
}

/// The state of an incremental shrink. It makes one attempt per call, so that the caller can show progress and cancel.
pub(super) struct Shrinking {
    /// The smallest failing run so far.
    pub(super) best: Recipe,
    attempts: u32,
    /// The first step that may change. Earlier commands are kept.
    from: u64,
    property: String,
    /// Whether a failure counts although an assumption was violated: only if that was so in the run to shrink.
    may_violate_assumptions: bool,
    commands: Vec<PacedCommand>,
    stage: Attempt,
    /// Index of the command that the next attempt changes.
    at: usize,
    has_shrunk: bool,
    /// Whether the run has become shorter since the last removal pass.
    is_shorter: bool,
}

impl Shrinking {
    pub(super) fn new(recipe: Recipe, from: u64, property: &str) -> Self {
        Self {
            commands: paced_commands(&recipe, from),
            best: recipe,
            attempts: 0,
            may_violate_assumptions: false,
            from,
            property: property.into(),
            stage: Attempt::Unchanged,
            at: 0,
            has_shrunk: false,
            is_shorter: false,
        }
    }

    /// Makes one attempt on a session whose run is the same up to step `from`. Returns `false` once shrinking has ended.
    pub(super) fn advance(&mut self, session: &mut dyn Session) -> bool {
        if self.attempts >= ATTEMPTS_MAX {
            return false;
        }
        let without = match self.stage {
            Attempt::Unchanged => self.commands.clone(),
            _ if self.at >= self.commands.len() => return self.begin_pass(),
            Attempt::LeaveOut { width } => leave_out(&self.commands, self.at, width),
            Attempt::MoveEarlier => {
                let mut sooner = self.commands.clone();
                sooner[self.at].steps /= 2;
                sooner
            }
        };
        let found = self.attempt(session, &without);
        let is_first = matches!(self.stage, Attempt::Unchanged);
        if is_first {
            self.stage = Attempt::LeaveOut { width: self.commands.len().div_ceil(2).max(1) };
        }
        // Keep an earlier command only if the whole run gets shorter.
        let is_move = matches!(self.stage, Attempt::MoveEarlier);
        match found.filter(|found| !is_move || found.length < self.best.length) {
            Some(found) => {
                self.commands = paced_commands(&found, self.from);
                self.best = found;
                self.has_shrunk |= !is_first;
            }
            None if is_first => return false,
            None => self.at += if let Attempt::LeaveOut { width } = self.stage { width } else { 1 },
        }
        true
    }

    fn begin_pass(&mut self) -> bool {
        let has_shrunk = std::mem::take(&mut self.has_shrunk);
        self.at = 0;
        self.stage = match self.stage {
            Attempt::LeaveOut { width: 1 } if !has_shrunk => Attempt::MoveEarlier,
            Attempt::LeaveOut { width } => Attempt::LeaveOut { width: (width / 2).max(1) },
            Attempt::Unchanged | Attempt::MoveEarlier if has_shrunk => {
                self.is_shorter = true;
                Attempt::MoveEarlier
            }
            // A shorter run may need fewer commands.
            Attempt::Unchanged | Attempt::MoveEarlier if std::mem::take(&mut self.is_shorter) => {
                Attempt::LeaveOut { width: 1 }
            }
            Attempt::Unchanged | Attempt::MoveEarlier => return false,
        };
        !self.commands.is_empty()
    }

    /// Plays the commands, skipping those that are refused, then runs on to the length of the smallest run so far. Returns the run
    /// up to the failure if the property fails.
    fn attempt(&mut self, session: &mut dyn Session, commands: &[PacedCommand]) -> Option<Recipe> {
        self.attempts += 1;
        session.timeline_mut().rewind(self.from);
        for paced in commands {
            let until = session.present() + paced.steps;
            if let Some(found) = self.run(session, until) {
                return Some(found);
            }
            session.command(paced.command.clone()).ok();
            if let Some(found) = self.found(session) {
                return Some(found);
            }
        }
        self.run(session, self.best.length)
    }

    fn run(&self, session: &mut dyn Session, until: u64) -> Option<Recipe> {
        while session.present() < until {
            match session.run_until(Time(u64::MAX), until - session.present()) {
                Ran::Violated => {
                    if let Some(found) = self.found(session) {
                        return Some(found);
                    }
                }
                Ran::Idle => return None,
                Ran::Reached | Ran::OutOfSteps => {}
            }
        }
        None
    }

    fn found(&self, session: &dyn Session) -> Option<Recipe> {
        let length = if self.may_violate_assumptions {
            session.findings().property(&self.property)?.failure.as_ref()?.step
        } else {
            broken_after(session, self.from).find(|(id, _)| *id == self.property)?.1
        };
        Some(truncated(session.recipe(), length))
    }
}

/// Returns the recipe truncated to `length` steps.
pub(super) fn truncated(mut recipe: Recipe, length: u64) -> Recipe {
    recipe.commands.retain(|(step, _)| *step < length);
    Recipe { length, ..recipe }
}

/// Returns the commands at or after step `from`.
fn paced_commands(recipe: &Recipe, from: u64) -> Vec<PacedCommand> {
    let mut before = from;
    let mut commands = vec![];
    for (step, command) in recipe.commands.iter().filter(|(step, _)| *step >= from) {
        commands.push(PacedCommand { steps: step - before, command: command.clone() });
        before = step + 1;
    }
    commands
}

/// Returns the commands without the `width` ones from index `at`. Later commands keep their steps.
fn leave_out(commands: &[PacedCommand], at: usize, width: usize) -> Vec<PacedCommand> {
    let end = commands.len().min(at + width);
    let waited: u64 = commands[at..end].iter().map(|paced| paced.steps + 1).sum();
    let mut without: Vec<PacedCommand> = commands[..at].to_vec();
    without.extend_from_slice(&commands[end..]);
    if let Some(next) = without.get_mut(at) {
        next.steps += waited;
    }
    without
}
