//! Lists the protocols.

use crate::data::findings::AnomalyId;
use crate::data::frame::NodeKind;
use crate::data::{all_to_js, string_union};
use crate::error::Result;
use crate::protocols;
use playground_core::param::{ParamKind, ParamSpec};
use playground_core::protocol::{self, ArgSpec, OperationSpec};
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::scenario::Scenario;
use playground_core::view::{AnomalyKind, AnomalySpec, PropertyView};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// Returns every protocol. Properties, goals and anomalies are those of its default parameters.
///
/// The systems that are programs, such as `swim`, are listed once `initPrograms` has loaded them.
#[wasm_bindgen]
pub fn catalogue() -> Result<Vec<Ts<ProtocolInfo>>> {
    all_to_js(protocols::catalogue().all().map(ProtocolInfo::new).collect::<Result<Vec<_>>>()?)
}

/// A protocol of the catalogue.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct ProtocolInfo {
    /// Its name in links and run texts: `multi-paxos`.
    slug: &'static str,
    /// Its display name.
    title: &'static str,
    /// Its section of the catalogue: `Consensus`.
    group: &'static str,
    /// What it is for.
    summary: &'static str,
    /// Its parameters.
    params: Vec<ParamInfo>,
    /// The operations that its nodes accept.
    operations: Vec<OperationInfo>,
    /// Its scenarios. The first is the default.
    scenarios: Vec<ScenarioInfo>,
    /// Its safety properties.
    properties: Vec<PropertyInfo>,
    /// Its liveness goals.
    goals: Vec<Statement>,
    /// The built-in kinds of anomaly that it detects.
    anomalies: Vec<AnomalyInfo>,
    /// All anomalies that it detects, including those that it defines.
    all_anomalies: Vec<AnyAnomalyInfo>,
    /// The situations that a condition can name.
    situations: Vec<SituationInfo>,
    /// Its variants that are faulty on purpose.
    twins: Vec<TwinInfo>,
    /// How the simulation differs from its sources or from real systems.
    simplifications: Vec<&'static str>,
}

/// A parameter of a protocol.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct ParamInfo {
    /// Its name in `params` and after `with`.
    id: &'static str,
    /// Its display name.
    title: &'static str,
    /// Its effect.
    help: &'static str,
    /// The values that it can have.
    values: ParamValues,
    /// The number in `values` that stands for `"none"`, if the parameter can be none.
    #[serde(skip_serializing_if = "Option::is_none")]
    none: Option<u64>,
}

/// The values that a parameter can have. The `unit` of a count is empty.
#[derive(Serialize, Tsify)]
#[serde(tag = "kind", rename_all = "camelCase")]
enum ParamValues {
    Number { default: u64, min: u64, max: u64, unit: &'static str },
    Flag { default: bool },
    Choice { default: String, choices: Vec<&'static str> },
}

/// An operation, given in the run language as `NODE ID ARGUMENTS`: `c1 put x 3`.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct OperationInfo {
    /// Its id.
    id: &'static str,
    /// A verb for a button.
    title: &'static str,
    /// The kind of node that accepts it.
    on: NodeKind,
    /// What it does.
    kind: OperationKind,
    /// Its arguments, in order.
    args: Vec<ArgumentInfo>,
}

string_union! {
    /// An operation may change the stored data, only reads it, or controls the system, as a change of membership does.
    OperationKind from protocol::OperationKind { Write => "write", Read => "read", Steer => "control", }
}

/// An argument of an operation.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct ArgumentInfo {
    /// Its name: `key`.
    id: &'static str,
    /// The words that it can be.
    words: Vec<&'static str>,
    /// The largest number that it can be, from 0, or `null` if it is always a word.
    max: Option<u64>,
}

/// A named run.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct ScenarioInfo {
    /// Its id within the protocol.
    id: &'static str,
    /// What `open` takes: `raft/figure-8`.
    address: String,
    /// Its display name.
    title: &'static str,
    /// What to watch for.
    caption: &'static str,
}

/// A safety property.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct PropertyInfo {
    /// Its id.
    id: &'static str,
    /// The property in prose.
    text: &'static str,
    /// What it depends on. Each text completes “It assumes that …”.
    assumptions: Vec<Statement>,
}

/// A goal or an assumption.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Statement {
    /// Its id.
    id: &'static str,
    /// Its wording.
    text: &'static str,
}

