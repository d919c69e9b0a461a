//! Tests and searches of programs whose verdict depends on an assumption or on a bound.

use crate::start;
use all_systems::find;
use expect_test::expect;
use playground_core::action::Command;
use playground_core::recipe::Recipe;
use playground_core::script::Aliases;
use playground_core::search::{FaultKind, FindOptions, FindQuery, FindVerdict, Finder};
use playground_service::Task;
use playground_service::check::{Check, Request, Verdict};
use playground_service::find::{self as search, Bounds, Find};

fn checker(source: &str, faults: u8, more_timers: bool) -> Finder {
    let (start, mut options) = (start(source), FindOptions::default());
    options.more_timers = more_timers;
    let query = FindQuery { faults, runs: 0, ..FindQuery::new("wanted") };
    Finder::with_options(find(&start.protocol).unwrap(), &start, query, &Aliases::default(), options).unwrap()
}

#[test]
fn a_test_goes_on_after_a_run_that_violates_an_assumption() {
    let report = |bad: u8| {
        let start = start(&format!(
            "export default {{ nodes: 1, state: {{ x: 0 }}, start: (node) => node.setTimer('draw', 5),
            timers: {{ draw(node) {{ node.state.x = 1 + node.random(2) }} }},
            assumes: {{ 'nobody draws': {{ holds: ([{{ state }}]) => state.x === 0 || 'n1 has drawn' }} }},
            always: {{ lucky: ([{{ state }}]) => state.x !== {bad} }} }}"
        ));
        let mut check =
            Check::start(crate::catalogue(), Request { start, runs: Some(20), faults: Some(vec![]) })
                .unwrap();
        check.advance_until(|_| false);
        check.report()
    };
    // The first run draws only one of the two values of `bad`.
    assert_eq!([1, 2].map(|bad| report(bad).verdict), [Verdict::Failed; 2]);
    expect!["Inconclusive: no run fails, but an assumption is violated in 20 of 20 runs. The program assumes that nobody draws. In the run with seed 1, that is not so: n1 has drawn."].assert_eq(&report(3).sentence);
}

#[test]
fn a_fifo_link_keeps_its_order_without_faults_and_a_run_that_reorders_it_says_so() {
    let source = "export default { nodes: 2, fifo: true, state: { word: '' },
        start(node) { if (node.id === 'n2') for (const letter of 'on') node.send('n1', { type: 'add', letter }) },
        on: { add({ state }, { letter }) { state.word += letter } },
        sometimes: { wanted: ([{ state }]) => state.word === 'no' } }";
    let mut ordered = checker(source, 0, false);
    assert_eq!(ordered.finish(), FindVerdict::Impossible);
    assert!(ordered.proof_bounds().contains("that FIFO links allow, without losses"));
    let reordering = |source, faults| match checker(source, faults, false).finish() {
        FindVerdict::Found(found) => found.reordering,
        other => panic!("{other:?}"),
    };
    let unordered = source.replace("fifo: true,", "");
    assert_eq!(reordering(&unordered, 0), None);
    expect!["The run violates the assumption that links keep order: at step 1, a message from n2 to n1 overtakes an earlier one."].assert_eq(&reordering(source, 1).unwrap());
}

#[test]
fn a_small_proof_is_extended_to_more_timeouts_unless_their_number_is_fixed() {
    let counter = |ticks: u8| {
        format!(
            "export default {{ nodes: 1, state: {{ x: 0 }}, start: (node) => node.setTimer('tick', 5),
            timers: {{ tick(node) {{ node.state.x += 1; node.setTimer('tick', 5) }} }},
            sometimes: {{ wanted: ([{{ state }}]) => state.x === {ticks} }} }}"
        )
    };
    assert_eq!(checker(&counter(3), 0, false).finish(), FindVerdict::Impossible);
    assert!(matches!(checker(&counter(6), 0, true).finish(), FindVerdict::Found(_)));
    let mut finder = checker(&counter(7), 0, true);
    assert_eq!(finder.finish(), FindVerdict::Impossible);
    assert!(finder.proof_bounds().contains("and 6 timeouts."));
}

/// Plays `lines` on a small program that declares `assumption`, and returns the step at which an assumption is violated, if any.
fn violation(assumption: &str, lines: &str) -> Option<u64> {
    let source = format!(
        "export default {{ nodes: 2, timed: true, start: (node) => node.broadcast({{ type: 'ping' }}), on: {{ ping() {{}} }},
        always: {{ safe: () => true }}, assumes: {{ 'all is well': {assumption} }} }}"
    );
    let findings = crate::play(&source, lines).findings();
    let assumptions = &findings.property("safe").unwrap().assumptions;
    assumptions.iter().find_map(|own| Some(own.violation.as_ref()?.step))
}

#[test]
fn a_loss_can_be_excused_by_the_crash_of_its_sender() {
    let never = "{ never: ['loss from a running node'] }";
    assert_eq!(violation(never, "drop n1 -> n2 ping"), Some(1));
    assert_eq!(violation(never, "crash n1; drop n1 -> n2 ping"), None);
}

#[test]
fn an_assumption_can_forbid_or_bound_changes_of_clocks() {
    let bounded = "{ holds: (_, { clockErrorsMs }) => clockErrorsMs.n2 < 50 }";
    let jumps = "clock of n2 jumps forward 30 ms; clock of n2 jumps forward 30 ms";
    assert_eq!(violation("{ never: ['clock'] }", jumps), Some(1));
    assert_eq!(violation("{ never: ['drift'] }", jumps), Some(2));
    assert_eq!(violation("{ never: ['drift'] }", "clock of n2 jumps back 30 ms"), Some(1));
    assert_eq!(violation("{ never: ['drift'] }", "clock of n2 runs at 50 %"), Some(1));
    assert_eq!(violation(bounded, jumps), Some(2));
}

