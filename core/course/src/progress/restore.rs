//! Applies a record to a lesson, which may have been edited since.

use super::{PageProgress, Progress, Record, SavedRun};
use crate::lesson::{Grader, Lesson, Next};
use playground_program::Catalogue;

impl Record {
    /// Returns the progress in a lesson. No stored verdict is trusted: a task is passed only if a stored run passes it now.
    pub fn progress(&self, catalogue: Catalogue, lesson: &Lesson) -> Progress {
        let mut progress = Progress::new(lesson);
        let places = self.places_of(&progress.pages);
        let unplaced: Vec<usize> =
            (0..self.pages.len()).filter(|place| !places.contains(&Some(*place))).collect();
        let (mut first_new_prediction, mut current) = (None, None);
        for (index, (page, own)) in lesson.pages.iter().zip(&mut progress.pages).enumerate() {
            let mut versions = Vec::from_iter(places[index]);
            match (&page.next, places[index]) {
                (Next::Predict(_), None) => first_new_prediction = first_new_prediction.or(Some(index)),
                (Next::Predict(asked), Some(place)) => {
                    own.answer = self.pages[place].answer.filter(|answer| *answer < asked.options.len());
                }
                // A grader is costly to create.
                (Next::Task(task), _) if !self.pages.is_empty() => {
                    let Ok(mut grader) = Grader::new(catalogue, task) else { continue };
                    versions
                        .extend(unplaced.iter().filter(|place| self.pages[**place].is_version_of(&grader)));
                    own.restore(&mut grader, versions.iter().map(|place| &self.pages[*place]));
                    own.hints = own.hints.min(task.hints.len());
                }
                _ => {}
            }
            if versions.contains(&self.page) {
                // A later page would give away the outcome of a prediction that the student has not seen.
                current = current.or(first_new_prediction).or(Some(index));
            }
        }
        Progress { page: current.unwrap_or(0), replies: self.replies.clone(), ..progress }
    }
}

impl PageProgress {
    /// Returns whether this is work on a task with the id or the start of a grader's task.
    fn is_version_of(&self, grader: &Grader) -> bool {
        self.task.as_ref() == Some(&grader.task().id)
            || self.solutions().chain(&self.attempt).any(|run| run.continuing(grader).is_some())
    }

    /// Restores the student's progress on a task from `versions`: the progress saved for versions of its lesson page, best match first.
    fn restore<'a>(&mut self, grader: &mut Grader, versions: impl Iterator<Item = &'a Self> + Clone) {
        self.passed = versions.clone().flat_map(Self::solutions).find_map(|run| run.passing(grader));
        // Another task can have the same start. Its runs count only if they pass.
        let is_same =
            |old: &&Self| old.fingerprint == self.fingerprint || old.task.is_none() || old.task == self.task;
        let same: Vec<&Self> = versions.filter(is_same).collect();
        if self.passed.is_none() {
            self.outdated = same.iter().find_map(|old| old.passed.clone());
        }
        if let Some(old) = same.first() {
            self.hints = old.hints;
            let fits = |run: &&SavedRun| run.continuing(grader).is_some();
            self.attempt = old.attempt.as_ref().filter(fits).cloned();
            self.other_attempts = old.other_attempts.iter().filter(fits).cloned().collect();
        }
    }
}
