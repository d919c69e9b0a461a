//! `quorum` answers as commit `2f9cfc85` did: see `docs/compatibility.md`.
//!
//! `recorded/` holds [transcripts](transcript) of that commit's build, and `inputs/` the files that their commands read, among them
//! copies of its lessons with links to hand in. Neither is ever edited.

mod json;
mod transcript;

use crate::support::{finish, quorum};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use transcript::Case;

/// Declares a test for each transcript.
macro_rules! transcripts {
    ($($name:ident),*) => {$(
        #[test]
        fn $name() {
            play(stringify!($name), include_str!(concat!("recorded/", stringify!($name), ".txt")));
        }
    )*};
}

transcripts! {
    catalogue, compare, completions, explore, find, grade, lesson, likelihood, linearizable, merge, replay, shrink, sweep, test
}

#[test]
fn export() {
    let folder = play("export", include_str!("recorded/export.txt"));
    let starts: [(&str, &[u8]); 4] = [
        ("stage.svg", b"<svg"),
        ("run.png", b"\x89PNG"),
        ("run.mmd", b"sequenceDiagram"),
        ("run.log", b"(?<event>"),
    ];
    for (name, start) in starts {
        assert!(fs::read(folder.join(name)).unwrap().starts_with(start), "{name}");
    }
}

/// Runs the commands of a transcript in a copy of `inputs/`, and returns that folder.
fn play(name: &str, text: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("released").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    let inputs = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/process/released/inputs");
    for file in fs::read_dir(inputs).unwrap().map(Result::unwrap) {
        fs::copy(file.path(), folder.join(file.file_name())).unwrap();
    }
    let cases = transcript::parse(text);
    assert!(!cases.is_empty(), "{name} has no command");
    let failures: Vec<_> = cases
        .iter()
        .filter_map(|case| check(case, &folder).err().map(|why| format!("quorum {}\n  {why}", case.line)))
        .collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    folder
}

/// Runs one command. The error says how its answer differs from the recorded one.
fn check(case: &Case<'_>, folder: &Path) -> Result<(), String> {
    let input = case.input_file.map(|name| fs::read(folder.join(name)).unwrap()).unwrap_or_default();
    let (status, out, errors) = finish(quorum(case.words.iter().copied()).current_dir(folder), &input);
    if let Some(name) = case.output_file {
        fs::write(folder.join(name), &out).unwrap();
    }
    if status != case.status || (status == 2 && errors.lines().count() != 1) {
        return Err(format!("status {status}, released {}; standard error: {errors}", case.status));
    }
    // Git stores the transcripts without the CR of a CSV file.
    let out = out.replace("\r\n", "\n");
    match (json_values(case.output), json_values(&out), case.output.strip_suffix("...\n")) {
        (Some(released), Some(current), _) => json::compare(&current, &released, &case.leeway),
        (None, None, Some(start)) if out.starts_with(start) && out.len() > start.len() => Ok(()),
        (None, None, None) if out == case.output => Ok(()),
        _ => Err(format!("printed:\n{out}\nreleased:\n{}", case.output)),
    }
}

/// Returns the JSON values of a text as an array; `None` if it is empty or no JSON.
fn json_values(text: &str) -> Option<Value> {
    let values = serde_json::Deserializer::from_str(text).into_iter::<Value>();
    values.collect::<Result<Vec<_>, _>>().ok().filter(|values| !values.is_empty()).map(Value::from)
}
