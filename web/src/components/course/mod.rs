//! The course: its index, the editor of lessons, and the marking view.

mod built_in;
mod cards;
mod editor;
mod index;
mod lab;
mod marking;
mod path;
mod progress_file;
mod prose;
mod rules;

pub use built_in::BuiltInLesson;
pub use cards::lesson_list;
pub use editor::LessonEditor;
pub use index::{CourseIndex, LessonFileButton};
pub use lab::lab_html;
pub use marking::Marking;
pub use progress_file::ProgressFile;
pub use prose::{lesson_line, prose_html};
pub use rules::allowed_actions;
