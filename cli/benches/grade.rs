//! The time that `quorum grade` takes for a class's Raft programs, on all cores. `SUBMISSIONS` sets the number of programs.

use divan::Bencher;
use std::fs;

const LAB: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/course/lab-raft.md");
const SOLUTION: &str = include_str!("../../tests/labs/raft/solution.js");
const FOLDER: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/raft-submissions");

fn main() {
    divan::main();
}

/// Benchmarks grading a class's Raft lab submissions in the worst case: all pass, so no test ends early,
/// and all sources differ, so no work is shared.
#[divan::bench(sample_count = 1, sample_size = 1)]
fn raft_submissions(bencher: Bencher) {
    let count: u32 =
        std::env::var("SUBMISSIONS").map_or(100, |text| text.parse().expect("SUBMISSIONS is a number"));
    _ = fs::remove_dir_all(FOLDER);
    fs::create_dir_all(FOLDER).unwrap();
    for student in 1..=count {
        fs::write(format!("{FOLDER}/student-{student}.js"), format!("// {student}\n{SOLUTION}")).unwrap();
    }
    bencher.counter(count).bench_local(|| {
        let (words, mut out) = (["grade", LAB, FOLDER, "--lab", "--seed", "48151"].map(Into::into), vec![]);
        assert_eq!(quorum_cli::run(words.into(), &mut std::io::empty(), &mut out, &mut std::io::stderr()), 0);
        let result: serde_json::Value = serde_json::from_slice(&out).unwrap();
        result["marks"]
            .as_array()
            .unwrap()
            .iter()
            .for_each(|mark| assert_eq!(mark["total"], result["points_max"]));
    });
}
