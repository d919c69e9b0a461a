//! The assumptions of a program's properties. Once a run violates an assumption, the dependent properties are “not guaranteed”.

use crate::call::read_json;
use crate::definition::checks::{Assumed, FAULTS};
use crate::error::one_line;
use crate::observers::{self, Observer};
use crate::protocol::Interpreted;
use playground_engine::action::Command;
use playground_engine::protocol::{Detector, Observation};
use serde_json::Value as Json;

/// The detector of each of [`FAULTS`].
const DETECTORS: [Detector<Interpreted>; FAULTS.len()] = [
    |step| {
        if let Some(Command::Crash(node)) = step.command { Some(step.say((*node, " crashed"))) } else { None }
    },
    loss,
    |step| {
        step.duplicated_message()
            .map(|(from, to)| step.say(("a message from ", from, " to ", to, " was duplicated")))
    },
    clock_change,
    |step| {
        // A clock that is set to before 0 stands still.
        let sets_offset =
            step.step() <= 1 && matches!(step.command, Some(Command::ClockJump { by_us: 0.., .. }));
        clock_change(step).filter(|_| !sets_offset)
    },
    |step| {
        loss(step).filter(|_| step.lost_message().is_some_and(|(from, _)| step.nodes.state(from).is_some()))
    },
    |step| Some(step.say(("a timer of ", step.early_timer()?, " was fired early"))),
];

fn clock_change(step: &Observation<'_, Interpreted>) -> Option<String> {
    match step.command? {
        // Every run of a test ends with these commands, which reset the clock's rate.
        Command::ClockDrift { ppm: 0, .. } | Command::ClockSpeed { percent: 100, .. } => None,
        Command::ClockJump { node, .. }
        | Command::ClockDrift { node, .. }
        | Command::ClockSpeed { node, .. } => Some(step.say(("the clock of ", *node, " was changed"))),
        _ => None,
    }
}

fn loss(step: &Observation<'_, Interpreted>) -> Option<String> {
    step.lost_message().map(|(from, to)| step.say(("a message from ", from, " to ", to, " was lost")))
}

/// Describes how a step violates the assumption at `index`. An assumption that cannot be checked counts as violated.
pub(crate) fn violation(step: &Observation<'_, Interpreted>, index: usize) -> Option<String> {
    let program = step.protocol.program;
    let Assumed { text, never, has_function, .. } = &program.definition.assumes[index];
    let fault = never.iter().find_map(|fault| DETECTORS[*fault](step));
    if fault.is_some() || !has_function {
        return fault;
    }
    let seen = step.ghost.properties_input(step.protocol, step.nodes);
    let holds = Observer { key: Json::from(&text[..]).to_string(), argument: "null" };
    match observers::call_each(program, "assume", &[holds], &seen, |_, output| read_json(output))[0]
        .as_deref()
    {
        Ok(Json::Bool(true)) => None,
        Ok(Json::String(witness)) => Some(one_line(witness)),
        Ok(other) => Some(one_line(&format!("“holds” returns {other}"))),
        Err(error) => Some(format!("“holds” fails: {error}")),
    }
}

/// Describes how a step violates the order of FIFO links.
pub(crate) fn reordering(step: &Observation<'_, Interpreted>) -> Option<String> {
    let (from, to) = step.overtaking_message().filter(|_| step.protocol.is_fifo)?;
    Some(step.say(("a message from ", from, " to ", to, " overtook an earlier one")))
}
