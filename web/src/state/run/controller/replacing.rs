//! Replaces the open run by another, and offers the old run back.

use super::on_demand::SLIDE_CODE;
use super::{Controller, presentation};
use crate::navigation::entry::Screen;
use crate::navigation::homework;
use crate::navigation::query::Query;
use crate::navigation::{
    AddressChange, AddressError, EarlierRun, Index, default_run, fragment, lesson, location, open_fragment,
};
use crate::playback::lesson::lab::specs_of;
use crate::playback::rerun::{RerunError, rerun};
use crate::playback::{LINK_FULL, Run};
use crate::protocols::{self, PROGRAMS};
use crate::state::{LayoutAction, Notice, NoticeAction, RunAction, SidePanel, Tool};
use crate::worker::jobs::PlayScenario;
use crate::worker::messages::Request;
use crate::worker::pool::{WorkerEvent, WorkerPool};
use playground_course::address::Mode;
use playground_engine::entry::OpenError;
use playground_engine::recipe::{OtherSide, Recipe};
use playground_engine::script::Aliases;
use std::rc::Rc;
use yew::Callback;

impl Controller {
    pub(super) fn rerun(&mut self, settings: &Recipe) {
        if self.player.run().is_live() {
            return self.open_live(settings);
        }
        let was_playing = self.player.is_playing();
        self.player.pause();
        match rerun(self.player.run(), settings) {
            Ok(rerun) => {
                let earlier = self.replace_run(rerun.run, None, true);
                self.offer_back(&rerun.message, earlier);
                if was_playing && rerun.is_by_time {
                    self.player.play();
                }
            }
            Err(RerunError::LinkFull) => self.notify(Notice::hint(format!("Not possible: {LINK_FULL}."))),
            Err(RerunError::Open(error)) => self.open(Err(error)),
        }
    }

    /// Opens the run again at its displayed time, with this second side or alone.
    pub(super) fn compare(&mut self, other_side: Option<Box<OtherSide>>) {
        let run = self.player.run();
        let recipe = Recipe { other_side, ..run.session.borrow().recipe() };
        let has_faults = recipe.commands.iter().any(|(_, command)| command.is_fault());
        let opened = match run.mode() {
            // The first request of a live cluster would reach the other system before that system has a leader.
            Mode::Live { .. } if recipe.systems().count() > 1 && !has_faults => {
                Run::live(run.entry, &recipe.start())
            }
            Mode::Live { time, .. } => {
                Run::open(&recipe, Some(run.frame.step)).map(|run| run.into_live(time, false))
            }
            _ => Run::open(&recipe, Some(run.frame.step)),
        };
        self.open(opened);
    }

    pub(super) fn restart(&mut self, seed: u64) {
        let run = self.player.run();
        let recipe = Recipe { seed, ..run.recipe.start() };
        self.open(if run.is_live() { Run::live(run.entry, &recipe) } else { Run::open(&recipe, None) });
    }

    /// Opens a live cluster of the current protocol, with the parameters, node numbers and second side of `settings`.
    pub(super) fn open_live(&mut self, settings: &Recipe) {
        let run = self.player.run();
        let start = if run.is_live() { run.recipe.start() } else { Recipe::of(run.entry.meta) };
        let recipe = Recipe { other_side: settings.other_side.clone(), ..start.with_params_of(settings) };
        self.open(Run::live(run.entry, &recipe));
        if !self.is_embedded {
            self.check_storage();
        }
    }

    pub(super) fn open_fragment(&mut self, fragment: &str) {
        self.open_with_aliases(fragment, Aliases::default());
    }

    pub(super) fn open_with_aliases(&mut self, fragment: &str, aliases: Aliases) {
        match open_fragment(fragment, None) {
            Ok(Some(mut run)) => {
                run.aliases = Rc::new(aliases);
                self.open(Ok(run));
            }
            Ok(None) => self.notify(Notice::error("The link is empty.")),
            Err(error) => self.notify(Notice::error(format!("This link can't be opened: {}.", error.text))),
        }
    }

