//! Reads a program's `mainActions`, the buttons that its live cluster always offers, and its `liveStart`.

use super::operations::DeclaredOperation;
use crate::reader::{Reader, leaked};
use playground_analysis::search::testing::Fault;
use playground_engine::protocol::{MainAction, MainEffect};

/// Maximum length of a button's label, in characters.
const LABEL_CHARS_MAX: usize = 24;
const COMMANDS: [(&str, MainEffect); 4] = [
    ("crash", MainEffect::Crash),
    ("pause", MainEffect::Pause),
    ("partition", MainEffect::Partition),
    ("startAgain", MainEffect::StartAgain),
];

/// Reads the list of actions. `groups` are the program's roles and the prefixes of its nodes, and `faults` those that it tolerates.
pub(super) fn read(
    all: &Reader<'_>,
    operations: &[DeclaredOperation],
    groups: &[&str],
    faults: &[Fault],
) -> Result<&'static [MainAction], String> {
    let ids = Vec::from_iter(operations.iter().map(|operation| operation.spec.id));
    let mut actions = all.list(MainAction::DECLARED_MAX, |own| action(own, &ids, groups))?;
    if !faults.iter().any(|fault| matches!(fault, Fault::Partition | Fault::Loss)) {
        for action in
            actions.iter_mut().filter(|own| own.effect == MainEffect::Partition && !own.exceeds_model)
        {
            action.effect = MainEffect::HoldingPartition;
        }
    }
    let is_new = |at: usize| actions[..at].iter().all(|other| other.label != actions[at].label);
    all.require((0..actions.len()).all(is_new), "a different label for each action")?;
    Ok(leaked(actions))
}

/// Reads the lines that the live cluster plays before it is shown.
pub(super) fn live_start(own: &Reader<'_>) -> Result<&'static str, String> {
    Ok(if own.is_given() { own.string()?.to_owned().leak() } else { "" })
}

fn action(own: &Reader<'_>, ids: &[&'static str], groups: &[&str]) -> Result<MainAction, String> {
    own.allow(&["label", "request", "command", "at", "exceedsModel"])?;
    let [label, request, command, at] = ["label", "request", "command", "at"].map(|key| own.field(key));
    let text = label.prose_or("")?;
    label.require(
        (1..=LABEL_CHARS_MAX).contains(&text.chars().count()) && text != MainAction::REPAIR.label,
        &format!("a text of up to {LABEL_CHARS_MAX} characters, other than “{}”", MainAction::REPAIR.label),
    )?;
    own.require(request.is_given() != command.is_given(), "either “request” or “command”")?;
    let effect = if request.is_given() {
        request.require(!ids.is_empty(), "a workload or requests")?;
        MainEffect::Request(leaked([ids[request.choice(ids)?]]))
    } else {
        COMMANDS[command.choice(&COMMANDS.map(|(name, _)| name))?].1
    };
    let nodes = at.prose_or("")?;
    at.require(
        !at.is_given() || groups.contains(&nodes.trim_end_matches(char::is_numeric)),
        &format!("a node, or one of {}", groups.join(", ")),
    )?;
    let action = MainAction::new(text, effect).at(nodes);
    Ok(if own.field("exceedsModel").flag()? { action.exceeding_model() } else { action })
}
