//! The built-in labs, against the programs in `tests/labs/NAME/`.
//!
//! | file | holds |
//! |---|---|
//! | `solution.js` | the reference solution |
//! | `other*.js` | correct solutions of other designs |
//! | `mistakes.txt` | wrong solutions: each a line `## TITLE`, the `stage:` that catches it, and edits of the reference or of a `file:` |
//! | `failures.txt` | what the student is told about each, with the evidence; `UPDATE_EXPECT=1` writes it |
//!
//! In an edit, the lines that begin with `+` replace those that begin with `-`. Indentation does not count.

use expect_test::expect_file;
use playground_course::lesson::{self, Stage};
use playground_program::TEMPLATES;
use playground_program::trace::Trace;
use playground_service::check::Verdict;
use playground_service::lab::{Report, Request, TestLab};
use playground_service::{Parallel, Status, Task};
use std::fs::{read_dir, read_to_string};
use std::path::{Path, PathBuf};

const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");

macro_rules! labs {
    ($($name:ident)*) => {
        $(mod $name {
            #[test]
            fn correct_solutions_pass() {
                super::Lab::read(stringify!($name)).check_correct_solutions();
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

struct Lab {
    published: lesson::Lab,
    folder: PathBuf,
}

impl Lab {
    fn read(name: &str) -> Self {
        let name = name.replace('_', "-");
        let markdown = read_to_string(format!("{ROOT}/static/course/lab-{name}.md")).unwrap();
        let checked = lesson::check(playground_quickjs::catalogue(&[]), &markdown, &mut |_| ());
        assert_eq!(checked.diagnostics, []);
        Self {
            published: checked.lesson.unwrap().lab.unwrap(),
            folder: Path::new(ROOT).join("tests/labs").join(name),
        }
    }

    fn file(&self, name: &str) -> String {
        read_to_string(self.folder.join(name)).unwrap().replace("\r\n", "\n")
    }

    fn check_correct_solutions(&self) {
        let names =
            read_dir(&self.folder).unwrap().map(|own| own.unwrap().file_name().into_string().unwrap());
        for name in names.filter(|name| name.starts_with("other")).chain(["solution.js".into()]) {
            for result in test(&self.file(&name), &self.published.stages).stages {
                assert_eq!(result.verdict, Verdict::Passed, "{name}: {}", result.sentence);
            }
        }
    }

    fn check_wrong_solutions(&self) {
        let mut failures = String::new();
        for mistake in format!("\n{}", self.file("mistakes.txt")).split("\n## ").skip(1) {
            let value = |key| mistake.lines().find_map(|line| line.strip_prefix(key));
            let (title, number) = (value("").unwrap(), value("stage: ").unwrap().parse::<usize>().unwrap());
            let source = edited(&self.file(value("file: ").unwrap_or("solution.js")), mistake);
            let result = test(&source, &self.published.stages[number - 1..number]).stages.remove(0);
            assert!(result.failure.is_some(), "{title}: {}", result.sentence);
            failures += &format!("{title}\n  stage {number}: {}\n", result.sentence);
            let run = result.failure.unwrap();
            let trace = Trace::of(playground_quickjs::catalogue(&[]), &run, run.length).unwrap();
            // A traced handler with another result would have no lines.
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

fn test(source: &str, stages: &[Stage]) -> Report {
    playground_quickjs::install();
    let mut task = TestLab::start(
        playground_quickjs::catalogue(&[]),
        Request { source: source.into(), stages: stages.to_vec(), seed: 1 },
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

fn edited(source: &str, edits: &str) -> String {
    let lines_after = |sign: &str, text: &str| {
        Vec::from_iter(text.lines().filter_map(|line| line.strip_prefix(sign)).map(str::trim_start))
            .join("\n")
    };
    edits.trim_end().split("\n\n").filter(|edit| !lines_after("-", edit).is_empty()).fold(
        lines_after("", source),
        |source, edit| {
            let old = lines_after("-", edit);
            assert_eq!(source.matches(&old).count(), 1, "{edit}");
            source.replace(&old, &lines_after("+", edit))
        },
    )
}
