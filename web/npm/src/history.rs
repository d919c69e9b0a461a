//! Client histories, and the linearizability checker.

use crate::arguments::{self, Callback, Whole};
use crate::data::{string_union, to_js};
use crate::error::{Error, Result};
use crate::open::SAFE_INTEGER_MAX;
use crate::protocols::catalogue;
use crate::run::Run;
use crate::task::drive;
use js_sys::Uint8Array;
use playground_core::history::{self, EventOrder, Format, INPUT_BYTES_MAX, Value};
use playground_core::linearizability::ModelKind;
use playground_service::Task;
use playground_service::history::{Check, Input, Options, Request, Source, Verdict};
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The steps after which a check gives up by default: some seconds.
const STEPS: u64 = 50_000_000;

string_union! {
    /// The object that the clients of a history used.
    Model from ModelKind {
        Register => "register",
        CasRegister => "cas-register",
        Kv => "kv",
        Mutex => "mutex",
        Semaphore => "semaphore",
        Queue => "queue",
        Counter => "counter",
        Set => "set",
        Consensus => "consensus",
    }
}

/// Jepsen's EDN, or JSON with one event on each line.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum HistoryFormat {
    Edn,
    Jsonl,
}

/// What a successful read of nil means: no answer, so that it is ignored (`unknown`), or that the object held nil (`value`). `auto`
/// is `value`, but where the object cannot hold nil, a verdict that depends on those reads is `unknown`.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum NilReads {
    Auto,
    Unknown,
    Value,
}

/// What orders the events: timestamps where they contradict the lines, or the lines alone.
#[derive(Deserialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum HistoryOrder {
    Time,
    Lines,
}

/// The options of `Run.history`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct HistoryOptions {
    /// The default is `"jsonl"`.
    #[tsify(optional)]
    format: Option<HistoryFormat>,
}

/// The options of `checkHistory`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct CheckOptions {
    /// The initial value, in EDN: `"0"`. The default is nil, 0 for a counter, empty, or a free lock.
    #[tsify(optional)]
    initial: Option<String>,
    /// The default is `"auto"`.
    #[tsify(optional)]
    nil_reads: Option<NilReads>,
    /// The default is `"time"`.
    #[tsify(optional)]
    order: Option<HistoryOrder>,
    /// Roughly the search steps after which to give up. The default is 50,000,000.
    #[tsify(optional, type = "number")]
    max_steps: Option<Whole<1, SAFE_INTEGER_MAX>>,
    /// Called about every 50,000 steps. Return `false` to cancel.
    #[tsify(optional, type = "(steps: number) => boolean | void")]
    on_progress: Option<Callback>,
}

/// The result of checking a history.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
pub struct HistoryCheck {
    /// The verdict.
    verdict: HistoryVerdict,
    /// The same in a sentence, with the reason if there is no verdict.
    summary: String,
    /// The model that was used.
    model: Model,
    /// The number of operations.
    operations: usize,
    /// An order that explains the history, or the operations before the violation on its key.
    order: Vec<HistoryOperation>,
    /// The evidence, if the history is not linearizable.
    violation: Option<HistoryViolation>,
    /// What was skipped, reordered or assumed.
    notes: Vec<String>,
    /// Sequential consistency, then the four session guarantees of a register's history. It is empty without a verdict.
    weaker_models: Vec<WeakerModel>,
    /// An order that shows sequential consistency, if one was found.
    sequential_order: Option<Vec<HistoryOperation>>,
}

/// Whether a history satisfies a model that is weaker than linearizability.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
struct WeakerModel {
    /// `sequential`, `read-your-writes`, `monotonic-reads`, `monotonic-writes` or `writes-follow-reads`.
    id: String,
    /// It is `null` if the check could not decide.
    holds: Option<bool>,
    /// The reason, as a sentence.
    text: String,
}

/// `unknown` means that the search reached a limit or was cancelled. `nothing-to-check` means that no answer in the history could be
/// wrong, as in one with only writes.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
enum HistoryVerdict {
    Linearizable,
    NotLinearizable,
    Unknown,
    NothingToCheck,
}

/// An operation of a history.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct HistoryOperation {
    /// The line of its invocation in a text, or its `id` in a run.
    source: u64,
    /// The client that invoked it.
    process: String,
    /// The operation with its result: `get x → 3`.
    text: String,
}

/// Why a history is not linearizable.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[tsify(missing_as_null)]
struct HistoryViolation {
    /// The operation whose result no order explains.
    operation: HistoryOperation,
    /// The state of its object after `order`.
    state: String,
    /// A possible cause other than a faulty system.
    hint: Option<String>,
    /// Whether the operation is a read whose result would have been right at an earlier time.
    stale_read: bool,
}

