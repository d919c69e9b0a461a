//! What the texts of `failure-detector` say about phi and the timeout, measured over seeds.

use crate::support::{measure_of, open_scenario, play_to_end, scenario_at_end};
use playground_core::session::Session;
use playground_core::view::{Lens, Panel};

const SEEDS: u64 = 12;

/// A detector's mean detection time in milliseconds, and its mistakes in all runs together.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Quality {
    detection_ms: u64,
    mistakes: u64,
}

/// Returns a measure in whole units, and its theory figure.
fn measured(session: &Session, id: &str) -> [Option<u64>; 2] {
    let found = measure_of(session, id);
    [found.value, found.theory].map(|value| value.map(|us| us as u64))
}

/// Returns the false suspicions of the timeout and of phi, as the overview counts them.
fn mistakes(session: &Session) -> [u64; 2] {
    let overview = session.frame(&Lens::default()).overview;
    let Some(Panel::Facts { facts, .. }) = overview.last() else {
        panic!("the overview ends with the counts")
    };
    [0, 1].map(|by| facts[by].value.numbers()[0].unsigned_abs())
}

fn played(params: &str, seed: u64, lines: &str) -> Session {
    let text = format!("protocol failure-detector\nwith {params}\nseed {seed}\n{lines}");
    play_to_end(&text)
}

/// Returns the quality of a fixed timeout and of phi, where n2 crashes after these lines.
fn qualities(params: &str, lines: &str) -> [Quality; 2] {
    let mut sums = [Quality::default(); 2];
    for seed in 1..=SEEDS {
        let session =
            played(&format!("n 2, longer-ms 0, {params}"), seed, &format!("{lines}\ncrash n2\nrun 1500 ms"));
        for ((sum, by), mistakes) in sums.iter_mut().zip(["timeout", "phi"]).zip(mistakes(&session)) {
            let [detection_us, _] = measured(&session, &format!("detection-by-{by}"));
            // Without a value the detector already suspected n2 when it crashed.
            sum.detection_ms += detection_us.unwrap_or(0) / 1_000;
            sum.mistakes += mistakes;
        }
    }
    sums.map(|sum| Quality { detection_ms: sum.detection_ms / SEEDS, ..sum })
}

const JITTER: &str = "links take 10 to 250 ms\nrun 20 s";

#[test]
fn phi_avoids_the_mistakes_of_a_short_timeout_by_being_slower() {
    let [timeout, phi] = qualities("timeout-ms 200", JITTER);
    assert!(
        timeout.mistakes > 20 * phi.mistakes && phi.detection_ms > 2 * timeout.detection_ms,
        "{timeout:?} {phi:?}"
    );
}

#[test]
fn at_equal_detection_time_a_fixed_timeout_is_no_worse_than_phi_on_a_steady_network() {
    for (params, lines) in [
        ("timeout-ms 525", JITTER),
        ("timeout-ms 400", "links take at least 10 ms and on average 50 ms more\nrun 20 s"),
    ] {
        let [timeout, phi] = qualities(params, lines);
        assert!(
            timeout.detection_ms.abs_diff(phi.detection_ms) <= phi.detection_ms / 10,
            "{timeout:?} {phi:?}"
        );
        assert!(timeout.mistakes <= phi.mistakes && phi.detection_ms > 300, "{timeout:?} {phi:?}");
    }
}

#[test]
fn only_phi_becomes_faster_when_the_links_calm_down() {
    let [timeout, phi] =
        qualities("timeout-ms 525", "links take 10 to 250 ms\nrun 3 s\nlinks take 10 to 20 ms\nrun 3 s");
    assert!(2 * phi.detection_ms < timeout.detection_ms, "{timeout:?} {phi:?}");
}

#[test]
fn with_a_long_tail_a_higher_threshold_saves_far_less_than_nine_mistakes_in_ten() {
    let lines = "links take at least 10 ms and on average 50 ms more\nrun 120 s";
    let [at_3, at_4] = ["n 2, phi 3", "n 2, phi 4"].map(|params| mistakes(&played(params, 1, lines))[1]);
    assert!(at_4 < at_3 && at_3 < 5 * at_4, "{at_3}, then {at_4}");
}

#[test]
fn the_overview_counts_the_false_alarms_that_the_endings_name() {
    for (id, expected) in [
        ("fixed-timeout", [14, 0]),
        ("jitter", [12, 0]),
        ("equal-detection-time", [0, 0]),
        ("all-at-once", [9, 3]),
    ] {
        let session = scenario_at_end("failure-detector", id);
        assert_eq!(mistakes(&session), expected, "{id}");
    }
}

#[test]
fn the_fair_comparison_has_equal_detection_times_and_then_a_faster_phi() {
    let mut session = open_scenario("failure-detector", "equal-detection-time");
    let length = session.seek(session.recipe().length);
    let steps = session.steps(1..length + 1);
    let suspicions =
        steps.iter().flat_map(|step| step.whys.iter().map(move |why| (why.rule, step.at.us() / 1_000)));
    let suspicions: Vec<_> = suspicions.filter(|(rule, _)| rule.starts_with("by-")).collect();
    // The crashes are at 4,000 and 7,100 ms.
    assert_eq!(suspicions, [("by-both", 4_525), ("by-phi", 7_250), ("by-timeout", 7_550)]);
}

#[test]
fn a_node_that_starts_after_a_crash_does_not_count_for_the_detection_time() {
    let lines = "run 1 s\ncrash n2\ncrash n3\nrun 2 s";
    let [before, after] = ["", "\nrestart n3\nrun 1 s"]
        .map(|more| measured(&played("n 3", 1, &[lines, more].concat()), "detection-by-timeout"));
    assert!(before[0].is_some());
    assert_eq!(before, after);
}

#[test]
fn no_theory_is_shown_where_jitter_causes_mistakes() {
    let session = played("n 2", 1, "links take 10 to 250 ms\nrun 1 s");
    assert_eq!(["detection-by-timeout", "detection-by-phi"].map(|id| measured(&session, id)[1]), [None; 2]);
}
