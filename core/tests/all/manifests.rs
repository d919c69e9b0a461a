//! Cargo silently ignores the tests of a library whose manifest turns them off, so such a library must have none.

use crate::support::core_folder;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

fn files_in(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files_in(&path) } else { vec![path] }).collect()
}

/// Returns the Rust source files of the workspace's library and binary targets that set `test = false` in `Cargo.toml`.
fn untested_sources() -> Vec<PathBuf> {
    let arguments = ["metadata", "--no-deps", "--offline", "--format-version=1"];
    let output = Command::new(env!("CARGO")).args(arguments).current_dir(core_folder()).output().unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let metadata: Value = serde_json::from_slice(&output.stdout).unwrap();
    let packages = metadata["packages"].as_array().unwrap();
    let targets = packages.iter().flat_map(|package| package["targets"].as_array().unwrap());
    let mut files = vec![];
    for target in targets.filter(|target| target["test"] == false) {
        let root = Path::new(target["src_path"].as_str().unwrap());
        if root.ends_with("lib.rs") {
            files.extend(files_in(root.parent().unwrap()));
        } else if target["kind"][0] == "bin" {
            files.push(root.to_owned());
        }
    }
    files.retain(|file| file.extension().is_some_and(|extension| extension == "rs"));
    assert!(!files.is_empty(), "no crate has `test = false`");
    files
}

#[test]
fn a_crate_whose_unit_tests_are_turned_off_has_none() {
    for file in untested_sources() {
        let source = fs::read_to_string(&file).unwrap();
        assert!(
            source.lines().all(|line| line.trim() != "#[test]"),
            "the tests in {} never run",
            file.display()
        );
    }
}