    pub(super) fn open_answer(&mut self, fragment: &str) {
        match open_fragment(fragment, None) {
            Ok(Some(mut run)) => {
                // An answer about an earlier run may have other nodes.
                let open = self.player.run();
                let names =
                    |run: &Run| run.frame.nodes.iter().map(|node| node.name.clone()).collect::<Vec<_>>();
                if names(&run) == names(open) {
                    run.aliases = open.aliases.clone();
                }
                let earlier = self.replace_run(run, None, true);
                self.offer_back("The run from the search is open.", earlier);
            }
            // This reports what is wrong.
            _ => self.open_fragment(fragment),
        }
    }

    /// Opens the scenario `id` of the current protocol. For a user's program, which may be slow, a worker plays the scenario first.
    pub(super) fn open_scenario(&mut self, id: &str) {
        let entry = self.player.run().entry;
        if !protocols::is_user_program(entry.meta.slug) {
            return self.open(Run::scenario(entry, id));
        }
        let (dispatch, notices) = (self.outputs.run.clone(), self.outputs.notices.clone());
        let retry = RunAction::OpenScenario(id.into());
        let worker = WorkerPool::start(Callback::from(move |event| match event {
            WorkerEvent::Update(update) => {
                if let Some(fragment) = update.report::<PlayScenario>() {
                    dispatch.emit(RunAction::OpenFragment(fragment));
                }
            }
            WorkerEvent::Failed(why) => {
                notices.emit(NoticeAction::Show(Notice::failure(
                    format!("This run can't be opened: {why}."),
                    retry.clone(),
                )));
            }
            WorkerEvent::Refused(why) => {
                notices.emit(NoticeAction::Show(Notice::error(format!("This run can't be opened: {why}."))));
            }
        }));
        worker.send(&Request::start::<PlayScenario>(&(entry.meta.slug.into(), id.into())));
        self.scenario_worker = Some(worker);
        self.notify(Notice::hint("Playing the scenario. Opening another run stops that."));
    }

    pub(super) fn open_edited(&mut self, fragment: &str) {
        let Ok(Some(run)) = open_fragment(fragment, None) else { return self.open_fragment(fragment) };
        if self.player.run().branch_count() > 1 && !self.is_run_foreign_to_lab() {
            let earlier = self.replace_run(run, None, true);
            return self.offer_back("Only this branch was played with the edited program.", earlier);
        }
        self.scenario_worker = None;
        self.history.swap_run(&mut self.player, run);
        self.run_id += 1;
        self.clear_selection();
    }

    pub(super) fn open(&mut self, opened: Result<Run, OpenError>) {
        match opened {
            Ok(run) => self.replace_and_offer_back(run, None, true),
            Err(error) => self.notify(Notice::error(format!("This run can't be opened: {error}."))),
        }
    }

    pub(super) fn restore(&mut self, earlier: &EarlierRun) {
        match self.history.take_kept(earlier.id) {
            Some(run) => {
                self.replace_and_offer_back(run, Some(earlier.id), true);
            }
            None => self.open_fragment(&earlier.fragment),
        }
    }

    pub(super) fn on_address_changed(&mut self) {
        let index = Index::current();
        self.outputs.layout.emit(LayoutAction::FollowAddress(index));
        if index.is_some() {
            return self.restore_behind_index();
        }
        if location::fragment() == fragment::EDITOR {
            return self.open_editor();
        }
        if homework::is_in_fragment() {
            return self.follow_homework_address();
        }
        if let Some(answers) = lesson::answers_in_address() {
            self.history.adopt_entry();
            return self.load_answers(answers, &Query::parse(&location::query()).0);
        }
        let presented = presentation::revisited_query();
        let screen = Screen::of_entry();
        if screen.is_some() {
            // Cancelling would remove the lesson from the address of the entry that has just been reached.
            self.loader = None;
        }
        match self.history.read_address(&self.player) {
            AddressChange::SameRun(step) => {
                if let Some(step) = step.filter(|_| !self.player.run().is_loading()) {
                    self.player.seek(step);
                }
                self.history.overwrite(&self.player);
            }
            AddressChange::OtherRun { id, run, is_typed: true } => {
                self.leave_lab();
                self.replace_and_offer_back(*run, Some(id), false);
            }
            AddressChange::OtherRun { id, run, is_typed: false } => {
                self.return_to_run(*run, id);
            }
            AddressChange::Invalid(AddressError { text, link }) => {
                let text = format!("This link can't be opened: {text}. Your run is unchanged.");
                return self.notify(Notice { link, ..Notice::error(text) });
            }
        }
        if let Some((query, code)) = presented.zip(SLIDE_CODE.get()) {
            if screen == Some(Screen::Run) {
                self.restore_screen(Screen::Run);
            }
            self.player.pause();
            (code.present_address)(self, &query);
        } else if let Some(screen) = screen {
            self.restore_screen(screen);
        }
    }

