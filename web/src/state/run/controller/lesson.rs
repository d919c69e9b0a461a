//! Plays an open lesson: turns its pages, keeps the run within their rules, and grades its tasks.
//!
//! Turning a page adds an entry to the browser's history. An action that opens another run leaves the lesson, which keeps its place.

use super::Controller;
use crate::navigation::embed::{self, PageMessage, ReaderResult};
use crate::navigation::{lesson, location};
use crate::playback::Run;
use crate::playback::lesson::{Grading, LessonState, Mode, PAGE_ENDS, Permissions};
use crate::state::{GuideAction, LessonAction, Notice, NoticeAction, RunAction};
use playground_course::lesson::Next;
use playground_course::progress::{Progress, SavedRun};
use playground_engine::action::Command;
use playground_engine::entry::OpenError;
use playground_engine::recipe::Recipe;
use std::rc::Rc;

const CHOOSE_FIRST: &str = "Choose an answer first. Then the run plays on.";

impl Controller {
    /// Returns the lesson, unless the student has left it.
    pub(super) fn shown_lesson(&self) -> Option<&LessonState> {
        self.lesson.as_ref().filter(|state| state.mode != Mode::Away)
    }

    /// Returns whether the run on the screen is a handed-in answer.
    pub(super) fn is_showing_answer(&self) -> bool {
        self.lesson.as_ref().is_some_and(|state| state.mode == Mode::HandedIn)
    }

    /// Carries out a lesson's own action, or one that means something else in a lesson. Returns any other action.
    pub(super) fn apply_in_lesson(&mut self, action: RunAction) -> Option<RunAction> {
        if let RunAction::Lesson(action) = action {
            self.apply_lesson_action(action);
            return None;
        }
        let Some(state) = self.shown_lesson() else { return Some(action) };
        let (step, is_loading) = (self.player.target_step(), self.player.run().is_loading());
        let end = state.steps().map(|steps| steps.end);
        let is_at_end = end.is_some_and(|end| step >= end) && !self.player.is_playing();
        let is_own_attempt = state.mode == Mode::OnPage && end.is_none();
        let (is_at_start, is_solved) = (step == state.page().run.length, state.passing_step() == Some(step));
        let is_repeated = state.is_showing_correct_protocol();
        match action {
            RunAction::Guide(action) => self.guide_lesson(action),
            RunAction::Answer { question, part, answer } => self.record_answer(&question, part, answer),
            RunAction::Step if is_repeated && !is_at_end => self.player.seek(step + 1),
            RunAction::StepBack if is_repeated => return Some(action),
            RunAction::TogglePlay if is_repeated && is_at_end => return Some(RunAction::Replay),
            RunAction::NextEvent if end.is_none() => self.next_event_in_task(),
            RunAction::Step if end.is_some() || (is_own_attempt && is_solved) => self.next_page(),
            RunAction::StepBack if end.is_some() || (is_own_attempt && is_at_start) => self.previous_page(),
            RunAction::TogglePlay if is_at_end => self.next_page(),
            RunAction::Play if is_at_end => {}
            RunAction::NextEvent if is_at_end => self.notify(Notice::hint(PAGE_ENDS)),
            RunAction::Seek(step) => self.player.seek(end.map_or(step, |end| step.min(end))),
            RunAction::ApplyAndSettle(command) => self.apply_if_permitted(vec![command]),
            RunAction::Apply(commands) => self.apply_if_permitted(commands),
            // Without the rest of its steps, the run is no longer the lesson's.
            RunAction::CancelSeek if is_loading => {
                self.leave_lesson();
                return Some(action);
            }
            action => return Some(action),
        }
        None
    }

    /// Goes to the next event, but stops at the winning step. An ungraded lesson also stops where the sample solution acts.
    fn next_event_in_task(&mut self) {
        let Some(state) = self.shown_lesson() else { return };
        let before = self.player.target_step();
        let so_far = self.player.run().session.borrow().recipe_here();
        let task = state.active_task().filter(|_| !state.lesson.is_varied() && state.points().is_none());
        let end =
            state.passing_step().or_else(|| task?.next_opportunity(&so_far)).filter(|end| *end > before);
        self.player.next_event();
        if let Some(end) = end.filter(|end| !(before + 1..=*end).contains(&self.player.target_step())) {
            self.player.seek(end);
        }
    }

