use super::*;
use expect_test::expect;
use playground_recording::Nemesis;

/// n0 serves a request at 1 s, and no node sends a message to another.
fn run(node_count: u32, nemeses: &[Nemesis]) -> Run {
    let mut run = Run::new(Workload::UniqueIds, node_count);
    run.0.setup.nemeses = nemeses.to_vec();
    let client = run.endpoint("c0", EndpointKind::Client);
    run.send(1_000, client, 0, "{}");
    run.ask(1_000, 0, "generate", ok("0"));
    run
}

fn warnings(run: &mut Run) -> String {
    run.report().warnings.join("\n")
}

#[test]
fn each_nemesis_is_judged_alone() {
    expect![[r#"
        The nemesis “partition” tested nothing: it acts on the links between nodes, and there is only one node.
        The nemesis “crash” tested nothing: no such fault began before the time limit."#]].assert_eq(&warnings(&mut run(1, &[Nemesis::Partition, Nemesis::Crash])));
    let mut run = run(3, &[Nemesis::Partition, Nemesis::OneWay]);
    run.isolate(500, 1_500, 2);
    run.fault(500, 1_500, FaultKind::OneWay(vec![(EndpointId(0), EndpointId(1))]));
    run.lose(1_001, 0, 2, "{}", LossCause::Partition);
    expect!["The nemesis “one-way” tested nothing: it dropped no message."].assert_eq(&warnings(&mut run));
}

#[test]
fn a_partition_tests_silent_nodes_only_with_an_update_and_never_tests_services() {
    let mut run = run(2, &[Nemesis::Partition]);
    run.isolate(2_000, 3_000, 1);
    expect![
        "The nemesis “partition” tested nothing: it dropped no message, and no update ran during its faults."
    ]
    .assert_eq(&warnings(&mut run));
    run.ask(2_500, 1, "generate", ok("1"));
    assert_eq!(warnings(&mut run), "");
    let service = run.endpoint("lin-tso", EndpointKind::Service);
    run.send(2_500, 1, service, "{}");
    expect!["The nemesis “partition” tested nothing: the nodes communicate only through services, whose links never fail."].assert_eq(&warnings(&mut run));
}

#[test]
fn without_messages_only_the_updates_are_known() {
    let mut run = run(2, &[Nemesis::Partition]);
    run.0.messages.clear();
    run.isolate(2_000, 3_000, 1);
    expect!["The nemesis “partition” may have tested nothing: no update ran during its faults."]
        .assert_eq(&warnings(&mut run));
    run.ask(2_500, 1, "generate", ok("1"));
    assert_eq!(warnings(&mut run), "");
}

#[test]
fn loss_and_duplication_must_hit_a_message() {
    let mut run = run(2, &[Nemesis::Loss, Nemesis::Duplicate]);
    run.fault(500, 1_500, FaultKind::Loss(100));
    run.fault(500, 1_500, FaultKind::Duplicate(100));
    expect![[r#"
        The nemesis “loss” tested nothing: the nodes sent each other no messages.
        The nemesis “duplicate” tested nothing: the nodes sent each other no messages."#]]
    .assert_eq(&warnings(&mut run));
    run.send(1_001, 0, 1, "{}");
    expect![[r#"
        The nemesis “loss” tested nothing: it dropped no message.
        The nemesis “duplicate” tested nothing: no message arrived twice."#]]
    .assert_eq(&warnings(&mut run));
    run.send(1_001, 0, 1, "{}").is_duplicate = true;
    run.lose(1_002, 0, 1, "{}", LossCause::Random);
    assert_eq!(warnings(&mut run), "");
}

#[test]
fn a_crash_tests_a_node_that_is_used_before_and_after_it() {
    let mut run = run(2, &[Nemesis::Crash]);
    run.fault(2_000, 3_000, FaultKind::Crash(EndpointId(0)));
    expect!["The nemesis “crash” tested nothing: no request or message was affected."]
        .assert_eq(&warnings(&mut run));
    run.ask(4_000, 0, "generate", ok("1"));
    assert_eq!(warnings(&mut run), "");
}

#[test]
fn an_operation_that_was_tried_only_during_faults_need_not_have_succeeded() {
    let mut run = Run::new(Workload::UniqueIds, 2);
    run.isolate(500, 1_500, 1);
    run.ask(1_000, 0, "generate", error(11));
    assert_eq!(run.report().verdict, crate::check::Verdict::Unknown);
    run.ask(2_000, 0, "generate", error(11));
    assert_eq!(run.report().findings[0].kind, "never-succeeded");
}
