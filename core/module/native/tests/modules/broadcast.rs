//! Whole tests of the example in `web/example-module`.

use crate::{challenge, with_test};
use expect_test::expect;
use playground_maelstrom::check::Verdict;
use playground_maelstrom::harness::Options;
use playground_module::{Case, Run, Shortened};
use playground_recording::{Nemesis, file};
use std::process::Command;
use std::sync::LazyLock;

pub(crate) static EXAMPLE: LazyLock<Vec<u8>> = LazyLock::new(|| {
    let path = format!("{}/example-{}.wasm", env!("CARGO_TARGET_TMPDIR"), std::process::id());
    let mut rustc = Command::new("rustc");
    rustc.current_dir("../../..").args(["@web/example-module/rustc-arguments", "-o", &path]);
    assert!(rustc.status().unwrap().success());
    std::fs::read(path).unwrap()
});

/// A serialised `Case` in format version 1, as users' files hold it.
const CASE: &str = r#"{"version":1,"workload":"broadcast","seed":1,"nodes":[0,3],"time_limit_us":400000,"script":{
    "operations":[{"number":48,"start_us":200000,"node":1,"client":0}],
    "faults":[{"kind":{"Partition":[[0,1]]},"start_us":100000,"end_us":300000}]}}"#;

fn run(options: &Options, arguments: &str, seed: u64) -> Run {
    with_test(&EXAMPLE, options, arguments, async |test| test.run_seed(seed).await).unwrap()
}

fn shorten(options: &Options) -> Option<Shortened> {
    with_test(&EXAMPLE, options, "", async |test| Ok(test.shorten(&test.run_seed(1).await?, &|_| {}).await))
        .unwrap()
}

fn play(case: &str, arguments: &str) -> Result<Run, String> {
    with_test(&EXAMPLE, &challenge("3c"), arguments, async |test| {
        test.run_case(&Case::from_json(case)?).await
    })
}

fn with_faults(id: &str, nemeses: &[Nemesis]) -> Options {
    let mut options = challenge(id);
    (options.setup.challenge, options.setup.nemeses) = (None, nemeses.into());
    options
}

#[test]
fn a_seed_repeats_the_run_under_all_faults() {
    let [first, again, other] =
        [1, 1, 2].map(|seed| run(&with_faults("3c", &Nemesis::ALL), "retry durable", seed));
    assert!(first.is_valid() && other.is_valid());
    assert!(first.recording == again.recording && first.recording.messages != other.recording.messages);
    let mut bytes = vec![];
    file::write(&first.recording, &mut bytes).unwrap();
    assert!(file::read(&bytes).unwrap() == first.recording);
}

#[test]
fn files_survive_a_crash_and_memory_does_not() {
    let verdicts = ["durable", ""]
        .map(|arguments| run(&with_faults("3a", &[Nemesis::Crash]), arguments, 1).report.verdict);
    assert_eq!(verdicts, [Verdict::Valid, Verdict::Invalid]);
}

#[test]
fn a_failure_is_shortened_to_a_case_that_the_repaired_program_passes() {
    let Shortened { case, run, sentence } = shorten(&challenge("3c")).unwrap();
    expect![[r#"
        Its 205 operations, 2 faults and 5 nodes were shortened to 1 operation, 1 fault and 2 nodes.
        n0 acknowledged 30 at 0.219 s; n1 never got it; the only message to n1 was lost in the partition.
        {"version":3,"workload":"broadcast","seed":1,"nodes":[1,2],"time_limit_us":400000,"script":{"operations":[{"number":48,"start_us":200000,"node":0,"client":0}],"faults":[{"kind":{"Partition":[[1,0]]},"start_us":100000,"end_us":300000}]},"unevenness":null,"service_rules":"maelstrom"}
    "#]].assert_eq(&format!("{sentence}\n{}\n{}", run.report.findings[0].sentence, case.to_json()));
    assert!(play(&case.to_json(), "").unwrap().recording == run.recording);
    assert!(play(&case.to_json(), "retry").unwrap().is_valid());
}

#[test]
fn faults_that_a_failure_does_not_need_are_removed() {
    let Shortened { run, .. } =
        shorten(&with_faults("3c", &[Nemesis::Crash, Nemesis::Pause, Nemesis::Duplicate])).unwrap();
    assert_eq!(Vec::from_iter(run.recording.faults.iter().map(|own| own.kind.nemesis())), [Nemesis::Crash]);
    assert!(shorten(&challenge("3b")).is_none());
}

#[test]
fn a_stored_case_plays_unless_it_does_not_fit_the_test() {
    assert_eq!(play(&format!("\u{feff}{CASE}\r\n"), "").unwrap().report.findings[0].kind, "lost-value");
    let errors = [
        (r#""version":1"#, r#""version":4"#),
        ("broadcast", "echo"),
        ("[0,3]", "[]"),
        ("400000", "99000000"),
        (r#""client":0"#, r#""client":1"#),
        ("[[0,1]]", "[[0,2]]"),
        ("Partition", "OneWay"),
        ("300000", "-1"),
    ];
    expect![[r#"
        it has version 4: wanted 1 to 3
        the case has the workload echo: give the options of the test that found it
        the case has 0 nodes: give the options of the test that found it
        the case has a longer time limit: give the options of the test that found it
        the case has an operation 48 that is out of order, too late, or at an unknown client: give the options of the test that found it
        the case has a fault “partition” that this test cannot have: give the options of the test that found it
        the case has a fault “one-way” that this test cannot have: give the options of the test that found it
        invalid value: integer `-1`, expected u64 at line 3 column 73"#]]
        .assert_eq(&errors.map(|(old, new)| play(&CASE.replace(old, new), "").err().unwrap()).join("\n"));
}
