//! Carries out [`RunAction`]s: drives the player, keeps the address in step, and tells the other reducers what concerns them.

mod deferring;
mod homework;
mod lab;
mod lesson;
mod lesson_opening;
mod lesson_progress;
pub(super) mod on_demand;
mod presentation;
mod replacing;
mod screen;

use super::loader::{LessonLoading, Loader};
use super::{GuideAction, RunAction, TourAction};
use crate::navigation::embed::{self, PageMessage};
use crate::navigation::query::Query;
use crate::navigation::{AddressError, BrowserHistory, EarlierRun, Opening, location};
use crate::playback::lesson::{Grading, LabState, LessonState};
use crate::playback::presentation::Presentation;
use crate::playback::speed::Speed;
use crate::playback::{Player, PlayerEvent, Run, tour};
use crate::state::{LayoutAction, Notice, NoticeAction, Offer, Selection, Severity};
use crate::ui::dom;
use crate::ui::storage::Storage;
use crate::worker::pool::WorkerPool;
use lesson_opening::FirstFragment;
use on_demand::{LESSON_CODE, SLIDE_CODE};
use playground_course::live;
use yew::Callback;

/// The storage key of the playback speed.
const SPEED_KEY: &str = "tempo";
/// How long a notice with an offer stays.
const OFFER_MS: f64 = 30_000.0;
/// Random seeds run from 1 to this, so that they are short enough to say aloud.
const RANDOM_SEED_MAX: u32 = 9_999;

const STILL_LOADING: &str =
    "This run is still loading. Wait, or press “Stop here” to continue from the current step.";
const NO_STORAGE: &str = "This browser blocks storage, so your settings will not be saved. Links still work.";

/// Owns the player and the browser's history.
pub(in crate::state) struct Controller {
    pub(super) player: Player,
    history: BrowserHistory,
    /// Counts the runs that have been opened.
    pub(super) run_id: u32,
    /// Whether the reader or the host has asked for another run than the one that the page began with.
    pub(super) has_left_first_run: bool,
    has_checked_storage: bool,
    is_embedded: bool,
    pub(super) lesson: Option<LessonState>,
    /// The open lab. While a lab is open, there is no `lesson`.
    pub(super) lab: Option<LabState>,
    /// The presentation that is shown in the place of the player's run.
    pub(super) presentation: Option<Presentation>,
    /// The query to restore after the presentation; `None` if the presented lesson was not open before.
    query_before_presentation: Option<String>,
    /// Whether the lesson has opened a run that is still to be set up, which must wait until the run has loaded.
    is_lesson_run_new: bool,
    /// Grades the run, if it answers a task.
    grading: Option<Grading>,
    loader: Option<Loader>,
    /// The action that waits for a download.
    deferred: Option<deferring::Deferred>,
    /// The worker that plays a program's scenario.
    scenario_worker: Option<WorkerPool>,
    outputs: Outputs,
}

/// Where a controller sends actions.
pub(in crate::state) struct Outputs {
    /// Sends an action to the controller's own reducer. Only timers call this, never the controller while it handles an action.
    pub run: Callback<RunAction>,
    pub layout: Callback<LayoutAction>,
    pub notices: Callback<NoticeAction>,
}

