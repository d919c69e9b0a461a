//! Tests of the verdicts that the page shows.

use super::*;
use crate::protocols;
use crate::worker::jobs::finish;
use playground_engine::linearizability::ModelKind;
use playground_engine::recipe::Recipe;

fn import(bytes: &[u8], options: &ImportOptions) -> Result<CheckedHistory, String> {
    finish::<CheckHistory>(Source::Text { bytes: bytes.into(), options: options.for_check() })
}

fn run(recipe: Recipe) -> Result<CheckedHistory, String> {
    finish::<CheckHistory>(Source::Run(recipe))
}

fn imported(text: &str, model: ModelKind) -> Result<CheckedHistory, String> {
    let model = ModelKind::ALL.iter().position(|own| *own == model).expect("a model");
    import(text.as_bytes(), &ImportOptions { model, ..Default::default() })
}

fn with_initial(text: &str, initial: &str) -> Result<CheckedHistory, String> {
    import(text.as_bytes(), &ImportOptions { initial: initial.into(), ..Default::default() })
}

const STALE: &str = r#"{"process":0,"type":"invoke","f":"write","value":3}
{"process":0,"type":"ok","f":"write","value":3}
{"process":1,"type":"invoke","f":"read","value":null}
{"process":1,"type":"ok","f":"read","value":null}"#;

#[test]
fn a_stale_read_is_not_linearizable_but_sequentially_consistent() {
    let Ok(checked) = imported(STALE, ModelKind::Register) else { panic!("it reads well") };
    assert_eq!(checked.standing, HistoryVerdict::NotLinearizable);
    assert_eq!(checked.verdict, "Sequentially consistent, but not linearizable");
    assert!(
        checked.because.starts_with("process 1’s “read → nil” can’t be linearized."),
        "{}",
        checked.because
    );
    let stuck: Vec<bool> = checked.bars.iter().map(|bar| bar.is_stuck).collect();
    assert_eq!(stuck, [false, true]);
    assert_eq!((checked.bars[0].placed, checked.bars[1].placed), (Some((1, 0)), None));
    assert_eq!(checked.bars[1].from_at, 3, "the line of its invocation");
}

#[test]
fn a_bad_line_is_refused_with_its_number_and_what_was_wanted() {
    let bad = STALE.replace("\"read\",\"value\":null}\n", "\"read\",\"value\":}\n");
    let Err(why) = imported(&bad, ModelKind::Register) else { panic!("line 3 is broken") };
    assert!(why.starts_with("line 3, column "), "{why}");
    assert!(why.contains("wanted "), "{why}");
    let Err(why) = imported(STALE, ModelKind::Queue) else { panic!("it is no queue") };
    assert!(why.starts_with("line 1: wanted "), "{why}");
}

#[test]
fn a_verdict_says_how_operations_ended_and_what_else_may_be_behind_it() {
    let only_write: String = STALE.split_inclusive('\n').take(2).collect();
    let Ok(checked) = imported(&only_write, ModelKind::Register) else { panic!("it reads well") };
    assert_eq!(
        (checked.standing, checked.verdict.as_str()),
        (HistoryVerdict::Unknown, "Nothing was checked")
    );
    assert_eq!(
        checked.because,
        "The history has no answer that could be wrong, such as what a read saw. Of 1 operation, \
         1 succeeded, 0 failed and 0 may still take effect."
    );
    let began = "0 :invoke :read nil\n0 :ok :read 0";
    let Ok(checked) = imported(began, ModelKind::Register) else { panic!("it reads well") };
    assert!(
        checked.because.contains("Nobody wrote 0: was it there at first? If so, enter it"),
        "{checked:?}"
    );
    let Ok(checked) = with_initial(STALE, " 0 ") else { panic!("it reads well") };
    assert_eq!(checked.verdict, "No verdict", "a read of nil may be a loss, or no answer");
    assert!(matches!(with_initial(STALE, "0 0"), Err(why) if why.starts_with("initial value: wanted")));
    assert!(matches!(with_initial("[]", ""), Err(why) if why.contains("wanted an operation")));
}

#[test]
fn a_long_history_is_drawn_about_what_went_wrong() {
    assert_eq!(shown(10, None), 0..10);
    assert_eq!(shown(1_000, None), 760..1_000);
    assert_eq!(shown(1_000, Some(500)), 290..530);
    assert_eq!(shown(1_000, Some(3)), 0..240);
}

#[test]
fn a_run_without_clients_has_nothing_to_check() {
    let entry = protocols::first();
    let recipe = Recipe { length: 50, ..Recipe::of(entry.meta) };
    let Ok(checked) = run(recipe) else { panic!("the link opens") };
    assert_eq!(
        (checked.standing, checked.verdict.as_str()),
        (HistoryVerdict::Unknown, "Nothing was checked")
    );
    assert!(run(Recipe::new("no-such-protocol")).is_err());
}

fn verdict(bytes: &[u8], options: &ImportOptions) -> CheckedHistory {
    import(bytes, options).expect("a history")
}

#[test]
fn the_reader_chooses_what_a_read_of_nil_means_and_is_told() {
    let checked = |initial: &str, nil_reads| {
        let checked = verdict(
            STALE.as_bytes(),
            &ImportOptions { initial: initial.into(), nil_reads, ..Default::default() },
        );
        (checked.verdict, checked.notes)
    };
    let stale = ("Sequentially consistent, but not linearizable".to_owned(), vec![]);
    let ignored = ("Nothing was checked".to_owned(), vec!["Reads of nil ignored: 1, at line 3.".to_owned()]);
    assert_eq!(checked("", 0), stale);
    assert_eq!(checked("0", 0), ("No verdict".to_owned(), ignored.1.clone()));
    assert_eq!(checked("", 1), ignored);
    assert_eq!(checked("0", 2), ("Not linearizable".to_owned(), vec![]));
}

#[test]
fn no_session_guarantee_is_said_to_hold_for_a_value_that_nobody_wrote() {
    let text = b"0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 2";
    let weaker = verdict(text, &ImportOptions::default()).weaker;
    assert_eq!(weaker.iter().map(|own| own.holds).collect::<Vec<_>>(), [Some(false), None]);
    assert_eq!(
        weaker[1].text,
        "The guarantees cannot be checked, because “read → 2” sees a value that nobody wrote."
    );
}

#[test]
fn a_run_says_which_requests_its_history_leaves_out() {
    let notes = |slug: &str| {
        let Ok(checked) = run(Recipe { length: 200, ..Recipe::new(slug) }) else { panic!("the link opens") };
        assert_eq!(checked.because, "No operation is recorded up to this step.", "{slug}");
        checked.notes.concat()
    };
    for slug in ["retry", "circuit-breaker", "two-phase-commit", "crdt", "anti-entropy"] {
        assert!(
            notes(slug).contains("all its requests are left out, whether you or its nodes make them"),
            "{slug}"
        );
    }
    assert!(
        notes("lock").contains("request (lock, write, unlock). Whatever nodes do by themselves is left out")
    );
    let raft = protocols::find("raft").expect("a system").meta;
    assert_eq!(left_out(raft, 3, 3), [""; 0]);
    assert_eq!(left_out(raft, 5, 3), ["Requests of other kinds than put, get, add, cas are left out: 2."]);
}
