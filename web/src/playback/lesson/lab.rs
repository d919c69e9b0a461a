//! An open lab, and what local storage keeps of it.
//!
//! Every run of a lab is an ordinary run of a program, with the specs of one of its stages.

use super::{Origin, store};
use crate::ui::storage::Storage;
use playground_course::lesson::{Lab, Lesson};
use playground_program::{ProgramSource, spec};
use playground_service::check::{TESTS_VERSION, Verdict};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// Before a lab's name, the storage key of the student's program.
pub const TEXT_PREFIX: &str = "lab-text.";
/// The prefix of the storage key of a lab's earlier drafts, which are stored as a JSON array.
pub const EARLIER_PREFIX: &str = "lab-earlier.";
const RESULTS_PREFIX: &str = "lab-results.";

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
    ProgramSource::find(slug).map_or("", |source| spec::split(&source.text).1)
}

/// The latest result of a stage.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedResult {
    /// A hash of the program and of the stage's test.
    pub fingerprint: String,
    /// Whether the program has passed.
    pub verdict: Verdict,
    /// The verdict, with its reason.
    pub sentence: String,
    /// The link of the run that fails.
    pub failure: Option<String>,
    /// The [`TESTS_VERSION`] that the stage was tested with; 0 in results that were stored without a version.
    #[serde(default)]
    pub tests_version: u32,
}

impl SavedResult {
    /// Returns whether the stage was passed with an older version of the tests.
    pub fn has_passed_older_tests(&self) -> bool {
        self.verdict == Verdict::Passed && self.tests_version < TESTS_VERSION
    }
}

/// Returns the stored result of each stage of the lab with a name; empty before its first test.
pub fn results(name: &str) -> Vec<Option<SavedResult>> {
    Storage::Local.list(&format!("{RESULTS_PREFIX}{name}"))
}

/// Saves the results of the lab `name`, one per stage. Failure to save is ignored, because running the tests again reproduces them.
pub fn save_results(name: &str, results: &[Option<SavedResult>]) {
    write_list(&format!("{RESULTS_PREFIX}{name}"), results);
}

/// A student's work on a lab, in a file of progress.
#[derive(Serialize, Deserialize)]
pub(super) struct LabWork {
    pub(super) name: String,
    text: String,
    results: Vec<Option<SavedResult>>,
}

impl LabWork {
    /// Loads a student's lab program and its test results from local storage. Returns `None` if `key` does not hold a lab program.
    pub(super) fn read(key: &str) -> Option<Self> {
        let name = key.strip_prefix(TEXT_PREFIX)?;
        Some(Self { name: name.into(), text: Storage::Local.get(key)?, results: results(name) })
    }

    /// Saves this program and its results for the lab `name`, and returns whether that succeeded.
    /// If the lab already has a different program, keeps that one and adds this program to the lab's earlier drafts.
    pub(super) fn merge_into(&self, name: &str) -> bool {
        let (text_key, earlier_key) = (format!("{TEXT_PREFIX}{name}"), format!("{EARLIER_PREFIX}{name}"));
        match Storage::Local.get(&text_key) {
            Some(own) if own == self.text => true,
            Some(_) => write_list(
                &earlier_key,
                &[vec![self.text.clone()], Storage::Local.list(&earlier_key)].concat(),
            ),
            None => {
                let is_stored = Storage::Local.set(&text_key, &self.text);
                save_results(name, &self.results);
                is_stored
            }
        }
    }
}

fn write_list(key: &str, list: &[impl Serialize]) -> bool {
    Storage::Local.set(key, &serde_json::to_string(list).expect("the list is plain data"))
}
