//! What holds for the figures of clocks, detectors, elections, locks, retries and breakers.

use all_systems::find;
use playground_core::view::Lens;

const SYSTEMS: [&str; 7] =
    ["clocks", "clock-sync", "failure-detector", "leader-election", "lock", "retry", "circuit-breaker"];

#[test]
fn the_first_warning_comes_with_the_first_violation() {
    let mut wrong = vec![];
    for entry in SYSTEMS.map(|slug| find(slug).unwrap()) {
        for scenario in entry.scenarios {
            let mut session = entry.scenario(scenario.id).unwrap().session;
            let end = session.seek(session.length());
            let first =
                session.frame(&Lens::BARE).verdicts.iter().filter_map(|verdict| verdict.broken_at).min();
            for step in super::sample_steps(first.map_or(end, |step| step - 1)).into_iter().chain(first) {
                session.seek(step);
                if session.figures().iter().any(|figure| figure.is_harmful) != (first == Some(step)) {
                    wrong.push(format!("{}/{}@{step}", entry.meta.slug, scenario.id));
                }
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

#[test]
fn ping_pong_draws_each_ball_from_its_serve_to_its_return() {
    let figure = super::figures_at("ping-pong", "rally", 2).remove(0);
    assert_eq!(
        figure.describe()[1..],
        [
            "n1 1: serves",
            "n2 1: returns",
            "n1 1: counts",
            "message from n1 1 to n2 1",
            "message from n2 1 to n1 1",
            "message from n1 1 to n2, in flight"
        ]
    );
    assert_eq!(figure.conclusion, "n1 waits for the return of ball 2.");
}
