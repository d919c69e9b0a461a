use super::*;
use crate::check::{Checker, Quantiles, Verdict};
use expect_test::expect;
use playground_engine::internal::Stream;
use playground_recording::Ending;

fn run() -> Run {
    let mut run = Run::new(Workload::Broadcast, 2);
    run.update(1_000, 0, "broadcast 0");
    run.ask(1_500, 1, "read", ok("[]"));
    run
}

#[test]
fn stale_reads_pass_and_an_unanswered_add_may_take_effect_or_not() {
    let mut run = run();
    run.ask(2_000, 0, "broadcast 1", Outcome::NoReply);
    run.ask(3_000, 0, "broadcast 2", error(13));
    expect!["Valid: Every acknowledged value reached every node, and none was invented or duplicated (2 values, 2 nodes)."].assert_eq(&run.finish(&["[0,2]", "[2, 0]"]).text());
}

#[test]
fn a_value_is_lost_even_if_the_last_read_has_it() {
    expect![[r#"
        Invalid: The run failed 1 check: lost-value.
        lost-value (1): n0 acknowledged 0 at 1 s; n0 had it then, but its final read at 30 s lacks it."#]]
    .assert_eq(&run().finish(&["[]", "[0]"]).text());
}

#[test]
fn invented_and_duplicated_values_fail() {
    let reports = ["[9,8,9]", r#"["0"]"#, "[1]", "[2]", "[0,0]"].map(|values| {
        let mut run = run();
        run.ask(2_000, 0, "broadcast 1", error(11));
        run.ask(3_000, 1, "read", ok(values));
        run.update(4_000, 0, "broadcast 2");
        run.finish(&["[0,2]", "[0,2]"]).text()
    });
    expect![[r#"
        Invalid: The run failed 1 check: invented-value.
        invented-value (2): n1 returned 9 in a read at 3 s, but no client added it.
        Invalid: The run failed 1 check: invented-value.
        invented-value (1): n1 returned "0" in a read at 3 s, but the client's value is the integer 0.
        Invalid: The run failed 1 check: invented-value.
        invented-value (1): n1 returned 1 in a read at 3 s, but n0 answered “broadcast 1” at 2 s with error 11 (temporarily-unavailable), which means that it has no effect.
        Invalid: The run failed 1 check: invented-value.
        invented-value (1): n1 returned 2 in a read at 3 s, but no client added it until 4 s.
        Invalid: The run failed 1 check: duplicate-value.
        duplicate-value (1): n1 returned 0 in a read at 3 s more often than it was added."#]].assert_eq(&reports.join("\n"));
}

#[test]
fn every_node_needs_a_successful_final_read() {
    let mut run = run();
    expect!["Unknown: The final state is unknown without a final read of n1: no client asked n1 for one."]
        .assert_eq(&run.finish(&["[0]"]).text());
    run.ask(30_100, 1, "read", Outcome::NoReply).is_final = true;
    expect!["Unknown: The final state is unknown without a final read of n1: n1 did not answer “read”, sent at 30.1 s, in time."].assert_eq(&run.text());
    run.ask(30_200, 1, "read", ok("[0]")).is_final = true;
    assert_eq!(run.report().verdict, Verdict::Valid);
}

#[test]
fn an_interrupted_run_has_only_certain_findings() {
    let mut run = run();
    run.0.ending = Ending::Interrupted;
    expect!["Unknown: The run was stopped at 31 s, with no failure found."].assert_eq(&run.text());
    run.ask(3_000, 1, "read", ok("[5]"));
    expect![[r#"
        Invalid: The run was stopped at 31 s, and had already failed 1 check: invented-value.
        invented-value (1): n1 returned 5 in a read at 3 s, but no client added it."#]]
    .assert_eq(&run.text());
}

#[test]
fn large_reads_are_checked_in_slices() {
    let mut run = Run::new(Workload::GSet, 20);
    for value in 0..20_000 {
        run.update(value, 0, &format!("add {value}"));
    }
    run.finish(&[format!("{:?}", Vec::from_iter(0..20_000)).as_str(); 20]);
    let (mut checker, mut slices) = (Checker::new(&run.0), 1);
    while !checker.advance(&run.0) {
        assert_eq!(checker.report().verdict, Verdict::Unknown);
        slices += 1;
    }
    assert_eq!((slices, checker.report().verdict), (7, Verdict::Valid));
}

/// Returns the stable latency of an added value, directly from its definition.
fn stable_latency_us(operations: &[Operation], add: &Operation) -> Option<u64> {
    let reads =
        operations.iter().filter(|own| &*own.function == "read" && own.completed_us > Some(add.invoked_us));
    let (present, absent): (Vec<_>, Vec<_>) =
        reads.partition(|read| matches!(&read.outcome, Outcome::Ok(values) if values.contains(&*add.input)));
    let known_us = present.iter().chain([&add]).filter_map(|own| own.completed_us).min()?;
    let absent_us = absent.last().map_or(0, |read| read.invoked_us);
    (absent_us < present.last()?.invoked_us).then(|| absent_us.saturating_sub(known_us) / 1_000 * 1_000)
}

#[test]
fn stable_latencies_follow_their_definition_in_random_runs() {
    for seed in 0..300 {
        let (mut run, mut random) = (Run::new(Workload::GSet, 1), Stream::new(seed, 0));
        for step in 1..20 {
            let operation = if step % 6 == 0 {
                run.update(step * 10, 0, &format!("add {}", step / 6))
            } else {
                let values = Vec::from_iter((1..4).filter(|_| random.below(4) > 0));
                run.ask(step * 10, 0, "read", ok(&format!("{values:?}")))
            };
            operation.completed_us = Some(operation.invoked_us + random.between(0, 60) * 1_000 + step);
        }
        let measured = run.report().statistics.stable_latency;
        let adds = run.0.operations.iter().filter(|own| &*own.function == "add");
        assert_eq!(measured, Quantiles::of(adds.filter_map(|add| stable_latency_us(&run.0.operations, add))));
    }
}

#[test]
fn a_value_that_is_returned_as_a_string_is_not_also_lost() {
    let mut run = Run::new(Workload::Broadcast, 1);
    run.update(1_000, 0, "broadcast 7");
    assert!(run.finish(&[r#"["7"]"#]).sentence().ends_with("the client's value is the integer 7."));
}
