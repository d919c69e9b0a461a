//! Tests the warnings about mistakes that fail only in Maelstrom, or that a verdict does not explain.

use super::cluster::{Handler, Node, options, run};
use expect_test::expect;
use playground_recording::Workload;
use serde_json::{Value, json};

fn warnings(workload: Workload, handler: impl Handler) -> String {
    run(options(workload, 1, &[]), handler).warnings.join("\n")
}

#[test]
fn a_reply_that_always_has_the_first_id_is_named_as_the_cause_of_timeouts() {
    expect![[r#"
        A request to n0 timed out: the reply had “in_reply_to” 1, but the request was 2.
        The test reached 0.4 of 20 operations a second, because all clients were waiting for their nodes, and requests timed out."#]].assert_eq(&warnings(Workload::UniqueIds, |node: &mut Node, kind: &str, _: &Value| {
        if kind == "generate" {
            node.message["body"]["msg_id"] = 1.into();
            node.reply(json!({ "id": 0 }));
        }
    }));
}

#[test]
fn a_reply_after_a_timeout_matters_only_where_maelstrom_closes_the_client() {
    let has_warning = [Workload::GSet, Workload::Echo].map(|workload| {
        let mut previous = None;
        let answers_previous = move |node: &mut Node, kind: &str, _: &Value| match kind {
            "read" => node.reply(json!({ "value": [] })),
            "tick" => {}
            _ => previous
                .replace(node.message.clone())
                .iter()
                .for_each(|request| node.reply_to(request, json!({}))),
        };
        warnings(workload, answers_previous).contains("a client that had given up")
    });
    assert_eq!(has_warning, [true, false]);
}

#[test]
fn an_offset_that_nobody_has_committed_gets_a_warning() {
    let has_warning = [999_999, 0].map(|offset| {
        let lists = move |node: &mut Node, kind: &str, _: &Value| match kind {
            "list_committed_offsets" => node.reply(json!({ "offsets": { "0": offset } })),
            "tick" => {}
            _ => node.reply(json!({ "type": "error", "code": 11 })),
        };
        warnings(Workload::Kafka, lists).contains("no client had committed that")
    });
    assert_eq!(has_warning, [true, false]);
}
