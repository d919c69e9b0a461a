//! The built-in programs of `systems/`.

use crate::{edited, load, play_from, start, test_from};
use expect_test::expect_file;
use playground_core::chaos::Search;
use playground_core::explore::Bounds;
use playground_core::recipe::Recipe;
use playground_core::registry::Entry;
use playground_core::session::Session;
use playground_core::view::Standing;
use playground_service::check::RUNS_MIN;

const SNAPSHOT: &str = "snapshot";
const GENERALS: &str = "byzantine-generals";
const RING: &str = "hash-ring";
const CHAIN: &str = "chain";
const SWIM: &str = "swim";

fn source(slug: &str) -> String {
    std::fs::read_to_string(format!("{}/../systems/{slug}.js", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn built_in() -> impl Iterator<Item = &'static Entry> {
    playground_quickjs::catalogue(&[]).all()
}

fn recipe(slug: &str, params: &[(&str, u64)]) -> Recipe {
    Recipe { params: params.iter().map(|(id, value)| ((*id).into(), *value)).collect(), ..Recipe::new(slug) }
}

/// Returns the standing of each property that has failed.
fn failures(session: &Session) -> Vec<(&'static str, Standing)> {
    let all = session.findings().properties;
    all.iter().filter(|own| own.failure.is_some()).map(|own| (own.id, own.standing())).collect()
}

/// Loads each built-in program as if a user had written it, so that the test also fails if the program keeps state outside its nodes.
/// That check is normally skipped for built-in programs.
#[test]
fn scenarios_end_with_their_recorded_figures_and_verdicts() {
    let mut lines = vec![];
    for original in built_in() {
        let entry = load(&source(original.meta.slug)).unwrap().entry;
        for scenario in entry.scenarios {
            let mut session = entry.scenario(scenario.id).unwrap().session;
            session.seek(session.length());
            let figure = session.figures().remove(0);
            lines.extend([format!("# {}: {}", entry.meta.title, scenario.title), figure.title]);
            lines.extend(figure.body.describe());
            lines.push(format!("=> {} {:?}\n", figure.conclusion, failures(&session)));
        }
    }
    expect_file!["systems.txt"].assert_eq(&lines.join("\n"));
}

#[test]
fn each_twin_breaks_its_property_in_a_scenario_and_in_random_runs() {
    for entry in built_in().filter(|own| [SNAPSHOT, GENERALS, RING, CHAIN, SWIM].contains(&own.meta.slug)) {
        assert!(!entry.meta.twins.is_empty());
        for twin in entry.meta.twins {
            let mut session = entry.scenario(entry.shows(twin).unwrap().id).unwrap().session;
            session.seek(session.length());
            assert!(failures(&session).contains(&(twin.breaks, Standing::Broken)), "{}", twin.id);
            // Seed 1 finds this twin late. `quorum check SYSTEM --set TWIN=1 --seed N --json` prints how many runs a seed needs.
            let seed = if twin.id == "readAnywhere" { 501 } else { 1 };
            let start = Recipe { seed, ..recipe(entry.meta.slug, twin.params) };
            assert!(test_from(start, RUNS_MIN).failure.is_some(), "{}", twin.id);
        }
    }
}

#[test]
fn the_properties_that_no_scenario_breaks_fail_in_a_wrong_program() {
    for (slug, old, new, lines, property) in [
        (CHAIN, "node.state.sent.push(update);", "", "s1 writes 0 1", "in-process-requests"),
        (SWIM, "endPeriod(node);", "", "crash n4; run 13 s", "time-bounded-completeness"),
    ] {
        assert_eq!(failures(&play_from(&recipe(slug, &[]), lines)), []);
        let wrong = start(&edited(&source(slug), old, new));
        assert_eq!(failures(&play_from(&wrong, lines)), [(property, Standing::Broken)]);
    }
}

#[test]
fn no_random_run_fails_at_any_size() {
    for (slug, sizes) in [
        (SNAPSHOT, [2, 3, 6]),
        (GENERALS, [4, 5, 10]),
        (RING, [2, 5, 10]),
        (CHAIN, [1, 3, 9]),
        (SWIM, [2, 4, 7]),
    ] {
        for n in sizes {
            let report = test_from(Recipe { seed: 20, ..recipe(slug, &[("n", n)]) }, 4);
            assert!(report.failure.is_none() && report.progress.runs == 4, "{n}: {}", report.sentence);
        }
    }
}

#[test]
fn a_run_of_a_test_keeps_to_each_systems_assumptions() {
    for entry in built_in() {
        let report = test_from(Recipe::of(entry.meta), 1);
        let is_judged = !report.sentence.contains("an assumption is violated");
        assert!(report.failure.is_none() && is_judged, "{}: {}", entry.meta.slug, report.sentence);
    }
}

#[test]
fn a_failure_outside_the_papers_model_is_not_guaranteed() {
    for (slug, lines, property) in [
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
        let failed = failures(&play_from(&recipe(slug, &[]), lines));
        assert!(failed.contains(&(property, Standing::NotGuaranteed)), "{lines}: {failed:?}");
        assert!(failed.iter().all(|(_, standing)| *standing != Standing::Broken), "{lines}");
    }
    let sentence = test_from(recipe(GENERALS, &[("n", 3)]), 20).sentence;
    assert!(
        sentence.contains("not guaranteed here: it assumes that there are more than 3m generals"),
        "{sentence}"
    );
}

#[test]
fn a_counterexample_violates_no_further_assumption() {
    let entry = built_in().find(|own| own.meta.slug == GENERALS).unwrap();
    let mut search =
        Search::open(entry, &recipe(GENERALS, &[("n", 3), ("lies", 1)]), Bounds::default()).unwrap();
    while search.run(100) {}
    let found = search.found().unwrap();
    let findings = entry.open(&found.recipe).unwrap().findings();
    let assumptions = &findings.property(found.property).unwrap().assumptions;
    let steps = assumptions.iter().filter_map(|own| Some(own.violation.as_ref()?.step));
    assert_eq!(Vec::from_iter(steps), [0]);
}

#[test]
fn the_figure_says_when_all_lieutenants_are_traitors() {
    let mut session = play_from(&recipe(GENERALS, &[("traitors", 3)]), "run 1 s");
    assert_eq!(session.figures()[0].conclusion, "There is no loyal lieutenant.");
}

#[test]
fn the_master_of_a_chain_has_no_headline() {
    let frame = play_from(&recipe(CHAIN, &[]), "").frame(&playground_core::view::Lens::default());
    let shown = frame.nodes.iter().map(|node| node.view.headline.is_some());
    assert_eq!(Vec::from_iter(shown), [false, true, true, true]);
}
