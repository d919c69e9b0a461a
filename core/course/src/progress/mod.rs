//! A student's progress in a lesson.
//!
//! [`Progress`] is what applies to the lesson as it is now. A [`Record`] is what is stored: it also keeps the work on other
//! versions and variants of the lesson, and every run that has ever passed.

mod record;
mod restore;

pub use record::Record;

use crate::hand_in::{Answers, Reply};
use crate::lesson::{GoalStatus, Grade, Grader, Lesson, Next, Problem, QuestionBlock};
use crate::stored::page_key;
use playground_engine::recipe::Recipe;
use playground_program::Catalogue;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A student's progress in one version of a lesson.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Progress {
    /// The index of the current page.
    pub page: usize,
    /// The work on each page.
    pub pages: Vec<PageProgress>,
    replies: Replies,
}

/// The answers to questions, by the fingerprints of the questions.
type Replies = BTreeMap<String, Vec<String>>;

/// What a student has done on one page.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct PageProgress {
    /// A hash of what the page asks.
    fingerprint: String,
    /// The id of the page's task.
    task: Option<String>,
    /// The index of the option that the student committed to.
    pub answer: Option<usize>,
    /// The number of hints shown.
    pub hints: usize,
    /// The attempt at the task that is under way.
    pub attempt: Option<SavedRun>,
    /// The attempts that were made meanwhile in other tabs or on other devices, oldest first.
    #[serde(default)]
    pub other_attempts: Vec<SavedRun>,
    /// The latest run that passed the task.
    pub passed: Option<SavedRun>,
    /// The other runs that have passed, oldest first.
    #[serde(default)]
    earlier: Vec<SavedRun>,
    /// A run that passed another version of the task, if none passes this one.
    #[serde(skip)]
    pub outdated: Option<SavedRun>,
    /// Whether `attempt` was handed in, and gets no mark because its system has been corrected since.
    #[serde(skip)]
    pub is_from_older_revision: bool,
}

/// A run at one of its steps.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedRun {
    /// The run's link.
    pub link: String,
    /// The step.
    pub step: u64,
}

impl Progress {
    /// Returns the progress of a student who has done nothing yet.
    pub fn new(lesson: &Lesson) -> Self {
        let pages = lesson.pages.iter().enumerate().map(|(index, page)| PageProgress {
            fingerprint: page_key(lesson, index),
            task: if let Next::Task(task) = &page.next { Some(task.id.clone()) } else { None },
            ..PageProgress::default()
        });
        Self { page: 0, pages: pages.collect(), replies: Replies::new() }
    }

    /// Grades handed-in answers, and returns them as attempts, at the last page. Answers to unknown tasks are left out.
    pub fn of_answers(catalogue: Catalogue, lesson: &Lesson, answers: &Answers) -> Self {
        let mut progress = Self { page: lesson.pages.len() - 1, ..Self::new(lesson) };
        for (page, own) in lesson.pages.iter().zip(&mut progress.pages) {
            let Next::Task(task) = &page.next else { continue };
            let Some((_, link)) = answers.0.iter().find(|(id, _)| *id == task.id) else { continue };
            let run =
                SavedRun { link: link.clone(), step: Recipe::from_link(link).map_or(0, |run| run.length) };
            if let Some(grade) =
                Grader::new(catalogue, task).ok().and_then(|mut grader| run.grade(&mut grader))
            {
                own.passed = run.at_goal(&grade);
                own.is_from_older_revision = grade.problems == [Problem::OlderRevision];
            }
            own.attempt = Some(run);
        }
        let replies = answers.0.iter().filter_map(|(_, link)| Reply::from_link(link));
        Self { replies: replies.map(|reply| (reply.fingerprint, reply.answers)).collect(), ..progress }
    }

    /// Returns the passing runs and the answers to the questions of `lesson`, to hand in.
    pub fn answers(&self, lesson: &Lesson) -> Answers {
        let runs = self.pages.iter().filter_map(|page| Some((page.task.clone()?, page.passed.clone()?.link)));
        let replies =
            lesson.questions().filter(|question| self.answered_parts(question) > 0).map(|question| {
                (
                    question.id.clone(),
                    Reply { fingerprint: question.fingerprint(), answers: self.reply(question) }.to_link(),
                )
            });
        Answers(runs.chain(replies).collect())
    }

    /// Returns the student's answer to each part of a question. A missing answer is empty.
    pub fn reply(&self, question: &QuestionBlock) -> Vec<String> {
        let mut answers = self.replies.get(&question.fingerprint()).cloned().unwrap_or_default();
        answers.resize(question.part_count, String::new());
        answers
    }

    /// Returns the number of a question's parts that the student has answered.
    pub fn answered_parts(&self, question: &QuestionBlock) -> usize {
        self.reply(question).iter().filter(|answer| !answer.trim().is_empty()).count()
    }

    /// Records the answer to the part of a question at the index `part`.
    pub fn set_answer(&mut self, question: &QuestionBlock, part: usize, answer: String) {
        let mut answers = self.reply(question);
        answers[part] = answer;
        self.replies.insert(question.fingerprint(), answers);
    }

    /// Returns whether the student's work differs from that in `other`. The current page does not count.
    pub fn has_other_work(&self, other: &Self) -> bool {
        (&self.pages, &self.replies) != (&other.pages, &other.replies)
    }

    /// Goes back to the first page, and forgets everything but the runs that passed and the answers to questions: those may be homework.
    pub fn start_over(&mut self) {
        self.page = 0;
        for page in &mut self.pages {
            (page.answer, page.hints, page.attempt, page.other_attempts) = (None, 0, None, vec![]);
        }
    }

    /// Goes back to an earlier state of this progress, but keeps the runs that have passed since.
    pub fn revert_to(&mut self, earlier: &Self) {
        self.page = earlier.page;
        for (page, earlier) in self.pages.iter_mut().zip(&earlier.pages) {
            *page = PageProgress { passed: page.passed.take(), ..earlier.clone() };
        }
    }
}

impl PageProgress {
    /// Returns every run that has passed, latest first.
    fn solutions(&self) -> impl DoubleEndedIterator<Item = &SavedRun> {
        self.passed.iter().chain(self.earlier.iter().rev())
    }
}

impl SavedRun {
    /// Returns the run if it has the settings and the start of a grader's task.
    fn continuing(&self, grader: &Grader) -> Option<Recipe> {
        Recipe::from_link(&self.link).ok().filter(|run| grader.is_continued_by(run))
    }

    /// Grades the run, if it has the settings and the start of a grader's task.
    fn grade(&self, grader: &mut Grader) -> Option<Grade> {
        Some(grader.grade(&self.continuing(grader)?))
    }

    /// Grades the run, and returns it at the step that reaches the goal if it passes.
    fn passing(&self, grader: &mut Grader) -> Option<Self> {
        self.at_goal(&self.grade(grader)?)
    }

    /// Returns the run at the step that reaches the goal, if its `grade` is a pass.
    fn at_goal(&self, grade: &Grade) -> Option<Self> {
        match grade.goal {
            GoalStatus::Reached(step) if grade.passes() => Some(Self { link: self.link.clone(), step }),
            _ => None,
        }
    }
}