    fn apply_lesson_action(&mut self, action: LessonAction) {
        match (action, &mut self.lesson) {
            (LessonAction::Close, _) => self.close_lesson(),
            (LessonAction::OpenLab, _) => self.enter_lab(true),
            (LessonAction::Return, None) => self.return_to_pages(),
            (_, None) => {}
            (LessonAction::Return, Some(_)) => self.enter_own_lesson(true),
            (LessonAction::ChangeStudent, Some(_)) => self.change_student(),
            (LessonAction::Choose(option), Some(state)) => state.choice = Some(option),
            (LessonAction::Hint, Some(state)) => {
                state.page_progress_mut().hints += 1;
                state.save();
            }
            (LessonAction::TryAgain, Some(_)) => {
                // The task's status offers to undo this, where it covers nothing.
                self.discard(|progress| progress.pages[progress.page].attempt = None)
            }
            (LessonAction::UndoReset, Some(state)) => {
                if let Some(progress) = state.before_reset.take() {
                    Rc::make_mut(&mut state.progress).revert_to(&progress);
                    self.enter_lesson(false);
                }
            }
            (LessonAction::ShowPassed, Some(_)) => {
                self.reset("Your earlier run has replaced your attempt.", |progress| {
                    let page = &mut progress.pages[progress.page];
                    page.attempt = page.passed.clone().or(page.outdated.clone());
                })
            }
            (LessonAction::SwapAttempts, Some(_)) => self.reset("This is your other attempt.", |progress| {
                progress.pages[progress.page].rotate_attempts();
            }),
            (LessonAction::RepeatAttack, Some(_)) => self.repeat_attack(),
            (LessonAction::WatchSolution, Some(_)) => {
                self.save_attempt();
                self.show_current_page(Mode::Solution);
            }
            (LessonAction::ShowPage(page), Some(state)) if state.mode == Mode::HandedIn => {
                self.turn_to(page, Mode::HandedIn)
            }
            (LessonAction::ShowPage(page), Some(_)) => self.turn_to(page, Mode::OnPage),
        }
    }

    /// Shows the student's page in the place of a run that is not the lesson's. That run keeps its history entry if `is_new_entry`.
    pub(super) fn enter_lesson(&mut self, is_new_entry: bool) {
        if is_new_entry {
            self.history.leave_entry(&self.player);
        }
        self.show_current_page(Mode::OnPage);
        lesson::write_address(self.lesson.as_ref().and_then(|state| state.origin.address.as_deref()));
        self.remember_lesson();
    }

    /// Leaves the lesson for the main view, with the run as it is.
    pub(super) fn leave_lesson(&mut self) {
        self.save_attempt();
        let Some(state) = self.lesson.as_mut().filter(|state| state.mode != Mode::Away) else { return };
        if state.mode == Mode::HandedIn {
            let (lesson, origin) = ((*state.lesson).clone(), (*state.origin).clone());
            *state = LessonState::resume(lesson, origin);
            self.history.leave_answers(&self.player);
            lesson::write_address(state.origin.address.as_deref());
        }
        (state.mode, self.grading) = (Mode::Away, None);
        self.player.set_story(None);
        self.remember_lesson();
    }

    /// Makes the player's run that of the current page.
    pub(super) fn adopt_run(&mut self) {
        if self.player.has_tour() {
            self.player.end_tour();
        }
        if let Some(state) = &mut self.lesson {
            state.grade = None;
        }
        (self.is_lesson_run_new, self.grading) = (true, None);
        self.outputs.notices.emit(NoticeAction::Clear);
        self.clear_selection();
    }

