//! A deck of slides that is being presented.
//!
//! A presentation has its own [`Player`]. The run, tour or lesson that was open stays as it is, so presenting records no progress.

mod stops;

use super::lesson::Origin;
use super::{Player, Run};
use crate::protocols;
use playground_course::slides::{Content, Deck, Slide, TurningPoint, turning_points};
use playground_engine::entry::OpenError;
use std::cell::OnceCell;
use std::rc::Rc;
use stops::Stop;

const PROGRAM_STEPS_MAX: u64 = 2_000;
const BUILT_IN_STEPS_MAX: u64 = 100_000;

/// Returns the length of the longest run of a system that is searched for turning points. The search blocks the page.
pub fn steps_max(slug: &str) -> u64 {
    if protocols::is_user_program(slug) { PROGRAM_STEPS_MAX } else { BUILT_IN_STEPS_MAX }
}

/// A deck with at least one slide, and the lecturer's place in the deck.
pub struct Presentation {
    /// Plays the run of the slide, or the what-if.
    pub player: Player,
    /// What the screen shows.
    pub view: PresentationView,
    stop: Stop,
    /// For each slide, the turning points that lead to the slide.
    points: Vec<OnceCell<Vec<TurningPoint>>>,
    /// The step to glide to once the run has loaded.
    pending_glide: Option<u64>,
    /// The end slides of the lessons that led to this lesson, in order.
    earlier_ends: Vec<PresentationView>,
}

/// What the screen shows of a presentation. It is cheap to clone.
#[derive(Clone, PartialEq, Eq)]
pub struct PresentationView {
    /// The slides.
    pub deck: Rc<Deck>,
    /// Where the lesson came from; `None` for a tour or a scenario.
    pub origin: Option<Rc<Origin>>,
    /// The slide whose run is shown. At a turning point, this slide has not been reached yet.
    pub slide: Rc<Slide>,
    /// The index of the latest slide that has been reached.
    pub reached: usize,
    /// The sentence of the turning point, if the presentation stands at a turning point.
    pub turning_point: Option<Rc<str>>,
    /// Whether the lecturer has gone beyond the last slide.
    pub is_at_end: bool,
    /// Whether the lecturer has left the slide's run to try something else.
    pub is_what_if: bool,
    /// The step at which the latest what-if started.
    pub what_if_start: u64,
}

impl PresentationView {
    /// Returns the index of the current page.
    pub fn page(&self) -> usize {
        self.deck.slides[self.reached].page
    }

    /// Returns the slide's content, unless a turning point, a what-if or the end slide is shown instead.
    pub fn content(&self) -> Option<&Content> {
        (self.turning_point.is_none() && !self.is_what_if && !self.is_at_end).then_some(&self.slide.content)
    }

    /// Returns whether the next slide is an answer or a solution.
    pub fn can_reveal(&self) -> bool {
        let next = self.deck.slides.get(self.reached + 1).map(|slide| &slide.content);
        !self.is_what_if && matches!(next, Some(Content::Answer(_) | Content::Solution(_)))
    }
}

impl Presentation {
    /// Opens the page with the index `page`, or the last page if the deck is shorter.
    ///
    /// # Errors
    /// The page's run cannot be opened.
    pub fn open(
        deck: Deck,
        origin: Option<Rc<Origin>>,
        page: usize,
        new_player: &dyn Fn(Run) -> Player,
    ) -> Result<Self, OpenError> {
        let reached = first_slide(&deck, page);
        let slide = Rc::new(deck.slides[reached].clone());
        Ok(Self {
            player: new_player(Run::open(&slide.run, None)?),
            stop: Stop::at(reached),
            points: vec![OnceCell::new(); deck.slides.len()],
            pending_glide: None,
            earlier_ends: vec![],
            view: PresentationView {
                deck: Rc::new(deck),
                origin,
                slide,
                reached,
                turning_point: None,
                is_at_end: false,
                is_what_if: false,
                what_if_start: 0,
            },
        })
    }

    /// Makes Back lead from the first slide to the end slide of `earlier`.
    pub fn follow(&mut self, earlier: Self) {
        self.earlier_ends = earlier.earlier_ends;
        self.earlier_ends.push(earlier.view);
    }

    /// Glides to the next stop. In a what-if, goes to the next event.
    ///
    /// # Errors
    /// The slide's run cannot be opened.
    pub fn advance(&mut self) -> Result<(), OpenError> {
        if self.view.is_what_if {
            self.player.next_event();
        } else if !self.view.is_at_end {
            self.show(self.stop.next(&|slide| self.points(slide).len()), true)?;
        }
        Ok(())
    }

