//! The slides of a tour, a scenario or any other run. Each page has one slide.

use super::turning::{most_important, sentence_at};
use super::{Content, Deck, DeckPage, SlidePicture, paragraph};
use crate::lesson::truncated;
use playground_engine::action::Command;
use playground_engine::entry::{Entry, OpenError};
use playground_engine::recipe::Recipe;
use playground_engine::scenario::Scenario;
use playground_engine::session::Session;
use playground_engine::tour::TourProgress;
use playground_engine::view::Lens;

/// Maximum number of turning points between the first and the last slide of a run.
const TURNING_POINTS_MAX: usize = 12;
/// Maximum number of steps of a run from one tour step to the next.
const TOUR_WAIT_STEPS_MAX: usize = 5_000;

impl Deck {
    /// Plays a system's tour, taking every action that it asks for. Without a tour, returns the slides of the first scenario.
    ///
    /// # Errors
    /// The run cannot be opened.
    pub fn of_tour(entry: &'static Entry) -> Result<Self, OpenError> {
        let empty = Recipe::of(entry.meta);
        let Some(tour) = entry.meta.tour else {
            let Some(scenario) = entry.scenarios.first() else { return Self::of_run(entry, &empty, None) };
            return Self::of_run(entry, &entry.scenario(scenario.id)?.session.recipe(), Some(scenario));
        };
        let params = tour.params.iter().map(|(id, value)| ((*id).into(), *value)).collect();
        let mut session = entry.open(&Recipe { params, seed: tour.seed, ..empty })?;
        let mut progress = TourProgress::new(tour);
        let mut deck = Self::new(entry.meta.title);
        for _ in 0..tour.steps.len() + tour.recovery_steps.len() {
            let Some(commands) = play_to_tour_step(&mut progress, &mut session) else { break };
            apply(&mut session, commands);
            deck.push_tour_step(&progress, &mut session);
        }
        if deck.slides.is_empty() {
            deck.push_page(&session.recipe_here(), entry.meta.title, &[entry.meta.summary]);
        }
        Ok(deck)
    }

    /// Plays a run, and returns slides for its start, its main turning points and its end.
    ///
    /// The texts of `scenario` are used only if the run has the scenario's settings and commands. The slides then start and end
    /// where the scenario does.
    ///
    /// # Errors
    /// The run cannot be opened.
    pub fn of_run(
        entry: &'static Entry,
        run: &Recipe,
        scenario: Option<&'static Scenario>,
    ) -> Result<Self, OpenError> {
        if let Some(scenario) = scenario {
            let mut session = entry.scenario(scenario.id)?.session;
            if session.recipe() == (Recipe { length: session.length(), ..run.clone() }) {
                return Ok(Self::of_session(&mut session, scenario.title, scenario.caption, scenario.ends));
            }
        }
        let mut session = entry.open(run)?;
        session.seek(0);
        Ok(Self::of_session(&mut session, entry.meta.title, entry.meta.summary, ""))
    }

    /// Returns the slides from a session's current step to its end. `outcome` may be empty.
    fn of_session(session: &mut Session, title: &str, description: &str, outcome: &str) -> Self {
        let run = session.recipe();
        let start = session.present();
        let notes = [description, outcome];
        let mut deck = Self::new(title);
        // The description often tells what happens later, which the first picture does not show.
        deck.push_page(&truncated(&run, start), title, &notes);
        for point in most_important(session, start, run.length, TURNING_POINTS_MAX) {
            deck.begin_page(&point.sentence, &notes);
            deck.push_turning_point(&run, &point);
        }
        let last = match outcome {
            "" => sentence_at(session, start, run.length),
            _ => Some(outcome.into()),
        };
        if let Some(last) = last {
            deck.push_page(&run, &last, &notes);
        }
        deck
    }

    /// Appends the current tour step. If the step asks for an action, takes the action and appends the text that follows it.
    fn push_tour_step(&mut self, progress: &TourProgress, session: &mut Session) {
        let Some(step) = progress.step() else { return };
        let frame = session.frame(&Lens::default());
        let summary = session.meta().summary;
        let action = step
            .turn
            .as_ref()
            .map(|turn| format!("Next does this for you: {}.", progress.words(turn.verb, &frame)));
        self.push_page(
            &session.recipe_here(),
            &progress.words(step.text, &frame),
            &[&action.unwrap_or_default(), summary],
        );
        let commands = progress.take_turn(session, &frame);
        apply(session, commands);
        if let Some(turn) = step.turn.as_ref().filter(|turn| !turn.then.is_empty()) {
            self.push_page(&session.recipe_here(), &progress.words(turn.then, &frame), &[summary]);
        }
    }

    /// Appends a page with one slide. The first slide introduces the nodes.
    fn push_page(&mut self, run: &Recipe, caption: &str, notes: &[&str]) {
        let picture = if self.pages.is_empty() { SlidePicture::WITH_TOPOLOGY } else { SlidePicture::FITTING };
        self.begin_page(caption, notes);
        self.push_slide(run, Content::plain(caption), Some(picture));
    }

    /// Appends a page without slides. Each of the notes that is not empty becomes a paragraph.
    fn begin_page(&mut self, label: &str, notes: &[&str]) {
        let notes = notes.iter().copied().filter(|text| !text.is_empty()).map(paragraph).collect();
        self.pages.push(DeckPage { label: label.into(), notes });
    }
}

/// Plays until the next tour step begins, and returns its commands; `None` if the tour is over or the step does not come.
fn play_to_tour_step(progress: &mut TourProgress, session: &mut Session) -> Option<Vec<Command>> {
    let (shown, count) = progress.place();
    if shown == count {
        return None;
    }
    for _ in 0..TOUR_WAIT_STEPS_MAX {
        let frame = session.frame(&Lens::default());
        let commands = progress.advance(session, &frame);
        if commands.is_some() || !session.step() {
            return commands;
        }
    }
    None
}

/// Gives a tour's commands. A refused command changes nothing, and the next tour step still waits for its own condition.
fn apply(session: &mut Session, commands: Vec<Command>) {
    for command in commands {
        _ = session.command(command);
    }
}
