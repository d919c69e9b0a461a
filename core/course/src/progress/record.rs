//! The stored form of progress, and how several writers' work is merged into it.

use super::{PageProgress, Progress, Replies, SavedRun};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// All work on a lesson. No method removes a run that has passed.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct Record {
    /// The index of the current page.
    pub(super) page: usize,
    /// Progress on each page of the most recently saved version of the lesson, followed by pages worked on in other versions, newest first.
    pub(super) pages: Vec<PageProgress>,
    /// The answers to the questions of all versions and variants.
    #[serde(default, skip_serializing_if = "Replies::is_empty")]
    pub(super) replies: Replies,
}

impl Record {
    /// Applies what one writer has changed from `before` to `after`. What others have changed meanwhile stays.
    pub fn update(&mut self, before: &Progress, after: &Progress) {
        let places = self.places_of(&after.pages);
        let mut stored: Vec<_> = self.pages.drain(..).map(Some).collect();
        for ((place, before), after) in places.into_iter().zip(&before.pages).zip(&after.pages) {
            let mut page = place.and_then(|place| stored[place].take()).unwrap_or_else(|| before.clone());
            page.update(before, after);
            self.pages.push(page);
        }
        self.pages.extend(stored.into_iter().flatten().filter(PageProgress::has_work));
        self.page = after.page;
        for (fingerprint, answers) in &after.replies {
            let (stored, earlier) =
                (self.replies.entry(fingerprint.clone()).or_default(), before.replies.get(fingerprint));
            stored.resize(stored.len().max(answers.len()), String::new());
            for (part, answer) in answers.iter().enumerate() {
                if earlier
                    .and_then(|earlier| earlier.get(part))
                    .map_or(!answer.is_empty(), |earlier| earlier != answer)
                {
                    stored[part].clone_from(answer);
                }
            }
        }
    }

    /// Merges the progress in `other` into `self`. Where both have an answer or a current page, the one in `self` is kept.
    pub fn merge(&mut self, other: Self) {
        for (fingerprint, answers) in other.replies {
            let own = self.replies.entry(fingerprint).or_default();
            own.resize(own.len().max(answers.len()), String::new());
            own.iter_mut()
                .zip(answers)
                .filter(|(own, _)| own.is_empty())
                .for_each(|(own, other)| *own = other);
        }
        let places = self.places_of(&other.pages);
        for (index, (place, page)) in places.into_iter().zip(other.pages).enumerate() {
            if self.page == 0 && index == other.page && index > 0 {
                self.page = place.unwrap_or(self.pages.len());
            }
            match place {
                Some(place) => self.pages[place].merge(page),
                None => self.pages.push(page),
            }
        }
    }

    /// Returns whether the student has done more than turn pages.
    pub fn has_work(&self) -> bool {
        self.pages.iter().any(PageProgress::has_work) || !self.replies.is_empty()
    }

    /// Returns the record with nothing but the runs that have passed.
    pub fn only_solutions(self) -> Self {
        let mut progress = Progress { page: self.page, pages: self.pages, replies: Replies::new() };
        progress.start_over();
        progress.pages.retain(PageProgress::has_work);
        Self { page: progress.page, pages: progress.pages, replies: progress.replies }
    }

    /// Like [`Record::only_solutions`], but also drops each lesson page whose fingerprint matches no page in `progress`.
    pub fn solutions_for(mut self, progress: &Progress) -> Self {
        self.pages.retain(|page| progress.pages.iter().any(|own| own.fingerprint == page.fingerprint));
        self.only_solutions()
    }

    /// Returns the index of each page in this record. Pages that ask the same are paired in order.
    pub(super) fn places_of(&self, pages: &[PageProgress]) -> Vec<Option<usize>> {
        let mut places = BTreeMap::<&str, Vec<usize>>::new();
        for (place, page) in self.pages.iter().enumerate().rev() {
            places.entry(&page.fingerprint).or_default().push(place);
        }
        pages.iter().map(|page| places.get_mut(page.fingerprint.as_str())?.pop()).collect()
    }
}

impl PageProgress {
    /// Replaces the current attempt, and moves the old attempt to `other_attempts`.
    pub fn replace_attempt(&mut self, attempt: Option<SavedRun>) {
        let replaced = std::mem::replace(&mut self.attempt, attempt);
        self.keep_attempts(replaced);
    }

    /// Makes the latest of the other attempts the current one. Repeating this goes through all of them.
    pub fn rotate_attempts(&mut self) {
        let replaced = std::mem::replace(&mut self.attempt, self.other_attempts.pop());
        self.other_attempts.splice(..0, replaced);
    }

    fn has_work(&self) -> bool {
        self.answer.is_some()
            || self.hints > 0
            || self.attempt.is_some()
            || self.passed.is_some()
            || !self.other_attempts.is_empty()
    }

    fn update(&mut self, before: &Self, after: &Self) {
        self.task.clone_from(&after.task);
        if after.answer != before.answer {
            self.answer = after.answer;
        }
        if after.hints != before.hints {
            self.hints = if after.hints < before.hints { after.hints } else { after.hints.max(self.hints) };
        }
        if after.other_attempts != before.other_attempts {
            self.other_attempts
                .retain(|run| !before.other_attempts.contains(run) && !after.other_attempts.contains(run));
            self.other_attempts.extend_from_slice(&after.other_attempts);
        }
        if after.attempt != before.attempt {
            let replaced = std::mem::replace(&mut self.attempt, after.attempt.clone());
            if replaced != before.attempt {
                self.keep_attempts(replaced);
            }
        }
        if let Some(run) = after.passed.clone().filter(|_| after.passed != before.passed) {
            self.earlier.retain(|own| *own != run);
            if let Some(replaced) = self.passed.replace(run) {
                self.keep_solution(&replaced);
            }
        }
    }

    fn merge(&mut self, other: Self) {
        self.answer = self.answer.or(other.answer);
        self.hints = self.hints.max(other.hints);
        self.passed = self.passed.take().or_else(|| other.passed.clone());
        other.solutions().rev().for_each(|run| self.keep_solution(run));
        self.attempt = self.attempt.take().or_else(|| other.attempt.clone());
        self.keep_attempts(other.other_attempts.into_iter().chain(other.attempt));
    }

    fn keep_attempts(&mut self, runs: impl IntoIterator<Item = SavedRun>) {
        for run in runs {
            self.other_attempts.retain(|own| own.link != run.link);
            self.other_attempts.push(run);
        }
        self.other_attempts.retain(|run| self.attempt.as_ref().is_none_or(|own| own.link != run.link));
    }

    fn keep_solution(&mut self, run: &SavedRun) {
        if self.solutions().all(|own| own != run) {
            self.earlier.push(run.clone());
        }
    }
}
