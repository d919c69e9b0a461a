//! Chord: the user's own rings, finger tables and wrong lookups.

use crate::{inspected, play_system, thousandths};
use playground_core::id::NodeId;
use playground_core::view::figure::FigureBody;
use playground_service::sweep::theory::opening_of_text;

/// Returns the last answer of the node at `index`.
pub(super) fn answer(text: &str, index: usize) -> String {
    play_system(text).last_answer(NodeId::at(index)).unwrap().1
}

/// Returns the first occurrence of each anomaly.
pub(super) fn anomalies(text: &str) -> Vec<String> {
    play_system(text).findings().anomalies.into_iter().map(|own| own.first.text).collect()
}

#[test]
fn a_lookup_takes_the_path_of_the_paper() {
    for (settings, origin, index, key, expected) in [
        ("n 6", "n8", 0, 54, "n8 owns key 54 (path n8 → n42 → n51)"),
        ("n 6", "n8", 0, 118, "n8 owns key 118 (path n8 → n42 → n51)"),
        ("n 11", "n8", 1, 42, "n42 owns key 42 (path n8 → n32 → n38)"),
        ("nodes 3, 19, 35, 51", "n19", 1, 60, "n3 owns key 60 (path n19 → n51)"),
        ("nodes 0, 65535, bits 16", "n0", 0, 65_535, "n65535 owns key 65535 (path n0)"),
        // In the built-in ring with these identifiers, n26 is spare.
        ("nodes 8, 21, 26, 32, 42, 51", "n8", 0, 24, "n26 owns key 24 (path n8 → n21)"),
    ] {
        let text = format!("chord; with {settings}; {origin} looks up key {key}; run 100 ms");
        assert_eq!(answer(&text, index), expected);
    }
    assert_eq!(answer("chord; n26 looks up key 1", 2), "n26 is not a member of the ring");
}

#[test]
fn a_ring_that_cannot_exist_is_refused_with_advice() {
    for (settings, advice) in [
        ("bits 3", "set bits to 6 or more, or give identifiers from 0 to 7"),
        (
            "spare 64",
            "n64 does not fit a ring of 6 bits: set bits to 7 or more, or give identifiers from 0 to 63",
        ),
        ("nodes 0, 5, spare 0", "n0 needs a ring of two members to join: add an identifier"),
    ] {
        let error =
            opening_of_text(crate::catalogue(), &format!("protocol chord\nwith {settings}")).unwrap_err();
        assert!(error.ends_with(advice), "{error}");
    }
}

#[test]
fn a_join_changes_the_fingers_that_start_at_the_new_nodes_keys() {
    let joined = "chord; with nodes 0, 1, 3, 6, bits 3, spare 6; n6 joins; until a stale finger; until the ring is repaired";
    assert_eq!(
        play_system(joined).figures()[1].conclusion,
        "Done: 10 of 10. Among the initial members, fingers change at n0, n1 and n3."
    );
    assert_eq!(
        answer(&format!("{joined}; n3 shows fingers"), 2),
        "4 → n6 (was n0), 5 → n6 (was n0), 7 → n0; n3 believes it owns keys 2 to 3"
    );
}

#[test]
fn the_table_highlights_the_finger_in_use() {
    let table = play_system("chord; with n 11; n8 looks up key 54").figures().remove(1);
    assert_eq!(table.conclusion, "n42 is the last finger before key 54. n8 owns keys 2 to 8.");
    let FigureBody::Grid(grid) = table.body else { panic!("no table") };
    let cells = grid.rows.iter().filter(|row| row.is_highlighted).flat_map(|row| &row.cells);
    assert_eq!(Vec::from_iter(cells.map(|(_, cell)| cell.text.as_str())), ["40", "[40, 8)", "n42"]);
}

