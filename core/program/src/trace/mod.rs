//! The data of the debugger: for each step of a run, the lines that ran and the fields that changed, and the evidence of a failure.
//!
//! A test records none of this data. [`Trace::of`] plays the run again, and repeats each call of a handler in a copy of the program that
//! reports its lines. `runtime/trace.js` records those lines.

mod copies;
mod events;
mod evidence;
mod excerpt;
mod gather;
mod holders;
mod player;
mod reads;
mod relevance;
mod timers;

pub use evidence::{Event, Evidence, FieldValue, Row, Span};

use crate::Catalogue;
use player::Played;
use playground_engine::recipe::Recipe;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Maximum number of steps in a trace.
pub const STEPS_MAX: u64 = 2_000;

/// Consecutive steps of a program's run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trace {
    /// The names of the nodes, without the services.
    pub nodes: Vec<String>,
    /// The name of each field, and whether it is durable.
    pub fields: Vec<(String, bool)>,
    /// The steps. The first step has an entry for each node, which lists all of that node's fields as changed.
    pub steps: Vec<TracedStep>,
    /// The evidence of the run's first failure, if the failure is among these steps.
    pub evidence: Option<Evidence>,
}

/// One step at one node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TracedStep {
    /// The step's number.
    pub step: u64,
    /// The index of its node; `None` for a step of the network or of a service.
    pub node: Option<usize>,
    /// What happened, without a full stop.
    pub title: String,
    /// The path and the line of the handler that ran.
    pub handler: Option<(String, u32)>,
    /// The message, timer key or call that the handler got.
    pub input: Option<String>,
    /// The context of the call that the message answers.
    pub context: Option<String>,
    /// Where that message was sent, or that timer set.
    pub cause: Option<Origin>,
    /// The lines that ran, in the order in which each first did.
    pub lines: Vec<u32>,
    /// The fields that changed.
    pub changes: Vec<Change>,
    /// The messages and replies that the handler sent.
    pub sent: Vec<Sent>,
    /// What the handler did to timers, such as `clears timers.retry`, each once and with its line.
    pub timer_changes: Vec<(String, Option<u32>)>,
    /// The names of the node's timers that are running afterwards.
    pub timers: Vec<String>,
    /// The lines that the handler logged.
    pub logs: Vec<String>,
    /// Whether the step can have affected the failure. Always `true` in a run that does not fail.
    pub is_relevant: bool,
}

impl TracedStep {
    /// Returns this step and its node, with a line.
    pub fn origin(&self, line: Option<u32>) -> Origin {
        Origin { step: self.step, node: self.node, line }
    }
}

/// A step, and the line in it that had an effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Origin {
    /// The step's number.
    pub step: u64,
    /// The index of its node, unless that is a service.
    pub node: Option<usize>,
    /// The line; `None` if no line of the program had the effect.
    pub line: Option<u32>,
}

impl Origin {
    /// Returns a step without a node or a line.
    pub fn at(step: u64) -> Self {
        Self { step, node: None, line: None }
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "step {}", self.step)?;
        self.line.map_or(Ok(()), |line| write!(f, ", line {line}"))
    }
}

/// A new value of a field.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// The field's index.
    pub field: usize,
    /// The value, as it is displayed.
    pub value: String,
    /// The step's last line that changed the field. For a lost value, the line that declares `durable`, or else `state`.
    pub line: Option<u32>,
    /// Whether a crash has reset the field.
    pub is_lost: bool,
}

/// A message that a step sent.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sent {
    /// The receiver's name.
    pub to: String,
    /// The message, as it is displayed.
    pub text: String,
    /// The line that sent the message.
    pub line: Option<u32>,
    /// The step at which the message arrived or was lost.
    pub end: Option<u64>,
    /// Whether the message was lost.
    pub is_lost: bool,
}

impl Trace {
    /// Traces a run up to the step `until`, which may lie beyond its recipe. The trace keeps only the last [`STEPS_MAX`] steps.
    ///
    /// # Errors
    /// The run cannot be opened, or is not that of a program. The error is a clause.
    pub fn of(catalogue: Catalogue, recipe: &Recipe, until: u64) -> Result<Self, String> {
        Self::of_tested_run(catalogue, recipe, until, None)
    }

    /// Like [`Trace::of`]. If a test has failed the run at the step `failed_at`, the trace has evidence even if no property fails.
    ///
    /// # Errors
    /// See [`Trace::of`].
    pub fn of_tested_run(
        catalogue: Catalogue,
        recipe: &Recipe,
        until: u64,
        failed_at: Option<u64>,
    ) -> Result<Self, String> {
        let mut played = Played::new(catalogue, recipe, until)?;
        let definition = played.protocol.program.definition;
        let mut trace = Self {
            nodes: played.node_ids().map(|node| played.protocol.roster[node.index()].name.clone()).collect(),
            fields: definition
                .state
                .iter()
                .map(|(name, _)| (name.clone(), definition.durable.contains(name)))
                .collect(),
            steps: played.traced_steps(),
            evidence: None,
        };
        if let Some(failure) = played.failure(failed_at) {
            let evidence = gather::evidence(&mut played, &trace, &failure);
            relevance::mark(&mut trace, &played, &failure, &evidence);
            trace.evidence = Some(evidence);
        }
        Ok(trace)
    }

    /// Returns the evidence if the run has failed by a step.
    pub fn evidence_by(&self, step: u64) -> Option<&Evidence> {
        self.evidence.as_ref().filter(|evidence| evidence.step <= step)
    }

    /// Returns a node's steps up to `step`, latest first.
    pub fn steps_back_from(&self, node: usize, step: u64) -> impl Iterator<Item = &TracedStep> {
        self.steps.iter().rev().filter(move |own| own.step <= step && own.node == Some(node))
    }

    /// Returns the last change of a node's field up to a step.
    pub fn last_change(&self, node: usize, field: usize, step: u64) -> Option<(Origin, &Change)> {
        self.steps_back_from(node, step).find_map(|own| {
            let change = own.changes.iter().find(|change| change.field == field)?;
            Some((own.origin(change.line), change))
        })
    }
}