/// A kind of anomaly.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct AnomalyInfo {
    /// Its id.
    id: AnomalyId,
    /// Its display name.
    title: &'static str,
    /// The condition of the run language that detects it.
    condition: &'static str,
}

/// A kind of anomaly, built in or defined by the system.
#[derive(Serialize, Tsify)]
struct AnyAnomalyInfo {
    /// Its id.
    id: &'static str,
    /// Its display name.
    title: &'static str,
    /// The condition of the run language that detects it.
    condition: &'static str,
}

impl From<AnomalySpec> for AnyAnomalyInfo {
    fn from(spec: AnomalySpec) -> Self {
        Self { id: spec.id(), title: spec.title(), condition: spec.condition() }
    }
}

/// A situation that textbooks have a name for.
#[derive(Serialize, Tsify)]
struct SituationInfo {
    /// Its name, which is a condition of the run language.
    condition: &'static str,
    /// Its other names.
    synonyms: Vec<&'static str>,
    /// What exactly is tested.
    meaning: &'static str,
}

/// A variant of a protocol that omits one rule.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct TwinInfo {
    /// Its id.
    id: &'static str,
    /// Its display name.
    title: &'static str,
    /// The id of the property that it breaks.
    breaks: &'static str,
    /// The address of a scenario that shows it.
    scenario: Option<String>,
}

impl ProtocolInfo {
    fn new(entry: &Entry) -> Result<Self> {
        let meta = entry.meta;
        let session = entry.open(&Recipe::of(meta))?;
        let address = |scenario: &Scenario| format!("{}/{}", meta.slug, scenario.id);
        let scenario = |own: &Scenario| ScenarioInfo {
            id: own.id,
            address: address(own),
            title: own.title,
            caption: own.caption,
        };
        let anomaly = |kind: AnomalyKind| AnomalyInfo {
            id: kind.into(),
            title: kind.title(),
            condition: kind.condition(),
        };
        let situation = |own: &protocol::SituationSpec| SituationInfo {
            condition: own.names[0],
            synonyms: own.names[1..].into(),
            meaning: own.meaning,
        };
        let twin = |twin: &protocol::Twin| TwinInfo {
            id: twin.id,
            title: twin.title,
            breaks: twin.breaks,
            scenario: entry.shows(twin).map(address),
        };
        Ok(Self {
            slug: meta.slug,
            title: meta.title,
            group: meta.group,
            summary: meta.summary,
            params: meta.params.iter().map(param).collect(),
            operations: meta.operations.iter().map(operation).collect(),
            scenarios: entry.scenarios.iter().map(scenario).collect(),
            properties: session.findings().properties.iter().map(property).collect(),
            goals: session.goals().iter().map(|goal| Statement { id: goal.id, text: goal.text }).collect(),
            anomalies: session.anomaly_kinds().into_iter().map(anomaly).collect(),
            all_anomalies: session.anomaly_specs().into_iter().map(Into::into).collect(),
            situations: session.vocabulary().situations.iter().map(situation).collect(),
            twins: meta.twins.iter().map(twin).collect(),
            simplifications: entry.meta.simplifications.into(),
        })
    }
}

fn param(spec: &ParamSpec) -> ParamInfo {
    let values = match spec.kind {
        ParamKind::Number { min, max, default, unit } => ParamValues::Number { default, min, max, unit },
        ParamKind::Flag { default } => ParamValues::Flag { default },
        ParamKind::Choice { options, default } => {
            ParamValues::Choice { default: spec.show(default), choices: options.into() }
        }
    };
    ParamInfo { id: spec.id, title: spec.title, help: spec.help, values, none: spec.none_value() }
}

fn operation(spec: &OperationSpec) -> OperationInfo {
    let argument = |arg: &ArgSpec| {
        let takes_numbers = arg.words.is_empty() || arg.words_from > 0;
        ArgumentInfo { id: arg.id, words: arg.words.into(), max: takes_numbers.then_some(arg.max) }
    };
    OperationInfo {
        id: spec.id,
        title: spec.title,
        on: spec.on.into(),
        kind: spec.kind.into(),
        args: spec.args.iter().map(argument).collect(),
    }
}

fn property(property: &PropertyView) -> PropertyInfo {
    let assumptions = property.assumptions.iter().map(|own| Statement { id: own.id, text: own.text });
    PropertyInfo { id: property.id, text: property.text, assumptions: assumptions.collect() }
}
