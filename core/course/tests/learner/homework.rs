//! Homework from the built-in lessons.

use crate::checked;
use playground_course::assignment::{Selection, derive};
use playground_course::lesson::{Lesson, Task};

/// Checks that each task, set alone, is the lesson's task without its solution and hints.
pub(crate) fn check_homework(file: &str, markdown: &str, lesson: &Lesson) {
    for task in lesson.tasks() {
        let derived =
            derive(markdown, &Selection { tasks: vec![task.id.clone()], ..Selection::all_of(lesson) })
                .unwrap();
        let result = checked(&derived);
        assert_eq!(result.first_error(), None, "{file}, task {}", task.id);
        let homework = result.lesson.unwrap();
        assert_eq!(homework.title, format!("Homework: {}", lesson.title));
        assert_eq!(homework.pages.len(), 2, "{file}, task {}", task.id);
        let set = homework.tasks().next().unwrap();
        let expected =
            Task { line: set.line, is_varied: set.is_varied, hints: vec![], solution: None, ..task.clone() };
        assert_eq!(*set, expected, "{file}");
    }
}
