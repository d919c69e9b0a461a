//! Changes a figure for a slide, where the figure may stand without its key and without the topology.

use crate::topology::{Sides, large_cluster};
use playground_engine::view::figure::grid::Look;
use playground_engine::view::figure::logs::Logs;
use playground_engine::view::{Frame, NodeFrame, Status};

/// Describes the active faults as a suffix for a title: ` · partition: n1 | n2, n3 · crashed: n2`.
pub(super) fn standing_faults(frame: &Frame) -> String {
    if large_cluster::is_needed(frame) {
        return String::new();
    }
    let names = |is_listed: &dyn Fn(&NodeFrame) -> bool| {
        let nodes = frame.nodes.iter().filter(|node| is_listed(node));
        Vec::from_iter(nodes.map(|node| node.name.as_str())).join(", ")
    };
    let sides = Sides::of(frame);
    let mut groups = vec![];
    for (index, side) in sides.of.iter().enumerate() {
        if sides.is_partitioned && side.is_some() && !sides.of[..index].contains(side) {
            groups.push(names(&|node| sides.side(node.id) == *side));
        }
    }
    let mut text = String::new();
    for (fault, nodes) in [
        ("partition", groups.join(" | ")),
        ("crashed", names(&|node| node.status == Status::Crashed)),
        ("paused", names(&|node| node.status == Status::Paused)),
    ] {
        if !nodes.is_empty() {
            text.extend([" · ", fault, ": ", nodes.as_str()]);
        }
    }
    text
}

/// Restyles struck entries, which read as “will be discarded”. That is false for a copy of an entry that is marked as a violation,
/// and would give away the answer to a question.
pub(super) fn restyle_conflicts(logs: &mut Logs, is_question: bool) {
    let entries = logs.rows.iter().flat_map(|row| &row.entries);
    let harmful = Vec::from_iter(entries.filter(|(_, entry)| entry.look == Look::Harm).cloned());
    for row in &mut logs.rows {
        for (index, entry) in row.entries.iter_mut().filter(|(_, entry)| entry.look == Look::Struck) {
            if harmful
                .iter()
                .any(|(at, other)| *at == *index && other.text == entry.text && other.note == entry.note)
            {
                entry.look = Look::Harm;
            } else if is_question && *index > row.commit_index {
                entry.look = Look::Pending;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use playground_engine::view::figure::grid::GridCell;
    use playground_engine::view::figure::logs::LogRow;

    #[test]
    fn an_entry_is_not_struck_in_a_question_or_as_a_copy_of_a_violation() {
        let looks = |is_question| {
            let mut logs = Logs::default();
            for (look, term) in [(Look::Harm, "term 2"), (Look::Struck, "term 2"), (Look::Struck, "term 3")] {
                let mut row = LogRow::default();
                row.entries.push((1, GridCell::new(look, "no-op").noting(term)));
                logs.rows.push(row);
            }
            restyle_conflicts(&mut logs, is_question);
            Vec::from_iter(logs.rows.iter().map(|row| row.entries[0].1.look))
        };
        assert_eq!(looks(false), [Look::Harm, Look::Harm, Look::Struck]);
        assert_eq!(looks(true), [Look::Harm, Look::Harm, Look::Pending]);
    }
}
