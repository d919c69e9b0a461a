//! The course: its index, the editor of lessons, and the marking view.

mod built_in;
mod cards;
mod editor;
mod homework;
mod index;
mod lab;
mod marking;
mod order;
mod path;
mod picker;
mod print;
mod progress_file;
mod rules;
mod sheets;
mod teaching;

pub use built_in::{BuiltInLesson, LessonKind};
pub use cards::lesson_list;
pub use editor::LessonEditor;
pub use homework::SetHomework;
pub use index::{CourseIndex, LessonFileButton};
pub use lab::lab_html;
pub use marking::Marking;
pub use order::next_entry;
pub use path::welcome_back;
pub use print::PrintSheets;
pub use progress_file::ProgressFile;
pub use rules::allowed_actions;
