//! Lists the state that outlives a run. Nothing that one program, lesson or run does may change the result of another, so each
//! `static` that can change needs a reason why it cannot change a result.

use crate::support::core_folder;
use std::fs;
use std::path::Path;

/// The file and the name of each such `static`, and the reason.
const STATE: &[(&str, &str, &str)] = &[
    ("cli/src/confinement/mod.rs", "EXECUTABLE", "It only decides in which process the interpreter runs."),
    (
        "cli/src/confinement/mod.rs",
        "PROCESS",
        "A load replaces its instance, and another program gets a new process.",
    ),
    ("cli/src/protocols.rs", "PROGRAMS", PROGRAMS),
    (
        "cli/src/work.rs",
        "IS_INTERRUPTED",
        "Only Ctrl-C sets it, and interrupted work says that it was stopped.",
    ),
    (
        "core/program/quickjs/src/lib.rs",
        "INSTANCE",
        "A load replaces it, and a call that fails is repeated in a new one.",
    ),
    ("core/program/quickjs/src/lib.rs", "PROGRAMS", PROGRAMS),
    (
        "core/program/src/cache.rs",
        "CACHE",
        "A call is a pure function of the key, so a miss only repeats the call.",
    ),
    ("core/program/src/call.rs", "CURRENT", "It only tells whether the program must be loaded again."),
    (
        "core/program/src/call.rs",
        "LAST_SEEN",
        "It mirrors what the interpreter holds, so the program sees the same input. A load empties both.",
    ),
    ("core/program/src/meter.rs", "GAUGE", METER),
    ("core/program/src/meter.rs", "SHOULD_STOP", METER),
    ("core/program/src/meter.rs", "WORK", METER),
    ("core/protocols/byzantine/src/pbft/signing.rs", "SIGNATURES", SIGNING),
    ("core/protocols/byzantine/src/pbft/signing.rs", "VERDICTS", SIGNING),
    (
        "core/service/src/sweep/unbounded.rs",
        "INTERNED",
        "It returns a list equal to the one given, and has no limit.",
    ),
    (
        "web/interpreter/src/lib.rs",
        "ENTRY_POINT",
        "A load replaces its instance, and a call that fails is repeated in a new one.",
    ),
    ("web/npm/src/protocols.rs", "PROGRAMS", PROGRAMS),
    (
        "web/src/components/course/marking/state.rs",
        "KEPT",
        "It holds what the marker has entered, which is the input of grading.",
    ),
    (
        "web/src/components/exercise_page/sheet.rs",
        "HAS_SHOWN",
        "It only chooses which of the user's texts the page opens with.",
    ),
    ("web/src/components/lazy.rs", "COMPONENTS", PARTS),
    ("web/src/navigation/embed/height.rs", "WIDTH_AND_TALLEST", "It only sets the height of the frame."),
    ("web/src/parts.rs", "MISSING", PARTS),
    (
        "web/src/playback/lesson/store.rs",
        "UNSAVED",
        "It stands in for the browser's storage, and no run reads it.",
    ),
    ("web/src/protocols/listing.rs", "LISTED", "It is set once, when the page or the worker starts."),
    ("web/src/protocols/mod.rs", "LOADED", PARTS),
    ("web/src/protocols/mod.rs", "PROGRAMS", PROGRAMS),
    ("web/src/protocols/mod.rs", "PROGRAM_CODE", PARTS),
    ("web/src/state/run/controller/on_demand.rs", "LESSON_CODE", PARTS),
    ("web/src/state/run/controller/on_demand.rs", "SLIDE_CODE", PARTS),
    ("web/src/ui/text.rs", "DECODER", PARTS),
    ("web/src/worker/jobs/mod.rs", "STARTS", PARTS),
    ("web/src/worker/start.rs", "ON_PANIC", "It only reports a panic."),
    ("web/src/worker/start.rs", "START_SERVER", PARTS),
];
const PARTS: &str =
    "It records which code of this build has loaded, and whatever needs that code waits for it.";
const PROGRAMS: &str =
    "The key is a slug, and there is no limit. A program's own tables return what they were given.";
const SIGNING: &str = "The result is a pure function of the key, so a miss only repeats the computation.";
const METER: &str =
    "A test that has a limit on its work runs on a new thread, after its program has been loaded.";

/// The parts of a type's name that show that its value can change. A `LazyLock` alone always computes the same value.
const MUTABLE_TYPES: [&str; 6] = ["Atomic", "Cell", "Mutex", "OnceLock", "Programs", "RwLock"];
/// The folders that hold no code of the product.
const SKIPPED_FOLDERS: [&str; 4] = ["benches", "node_modules", "target", "tests"];

/// Returns the name of each `static` in `source` that can change.
fn mutable_statics(source: &str) -> Vec<&str> {
    let starts = source.match_indices("static ").filter(|(at, _)| !source[..*at].ends_with('\''));
    let declarations =
        starts.filter_map(|(at, keyword)| source[at + keyword.len()..].split_once('=')?.0.split_once(':'));
    let is_name = |name: &str| name.chars().all(|letter| matches!(letter, 'A'..='Z' | '0'..='9' | '_'));
    declarations
        .filter(|(name, kind)| is_name(name) && MUTABLE_TYPES.iter().any(|own| kind.contains(own)))
        .map(|(name, _)| name)
        .collect()
}

/// Adds the mutable statics of the Rust files at `path`, which is relative to `root`.
fn collect(root: &Path, path: &str, found: &mut Vec<String>) {
    if path.ends_with(".rs") {
        let source = fs::read_to_string(root.join(path)).unwrap();
        found.extend(mutable_statics(&source).into_iter().map(|name| format!("{path} {name}")));
    } else if let Ok(entries) = fs::read_dir(root.join(path)) {
        let names = entries.map(|entry| entry.unwrap().file_name().into_string().unwrap());
        for name in names.filter(|name| !SKIPPED_FOLDERS.contains(&name.as_str())) {
            collect(root, &format!("{path}/{name}"), found);
        }
    }
}

#[test]
fn each_static_that_can_change_has_a_reason_why_it_changes_no_result() {
    let mut found = vec![];
    for folder in ["cli", "core", "web"] {
        collect(core_folder().parent().unwrap(), folder, &mut found);
    }
    found.sort();
    let listed = Vec::from_iter(STATE.iter().map(|(file, name, _)| format!("{file} {name}")));
    assert_eq!(found, listed, "keep the data with its program or its run, or else give a reason in STATE");
}
