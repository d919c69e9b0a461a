//! The properties of a program: its own, those of its workload, and that it has no error.

use crate::call::call;
use crate::definition::Definition;
use crate::description::leaked;
use crate::error::{ProgramError, one_line};
use crate::protocol::Interpreted;
use crate::workload::{Clients, ObservedStep};
use playground_core::prelude::*;
use playground_core::protocol::{Check, StateTest};
use serde_json::Value as Json;
use std::ops::Range;
use std::sync::Arc;

/// The id of the property that no handler or property throws or exceeds a limit.
pub const NO_ERRORS: &str = "no-errors";
const VALID_REPLIES: &str = "valid-replies";
pub(crate) const RECOVERS: &str = "recovery";
pub(crate) const BUILT_IN_IDS: [&str; 3] = [NO_ERRORS, VALID_REPLIES, RECOVERS];
/// The most “always” properties, and the most “sometimes” properties.
pub(crate) const PROPERTIES_MAX: usize = 12;

/// The engine calls a check without its index, so each index has a function of its own.
macro_rules! by_index {
    ($($index:literal)*) => {
        const ALWAYS: [Check<Interpreted>; PROPERTIES_MAX] = [$(|_, ghost, _, _| ghost.verdict($index)),*];
        const SOMETIMES: [StateTest<Interpreted>; PROPERTIES_MAX] = [$(|_, ghost, _| ghost.has_reached($index)),*];
    };
}
by_index!(0 1 2 3 4 5 6 7 8 9 10 11);

/// What the engine checks in a program's runs.
pub(crate) struct Checks {
    pub(crate) properties: &'static [Property<Interpreted>],
    pub(crate) situations: &'static [Situation<Interpreted>],
    pub(crate) assumptions: &'static [Assumption<Interpreted>],
}

impl Checks {
    pub(crate) fn new(definition: &'static Definition) -> Self {
        let property = |id, text, check: Check<Interpreted>| Property { id, text, check };
        let mut properties =
            vec![property(NO_ERRORS, "The program throws no error and exceeds no limit.", no_errors)];
        let mut assumptions = Vec::<Assumption<Interpreted>>::new();
        properties.extend(
            definition
                .always
                .iter()
                .zip(ALWAYS)
                .map(|((name, _), check)| property(id_of(name).leak(), name, check)),
        );
        if let Some(workload) = definition.workload {
            let [safety, liveness] = workload.promises();
            properties.push(property(VALID_REPLIES, safety, |_, ghost, _, _| {
                ghost.clients.invalid.clone().map_or(Ok(()), Err)
            }));
            properties.push(property(RECOVERS, liveness, |_, ghost, _, _| {
                ghost.clients.overdue.clone().map_or(Ok(()), Err)
            }));
            assumptions.push(Assumption {
                id: "small-history",
                text: "the history is small enough to be checked",
                properties: &[VALID_REPLIES],
                violated: |step| step.ghost.clients.is_undecided.then(|| "too many requests overlap".into()),
            });
        }
        let ids = leaked(properties[1..].iter().map(|own| own.id));
        assumptions.push(Assumption {
            id: "working-disks",
            text: "disks store every write",
            properties: ids,
            // A reply to a client does not wait for a disk that hangs, so even unconfirmed writes count.
            violated: |step| Some(format!("the disk of {} lost writes", step.say(step.nodes.disk_loss()?.0))),
        });
        let situations = definition.sometimes.iter().zip(SOMETIMES).map(|((name, line), test)| {
            Situation::state(
                leaked([name.as_str()]),
                format!("The function at line {line} returns true.").leak(),
                test,
            )
        });
        Self {
            properties: properties.leak(),
            situations: leaked(situations),
            assumptions: assumptions.leak(),
        }
    }
}

/// Returns the id of the property with a name.
pub(crate) fn id_of(name: &str) -> String {
    let words = name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    Vec::from_iter(words).join("-").to_lowercase()
}

/// What the checks read.
#[derive(Debug, Clone, Default, Hash)]
pub(crate) struct Ghost {
    /// The results of the program's “always” and then its “sometimes” properties, in the current state.
    verdicts: Arc<Vec<Verdict>>,
    /// The index of the first “sometimes” property.
    sometimes_start: usize,
    /// The first error of one of those properties.
    error: Option<ProgramError>,
    pub(crate) clients: Clients,
}

