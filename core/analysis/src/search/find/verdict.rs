//! The answers of a search.

use playground_engine::action::Command;
use playground_engine::explore::Omissions;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use serde::{Deserialize, Serialize};

/// The answer of a [`Finder`](super::Finder).
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(clippy::large_enum_variant, reason = "a search has one verdict")]
pub enum FindVerdict {
    /// A run reaches the condition.
    Found(Found),
    /// The model checker has visited every state within the bounds, and no random run reached the condition either.
    Impossible,
    /// No run was found, but one may exist.
    NotFound(NoProof),
}

/// Why a search that found nothing is no proof.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum NoProof {
    /// The search has not ended.
    Unfinished,
    /// The model checker was turned off.
    OnlySampled,
    /// The model checker reached its limit of states.
    States,
    /// The model checker has no move within the bounds.
    NoEvents,
    /// The condition depends on time, or on the path to a state.
    History,
    /// The protocol reads clocks, which stand still in the model checker.
    Clocks,
    /// The query allows faults that the model checker does not try, or the condition is about a fault itself.
    Unmodelled,
    /// Some paths of the model checker could not be continued in a real run.
    SkippedPaths,
    /// A handler has too many combinations of random choices.
    SkippedChoices,
    /// The condition has a label, row or value that the protocol does not declare.
    UnknownLabel,
    /// Every run that was found is like an earlier answer.
    NoOther,
    /// An operation has more arguments than the model checker tries.
    Arguments,
    /// A disk is faulty, or may become so.
    Disks,
    /// A link duplicates messages by itself.
    Duplicates,
    /// The start has a fault that a run may repair.
    Repairs,
    /// A property depends on time, or on a past that the model checker does not keep.
    Properties,
    /// A program has an error in some of the runs.
    Errors,
    /// Like `History`, but for a JavaScript program: the condition depends on time, on earlier events, or on how a field is displayed.
    ProgramFields,
    /// Some runs satisfy the condition, but only vacuously: through a `not X` whose `X` was never true in any run tried. See
    /// [`Finder::unseen_parts`](super::Finder::unseen_parts).
    UnseenNegation,
    /// No state within the bounds satisfies the condition, but the proof may be vacuous: an operand of an `and` was never true in any run tried.
    UnseenPart,
}

impl NoProof {
    /// Returns why a complete search with these omissions is no proof; `None` only if it has left out nothing.
    pub fn of_omissions(omissions: Omissions) -> Option<Self> {
        Some(match omissions {
            _ if omissions == Omissions::default() => return None,
            Omissions { errors: true, .. } => Self::Errors,
            Omissions { choices: true, .. } => Self::SkippedChoices,
            Omissions { duplicates: true, .. } => Self::Duplicates,
            Omissions { clocks: true, .. } => Self::Clocks,
            Omissions { disks: true, .. } => Self::Disks,
            Omissions { operations: true, .. } => Self::Arguments,
            Omissions { repairs: true, .. } => Self::Repairs,
            Omissions { properties: true, .. } => Self::Properties,
            _ => Self::Unmodelled,
        })
    }

    /// Returns the reason as the end of a sentence: “This is no proof: …”.
    pub const fn reason(self) -> &'static str {
        match self {
            Self::Unfinished => "the search was stopped",
            Self::OnlySampled => "only random runs were tried",
            Self::States => "the model checker reached its limit of states",
            Self::NoEvents => "no event can happen within the model checker's bounds",
            Self::History => {
                "the condition depends on time or on earlier events, which the model checker does not keep"
            }
            Self::Clocks => "this system reads clocks, which stand still in the model checker",
            Self::Unmodelled => "some faults that matter here are tried only in random runs",
            Self::SkippedPaths => "the model checker could not follow some paths to their end",
            Self::SkippedChoices => "a node has more random choices than the model checker tries",
            Self::UnknownLabel => {
                "the condition has free text, which may be spelled differently from what nodes show"
            }
            Self::NoOther => "runs that are like an earlier answer were left out",
            Self::Arguments => "the model checker tries only some of the arguments of operations",
            Self::Disks => "a disk can be faulty here, but all disks work in the model checker",
            Self::Repairs => {
                "the cuts, pauses and Byzantine nodes of the start stay in the model checker, but a run may repair them"
            }
            Self::Properties => {
                "a property depends on time or on earlier events, which the model checker does not keep"
            }
            Self::Errors => "the program has an error in some runs, which a check of its properties shows",
            Self::ProgramFields => "the condition reads a field as it is displayed, time, or earlier events",
            Self::UnseenNegation => {
                "runs meet the condition only because it negates a part that was true in no run"
            }
            Self::UnseenPart => "a part of the condition was true in no run, even alone",
            Self::Duplicates => "a link duplicates any number of messages here, but not in the model checker",
        }
    }
}

/// A run that reaches the condition, shortened until none of its new actions can be removed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Found {
    /// The run. The condition holds at its last step.
    pub recipe: Recipe,
    /// The number of faults that the search added, without early timers.
    pub faults: u32,
    /// The number of timers that the search fired before they were due.
    pub early_timers: u32,
    /// The number of operations that the search added.
    pub operations: u32,
    /// A warning for the user if the run reorders messages on a link that the protocol assumes to be FIFO.
    pub reordering: Option<String>,
}

impl Found {
    pub(super) fn of(session: &Session, from: u64) -> Self {
        let recipe = session.recipe_here();
        let count = |counts: fn(&Command) -> bool| {
            recipe.commands.iter().filter(|(step, command)| *step >= from && counts(command)).count() as u32
        };
        let early_timers = count(|command| matches!(command, Command::Fire { .. }));
        let (faults, operations) =
            (count(Command::injects_fault), count(|command| matches!(command, Command::Operate { .. })));
        Self {
            recipe,
            faults: faults - early_timers,
            early_timers,
            operations,
            reordering: reordering(session, from),
        }
    }
}

/// Describes the first step after `since` that violates the order of a FIFO link.
fn reordering(session: &Session, since: u64) -> Option<String> {
    let (step, from, to) = session.first_reordering(since).or_else(|| {
        let mut replay = session.replay();
        replay.seek(since);
        while replay.present() < session.present() && replay.step() {
            if let Some((from, to)) = replay.reordered_link() {
                return Some((replay.present(), from, to));
            }
        }
        None
    })?;
    Some(format!(
        "The run violates the assumption that links keep order: at step {step}, a message from {} to {} overtakes an earlier one.",
        session.name(from),
        session.name(to)
    ))
}
