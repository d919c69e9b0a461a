//! The bands that `show.phases` adds to the space-time diagram.

use crate::{play, play_system};
use all_systems::find;
use playground_core::view::MarkKind;

#[test]
fn only_the_diagram_has_the_bands_of_a_program() {
    for (run, expected) in [
        ("byzantine-generals; run at most 1 s", "OM(1): order; OM(1): relay; OM(1): decide"),
        ("chain; s1 writes 0 1; run 200 ms", "update 1: to the tail; update 1: acks to the head"),
        ("chain; s1 writes 0 1; crash s2; run 1 s", "update 1: to the tail; update 1: acks to the head"),
        (
            "gfs; c1 appends A; run 300 ms",
            "append by c1: locate; append by c1: push data; append by c1: write",
        ),
        ("mapreduce; run at most 2 s", "job: map; job: shuffle; job: reduce; job: done"),
        (
            "snapshot; p1 snapshots; run 200 ms",
            "snapshot: markers spread; snapshot: last markers awaited; snapshot: complete",
        ),
        (
            "spanner; c1 writes both; run 400 ms",
            "T1 at s2: Paxos; T1 at s2: prepared; T1 at s1: Paxos; T1 at s1: commit wait",
        ),
        ("swim; with n 3; crash n3; run 12 s", "n3: suspected; n3: removed by some; n3: removed"),
        ("transactions; c1 reads x; c1 commits; run 300 ms", "T1a: execute; T1a: prepare; T1a: decide"),
    ] {
        let mut session = play_system(run);
        let bands = session.diagram_excerpt(0, u64::MAX).phases;
        let names = Vec::from_iter(bands.iter().map(|band| format!("{}: {}", band.instance, band.phase)));
        assert_eq!(names.join("; "), expected, "{run}");
        assert!(session.excerpt(0, u64::MAX).phases.is_empty(), "{run}");
    }
}

#[test]
fn a_wrong_result_is_shown_as_a_band() {
    for (result, error) in [
        ("1", "“show.phases” needs a list of at most 32 items"),
        ("[{ names: ['a'] }]", "“show.phases[0]” needs a title of its own"),
    ] {
        let source = format!(
            "export default {{ nodes: 1, on: {{ ping() {{}} }}, show: {{ phases: () => {result} }} }}"
        );
        assert_eq!(play(&source, "").diagram_excerpt(0, 0).phases[0].instance, error);
    }
}

#[test]
fn the_diagram_has_the_turning_points_of_the_timeline() {
    let entry = find("two-phase-commit").unwrap();
    let mut count = 0;
    for scenario in entry.scenarios {
        let mut session = entry.scenario(scenario.id).unwrap().session;
        session.seek(60);
        let steps = session.diagram_excerpt(2, 60).steps;
        let drawn = steps.iter().filter(|step| step.mark == Some(MarkKind::Turn));
        let turns = session.marks().iter().filter(|mark| mark.kind == MarkKind::Turn);
        let expected = Vec::from_iter(turns.map(|mark| mark.step).filter(|step| (3..=60).contains(step)));
        assert_eq!(Vec::from_iter(drawn.map(|step| step.step)), expected, "{}", scenario.id);
        count += expected.len();
    }
    assert!(count > 0);
}
