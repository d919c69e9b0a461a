//! Starts, drives and ends a presentation. While a presentation is shown, no action reaches the lesson or the tour behind it.

use super::Controller;
use super::lesson_opening::FirstFragment;
use crate::navigation::entry::{self, Screen};
use crate::navigation::query::Query;
use crate::navigation::{Index, lesson, location, presentation as address};
use crate::playback::lesson::Origin;
use crate::playback::presentation::Presentation;
use crate::playback::speed::Speed;
use crate::playback::{Player, PlayerEvent};
use crate::state::run::loader::{Arrival, Loader};
use crate::state::{
    LayoutAction, LessonLoading, LessonSource, LoadEvent, Notice, NoticeAction, PresentAction, RunAction,
    Selection,
};
use crate::ui::dom;
use playground_course::slides::Deck;
use playground_engine::entry::OpenError;
use playground_scene::words::counted;
use std::rc::Rc;

/// Maximum length of a presented run of a user's program, in steps. The search for its turning points blocks the page.
const PROGRAM_STEPS_MAX: u64 = 2_000;
/// The same limit for a built-in system.
const BUILT_IN_STEPS_MAX: u64 = 100_000;

/// Returns whether an address asks for a presentation. A link to homework or to an answer never does.
pub(super) fn is_requested(query: &Query) -> bool {
    query.present
        && query.task.is_none()
        && query.homework.is_none()
        && lesson::answers_in_address().is_none()
}

/// Returns the query of the history entry to which Back or Forward has led, if that entry is a presentation.
pub(super) fn revisited_query() -> Option<Query> {
    let query = Query::parse(&location::query()).0;
    // A typed fragment inherits the query of the previous entry, but has no id.
    (is_requested(&query) && entry::id().is_some() && Index::current().is_none()).then_some(query)
}

impl Controller {
    /// Returns whether what is on the screen can be presented.
    pub(in crate::state::run) fn can_present(&self) -> bool {
        let run = self.player.run();
        // The scenarios of a user's program open as plain links.
        let is_scenario = run.scenario.is_some() || crate::protocols::is_user_program(run.entry.meta.slug);
        match (&self.loader, self.shown_lesson()) {
            _ if self.is_embedded || self.presentation.is_some() => false,
            (Some(loader), _) => loader.is_presentable,
            (None, Some(state)) => {
                !state.lesson.is_homework && !state.lesson.is_sheet() && !self.is_showing_answer()
            }
            (None, None) => {
                self.lab.as_ref().is_none_or(|state| state.is_away) && (self.player.has_tour() || is_scenario)
            }
        }
    }

    /// Presents the lesson, tour or run that the address names.
    pub(super) fn present_address(&mut self, query: &Query) {
        let page = query.page.map_or(0, |number| number - 1);
        let markdown = entry::stored_markdown().or_else(lesson::in_document);
        match (&query.lesson, markdown) {
            // The address still names a lesson that the user has left.
            _ if Screen::of_entry() == Some(Screen::Run) => self.present_run(page),
            (Some(address), _) => self.presentation_loader(page).fetch(address.clone()),
            (None, Some(markdown)) => {
                self.presentation_loader(page).check(LessonSource {
                    markdown: markdown.into(),
                    address: None,
                    page: None,
                });
            }
            (None, None) => self.present_run(page),
        }
    }

    /// Handles an action that concerns a presentation, and returns whether the page must render.
    /// Returns `None` if the action is to be carried out as usual.
    pub(super) fn handle_in_presentation(&mut self, action: &RunAction) -> Option<bool> {
        let awaited_page = self.loader.as_ref().and_then(|loader| loader.presented_page);
        match (action, awaited_page) {
            (RunAction::LessonLoad(event), Some(page)) => self.on_presentation_load(event.clone(), page),
            (RunAction::AddressChanged, _) if revisited_query().is_some() => {
                self.presentation = None;
                self.loader = None;
                self.query_before_presentation = None;
                self.run_id += 1;
                return None;
            }
            (RunAction::AddressChanged, _)
            | (RunAction::Lesson(_) | RunAction::CancelLessonLoad | RunAction::ShowIndex(_), Some(_)) => {
                self.close_presentation();
                self.query_before_presentation = None;
                return None;
            }
            (RunAction::Present(PresentAction::Start), _) => self.start_presentation(),
            (RunAction::Present(PresentAction::Exit), _) => {
                self.exit_presentation();
                return None;
            }
            (RunAction::Present(PresentAction::FetchLesson(address)), None) => {
                self.presentation_loader(0).fetch(address.clone())
            }
            (RunAction::Present(PresentAction::OpenLesson(source)), _) => {
                self.player.pause();
                self.history.show_index(&self.player, None);
                self.close_lesson();
                self.presentation_loader(0).check(source.clone());
            }
            (RunAction::Present(PresentAction::AnimationFrame(wall_ms)), _) => {
                let has_changed = self.presentation.as_mut().is_some_and(|shown| shown.animate(*wall_ms));
                self.forward_presentation_events();
                return Some(has_changed);
            }
            _ if self.presentation.is_none() => return None,
            // The run behind the presentation may still be loading.
            (RunAction::AnimationFrame(wall_ms), _) => return Some(self.player.animate(*wall_ms)),
            (RunAction::Present(action), _) => self.move_presentation(action),
            (action, _) => self.apply_to_slide(action),
        }
        self.forward_presentation_events();
        Some(true)
    }

