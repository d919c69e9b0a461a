//! The anomalies, answers and pictures of the Google File System.

use crate::{failure, inspected, play_system};
use expect_test::expect;
use playground_core::id::NodeId;
use playground_core::view::Lens;
use playground_core::view::figure::FigureBody;

const APPEND: &str = "c1 appends A; until c1 completes";
const FAILOVER: &str = "crash s1; c1 appends B; until c1 completes; restart s1";
const LOST_WRITE: &str = "c1 appends B; until s1 -> s3 forward; drop s1 -> s3 forward";
/// Ends with a `delay` line that lacks its duration. The delayed write is that of A, at offset 0.
const OVERTAKEN: &str = "c1 appends A; c2 appends B; until s1 -> s3 forward; delay s1 -> s3 forward";

/// Returns the sentences of the run `text` that begin with `start`.
fn sentences(text: &str, start: &str) -> Vec<String> {
    let mut session = play_system(text);
    let whys = session.steps(1..session.present() + 1).into_iter().flat_map(|step| step.whys);
    whys.map(|why| why.sentence.plain()).filter(|own| own.starts_with(start)).collect()
}

/// Returns what s3 has said about the primary's writes in the run `text`.
fn writes_of_s3(text: &str) -> Vec<String> {
    sentences(text, "s3 ").into_iter().filter(|own| own.contains("write")).collect()
}

/// Returns the id and first description of each anomaly of the run `text`.
fn anomalies(text: &str) -> Vec<String> {
    let found = play_system(text).findings().anomalies;
    found.iter().map(|own| format!("{}: {}", own.spec.id(), own.first.text)).collect()
}

#[test]
fn only_a_client_with_old_locations_reads_the_stale_replica() {
    let read = "c2 reads s1; until c2 is answered";
    let stale = format!("gfs; {read}; {APPEND}; {FAILOVER}; c2 reads s1; until a read is stale");
    assert_eq!(
        play_system(&stale).figures()[0].conclusion,
        "At step 86: c2 has read “A” from s1, although B was acknowledged at offset 1 before the read began."
    );
    assert_eq!(
        anomalies(&format!("gfs; {APPEND}; {FAILOVER}; {read}")),
        ["stale-replica: the chunk has an old version at s1"]
    );
}

#[test]
fn a_lost_write_leaves_a_duplicate_and_padding() {
    assert_eq!(
        anomalies(&format!("gfs; {APPEND}; {LOST_WRITE}; until c1 completes")),
        [
            "duplicate-effect: s1 holds the record B of one append at offsets 1 and 2",
            "padding: s3 has padding at offset 1"
        ]
    );
}

#[test]
fn equal_records_and_an_overtaken_write_are_no_anomalies() {
    let lines = "c1 appends A; c2 appends A; until s1 -> s3 forward; delay s1 -> s3 forward by 20 ms";
    for switch in ["on", "off"] {
        let text = format!("gfs; with serialOrder {switch}; {lines}; until the lease has ended");
        assert_eq!(anomalies(&text), [""; 0], "{switch}");
    }
}

#[test]
fn the_data_flows_along_a_chain() {
    let pushes = |settings: &str| {
        let all = sentences(&format!("gfs; {settings}{APPEND}"), "");
        Vec::from_iter(all.into_iter().filter(|own| own.contains("pushes") || own.contains("passes")))
    };
    assert_eq!(
        pushes(""),
        [
            "c1 pushes the data of A to s3, the first replica of the chain",
            "s3 buffers the data of A, and passes it on to s2",
            "s2 buffers the data of A, and passes it on to s1"
        ]
    );
    assert_eq!(pushes("with pipeline off; "), ["c1 pushes the data of A to every replica on its list"]);
}

#[test]
fn a_secondary_writes_in_the_order_of_the_primary() {
    let writes = |switch: &str| {
        writes_of_s3(&format!("gfs; with serialOrder {switch}; {OVERTAKEN} by 20 ms; run 200 ms"))
    };
    assert_eq!(
        writes("on"),
        [
            "s3 holds back the write for offset 1: an earlier write has not arrived",
            "s3 writes A at offset 0",
            "s3 writes B at offset 1"
        ]
    );
    assert_eq!(writes("off"), ["s3 writes B at offset 1", "s3 writes A at offset 0"]);
}

#[test]
fn a_secondary_never_applies_a_write_that_it_has_skipped() {
    assert_eq!(
        writes_of_s3(&format!("gfs; {OVERTAKEN} by 60 ms; until c1 completes")),
        [
            "s3 holds back the write for offset 1: an earlier write has not arrived",
            "s3 stops waiting for the write before offset 1",
            "s3 writes B at offset 1",
            "s3 ignores the write for offset 0: its turn has passed",
            "s3 writes A at offset 2"
        ]
    );
}

#[test]
fn a_secondary_holds_nothing_back_after_a_restart_or_a_new_lease() {
    for lines in ["crash s3; restart s3", "until the lease has ended"] {
        assert_eq!(
            writes_of_s3(&format!("gfs; {APPEND}; {lines}; c2 appends B; until c2 completes")),
            ["s3 writes A at offset 0", "s3 writes B at offset 1"],
            "{lines}"
        );
    }
}

#[test]
fn the_figure_and_the_inspector_show_a_write_that_is_held_back() {
    let run = format!("gfs; {OVERTAKEN} by 20 ms; until s3 holds back");
    assert_eq!(
        play_system(&run).figures()[0].body.describe()[2],
        "s3 (secondary, version 1): 0 A (not written); 1 B (held back)"
    );
    let panels = inspected(&run, "s3");
    assert!(panels.ends_with("Writes held back\nserial number | offset | client\n2 | 1 | c2"), "{panels}");
}

