//! Lines in and out.

use super::cluster::{acknowledge, finish, initialised, node_error, options, outputs, print, run};
use super::nodes::set;
use crate::harness::{Harness, Input, LatencyDistribution, MS, Options, Phase, S, Topology};
use expect_test::expect;
use playground_recording::{Delivery, Ending, Outcome, Workload};

fn idle() -> Options {
    Options { rate: 0.0, ..Options::new(Workload::Echo, Some(2)) }
}

#[test]
fn the_topology_waits_for_all_nodes_and_the_time_limit_for_the_topology() {
    let mut harness = Harness::new(Options { rate: 0.0, ..options(Workload::Broadcast, 2, &[]) });
    acknowledge(&mut harness, S, 0, 0, "init");
    expect![[r#"
        Start(0)
        Start(1)
        {"id":0,"src":"c0","dest":"n0","body":{"msg_id":1,"node_id":"n0","node_ids":["n0","n1"],"type":"init"}}
        {"id":1,"src":"c1","dest":"n1","body":{"msg_id":1,"node_id":"n1","node_ids":["n0","n1"],"type":"init"}}
    "#]].assert_eq(&outputs(&mut harness));
    acknowledge(&mut harness, S, 1, 1, "init");
    expect![[r#"
        {"id":4,"src":"c2","dest":"n0","body":{"msg_id":1,"topology":{"n0":["n1"],"n1":["n0"]},"type":"topology"}}
        {"id":5,"src":"c3","dest":"n1","body":{"msg_id":1,"topology":{"n0":["n1"],"n1":["n0"]},"type":"topology"}}
    "#]].assert_eq(&outputs(&mut harness));
    acknowledge(&mut harness, S, 0, 2, "topology");
    assert_eq!(harness.progress().phase, Phase::Starting);
    acknowledge(&mut harness, 2 * S, 1, 3, "topology");
    assert_eq!((harness.progress().phase, harness.poll_timeout()), (Phase::Running, Some(12 * S)));
    assert_eq!(harness.finish(3 * S).ending, Ending::Interrupted);
}

#[test]
fn a_line_that_is_no_message_ends_the_test() {
    let lines = [
        "",
        "\u{feff}{}",
        "starting up",
        "[1]",
        "{",
        "{'src': 'n0'}",
        r#"{"dest":"n1","body":{}}"#,
        r#"{"src":"n0","dest":1,"body":{}}"#,
        r#"{"src":"","dest":"n1","body":{}}"#,
        r#"{"src":"n0","dest":"n2","body":{}}"#,
        r#"{"src":"n0","dest":"n1","body":"{}"}"#,
        r#"{"src":"n0","dest":"n1","type":"x"}"#,
        r#"{"src":"n0","dest":"n1","id":null}"#,
        r#"{"src":"n0","dest":"c0","body":{"type":"ok","in_reply_to":1}}"#,
    ];
    let sentences = lines.map(|line| {
        let mut harness = Harness::new(idle());
        print(&mut harness, 0, 0, line);
        assert_eq!(harness.poll_timeout(), None);
        node_error(&harness.finish(0)).to_owned()
    });
    expect![[r#"
        n0 printed an empty line. Standard output is only for messages.
        n0 printed a byte order mark. Use UTF-8 without one.
        n0 printed a line that is not a JSON object (logs belong on standard error): starting up
        n0 printed a line that is not a JSON object (logs belong on standard error): [1]
        n0 printed a line that ends inside its JSON (a message must be on one line): {
        n0 printed a line that is not valid JSON at column 2: {'src': 'n0'}
        n0 printed a message without a string as “src”: {"dest":"n1","body":{}}
        n0 printed a message without a string as “dest”: {"src":"n0","dest":1,"body":{}}
        n0 sent a message whose “src” is “”, not its name from “init”: {"src":"","dest":"n1","body":{}}
        n0 sent a message to “n2”, which is no node, client or service: {"src":"n0","dest":"n2","body":{}}
        n0 printed a message whose “body” is not an object: {"src":"n0","dest":"n1","body":"{}"}
        n0 printed a message with the field “type” outside its “body”: {"src":"n0","dest":"n1","type":"x"}
        n0 printed a message whose “id” is not a whole number: {"src":"n0","dest":"n1","id":null}
        n0 answered “init” without the type “init_ok”: {"type":"ok","in_reply_to":1}"#]]
    .assert_eq(&sentences.join("\n"));
}

#[test]
fn a_reply_without_the_requests_id_does_not_answer_init() {
    let mut harness = Harness::new(idle());
    print(&mut harness, 0, 0, r#"{"src":"n0","dest":"c0","body":{"type":"init_ok"}}"#);
    harness.handle(10 * S, Input::Timeout);
    let recording = harness.finish(10 * S);
    expect!["n0 did not answer “init” within 10 s. It must print “init_ok” with “in_reply_to”, end the line, and flush its output."].assert_eq(node_error(&recording));
    expect![[r#"A client ignored a message from n0 without a request's number as “in_reply_to”: {"type":"init_ok"}"#]].assert_eq(&recording.warnings.join("\n"));
}

#[test]
fn a_reply_with_a_wrong_number_or_direction_gets_a_warning() {
    let warnings = [("n0", "c0", 0), ("n0", "c0", 2), ("c0", "n0", 1)].map(|(src, dest, id)| {
        let mut harness = Harness::new(idle());
        let line = format!(r#"{{"src":"{src}","dest":"{dest}","body":{{"in_reply_to":{id}}}}}"#);
        print(&mut harness, 0, 0, &line);
        harness.finish(0).warnings.join("\n")
    });
    expect![[r#"
        A client ignored a message from n0 without a request's number as “in_reply_to”: {"in_reply_to":0}
        A client ignored a message from n0 without a request's number as “in_reply_to”: {"in_reply_to":2}
        n0 sent a reply to itself. It must swap the request's “src” and “dest”: {"src":"c0","dest":"n0","body":{"in_reply_to":1}}"#]].assert_eq(&warnings.join("\n"));
}

#[test]
fn standard_error_loses_only_its_colours() {
    let mut harness = initialised(idle());
    harness.handle(0, Input::Stderr { node: 0, line: "a \u{1b}[1;31mmap\u{1b}[m [0m \u{1b}[2J" });
    assert_eq!(&*harness.finish(0).logs[0].text, "a map [0m \u{1b}[2J");
}

#[test]
fn a_body_loses_only_its_blanks() {
    let mut harness = initialised(idle());
    for line in [
        r#" {"body": {"z": "a \" b\\", "a": [100000000000000000001, 1.0]}, "dest": "n1", "src": "n0", "id": 77}"#,
        "{\"src\":\"n0\",\"dest\":\"n0\"}\r\n",
        r#"{"src":"c0","dest":"n1","body":{}} and more"#,
        r#"{"src":"n0","dest":"lin-kv","body":{"type":"get"}}"#,
    ] {
        print(&mut harness, 0, 0, line);
    }
    expect![[r#"
        {"id":4,"src":"n0","dest":"n1","body":{"z":"a \" b\\","a":[100000000000000000001,1.0]}}
        {"id":5,"src":"n0","dest":"n0","body":{}}
        {"id":6,"src":"c0","dest":"n1","body":{}}
        {"id":8,"src":"lin-kv","dest":"n0","body":{"type":"error","code":10,"text":"unknown type \"get\""}}
    "#]]
    .assert_eq(&outputs(&mut harness));
    expect![[r#"
        n0 printed text after a message on the same line. That text was ignored.
        n0 sent lin-kv a type of request that it does not know: {"type":"get"}"#]]
    .assert_eq(&harness.finish(0).warnings.join("\n"));
}

#[test]
fn a_second_reply_does_not_answer_the_next_request() {
    let reply = r#"{"src":"n0","dest":"c1","body":{"type":"generate_ok","id":7,"in_reply_to":1}}"#;
    let mut harness = initialised(options(Workload::UniqueIds, 1, &[]));
    print(&mut harness, S, 0, reply);
    print(&mut harness, S, 0, reply);
    let outcomes = harness.finish(S).operations.into_iter().map(|operation| operation.outcome);
    assert_eq!(Vec::from_iter(outcomes), [Outcome::Ok("7".into()), Outcome::NoReply]);
}

#[test]
fn unusual_json_is_stored_and_recorded_unchanged() {
    for value in ["1e999", r#""\ud800""#, &("[".repeat(10_000) + &"]".repeat(10_000))] {
        let mut harness = initialised(Options::new(Workload::UniqueIds, Some(1)));
        for (dest, fields) in [
            ("c1", format!(r#""type":"generate_ok","in_reply_to":1,"id":{value}"#)),
            ("lin-kv", format!(r#""type":"write","key":{value},"value":{value}"#)),
            ("lin-kv", format!(r#""type":"read","key":{value}"#)),
        ] {
            print(&mut harness, 0, 0, &format!(r#"{{"src":"n0","dest":"{dest}","body":{{{fields}}}}}"#));
        }
        let recording = finish(harness, 0);
        assert_eq!(recording.operations[0].outcome, Outcome::Ok(value.into()));
        assert_eq!(
            *recording.messages.last().unwrap().body,
            format!(r#"{{"type":"read_ok","value":{value}}}"#)
        );
    }
}

#[test]
fn options_log_messages_and_standard_error() {
    let mut harness =
        initialised(Options { log_net_send: true, log_net_recv: true, log_stderr: true, ..idle() });
    print(&mut harness, 0, 0, r#"{"src":"n0","dest":"n1","body":{}}"#);
    harness.handle(0, Input::Stderr { node: 1, line: "got it\n" });
    expect![[r#"
        send {"id":4,"src":"n0","dest":"n1","body":{}}
        recv {"id":4,"src":"n0","dest":"n1","body":{}}
        {"id":4,"src":"n0","dest":"n1","body":{}}
        n1: got it
    "#]]
    .assert_eq(&outputs(&mut harness));
}

#[test]
fn topologies_are_those_of_maelstrom() {
    let lines = Topology::ALL.map(|topology| {
        assert_eq!(topology.neighbours(1), [[]]);
        format!("{} {}", topology.name(), serde_json::to_string(&topology.neighbours(5)).unwrap())
    });
    expect![[r#"
        grid [[3,1],[4,2,0],[1],[0,4],[1,3]]
        line [[1],[0,2],[1,3],[2,4],[3]]
        total [[1,2,3,4],[0,2,3,4],[0,1,3,4],[0,1,2,4],[0,1,2,3]]
        tree [[1,2],[0,3,4],[0],[1],[1]]
        tree2 [[1,2],[0,3,4],[0],[1],[1]]
        tree3 [[1,2,3],[0,4],[0],[0],[1]]
        tree4 [[1,2,3,4],[0],[0],[0],[0]]"#]]
    .assert_eq(&lines.join("\n"));
}

#[test]
fn each_distribution_has_the_mean_latency() {
    let lines = LatencyDistribution::ALL.map(|latency_distribution| {
        let options =
            Options { latency_us: 100 * MS, latency_distribution, ..options(Workload::GSet, 5, &[]) };
        let recording = run(options, set("value", true));
        let delays = Vec::from_iter(recording.messages.iter().filter_map(|message| match message.delivery {
            Delivery::Delivered { time_us } if message.body.contains("merge") => {
                Some((time_us - message.sent_us) / MS)
            }
            _ => None,
        }));
        let (mean, max) = (delays.iter().sum::<u64>() / delays.len() as u64, delays.iter().max().unwrap());
        format!("{}: mean {mean} ms, at most {max} ms", latency_distribution.name())
    });
    expect![[r#"
        constant: mean 100 ms, at most 100 ms
        uniform: mean 98 ms, at most 199 ms
        exponential: mean 98 ms, at most 865 ms"#]]
    .assert_eq(&lines.join("\n"));
}
