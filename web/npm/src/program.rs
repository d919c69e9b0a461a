//! Loads and tests programs.

use crate::arguments::{self, Callback};
use crate::data::to_js;
use crate::error::{Error, Result};
use crate::protocols::{PROGRAMS, catalogue};
use crate::run::Run;
use crate::task::drive;
use js_sys::Function;
use playground_program::interpreter::CallError;
use playground_service::Task;
use playground_service::check::{Check, Fault, Progress, Request, Verdict};
use serde::{Deserialize, Serialize};
use std::num::NonZeroU32;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

#[doc(hidden)]
#[wasm_bindgen(js_name = connectInterpreter)]
pub async fn connect_interpreter(load: Function, systems: JsValue) -> Result<()> {
    playground_interpreter::connect(&load).await?;
    PROGRAMS.set_interpreter(call_or_throw);
    playground_interpreter::add_sources(&PROGRAMS, &systems);
    Ok(())
}

/// Calls the interpreter, and throws a JavaScript exception if the interpreter itself fails.
/// Otherwise the core would panic, and a panic reaches JavaScript without its message.
fn call_or_throw(input: &str) -> Result<String, CallError> {
    match playground_interpreter::call(input) {
        Err(CallError::Host(fault)) => wasm_bindgen::throw_val(Error::new(fault.to_string()).into()),
        result => result,
    }
}

#[doc(hidden)]
#[wasm_bindgen(js_name = defineProgram)]
pub fn define_program(#[wasm_bindgen(unchecked_param_type = "string")] source: &JsValue) -> Result<String> {
    match catalogue().load(&arguments::text("source", source)?) {
        Ok(program) => Ok(program.entry.meta.slug.into()),
        Err(error) => Err(Error::at(&error.to_string(), error.line, None)),
    }
}

/// The options of `Run.test`.
#[derive(Default, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct TestOptions {
    /// The number of runs. The default is 200, or more if they are short.
    #[tsify(optional, type = "number")]
    runs: Option<NonZeroU32>,
    /// Some of `partition`, `delay`, `loss`, `duplication`, `crash`, `pause` and `clock`. The default is the program's own.
    #[tsify(optional)]
    faults: Option<Vec<String>>,
    /// Called after each run. Return `false` to cancel.
    #[tsify(optional, type = "(progress: TestResult['progress']) => boolean | void")]
    on_progress: Option<Callback>,
}

/// The result of `Run.test`.
#[derive(Serialize, Tsify)]
pub struct TestResult {
    /// A pass is no proof.
    #[tsify(type = "'passed' | 'failed' | 'inconclusive'")]
    verdict: Verdict,
    /// The verdict, with its reason.
    sentence: String,
    /// The shortened run that fails, for `open`.
    #[tsify(type = "string | null")]
    link: Option<String>,
    /// How much was tried.
    #[tsify(type = "{ runs: number; steps: number; requests: number; faults: number }")]
    progress: Progress,
}

#[wasm_bindgen]
impl Run {
    /// Tests this run's program under random faults, with its parameters, and from its seed on.
    pub fn test(&self, options: Option<Ts<TestOptions>>) -> Result<Ts<TestResult>> {
        let TestOptions { runs, faults, on_progress } = arguments::options(options)?;
        let faults =
            faults.map(|names| names.iter().map(|name| Fault::named(name).map_err(Error::new)).collect());
        let request = Request {
            start: self.session.borrow().recipe(),
            runs: runs.map(|runs| runs.get().into()),
            faults: faults.transpose()?,
        };
        let mut task = Check::start(catalogue(), request).map_err(Error::new)?;
        drive(&mut task, on_progress.as_ref(), |progress| progress)?;
        let report = task.report();
        let link = report.failure.map(|failure| failure.recipe.to_link());
        to_js(&TestResult {
            verdict: report.verdict,
            sentence: report.sentence,
            link,
            progress: report.progress,
        })
    }
}
