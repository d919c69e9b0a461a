//! What commit `de95bc7f` added. The other files of this folder were recorded from it, and are never edited.

use crate::b4664921::by_system;
use playground_core::recipe::Recipe;
use playground_core::script::{Aliases, Predicate};
use std::fs;
use std::path::Path;

#[test]
fn the_stored_situations_and_the_conditions_of_questions_are_still_understood() {
    let stored = concat!(include_str!("conditions.txt"), include_str!("../ac39e536/conditions.txt"));
    let conditions = Vec::from_iter(by_system(stored));
    for group in conditions.chunk_by(|one, next| one.0 == next.0) {
        let session = all_systems::open(&Recipe::new(group[0].0)).unwrap();
        for (slug, condition) in group {
            if let Err(error) = Predicate::read(&session, condition, &Aliases::default()) {
                panic!("{slug}: {condition}: {error}");
            }
        }
    }
}

/// A hand-in link names a lesson by its file, and a task by its id.
#[test]
fn every_stored_lesson_keeps_its_address_and_the_ids_of_its_tasks() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/course");
    for line in concat!(include_str!("lessons.txt"), include_str!("../ac39e536/lessons.txt")).lines() {
        let (file, ids) = line.split_once(':').unwrap();
        let lesson = fs::read_to_string(folder.join(file)).expect(file);
        for id in ids.split_whitespace() {
            assert!(lesson.contains(&format!("\nid: {id}\n")), "{file} has no task {id}");
        }
    }
}
