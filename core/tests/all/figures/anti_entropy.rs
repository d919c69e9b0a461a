//! The figure of `anti-entropy`.

use super::figures_at;
use crate::support::play_to_end;

#[test]
fn the_comparison_follows_the_difference_to_one_leaf() {
    let figure = &figures_at("anti-entropy", "one-missed", 17)[0];
    assert_eq!(
        figure.body.describe(),
        [
            "Root: 980e at r1, 099d at r2, difference followed",
            "Node 2: 830d at r1, b2f8 at r2, difference followed",
            "Node 3: e824 at both, found equal and skipped",
            "Node 4: 4076 at both, found equal and skipped",
            "Node 5: 2e51 at r1, fe43 at r2, difference followed",
            "Node 10: 6e34 at both, found equal and skipped",
            "Node 11: d65c at r1, 6e34 at r2, being compared",
            "ada: tea at r1, tea at r2",
            "grace: juice at r1, missing at r2 (in flight to it)",
            "jim: coffee at r1, coffee at r2",
            "radia: milk at r1, milk at r2",
        ]
    );
    let end = &figures_at("anti-entropy", "one-missed", 19)[0];
    assert_eq!(
        end.conclusion,
        "In sync: this comparison took 9 hashes and 1 key transfer; a full copy has 4 keys."
    );
}

#[test]
fn a_deleted_key_that_comes_back_is_marked_as_wrong() {
    let figure = &figures_at("anti-entropy", "twin-drop-tombstones", 18)[0];
    assert_eq!(
        figure.body.describe().last().unwrap(),
        "ada: tea v1 at r1 (transferred) (wrong), tea v1 at r2"
    );
    assert_eq!(
        figure.conclusion,
        "The deleted key ada is back on r1, with a version older than its tombstone."
    );
    assert!(figure.is_harmful);
}

#[test]
fn versions_are_shown_where_they_decide() {
    let [before, after] = [13, 14].map(|step| figures_at("anti-entropy", "twin-first-wins", step).remove(0));
    assert_eq!(
        before.body.describe().last().unwrap(),
        "ada: tea v1 at r1, coffee v2 at r2 (in flight to it)"
    );
    assert_eq!(
        after.conclusion,
        "r2 has gone back to an older version of ada: from coffee, version 2.r2, to tea, version 1.r1."
    );
    let frame = super::frame_at("anti-entropy", "twin-first-wins", 14);
    assert_eq!(frame.nodes[1].card().epoch.as_ref().unwrap().text, "version 1.r1");
    assert_eq!(
        Vec::from_iter(frame.flights.iter().filter_map(|flight| flight.label.as_deref())),
        ["ada: coffee v2.r2"]
    );
}

#[test]
fn an_entry_that_its_receiver_ignored_is_not_shown_as_transferred() {
    let lines = figures_at("anti-entropy", "deleted-key", 17)[0].body.describe();
    assert_eq!(lines.last().unwrap(), "ada: deleted at r1, deleted at r2 (transferred)");
}

#[test]
fn one_version_with_two_values_is_explained() {
    let run = "protocol anti-entropy\nwith compare-ms 0, write-ms 0, twin-first-wins on\nr1 puts ada tea\n\
               run 50 ms\ncut r1 | r2\nr2 puts ada coffee\nrun 50 ms\nheal\nr1 compares to r2\nrun 400 ms\n\
               r2 puts ada milk";
    let mut session = play_to_end(run);
    assert_eq!(
        session.figures()[0].conclusion,
        "r2 gave version 2.r2 to two writes of ada, because it had lost the first."
    );
}

#[test]
fn a_key_that_is_sent_in_both_directions_counts_as_two_transfers() {
    assert_eq!(
        figures_at("anti-entropy", "deleted-key", 17)[0].conclusion,
        "In sync: this comparison took 9 hashes and 2 key transfers; a full copy has 1 key."
    );
}
