//! Announces steps to screen readers.

use super::step_summary::summary_sentence;
use crate::playback::summary::is_routine;
use crate::state::Scene;
use crate::ui::dom;
use yew::prelude::*;

/// The minimum time between two announcements during playback, in milliseconds.
const INTERVAL_MS: f64 = 4_000.0;
/// Minimum time since the last announcement, in milliseconds, before announcing a key event (a step with a `Mark`, such as a fault).
const MARKED_STEP_INTERVAL_MS: f64 = 1_500.0;

/// Properties of [`Announcer`].
#[derive(Properties, PartialEq)]
pub struct AnnouncerProps {
    /// The scene whose narrated step is announced.
    pub scene: Scene,
}

/// A live region with the step's summary. It announces every step while the run is paused, and only some during playback.
#[component]
pub fn Announcer(AnnouncerProps { scene }: &AnnouncerProps) -> Html {
    let latest = use_mut_ref(Announcement::default);
    latest.borrow_mut().update(scene, dom::wall_ms());
    let text = latest.borrow().text.clone();
    html! { <p class="unseen" aria-live="polite">{ text }</p> }
}

/// The latest announcement.
#[derive(Default)]
struct Announcement {
    text: String,
    step: u64,
    /// Wall-clock time of the announcement, in milliseconds. `None` if it was made while paused, so that the next one is not delayed.
    at_ms: Option<f64>,
}

impl Announcement {
    /// Replaces the announcement if a new one is due.
    fn update(&mut self, scene: &Scene, now_ms: f64) {
        let frame = &scene.narrated_frame;
        let is_marked = frame.last.as_ref().is_some_and(|step| !step.marks.is_empty());
        let interval_ms = if is_marked { MARKED_STEP_INTERVAL_MS } else { INTERVAL_MS };
        let is_news = frame.step != self.step && (is_marked || !frame.last.as_ref().is_some_and(is_routine));
        let is_due = is_news && self.at_ms.is_none_or(|at_ms| now_ms - at_ms >= interval_ms);
        if scene.playing && frame.last.is_none() {
            // The sentence about step 0 would ask the user to press Play.
            self.text.clear();
        } else if !scene.playing || is_due {
            let text = summary_sentence(frame).plain();
            *self = Self { text, step: frame.step, at_ms: scene.playing.then_some(now_ms) };
        }
    }
}
