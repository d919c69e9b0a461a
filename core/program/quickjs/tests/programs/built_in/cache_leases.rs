//! Timed leases, and memcache's tokens.

use crate::{failure, inspected, play_system, thousandths};
use playground_core::id::NodeId;
use playground_core::script::Predicate;
use playground_core::session::Session;
use playground_core::view::figure::FigureBody;
use playground_core::view::figure::intervals::Row;

const HERD: &str = "c1 reads; c2 reads; c3 reads; run 135 ms";
const CACHED: &str = "c1 reads; until c1 has read; run 50 ms";
const LATE_SET: &str = "c1 reads; until c1 -> m1 set; delay c1 -> m1 set by 150 ms; c2 writes; run 200 ms";

fn run(params: &str, lines: &str) -> Session {
    play_system(&format!("cache-leases; with {params}; {lines}"))
}

fn anomalies(session: &Session) -> Vec<(&'static str, bool)> {
    session.findings().anomalies.iter().map(|own| (own.spec.id(), own.spec.is_harmful())).collect()
}

/// Returns a measure's value and its theory, in thousandths.
fn measure(params: &str, lines: &str, id: &str) -> (Option<u64>, Option<u64>) {
    let view = run(params, lines).measures().values.into_iter().find(|own| own.id == id).unwrap();
    (view.value.map(thousandths), view.theory.map(thousandths))
}

/// Returns the figure's row with this node and topic.
fn row(params: &str, lines: &str, node: &str, topic: &str) -> Row {
    let FigureBody::Intervals(intervals) = run(params, lines).figures().remove(0).body else {
        panic!("no time axis")
    };
    intervals.rows.into_iter().find(|row| row.name == node && row.topic == topic).unwrap()
}

fn marks(row: Row) -> Vec<String> {
    row.marks.into_iter().map(|mark| mark.cell.text).collect()
}

#[test]
fn only_one_client_of_a_herd_asks_the_store_if_misses_wait() {
    let waiting = "n 3, mode memcache";
    assert_eq!(measure(waiting, HERD, "store-reads"), (Some(1000), Some(1000)));
    assert_eq!(anomalies(&run(waiting, HERD)), []);
    let eager = "n 3, mode memcache, missesWait off";
    assert_eq!(measure(eager, HERD, "store-reads"), (Some(3000), Some(3000)));
    assert_eq!(anomalies(&run(eager, HERD)), [("thundering-herd", false)]);
}

#[test]
fn a_crashed_holder_delays_other_misses_for_one_term_and_is_no_herd() {
    let lines = "c1 reads; until c1 -> s1 fetch; crash c1; c2 reads; run 500 ms";
    assert!(marks(row("mode memcache", lines, "c2", "requests")).is_empty());
    let lines = format!("{lines}; run 200 ms");
    assert_eq!(marks(row("mode memcache", &lines, "c2", "requests")), ["miss, read 1"]);
    assert_eq!(anomalies(&run("mode memcache", &lines)), []);
}

#[test]
fn an_entry_is_abandoned_only_if_the_writer_crashes() {
    let after = |fault: &str| {
        let lines = format!("{CACHED}; c2 writes; until s1 stores; {fault}; run 100 ms");
        anomalies(&run("mode memcache", &lines))
    };
    assert_eq!(after("crash c2"), [("abandoned-entry", true)]);
    assert_eq!(after("pause c2"), []);
}

#[test]
fn a_write_may_wait_for_the_papers_term_of_ten_seconds() {
    let lines = "crash s1; restart s1; run 4100 ms; c1 writes; run 7 s";
    assert_eq!(failure(&run("termMs 10 s", lines)), "");
}

#[test]
fn the_lease_traffic_has_a_formula_for_long_terms_and_many_clients() {
    assert_eq!(measure("n 8, readRate 1, termMs 9030", "run 1 ms", "lease-traffic").1, Some(1600));
}

#[test]
fn the_figure_shows_a_refused_set_and_each_result() {
    assert_eq!(marks(row("mode memcache", LATE_SET, "m1", "set, delete")), ["delete", "set 1 refused"]);
    assert_eq!(marks(row("mode memcache, anySet on", LATE_SET, "m1", "set, delete")), ["delete", "set 1"]);
    let lines = format!("{CACHED}; c1 reads; c1 writes; run 100 ms");
    assert_eq!(marks(row("n 2", &lines, "c1", "requests")), ["miss, read 1", "hit, read 1", "wrote 2"]);
}

#[test]
fn the_end_of_a_term_is_drawn_ahead_unless_the_clock_is_wrong() {
    let end_us = |lines: &str| row("n 2", lines, "c1", "own copy").bars[0].to.map(|time| time.0);
    assert_eq!(end_us(CACHED), Some(500_000));
    assert_eq!(end_us(&format!("clock of c1 runs at 50 %; {CACHED}")), None);
}

#[test]
fn answers_give_the_value_or_the_reason_for_a_refusal() {
    for (lines, answer) in [
        (CACHED, "the value is 1"),
        ("c1 writes; run 50 ms", "wrote 2"),
        ("c1 writes; c1 reads", "refused: the client is busy with another request"),
    ] {
        assert_eq!(run("n 2", lines).last_answer(NodeId(2)).unwrap().1, answer);
    }
}

#[test]
fn the_usual_terms_are_conditions() {
    let silent = "c1 reads; until c1 has read; isolate c1; c2 writes; run 600 ms";
    for (params, lines, name, step) in [
        ("n 3, mode memcache, missesWait off", HERD, "a cache stampede", 8),
        ("n 3, mode memcache", HERD, "a second miss waits", 7),
        ("n 3, mode memcache", HERD, "a cache hit", 17),
        ("mode memcache", LATE_SET, "a set is rejected", 12),
        ("mode memcache, anySet on", LATE_SET, "a stale set", 12),
        ("mode memcache, anySet on", LATE_SET, "the cache is stale", 12),
        ("n 2", silent, "a write is blocked", 6),
        ("n 2", silent, "a lease expires", 9),
    ] {
        let mut session = run(params, lines);
        let end = session.length();
        session.seek(0);
        let found = Predicate::parse(&session, name).unwrap().first_step(&mut session, 0, end);
        assert_eq!(found, Some(step), "{name}");
    }
}

#[test]
fn the_opening_step_names_the_pending_reads() {
    let figures = run("mode memcache", "c1 reads; c2 reads").figures();
    assert_eq!(figures[0].conclusion, "m1 is empty, and c1 and c2 await its answer.");
}

#[test]
fn the_figure_says_that_the_store_has_forgotten_a_lease() {
    let figures = run("n 2", &format!("{CACHED}; crash s1")).figures();
    assert_eq!(figures[0].conclusion, "c1 still trusts its copy, but s1 has no record of a lease for it.");
}

#[test]
fn the_inspector_shows_a_lease_and_the_write_that_waits_for_it() {
    assert_eq!(
        inspected(&format!("cache-leases; {CACHED}; c2 writes; until a write waits"), "s1"),
        "store\nData (on disk)\nvalue: 1\nLeases\nholder | ends, by this clock\nc1 | 513 ms\n\
         Writes\nwaiting writers: c2\nwaits after a restart: no"
    );
}