#[test]
fn the_textbook_terms_are_conditions() {
    for (name, step) in [("the replicas differ", 34), ("there are duplicates", 42), ("there is padding", 46)]
    {
        assert_eq!(
            play_system(&format!("gfs; {APPEND}; {LOST_WRITE}; until {name}")).present(),
            step,
            "{name}"
        );
    }
    let text = format!(
        "gfs; with earlyLease on, leaseMs 1 s; {APPEND}; isolate s1; c1 appends B; until there are two primaries"
    );
    assert_eq!(failure(&play_system(&text)), "one-primary at 43: s1 and s2 both hold a lease");
}

#[test]
fn a_client_gives_up_during_the_papers_lease_and_succeeds_after_it() {
    let start = format!("gfs; with leaseMs 60 s; {APPEND}; crash s1; restart s1; run 7 s; c1 appends B");
    for (lines, answer) in [
        ("until a client gives up", "gave up after 20 tries: B may or may not be stored"),
        ("run 60 s; c1 appends C; until c1 completes", "C is at offset 1"),
    ] {
        let session = play_system(&format!("{start}; {lines}"));
        assert_eq!(session.last_answer(NodeId(1)).unwrap().1, answer);
        assert_eq!(failure(&session), "");
    }
}

#[test]
fn pushes_carry_data_and_forwards_do_not() {
    for (lines, expected) in
        [("c1 appends B", vec![true]), ("c1 appends B; until s1 -> s3 forward", vec![false; 2])]
    {
        let mut session = play_system(&format!("gfs; {APPEND}; {lines}"));
        let mut frame = session.frame(&Lens::BARE);
        session.illustrate(&mut frame);
        let looks = frame.flights.iter().filter_map(|flight| flight.look);
        assert_eq!(Vec::from_iter(looks.map(|look| look.is_data)), expected);
    }
}

#[test]
fn the_replicas_show_a_record_before_it_has_an_offset() {
    for (lines, expected, note) in [
        ("c1 appends A", "A", "no data yet"),
        ("c1 appends A; c2 appends B", "A or B", "no data yet"),
        (APPEND, "A", ""),
    ] {
        let figure = play_system(&format!("gfs; {lines}")).figures().remove(0);
        let FigureBody::Grid(grid) = figure.body else { panic!("no table") };
        let heading = if note.is_empty() { "0" } else { "not picked yet" };
        assert_eq!((&*grid.columns[0].label, &*grid.rows[0].cells[0].1.text), (heading, expected));
        assert_eq!(grid.rows[0].cells[0].1.note, note);
    }
}

#[test]
fn the_figure_shows_which_replica_has_missed_a_failed_append() {
    let figures = play_system(&format!("gfs; {APPEND}; {LOST_WRITE}; until s1 reports failure")).figures();
    assert_eq!(figures[0].body.describe()[2], "s3 (secondary, version 1): 0 A; 1 missed B");
    assert_eq!(figures[0].conclusion, "s1 has reported failure for B.");
}

#[test]
fn after_a_crash_the_second_figure_explains_the_lease() {
    let figures = play_system(&format!("gfs; {APPEND}; crash s1")).figures();
    assert_eq!(figures[1].conclusion, "m1 lists a lease for s1, but s1 holds none.");
}

#[test]
fn a_crashed_master_is_not_said_to_grant_leases() {
    assert_eq!(
        play_system("gfs; run 10 ms; crash m1").figures()[1].conclusion,
        "No chunkserver holds a lease."
    );
}

#[test]
fn the_inspector_shows_what_each_role_knows_of_an_append() {
    let run = "gfs; c1 appends A; until s1 -> s3 forward";
    expect![[r#"
        master
        Chunk (on disk)
        version: 1
        replicas: s1, s2, s3
        primary: s1
        Simplified storage
        in GFS: replica locations and leases are only in memory
        here: replicas and primary survive a crash"#]]
    .assert_eq(&inspected(run, "m1"));
    expect![[r#"
        client
        Request
        operation: append A
        waits for: the primary
        Cached locations
        primary: s1
        replicas: s1, s2, s3"#]]
    .assert_eq(&inspected(run, "c1"));
    expect![[r#"
        primary
        Replica (on disk)
        version: 1
        last serial number: 1
        Records (on disk)
        offset | record
        0 | A
        Buffer
        client | last data pushed
        c1 | A
        Lease
        ends at: 1028 ms
        secondaries: s2, s3
        Unconfirmed appends
        offset | client | waits for
        0 | c1 | s2, s3"#]]
    .assert_eq(&inspected(run, "s1"));
}

#[test]
fn a_failed_append_is_inconsistent_only_if_the_replicas_differ() {
    for (lost, expected) in [("s1 -> s3 forward", true), ("s3 -> s1 forward_ok", false)] {
        let text = format!("gfs; c1 appends A; until {lost}; drop {lost}; until s1 reports failure");
        let regions = play_system(&text).figures()[0].body.describe().remove(3);
        assert_eq!(regions.contains("inconsistent"), expected, "{regions}");
    }
}

#[test]
fn the_data_of_a_retry_is_buffered_and_has_no_offset_yet() {
    let text = format!("gfs; {APPEND}; {LOST_WRITE}; until s1 reports failure; until s1 buffers");
    let figure = play_system(&text).figures().remove(0);
    expect![[r#"
        s1 (primary, version 1): 0 A; 1 B; not picked yet B (buffered)
        s2 (secondary, version 1): 0 A; 1 B; not picked yet B (buffered)
        s3 (secondary, version 1): 0 A; 1 missed B; not picked yet B (buffered)
        region: 0  (defined); 1  (inconsistent); not picked yet "#]]
    .assert_eq(&figure.body.describe().join("\n"));
}
