//! The files in `static/prechecked/`, with which the page opens a built-in lesson without its worker.
//!
//! `UPDATE_EXPECT=1 cargo test -p playground-course --test learner prechecked` writes them.

use super::COURSE;
use crate::catalogue;
use playground_course::lesson::{Prechecked, check};
use std::path::{Path, PathBuf};
use std::{env, fs};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/prechecked");

fn precheck(markdown: &str) -> Prechecked {
    Prechecked::new(markdown, check(catalogue(), markdown, &mut |_| ()).lesson.unwrap())
}

fn files(folder: &str, extension: &str) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    paths.filter(|path| path.extension() == Some(extension.as_ref())).collect()
}

#[test]
fn each_built_in_lesson_has_a_file_with_the_result_of_its_check() {
    playground_quickjs::install();
    let lessons = files(COURSE, "md");
    for lesson in &lessons {
        let bytes = postcard::to_allocvec(&precheck(&fs::read_to_string(lesson).unwrap())).unwrap();
        let file = Path::new(FOLDER).join(lesson.file_name().unwrap()).with_extension("bin");
        if env::var_os("UPDATE_EXPECT").is_some() {
            fs::write(&file, &bytes).unwrap();
        }
        let is_current = fs::read(&file).is_ok_and(|stored| stored == bytes);
        assert!(is_current, "{} is out of date: run this test with UPDATE_EXPECT=1", file.display());
    }
    assert_eq!(files(FOLDER, "bin").len(), lessons.len(), "a file belongs to no lesson");
}

#[test]
fn an_edited_lesson_must_be_checked_again() {
    let markdown = "# Ping\n```run\nprotocol ping-pong\n```\nBefore";
    let title = |text: &str| precheck(markdown).into_lesson(text).map(|lesson| lesson.title);
    assert_eq!(title(markdown).as_deref(), Some("Ping"));
    assert_eq!(title(&markdown.replace("Before", "After")), None);
}
