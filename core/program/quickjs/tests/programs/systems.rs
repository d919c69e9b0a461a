//! The built-in programs of `systems/`.

use crate::{edited, load, start};
use expect_test::expect_file;
use playground_core::chaos::Search;
use playground_core::explore::Bounds;
use playground_core::recipe::Recipe;
use playground_core::script::play_on;
use playground_core::session::Session;
use playground_core::view::Standing;
use playground_service::Task;
use playground_service::check::{Check, Report, Request};

const SNAPSHOT: &str = include_str!("../../../systems/snapshot.js");
const GENERALS: &str = include_str!("../../../systems/byzantine-generals.js");
const RING: &str = include_str!("../../../systems/hash-ring.js");
const CHAIN: &str = include_str!("../../../systems/chain.js");
const SWIM: &str = include_str!("../../../systems/swim.js");
const ALL: [&str; 5] = [SNAPSHOT, GENERALS, RING, CHAIN, SWIM];

fn recipe(source: &str, params: &[(&str, u64)]) -> Recipe {
    Recipe { params: params.iter().map(|(id, value)| ((*id).into(), *value)).collect(), ..start(source) }
}

fn play(recipe: &Recipe, lines: &str) -> Box<dyn Session> {
    let mut session = playground_core::registry::open(recipe).unwrap();
    play_on(&mut *session, &lines.replace("; ", "\n")).unwrap_or_else(|error| panic!("{lines}: {error}"));
    session
}

fn test(start: Recipe, runs: u64) -> Report {
    let mut check = Check::start(crate::catalogue(), Request { start, runs, faults: None }).unwrap();
    check.advance_until(|_| false);
    check.report()
}

/// Returns the standing of each property that has failed.
fn failures(session: &dyn Session) -> Vec<(&'static str, Standing)> {
    let all = session.findings().properties;
    all.iter().filter(|own| own.failure.is_some()).map(|own| (own.id, own.standing())).collect()
}

#[test]
fn scenarios_end_with_their_recorded_figures_and_verdicts() {
    let mut lines = vec![];
    for entry in ALL.map(|source| load(source).unwrap().entry) {
        for scenario in entry.scenarios {
            let mut session = entry.scenario(scenario.id).unwrap().session;
            for step in 0..=session.length() {
                session.seek(step);
                assert_ne!(
                    session.figures()[0].title,
                    "The figure has an error",
                    "{} at {step}",
                    scenario.id
                );
            }
            let figure = session.figures().remove(0);
            lines.extend([format!("# {}: {}", entry.meta.title, scenario.title), figure.title]);
            lines.extend(figure.body.describe());
            lines.push(format!("=> {} {:?}\n", figure.conclusion, failures(&*session)));
        }
    }
    expect_file!["systems.txt"].assert_eq(&lines.join("\n"));
}

#[test]
fn each_twin_breaks_its_property_in_a_scenario_and_in_random_runs() {
    for source in ALL {
        let entry = load(source).unwrap().entry;
        assert!(!entry.meta.twins.is_empty());
        for twin in entry.meta.twins {
            let mut session = entry.scenario(entry.shows(twin).unwrap().id).unwrap().session;
            session.seek(session.length());
            assert!(failures(&*session).contains(&(twin.breaks, Standing::Broken)), "{}", twin.id);
            assert!(test(recipe(source, twin.params), 200).failure.is_some(), "{}", twin.id);
        }
    }
}

#[test]
fn the_properties_that_no_scenario_breaks_fail_in_a_wrong_program() {
    for (source, old, new, lines, property) in [
        (CHAIN, "node.state.sent.push(update);", "", "s1 writes 0 1", "in-process-requests"),
        (SWIM, "endPeriod(node);", "", "crash n4; run 13 s", "time-bounded-completeness"),
    ] {
        assert_eq!(failures(&*play(&start(source), lines)), []);
        let wrong = start(&edited(source, old, new));
        assert_eq!(failures(&*play(&wrong, lines)), [(property, Standing::Broken)]);
    }
}

#[test]
fn no_random_run_fails_at_any_size() {
    for (source, sizes) in [
        (SNAPSHOT, [2, 3, 6]),
        (GENERALS, [4, 5, 10]),
        (RING, [2, 5, 10]),
        (CHAIN, [1, 3, 9]),
        (SWIM, [2, 4, 7]),
    ] {
        for n in sizes {
            let report = test(Recipe { seed: 20, ..recipe(source, &[("n", n)]) }, 4);
            assert!(report.failure.is_none() && report.progress.runs == 4, "{n}: {}", report.sentence);
        }
    }
}

