use super::*;
use crate::{Setup, Workload};

#[test]
fn times_have_no_trailing_zeros() {
    assert_eq!([0, 3_200_000, 10_000_999, 1_234_567].map(time), ["0 s", "3.2 s", "10 s", "1.234 s"]);
    assert_eq!([0, 356, 412_900, 1_500_000].map(duration), ["0 ms", "0.35 ms", "412 ms", "1.5 s"]);
}

#[test]
fn a_long_text_is_cut_between_characters() {
    assert_eq!(excerpt(&"é".repeat(81)), "é".repeat(80) + "…");
    assert_eq!(excerpt(&"é".repeat(80)), "é".repeat(80));
}

#[test]
fn a_cut_is_told_by_its_sides_only_if_it_has_two() {
    let recording = Recording::new(Setup::new(Workload::Echo), (0..9).map(|number| format!("n{number}")));
    let links = |pairs: &[(u32, u32)]| pairs.iter().map(|(a, b)| (EndpointId(*a), EndpointId(*b))).collect();
    for (kind, expected) in [
        (FaultKind::Partition(links(&[(0, 2), (2, 1)])), "partition: n2 is cut off from n0 and n1"),
        (FaultKind::Partition(links(&[(0, 2), (1, 3), (3, 1)])), "partition: 2 links are cut"),
        (FaultKind::OneWay(links(&[(0, 2), (1, 2)])), "one-way cut: messages from n0 and n1 to n2 are lost"),
        (FaultKind::OneWay(links(&[(0, 1), (1, 2)])), "one-way cut of 2 links"),
        (FaultKind::Loss(125), "12.5% of the messages between nodes are lost"),
    ] {
        assert_eq!(fault(&recording, &kind), expected);
    }
    assert_eq!(names(&recording, recording.nodes()), "n0, n1, n2, n3, n4 and 4 others");
}

#[test]
fn a_number_stays_with_its_unit() {
    assert_eq!(
        unbreakable_parts("at 1.2 s; 3 sends  in 4 ms"),
        ["at", "1.2 s;", "3", "sends", "", "in", "4 ms"]
    );
}