impl Controller {
    /// Starts with the run of the address.
    pub(in crate::state) fn new(opening: Opening, outputs: Outputs) -> Self {
        let Opening { query, run, errors, is_restored, is_substitute } = opening;
        let fragment = match location::fragment().as_str() {
            _ if is_substitute => FirstFragment::Invalid,
            "" => FirstFragment::Empty,
            _ => FirstFragment::Run,
        };
        let reduced_motion = dom::matches_media(dom::REDUCED_MOTION);
        let player = Player::new(
            run,
            initial_speed(&query),
            reduced_motion,
            outputs.run.reform(RunAction::AnimationFrame),
        );
        let mut history =
            BrowserHistory::new(&player, query.embed, outputs.run.reform(|()| RunAction::WriteAddress));
        if is_substitute {
            history.keep_invalid_link(&player);
        } else if query.step.is_some() || is_restored {
            // `step` must not apply to the next run, and a restored position is newer than the address.
            history.overwrite(&player);
        }
        let mut controller = Self {
            player,
            history,
            run_id: 0,
            has_left_first_run: false,
            has_checked_storage: false,
            is_embedded: query.embed,
            lesson: None,
            lab: None,
            presentation: None,
            query_before_presentation: None,
            is_lesson_run_new: false,
            grading: None,
            loader: None,
            deferred: None,
            scenario_worker: None,
            outputs,
        };
        for AddressError { text, link } in errors {
            controller.notify(Notice { link, ..Notice::error(text) });
        }
        if !controller.player.has_tour() && !controller.player.run().is_front() && !query.embed {
            controller.check_storage();
        }
        if let Some(code) = SLIDE_CODE.get().filter(|_| presentation::is_requested(&query)) {
            (code.present_address)(&mut controller, &query);
            return controller;
        }
        controller.player.advance_tour();
        controller.load_first_lesson(&query, fragment);
        let autoplays = (query.autoplay && !reduced_motion) || embed::has_slide_started();
        if autoplays && controller.loader.is_none() {
            controller.player.play();
        } else if !query.never_autoplays && controller.loader.is_none() {
            controller.player.start_if_live();
        }
        controller.forward_player_events();
        controller.record_screen();
        controller
    }

    pub(super) fn lesson_loading(&self) -> Option<&LessonLoading> {
        self.loader.as_ref().map(|loader| &loader.status)
    }

    /// Carries out an action that needs no further download, and returns whether the page must render.
    fn handle_now(&mut self, action: RunAction) -> bool {
        if let Some(has_changed) =
            SLIDE_CODE.get().and_then(|code| (code.handle_in_presentation)(self, &action))
        {
            return has_changed;
        }
        // The run is hidden while a lesson loads.
        if self.loader.is_some()
            && (action.needs_loaded_run() || matches!(action, RunAction::Play | RunAction::Guide(_)))
        {
            return false;
        }
        if self.player.run().is_opening() && action.needs_loaded_run() {
            self.notify(Notice::hint(STILL_LOADING));
            return false;
        }
        let is_tick =
            matches!(action, RunAction::AnimationFrame(_) | RunAction::WriteAddress | RunAction::PageHidden);
        let unhandled = match LESSON_CODE.get() {
            Some(code) => (code.apply_in_lesson)(self, action),
            None => Some(action),
        };
        let is_applied = unhandled.is_none_or(|action| self.apply(action));
        if self.presentation.is_some() {
            // Back or Forward has led to a presentation.
            return true;
        }
        let has_changed = is_applied
            | self.player.advance_tour()
            | LESSON_CODE.get().is_some_and(|code| (code.follow_lesson)(self));
        self.forward_player_events();
        if !is_tick {
            self.record_screen();
        }
        has_changed
    }

