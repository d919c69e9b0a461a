//! The table and the chart of metrics, checked against arithmetic.

use crate::{catalogue, finish, start};
use playground_core::script::RunText;
use playground_core::session::Session;
use playground_core::view::figure::plot;
use playground_service::metrics::Table;
use playground_service::sweep::{Request, Sweep};

/// Plays three clients under the steady load in three regions.
fn played(system: &str, lines: &str) -> Session {
    let text = format!(
        "protocol {system}\nwith clients 3, client-load-ms 200, client-reads 50\nregions North, West, East\n{lines}"
    );
    let mut session = RunText::parse(&catalogue(), &text, None).unwrap().play().unwrap().session;
    session.seek(session.length());
    session
}

/// Returns a time for the whole system and for each region, in milliseconds.
fn ms(table: &Table, id: &str) -> Vec<f64> {
    let row = table.rows.iter().find(|row| row.id == id).unwrap();
    row.values(table.groups.len()).map(|us| us.unwrap() / 1e3).collect()
}

const CUT_OFF: &str = "fire n1 election timeout\nrun 2990 ms\nisolate North\nrun 5010 ms";

#[test]
fn each_store_has_the_latencies_that_its_round_trips_add_up_to() {
    // n1 leads, and is in North with n2. A round trip takes 2 ms within a region and 70 ms between two.
    for (system, first_line, writes, reads) in [
        ("raft", "fire n1 election timeout", [72.0, 140.0, 140.0], [72.0, 140.0, 140.0]),
        ("multi-paxos with n 5", "fire n1 leader timeout", [72.0, 140.0, 140.0], [72.0, 140.0, 140.0]),
        ("quorum with n 5, w 4, r 2", "", [70.0; 3], [2.0, 2.0, 70.0]),
    ] {
        let table = Table::of_run(String::new(), &played(system, &format!("{first_line}\nrun 8 s")));
        assert_eq!(table.groups, ["North", "West", "East"]);
        assert_eq!(ms(&table, "write-latency-p50")[1..], writes, "{system}");
        assert_eq!(ms(&table, "read-latency-p50")[1..], reads, "{system}");
        assert_eq!(ms(&table, "time-without-service"), [0.0; 4], "{system}");
    }
}

#[test]
fn five_stores_get_the_same_load_and_the_same_measures() {
    for system in ["raft", "multi-paxos", "pbft", "primary-backup", "quorum"] {
        let session = played(system, "round trip 10 ms\nrun 10100 ms");
        // Each client has had 50 turns. It skips those in which it waits for the first election.
        assert!((135..=150).contains(&session.operations().len()), "{system}");
        let table = Table::of_run(String::new(), &session);
        assert_eq!(
            ms(&table, "write-latency-p50").len() + ms(&table, "read-latency-p50").len(),
            8,
            "{system}"
        );
    }
}

#[test]
fn a_region_that_is_cut_off_has_no_service_from_its_next_request_on() {
    let session = played("raft", CUT_OFF);
    let table = Table::of_run(String::new(), &session);
    let unserved = ms(&table, "time-without-service");
    assert_eq!(unserved[..2], [5_000.0; 2], "the worst client stands for all");
    assert!(unserved[2..].iter().all(|ms| *ms < 2_000.0), "{unserved:?}");
    let availability = table.rows.iter().find(|row| row.id == "availability").unwrap();
    assert_eq!(availability.by_group[0], Some(3.0 / 8.0));

    let chart = session.latency_chart().unwrap();
    let [cut, request, end, level] = [2_990, 3_000, 8_000, 500].map(|ms| plot::count(ms * 1_000));
    assert_eq!((&chart.faults[..], chart.outage_level), (&[("partition".into(), cut)][..], Some(level)));
    assert_eq!(chart.curves[0].label, "c1 in North");
    assert!(chart.curves[0].points.ends_with(&[(request, level), (end, level)]));
}

#[test]
fn a_load_that_begins_after_the_first_election_has_full_service_and_its_idle_time_does_not_count() {
    let table = |lines| Table::of_run(String::new(), &played("raft with client-start-ms 2000", lines));
    assert_eq!(ms(&table("run 4 s"), "time-without-service"), [0.0; 4]);
    let rows = table("run 2990 ms\nisolate North\nrun 3010 ms").rows;
    assert_eq!(rows.iter().find(|row| row.id == "availability").unwrap().by_group[0], Some(1.0 / 4.0));
}

#[test]
fn a_sweep_of_one_seed_gives_the_table_of_that_run() {
    let session = played("raft", CUT_OFF);
    let report =
        finish(&mut start::<Sweep>(Request { run: session.recipe(), overrides: vec![], seeds: 1..2 }));
    let swept = Table::of_sweep("Raft".into(), &report).to_csv();
    assert_eq!(swept, Table::of_run("Raft".into(), &session).to_csv());
    assert!(
        swept.contains("\r\nAvailability,%,") && swept.contains("\r\nTime without service,ms,5000,5000,")
    );
}

#[test]
fn each_latency_in_the_table_of_a_sweep_is_one_that_some_run_had() {
    let run = played("raft", "run 2990 ms\nisolate West\nrun 5010 ms").recipe();
    let report = finish(&mut start::<Sweep>(Request { run, overrides: vec![], seeds: 1..9 }));
    let measure = report.measures.iter().find(|own| own.id == "write-latency-p99").unwrap();
    let row =
        Table::of_sweep(String::new(), &report).rows.into_iter().find(|row| row.id == measure.id).unwrap();
    assert!(measure.by_group.iter().any(|tally| tally.statistics().min() < tally.statistics().max()));
    for (tally, value) in [&measure.tally].into_iter().chain(&measure.by_group).zip(row.values(3)) {
        assert!(tally.numbers().any(|own| Some(own) == value), "{value:?}");
    }
}

#[test]
fn a_sweep_cuts_off_the_same_region_whichever_node_leads() {
    let run = played("raft", "run 2990 ms\nisolate West\nrun 5010 ms").recipe();
    let report = finish(&mut start::<Sweep>(Request { run, overrides: vec![], seeds: 1..21 }));
    let waits = report.measures.iter().find(|own| own.id == "longest-wait").unwrap();
    let [north, west, east] = [0, 1, 2].map(|region| waits.by_group[region].statistics());
    assert_eq!(west.min(), Some(5e6));
    assert!(north.max() < Some(4e6) && east.max() < Some(4e6));
    let failovers = report.measures.iter().find(|own| own.id == "recovery").unwrap().tally.values.len();
    assert!((1..20).contains(&failovers), "the leader is in West under only some seeds: {failovers}");
}

#[test]
fn the_caption_says_if_clients_had_no_service_before_any_fault() {
    let says_so =
        |lines| Table::of_run(String::new(), &played("raft", lines)).caption.contains("before any fault");
    assert_eq!([says_so(CUT_OFF), says_so("run 2 s")], [false, true]);
}

#[test]
fn a_title_from_a_program_stays_text_in_markdown_and_csv() {
    let mut table = Table::of_run("Quorums".into(), &played("quorum with n 5, w 3, r 3", "run 2 s"));
    table.rows.truncate(1);
    table.rows[0].title = "=a|<b>".into();
    assert_eq!(
        table.to_markdown().lines().take(3).collect::<Vec<_>>(),
        [
            "| measure  |   all | North |  West |  East |",
            "|----------|------:|------:|------:|------:|",
            r"| =a\|\<b> | 70 ms | 70 ms | 70 ms | 70 ms |",
        ]
    );
    assert_eq!(table.to_csv(), "measure,unit,all,North,West,East\r\n'=a|<b>,ms,70,70,70,70\r\n");
}
