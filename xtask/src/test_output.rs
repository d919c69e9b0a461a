//! Counts the results in the output of libtest, whose format wasm-bindgen's test runner imitates.

use std::time::Duration;

/// The results of one or more test programs.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct TestResults {
    /// Number of tests that passed.
    pub(crate) passed: u64,
    /// Number of tests that failed.
    pub(crate) failed: u64,
    /// The names of the failed tests, as far as they were printed.
    pub(crate) failures: Vec<String>,
    /// For each panic, its place and the first line of its message.
    pub(crate) panics: Vec<String>,
    /// The duration and name of each test whose duration appears in the output.
    pub(crate) times: Vec<(Duration, String)>,
}

impl TestResults {
    /// Reads the output of `cargo test`.
    pub(crate) fn parse(output: &str) -> Self {
        let mut results = Self::default();
        // The last test of a program that has not printed its summary yet.
        let mut last_test = None;
        let mut lines = output.lines().peekable();
        while let Some(line) = lines.next() {
            if line.starts_with("thread '") && line.contains(" panicked at ") {
                results.panics.push(format!("{line} {}", lines.peek().unwrap_or(&"")));
            } else if line.starts_with("running ") {
                results.add_abort(last_test.take());
            } else if let Some(summary) = line.strip_prefix("test result: ") {
                results.passed += number_before(summary, " passed");
                results.failed += number_before(summary, " failed");
                last_test = None;
            } else if let Some((name, verdict)) =
                line.strip_prefix("test ").and_then(|rest| rest.split_once(" ... "))
            {
                last_test = Some(name);
                results.times.extend(time_of(verdict).map(|time| (time, name.to_owned())));
                // wasm-bindgen's runner prints `FAIL`, libtest `FAILED`.
                if verdict.starts_with("FAIL") {
                    results.failures.push(name.to_owned());
                }
            }
        }
        results.add_abort(last_test);
        results
    }

    /// Counts a test as failed if its program ended without a summary, as it does after a panic on wasm.
    fn add_abort(&mut self, last_test: Option<&str>) {
        if let Some(name) = last_test {
            self.failed += 1;
            self.failures.push(format!("{name} (and ended its program)"));
        }
    }
}

/// Returns a test's duration from the end of its output line, such as `ok <0.019s>`.
fn time_of(verdict: &str) -> Option<Duration> {
    Duration::try_from_secs_f64(verdict.split_once('<')?.1.strip_suffix("s>")?.parse().ok()?).ok()
}

fn number_before(text: &str, word: &str) -> u64 {
    let before = text.split_once(word).map_or("", |(before, _)| before);
    before.rsplit(|c: char| !c.is_ascii_digit()).next().and_then(|digits| digits.parse().ok()).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(lines: &[&str]) -> TestResults {
        TestResults::parse(&lines.join("\n"))
    }

    #[test]
    fn results_of_several_programs_add_up() {
        let results = parse(&[
            "running 2 tests",
            "test log::tests::a_gap_is_refused ... ok <1.500s>",
            "test log::tests::a_gap_is_filled ... FAILED",
            "test result: FAILED. 1 passed; 1 failed; 0 ignored; 0 measured; 0 filtered out; finished in 0.00s",
            "running 12 tests",
            "test result: ok. 12 passed; 0 failed; 3 ignored; 0 measured; 0 filtered out; finished in 0.00s",
        ]);
        assert_eq!((results.passed, results.failed), (13, 1));
        assert_eq!(results.times, [(Duration::from_millis(1500), "log::tests::a_gap_is_refused".into())]);
        assert_eq!(results.failures, ["log::tests::a_gap_is_filled"]);
    }

    #[test]
    fn a_panic_is_kept_with_the_first_line_of_its_message() {
        let results = parse(&["", "thread 'a' (7) panicked at a.rs:3:9:", "3 is not 4", "stack backtrace:"]);
        assert_eq!(results.panics, ["thread 'a' (7) panicked at a.rs:3:9: 3 is not 4"]);
    }

    #[test]
    fn a_program_that_ends_in_the_middle_of_a_test_has_failed_it() {
        let trap = ["running 2 tests", "test first ... ok", "test second ... "];
        let next = ["running 1 test", "test third ... ok", "test result: ok. 1 passed; 0 failed; 0 ignored"];
        let failures = ["second (and ended its program)"];
        assert_eq!(parse(&trap).failures, failures);
        let results = parse(&[&trap[..], &next[..]].concat());
        assert_eq!((results.passed, results.failed), (1, 1));
        assert_eq!(results.failures, failures);
    }
}