    /// Goes to the previous stop, which may be in the previous lesson. In a what-if, returns to the stop that was left.
    ///
    /// # Errors
    /// The slide's run cannot be opened.
    pub fn go_back(&mut self) -> Result<(), OpenError> {
        let previous = self.stop.previous(&|slide| self.points(slide).len());
        if previous.is_none()
            && !self.view.is_what_if
            && let Some(end) = self.earlier_ends.pop()
        {
            self.points = vec![OnceCell::new(); end.deck.slides.len()];
            self.view.deck = end.deck;
            self.view.origin = end.origin;
            return self.show(Stop::at(self.view.deck.slides.len()), false);
        }
        self.show(previous.filter(|_| !self.view.is_what_if).unwrap_or(self.stop), false)
    }

    /// Goes to the start of a page, skipping the answer to the previous page's question if the page has another slide.
    ///
    /// # Errors
    /// The slide's run cannot be opened.
    pub fn show_page(&mut self, page: usize) -> Result<(), OpenError> {
        self.show(Stop::at(first_slide(&self.view.deck, page)), false)
    }

    /// Glides past any turning points to the next slide, if that slide is an answer or a solution.
    ///
    /// # Errors
    /// The slide's run cannot be opened.
    pub fn reveal(&mut self) -> Result<(), OpenError> {
        if self.view.can_reveal() { self.show(Stop::at(self.view.reached + 1), true) } else { Ok(()) }
    }

    /// Starts a what-if at the step on the screen, without the later commands of the slide's run. The run must have loaded.
    pub fn start_what_if(&mut self) {
        if !std::mem::replace(&mut self.view.is_what_if, true) {
            self.player.set_story(None);
            self.view.what_if_start = self.player.run().frame.step;
            self.player.drop_commands_from(self.view.what_if_start);
            // The hints are about the list of branches, which a presentation does not show.
            self.player.take_events();
        }
    }

    /// Handles an animation frame of the player, and returns whether the page must render.
    pub fn animate(&mut self, wall_ms: f64) -> bool {
        let has_changed = self.player.animate(wall_ms);
        self.glide_if_loaded();
        has_changed
    }

    /// Returns the turning points that lead to a slide. Empty for a tour or a scenario, where each turning point is a slide.
    fn points(&self, index: usize) -> &[TurningPoint] {
        let Some(slide) = self.view.deck.slides.get(index).filter(|_| self.view.origin.is_some()) else {
            return &[];
        };
        self.points[index].get_or_init(|| points_before(slide).unwrap_or_default())
    }

    fn point_at(&self, stop: Stop) -> Option<&TurningPoint> {
        let from_last = stop.ahead.checked_sub(1)?;
        self.points(stop.slide).iter().nth_back(from_last)
    }

    fn show(&mut self, stop: Stop, glides: bool) -> Result<(), OpenError> {
        let last = self.view.deck.slides.len() - 1;
        let slide = Rc::new(self.view.deck.slides[stop.slide.min(last)].clone());
        let point = self.point_at(stop).cloned();
        let end = point.as_ref().map_or(slide.run.length, |point| point.step);
        // The glide starts at the previous stop even if the picture is still on its way there, so fast presses do not fall behind.
        let start = self.point_at(self.stop).map(|point| point.step).or(slide.plays_from);
        let start = start.filter(|start| glides && stop.slide <= last && *start < end);
        let is_open = !self.view.is_what_if
            && slide.run == self.view.slide.run
            && self.player.run().pending_seek.is_none();
        if is_open {
            self.player.seek(start.unwrap_or(end));
        } else {
            let run = Run::open(&slide.run, Some(start.unwrap_or(end)))?;
            self.player.suspend();
            self.player.replace_run(run);
        }
        self.stop = stop;
        self.view.slide = slide;
        self.view.reached = stop.reached().min(last);
        self.view.turning_point = point.map(|point| point.sentence.into());
        self.view.is_at_end = stop.slide > last;
        self.view.is_what_if = false;
        self.pending_glide = start.and(Some(end));
        self.glide_if_loaded();
        Ok(())
    }

    fn glide_if_loaded(&mut self) {
        if self.player.run().pending_seek.is_none()
            && let Some(step) = self.pending_glide.take()
        {
            self.player.glide_to(step);
        }
    }
}

/// Returns the index of the first slide of a page, or of the last page if the deck is shorter.
///
/// The answer to the previous page's question is skipped unless it is the only slide, because the class may not have seen the question.
fn first_slide(deck: &Deck, page: usize) -> usize {
    let page = page.min(deck.pages.len() - 1);
    let indexes = (0..deck.slides.len()).filter(|index| deck.slides[*index].page == page);
    indexes.min_by_key(|index| matches!(deck.slides[*index].content, Content::Answer(_))).unwrap_or(0)
}

fn points_before(slide: &Slide) -> Option<Vec<TurningPoint>> {
    if slide.run.length > steps_max(&slide.run.protocol) {
        return None;
    }
    let start = slide.plays_from.filter(|start| *start < slide.run.length)?;
    let mut session = protocols::find(&slide.run.protocol).ok()?.open(&slide.run).ok()?;
    Some(turning_points(&mut *session, start, slide.run.length))
}
