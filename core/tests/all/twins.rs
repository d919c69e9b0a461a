//! Every twin has a scenario that shows what it breaks. The tables in `twins/` record which searches find it too, and the same
//! searches find nothing with the rule in place. `cargo xtask generate` rewrites the tables: a `–` that is new means a weaker search.

use crate::support::{all_systems, misses_goal};
use all_systems::explore;
use expect_test::expect_file;
use playground_core::chaos::{self, Plan};
use playground_core::explore::{Bounds, Ending};
use playground_core::protocol::Twin;
use playground_core::recipe::Recipe;
use playground_core::registry::{Entry, catalogue};
use playground_core::scenario::Scenario;
use playground_core::script::play_on;
use playground_core::view::Standing;
use playground_program::catalogue::is_built_in_program;

type Params = [(&'static str, u64)];

/// Number of random runs for each set of parameters.
const SEEDS: u64 = 40;

/// A small cluster, where a protocol has parameters for its size.
const SMALL: [(&str, u64); 2] = [("n", 3), ("clients", 0)];

/// Returns a line for each twin: its id, the property that it breaks, and how that was found.
fn table(
    entries: impl IntoIterator<Item = &'static Entry>,
    find: impl Fn(&Entry, &Twin) -> Option<String>,
) -> String {
    let twins = entries.into_iter().flat_map(|entry| entry.meta.twins.iter().map(move |twin| (entry, twin)));
    let line = |(entry, twin): (&Entry, &Twin)| {
        let found = find(entry, twin).unwrap_or_else(|| "–".into());
        format!("{:<17} {:<28} {:<26} {found}\n", entry.meta.slug, twin.id, twin.breaks)
    };
    twins.map(line).collect()
}

/// Names the broken property if it is not the twin's: a rule may protect several, and another may break first.
fn other_property(twin: &Twin, broken: &str) -> String {
    if broken == twin.breaks { String::new() } else { format!(": {broken}") }
}

/// Returns the defaults, and each twin's parameters without the twin itself. Equal ones come once.
fn correct_designs(entry: &Entry) -> Vec<Vec<(&'static str, u64)>> {
    let with_rule = |twin: &Twin| twin.params.iter().copied().filter(|(id, _)| *id != twin.id).collect();
    let mut designs: Vec<Vec<_>> = entry.meta.twins.iter().map(with_rule).chain([vec![]]).collect();
    designs.sort();
    designs.dedup();
    designs
}

#[test]
fn every_twin_has_a_scenario_that_breaks_nothing_with_the_rule_in_place() {
    let found = table(all_systems(), |entry, twin| {
        let failure = |recipe: &Recipe| {
            let findings = entry.open(recipe).unwrap().findings();
            findings.property(twin.breaks).unwrap().failure.as_ref().map(|failure| failure.step)
        };
        let Scenario { id, text, .. } =
            entry.shows(twin).unwrap_or_else(|| panic!("no scenario shows {}", twin.id));
        let mut recipe = entry.scenario(id).unwrap().session.recipe();
        if entry.open(&recipe).unwrap().findings().property(twin.breaks).is_none() {
            // The twin breaks only progress.
            assert_eq!(misses_goal(entry, &recipe, twin.breaks), Some(true), "{id}");
            recipe.params.retain(|(id, _)| id != twin.id);
            assert_eq!(misses_goal(entry, &recipe, twin.breaks), Some(false), "{id}, with the rule in place");
            return Some(format!("{id}, goal missed"));
        }
        let step = failure(&recipe).unwrap_or_else(|| panic!("{id} does not break {}", twin.breaks));
        recipe.params.retain(|(id, _)| id != twin.id);
        if is_built_in_program(entry.meta.slug) && entry.open(&recipe).is_err() {
            // The commands of `settle` name messages that the correct program does not send.
            let mut session = entry.open(&Recipe { commands: vec![], length: 0, ..recipe }).unwrap();
            play_on(&mut session, text).unwrap_or_else(|error| panic!("{id}: {error}"));
            recipe = session.recipe();
        }
        if (entry.meta.slug, twin.id) == ("snapshot", "unordered") {
            // The rule is the network's, and the scenario reorders messages by hand.
            let standing = entry.open(&recipe).unwrap().findings().property(twin.breaks).unwrap().standing();
            assert_eq!(standing, Standing::NotGuaranteed);
        } else {
            assert_eq!(failure(&recipe), None, "{id}, with the rule in place");
        }
        Some(format!("{id}, step {step}"))
    });
    expect_file!["twins/scenarios.txt"].assert_eq(&found);
}

/// Returns the random runs that break a property: the property, the seed and the step. One server may be Byzantine.
fn random_failures(entry: &Entry, params: &Params) -> impl Iterator<Item = (&'static str, u64, u64)> {
    let plan = Plan { byzantine_max: usize::from(!entry.meta.behaviours.is_empty()), ..Plan::default() };
    (0..SEEDS).filter_map(move |seed| {
        chaos::run(entry, params, seed, &plan).unwrap().broken.map(|(broken, step)| (broken, seed, step))
    })
}

#[test]
fn random_faults_find_these_twins() {
    let found = table(catalogue(), |entry, twin| {
        let mut first = None;
        let own = random_failures(entry, twin.params)
            .inspect(|failure| first = first.or(Some(*failure)))
            .find(|(broken, ..)| *broken == twin.breaks);
        let (broken, seed, step) = own.or(first)?;
        Some(format!("seed {seed}, step {step}{}", other_property(twin, broken)))
    });
    expect_file!["twins/random_faults.txt"].assert_eq(&found);
}

#[test]
fn random_faults_find_nothing_with_the_rules_in_place() {
    for entry in catalogue().iter().filter(|entry| !entry.meta.twins.is_empty()) {
        let is_protected = |id: &str| entry.meta.twins.iter().any(|twin| twin.breaks == id);
        // `chaos.rs` already plays these seeds with the default parameters, but without a Byzantine server.
        let has_liars = !entry.meta.behaviours.is_empty();
        for params in correct_designs(entry).into_iter().filter(|params| has_liars || !params.is_empty()) {
            let failure = random_failures(entry, &params).find(|(broken, ..)| is_protected(broken));
            assert_eq!(failure, None, "{} {params:?}", entry.meta.slug);
        }
    }
}

/// Model-checks a small cluster. Returns how the search ended, and the property that was broken first with the number of moves.
fn explored(entry: &Entry, params: &Params) -> (Ending, Option<(&'static str, usize)>) {
    let spec = |id: &str| entry.meta.params.iter().find(|spec| spec.id == id);
    let is_free = |id: &str| params.iter().all(|(other, _)| *other != id);
    // Some protocols have no cluster that small.
    let least = |(id, value): &(&'static str, u64)| Some((*id, spec(id)?.bounds().0.max(*value)));
    let small = SMALL.iter().filter_map(least).filter(|(id, _)| is_free(id));
    let params = small.chain(params.iter().copied()).map(|(id, value)| (id.into(), value)).collect();
    let bounds = Bounds { states_max: 60_000, timers: Some(2), crashes: 1, ..Bounds::default() };
    let mut exploration = explore(&Recipe { params, ..Recipe::of(entry.meta) }, bounds).unwrap();
    let ending = exploration.run(u64::MAX).ended.unwrap();
    let found = exploration.counterexample().map(|found| (found.property, found.moves.len()));
    assert_eq!(ending == Ending::Violation, found.is_some());
    (ending, found)
}

#[test]
fn the_model_checker_finds_these_twins() {
    let found = table(catalogue(), |entry, twin| {
        let (broken, moves) = explored(entry, twin.params).1?;
        Some(format!("{moves} moves{}", other_property(twin, broken)))
    });
    expect_file!["twins/model_checker.txt"].assert_eq(&found);
}

/// A search that stops at its limit shows less than a complete one, so the table records how each search ended.
#[test]
fn the_model_checker_finds_nothing_with_the_rules_in_place() {
    let mut endings = String::new();
    for entry in catalogue() {
        for params in correct_designs(entry) {
            let (ending, found) = explored(entry, &params);
            let settings = String::from_iter(params.iter().map(|(id, value)| format!(" {id}={value}")));
            let design = format!("{}{settings}", entry.meta.slug);
            assert_eq!(found, None, "{design}");
            endings += &format!("{design}: {ending:?}\n");
        }
    }
    expect_file!["twins/endings.txt"].assert_eq(&endings);
}