#[test]
fn a_failure_outside_the_papers_model_is_not_guaranteed() {
    for (source, lines, property) in [
        (SNAPSHOT, "p1 pays p2 9; drop p1 -> p2 transfer; p1 snapshots; settle", "money-is-conserved"),
        (SNAPSHOT, "p1 pays p2 9; copy p1 -> p2 transfer; p1 snapshots; settle", "money-is-conserved"),
        (SNAPSHOT, "p1 snapshots; p1 pays p2 9; deliver p1 -> p2 transfer; settle", "money-is-conserved"),
        (
            SNAPSHOT,
            "p1 pays p2 9; crash p2; run 30 ms; restart p2; p1 snapshots; settle",
            "money-is-conserved",
        ),
        (GENERALS, "isolate g2; run 1 s", "a-loyal-commander-is-obeyed"),
        (RING, "settle; crash s1; restart s1; run 5 s", "liveness"),
        (CHAIN, "s1 writes 0 1; drop s1 -> s2 update; s1 writes 0 2; settle", "update-propagation"),
    ] {
        let failed = failures(&*play(&start(source), lines));
        assert!(failed.contains(&(property, Standing::NotGuaranteed)), "{lines}: {failed:?}");
        assert!(failed.iter().all(|(_, standing)| *standing != Standing::Broken), "{lines}");
    }
    let sentence = test(recipe(GENERALS, &[("n", 3)]), 20).sentence;
    assert!(
        sentence.contains("not guaranteed here: it assumes that there are more than 3m generals"),
        "{sentence}"
    );
}

#[test]
fn a_counterexample_violates_no_further_assumption() {
    let entry = load(GENERALS).unwrap().entry;
    let mut search =
        Search::open(&entry, &recipe(GENERALS, &[("n", 3), ("lies", 1)]), Bounds::default()).unwrap();
    while search.run(100) {}
    let found = search.found().unwrap();
    let findings = entry.open(&found.recipe).unwrap().findings();
    let assumptions = &findings.property(found.property).unwrap().assumptions;
    let steps = assumptions.iter().filter_map(|own| Some(own.violation.as_ref()?.step));
    assert_eq!(Vec::from_iter(steps), [0]);
}

#[test]
fn the_figure_says_when_all_lieutenants_are_traitors() {
    let mut session = play(&recipe(GENERALS, &[("traitors", 3)]), "run 1 s");
    assert_eq!(session.figures()[0].conclusion, "There are no loyal lieutenants.");
}

#[test]
fn the_master_of_a_chain_has_no_headline() {
    let frame = play(&start(CHAIN), "").frame(&playground_core::view::Lens::default());
    let shown = frame.nodes.iter().map(|node| node.view.headline.is_some());
    assert_eq!(Vec::from_iter(shown), [false, true, true, true]);
}

/// Returns a measure's mean over some seeds and its theory, in thousandths.
fn measured(start: &Recipe, lines: &str, id: &str, seeds: u64) -> (u64, Option<u64>) {
    let entry = crate::catalogue().program(&start.protocol).unwrap().entry;
    let views = Vec::from_iter((0..seeds).map(|seed| {
        let session = play(&Recipe { seed, ..start.clone() }, lines);
        entry.measure(&*session).values.into_iter().find(|own| own.id == id).unwrap()
    }));
    (views.iter().map(|own| own.value.unwrap().0).sum::<u64>() / seeds, views[0].theory.map(|own| own.0))
}

#[test]
fn counts_of_messages_equal_their_formulas() {
    for (start, lines, id, count) in [
        (recipe(SNAPSHOT, &[("n", 5)]), "p1 snapshots; run 1 s", "markers", 20_000),
        (recipe(GENERALS, &[("n", 7), ("m", 2)]), "run 1 s", "orders", 156_000),
        (recipe(CHAIN, &[("n", 4)]), "s2 writes 0 1; s1 writes 1 2; run 1 s", "messages-per-update", 6_000),
        (recipe(SWIM, &[("n", 16)]), "run 2500 ms", "load", 2_000),
    ] {
        assert_eq!(measured(&start, lines, id, 1), (count, Some(count)), "{id}");
    }
}

#[test]
fn means_over_seeds_are_near_their_formulas_which_show_only_where_they_hold() {
    let (join, crash) = ("s4 joins; run 1 s", "crash n1; run 9 s");
    let means = [
        measured(&recipe(RING, &[("tokens", 4)]), join, "moved", 100),
        measured(&recipe(RING, &[("tokens", 4)]), "", "imbalance", 100),
        measured(&recipe(RING, &[("modulo", 1)]), join, "moved", 20),
        measured(&recipe(SWIM, &[("n", 3), ("targets", 1)]), crash, "detection", 100),
        measured(&recipe(SWIM, &[]), crash, "detection", 1),
        measured(&recipe(SWIM, &[]), "cut n1 | n2; run 3500 ms", "load", 1),
    ];
    expect_test::expect![
        "[(276, Some(250)), (150, Some(154)), (785, None), (1390, Some(1333)), (3000, None), (3167, None)]"
    ]
    .assert_eq(&format!("{means:?}"));
}

#[test]
fn each_formula_is_shown_in_a_scenario() {
    playground_quickjs::install();
    for entry in playground_quickjs::catalogue(&[]).all() {
        let sessions = entry.scenarios.iter().map(|own| entry.scenario(own.id).unwrap().session.recipe());
        let views =
            Vec::from_iter(sessions.flat_map(|run| entry.measure(&*entry.open(&run).unwrap()).values));
        for measure in entry.meta.measures.iter().filter(|own| own.theory.is_some()) {
            assert!(views.iter().any(|own| own.id == measure.id && own.theory.is_some()), "{}", measure.id);
        }
    }
}
