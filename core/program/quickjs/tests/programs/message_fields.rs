//! The function `show.fields`, and the default wording of a built-in program's messages.

use crate::{play, play_system};
use playground_core::session::Session;
use playground_core::view::Lens;

/// Returns a program in which n1 sends a vote to n2. Its `show.fields` returns the expression `result`, in line 1.
fn voting(result: &str) -> String {
    format!(
        "export default {{ show: {{ fields: (body, params) => ({result}) }}, params: {{ k: 3 }}, on: {{ vote() {{}} }},
        start(node) {{ if (node.id === 'n1') node.send('n2', {{ type: 'vote', txn: 2 }}) }} }}"
    )
}

/// Returns the summary of the first message in flight.
fn summary(session: &Session) -> String {
    session.frame(&Lens::BARE).flights.remove(0).summary
}

/// Returns the labels of the inspector's fields for the first message in flight.
fn labels(session: &mut Session) -> Vec<String> {
    let id = session.frame(&Lens::BARE).flights[0].id;
    session.message(id).unwrap().fields.iter().map(|field| field.label.to_string()).collect()
}

#[test]
fn facts_replace_the_fields_and_keep_their_order() {
    let mut session = play(&voting("{ vote: false, on: `T${body.txn}`, gone: undefined, k: params.k }"), "");
    assert_eq!(summary(&session), "vote no, on T2, k 3");
    assert_eq!(labels(&mut session), ["vote", "on", "k"]);
    assert_eq!(session.search_frame().flights[0].summary, "");
}

#[test]
fn a_summary_cuts_a_long_value_after_a_word() {
    let session = play(&voting("{ keys: 'é, 12, ' + '3'.repeat(50) }"), "");
    assert_eq!(summary(&session), "keys é 12 …");
}

#[test]
fn no_result_leaves_the_raw_fields_and_a_wrong_result_adds_an_error() {
    assert_eq!(labels(&mut play(&voting("undefined"), "")), ["txn"]);
    for result in ["body.a.b", "[]", "'text'", "{ a: [] }"] {
        let mut session = play(&voting(result), "");
        assert_eq!(summary(&session), "txn 2", "{result}");
        assert_eq!(labels(&mut session), ["error", "txn"], "{result}");
    }
}

#[test]
fn saying_matches_the_facts_and_the_raw_fields() {
    for content in ["transaction 2", "txn 2"] {
        let session = play(&voting("{ transaction: body.txn }"), &format!("drop n1 -> n2 saying {content}"));
        assert_eq!(session.frame(&Lens::BARE).flights.len(), 0, "{content}");
    }
}

#[test]
fn the_default_of_a_built_in_program_omits_routing_fields_and_words_times_and_lists() {
    let mut session = play_system("cache-leases; c1 reads; step");
    assert_eq!(summary(&session), "term 500 ms, value 1");
    assert_eq!(labels(&mut session), ["term", "value"]);
    assert_eq!(summary(&play_system("gfs; c1 reads; step")), "primary none, replicas s1 s2 s3");
}

#[test]
fn built_in_programs_use_the_words_of_their_pictures() {
    for (text, expected) in [
        ("gfs; c1 appends A", "asks for the primary"),
        ("chain; s1 writes 0 1", "update 1, request write k0 ← 1"),
        ("transactions; with mode locking, doctors on; c1 leaves x", "transaction T1, doctor Alice"),
    ] {
        assert_eq!(summary(&play_system(text)), expected, "{text}");
    }
}
