//! Initial values, and files without invocations.

use super::examples::concurrent;
use crate::{Checker, Completions, Model, Options};
use playground_engine::history::EventOrder;
use playground_engine::linearizability::Misfit;

/// Runs `checker` to completion, and returns its verdict and each anomaly with its transactions' line numbers, or else the error message.
fn outcome(checker: Result<Checker, Misfit>) -> String {
    let mut checker = match checker {
        Ok(checker) => checker,
        Err(error) => return error.to_string(),
    };
    while !checker.advance() {}
    let report = checker.report();
    let mut text = format!("{:?}", report.verdict);
    for anomaly in report.anomalies.iter().chain(&report.allowed) {
        text += &format!(
            " {} {:?}",
            anomaly.kind,
            Vec::from_iter(anomaly.transactions.iter().map(|own| own.line))
        );
    }
    text
}

fn with_initial(initial: &str, transactions: &[&str]) -> String {
    let options = Options { initial: Some(initial.into()), ..Options::default() };
    outcome(Checker::new(&concurrent(transactions), options))
}

fn without_invocations(text: &str, model: Model) -> String {
    let file = Completions::read(text.as_bytes(), None, EventOrder::Time).expect(text);
    let options = Options { models: vec![model], ..Options::default() };
    outcome(Checker::with_known_order(&file.history, options, file.known_order))
}

#[test]
fn initial_values_are_given_in_edn_or_json() {
    for initial in ["5", "{:a 5, 1 5, \"b\" 5}", "{a 5 1 5 b 5 unused 9}", r#"{"a":5,"1":5,"b":5}"#] {
        assert_eq!(
            with_initial(initial, &["[:r :a 5] [:w :a 6]", "[:r :a 6] [:r 1 5] [:r \"b\" 5]"]),
            "Valid"
        );
    }
    assert_eq!(with_initial(":off", &["[:r :a :off]"]), "Valid");
    assert_eq!(with_initial("{1 5}", &["[:r 1 5] [:r \"1\" nil]"]), "Valid");
}

#[test]
fn no_other_initial_value_is_guessed() {
    for read in ["[:r :a nil]", "[:r :a 0]", "[:r :b 0]", "[:r :b 5]"] {
        assert_eq!(with_initial("{:a 5}", &[read]), "Invalid garbage-read [1]");
    }
    for read in ["[:r :a nil]", "[:r :a [1]]", "[:r :a [1 3]]", "[:r :a [2 1 3]]", "[:r :a [1 2 1]]"] {
        assert_eq!(with_initial("[1 2]", &[read, "[:append :a 3]"]), "Invalid garbage-read [1]");
    }
}

#[test]
fn only_a_write_of_the_given_initial_value_is_ambiguous() {
    assert_eq!(with_initial("5", &["[:w :a 5]", "[:r :a 5]"]), "Unknown");
    assert_eq!(with_initial("5", &["[:w :a nil]", "[:r :a nil]"]), "Valid");
    assert_eq!(with_initial("[5]", &["[:append :a 5]", "[:r :a [5 5]]"]), "Valid");
}

#[test]
fn unusable_initial_values_are_refused() {
    let error = |initial| with_initial(initial, &["[:append :a 1]"]);
    assert_eq!(
        error("{:a 5}"),
        "initial values: wanted a list such as [1 2], because the keys hold lists, found 5"
    );
    assert_eq!(error("{:a [] \"a\" [2]}"), "initial values: wanted one value for key a, found two");
    assert_eq!(
        error("a=5"),
        "initial values: wanted a map such as {:x 5, :y 7}, or a text in quotes, found a=5"
    );
    assert!(error("{:a").starts_with("initial values: wanted one value such as 0, or a map"));
}

#[test]
fn completions_are_read_in_every_layout() {
    let edn = ["{:value [[:append :p 7] [:r :q [8]]]}", "{:value [[:append :q 8] [:r :p [7]]]}"].join("\n");
    let json = [r#"{"value":[["w","\"}",7],["r","q",8]]}"#, r#"{"value":[["w","q",8],["r","\"}",7]]}"#];
    for text in [
        edn.replace('{', "{:process 0 :type :ok ") + "\n{:process :nemesis :type :info :f :kill}",
        edn.replace('{', "{:type :ok :f :txn "),
        format!("[{edn}]\n; the end"),
        edn,
        json.join("\r\n").replace('{', r#"{"process":1,"type":"ok","#),
        format!("[{}\n]", json.join(",\n")),
    ] {
        assert_eq!(without_invocations(&text, Model::Serializable), "Invalid G1c [1, 2]", "{text}");
    }
}

#[test]
fn completions_keep_their_outcomes() {
    let text = "{:type :fail :value [[:w 1 1] [:r 2 9]]}\n{:type :ok :value [[:r 1 1]]}";
    assert_eq!(without_invocations(text, Model::Serializable), "Invalid G1a [1, 2]");
    assert_eq!(without_invocations(&text.replace("fail", "info"), Model::Serializable), "Valid");
}

#[test]
fn completions_show_the_order_of_a_client_but_not_real_time() {
    let session = Model::StrongSessionSerializable;
    let stale = |first: &str, second: &str, model| {
        without_invocations(
            &format!("{{{first} :value [[:w 1 1]]}}\n{{{second} :value [[:r 1 nil]]}}"),
            model,
        )
    };
    assert_eq!(stale(":process 0", ":process 1", session), "Valid");
    assert_eq!(stale(":process 0", ":process 0", session), "Invalid G-single-process [1, 2]");
    assert_eq!(stale(":process 0 :time 2", ":process 0 :time 1", session), "Valid");
    assert_eq!(stale("", "", Model::Serializable), "Valid");
    assert_eq!(
        stale("", "", session),
        "strong-session-serializable needs each client's order, but a transaction has no process: \
         choose another consistency model, such as serializable"
    );
    assert_eq!(
        stale(":process 0", ":process 1", Model::StrictSerializable),
        "strict-serializable needs real-time order, but the history has no invocations: \
         choose another consistency model, such as serializable"
    );
}

#[test]
fn other_files_are_not_taken_for_completions() {
    for text in [
        "",
        "[]",
        "{:type :ok :value [[:r 1 1]]} {:type :invoke :value [[:w 1 1]]}",
        "{:value [[:r 1 nil]]} {:type :ok :value [[:r 1 1]]}",
        "{:status :aborted :value [[:w 1 1]]}",
        "{:type :ok :type :fail :value [[:w 1 1]]}",
        "{:process 0 :type :ok :f :read :value 1}",
        r#"{"value":[["r",1,1]]} {"value":"#,
        r#"[{"value":[["r",1,1]]}"#,
    ] {
        assert!(Completions::read(text.as_bytes(), None, EventOrder::Time).is_none(), "{text}");
    }
}
