//! The bounds that a question declares.

use crate::find::Bounds;
use playground_analysis::search::FaultKind;
use serde::{Deserialize, Serialize};

/// Fixed search limits for one of a system's listed questions, named like the options of the npm package's `find`.
/// For speed, the defaults allow fewer runs, steps and states than `find` does.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "camelCase")]
pub struct QuestionBounds {
    faults: u8,
    allow: Vec<FaultId>,
    operations: u8,
    change_settings: bool,
    timers: u8,
    random_runs: u32,
    steps: u64,
    max_states: u64,
}

impl Default for QuestionBounds {
    fn default() -> Self {
        Self {
            faults: 2,
            allow: FaultKind::ALL.map(FaultId).into(),
            operations: 2,
            change_settings: false,
            timers: 2,
            random_runs: 300,
            steps: 500,
            max_states: 5_000,
        }
    }
}

impl From<QuestionBounds> for Bounds {
    fn from(own: QuestionBounds) -> Self {
        Self {
            faults: Some(own.faults),
            kinds: Some(own.allow.iter().map(|id| id.0).collect()),
            operations: Some(own.operations),
            timers: Some(own.timers),
            runs: Some(own.random_runs),
            steps: Some(own.steps),
            states: Some(own.max_states),
            settings: own.change_settings,
            has_size: true,
            ..Self::default()
        }
    }
}

/// A kind of fault, serialized as its name in the run language.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "&str")]
struct FaultId(FaultKind);

impl TryFrom<String> for FaultId {
    type Error = String;

    fn try_from(id: String) -> Result<Self, String> {
        FaultKind::every().find(|kind| kind.id() == id).map(Self).ok_or_else(|| {
            let known: Vec<_> = FaultKind::every().map(FaultKind::id).collect();
            format!("there is no kind of fault “{id}”: wanted one of {}", known.join(", "))
        })
    }
}

impl From<FaultId> for &str {
    fn from(id: FaultId) -> Self {
        id.0.id()
    }
}
