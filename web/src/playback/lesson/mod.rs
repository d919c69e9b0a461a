//! An open lesson: the student's page, answers and attempts.
//!
//! Every page has its own recipe, so turning a page opens another run. Outside a task that run ends at the page's step, which
//! keeps the outcome of a prediction off the timeline.

mod grading;
pub mod lab;
pub mod lab_work;
mod rules;
pub mod store;
pub mod transfer;

pub use grading::Grading;
pub use lab::LabState;
pub use rules::Permissions;

use super::StepRange;
use playground_course::lesson::{
    DeadEnd, GoalStatus, Grade, Lesson, Next, Page, Prediction, RepeatedAttack, Task, Win,
};
use playground_course::progress::{PageProgress, Progress};
use playground_engine::recipe::Recipe;
use playground_scene::words::counted;
use std::rc::Rc;
use store::ProgressStore;

/// Why the run does not go beyond a page's step.
pub const PAGE_ENDS: &str = "The lesson's run waits here. Go to the next page, or explore freely.";

/// An open lesson with at least one page. It is cheap to clone.
#[derive(Clone)]
pub struct LessonState {
    /// The pages.
    pub lesson: Rc<Lesson>,
    /// Where the lesson came from.
    pub origin: Rc<Origin>,
    /// What the student has done so far, and the current page.
    pub progress: Rc<Progress>,
    /// The progress before the student last started over or tried again.
    pub before_reset: Option<Rc<Progress>>,
    /// What the run on the screen is.
    pub mode: Mode,
    /// The option of the page's prediction that is selected, but not yet committed.
    pub choice: Option<usize>,
    /// The page's task, if it has one.
    pub task: Option<Rc<Task>>,
    /// The grade of the run on the screen, if the run is an answer to the task.
    pub grade: Option<Rc<Grade>>,
    /// The latest run that passed a task. See [`LessonState::shown_win`].
    pub win: Option<Rc<Win>>,
    /// The run of [`Mode::CorrectProtocol`].
    pub repeated_attack: Option<Rc<RepeatedAttack>>,
    /// Whether the link that opened the lesson was made for sharing, rather than for handing in.
    pub is_from_shared_link: bool,
    /// The student's solution of the previous page's task, if this page shows it.
    own_solution: Option<Rc<Recipe>>,
    /// Whether `progress` holds the answers of a link for all tasks.
    pub has_all_answers: bool,
    /// Whether this page was opened by a direct link, and the reader has neither worked nor turned a page since.
    /// Progress is not stored while this flag is set.
    pub is_looked_up: bool,
    store: Rc<ProgressStore>,
}

/// Where a lesson came from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin {
    /// The lesson's Markdown.
    pub markdown: Rc<str>,
    /// The absolute base URL against which the lesson's relative links are resolved.
    pub base: Option<String>,
    /// The value of `?lesson=` that opens the lesson, if the lesson is on this site.
    pub address: Option<String>,
}

impl Origin {
    /// Returns `address` if it names a Markdown or text file. It does not for a lesson written inline in a host page, which has that page's address.
    pub fn file_address(&self) -> Option<&str> {
        let address = self.address.as_deref()?;
        let extension = address.split('?').next()?.rsplit('.').next()?.to_ascii_lowercase();
        ["md", "markdown", "txt"].contains(&extension.as_str()).then_some(address)
    }
}

/// What the run on the screen is to the lesson.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    /// The page's run, or the student's attempt at its task.
    OnPage,
    /// The page's run, on its way from the previous page's step. That page's text is still shown.
    Arriving,
    /// The sample solution of the page's task.
    Solution,
    /// The student's winning actions, repeated with the protecting rule in place. The run is neither graded nor stored.
    CorrectProtocol,
    /// An answer from a hand-in link, or the summary of its answers. No progress is stored.
    HandedIn,
    /// Any run: the student has left for the main view.
    Away,
}

impl Mode {
    /// Returns whether the run opens at the first of its steps, and plays to the last.
    pub fn plays_by_itself(self) -> bool {
        matches!(self, Self::Arriving | Self::Solution | Self::CorrectProtocol)
    }
}

impl LessonState {
    /// Opens a lesson at its first page, without any progress.
    pub fn new(lesson: Lesson, origin: Origin) -> Self {
        let mut state = Self {
            store: Rc::new(ProgressStore::new(&lesson, &origin)),
            progress: Rc::new(Progress::new(&lesson)),
            lesson: Rc::new(lesson),
            origin: Rc::new(origin),
            has_all_answers: false,
            is_looked_up: false,
            before_reset: None,
            mode: Mode::OnPage,
            choice: None,
            task: None,
            grade: None,
            win: None,
            repeated_attack: None,
            is_from_shared_link: false,
            own_solution: None,
        };
        state.go_to(0, Mode::OnPage);
        state
    }

