//! Plays every script in each protocol's `testdata` folder, and compares its output with the recorded `>` lines.
//!
//! A file may hold several runs, each starting with a `protocol` line. Files named `*_table.txt` are not scripts: other tests
//! read them.
//!
//! To update the output, run `cargo xtask generate protocols`, and review the diff.

use crate::support::protocol_folders;
use all_systems::tell;
use expect_test::expect_file;
use std::fs;
use std::path::PathBuf;

/// The scripts of every protocol, in the order of their paths.
fn scripts() -> Vec<PathBuf> {
    let folders = protocol_folders().into_iter().map(|folder| folder.join("testdata"));
    let files = folders.filter(|folder| folder.is_dir()).flat_map(|folder| fs::read_dir(folder).unwrap());
    let mut files: Vec<PathBuf> = files.map(|file| file.unwrap().path()).collect();
    files.retain(|file| !file.to_string_lossy().ends_with("_table.txt"));
    files.sort();
    files
}

/// Splits a script file into one script per `protocol` line. Any lines before the first such line belong to the first script.
fn runs(text: &str) -> Vec<String> {
    let mut runs = vec![String::new()];
    for line in text.lines() {
        let has_run = runs.last().is_some_and(|run| run.lines().any(|line| line.starts_with("protocol ")));
        if line.starts_with("protocol ") && has_run {
            runs.push(String::new());
        }
        *runs.last_mut().unwrap() += &format!("{line}\n");
    }
    runs
}

#[test]
fn every_script_is_played_as_it_is_written() {
    let files = scripts();
    assert!(files.len() > 40, "only {} scripts were found", files.len());
    for file in files {
        let text = fs::read_to_string(&file).unwrap();
        let mut played = String::new();
        for run in runs(&text) {
            let before = played.lines().count();
            let told = tell(&run)
                .unwrap_or_else(|error| panic!("{}, {before} lines before: {error}", file.display()));
            played += &told;
        }
        expect_file![file].assert_eq(&played);
    }
}
