//! The programs that a class has handed in for a lab.

use super::held::{self, GradeColumns};
use super::input::listed;
use super::list::{Gradebook, Submission, by_student};
use super::read::{programs, read_files};
use super::{Input, Mark, Points, Results, Student};
use crate::lesson::Lab;
use serde::{Deserialize, Serialize};

/// Who has handed in which program.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Class {
    /// The students in the order of their files, followed by the roster's students who handed in nothing.
    pub members: Vec<Member>,
    /// The source code of each distinct program.
    pub sources: Vec<String>,
    /// Sentences about the files.
    pub notes: Vec<String>,
    gradebook: Option<Gradebook>,
    #[serde(default)]
    grade_columns: GradeColumns,
}

/// One student of a [`Class`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// The student's name, id and email address.
    pub student: Student,
    /// What there is to grade.
    pub handed_in: HandedIn,
    /// Remarks that do not affect the points, as clauses.
    pub notes: Vec<String>,
    record: Vec<String>,
    /// The student's cells in the roster.
    #[serde(default)]
    cells: Vec<String>,
    #[serde(default)]
    has_extension: bool,
}

/// What a student has handed in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum HandedIn {
    /// A program.
    Program {
        /// The path of its file.
        path: String,
        /// Its index in [`Class::sources`].
        source: usize,
    },
    /// No file.
    Nothing,
    /// The student's program could not be identified or read, so the teacher must check by hand. Holds the reason.
    Unclear(String),
}

impl Class {
    /// Reads a class's lab submissions from a folder or ZIP archive, along with the roster.
    /// If a student submitted several programs, prefers the file named `preferred`.
    ///
    /// # Errors
    /// The input as a whole cannot be read.
    pub fn read(input: &Input, lab: &Lab, preferred: Option<&str>) -> Result<Self, String> {
        let (list, starter) = (read_files(input)?, programs::normalized(&lab.starter));
        let mut class = Self {
            members: vec![],
            sources: vec![],
            notes: list.notes,
            gradebook: list.gradebook,
            grade_columns: list.grade_columns,
        };
        for group in by_student(&list.submissions) {
            let Submission { student, record, doubt, notes, fields, has_extension, is_submitted, .. } =
                &list.submissions[group[0]];
            let files = Vec::from_iter(group.iter().flat_map(|index| &list.submissions[*index].files));
            let mut notes = notes.clone();
            if *is_submitted && files.is_empty() {
                let name = student.label();
                class
                    .notes
                    .push(format!("Check {name}: the roster shows a submission, but there is no file."));
            }
            let handed_in = if files.is_empty() {
                doubt.clone().map_or(HandedIn::Nothing, HandedIn::Unclear)
            } else {
                programs::choose(&files, &starter, preferred, &mut notes)
                    .and_then(|own| {
                        Ok(HandedIn::Program { path: own.path, source: class.add_source(own.source?) })
                    })
                    .unwrap_or_else(HandedIn::Unclear)
            };
            class.members.push(Member {
                student: student.clone(),
                handed_in,
                notes,
                record: record.clone(),
                cells: fields.clone(),
                has_extension: *has_extension,
            });
        }
        class.note_copies(&starter, lab.solution.as_deref().map(programs::normalized));
        Ok(class)
    }

    /// Returns results that hold only marks, with the stages as their tasks.
    pub fn marks(
        &self,
        title: &str,
        stages: &[(String, u32)],
        points: impl Fn(&Member) -> Vec<Option<u32>>,
    ) -> Results {
        let held = self.grade_columns.reader(title);
        let marks = Vec::from_iter(self.members.iter().map(|own| {
            let earned = points(own).into_iter().map(|points| points.map(Points::from));
            let mut mark = Mark::of_points(&own.student, &own.record, earned.collect());
            mark.hold(held(&own.cells, own.has_extension), matches!(own.handed_in, HandedIn::Program { .. }));
            mark
        }));
        Results {
            title: title.into(),
            tasks: stages.into(),
            questions: vec![],
            notes: [self.notes.clone(), held::warnings(&marks, title)].concat(),
            marks,
            answers: vec![],
            groups: vec![],
            warnings: vec![],
            choices: vec![],
            gradebook: self.gradebook.clone(),
            has_semicolons: false,
        }
    }

    fn add_source(&mut self, source: String) -> usize {
        self.sources.iter().position(|own| *own == source).unwrap_or_else(|| {
            self.sources.push(source);
            self.sources.len() - 1
        })
    }

    fn note_copies(&mut self, starter: &str, solution: Option<String>) {
        let mut owners = vec![vec![]; self.sources.len()];
        for (index, member) in self.members.iter().enumerate() {
            if let HandedIn::Program { source, .. } = member.handed_in {
                owners[source].push(index);
            }
        }
        for (source, owners) in self.sources.iter().zip(owners) {
            let names = listed(owners.iter().map(|index| self.members[*index].student.label().into()));
            let note = if source == starter {
                "the unchanged starter".into()
            } else if Some(source) == solution.as_ref() {
                "same as the reference solution".into()
            } else if owners.len() > 1 {
                format!("identical programs: {names}")
            } else {
                continue;
            };
            owners.iter().for_each(|index| self.members[*index].notes.push(note.clone()));
        }
    }
}