    /// Opens a lesson where the student left off.
    pub fn resume(lesson: Lesson, origin: Origin) -> Self {
        let mut state = Self::new(lesson, origin);
        state.load(&|_| ());
        state.go_to(state.progress.page, Mode::OnPage);
        state
    }

    /// Makes a page the current one.
    pub fn go_to(&mut self, page: usize, mode: Mode) {
        if page != self.progress.page {
            self.win = None;
            self.repeated_attack = None;
            self.before_reset = None;
            self.is_looked_up = false;
        }
        Rc::make_mut(&mut self.progress).page = page;
        self.task = match &self.page().next {
            Next::Task(task) => Some(Rc::new((**task).clone())),
            _ => None,
        };
        (self.mode, self.choice, self.grade) = (mode, None, None);
        self.own_solution = self.solution_before(page).map(Rc::new);
    }

    /// Returns the student's solution of the task that a page discusses, unless the lesson goes on from that task's start.
    fn solution_before(&self, page: usize) -> Option<Recipe> {
        let (previous, pages) = (page.checked_sub(1)?, &self.lesson.pages);
        let ends_run =
            pages[page].run == pages[previous].run && matches!(pages[page].next, Next::NewRun | Next::End);
        Recipe::from_link(&self.progress.pages[previous].passed.as_ref().filter(|_| ends_run)?.link).ok()
    }

    /// Returns the current page.
    pub fn page(&self) -> &Page {
        &self.lesson.pages[self.progress.page]
    }

    /// Returns a message for the user if the lesson has no page with this index.
    pub fn missing_page(&self, page: usize) -> Option<String> {
        let count = self.lesson.pages.len();
        (page >= count)
            .then(|| format!("This lesson has no page {}: it has {}.", page + 1, counted(count, "page")))
    }

    /// Returns the index of the page whose text is shown.
    pub fn shown_index(&self) -> usize {
        self.progress.page - usize::from(self.mode == Mode::Arriving)
    }

    /// Returns whether the current page is the last.
    pub fn is_on_last_page(&self) -> bool {
        self.progress.page + 1 == self.lesson.pages.len()
    }

    /// Returns whether the student has reached the last page with something to hand in.
    pub fn is_ready_to_hand_in(&self) -> bool {
        self.is_on_last_page() && self.has_answers()
    }

    /// Returns whether the student has solved a task, or begun a question.
    pub fn has_answers(&self) -> bool {
        self.passed_tasks() + self.begun_questions() > 0
    }

    /// Returns whether the page shows no run: the lesson is a sheet, or the page has the questions of homework.
    pub fn shows_sheet(&self) -> bool {
        self.lesson.is_sheet()
            || self.lesson.is_homework && self.is_on_last_page() && self.lesson.questions().next().is_some()
    }

    /// Returns the number of questions with at least one answer.
    pub fn begun_questions(&self) -> usize {
        self.lesson.questions().filter(|question| self.progress.answered_parts(question) > 0).count()
    }

    /// Returns the number of questions with an answer to every part.
    pub fn answered_questions(&self) -> usize {
        self.lesson
            .questions()
            .filter(|question| self.progress.answered_parts(question) == question.part_count)
            .count()
    }

    /// Returns the prediction of a page, with the student's answer if there is one.
    pub fn prediction(&self, page: usize) -> Option<(&Prediction, Option<usize>)> {
        match &self.lesson.pages.get(page)?.next {
            Next::Predict(prediction) => Some((prediction, self.progress.pages[page].answer)),
            _ => None,
        }
    }

    /// Returns what the student has done on the current page.
    pub fn page_progress(&self) -> &PageProgress {
        &self.progress.pages[self.progress.page]
    }

    /// Returns what the student has done on the current page, to change it.
    pub fn page_progress_mut(&mut self) -> &mut PageProgress {
        let progress = Rc::make_mut(&mut self.progress);
        &mut progress.pages[progress.page]
    }

    /// Returns the task that the run on the screen answers, if it answers one.
    pub fn active_task(&self) -> Option<&Rc<Task>> {
        self.task.as_ref().filter(|_| matches!(self.mode, Mode::OnPage | Mode::HandedIn))
    }

    /// Returns the step at which the run on the screen reaches the task's goal, if it passes.
    pub fn passing_step(&self) -> Option<u64> {
        match self.grade.as_ref().filter(|grade| grade.passes())?.goal {
            GoalStatus::Reached(step) => Some(step),
            GoalStatus::NotReached | GoalStatus::Unknown => None,
        }
    }

    /// Returns why the student's own attempt can no longer be won from this step, if that is known.
    pub fn dead_end(&self, step: u64) -> Option<&DeadEnd> {
        self.grade.as_ref()?.dead_end.as_ref().filter(|own| self.mode == Mode::OnPage && step >= own.step)
    }