    fn apply(&mut self, action: RunAction) -> bool {
        // `OpenPlayed` is not among these, because an element's own run text arrives with it.
        self.has_left_first_run |= matches!(
            action,
            RunAction::Rerun(_)
                | RunAction::Compare(_)
                | RunAction::RestartWithSeed(_)
                | RunAction::RestartWithRandomSeed
                | RunAction::OpenLive
                | RunAction::OpenScenario(_)
                | RunAction::OpenFragment(_)
        );
        match action {
            RunAction::StepBack if self.player.has_tour() => self.player.previous_tour_step(),
            RunAction::Step if self.player.has_tour() => self.player.skip_tour_step(),
            RunAction::TogglePlay | RunAction::Play if self.player.is_reviewing_tour() => {
                self.player.next_tour_step();
            }
            RunAction::TogglePlay => self.player.toggle(),
            RunAction::Play => self.player.play(),
            RunAction::Pause => self.player.pause(),
            RunAction::Replay => self.player.replay(),
            RunAction::Step => self.player.step(),
            RunAction::StepBack => self.player.step_back(),
            RunAction::Seek(step) => self.player.seek(step),
            RunAction::SeekTime(time) => self.player.seek_time(time),
            RunAction::CancelSeek => self.cancel_seek(),
            RunAction::NextEvent => self.player.next_event(),
            RunAction::PreviousEvent => self.player.previous_event(),
            RunAction::SwitchBranch(branch) => self.player.switch_branch(branch),
            RunAction::Zoom(zoom) => self.player.zoom(zoom),
            RunAction::SetSpeed(speed) => {
                self.player.set_speed(speed);
                Storage::Local.set_setting(SPEED_KEY, &speed.stored_name());
            }
            RunAction::SetLiveFactor(factor) => self.player.set_live_factor(factor),
            RunAction::ShowNotation(is_shown) => self.player.show_notation(is_shown),
            RunAction::Take(action) => self.player.take_main_action(action),
            RunAction::ApplyAndSettle(command) => self.player.apply_and_settle(command),
            RunAction::Apply(commands) => {
                self.player.apply_commands(commands);
                self.player.resume_tour();
            }
            RunAction::DropCommandsFrom(step) => self.player.drop_commands_from(step),
            RunAction::FollowCounterexample { branch, step, link } => {
                self.player.follow_counterexample(branch, step, &link);
            }
            RunAction::Rerun(settings) => self.rerun(&settings),
            RunAction::Compare(side) => self.compare(side),
            RunAction::RestartWithSeed(seed) => self.restart(seed),
            RunAction::RestartWithRandomSeed => self.restart(random_seed()),
            RunAction::OpenLive => self.open_live(&live::recipe(self.player.run().entry)),
            RunAction::OpenScenario(id) => self.open_scenario(&id),
            RunAction::OpenFragment(fragment) => self.open_fragment(&fragment),
            RunAction::OpenPlayed(fragment, aliases) => self.open_with_aliases(&fragment, aliases),
            RunAction::OpenAnswer(fragment) => self.open_answer(&fragment),
            RunAction::OpenEdited(fragment) => self.open_edited(&fragment),
            RunAction::Restore(earlier) => self.restore(&earlier),
            RunAction::Tour(TourAction::Start) => self.start_tour(),
            RunAction::Tour(TourAction::Act) => self.player.take_tour_action(),
            // These have been handled before.
            RunAction::Present(_)
            | RunAction::Lesson(_)
            | RunAction::Answer { .. }
            | RunAction::Downloaded(..)
            | RunAction::CancelDownloads => {}
            RunAction::Guide(action) => self.guide_tour(action),
            RunAction::CancelLessonLoad => {
                self.cancel_loading();
                self.history.show_index(&self.player, None);
            }
            RunAction::OpenLesson(source) => self.new_loader().check(source),
            RunAction::FetchLesson(address) => self.new_loader().fetch(address),
            RunAction::LessonLoad(event) => self.on_load_event(event),
            RunAction::AddressChanged => self.on_address_changed(),
            RunAction::SetReducedMotion(reduced_motion) => self.player.set_reduced_motion(reduced_motion),
            RunAction::AnimationFrame(wall_ms) => return self.player.animate(wall_ms),
            RunAction::ExportProgress => self.export_progress(),
            RunAction::RefreshProgress => return self.lesson.as_mut().is_some_and(LessonState::refresh),
            RunAction::ShowIndex(index) => {
                self.history.show_index(&self.player, index);
                return false;
            }
            RunAction::WriteAddress => {
                self.history.write_now(&self.player);
                return false;
            }
            RunAction::PageHidden => {
                self.save_attempt();
                self.history.on_page_hidden(&self.player);
                return false;
            }
        }
        true
    }

