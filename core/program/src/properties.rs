//! The properties of a program: its own, those of its workload, and that it has no error.

use crate::anomalies::occurrence;
use crate::assumptions::{reordering, violation};
use crate::definition::checks::{
    FIFO_LINKS, LATENCY, LIVENESS, NO_ERRORS, PROPERTIES_MAX, SMALL_HISTORY, VALID_REPLIES, id_of,
};
use crate::definition::{Definition, line_of_key};
use crate::error::{ProgramError, one_line};
use crate::ghost::Ghost;
use crate::listing::goal_sentence;
use crate::protocol::Interpreted;
use crate::reader::leaked;
use crate::view;
use playground_engine::internal::OtherModes;
use playground_engine::prelude::*;
use playground_engine::protocol::{Anomaly, Check, Detector, StateTest};

/// The id of the assumption that no disk loses a write.
pub(crate) const WORKING_DISKS: &str = "working-disks";

/// The engine calls a check without its index, so each index has a function of its own.
macro_rules! by_index {
    ($($index:literal)*) => {
        const ALWAYS: [Check<Interpreted>; PROPERTIES_MAX] = [$(|_, ghost, _, _| ghost.verdict($index)),*];
        const ASSUMES: [Detector<Interpreted>; PROPERTIES_MAX] = [$(|step| violation(step, $index)),*];
        const ANOMALIES: [Detector<Interpreted>; PROPERTIES_MAX] = [$(|step| occurrence(step, $index)),*];
        const SOMETIMES: [StateTest<Interpreted>; PROPERTIES_MAX] = [$(|_, ghost, _| ghost.has_reached($index)),*];
    };
}
by_index!(0 1 2 3 4 5 6 7 8 9 10 11);

/// What the engine checks in a program's runs, and what conditions can name.
pub(crate) struct Tables {
    pub(crate) properties: &'static [Property<Interpreted>],
    pub(crate) checks: Checks<Interpreted>,
    pub(crate) words: Words<Interpreted>,
    pub(crate) other_modes: OtherModes,
}

impl Tables {
    /// Creates the tables, without the properties, assumptions and anomalies named in `skipped`.
    pub(crate) fn new(meta: &Meta, definition: &'static Definition, skipped: &[&str]) -> Self {
        let properties = properties(definition, skipped);
        let mut assumptions = Vec::<Assumption<Interpreted>>::new();
        if definition.workload.is_some() {
            assumptions.push(Assumption {
                id: SMALL_HISTORY,
                text: "the history is small enough to be checked",
                properties: &[VALID_REPLIES],
                violated: |step| step.ghost.clients.is_undecided.then(|| "too many requests overlap".into()),
                // The size of a history limits the checker, not the system. So a search neither lists that limit nor keeps to it.
                is_of_settings: true,
                ..Assumption::DEFAULT
            });
        }
        let ids = leaked(properties[1..].iter().map(|own| own.id));
        assumptions.push(Assumption {
            id: WORKING_DISKS,
            text: "disks store every write",
            properties: ids,
            // A reply to a client does not wait for a disk that hangs, so even unconfirmed writes count.
            violated: |step| Some(format!("the disk of {} lost writes", step.say(step.nodes.disk_loss()?.0))),
            ..Assumption::DEFAULT
        });
        assumptions.extend(declared_assumptions(definition, ids, skipped));
        let all_names = |name: &'static str| {
            leaked([name].into_iter().chain(definition.about.synonyms(name).iter().copied()))
        };
        let situations = definition.sometimes.iter().zip(SOMETIMES).map(|((name, _), test)| {
            Situation::state(
                all_names(name),
                definition.about.sentence(name).unwrap_or_else(|| format!("At some step, {name}.").leak()),
                test,
            )
        });
        let named = definition.about.conditions.iter().map(|(name, condition)| {
            let meaning = definition
                .about
                .sentence(name)
                .unwrap_or_else(|| format!("The same as “{condition}”.").leak());
            Situation::condition(all_names(name), meaning, condition)
        });
        let mut detected = vec![];
        let mut undetected = vec![];
        for anomaly in &definition.anomalies {
            let spec = anomaly.spec(&definition.about);
            match modes_with(definition, skipped, spec.id()).filter(|_| !has_property(definition, spec.id()))
            {
                Some(modes) => undetected.push((spec, modes)),
                None => detected.push((spec, anomaly.note)),
            }
        }
        let anomalies = detected.into_iter().zip(ANOMALIES).map(|((spec, note), detect)| Anomaly {
            kind: spec.kind(),
            note,
            detect,
            declared: Some(spec),
            ..Anomaly::DEFAULT
        });
        Self {
            properties,
            checks: Checks {
                assumptions: assumptions.leak(),
                anomalies: leaked(anomalies),
                unprovable: &[LIVENESS, LATENCY],
                ..Checks::DEFAULT
            },
            words: Words {
                situations: leaked(situations.chain(named)),
                values: view::values(definition),
                role_reads: Reads::OwnNode,
                has_leader: view::has_leader(meta.roles),
                unused_marks: &[MarkKind::Elected, MarkKind::Decided, MarkKind::NewTerm, MarkKind::Lost],
                ..Words::DEFAULT
            },
            other_modes: OtherModes {
                properties: unpromised(definition, skipped, ids),
                anomalies: undetected.leak(),
            },
        }
    }

    /// Checks that each property that a twin, an assumption or an anomaly names exists.
    pub(crate) fn check_references(&self, definition: &Definition, source: &str) -> Result<(), ProgramError> {
        let ids = Vec::from_iter(self.properties[1..].iter().map(|own| own.id));
        let broken = definition.twins.iter().map(|twin| ("params", twin.breaks));
        let assuming = definition.assumes.iter().flat_map(|own| own.properties).map(|id| ("assumes", *id));
        let violated =
            definition.anomalies.iter().flat_map(|own| own.declared.violates).map(|id| ("anomalies", *id));
        let Some((key, id)) = broken.chain(assuming).chain(violated).find(|(_, id)| !ids.contains(id)) else {
            return Ok(());
        };
        let text = format!("“{key}” names the property “{id}”, which is not among [{}]", ids.join(", "));
        Err(ProgramError { line: line_of_key(source, key), text: one_line(&text) })
    }
}

