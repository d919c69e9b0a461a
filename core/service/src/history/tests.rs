//! Tests of what a check claims.

use super::*;
use crate::catalogue;
use playground_engine::history::{EventOrder, Format, NilReads};
use playground_engine::linearizability::ModelKind;

const WRITE: &str = "0 :invoke :write 1\n0 :ok :write 1\n";

fn then_read(value: &str) -> String {
    format!("{WRITE}1 :invoke :read nil\n1 :ok :read {value}\n")
}

fn text(text: &str, options: Options) -> Source {
    Source::Text { bytes: text.into(), options }
}

fn register(history: &str) -> Source {
    text(history, Options::new(ModelKind::Register))
}

fn finish(source: Source, steps_max: u64) -> Report {
    let mut check = Check::start(catalogue(), Request { source, steps_max }).unwrap();
    check.advance_until(|_| false);
    let report = check.report();
    assert_eq!(postcard::from_bytes(&postcard::to_vec(&report).unwrap()).as_ref(), Ok(&report));
    report
}

fn sentence(source: Source) -> String {
    finish(source, u64::MAX).sentence
}

#[test]
fn a_read_is_explained_or_not() {
    assert_eq!(sentence(register(&then_read("1"))), "Linearizable.");
    assert_eq!(sentence(register(&then_read("nil"))), "Not linearizable: no order explains “read → nil”.");
}

#[test]
fn a_read_that_fails_with_not_found_has_read_nil() {
    let event = |fields: &str| format!("{{:process 0, :f {fields}}}\n");
    let start = [":write :type :invoke :value 1", ":write :type :ok :value 1", ":read :type :invoke"]
        .map(event)
        .concat();
    let ending =
        |error| sentence(register(&(start.clone() + &event(&format!(":read :type :fail :error {error}")))));
    assert_eq!(ending(":not-found"), "Not linearizable: no order explains “read → nil”.");
    assert!(ending(":timeout").starts_with("Nothing was checked"));
}

#[test]
fn a_history_without_an_answer_is_not_called_linearizable() {
    let ignoring = Options { nil_reads: NilReads::Unknown, ..Options::new(ModelKind::Register) };
    let empty_run = Source::Run(playground_engine::recipe::Recipe::new("raft"));
    for source in [register(WRITE), text(&then_read("nil"), ignoring), empty_run] {
        assert_eq!(finish(source, u64::MAX).verdict, Verdict::NothingToCheck);
    }
}

#[test]
fn a_check_that_is_stopped_or_out_of_steps_has_no_verdict() {
    let long = then_read("1").repeat(100);
    let check = Check::start(catalogue(), Request { source: register(&long), steps_max: 1 }).unwrap();
    assert_eq!(check.report().verdict, Verdict::Unknown(NoVerdict::Unfinished));
    assert_eq!(finish(register(&long), 1).verdict, Verdict::Unknown(NoVerdict::Steps));
}

#[test]
fn no_verdict_depends_on_what_a_read_of_nil_means() {
    let from_0 = Options { initial: Some("0".into()), ..Options::new(ModelKind::Register) };
    let set = Options::new(ModelKind::Set);
    let read = |value: &str| format!("1 :invoke :read nil\n1 :ok :read {value}\n");
    let add = "0 :invoke :add 1\n0 :ok :add 1\n";
    let in_doubt = Verdict::Unknown(NoVerdict::NilReads);
    for (history, options) in [
        (then_read("1") + &read("nil"), &from_0),
        (then_read("nil"), &from_0),
        (format!("{add}{}{}", read("[1]"), read("nil")), &set),
    ] {
        assert_eq!(finish(text(&history, options.clone()), u64::MAX).verdict, in_doubt, "{history}");
        let as_value = Options { nil_reads: NilReads::Value, ..options.clone() };
        assert_eq!(sentence(text(&history, as_value)), "Not linearizable: no order explains “read → nil”.");
    }
    assert_eq!(sentence(text(&format!("{}{add}", read("nil")), set)), "Linearizable.", "the set was empty");

    let source = text(&(then_read("nil") + &read("0")), from_0);
    let mut check = Check::start(catalogue(), Request { source, steps_max: u64::MAX }).unwrap();
    check.advance_until(|_| false);
    assert_eq!(check.report().sentence, "Not linearizable: no order explains “read → 0”.");
    assert_eq!(Vec::from_iter(check.weaker().models.iter().map(|model| model.holds)), [None; 5]);
}

#[test]
fn a_run_is_checked_against_its_own_model_or_an_inferred_one() {
    for (lines, model) in
        [("protocol raft", ModelKind::Kv), ("protocol lock\nc1 locks x\nrun 1 s", ModelKind::Mutex)]
    {
        let source =
            Source::Run(crate::catalogue().parse_script(lines).unwrap().play().unwrap().session.recipe());
        assert_eq!(source.read(catalogue()).unwrap().spec.model, model);
    }
}

