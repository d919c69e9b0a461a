//! The shapes and names that `node.why` gives to key events.

use crate::{failure, play, with_handler};
use playground_core::view::MarkKind;
use playground_engine::view::MarkLabel;

#[test]
fn a_step_has_its_most_notable_label_and_stays_a_turning_point() {
    let body = "node.why('votes', '§1', { event: 'vote' }); node.why('commits', '§1', { decided: 'commit' })";
    let session = play(&with_handler("", body), "run 10 ms");
    let marks = Vec::from_iter(session.marks().iter().map(|mark| (mark.kind, mark.label.clone())));
    assert_eq!(
        marks,
        [(MarkKind::Turn, Some(MarkLabel { shape: MarkKind::Decided, name: "commit".into() }))]
    );

    let plain = play(&with_handler("", "node.why('commits', '§1', 'key')"), "run 10 ms");
    assert_eq!(Vec::from_iter(plain.marks().iter().map(|mark| mark.number)), [0]);
}

#[test]
fn a_wrong_mark_is_refused() {
    for mark in [
        "{}",
        "{ won: 'x' }",
        "{ lost: 1 }",
        "{ lost: ' ' }",
        "{ lost: 'x'.repeat(25) }",
        "{ lost: 'x', event: 'y' }",
    ] {
        let session = play(&with_handler("", &format!("node.why('acts', '§1', {mark})")), "run 10 ms");
        assert!(failure(&session).contains("wanted a mark"), "{mark}");
    }
}
