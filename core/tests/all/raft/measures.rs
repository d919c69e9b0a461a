//! Raft's measures, beside what theory says.

use crate::support::{measure_of, open_with, scenario_at_end, thousandths};
use playground_core::time::{S, Time};

/// A measure at the end of a scenario, and what theory says, both in thousandths.
fn measured(scenario: &str, measure: &str) -> (Option<u64>, Option<u64>) {
    let session = scenario_at_end("raft", scenario);
    let found = measure_of(&session, measure);
    (found.value.map(thousandths), found.theory.map(thousandths))
}

#[test]
fn measures_are_near_what_theory_says() {
    assert_eq!(measured("first-election", "messages-per-election"), (Some(8_000), Some(12_104)));
    // That was one candidate, where there are one and a half on the mean. The formula is not for pre-votes, partitions or twins.
    assert_eq!(measured("disruptive-rejoin-pre-vote", "messages-per-election").1, None);
    assert_eq!(measured("twin-no-pre-vote", "messages-per-election").1, None);
    assert_eq!(measured("leader-crash", "takeover"), (Some(192_463_000), None), "the leader restarts");
    assert_eq!(measured("time-to-elect", "takeover").1, Some(198_261_317));
    // Of n1 and n2, and n1 and n3, only n1 is elected, and only once.
    assert_eq!(measured("split-vote", "vain-candidacies"), (Some(750), None));
    // The first of two elections. Timers were fired by hand, which the formula does not allow for.
    assert_eq!(measured("split-vote", "split-votes"), (Some(500), None));
    // n4 stands alone, again and again: nobody else wants those votes.
    assert_eq!(measured("disruptive-rejoin", "split-votes").0, Some(0));
    assert!(measured("disruptive-rejoin", "vain-candidacies").0 > Some(0));
}

#[test]
fn a_command_takes_a_message_to_each_follower_and_back() {
    // Heartbeats send again what is not answered yet; here there is next to none of them.
    let params = [
        ("client-load-ms", 100),
        ("heartbeat-ms", 10_000),
        ("election-timeout-min-ms", 20_000),
        ("election-timeout-max-ms", 40_000),
    ];
    let mut session = open_with("raft", &params);
    session.run_until(Time(120 * S), 100_000);
    let of = |id: &str| {
        let found = measure_of(&session, id);
        (found.value.map(thousandths).unwrap(), found.theory.map(thousandths))
    };
    assert_eq!(of("messages-per-command"), (8_008, Some(8_024)), "and those of the no-op");
    assert_eq!(of("command-latency"), (58_966_000, Some(60_000_000)));
}