    fn start_presentation(&mut self) {
        if !self.can_present() {
            return;
        }
        self.player.pause();
        self.history.write_now(&self.player);
        self.query_before_presentation = Some(location::query());
        if let Some(loader) = &mut self.loader {
            // The loader is asking for a student id. Exit opens the lesson again.
            self.query_before_presentation = None;
            loader.presented_page = Some(0);
            loader.student = None;
            loader.handle(LoadEvent::Retry);
        } else if let Some(state) = self.shown_lesson().filter(|state| state.lesson.student.is_some()) {
            // The class votes on the example variant.
            let source = LessonSource {
                markdown: state.origin.markdown.clone(),
                address: state.origin.base.clone(),
                page: None,
            };
            self.presentation_loader(0).check(source);
        } else if let Some(state) = self.shown_lesson() {
            self.present(Ok(Deck::of_lesson(&state.lesson)), Some(state.origin.clone()), 0);
        } else {
            self.present_run(0);
        }
    }

    fn present_run(&mut self, page: usize) {
        let run = self.player.run();
        let deck = if run.has_tour {
            Deck::of_tour(run.entry)
        } else {
            let recipe = run.session.borrow().recipe();
            let is_program = crate::protocols::is_user_program(run.entry.meta.slug);
            let limit = if is_program { PROGRAM_STEPS_MAX } else { BUILT_IN_STEPS_MAX };
            if recipe.length > limit {
                return self
                    .refuse_to_present(&format!("it has {} steps, and the limit is {limit}", recipe.length));
            }
            Deck::of_run(run.entry, &recipe, run.scenario)
        };
        self.present(deck, None, page);
    }

    fn present(&mut self, deck: Result<Deck, OpenError>, origin: Option<Rc<Origin>>, page: usize) {
        let on_frame =
            self.outputs.run.reform(|wall_ms| RunAction::Present(PresentAction::AnimationFrame(wall_ms)));
        let reduced_motion = dom::matches_media(dom::REDUCED_MOTION);
        let new_player = |run| Player::new(run, Speed::default(), reduced_motion, on_frame.clone());
        match deck.and_then(|deck| Presentation::open(deck, origin, page, &new_player)) {
            Ok(mut presentation) => {
                if let Some(earlier) = self.presentation.take() {
                    presentation.follow(earlier);
                }
                let count = presentation.view.deck.pages.len();
                address::write_page(Some(presentation.view.page()));
                self.presentation = Some(presentation);
                self.run_id += 1;
                self.clear_slide();
                if page >= count {
                    let pages = counted(count, "page");
                    self.notify(Notice::error(format!(
                        "This presentation has no page {}: it has {pages}.",
                        page + 1
                    )));
                }
            }
            Err(error) => self.refuse_to_present(&error.to_string()),
        }
    }

    fn refuse_to_present(&mut self, reason: &str) {
        if self.presentation.is_none() {
            // The address must not ask for the presentation again.
            self.close_presentation();
            self.query_before_presentation = None;
        }
        self.notify(Notice::error(format!("This run can't be presented: {reason}.")));
    }

    /// Returns a new loader, whose lesson will be presented in its example variant.
    fn presentation_loader(&mut self, page: usize) -> &mut Loader {
        let loader = self.loader.insert(Loader::new(Arrival::AtStart, &self.outputs.run));
        loader.presented_page = Some(page);
        loader.student = None;
        loader
    }