    /// Does what is due after the run has moved, and returns whether the page must render.
    pub(super) fn follow_lesson(&mut self) -> bool {
        self.player.set_has_goal(self.lesson.as_ref().is_some_and(|state| state.active_task().is_some()));
        let is_ready = self.player.run().pending_seek.is_none();
        let has_run = |state: &&mut LessonState| state.mode != Mode::Away && !state.lesson.is_sheet();
        let Some(state) = self.lesson.as_mut().filter(|state| is_ready && has_run(state)) else {
            return false;
        };
        let (steps, mut has_changed) = (state.steps(), std::mem::take(&mut self.is_lesson_run_new));
        if has_changed {
            self.player.set_story(steps);
            if let Some(steps) = steps.filter(|_| state.mode.plays_by_itself()) {
                self.player.glide_to(steps.end);
            }
        }
        if state.mode == Mode::Arriving
            && steps.is_some_and(|steps| self.player.run().frame.step >= steps.end)
        {
            (state.mode, has_changed) = (Mode::OnPage, true);
            self.player.set_story(state.steps());
        }
        let Some(task) = state.active_task() else { return has_changed };
        if self.grading.is_none() {
            self.grading = Grading::new(task);
        }
        let (run, is_playing) = (self.player.run(), self.player.is_playing());
        let grade = self.grading.as_mut().and_then(|grading| grading.update(run, is_playing));
        has_changed |= grade.map(|grade| self.on_grade(grade)).is_some();
        self.stop_at_win() || has_changed
    }

    /// Pauses at the winning step if playback has just reached that step. Returns whether playback was paused.
    fn stop_at_win(&mut self) -> bool {
        let win = self.lesson.as_ref().and_then(LessonState::passing_step);
        let Some(grading) = &mut self.grading else { return false };
        let has_arrived = grading.has_played_to(win, self.player.run(), self.player.is_playing());
        if let Some(step) = win.filter(|_| has_arrived) {
            self.player.seek(step);
        }
        has_arrived
    }

    fn guide_lesson(&mut self, action: GuideAction) {
        match action {
            GuideAction::Next => self.next_page(),
            GuideAction::Back => self.previous_page(),
            GuideAction::Leave => {
                self.history.leave_entry(&self.player);
                self.leave_lesson();
            }
            // The viewer of a handed-in answer keeps their own progress.
            GuideAction::Restart if self.is_showing_answer() => self.next_page(),
            GuideAction::Restart => self.reset("The lesson starts over.", Progress::start_over),
        }
    }

    fn next_page(&mut self) {
        let Some(state) = &mut self.lesson else { return };
        let page = state.progress.page;
        let mode = match (state.mode, &state.page().next) {
            (Mode::HandedIn, _) => {
                let is_shared = state.is_shared_attack();
                self.leave_lesson();
                if let Some(own) = self.lesson.as_mut().filter(|_| is_shared) {
                    own.go_to(page, Mode::Away);
                }
                return self.enter_own_lesson(false);
            }
            (Mode::Arriving, _) => return self.show_current_page(Mode::OnPage),
            (_, Next::End) => return,
            (_, Next::Play | Next::Predict(_)) => Mode::Arriving,
            (_, Next::Task(_) | Next::NewRun) => Mode::OnPage,
        };
        if let Some((prediction, None)) = state.prediction(page) {
            let Some(choice) = state.choice.filter(|choice| *choice < prediction.options.len()) else {
                return self.notify(Notice::hint(CHOOSE_FIRST));
            };
            embed::post(&PageMessage::Result(ReaderResult::Prediction {
                number: (0..=page).filter_map(|page| state.prediction(page)).count(),
                question: prediction.question.clone(),
                answer: prediction.options[choice].clone(),
                correct: choice == prediction.correct,
            }));
            state.page_progress_mut().answer = Some(choice);
        }
        let notice = notice_after_repeat(state);
        self.turn_to(page + 1, mode);
        if let Some(text) = notice {
            self.notify(Notice::hint(text));
        }
        if let Some(state) = self.lesson.as_ref().filter(|state| state.is_on_last_page()) {
            embed::post(&PageMessage::Result(ReaderResult::Lesson {
                title: state.lesson.title.clone(),
                correct: state.correct_predictions(),
                predictions: state.lesson.predictions().count(),
                passed: state.passed_tasks(),
                tasks: state.lesson.tasks().count(),
                link: lesson::answers_url(state),
            }));
        }
    }

