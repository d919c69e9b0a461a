//! Checks the `unique-ids` workload: no id is given out twice.
//!
//! Ids are compared as JSON values: every digit counts, the order of an object's fields does not, and `1` differs from `"1"`.

use super::faults::crashes;
use super::operations::{Event, clause, end_us, events, evidence, result, value};
use super::{Finding, Judgement};
use playground_recording::{Evidence, Recording, text};
use std::collections::BTreeMap;

pub(super) fn check(recording: &Recording) -> Judgement {
    let (mut first_uses, mut repeats) = (BTreeMap::new(), vec![]);
    for event in events(recording) {
        if let Event::Completion(index) = event
            && let Some(id) = result(&recording.operations[index])
        {
            let first = *first_uses.entry(value(id)).or_insert(index);
            if first != index {
                repeats.push((id, [first as u32, index as u32]));
            }
        }
    }
    let finding = repeats.first().map(|&(id, pair)| {
        let evidence = Evidence { value: Some(id.into()), ..evidence(recording, &pair) };
        Finding::new("duplicate-id", repeats.len(), sentence(recording, id, pair), evidence)
    });
    Judgement {
        findings: Vec::from_iter(finding),
        held: format!("No id was given out twice ({}).", text::counted(first_uses.len(), "id")),
        ..Judgement::default()
    }
}

fn sentence(recording: &Recording, id: &str, pair: [u32; 2]) -> String {
    let [first, second] = pair.map(|index| &recording.operations[index as usize]);
    let between = end_us(first)..end_us(second);
    let crash = crashes(recording, second.node).find(|time_us| between.contains(time_us));
    let crash = crash.filter(|_| first.node == second.node);
    format!(
        "{}; {}{}.",
        clause(recording, first, &format!("gave out the id {}", text::excerpt(id))),
        clause(recording, second, "gave it out again"),
        crash.map(|time_us| format!(", after its crash at {}", text::time(time_us))).unwrap_or_default()
    )
}
