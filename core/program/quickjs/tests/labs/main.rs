//! The built-in labs pass right programs, and fail wrong ones.

mod fixtures;
mod search;

use expect_test::expect_file;
use fixtures::{Lab, Mistake};
use playground_course::lesson::{self, Stage};
use playground_program::TEMPLATES;
use playground_program::trace::{TestFailure, Trace};
use playground_service::check::Verdict;
use playground_service::lab::{Report, Request, TestLab};
use playground_service::{Parallel, Status, Task};

/// File names of the solutions that are tested with a lab's full number of runs. The other solutions get a shorter test.
const FULLY_TESTED: [&str; 2] = ["solution.js", "other.js"];

macro_rules! labs {
    ($($name:ident)*) => {
        $(mod $name {
            #[test]
            fn the_other_correct_solutions_pass() {
                super::Lab::read(stringify!($name)).check_other_solutions();
            }

            #[test]
            fn two_solutions_pass_all_runs() {
                super::Lab::read(stringify!($name)).check_all_runs();
            }

            #[test]
            fn wrong_solutions_fail() {
                super::Lab::read(stringify!($name)).check_wrong_solutions();
            }

            #[test]
            fn the_site_has_no_solution() {
                super::Lab::read(stringify!($name)).check_published_programs();
            }
        })*
    };
}
labs!(echo unique_ids exactly_once broadcast counter register paxos raft);

impl Lab {
    /// Asserts that the `FULLY_TESTED` solutions pass every lab stage with its full number of runs.
    /// The `labs` benchmark covers all solutions, with many seeds.
    fn check_all_runs(&self) {
        for name in FULLY_TESTED {
            for result in test(&self.file(name), &self.published.stages).stages {
                assert_eq!(result.verdict, Verdict::Passed, "{name}: {}", result.sentence);
            }
        }
    }

    /// Tests the correct solutions that are not in `FULLY_TESTED`, with at most two scripted and two unscripted runs for each lab stage.
    fn check_other_solutions(&self) {
        let stages = &self.published.stages;
        let fewer = Vec::from_iter(stages.iter().map(|stage| {
            let (scripted, unscripted_runs) =
                ((stage.runs - stage.unscripted_runs).min(2), stage.unscripted_runs.min(2));
            Stage {
                runs: scripted + unscripted_runs,
                unscripted_runs,
                burst: 0,
                lag: 0,
                outage_seconds: 0,
                bounds: None,
                ..stage.clone()
            }
        }));
        assert!(self.solutions().len() >= 5);
        for name in self.solutions().into_iter().filter(|name| !FULLY_TESTED.contains(&name.as_str())) {
            for result in test(&self.file(&name), &fewer).stages {
                // So few runs may not try every kind of request.
                let is_excused = result.verdict == Verdict::Inconclusive;
                assert!(result.verdict == Verdict::Passed || is_excused, "{name}: {}", result.sentence);
            }
        }
    }

    fn check_wrong_solutions(&self) {
        let mut failures = String::new();
        for Mistake { title, stage: number, seed, source } in self.mistakes() {
            let stage = &self.published.stages[number - 1..number];
            let result = test_with_seed(&source, stage, seed).stages.remove(0);
            assert!(result.failure.is_some(), "{title}: {}", result.sentence);
            failures += &format!("{title}\n  stage {number}: {}\n", result.sentence);
            let run = result.failure.unwrap();
            let failure = Some(TestFailure::new(&run, stage[0].messages_max));
            let trace =
                Trace::of_tested_run(playground_quickjs::catalogue(&[]), &run, run.length, failure).unwrap();
            // If tracing changed a handler's result, the trace of that step would have no lines.
            assert!(
                trace.steps.iter().all(|step| step.handler.is_none() || !step.lines.is_empty()),
                "{title}"
            );
            if let Some(evidence) = trace.evidence {
                let lines = [evidence.title.clone()]
                    .into_iter()
                    .chain(evidence.lines())
                    .chain([evidence.explanation]);
                failures.extend(lines.filter(|line| !line.is_empty()).map(|line| format!("    {line}\n")));
            }
        }
        expect_file![self.folder.join("failures.txt")].assert_eq(&failures);
    }

    fn check_published_programs(&self) {
        let lesson::Lab { solution, starter, stages, .. } = &self.published;
        assert_eq!(*solution, None);
        assert!(test(starter, stages).stages.iter().all(|own| own.failure.is_some()));
        for (source, what) in TEMPLATES {
            // The tutorial's flooding passes the broadcast's first stage, which loses no message.
            let first = usize::from(source == TEMPLATES[0].0);
            assert!(!test(source, &stages[first..=first]).has_passed, "{what}");
        }
    }
}

/// Tests the program `source` against the lab `stages` with seed 1, which is the seed used for students' programs.
fn test(source: &str, stages: &[Stage]) -> Report {
    test_with_seed(source, stages, 1)
}

fn test_with_seed(source: &str, stages: &[Stage], seed: u64) -> Report {
    let mut task = TestLab::start(
        playground_quickjs::catalogue(&[]),
        Request { source: source.into(), stages: stages.to_vec(), seed },
    )
    .unwrap();
    task.advance_until(|_| false);
    task.report()
}

#[test]
fn a_test_on_several_workers_has_the_report_of_one() {
    let lab = Lab::read("exactly_once");
    let source = lab.file("solution.js").replace(r#""positions", "#, "");
    let wanted = test(&source, &lab.published.stages);
    assert!(!wanted.has_passed && wanted.stages[0].verdict == Verdict::Passed);
    let mut task = TestLab::start(
        playground_quickjs::catalogue(&[]),
        Request { source, stages: lab.published.stages, seed: 1 },
    )
    .unwrap();
    let (mut helper, mut played) =
        (TestLab::start(playground_quickjs::catalogue(&[]), task.helper_request()).unwrap(), 0);
    loop {
        let parts = task.next_parts();
        if parts.is_empty() && task.advance() == Status::Finished {
            break;
        }
        played += parts.len();
        parts.into_iter().rev().for_each(|part| task.add(helper.play(part)));
    }
    assert_eq!((task.report(), played >= 35), (wanted, true));
}

#[test]
fn a_placeholder_for_no_accepted_value_is_not_a_vote() {
    let lab = Lab::read("paxos");
    let source = lab.file("solution.js").replace("accepted: null,", "accepted: { ballot: 0, value: 0 },");
    assert!(source != lab.file("solution.js") && test(&source, &lab.published.stages[..1]).has_passed);
}
