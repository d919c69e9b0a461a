//! The folders of `core/engine/src` are layers: each imports only those before it in [`LAYERS`], so there is no cycle between them.

use crate::support::{core_folder, protocol_folders};
use std::fs;
use std::path::{Path, PathBuf};

const LAYERS: [&str; 13] = [
    "base", "history", "view", "spec", "kernel", "run", "stored", "language", "protocol", "world", "toolkit",
    "checker", "entry",
];

/// The layer of each name that `lib.rs` exports besides the layers themselves: for a module of several layers, the highest.
const EXPORTS: [(&str, &[&str]); 8] = [
    ("base", &["action", "fingerprint", "id", "regions", "text", "time", "value", "words"]),
    ("history", &["linearizability"]),
    ("spec", &["messages", "params", "rule", "rules"]),
    ("kernel", &["trace"]),
    ("run", &["measure", "measures", "param", "scenarios", "session", "tour", "tour_steps"]),
    ("stored", &["recipe"]),
    ("language", &["scenario"]),
    ("protocol", &["parts", "prelude", "properties", "timers"]),
];

fn source_folder() -> PathBuf {
    core_folder().join("engine/src")
}

/// Returns the Rust files of a folder, each with the number of `super::` that lead from it to the crate's root.
fn files_of(folder: &Path, depth: usize) -> Vec<(PathBuf, usize)> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let files = paths.flat_map(|path| match path.file_name().unwrap().to_str().unwrap() {
        _ if path.is_dir() => files_of(&path, depth + 1),
        "mod.rs" => vec![(path, depth)],
        name if name.ends_with(".rs") && !name.ends_with("tests.rs") => vec![(path, depth + 1)],
        _ => vec![],
    });
    files.collect()
}

/// Returns the first segment of each path in `source` that starts at the crate's root.
///
/// Comments and the test module are left out. So are macro bodies (`$crate::`), which expand in the layer that calls them.
fn root_imports(source: &str, depth: usize) -> Vec<String> {
    let opens_test_module = |line: &str| line.starts_with("mod ") && line.ends_with("tests {");
    let lines = source.lines().take_while(|line| !opens_test_module(line)).map(str::trim_start);
    let lines = lines.filter(|line| !line.starts_with("//"));
    let code = lines.collect::<Vec<_>>().join("\n");
    let code =
        code.replace("$crate::", "").replace("super::$", "").replace(&"super::".repeat(depth), "crate::");
    let first_segment = |path: &str| -> String {
        path.trim_start().chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect()
    };
    let paths = code.split("crate::").skip(1).flat_map(|path| match path.strip_prefix('{') {
        Some(group) => group.split("};").next().unwrap().split(',').collect(),
        None => vec![path],
    });
    paths.filter(|path| !path.trim().is_empty()).map(first_segment).collect()
}

/// Returns the position in [`LAYERS`] of the layer that a name at the crate's root belongs to.
fn layer_of(name: &str) -> Option<usize> {
    let layer = EXPORTS.iter().find(|(_, names)| names.contains(&name)).map_or(name, |(layer, _)| layer);
    LAYERS.iter().position(|known| *known == layer)
}

#[test]
fn each_layer_imports_only_lower_layers() {
    let mut violations = vec![];
    for (index, layer) in LAYERS.into_iter().enumerate() {
        for (file, depth) in files_of(&source_folder().join(layer), 1) {
            let imports = root_imports(&fs::read_to_string(&file).unwrap(), depth).into_iter();
            let upward = imports.filter(|import| layer_of(import).is_none_or(|found| found > index));
            violations.extend(upward.map(|import| format!("{} imports `crate::{import}`", file.display())));
        }
    }
    assert_eq!(violations, [""; 0]);
}

#[test]
fn no_protocol_imports_another_or_an_internal_item_of_the_engine() {
    for folder in protocol_folders() {
        let own = folder.file_name().unwrap().to_str().unwrap();
        for (file, depth) in files_of(&folder, 1) {
            let source = fs::read_to_string(&file).unwrap();
            for import in root_imports(&source, depth) {
                assert_eq!(import, own, "{} imports another protocol", file.display());
            }
            assert!(
                !source.contains("playground_engine::internal"),
                "{} uses an internal item",
                file.display()
            );
        }
    }
}

#[test]
fn every_folder_is_a_layer() {
    let entries = fs::read_dir(source_folder()).unwrap().map(|entry| entry.unwrap().file_name());
    let mut found: Vec<_> = entries.map(|name| name.into_string().unwrap()).collect();
    let mut expected = [&LAYERS[..], &["lib.rs", "mutation.rs"]].concat();
    found.sort();
    expected.sort_unstable();
    assert_eq!(found, expected);
}

#[test]
fn imports_are_found_by_crate_by_super_and_in_groups() {
    let source = "use crate::run::Meta;\n// crate::view\nuse super::sibling;\nlet x = super::super::world::f();\n\
        use crate::{words, checker::Bounds};\n$crate::tour::nothing\n#[cfg(test)]\nmod tests {\nuse crate::registry;";
    assert_eq!(root_imports(source, 2), ["run", "world", "words", "checker"]);
    assert_eq!([layer_of("words"), layer_of("run"), layer_of("script")], [Some(0), Some(5), None]);
}