/// A program whose node counts its starts. Only a crash makes the node start twice.
const RESTARTS: &str = "export default { nodes: 1, state: { boots: 0 }, durable: ['boots'],
    start(node) { node.state.boots += 1 },
    assumes: { 'nobody crashes': { never: ['crash'] } },
    always: { fresh: ([{ state }]) => state.boots < 2 },
    sometimes: { wanted: ([{ state }]) => state.boots === 2 } }";

fn answer(start: Recipe, condition: &str, bounds: &Bounds) -> search::Report {
    let mut task =
        Find::start(crate::catalogue(), search::Request::within(start, condition, bounds)).unwrap();
    task.advance_until(|_| false);
    task.report()
}

#[test]
fn a_search_violates_an_assumption_only_if_the_user_allows_the_fault_and_then_says_so() {
    const OUTSIDE: &str = "This can happen in a run that violates the assumption “nobody crashes”: ";
    let bounds = Bounds { runs: Some(64), states: Some(200), ..Bounds::default() };
    let crashes = Bounds { kinds: Some(vec![FaultKind::Crash]), ..bounds.clone() };
    for condition in
        ["wanted", "boots of n1 is 2", "fresh has failed", "violation", "wanted or fresh is broken"]
    {
        let kept = answer(start(RESTARTS), condition, &bounds);
        assert_eq!(kept.verdict, search::Verdict::NotFound, "{condition}");
        assert!(kept.scope.unwrap().contains("nobody crashes"), "{condition}");
        let allowed = answer(start(RESTARTS), condition, &crashes);
        assert!(allowed.answer().starts_with(OUTSIDE), "{condition}: {}", allowed.answer());
        assert!(allowed.found[0].caveat.as_ref().unwrap().contains("n1 crashed"), "{condition}");
    }
    assert!(answer(start(RESTARTS), "n1 is crashed", &bounds).answer().starts_with(OUTSIDE));
}

#[test]
fn only_a_search_for_a_broken_guarantee_keeps_to_an_assumption_outside_the_fault_model() {
    let source = RESTARTS.replace("never:", "faultModel: false, never:");
    let bounds = Bounds { runs: Some(64), states: Some(200), ..Bounds::default() };
    for condition in ["wanted", "fresh has failed"] {
        let found = answer(start(&source), condition, &bounds).answer();
        assert!(
            found.starts_with("This can happen in a run that violates the assumption “nobody crashes”: "),
            "{found}"
        );
    }
    assert_eq!(
        answer(start(&source), "boots of n1 is 99", &bounds)
            .scope
            .filter(|own| own.contains("nobody crashes")),
        None
    );
    for condition in ["fresh is broken", "violation"] {
        let kept = answer(start(&source), condition, &bounds);
        assert_eq!(kept.verdict, search::Verdict::NotFound, "{condition}");
        assert!(kept.scope.unwrap().contains("nobody crashes"), "{condition}");
    }
}

#[test]
fn a_default_search_finds_that_one_lost_message_makes_the_generals_disagree() {
    let report = answer(Recipe::new("two-generals"), "the generals disagree", &Bounds::default());
    let commands = report.found[0].recipe.commands.iter().map(|(_, command)| command);
    let faults = Vec::from_iter(commands.filter(|command| command.injects_fault()));
    assert!(matches!(faults[..], [Command::Drop(_)]), "{faults:?}");
    assert!(report.answer().contains("violates the assumption “every message arrives in time”"));
}

#[test]
fn a_search_for_a_failure_leaves_a_guarantees_condition_unless_the_property_must_be_broken() {
    let is_found =
        |condition, bounds| !answer(Recipe::new("two-generals"), condition, &bounds).found.is_empty();
    assert!(is_found("agreement has failed", Bounds::default()));
    assert!(!is_found(
        "agreement is broken",
        Bounds { runs: Some(16), states: Some(0), ..Bounds::default() }
    ));
}

#[test]
fn a_search_without_a_result_says_that_the_system_is_simplified() {
    let bounds = Bounds { runs: Some(1), steps: Some(20), states: Some(0), ..Bounds::default() };
    let report = answer(Recipe::new("multi-paxos"), "entry 2 chosen at n3 and not entry 1 at n3", &bounds);
    assert!(
        report.scope.unwrap().ends_with("may have runs that the system's listed simplifications rule out.")
    );
}

#[test]
fn a_search_does_not_avoid_what_the_users_settings_permit() {
    let start = crate::play_system("quorum; with r 1, w 1").recipe();
    let report = answer(start, "a read is stale", &Bounds::default());
    assert!(report.answer().starts_with("This can happen: "), "{}", report.answer());
}

#[test]
fn an_answer_without_a_run_also_says_whether_the_search_kept_to_the_assumptions() {
    let kinds = Some(vec![FaultKind::Crash]);
    let crashes = Bounds { runs: Some(8), states: Some(0), kinds, ..Bounds::default() };
    assert_eq!(
        answer(start(RESTARTS), "boots of n1 is 99", &crashes).answer(),
        "Not found in 8 random runs, although the search was not limited to the system's assumptions."
    );
    let kept = answer(start(RESTARTS), "wanted", &crashes.with_assumptions(true));
    assert_eq!(kept.answer(), "Not found in 8 random runs.");
}
