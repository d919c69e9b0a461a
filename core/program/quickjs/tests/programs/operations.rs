//! The key `operations`: verbs, words for arguments, and answers.

use crate::{edited, load, play, start};
use all_systems::tell;
use playground_core::id::NodeId;

const STORE: &str = r#"export default {
  nodes: 1,
  requests: { lookup: { key: 63 }, txnAdd: { amount: 99, to: ["x", "y"] }, echo: {} },
  on: {
    lookup(node, msg) { node.reply(msg, msg.key ? { owner: "n1" } : { type: "error", code: 20 }); },
    txnAdd(node, msg) { node.reply(msg, msg.amount ? { to: msg.to } : { type: "error", code: 11, text: "x is locked" }); },
    echo(node, msg) { node.reply(msg); },
  },
  operations: {
    lookup: { verb: "look up", answer: (reply, request) => reply.owner && `${reply.owner} owns key ${request.key}` },
    txnAdd: { verb: "add", words: { to: { y: "Bob" } }, random: false },
  },
};"#;

#[test]
fn verbs_and_words_mean_the_same_as_types_and_choices() {
    for (plain, worded) in [
        ("n1 lookup 54", "n1 looks up key 54"),
        ("n1 lookups 54", "n1 looks up 54"),
        ("n1 txnAdd 10 y", "n1 adds 10 to Bob"),
        ("n1 echos", "n1 echoes"),
    ] {
        assert_eq!(play(STORE, plain).recipe(), play(STORE, worded).recipe(), "{worded}");
    }
    assert_eq!(load(STORE).unwrap().entry.meta.operations[0].title, "Look up");
}

#[test]
fn the_last_answer_is_worded_by_the_program_or_from_the_reply() {
    for (lines, answer) in [
        ("n1 looks up 54", "n1 owns key 54"),
        ("n1 looks up 0", "key does not exist"),
        ("n1 adds 10 to Bob", "to y"),
        ("n1 adds 0 to x", "x is locked"),
        ("n1 looks up 54; n1 echoes", "ok"),
    ] {
        assert_eq!(play(STORE, lines).last_answer(NodeId(0)).unwrap().1, answer);
    }
    let told = tell(&format!("protocol {}\nn1 lookup 54\nshow n1", start(STORE).protocol)).unwrap();
    assert_eq!(told.lines().last(), Some("> Requests: last answer look up key 54: n1 owns key 54"));
}

#[test]
fn an_earlier_request_keeps_its_answer() {
    let session = play(STORE, "n1 looks up 54; n1 echoes");
    assert_eq!(session.worded_answer(session.operations()[0].id).unwrap(), "n1 owns key 54");
}

#[test]
fn searches_leave_out_an_operation_that_is_not_random() {
    assert_eq!(play(STORE, "n1 echoes").search_operations(false), [0, 2]);
}

#[test]
fn a_verb_that_means_something_else_is_refused() {
    for (verb, owner) in
        [("look up", "the request “lookup”"), ("echo", "the request “echo”"), ("crash", "the run language")]
    {
        let error = load(&edited(STORE, "\"add\"", &format!("\"{verb}\""))).err().unwrap();
        assert_eq!(
            error.text,
            format!("“operations.txnAdd.verb” needs another verb than “{verb}”, which belongs to {owner}")
        );
    }
}