/// Returns whether a property or an assumption has this name. A key of `only` then does not refer to an anomaly.
fn has_property(definition: &Definition, name: &str) -> bool {
    let Definition { always, sometimes, eventually, assumes, .. } = definition;
    always.iter().chain(sometimes).chain(eventually).any(|(own, _)| own == name)
        || assumes.iter().any(|own| own.text == name)
}

/// Describes the parameters with which the check `name` applies. Returns `None` unless the check is among `skipped`.
fn modes_with(definition: &Definition, skipped: &[&str], name: &str) -> Option<&'static str> {
    let (_, requirement) = definition.only.iter().find(|(own, _)| *own == name && skipped.contains(own))?;
    Some(&*requirement.describe(definition.params).leak())
}

/// Returns the id of each property that is not among the `checked` ids, with the modes that have the property.
fn unpromised(
    definition: &Definition,
    skipped: &[&str],
    checked: &[&str],
) -> &'static [(&'static str, &'static str)] {
    let mut all = Vec::<(&'static str, &'static str)>::new();
    for (name, _) in &definition.always {
        all.extend(modes_with(definition, skipped, name).map(|modes| (&*id_of(name).leak(), modes)));
    }
    let mut modes = Vec::from_iter(
        definition.eventually.iter().filter_map(|(name, _)| modes_with(definition, skipped, name)),
    );
    modes.dedup();
    if !modes.is_empty() && !checked.contains(&LIVENESS) {
        all.push((LIVENESS, &*modes.join(", or with ").leak()));
    }
    all.leak()
}

fn properties(definition: &'static Definition, skipped: &[&str]) -> &'static [Property<Interpreted>] {
    let property = |id, text, check: Check<Interpreted>| Property { id, text, check };
    let applies = |name: &String| !skipped.contains(&name.as_str());
    let mut properties =
        vec![property(NO_ERRORS, "The program throws no error and exceeds no limit.", no_errors)];
    for ((name, _), check) in definition.always.iter().zip(ALWAYS).filter(|((name, _), _)| applies(name)) {
        properties.push(property(id_of(name).leak(), definition.about.sentence(name).unwrap_or(name), check));
    }
    if let Some(workload) = definition.workload {
        let [safety, _] = workload.promises();
        properties.push(property(VALID_REPLIES, safety, |_, ghost, _, _| {
            ghost.clients.invalid.clone().map_or(Ok(()), Err)
        }));
    }
    let goals = definition.eventually.iter().filter(|(name, _)| applies(name));
    let goals = goals.map(|(name, _)| goal_sentence(name));
    let liveness =
        Vec::from_iter(definition.workload.map(|own| own.promises()[1].into()).into_iter().chain(goals));
    if !liveness.is_empty() {
        properties.push(property(LIVENESS, liveness.join(" ").leak(), |_, ghost, _, _| {
            ghost.unmet.as_ref().or(ghost.clients.overdue.as_ref()).cloned().map_or(Ok(()), Err)
        }));
    }
    if let Some(reply_ms) = definition.reply_ms {
        let text = format!("Each request succeeds within {reply_ms} ms, unless its node crashes.");
        properties.push(property(LATENCY, text.leak(), |_, ghost, _, _| {
            ghost.clients.late.clone().map_or(Ok(()), Err)
        }));
    }
    properties.leak()
}

/// Builds the assumptions that the program declares with `assumes` and `fifo`, except those in `skipped`.
/// An assumption that names no properties applies to all properties in `ids`.
fn declared_assumptions(
    definition: &Definition,
    ids: &'static [&'static str],
    skipped: &[&str],
) -> Vec<Assumption<Interpreted>> {
    let own = definition.assumes.iter().zip(ASSUMES).filter_map(|(own, violated)| {
        let named = own.properties.iter().copied().filter(|id| ids.contains(id));
        let properties = if own.properties.is_empty() { ids } else { leaked(named) };
        let is_needed = (own.properties.is_empty() || !properties.is_empty()) && !skipped.contains(&own.text);
        is_needed.then_some(Assumption {
            id: own.id,
            text: own.text,
            properties,
            violated,
            is_of_fault_model: own.is_of_fault_model,
            ..Assumption::DEFAULT
        })
    });
    let fifo = Assumption {
        id: "fifo-links",
        text: FIFO_LINKS,
        properties: ids,
        violated: reordering,
        ..Assumption::DEFAULT
    };
    own.chain((definition.has_fifo && !skipped.contains(&FIFO_LINKS)).then_some(fifo)).collect()
}

fn no_errors(_: &Interpreted, ghost: &Ghost, nodes: &Nodes<Interpreted>, _: NodeId) -> Verdict {
    let of_node =
        nodes.up().find_map(|(id, state)| Some(format!("{1}, {0}", state.error.as_ref()?, nodes.say(id))));
    of_node.or_else(|| ghost.error(nodes).map(ProgramError::to_string)).map_or(Ok(()), Err)
}
