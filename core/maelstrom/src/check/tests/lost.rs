use super::*;
use expect_test::expect;
use playground_recording::Evidence;

const GOSSIP: &str = r#"{"type":"gossip","message":17}"#;

/// n0 acknowledges 17 and gives it to n1. The final read of n2 lacks it.
fn run() -> Run {
    let mut run = Run::new(Workload::Broadcast, 3);
    run.update(3_200, 0, "broadcast 17");
    run.send(3_201, 0, 1, GOSSIP);
    run.finish(&["[17]", "[17]", "[]"]);
    run
}

#[test]
fn the_messages_to_the_node_were_lost() {
    let mut run = run();
    run.isolate(3_000, 4_000, 2);
    run.lose(3_201, 0, 2, GOSSIP, LossCause::Partition);
    run.lose(3_203, 1, 2, GOSSIP, LossCause::Partition);
    run.send(9_000, 1, 2, r#"{"type":"ping","msg_id":17}"#);
    expect![[r#"
        Invalid: The run failed 1 check: lost-value.
        lost-value (1): n0 acknowledged 17 at 3.2 s; n2 never got it; both messages to n2 were lost in the partition."#]].assert_eq(&run.text());
    let evidence = Evidence {
        time_us: 3_202_000,
        nodes: vec![EndpointId(0), EndpointId(2)],
        operations: vec![0, 3],
        messages: vec![1, 2],
        value: Some("17".into()),
    };
    assert_eq!(run.report().findings[0].evidence, Some(evidence));

    run.fault(5_000, 6_000, FaultKind::OneWay(vec![(EndpointId(0), EndpointId(2))]));
    run.lose(5_500, 0, 2, GOSSIP, LossCause::Partition);
    run.lose(7_000, 0, 2, GOSSIP, LossCause::Random);
    run.lose(8_000, 0, 2, GOSSIP, LossCause::Crash);
    expect!["n0 acknowledged 17 at 3.2 s; n2 never got it; of 5 messages to n2, 1 was lost at random, 1 was lost in a one-way cut, 2 were lost in a partition and 1 was lost while the receiver was down."].assert_eq(&run.sentence());
}

#[test]
fn the_message_was_still_in_flight() {
    for delivery in [Delivery::Pending, Delivery::Delivered { time_us: 30_500_000 }] {
        let mut run = run();
        run.send(29_000, 0, 2, GOSSIP).delivery = delivery;
        assert_eq!(
            run.sentence(),
            "n0 acknowledged 17 at 3.2 s; n2's final read at 30.002 s lacks it; the only message to n2 was still in flight. It may still have been spreading: try a longer --recovery-time."
        );
    }
}

#[test]
fn nobody_sent_it() {
    let mut run = run();
    expect!["n0 acknowledged 17 at 3.2 s; n2 never got it; nobody sent it to n2, although n0 and n1 had it."]
        .assert_eq(&run.sentence());
    run.0.setup.topology = vec![vec![], vec![], vec![EndpointId(1)]];
    run.fault(3_300, 4_000, FaultKind::Crash(EndpointId(1)));
    expect!["n0 acknowledged 17 at 3.2 s; n2 never got it; nobody sent it to n2, although its neighbour n1 had it from 3.202 s; n1 crashed at 3.3 s."].assert_eq(&run.sentence());
}

#[test]
fn it_was_lost_on_the_way_to_another_node() {
    let mut run = Run::new(Workload::Broadcast, 3);
    run.update(3_200, 2, "broadcast 17");
    run.lose(3_201, 2, 1, GOSSIP, LossCause::Random);
    expect!["n2 acknowledged 17 at 3.2 s; n1 never got it; the only message to n1 was lost at random. It is also missing on n0."].assert_eq(&run.clone().finish(&["[]", "[]", "[17]"]).sentence());
    expect!["n2 acknowledged 17 at 3.2 s; n0 never got it; nobody sent it to n0, and the only message to n1 was lost at random."].assert_eq(&run.finish(&["[]"]).sentence());
}

#[test]
fn a_crash_is_named_only_if_the_node_did_not_have_the_value_afterwards() {
    let mut run = run();
    run.send(3_300, 1, 2, GOSSIP);
    expect!["n0 acknowledged 17 at 3.2 s; n2 received it from n1 at 3.301 s, but its final read at 30.002 s lacks it."].assert_eq(&run.sentence());
    run.fault(5_000, 6_000, FaultKind::Crash(EndpointId(2)));
    expect!["n0 acknowledged 17 at 3.2 s; n2 received it from n1 at 3.301 s, crashed at 5 s, and its final read at 30.002 s lacks it."].assert_eq(&run.sentence());
    run.ask(7_000, 2, "read", ok("[17]"));
    expect!["n0 acknowledged 17 at 3.2 s; n2 returned it at 7 s, but its final read at 30.002 s lacks it."]
        .assert_eq(&run.sentence());
}

#[test]
fn the_node_forgot_its_own_value() {
    let mut run = Run::new(Workload::GSet, 1);
    run.update(3_200, 0, "add 17");
    run.fault(5_000, 6_000, FaultKind::Crash(EndpointId(0)));
    expect![
        "n0 acknowledged 17 at 3.2 s; n0 had it then, crashed at 5 s, and its final read at 30 s lacks it."
    ]
    .assert_eq(&run.finish(&["null"]).sentence());
}

#[test]
fn an_unacknowledged_value_counts_once_it_was_read() {
    let mut run = run();
    run.0.operations[0].outcome = Outcome::NoReply;
    run.ask(4_000, 1, "read", ok("[17]"));
    expect!["n1 returned 17 at 4 s; n2 never got it; nobody sent it to n2, although n0 and n1 had it."]
        .assert_eq(&run.report().findings[0].sentence);
}

#[test]
fn a_counter_that_equals_the_value_is_no_receipt() {
    let mut run = Run::new(Workload::Broadcast, 3);
    run.update(3_200, 0, "broadcast 17");
    run.send(3_201, 0, 1, GOSSIP);
    run.lose(3_201, 0, 2, GOSSIP, LossCause::Random);
    run.update(5_000, 0, "broadcast 18");
    for to in [1, 2] {
        run.send(5_001, 0, to, r#"{"type":"gossip","message":18,"round":17}"#);
    }
    run.finish(&["[17,18]", "[17,18]", "[18]"]);
    expect!["n0 acknowledged 17 at 3.2 s; n2's final read at 30.002 s lacks it; the only message to n2 was lost at random; a message that n0 sent to n2 at 5.001 s has 17 in a field that may mean something else."].assert_eq(&run.sentence());
    run.send(1_000, 0, 1, r#"{"round":16}"#);
    expect!["n0 acknowledged 17 at 3.2 s; n2 never got it; the only message to n2 was lost at random."]
        .assert_eq(&run.sentence());
}

#[test]
fn no_cause_is_given_for_encoded_truncated_or_missing_messages() {
    let mut encoded = run();
    encoded.0.messages[0].body = r#"{"bits":"AAAC"}"#.into();
    encoded.send(4_000, 0, 2, r#"{"round":17}"#);
    expect!["n0 acknowledged 17 at 3.2 s; n2's final read at 30.002 s lacks it; the cause is unknown, because the value cannot be followed through the messages."].assert_eq(&encoded.sentence());

    let mut run = run();
    run.send(4_000, 0, 2, r#"{"type":"gossip"}"#).is_truncated = true;
    expect!["n0 acknowledged 17 at 3.2 s; n2's final read at 30.002 s lacks it; the cause is unknown, because some messages were recorded without their contents."].assert_eq(&run.sentence());
    run.0.messages.clear();
    expect!["n0 acknowledged 17 at 3.2 s; n2's final read at 30.002 s lacks it; the cause is unknown, because no messages were recorded."].assert_eq(&run.sentence());
}

#[test]
fn silence_explains_a_loss_in_any_encoding() {
    let mut run = Run::new(Workload::Broadcast, 2);
    let client = run.endpoint("c0", EndpointKind::Client);
    run.update(3_200, 0, "broadcast 17");
    run.send(3_200, 0, client, r#"{"type":"broadcast_ok"}"#);
    expect!["n0 acknowledged 17 at 3.2 s; n1 never got it; there was no server message from n0 after that."]
        .assert_eq(&run.finish(&["[17]", "[]"]).sentence());
    run.lose(3_201, 0, 1, r#"{"bits":"AAAC"}"#, LossCause::Unknown);
    expect!["n0 acknowledged 17 at 3.2 s; n1 never got it; the only message from n0 after that was lost for an unknown reason."].assert_eq(&run.sentence());
}

#[test]
fn it_arrived_during_the_final_read() {
    let mut run = run();
    run.0.operations[3].completed_us = Some(30_020_000);
    run.send(30_010, 0, 2, GOSSIP);
    expect!["n0 acknowledged 17 at 3.2 s; n2 received it from n0 at 30.011 s, but its final read had begun at 30.002 s, and lacks it. It may still have been spreading: try a longer --recovery-time."].assert_eq(&run.sentence());
}

#[test]
fn a_service_did_not_return_it() {
    let mut run = run();
    let service = run.endpoint("seq-kv", EndpointKind::Service);
    run.send(3_202, 0, service, GOSSIP);
    expect!["n0 acknowledged 17 at 3.2 s; n2 never got it; nobody sent it to n2, although n0 and n1 had it."]
        .assert_eq(&run.sentence());
    run.send(9_000, service, 2, r#"{"type":"read_ok","value":[]}"#);
    expect!["n0 acknowledged 17 at 3.2 s; n2 never got it; n0 sent it to seq-kv at 3.202 s, but no reply of seq-kv to n2 had it."].assert_eq(&run.sentence());
}

#[test]
fn a_send_after_the_final_read_is_named() {
    let mut run = run();
    run.send(30_100, 1, 2, GOSSIP);
    expect!["n0 acknowledged 17 at 3.2 s; n2's final read at 30.002 s lacks it; n1 got it at 3.202 s, and sent it to n2 only at 30.1 s. It may still have been spreading: try a longer --recovery-time."].assert_eq(&run.sentence());
    run.lose(3_201, 0, 2, GOSSIP, LossCause::Random);
    expect!["n0 acknowledged 17 at 3.2 s; n2's final read at 30.002 s lacks it; until then, the only message to n2 was lost at random; n1 sent it at 30.1 s. It may still have been spreading: try a longer --recovery-time."].assert_eq(&run.sentence());
    assert_eq!(run.report().findings[0].evidence.as_ref().unwrap().messages, [1, 2]);
}

#[test]
fn a_later_message_that_cannot_be_read_is_not_denied() {
    let mut run = run();
    run.send(30_100, 1, 2, "{}").is_truncated = true;
    expect!["n0 acknowledged 17 at 3.2 s; n2's final read at 30.002 s lacks it; until then, nobody sent it to n2, although n0 and n1 had it."].assert_eq(&run.sentence());
    run.0.messages[0].body = r#"{"bits":"AAAC"}"#.into();
    expect!["n0 acknowledged 17 at 3.2 s; n2's final read at 30.002 s lacks it; there was no server message to n2 between those times."].assert_eq(&run.sentence());
}

#[test]
fn a_value_that_moves_slowly_may_need_more_time() {
    let mut run = Run::new(Workload::Broadcast, 3);
    run.0.setup.topology = vec![vec![], vec![], vec![EndpointId(1)]];
    run.update(25_000, 0, "broadcast 17");
    run.send(28_000, 0, 1, GOSSIP);
    expect!["n0 acknowledged 17 at 25 s; n2 never got it; nobody sent it to n2, although its neighbour n1 had it from 28.001 s. It may still have been spreading: try a longer --recovery-time."].assert_eq(&run.finish(&["[17]", "[17]", "[]"]).sentence());
}
