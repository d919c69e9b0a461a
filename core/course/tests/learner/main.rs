//! What guides a student through a run: default arguments, the rules and the status of a task, and the stops of Next event.

mod arguments;
mod budget;
mod built_in;
mod built_in_variants;
mod dead_ends;
mod failure;
mod handout;
mod homework;
mod inexact;
mod lab;
mod lesson_text;
mod link_limits;
mod live;
mod live_goals;
mod missing;
mod offers;
mod pairs;
mod progress;
mod real_failures;
mod sheets;
mod slide_pictures;
mod slides;
mod stops;
mod stored;
mod variants;
mod votes;
mod wins;

use all_systems::catalogue;
use playground_core::recipe::Recipe;
use playground_core::session::Session;
use playground_course::lesson::{Checked, Grade, Grader, Prechecked, Task, check};

const COURSE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/course");
const PRECHECKED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/prechecked");

fn open(slug: &str) -> Session {
    all_systems::open(&Recipe::new(slug)).unwrap()
}

/// Returns the tasks of a built-in lesson. Like the page, it prefers the prechecked file, which `built_in.rs` keeps current.
fn tasks(file: &str) -> Vec<Task> {
    let markdown = std::fs::read_to_string(format!("{COURSE}/{file}")).unwrap();
    let bytes = std::fs::read(format!("{PRECHECKED}/{}", file.replace(".md", ".bin"))).unwrap_or_default();
    let stored = postcard::from_bytes::<Prechecked>(&bytes).ok().and_then(|own| own.into_lesson(&markdown));
    stored.or_else(|| checked(&markdown).lesson).unwrap().tasks().cloned().collect()
}

/// Opens a task's run at its start, and plays lines on it.
fn attempt(task: &Task, lines: &str) -> Session {
    let mut session = all_systems::open(&task.start).unwrap();
    session.seek(task.start.length);
    playground_core::script::play_on(&mut session, lines).unwrap();
    session
}

/// Checks a lesson, and returns the lesson with its diagnostics.
fn checked(markdown: &str) -> Checked {
    check(catalogue(), markdown, &mut |_| ())
}

/// Plays the run-language `lines` from the start of `task`, and grades the resulting run.
fn grade(task: &Task, lines: &str) -> Grade {
    Grader::new(catalogue(), task).unwrap().grade_and_explain(&attempt(task, lines).recipe())
}