/// Checks a history for linearizability and weaker models. It may be Jepsen's EDN or log, JSON lines, or Porcupine's operations, as text or as the
/// bytes of a file. The check blocks until it ends.
#[wasm_bindgen(js_name = checkHistory)]
pub fn check_history(
    #[wasm_bindgen(js_name = history, unchecked_param_type = "string | Uint8Array")] input: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "Model")] model: &JsValue,
    options: Option<Ts<CheckOptions>>,
) -> Result<Ts<HistoryCheck>> {
    let bytes = match input.dyn_ref::<Uint8Array>() {
        Some(bytes) if bytes.length() as usize > INPUT_BYTES_MAX => {
            return Err(Error::new(format!("history: wanted at most {INPUT_BYTES_MAX} bytes, found more")));
        }
        Some(bytes) => bytes.to_vec(),
        None => arguments::text("history", input)?.into_bytes(),
    };
    let model: Model = arguments::choice("model", model)?;
    let model =
        ModelKind::ALL.into_iter().find(|kind| Model::from(*kind) == model).expect("every model is listed");
    let CheckOptions { initial, nil_reads, order, max_steps, on_progress } = arguments::options(options)?;
    let nil_reads = match nil_reads {
        Some(NilReads::Auto) | None => history::NilReads::Auto,
        Some(NilReads::Unknown) => history::NilReads::Unknown,
        Some(NilReads::Value) => history::NilReads::Value,
    };
    let order = match order {
        Some(HistoryOrder::Time) | None => EventOrder::Time,
        Some(HistoryOrder::Lines) => EventOrder::Lines,
    };
    let source = Source::Text { bytes, options: Options { model, initial, nil_reads, order, format: None } };
    let request = Request { source, steps_max: max_steps.map_or(STEPS, |steps| steps.0) };
    finish(Check::start(catalogue(), request)?, on_progress.as_ref())
}

#[wasm_bindgen]
impl Run {
    /// Returns the client history up to the current step, as text for `checkHistory` or another checker.
    pub fn history(&self, options: Option<Ts<HistoryOptions>>) -> Result<String> {
        let format = match arguments::options(options)?.format {
            Some(HistoryFormat::Edn) => Format::Edn,
            Some(HistoryFormat::Jsonl) | None => Format::JsonLines,
        };
        Ok(history::write(&self.session.borrow().history(), format))
    }

    /// Checks the client history up to the current step against the protocol's own model. Throws if it has none.
    #[wasm_bindgen(js_name = checkHistory)]
    pub fn check_history(&self) -> Result<Ts<HistoryCheck>> {
        let meta = self.entry.meta;
        if Input::own_spec(meta).is_none() {
            return Err(Error::new(format!(
                "{} has no model of its own: pass run.history() and a model to checkHistory",
                meta.slug
            )));
        }
        let input = Input::of_session(&self.session.borrow());
        finish(Check::new(input, STEPS).map_err(|misfit| Error::new(misfit.wanted))?, None)
    }
}

/// Runs a check to its end, and converts its report.
fn finish(mut check: Check, on_progress: Option<&Callback>) -> Result<Ts<HistoryCheck>> {
    drive(&mut check, on_progress, |progress| progress.steps as f64)?;
    let (report, weaker, history) = (check.report(), check.weaker(), check.history());
    let operation = |index: u32| {
        let operation = &history.operations()[index as usize];
        let process = match &history.processes()[operation.process as usize] {
            Value::Text(name) => name.to_string(),
            other => other.to_string(),
        };
        HistoryOperation { source: operation.source, process, text: operation.to_string() }
    };
    to_js(&HistoryCheck {
        verdict: match report.verdict {
            Verdict::Linearizable(_) => HistoryVerdict::Linearizable,
            Verdict::NotLinearizable(_) => HistoryVerdict::NotLinearizable,
            Verdict::NothingToCheck => HistoryVerdict::NothingToCheck,
            Verdict::Unknown(_) => HistoryVerdict::Unknown,
        },
        model: check.spec().model.into(),
        operations: report.operations(),
        order: report.verdict.order().iter().map(|placed| operation(placed.operation)).collect(),
        violation: report.verdict.violation().map(|violation| HistoryViolation {
            operation: operation(violation.operation),
            state: violation.state.clone(),
            hint: violation.hint.as_ref().map(|hint| hint.text.clone()),
            stale_read: weaker.stale_read.is_some(),
        }),
        notes: report.notes.into_iter().map(|note| note.text).collect(),
        summary: report.sentence,
        weaker_models: Vec::from_iter(weaker.models.into_iter().map(|model| WeakerModel {
            id: model.id,
            holds: model.holds,
            text: model.text,
        })),
        sequential_order: weaker.order.map(|order| order.into_iter().map(operation).collect()),
    })
}