#[test]
fn an_acknowledgement_is_not_called_an_answer() {
    let mut session = play_system("chord; with n 11; n8 looks up key 54; until step 4");
    assert_eq!(session.steps(4..5)[0].whys[0].sentence.plain(), "n8 learns that n42 has received the lookup");
    assert_eq!(
        session.figures()[0].conclusion,
        "n8 → n42 → n51, which named its successor n56 as the owner of key 54. The answer is on its way to n8."
    );
}

#[test]
fn a_lookup_is_judged_when_it_is_answered() {
    let lookup = "n8 looks up key 24; until n8 answers";
    for (change, owner) in [("n26 joins; until n26 is member", "n26"), ("crash n32", "n42")] {
        assert_eq!(
            anomalies(&format!("chord; {change}; n8 looks up key 24; until a lookup is wrong")),
            [format!("n21 has named n32 as the owner of key 24, which belongs to {owner}")]
        );
        assert_eq!(anomalies(&format!("chord; {lookup}; {change}")), [""; 0]);
    }
}

#[test]
fn only_a_running_node_is_falsely_suspected() {
    let lookup = "n8 looks up key 54; run 101 ms";
    assert_eq!(
        anomalies(&format!("chord; pause n42; {lookup}")),
        ["n8 has taken n42 for failed, although it is not down"]
    );
    assert_eq!(anomalies(&format!("chord; crash n42; {lookup}")), [""; 0]);
}

#[test]
fn the_measures_count_hops_and_different_fingers() {
    let readings = play_system("chord; with nodes 0, 2, 4, 6, bits 3; n0 looks up key 7; until n0 answers")
        .measures()
        .values;
    let thousandths = ["hops", "last-hops", "distinct-fingers"]
        .map(|id| thousandths(readings.iter().find(|own| own.id == id).unwrap().value.unwrap()));
    assert_eq!(thousandths, [1_000, 2_000, 2_000]);
}

#[test]
fn a_pointer_that_must_change_shows_its_present_value() {
    let text = "chord; with original on; n26 joins; until n26 is member; crash n32";
    let FigureBody::Grid(grid) = play_system(text).figures().remove(1).body else { panic!("no table") };
    let rows = grid.rows.iter().filter(|row| row.heading.label == "n26");
    assert_eq!(
        Vec::from_iter(rows.map(|row| format!("{}: {}", row.heading.note, row.cells[0].1.text))),
        ["successor: n32", "successor 2: none", "predecessor: none"]
    );
}

#[test]
fn a_small_ring_marks_the_key_and_the_empty_positions() {
    let text = "chord; with nodes 0, 1, 3, bits 3; n3 looks up key 1";
    let FigureBody::Graph(ring) = play_system(text).figures().remove(0).body else { panic!("no ring") };
    assert_eq!(
        Vec::from_iter(ring.nodes.iter().map(|node| node.tag.as_str())),
        ["", "key 1", "", "2", "4", "5", "6", "7"]
    );
}

#[test]
fn the_inspector_shows_the_finger_table_of_a_member() {
    let text = "chord; with m 3, identifiers 0, 1, 3, spare 6";
    assert_eq!(
        Vec::from_iter(inspected(text, "n1").lines()),
        [
            "member",
            "Finger table",
            "i | start | interval | node",
            "1 | 2 | [2, 3) | n3",
            "2 | 3 | [3, 5) | n3",
            "3 | 5 | [5, 1) | n0",
            "Place in the ring",
            "predecessor: n0",
            "successors: n3, n0",
            "believes it owns: key 1"
        ]
    );
    assert_eq!(
        Vec::from_iter(inspected(text, "n6").lines()),
        ["spare", "Place in the ring", "identifier: 6", "member: no"]
    );
}

#[test]
fn the_ring_names_no_right_pointer_while_a_node_is_joining() {
    let text = "chord; with singleFounder on; n42 joins; until n42 is member; n21 joins";
    assert_eq!(play_system(text).figures()[0].conclusion, "n21 has no successor yet.");
}
