//! Checks that neither the top-level modules nor the components have an import cycle: each may import only those before it in its list.

use std::fs;
use std::path::{Path, PathBuf};

const LAYERS: [&str; 9] =
    ["parts", "protocols", "ui", "playback", "navigation", "worker", "state", "components", "app"];

const COMPONENTS: &[&str] = &[
    "manual",
    "destination",
    "backup",
    "commands",
    "draft",
    "highlight",
    "mark_shape",
    "panel",
    "lazy",
    "question",
    "step_slider",
    "verdict_icon",
    "charts",
    "cycle",
    "figures",
    "narration",
    "controls",
    "actions",
    "stage",
    "large_cluster",
    "pair",
    "slide_picture",
    "exercise",
    "prose",
    "slide_text",
    "inspector",
    "keyboard",
    "help",
    "tools",
    "exercise_page",
    "slides_export",
    "spacetime",
    "course",
    "speaker_notes",
    "join",
    "search",
    "catalogue",
    "site_header",
    "recording",
    "page",
];

fn source_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("src")
}

/// Returns the Rust files of a module, each with the number of `super::` that lead from it to the module's parent.
fn files_of(module: &Path, depth: usize) -> Vec<(PathBuf, usize)> {
    let Ok(entries) = fs::read_dir(module) else { return vec![(module.with_extension("rs"), depth)] };
    let paths = entries.map(|entry| entry.unwrap().path());
    let files =
        paths.filter(|path| path.extension().is_none_or(|extension| extension == "rs")).flat_map(|path| {
            if path.ends_with("mod.rs") { vec![(path, depth)] } else { files_of(&path, depth + 1) }
        });
    files.collect()
}

/// Returns the first segment after `parent` of each path in `source`, also where `depth` times `super::` stands for `parent`.
/// A group, `crate::{…}`, gives an empty one.
fn imports_from<'a>(parent: &str, source: &'a str, depth: usize) -> Vec<&'a str> {
    let by_super = "super::".repeat(depth);
    let code = source.lines().filter(|line| !line.trim_start().starts_with("//"));
    let paths = code.flat_map(|line| line.split(parent).skip(1).chain(line.split(&by_super).skip(1)));
    let segments =
        paths.filter_map(|path| path.split(|c: char| !c.is_alphanumeric() && c != '_' && c != '*').next());
    // `use super::*` is how a file's test module imports that file.
    segments.filter(|segment| *segment != "*").collect()
}

/// Asserts that `layers` are all the modules that `parent_file` declares, and that each imports only those before it.
fn assert_layered(parent: &str, parent_file: &str, layers: &[&str]) {
    let parent_file = source_folder().join(parent_file);
    for (index, layer) in layers.iter().enumerate() {
        for (file, depth) in files_of(&parent_file.with_file_name(layer), 1) {
            for import in imports_from(parent, &fs::read_to_string(&file).unwrap(), depth) {
                assert!(layers[..=index].contains(&import), "{} imports `{parent}{import}`", file.display());
            }
        }
    }
    let source = fs::read_to_string(&parent_file).unwrap();
    let declared = source
        .lines()
        .filter_map(|line| line.trim_start_matches("pub ").strip_prefix("mod ")?.strip_suffix(';'));
    let mut layers = layers.to_vec();
    layers.sort_unstable();
    assert_eq!(declared.filter(|module| *module != "layers").collect::<Vec<_>>(), layers);
}

#[test]
fn each_module_imports_only_lower_layers() {
    assert_layered("crate::", "lib.rs", &LAYERS);
}

#[test]
fn each_component_imports_only_lower_components() {
    assert_layered("crate::components::", "components/mod.rs", COMPONENTS);
}

#[test]
fn imports_are_found_by_crate_and_by_super() {
    let source = "use crate::app::App;\n// crate::ui\nuse super::sibling;\nlet x = super::super::state::f();\nuse crate::{a, b};";
    assert_eq!(imports_from("crate::", source, 2), ["app", "state", ""]);
}
