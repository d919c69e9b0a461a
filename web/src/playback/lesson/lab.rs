//! An open lab.
//!
//! Every run of a lab is an ordinary run of a program, with the specs of one of its stages.

use super::{Origin, store};
use playground_course::lesson::{Lab, Lesson};
use playground_program::spec;
use std::rc::Rc;

/// An open lab. It is cheap to clone.
#[derive(Clone)]
pub struct LabState {
    /// The task, without its reference solution.
    pub lab: Rc<Lab>,
    /// The lesson that ends with this lab.
    pub lesson: Rc<Lesson>,
    /// Where the lesson came from.
    pub origin: Rc<Origin>,
    /// Whether the student has left the lab for the main view.
    pub is_away: bool,
}

impl LabState {
    /// Opens a lesson's lab, if it has one.
    pub fn new(lesson: &Lesson, origin: &Origin) -> Option<Self> {
        let lab = Rc::new(Lab { solution: None, ..lesson.lab.clone()? });
        Some(Self { lab, lesson: lesson.clone().into(), origin: origin.clone().into(), is_away: true })
    }

    /// Returns the name under which the student's work is stored.
    pub fn name(&self) -> String {
        store::name_of(&self.lesson, &self.origin)
    }

    /// Returns whether the protocol with a slug is a program under the specs of one of the stages.
    pub fn covers(&self, slug: &str) -> bool {
        self.stage_name(slug).is_some()
    }

    /// Names that stage, as in “stage 2”.
    pub fn stage_name(&self, slug: &str) -> Option<String> {
        let specs = specs_of(slug);
        Some(format!("stage {}", self.lab.stages.iter().position(|stage| stage.specs == specs)? + 1))
    }
}

impl PartialEq for LabState {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.lab, &other.lab) && self.is_away == other.is_away
    }
}

/// Returns the specs of the protocol with a slug; empty if it has none.
pub fn specs_of(slug: &str) -> &'static str {
    crate::protocols::PROGRAMS.source(slug).map_or("", |source| spec::split(source.text()).1)
}
