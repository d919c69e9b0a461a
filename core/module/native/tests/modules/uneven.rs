//! Uneven timing. With the argument `mailbox`, the example loses gossip only when a node falls behind its peer.

use crate::broadcast::EXAMPLE;
use crate::with_test;
use playground_maelstrom::harness::Options;
use playground_module::{Case, Shortened};
use playground_recording::Workload;

fn options() -> Options {
    Options { rate: 1_000.0, time_limit_us: 400_000, ..Options::new(Workload::Broadcast, Some(2)) }
}

fn passes(arguments: &str, seed: u64) -> bool {
    with_test(&EXAMPLE, &options(), arguments, async |test| test.run_seed(seed).await).unwrap().is_valid()
}

#[test]
fn only_an_uneven_seed_finds_the_race_and_the_right_program_passes() {
    assert_eq!([1, 2].map(|seed| passes("mailbox", seed)), [true, false]);
    assert_eq!([2, 3].map(|seed| passes("", seed)), [true, true]);
}

#[test]
fn a_case_keeps_the_delays_that_its_failure_needs_and_version_1_has_none() {
    with_test(&EXAMPLE, &options(), "mailbox", async |test| {
        let Shortened { case, run, sentence } =
            test.shorten(&test.run_seed(2).await?, &|_| {}).await.unwrap();
        assert!(sentence.contains("does not fail in this way with even timing"), "{sentence}");
        let json = case.to_json();
        assert!(test.run_case(&Case::from_json(&json)?).await?.recording == run.recording);

        let (start, _) = json.split_once(r#","unevenness""#).unwrap();
        let old = start.replace(r#""version":3"#, r#""version":1"#) + "}";
        assert!(test.run_case(&Case::from_json(&old)?).await?.is_valid());

        let (start, _) = json.split_once(r#","service_rules""#).unwrap();
        let old = Case::from_json(&(start.replace(r#""version":3"#, r#""version":2"#) + "}"))?;
        assert!(old.to_json().contains(r#""service_rules":"stricter""#));
        assert!(test.run_case(&old).await?.recording == run.recording);

        let edited = json.replace(r#""turn_operations":40"#, r#""turn_operations":0"#);
        assert_eq!(Case::from_json(&edited).unwrap_err(), "it has a timing that no test can have");
        Ok(())
    })
    .unwrap();
}

#[test]
fn delays_that_a_failure_does_not_need_are_removed() {
    let mut options = crate::challenge("3c");
    options.nemesis_interval_us = 2_000_000;
    let shortened = with_test(&EXAMPLE, &options, "", async |test| {
        Ok(test.shorten(&test.run_seed(2).await?, &|_| {}).await)
    });
    let Shortened { case, sentence, .. } = shortened.unwrap().unwrap();
    assert!(case.to_json().contains(r#""unevenness":null"#) && !sentence.contains("timing"), "{sentence}");
}

#[test]
fn the_nodes_answer_init_together_under_every_third_seed() {
    let is_together = |seed| {
        let run = with_test(&EXAMPLE, &options(), "", async |test| test.run_seed(seed).await).unwrap();
        let replies = run.recording.messages.iter().filter(|own| own.body.contains("init_ok"));
        replies.map(|own| own.sent_us).max().unwrap() < 1_000
    };
    assert_eq!([2, 3].map(is_together), [false, true]);
}
