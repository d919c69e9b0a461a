//! The speed of programs. `docs/performance.md` has the results.

use divan::Bencher;
use playground_core::recipe::Recipe;
use playground_course::lesson;
use playground_program::Program;
use playground_program::catalogue::PROGRAM_NAMES;
use playground_service::Task;
use playground_service::check::{Check, RUNS_MIN, Request, Verdict};
use playground_service::find::{self, Bounds, Find};
use playground_service::lab::Tester;
use std::path::Path;
use std::sync::atomic::{AtomicU32, Ordering};

const RAFT: &str = include_str!("../tests/programs/raft.js");
const RAFT_LAB: &str = include_str!("../../../../static/course/lab-raft.md");
const FLOOD: &str = include_str!("../../../../docs/examples/flood.js");

fn main() {
    divan::main();
}

/// Loads a source as after an edit, so that no call is cached.
fn edited(source: &str) -> &'static Program {
    static EDITS: AtomicU32 = AtomicU32::new(0);
    playground_quickjs::catalogue(&[])
        .load(&format!("{source}// {}", EDITS.fetch_add(1, Ordering::Relaxed)))
        .unwrap()
}

fn test(source: &str) -> Verdict {
    let start = Recipe::of(edited(source).entry.meta);
    let mut check = Check::start(
        playground_quickjs::catalogue(&[]),
        Request { start, runs: Some(RUNS_MIN), faults: None },
    )
    .unwrap();
    check.advance_until(|_| false);
    check.report().verdict
}

/// One call without the cache: a follower with ten log entries gets an eleventh.
#[divan::bench(sample_count = 10_000)]
fn raft_handler(bencher: Bencher) {
    let entry = r#"{"term":1,"request":{"key":0,"msg_id":1,"type":"write","value":1,"src":"client"}}"#;
    let setup = r#"{"nodes":["n1","n2","n3"],"params":{},"services":[]}"#;
    let state = format!(r#"["follower",1,"n1",[{}],10,[],{{}},{{}},{{"0":1}}]"#, [entry; 10].join(","));
    let message =
        format!(r#"{{"type":"entries","term":1,"commit":10,"after":10,"afterTerm":1,"entries":[{entry}]}}"#);
    let input = format!(r#"handle [{setup},"n2","on","entries",{state},{message},"n1",[]]"#);
    playground_quickjs::call(&format!("load {RAFT}")).unwrap();
    bencher.counter(1_u32).bench_local(|| playground_quickjs::call(&input).unwrap());
}

/// The calls of a run, with the cache and the simulator: ten writes, and then mostly heartbeats.
#[divan::bench(sample_count = 10)]
fn raft_run_with_ten_entries(bencher: Bencher) {
    const STEPS: u64 = 10_000;
    let text = format!("until there is a leader\n{}", "leader writes 0 1\nrun 100 ms\n".repeat(10));
    bencher.counter(STEPS).with_inputs(|| edited(RAFT).entry).bench_local_values(|entry| {
        let mut session = entry.open(&Recipe::of(entry.meta)).unwrap();
        playground_core::script::play_on(&mut session, &text).unwrap();
        (session.present()..STEPS).for_each(|_| assert!(session.step()));
    });
}

#[divan::bench(sample_count = 10)]
fn load_raft_and_play_500_steps() {
    let entry = edited(RAFT).entry;
    assert_eq!(entry.open(&Recipe { length: 500, ..Recipe::of(entry.meta) }).unwrap().present(), 500);
}

#[divan::bench(sample_count = 10)]
fn find_and_shorten_a_lost_broadcast() {
    assert_eq!(test(FLOOD), Verdict::Failed);
}

#[divan::bench(sample_count = 3)]
fn pass_raft() {
    assert_eq!(test(RAFT), Verdict::Passed);
}

/// Returns the file names of the Raft solutions to benchmark: the reference, one that uses `node.call`, and `$SOLUTION` if it is set.
fn raft_solutions() -> Vec<String> {
    let own = ["solution.js", "other-calls-doubling-backup.js"].map(String::from);
    own.into_iter().chain(std::env::var("SOLUTION")).collect()
}

/// Benchmarks testing the solution in `file` against all stages of the Raft lab.
#[divan::bench(args = raft_solutions(), sample_count = 1)]
fn raft_lab(bencher: Bencher, file: &str) {
    let catalogue = playground_quickjs::catalogue(&[]);
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/labs/raft");
    let source = std::fs::read_to_string(folder.join(file)).unwrap();
    let stages = lesson::check(catalogue, RAFT_LAB, &mut |_| ()).lesson.unwrap().lab.unwrap().stages;
    bencher.bench_local(|| {
        assert!(
            Tester::new(catalogue)
                .test_each(&source, &stages)
                .all(|result| result.unwrap().verdict == Verdict::Passed)
        );
    });
}

/// Benchmarks the first 64 random runs of a search, starting with an empty cache of interpreter results.
#[divan::bench(args = PROGRAM_NAMES.iter().map(|(slug, _)| *slug), sample_count = 1)]
fn random_runs(bencher: Bencher, slug: &str) {
    const RUNS: u32 = 64;
    let bounds = Bounds { runs: Some(RUNS), states: Some(0), ..Bounds::default() };
    let start = || {
        let request = find::Request::within(Recipe::new(slug), "no-errors has failed", &bounds);
        Find::start(playground_quickjs::catalogue(&[]), request).unwrap()
    };
    bencher.counter(RUNS).with_inputs(start).bench_local_values(|mut task| task.advance_until(|_| false));
}
