//! Records what the student does in a lesson.

use super::Controller;
use crate::navigation::embed::{self, PageMessage, ReaderResult};
use crate::navigation::{fragment, lesson};
use crate::playback::lesson::{LessonState, Mode, store, transfer};
use crate::protocols;
use crate::state::{LessonAction, Notice, NoticeAction, RunAction};
use crate::ui::file::save_text;
use playground_course::lesson::{GoalStatus, Grade, Win};
use playground_course::progress::{Progress, SavedRun};
use std::rc::Rc;

const NOT_SAVED: &str = "Your solution is not saved: this browser’s storage is full or blocked.";

impl Controller {
    /// Stores the run on the screen, if it is the student's attempt at a task.
    pub(super) fn save_attempt(&mut self) {
        let is_attempt = |state: &&mut LessonState| state.mode == Mode::OnPage && state.task.is_some();
        if let Some(state) = self.lesson.as_mut().filter(is_attempt) {
            let attempt = SavedRun { link: self.player.run().link(), step: self.player.target_step() };
            // Looking at the start is no attempt, and must not take the place of another tab's.
            let is_begun = attempt.link != state.page().run.to_link();
            state.page_progress_mut().attempt = is_begun.then_some(attempt);
            state.save();
        }
    }

    /// Stores the answer to a part of the question with the id `id`. In homework, the host is told once every part has an answer.
    pub(super) fn record_answer(&mut self, id: &str, part: usize, answer: String) {
        let Some(state) = self.lesson.as_mut().filter(|state| state.mode != Mode::HandedIn) else { return };
        let Some(question) =
            state.lesson.questions().find(|own| own.id == id && part < own.part_count).cloned()
        else {
            return;
        };
        Rc::make_mut(&mut state.progress).set_answer(&question, part, answer);
        state.save();
        if state.lesson.is_homework && state.progress.answered_parts(&question) == question.part_count {
            let (total, link) = (question.part_count as u32, Some(lesson::answers_url(state)));
            embed::post(&PageMessage::Result(ReaderResult::Question {
                id: Some(question.id),
                right: None,
                total,
                link,
            }));
        }
    }

    /// Discards some of the student's progress, and offers it back.
    pub(super) fn reset(&mut self, message: &str, discard: fn(&mut Progress)) {
        self.discard(discard);
        self.offer(message, "Undo", RunAction::Lesson(LessonAction::UndoReset));
    }

    /// Discards some of the student's progress, and keeps a copy for [`LessonAction::UndoReset`].
    pub(super) fn discard(&mut self, discard: fn(&mut Progress)) {
        self.save_attempt();
        let Some(state) = &mut self.lesson else { return };
        state.before_reset = Some(state.progress.clone());
        discard(Rc::make_mut(&mut state.progress));
        self.show_current_page(Mode::OnPage);
    }

    /// Records a new grade. If the student has just reached the goal, the run stops there and the host is told.
    pub(super) fn on_grade(&mut self, grade: Grade) {
        let Some(state) = &mut self.lesson else { return };
        let (goal, faults, passed) = (grade.goal, grade.faults, grade.passes());
        let is_news = state.grade.replace(Rc::new(grade)).is_some_and(|old| old.goal != goal);
        let (GoalStatus::Reached(step), Some(task)) = (goal, state.task.clone()) else {
            return;
        };
        let session = self.player.run().session.clone();
        let mut recipe = session.borrow().recipe();
        recipe.commands.retain(|(after, _)| *after < step);
        recipe.length = step;
        let link = recipe.to_link();
        if passed && state.win.as_ref().is_none_or(|win| win.run != recipe) {
            state.win = Win::new(protocols::catalogue(), &task, recipe).map(Rc::new);
            state.repeated_attack = None;
        }
        if state.mode != Mode::OnPage {
            return;
        }
        if passed {
            state.page_progress_mut().passed = Some(SavedRun { link: link.clone(), step });
            state.save();
        }
        if is_news {
            let fragment = fragment::with_step(&link, step);
            let link = lesson::hand_in_url(state, &task, &fragment, &|node| session.borrow().name(node));
            let id = task.id.clone();
            embed::post(&PageMessage::Result(ReaderResult::Task { id, passed, step, faults, link }));
            self.player.seek(step);
            self.clear_selection();
            self.outputs.notices.emit(NoticeAction::Clear);
            if passed && store::has_unsaved_work() {
                self.offer(NOT_SAVED, "Download progress", RunAction::ExportProgress);
            }
        }
    }

    /// Plays the student's winning actions with the protecting rule in place. The attempt stays stored.
    pub(super) fn repeat_attack(&mut self) {
        self.save_attempt();
        let Some(state) = self.lesson.as_mut().filter(|state| state.mode == Mode::OnPage) else { return };
        let Some((win, task)) = state.shown_win().zip(state.task.as_ref()) else { return };
        let Some(attack) = win.repeat_with_fix(protocols::catalogue(), task) else {
            return self.notify(Notice::error("This run is too long to repeat. Try a shorter attack."));
        };
        state.repeated_attack = Some(Rc::new(attack));
        self.show_current_page(Mode::CorrectProtocol);
    }

    /// Has the browser save the progress in all lessons as a file.
    pub(super) fn export_progress(&mut self) {
        self.save_attempt();
        if save_text(&transfer::export(&lesson::site_folder()), "quorum-progress.json").is_err() {
            self.notify(Notice::error("The browser blocked the download. Copy the link to hand in instead."));
        }
    }
}
