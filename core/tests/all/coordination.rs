//! Random runs of leader election and atomic commit that keep the assumptions of their timeout-based variants, which the generic
//! random runs violate at once. And the order of writes under a lock.

use crate::support::{play_to_end, seeds};
use all_systems::{explore, find, open};
use playground_core::chaos::{ExtraFaults, Plan, run, run_with};
use playground_core::explore::{Bounds, Ending};
use playground_core::recipe::Recipe;
use playground_core::session::Session;
use playground_core::view::Standing;

const COOPERATIVE: (&str, u64) = ("cooperative-termination", 1);

fn standing(session: &Session, property: &str) -> Standing {
    session.findings().property(property).unwrap().standing()
}

/// Crashes each pair of nodes at many moments, and asserts that the property is still guaranteed and holds.
fn assert_holds_under_two_crashes(header: &str, nodes: [&str; 4], property: &str) {
    for (first, second) in
        nodes.iter().flat_map(|a| nodes.iter().filter(move |b| a != *b).map(move |b| (a, b)))
    {
        for (before_ms, between_ms) in [(15, 0), (35, 620), (50, 10), (50, 700), (70, 850)] {
            let text = format!(
                "{header}\nrun {before_ms} ms\ncrash {first}\nrun {between_ms} ms\ncrash {second}\nrun 5 s"
            );
            let session = play_to_end(&text);
            assert_eq!(standing(&session, property), Standing::Holds, "{text}");
        }
    }
}

#[test]
fn bully_and_ring_have_one_leader_while_crashed_nodes_stay_down() {
    for algorithm in ["bully", "ring"] {
        let header = format!("protocol leader-election\nwith n 4, algorithm {algorithm}");
        assert_holds_under_two_crashes(&header, ["n1", "n2", "n3", "n4"], "one-leader");
    }
}

#[test]
fn the_termination_protocol_is_atomic_while_crashed_nodes_stay_down() {
    let header = "protocol two-phase-commit\nwith begin-ms 0, three-phase on, termination on\nt1 begins";
    assert_holds_under_two_crashes(header, ["t1", "r1", "r2", "r3"], "all-or-none");
}

#[test]
fn on_good_links_timeouts_fail_only_after_a_violated_assumption() {
    let designs: [(&str, &[(&str, u64)]); 3] = [
        ("two-phase-commit", &[("three-phase", 1), ("termination", 1)]),
        ("leader-election", &[("algorithm", 1)]),
        ("leader-election", &[("algorithm", 2)]),
    ];
    let plan = Plan { commands: 15, links: false, clocks: false, ..Plan::default() };
    for (slug, params) in designs {
        for seed in seeds(40) {
            let report = run(find(slug).unwrap(), params, seed, &plan).unwrap();
            assert_eq!(report.broken, None, "#{}", report.recipe.to_link());
        }
    }
}

#[test]
fn cooperative_termination_is_atomic_under_any_timing() {
    for seed in seeds(30) {
        let entry = find("two-phase-commit").unwrap();
        let report = run_with(entry, &[COOPERATIVE], seed, &Plan::default(), ExtraFaults::Timing).unwrap();
        let (link, session) = (report.recipe.to_link(), open(&report.recipe).unwrap());
        assert_eq!(standing(&session, "all-or-none"), Standing::Holds, "#{link}");
        assert_eq!(report.missed, [""; 0], "#{link}");
    }
}

#[test]
fn no_order_of_events_splits_a_transaction_under_cooperative_termination() {
    let params = [COOPERATIVE, ("n", 2)].map(|(id, value)| (id.into(), value)).into();
    let bounds = Bounds { timers: Some(3), crashes: 1, ..Bounds::default() };
    let mut exploration = explore(&Recipe { params, ..Recipe::new("two-phase-commit") }, bounds).unwrap();
    assert_eq!(exploration.run(u64::MAX).ended, Some(Ending::Complete));
}

#[test]
fn a_repeated_grant_does_not_refute_fencing() {
    let link = "v1.BGxvY2sAAQoABAAAAgQAAAQEAAIFAAQGBAEABwQCAAgABgsEAQIMBAIADQAJDkB6";
    let session = open(&Recipe::from_link(link).unwrap()).unwrap();
    assert_eq!(standing(&session, "no-late-write"), Standing::Holds);
}

#[test]
fn a_late_write_under_redlock_fails_only_where_it_is_not_guaranteed() {
    for seed in seeds(15) {
        let entry = find("lock").unwrap();
        let report =
            run_with(entry, &[("services", 3)], seed, &Plan::default(), ExtraFaults::DataLoss).unwrap();
        let findings = open(&report.recipe).unwrap().findings();
        let broken = findings.properties.iter().find(|property| property.standing() == Standing::Broken);
        assert_eq!(broken, None, "#{}", report.recipe.to_link());
    }
}