#[test]
fn a_request_reaches_a_worker_unchanged() {
    let (nil_reads, order, format) = (NilReads::Value, EventOrder::Lines, Some(Format::JsonLines));
    for model in ModelKind::ALL {
        for options in
            [Options::new(model), Options { model, initial: Some("0".into()), nil_reads, order, format }]
        {
            let request = Request { source: text(WRITE, options), steps_max: 7 };
            assert_eq!(postcard::from_bytes(&postcard::to_vec(&request).unwrap()), Ok(request));
        }
    }
}

/// Checks a register's history, given as operations that do not overlap: `0w7` is a write of 7 by process 0, and `1r7` a read.
fn weaker(operations: &str) -> Weaker {
    let lines =
        operations.split(' ').map(|operation| match (&operation[..1], &operation[1..2], &operation[2..]) {
            (process, "w", value) => {
                format!("{process} :invoke :write {value}\n{process} :ok :write {value}\n")
            }
            (process, _, value) => format!("{process} :invoke :read nil\n{process} :ok :read {value}\n"),
        });
    let request = Request { source: register(&String::from_iter(lines)), steps_max: u64::MAX };
    let mut check = Check::start(catalogue(), request).unwrap();
    check.advance_until(|_| false);
    check.weaker()
}

fn holds(weaker: &Weaker) -> Vec<Option<bool>> {
    weaker.models.iter().map(|model| model.holds).collect()
}

#[test]
fn a_sequentially_consistent_history_has_its_order_and_every_session_guarantee() {
    for (history, order) in [
        ("0w7 1w8 2r8 2r7", &[1, 2, 0, 3][..]),
        ("0w7 1w8 1r7", &[1, 0, 2]),
        ("0w7 1r7", &[0, 1]),
        // The guarantees follow even where a value does not identify its write.
        ("0w7 0w7 1rnil", &[2, 0, 1]),
    ] {
        let weaker = weaker(history);
        assert_eq!(
            (holds(&weaker), weaker.order.as_deref()),
            (vec![Some(true); 5], Some(order)),
            "{history}"
        );
        assert_eq!(weaker.for_readers().len(), 2);
    }
}

#[test]
fn a_broken_session_guarantee_is_listed_with_the_others() {
    let weaker = weaker("0w1 0w2 1r2 1r1");
    assert_eq!(holds(&weaker), [false, true, false, false, true].map(Some));
    assert_eq!((weaker.title, &weaker.order, weaker.for_readers().len()), ("Not linearizable", &None, 5));
}

#[test]
fn a_broken_session_guarantee_is_the_reason_against_sequential_consistency() {
    assert_eq!(weaker("0w1 0rnil").models[0].text, "It implies “read your writes”, which does not hold.");
}

#[test]
fn the_session_guarantees_of_too_large_a_history_are_undecided() {
    // Client 0 misses its own write. Each other client has one write that failed, which adds no work for a search.
    let guarantee = |clients: usize| {
        let others =
            (1..clients).map(|client| format!("{client} :invoke :write 2\n{client} :fail :write 2\n"));
        let history = format!("{WRITE}0 :invoke :read nil\n0 :ok :read nil\n{}", String::from_iter(others));
        let request = Request { source: register(&history), steps_max: u64::MAX };
        let mut check = Check::start(catalogue(), request).unwrap();
        check.advance_until(|_| false);
        check.weaker().models.swap_remove(1)
    };
    // 1,731 × 1,732 is just below 3,000,000, and 1,732 × 1,733 just above.
    assert_eq!(guarantee(1_731).holds, Some(false));
    let WeakerModel { holds, text, .. } = guarantee(1_732);
    assert_eq!((holds, &*text), (None, "The history has too many clients and operations."));
}

#[test]
fn only_a_result_that_was_right_earlier_is_a_stale_read() {
    for (history, is_stale) in [
        ("0w7 1w8 2r7", true),
        ("0w7 1rnil 1r9", true),
        ("0w7 1r7", false),
        // A value from the future, and a value that nobody wrote.
        ("1r7 0w7", false),
        ("0w7 1r9", false),
    ] {
        assert_eq!(weaker(history).stale_read.is_some(), is_stale, "{history}");
    }
}

#[test]
fn a_read_is_stale_whatever_happens_on_other_keys() {
    let history = "0 :invoke :put [1 5]\n0 :ok :put [1 5]\n0 :invoke :put [2 6]\n0 :ok :put [2 6]\n\
        1 :invoke :get [2 nil]\n1 :ok :get [2 nil]\n1 :invoke :get [1 nil]\n1 :ok :get [1 nil]\n";
    let request = Request { source: text(history, Options::new(ModelKind::Kv)), steps_max: u64::MAX };
    let mut check = Check::start(catalogue(), request).unwrap();
    check.advance_until(|_| false);
    assert_eq!(
        check.weaker().stale_read.as_deref(),
        Some("“get 1 → nil” is a stale read: its result would have been right at an earlier time.")
    );
}