    fn previous_page(&mut self) {
        let Some(state) = &self.lesson else { return };
        match (state.mode, state.progress.page) {
            (Mode::Solution | Mode::CorrectProtocol, _) => self.show_current_page(Mode::OnPage),
            (Mode::HandedIn, _) | (_, 0) => {}
            (_, page) => self.turn_to(page - 1, Mode::OnPage),
        }
    }

    /// Shows a page in a new history entry. The entries of a lesson's pages share one run id, and differ in the query.
    fn turn_to(&mut self, page: usize, mode: Mode) {
        let is_other = |state: &LessonState| page != state.progress.page && page < state.lesson.pages.len();
        if !self.is_embedded && mode != Mode::HandedIn && self.lesson.as_ref().is_some_and(is_other) {
            location::duplicate_entry();
        }
        self.show_page(page, mode);
    }

    /// Shows a page in the current history entry.
    pub(super) fn show_page(&mut self, page: usize, mode: Mode) {
        self.save_attempt();
        if let Some(state) = self.lesson.as_mut().filter(|state| page < state.lesson.pages.len()) {
            state.refresh();
            state.go_to(page, mode);
            self.show_current_page(mode);
        }
    }

    /// Opens the run that the current page has in a mode.
    pub(super) fn show_current_page(&mut self, mode: Mode) {
        let Some(state) = &mut self.lesson else { return };
        state.go_to(state.progress.page, mode);
        state.save();
        if state.lesson.is_sheet() {
            return self.player.pause();
        }
        match open_run(state) {
            Ok(mut run) => {
                if let Some(task) = &state.task {
                    run.aliases = Rc::new(task.aliases.clone().without_swaps());
                }
                self.history.swap_run(&mut self.player, run);
                self.run_id += 1;
                self.adopt_run();
            }
            Err(error) => {
                state.mode = Mode::Away;
                self.notify(Notice::error(format!("This page of the lesson can't be opened: {error}.")));
            }
        }
    }

    fn apply_if_permitted(&mut self, commands: Vec<Command>) {
        let run = self.player.run();
        let so_far = run.session.borrow().recipe_here();
        let permissions =
            self.lesson.as_ref().map_or(Permissions::All, |state| state.permissions(&so_far, so_far.length));
        match (permissions.refusal(run.entry.meta, so_far.length, &commands), permissions) {
            (None, _) => self.player.apply_commands(commands),
            (Some(reason), Permissions::Nothing) => {
                self.offer(&reason, "Explore freely", RunAction::Guide(GuideAction::Leave));
            }
            (Some(reason), _) => self.notify(Notice::hint(reason)),
        }
    }
}

/// Returns a notice if a repeated attack is shown, and the next page returns to the task's own settings.
fn notice_after_repeat(state: &LessonState) -> Option<&'static str> {
    let fix = state.shown_attack().and(state.shown_win())?.fix.as_ref()?;
    let current = &state.page().run;
    let next = &state.lesson.pages.get(state.progress.page + 1)?.run;
    let text = if fix.is_correct_protocol {
        "This page shows the faulty variant again."
    } else {
        "On this page, the protecting rule is off again."
    };
    (next.protocol == current.protocol && next.has_params_of(current)).then_some(text)
}

/// Opens the current page's run. An attempt that cannot be opened gives way to the task's start.
fn open_run(state: &LessonState) -> Result<Run, OpenError> {
    let attempt = state.active_task().and(state.page_progress().attempt.as_ref());
    let reopen = |saved: &SavedRun| Run::open(&Recipe::from_link(&saved.link).ok()?, Some(saved.step)).ok();
    if let Some(run) = attempt.and_then(reopen) {
        return Ok(run);
    }
    let start = state.steps().filter(|_| state.mode.plays_by_itself()).map(|steps| steps.start);
    Run::open(state.solution().unwrap_or(&state.page().run), start)
}
