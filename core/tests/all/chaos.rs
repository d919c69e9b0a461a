//! Random faults on every protocol in Rust: safety during the faults, liveness after them, and the shortening of failed runs.

use crate::support::{entries, run_clean, seeds};
use all_systems::{find, open};
use playground_core::action::Command;
use playground_core::chaos::{Plan, Report, run, shorten};
use playground_core::param::ParamKind;
use playground_core::protocol::{AT, TO};
use playground_core::recipe::Recipe;
use playground_core::view::Lens;

#[test]
fn the_correct_protocols_break_nothing_and_reach_their_goals_once_healed() {
    for entry in entries() {
        for seed in seeds(60) {
            let play = || run_clean(entry.meta.slug, &[], seed, &Plan::default());
            let report = play();
            if seed < 5 {
                assert_eq!(play(), report, "equal seeds give equal runs");
            }
        }
    }
}

/// Runs random faults against every non-default value of each multiple-choice parameter.
/// Linearizability is not required, because some designs, such as asynchronous replication, do not promise it.
#[test]
fn nor_does_any_other_design_that_can_be_chosen() {
    for entry in entries() {
        for spec in entry.meta.params.iter().filter(|spec| matches!(spec.kind, ParamKind::Choice { .. })) {
            for word in (0..=spec.bounds().1).filter(|word| *word != spec.default_value()) {
                for seed in seeds(20) {
                    let Report { broken, missed, recipe, .. } =
                        run(entry, &[(spec.id, word)], seed, &Plan::default()).unwrap();
                    let link = recipe.to_link();
                    assert_eq!(
                        (broken, missed),
                        (None, vec![]),
                        "{} {}: #{link}",
                        entry.meta.slug,
                        spec.show(word)
                    );
                }
            }
        }
    }
}

#[test]
fn what_chaos_asks_for_names_members_that_there_are_and_goes_to_who_leads_half_the_time() {
    let entry = find("raft").unwrap();
    let (mut asked, mut done) = (0, 0);
    for seed in 0..50 {
        let recipe = run_clean("raft", &[("n", 3), ("clients", 1)], seed, &Plan::default()).recipe;
        for (_, command) in &recipe.commands {
            let Command::Operate { node, operation, args } = command else { continue };
            let spec = &entry.meta.operations[usize::from(*operation)];
            for (arg, value) in spec.args.iter().zip(args) {
                let names = |id| matches!(id, "to" | "server" | "first" | "last");
                assert!(!names(arg.id) || *value < 3, "{} {args:?}", spec.id);
                assert!(arg.id != AT || *value <= 3, "{} {args:?}: the first word names nobody", spec.id);
                assert!(arg.id != TO || *value != u64::from(node.0), "it does not hand over to itself");
            }
        }
        let operations = open(&recipe).unwrap().operations();
        let handed_over = operations.iter().filter(|operation| operation.call.starts_with("transfer"));
        asked += handed_over.clone().count();
        done += handed_over.filter(|operation| !operation.is_refused).count();
    }
    assert_eq!((asked, done), (70, 25));
}

#[test]
fn chaos_finds_the_stale_read_of_a_leader_that_reads_locally() {
    let entry = find("raft").unwrap();
    let twin = [("clients", 3), ("twin-local-read", 1)];
    let plan = Plan { commands: 120, ..Plan::default() };
    let stale = (0..400).find_map(|seed| {
        let report = run(entry, &twin, seed, &plan).unwrap();
        report.broken.map(|(property, _)| (seed, property))
    });
    assert!(matches!(stale, Some((_, "fresh-reads"))), "{stale:?}");
}

/// Finds the first random run with the parameters `twin` that has at least six commands and breaks a property.
/// Returns the property's id and the run's recipe.
fn first_failure(slug: &str, twin: &[(&str, u64)]) -> Option<(&'static str, Recipe)> {
    let entry = find(slug).unwrap();
    (0..2_000).find_map(|seed| {
        let report = run(entry, twin, seed, &Plan::default()).unwrap();
        let long = report.recipe.commands.len() >= 6;
        report.broken.filter(|_| long).map(|(property, _)| (property, report.recipe))
    })
}

#[test]
fn a_failing_run_shrinks_to_one_that_still_fails() {
    for (slug, twin) in [("ping-pong", "twin-count-every-ball"), ("raft", "twin-no-up-to-date-check")] {
        let (property, recipe) = first_failure(slug, &[(twin, 1)]).expect("chaos finds what the twin breaks");
        let shortened = shorten(find(slug).unwrap(), &recipe, property).unwrap().recipe;
        let (left, all) = (shortened.commands.len(), recipe.commands.len());
        assert!(left < all, "{twin}: {left} of {all} commands left");
        assert!(
            shortened.length < recipe.length,
            "{twin}: {} of {} steps left",
            shortened.length,
            recipe.length
        );
        let mut session = open(&shortened).unwrap();
        session.seek(shortened.length);
        let verdicts = session.frame(&Lens::default()).verdicts;
        let verdict = verdicts.iter().find(|verdict| verdict.id == property).unwrap();
        assert_eq!((verdict.holds, verdict.broken_at), (false, Some(shortened.length)), "{twin}");
    }
}

#[test]
fn a_run_in_which_the_property_holds_is_not_shrunk() {
    let entry = find("raft").unwrap();
    let recipe = run_clean("raft", &[], 0, &Plan::default()).recipe;
    let shortened = shorten(entry, &recipe, "election-safety").unwrap();
    assert_eq!((shortened.recipe, shortened.attempts), (recipe, 0));
}
