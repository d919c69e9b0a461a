//! Checks that the repository paths in code spans exist.

use std::fs;

use crate::page::{Page, check_manual, root};

/// A path is checked up to the first segment that contains one of these.
const PLACEHOLDERS: [&str; 7] = ["*", "{", "<", "…", "...", "NAME", "SLUG"];

/// Returns a message for each code span that begins with a top-level folder and names a path that does not exist.
fn missing_paths(page: &Page) -> Vec<String> {
    let folders = top_level_folders();
    let check = |(line, span): &(usize, String)| {
        // Arguments, a line number, an item or an anchor may follow the path.
        let path = span.split([' ', ':', '#']).next()?;
        let (folder, _) = path.split_once('/')?;
        let is_literal = |segment: &&str| !PLACEHOLDERS.iter().any(|mark| segment.contains(mark));
        let literal = path.split('/').take_while(is_literal).collect::<Vec<_>>().join("/");
        let is_missing = folders.iter().any(|name| name == folder) && !root().join(&literal).exists();
        is_missing.then(|| page.problem(*line, &format!("{literal} does not exist")))
    };
    page.code_spans.iter().filter_map(check).collect()
}

/// Returns the names of the top-level folders that are under version control. The others depend on what has been built.
fn top_level_folders() -> Vec<String> {
    let gitignore = fs::read_to_string(root().join(".gitignore")).unwrap();
    let is_ignored =
        |name: &str| name == ".git" || gitignore.lines().any(|line| line.trim_matches('/') == name);
    let folders = fs::read_dir(root()).unwrap().map(Result::unwrap).filter(|entry| entry.path().is_dir());
    folders.map(|entry| entry.file_name().display().to_string()).filter(|name| !is_ignored(name)).collect()
}

#[test]
fn every_path_in_the_manual_exists() {
    check_manual(missing_paths);
}

#[test]
fn existing_paths_patterns_and_build_output_are_accepted() {
    let text =
        "`core/src/` `core/src/lib.rs:3` `docs/*.md` `core/protocols/NAME/mod.rs` `target/none` `a/b` `core`";
    assert_eq!(missing_paths(&Page::parse("a.md", text)), [""; 0]);
}

#[test]
fn a_missing_path_is_reported_with_its_line() {
    let page = Page::parse("docs/a.md", "`core/src/none.rs`\n\n| a |\n|---|\n| `tests/none/*.rs` |\n");
    let expected = ["docs/a.md:1: core/src/none.rs does not exist", "docs/a.md:5: tests/none does not exist"];
    assert_eq!(missing_paths(&page), expected);
}