    fn on_presentation_load(&mut self, event: LoadEvent, page: usize) {
        let Some(loader) = &mut self.loader else { return };
        match loader.handle(event) {
            Some((lesson, _)) if lesson.pages.is_empty() => {
                loader.fail("It has only a lab, and no pages to present.".into(), vec![])
            }
            Some((lesson, _)) if lesson.is_sheet() => {
                loader.fail("It has only questions, and no run to present.".into(), vec![])
            }
            Some((lesson, _)) if lesson.is_homework => {
                loader.fail("Homework can't be presented.".into(), vec![])
            }
            Some((lesson, source)) => {
                self.loader = None;
                let address = source.address.as_deref().and_then(lesson::short_address);
                lesson::write_address(address.as_deref());
                Screen::Lesson.store(address.is_none().then_some(&*source.markdown));
                let origin = Origin { markdown: source.markdown, base: source.address, address };
                self.present(Ok(Deck::of_lesson(&lesson)), Some(Rc::new(origin)), page);
            }
            None => {}
        }
        if let (Some(_), Some(LessonLoading::Failed { reason, .. })) =
            (&self.presentation, self.lesson_loading())
        {
            self.notify(Notice::error(format!("The next lesson can't be opened. {reason}")));
            self.loader = None;
        }
    }

    fn move_presentation(&mut self, action: &PresentAction) {
        let Some(shown) = &mut self.presentation else { return };
        let session = shown.player.run().session.clone();
        let deck = shown.view.deck.clone();
        let moved = match action {
            PresentAction::Next => shown.advance(),
            PresentAction::Back => shown.go_back(),
            PresentAction::Return if shown.view.is_what_if => shown.go_back(),
            PresentAction::Reveal => shown.reveal(),
            PresentAction::ShowPage(page) => shown.show_page(*page),
            PresentAction::WhatIf if shown.player.run().pending_seek.is_none() => {
                return shown.start_what_if();
            }
            _ => return,
        };
        // The lecturer no longer waits for the next lesson.
        self.loader = None;
        self.run_id += u32::from(session != shown.player.run().session);
        if !Rc::ptr_eq(&deck, &shown.view.deck)
            && let Some(origin) = &shown.view.origin
        {
            lesson::write_address(origin.address.as_deref());
        }
        address::write_page(Some(shown.view.page()));
        match moved {
            Ok(()) if shown.view.is_what_if => {}
            Ok(()) => self.clear_slide(),
            Err(error) => self.notify(Notice::error(format!("This slide can't be opened: {error}."))),
        }
    }

    /// Carries out an action on the slide's run. A command starts a what-if, and an action that would open another run is ignored.
    fn apply_to_slide(&mut self, action: &RunAction) {
        let Some(shown) = &mut self.presentation else { return };
        let command = match action {
            RunAction::Apply(commands) => commands.first(),
            RunAction::ApplyAndSettle(command) => Some(command),
            _ => None,
        };
        if let Some(command) = command {
            if shown.player.run().pending_seek.is_some() {
                return self.notify(Notice::hint("This slide is still loading."));
            }
            if let Some(reason) = shown.player.run().session.refusal(command) {
                return self.notify(Notice::hint(format!("Not possible: {reason}.")));
            }
            shown.start_what_if();
        }
        match action {
            RunAction::Apply(commands) => shown.player.apply_commands(commands.clone()),
            RunAction::ApplyAndSettle(command) => shown.player.apply_and_settle(command.clone()),
            RunAction::Step if shown.view.is_what_if => shown.player.step(),
            RunAction::TogglePlay if shown.view.is_what_if => shown.player.toggle(),
            RunAction::SetReducedMotion(reduced_motion) => {
                shown.player.set_reduced_motion(*reduced_motion);
                self.player.set_reduced_motion(*reduced_motion);
            }
            _ => {}
        }
    }

    fn forward_presentation_events(&mut self) {
        let Some(shown) = &mut self.presentation else { return };
        for event in shown.player.take_events() {
            match event {
                PlayerEvent::Hint(text) => self.notify(Notice::hint(text)),
                PlayerEvent::Error(text) => self.notify(Notice::error(text)),
                // The hint that follows is about the list of branches, which a presentation does not show.
                PlayerEvent::Forked => break,
                _ => {}
            }
        }
    }

    /// Returns to where the user was. If the page started with the presentation, opens the address in the ordinary way.
    fn exit_presentation(&mut self) {
        self.close_presentation();
        match self.query_before_presentation.take() {
            Some(query) => address::restore_query(&query),
            None => self.load_first_lesson(&Query::parse(&location::query()).0, FirstFragment::Run),
        }
        if let Some(tour) = self.player.tour_view().filter(|tour| tour.action.is_some()) {
            self.outputs.layout.emit(LayoutAction::SelectForGuide(Selection::Node(tour.node)));
        }
    }

    fn close_presentation(&mut self) {
        if self.presentation.take().is_some() {
            self.loader = None;
            self.run_id += 1;
            self.clear_slide();
        }
        if Query::parse(&location::query()).0.present {
            address::write_page(None);
        }
    }

    fn clear_slide(&self) {
        self.outputs.notices.emit(NoticeAction::Clear);
        self.outputs.layout.emit(LayoutAction::Select(Selection::Nothing));
    }
}
