//! Marks a student's replies to the questions of a lesson.

use super::label::label;
use super::links::{Link, Target};
use super::results::{Answer, Verdict};
use crate::lesson::{QuestionBlock, StudentId};
use playground_exercise::question::Question;

/// A question in one variant, with its right answers.
pub(super) struct Key {
    pub(super) id: String,
    fingerprint: String,
    is_varied: bool,
    question: Question,
}

impl Key {
    pub(super) fn new(block: &QuestionBlock) -> Self {
        Self {
            id: block.id.clone(),
            fingerprint: block.fingerprint(),
            is_varied: block.is_varied(),
            question: block.question(),
        }
    }

    /// Marks the best reply to this question among `links`; `None` if there is none. `blank` says whose answer it is.
    pub(super) fn mark(&self, links: &[Link], student: Option<&StudentId>, blank: &Answer) -> Option<Answer> {
        let own = links.iter().filter(|link| link.task.as_ref() == Some(&self.id));
        let marked = own.filter_map(|link| self.mark_link(link, student, blank.clone()));
        marked.max_by_key(|answer| {
            (answer.score.map(|score| score.right), answer.verdict == Verdict::NotGraded)
        })
    }

    fn mark_link(&self, link: &Link, student: Option<&StudentId>, blank: Answer) -> Option<Answer> {
        let Target::Reply(reply) = &link.target else { return None };
        if let Some((other, own)) =
            link.student.as_ref().zip(student).filter(|(other, own)| self.is_varied && other != own)
        {
            let problems =
                vec![format!("the link was made for the id {other}, and this student's id is {own}")];
            return Some(Answer { problems, ..blank });
        }
        if reply.fingerprint != self.fingerprint {
            let problems = vec!["the answers are for another variant or version of the question".into()];
            return Some(Answer { verdict: Verdict::NotGraded, problems, ..blank });
        }
        let score = self.question.score(&reply.answers);
        if score.right == score.total {
            return Some(Answer { verdict: Verdict::Pass, score: Some(score), ..blank });
        }
        let mistakes = self.question.parts.iter().enumerate().filter_map(|(index, part)| {
            let typed = reply.answers.get(index).map_or("", |answer| answer.trim());
            let given = if typed.is_empty() {
                "no answer".into()
            } else {
                format!("answered “{}”", label(typed))
            };
            (!part.accepts(typed)).then(|| format!("{}: {given}, should be {}", part.title, part.answer))
        });
        let problems = [format!("{} of {} answers are right", score.right, score.total)]
            .into_iter()
            .chain(mistakes)
            .collect();
        Some(Answer { score: Some(score), problems, ..blank })
    }
}
