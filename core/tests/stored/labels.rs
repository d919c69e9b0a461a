//! Every label that a stored run text can use to name something still names it. The test in `scenarios.rs` checks that.
//!
//! Each `labels.txt` lists the labels of a release, and is never rewritten. A label that has changed needs a line in
//! `core/engine/src/stored/renamed_labels.txt`, which the run language applies to values, timers, parameters, operations and marks.

use playground_core::protocol::Meta;
use playground_core::registry::Systems as _;
use playground_core::session::Session;
use playground_core::view::{Lens, Panel};
use std::borrow::Cow;
use std::collections::BTreeSet;

const STORED: &str = concat!(
    include_str!("labels.txt"),
    include_str!("b4664921/labels.txt"),
    include_str!("de95bc7f/labels.txt"),
    include_str!("ac39e536/labels.txt")
);
const RENAMED: &str = include_str!("../../engine/src/stored/renamed_labels.txt");

/// Labels, each after its kind.
type Labels = BTreeSet<(&'static str, Cow<'static, str>)>;

/// Returns the labels that a protocol declares.
pub(crate) fn declared(meta: &Meta) -> Labels {
    let mut labels = BTreeSet::from([("protocol", meta.title)]);
    labels.extend(meta.params.iter().map(|spec| ("parameter", spec.title)));
    labels.extend(meta.operations.iter().map(|spec| ("operation", spec.title)));
    labels.extend(meta.roles.iter().map(|role| ("role", *role)));
    labels.extend(meta.messages.iter().map(|kind| ("message", kind.name)));
    labels.extend(meta.behaviours.iter().map(|behaviour| ("behaviour", behaviour.name)));
    labels.extend(meta.marks.iter().map(|(_, words)| ("mark", words[0])));
    labels.into_iter().map(|(kind, label)| (kind, label.into())).collect()
}

/// Returns the labels of the values, timers and flags that a run shows.
pub(crate) fn shown(session: &mut Session) -> Labels {
    let mut labels = Labels::new();
    let length = session.length();
    for tenth in 0..=10 {
        session.seek(length * tenth / 10);
        for node in session.frame(&Lens::default()).nodes.into_iter().take(20) {
            labels.extend(node.timers.iter().map(|timer| ("timer", timer.label.into())));
            labels.extend(node.view.headline.iter().map(|fact| ("value", fact.label.clone())));
            for panel in node.view.panels {
                match panel {
                    Panel::Facts { facts, .. } => {
                        labels.extend(facts.iter().map(|fact| ("value", fact.label.clone())))
                    }
                    Panel::Table { columns, .. } => {
                        labels.extend(columns.iter().map(|column| ("value", column.clone())))
                    }
                    Panel::Log(log) => {
                        labels.extend(log.flags.iter().map(|flag| ("flag", flag.label.into())))
                    }
                    _ => {}
                }
            }
        }
    }
    labels
}

/// Describes each stored label of a protocol that names nothing among its current labels.
pub(crate) fn lost(slug: &str, current: &Labels) -> Vec<String> {
    let mut lost = vec![];
    let stored =
        STORED.lines().filter_map(|line| line.strip_prefix(slug)?.strip_prefix(' ')?.split_once(": "));
    for (kind, label) in stored {
        let renamed = RENAMED.lines().filter_map(|line| line.strip_prefix(label)?.strip_prefix(" => "));
        let mut renamed =
            renamed.filter(|_| ["value", "timer", "parameter", "operation", "mark"].contains(&kind));
        let is_found = match kind {
            "protocol" => all_systems::catalogue().slug_named(label) == Some(slug),
            _ => {
                current.iter().any(|own| own.0 == kind && own.1.eq_ignore_ascii_case(label))
                    || renamed.any(|new| current.contains(&(kind, new.into())))
            }
        };
        if !is_found {
            lost.push(format!("{slug}: the {kind} “{label}” is lost"));
        }
    }
    lost
}

#[test]
fn a_run_text_can_use_a_stored_label() {
    let recipe = |text: &str| all_systems::parse(text).unwrap().play().unwrap().session.recipe();
    let stored = "protocol Quorum storage\nwith Patience 200 ms\nc1 puts x 3\nfire c1 patience";
    let current = "protocol quorum\nwith Request timeout 200 ms\nc1 puts x 3\nfire c1 request timeout";
    assert_eq!(recipe(stored), recipe(current));
    assert_eq!(
        recipe("protocol raft\nuntil believes to lead of c1 is n1"),
        recipe("protocol raft\nuntil presumed leader of c1 is n1")
    );
    assert_eq!(
        recipe("protocol quorum\nc1 turns R and W to 1 3"),
        recipe("protocol quorum\nc1 changes R and W to 1 3")
    );
    assert_eq!(recipe("protocol crdt\nuntil joined"), recipe("protocol crdt\nuntil merged"));
}
