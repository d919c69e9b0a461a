//! Checks the examples in fenced code blocks.

use all_systems::tell;
use playground_core::registry::catalogue;
use playground_course::lesson;

use crate::DOCTEST_PAGES;
use crate::page::{Block, Page, check_manual};

/// Returns a message for each `run` block that does not play, or whose `>` lines differ from its output.
fn failing_runs(page: &Page) -> Vec<String> {
    let runs = page.blocks.iter().filter(|block| block.language == "run");
    runs.filter_map(|block| check_run(block).err()).map(|(line, why)| page.problem(line, &why)).collect()
}

/// Plays a block. One without `>` lines only has to play. An error has the line in the page and a message.
fn check_run(block: &Block) -> Result<(), (usize, String)> {
    let played = tell(&block.text).map_err(|error| (block.line + error.line as usize, error.text))?;
    let [written, actual] =
        [&block.text, &played].map(|text| text.lines().map(str::trim).collect::<Vec<_>>());
    if written == actual || !written.iter().any(|line| line.starts_with('>')) {
        return Ok(());
    }
    let equal_lines = written.iter().zip(&actual).take_while(|(written, actual)| written == actual).count();
    Err((block.line + equal_lines + 1, format!("the output differs; the block should be:\n{played}")))
}

/// Returns a message for each error and warning in a `lesson` block.
fn failing_lessons(page: &Page) -> Vec<String> {
    let lessons = page.blocks.iter().filter(|block| block.language == "lesson");
    let problems = lessons.flat_map(|block| {
        let found = lesson::check(playground_quickjs::catalogue(catalogue()), &block.text, &mut |_| ())
            .diagnostics
            .into_iter();
        found.map(|diagnostic| page.problem(block.line + diagnostic.line as usize, &diagnostic.text))
    });
    problems.collect()
}

/// Returns a message for each `rust` block that is not compiled as a doctest.
fn untested_rust(page: &Page) -> Vec<String> {
    if DOCTEST_PAGES.contains(&page.path.as_str()) {
        return Vec::new();
    }
    let message = "this Rust block is not tested: add the page to `doctest_pages!` in tests/docs/src/lib.rs";
    let blocks = page.blocks.iter().filter(|block| matches!(block.language.as_str(), "rust" | "rs"));
    blocks.map(|block| page.problem(block.line, message)).collect()
}

#[test]
fn every_run_in_the_manual_plays_as_written() {
    check_manual(failing_runs);
}

#[test]
fn every_lesson_in_the_manual_passes_the_check() {
    check_manual(failing_lessons);
}

#[test]
fn a_mistake_in_a_lesson_is_reported_with_its_line() {
    let text = "Text\n\n````lesson\n# Title\n\n```run\nprotocol raft\ncrash n99\n```\n````\n";
    let problems = failing_lessons(&Page::parse("a.md", text));
    assert!(problems.iter().any(|problem| problem.starts_with("a.md:8: ")), "{problems:?}");
}

#[test]
fn every_rust_block_in_the_manual_is_a_doctest() {
    check_manual(untested_rust);
}

/// Checks a page whose only block has `run` as its text, from line 4.
fn problems_of(run: &str) -> Vec<String> {
    failing_runs(&Page::parse("a.md", &format!("# Title\n\n```run\n{run}```\n")))
}

const RUN: &str = "protocol raft\nstep\n";

#[test]
fn a_run_is_accepted_with_all_of_its_output_or_none() {
    assert_eq!(problems_of(RUN), [""; 0]);
    assert_eq!(problems_of(&tell(RUN).unwrap()), [""; 0]);
}

#[test]
fn a_run_that_does_not_play_is_reported_with_its_line() {
    let run = "protocol raft\ncrash n99\n";
    assert_eq!(problems_of(run), [format!("a.md:5: {}", tell(run).unwrap_err().text)]);
}

#[test]
fn wrong_or_surplus_output_is_reported_with_the_correct_block() {
    let played = tell(RUN).unwrap();
    let report = |line: usize| [format!("a.md:{line}: the output differs; the block should be:\n{played}")];
    assert_eq!(problems_of(&format!("{RUN}> wrong\n")), report(6));
    assert_eq!(problems_of(&format!("{played}> surplus\n")), report(4 + played.lines().count()));
}

#[test]
fn a_rust_block_is_reported_unless_its_page_is_a_doctest() {
    let text = "```sh\nls\n```\n\n```rust,no_run\nloop {}\n```\n";
    assert_eq!(untested_rust(&Page::parse("README.md", text)), [""; 0]);
    let problems = untested_rust(&Page::parse("docs/a.md", text));
    assert!(matches!(&problems[..], [problem] if problem.starts_with("docs/a.md:5: ")), "{problems:?}");
}