    /// After Back or Forward lands on a dialog such as the catalogue, restores the run, lesson or lab that was behind that dialog.
    fn restore_behind_index(&mut self) {
        let Some((screen, (id, run))) = Screen::of_entry().zip(self.history.run_behind_index()) else {
            return;
        };
        self.loader = None;
        self.return_to_run(run, id);
        self.restore_screen(screen);
    }

    /// Restores `run` after Back or Forward. For a user's program, also opens the editor, as following a link to it would.
    fn return_to_run(&mut self, run: Run, id: u32) {
        let has_editor = is_own_program(run.entry.meta.slug) && Screen::of_entry() == Some(Screen::Run);
        self.replace_run(run, Some(id), false);
        if has_editor {
            self.outputs.layout.emit(LayoutAction::ShowPanel(SidePanel::Tool(Tool::Program)));
        }
    }

    /// Opens the program editor after the user has navigated to its URL, reusing the history entry that the browser created for it.
    fn open_editor(&mut self) {
        self.cancel_loading();
        self.leave_lesson();
        self.leave_lab();
        if self.player.has_tour() {
            self.player.end_tour();
        }
        let slug = self.player.run().entry.meta.slug;
        if is_own_program(slug) {
            self.history.push_entry(&self.player);
        } else if PROGRAMS.source(slug).is_some() {
            // The editor would show the source of this built-in program or lab in the place of the user's draft.
            self.replace_run(default_run(None), None, false);
        } else {
            // The run that the editor opens next takes this entry.
            self.history.adopt_entry();
        }
        self.outputs.layout.emit(LayoutAction::GoToLine(0));
    }

    /// Replaces the run, and offers the old one back if the user had changed it in a frame.
    ///
    /// Elsewhere nothing is lost, because the browser's Back button returns to the old run.
    fn replace_and_offer_back(&mut self, run: Run, id: Option<u32>, is_new_entry: bool) {
        let old = self.player.run();
        let was_changed =
            !self.is_guided() && (!old.user_command_steps().is_empty() || old.branch_count() > 1);
        let earlier = self.replace_run(run, id, is_new_entry);
        if was_changed && self.is_embedded {
            self.offer_back("Another run has replaced the one with your changes.", earlier);
        }
    }

    /// Replaces the run; see [`BrowserHistory::replace_run`]. Every change of run goes through here, except a lesson's own.
    pub(super) fn replace_run(&mut self, run: Run, id: Option<u32>, is_new_entry: bool) -> EarlierRun {
        self.cancel_loading();
        (self.deferred, self.scenario_worker) = (None, None);
        // Another answer to the same task differs only in its fragment, so the browser does not load the page again.
        let is_next_answer =
            self.is_showing_answer() && !is_new_entry && Query::parse(&location::query()).0.task.is_some();
        if !is_next_answer {
            self.leave_lesson();
        }
        let earlier = self.history.replace_run(&mut self.player, run, id, is_new_entry);
        self.run_id += 1;
        if self.is_run_foreign_to_lab() {
            self.leave_lab();
        }
        self.outputs.notices.emit(NoticeAction::Clear);
        self.clear_selection();
        if is_next_answer {
            self.adopt_run();
        }
        self.player.start_if_live();
        earlier
    }
}

/// Returns whether `slug` names a user-written program that is not part of a lab.
fn is_own_program(slug: &str) -> bool {
    protocols::is_user_program(slug) && specs_of(slug).is_empty()
}
