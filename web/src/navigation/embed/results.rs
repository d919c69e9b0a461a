//! What the reader has achieved, as a host page learns it.

use serde::Serialize;

/// The content of a `result` message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "lowercase")]
pub enum ReaderResult {
    /// The reader has answered a lesson's prediction.
    Prediction {
        /// The number of the prediction in its lesson, from 1.
        number: usize,
        /// The question.
        question: String,
        /// The option that the reader chose.
        answer: String,
        /// Whether the prediction was correct.
        correct: bool,
    },
    /// The reader has reached the goal of a lesson's task.
    Task {
        /// The task's id.
        id: String,
        /// Whether the answer passes.
        passed: bool,
        /// The step that reached the goal.
        step: u64,
        /// The number of faults used.
        faults: u32,
        /// The link to hand in.
        link: String,
    },
    /// The reader has checked the answers to a question, or has given all of them in homework.
    Question {
        /// The question's id in its lesson.
        #[serde(skip_serializing_if = "Option::is_none")]
        id: Option<String>,
        /// The number of right answers; `None` in homework, which reveals no verdict.
        #[serde(skip_serializing_if = "Option::is_none")]
        right: Option<u32>,
        /// The number of answers that the question asks for.
        total: u32,
        /// The link that hands in the lesson's answers.
        #[serde(skip_serializing_if = "Option::is_none")]
        link: Option<String>,
    },
    /// The reader has reached a lesson's last page.
    Lesson {
        /// The lesson's title.
        title: String,
        /// The number of predictions that the reader got right.
        correct: usize,
        /// The number of predictions.
        predictions: usize,
        /// The number of tasks that the reader passed.
        passed: usize,
        /// The number of tasks.
        tasks: usize,
        /// The link that hands in all passed tasks.
        link: String,
    },
    /// The reader has reached the `goal` of the query.
    Goal {
        /// The first step at which the goal held.
        step: u64,
        /// The link of the run.
        link: String,
    },
}