    fn forward_player_events(&mut self) {
        for event in self.player.take_events() {
            match event {
                PlayerEvent::Moved => {
                    self.history.write_soon(&self.player);
                    self.save_attempt();
                }
                PlayerEvent::Played => self.history.write_periodically(&self.player),
                PlayerEvent::Hint(text) => self.notify(Notice::hint(text)),
                PlayerEvent::Error(text) => self.notify(Notice::error(text)),
                // The lesson's own commands cannot be discarded.
                PlayerEvent::LaterCommands { step, .. }
                    if self.shown_lesson().is_some_and(|state| {
                        state.active_task().is_none_or(|task| step < task.start.length)
                    }) => {}
                PlayerEvent::LaterCommands { text, step } => {
                    self.outputs.notices.emit(NoticeAction::WithdrawDropOffer);
                    self.offer(&text, "Discard commands from then on", RunAction::DropCommandsFrom(step));
                }
                PlayerEvent::Forked => self.outputs.notices.emit(NoticeAction::WithdrawDropOffer),
                PlayerEvent::TourStep(node) => {
                    self.history.write_soon(&self.player);
                    let selection = node.map_or(Selection::Nothing, Selection::Node);
                    self.outputs.layout.emit(LayoutAction::SelectForGuide(selection));
                }
            }
        }
    }

    fn cancel_seek(&mut self) {
        let was_loading = self.player.run().is_loading();
        self.player.cancel_seek();
        if was_loading {
            // The shortened run is another run. Back leads to the whole run.
            self.history.push_entry(&self.player);
        }
    }

    fn start_tour(&mut self) {
        self.open(tour::open(self.player.run().entry));
        self.player.set_speed(Speed::default());
    }

    fn restart_tour(&mut self) {
        match tour::open(self.player.run().entry) {
            Ok(run) => {
                let earlier = self.replace_run(run, None, true);
                self.offer("The tour starts over.", "Undo", RunAction::Restore(earlier));
            }
            failed => self.open(failed),
        }
    }

    fn guide_tour(&mut self, action: GuideAction) {
        match action {
            _ if !self.player.has_tour() => {}
            GuideAction::Next => self.player.skip_tour_step(),
            GuideAction::Back => self.player.previous_tour_step(),
            GuideAction::Restart => self.restart_tour(),
            GuideAction::Leave => self.leave_tour(),
        }
    }

    fn leave_tour(&mut self) {
        if self.player.run().frame.step == 0 {
            // Nothing has happened yet, so there is more to see in the first scenario.
            self.open(Run::first(self.player.run().entry));
            self.player.seek(0);
        } else {
            self.history.leave_entry(&self.player);
            self.player.end_tour();
        }
        self.check_storage();
    }

    fn is_guided(&self) -> bool {
        self.player.has_tour() || self.shown_lesson().is_some()
    }

    fn clear_selection(&self) {
        self.outputs.layout.emit(if self.is_guided() {
            LayoutAction::SelectForGuide(Selection::Nothing)
        } else {
            LayoutAction::Select(Selection::Nothing)
        });
    }

    /// Tells the user, once, if the browser forbids storage.
    fn check_storage(&mut self) {
        if !std::mem::replace(&mut self.has_checked_storage, true) && !Storage::Local.is_available() {
            self.notify(Notice::hint(NO_STORAGE));
        }
    }

    fn offer_back(&self, text: &str, earlier: EarlierRun) {
        self.offer(text, "Restore previous run", RunAction::Restore(earlier));
    }

    fn offer(&self, text: &str, label: &'static str, action: RunAction) {
        let offer = Some(Offer { label, action, until_ms: dom::wall_ms() + OFFER_MS });
        self.notify(Notice { offer, ..Notice::hint(text) });
    }

    fn notify(&self, notice: Notice) {
        if notice.severity == Severity::Error {
            embed::post(&PageMessage::error(notice.text.clone()));
        }
        self.outputs.notices.emit(NoticeAction::Show(notice));
    }
}

fn initial_speed(query: &Query) -> Speed {
    match query.speed {
        Some(ratio) => Speed::nearest_clock(ratio),
        // The author of such an address must know how it will play.
        None if query.embed || query.autoplay => Speed::default(),
        None => Storage::Local.get(SPEED_KEY).and_then(|name| Speed::from_stored(&name)).unwrap_or_default(),
    }
}

fn random_seed() -> u64 {
    getrandom::u32().map_or(1, |bits| u64::from(bits % RANDOM_SEED_MAX) + 1)
}