impl Ghost {
    pub(crate) fn observe(&mut self, protocol: &Interpreted, nodes: &Nodes<Interpreted>, actor: NodeId) {
        let (program, definition) = (protocol.program, protocol.program.definition);
        if !definition.always.is_empty() || !definition.sometimes.is_empty() {
            (self.verdicts, self.error) = evaluate(protocol, nodes);
            self.sometimes_start = definition.always.len();
        }
        if let (Some(workload), Some(state)) = (definition.workload, nodes.state(actor)) {
            // A node that an error has stopped is like one that is down.
            let recovery = nodes.recovery().filter(|_| nodes.up().all(|(_, own)| own.error.is_none()));
            let observed = ObservedStep {
                node: actor,
                roster: nodes.roster(),
                now: nodes.now().unwrap_or(Time(0)),
                recovery,
                settle_us: program.settle_us(),
            };
            self.clients.observe(workload, &state.client_events, &observed);
        }
    }

    /// Returns the error that has stopped a node, or else that of a property.
    pub(crate) fn error<'a>(&'a self, nodes: &'a Nodes<Interpreted>) -> Option<&'a ProgramError> {
        nodes.up().find_map(|(_, state)| state.error.as_ref()).or(self.error.as_ref())
    }

    pub(crate) fn has_reached(&self, index: usize) -> bool {
        self.verdicts.get(self.sometimes_start + index).is_some_and(Result::is_ok)
    }

    fn verdict(&self, index: usize) -> Verdict {
        self.verdicts.get(index).cloned().unwrap_or(Ok(()))
    }
}

/// Returns the result of each of the program's properties, and the first error. A property that has an error does not hold.
fn evaluate(protocol: &Interpreted, nodes: &Nodes<Interpreted>) -> (Arc<Vec<Verdict>>, Option<ProgramError>) {
    let states = nodes.iter().filter(|(id, _)| protocol.service(*id).is_none()).map(|(_, cell)| match cell {
        Cell::Up(state) => format!("[true,[{}]]", state.fields),
        Cell::Down(disk) => format!("[false,[{}]]", protocol.restored(disk.clone()).fields),
    });
    let states = Vec::from_iter(states).join(",").replace('\n', ",");
    let Definition { always, sometimes, .. } = protocol.program.definition;
    let lines = Vec::from_iter(always.iter().chain(sometimes).map(|(_, line)| *line));
    let check = |range: Range<usize>| {
        let input = format!("check [{},{}]\n[{},[{states}]]", range.start, range.end, protocol.setup);
        call(protocol.program, input, |output| read_verdicts(output, &lines[range]))
    };
    if let Ok(verdicts) = check(0..lines.len()) {
        return (verdicts, None);
    }
    // An error ends the whole call, so each property now gets one of its own.
    let mut first_error = None;
    let verdicts = lines.iter().enumerate().map(|(index, line)| match check(index..index + 1) {
        Ok(verdicts) => verdicts[0].clone(),
        Err(error) => {
            first_error.get_or_insert(error.within("a property", *line));
            Err(format!("the function at line {line} has an error"))
        }
    });
    (Arc::new(verdicts.collect()), first_error)
}

/// Reads the results of the properties that are declared at some lines.
fn read_verdicts(output: &str, lines: &[u32]) -> Result<Vec<Verdict>, String> {
    let results: Json = serde_json::from_str(output).map_err(|error| error.to_string())?;
    let verdicts = lines.iter().enumerate().map(|(index, line)| match &results[index] {
        Json::Bool(true) => Ok(()),
        Json::String(text) => Err(one_line(text)),
        _ => Err(format!("the function at line {line} returns false")),
    });
    Ok(verdicts.collect())
}

fn no_errors(_: &Interpreted, ghost: &Ghost, nodes: &Nodes<Interpreted>, _: NodeId) -> Verdict {
    let of_node =
        nodes.up().find_map(|(id, state)| Some(format!("{1}, {0}", state.error.as_ref()?, nodes.say(id))));
    of_node.or_else(|| ghost.error.as_ref().map(ProgramError::to_string)).map_or(Ok(()), Err)
}
