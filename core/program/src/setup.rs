//! Combines a program with the parameters of a run.

use crate::call::{call, call_for_json};
use crate::definition::checks::FIFO_LINKS;
use crate::definition::{NODES_MAX, members};
use crate::error::{ProgramError, one_line};
use crate::program::Program;
use crate::protocol::Interpreted;
use crate::reader::Reader;
use crate::recorder::Recorder;
use crate::workload::{MessageIds, service_rules};
use playground_engine::param::{ParamKind, node_numbers};
use playground_engine::prelude::*;
use serde_json::json;

impl Interpreted {
    pub(crate) fn new(program: &'static Program, params: &Params) -> Result<Self, ProgramError> {
        let definition = program.definition;
        node_numbers::check(params.node_numbers()).map_err(|error| ProgramError::new(error.to_string()))?;
        let mut roster = members(definition, params);
        let fixed_count: u64 = definition.nodes.iter().rev().skip(1).map(|(_, count)| count).sum();
        if roster.len() as u64 > fixed_count + NODES_MAX {
            let why = format!("a group has at most {NODES_MAX} nodes, including an extra node");
            return Err(ProgramError::new(why));
        }
        let nodes = Vec::from_iter(roster.iter().map(|member| &member.name));
        let services = Vec::from_iter(definition.services.iter().map(|service| service.name()));
        let mut setup = json!({
            "nodes": nodes, "services": services, "hasClients": definition.workload.is_some(),
            "params": params_json(params),
        });
        if !params.node_numbers().is_empty() {
            setup["params"][node_numbers::NAME] = json!(params.node_numbers());
        }
        if let Some(line) = definition.check_params {
            check_params(program, &setup, line)?;
        }
        let mut skipped = definition.skipped_properties(params);
        if !skipped.is_empty() {
            setup["skipped"] = json!(skipped);
        }
        let mut correct = setup.clone();
        for twin in definition.twins {
            correct["params"][twin.id] = json!(false);
        }
        // As clients, services get no operations and no random faults.
        roster.extend(services.into_iter().map(Member::client));
        let is_fifo = definition.has_fifo
            && *call(program, format!("fifo {setup}"), |output| Ok(output == "true"))
                .map_err(|error| error.within("fifo", None))?;
        if definition.has_fifo && !is_fifo {
            skipped.push(FIFO_LINKS);
        }
        Ok(Self {
            program,
            roster: roster.into(),
            setup: setup.to_string().into(),
            correct_setup: (correct != setup).then(|| correct.to_string().into()),
            is_fifo,
            settle_ms: definition.settle_ms.map_or_else(|| call_settle_ms(program, &setup), Ok)?,
            tables: program.tables_without(skipped),
            ids: MessageIds::of(params),
            service_rules: service_rules::of(params),
            recorder: Recorder::default(),
        })
    }
}

/// Returns the parameters as a program sees them.
pub(crate) fn params_json(params: &Params) -> serde_json::Value {
    let values = params
        .iter()
        .filter(|(spec, _)| !MessageIds::is_param(spec) && !service_rules::is_param(spec))
        .map(|(spec, value)| match spec.kind {
            _ if spec.kind == node_numbers::EXTRA && value == node_numbers::NONE => (spec.id, json!(null)),
            ParamKind::Number { .. } => (spec.id, json!(params.get(spec.id))),
            ParamKind::Flag { .. } => (spec.id, json!(value != 0)),
            ParamKind::Choice { .. } => (spec.id, json!(spec.show(value))),
        });
    serde_json::Value::from_iter(values)
}

/// Calls the program's function `settleMs`.
fn call_settle_ms(program: &'static Program, setup: &serde_json::Value) -> Result<u64, ProgramError> {
    let failed = |error: ProgramError| error.within("settleMs", None);
    let answer = call_for_json(program, format!("settle {setup}")).map_err(failed)?;
    let result = Reader::new(&answer, "result");
    result.number(0, u32::MAX.into(), None).map_err(|why| failed(ProgramError::new(why)))
}

/// Calls the program's `checkParams`, which begins at `line`, and returns its refusal as an error.
pub(crate) fn check_params(
    program: &'static Program,
    setup: &serde_json::Value,
    line: u32,
) -> Result<(), ProgramError> {
    let failed = |error: ProgramError| error.within("checkParams", Some(line));
    let answer = call_for_json(program, format!("params {setup}")).map_err(failed)?;
    match answer.as_str() {
        Some(why) if !why.is_empty() => Err(ProgramError::new(one_line(why.trim_end_matches('.')))),
        _ if answer.is_null() => Ok(()),
        _ => Err(failed(ProgramError::new("it must return a sentence, or nothing"))),
    }
}

impl Program {
    /// Returns the program, unless its `checkParams` or `settleMs` fails for the defaults. Every front end relies on opening the default run.
    pub(crate) fn with_valid_defaults(&'static self) -> Result<&'static Self, ProgramError> {
        let line = self.definition.check_params;
        if line.is_some() || self.definition.settle_ms.is_none() {
            Interpreted::new(self, &Params::defaults(self.definition.params))
                .map_err(|error| error.within("a run with the default parameters", line))?;
        }
        Ok(self)
    }
}
