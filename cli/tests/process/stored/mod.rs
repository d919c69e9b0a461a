//! Data that users have stored opens whole and keeps its marks: see `docs/compatibility.md`.
//!
//! `inputs/` holds that data: run texts, lessons with links to hand in, programs, labs, histories, recordings and cases. Its files are
//! never edited. `recorded/` holds [transcripts](transcript) of the commands that read them.

mod transcript;

use crate::support::Folder;
use playground_recording::{EndpointId, FaultKind, file};
use std::fs;
use std::path::Path;
use std::process::Command;

/// Declares a test for each transcript.
macro_rules! transcripts {
    ($($name:ident),*) => {$(
        #[test]
        fn $name() {
            play(stringify!($name));
        }
    )*};
}

transcripts! { checks, histories, ids, labs, lessons, marks, measures, programs, recordings, runs, searches }
// Its node is a shell script.
#[cfg(unix)]
transcripts! { processes }

#[test]
fn programs_draw_their_figures_with_their_own_words() {
    let folder = play("figures");
    let expected = [
        // A figure that is refused shows an error in place of the program's text.
        ("grid.svg ring.svg trees.svg lanes.svg", "Zq"),
        ("graph.svg circle.svg intervals.svg interval-lanes.svg", ">Zq<"),
        ("topology.svg", "Zq role, Zq value, Zq 4, Zq votes, Zq copy"),
        ("told.txt", "Zq source, Zq holds, Zq field x, Zq role, Zq facts, Zq fact 0, Zq table, Zq column"),
        ("told.txt", "Zq cell, Zq answer x n1, Zq witness"),
        ("figure.svg", "Zq example, Zq flow, Zq second, Zq line, Zq span, Zq highlight, Zq lost"),
        ("stage.svg", "Zq name, Zq relabel 4, Zq unsimulated"),
        ("space-time.svg", "Zq track, Zq band, Zq event, Zq kept, Zq label 4"),
    ];
    for (names, texts) in expected {
        for name in names.split(' ') {
            let written = fs::read_to_string(folder.path(name)).unwrap();
            for text in texts.split(", ") {
                assert!(written.contains(text), "{name} lacks {text}");
            }
        }
    }
}

#[test]
fn cases_of_versions_1_and_2_keep_their_faults_and_late_wake_ups() {
    let folder = copy_inputs("cases");
    let mut rustc = Command::new("rustc");
    rustc.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."));
    rustc.args(["@web/example-module/rustc-arguments", "-o"]).arg(folder.path("node.wasm"));
    assert!(rustc.status().unwrap().success());
    transcript::check("cases", &folder);
    let recording = |name| file::read(&folder.read(name)).unwrap();

    let [n0, n1, n2] = [0, 1, 2].map(EndpointId);
    assert_eq!(
        Vec::from_iter(recording("faults.recording.gz").faults.into_iter().map(|fault| fault.kind)),
        [
            FaultKind::Partition(vec![(n0, n1)]),
            FaultKind::OneWay(vec![(n0, n2)]),
            FaultKind::Crash(n1),
            FaultKind::Pause(n2),
            FaultKind::Loss(1_000),
            FaultKind::Duplicate(1_000)
        ]
    );

    let [stored, current] = ["uneven.recording.gz", "again.recording.gz"].map(|name| {
        let messages = recording(name).messages.into_iter();
        Vec::from_iter(messages.map(|message| (message.from, message.to, message.sent_us, message.delivery)))
    });
    assert_eq!(current, stored);
}

/// Checks a transcript in a copy of `inputs/`, and returns that folder.
fn play(name: &str) -> Folder {
    let folder = copy_inputs(name);
    transcript::check(name, &folder);
    folder
}

/// Returns a new folder with a copy of `inputs/`. `name` must differ from that of every other copy.
pub(crate) fn copy_inputs(name: &str) -> Folder {
    let folder = Folder::new(&format!("stored/{name}"));
    let inputs = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/process/stored/inputs");
    for file in fs::read_dir(inputs).unwrap().map(Result::unwrap) {
        folder.write(file.file_name().to_str().unwrap(), fs::read(file.path()).unwrap());
    }
    folder
}
