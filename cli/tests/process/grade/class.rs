//! Generates what students hand in, and what platforms make of it.

use crate::support::Folder;
use playground_core::registry::catalogue;
use playground_course::hand_in::Answers;
use playground_course::lesson::{StudentId, check_for};
use serde_json::Value;
use std::io::{Cursor, Write};
use zip::write::{SimpleFileOptions, ZipWriter};

pub(super) const VARIED: &str = include_str!("../../../../docs/examples/variants.md");

/// Two tasks that do not vary, for one and two points.
pub(super) const PLAIN: &str = "# Week (1)
~~~run\nprotocol raft\nuntil there is a leader\n~~~
~~~task\nid: depose\nquestion: Q\ngoal: there is no leader\nsolution:\n  crash leader\n~~~
~~~run\nprotocol primary-backup\nuntil 120 ms\n~~~
~~~task\nid: crash\npoints: 2\nquestion: Q\ngoal: n2 is crashed\nsolution:\n  crash n2\n~~~\n";

pub(super) const WORKSHEET_HEADER: &str = "Identifier,Full name,ID number,Status,Grade,Maximum grade,Grade can be changed,\
Last modified (submission),Online text,Last modified (grade),Feedback comments\n";

/// Returns a folder with a lesson as `a.md`.
pub(super) fn folder_with(name: &str, lesson: &str) -> Folder {
    let folder = Folder::new(name);
    folder.write("a.md", lesson);
    folder
}

/// Returns the sample solutions of a student's variant.
pub(super) fn solutions(lesson: &str, id: &str) -> Answers {
    let lesson = check_for(
        playground_quickjs::catalogue(catalogue()),
        lesson,
        Some(&StudentId::parse(id).unwrap()),
        &mut |_| (),
    )
    .lesson
    .unwrap();
    Answers(
        lesson.tasks().map(|task| (task.id.clone(), task.solution.as_ref().unwrap().run.to_link())).collect(),
    )
}

pub(super) fn hand_in_link(id: &str, answers: &Answers) -> String {
    format!("https://example.org/?lesson=a.md&student={id}#{}", answers.to_fragment())
}

/// Replaces `$1` and `$2` by links that pass the tasks of [`PLAIN`].
pub(super) fn with_links(text: &str) -> String {
    (1..).zip(solutions(PLAIN, "1").0).fold(text.into(), |text: String, (number, (task, link))| {
        text.replace(&format!("${number}"), &format!("https://example.org/?task={task}#{link}"))
    })
}

pub(super) fn zipped(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Vec<u8> {
    let mut writer = ZipWriter::new(Cursor::new(vec![]));
    for (name, bytes) in files {
        writer.start_file(name.as_ref(), SimpleFileOptions::default().compression_level(Some(1))).unwrap();
        writer.write_all(bytes.as_ref()).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

/// Grades against `a.md`, and returns the output.
pub(super) fn printed(folder: &Folder, words: &str) -> String {
    let (status, out, errors) = folder.run(&format!("grade a.md {words}"));
    assert_eq!(status, 0, "{words}: {errors}");
    out.replace("\r\n", "\n")
}

pub(super) fn graded(folder: &Folder, words: &str) -> Value {
    serde_json::from_str(&printed(folder, words)).unwrap()
}

/// Returns each student's name and total.
pub(super) fn totals(result: &Value) -> String {
    let marks = result["marks"].as_array().unwrap().iter();
    let marks = marks.map(|mark| format!("{}: {}", mark["student"]["name"].as_str().unwrap(), mark["total"]));
    marks.collect::<Vec<_>>().join(", ")
}
