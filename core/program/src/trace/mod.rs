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
mod stopped;
mod timers;

pub use evidence::{Event, Evidence, FieldValue, Row, Span};

use crate::Catalogue;
use player::Played;
use playground_engine::recipe::Recipe;
use playground_engine::session::Session;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Maximum number of steps in a trace.
pub const STEPS_MAX: u64 = 2_000;

/// A step-by-step record of a program's run, for the debugger.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trace {
    /// The names of the nodes, without the services.
    pub nodes: Vec<String>,
    /// The name of each field, and whether it is durable.
    pub fields: Vec<(String, bool)>,
    /// The steps in order. The first step appears once per node, with all of that node's fields listed as changed.
    pub steps: Vec<TracedStep>,
    /// The evidence of the run's first failure, if the failure is among these steps.
    pub evidence: Option<Evidence>,
}

/// A failure that a test has found. It may be no violation of a property.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TestFailure {
    /// The step at which the run failed.
    pub step: u64,
    /// The number of messages for each request that the test allows, if it has a limit.
    pub messages_max: Option<u32>,
}

impl TestFailure {
    /// Creates the failure of `run` at its last step.
    pub const fn new(run: &Recipe, messages_max: Option<u32>) -> Self {
        Self { step: run.length, messages_max }
    }
}

/// Returns the number of messages that `messages_max` for each request allows up to the current step, if the nodes have sent more.
pub fn exceeded_message_limit(session: &Session, messages_max: u32) -> Option<u64> {
    let allowed = u64::from(messages_max) * session.operations().len() as u64;
    (session.messages_sent() > allowed).then_some(allowed)
}

/// What one node did in one step of a traced run.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TracedStep {
    /// The step's number.
    pub step: u64,
    /// The index of the node that acted; `None` for a step of the network or of a service.
    pub node: Option<usize>,
    /// What happened, without a full stop.
    pub title: String,
    /// The name, such as `timers.retry`, and the source line of the handler that ran.
    pub handler: Option<(String, u32)>,
    /// The handler's argument, formatted for display: a message, a timer key or a timed-out call.
    pub input: Option<String>,
    /// If the handler received an RPC reply, the context value that the program attached to the call.
    pub context: Option<String>,
    /// The step and source line that sent the message or set the timer that triggered this step.
    pub cause: Option<Origin>,
    /// The source lines that ran, in order of first execution.
    pub lines: Vec<u32>,
    /// The fields that changed.
    pub changes: Vec<Change>,
    /// The messages and replies that the handler sent.
    pub sent: Vec<Sent>,
    /// The handler's distinct timer operations, such as `clears timers.retry`, each with its source line.
    pub timer_changes: Vec<(String, Option<u32>)>,
    /// The names of the node's timers that are running afterwards.
    pub timers: Vec<String>,
    /// The lines that the handler logged.
    pub logs: Vec<String>,
    /// Whether the step can have affected the failure. Always `true` in a run that does not fail.
    pub is_relevant: bool,
}

impl TracedStep {
    /// Returns an `Origin` that points to source line `line` in this step.
    pub fn origin(&self, line: Option<u32>) -> Origin {
        Origin { step: self.step, node: self.node, line }
    }
}

/// The step, node and source line that caused an effect, such as a field change or a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Origin {
    /// The step's number.
    pub step: u64,
    /// The index of the node that acted; `None` if no node of the program did, as in a service's step.
    pub node: Option<usize>,
    /// The source line; `None` if the effect was not caused by a line of the program.
    pub line: Option<u32>,
}

impl Origin {
    /// Creates an `Origin` at `step`, with no node or source line.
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

/// A change to one of a node's state fields.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    /// The field's index in `Trace::fields`.
    pub field: usize,
    /// The new value, formatted for display.
    pub value: String,
    /// The last source line that changed the field in this step. If a crash reset the field, this is the line of the program's `durable`
    /// declaration, or of `state` if there is none.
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
    /// Replays and traces a run up to step `until`, which may exceed the recipe's length. Keeps only the last [`STEPS_MAX`] steps.
    ///
    /// # Errors
    /// Fails if the run cannot be opened or its protocol is not a JavaScript program. The message is a clause to embed in a sentence.
    pub fn of(catalogue: Catalogue, recipe: &Recipe, until: u64) -> Result<Self, String> {
        Self::of_tested_run(catalogue, recipe, until, None)
    }

    /// Like [`Trace::of`], but also gathers evidence for the failure that a test has found, even if no property is violated.
    ///
    /// # Errors
    /// See [`Trace::of`].
    pub fn of_tested_run(
        catalogue: Catalogue,
        recipe: &Recipe,
        until: u64,
        tested: Option<TestFailure>,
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
        if let Some(failure) = played.failure(tested.map(|own| own.step)) {
            let evidence =
                gather::evidence(&mut played, &trace, &failure, tested.and_then(|own| own.messages_max));
            relevance::mark(&mut trace, &played, &failure, &evidence);
            trace.evidence = Some(evidence);
        }
        Ok(trace)
    }

    /// Returns the evidence if the run failed at or before `step`.
    pub fn evidence_by(&self, step: u64) -> Option<&Evidence> {
        self.evidence.as_ref().filter(|evidence| evidence.step <= step)
    }

    /// Returns a node's steps up to `step`, latest first.
    pub fn steps_back_from(&self, node: usize, step: u64) -> impl Iterator<Item = &TracedStep> {
        self.steps.iter().rev().filter(move |own| own.step <= step && own.node == Some(node))
    }

    /// Returns the last change to `field` of `node` at or before `step`.
    pub fn last_change(&self, node: usize, field: usize, step: u64) -> Option<(Origin, &Change)> {
        self.steps_back_from(node, step).find_map(|own| {
            let change = own.changes.iter().find(|change| change.field == field)?;
            Some((own.origin(change.line), change))
        })
    }
}
