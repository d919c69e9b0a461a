//! The table of all models for one history, with a reason for each row.

use super::decide::{self, Decision};
use super::{History, Model, Order, Outcome};
use crate::text::listed;
use crate::{Evidence, Row};

/// The answer to an exercise.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Answer {
    /// One row for each model, from the strongest. The further senses of *causal* have rows only if they differ from causal memory.
    pub findings: Vec<Finding>,
}

/// One row of an [`Answer`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// The model.
    pub model: Model,
    /// Whether the model holds, with the evidence.
    pub outcome: Outcome,
    /// The evidence in words.
    pub reason: String,
}

impl Answer {
    pub(crate) fn rows(self) -> Vec<Row> {
        self.findings.into_iter().map(Finding::row).collect()
    }
}

impl Finding {
    pub(super) fn row(self) -> Row {
        let Self { model, outcome, reason } = self;
        let row = Row { holds: outcome.holds(), ..Row::new(model.title(), outcome.verdict(), reason) };
        match outcome {
            Outcome::Holds(orders) => row.showing(Evidence::Orders(orders)),
            Outcome::Fails(conflict) => row.showing(Evidence::Conflict(conflict)),
            _ => row,
        }
    }
}

impl Outcome {
    /// Returns whether the model holds; `None` if there is no verdict.
    pub const fn holds(&self) -> Option<bool> {
        match self {
            Self::Holds(_) => Some(true),
            Self::Fails(_) => Some(false),
            Self::NeedsTimes | Self::NotDefined | Self::Unknown => None,
        }
    }

    /// Returns the verdict in one or two words.
    pub const fn verdict(&self) -> &'static str {
        match self {
            Self::Holds(_) => "yes",
            Self::Fails(_) => "no",
            Self::NeedsTimes => "needs times",
            Self::NotDefined => "not defined",
            Self::Unknown => "unknown",
        }
    }
}

impl History {
    /// Checks all models.
    ///
    /// Some histories can be explained by giving up either of two session guarantees. So each guarantee is checked together with
    /// the earlier guarantees that hold, and those that are said to hold also hold together.
    pub fn answer(&self) -> Answer {
        self.answer_from(&decide::all(self, true).expect("a long search is allowed"))
    }

    /// Returns the same as [`Self::answer`], or `None` if that needs a long search.
    pub fn quick_answer(&self) -> Option<Answer> {
        decide::all(self, false).map(|decisions| self.answer_from(&decisions))
    }

    fn answer_from(&self, decisions: &[Decision]) -> Answer {
        let decision = |model| decisions.iter().find(|own| own.model == model);
        let holds = |model| decision(model).and_then(|own| own.outcome.holds());
        let senses = [Model::WeakCausal, Model::CausalConvergence];
        let differ = senses.iter().any(|sense| holds(*sense) != holds(Model::Causal));
        let models = [Model::Linearizable, Model::Sequential, Model::Causal]
            .into_iter()
            .chain(senses.into_iter().filter(|_| differ))
            .chain([Model::Pram])
            .chain(Model::GUARANTEES);
        let finding = |own: &Decision| Finding {
            model: own.model,
            outcome: own.outcome.clone(),
            reason: self.reason(own),
        };
        Answer { findings: models.filter_map(decision).map(finding).collect() }
    }

    fn reason(&self, Decision { model, outcome, searched, holds_alone }: &Decision) -> String {
        let implied = |sentence: &str| {
            if searched == model { String::new() } else { format!("{sentence}: {}. ", searched.title()) }
        };
        match outcome {
            Outcome::Holds(orders) if orders.iter().all(|order| order.operations.is_empty()) => {
                "Nothing is read that could contradict it.".into()
            }
            Outcome::Holds(orders) => {
                implied("A stronger model holds") + &self.describe_orders(*searched, orders)
            }
            Outcome::Fails(conflict) => {
                let operations = listed(&Vec::from_iter(conflict.iter().map(|index| self.label(*index))));
                let caveat = if *holds_alone {
                    " That assumes the guarantees above it, which fix an order of the writes. Without them, another order would keep it."
                } else {
                    ""
                };
                // Without times, a history fails only if no times could make it linearizable.
                let lacks_times = self.operations.iter().any(|own| own.interval.is_none());
                let named = if *searched == Model::Linearizable && lacks_times {
                    Model::Sequential
                } else {
                    *searched
                };
                format!("{}{} {operations}.{caveat}", implied("A weaker model fails"), failure(named))
            }
            Outcome::NeedsTimes => {
                "That depends on when the operations ran. Space them by time, or give each an interval."
                    .into()
            }
            Outcome::NotDefined => "The model is defined only for reads and writes.".into(),
            Outcome::Unknown => "The search reached its limit.".into(),
        }
    }

    fn describe_orders(&self, model: Model, orders: &[Order]) -> String {
        let sentence = |same: &[Order]| {
            let operations =
                Vec::from_iter(same[0].operations.iter().map(|index| self.label(*index))).join(", ");
            let names =
                Vec::from_iter(same.iter().filter_map(|order| Some(self.processes[order.process?].clone())));
            match model {
                Model::WeakCausal => format!(
                    "No read returns a write that its causal past has overwritten. A causal order: {operations}."
                ),
                Model::CausalConvergence => format!("All agree on this order of writes: {operations}."),
                _ if names.is_empty() => format!("Order: {operations}."),
                _ if Model::GUARANTEES.contains(&model) => {
                    format!("For {}, it holds with this order of the writes: {operations}.", listed(&names))
                }
                _ => format!("For {}: {operations}.", listed(&names)),
            }
        };
        Vec::from_iter(orders.chunk_by(|one, other| one.operations == other.operations).map(sentence))
            .join(" ")
    }
}

/// Returns the start of the sentence that lists a conflict.
const fn failure(model: Model) -> &'static str {
    match model {
        Model::Linearizable => "No order that keeps real time explains",
        Model::Sequential => "No order that keeps each process's own order explains",
        Model::Causal | Model::WeakCausal => "No order that keeps causes before their effects explains",
        Model::CausalConvergence => "No common order of the writes explains",
        Model::Pram => "No order that keeps each writer's own order explains",
        Model::ReadYourWrites => "A process misses its own write in",
        Model::MonotonicReads => "A process goes back to an older value in",
        Model::MonotonicWrites => "A process sees a write before an earlier write of the same writer, in",
        _ => "A process sees a write before a write that its writer had read, in",
    }
}