    /// Returns whether the student has just discarded an attempt at the page's task, and has taken no step since.
    pub fn has_started_again(&self, step: u64) -> bool {
        let discarded =
            self.before_reset.as_ref().and_then(|own| own.pages[self.progress.page].attempt.as_ref());
        self.mode == Mode::OnPage
            && discarded.is_some()
            && self.page_progress().attempt.is_none()
            && step == self.page().run.length
    }

    /// Returns the win that the run on the screen achieves or repeats.
    pub fn shown_win(&self) -> Option<&Win> {
        self.win.as_deref().filter(|_| self.passing_step().is_some() || self.is_showing_correct_protocol())
    }

    /// Returns whether the run on the screen repeats the student's attack with the protecting rule in place.
    pub fn is_showing_correct_protocol(&self) -> bool {
        self.mode == Mode::CorrectProtocol
    }

    /// Returns the repeated attack, if that attack is the run on the screen.
    pub fn shown_attack(&self) -> Option<&RepeatedAttack> {
        self.repeated_attack.as_deref().filter(|_| self.is_showing_correct_protocol())
    }

    /// Returns whether the run on the screen is an attack that somebody has shared.
    pub fn is_shared_attack(&self) -> bool {
        self.mode == Mode::HandedIn && self.is_from_shared_link
    }

    /// Returns the steps that lead to the page, or those of a solution. Playback does not go beyond them.
    ///
    /// Returns `None` where the run has no end: in a task, and in the main view.
    pub fn steps(&self) -> Option<StepRange> {
        if self.mode == Mode::Away || self.active_task().is_some() {
            return None;
        }
        let own = self.shown_attack().map_or(self.page().run.length, |attack| attack.start);
        if let Some(solution) = self.solution() {
            return Some(StepRange { start: own, end: solution.length });
        }
        let previous = self.progress.page.checked_sub(1).map(|index| &self.lesson.pages[index]);
        let continued = previous.filter(|page| matches!(page.next, Next::Play | Next::Predict(_)));
        Some(StepRange { start: continued.map_or(0, |page| page.run.length), end: own })
    }

    /// Returns the solution that is shown: the sample, the repeated attack or, on the page after a task, the student's own.
    pub fn solution(&self) -> Option<&Recipe> {
        match self.mode {
            Mode::Solution => Some(&self.task.as_ref()?.solution.as_ref()?.run),
            Mode::CorrectProtocol => Some(&self.shown_attack()?.run),
            _ => self.own_solution.as_deref(),
        }
    }

    /// Returns the commands that the student may give at a step of a run.
    pub fn permissions(&self, run: &Recipe, step: u64) -> Permissions {
        match self.active_task() {
            Some(task) => {
                let given =
                    run.commands.iter().filter(|(after, _)| (task.start.length..step).contains(after));
                Permissions::Task(task.clone(), given.map(|(_, command)| command.clone()).collect())
            }
            None if self.mode == Mode::Away => Permissions::All,
            None => Permissions::Nothing,
        }
    }

    /// Returns the number of predictions that the student got right.
    pub fn correct_predictions(&self) -> usize {
        let predictions = (0..self.lesson.pages.len()).filter_map(|page| self.prediction(page));
        predictions.filter(|(prediction, answer)| *answer == Some(prediction.correct)).count()
    }

    /// Returns the number of tasks that the student has passed.
    pub fn passed_tasks(&self) -> usize {
        self.progress.pages.iter().filter(|page| page.passed.is_some()).count()
    }

    /// Returns the points of the passed tasks and of all, if the lesson sets any.
    pub fn points(&self) -> Option<(usize, usize)> {
        let (mut earned, mut total) = (0, 0);
        for (page, done) in self.lesson.pages.iter().zip(&self.progress.pages) {
            let points = if let Next::Task(task) = &page.next { task.points as usize } else { 0 };
            earned += if done.passed.is_some() { points } else { 0 };
            total += points;
        }
        self.lesson.tasks().any(|task| task.points != 1).then_some((earned, total))
    }

    /// Stores the progress, except for a handed-in answer or a page that is only looked up.
    pub fn save(&mut self) {
        self.is_looked_up &= !self.store.has_new_work(&self.progress);
        if self.mode != Mode::HandedIn && !self.is_looked_up {
            Rc::make_mut(&mut self.store).save(&self.lesson, &self.progress);
        }
    }

    /// Takes in what other tabs or an import have stored, and returns whether there was any. The run on the screen stays.
    pub fn refresh(&mut self) -> bool {
        if self.mode == Mode::HandedIn {
            return false;
        }
        self.save();
        let (page, attempt) = (self.progress.page, self.page_progress().attempt.clone());
        self.load(&|progress| {
            progress.page = page;
            progress.pages[page].replace_attempt(attempt.clone());
        })
    }

    fn load(&mut self, keep: &dyn Fn(&mut Progress)) -> bool {
        let Some(progress) = Rc::make_mut(&mut self.store).refresh(&self.lesson, keep) else { return false };
        self.progress = Rc::new(progress);
        true
    }
}
